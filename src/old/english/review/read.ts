// Reads a sentence of a review: the tagger splits it into parts, its values get their roles, and each part becomes a call.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { identifiersIn } from '../../../documents/identifiers.ts'
import type { SloRow } from '../../../store/schema.ts'
import { otherServiceIn } from '../../../values/outage/extent.ts'
import { foreignWords, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { hasTooManyValues, MOST_VALUES } from '../../../values/scan/chat.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import { LOGGED } from '../../../values/timeline/find.ts'
import { readLayout } from '../../../values/timeline/layout.ts'
import { namesDay } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { offerSwaps } from '../../features/review/calls.ts'
import {
  affectedService,
  isUnderReview,
  loggedIncidents,
  MILESTONES,
  type Review,
  serviceNamed,
  threadReview,
  toldOutageOf,
} from '../../features/review/reading.ts'
import { offerWrite } from '../offer.ts'
import { ordersLog } from '../slo/log.ts'
import { deniesOutage } from '../tagger/denials.ts'
import { tokensOf } from '../tagger/features.ts'
import { gistOf } from '../tagger/gist.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY, MOST_TOKENS, SURE } from '../tagger/parts.ts'
import { tellsFurther } from '../topic/subject.ts'
import { existingReview, isAnotherIncident, tellsMore } from './begin.ts'
import { asWrites, inOrder, type ReadAlone, readParts } from './candidates.ts'
import { answerToDoubt } from './doubt-answers.ts'
import { lineCorrection } from './line-corrections.ts'
import { endOfLogged, readOpening, readOutsideReview } from './outside.ts'
import { correction, isAfterWhatIf, STATES_FACT } from './revise.ts'
import { tagMessage } from './tag.ts'
import type { Tagged } from './tagged.ts'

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
  if (tokensOf(message.text).length > MOST_TOKENS || hasTooManyValues(message.text)) return readLongPaste(message.text)
  const tagged = await tagMessage(message, readerContext)
  const { parts, slos, thread } = tagged
  if (isForOtherReader(tagged)) return undefined
  const endsWithLength = loggedIncidents(review)[0] && !parts[1] && message.values[0]?.kind === 'length'
  const ended = endsWithLength && (await endOfLogged(parts, message, readerContext))
  if (ended) return ended
  if (isAnotherIncident(tagged)) return readOpening(tagged, readAlone)
  if (isFurtherOutage(tagged) || repeatsLoggedLength(tagged) || isSumOfItsOwn(tagged)) return undefined
  const other = parts[0] && Number(pointerIn(message.masked).incident) > 0 && (await existingReview(tagged))
  if (other) return { call: other }
  if (offerSwaps(message.text, review)[0]) return { call: sloCall('remark', { text: message.text }) }
  const calls = exactCalls(tagged)
  if (calls) return inOrder(await asWrites(calls, tagged))
  const denied = denial(tagged)
  if (denied) return denied
  const named = namingCall(message, review, slos)
  if (named) return named
  const planned = parts.some(({ kind }) => kind === 'planned') && (await correction(message, readerContext))
  if (planned) return offerWrite({ call: planned }, message, readerContext)
  const [opener] = words(message.text)
  // "Or just half" also goes on from a what-if that only got a question back.
  const continuesWhatIf =
    isAfterWhatIf(thread) ||
    (thread.scenario?.change && opener === 'and') ||
    (thread.answered === 'review-offer' && opener === 'or')
  const read = inOrder(await readParts(triesValue(tagged) && continuesWhatIf ? asWhatIf(tagged) : tagged, readAlone))
  return read ?? askWhatIsRight(tagged)
}

/** The review has its story, so further lines with times needn't tell one. Throws a Refusal for any other long text. */
function readLongPaste(text: string): Candidate {
  const lines = text.split('\n').filter((line) => line.trim())
  const { entries, isProse } = readLayout(text)
  const isLog = lines.filter((line) => LOGGED.test(line)).length >= entries.length / 2
  if (!isProse && !isLog && entries.length > lines.length / 2)
    return { call: sloCall('note', { text, kind: 'timeline' }), isCommand: true }
  throw new Refusal(
    'over-limit',
    `That's too long for me to read at once, so I've kept nothing. Send it in parts of up to 200 words and ${MOST_VALUES} figures, or with a time at the start of each line.`,
  )
}

/** "That was only a test" takes the whole outage back, but is too easily misread to do that unasked. */
function denial({ message, review, parts }: Tagged): Candidate | undefined {
  const isOnlyDenial = !message.asks && !message.values[0] && !tellsMore(parts, message) && deniesOutage(message.masked)
  if (!isOnlyDenial || !review.incidents[0] || loggedIncidents(review)[0]) return undefined
  const call = sloCall('count-listed', { review: review.key.review, counts: 'no' })
  const ask = new Refusal('confirm', "Should I leave this outage out, so that it doesn't count against your budget?")
  return { call, ask: ask.offering([{ label: "Don't count it", call }], { call }) }
}

function exactCalls(tagged: Tagged): Call[] | undefined {
  const call = sparedService(tagged) ?? answerToDoubt(tagged)
  return call ? [call] : lineCorrection(tagged)
}

const SPARED = /^ (?:was|is)(?: un|(?:n['’]?t| not| never) )(?:hit|affected|impacted|down)(?: at all| either)?[.!]?$/

/** The tagger reads "checkout wasn't hit" as a hit. Any further word may qualify it, as in "wasn't down for long". */
function sparedService({ message: { text, names }, review }: Tagged): Call | undefined {
  const [name, other] = names
  if (!name || other || !review.slo || findName(name, [review.slo])) return undefined
  const [before = '', ...after] = text.toLowerCase().split(name.toLowerCase())
  const isSpared = /^(?:\w+[,:] )?$/.test(before) && SPARED.test(after.join(name))
  return isSpared ? sloCall('note', { text, kind: 'impact' }) : undefined
}

/** A service's bare name says what a review is about, if nothing has yet. */
export function namingCall(
  { text }: Message,
  review: Review | undefined,
  slos: readonly SloRow[],
): Candidate | undefined {
  const slo = review && affectedService(review).name === '' ? findName(text, slos) : undefined
  return slo && { call: sloCall('facts', { name: slo.name }) }
}

/** A term's bare name is the library's, and an order to log the ledger's. An error's name is for the documents, unless the tagger is sure of the words around it. */
function isForOtherReader({ message: { text, masked, report }, parts, context }: Tagged): boolean {
  if (!parts.some((part) => isOf('request', part) || isOf('fact', part)) && context.library.isName(text)) return true
  const isOrder = ordersLog(masked) && report.outages.some(({ running }) => !running)
  if (isOrder || (parts[0]?.kind === 'ledger' && parts[0].chance >= LIKELY)) return true
  const isCode = (word: string): boolean =>
    word.length > 4 && word === word.toUpperCase() && word !== word.toLowerCase()
  const isUnsureRecall =
    parts.some((part) => part.kind === 'recall' || (isOf('request', part) && part.chance < LIKELY)) &&
    parts.every(({ chance }) => chance < SURE)
  return isUnsureRecall && (identifiersIn(text)[0] ?? text.split(' ').find(isCode)) !== undefined
}

/** "The start time is wrong" corrects a time, but has none that could be used. */
function askWhatIsRight({ parts, message }: Tagged): Candidate | undefined {
  const isOfTime = parts.some(({ kind }) => MILESTONES.some((each) => each === kind))
  const isUnmet = isOfTime && !message.asks && !message.names[0] && gistOf(message.text).corrects >= LIKELY
  return isUnmet ? { call: sloCall('cannot', { what: 'guess', text: message.text }) } : undefined
}

/** A logged length has no times that a relapse could follow, so "it happened again" is another incident. */
const repeatsLoggedLength = ({ parts, message, review }: Tagged): boolean =>
  !message.values[0] &&
  !message.asks &&
  parts.some(({ kind, chance }) => kind === 'relapse' && chance >= LIKELY) &&
  loggedIncidents(review).some(({ clocked }) => !clocked)

/** "It was also down for 12 minutes" is an outage of its own, unless its times make it a relapse or it's another service's. */
function isFurtherOutage({ message, review, parts, slos }: Tagged): boolean {
  const [outage] = message.report.outages
  const isRelapse = parts.some(({ kind }) => kind === 'relapse')
  if (!review.incidents[0] || !outage || outage.running || !tellsFurther(message, [])) return false
  // Without a saved SLO it would become a sum, which the review never hears of. So it stays, as a relapse or as a doubt.
  if (review.facts && !review.slo && !message.targets[0] && !message.asks) return false
  const isOfOther = message.names.some((name) => !serviceNamed(name, review)) || otherServiceIn(message.masked, slos)
  const isOnOtherDay = message.values.some(namesDay) && outage.day !== toldOutageOf(review).facts.day
  const fitsSlots = outage.from === undefined ? isRelapse && review.facts : isRelapse || review.facts
  return !isOfOther && (isOnOtherDay || !fitsSlots)
}

/** A length with a target is a sum, if the review has both already or the asker may only read. */
const isSumOfItsOwn = ({ message: { targets, report }, review, parts, context }: Tagged): boolean =>
  !!targets[0] &&
  !!(((review.target ?? review.slo) && review.incidents[0]) || context.asker.readOnly) &&
  report.outages.some(({ from }) => from === undefined) &&
  !parts.some(({ kind, detail }) => kind === 'whatif' || detail === 'corr')

/** Whether a few words such as "and 30%?" only try another value. */
const triesValue = ({ message: { masked, values, targets, period }, parts }: Tagged): boolean =>
  values.length > 0 &&
  !targets[0] &&
  !period &&
  !STATES_FACT.test(masked) &&
  foreignWords(masked).every((word) => isCommonWord(word) || word.toLowerCase() === 'or') &&
  words(masked).length < 8 &&
  parts.every(
    ({ kind, detail, chance }) => kind !== 'whatif' && (detail === 'corr' || chance < SURE || kind === 'share'),
  )

function asWhatIf(tagged: Tagged): Tagged {
  const { text } = tagged.message
  return {
    ...tagged,
    parts: [{ kind: 'whatif', detail: 'share', text, from: 0, to: text.length, chance: 1, ranked: [] }],
  }
}
