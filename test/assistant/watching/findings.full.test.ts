// What a watch finds, when it posts, and what people can do with that.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { labelsOf, openWatchingTeam, type Post, textOf } from './team.ts'

const DOWN = 'checkout was down 14:00-14:30'
const ACTION = 'add a pool alert'
const THERE = { place: 'incidents', thread: 't1' }

const homeCards = (team: { cards(): Post[] }): Post[] =>
  team.cards().filter(({ place, reply }) => place === 'team' && reply.look === 'card')

/** One outage with a cause and an action, whose card has been posted. */
async function withOutage(where: { place?: string; thread?: string } = { thread: 't1' }) {
  const team = await openWatchingTeam()
  await team.say('05-03 14:31', DOWN, where)
  const cause = await team.say('05-03 14:32', 'the pool was too small', { ...where, by: 'U3' })
  await team.say('05-03 14:33', `I'll ${ACTION} by Friday`, where)
  const lines = [
    { kind: 'cause', text: 'Its pool was too small', from: 'too small' },
    { kind: 'action', text: `${ACTION} for checkout`, owner: '@2', due: '2027-05-07', from: ACTION },
  ]
  team.model.reads(finds({ outages: [{ phases: '14:00-14:30 100%', from: DOWN }], lines }), '{}')
  const card = (await team.tickAt('05-03 14:47', '05-03 15:05')).find(({ place }) => place === 'team')
  return { ...team, card, cause }
}

test('a title may say "500s" for "500 errors", but no number that nobody wrote', async () => {
  const titles = ['Checkout failed with 500s', 'Checkout failed with 503s'].map(async (title) => {
    const team = await openWatchingTeam()
    await team.say('05-03 14:31', `${DOWN} with 500 errors`, { thread: 't1' })
    team.model.reads(finds({ outages: [{ phases: '14:00-14:30 100%', from: DOWN, title }] }), '{}')
    return textOf((await team.tickAt('05-03 14:47', '05-03 15:05'))[0]).includes(title)
  })

  expect(await Promise.all(titles)).toEqual([true, false])
})

test('talk is read 15 minutes after its first message, silence costs nothing, and the outage gets one card in its thread', async () => {
  const team = await openWatchingTeam()
  team.model.reads(finds({ outages: ['14:00-14:30 100%'] }), '{}')
  await team.say('05-03 14:31', DOWN, { thread: 't1' })
  await team.tickAt('05-03 14:45')
  expect(team.model.readings).toHaveLength(0)
  const posts = await team.tickAt('05-03 14:46')
  expect(team.model.readings).toHaveLength(1)
  expect(posts.map(({ place, thread }) => [place, thread])).toEqual([['team', 't1']])
  expect(labelsOf(posts[0]?.reply)).toEqual(expect.arrayContaining(['Log it', 'Change', "Don't count it"]))
  await team.say('05-03 14:55', 'phew', { thread: 't1' })

  expect(await team.tickAt('05-03 15:11', '05-03 15:26', '05-04 09:30', '05-05 09:30', '05-20 09:30')).toEqual([])
  expect(team.model.readings).toHaveLength(2)
})

test("the card of a finding in another channel doesn't tell of a review that nobody has written", async () => {
  const team = await openWatchingTeam()
  team.model.reads(finds({ outages: ['14:00-14:30 100%'] }), '{}')
  await team.say('05-03 14:31', DOWN, THERE)
  await team.tickAt('05-03 14:47', '05-03 15:05')

  expect(homeCards(team).map(textOf)).toEqual([expect.not.stringContaining('somewhere else')])
})

test('a minute after a report in another channel, the gate is closed and the card is due', async () => {
  const team = await openWatchingTeam()
  team.model.reads(finds({ outages: ['14:00-running ?'] }))
  await team.say('05-03 14:00', 'checkout is throwing 500s', THERE)
  team.setClock('05-03 14:01')

  expect(await team.gate()).toMatchObject({ allowed: false })
  expect(await team.tickAt('05-03 14:02')).toMatchObject([THERE, { place: 'team', thread: '' }])
})

describe('a report that nobody follows up', () => {
  test.each([
    ['no end', { phases: '14:00-? ?' }, false],
    ['only a day', { phases: '-? ?' }, false],
    ['"still down" after ten minutes', { phases: '14:00-running ?' }, true],
    ['no SLO', { phases: '12:00-14:00 100%', slo: '?' }, true],
  ])('with %s blocks deploys, and a day later only if it has no length', async (_, outage, allowed) => {
    const team = await openWatchingTeam({
      orders: ['/slo set checkout 99.9 30d', '/slo set search 99.9 30d', '/slo watch'],
    })
    team.model.reads(finds({ outages: [outage] }))
    await team.say('05-03 14:10', 'errors since 14:00, or 12:00')
    await team.tickAt('05-03 14:30')
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })

    team.setClock('05-04 14:11')
    expect(await team.gate()).toMatchObject({ allowed, message: expect.stringContaining('#1') })
  })

  test.each(['14:00-? ?', '14:00-running ?'])('can be logged with its end, if it was read as %s', async (phases) => {
    const team = await openWatchingTeam()
    team.model.reads(finds({ outages: [phases] }))
    await team.say('05-03 14:10', 'errors since 14:00', THERE)
    const [, card] = await team.tickAt('05-03 14:30', '05-05 09:00')
    expect(textOf(card)).toContain('end unknown')
    const form = await team.press(card?.reply, /^Log/)

    expect(plainReply(await team.fill(form, { when: '2027-05-03 14:00-14:20', share: '50%' }))).toContain('Logged #1')
    expect(await team.ask('/slo checkout')).toMatch(/^33 minutes left(?!.*nconfirmed)/s)
    expect(textOf(card)).toContain('#1')
  })
})

describe.each([
  ["the team's channel", { thread: 't1' }, { thread: 't1' }],
  ['another channel', THERE, {}],
])('an outage in %s', (_, where, atCard) => {
  test('has a card that follows Log and Undo', async () => {
    const { card, ...team } = await withOutage(where)
    const logged = await team.press(card?.reply, 'Log it', atCard)
    expect(textOf(card)).toMatch(/^(?!.*unconfirmed).*#1 on checkout.*too small.*pool alert/s)

    await team.press(logged, 'Undo', atCard)
    expect(textOf(card)).toMatch(/unconfirmed.*too small/s)
    expect(homeCards(team)).toHaveLength(1)
  })

  test('can be changed on its card, and no reading takes that back', async () => {
    const { card, ...team } = await withOutage(where)
    const form = await team.press(card?.reply, 'Change', atCard)
    await team.fill(form, { when: '2027-05-03 14:00-14:10' }, atCard)
    await team.say('05-03 16:00', 'phew', where)
    team.model.reads(finds({ outages: [{ id: 'o1', phases: '14:00-14:30 100%', from: DOWN }] }))
    await team.tickAt('05-03 16:20', '05-03 17:20')

    expect(await team.ask('/slo checkout')).toMatch(/^33 minutes left/)
    expect(homeCards(team)).toHaveLength(1)
  })

  test('stays dismissed, even if the model finds it again', async () => {
    const { card, ...team } = await withOutage(where)
    await team.press(card?.reply, "Don't count it", atCard)
    await team.say('05-03 16:00', `as I said, ${DOWN}`, where)
    team.model.reads(finds({ outages: ['14:00-14:30 100%'] }))

    expect(await team.tickAt('05-03 16:20', '05-03 17:20')).toEqual([])
    expect(await team.ask('/slo checkout')).toMatch(/^43 minutes left/)
  })

  test('is what a question in its thread is about, without another reading', async () => {
    const team = await withOutage(where)
    team.model.readings.length = 0
    team.model.says({ text: 'It took 30 minutes.' })
    const reply = await team.send('what did that cost us?', where)

    expect(plainReply(reply)).toMatch(/30 minutes/)
    expect(plainReply(reply)).not.toMatch(/earlier outage/)
    expect(team.model.readings).toEqual([])
    expect(await team.ask('/slo checkout')).toMatch(/^13 minutes left.*counts the unconfirmed #1\./)
  })

  test('is logged once from its thread, with its lines and its one card', async () => {
    const { card, ...team } = await withOutage(where)
    const answer = await team.send('/slo log', where)
    expect(plainReply(await team.press(answer, 'Yes', where))).toContain('Logged #1')
    await team.tickAt('05-03 15:30')

    expect(await team.ask('/slo incidents')).toMatch(/^(?!.*nconfirmed).*#1.*too small/s)
    expect((await team.ask('/slo actions')).split(ACTION)).toHaveLength(2)
    expect(textOf(card)).toContain('#1')
    expect(homeCards(team)).toHaveLength(1)
  })

  test('offers the latest correction on its card after it was logged, and only a press changes the ledger', async () => {
    const { card, ...team } = await withOutage(where)
    await team.press(card?.reply, 'Log it', atCard)
    for (const [day, end] of [
      ['05-05', '14:35'],
      ['05-06', '14:40'],
    ]) {
      await team.say(`${day} 10:00`, `it really ended at ${end}`, where)
      team.model.reads(finds({ outages: [{ id: 'o1', phases: `2027-05-03 14:00-${end} 100%` }] }))
      await team.tickAt(`${day} 10:20`, `${day} 11:00`)
    }
    expect(homeCards(team)).toHaveLength(1)
    expect(textOf(card)).toContain('30 minutes')

    await team.press(card?.reply, /^Update #1.*14:40/, atCard)
    expect(await team.ask('/slo checkout')).toMatch(/^3 minutes left(?!.*nconfirmed)/s)
  })
})

test('an action on a card reminds its owner, whether or not the outage is logged', async () => {
  const [unlogged, logged] = [await withOutage(), await withOutage()]
  await logged.press(logged.card?.reply, 'Log it', { thread: 't1' })

  expect((await unlogged.tickAt('05-07 09:30', '05-07 12:00')).map(textOf)).toEqual([expect.stringContaining(ACTION)])
  expect((await logged.tickAt('05-07 09:30', '05-07 12:00')).map(textOf)).toEqual([expect.stringContaining(ACTION)])
})

test('an edited source is read again, and a deleted one takes its line along', async () => {
  const { card, cause, ...team } = await withOutage()
  team.model.reads(finds({ lines: [{ kind: 'cause', was: 'too small', text: 'the disk was full', outage: 'o1' }] }))
  await team.edit(cause, 'the disk was full')
  await team.tickAt('05-03 15:30')
  expect(textOf(card)).toContain('the disk was full')

  await team.remove(cause)
  await team.tickAt('05-03 15:31')
  expect(textOf(card)).not.toContain('disk')
  expect(await team.kept()).not.toMatch(/disk was full|too small/)
})

test('a message that is deleted during its reading leaves no line', async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:31', DOWN, THERE)
  const cause = await team.say('05-03 14:32', 'the pool was too small', THERE)
  const outages = [{ phases: '14:00-14:30 100%', from: DOWN }]
  const found = finds({ outages, lines: [{ kind: 'cause', text: 'a small pool', from: 'too small' }] })
  team.model.reads(async (request) => {
    await team.remove(cause)
    return found(request)
  }, finds({ outages }))
  await team.tickAt('05-03 14:50')

  expect(await team.kept()).not.toContain('small')
  expect(await team.ask('/slo checkout')).toContain('counts the unconfirmed #1.')
})

test('an edited message only gives another line of a kind after another edit', async () => {
  const team = await openWatchingTeam()
  const message = await team.say('05-03 14:31', `${DOWN}, I'll ad an alert`)
  const finding = (text: string) => ({ about: 'o1', lines: [{ kind: 'action', text, from: 'alert' }] })
  team.setClock('05-03 14:32')
  await team.edit(message, `${DOWN}, I'll add an alert`)
  team.model.reads(finds({ outages: ['14:00-14:30 100%'], lines: finding('add an alert').lines }))
  await team.tickAt('05-03 14:50')
  await team.say('05-03 15:00', 'thanks')
  team.model.reads(finds(finding('set up alerting')))
  await team.tickAt('05-03 15:20')
  await team.edit(message, `${DOWN}, I'll add an alert and write a runbook`)
  team.model.reads(finds(finding('write a runbook')))
  await team.tickAt('05-03 15:40')

  expect((await team.ask('/slo actions')).match(/add an alert|alerting|runbook/g)?.sort()).toEqual([
    'add an alert',
    'runbook',
  ])
})

test("deleting somebody's data removes the lines that only came from them, and no reading brings their id back", async () => {
  const team = await withOutage()
  await team.send('/nines privacy delete', { by: 'U3' })
  team.model.reads('{}')
  await team.say('05-03 16:00', 'anything else?', { thread: 't1' })
  await team.tickAt('05-03 16:20')

  expect(await team.kept()).not.toMatch(/too small|\bU3\b(?!-)/)
  expect(textOf(team.card)).toMatch(/^(?!.*too small).*pool alert/s)
  expect(team.sent()).toMatch(/^(?!.*too small).*anything else/s)
})

test('turning the watch off offers to delete what nobody has logged', async () => {
  const team = await withOutage(THERE)
  await team.press(
    await team.press(await team.send('/slo watch off #incidents'), 'Delete its unconfirmed outages'),
    'Yes',
  )

  expect(await team.ask('/slo checkout')).toMatch(/^43 minutes left/)
  expect(await team.kept()).not.toMatch(/too small|pool alert/)
  expect(textOf(team.card)).not.toMatch(/too small/)
})

test('an action goes to somebody whom a message only names', async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:31', DOWN, { by: 'U7' })
  await team.say('05-03 14:32', 'Yuki adds a pool alert')
  team.model.reads(
    finds({ outages: ['14:00-14:30 100%'], lines: [{ kind: 'action', text: ACTION, owner: '@2', from: 'Yuki' }] }),
  )
  await team.tickAt('05-03 15:00')

  expect(await team.ask('/slo actions mine', { by: 'U7' })).toContain(ACTION)
})

test("Log in another channel takes the watch's lines, even before its card, and reads no second set", async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:31', `${DOWN}, the pool was too small, I'll ${ACTION}`, THERE)
  const reading = (cause: string) =>
    finds({
      outages: ['14:00-14:30 100%'],
      lines: [
        { kind: 'cause', text: cause },
        { kind: 'action', text: ACTION },
      ],
    })
  team.model.reads(reading('the pool was too small'), reading('A small pool ran out of connections'))
  team.setClock('05-03 14:32')
  await team.gate()
  await team.press(await team.send('/slo log', THERE), 'Yes', THERE)
  await team.tickAt('05-03 15:30', '05-03 15:40')

  expect(await team.ask('/slo incidents')).toMatch(/^(?!.*(?:nconfirmed|ran out)).*#1.*too small/s)
  expect((await team.ask('/slo actions')).split(ACTION)).toHaveLength(2)
  expect(await team.ask('/slo review #1', THERE)).toContain('too small')
})
