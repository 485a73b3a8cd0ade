// A review that's held in a channel of its own is never taken for empty, and reaches its teams once a member shares it.

import { expect, test } from 'vitest'
import { buttonsOf } from '../../../src/core/replies/layout.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { openTeamWithModel, running } from '../../support/scripted-model.ts'
import { GUEST } from '../../support/team.ts'
import { openCompany } from './company.ts'

const HELD = 'reviews/r'
const SHARE = /^Share with the teams/
const VIEWS = ['/slo actions', '/slo review card', '/slo postmortem', '/slo report']

async function withReview() {
  const company = await openCompany()
  await company.share('red')
  await company.say('incidents/i', 'checkout and search were down today 11:00 to 11:20')
  await company.say('incidents/i', 'log it')
  await company.say(HELD, '/slo postmortem checkout')
  const added = await company.say(HELD, '/slo note action: drain the heron pool')
  return { company, added }
}

test('the teams and the leads learn where the actions are, and none of their words', async () => {
  const { company } = await withReview()

  for (const place of ['red', 'green', 'leads'])
    for (const view of VIEWS) {
      const said = await company.ask(place, view)
      expect(said, `${view} in ${place}`).toContain('open actions in #reviews')
      expect(said).not.toMatch(/heron|There are no open|missing:[^.]*actions/)
    }
  expect(await company.ask('blue', '/slo actions')).toBe('There are no open actions.')
})

test.each([
  ['reviews', { isPrivate: true }],
  ['red', { isShared: true }],
])('nothing is told of them if #%s has other readers', async (place, facts) => {
  const { company } = await withReview()
  company.team.facts[place] = facts

  for (const view of VIEWS) expect(await company.ask('red', view)).not.toContain('#reviews')
})

test('one press gives all teams the lines, later ones too, and the leads those of a team that shares', async () => {
  const { company, added } = await withReview()
  await company.press(added, SHARE)
  expect(await company.ask(HELD, '/slo note action: feed the plover')).not.toContain('stays here')

  for (const place of ['red', 'green', 'leads']) {
    const said = await company.ask(place, '/slo actions')
    expect(said).toMatch(/heron.*plover/s)
    expect(said).not.toContain('#reviews')
  }
  await company.say('red', '/slo share off')
  expect(await company.ask('leads', '/slo actions')).not.toContain('heron')
  expect(await company.ask('blue', '/slo actions teams=all')).not.toContain('heron')
})

test("a team can close an action that it got, but can't reword it", async () => {
  const { company } = await withReview()
  await company.say(HELD, '/slo share teams')

  await company.say('green', '/slo line line="action 1" text="drain the toucan pool"')
  expect(await company.ask(HELD, '/slo actions')).toContain('heron')
  await company.press(await company.say('green', '/slo actions'), /^Done/)
  expect(await company.ask('red', '/slo actions')).toBe('There are no open actions.')
})

test('Undo takes the lines back, and no more follow', async () => {
  const { company, added } = await withReview()
  const shared = await company.press(added, SHARE)
  await company.say(HELD, '/slo note action: oil the quokka')
  await company.press(shared, /^Undo/)
  await company.say(HELD, '/slo note action: feed the plover')

  expect(await company.ask('green', '/slo actions')).not.toMatch(/heron|plover/)
})

test("a guest can't share it, nor a channel that has turned private, and outside its thread Nines asks first", async () => {
  const { company, added } = await withReview()
  await company.press(added, SHARE, GUEST.person)
  expect(await company.ask('reviews', '/slo share with the teams')).toContain('Should I share the review of')
  company.team.facts.reviews = { isPrivate: true }
  expect(plainReply(await company.press(added, SHARE))).toContain("I've shared nothing")

  expect(await company.ask('green', '/slo actions')).not.toContain('heron')
  const later = await company.say(HELD, '/slo note action: feed the plover')
  expect(buttonsOf(later).filter(({ label }) => SHARE.test(label))).toEqual([])
})

test('new words stay away from a team that another company has joined, and from all once the channel is private', async () => {
  const { company, added } = await withReview()
  await company.press(added, SHARE)
  company.team.facts.green = { isShared: true }
  await company.say(HELD, '/slo note action: feed the plover')
  await company.say(HELD, '/slo line line="action 1" text="drain the toucan pool"')
  company.team.facts.reviews = { isPrivate: true }
  await company.say(HELD, '/slo note action: oil the quokka')

  expect(await company.ask('green', '/slo actions')).not.toMatch(/heron|toucan|plover|quokka/)
  const atRed = await company.ask('red', '/slo actions')
  expect(atRed).toMatch(/toucan.*plover/s)
  expect(atRed).not.toContain('quokka')
})

test('a line that has waited for a Yes goes by how things are at that Yes', async () => {
  const { company, added } = await withReview()
  const early = await company.say(HELD, '/slo note action: oil the quokka', GUEST.person)
  await company.press(added, SHARE)
  await company.press(early, /^Yes/)
  const late = await company.say(HELD, '/slo note action: feed the plover', GUEST.person)
  company.team.facts.green = { isShared: true }
  await company.press(late, /^Yes/)

  expect(await company.ask('red', '/slo actions')).toMatch(/quokka.*plover/s)
  expect(await company.ask('green', '/slo actions')).not.toContain('plover')
})

test('the postmortem goes along, but not to guests, and only while its channel is public', async () => {
  const { company } = await withReview()
  await company.say(HELD, '/slo note cause: a wrong guess')
  await company.say(HELD, 'use this as the postmortem:\n# Wombats\n\nThe pool ran dry.')
  await company.say(HELD, '/slo line line="cause 1" drop')
  const current = (by?: string) => company.ask('green', '/slo postmortem', by)
  expect(await current()).not.toContain('Wombats')

  await company.say(HELD, '/slo share teams')

  expect(await current()).toContain('Wombats')
  expect(await current(GUEST.person)).not.toContain('Wombats')
  company.team.facts.reviews = { isPrivate: true }
  expect(await current()).not.toContain('Wombats')
})

test('the assistant can offer to share it, and only a Yes does', async () => {
  const team = await openTeamWithModel()
  const channelReader = { describe: async () => ({ name: 'reviews', isPrivate: false }) } as never
  const held = { place: 'reviews', thread: 'r', channelReader }
  await team.say('/slo set checkout 99.9 30d open')
  await team.say('/slo log checkout 10:00-10:10')
  await team.say('/slo postmortem checkout', held)
  await team.say('/slo note action: drain the heron pool', held)

  const offer = await team.ask('make this review visible to the teams', running('/slo share teams'), held)
  expect((await team.say('/slo actions')).text).not.toContain('heron')
  await team.press(offer, 'Yes', held)

  expect((await team.say('/slo actions')).text).toContain('heron')
})

test("an owner who isn't in the review's channel is reminded in their team's", async () => {
  const { company } = await withReview()
  const { team } = company
  Object.assign(team.poster, { isIn: async (_: string, place: string) => place === 'green' })
  await company.say(HELD, '/slo share teams')
  await company.say(HELD, '/slo line line="action 1" owner=me due=2027-05-07')

  await team.wait(24 * 60)

  expect(team.posts.filter(({ answer }) => answer.type === 'reminder').map(({ place }) => place)).toEqual(['green'])
})
