// What holds for the estimate and the tipping share of any vague outages, also if they overlap.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { ToldPhase } from '../../../src/assistant/talk/reading/told-phase.ts'
import { compare, decimal } from '../../../src/math/rational.ts'
import { asTotal, shownCase, shownLeftText } from '../../../src/old/features/slo/estimate-text.ts'
import { computeSpending, type SloStatus } from '../../../src/old/features/slo/ledger.ts'
import type { Assessment } from '../../../src/old/features/slo/pending/assessment.ts'
import { estimateBudget, twoDigits } from '../../../src/old/features/slo/pending/estimate.ts'
import { pendingNotes, pendingText } from '../../../src/old/features/slo/pending/text.ts'
import { tippingShare } from '../../../src/old/features/slo/pending/tipping-point.ts'
import { assessBudget, decideVerdict } from '../../../src/old/features/slo/pending/verdict.ts'
import { atBound } from '../../../src/old/features/slo/range.ts'
import { lacksShare } from '../../../src/old/features/slo/size.ts'
import { periodAt } from '../../../src/slos/objective.ts'
import type { SloRow } from '../../../src/store/schema.ts'

const clock = { now: Temporal.Instant.from('2027-05-10T12:00Z'), zone: 'UTC' }
const slo = { place: 'team', id: 'api', key: 'api', name: 'api', target: '99.9', window: '30d', zone: 'UTC' } as SloRow
const at = (minute: number): number => Date.parse('2027-05-03T00:00Z') + minute * 60_000

const LOGGED = { number: 1, slo: 'api', note: '', planned: 0, clocked: 1, share: '1/10' } as const
const ledger = {
  slo,
  target: slo.target,
  period: periodAt(slo, clock.now),
  incidents: [{ ...LOGGED, startsAt: at(100), endsAt: at(130) }],
  clock,
}
const status: SloStatus = { ...ledger, ...computeSpending(ledger) }

function assess(outages: readonly (readonly ToldPhase[] | undefined)[]): Assessment {
  const common = { kind: 'review', slo, name: 'api', startsAt: at(0), isApart: true } as const
  return assessBudget(
    status,
    outages.map((ranges, nth) => ({ ...common, key: `${nth}`, label: `U${nth + 1}`, ranges })),
  )
}

const share = fc.oneof(
  fc.constant({}),
  fc.record({ percent: fc.integer({ min: 1, max: 100 }) }),
  fc.record({ shares: fc.tuple(fc.integer({ min: 0, max: 9 }), fc.integer({ min: 10, max: 100 })) }),
)
const phase = fc
  .record({ start: fc.nat(200), before: fc.nat(60), sure: fc.nat(30), after: fc.option(fc.nat(60)), share })
  .map(({ start, before, sure, after, share }): ToldPhase => {
    const end = start + sure + 1
    const to = after === null ? undefined : at(end + after)
    return { earliest: at(start - before), from: at(start), lastSign: at(end), to, ...share }
  })
const phases = fc
  .array(phase, { minLength: 1, maxLength: 2 })
  .map((all) => all.sort((a, b) => Number(a.from) - Number(b.from)))
const outages = fc.array(phases, { minLength: 1, maxLength: 3 })

test('the estimate lies between the least and the most', () => {
  const property = fc.property(outages, (all) => {
    const { best, likely } = assess(all)
    const { spent } = estimateBudget(likely).status

    expect(compare(best.spent, spent)).toBeLessThanOrEqual(0)
    expect(compare(spent, atBound(likely, 'most').spent)).toBeLessThanOrEqual(0)
  })
  fc.assert(property, { seed: 1, numRuns: 500 })
})

test('any share up to the tipping share gets a yes', () => {
  let tipped = 0
  const parts = fc.integer({ min: 1, max: 100 })
  const property = fc.property(outages, parts, fc.constantFrom(undefined, 25), (all, part, minimum) => {
    const verdict = decideVerdict(assess(all), minimum)
    const tipping =
      verdict.state === 'size' ? tippingShare(verdict, verdict.impact?.incident?.size?.phases ?? []) : undefined
    if (tipping === undefined) return
    tipped++
    const nth = Number(verdict.impact?.key)
    for (const percent of [tipping.percent, (tipping.percent * part) / 100]) {
      const answered = all[nth]?.map((each) => (lacksShare(each) ? { ...each, percent, shares: undefined } : each))
      expect(decideVerdict(assess(all.with(nth, answered ?? [])), minimum).state).toBe('fits')
    }
  })
  fc.assert(property, { seed: 1, numRuns: 1000 })
  expect(tipped).toBeGreaterThan(100)
})

test('an outage that only has a day has no estimate', () => {
  const { likely } = assess([[{ earliest: at(0), lastSign: at(600), percent: 100 }]])
  const shown = shownCase(asTotal(likely))

  expect(estimateBudget(likely).unsized).toHaveLength(1)
  expect(shown && shownLeftText(shown)).toBe('Possibly over budget')
})

test('a reply has one sentence on what is unconfirmed, and its working has the rest', () => {
  const assessment = assess([undefined, undefined, undefined])
  const assessed = { ...assessment.likely, assessment }

  expect(pendingText([assessed])).toMatch(/^[^.]*U1[^.]*2 more things are unconfirmed\)\.$/)
  expect(pendingNotes([assessed])).toHaveLength(3)
})

test.each([
  ['0', '0'],
  ['0.004', '0.1'],
  ['4.46', '4.5'],
  ['-63.2', '63'],
  ['1249', '1,200'],
])('%s has the two digits %s', (value, text) => {
  expect(twoDigits(decimal(value))).toBe(text)
})
