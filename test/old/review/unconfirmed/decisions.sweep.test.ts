// People decide what counts and what ships, and the audit log and the reports show it. checkout's budget is 43.2 minutes.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Call } from '../../../../src/core/call.ts'
import { planText } from '../../../../src/core/replies/values-text.ts'
import { commands } from '../../../../src/features.ts'
import { runsOf } from '../../../support/sweeps.ts'
import {
  actsOf,
  entriesOf,
  FIRST_NEWS,
  HOLDS,
  JOINED,
  LOGGED,
  OVERRIDE,
  SUM,
  TOLD,
  teamAfter,
  threadAfter,
} from './decisions.ts'
import { firstLine } from './team.ts'

const PARTS_OF_REVIEW = ['/slo review summary', '/slo postmortem']

/** Sums, open questions and joins, with what answers them. */
const ROUND_THE_VERDICT = [
  SUM,
  'count it',
  'Only my numbers',
  ...PARTS_OF_REVIEW,
  'another 80 minutes yesterday',
  FIRST_NEWS,
  '/slo log checkout yesterday 15:00-15:10',
  '/slo join 1, 2',
  '/slo edit 1 15:00-15:50',
]

const ACTS = [
  'no',
  'yes',
  'undo',
  'start over',
  '/slo exclude U1',
  '/slo exclude 1 planned',
  '/slo include U1',
  '/slo remove U1',
  '/slo remove 1',
  '/slo edit U1 5m',
  '/slo edit 1 share=1%',
  '/slo edit planned=yes',
  '/slo edit service=mail',
  '/slo end checkout',
  '/slo log U1 1%',
  '/slo set checkout 99 30d',
  '/slo policy default',
  'it ended at 11:02',
  OVERRIDE,
  ...ROUND_THE_VERDICT,
]

test('whenever an act lifts a hold or turns a missed target into a met one, the audit log has it', async () => {
  let lifts = 0
  // A number presses that button of the last reply, or of a verdict.
  const act = fc.oneof(fc.constantFrom(...ACTS), fc.tuple(fc.boolean(), fc.nat(3)))
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...HOLDS), fc.array(act, { minLength: 3, maxLength: 6 }), async (holds, acts) => {
      const { team, thread, reply } = await threadAfter(holds)
      let last = reply
      async function perform(step: (typeof acts)[number]) {
        if (typeof step === 'string') return thread.say(step)
        const shown = step[0] ? last : await team.aside('/slo deploy')
        return shown.labels[step[1]] ? thread.fill(shown, shown.labels[step[1]] ?? '') : last
      }
      const isOpen = async () => [
        ['enough', 'override'].includes(await team.gate()),
        firstLine(await team.aside('/slo report')).includes('within'),
      ]
      let [before, [newest]] = [await isOpen(), await entriesOf(team)]
      for (const step of acts) {
        last = await perform(step)
        const [after, [entry]] = [await isOpen(), await entriesOf(team)]
        if (after.some((now, at) => now && !before[at])) {
          lifts++
          expect([entry?.id === newest?.id, entry?.person], last.text).toEqual([false, 'U1'])
        }
        before = after
        newest = entry
      }
    }),
    { numRuns: runsOf(125) },
  )
  expect(lifts).toBeGreaterThan(5)
})

test("if a member's card or /slo shows the budget as spent, the gate gives no yes without a recorded decision", async () => {
  let spent = 0
  const starts = [
    [SUM],
    [SUM, 'count it'],
    [SUM, 'Only my numbers'],
    [FIRST_NEWS],
    [FIRST_NEWS, 'yes'],
    JOINED,
    ...HOLDS,
  ]
  // A number presses that button of the last reply.
  const act = fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom(...ROUND_THE_VERDICT) },
    { weight: 2, arbitrary: fc.constantFrom(...ACTS) },
    { weight: 2, arbitrary: fc.nat(2) },
    fc.record({ guest: fc.constantFrom(...PARTS_OF_REVIEW) }),
  )
  const examples = starts
    .slice(0, 3)
    .flatMap((start) =>
      [[], ...PARTS_OF_REVIEW.flatMap((part) => [[part], [{ guest: part }]])].map(
        (acts): [string[], (string | { guest: string })[]] => [start, acts],
      ),
    )
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...starts), fc.array(act, { minLength: 2, maxLength: 5 }), async (start, acts) => {
      const { team, thread, reply } = await threadAfter(start)
      let last = reply
      async function perform(step: (typeof acts)[number]) {
        if (typeof step === 'string') return thread.say(step)
        if (typeof step === 'object') return thread.guest.say(step.guest)
        return last.labels[step] ? thread.fill(last, last.labels[step]) : last
      }
      // Asking for the card would close the last question, so each run only does that at its end.
      for (const step of acts) last = await perform(step)
      const shown = [await thread.say('/slo review card'), await team.aside('/slo')].map(({ text }) => text)
      // After a change of target, a card still has the budget of the old one.
      const current = shown.filter((text) => !text.includes('The SLO was'))
      if (!current.some((text) => /(?<!may be )over budget/i.test(text))) return
      spent++
      const isDecided = (await actsOf(team)).some((each) => ['override', 'go-ahead', 'exclude'].includes(each))
      const isYes = ['enough', 'override'].includes(await team.gate())
      expect(isYes && !isDecided, shown.join('\n')).toBe(false)
    }),
    { numRuns: runsOf(250), examples },
  )
  expect(spent).toBeGreaterThan(5)
})

test('a decision only covers the trouble that it was made on', async () => {
  let opened = 0
  const decision = fc.constantFrom(OVERRIDE, '/slo exclude last the CDN', '/slo exclude last planned')
  const between = fc.subarray(['/slo rename checkout pay', '/slo log U1', '/slo end checkout', '/slo policy default'], {
    maxLength: 2,
  })
  const news = fc.constantFrom(
    '/slo log checkout Monday 05:00-07:00',
    '/slo log checkout Monday 2h',
    '/slo tell name=checkout when="Monday 05:00-07:00"',
    'checkout was also completely down on Monday from 05:00 to 07:00',
    'we had another outage on checkout on Monday, 2 hours',
  )
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...HOLDS),
      decision,
      between,
      news,
      fc.boolean(),
      async (holds, decided, acts, told, isInThread) => {
        const team = await teamAfter()
        const thread = team.thread()
        const isOpen = async () => ['enough', 'override'].includes(await team.gate())
        for (const line of holds) await thread.say(line)
        for (const line of [decided, ...acts]) await team.aside(line)
        if (await isOpen()) opened++
        await team.wait(0.25)
        const reply = await (isInThread ? thread.say(told) : team.aside(told))
        expect(await isOpen(), reply.text).toBe(false)
      },
    ),
    { numRuns: runsOf(125) },
  )
  expect(opened).toBeGreaterThan(5)
})

test.each([
  [TOLD, "Don't count it", 'exclude'],
  [LOGGED, 'Override', 'override'],
  ['checkout was down since 09:00 yesterday', 'Go ahead', 'go-ahead'],
])('after “%s”, a double press of %s makes one entry and one post', async (line, label, act) => {
  const team = await teamAfter(line)
  const thread = team.thread()
  const verdict = await thread.say('/slo deploy')
  const replies = await Promise.all([1, 2].map(() => thread.fill(verdict, label, { reason: 'the fix' })))
  expect(replies.filter(({ to }) => to === 'place')).toHaveLength(1)
  expect((await actsOf(team)).filter((each) => each === act)).toHaveLength(1)
})

test.each([
  [0.5, '/slo remove 1', /within budget\.$/],
  [2, '/slo remove 1', /without #1 .* removed/],
  [2, '/slo edit 1 planned=yes', /without #1 .* excluded as planned/],
  [2, '/slo set checkout 99', /lowered its target from 99.9% to 99%/],
])("%d hours after logging, “%s” gives the report's first line %s", async (hours, line, lead) => {
  const team = await teamAfter(LOGGED, '/slo log checkout Monday 3h planned')
  await team.wait(hours)
  await team.aside(line)
  const report = await team.aside('/slo report')
  expect(firstLine(report)).toMatch(lead)
  expect(report.text).toMatch(/leaves out #2 .*which was planned/)
})

test.each(['start over', 'Undo'])("a guest's “%s” leaves a member's outage in the budget", async (words) => {
  const team = await teamAfter()
  const thread = team.thread()
  await thread.say(TOLD)
  const edited = await thread.say('/slo edit end=14:30')
  const refused = await (words === 'Undo' ? thread.guest.press(edited, words) : thread.guest.say(words))
  expect(refused.text).toContain('Only a member')
  expect(await team.gate()).not.toBe('enough')
})

test("a report's first line doesn't blame an exclusion if only a lower target saved the month", async () => {
  const team = await teamAfter(LOGGED, TOLD, '/slo exclude U1 the CDN')
  await team.wait(24)
  await team.aside('/slo set checkout 99 30d')
  expect(firstLine(await team.aside('/slo report this month'))).toMatch(/only [a-z ]+ because .* lowered/)
})

test('a what-if can leave out an outage by its number, logged or not', async () => {
  const team = await teamAfter(TOLD)
  expect((await team.aside('/slo checkout without=U1')).text).toMatch(/^Without U1.* 43 minutes left/)
  await team.aside('/slo log U1')
  expect((await team.aside('/slo checkout without=U1')).text).toMatch(/^Without #1.* 43 minutes left/)
})

test("renaming an SLO in an outage's thread doesn't count as a change of that outage", async () => {
  const team = await teamAfter()
  const thread = team.thread()
  for (const words of [TOLD, '/slo rename checkout pay']) await thread.say(words)
  expect(await actsOf(team)).toEqual(['set', 'report', 'rename'])
})

test('a renamed SLO keeps its threads, its old buttons and its old name', async () => {
  const team = await teamAfter()
  const [one, other] = [team.thread(), team.thread()]
  const logged = await one.say(LOGGED)
  await other.say(TOLD)
  const renamed = await team.aside('/slo rename checkout to payments')
  await one.press(logged, 'Undo')
  await other.say('/slo edit end=12:30')
  expect((await other.say('/slo log')).text).toContain('on payments: 30 minutes')
  await team.aside('/slo log checkout today 5m')
  expect(await team.logged()).toBe(35)
  expect((await team.aside('/slo set checkout 99')).text).toContain('Pipelines')
  await one.press(renamed, 'Undo')
  expect((await team.aside('/slo payments')).answer).toMatchObject({ name: 'checkout', spentSeconds: 2100 })
})

test('a target can begin on a later day, but not on an earlier one', async () => {
  const team = await teamAfter(LOGGED)
  expect((await team.aside('/slo set checkout 99 from=2026-01-01')).answer.type).toBe('refusal')
  await team.aside('/slo set checkout 99 from=2026-12-01')
  expect(await team.gate()).toBe('budget')
  await team.wait(12 * 24)
  await team.aside('/slo set checkout shared=no')
  expect(await team.gate()).toBe('enough')
  expect(firstLine(await team.aside('/slo report November 2026'))).toContain('checkout missed its target')
})

test.each(['audit', 'override', 'exclude', 'include', 'rename', 'confirm'])(
  'an SLO called %s keeps its bare name',
  async (name) => {
    const team = await teamAfter(`/slo set ${name} 99`)
    expect((await team.aside(`/slo ${name}`)).answer).toMatchObject({ type: 'error-budget', name })
  },
)

test('every confirmation is a sentence that begins with what would be done', () => {
  const plans = commands.flatMap(({ name, subcommands }) =>
    Object.entries(subcommands)
      .filter(([, each]) => each.changes && each.hidden !== 'plumbing')
      .map(([form, each]) => planText({ command: name, form, raw: {} } as Call, each)),
  )
  expect(plans.filter((plan) => /[(.:]|^(?:go ahead|a|an|the|what|where|whether|\w+s) /.test(plan))).toEqual([])
})

test.each(['U1 actually ended at 11:30', 'U1 lasted 90 minutes'])(
  '“%s” in another thread holds deploys until it is answered',
  async (words) => {
    for (const [answer, verdict] of [
      ['no', 'yes'],
      ['yes', 'no'],
    ] as const) {
      const team = await teamAfter('checkout was completely down today from 10:00 to 10:30')
      const thread = team.thread()
      await thread.say(words)
      expect(await team.readGate()).toMatchObject({ verdict: 'depends' })
      expect((await thread.say(answer)).text).not.toContain("haven't counted")
      expect(await team.readGate()).toMatchObject({ verdict })
      await team.aside('/slo edit U1 end=10:20')
      expect(await team.gate()).toBe('enough')
    }
  },
)

test.each(['#1 is still down', 'incident 1 is still ongoing', 'U1 is still going', "U1 isn't over yet"])(
  '“%s” in another thread holds deploys',
  async (words) => {
    const team = await teamAfter(
      '/slo log checkout 10:00-10:10',
      'checkout was completely down today from 12:00 to 12:10',
    )
    expect(await team.gate()).toBe('enough')
    await team.aside(words)
    expect(await team.gate()).not.toBe('enough')
  },
)

test.each(['/slo', '/slo checkout', 'did checkout meet its SLO this month?'])(
  '“%s” names what is excluded, and an override',
  async (question) => {
    const team = await teamAfter(
      '/slo set search 99',
      LOGGED,
      TOLD,
      '/slo exclude U1 the okapi',
      '/slo exclude 1 the okapi',
    )
    expect((await team.aside(question)).text).toContain('leaves out #1 and U1')
    expect((await team.aside('/slo search')).text).not.toContain('leaves out')
    for (const line of ['/slo include 1', OVERRIDE]) await team.aside(line)
    const { text } = await team.aside('/slo')
    expect(text).toMatch(/An override lets checkout deploy until 19:00/)
    expect(text).not.toContain('okapi')
  },
)

test("an overview's first line doesn't give the all-clear while something is down", async () => {
  const team = await teamAfter('/slo set search 99', '/slo log checkout since 16:58')
  expect(firstLine(await team.aside('/slo'))).toContain('but checkout is still down')
})

test("a report says when an SLO's record begins, if that's well into its period", async () => {
  const team = await teamAfter(LOGGED, '/slo exclude 1 the CDN')
  expect((await team.aside('/slo report 2026')).text).toMatch(/only began the record of checkout on/)
  expect((await team.aside('/slo report 2026')).text).not.toContain('No incidents logged')
  await team.wait(30 * 24)
  expect((await team.aside('/slo report December 2026')).text).not.toContain('only began')
})
