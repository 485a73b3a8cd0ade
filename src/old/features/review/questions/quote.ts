// /slo ask: answers a question in the language model's words. If it can't or may not write, the team's own lines are quoted instead.

import { z } from 'zod'
import { MODEL_FAILED } from '../../../../assistant/model-words.ts'
import { type Raw, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { bold, buttons, compact, link, list, spans, type Text, text } from '../../../../core/reply.ts'
import { documentsField } from '../../../../documents/document.ts'
import { loadCorpus } from '../../../../documents/readable.ts'
import { termsOfWord, wordsIn } from '../../../../documents/terms.ts'
import { shortened } from '../../../../format/text.ts'
import { timeBeside } from '../../../../incidents/instants.ts'
import { freeText, prose } from '../../../../incidents/options.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { ReviewLine } from '../../../../store/schema.ts'
import { readAlert } from '../../../../values/alert-names.ts'
import { bestMatches } from '../../../../values/best-matches.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { actionText } from '../../../replies/action-text.ts'
import { writerOf } from '../../../replies/writer.ts'
import { WHICH } from '../../slo/edit.ts'
import { titleOfLine } from '../record/cause-and-fix.ts'
import { findReview, pointerTo, type Which } from '../record/find.ts'
import { fieldsOfLine, lineFields } from '../record/json.ts'
import { threadReview } from '../record/load.ts'
import { asSharedReview, channelOf } from '../record/read-only.ts'
import { incidentNotes, type Review } from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { searchReply } from '../search/search.ts'
import { assumedText, hiddenText, waitingText } from '../wording/caveats.ts'
import { answerInWords } from './model-answer.ts'

export const quotesAnswer = z.strictObject({
  type: z.literal('quotes'),
  lines: z.array(lineFields),
  /** What a language model answered. It can stand beside the fields of any other answer too. */
  words: z.string().optional(),
  /** The documents that it cites or offers. They can stand in any other answer too. */
  documents: documentsField.optional(),
})

const MOST = { quotes: 5, quote: 400, forModel: 300 }

const lineId = ({ kind, number }: ReviewLine): string => `${kind} ${number}`

/**
 * Finds the lines with these ids. Returns undefined if any id is unknown, so that a wrong id doesn't lead to the answer
 * that the review lacks it.
 */
function linesNamed(ids: string, { lines }: Review): readonly ReviewLine[] | undefined {
  if (ids.toLowerCase() === 'none') return []
  const found = ids.split(/[;,]/).map((id) => lines.find((line) => lineId(line) === id.trim().toLowerCase()))
  return found.every((line) => line !== undefined) ? [...new Set(found)] : undefined
}

function lineLabel(line: ReviewLine, review: Review): string {
  const [{ kind, happenedAt }, { incidents, clock }] = [line, review]
  const time = happenedAt !== null && timeBeside(happenedAt, incidents[0]?.startsAt ?? happenedAt, clock.zone)
  return [kind !== 'timeline' && titleOfLine(line, review), time].filter(Boolean).join(', ')
}

/** Has the model pick the lines that answer the question. Returns undefined if there's no model or the model fails. */
async function linesPicked(
  question: string,
  review: Review,
  { model }: Context,
): Promise<readonly ReviewLine[] | undefined> {
  if (review.lines.length === 0) return []
  const picked = await model?.pick({
    task: "These are the lines of an incident's review.",
    roles: { answer: 'the few lines that answer the question, the best first. None if no line answers it' },
    about: `Question: ${question}`,
    items: review.lines.map((line) => `${lineLabel(line, review)}: ${shortened(line.text, MOST.forModel)}`),
  })
  return picked?.answer.flatMap((at) => review.lines[at] ?? [])
}

export function quoteLine(line: ReviewLine, review: Review): Text {
  const sentence = `“${shortened(line.text, MOST.quote)}”`
  const whole =
    line.kind === 'action'
      ? `${actionText({ ...line, text: sentence }, review.clock)}${line.done ? ', done' : ''}`
      : sentence
  return spans(
    bold(`${lineLabel(line, review)}:`),
    ` ${whole}`,
    line.author !== line.owner && line.author && ` (${line.author})`,
    ...(line.link ? [' (', link('source', line.link), ')'] : []),
  )
}

/**
 * Answers a question by quoting lines of the review.
 * @param ids the ids of the lines that a model has already picked, if any
 */
async function quotesReply(
  question: string | undefined,
  ids: string | undefined,
  which: Which,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const review = await findReview(which, context, sloCall('ask', raw))
  // The model that translates messages only sees the thread's own review, so its ids don't apply to another review.
  const isSeen = question === undefined || (await threadReview(context)).key.review === review.key.review
  const named = ids !== undefined && isSeen ? linesNamed(ids, review) : undefined
  if (!named && question === undefined)
    throw new Refusal('missing', 'What do you want to know about the incident?', '/slo review', [], 'question')
  const chosen = named ?? (await linesPicked(question ?? '', review, context))
  const all = chosen ?? bestMatches(review.lines, question ?? '')
  const lines = all.slice(0, MOST.quotes)
  const answer: z.infer<typeof quotesAnswer> = { type: 'quotes', lines: lines.map(fieldsOfLine) }
  const thread = threadAfter(review, context)
  const assumed = assumedText(review, which, context)
  if (lines.length === 0) {
    const notes = incidentNotes(review)
    const more = compact([
      hiddenText(review),
      notes && `The incident's note is “${shortened(notes, MOST.quote)}”.`,
      waitingText(review),
    ])
    const shared = asSharedReview(review, context)
    const edit = !shared && context.button('Edit the review', sloCall('record', pointerTo(review)))
    const hint =
      more.join(' ') ||
      (shared
        ? `If you know, tell me in ${channelOf(shared.slo)}.`
        : "If you know, tell me and I'll keep it with the review.")
    return {
      blocks: [...assumed, text(`I can't find that in the review's lines. ${hint}`), ...buttons([edit])],
      answer,
      thread,
    }
  }
  const lead = chosen ? 'From the review' : 'These lines of the review have words of your question'
  const more = all.length > lines.length ? ` (${lines.length} of ${all.length} lines)` : ''
  const quotes = lines.map((line) => quoteLine(line, review))
  return { blocks: [...assumed, text(`${lead}${more}:`), list(quotes)], answer, thread }
}

/** The words of the model's first search that some document has. A reply would name the others, which are only the model's. */
async function wordsInDocuments(searches: string | undefined, context: Context): Promise<string> {
  if (searches === undefined) return ''
  if (readAlert(searches)) return searches
  const { indexes } = await loadCorpus(context)
  const isKnown = (term: string): boolean => indexes.some((index) => index.frequency(term) > 0)
  const words = wordsIn(searches.split(';')[0] ?? '').filter((word) => termsOfWord(word).length > 0)
  return words.filter((word) => termsOfWord(word).every(isKnown)).join(' ')
}

const afterFailure = (reply: Reply): Reply => ({ ...reply, blocks: [text(MODEL_FAILED), ...reply.blocks] })

export const askSubcommand = subcommand({
  about: 'Answer a question in words, from the review, the thread and the other incidents',
  traits: { staysInReview: true, asksModel: true, readsShared: true },
  inThread: 'uses-outage',
  hidden: 'askable',
  waits: true,
  options: {
    question: optional(prose, 'The question'),
    lines: optional(freeText, 'Lines that answer it, such as "cause 1; timeline 4", or "none"'),
    term: optional(freeText, 'A term to look up in the library for it'),
    ...WHICH,
    search: optional(freeText, 'Words to find in documents'),
  },
  async run({ question, lines, term, search, ...which }, context, raw): Promise<Reply> {
    const writer = writerOf(context)
    const known = await wordsInDocuments(search, context)
    const mayQuoteDocuments = known !== ''
    const quoteDocuments = (): Promise<Reply> => searchReply(known, 'best', context)
    if (!writer && mayQuoteDocuments) return quoteDocuments()
    if (!writer || question === undefined) return quotesReply(question, lines, which, context, raw)
    const words = await answerInWords({ question, term, search, ...which }, writer, context)
    if (typeof words !== 'string') return words
    if (words === 'failed' && mayQuoteDocuments) return afterFailure(await quoteDocuments())
    if (readAlert(known)) return quoteDocuments()
    const { subject } = context.thread
    // Quotes from an incident that nobody has named would be about something else.
    const isAboutTerm = term !== undefined && term === question
    if (isAboutTerm || (!hasOutage(subject) && !subject?.review && !which.incident))
      throw new Refusal(
        'not-known',
        words === 'failed' ? `${MODEL_FAILED} Try again in a minute.` : "I can't answer that.",
      )
    const quotes = await quotesReply(question, lines, which, { ...context, model: undefined }, raw)
    return words === 'failed' ? afterFailure(quotes) : quotes
  },
})
