// Asks "Is checkout failing right now?" in place of opening a running outage that the tagger has only guessed.

import { allOf, type Call, partsOf, sloCall, withArguments } from '../../core/call.ts'
import { type Message, NAME } from '../../core/read/message.ts'
import { confirmation } from '../../core/refusal.ts'
import { compact } from '../../core/reply.ts'
import { listText } from '../../format/text.ts'
import { isWrite } from '../../sentences/is-write.ts'
import type { SloRow } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { ASKS_DEPLOY } from '../../values/review/words.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { findName } from '../../values/slo-names.ts'
import type { Candidate } from '../declarations/command.ts'
import type { Context, ReaderContext } from '../declarations/context.ts'
import { affectedService, hasOutage, RUNNING } from '../features/review/reading.ts'
import { loadUnloggedOutages } from '../features/slo/pending/channel-list.ts'
import { isOnSlo } from '../features/slo/pending/impact.ts'
import { onAskedDayText, questionKey } from '../features/slo/pending/questions.ts'
import { dateIn } from './review/days.ts'
import { reviewGoingOn } from './review/read.ts'
import { failureStatedIn, OURS } from './review/states-failure.ts'
import { hasRunningIncident } from './slo/log.ts'
import { verdictAsked } from './slo/several-slos.ts'

const MOST_NAMED = 3

/** After the words for failing, these only say that it's now, and for everybody. */
const FILLERS = wordSet(
  'again right now atm hard completely for to in everyone everybody all users customers prod production',
)

/** Whether one whole clause is a service and words for failing, as in "checkout is down again". */
function statesOutage({ masked, name }: Message): boolean {
  const clauses = clausesIn(masked).flatMap(({ from, to }) => masked.slice(from, to).split(ASKS_DEPLOY, 1))
  return clauses
    .flatMap((clause) => clause.replaceAll(' and ', ': ').split(': '))
    .map(failureStatedIn)
    .some((stated) => {
      if (!stated?.rest.every((word) => FILLERS.has(word))) return false
      return stated.subject === NAME || OURS.has(stated.subject) || stated.subject === name?.toLowerCase()
    })
}

export const hasFigures = ({ text }: Message): boolean =>
  chatValuesIn(text).some(({ kind }) => kind === 'time' || kind === 'length' || kind === 'share')

const opensRunning = ({ form, raw }: Call): boolean =>
  form === 'facts' && raw.end === RUNNING && raw.assumed?.includes('start') === true

/** More talk of an outage that holds deploys already opens no new one. */
export async function isKnownToFail(slo: SloRow, readerContext: ReaderContext): Promise<boolean> {
  const listed = await loadUnloggedOutages(readerContext.context)
  const isCounted = listed.some((each) => isOnSlo(each, slo) && each.incident?.endsAt === null && !each.isDismissed)
  return isCounted || hasRunningIncident(slo.name, readerContext, { mustCover: true })
}

/** The SLOs on which these calls would open an outage that nobody has told of yet. */
export async function slosGuessed(
  calls: readonly Call[],
  readerContext: ReaderContext,
  opens = opensRunning,
): Promise<SloRow[]> {
  const { slos } = readerContext
  const review = calls.some(({ form }) => form === 'move-on') ? undefined : await reviewGoingOn(readerContext)
  // Whoever has begun a review has said that there's an outage.
  const isOfReview = ({ raw: { name } }: Call): boolean =>
    review !== undefined && (!name || [name, ''].includes(affectedService(review).name))
  const opening = calls.filter((call) => opens(call) && !isOfReview(call))
  const meant = [...new Set(opening.flatMap(({ raw: { name } }) => (name ? (findName(name, slos) ?? []) : slos)))]
  const known = await Promise.all(meant.map((slo) => isKnownToFail(slo, readerContext)))
  const isNamed = opening.every(({ raw }) => raw.name)
  return isNamed || !known.includes(true) ? meant.filter((_, at) => !known[at]) : []
}

/** A verdict that waits for the answer has to work after a no too, which leaves the thread without a review. */
export function withoutReview(request: Candidate, name: string | undefined): Candidate {
  const form = verdictAsked(request.call)
  return form ? { call: sloCall(form, { name: request.call.raw.name ?? name }) } : request
}

/**
 * @param call what a yes does
 * @param when a `day` option, such as "2026-11-20 in the morning". It asks about an outage of that day, and not about right now.
 */
export function failingQuestion(
  slos: readonly SloRow[],
  call: Call,
  { context, clock }: ReaderContext,
  when?: string,
): Candidate {
  const day = when && (dateIn(when) ?? `${todayOf(clock)}`)
  const mayBeFailing = { slo: slos[1] ? undefined : slos[0]?.name, ...(day && { day }) }
  const review = questionKey(mayBeFailing, context.asker)
  const no = { label: 'No', call: sloCall('count-listed', { review, counts: 'no' }) }
  const names = slos.map(({ name }) => name || 'the service')
  const what = slos.length > MOST_NAMED ? 'something' : listText(names, 'or')
  const question = day ? `Did ${what} have an outage ${onAskedDayText(day, clock)}?` : `Is ${what} failing right now?`
  return {
    call,
    ask: confirmation(question, call, [no]),
    askedAbout: { opensReview: true, leavesOut: true, mayBeFailing },
  }
}

const stepsOf = (read: Candidate): Candidate[] => [read, ...(read.following ?? [])]

const isMade = ({ call, ask, askedAbout }: Candidate, context: Context): boolean =>
  ask ? askedAbout?.opensReview === true : isWrite(call, context)

/** What a reading would store at once, or after a yes that only begins its review. */
export const writesOf = (read: Candidate, context: Context): Call[] =>
  stepsOf(read)
    .filter((each) => isMade(each, context))
    .flatMap(({ call }) => partsOf(call))

/** Puts a reading's writes behind the question whether these SLOs have an outage. Its other calls go on. */
export function behindQuestion(
  read: Candidate,
  slos: readonly SloRow[],
  readerContext: ReaderContext,
  day?: string,
): Candidate {
  const { context, thread } = readerContext
  // The thread's earlier sum mustn't enter the new review, and only a yes may put it aside.
  const movesOn = read.next?.subject && hasOutage(thread.subject) && sloCall('move-on', { guessed: 'yes' })
  // A yes confirms the day too. Without one the review would tell of no outage, and deploys would go on.
  const writes = writesOf(read, context).map((each) =>
    withArguments(each, { ask: '', ...(day && each.form === 'facts' && !each.raw.day && { day }) }),
  )
  const call = allOf(compact([movesOn, ...writes]))
  const question = failingQuestion(slos, call, readerContext, day)
  const slo = question.askedAbout?.mayBeFailing?.slo
  const following = stepsOf(read)
    .filter((each) => !each.ask && !isMade(each, context))
    .map((each) => withoutReview(each, slo))
  return { ...question, ...(following[0] && { following }) }
}

/** Undefined unless the reading opens a running outage on an SLO, without a time, a length, a share or plain words for it. */
export async function askIfGuessedOutage(
  read: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const writes = writesOf(read, readerContext.context)
  // "It's back" after this question tells of a past outage.
  const isOver = writes.some(({ raw }) => raw.end !== undefined && raw.end !== RUNNING)
  if (!writes.some(opensRunning) || isOver || hasFigures(message) || statesOutage(message)) return undefined
  const guessed = await slosGuessed(writes, readerContext)
  return guessed[0] && behindQuestion(read, guessed, readerContext)
}
