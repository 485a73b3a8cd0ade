// When a review gets its cause, Nines says once which earlier outage was like it, and otherwise says nothing.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { isAlike, readCause } from '../../../src/features/incidents/alike.ts'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

const PAY = { place: 'pay' }
const THREAD = { place: 'find', thread: 'T' }
const CAUSE = 'the cert on the ingress had expired'
const LIKE_IT =
  /This looks like #1 on checkout, 12 April 2027.*1 action is still open: alert on zebras \(Ben, overdue/

async function company(options?: Parameters<typeof openTeam>[1]): Promise<Team> {
  const team = await openTeam({}, options)
  await team.say('/slo set checkout 99.9 30d', PAY)
  await team.say('/slo set search 99.9 30d', THREAD)
  await team.say('/slo log checkout 2027-04-12 14:00-14:30', PAY)
  await team.say('/slo note #1 cause: the TLS certificate expired', PAY)
  await team.say('/slo note #1 action: alert on zebras owner=Ben due=2027-05-06', PAY)
  await team.wait(24 * 60)
  return team
}

const LOG = '/slo log search 09:00-09:30'

async function lastReply(team: Team, ...messages: string[]) {
  const replies = []
  for (const say of messages) replies.push(await team.send({ say }, THREAD))
  return replies.at(-1) as (typeof replies)[number]
}

test.each([
  ['a command', [LOG, `/slo note cause: ${CAUSE}`]],
  ['a labelled line', [LOG, `cause: ${CAUSE}`]],
  ['an answer', ['search was down today from 09:00 to 09:30 for everyone', CAUSE]],
  ['a timeline', [`09:00 errors start on search\n09:10 paged\n09:30 recovered\nRoot cause: ${CAUSE}`]],
  ['a cause before the times', [`cause: ${CAUSE}`, LOG]],
  ['a correction', [LOG, 'cause: the disk filled up', `/slo line line="cause 1" text="${CAUSE}"`]],
])(
  "%s brings up another team's outage in its reply, and a press records it",
  { tags: 'guessing' },
  async (_, said) => {
    const team = await company()
    const reply = await lastReply(team, ...said)
    await team.wait(1)
    expect(reply.text).toMatch(LIKE_IT)
    expect(JSON.stringify([team.posts, team.edits])).not.toContain('looks like')

    await team.press(reply, 'It repeats #1')
    expect((await team.say('/slo review 2', THREAD)).answer.repeats).toBe(1)
  },
)

test.each([
  ['another cause', [LOG, 'cause: the TLS certificate was missing its intermediate']],
  ['the same cause again', [LOG, `cause: ${CAUSE}`, 'cause: an expired TLS certificate']],
  ['somebody has said that it is no repeat', [LOG, '/slo edit repeats=none', `cause: ${CAUSE}`]],
  ['an outage at the same time', ['/slo log search 2027-04-12 14:10-14:40', `cause: ${CAUSE}`]],
  ['an outage before it', ['/slo log search 2027-04-10 14:10-14:40', `cause: ${CAUSE}`]],
])('it says nothing after %s', async (_, said) => {
  const { text } = await lastReply(await company(), ...said)
  expect(text).toMatch(/^Added/)
  expect(text).not.toContain('looks like')
})

test("a closed channel's cause stays there", async () => {
  const team = await company()
  await team.say('/slo share off', PAY)
  expect((await lastReply(team, LOG, `cause: ${CAUSE}`)).text).not.toMatch(/#1|zebra|TLS/)
})

test("beside a guest, everybody gets the receipt and nothing of another channel's", async () => {
  const team = await company()
  const beside = { ...THREAD, hasGuests: async () => true }
  await team.say(LOG, { ...beside, ...GUEST })
  const { to, reply } = await team.say(`/slo note cause: ${CAUSE}`, beside)
  expect(to).toBe('place')
  expect(JSON.stringify(reply)).not.toMatch(/checkout|zebra|TLS/)
})

test('the postmortem has it, with who has excluded it and why', async () => {
  const team = await company()
  await team.say('/slo exclude 1 it was the vendor', PAY)
  const { markdown } = (await lastReply(team, LOG, `cause: ${CAUSE}`, '/slo postmortem')).answer
  expect(markdown).toMatch(/similar cause\n+- #1 on checkout.*zebras.*excluded it: “it was the vendor”/)
})

test('a search by the cause lists no outage that only shares its words', async () => {
  const team = await company()
  await team.say('/slo log checkout 2027-04-20 14:00-14:05', PAY)
  await team.say('/slo note #2 cause: the ingress served the certificate of another host', PAY)
  const { answer } = await lastReply(team, LOG, `cause: ${CAUSE}`, '/slo similar')
  expect(answer.incidents).toMatchObject([{ id: 1, close: true }])
})

test('of the pairs in causes.txt, most that are alike are found, and at most one of the near misses', () => {
  const pairs = readFileSync(new URL('causes.txt', import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(' | '))
  const found = pairs.filter(([, earlier = '', later = '']) => isAlike(readCause(later), readCause(earlier)))
  const { alike = [], other = [] } = Object.groupBy(found, ([label = '']) => label)
  expect(alike.length).toBeGreaterThanOrEqual(25)
  expect(other.length).toBeLessThanOrEqual(1)
})
