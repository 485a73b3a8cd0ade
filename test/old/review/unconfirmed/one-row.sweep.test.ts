// A told outage has a row and a number of its own, and stays in the verdict whatever its thread goes on with.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { expectFaults } from '../../../support/faults.ts'
import { runsOf } from '../../../support/sweeps.ts'
import { calls } from '../../../support/model-server.ts'
import { direct } from '../../../support/stores.ts'
import { openTeam, type Team, type Thread } from './team.ts'

/** A message, and the calls that a model makes of it. */
type Step = readonly [words: string, ...calls: string[]]

const tell = (name: string, when: string) => `slo tell name=${name} when="${when}"`

const SPENDS: Step[] = [
  ['checkout was down for 50 minutes today', tell('checkout', 'today 50 minutes')],
  ['checkout was down from 09:00 to 09:50 today', tell('checkout', 'today 09:00-09:50')],
  [
    'checkout was completely down yesterday from 09:00 to 10:00, the disk was full',
    tell('checkout', 'yesterday 09:00-10:00'),
  ],
  [
    'we had 55 minutes of downtime on checkout, how much is left?',
    tell('checkout', '55 minutes'),
    'slo show name=checkout',
  ],
]
const GOES_ON: Step[] = [
  ['it was also down from 14:00 to 14:02', tell('checkout', '14:00-14:02')],
  ['it went down again at 15:00 until 15:03', tell('checkout', '15:00-15:03')],
  ['and another 4 minutes on Tuesday', tell('checkout', 'Tuesday 4 minutes')],
  ['checkout was down for 3 minutes on Monday', tell('checkout', 'Monday 3 minutes')],
  ['search was down for 2 minutes today', tell('search', 'today 2 minutes')],
  ['search was down from 11:00 to 11:05 on Wednesday', tell('search', 'Wednesday 11:00-11:05')],
  ['log 1 minute on search', 'slo log name=search when="1 minute"'],
  ['show me incident 1', 'slo review incident=1'],
  ['/slo review 1'],
  ['/budget 99.9 30d 2m'],
  ['what if it had been 5 minutes?', 'slo what-if length="5 minutes"'],
  ['how much is left on search?', 'slo show name=search'],
  ['can we deploy checkout?', 'slo deploy name=checkout'],
  ['what is a quorum?', 'concept show term=quorum'],
]

async function open(hasModel = false): Promise<Team> {
  const team = await openTeam({ hasModel })
  await team.aside('/slo set search 99 30d')
  await team.aside('/slo log checkout 2026-01-05 10:00-10:02')
  return team
}

const play = (thread: Thread, [words, ...made]: Step) => thread.say(words, ...(made[0] ? [calls(made.join('; '))] : []))
const pick = (steps: Step[]) => fc.constantFrom(...steps)
const later = fc.array(pick(GOES_ON), { minLength: 1, maxLength: 5 })
const numRuns = runsOf(75)
const numbersIn = async (team: Team) => (await team.aside('/slo incidents all')).text.match(/\bU\d+/g)?.sort() ?? []

describe.each([
  ['a model', true],
  ['no model', false],
])('with %s', (_, hasModel) => {
  test('more downtime, a question or a look elsewhere never opens the gate', () =>
    fc.assert(
      fc.asyncProperty(
        fc.array(pick(GOES_ON), { maxLength: 1 }),
        pick(SPENDS),
        later,
        async (before, spends, after) => {
          const team = await open(hasModel)
          const thread = team.thread()
          for (const step of before) await play(thread, step)
          for (const step of [spends, ...after]) {
            const { text } = await play(thread, step)
            expect(text).not.toMatch(/^Yes/)
            expect(await team.gate(), `${step[0]}: ${text}`).not.toBe('enough')
          }
        },
      ),
      { numRuns },
    ))

  test("a bare length doesn't take the day of an old incident that the thread has looked at", async () => {
    const team = await open(hasModel)
    const thread = team.thread()
    await thread.say('/slo review 1')
    const { text } = await play(thread, SPENDS.at(-1) as Step)
    expect(await team.gate(), text).not.toBe('enough')
  })

  test("if any one write fails, the outage counts or the reply says that it wasn't stored", () => {
    expectFaults()
    const tables = fc.constantFrom('outages', 'outage_numbers', 'unlogged_incidents', 'review_lines', 'threads')
    return fc.assert(
      fc.asyncProperty(
        fc.array(pick(GOES_ON), { maxLength: 1 }),
        pick(SPENDS),
        tables,
        async (before, spends, table) => {
          const team = await open(hasModel)
          const thread = team.thread()
          for (const step of before) await play(thread, step)
          // A raised error would pass for a bug of ours, while a value that is too big fails as a full disk does.
          for (const write of ['insert', 'update'])
            await direct(
              team.config,
              `create trigger no_${write} before ${write} on ${table} begin select zeroblob(3000000000); end`,
            )
          const { text } = await play(thread, spends)
          expect((await team.gate()) !== 'enough' || /couldn't (store|save)|database/.test(text), text).toBe(true)
        },
      ),
      { numRuns },
    )
  })

  test('a report with its service and day has the same figures as in a new thread', () =>
    fc.assert(
      fc.asyncProperty(pick(SPENDS), later, fc.constantFrom('3 hours', '06:00-07:10'), async (spends, after, time) => {
        const team = await open(hasModel)
        await team.aside('/slo set mail 99.9 30d')
        const thread = team.thread()
        for (const step of [spends, ...after]) await play(thread, step)
        const { text } = await play(thread, [`mail was down ${time} on Nov 2`, tell('mail', `Nov 2 ${time}`)])
        const rows = (await team.aside('/slo incidents mail all')).text.match(/U\d+ on mail.*/g)
        expect(rows, text).toEqual([
          expect.stringMatching(time === '3 hours' ? /3 hours, 2 Nov/ : /(70|1 hour 10) minutes, 2 Nov 06:00/),
        ])
      }),
      { numRuns },
    ))
})

test('a verdict between the calls of one message counts the outage', () =>
  fc.assert(
    fc.asyncProperty(
      pick(SPENDS),
      pick(GOES_ON.filter((step) => step[1])),
      async ([words, told = ''], [more, next = '']) => {
        const team = await open(true)
        const { text } = await play(team.thread(), [
          `${words}. ${more}. Can we deploy checkout?`,
          told,
          next,
          'slo deploy name=checkout',
        ])
        expect(text).not.toMatch(/^Yes/m)
        expect(await team.gate(), text).not.toBe('enough')
      },
    ),
    { numRuns },
  ))

test.each(['it was also down from 14:00 to 14:02', 'search was down for 2 minutes today', 'show me incident 1'])(
  'a bare length still holds deploys after “%s”, also in a private thread',
  async (words) => {
    const team = await open()
    for (const thread of [team.thread('', 'P1', { channel: 'shop', isPrivateThread: true }), team.thread()]) {
      expect([await team.gate(), await numbersIn(team)]).toEqual(['enough', []])
      await thread.say('checkout was down for 50 minutes today')
      await thread.say(words)
      expect((await thread.say('/slo deploy checkout')).text).toMatch(/^That depends/)
    }
    expect(await team.gate()).toBe('unconfirmed')
  },
)

test('a number lasts from the question back to the ledger, and is never given out again', async () => {
  const team = await open()
  const thread = team.thread()
  const asked = await thread.say('we had 12 minutes of downtime on checkout, how much is left?')
  expect(await numbersIn(team)).toEqual(['U1'])
  await thread.press(asked, 'Count it')
  expect(await numbersIn(team)).toEqual(['U1'])
  await team.aside('/slo edit U1 15m')
  await team.aside('/slo action add U1 buy a zebra')
  await team.aside('log U1')
  expect([await team.logged(), await numbersIn(team)]).toEqual([15, []])
  expect((await team.aside('/slo postmortem U1')).text).toMatch(/15 minutes.*zebra/s)
  await team.aside('search was down for 2 minutes today')
  await team.aside('/slo remove U2')
  await team.wait(40 * 24)
  await team.aside('search was down for 3 minutes today')
  expect(await numbersIn(team)).toEqual(['U3'])
  expect((await team.aside('/slo log U1')).text).toContain('already logged, as #2')
  expect((await team.aside('/slo review U3', 'other')).text).toContain("don't have an outage U3")
})

test("a number logs only its own outage of a review's two", async () => {
  const team = await open()
  const thread = team.thread()
  await thread.say(`/${tell('checkout', 'Monday 09:00-09:10')}`)
  await thread.say(`/${tell('checkout', 'Tuesday 09:00-09:20')}`)
  await team.aside('/slo log U2')
  expect([await team.logged(), await numbersIn(team)]).toEqual([20, ['U1']])
})

test('a correction after a look asks which incident it is for, unless a command has moved the thread', async () => {
  const team = await open()
  const thread = team.thread()
  await thread.say('checkout was down 14:00 to 14:30 today')
  await thread.say('show me incident 1')
  expect((await thread.say('how long was it?')).text).toContain('2 minutes')
  const asked = await thread.say('actually it ended at 14:35')
  expect((await thread.press(asked, 'Unconfirmed')).text).toContain('30 → 35 minutes')
  expect(await team.gate()).toBe('enough')
  await thread.say('/slo review 1')
  expect((await thread.say('actually it ended at 10:03')).text).toContain('#1')
})

const SHORT = 'checkout was down 14:00 to 14:05 today'
const WITH_QUESTION = 'we had 55 minutes of downtime on checkout, how much is left?'

test.each([
  [SHORT, WITH_QUESTION],
  ['/slo review 1', WITH_QUESTION],
  ['/budget 99.9 30d 2m', WITH_QUESTION],
  ['we had 3 minutes of downtime on search, how much is left?', 'checkout was down from 09:00 to 09:50 today'],
  [SHORT, 'show me incident 1', 'actually it ended at 15:35'],
  [SHORT, 'show me incident 1', "it's down again"],
])('after “%s” and “%s”, a report holds deploys before anybody answers', async (...messages) => {
  const team = await open()
  const thread = team.thread()
  for (const words of messages) await thread.say(words)
  expect(await team.gate()).not.toBe('enough')
})

test("a report with its service and day doesn't take over the outage of a sum", async () => {
  const thread = (await open()).thread()
  await thread.say('/budget 99.9 30d 2m')
  expect((await thread.say('search was down 3 hours on Nov 2')).text).toContain('180 spent')
})

test('an outage whose times need a question keeps its day', async () => {
  const team = await open()
  expect((await team.aside('/slo log search phases="2025-10-26 02:40 - 2025-10-26 02:55 10%"')).text).toContain('twice')
  expect((await team.aside('/slo incidents all')).text).toMatch(/U1.*26 Oct/)
})

test("a share that may be for either of two old incidents doesn't hold today's deploys", async () => {
  const team = await open()
  const thread = team.thread()
  for (const words of ['/slo log checkout 2026-02-05 10:00-10:30 10%', 'show me incident 1']) await thread.say(words)
  expect((await thread.say('actually half of the requests failed')).text).toContain('Which incident')
  expect(await team.gate()).toBe('enough')
})

test('a relapse that names its own service holds deploys', async () => {
  const team = await open()
  const thread = team.thread()
  await thread.say('checkout was down from 10:00 to 10:05')
  await thread.say('checkout is down again')
  expect(await team.gate()).not.toBe('enough')
})

test.each(['search is down', 'search is still down', 'search is failing'])(
  "“%s” in another service's thread holds its deploys",
  async (words) => {
    for (const first of ['checkout fell over at 16:50', 'checkout is down', 'checkout was down from 10:00 to 10:10']) {
      const team = await openTeam({ hasModel: false })
      await team.aside('/slo set search 99 30d')
      const thread = team.thread()
      await thread.say(first)
      await thread.say(words)
      expect((await team.aside('/slo deploy search')).text, first).not.toMatch(/^Yes/)
    }
  },
)
