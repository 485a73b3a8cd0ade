// Where the built-in reader gives up on a message in a review, or leaves a part of it out, this puts up the buttons that it may have meant.
//
// It knows no patterns, and never writes or calculates: whatever it finds waits for a press.

import { type Call, isSeveral, sloCall, withArguments } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { openQuestion } from '../../declarations/question-back.ts'
import { isReview } from '../../declarations/thread.ts'
import { parseQuestion } from '../../features/concepts/question.ts'
import { REQUESTS } from '../../features/review/offers/cannot.ts'
import { ofParts, otherZones } from '../../features/review/offers/offer-lines.ts'
import { threadReview } from '../../features/review/record/load.ts'
import { answerCall } from '../../replies/calls.ts'
import { keywords } from '../../values/review/keywords.ts'
import { words } from '../../values/scan/words.ts'
import { findTimeline } from '../../values/timeline/find.ts'
import type { Layout } from '../../values/timeline/layout.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { isShare, valuesIn } from '../../values/values.ts'
import { isWrite } from '../is-write.ts'
import { PASTE } from '../review/keep.ts'
import { ANSWER } from '../thread/pending.ts'
import type { Decision } from '../understand.ts'
import { assignOwnersAndDueDates } from './actions.ts'
import { answers, gaveUp, isDescribed, isFact, isKnown, isOfDay } from './coverage.ts'
import { choicesForRemark, offerFieldsForValue } from './facts.ts'
import { likelyOf, offer, stepsFor } from './offer.ts'
import { isOf, LIKELY, type PartKind, partsOf, SURE } from './parts.ts'
import { askAlso } from './questions.ts'
import type { AssignedPart, SuggestionContext } from './setting.ts'
import { isToldAsNumbers, ofStory, opensReview } from './stories.ts'

/** In characters. */
const LONGEST = 1200
/** The built-in reader often takes these for something else. */
const OFTEN_MISREAD: readonly PartKind[] = [
  'whatif',
  'between',
  'prevent',
  'history',
  'deploy',
  'log',
  'action',
  'task',
]

/** In these a number is only mentioned. */
const EXPLAINING: readonly PartKind[] = ['cause', 'factor', 'fix', 'lesson', 'well', 'badly', 'lucky']

/** Whether a part is reason enough to put up buttons in place of the reader's reply. */
function outweighs({ form, raw }: Call, part: AssignedPart, { parts, message }: SuggestionContext): boolean {
  const isAlone = parts.length < 2
  const mayBeTalk = isOf('statement', part) && keywords(part.text).length < 3 && message.speech.talk > LIKELY

  if (form === 'remark') return true
  // "I can't do that" and "I can't see that" are answers of a kind, but to one part only.
  if (raw.what === 'do' || form.startsWith('no-'))
    return (
      part.chance >= (isAlone ? SURE : LIKELY) &&
      (isOf('statement', part) || OFTEN_MISREAD.includes(part.kind) || (!isAlone && part.chance >= SURE))
    )
  // The words of an offer are stored with its buttons, which small talk mustn't be.
  return part.chance >= (isOf('request', part) || (form === 'quiet' && mayBeTalk) ? SURE : LIKELY)
}

async function offerForUnreadMessage({ call }: Candidate, setting: SuggestionContext): Promise<Call | undefined> {
  const { message } = setting
  const isOffer = call.form === 'remark'
  const all = likelyOf(setting)
  const likely = all.some((part) => outweighs(call, part, setting)) ? all : []
  const [only, other] = likely
  // "If" makes a what-if, unless the message is surely a lesson or the like.
  if (call.raw.kind === 'what-if' && !other && !(only && isOf('statement', only) && only.chance >= SURE)) return call
  // A doubtful guess only comes first under "I don't know".
  const [guess] = all
  if (!only && guess && call.form === 'cannot' && guess.kind in REQUESTS)
    return sloCall('cannot', { ...call.raw, first: guess.kind })
  // The reader's own offer of a title, a zone or other words stands.
  const [named] = !other || only?.kind === other.kind ? ofParts(message.unquotedText, setting.review) : []
  if (named && (only?.kind === 'title' || named.call.form === 'line'))
    return sloCall('remark', { text: message.unquotedText })
  if (!only || (isOffer && named)) return undefined
  if (only && !other && (isFact(only) || only.kind === 'event') && !isOfDay(only) && message.values[0])
    return offerFieldsForValue(call, only, setting)
  // A value that no part has taken may be the incident's after all.
  const isExplained = likely.some(({ kind, chance }) => chance >= SURE && EXPLAINING.includes(kind))
  const [field] =
    isOffer && !isExplained && !likely.some(isFact) ? choicesForRemark(message.unquotedText, 'note', setting) : []
  const isOfValue = ['note', 'title', ...(message.values.some(isShare) ? ['impact'] : [])]
  if (field && only && !other && (only.chance < LIKELY || isOfValue.includes(only.kind))) return call
  return offer(likely, field && field.call.form !== 'note' ? [field] : [], setting)
}

/** The reader's call, without the talk around a question about a term, and without "go ahead" as the cause of what's logged. */
function withoutTalk(call: Call, { parts, message }: SuggestionContext): Call {
  const { note, query } = call.raw
  const sure = (kind: PartKind) => parts.find((part) => part.kind === kind && part.chance >= SURE)?.text
  if (note && sure('log') && !message.text.includes(`: ${note}`)) return withArguments(call, { note: sure('cause') })
  const term = sure('term')
  const isAmidTalk = term && query?.includes(term) && query.length > 2 * term.length && parseQuestion(term).subject[0]
  return isAmidTalk ? answerCall({ query: term }) : call
}

/** The reader's answer with a button for the parts that it leaves undone, or an offer if it does none of them. */
async function withUndoneParts(read: Candidate, setting: SuggestionContext): Promise<Candidate> {
  const { call, ask } = read
  const { parts, message } = setting
  const likely = likelyOf(setting)
  const isSure = (part: AssignedPart): boolean =>
    part.chance >= (isOf('statement', part) && words(part.text).length > 7 ? LIKELY : SURE)
  const undone = likely.filter((part) => isSure(part) && !answers(call, part, setting))
  const isAnswered = !ask && parts.some((part) => answers(call, part, setting))
  const isSearch = call.command === 'concept' || ['similar', 'prevent'].includes(call.form)
  const mayBeTold = !message.unquotedText.includes('?') || parts.some(({ kind }) => kind === 'change')
  const isMisread = undone.some((part) =>
    part.kind === 'term' ? isDescribed(part, setting) : isSearch || mayBeTold || OFTEN_MISREAD.includes(part.kind),
  )
  // The reader asks which outage is meant, and the parts have settled that. No part stands for a word such as "partially".
  const isSettled =
    ask?.code === 'which' &&
    message.report.doubts.every((doubt) => valuesIn(doubt)[0]) &&
    !setting.review.incidents[0] &&
    likely.some(({ kind, chance }) => kind === 'outage' && chance >= SURE) &&
    stampsIn(message.unquotedText)[0]
  // An answer would be out of date if what comes before it in the message is done afterwards.
  const isStale = undone[0] === likely[0] && ['log', 'start', 'end'].includes(undone[0]?.kind ?? '')
  const instead =
    ask?.code !== 'confirm' && (isAnswered ? isStale : isMisread || isSettled) && (await offer(likely, [], setting))
  if (instead) return { call: instead }
  const rest = undone.filter((part) => isAnswered || !isOf('request', part))
  return ask ? read : { ...read, call: withoutTalk(call, setting), ...askAlso(await stepsFor(rest, setting)) }
}

/** Undefined if the reader's own offer says it all. */
async function offerPartsForWrite({ call, ask }: Candidate, setting: SuggestionContext): Promise<Call | undefined> {
  const likely = likelyOf(setting)
  const hasMore = likely.some((part) => !answers(call, part, setting) && (likely.length > 1 || part.kind === 'log'))
  return !ask && hasMore ? offer(likely, [], setting) : undefined
}

async function suggestCandidate(
  read: Candidate,
  story: Layout | undefined,
  setting: SuggestionContext,
): Promise<Candidate> {
  if (story || isToldAsNumbers(read, setting.message, setting)) return ofStory(read, story, setting)
  const isOffer = isWrite(read.call, setting.context)
  if (!isOffer && !gaveUp(read)) return withUndoneParts(read, setting)
  const call = await (isOffer ? offerPartsForWrite : offerForUnreadMessage)(read, setting)
  return call && call !== read.call ? { call } : { ...read, call: withoutTalk(read.call, setting) }
}

/** The reader's decision, or a question in its place or beside it. */
export async function withSuggestion(
  read: Decision,
  message: Message,
  readerContext: ReaderContext,
): Promise<Decision> {
  const { call, steps } = read
  // Whoever names a zone in a review mostly wants to read its times in that zone.
  const [zone] =
    call.form === 'zone' && isReview(readerContext.thread)
      ? otherZones(message.unquotedText, await threadReview(readerContext.context))
      : []
  if (zone) return { ...read, also: { ...zone, question: "That doesn't change this review's times." } }
  const asked = openQuestion(readerContext.context)
  const isOpen = asked?.kind === 'choose' && asked.choices.some((each) => isSeveral(each.call))
  if (isOpen && steps[0]?.name !== ANSWER.name && words(message.text)[0] === 'yes' && words(message.text).length < 7)
    return { steps, call: sloCall('cannot', { what: 'part' }) }
  const isStory = steps[0]?.name === PASTE.name
  const isSettled = read.isPlain ? !isStory : !gaveUp(read) && !isKnown(call)
  if (!readerContext.context.asker.conversation || isSettled || message.text.length > LONGEST) return read
  const paste = call.form === 'note' && call.raw.kind ? findTimeline(message.text) : undefined
  const isOurs = paste
    ? paste.isProse
    : isReview(readerContext.thread) ||
      call.form === 'remark' ||
      isToldAsNumbers(read, message, readerContext) ||
      opensReview(read, message, readerContext)
  const parts = isOurs ? assignOwnersAndDueDates(partsOf(message.text), message.text) : []
  if (parts.length === 0) return read
  const setting = { ...readerContext, message, parts, review: await threadReview(readerContext.context) }
  const candidate = await suggestCandidate(read, paste, setting)
  const isSame = candidate.call === call && !candidate.also
  return isSame
    ? read
    : { ...candidate, steps: [...steps, { name: 'the parts of the message are suggested', candidate }] }
}
