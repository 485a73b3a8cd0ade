// Decides what a paste or a plain form means where a review is told in words. Each function gives undefined if the exact reading stands.

import type { Call } from '../../../core/call.ts'
import { sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import { findTimeline } from '../../../values/timeline/find.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { hasOutage, loggedIncidents, type Review } from '../../features/review/reading.ts'
import { partsOf } from '../tagger/parts.ts'
import { hasBeenQuiet, isAnotherIncident } from './begin.ts'
import { asWrites, inOrder, type ReadAlone, readParts } from './candidates.ts'
import { isRough } from './claims.ts'
import { lineCorrection } from './line-corrections.ts'
import { asNewReview, readOpening } from './outside.ts'
import { namingCall, readForReview, reviewGoingOn } from './read.ts'
import { sentencesOf } from './sentences.ts'
import { tagMessage } from './tag.ts'
import type { Tagged } from './tagged.ts'

const MOST_TIMES_IN_A_SENTENCE = 5

type Timeline = NonNullable<ReturnType<typeof findTimeline>>

/** A short story in prose is read like any sentence. A real paste stays one, but may begin another review. */
async function rereadPaste(
  call: Call,
  { isProse, entries }: Timeline,
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const review = await reviewGoingOn(readerContext)
  const isSentence = isProse && !message.text.includes('\n') && entries.length <= MOST_TIMES_IN_A_SENTENCE
  const beginsWithTime = chatValuesIn(message.text).some(({ kind, from }) => kind === 'time' && from === 0)
  if (isSentence && (review || !beginsWithTime)) return readForReview(message, readerContext, review, readAlone)
  if (!(review ? context.asker.direct : hasOutage(thread.subject))) return undefined
  const tagged = await tagMessage(message, readerContext)
  const isNew =
    !review || (!isProse && isAnotherIncident(tagged)) || (hasBeenQuiet(review, context) && review.incidents[0])
  return isNew ? asNewReview([{ call }], tagged) : undefined
}

const setsSlot = ({ form, raw }: Call): boolean =>
  ['edit', 'end', 'tell', 'would'].includes(form) ||
  (form === 'log' && raw.when?.startsWith('since') === true) ||
  (form === 'note' && raw.time !== undefined)

/** Whether nothing is logged, and no paste or command has made the outage. */
const isToldInWords = (review: Review): boolean =>
  !loggedIncidents(review)[0] && (review.facts !== undefined || !review.incidents[0])

/** A plain correction goes to the slots, unless the tagger makes less of it. */
async function rereadCorrection(call: Call, tagged: Tagged, readAlone: ReadAlone): Promise<Candidate | undefined> {
  const ofLine = lineCorrection(tagged)
  if (ofLine) return inOrder(await asWrites(ofLine, tagged))
  if (call.raw.phase || !isToldInWords(tagged.review)) return undefined
  const read = inOrder(await readParts(tagged, readAlone, true))
  return read?.call.form === 'facts' && !read.call.raw.doubts ? read : undefined
}

/** A plain report such as "checkout went down at 14:02" fills the slots, unless it's of another incident or a further outage. */
async function rereadReport(call: Call, tagged: Tagged, readAlone: ReadAlone): Promise<Candidate | undefined> {
  if (isAnotherIncident(tagged))
    return call.form === 'log' ? asNewReview([{ call }], tagged) : readOpening(tagged, readAlone)
  const isFurther = call.form === 'would' && ANOTHER.test(tagged.message.masked)
  if (isFurther || !isToldInWords(tagged.review)) return undefined
  const read = inOrder(await readParts(tagged, readAlone))
  return read?.call.form === 'facts' ? read : undefined
}

const DOCUMENTS = new Map([
  ['postmortem', sloCall('postmortem')],
  ['summary', sloCall('review', { part: 'summary' })],
  ['timeline', sloCall('review', { part: 'timeline' })],
])
const REQUESTING = wordSet('ok now then and please write up draft give show me us the a')
/** Without one of these, "Write a timeline" is advice for next time. */
const HERE_AND_NOW = wordSet('now please me us the')

/** Takes a bare request for a document off the end of a labelled line. In an action, it may be the work to do. */
function splitOffRequest(call: Call): Candidate | undefined {
  const { text = '' } = call.raw
  const { from = 0 } = sentencesOf(text, []).at(-1) ?? {}
  const last = words(text.slice(from))
  const isListItem = /(?<!\S)\d\.$/.test(text.slice(0, from).trimEnd())
  if (isListItem || !last.some((word) => HERE_AND_NOW.has(word))) return undefined
  const [name = '', other] = last.filter((word) => !REQUESTING.has(word))
  const request = !other && DOCUMENTS.get(name)
  const line = request && linesToKeep(text.slice(0, from)).at(-1)
  if (!request || !line || line.kind === 'action') return undefined
  return inOrder([{ call: withArguments(call, { text: text.slice(0, from).trim() }) }, { call: request }])
}

export async function exactInReview(
  { call, isAnswer }: Candidate,
  message: Message,
  readerContext: ReaderContext,
  readAlone: ReadAlone,
): Promise<Candidate | undefined> {
  if (isAnswer || !readerContext.context.asker.conversation) return undefined
  if (findName(message.text, readerContext.slos))
    return namingCall(message, await reviewGoingOn(readerContext), readerContext.slos)
  const timeline = call.form === 'note' && call.raw.kind === 'timeline' && findTimeline(message.text)
  if (timeline) return rereadPaste(call, timeline, message, readerContext, readAlone)
  if (call.form === 'note' && !call.raw.time && !call.raw.incident) return splitOffRequest(call)
  // In a review, "help me write the postmortem" wants the document, and not the manual.
  const wantsDocument =
    call.form === 'help-entry' &&
    !message.asks &&
    words(message.text).length > 2 &&
    partsOf(message.text).some(({ kind }) => kind === 'postmortem')
  if (wantsDocument && (await reviewGoingOn(readerContext))?.incidents[0]) return { call: sloCall('postmortem') }
  if (!setsSlot(call) || message.mood === 'hypothetical') return undefined
  if (!(await reviewGoingOn(readerContext))) {
    // Only the slots remember that a time was rough.
    const isRoughReport =
      call.form === 'would' &&
      !message.asks &&
      chatValuesIn(message.text).some((value) => value.kind === 'time' && isRough(value, message.text))
    return isRoughReport ? readForReview(message, readerContext, undefined, readAlone) : undefined
  }
  const reread = call.form === 'edit' ? rereadCorrection : rereadReport
  return reread(call, await tagMessage(message, readerContext), readAlone)
}
