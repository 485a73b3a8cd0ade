// Lists what some values could mean for an outage, by where they lie: before it, in it or after it. Words only put those in order.
// "It was working from 11:00 to 11:20" is a gap in the outage, and never its own time.

import { isDeepStrictEqual } from 'node:util'
import { sloCall } from '../../../core/call.ts'
import { correctedPhases, type NewValues } from '../../../features/incidents/corrected-phases.ts'
import type { Finding } from '../../../features/incidents/findings/finding.ts'
import { utcText } from '../../../features/incidents/options.ts'
import { checkTimes, endOf, phasesBetween } from '../../../features/record/phases.ts'
import { incidentsOn } from '../../../features/record/reader.ts'
import { extentOf, isExact, isOpen, isRunning, startOf } from '../../../features/record/size.ts'
import { usualSlos } from '../../../features/slos/choose.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { DENIED, NONE_WELL } from '../../../values/outage/timeline-words.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { hasValueOfKind, isShare, isTimed, valuesIn, withoutDenied } from '../../../values/values.ts'
import { CORRECTS } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import type { Scene } from '../../trouble/scene.ts'
import { pastDayOf } from '../../trouble/stated-day.ts'
import { failedPercent, statedPercent } from '../../trouble/stated-impact.ts'
import { deniesTrouble } from '../../trouble/trouble.ts'
import { instantsOf } from '../../trouble/unplaced.ts'

/** The values for /slo edit, and the figures that they give. */
export interface Reading {
  readonly values: NewValues
  readonly figures: Figures
  /** Set if it only moves the outage there. */
  readonly day?: Temporal.PlainDate
}

/** What is known of the outage, and the words around the values. */
interface KnownOutage {
  readonly known: Figures
  readonly start: Ms | undefined
  /** Infinity while it's running. */
  readonly end: Ms | undefined
  readonly stated: string
  readonly clock: Clock
}

const rangeText = (from: Ms, to: Ms): string =>
  to === Infinity ? `since ${utcText(from)}` : `${utcText(from)} to ${utcText(to)}`

/** Trouble that came back longer ago than this is hardly still going on. */
const LIVE_MS = 2 * HOUR_MS

/**
 * The phases, as ranges, that a time with an impact may begin or end. "Half of them from 14:20" in an outage of 14:00-15:00 gives
 * 14:20-15:00 first, and 14:00-14:20 second.
 */
function phasesAt(at: Ms, isUntil: boolean, { start, end, clock }: KnownOutage): string[] {
  if (start === undefined || end === undefined) return []
  if (at < start) return [rangeText(at, start)]
  if (at < end)
    return isUntil ? [rangeText(start, at), rangeText(at, end)] : [rangeText(at, end), rangeText(start, at)]
  return !isUntil && clock.now.epochMilliseconds - at < LIVE_MS ? [rangeText(at, Infinity)] : [rangeText(end, at)]
}

/** Reads a lone time as the outage's new start or end, the likelier first. If both are known, it replaces the nearer one. */
function edgesAt(at: Ms, { start, end }: KnownOutage): NewValues[] {
  const asStart = { start: utcText(at) }
  const asEnd = { end: utcText(at) }
  if (start === undefined) return end !== undefined && at >= end ? [asEnd] : [asStart]
  if (end === undefined || end === Infinity) return at > start ? [asEnd, asStart] : [asStart]
  return at - start < end - at ? [asStart] : [asEnd]
}

/** What a time of day may mean, alone or with a length and an impact: "20 minutes from 15:00, for half of them". */
function readingsOfTime(
  time: ScannedValue,
  length: Ms | undefined,
  share: string | undefined,
  outage: KnownOutage,
): NewValues[] {
  const { known, start, end, stated, clock } = outage
  const [at] = instantsOf(time, startOf(known), clock)
  if (at === undefined) return []
  const isUntil = words(stated.slice(0, time.from))
    .slice(-2)
    .some((word) => word === 'until' || word === 'till')
  if (length !== undefined) {
    const times = isUntil ? rangeText(at - length, at) : rangeText(at, at + length)
    const isApart = (end !== undefined && at >= end) || (start !== undefined && at + length <= start)
    const asWhole = { when: times, share }
    return isApart ? [{ phase: times, share }, asWhole] : [asWhole]
  }
  const edges = edgesAt(at, outage).map((edge) => ({ ...edge, share }))
  const phases = phasesAt(at, isUntil, outage).map((phase) => ({ phase, share }))
  return share ? [...phases, ...edges] : [...edges, ...phases.filter(({ phase }) => phase.startsWith('since'))]
}

/** What a range such as "14:10-14:20" may be: the whole outage, a phase of it, or a gap in it. */
function readingsOfRange(range: ScannedValue, share: string | undefined, outage: KnownOutage): NewValues[] {
  const { known, start, end, stated, clock } = outage
  const [from, to] = instantsOf(range, startOf(known), clock)
  if (from === undefined || to === undefined || tellsOfGap(stated)) return []
  const asWhole = { when: rangeText(from, to), share }
  if (start === undefined || end === undefined) return [asWhole]
  const asPhase = { phase: rangeText(from, to), share }
  // A range with an impact of its own, or outside the known times, is more likely a further phase.
  if (share || from >= end || to <= start) return [asPhase, asWhole]
  const [only, other] = known.phases
  const isInside = from > start && to < end
  // A gap is only offered inside a single phase with a known impact, which both remaining parts then keep.
  if (!isInside || other || !only?.share) return [asWhole]
  const asGap = { phases: `${rangeText(start, from)}; ${rangeText(to, end)}`, share: `${statedPercent(only.share)}%` }
  return [asGap, asWhole]
}

/** What a length may be: that of the whole outage, more at its end, or with an impact, a phase. */
function readingsOfLength(length: Ms, share: string | undefined, { start, end, stated }: KnownOutage): NewValues[] {
  const asWhole = { length: `${length / 1000}s`, share }
  if (start === undefined || end === undefined || end === Infinity) return [asWhole]
  const wordList = words(stated)
  if (!share) return [asWhole, { end: utcText(end + length) }]
  if (wordList.includes('first')) return [{ phase: rangeText(start, start + length), share }, asWhole]
  const phase = wordList.includes('last') ? rangeText(end - length, end) : rangeText(end, end + length)
  return [{ phase, share }, asWhole]
}

/** What a lone impact such as "30%" may be: that of the whole outage, or of any one of its phases. */
function readingsOfImpact(share: string | undefined, { known: { phases } }: KnownOutage): NewValues[] {
  return phases.length > 1 ? phases.map((_, at) => ({ phase: `${at + 1}`, share })) : [{ share }]
}

/**
 * What a time, a range, a length and an impact may mean when taken together. `whole` is the impact if only words give it. Empty if two
 * values are of one kind, since nothing says which go together.
 */
function jointReadings(values: readonly ScannedValue[], whole: string | undefined, outage: KnownOutage): NewValues[] {
  const kinds = values.map((value) => (isShare(value) ? 'percent' : value.kind))
  if (new Set(kinds).size < kinds.length) return []
  const valueOfKind = (kind: ScannedValue['kind']): ScannedValue | undefined => values[kinds.indexOf(kind)]
  const percent = valueOfKind('percent')
  const impact = percent ? `${failedPercent(percent, outage.stated)}%` : whole
  const seconds = valueOfKind('length')?.value
  const length = seconds === undefined ? undefined : Math.round(1000 * seconds)
  const range = valueOfKind('range')
  if (range) return readingsOfRange(range, impact, outage)
  const time = valueOfKind('time')
  if (time) return readingsOfTime(time, length, impact, outage)
  if (length !== undefined) return readingsOfLength(length, impact, outage)
  return percent ? readingsOfImpact(impact, outage) : []
}

/** Gathers what the readings need of an outage. Its start and end are undefined unless they're known. */
function describeOutage(known: Figures, stated: string, clock: Clock): KnownOutage {
  const [first] = known.phases
  const last = known.phases.at(-1)
  const start = first?.kind === 'timed' && !first.lacksStart ? first.start : undefined
  const hasEnd = last?.kind === 'timed' && (last.ending === 'known' || isRunning(known, clock.now.epochMilliseconds))
  const end = hasEnd ? endOf(last) : undefined
  return { known, start, end, stated, clock }
}

/** Applies each proposed edit to the outage, and keeps those that give valid, changed figures. Equal results are kept once. */
function possibleReadings(all: readonly NewValues[], known: Figures, clock: Clock): Reading[] {
  const last = known.phases.at(-1)?.share
  const readings = all.flatMap((proposed) => {
    // A further phase keeps the last one's impact, and gets none that nobody has stated.
    const needsImpact = proposed.phase !== undefined && proposed.share === undefined
    if (needsImpact && !last) return []
    const values = needsImpact && last ? { ...proposed, share: `${statedPercent(last)}%` } : proposed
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
  possibleReadings(jointReadings(values, whole, describeOutage(known, stated, clock)), known, clock)

/** All that a statement's values may mean: another day for the outage, then the values together, or else each of them alone. */
export function allReadings({ stated, values, whole }: Stated, known: Figures, clock: Clock): Reading[] {
  const outage = describeOutage(known, stated, clock)
  const dayReadings = values.toReversed().flatMap((value) => {
    const day = pastDayOf(value, stated, clock)
    return day ? possibleReadings([{ when: `${day}` }], known, clock).map((reading) => ({ ...reading, day })) : []
  })
  const [latest, earlier] = dayReadings
  const days = latest && earlier && latest.day.equals(earlier.day) ? [latest] : dayReadings
  const jointly = jointReadings(values, whole, outage)
  const rangesFirst = values.toSorted((a, b) => Number(b.kind === 'range') - Number(a.kind === 'range'))
  const singly = jointly.length > 0 ? [] : rangesFirst.flatMap((value) => jointReadings([value], undefined, outage))
  return [...days, ...possibleReadings([...jointly, ...singly], known, clock)]
}

/** Whether a denial says that nothing failed. "No impact" and "nobody was affected" do, but "no orders" and "nothing worked" don't. */
function deniesFailure(denial: string): boolean {
  const [first, ...rest] = words(denial)
  if (NONE_WELL.test(denial)) return false
  return (first === 'no' && rest[0] !== 'one') || cuesOf(rest.join(' ')).start >= START.symptom
}

/** Whether a statement says that the service worked during a range, as in "it was working from 11:00 to 11:20". */
export function tellsOfGap(stated: string): boolean {
  const values = valuesIn(withoutDenied(stated))
  const [range, other] = values.filter(isTimed)
  if (range?.kind !== 'range' || other || values.some(isShare)) return false
  const marked = `${stated.slice(0, range.from)}\0${stated.slice(range.to)}`
  const rangeClause = clausesOf(marked).find((each) => each.includes('\0')) ?? ''
  // These are good news in a timeline. With a range, they tell of another outage or of this one's times.
  const clause = rangeClause.replace('\0', '').replace('again', '').replace('correct', '').trim()
  const { start, end } = cuesOf(clause)
  const isDenied = start < START.fault && clause.match(DENIED)?.some(deniesFailure)
  return end >= END.works || isDenied || deniesTrouble(clause)
}

/** Whether new figures lie inside the known outage, with words that don't say if that range is all of it or a break in it. */
export function mayBeGap(known: Figures, next: Figures, stated: string): boolean {
  const old = extentOf(known)
  const { startsAt, endsAt } = extentOf(next)
  const oldEnd = known.phases.some(isOpen) ? Infinity : (old.endsAt ?? Infinity)
  const isInside = startsAt > old.startsAt && endsAt !== null && endsAt < oldEnd
  const hasRange = hasValueOfKind(stated, 'range')
  return isInside && hasRange && known.phases.every(isExact) && hasOtherTopic(stated) && !CORRECTS.test(stated)
}

/** The outage with a range cut out of it. Undefined unless that range is a part of the outage, and leaves some of it. */
function withoutRange(known: Figures, from: Ms, to: Ms): Figures | undefined {
  const timed = known.phases.filter((phase) => phase.kind === 'timed')
  const phases = [...phasesBetween(timed, -Infinity, from), ...phasesBetween(timed, to, Infinity)]
  const isPart = phases.length > 0 && phasesBetween(timed, from, to).length > 0
  return isPart ? { phases, failed: known.failed, counts: known.counts } : undefined
}

/** The incidents that a statement may be about: the thread's, or else the last day's on the named or the usual SLOs. */
async function incidentsInQuestion({ incidents, named, turn }: Scene): Promise<readonly Incident[]> {
  if (incidents.length > 0) return incidents
  const slos = named.length > 0 ? named : usualSlos(turn.slos, turn.viewer.place)
  return incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)
}

/** Offers to cut the range of "it was working from 11:00 to 11:20" out of an incident. Empty unless exactly one incident has that time. */
export async function findGap(scene: Scene): Promise<Finding[]> {
  const range = valuesIn(withoutDenied(scene.stated)).find(isTimed)
  const findings = (await incidentsInQuestion(scene)).flatMap((incident): Finding[] => {
    const [from, to] = range ? instantsOf(range, startOf(incident), scene.turn.clock) : []
    const figures = from !== undefined && to !== undefined && withoutRange(incident, from, to)
    const why = `I'd leave out ${quoted(range?.text ?? '')}, since it worked then.`
    return figures ? [{ kind: 'figures', incident, figures, isBacked: true, why }] : []
  })
  return findings.length === 1 ? findings : []
}
