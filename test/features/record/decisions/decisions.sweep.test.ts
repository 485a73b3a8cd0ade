// People decide what counts and what ships, and the audit log and the reports show it. checkout's budget is 43.2 minutes.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Call } from '../../../../src/core/call.ts'
import { planText } from '../../../../src/core/replies/plan-text.ts'
import { commands } from '../../../../src/features/index.ts'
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
  '/slo exclude 1',
  '/slo exclude 1 planned',
  '/slo include 1',
  '/slo remove 1',
  '/slo remove 1',
  '/slo edit 1 5m',
  '/slo edit 1 share=1%',
  '/slo edit planned=yes',
  '/slo edit service=mail',
  '/slo end checkout',
  '/slo log 1 1%',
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
    fc.property(fc.constantFrom(...HOLDS), fc.array(act, { minLength: 3, maxLength: 6 }), async (holds, acts) => {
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
    fc.property(fc.constantFrom(...starts), fc.array(act, { minLength: 2, maxLength: 5 }), async (start, acts) => {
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
      const current = acts.some((step) => JSON.stringify(step).includes('/slo set')) ? shown.slice(1) : shown
      if (!current.some((text) => /(?<!may be )over budget/i.test(text))) return
      spent++
      const isDecided = (await actsOf(team)).some((each) => ['override', 'exclude'].includes(each))
      const isYes = ['enough', 'override'].includes(await team.gate())
      expect(isYes && !isDecided, shown.join('\n')).toBe(false)
    }),
    { numRuns: runsOf(250), examples },
  )
  expect(spent).toBeGreaterThan(5)
})

test('a decision only covers the trouble that it was made on', { tags: 'guessing' }, async () => {
  let opened = 0
  const decision = fc.constantFrom(OVERRIDE, '/slo exclude last the CDN', '/slo exclude last planned')
  const between = fc.subarray(
    ['/slo rename checkout pay', '/slo log 1', '/slo end checkout', '/slo policy default'],
    {
      maxLength: 2,
    },
  )
  const news = fc.constantFrom(
    '/slo log checkout Monday 05:00-07:00',
    '/slo log checkout Monday 2h',
    '/slo tell name=checkout when="Monday 05:00-07:00"',
    'checkout was also completely down on Monday from 05:00 to 07:00',
    'we had another outage on checkout on Monday, 2 hours',
  )
  await fc.assert(
    fc.property(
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
  [TOLD, "Don't count", 'exclude'],
  [LOGGED, 'Override', 'override'],
])(
  'after “%s”, a double press of %s makes one entry and one post',
  { tags: 'guessing' },
  async (line, label, act) => {
    const team = await teamAfter(line)
    const thread = team.thread()
    const verdict = await thread.say('/slo deploy')
    const replies = await Promise.all([1, 2].map(() => thread.fill(verdict, label, { reason: 'the fix' })))
    expect(replies.filter(({ to }) => to === 'place')).toHaveLength(1)
    expect((await actsOf(team)).filter((each) => each === act)).toHaveLength(1)
  },
)

test.each([
  [0.5, '/slo remove 1', /Met so far: checkout\.$/],
  [2, '/slo remove 1', /change to #1, checkout would have missed/],
  [2, '/slo edit 1 planned=yes', /change to #1, checkout would have missed/],
  [2, '/slo set checkout 99', /change of its target, checkout would have missed/],
])("%d hours after logging, “%s” gives the report's first line %s", async (hours, line, lead) => {
  const team = await teamAfter(LOGGED, '/slo log checkout Monday 3h planned')
  await team.wait(hours)
  const thread = team.thread()
  const reply = await thread.say(line)
  if (line.includes('planned')) await thread.press(reply, 'Yes')
  const report = await team.aside('/slo report')
  expect(firstLine(report)).toMatch(lead)
  expect(report.text).toMatch(/#2 on checkout isn't counted/)
})

test.each(['start over', 'Undo'])(
  "a guest's “%s” leaves a member's outage in the budget",
  { tags: 'guessing' },
  async (words) => {
    const team = await teamAfter()
    const thread = team.thread()
    await thread.say(TOLD)
    const edited = await thread.say('/slo edit end=14:30')
    const refused = await (words === 'Undo' ? thread.guest.press(edited, words) : thread.guest.say(words))
    expect(refused.text).toContain("needs a member's Yes")
    expect(await team.gate()).not.toBe('enough')
  },
)

test("renaming an SLO in an outage's thread doesn't count as a change of that outage", {
  tags: 'guessing',
}, async () => {
  const team = await teamAfter()
  const thread = team.thread()
  for (const words of [TOLD, '/slo rename checkout pay', 'yes']) await thread.say(words)
  expect(await actsOf(team)).toEqual(['set', 'report', 'rename'])
})

test('a target can begin on a later day, but not on an earlier one', async () => {
  const team = await teamAfter(LOGGED)
  expect((await team.aside('/slo set checkout 99 from=2026-01-01')).answer.type).toBe('refusal')
  await team.aside('/slo set checkout 99 from=2026-12-01')
  expect(await team.gate()).toBe('budget')
  await team.wait(12 * 24)
  await team.aside('/slo set checkout shared=no')
  expect(await team.gate()).toBe('enough')
  expect(firstLine(await team.aside('/slo report November 2026'))).toContain('Missed: checkout')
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

test.each(['#1 is still down', 'incident 1 is still ongoing', "#1 isn't over yet"])(
  '“%s” in another thread holds deploys',
  { tags: 'guessing' },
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

test("an overview's first line doesn't give the all-clear while something is down", async () => {
  const team = await teamAfter('/slo set search 99', '/slo log checkout since 16:58')
  expect(firstLine(await team.aside('/slo'))).toContain('#1 is still going on')
})
