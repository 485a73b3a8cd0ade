// Finding burns in steps, and matching an outage from chat with them. The target is 99.9%, and a step has 5,000 requests.

import { describe, expect, test } from 'vitest'
import type { DatedPhase, ToldPhase } from '../../../src/assistant/talk/reading/told-phase.ts'
import type { Step } from '../../../src/core/services/prometheus.ts'
import { matchOutageToBurns } from '../../../src/old/features/slo/burn-match.ts'
import { findBurns } from '../../../src/prometheus/burns.ts'

const at = (time: string): number => Date.parse(`2027-05-03T${time}Z`)
const clock = (time: number | null | undefined): string =>
  time ? new Date(time).toISOString().slice(11, 16) : time === null ? 'running' : '?'

/** Each is "13:00-13:30 20" in percent, or has "gap" or "idle" in its place. The last that fits a step counts. */
function stepsOf(troubles: readonly string[], until = '23:00'): Step[] {
  const parsed = troubles.map((each) => each.split(/[- ]/) as [string, string, string])
  return Array.from({ length: (at(until) - at('00:00')) / 300_000 }, (_, nth) => at('00:00') + nth * 300_000).flatMap(
    (from) => {
      const [, , share = '0'] = parsed.findLast(([start, end]) => at(start) <= from && from < at(end)) ?? []
      const total = share === 'idle' ? 0 : 5000
      return share === 'gap' ? [] : { from, to: from + 300_000, total, bad: (total * (Number(share) || 0)) / 100 }
    },
  )
}

describe('a slow burn', () => {
  const found = (...troubles: string[]) =>
    findBurns(stepsOf(troubles), 0.001).map(({ from, to, bad }) => `${clock(from)}-${clock(to)} ${bad}`)

  test("doesn't swallow an outage, and no error counts twice", () => {
    expect(found('02:00-20:00 0.4', '13:00-13:30 25')).toEqual([
      '02:00-13:00 2640',
      '13:00-13:30 7500',
      '13:30-20:00 1560',
    ])
  })

  test.each(['13:45', '13:50', '14:00', '23:00'])('has the same start at %s, however young it is', (now) => {
    const steps = stepsOf(['13:30-13:35 0.25', '13:35-14:30 0.8'], now)

    expect(findBurns(steps, 0.001).map(({ from }) => clock(from))).toEqual(['13:33'])
  })

  test('keeps its edges if it is barely a burn', () => {
    expect(found('13:00-15:00 0.3')).toEqual(['13:00-15:00 360'])
  })

  test('stays whole if it only gets a little worse', () => {
    expect(found('02:00-20:00 0.4', '13:00-15:00 1')).toHaveLength(1)
  })
})

describe('an outage from chat', () => {
  const VAGUE = { earliest: at('12:00'), from: at('13:15'), lastSign: at('13:20'), to: at('14:30'), percent: 100 }
  const LENGTH = { began: [at('08:00'), at('18:00')], seconds: 2400, percent: 100 } as const

  function match(told: ToldPhase[], troubles: string[], { now = '23:00', picked = '', other = '' } = {}): string {
    const phases = told.map((each): DatedPhase => ({ ...each, day: '2027-05-03' }))
    const others = other ? [{ from: at(other), to: at(other) + 600_000 }] : []
    const span = { from: at('00:00'), to: at(now) }
    const evidence = { steps: stepsOf(troubles, now), span, allowed: 0.001, others, zone: 'UTC', now: at(now) }
    const found = matchOutageToBurns(phases, picked ? picked.split(' ').map(at) : undefined, evidence)
    const taken = found.phases?.map(({ from, to, percent }) => `${clock(from)}-${clock(to)} ${percent}`)
    return taken?.join(', ') ?? [found.found, ...found.burns.map(({ from }) => clock(from))].join(' ')
  }

  test.each<[string, ToldPhase[], string[], string]>([
    ['takes the one burn that fits', [VAGUE], ['13:00-13:50 20'], '13:00-13:50 20'],
    ['takes one that is far below 1% of the budget', [VAGUE], ['13:10-13:20 1'], '13:10-13:20 1'],
    ['takes an outage in a slow burn', [LENGTH], ['02:00-20:00 0.4', '13:00-13:30 25'], '13:00-13:30 25'],
    ['takes the only burn of its day', [{ seconds: 600 }], ['13:00-13:50 20'], '13:00-13:50 20'],
    ['asks if two fit', [LENGTH], ['09:00-09:20 20', '13:00-13:50 20'], 'choice 09:00 13:00'],
    ['asks about one that began too early', [VAGUE], ['11:20-13:50 20'], 'choice 11:20'],
    ['asks about one that began too late', [VAGUE], ['13:30-13:50 20'], 'choice 13:30'],
    ['asks about one that was over before chat was sure', [VAGUE], ['12:10-12:50 20'], 'choice 12:10'],
    ['finds nothing if the nearest is over an hour away', [VAGUE], ['16:00-16:30 20'], 'nothing'],
    ['takes the times of a gap that fits', [VAGUE], ['13:00-13:50 gap'], '13:00-13:50 100'],
    ['may have begun in a gap', [VAGUE], ['12:30-13:10 gap', '13:10-13:30 20'], 'no-data'],
    ['goes on through a gap', [VAGUE], ['13:10-13:20 20', '13:20-14:00 gap'], '13:10-13:20 20, 13:20-14:00 100'],
    [
      "doesn't end when requests stop",
      [VAGUE],
      ['13:10-13:20 20', '13:20-14:00 idle'],
      '13:10-13:20 20, 13:20-14:00 100',
    ],
    [
      'keeps a later gap in its range',
      [VAGUE],
      ['13:00-13:20 20', '13:50-14:20 gap'],
      '13:00-13:20 20, 13:20-14:20 100',
    ],
    ['keeps its length at a gap', [LENGTH], ['08:00-08:05 20', '08:05-08:40 gap'], '08:00-08:05 20, 08:05-08:40 100'],
    [
      "goes on until chat's last sign of trouble",
      [{ ...VAGUE, lastSign: at('14:00') }],
      ['13:00-13:30 20'],
      '13:00-13:30 20, 13:30-14:30 100',
    ],
    [
      'keeps a relapse that left no burn',
      [VAGUE, { from: at('18:00'), to: at('18:10'), percent: 50 }],
      ['13:00-13:50 20'],
      '13:00-13:50 20, 18:00-18:10 50',
    ],
  ])('%s', (_, told, troubles, expected) => {
    expect(match(told, troubles)).toBe(expected)
  })

  test('runs while its burn does, and for a few minutes more', () => {
    const running = [{ ...VAGUE, to: null }]

    expect(match(running, ['13:00-13:50 20'], { now: '13:30' })).toBe('13:00-running 20')
    expect(match(running, ['13:00-13:50 20'], { now: '13:55' })).toBe('13:00-running 20')
    expect(match(running, ['13:00-13:50 20'], { now: '14:10' })).toBe('13:00-13:50 20')
  })

  test('ends after more than five healthy minutes, unless chat saw trouble in them', () => {
    const troubles = ['13:00-13:45 20', '13:45-13:50 8']

    expect(match([{ ...VAGUE, to: null }], troubles, { now: '13:55' })).toBe('13:00-13:47 20')
    expect(match([{ ...VAGUE, lastSign: at('13:52'), to: null }], troubles, { now: '13:55' })).toBe('13:00-running 20')
  })

  test("only takes another outage's burn on a member's word", () => {
    expect(match([VAGUE], ['13:00-13:50 20'], { other: '13:00' })).toBe('choice 13:00')
    expect(match([VAGUE], ['13:00-13:50 20'], { other: '13:00', picked: '13:00' })).toBe('13:00-13:50 20')
  })

  test('has a phase for each burn that was picked', () => {
    const troubles = ['09:00-09:20 10', '13:00-13:50 20']

    expect(match([LENGTH], troubles, { picked: '09:00 13:00' })).toBe('09:00-09:20 10, 13:00-13:50 20')
  })
})
