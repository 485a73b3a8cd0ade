// The monthly report goes out once, through replicas, restarts, failures and changes of the clock.

import { expect, test } from 'vitest'
import type { Poster, PostOutcome } from '../../../src/core/platform/adapter.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { checkSuggestions } from '../../support/suggestions.ts'
import { ADA_IN_W1, openTeam } from '../../support/team.ts'
import { asker, openBot } from '../../support/world.ts'

const at = (time: string): Temporal.Instant => Temporal.Instant.from(`${time}Z`)

/** The console prints posts as JSON. */
const asJson = (reply: Reply): Reply => JSON.parse(JSON.stringify(reply))

/** A channel that had an outage in November, where two ticks always race. It's 22 November 2026. */
async function withRacingTicks(outcomes: PostOutcome[] = []) {
  const sent: Reply[] = []
  const post: Poster['post'] = async (_, __, reply) => {
    const isReport = 'period' in reply.answer
    const outcome: PostOutcome = (isReport && outcomes.shift()) || { outcome: 'posted', reference: 'r' }
    if (outcome.outcome === 'posted' || outcome.outcome === 'unknown') sent.push(asJson(reply))
    return outcome
  }
  const { send, parts } = await openTeam(
    {},
    { usual: { ...ADA_IN_W1, place: 'C1', isReadable: false }, posting: { post, channels: () => undefined } },
  )
  async function say(line: string, zone = 'Europe/Berlin', time = '2026-11-22T09:00'): Promise<Reply['answer']> {
    const { reply } = await send({ say: line }, { zone: async () => zone, now: at(time) })
    checkSuggestions(reply, { say: line })
    return reply.answer
  }
  await say('/slo set api 99.9 30d')
  await say('/slo log api 37m yesterday')
  /** The months of the reports that go out at these times. */
  async function reportsAt(...times: string[]): Promise<unknown[]> {
    for (const time of times) await Promise.all([parts.tick(at(time)), parts.tick(at(time))])
    return sent.splice(0).flatMap(({ answer }) => ('period' in answer ? answer.period : []))
  }
  return { say, reportsAt }
}

test("it comes on the 1st at 09:00 on the asker's clock, in winter and summer, until it's turned off", async () => {
  const { say, reportsAt } = await withRacingTicks()
  expect(await say('/slo monthly on')).toMatchObject({ type: 'slo-monthly', next: '2026-12-01T08:00:00Z' })
  expect(await reportsAt('2026-11-23T08:00', '2026-12-01T07:59')).toEqual([])
  expect(await reportsAt('2026-12-01T08:00')).toEqual(['2026-11'])
  expect(await reportsAt('2026-12-01T08:15', '2026-12-02T08:00', '2027-01-01T08:00')).toEqual(['2026-12'])
  expect(await reportsAt('2027-02-01T08:00', '2027-03-01T08:00', '2027-04-01T06:59')).toEqual(['2027-01', '2027-02'])
  expect(await reportsAt('2027-04-01T07:00')).toEqual(['2027-03'])
  await say('/slo monthly off')
  expect(await reportsAt('2027-05-01T07:00')).toEqual([])
})

test.each(['calendar month', '30d hours="Mon-Fri 9-17"'])(
  'it waits for the month of %s further west',
  async (slo) => {
    const { say, reportsAt } = await withRacingTicks()
    await say(`/slo set web 99.9 ${slo}`, 'America/Los_Angeles')
    await say('/slo monthly on', 'Asia/Tokyo')
    expect(await reportsAt('2026-12-01T00:00', '2026-12-01T00:20', '2026-12-01T07:59')).toEqual([])
    expect(await reportsAt('2026-12-01T08:00', '2026-12-01T08:20')).toEqual(['2026-11'])
  },
)

test('it comes late after days of downtime, and says why not after more than a week', async () => {
  const { say, reportsAt } = await withRacingTicks()
  await say('/slo monthly on')
  expect(await reportsAt('2026-12-04T12:00', '2027-01-09T12:00')).toEqual(['2026-11'])
  expect(await say('/slo monthly show')).toMatchObject({ reason: "I couldn't post it in time" })
})

test('a clock that goes back repeats nothing, and one that was ahead loses nothing', async () => {
  const { say, reportsAt } = await withRacingTicks()
  await say('/slo monthly on')
  expect(await reportsAt('2027-06-20T08:00', '2026-11-23T08:00', '2026-12-01T08:00')).toEqual(['2026-11'])
  expect(await reportsAt('2026-11-20T08:00', '2026-12-01T08:00')).toEqual([])
  expect(await reportsAt('2027-01-01T08:00')).toEqual(['2026-12'])
})

test.each([
  ['Europe/Berlin', 'America/New_York'],
  ['America/New_York', 'Europe/Berlin'],
])('a move from %s to %s on the 1st neither repeats nor skips it', async (from, to) => {
  const { say, reportsAt } = await withRacingTicks()
  await say('/slo monthly on', from)
  const before = await reportsAt('2026-12-01T10:00')
  await say('/slo monthly on', to, '2026-12-01T10:01')
  expect([...before, ...(await reportsAt('2026-12-01T10:02', '2026-12-01T14:00'))]).toEqual(['2026-11'])
})

test.each<PostOutcome>([
  { outcome: 'later', seconds: 60 },
  { outcome: 'unknown', reason: 'no answer' },
])('after %j the channel has it once', async (outcome) => {
  const { say, reportsAt } = await withRacingTicks([outcome])
  await say('/slo monthly on')
  expect(await reportsAt('2026-12-01T08:00', '2026-12-01T08:02', '2026-12-01T08:20')).toEqual(['2026-11'])
})

test.each([
  ['/slo monthly', 'slo-monthly'],
  ['/slo monthly on the 15th', 'refusal'],
  ['/slo monthly pause', 'refusal'],
  ['/slo monthly show', 'slo-monthly'],
])('"%s" schedules nothing', async (line, type) => {
  const { say, reportsAt } = await withRacingTicks()
  expect(await say(line)).toMatchObject({ type })
  expect(await reportsAt('2026-12-01T08:00')).toEqual([])
})

test.each([
  ['stop the monthly report', null],
  ['post the report every month', '2026-12-01T08:00:00Z'],
])('"%s" is about the monthly report, and not the weekly post', { tags: 'guessing' }, async (sentence, next) => {
  const bot = await openBot()
  const who = asker({ zone: async () => 'Europe/Berlin', conversation: { id: 'T1' } })
  const say = async (line: string): Promise<Reply['answer']> => (await bot.answer({ say: line }, who)).reply.answer
  for (const line of ['/slo set api 99.9', '/slo weekly mon 09:00', sentence]) await say(line)
  expect(await say('yes')).toMatchObject({ type: 'slo-monthly', next })
  expect(await say('/slo weekly')).toMatchObject({ day: 'mon' })
})
