// One outage that hits two teams, told and reviewed in the channel of one of them.

import { StatementSync } from 'node:sqlite'
import { describe, expect, test, vi } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { ENGINES } from '../../../support/stores.ts'
import { GUEST, textOf } from '../../watching/team.ts'
import { type Company, openCompany } from './company.ts'

const BOTH = 'checkout and search were down today 11:00 to 11:20, all requests failed'
const READS = ['/slo postmortem 1', '/slo review 1', '/slo report', '/slo incidents', '/slo actions', '/slo actions 1']
const SAYS_NONE = /isn't recorded|Not recorded yet: .*cause|no cause, lesson|has no review|no actions yet|Paste its/

async function write(company: Company, thread: string, cause: string, action: string): Promise<void> {
  await company.say(thread, `/slo note cause: the ${cause} certificate expired`)
  await company.say(thread, `/slo note action: replace the ${action} proxy, <@U1>, by 13 May`)
}

/** It's #1 on both SLOs. Its cause is written before it's logged, and a fix afterwards. */
async function withJointOutage(author: string, options: Parameters<typeof openCompany>[0] = {}) {
  const company = await openCompany(options)
  await company.say(`${author}/1`, BOTH)
  await write(company, `${author}/1`, 'plover', 'quokka')
  await company.say(`${author}/1`, '/slo log')
  await company.say(`${author}/1`, '/slo note fix: renewed the gannet key')
  return company
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test.each([
    ['red', 'green', 'search'],
    ['green', 'red', 'checkout'],
  ])('a review that %s shares is part of what %s reads of its own incident', async (author, hit, slo) => {
    const company = await withJointOutage(author, { store: await fresh() })
    await company.share(author, hit)

    for (const words of [...READS, `/slo actions ${slo}`]) {
      const reply = JSON.stringify(await company.say(hit, words))
      expect(reply, words).toMatch(/plover|quokka/)
      expect(reply, words).not.toMatch(/can't see|can't read/)
    }
    expect(await company.ask(hit, '/slo postmortem 1')).toMatch(/gannet/)
    expect(await company.ask(author, '/slo postmortem 1')).not.toMatch(/can't see/)
  })
})

test("the other team's other reviews stay out of a team's own lists, and in its searches", async () => {
  const company = await withJointOutage('red')
  await company.say('red/2', '/slo log checkout today 13:00-13:05')
  await write(company, 'red/2', 'heron', 'numbat')
  await company.say('red/3', 'checkout was down today 15:00-15:05')
  await write(company, 'red/3', 'toucan', 'wombat')
  await company.share('red')

  for (const words of [...READS, '/slo review last', '/slo review actions', '/slo actions csv'])
    expect(JSON.stringify(await company.say('green', words)), words).not.toMatch(/heron|numbat|toucan|wombat/)
  expect(await company.ask('green/s', '/slo similar heron certificate')).toMatch(/heron/)
})

test.each([
  ['is not shared', 'red', [], 'U1'],
  ['was written in a third channel', 'third', ['red', 'green'], 'U1'],
  ['is asked for by a guest', 'red', ['red'], GUEST],
])("a review that %s isn't shown, and isn't said to be missing", async (_, author, sharers, by) => {
  const company = await withJointOutage(author)
  await company.share(...sharers)

  for (const words of READS) {
    const reply = await company.say('green', words, by)
    expect(JSON.stringify(reply), words).not.toMatch(/plover|quokka|gannet/)
    expect(plainReply(reply), words).not.toMatch(SAYS_NONE)
  }
})

test("the other team's lines stay off the card, and can't be changed", async () => {
  const company = await withJointOutage('red')
  await company.share('red')
  await company.say('green/r', '/slo review 1', 'U2')
  await company.say('green/r', '/slo actions', 'U2')
  await company.say('green/r', '/slo line action 1 done', 'U2')
  await company.say('green/r', '/slo line cause drop', 'U2')
  const card = await company.ask('green/r', '/slo review card', 'U2')

  const posts = company.team.posts.filter(({ place }) => place === 'green').map(textOf)
  expect([card, ...posts].join()).not.toMatch(/plover|quokka|Still missing/)
  expect(await company.ask('red', '/slo review 1')).toMatch(/plover.*1 action is open/s)
})

test("an unconfirmed review doesn't ask a team to share that does", async () => {
  const company = await openCompany()
  await company.share('green')
  await company.say('red/1', BOTH)

  expect(await company.ask('red/1', '/slo postmortem')).not.toMatch(/share reviews/)
})

test("a team without such an incident doesn't look up who shares", async () => {
  const company = await withJointOutage('red')
  await company.say('blue', '/slo log login today 09:00-09:05')
  await company.share('red', 'green')
  const reads = vi.spyOn(StatementSync.prototype, 'all')

  for (const words of [...READS, '/slo deploy']) await company.say('blue', words)

  const queries = (reads.mock.contexts as StatementSync[]).map(({ sourceSQL }) => sourceSQL)
  reads.mockRestore()
  expect(queries.length).toBeGreaterThan(0)
  expect(queries.filter((query) => query.includes('from "sharing"'))).toEqual([])
})

test.each([[[BOTH]], [[BOTH, 'cause: the plover certificate expired', 'can we log it']]])(
  'the question before logging names both SLOs, and Yes logs on both: %j',
  async (messages) => {
    const company = await openCompany()
    for (const words of messages.slice(0, -1)) await company.say('red/1', words)
    const question = await company.say('red/1', messages.at(-1) as string)

    expect(plainReply(question)).toContain('Should I log this on checkout and search?')
    expect(plainReply(await company.press(question, /^Yes/))).toMatch(/Logged #1 on checkout.*Logged #1 on search/s)
  },
)

test("the question leaves out an SLO that can't be logged on from here", async () => {
  const company = await openCompany()
  await company.save('green', 'search', 'yes')

  expect(await company.ask('red/1', BOTH)).not.toMatch(/log this on [^?]*search/)
})

test.each([
  [[], /The review's lines stay in here/],
  [['red'], /This channel shares its reviews, so they can read its lines too\.$/m],
])('the receipt says who reads the lines, if %j share', async (sharers, sentence) => {
  const company = await openCompany()
  await company.share(...sharers)
  await company.say('red/1', BOTH)

  expect(await company.ask('red/1', '/slo log')).toMatch(sentence)
  expect(await company.ask('red/2', '/slo log login today 09:00-09:05')).toMatch(/lines stay in here/)
})
