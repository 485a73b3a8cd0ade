// Without a model, this folder leads a review by asking for what the record lacks. This file has the questions, in their order,
// and the likely answers for their buttons. They follow from the record, so a thread only remembers what was skipped or assumed:
//
//   missingOf(review, interview, turn).map(({ words }) => words) // ["When was it over?", "What caused it?", …]

import { type Arguments, type Choice, sloCall } from '../../../core/call.ts'
import { compact, type Maybe } from '../../../core/reply.ts'
import type { Assumed, Interview } from '../../../core/thread.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Entry, EntryKind, Incident } from '../../../store/record.ts'
import { todayOf, weekdayText } from '../../../values/day.ts'
import { dueText, lastDayIn } from '../../../values/due-day.ts'
import { GOOD } from '../../../values/outage/impact.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { rivalsFor } from '../../../values/slo-names.ts'
import { DAY_MS, dateOf, dayText } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import { lineLabel } from '../../../values/timeline/timeline.ts'
import { isShare, valuesIn } from '../../../values/values.ts'
import type { Turn } from '../../record/confirmation.ts'
import type { SeenReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isExact, lacksEnd, lacksImpact, sizeOf, startOf } from '../../record/size.ts'
import { FEW_SLOS, ownSlos, usualSlos } from '../../slos/choose.ts'
import { knownWords } from '../actions/parse/action.ts'
import { possibleOwners } from '../actions/parse/owner.ts'
import { whichRivalText } from '../buttons.ts'
import { detectionOf } from '../detection.ts'
import { entryRef } from '../entries/describe.ts'
import { utcText } from '../options.ts'
import { type ImpactFrom, steppedPhases } from '../paste/phases.ts'
import { impactsIn } from '../paste/read.ts'
import { assumable, hasEnd, hasStart, moveTo } from './phases.ts'

/** What a question is about. Before anybody has given a day, there's no incident. */
interface Subject<I = Incident> {
  readonly incident: I
  readonly entries: readonly Entry[]
  /** The review's. */
  readonly zone: string
  readonly turn: Turn
}

const MOST_CHOICES = 3
const MOST_SLOS = 4

const answer = (
  label: string,
  incident: Incident | undefined,
  values: Arguments<'slo', 'answer-review'>,
): Choice => ({
  label,
  call: sloCall('answer-review', { ...values, incident: incident && shownRefOf(incident) }),
})

const edit = (label: string, incident: Incident, values: Arguments<'slo', 'edit'>): Choice => ({
  label,
  call: sloCall('edit', { ...values, incident: shownRefOf(incident), asks: 'yes' }),
})

const timedEvents = (entries: readonly Entry[]): TimedLine[] =>
  entries
    .flatMap(({ kind, text, happenedAt }) => (kind !== 'detected' && happenedAt ? { at: happenedAt, text } : []))
    .toSorted((a, b) => a.at - b.at)

/** Whether the outage would lie in the past if it was on this day. */
function wouldBeOver(incident: Incident, day: Temporal.PlainDate, { clock, now }: Turn): boolean {
  // An outage without times is stored at noon, and may have been at any time since midnight.
  const ends = sizeOf(incident, now).map(({ from, to, isTimed }) => (isTimed ? to : from - DAY_MS / 2))
  return moveTo({ day }, incident, clock)(Math.max(...ends)) <= now
}

/** Offers two days: the one that the thread has named, the one that the outage has for now, or else the latest ones. */
function dayChoices({ incident, turn }: Subject<Incident | undefined>): Choice[] {
  const { clock, context } = turn
  const today = todayOf(clock)
  const named = context.thread.namedDay?.day
  const current = incident && dateOf(startOf(incident), clock.zone)
  const recent = [today, today.subtract({ days: 1 }), today.subtract({ days: 2 })]
  const days = compact([named && Temporal.PlainDate.from(named), current, ...recent])
    .filter((day, at, all) => all.findIndex((each) => each.equals(day)) === at)
    .filter((day) => !incident || day === current || wouldBeOver(incident, day, turn))
  const labelOf = (day: Temporal.PlainDate): string =>
    capitalized(['today', 'yesterday'][day.until(today).days] ?? weekdayText(day, today))
  return days.slice(0, 2).map((day) => answer(labelOf(day), incident, { day: day.toString() }))
}

/** Offers the outage's start in both halves of the day, such as "14:02" and "02:02". */
const halfChoices = ({ incident, turn: { clock } }: Subject): Choice[] =>
  (['pm', 'am'] as const).map((half) => {
    const start = moveTo({ half }, incident, clock)(startOf(incident))
    return answer(clockText(start, clock.zone), incident, { half })
  })

/** Offers the last events before the outage was first reported, since one of them may be its start. */
function startChoices({ incident, entries, zone }: Subject): Choice[] {
  const nth = incident.phases.findIndex((phase) => phase.kind === 'timed' && phase.lacksStart)
  const phase = incident.phases[nth]
  if (phase?.kind !== 'timed') return []
  return timedEvents(entries)
    .filter(({ at }) => at > phase.start - DAY_MS / 2 && at <= phase.start)
    .filter(({ at }) => phase.ending !== 'known' || at !== phase.end)
    .slice(-MOST_CHOICES)
    .map((event) => edit(lineLabel(event, zone), incident, { start: utcText(event.at), phase: `${nth + 1}` }))
}

/** Offers the events after the last sign of trouble that sound most like an end, and "Still down" if that sign is recent. */
function endChoices({ incident, entries, zone, turn }: Subject): Choice[] {
  const nth = incident.phases.findIndex((phase) => phase.kind === 'timed' && phase.ending !== 'known')
  const open = incident.phases[nth]
  if (open?.kind !== 'timed') return []
  const phase = `${nth + 1}`
  const mayBeDown = turn.now - open.end < DAY_MS
  const room = mayBeDown ? MOST_CHOICES - 1 : MOST_CHOICES
  const choices = timedEvents(entries)
    .filter(({ at }) => at >= open.end && at > open.start)
    .toSorted((a, b) => cuesOf(b.text).end - cuesOf(a.text).end || b.at - a.at)
    .slice(0, room)
    .toSorted((a, b) => a.at - b.at)
    .map((event) => edit(lineLabel(event, zone), incident, { end: utcText(event.at), phase }))
  return mayBeDown ? [...choices, edit('Still down', incident, { end: 'running', phase })] : choices
}

/** How the impact changed, by events such as "14:02 all requests fail" and "14:20 still 10% errors". A repeated percentage is left out. */
function impactsOverTime(events: readonly TimedLine[]): ImpactFrom[] {
  const all = events.flatMap(({ at, text }) => {
    const [impact, secondImpact] = valuesIn(text).filter(isShare)
    if (!impact || secondImpact) return []
    const cues = cuesOf(text)
    const isOfTrouble = cues.start >= START.symptom || cues.still
    const isPartThatFailed = impact.value > 0 && impact.value <= 1 && !GOOD.test(text)
    return isOfTrouble && isPartThatFailed ? { at, percent: Number(exact(100 * impact.value)) } : []
  })
  return all.filter(({ percent }, nth) => percent !== all[nth - 1]?.percent)
}

/**
 * A button such as "100%, then 10%", which splits the outage into a phase for each impact. Empty unless there are a few, with
 * exact times.
 */
function stepsChoice(incident: Incident, steps: readonly ImpactFrom[]): Choice[] {
  const isFew = steps.length > 1 && steps.length <= MOST_CHOICES + 1
  const stepped = isFew ? steppedPhases(incident.phases, steps) : undefined
  if (!stepped?.every(isExact)) return []
  const impacts = steps.map(({ percent }) => `${percent}%`)
  const written = stepped.map(({ start, end }, nth) => `${utcText(start)} to ${utcText(end)} ${impacts[nth]}`)
  return [edit(impacts.join(', then '), incident, { phases: written.join('; ') })]
}

/** Offers the percentages that the review's entries name, and "All failed". */
function impactChoices({ incident, entries }: Subject): Choice[] {
  const steps = impactsOverTime(timedEvents(entries))
  const inEntries = impactsIn(entries.map(({ text }) => text)).flatMap((impact) => valuesIn(impact)[0]?.value ?? [])
  const percents = [...inEntries.map((value) => 100 * value), ...steps.map(({ percent }) => percent)]
  const stated = percents.map((percent) => `${Number(percent.toPrecision(3))}%`)
  const named = [...new Set(stated)].filter((impact) => impact !== '100%').slice(0, MOST_CHOICES - 1)
  const choices = named.map((share) => answer(share, incident, { share }))
  return [...stepsChoice(incident, steps), ...choices, answer('All failed', incident, { share: '100%' })]
}

/**
 * Offers the SLOs that the outage may have hit. Among many teams' SLOs it only offers the channel's, since the first few by the
 * alphabet would invite a wrong press.
 */
function sloChoices({ incident, turn }: Subject): Choice[] {
  const { service } = incident
  const usual = turn.slos.length > FEW_SLOS ? ownSlos(turn) : usualSlos(turn.slos, turn.viewer.place)
  const offered = service === null ? usual : rivalsFor(service, turn.slos)
  return offered.slice(0, MOST_SLOS).map(({ name }) => edit(name, incident, { move: name }))
}

/** The names and the day in an action's own words, if they weren't clear enough to save. */
function actionChoices(action: Entry, turn: Turn): Choice[] {
  const { clock } = turn
  const line = entryRef(action)
  if (action.owner === null) {
    const names = possibleOwners(action.text, knownWords(turn))
    return names.map((owner) => ({ label: owner, call: sloCall('line', { line, owner }) }))
  }
  const due = lastDayIn(action.text, clock)?.due
  if (!due || due < todayOf(clock).toString()) return []
  return [{ label: dueText(due, clock), call: sloCall('line', { line, due }) }]
}

/** The first events of the outage, since one of them may be how people learned of it. */
function detectionChoices({ incident, entries, zone, turn }: Subject): Choice[] {
  const end = lacksEnd(incident, turn.now) ? Infinity : (incident.endsAt ?? Infinity)
  return timedEvents(entries.filter(({ kind, role }) => kind === 'timeline' && role !== 'end'))
    .filter(({ at }) => at > startOf(incident) && at < end)
    .slice(0, 2)
    .map((event) => answer(lineLabel(event, zone), incident, { detected: utcText(event.at) }))
}

const FIGURES = ['day', 'times', 'start', 'end', 'half', 'slo', 'share'] as const
export type Topic = (typeof FIGURES)[number] | 'cause' | 'fix' | 'detected' | 'actions' | 'owner' | 'due'

export interface Question {
  readonly topic: Topic
  /** What the thread remembers it by. */
  readonly key: string
  readonly words: string
  /** Finding them may read every entry, so that's only done for the question that's asked. */
  choices(): readonly Choice[]
  /** What it's about. */
  readonly incident?: Incident | undefined
  readonly action?: Entry
}

interface Asking extends Subject {
  /** All of the review's. */
  readonly incidents: readonly Incident[]
  isAssumed(what: keyof Assumed): boolean
}

interface Row {
  readonly topic: Topic
  /** The question, if the record lacks its answer. */
  ask(asking: Asking): Maybe<string>
  choices?(subject: Subject): Choice[]
}

const lacks = ({ entries }: Subject, kind: EntryKind): boolean => !entries.some((entry) => entry.kind === kind)

const lacksTimes = ({ incident, turn }: Subject): boolean => !hasStart(incident) && !hasEnd(incident, turn.now)

const lacksStart = (incident: Incident): boolean =>
  incident.phases.some((phase) => phase.kind === 'untimed' || phase.lacksStart)

/** Whether to ask for the SLO: the incident's service may be one of the saved SLOs, or it names nothing while the channel has some. */
function lacksSlo({ incident: { slo, service, objective }, turn }: Subject): boolean {
  if (slo === null && rivalsFor(service, turn.slos).length > 0) return true
  return (slo ?? service ?? objective) === null && usualSlos(turn.slos, turn.viewer.place).length > 0
}

function sloQuestion({ incident: { service }, turn: { slos, viewer } }: Subject): string {
  if (service !== null) return whichRivalText(service, slos)
  return usualSlos(slos, viewer.place).length > 1 ? 'Which service was it?' : 'Does it count against an SLO here?'
}

const lacksDetection = ({ incident, incidents, entries }: Asking): boolean =>
  hasStart(incident) && !detectionOf({ incidents, all: incidents, entries })

function impactQuestion({ incident, isAssumed }: Asking): Maybe<string> {
  if (lacksImpact(incident)) return 'What share of requests failed?'
  return isAssumed('share') && 'Did all requests fail, or what share of them?'
}

const ROWS: readonly Row[] = [
  {
    topic: 'day',
    ask: ({ incident, turn, isAssumed }) =>
      isAssumed('day') &&
      `Which day was that? I'm counting it for ${dayText(startOf(incident), turn.clock)} until I know.`,
    choices: dayChoices,
  },
  { topic: 'slo', ask: (asking) => lacksSlo(asking) && sloQuestion(asking), choices: sloChoices },
  { topic: 'times', ask: (asking) => lacksTimes(asking) && 'From when to when was it?', choices: startChoices },
  {
    topic: 'start',
    ask: (asking) => lacksStart(asking.incident) && !lacksTimes(asking) && 'When did it start?',
    choices: startChoices,
  },
  {
    topic: 'end',
    ask: (asking) => !hasEnd(asking.incident, asking.turn.now) && !lacksTimes(asking) && 'When was it over?',
    choices: endChoices,
  },
  { topic: 'half', ask: ({ isAssumed }) => isAssumed('half') && 'Did it start am or pm?', choices: halfChoices },
  { topic: 'share', ask: impactQuestion, choices: impactChoices },
  { topic: 'cause', ask: (asking) => lacks(asking, 'cause') && 'What caused it?' },
  { topic: 'fix', ask: (asking) => lacks(asking, 'fix') && 'What fixed it?' },
  {
    topic: 'detected',
    ask: (asking) => lacksDetection(asking) && 'When did somebody first notice it?',
    choices: detectionChoices,
  },
  {
    topic: 'actions',
    ask: (asking) =>
      lacks(asking, 'action') && 'What are the follow-up actions? Tell me who takes each, and by when.',
  },
]

export const isOnFigures = ({ topic }: Pick<Question, 'topic'>): boolean => FIGURES.some((each) => each === topic)

/** The question for an action's owner or its due day. One that lacks both gets one question for both. */
function questionsOn(action: Entry, turn: Turn): Question[] {
  const task = quoted(action.text)
  const question = (topic: Topic, words: string): Question => ({
    topic,
    key: `${topic} ${action.id}`,
    words,
    choices: () => actionChoices(action, turn),
    action,
  })
  if (action.owner === null) return [question('owner', `Who takes ${task}${action.due ? '' : ', and by when'}?`)]
  return action.due === null ? [question('due', `By when should ${task} be done?`)] : []
}

/** Planned work and excluded outages have no review to lead. */
export const countedIncidents = (seen: Pick<SeenReview, 'incidents'> | undefined): Incident[] =>
  seen?.incidents.filter(({ counts }) => counts === 'yes') ?? []

/** All that the review lacks, in order, whether or not it was skipped. Without an outage, that's only its day. */
export function missingOf(seen: SeenReview | undefined, { assumed }: Interview, turn: Turn): Question[] {
  const incidents = countedIncidents(seen)
  if (!seen || incidents.length === 0) {
    const choices = () => dayChoices({ incident: undefined, entries: [], zone: turn.clock.zone, turn })
    return [{ topic: 'day', key: 'day', words: 'Which day was the outage?', choices }]
  }
  const { entries, review } = seen
  function questionFor({ topic, ask, choices }: Row, incident: Incident): Question[] {
    const values = assumable(incident, turn.clock)
    const isAssumed = (what: keyof Assumed): boolean => assumed?.[what] === values[what]
    const asking = { incident, incidents, entries, zone: review.zone, turn, isAssumed }
    const words = ask(asking)
    return words ? [{ topic, key: topic, words, choices: () => choices?.(asking) ?? [], incident }] : []
  }
  // Each question is asked once, for the last incident that lacks its answer.
  const ofOutage = ROWS.flatMap((row) => incidents.flatMap((incident) => questionFor(row, incident)).slice(-1))
  const openActions = entries.filter(({ kind, isDone }) => kind === 'action' && !isDone)
  return [...ofOutage, ...openActions.flatMap((action) => questionsOn(action, turn))]
}

export const unskipped = (missing: readonly Question[], { skipped = [] }: Interview): Question[] =>
  missing.filter(({ key }) => !skipped.includes(key))
