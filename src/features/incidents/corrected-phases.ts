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
import { isoDayOf } from '../../values/time.ts'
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
export function timesIn({ when, start, detected, end, length, phases, phase }: NewValues): string {
  const values = [when, start, detected, end !== 'now' && end, length, phases, phase && !namesPhase(phase) && phase]
  return values.filter(Boolean).join('; ')
}

const ALL = 'all'
const MOST_PHASES_OFFERED = 4

/** The phases from their first start to their last end, as the readers of values take an outage. */
function asOutage(phases: readonly Phase[], clock: Clock): Outage {
  const spells = sizeOf({ phases, isLogged: true }, clock.now.epochMilliseconds)
  const { from = 0, isTimed } = spells[0] ?? {}
  return {
    seconds: ((spells.at(-1)?.to ?? from) - from) / 1000,
    day: isoDayOf(from, clock.zone),
    ...(isTimed && { from }),
    ...(phases.some(isOpen) && { running: true }),
  }
}

/** Parses the values into one change. A new start by itself keeps the old end. */
function readTimes(values: NewValues, old: Outage, clock: Clock): OutageChange {
  const oldEnd = old.from === undefined ? undefined : old.from + old.seconds * 1000
  const readEdge = (option: 'start' | 'end', near: Ms | undefined): string | undefined => {
    const typed = values[option]
    if (!typed || (option === 'end' && meansRunning(typed))) return undefined
    return utcText(readInstant(typed, option, near, clock, near === undefined ? old.day : undefined))
  }
  const parsed = { ...readCorrection(values.when ?? '', clock), ...readNewLength(values.length ?? '', clock) }
  const start = readEdge('start', old.from)
  const isOnlyStart = start && Object.keys(parsed).length === 0
  const keepsEnd = isOnlyStart && oldEnd !== undefined && !old.running
  const end = readEdge('end', oldEnd) ?? (keepsEnd ? utcText(oldEnd) : undefined)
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
    const reapplied = isRelative ? next : applyChange(next, change, clock)
    return reapplied.from === next.from && reapplied.seconds === next.seconds
  }
  if (stated.length < 2 || stated.every(agrees)) return
  const listed = stated.map((name) => `${name} ${quoted(values[name] ?? '')}`).join(', ')
  throw badWhen(`These don't fit together: ${listed}. Leave out the one that's wrong.`)
}

/** Moves a phase's start and end by one rule, such as an hour later. The last sign of a phase that's still going on stays. */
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
  // A new start with the same length shifts every phase. Otherwise, only a factor moves the ones in the middle.
  const movesWhole = next.seconds === old.seconds && from !== oldFrom && !next.running
  const factor = change.factor ?? 1
  const rescale = (at: Ms): Ms => from + Math.round((at - oldFrom) * factor)
  const moved = movesWhole || factor !== 1 ? phases.map((phase) => retimed(phase, rescale)) : phases
  const hasNewStart = statesStart || (!movesWhole && from !== oldFrom)
  const movesEnd = !movesWhole && to !== oldFrom + old.seconds * 1000
  const hasNewEnd = !next.running && (statesEnd || old.running || movesEnd)
  const stretched = moved.map((phase, at) => {
    const started = at === 0 && hasNewStart ? startingAt(phase, from) : phase
    if (at === moved.length - 1 && hasNewEnd) return endingAt(started, to)
    if (started.ending === 'known') return started
    // If its old start was all that people had said, that time is no sign of trouble any more.
    const wasOnlyStart = phase.end === phase.start && !phase.lacksStart && !next.running
    return { ...started, end: wasOnlyStart ? started.start : Math.max(started.start, started.end) }
  })
  if (stretched.length === 1) return stretched
  // An edge that has moved inwards may cut off whole phases.
  return phasesBetween(stretched, hasNewStart ? from : -Infinity, hasNewEnd ? to : Infinity)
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

/** Applies a new start, end, length or day to the phases as a whole: with `end=15:00`, "14:02-14:49" becomes "14:02-15:00". */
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
  const timeFields = Object.keys(change).filter((name) => !['percent', 'of', 'planned'].includes(name))
  if (first.kind === 'untimed')
    return timeFields.length > 0 ? [changedUntimed(first, old, next, change, clock)] : phases
  // A length says nothing of when it began, and no start is made up from one.
  if (first.lacksStart && timeFields.join() === 'seconds') {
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

/** Takes the end off the last phase, so that the outage is running again. */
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
function cutToLength(phases: readonly TimedPhase[], length: Ms): TimedPhase[] {
  let remaining = Math.round(length)
  return phases.flatMap((phase, at) => {
    const from = phase.start
    const part = at === phases.length - 1 ? remaining : Math.min(remaining, endOf(phase) - from)
    remaining -= part
    return part > 0 ? endingAt(phase, from + part) : []
  })
}

/** Changes several phases for values that name none of them. Throws a Refusal that asks if they may be meant for one. */
function changedSeveral(phases: readonly Phase[], values: NewValues, call: Call, clock: Clock): Phase[] {
  const { seconds, percent } = readTimes(values, asOutage(phases, clock), clock)
  const choice = (label: string, phase: string): Choice => ({ label, call: withArguments(call, { phase }) })
  const whichPhase = (question: string, labelForAll: string): Refusal => {
    const choices = phases
      .map((phase, at) => choice(phaseText(phase, clock), `${at + 1}`))
      .slice(-MOST_PHASES_OFFERED)
    const refusal = new Refusal('which-phase', question, '/slo edit phase=2 share=50%')
    return refusal.offering([...choices, choice(labelForAll, ALL)])
  }
  const isForAll = values.phase === ALL
  // A length or an impact, such as "20m" or "50%", may be meant for one phase or for all of them.
  if (!isForAll && (seconds ?? percent) !== undefined) {
    throw whichPhase('Which phase do you mean?', seconds === undefined ? 'All of them' : 'The whole outage')
  }
  if (seconds !== undefined) {
    if (values.end) throw badWhen('Tell me either its length or its end.')
    return cutToLength(
      allTimed(changedWhole(phases, { start: values.start, share: values.share }, clock)),
      seconds * 1000,
    )
  }
  const next = changedWhole(phases, values, clock)
  const timed = allTimed(phases)
  // An outage without a break has only one start and one end, so moving one of those is clear.
  const isUnbroken = timed.every((phase, at) => at === 0 || endOf(timed[at - 1] as TimedPhase) === phase.start)
  const movesOneEdge = !values.when && !(values.start && values.end)
  const isClear = isForAll || next.length === phases.length || (isUnbroken && movesOneEdge)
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

/** Lays a relapse such as "since 15:00", or a stretch with its own impact such as "14:20-14:40 50%", over the phases. */
function withStretch(phases: readonly Phase[], text: string, impact: string | undefined, clock: Clock): Phase[] {
  const timed = allTimed(phases)
  const end = endOf(timed.at(-1) as TimedPhase)
  // While trouble goes on, "15:00" is the last time that the clocks showed that. Otherwise it's the one nearest to the outage's end.
  const nearNow = allTimed(readPhaseList(text, impact, clock))
  const isLive = end === Infinity || nearNow.some(isOpen)
  const stretches = isLive ? nearNow : allTimed(readPhaseList(text, impact, clock, end))
  return stretches.reduce(overlaid, [...timed])
}

/** Runs `parse`, and makes any Refusal name the option that has this text, so that people are asked for that again. */
function blamingOption(text: string, values: NewValues, parse: () => Phase[]): Phase[] {
  const option = (['phases', 'phase'] as const).find((name) => values[name] === text)
  return amendingRefusal(parse, (refusal) =>
    option ? new Refusal(refusal.code, refusal.message, refusal.example, refusal.likely, option) : refusal,
  )
}

/** Picks the case that the values mean: a whole new list of phases, a further stretch, one phase, or all of them. */
function corrected(phases: readonly Phase[], values: NewValues, call: Call, clock: Clock): readonly Phase[] {
  const { when: times = '', start, end, length, share } = values
  const list = values.phases ?? (times.includes(';') ? times : undefined)
  // If there are several phases, a range that comes with an impact can only mean a single one.
  const isStretch = phases.length > 1 && share !== undefined && valuesIn(times).some(({ kind }) => kind === 'range')
  const phase = values.phase ?? (isStretch ? times : undefined)
  // `phase` either picks one that exists, as "2" does, or gives the times of a stretch, as "14:10-14:20" does.
  const stretch = phase !== undefined && !namesPhase(phase) ? phase : undefined
  const newPhases = list ?? stretch
  if (newPhases !== undefined) {
    if ([start, end, length, times, phase].some((value) => value && value !== newPhases)) {
      throw badWhen('Tell me either its phases, or a new start, end or length.')
    }
    const { from } = asOutage(phases, clock)
    return blamingOption(newPhases, values, () =>
      list ? readPhaseList(list, share, clock, from, from) : withStretch(phases, newPhases, share, clock),
    )
  }
  if (![times, start, end, length, share].some(Boolean)) {
    if (phase === undefined) return phases
    throw new Refusal('missing', 'What should I change about that phase?', '/slo edit phase=2 share=50%')
  }
  if (phase !== undefined && phase !== ALL) return changedOne(phases, phaseIndex(phase, phases), values, clock)
  return phases.length > 1 ? changedSeveral(phases, values, call, clock) : changedWhole(phases, values, clock)
}

/**
 * Adds an ended outage's old end to the values if a new length alone would take it into the future. The length then counts back from
 * that end.
 */
export function keepingEnd(phases: readonly Phase[], values: NewValues, clock: Clock): NewValues {
  const [phase] = phases
  if (phases.length > 1 || phase?.kind !== 'timed' || phase.ending !== 'known') return values
  if (values.end || values.phases || values.phase || values.when?.includes(';')) return values
  const { seconds, percent: _percent, of: _of, ...otherChanges } = readTimes(values, asOutage(phases, clock), clock)
  if (seconds === undefined || Object.keys(otherChanges).length > 0) return values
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
