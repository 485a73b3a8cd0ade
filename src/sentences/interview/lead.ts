// Leads a review without a language model. After each input it decides whether an interview begins, goes on or is over.
//
// The confirmation of "checkout was down 14:02-14:49" gets the review's next question under it, such as the one for its cause.

import { asAnyReader } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { messageOf } from '../../core/input.ts'
import { unlessBug } from '../../core/refusals.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import type { Assumed, Interview, PartOfDay, Thread } from '../../core/thread.ts'
import { leadsReviews, MOST_IGNORED } from '../../features/incidents/interview/ask.ts'
import { assumable } from '../../features/incidents/interview/phases.ts'
import { countedIncidents, type Question, type Topic } from '../../features/incidents/interview/questions.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { findIncidents, loadReview, openReader, type SeenReview, threadReview } from '../../features/record/reader.ts'
import { EVERYTHING, startOf } from '../../features/record/size.ts'
import type { Figures, Incident } from '../../store/record.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { isShare, namesDay, valuesIn } from '../../values/values.ts'
import { splitMessage } from '../trouble/split.ts'
import { assumedIn, isRecent, namedDayIn, partOfDayIn } from './assumed.ts'
import { withNextQuestion } from './next.ts'

/** What a message in an interview is read against: the open question, and what the review lacks. */
export interface Setting {
  readonly turn: Turn
  /** Undefined if no question is open. A statement then only counts for what its own words say. */
  readonly asked: Topic | undefined
  /** The question before it, whose answer a bare correction is about. */
  readonly answered: string | undefined
  readonly outage: Figures | undefined
  /** The part of the day that the thread has named. */
  readonly part: PartOfDay | undefined
  /** Whether the review lacks any of these, or only assumes it. */
  lacks(...topics: Topic[]): boolean
}

export interface Answer extends Pick<Candidate, 'call' | 'ask'> {
  /** What is left to answer. */
  readonly rest: string
  /** It gives a value, so a plain form mustn't take it for another outage's. */
  readonly hasValue: boolean
}

export interface Open extends Setting {
  readonly seen: SeenReview | undefined
  readonly missing: readonly Question[]
  readonly question: Question | undefined
  readonly incident: Incident | undefined
}

/** The thread's interview, unless it has expired. People have moved on if they've written nothing for a day. */
export const ongoingInterview = ({ thread: { interview }, asker }: Context): Interview | undefined =>
  asker.now.epochMilliseconds > (interview?.until ?? Infinity) ? undefined : interview

/** Whether the input is a call or a typed command. A program may send those, so they begin no interview. */
const isCommand = ({ input }: AnswerTurn): boolean => 'call' in input || messageOf(input)?.trimStart()[0] === '/'

const withChanges = (answered: Answered, changes: Thread): Answered => ({
  ...answered,
  changes: { ...answered.changes, ...changes },
})

/**
 * The values of a new outage that nobody has stated, such as its day, for the interview to ask about.
 * An order to log one means that everybody was hit, as the command does.
 */
function assumedOf(incident: Incident, turn: AnswerTurn, { clock }: Turn): Assumed {
  const { thread } = turn.context
  const message = messageOf(turn.input)
  const values = assumable(incident, clock)
  // A typed yes to the question about some trouble is like its button.
  const isYes = message !== undefined && thread.askedTrouble !== undefined && valuesIn(message).every(isShare)
  if (message !== undefined && !isYes) {
    const assumed = assumedIn(message, incident, thread, clock)
    const unsaid = assumed.filter((field) => field !== 'share' || !splitMessage(message).asksToLog)
    return Object.fromEntries(unsaid.map((field) => [field, values[field]]))
  }
  // A command's values count as stated. Only a button or a yes leaves the day and the impact open.
  if (!isYes && !('press' in turn.input)) return {}
  const lacksDay = thread.namedDay?.day !== values.day && !isRecent(incident, clock)
  const lacksImpact = valuesIn(message ?? '').length === 0
  return { ...(lacksImpact && { share: EVERYTHING }), ...(lacksDay && { day: values.day }) }
}

/** Whether the input has only logged an older outage in passing, which then doesn't take over the thread of a review. */
async function isInPassing({ outcome, changes }: Answered, { context }: AnswerTurn): Promise<boolean> {
  const { thread, asker } = context
  const otherId = changes?.review
  if (!outcome.writes || !thread.review || !otherId || otherId === thread.review || asker.direct) return false
  const reader = await openReader(context)
  const [current, logged] = await Promise.all([loadReview(reader, thread.review), loadReview(reader, otherId)])
  const [first] = current?.incidents ?? []
  // A review with no interview and no entries has nothing under way, so the other outage may take over.
  if (!current || !first || (!thread.interview && current.entries.length === 0)) return false
  const isOlder = (incident: Incident): boolean =>
    incident.toldAt === reader.now && startOf(incident) < startOf(first) - DAY_MS / 2
  return logged?.incidents.some(isOlder) === true
}

/** Until a thread has an outage, it remembers the day that people have named. */
async function withNamedDay(answered: Answered, turn: AnswerTurn): Promise<Answered> {
  const { thread, asker } = turn.context
  const message = isCommand(turn) || thread.review || asker.direct ? '' : (messageOf(turn.input) ?? '')
  if (!valuesIn(message).some(namesDay) && !partOfDayIn(message)) return answered
  const named = namedDayIn(message, await clockOf(turn.context))
  return named ? withChanges(answered, { namedDay: { day: thread.namedDay?.day, ...named } }) : answered
}

/** The interview that goes on after this answer. Undefined if there's none, or if the thread has left its review. */
function interviewAfter({ changes = {} }: Answered, { context }: AnswerTurn): Interview | undefined {
  const { review } = context.thread
  const hasOtherReview = review && changes.review !== undefined && changes.review !== review
  const hasDroppedReview = changes.review === ''
  return changes.interview ?? (hasOtherReview || hasDroppedReview ? undefined : ongoingInterview(context))
}

/** Whether the interview has stopped asking, and this input has reported no new outage. A long review's entries needn't be loaded then. */
async function staysSilent({ asked, ignored = 0 }: Interview, reader: Turn): Promise<boolean> {
  const { review } = reader.context.thread
  if (!review || asked !== undefined || ignored < MOST_IGNORED) return false
  const incidents = countedIncidents({ incidents: await findIncidents(reader, { review }) })
  return incidents.length > 0 && incidents.every(({ toldAt }) => toldAt !== reader.now)
}

/** Begins an interview if the input has reported an outage, goes on with the one that is there, or ends it. */
async function lead(answered: Answered, turn: AnswerTurn): Promise<Answered> {
  const { thread } = turn.context
  const { changes = {}, outcome } = answered
  const ended = thread.interview ? withChanges(answered, { interview: undefined }) : answered
  const ongoing = interviewAfter(answered, turn)
  const mayBegin = outcome.writes && changes.review && !changes.interview && !isCommand(turn) && !outcome.isUndo
  if (!ongoing && !mayBegin) return ended

  // The question goes to whoever gets the answer.
  const asker = outcome.to === 'place' ? await asAnyReader(turn.context) : turn.context.asker
  const reader = await openReader({ ...turn.context, asker, thread: { ...thread, ...changes } })
  const message = messageOf(turn.input)
  if (ongoing && message !== undefined && (await staysSilent(ongoing, reader)))
    return withChanges(answered, { interview: { ...ongoing, until: reader.now + DAY_MS } })

  const seen = await threadReview(reader)
  const incidents = countedIncidents(seen)
  const newIncident = mayBegin ? incidents.findLast(({ toldAt }) => toldAt === reader.now) : undefined
  // A review with no counted incident and no entry, as after an undo, leaves nothing to ask about.
  const isTakenBack = incidents.length === 0 && !changes.interview && seen && !seen.entries.length
  if (isTakenBack || !(ongoing ?? newIncident)) return ended
  const interview = {
    ...ongoing,
    until: reader.now + DAY_MS,
    ...(newIncident && { assumed: assumedOf(newIncident, turn, reader) }),
  }
  const asksToLog = message !== undefined && splitMessage(message).asksToLog
  return withNextQuestion({ answered, interview, seen, turn: reader, isMessage: message !== undefined, asksToLog })
}

/** Adds the review's next question to an answer, where one is due. If that fails, the answer goes out without it. */
export async function leadReview(answered: Answered, turn: AnswerTurn): Promise<Answered> {
  if (turn.lookups.failure || 'edited' in turn.input) return answered
  if (await isInPassing(answered, turn).catch(unlessBug))
    return withChanges(answered, { review: turn.context.thread.review })
  if (!leadsReviews(turn.context)) return answered
  const led = withNamedDay(answered, turn).then((named) => lead(named, turn))
  return (await led.catch(unlessBug)) ?? answered
}
