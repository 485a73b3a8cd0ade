// The built-in reader as a whole. Exact things come first, then the tagger reads a review's sentences, and the other intents get the
// rest. What those only guess waits for a Yes if it writes, and is only a condition if it's an outage.

import { type Call, sloCall, withArguments } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { orQuestionBack } from '../../core/typed/candidate.ts'
import { hasQuestionMark } from '../../format/text.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { STAGES } from '../../sentences/intent.ts'
import { isWrite } from '../../sentences/is-write.ts'
import { proposesLength } from '../../sentences/record/asked-hours.ts'
import { BURNS } from '../../sentences/record/burns.ts'
import { APART_FROM_LEDGER } from '../../sentences/record/own-numbers.ts'
import { knownIn } from '../../sentences/sums/thread.ts'
import { saysAllFailed } from '../../values/outage/extent.ts'
import { printOutages } from '../../values/outage/print.ts'
import { ADDS, TROUBLE } from '../../values/outage/roles.ts'
import { findName, mentionsIn } from '../../values/slo-names.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { isOnLedger, isReview } from '../declarations/thread.ts'
import { freshSubject } from '../features/review/calls.ts'
import { hasOutage, isRunning, loggedIncidents, type Review, threadReview } from '../features/review/reading.ts'
import { analyse } from './analyse.ts'
import { withLeftOverChecked } from './left-over.ts'
import { withNamedDaysChecked } from './named-day.ts'
import { askIfGuest, offerWrite } from './offer.ts'
import { onlySoundsLikeReport, tellsMore, tellsOfOutage } from './review/begin.ts'
import { askedOfBudget } from './review/budget-question.ts'
import { exactInReview } from './review/exact.ts'
import { asLeftover, keepLeftover, withFigureAnswered } from './review/leftovers.ts'
import { CORRECT_LOGGED } from './review/logged-correction.ts'
import { reportsOtherOutage } from './review/other-outage.ts'
import { withRangeNote } from './review/range-note.ts'
import { readForReview, reviewGoingOn } from './review/read.ts'
import { answeredByReview } from './review/unsaved-target.ts'
import { askAboutCondition, withConditionNamed } from './slo/conditions.ts'
import { askAboutPartOfPeriod } from './slo/part-of-period.ts'
import { readForEachIncident } from './slo/several-incidents.ts'
import { forAllNamed } from './slo/several-slos.ts'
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
      ...(message.report.outages[0] &&
        !hasQuestionMark(message.text) &&
        onlySoundsLikeReport(message) && { leavesOut: true }),
    },
  })
  if (call.form === 'would' && isGuessedOutage(call, readerContext)) {
    const isFull = call.raw.deploy && (message.text.includes('100%') || saysAllFailed([message.text]))
    const guess = withArguments(call, {
      unsure: 'yes',
      ...(isFull && { full: 'yes' }),
      ...(proposesLength(message) && { imagined: 'yes' }),
    })
    return ask ? read : { ...read, call: guess, ...proposal(read) }
  }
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
  const left = review ? asLeftover(read, message, readerContext, review) : read
  const kept = review && !isPasted && keepLeftover(left, message)
  if (kept)
    return asTagged(
      (await askIfGuest([kept], readerContext.context)) ?? { call: kept, isCommand: true },
      true,
      readerContext,
    )
  const candidate = review && !isPasted ? withFigureAnswered(left, message) : left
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

/** A message on its way through the steps. */
interface Reading {
  readonly message: Message
  readonly readerContext: ReaderContext
  readonly isPasted: boolean
  /** The review that the thread is in the middle of. It's only loaded once a step needs it. */
  review(): Promise<Review | undefined>
}

/** Returns undefined to leave the message to the next step. */
type Step = (reading: Reading) => Promise<Decision | undefined>

/** Lets the intents read one part of a review's message as if it stood alone. */
function partReader(readerContext: ReaderContext): (text: string) => Promise<Candidate | undefined> {
  return async (text) => {
    const part = analyse(text, readerContext)
    const { steps, ...read } = await readByIntents(part, readerContext, await threadReview(readerContext.context), true)
    return read.call.form === 'quiet' ? undefined : read
  }
}

const partOfPeriod: Step = async ({ message, readerContext, isPasted }) => {
  const read = (text: string) => readMessage(analyse(text, readerContext), readerContext, isPasted)
  const asked = await orQuestionBack(() => askAboutPartOfPeriod(message, readerContext, read))
  return asked && { ...asked, steps: [{ name: 'a part of a period', candidate: asked }], isPlain: true }
}

const exactThings: Step = async ({ message, readerContext }) => {
  const exact = await decide(message, readerContext, ['plain'])
  if (!exact) return undefined
  const inReview = await orQuestionBack(() => exactInReview(exact, message, readerContext, partReader(readerContext)))
  return inReview
    ? asTagged(inReview, true, readerContext)
    : { ...answeredByReview(exact, message, readerContext), steps: exact.steps, isPlain: true }
}

const mayBeOfLedger = ({ message, readerContext, isPasted }: Reading): boolean =>
  !isPasted && readerContext.slos.length > 0 && message.text.length <= LONGEST_SENTENCE

const severalIncidents: Step = async (reading) => {
  if (!mayBeOfLedger(reading)) return undefined
  const { message, readerContext } = reading
  const read = (text: string) => readMessage(analyse(text, readerContext), readerContext, false)
  const all = await orQuestionBack(() => readForEachIncident(message, readerContext, read))
  return all && { ...all, steps: [{ name: 'several incidents', candidate: all }], isPlain: true }
}

/** These only calculate, and what a thread has just worked out goes before any other source. */
const lastResult: Step = async ({ message, readerContext }) => {
  const read = await decide(message, readerContext, ['result'])
  return read && { ...read, isPlain: true }
}

const pointers: Step = async ({ message, readerContext, isPasted, review }) => {
  const pointing = await decide(message, readerContext, ['label'])
  if (!pointing) return undefined
  const { facts, lines = [] } = (await review()) ?? {}
  const correctsToldTimes = facts && pointing.call.form === 'times'
  const isUnclear = pointing.ask && pointing.steps[0]?.name !== CORRECT_LOGGED.name
  const tellsOfNewOutage = isUnclear && !lines[0] && !message.asks && tellsOfOutage(partsOf(message.text), message)
  return correctsToldTimes || tellsOfNewOutage ? undefined : asGuess(pointing, message, readerContext, isPasted)
}

/** A thread without an incident has none to sum up, so a term goes before the readers of reviews and the ledger. */
const termsFirst: Step = ({ message, readerContext }) => decide(message, readerContext, ['term'])

/** Until somebody reviews it, what happened to a measured SLO is a question for Prometheus. */
const measuredBurns: Step = async ({ message, readerContext, isPasted, review }) => {
  const going = await review()
  const isTold = going && (going.facts ?? going.lines[0] ?? loggedIncidents(going)[0])
  const asksBurns = !isTold && message.asks && (await orQuestionBack(() => BURNS.propose(message, readerContext)))
  return asksBurns ? readByIntents(message, readerContext, undefined, isPasted) : undefined
}

const ledgerKeeping: Step = async ({ message, readerContext, isPasted, review }) => {
  const read = await readForLedger(message, readerContext, await review())
  return read && asGuess(read, message, readerContext, isPasted)
}

const partsOfReview: Step = async ({ message, readerContext, review }) => {
  const going = await review()
  const tagged = await orQuestionBack(() => readForReview(message, readerContext, going, partReader(readerContext)))
  return tagged && asTagged(withRangeNote(tagged, message), going !== undefined, readerContext)
}

/** It's read as in a new thread, so it can't take the day, the share or the service of this thread's outage. */
const otherOutage: Step = async ({ message, readerContext, isPasted, review }) => {
  // "GitHub was down" mustn't take a thread away from a review that isn't logged yet.
  const mayLeave = readerContext.thread.subject?.incidents[0] || findName(message.name ?? '', readerContext.slos)
  const mayReport = mayLeave && message.name && message.report.outages[0] && !readerContext.context.asker.readOnly
  const going = mayReport && !isPasted && (await review())
  if (!going || !reportsOtherOutage(message, going)) return undefined
  const thread = { subject: freshSubject(readerContext.context) }
  const anew = { ...readerContext, thread, context: { ...readerContext.context, thread } }
  const { steps, following = [], ...read } = await readMessage(analyse(message.text, anew), anew, false)
  if (!['would', 'facts', 'tell'].includes(read.call.form)) return undefined

  return { call: sloCall('move-on', { guessed: 'yes' }), following: [read, ...following], steps, isPlain: true }
}

/** The first step that reads a message wins, and the intents take whatever is left. */
const STEPS: readonly Step[] = [
  partOfPeriod,
  otherOutage,
  exactThings,
  severalIncidents,
  lastResult,
  pointers,
  termsFirst,
  measuredBurns,
  ledgerKeeping,
  partsOfReview,
]

async function readBySteps(reading: Reading): Promise<Decision> {
  const { message, readerContext, isPasted, review } = reading
  for (const step of STEPS) {
    const decision = await step(reading)
    if (decision) return decision
  }
  const going = await review()
  const read = await readByIntents(message, readerContext, going, isPasted)
  const asked = !going && askedOfBudget(read, message, readerContext)
  return asked
    ? { call: asked, steps: [...read.steps, { name: BY_TAGGER, candidate: { call: asked } }], isPlain: true }
    : read
}

/** In its own review, "checkout is down again" means the same as "it is down again". Undefined for any other message. */
function withItForOwnService({ text, masked, asks }: Message, { thread, slos }: ReaderContext): string | undefined {
  const [named, other] = mentionsIn(text, slos)
  if (named?.from !== 0 || other || asks || !hasOutage(thread.subject) || !TROUBLE.test(masked)) return undefined
  return findName(text.slice(0, named.to), slos)?.name === thread.subject?.slo ? `it${text.slice(named.to)}` : undefined
}

/** @param isPasted the words came with a paste, so they aren't checked for values that the call left out */
export async function readMessage(
  message: Message,
  readerContext: ReaderContext,
  isPasted: boolean,
): Promise<Decision> {
  const read = await readAsWritten(message, readerContext, isPasted)
  const reworded = read.call.form === 'quiet' && withItForOwnService(message, readerContext)
  const again = reworded && (await readAsWritten(analyse(reworded, readerContext), readerContext, isPasted))
  const readText = (text: string) => readAsWritten(analyse(text, readerContext), readerContext, isPasted)
  return withNamedDaysChecked(again && again.call.form === 'facts' ? again : read, message.text, readText)
}

async function readAsWritten(message: Message, readerContext: ReaderContext, isPasted: boolean): Promise<Decision> {
  let loaded: Promise<Review | undefined> | undefined
  const review = (): Promise<Review | undefined> => (loaded ??= reviewGoingOn(readerContext))
  const reading = { message, readerContext, isPasted, review }
  const read = await readBySteps(reading)
  if (!mayBeOfLedger(reading)) return read
  const asked = await orQuestionBack(() => askAboutCondition(read, message, readerContext))
  return asked
    ? { ...asked, steps: [...read.steps, { name: 'a condition is left over', candidate: asked }], isPlain: true }
    : withConditionNamed(forAllNamed(read, message, readerContext), message)
}
