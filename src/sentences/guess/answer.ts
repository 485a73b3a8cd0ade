// Finds the one call that answers free words: a guess, checked against what the library, the documents and help offer.

import { askToConfirm, confirmingWrite } from '../../core/ask-first.ts'
import { type Call, homeCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import { type Candidate, orQuestionBack } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { askAwaited } from '../../features/budgets/missing-values.ts'
import { isPostmortem } from '../../features/documents/document.ts'
import { outlineOf } from '../../features/documents/outline.ts'
import { findDocument } from '../../features/documents/readable.ts'
import { kindOfLabel } from '../../features/record/entry-kinds.ts'
import { Refusal } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { readAlert, searchableText } from '../../values/alert-names.ts'
import type { Pointer } from '../../values/pointer.ts'
import { namesNothing, pointsAtMessage } from '../alerts/questions.ts'
import { listPointerIn } from '../forms/find-action.ts'
import { matchWhole } from '../forms/templates/template.ts'
import type { OpenMessage, Scene } from '../message.ts'
import { isReview } from '../thread.ts'
import { isWrite } from './call-kinds.ts'
import { guessCall } from './decide.ts'
import { speechIn } from './models/speech.ts'
import { withChecks } from './record-questions/checks.ts'
import { orFromReview } from './record-questions/incident-question.ts'
import { withBestSource } from './sources/best.ts'

/** A guess never writes by itself, so a call that would write becomes a question with a Yes. */
async function askBeforeWriting(candidate: Candidate, { context }: Scene): Promise<Candidate> {
  if (candidate.ask || !isWrite(candidate.call, context)) return candidate
  const confirming = await confirmingWrite(candidate, context)
  return confirming.ask ? confirming : { ...candidate, ask: askToConfirm('Should I save that?', candidate.call) }
}

/** Asks for a value that a typed command may leave out, but that this question needs. */
function askForAwaitedValue(candidate: Candidate, { context }: Scene): Candidate {
  const question = candidate.next?.question
  if (candidate.ask || !question) return candidate
  const isInThread = context.asker.conversation !== undefined
  const ask = askAwaited(question, candidate.call, isInThread)
  return ask ? { ...candidate, ask } : candidate
}

/** Reads a message that points at something else: the alert above it, or a document that the thread has shown. */
async function readPointer(message: Message, scene: Scene): Promise<Candidate | undefined> {
  const above = await callAboutMessageAbove(message, scene)
  return above ? { call: above } : readDocumentPointer(listPointerIn(message.unquotedText), message, scene)
}

/** The call or the question back for a message: the reader's guess, unless the library, the documents or help answer it better. */
export async function answerFor({ message, scene }: OpenMessage): Promise<Candidate> {
  const pointed = await orQuestionBack(() => readPointer(message, scene))
  if (pointed) return pointed
  const { candidate, stage } = await guessCall(message, scene)
  const isSettled =
    stage === 'plain' || stage === 'result' || (candidate.isCertain && candidate.call.command === 'slo')
  const best = isSettled ? candidate : await withBestSource(candidate, message, scene)
  const checked = withChecks(orFromReview(best, message, scene), message, scene)
  return askBeforeWriting(askForAwaitedValue(checked, scene), scene)
}

/** Whether a message may be about the alert above it, since it names no subject and isn't small talk: "can I ignore this?". */
const mayMeanAlert = (message: Message): boolean =>
  (message.asks || speechIn(message).talk < 0.5) && namesNothing(message)

/** Takes "seen this before?" to be about the message that it stands under. Throws a Refusal if that can't be read. */
async function callAboutMessageAbove(message: Message, { context }: Scene): Promise<Call | undefined> {
  const { asker, thread, overhears } = context
  const hasSubject = thread.subject ?? thread.term ?? thread.question ?? thread.document
  const isPointing = pointsAtMessage(message.text)
  const hasMessageAbove = asker.repliedTo ?? asker.parent
  if (hasSubject || !hasMessageAbove) return undefined
  if (!isPointing && !mayMeanAlert(message)) return undefined
  const above = asker.repliedTo ?? (overhears ? await ifAnswered(asker.parent?.()) : undefined)
  const words = above && searchableText(`${above.text}\n${above.forwarded ?? ''}`.trim())
  // A question such as "can I ignore this?" only gets a search under an alert.
  if (words && (isPointing || readAlert(words))) return homeCall('search', { words })
  if (!isPointing) return undefined
  throw new Refusal(
    'no-history',
    "I can't read the message above. Choose “Find the runbook” in its menu, or paste it here.",
  )
}

/** Reads "the second one" after a list of documents, and "what were the lessons?" after a quote from one. */
async function readDocumentPointer(
  { ordinal }: Pointer,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const { document: id, answered, listed = [] } = thread
  if (!id && answered !== 'document-list') return undefined
  const match = (template: string) => matchWhole(template, message, readerContext)
  // Without an ordinal, the index is past the end, so no item is picked.
  const item = listed[ordinal ?? listed.length]
  if (item?.id && match('[<read>] the {term} one')) return { call: homeCall('read', { id: item.id }) }
  // In a review, these ask for its own postmortem and entries.
  if (!id || isReview(thread)) return undefined
  if (match('<read> <whole>')) return { call: homeCall('read', { id }) }
  const sectionAsked = match('<section>')
  const document = sectionAsked && (await findDocument(id, context))
  if (!document || !isPostmortem(document)) return undefined
  const kind = sectionAsked.label ? kindOfLabel(sectionAsked.label) : 'lesson'
  // The search finds these, also under other headings.
  if (kind === 'cause' || kind === 'fix') return undefined
  const [start, other] = outlineOf(document).filter(
    ({ section, index }) => index === section.start && kindOfLabel(section.heading) === kind,
  )
  if (start && !other) return { call: homeCall('read', { id, to: `${start.index}` }) }
  return {
    call: homeCall('read', { id }),
    readings: ["I found no single section on that, so that's the document from its start."],
  }
}
