// The options of a what-if, and the outages that they describe. It's all pure.

import type { Call } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { mul, ratio, sum, toNumber } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Figures, Incident, Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { readDay } from '../../../values/day.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/types.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { targetKind } from '../../../values/target.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { allTimed, endOf, noonOf, phaseOf, phasesBetween, withQuietEnded } from '../../record/phases.ts'
import { impactRatio, isOpen, isRunning, sizeOf, startOf } from '../../record/size.ts'
import { oneOf, period, when } from '../../slos/options.ts'
import { failedCount } from '../../slos/traffic.ts'
import { correctedPhases, NEW_VALUES, phaseIndex, readPhaseList, retimed } from '../corrected-phases.ts'
import { NTH, WHICH } from '../find.ts'
import { freeText, readDetection, readInstant, utcText } from '../options.ts'
import { meansNow, meansRunning, namesPhase } from '../phrases.ts'
import { milestoneOf, momentFor, type Story } from './moments.ts'
import { haveExactSizes, sizeUnknown } from './spending.ts'

export const OPTIONS = {
  ...NEW_VALUES,
  detected: optional(freeText, 'When it might have been noticed, or "start"'),
  phase: optional(when, 'One to change or repeat, or "all" for the whole length'),
  failed: optional(failedCount, 'Count of failed events'),
  step: optional(freeText, 'A step to move, by its time or words. Later ones move along'),
  at: optional(freeText, "That step's new time"),
  times: optional(oneOf('count', ['0', '2', '3', '4', '5']), 'How often it happens: 0 for never, 2 for once more'),
  another: optional(when, 'A further outage, such as "20m at 50%"'),
  on: optional(when, 'The day of that outage, or of a repeat'),
  target: optional(targetKind('target'), 'Another target'),
  period: optional(period, 'Another window'),
  deploy: optional(yesOrNo, 'Whether it asks if they could deploy'),
  ...WHICH,
  nth: NTH,
}
export type WhatIf = Args<typeof OPTIONS>

/** Whether it changes or repeats an incident, and doesn't only add an outage or try another target or window. */
export function isOfIncident(asked: WhatIf): boolean {
  const { start, detected, end, length, share, phases, phase, step, at, times, on, failed, another } = asked
  if ([start, detected, end, length, share, phases, phase, step, at, times].some(Boolean)) return true
  // Beside `another`, a day and a count belong to that further outage.
  return !another && Boolean(on ?? failed)
}

/** How often the incident happens again. A day alone means once, unless it's the day of another outage. */
function repeatCount({ times, on, another }: WhatIf): number {
  if (times !== undefined) return Math.max(0, Number(times) - 1)
  return on && !another ? 1 : 0
}

/** Whether only one phase happens again. Then a length, an impact or a count is the repeat's. */
const repeatsPhase = (asked: WhatIf): boolean => (asked.phase ?? 'all') !== 'all' && repeatCount(asked) > 0

/** Splits the phases into those that `which` names, such as "all", "2" or "14:10-14:20", and the rest. */
function splitAt(which: string, { phases }: Figures, clock: Clock): Record<'named' | 'rest', readonly Phase[]> {
  if (which === 'all') return { named: phases, rest: [] }
  if (namesPhase(which)) {
    const index = phaseIndex(which, phases)
    return { named: phases.slice(index, index + 1), rest: phases.toSpliced(index, 1) }
  }
  const timed = allTimed(phases)
  const [stretch] = allTimed(readPhaseList(which, undefined, clock, startOf({ phases }))) as [TimedPhase]
  const from = stretch.start
  const to = endOf(stretch)
  const named = phasesBetween(timed, from, to)
  if (named.length === 0) throw badWhen("That time wasn't during the outage.")
  return { named, rest: [...phasesBetween(timed, -Infinity, from), ...phasesBetween(timed, to, Infinity)] }
}

/** The real and the imagined time of the step that is moved, if any is. */
function movedStep(asked: WhatIf, incident: Incident, story: Story, clock: Clock): readonly [Ms, Ms] | undefined {
  const { detected, step, at } = asked
  if (detected) {
    const real = milestoneOf('detected', story)?.at
    const question = "I don't know when it was really detected. Tell me that first."
    if (real === undefined) throw new Refusal('missing', question, '/slo edit detected=14:10')
    const startsAt = startOf(incident)
    return [real, detected === 'start' ? startsAt : readDetection(detected, { startsAt }, real, clock)]
  }
  if (!step && !at) return undefined
  if (!step || !at)
    throw new Refusal('missing', 'Which step do you mean, and when should it have been?', '/slo review timeline')
  const moment = momentFor(step, story, clock)
  if (typeof moment === 'string') throw new Refusal('no-line', moment, '/slo review timeline')
  if (moment.at <= startOf(incident))
    throw badWhen("That step wasn't during the outage, so I can't tell what moving it would change.")
  return [moment.at, readInstant(at, 'at', moment.at, clock)]
}

/** Moves one step of an outage from its real to an imagined time. Every later step takes as long as it really did. */
function withStepAt(phases: readonly Phase[], [real, imagined]: readonly [Ms, Ms]): Phase[] {
  const timed = allTimed(phases)
  const start = startOf({ phases })
  if (phases.some(isOpen)) throw badWhen("It's still running, so I can't tell when it would have ended.")
  if (real > endOf(timed.at(-1) as TimedPhase))
    throw badWhen("That came after the outage, so I can't tell what moving it would change.")
  // A time that is still to come is read as yesterday's.
  if (start - imagined > DAY_MS / 2) throw badWhen('I can only move a step to a time that has passed.')
  const from = Math.max(real, start)
  const to = Math.max(imagined, start)
  function moved(at: Ms): Ms {
    if (at <= start) return at
    return at >= from ? at + to - from : Math.min(at, to)
  }
  return timed.map((phase) => retimed(phase, moved)).filter((phase) => endOf(phase) > phase.start)
}

/**
 * Resolves an imagined end such as "15:30" to an instant, if the outage is running or recent. Unlike any other time of day,
 * that end may lie up to 12 hours ahead.
 */
function endAhead(end: string | undefined, incident: Incident, clock: Clock): string | undefined {
  const now = clock.now.epochMilliseconds
  const start = startOf(incident)
  const isRecent = isRunning(incident, now) || (incident.phases[0]?.kind === 'timed' && now - start < DAY_MS / 2)
  if (!end || !isRecent || meansRunning(end) || meansNow(end)) return end
  const readings = [0, 4, 8, 12].map((hoursAhead) => readInstant(end, 'end', now + hoursAhead * HOUR_MS, clock))
  const firstAfterStart = readings.find((at) => at > start)
  return firstAfterStart === undefined ? end : utcText(firstAfterStart)
}

/** The sum of each phase's length times its impact. */
function weightedLength(phases: readonly Phase[], now: Ms): number {
  const spells = sizeOf({ phases, isLogged: true }, now)
  return toNumber(sum(spells.map(({ from, to, share }) => mul(impactRatio(share), ratio(to - from)))))
}

/** A count of failed events grows and shrinks with the outage. */
function scaledFailures({ phases: real, failed }: Figures, phases: readonly Phase[], clock: Clock): number | null {
  const now = clock.now.epochMilliseconds
  if (failed === null || weightedLength(real, now) === 0) return failed
  return Math.round((failed * weightedLength(phases, now)) / weightedLength(real, now))
}

/** The incident's phases with the what-if's changes: some left out, other times or impacts, or one step moved. */
function imaginedPhases(asked: WhatIf, incident: Incident, story: Story, call: Call, clock: Clock): readonly Phase[] {
  const { start, length, share, phases, phase } = asked
  const neverHappens = asked.times === '0'
  if (neverHappens) return splitAt(phase ?? 'all', incident, clock).rest
  const changes = { start, length, share, phases, end: endAhead(asked.end, incident, clock) }
  const isOnlyRepeated = phase === 'all' && !Object.values(changes).some(Boolean)
  const corrected = isOnlyRepeated
    ? incident.phases
    : correctedPhases(withQuietEnded(incident, clock.now.epochMilliseconds), { ...changes, phase }, call, clock)
  const step = movedStep(asked, incident, story, clock)
  // A new end already includes the step's delay.
  const hasNewEnd = changes.end || phases || length
  return step && !hasNewEnd ? withStepAt(corrected, step) : corrected
}

const statedFailures = ({ failed }: WhatIf): number | null | undefined => (failed ? Number(failed) : undefined)

/** The incident as it's imagined. Undefined if it never happens. */
export function imaginedIncident(
  asked: WhatIf,
  real: Incident,
  story: Story,
  call: Call,
  clock: Clock,
): Incident | undefined {
  if (repeatsPhase(asked)) return real
  const phases = imaginedPhases(asked, real, story, call, clock)
  if (phases.length === 0) return undefined
  const count = asked.another ? undefined : statedFailures(asked)
  if (count === undefined && real.counted) return { ...real, phases }
  return { ...real, phases, failed: count ?? scaledFailures(real, phases, clock), counted: null }
}

/** Turns phases into lengths on one day. Without times of day they overlap no other outage, so they count in full. */
const withoutTimes = (phases: readonly Phase[], day: Ms): Phase[] =>
  phases.map((phase) => {
    const length = phase.kind === 'timed' ? phase.end - phase.start : phase.length
    return { kind: 'untimed', day, length, share: phase.share }
  })

/** Moves phases to another day, at the same times of day. */
function onDay(phases: readonly Phase[], day: Temporal.PlainDate, clock: Clock): Phase[] {
  const start = localOf(startOf({ phases }), clock.zone)
  const shift = start.add({ days: start.toPlainDate().until(day).days }).epochMilliseconds - start.epochMilliseconds
  return phases.map((phase) =>
    phase.kind === 'timed' ? retimed(phase, (at) => at + shift) : { ...phase, day: noonOf(day, clock) },
  )
}

/** The figures of one repeat of the incident, or of the phase that is named. */
function repeatOf(asked: WhatIf, incident: Incident, call: Call, clock: Clock): Figures {
  const { phase = 'all', length, share } = asked
  const { named } = splitAt(repeatsPhase(asked) ? phase : 'all', incident, clock)
  const isChanged = repeatsPhase(asked) && (length ?? share) !== undefined
  const phases = isChanged ? correctedPhases(named, { length, share, phase: 'all' }, call, clock) : named
  const outage = { ...incident, phases }
  const now = clock.now.epochMilliseconds
  if (isRunning(outage, now)) throw badWhen("It's still running, so I can't tell what it would cost again.")
  if (!haveExactSizes([outage], now)) throw sizeUnknown()
  const count = repeatsPhase(asked) ? statedFailures(asked) : undefined
  return { phases, failed: count ?? scaledFailures(incident, phases, clock), counts: 'yes' }
}

type Days = { named: Temporal.PlainDate | undefined; usual: Ms }

/** The figures of each repeat of an incident. Only the first one on a named day keeps its times, or all would count as one. */
function repeatedOutages(asked: WhatIf, incident: Incident, { named, usual }: Days, call: Call, clock: Clock) {
  const day = asked.another ? undefined : named
  return Array.from({ length: repeatCount(asked) }, (_, nth): Figures => {
    const repeat = repeatOf(asked, incident, call, clock)
    if (day && nth === 0) return { ...repeat, phases: onDay(repeat.phases, day, clock) }
    return { ...repeat, phases: withoutTimes(repeat.phases, day ? noonOf(day, clock) : usual) }
  })
}

/** The outages that a what-if adds: the incident's repeats, and one such as `another="20m at 50%"`. Any without a day is on `usualDay`. */
export function extraOutages(
  asked: WhatIf,
  incident: Incident | undefined,
  usualDay: Ms,
  call: Call,
  clock: Clock,
): Figures[] {
  const { on, another } = asked
  const day = on ? Temporal.PlainDate.from(dueDayIn(on, clock) ?? readDay(on, clock)) : undefined
  const repeats = incident ? repeatedOutages(asked, incident, { named: day, usual: usualDay }, call, clock) : []
  const further = (another ? readOutages(another, clock) : []).map((outage): Phase => {
    const phase = phaseOf(outage, clock)
    return phase.kind === 'untimed' && outage.day === undefined ? { ...phase, day: usualDay } : phase
  })
  if (further.length === 0) return repeats
  const phases = day ? onDay(further, day, clock) : further
  return [...repeats, { phases, failed: statedFailures(asked) ?? null, counts: 'yes' }]
}
