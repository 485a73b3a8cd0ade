// Lists what some values could mean for an outage, by where they lie: before it, in it or after it. Words only put those in order.

import { isDeepStrictEqual } from 'node:util'
import { sloCall } from '../../../core/call.ts'
import { correctedPhases, type NewValues } from '../../../features/incidents/corrected-phases.ts'
import { utcText } from '../../../features/incidents/options.ts'
import { checkTimes, endOf } from '../../../features/record/phases.ts'
import { isRunning, startOf } from '../../../features/record/size.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { isShare } from '../../../values/values.ts'
import { pastDayOf } from '../../trouble/stated-day.ts'
import { failedPercent, statedPercent } from '../../trouble/stated-impact.ts'
import { instantsOf } from '../../trouble/unplaced.ts'
import { tellsOfGap } from './gap.ts'

/** The values for /slo edit, and the figures that they give. */
export interface Reading {
  readonly values: NewValues
  readonly figures: Figures
  /** Set if it only moves the outage there. */
  readonly day?: Temporal.PlainDate
}

/** What is known of the outage, and the words around the values. */
interface Around {
  readonly known: Figures
  readonly start: Ms | undefined
  /** Infinity while it's running. */
  readonly end: Ms | undefined
  readonly stated: string
  readonly clock: Clock
}

const stretch = (from: Ms, to: Ms): string =>
  to === Infinity ? `since ${utcText(from)}` : `${utcText(from)} to ${utcText(to)}`

/** Trouble that came back longer ago than this is hardly still going on. */
const LIVE_MS = 2 * HOUR_MS

/** With an impact, a time begins or ends a phase. */
function phasesAt(at: Ms, isUntil: boolean, { start, end, clock }: Around): string[] {
  if (start === undefined || end === undefined) return []
  if (at < start) return [stretch(at, start)]
  if (at < end) return isUntil ? [stretch(start, at), stretch(at, end)] : [stretch(at, end), stretch(start, at)]
  return !isUntil && clock.now.epochMilliseconds - at < LIVE_MS ? [stretch(at, Infinity)] : [stretch(end, at)]
}

function edgesAt(at: Ms, { start, end }: Around): NewValues[] {
  const asStart = { start: utcText(at) }
  const asEnd = { end: utcText(at) }
  if (start === undefined) return end !== undefined && at >= end ? [asEnd] : [asStart]
  if (end === undefined || end === Infinity) return at > start ? [asEnd, asStart] : [asStart]
  return at - start < end - at ? [asStart] : [asEnd]
}

function ofTime(time: ScannedValue, length: Ms | undefined, share: string | undefined, around: Around): NewValues[] {
  const { known, start, end, stated, clock } = around
  const [at] = instantsOf(time, startOf(known), clock)
  if (at === undefined) return []
  const isUntil = words(stated.slice(0, time.from))
    .slice(-2)
    .some((word) => word === 'until' || word === 'till')
  if (length !== undefined) {
    const times = isUntil ? stretch(at - length, at) : stretch(at, at + length)
    const isApart = (end !== undefined && at >= end) || (start !== undefined && at + length <= start)
    return isApart
      ? [
          { phase: times, share },
          { when: times, share },
        ]
      : [{ when: times, share }]
  }
  const edges = edgesAt(at, around).map((edge) => ({ ...edge, share }))
  const phases = phasesAt(at, isUntil, around).map((phase) => ({ phase, share }))
  return share ? [...phases, ...edges] : [...edges, ...phases.filter(({ phase }) => phase.startsWith('since'))]
}

function ofRange(range: ScannedValue, share: string | undefined, around: Around): NewValues[] {
  const { known, start, end, stated, clock } = around
  const [from, to] = instantsOf(range, startOf(known), clock)
  if (from === undefined || to === undefined || tellsOfGap(stated)) return []
  const asWhole = { when: stretch(from, to), share }
  if (start === undefined || end === undefined) return [asWhole]
  const asPhase = { phase: stretch(from, to), share }
  if (share || from >= end || to <= start) return [asPhase, asWhole]
  const [only, other] = known.phases
  if (from <= start || to >= end || other || !only?.share) return [asWhole]
  const asGap = { phases: `${stretch(start, from)}; ${stretch(to, end)}`, share: `${statedPercent(only.share)}%` }
  return [asGap, asWhole]
}

function ofLength(length: Ms, share: string | undefined, { start, end, stated }: Around): NewValues[] {
  const asWhole = { length: `${length / 1000}s`, share }
  if (start === undefined || end === undefined || end === Infinity) return [asWhole]
  const said = words(stated)
  if (!share) return [asWhole, { end: utcText(end + length) }]
  if (said.includes('first')) return [{ phase: stretch(start, start + length), share }, asWhole]
  return [{ phase: said.includes('last') ? stretch(end - length, end) : stretch(end, end + length), share }, asWhole]
}

function ofImpact(share: string | undefined, { known: { phases } }: Around): NewValues[] {
  return phases.length > 1 ? phases.map((_, at) => ({ phase: `${at + 1}`, share })) : [{ share }]
}

/** Empty if two of the values are of one kind, since nothing says which go together. */
function together(values: readonly ScannedValue[], whole: string | undefined, around: Around): NewValues[] {
  const kinds = values.map((value) => (isShare(value) ? 'percent' : value.kind))
  if (new Set(kinds).size < kinds.length) return []
  const of = (kind: ScannedValue['kind']): ScannedValue | undefined => values[kinds.indexOf(kind)]
  const percent = of('percent')
  const impact = percent ? `${failedPercent(percent, around.stated)}%` : whole
  const seconds = of('length')?.value
  const length = seconds === undefined ? undefined : Math.round(1000 * seconds)
  const range = of('range')
  if (range) return ofRange(range, impact, around)
  const time = of('time')
  if (time) return ofTime(time, length, impact, around)
  if (length !== undefined) return ofLength(length, impact, around)
  return percent ? ofImpact(impact, around) : []
}

function aroundOf(known: Figures, stated: string, clock: Clock): Around {
  const [first] = known.phases
  const last = known.phases.at(-1)
  const start = first?.kind === 'timed' && !first.lacksStart ? first.start : undefined
  const end =
    last?.kind === 'timed' && (last.ending === 'known' || isRunning(known, clock.now.epochMilliseconds))
      ? endOf(last)
      : undefined
  return { known, start, end, stated, clock }
}

/** Those that can be true, each once. */
function possible(all: readonly NewValues[], known: Figures, clock: Clock): Reading[] {
  const last = known.phases.at(-1)?.share
  const readings = all.flatMap((given) => {
    // A further phase keeps the last one's impact, and gets none that nobody has stated.
    const needsImpact = given.phase !== undefined && given.share === undefined
    if (needsImpact && !last) return []
    const values = needsImpact && last ? { ...given, share: `${statedPercent(last)}%` } : given
    const figures = unlessRefused(() => {
      const next = { ...known, phases: correctedPhases(known.phases, values, sloCall('edit'), clock) }
      checkTimes(next, clock.now.epochMilliseconds)
      return next
    })
    return figures && !isDeepStrictEqual(figures.phases, known.phases) ? { values, figures } : []
  })
  return readings.filter(
    ({ figures }, at) => at === readings.findIndex((other) => isDeepStrictEqual(other.figures, figures)),
  )
}

interface Stated {
  readonly stated: string
  readonly values: readonly ScannedValue[]
  /** "100%" if it says in words that everything failed. */
  readonly whole?: string | undefined
}

/** The readings that use all of the values, the likeliest first. */
export const wholeReadings = ({ stated, values, whole }: Stated, known: Figures, clock: Clock): Reading[] =>
  possible(together(values, whole, aroundOf(known, stated, clock)), known, clock)

/** Those, with the ones that use only a day, or a single value of several. */
export function allReadings({ stated, values, whole }: Stated, known: Figures, clock: Clock): Reading[] {
  const around = aroundOf(known, stated, clock)
  const moves = values.toReversed().flatMap((value) => {
    const day = pastDayOf(value, stated, clock)
    return day ? possible([{ when: `${day}` }], known, clock).map((reading) => ({ ...reading, day })) : []
  })
  const [latest, earlier] = moves
  const days = latest && earlier && latest.day.equals(earlier.day) ? [latest] : moves
  const jointly = together(values, whole, around)
  const rangesFirst = values.toSorted((a, b) => Number(b.kind === 'range') - Number(a.kind === 'range'))
  const singly = jointly.length > 0 ? [] : rangesFirst.flatMap((value) => together([value], undefined, around))
  return [...days, ...possible([...jointly, ...singly], known, clock)]
}
