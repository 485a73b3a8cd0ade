// An outage that 1.x only knew in part is converted with ranges as wide as what people had said.

import { expect, test } from 'vitest'
import type { OldFacts } from '../../src/store/migrations/30-record/old.ts'
import { toldByFacts } from '../../src/store/migrations/30-record/open-facts.ts'

const at = (time: string): number => Date.parse(`2026-11-${time}Z`)
const phaseOf = (facts: Partial<OldFacts>) =>
  toldByFacts({ service: '', toldAt: at('24T13:00'), zone: 'UTC', ...facts }).phases[0]

test('a start that may be in either half of the day spans both', () => {
  expect(phaseOf({ day: '2026-11-23', start: { minutes: 250, mayBePm: true } })).toMatchObject({
    start: { low: at('23T04:10'), high: at('23T16:10'), isStated: false },
    end: { high: null },
    share: { low: '0/1', high: '1/1' },
  })
})

test('a start without a day is the latest that had passed', () => {
  expect(phaseOf({ start: { minutes: 845 } })).toMatchObject({ start: { low: at('23T14:05'), isStated: true } })
})

test('an end without a start leaves the start open', () => {
  expect(phaseOf({ end: { minutes: 600 } })).toMatchObject({
    start: { low: at('24T00:00'), high: at('24T10:00'), isStated: false },
    end: { low: at('24T10:00'), isStated: true },
  })
})
