// Finds the likely answers to a review's questions, for their buttons. Most come from the review's own entries.

import { type Arguments, type Choice, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { capitalized } from '../../../lib/format/text.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import { todayOf, weekdayText } from '../../../values/day.ts'
import { dueText, lastDayIn } from '../../../values/due-day.ts'
import { GOOD } from '../../../values/outage/impact.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { rivalsFor } from '../../../values/slo-names.ts'
import { DAY_MS, dateOf } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import { lineLabel } from '../../../values/timeline/timeline.ts'
import { isShare, valuesIn } from '../../../values/values.ts'
import type { Turn } from '../../record/confirmation.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isExact, lacksEnd, sizeOf, startOf } from '../../record/size.ts'
import { FEW_SLOS, ownSlos, usualSlos } from '../../slos/choose.ts'
import { knownWords } from '../actions/parse/action.ts'
import { possibleOwners } from '../actions/parse/owner.ts'
import { entryRef } from '../entries/describe.ts'
import { utcText } from '../options.ts'
import { type ImpactFrom, steppedPhases } from '../paste/phases.ts'
import { impactsIn } from '../paste/read.ts'
import { moveTo } from './phases.ts'

/** What a question is about. Before anybody has given a day, there's no incident. */
export interface Subject<I = Incident> {
  readonly incident: I
  readonly entries: readonly Entry[]
  /** The review's. */
  readonly zone: string
  readonly turn: Turn
}

const MOST_CHOICES = 3
const MOST_SLOS = 4

const answer = (label: string, incident: Incident | undefined, values: Arguments<'slo', 'answer-review'>): Choice => ({
  label,
  call: sloCall('answer-review', { ...values, incident: incident && shownRefOf(incident) }),
})

const edit = (label: string, incident: Incident, values: Arguments<'slo', 'edit'>): Choice => ({
  label,
  call: sloCall('edit', { ...values, incident: shownRefOf(incident), asks: 'yes' }),
})

const eventsOf = (entries: readonly Entry[]): TimedLine[] =>
  entries
    .flatMap(({ kind, text, happenedAt }) => (kind !== 'detected' && happenedAt ? { at: happenedAt, text } : []))
    .toSorted((a, b) => a.at - b.at)

/** The day that the thread has named and the one that it has for now, then today and yesterday. A day on which its times are still to come is left out. */
export function dayChoices({ incident, turn: { clock, now, context } }: Subject<Incident | undefined>): Choice[] {
  const today = todayOf(clock)
  const yesterday = today.subtract({ days: 1 })
  const own = incident ? [dateOf(startOf(incident), clock.zone)] : []
  const hasBeen = (day: Temporal.PlainDate): boolean =>
    !incident ||
    moveTo(
      { day },
      incident,
      clock,
    )(Math.max(...sizeOf(incident, now).map(({ from, to, isTimed }) => (isTimed ? to : from - DAY_MS / 2)))) <= now
  const named = compact([context.thread.namedDay?.day]).map((day) => Temporal.PlainDate.from(day))
  const days = [...named, ...own, today, yesterday, today.subtract({ days: 2 })].filter(
    (day, at, all) => all.findIndex((each) => each.equals(day)) === at && (own.includes(day) || hasBeen(day)),
  )
  const labelOf = (day: Temporal.PlainDate): string =>
    capitalized(['today', 'yesterday'][day.until(today).days] ?? weekdayText(day, today))
  return days.slice(0, 2).map((day) => answer(labelOf(day), incident, { day: day.toString() }))
}

export const halfChoices = ({ incident, turn: { clock } }: Subject): Choice[] =>
  (['pm', 'am'] as const).map((half) => {
    const start = moveTo({ half }, incident, clock)(startOf(incident))
    return answer(clockText(start, clock.zone), incident, { half })
  })

export function startChoices({ incident, entries, zone }: Subject): Choice[] {
  const nth = incident.phases.findIndex((phase) => phase.kind === 'timed' && phase.lacksStart)
  const phase = incident.phases[nth]
  if (phase?.kind !== 'timed') return []
  return eventsOf(entries)
    .filter(
      ({ at }) => at > phase.start - DAY_MS / 2 && at <= phase.start && !(phase.ending === 'known' && at === phase.end),
    )
    .slice(-MOST_CHOICES)
    .map((line) => edit(lineLabel(line, zone), incident, { start: utcText(line.at), phase: `${nth + 1}` }))
}

export function endChoices({ incident, entries, zone, turn }: Subject): Choice[] {
  const nth = incident.phases.findIndex((phase) => phase.kind === 'timed' && phase.ending !== 'known')
  const open = incident.phases[nth]
  if (open?.kind !== 'timed') return []
  const phase = `${nth + 1}`
  const mayBeDown = turn.now - open.end < DAY_MS
  const choices = eventsOf(entries)
    .filter(({ at }) => at >= open.end && at > open.start)
    .toSorted((a, b) => cuesOf(b.text).end - cuesOf(a.text).end || b.at - a.at)
    .slice(0, MOST_CHOICES - Number(mayBeDown))
    .toSorted((a, b) => a.at - b.at)
    .map((line) => edit(lineLabel(line, zone), incident, { end: utcText(line.at), phase }))
  return mayBeDown ? [...choices, edit('Still down', incident, { end: 'running', phase })] : choices
}

/** The impacts in entries that tell of trouble, each from its entry's time on. */
function impactsOver(events: readonly TimedLine[]): ImpactFrom[] {
  const all = events.flatMap(({ at, text }) => {
    const [impact, other] = valuesIn(text).filter(isShare)
    const isOfTrouble = cuesOf(text).start >= START.symptom || cuesOf(text).still
    const isFailed = impact && !other && impact.value > 0 && impact.value <= 1 && !GOOD.test(text)
    return isOfTrouble && isFailed ? { at, percent: Number(exact(100 * impact.value)) } : []
  })
  return all.filter(({ percent }, nth) => percent !== all[nth - 1]?.percent)
}

/** Such as "100%, then 10%". */
function stepsChoice(incident: Incident, steps: readonly ImpactFrom[]): Choice[] {
  const isFew = steps.length > 1 && steps.length <= MOST_CHOICES + 1
  const stepped = isFew ? steppedPhases(incident.phases, steps) : undefined
  if (!stepped?.every(isExact)) return []
  const impacts = steps.map(({ percent }) => `${percent}%`)
  const written = stepped.map(({ start, end }, nth) => `${utcText(start)} to ${utcText(end)} ${impacts[nth]}`)
  return [edit(impacts.join(', then '), incident, { phases: written.join('; ') })]
}

export function impactChoices({ incident, entries }: Subject): Choice[] {
  const steps = impactsOver(eventsOf(entries))
  const inEntries = impactsIn(entries.map(({ text }) => text)).flatMap((impact) => valuesIn(impact)[0]?.value ?? [])
  const percents = [...inEntries.map((value) => 100 * value), ...steps.map(({ percent }) => percent)]
  const stated = percents.map((percent) => `${Number(percent.toPrecision(3))}%`)
  const named = [...new Set(stated)].filter((impact) => impact !== '100%').slice(0, MOST_CHOICES - 1)
  const choices = named.map((share) => answer(share, incident, { share }))
  return [...stepsChoice(incident, steps), ...choices, answer('All failed', incident, { share: '100%' })]
}

/** Among many teams' SLOs, the first few by the alphabet would only invite a wrong press. */
export function sloChoices({ incident, turn }: Subject): Choice[] {
  const { service } = incident
  const usual = turn.slos.length > FEW_SLOS ? ownSlos(turn) : usualSlos(turn.slos, turn.viewer.place)
  const offered = service === null ? usual : rivalsFor(service, turn.slos)
  return offered.slice(0, MOST_SLOS).map(({ name }) => edit(name, incident, { move: name }))
}

/** The names and the day in an action's own words, if they weren't clear enough to save. */
export function actionChoices(action: Entry, turn: Turn): Choice[] {
  const { clock } = turn
  const line = entryRef(action)
  if (action.owner === null)
    return possibleOwners(action.text, knownWords(turn)).map((owner) => ({
      label: owner,
      call: sloCall('line', { line, owner }),
    }))
  const { due } = lastDayIn(action.text, clock) ?? {}
  return due && due >= todayOf(clock).toString()
    ? [{ label: dueText(due, clock), call: sloCall('line', { line, due }) }]
    : []
}

/** The first events of the outage, since one of them may be how people learned of it. */
export function detectionChoices({ incident, entries, zone, turn }: Subject): Choice[] {
  const end = lacksEnd(incident, turn.now) ? Infinity : (incident.endsAt ?? Infinity)
  return eventsOf(entries.filter(({ kind, role }) => kind === 'timeline' && role !== 'end'))
    .filter(({ at }) => at > startOf(incident) && at < end)
    .slice(0, 2)
    .map((line) => answer(lineLabel(line, zone), incident, { detected: utcText(line.at) }))
}
