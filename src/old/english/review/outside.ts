// Reads a sentence that belongs to no review yet. It may begin one, end a logged incident, or ask about one.

import { isMember } from '../../../core/access/checks.ts'
import { allOf, partsOf as callsOf, homeCall, sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { confirmation } from '../../../core/refusal.ts'
import { chanceOf } from '../../../sentences/models/ledger.ts'
import { plannedIn } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { chatValuesIn, hasTooManyValues } from '../../../values/scan/chat.ts'
import { words } from '../../../values/scan/words.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { LOGGED } from '../../../values/timeline/find.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import type { OpenQuestion } from '../../declarations/question-back.ts'
import { answersTo, isExpired, openQuestions } from '../../declarations/question-back.ts'
import { isReview } from '../../declarations/thread.ts'
import { freshSubject } from '../../features/review/calls.ts'
import { hasOutage, isUnderReview } from '../../features/review/reading.ts'
import { loadUnloggedOutages } from '../../features/slo/pending/channel-list.ts'
import { offerWrite, writesOf } from '../offer.ts'
import { hasRunningIncident, NOT_OVER, ORDERS_LOG } from '../slo/log.ts'
import { deniesOutage } from '../tagger/denials.ts'
import type { PartKind } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, partsOf, SURE } from '../tagger/parts.ts'
import { ENDED } from '../topic/subject.ts'
import {
  dayNamed,
  existingReview,
  goesOnTelling,
  isLive,
  isSum,
  mayTellOfOutage,
  tellsMore,
  tellsOfOutage,
} from './begin.ts'
import { inOrder, type ReadAlone, readParts } from './candidates.ts'
import { OF_THE_BUDGET, requestCall } from './requests.ts'
import { tagAnew, tagMessage } from './tag.ts'
import type { Tagged } from './tagged.ts'
import { isAsked, withReport } from './tagged.ts'

/** Outside a review, only these requests are about an incident, and only if the tagger is sure. */
const ASKED_ANYWHERE: readonly PartKind[] = ['history', 'postmortem', 'customers', 'actions', 'summary']
const OF_A_SUM: readonly PartKind[] = [...ASKED_ANYWHERE, 'missing', 'between']

/** Neither an earlier sum nor an earlier review enters the new one. */
export function asNewReview(
  [first, ...rest]: readonly Candidate[],
  { review, thread, context }: Tagged,
): Candidate | undefined {
  if (!first) return undefined
  if (isUnderReview(review, thread)) return inOrder([{ call: sloCall('move-on', { guessed: 'yes' }) }, first, ...rest])
  const next = { subject: freshSubject(context), question: undefined, scenario: undefined, waiting: undefined }
  return inOrder([hasOutage(thread.subject) ? { ...first, next } : first, ...rest])
}

export async function readOpening(tagged: Tagged, readAlone: ReadAlone): Promise<Candidate | undefined> {
  const existing = await existingReview(tagged)
  if (existing) return { call: existing }
  const isFresh = !hasOutage(tagged.thread.subject) && !isUnderReview(tagged.review, tagged.thread)
  return asNewReview(await readParts(isFresh ? tagged : await tagAnew(tagged), readAlone), tagged)
}

/** "Search works again" ends an incident that was logged in another thread. */
export async function endOfLogged(
  parts: readonly MessagePart[],
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const found = parts.find(
    (part) =>
      ((part.kind === 'end' && part.chance >= LIKELY) ||
        (['end', 'outage', 'relapse', 'second'].includes(part.kind) &&
          ENDED.test(part.text) &&
          !TROUBLE.test(part.text))) &&
      !isAsked(part, message.text),
  )
  const [name] = message.names
  // An incident that is left running spends the whole budget, and ending it waits for a yes anyway.
  const end =
    found ??
    (name &&
    !message.asks &&
    ENDED.test(message.masked) &&
    !NOT_OVER.test(message.masked) &&
    !parts.some(({ kind, chance }) => (kind === 'fix' || kind === 'event') && chance >= SURE)
      ? message
      : undefined)
  if (!end || !readerContext.slos[0] || !(await hasRunningIncident(name, readerContext))) return undefined
  const when = valuesIn(end.text).find(({ kind }) => kind === 'time' || kind === 'length')?.text
  return offerWrite({ call: sloCall('end', { name, when }) }, message, readerContext)
}

/** Only the reader of sums can take planned work out of an outage, or add up several lengths. */
function needsArithmetic(parts: readonly MessagePart[], { text, values, masked, report }: Message): boolean {
  const count = (kind: string): number => values.filter((each) => each.kind === kind).length
  if (count('length') === 1 && count('range') === 0 && words(masked).includes('twice') && !tellsMore(parts, { text }))
    return true
  if (
    parts.some(
      ({ kind, chance }) =>
        chance >= LIKELY && ['open', 'cause', 'detected', 'fix', 'second', 'history'].includes(kind),
    )
  )
    return false
  const isPartlyPlanned = values.length > 1 && plannedIn(masked) !== undefined

  const hasSeveralLengths = count('length') > 1 && report.outages.length > 1
  const [{ from = 0, seconds = 0 } = {}, next] = report.outages
  const listsRanges =
    count('range') > 1 &&
    (next?.from ?? 0) > from + 1000 * seconds &&
    !parts.some(({ kind }) => kind === 'relapse' || kind === 'sharenow')
  return isPartlyPlanned || listsRanges || (hasSeveralLengths && count('range') === 0)
}

/** A doubtful opening is only asked about. If it got silence, all that people tell after it would be lost too. */
async function askToOpen(opening: Candidate | undefined, context: Context): Promise<Candidate | undefined> {
  const writes = opening ? writesOf(opening, context).filter(({ raw }) => raw.kind !== 'action') : []
  if (!writes[0]) return undefined
  const call = allOf(writes)
  const ask = confirmation('Is that an incident to review?', call, [{ label: 'No', call: homeCall('dropped') }])
  return { call, ask, askedAbout: { opensReview: true, leavesOut: true } }
}

/** Telling more answers that question, so its calls are made first. */
function afterAskedOpening(asked: OpenQuestion, read: Candidate | undefined): Candidate | undefined {
  if (!read?.isCommand) return read
  const earlier = answersTo(asked)
    .slice(0, 1)
    .flatMap(callsOf)
    .map(
      (call): Candidate => ({
        call: call.form === 'facts' ? withArguments(call, { ask: 'no' }) : call,
        isCommand: true,
      }),
    )
  const { following = [], ...first } = read
  // An offer to log would only describe what this message has told.
  const { ask, ...raw } = first.call.raw
  return inOrder([
    ...earlier,
    { ...first, call: { ...first.call, raw } },
    ...following.filter(({ call }) => call.form !== 'log'),
  ])
}

const tellsOfEnd = (parts: readonly MessagePart[], { text }: Message): boolean =>
  parts.some((part) => part.kind === 'end' && part.chance >= SURE && !isAsked(part, text))

/** Within about an hour of "Is checkout failing right now?", "it's back" says that it was, and ends that outage. */
async function endOfAsked(
  parts: readonly MessagePart[],
  message: Message,
  context: Context,
): Promise<Candidate | undefined> {
  const now = context.asker.now.epochMilliseconds
  const asked = openQuestions(context).find(
    (each) => each.mayBeFailing && !each.mayBeFailing.day && now < each.waitsUntil + HOUR_MS,
  )
  if (!asked || message.values[0] || !tellsOfEnd(parts, message) || !(await isMember(context.asker))) return undefined
  return afterAskedOpening(asked, { call: sloCall('facts', { end: 'now' }), isCommand: true })
}

/** Whether a message tells of an end while another thread's outage is running. Its review then continues that one. */
async function endsUnlogged(parts: readonly MessagePart[], message: Message, context: Context): Promise<boolean> {
  if (!tellsOfEnd(parts, message) || !context.mayReport || hasOutage(context.thread.subject)) return false
  return (await loadUnloggedOutages(context)).some(
    ({ slo, incident, doubt }) => slo && !doubt && incident?.endsAt === null,
  )
}

/** A statement begins a review, makes one of the thread's sum, or may do the first. */
async function readStatement(
  parts: readonly MessagePart[],
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const tag = (): Promise<Tagged> => tagMessage(message, readerContext)
  // "Search isn't back yet" is about the incident that is logged as running.
  const isBareNews = message.names[0] && !message.values[0] && isLive(parts, message.text)
  // Other news may be of new trouble, which an exclusion doesn't cover.
  const mustCover = !NOT_OVER.test(message.masked)
  if (isBareNews && (await hasRunningIncident(message.names[0], readerContext, { mustCover }))) return undefined
  // The words of a stranger, or of somebody who may not write here, need a real yes.
  const asked = openQuestions(context).find(
    (each) => each.opensReview && !each.isOfModel && !each.isReadOnly && !isExpired(each, context.asker.now),
  )
  // A day of its own may make it another story.
  if (
    asked &&
    goesOnTelling(parts, message) &&
    !(tellsOfOutage(parts, message) && dayNamed(message.text, readerContext.clock))
  )
    return afterAskedOpening(asked, await readOpening(await tag(), readAlone))
  if (tellsOfOutage(parts, message) || (await endsUnlogged(parts, message, context)))
    return readOpening(await tag(), readAlone)
  if (hasOutage(thread.subject))
    return tellsMore(parts, message) ? inOrder(await readParts(await tag(), readAlone)) : undefined
  // A whole outage gets its figure as a condition, which says more than a question.
  const isWhole = message.report.outages.some(({ seconds, running }) => seconds > 0 && !running)
  return !isWhole && mayTellOfOutage(parts, message)
    ? askToOpen(await readOpening(await tag(), readAlone), context)
    : undefined
}

export async function readOutsideReview(
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const parts = withReport(partsOf(message.text), message.text)

  const isForLedger =
    parts.some(({ kind, chance }) => (kind === 'log' || kind === 'ledger') && chance >= LIKELY) ||
    ORDERS_LOG.test(message.masked) ||
    (message.mood === 'order' && chanceOf(message, 'log') >= LIKELY)
  const isPastedLog = message.text.split('\n').filter((line) => LOGGED.test(line)).length > 1
  const isLatency =
    chatValuesIn(message.text).some((value) => value.kind === 'length' && value.seconds < 1) &&
    !message.values.some(({ kind }) => kind === 'time' || kind === 'range')
  if (isForLedger || isPastedLog || isLatency || hasTooManyValues(message.text)) return undefined
  // The outage was only asked about, and this is the answer.
  if (thread.waiting?.[0] && !message.asks && !message.values[0] && deniesOutage(message.masked))
    return { call: sloCall('dismiss', { until: `${context.asker.now.epochMilliseconds}` }), isCommand: true }
  const ended = (await endOfLogged(parts, message, readerContext)) ?? (await endOfAsked(parts, message, context))
  if (ended) return ended
  if (context.asker.conversation && !needsArithmetic(parts, message) && !isSum(parts, message, thread)) {
    const read = await readStatement(parts, message, readerContext, readAlone)
    if (read) return read
  }
  return loneRequest(parts, message, readerContext)
}

/** A message that only asks about an incident: the thread's own, one that it points at, or those of the past. */
async function loneRequest(
  [part, other]: readonly MessagePart[],
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { thread } = readerContext
  if (!hasOutage(thread.subject) && !message.asks && message.mood !== 'order' && message.speech.talk >= SURE)
    return undefined
  const isPointed = readerContext.slos[0] && pointerIn(message.masked).incident !== undefined
  const kinds = hasOutage(thread.subject) ? OF_A_SUM : ASKED_ANYWHERE
  if (
    !part ||
    other ||
    part.chance < (isReview(thread) ? LIKELY : SURE) ||
    !(isReview(thread) || isPointed || kinds.includes(part.kind))
  )
    return undefined
  const call = requestCall(part, await tagMessage(message, readerContext))
  // A sum has follow-ups of its own.
  const isFollowUp =
    ['left', 'deploy', 'recovery'].includes(call?.raw.what ?? '') ||
    call?.form === 'remark' ||
    call?.raw.another ||
    (!isPointed && message.names[0] && OF_THE_BUDGET.includes(part.kind))
  return call && !isFollowUp ? { call } : undefined
}
