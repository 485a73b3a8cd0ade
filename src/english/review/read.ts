// Reads a sentence of a review: the tagger splits it into parts, its values get their roles, and each part becomes a call.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../declarations/call.ts'
import { sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { confirmation, Refusal, unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import { isReview } from '../../declarations/thread.ts'
import { freshSubject } from '../../features/review/editing/move-on.ts'
import { isUnderReview, otherService } from '../../features/review/facts/plan.ts'
import { placeFacts } from '../../features/review/record/facts.ts'
import { threadReview } from '../../features/review/record/load.ts'
import type { Review } from '../../features/review/record/review.ts'
import {
  affectedService,
  hasOutage,
  linesOfKind,
  loggedIncidents,
  unloggedIncidents,
} from '../../features/review/record/review.ts'
import { serviceNamed } from '../../features/review/record/services.ts'
import { foreignWords, isCommonWord } from '../../values/outage/vocabulary.ts'
import { pointerIn } from '../../values/pointer.ts'
import { words } from '../../values/scan/words.ts'
import { findName } from '../../values/slo-names.ts'
import { findTimeline } from '../../values/timeline/find.ts'
import { valuesIn } from '../../values/values.ts'
import { askBeforeAll, offerWrite } from '../offer.ts'
import { hasRunningIncident, ORDERS_LOG } from '../slo/log.ts'
import { ANOTHER } from '../slo/subject.ts'
import { tokensOf } from '../tagger/features.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, MOST_TOKENS, partsOf, SURE } from '../tagger/parts.ts'
import { assignOwnersAndDueDates } from './actions.ts'
import { existingReview, hasBeenQuiet, isAnotherIncident, isSum, OPENS, tellsMore, tellsOfOutage } from './begin.ts'
import { requestCall } from './requests.ts'
import { correction, isAfterWhatIf } from './revise.ts'
import { factCalls, lineCalls } from './statements.ts'
import type { Tagged } from './tagged.ts'
import { isAsked } from './tagged.ts'

/** Outside a review, only these requests are about an incident, and only if the tagger is sure. */
const ASKED_ANYWHERE: readonly PartKind[] = ['history', 'postmortem', 'customers', 'actions', 'summary']
const OF_A_SUM: readonly PartKind[] = [...ASKED_ANYWHERE, 'missing', 'between']
const OF_THE_BUDGET: readonly PartKind[] = ['cost', 'availability', 'deploy', 'whatif']
/** A wrong guess at a question costs less than one at a fact, since it changes nothing. */
const ASKED = 0.4

export async function tagMessage(message: Message, readerContext: ReaderContext): Promise<Tagged> {
  const review = await threadReview(readerContext.context)
  const found = partsOf(message.text)
  const lacksCause =
    !linesOfKind(review, 'cause')[0] && !found.some(({ kind, chance }) => kind === 'cause' && chance >= LIKELY)
  const parts = assignOwnersAndDueDates(lacksCause ? found.map(leaningToCause) : found, message.text)
  return { ...readerContext, message, parts, review }
}

/** How much likelier a statement is the cause while the review has none. The tagger doesn't see the thread. */
const CAUSE_ODDS = 3

function leaningToCause(part: MessagePart): MessagePart {
  const own = part.ranked.find(({ kind }) => kind === 'cause')?.chance ?? 0
  const chance = (CAUSE_ODDS * own) / (1 + (CAUSE_ODDS - 1) * own)
  return isOf('statement', part) && chance >= LIKELY ? { ...part, kind: 'cause', chance, detail: '' } : part
}

/** The same message, read as the first of a new review. */
function tagAnew({ message, ...readerContext }: Tagged): Promise<Tagged> {
  const thread = { subject: freshSubject(readerContext.context) }
  return tagMessage(message, { ...readerContext, thread, context: { ...readerContext.context, thread } })
}

function inOrder(all: readonly Candidate[]): Candidate | undefined {
  const [first, ...following] = all.filter(
    ({ call }, at) => all.findIndex((each) => isDeepStrictEqual(each.call, call)) === at,
  )
  return first && { ...first, ...(following[0] && { following }) }
}

/** A request for another service's budget, or for the budget before any outage is known, is the ledger's. */
function isForLedger(part: MessagePart, tagged: Tagged): boolean {
  const { review, slos, message } = tagged
  const isOfOther = message.names.some((name) => otherService(name, review, slos) && !serviceNamed(name, review))
  return (
    OF_THE_BUDGET.includes(part.kind) &&
    (isOfOther || !(review.facts ?? review.incidents[0] ?? tagged.parts.find((each) => isOf('fact', each))))
  )
}

/** @param readAlone reads a request that the table leaves to the other intents */
async function requestCandidates(tagged: Tagged, hasStatements: boolean, readAlone: ReadAlone): Promise<Candidate[]> {
  const { parts, review } = tagged
  const isImagined = parts.some(({ kind }) => kind === 'whatif')
  const asked = parts.filter(
    (part) =>
      isOf('request', part) &&
      part.chance >= ASKED &&
      !(isImagined && part.kind !== 'whatif' && OF_THE_BUDGET.includes(part.kind)),
  )
  const calls = asked.map((part) => (isForLedger(part, tagged) ? undefined : requestCall(part, tagged)))
  if (!hasStatements && calls.every((call) => !call) && !asked.some(({ kind }) => kind === 'log')) return []
  const candidates = asked.map(async (part, at): Promise<Candidate | undefined> => {
    const call = calls[at]
    // The cost says what's left too.
    if (call?.raw.what === 'left' && calls.some((each) => each?.raw.what === 'cost')) return undefined
    if (call) return { call }
    if (part.kind !== 'log') return part.chance >= LIKELY ? readAlone(part.text) : undefined
    return loggedIncidents(review)[0] && !unloggedIncidents(review)[0]
      ? undefined
      : offerToLog(tagged.message.names[0] ?? review.slo?.name)
  })
  // Nothing else has to wait for a question.
  return compact(await Promise.all(candidates)).sort((a, b) => Number(!!a.ask) - Number(!!b.ask))
}

function offerToLog(name: string | undefined): Candidate {
  const call = sloCall('log', { name })
  return { call, ask: confirmation(`Should I log this${name ? ` on ${name}` : ''}?`, call) }
}

/** A guest's words wait for a yes, and so does a change to a logged incident. `slo facts` asks about that itself. */
async function asWrites(calls: readonly Call[], tagged: Tagged): Promise<Candidate[]> {
  const { context, review, message } = tagged
  const { asker } = context
  if (calls[0] && (asker.isOutsider || (await asker.isRestricted()))) return [await askBeforeAll(calls, context)]
  const isOnLedger = ({ form }: Call): boolean => form === 'edit' && loggedIncidents(review).length > 0
  return Promise.all(
    calls.map((call) =>
      isOnLedger(call) ? offerWrite({ call }, message, tagged) : { call, isCommand: true as const },
    ),
  )
}

type ReadAlone = (text: string) => Promise<Candidate | undefined>

async function readParts(tagged: Tagged, readAlone: ReadAlone, isCorrection = false): Promise<Candidate[]> {
  const { parts, review, slos } = tagged
  // Whatever stands beside a what-if or a sum may be a part of it.
  const isImagined = parts.some(({ kind, chance }) => (kind === 'whatif' || kind === 'sum') && chance >= LIKELY)
  const told = factCalls(tagged, isCorrection)
  const ofFacts = isImagined && !parts.some((part) => isOf('fact', part) && part.chance >= SURE) ? [] : told.calls
  const lines = parts.flatMap((part) =>
    parts.some((each) => isOf('request', each)) && part.chance < OPENS ? [] : lineCalls(part, told, tagged),
  )
  const writes = await asWrites([...ofFacts, ...lines], tagged)
  const requests = await requestCandidates(tagged, writes.length > 0, readAlone)
  const slo = findName(ofFacts[0]?.raw.name ?? '', slos) ?? review.slo
  const isFirstReport =
    slo &&
    ofFacts[0] &&
    !requests[0] &&
    !writes[0]?.ask &&
    !isUnderReview(review, tagged.thread) &&
    !review.incidents[0]
  const mayLog = isFirstReport && unlessRefused(() => placeFacts(told.facts))?.clocked
  return [...writes, ...requests, ...(mayLog ? [offerToLog(slo.name)] : [])]
}

/** Neither an earlier sum nor an earlier review enters the new one. */
function asNewReview(
  [first, ...rest]: readonly Candidate[],
  { review, thread, context }: Tagged,
): Candidate | undefined {
  if (!first) return undefined
  if (isUnderReview(review, thread)) return inOrder([{ call: sloCall('move-on', { guessed: 'yes' }) }, first, ...rest])
  const next = { subject: freshSubject(context), question: undefined, scenario: undefined, waiting: undefined }
  return inOrder([hasOutage(thread.subject) ? { ...first, next } : first, ...rest])
}

async function readOpening(tagged: Tagged, readAlone: ReadAlone): Promise<Candidate | undefined> {
  const existing = await existingReview(tagged)
  if (existing) return { call: existing }
  const isFresh = !hasOutage(tagged.thread.subject) && !isUnderReview(tagged.review, tagged.thread)
  return asNewReview(await readParts(isFresh ? tagged : await tagAnew(tagged), readAlone), tagged)
}

/** "Search works again" ends an incident that was logged in another thread. */
async function endOfLogged(
  parts: readonly MessagePart[],
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const end = parts.find((part) => part.kind === 'end' && part.chance >= LIKELY && !isAsked(part, message.text))
  const [name] = message.names
  if (!end || !readerContext.slos[0] || !(await hasRunningIncident(name, readerContext))) return undefined
  const when = valuesIn(end.text).find(({ kind }) => kind === 'time')?.text
  return offerWrite({ call: sloCall('end', { name, when }) }, message, readerContext)
}

async function readOutsideReview(
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const parts = partsOf(message.text)
  const tag = (): Promise<Tagged> => tagMessage(message, readerContext)
  const isForLedger =
    parts.some(({ kind, chance }) => (kind === 'log' || kind === 'ledger') && chance >= LIKELY) ||
    ORDERS_LOG.test(message.masked)
  if (isForLedger) return undefined
  const ended = await endOfLogged(parts, message, readerContext)
  if (ended) return ended
  if (context.asker.conversation && !isSum(parts, message, thread)) {
    if (tellsOfOutage(parts, message)) return readOpening(await tag(), readAlone)
    if (hasOutage(thread.subject) && tellsMore(parts, message)) return inOrder(await readParts(await tag(), readAlone))
  }
  const [part, other] = parts
  const isPointed = readerContext.slos[0] && pointerIn(message.masked).incident !== undefined
  const kinds = hasOutage(thread.subject) ? OF_A_SUM : ASKED_ANYWHERE
  if (
    !part ||
    other ||
    part.chance < (isReview(thread) ? LIKELY : SURE) ||
    !(isReview(thread) || isPointed || kinds.includes(part.kind))
  )
    return undefined
  const tagged = await tag()
  const call = requestCall(part, tagged)
  // A sum has follow-ups of its own.
  const isFollowUp =
    ['left', 'deploy', 'recovery'].includes(call?.raw.what ?? '') ||
    call?.form === 'remark' ||
    call?.raw.another ||
    (!isPointed && message.names[0] && OF_THE_BUDGET.includes(part.kind))
  return call && !isFollowUp ? { call } : undefined
}

/** The thread's review, unless the thread has none, or only a sum. */
export async function reviewGoingOn({ thread, context }: ReaderContext): Promise<Review | undefined> {
  const review = isReview(thread) ? await threadReview(context) : undefined
  return review && isUnderReview(review, thread) ? review : undefined
}

/** Undefined if the message has nothing for a review. */
export async function readForReview(
  message: Message,
  readerContext: ReaderContext,
  review: Review | undefined,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  if (!review) return readOutsideReview(message, readerContext, readAlone)
  if (tokensOf(message.text).length > MOST_TOKENS)
    throw new Refusal(
      'over-limit',
      "That's too long for me to read at once, so I've kept nothing. Send it in parts of up to 200 words, or as a timeline.",
    )
  const tagged = await tagMessage(message, readerContext)
  const { parts, slos, thread } = tagged
  const isOrder = ORDERS_LOG.test(message.masked) && message.report.outages.some(({ running }) => !running)
  if (isOrder || (parts[0]?.kind === 'ledger' && parts[0].chance >= LIKELY)) return undefined
  if (isAnotherIncident(tagged)) return readOpening(tagged, readAlone)
  const named = affectedService(review).name === '' && findName(message.text, slos)
  if (named) return { call: sloCall('facts', { name: named.name }) }
  const planned = parts.some(({ kind }) => kind === 'planned') && (await correction(message, readerContext))
  if (planned) return offerWrite({ call: planned }, message, readerContext)
  return inOrder(await readParts(triesValue(tagged) && isAfterWhatIf(thread) ? asWhatIf(tagged) : tagged, readAlone))
}

/** Whether a few words such as "and 30%?" only try another value. */
const triesValue = ({ message: { masked, values, targets, period }, parts }: Tagged): boolean =>
  values.length > 0 &&
  !targets[0] &&
  !period &&
  foreignWords(masked).every(isCommonWord) &&
  words(masked).length < 6 &&
  parts.every(
    ({ kind, detail, chance }) => kind !== 'whatif' && detail !== 'corr' && (chance < SURE || kind === 'share'),
  )

function asWhatIf(tagged: Tagged): Tagged {
  const { text } = tagged.message
  return {
    ...tagged,
    parts: [{ kind: 'whatif', detail: 'share', text, from: 0, to: text.length, chance: 1, ranked: [] }],
  }
}

/**
 * What an exact reading means where a review is told in words. Its times and shares go to the slots, a story in prose is read like any
 * sentence, and a paste may begin another review. Undefined if the reading stands.
 */
export async function exactInReview(
  { call, isAnswer }: Candidate,
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  const { form, raw } = call
  const { thread, context } = readerContext
  const layout = form === 'note' && raw.kind === 'timeline' ? findTimeline(message.text) : undefined
  const setsSlot =
    ['edit', 'end', 'tell', 'would'].includes(form) ||
    (form === 'log' && raw.when?.startsWith('since')) ||
    (form === 'note' && raw.time)
  if (isAnswer || !context.asker.conversation || !(layout ?? setsSlot)) return undefined
  const review = await reviewGoingOn(readerContext)
  if (!layout && (!review || message.mood === 'hypothetical')) return undefined
  const tagged = await tagMessage(message, readerContext)
  if (review && form !== 'edit' && isAnotherIncident(tagged) && (form === 'log' || (layout && !layout.isProse)))
    return asNewReview([{ call }], tagged)
  if (
    layout &&
    !(
      layout.isProse &&
      !message.text.includes('\n') &&
      layout.entries.length <= MOST_TIMES_IN_A_SENTENCE &&
      (review ?? layout.entries[0]?.stamp.from)
    )
  ) {
    const isAnother = review ? hasBeenQuiet(review, context) && review.incidents[0] : hasOutage(thread.subject)
    return isAnother ? asNewReview([{ call }], tagged) : undefined
  }
  if (layout || (form !== 'edit' && isAnotherIncident(tagged)))
    return readForReview(message, readerContext, review, readAlone)
  const isDraft =
    review &&
    !loggedIncidents(review)[0] &&
    (review.facts || !review.incidents[0]) &&
    !(form === 'would' && ANOTHER.test(message.masked))
  const read = isDraft ? await readParts(tagged, readAlone, form === 'edit') : []
  return read[0]?.call.form === 'facts' && !(form === 'edit' && (raw.phase || read[0].call.raw.doubts))
    ? inOrder(read)
    : undefined
}

const MOST_TIMES_IN_A_SENTENCE = 5
