// Applies new times and impacts to an incident's phases. Corrections and what-ifs both use it, and it's all pure.
//
// With `end=15:00`, "14:02-14:49" becomes "14:02-15:00". With `phase=2 share=50%`, only the second phase changes.

import { type Call, type Choice, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { amendingRefusal, quoted, Refusal } from '../../lib/refusal.ts'
import type { Figures, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { applyChange } from '../../values/outage/change.ts'
import { readCorrection, readImpact, readNewLength, readPhases } from '../../values/outage/options.ts'
import { badWhen, type Outage, type OutageChange } from '../../values/outage/types.ts'
import { localOf } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { phaseText } from '../record/describe.ts'
import {
  allTimed,
  endingAt,
  endOf,
  impactOf,
  inSequence,
  LEEWAY_MS,
  noonOf,
  overlaid,
  phaseOf,
  phasesBetween,
  startingAt,
} from '../record/phases.ts'
import { hasTimes, isOpen, lacksImpact, type Sized, sizeOf } from '../record/size.ts'
import { impact, when } from '../slos/options.ts'
import { freeText, readInstant, utcText } from './options.ts'
import { meansRunning, namesPhase } from './phrases.ts'

export const NEW_VALUES = {
  start: optional({ ...freeText, question: 'When did it start?' }, 'When it started, such as 14:02; its end stays'),
  detected: optional({ ...freeText, question: 'When did somebody notice it?' }, 'When somebody noticed it'),
  end: optional(
    { ...freeText, question: 'When was it over?' },
    'When it was over, or "running" to reopen it; its start stays',
  ),
  length: optional(when, 'Such as 57m, "5m longer" or "half as long"'),
  share: optional(impact, 'Share of users, such as 30%'),
  phases: optional(when, 'All its phases anew, such as "19:02-23:20; since 23:20 50%"'),
  phase: optional(when, 'One phase by its number, or a new one or a relapse: "14:20-14:40", "since 15:00"'),
}

export type NewValues = Partial<Record<keyof typeof NEW_VALUES | 'when', string | undefined>>

/** All values that may hold a time of day, as one text. */
export const timesIn = ({ when, start, detected, end, length, phases, phase }: NewValues): string =>
  [when, start, detected, end === 'now' ? '' : end, length, phases, phase && !namesPhase(phase) ? phase : '']
    .filter(Boolean)
    .join('; ')

const ALL = 'all'
const MOST_PHASES_OFFERED = 4

/** The phases from their first start to their last end, as the readers of values take an outage. */
function asOutage(phases: readonly Phase[], clock: Clock): Outage {
  const spells = sizeOf({ phases, isLogged: true }, clock.now.epochMilliseconds)
  const { from = 0, isTimed } = spells[0] ?? {}
  return {
    seconds: ((spells.at(-1)?.to ?? from) - from) / 1000,
    day: localOf(from, clock.zone).toPlainDate().toString(),
    ...(isTimed && { from }),
    ...(phases.some(isOpen) && { running: true }),
  }
}

/** Parses the values into one change. A new start by itself keeps the old end. */
function readTimes(values: NewValues, old: Outage, clock: Clock): OutageChange {
  const oldEnd = old.from === undefined ? undefined : old.from + old.seconds * 1000
  const read = (option: 'start' | 'end', near: Ms | undefined): string | undefined => {
    const given = values[option]
    if (!given || (option === 'end' && meansRunning(given))) return undefined
    return utcText(readInstant(given, option, near, clock, near === undefined ? old.day : undefined))
  }
  const parsed = { ...readCorrection(values.when ?? '', clock), ...readNewLength(values.length ?? '', clock) }
  const start = read('start', old.from)
  const keepsEnd = start && oldEnd !== undefined && !old.running && Object.keys(parsed).length === 0
  const end = read('end', oldEnd) ?? (keepsEnd ? utcText(oldEnd) : undefined)
  return {
    ...parsed,
    ...omitUndefined({ start, end }),
    ...(values.share !== undefined && readImpact(values.share, clock)),
  }
}

/** Throws a Refusal if a start, an end and a length are given that can't all be true. */
function checkAgreement(values: NewValues, next: Outage, clock: Clock): void {
  const stated = (['when', 'start', 'end', 'length'] as const).filter(
    (name) => values[name] && !meansRunning(values[name]),
  )
  const agrees = (name: keyof NewValues): boolean => {
    const change = readTimes({ [name]: values[name] }, next, clock)
    const isRelative = (change.startBy ?? change.endBy ?? change.factor) !== undefined
    const again = isRelative ? next : applyChange(next, change, clock)
    return again.from === next.from && again.seconds === next.seconds
  }
  if (stated.length < 2 || stated.every(agrees)) return
  const listed = stated.map((name) => `${name} ${quoted(values[name] ?? '')}`).join(', ')
  throw badWhen(`These don't fit together: ${listed}. Leave out the one that's wrong.`)
}

/** Moves every time by the same rule. A report that it's still going on keeps its time. */
export function retimed(phase: TimedPhase, moved: (at: Ms) => Ms): TimedPhase {
  const start = moved(phase.start)
  const goesOn = isOpen(phase) && phase.end > phase.start
  return {
    ...phase,
    start,
    end: goesOn ? Math.max(start, phase.end) : moved(phase.end),
  }
}

/** Gives timed phases the start and the end of `next`. An edge that nobody has stated stays unknown. */
function withEdges(phases: readonly TimedPhase[], old: Outage, next: Outage, change: OutageChange): TimedPhase[] {
  const oldFrom = old.from as Ms
  const from = next.from as Ms
  const to = from + Math.round(next.seconds * 1000)
  const statesStart = (change.start ?? change.at) !== undefined
  const statesEnd =
    (change.end ?? change.seconds) !== undefined || valuesIn(change.start ?? '').some(({ kind }) => kind === 'range')
  const movesWhole = next.seconds === old.seconds && from !== oldFrom && !next.running
  const factor = change.factor ?? 1
  const moved =
    movesWhole || factor !== 1
      ? phases.map((it) => retimed(it, (at) => from + Math.round((at - oldFrom) * factor)))
      : phases
  const hasNewStart = statesStart || (!movesWhole && from !== oldFrom)
  const hasNewEnd = !next.running && (statesEnd || old.running || (!movesWhole && to !== oldFrom + old.seconds * 1000))
  const stretched = moved.map((phase, at) => {
    const begun = at === 0 && hasNewStart ? startingAt(phase, from) : phase
    if (at === moved.length - 1 && hasNewEnd) return endingAt(begun, to)
    if (begun.ending === 'known') return begun
    // If its old start was all that people had said, that time is no sign of trouble any more.
    const wasOnlyStart = phase.end === phase.start && !phase.lacksStart && !next.running
    return { ...begun, end: wasOnlyStart ? begun.start : Math.max(begun.start, begun.end) }
  })
  return stretched.length === 1
    ? stretched
    : phasesBetween(stretched, hasNewStart ? from : -Infinity, hasNewEnd ? to : Infinity)
}

/** Gives a phase that only has a day the day, the length or the times of `next`. */
function changedUntimed(
  phase: Phase & { kind: 'untimed' },
  old: Outage,
  next: Outage,
  change: OutageChange,
  clock: Clock,
): Phase {
  const hasLength = phase.length !== null || next.seconds !== old.seconds || change.seconds !== undefined
  if (next.from !== undefined && !hasLength) throw badWhen('Tell me both its start and its end.')
  const day = noonOf(Temporal.PlainDate.from(next.day as string), clock)
  const placed = hasLength ? phaseOf(next, clock) : { ...phase, day }
  const keepsDay = placed.kind === 'untimed' && next.day === old.day
  return { ...placed, ...(keepsDay && { day: phase.day }), share: phase.share }
}

function withNewTimes(
  phases: readonly Phase[],
  values: NewValues,
  change: OutageChange,
  clock: Clock,
): readonly Phase[] {
  const old = asOutage(phases, clock)
  const next = applyChange(old, change, clock)
  checkAgreement(values, next, clock)
  const [first] = phases as [Phase]
  const times = Object.keys(change).filter((name) => !['percent', 'of', 'planned'].includes(name))
  if (first.kind === 'untimed') return times.length > 0 ? [changedUntimed(first, old, next, change, clock)] : phases
  // A length says nothing of when it began, and no start is made up from one.
  if (first.lacksStart && times.join() === 'seconds') {
    return [{ ...phaseOf({ seconds: next.seconds, day: old.day as string }, clock), share: first.share }]
  }
  // A new start keeps the old end, which may only be a last sign of trouble, so that end doesn't count as stated.
  const { end: _, ...withoutEnd } = change
  return withEdges(allTimed(phases), old, next, values.end || values.when ? change : withoutEnd)
}

/** Changes the times of some phases as a whole, and the impact of each. */
function changedWhole(phases: readonly Phase[], values: NewValues, clock: Clock): Phase[] {
  const change = readTimes(values, asOutage(phases, clock), clock)
  const next = withNewTimes(phases, values, change, clock).map((phase) =>
    change.percent === undefined ? phase : { ...phase, share: impactOf(change) },
  )
  return meansRunning(values.end ?? '') ? reopened(next, clock) : next
}

function reopened(phases: readonly Phase[], clock: Clock): Phase[] {
  const last = phases.at(-1)
  if (last?.kind !== 'timed') throw badWhen('At what time did it start? I count a running outage from then.')
  return phases.with(-1, { ...last, end: Math.max(last.start, clock.now.epochMilliseconds), ending: 'none' })
}

/** Turns a phase's number or "last" into its index. Throws a Refusal if there's no such phase. */
export function phaseIndex(given: string, phases: readonly Phase[]): number {
  const index = given.toLowerCase() === 'last' ? phases.length - 1 : Number(given) - 1
  if (Number.isInteger(index) && index >= 0 && index < phases.length) return index
  const message = `There's no phase ${quoted(given)}. This incident has ${phases.length}.`
  throw new Refusal('no-incident', message, '/slo review card', [], 'phase')
}

/** Changes one phase. Neighbours that touched it still do. */
function changedOne(phases: readonly Phase[], index: number, values: NewValues, clock: Clock): Phase[] {
  const old = phases[index] as Phase
  const [next] = changedWhole([old], values, clock) as [Phase]
  if (old.kind !== 'timed' || next.kind !== 'timed') return phases.with(index, next)
  return allTimed(phases).map((phase, at) => {
    if (at === index) return next
    if (endOf(phase) === old.start) return endingAt(phase, next.start)
    return phase.start === endOf(old) && !isOpen(next) ? startingAt(phase, next.end) : phase
  })
}

/** Cuts the phases off once they add up to a length. If they're shorter, the last one gets the rest. */
function lasting(phases: readonly TimedPhase[], length: Ms): TimedPhase[] {
  let left = Math.round(length)
  return phases.flatMap((phase, at) => {
    const from = phase.start
    const part = at === phases.length - 1 ? left : Math.min(left, endOf(phase) - from)
    left -= part
    return part > 0 ? endingAt(phase, from + part) : []
  })
}

/** Changes several phases for values that name none of them. Throws a Refusal that asks if they may be meant for one. */
function changedSeveral(phases: readonly Phase[], values: NewValues, call: Call, clock: Clock): Phase[] {
  const { seconds, percent } = readTimes(values, asOutage(phases, clock), clock)
  const choice = (label: string, phase: string): Choice => ({ label, call: withArguments(call, { phase }) })
  const whichPhase = (question: string, labelForAll: string): Refusal => {
    const choices = phases.map((phase, at) => choice(phaseText(phase, clock), `${at + 1}`)).slice(-MOST_PHASES_OFFERED)
    const refusal = new Refusal('which-phase', question, '/slo edit phase=2 share=50%')
    return refusal.offering([...choices, choice(labelForAll, ALL)])
  }
  const isForAll = values.phase === ALL
  if (!isForAll && (seconds ?? percent) !== undefined) {
    throw whichPhase('Which phase do you mean?', seconds === undefined ? 'All of them' : 'The whole outage')
  }
  if (seconds !== undefined) {
    if (values.end) throw badWhen('Tell me either its length or its end.')
    return lasting(allTimed(changedWhole(phases, { start: values.start, share: values.share }, clock)), seconds * 1000)
  }
  const next = changedWhole(phases, values, clock)
  const timed = allTimed(phases)
  // An outage without a break has only one start and one end, so moving one of those is clear.
  const isUnbroken = timed.every((phase, at) => at === 0 || endOf(timed[at - 1] as TimedPhase) === phase.start)
  const isClear =
    isForAll || next.length === phases.length || (isUnbroken && !values.when && !(values.start && values.end))
  if (isClear || next.length === 0) return next
  const question = 'Is that for one phase, or for the whole outage? The whole outage would lose a phase.'
  throw whichPhase(question, 'The whole outage')
}

/** Parses phases such as "19:02-23:20; since 23:20 50%". `impact` goes for each phase that names none. */
export function readPhaseList(
  text: string,
  impact: string | undefined,
  clock: Clock,
  near?: Ms,
  usualStart?: Ms,
): Phase[] {
  const usual = impact === undefined ? {} : readImpact(impact, clock)
  return readPhases(text, clock, near, usualStart).map((outage) => phaseOf({ ...usual, ...outage }, clock))
}

/** A relapse, or a stretch with an impact of its own. One that is running began the last time that the clocks showed its time. */
function withStretch(phases: readonly Phase[], text: string, impact: string | undefined, clock: Clock): Phase[] {
  const timed = allTimed(phases)
  const end = endOf(timed.at(-1) as TimedPhase)
  const latest = allTimed(readPhaseList(text, impact, clock))
  const isLive = end === Infinity || latest.some(isOpen)
  return (isLive ? latest : allTimed(readPhaseList(text, impact, clock, end))).reduce(overlaid, [...timed])
}

/** Picks the case that the values mean: a whole new list of phases, a further stretch, one phase, or all of them. */
function corrected(phases: readonly Phase[], values: NewValues, call: Call, clock: Clock): readonly Phase[] {
  const { when: whole = '', start, end, length, share } = values
  const list = values.phases ?? (whole.includes(';') ? whole : undefined)
  // If there are several phases, a range that comes with an impact can only mean a single one.
  const isStretch = phases.length > 1 && share !== undefined && valuesIn(whole).some(({ kind }) => kind === 'range')
  const which = values.phase ?? (isStretch ? whole : undefined)
  const written = list ?? (which !== undefined && !namesPhase(which) ? which : undefined)
  if (written !== undefined) {
    if ([start, end, length, whole, which].some((each) => each && each !== written)) {
      throw badWhen('Tell me either its phases, or a new start, end or length.')
    }
    const { from } = asOutage(phases, clock)
    const option = (['phases', 'phase'] as const).find((name) => values[name] === written)
    return amendingRefusal(
      () => (list ? readPhaseList(list, share, clock, from, from) : withStretch(phases, written, share, clock)),
      (refusal) =>
        option ? new Refusal(refusal.code, refusal.message, refusal.example, refusal.likely, option) : refusal,
    )
  }
  if (![whole, start, end, length, share].some(Boolean)) {
    if (which === undefined) return phases
    throw new Refusal('missing', 'What should I change about that phase?', '/slo edit phase=2 share=50%')
  }
  if (which !== undefined && which !== ALL) return changedOne(phases, phaseIndex(which, phases), values, clock)
  return phases.length > 1 ? changedSeveral(phases, values, call, clock) : changedWhole(phases, values, clock)
}

/** A length that would take an ended outage into the future counts back from its end, so this adds that end to the values. */
export function keepingEnd(phases: readonly Phase[], values: NewValues, clock: Clock): NewValues {
  const [phase] = phases
  if (phases.length > 1 || phase?.kind !== 'timed' || phase.ending !== 'known') return values
  if (values.end || values.phases || values.phase || values.when?.includes(';')) return values
  const { seconds, percent: _, of: __, ...others } = readTimes(values, asOutage(phases, clock), clock)
  if (seconds === undefined || Object.keys(others).length > 0) return values
  const endsAhead = phase.start + seconds * 1000 > clock.now.epochMilliseconds + LEEWAY_MS
  return endsAhead ? { ...values, end: utcText(endOf(phase)) } : values
}

/** The phases with these values. Throws a Refusal if they can't apply, or one that offers `call` for each phase that may be meant. */
export function correctedPhases(
  phases: readonly Phase[],
  values: NewValues,
  call: Call,
  clock: Clock,
): readonly Phase[] {
  const next = corrected(phases, values, call, clock)
  return next === phases ? phases : inSequence(next)
}

/**
 * The phases at what people saw, as logging needs them. Throws a Refusal that asks for whatever nobody has stated.
 * @param number their incident's, so that the line to try doesn't change the latest one instead
 */
export function exactPhases(outage: Sized & Pick<Figures, 'failed'>, now: Ms, number?: number): Phase[] {
  const which = number === undefined ? '' : ` #${number}`
  if (!hasTimes(outage, now)) {
    throw new Refusal('missing', 'When did it start and end? I need both to log it.', `/slo edit${which} 14:02-14:49`)
  }
  if (lacksImpact(outage)) {
    const question = 'What share of users or requests did it hit? For example 30%.'
    throw new Refusal('missing', question, `/slo log${which} share=30%`, ['100%', '50%', '10%'], 'share')
  }
  // A count of failed events is the cost, so it needs no impact.
  return outage.phases
    .map((phase) => (phase.kind === 'timed' ? startingAt(phase, phase.start) : phase))
    .map((phase) => ({ ...phase, share: phase.share ?? impactOf({}) }))
}
