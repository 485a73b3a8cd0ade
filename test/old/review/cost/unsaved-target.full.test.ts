// A review that only has a target gives the same figures as one whose SLO is saved, whichever way it's asked.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

type Raw = Record<string, string>

const UTC = { zone: async () => 'UTC' }
const slo = (form: string, raw: Raw) => ({ call: { command: 'slo', form, raw } })
/** An hour, seven weeks before today's 20 November. */
const OLD = '2026-10-03 14:00-15:00'

async function withTarget(when: string, more: Raw = {}) {
  const chat = openChat(UTC)
  return { chat, receipt: await chat.send(slo('tell', { when, target: '99.9', ...more })) }
}

describe('an incident that is older than the window', () => {
  const OVER = { spentSeconds: 3600, remainingSeconds: -1008, met: false }

  test("counts in a write's text, in its answer and in its working", async () => {
    const { chat, receipt } = await withTarget(OLD)

    expect(receipt.text).toMatch(/Over budget by 17 minutes/)
    expect(receipt.answer).toMatchObject({ type: 'error-budget', targetText: '0.999', basis: 'time', ...OVER })
    expect((await chat.press(receipt.tokenOf('Show the working'))).answer).toMatchObject(OVER)
  })

  test.each([
    ['what did it cost?', OVER],
    ['how much budget is left?', OVER],
    ['our SLO is 99.9', OVER],
    ['what if the slo was 99.5?', { spentSeconds: 3600, budgetSeconds: 12_960, hypothetical: true }],
    ['what if it had been 30 minutes? || and at 99.5?', { spentSeconds: 1800, budgetSeconds: 12_960 }],
  ])('counts in its own window, which the reply names: %s', async (question, figures) => {
    const { answer, text } = await (await withTarget(OLD)).chat.say(question)

    expect(answer).toMatchObject(figures)
    expect(text).toContain('the window that ended on 3 Oct')
  })

  test("doesn't hold up today's deploy, or count beside a further outage", async () => {
    const { chat } = await withTarget(OLD)

    expect((await chat.send(slo('measure', { what: 'deploy' }))).text).toMatch(/^Yes, there's budget/)
    const { answer, text } = await chat.send(slo('what-if', { another: '20m' }))
    expect(answer).toMatchObject({ spentSeconds: 1200, from: null })
    expect(text).toMatch(/left out .*3 Oct/)
    expect((await chat.say('when do we get the budget back?')).text).toContain('You get 20 minutes back on 20 Dec')
  })
})

describe('a calendar month is the month of the incident', () => {
  const OCTOBER = { from: '2026-10-01T00:00:00Z', spentSeconds: 3600, budgetSeconds: 2678.4 }

  test('as an option', async () => {
    const { chat, receipt } = await withTarget(OLD, { window: 'calendar month' })

    expect(receipt.text).toContain('99.9% in October 2026')
    expect(receipt.answer).toMatchObject(OCTOBER)
    expect((await chat.say('/slo review card')).answer.costs).toMatchObject([OCTOBER])
  })

  test('in a sentence', async () => {
    const { chat } = await withTarget(OLD)

    expect((await chat.say('our slo is 99.9 per calendar month')).answer).toMatchObject(OCTOBER)
    expect((await chat.say('/slo review card')).answer.costs).toMatchObject([OCTOBER])
  })

  test("as the period of the question that names the review's first target", async () => {
    const chat = openChat(UTC)
    await chat.send(slo('tell', { when: OLD }))
    await chat.send(slo('measure', { what: 'breach', target: '99.9', period: 'month' }))

    expect((await chat.say('/slo review card')).answer.costs).toMatchObject([OCTOBER])
  })
})

test('a window of a "month" is 30 days everywhere, as it is for a saved SLO', async () => {
  const { chat, receipt } = await withTarget('2026-11-03 14:00-15:00', { window: 'month' })

  expect(receipt.text).toContain('99.9% over 30 days')
  expect(receipt.answer.windowKind).toBe('rolling')
  expect((await chat.say('/slo review card')).answer.costs).toMatchObject([{ windowKind: 'rolling' }])
  expect((await chat.send(slo('what-if', { length: '30m' }))).answer.windowKind).toBe('rolling')
})

test('an outage without a day stays in the past period that it was told with, in a what-if too', async () => {
  const chat = openChat(UTC)
  await chat.say('down 25 minutes last month, slo 99.9 || cause: a bad deploy')

  for (const [raw, spentSeconds] of [
    [{ length: '10m' }, 600],
    [{ another: '10m' }, 2100],
    [{ target: '99.5' }, 1500],
  ] as const)
    expect((await chat.send(slo('what-if', raw))).answer).toMatchObject({ spentSeconds, from: '2026-10-01T00:00:00Z' })
})

const WHAT_IFS: readonly Raw[] = [
  { length: '10m' },
  { length: 'twice as long' },
  { share: '25%' },
  { times: '0' },
  { times: '3' },
  { another: '20m at 50%' },
  { another: '20m', on: '2026-12-05' },
  { target: '99.5' },
  { period: '7d' },
  { period: 'last month' },
  { length: '10m', deploy: 'yes' },
]
const MEASURES = ['cost', 'before', 'again', 'breach', 'availability', 'deploy', 'recovery']

function figures({ answer }: { answer: Record<string, unknown> }) {
  const { budgetSeconds, spentSeconds, remainingSeconds } = answer
  expect(spentSeconds).toBeTypeOf('number')
  return { budgetSeconds, spentSeconds, remainingSeconds }
}

test('the cost, the measures and each kind of what-if are the same with a saved SLO and with only its target', async () => {
  const review = fc.record({
    target: fc.constantFrom('99', '99.9', '99.95'),
    window: fc.constantFrom('30d', '7d', '4w', 'month', 'calendar month', 'calendar quarter'),
    // Recent, at the edge of 30 days, at the ends of a month and of a quarter, and long ago.
    day: fc.constantFrom('2026-11-19', '2026-10-21', '2026-10-31', '2026-09-30', '2026-08-12'),
    time: fc.constantFrom('15:30 for 47m', '23:30 for 90m', 'for 25m'),
    share: fc.constantFrom('100%', '40%'),
    isLogged: fc.boolean(),
  })
  const property = fc.asyncProperty(review, async ({ target, window, day, time, share, isLogged }) => {
    const outage = { when: `${day} ${time}`, share }
    const { chat: unsaved } = await withTarget(outage.when, { share, target, window })
    const saved = openChat(UTC)
    await saved.send(slo('set', { name: 'api', target, window }))
    await saved.send(slo(isLogged ? 'log' : 'tell', { name: 'api', ...outage }))

    const costs = async (chat: typeof saved) =>
      ((await chat.say('/slo review card')).answer.costs as object[]).map((cost) => ({
        ...cost,
        name: 0,
        incidents: 0,
      }))
    expect(await costs(unsaved)).toEqual(await costs(saved))
    const calls = [...MEASURES.map((what) => slo('measure', { what })), ...WHAT_IFS.map((raw) => slo('what-if', raw))]
    for (const call of calls)
      expect(figures(await unsaved.send(call)), JSON.stringify(call)).toEqual(figures(await saved.send(call)))
  })

  await fc.assert(property, { seed: 1, numRuns: 25, endOnFailure: true })
})

test.each([
  ['yesterday 14:00-15:00', 'how much was left last month?', '2026-10-01T00:00:00Z'],
  ['yesterday 14:00-15:00', 'what about october?', '2026-10-01T00:00:00Z'],
  ['yesterday 14:00-15:00', 'what about last week?', '2026-11-09T00:00:00Z'],
  [OLD, 'how much is left this month?', '2026-11-01T00:00:00Z'],
  [OLD, 'how much budget do we have left right now?', null],
  [OLD, 'how much is left today?', null],
])("a period that is asked about isn't swapped for the incident's: %s, %s", async (when, question, from) => {
  const { chat } = await withTarget(when)

  expect((await chat.say(question)).answer).toMatchObject({ from, spentSeconds: 0 })
})

test('the working names no SLO', async () => {
  const { chat, receipt } = await withTarget(OLD)

  expect((await chat.press(receipt.tokenOf('Show the working'))).text).toContain('The budget went from 43 minutes')
})

describe('with two services that each have a target', () => {
  async function withTwo() {
    const { chat } = await withTarget('yesterday 14:00-14:10', { service: 'web' })
    await chat.send(slo('tell', { when: 'yesterday 14:00-14:20', service: 'db', target: '99.5' }))
    return chat
  }

  test("what's left is answered for both", async () => {
    expect((await (await withTwo()).say("what's left?")).text).toMatch(/db: 196 minutes left.*web: 33 minutes left/s)
  })

  test("a what-if on the second isn't worked out with the first's target", async () => {
    const chat = await withTwo()

    expect((await chat.say('what if db had been down 5 minutes?')).answer).toMatchObject({
      budgetSeconds: 12_960,
      spentSeconds: 300,
    })
    expect((await chat.say('when do we get the budget back?')).text).toMatch(/db: .*web: /s)
  })
})
