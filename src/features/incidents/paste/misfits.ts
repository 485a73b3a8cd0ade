// Finds the times in a postmortem's summary that its timeline doesn't bear out. It's all pure.

import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { TimedPhase } from '../../../store/record.ts'
import { dayOf } from '../../../values/day.ts'
import { localOf, readRange } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { isUsed } from '../../../values/unused.ts'
import { valuesIn } from '../../../values/values.ts'
import { endOf, overlaid, timedPhase } from '../../record/phases.ts'
import { isOpen } from '../../record/size.ts'

export interface Misfit {
  readonly text: string
  /** The outage if those words are right. Undefined if that wouldn't be longer. */
  readonly longer?: readonly TimedPhase[] | undefined
}

type Value = ReturnType<typeof valuesIn>[number]
type Phases = readonly [TimedPhase, ...TimedPhase[]]

/** A summary rounds its figures. Both are in seconds. */
export const TIME_LEEWAY = 120
export const lengthLeeway = (seconds: number): number => Math.max(TIME_LEEWAY, seconds / 10)

/** The words before a length that is the whole outage's. */
const OF_WHOLE = ['duration', 'downtime', 'lasted', 'down for']

function rangeMisfit({ text, parts = {} }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const [first] = phases
  const day = localOf(first.start, clock.zone).toPlainDate().toString()
  const range = unlessRefused(() => readRange(parts, clock, { day }))
  if (!range) return undefined
  const { from, to } = range
  const whole = [first.start, endOf(phases.at(-1) ?? first)] as const
  if (isUsed({ text, instants: [from, to], leeway: TIME_LEEWAY }, { instants: [whole] })) return undefined
  return { text, longer: overlaid(phases, timedPhase(from, to, first.share, clock.now.epochMilliseconds)) }
}

function lengthMisfit({ text, value }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const last = phases.at(-1) ?? phases[0]
  const stated = value * 1000
  const down = phases.reduce((total, each) => total + endOf(each) - each.start, 0)
  const extent = endOf(last) - phases[0].start
  const meaning = { text, seconds: [value], leeway: lengthLeeway(value) }
  if (isUsed(meaning, { seconds: [[down / 1000, extent / 1000]] })) return undefined
  if (stated < down) return { text }
  const now = clock.now.epochMilliseconds
  const end = Math.min(now, endOf(last) + stated - down)
  return { text, longer: phases.with(-1, timedPhase(last.start, end, last.share, now)) }
}

function dayMisfit({ text }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const day = unlessRefused(() => dayOf(text, clock))?.toString()
  if (!day || !/\d/.test(text)) return undefined
  const days = phases
    .flatMap((each) => [each.start, endOf(each)])
    .map((at) => localOf(at, clock.zone).toPlainDate().toString())
  return isUsed({ text, day }, { days }) ? undefined : { text }
}

/** @param clock in the timeline's zone */
export function misfitsIn(summary: string, all: readonly TimedPhase[], clock: Clock): Misfit[] {
  const [first, ...later] = all
  if (!first || all.some(isOpen)) return []
  const phases: Phases = [first, ...later]
  return summary.split('\n').flatMap((row) =>
    valuesIn(row).flatMap((value) => {
      const before = words(row.slice(0, value.from).replace(/:\s*$/, ''))
      const leads = [before.slice(-1).join(' '), before.slice(-2).join(' ')]
      if (value.kind === 'range') return rangeMisfit(value, phases, clock) ?? []
      if (value.kind === 'day' && before.join() === 'on') return dayMisfit(value, phases, clock) ?? []
      const isWhole = value.kind === 'length' && leads.some((lead) => OF_WHOLE.includes(lead))
      return (isWhole && lengthMisfit(value, phases, clock)) || []
    }),
  )
}
