// The built-in reader as a whole. Exact things come first, then the tagger reads a review's sentences, and the other intents get the
// rest. What those only guess waits for a Yes if it writes, and is only a condition if it's an outage.

import { type Call, withArguments } from '../declarations/call.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import type { Message } from '../declarations/message.ts'
import { isOnLedger, isReview } from '../declarations/thread.ts'
import { threadReview } from '../features/review/record/load.ts'
import type { Review } from '../features/review/record/review.ts'
import { hasOutage, isRunning, loggedIncidents } from '../features/review/record/review.ts'
import { printOutages } from '../values/outage/print.ts'
import { ADDS } from '../values/outage/roles.ts'
import { analyse } from './analyse.ts'
import { STAGES } from './intent.ts'
import { isWrite } from './is-write.ts'
import { withLeftOverChecked } from './left-over.ts'
import { knownIn } from './numbers/thread.ts'
import { offerWrite } from './offer.ts'
import { orQuestionBack } from './readers/ask-back.ts'
import { isLookAlike, tellsMore, tellsOfOutage } from './review/begin.ts'
import { exactInReview } from './review/exact.ts'
import { asLeftover } from './review/leftovers.ts'
import { readForReview, reviewGoingOn } from './review/read.ts'
import { answeredByReview } from './review/unsaved-target.ts'
import { BURNS } from './slo/measured.ts'
import { APART_FROM_LEDGER } from './slo/saved-target.ts'
import { partsOf } from './tagger/parts.ts'
import { toldOutages } from './topic/subject.ts'
import { type Decision, decide } from './understand.ts'

/** Whether its outages come from this message, or from a condition that it follows up. */
function isGuessedOutage({ raw: { name, outages } }: Call, readerContext: ReaderContext): boolean {
  const { scenario } = readerContext.thread
  const known = [toldOutages(name, readerContext), scenario?.isGuess ? [] : (scenario?.outages ?? [])]
  return outages !== undefined && known.every((each) => printOutages(each) !== outages)
}

/** A calculation's outages would become the thread's own, and count in the next answer about a saved SLO or the review. */
function withoutKeeping(read: Candidate, { thread, slos }: ReaderContext): Candidate {
  const { question } = read.next ?? {}
  const { target, window, ...spent } = question?.facts ?? {}
  const { outages = [] } = question ? knownIn(question) : {}
  const { subject } = thread
  const isReviewed = isReview(thread) && hasOutage(subject)
  const isBudget = ['left', 'observed'].includes(read.call.form) && !read.call.raw.each && Object.keys(spent).length > 0
  const apart = slos[0] && isBudget && !isReviewed && APART_FROM_LEDGER
  const isOther = isReviewed ? outages[0] && printOutages(outages) !== printOutages(subject?.told ?? []) : slos[0]
  const next = isOther && {
    ...read.next,
    subject,
    ...(isReviewed && !isOnLedger(subject) && { scenario: { outages } }),
  }
  return { ...apart, ...read, ...(next && { next }) }
}

/** What becomes of a reading that wasn't plain. */
async function asProposal(read: Candidate, message: Message, readerContext: ReaderContext): Promise<Candidate> {
  const { call, ask, next: { subject, ...others } = {} } = read
  const proposal = ({ askedAbout }: Candidate) => ({
    next: others,
    askedAbout: {
      ...askedAbout,
      zone: message.report.outages[0]?.zone,
      ...(message.report.outages[0] && !message.text.includes('?') && isLookAlike(message.text) && { leavesOut: true }),
    },
  })
  if (call.form === 'would' && isGuessedOutage(call, readerContext))
    return ask ? read : { ...read, call: withArguments(call, { unsure: 'yes' }), ...proposal(read) }
  if (ask || !isWrite(call, readerContext.context)) return withoutKeeping(read, readerContext)
  const offered = await orQuestionBack(async () => {
    const offer = await offerWrite(read, message, readerContext)
    return { ...offer, ...proposal(offer) }
  })
  return offered ?? read
}

/** A guess, checked for the values that it leaves out. */
async function asGuess(
  read: Decision,
  message: Message,
  readerContext: ReaderContext,
  isPasted: boolean,
): Promise<Decision> {
  const candidate = await asProposal(
    isPasted ? read : withLeftOverChecked(read, message, readerContext),
    message,
    readerContext,
  )
  const isSame = candidate.call === read.call && candidate.ask === read.ask
  const steps = isSame ? read.steps : [...read.steps, { name: 'it is only proposed', candidate }]
  return { ...answeredByReview(candidate, message, readerContext), steps }
}

async function readByIntents(
  message: Message,
  readerContext: ReaderContext,
  review: Review | undefined,
  isPasted: boolean,
): Promise<Decision> {
  // The last intent takes any message.
  const read = (await decide(message, readerContext, STAGES.slice(STAGES.indexOf('follow-up')))) as Decision
  const candidate = review ? asLeftover(read, message, readerContext, review) : read
  const steps =
    candidate.call === read.call ? read.steps : [...read.steps, { name: 'it has no place in a review', candidate }]
  return asGuess({ ...candidate, steps }, message, readerContext, isPasted)
}

/** A thread that has only logged an incident is keeping the ledger, whose intents correct that incident or add another. */
async function readForLedger(
  message: Message,
  readerContext: ReaderContext,
  review: Review | undefined,
): Promise<Decision | undefined> {
  if (
    !review ||
    review.facts ||
    review.lines[0] ||
    review.incidents[1] ||
    !loggedIncidents(review)[0] ||
    isRunning(review)
  )
    return undefined
  const parts = partsOf(message.text)
  const isReviewed = parts.some(({ kind }) => ['detected', 'sharenow', 'event'].includes(kind))
  if (
    isReviewed ||
    readerContext.thread.scenario?.change ||
    message.mood === 'hypothetical' ||
    tellsMore(parts, message)
  )
    return undefined
  const read = await decide(message, readerContext, ['write', 'ledger'])
  const isFurther =
    read?.call.raw.outages !== undefined &&
    message.report.outages[0] &&
    !message.asks &&
    (ADDS.test(message.masked) || parts.some(({ kind }) => kind === 'second'))
  return read && (isWrite(read.call, readerContext.context) || isFurther) ? read : undefined
}

export const BY_TAGGER = 'the parts of a review'

/** A search of the past or of the lines still competes with the documents. Anything else that the tagger has read stands. */
function asTagged(candidate: Candidate, isInReview: boolean, { context }: ReaderContext): Decision {
  const { call, following } = candidate
  const competes = !following && (isInReview ? ['similar', 'prevent'].includes(call.form) : !isWrite(call, context))
  return { ...candidate, steps: [{ name: BY_TAGGER, candidate }], isPlain: !competes }
}

/** @param isPasted the words came with a paste, so they aren't checked for values that the call left out */
export async function readMessage(
  message: Message,
  readerContext: ReaderContext,
  isPasted: boolean,
): Promise<Decision> {
  async function readAlone(text: string): Promise<Candidate | undefined> {
    const part = analyse(text, readerContext)
    const { steps, ...read } = await readByIntents(part, readerContext, await threadReview(readerContext.context), true)
    return read.call.form === 'quiet' ? undefined : read
  }

  const exact = await decide(message, readerContext, ['plain'])
  if (exact) {
    const inReview = await orQuestionBack(() => exactInReview(exact, message, readerContext, readAlone))
    return inReview
      ? asTagged(inReview, true, readerContext)
      : { ...answeredByReview(exact, message, readerContext), steps: exact.steps, isPlain: true }
  }
  const pointing = await decide(message, readerContext, ['label'])
  const review = await reviewGoingOn(readerContext)
  const givesWay =
    (review?.facts && pointing?.call.form === 'times') ||
    (pointing?.ask && !review?.lines[0] && !message.asks && tellsOfOutage(partsOf(message.text), message))
  if (pointing && !givesWay) return asGuess(pointing, message, readerContext, isPasted)
  // Until somebody reviews it, what happened to a measured SLO is a question for Prometheus.
  const isUntold = !review || !(review.facts ?? review.lines[0] ?? loggedIncidents(review)[0])
  const asksBurns = isUntold && message.asks && (await orQuestionBack(() => BURNS.propose(message, readerContext)))
  if (asksBurns) return readByIntents(message, readerContext, undefined, isPasted)
  const ofLedger = await readForLedger(message, readerContext, review)
  if (ofLedger) return asGuess(ofLedger, message, readerContext, isPasted)
  const tagged = await orQuestionBack(() => readForReview(message, readerContext, review, readAlone))
  return tagged
    ? asTagged(tagged, review !== undefined, readerContext)
    : readByIntents(message, readerContext, review, isPasted)
}
