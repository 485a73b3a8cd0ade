// /slo ask: answers a question by quoting the review's entries, or else the team's documents.

import { z } from 'zod'
import { homeCall, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { buttons, compact, list, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import { answerCall } from '../../concepts/calls.ts'
import { parseQuery } from '../../documents/query.ts'
import { loadCorpus } from '../../documents/readable.ts'
import { searchDocuments } from '../../documents/search.ts'
import { entryTitle } from '../../record/entry-kinds.ts'
import { entriesJson, entryFields } from '../entries/describe.ts'
import { WHICH } from '../find.ts'
import { freeText, prose } from '../options.ts'
import { bestMatches } from '../questions/moments.ts'
import { labelledEntry } from './review.ts'
import { notesOf } from './story.ts'
import { findView, unreadText, type View } from './view.ts'

export const quotesAnswer = z.strictObject({ type: z.literal('quotes'), lines: z.array(entryFields) })

const MOST_QUOTES = 5

/** Finds the entries of a list such as "cause 1; timeline 4". Undefined if any is unknown, so that a wrong name doesn't lead to the answer that the review lacks it. */
function entriesNamed(names: string, { entries }: View): Entry[] | undefined {
  if (names.toLowerCase() === 'none') return []
  const named = names
    .split(/[;,]/)
    .map((name) => entries.find(({ kind, number }) => `${kind} ${number}` === name.trim().toLowerCase()))
  return named.every((entry) => entry !== undefined) ? [...new Set(named)] : undefined
}

/** The entries with the most of the question's words. An entry's kind counts as one of its words. */
function bestEntries(question: string, view: View): Entry[] {
  const entries = [...view.entries, ...view.unsorted]
  const best = bestMatches(entries, question, (entry) => `${entryTitle(entry.kind)} ${entry.text}`)
  return best.length === 0 && question === 'fix' ? stepBeforeRecovery(view) : best
}

/** The timeline's last plain event before the recovery, if any. It comes closest to a fix that nobody has recorded. */
function stepBeforeRecovery({ entries }: View): Entry[] {
  const steps = entries.filter(({ kind, happenedAt }) => kind === 'timeline' && happenedAt !== null)
  const inOrder = steps.toSorted((a, b) => (a.happenedAt ?? 0) - (b.happenedAt ?? 0))
  const recoveryAt = inOrder.findLastIndex(({ role }) => role === 'end')
  const step = inOrder[recoveryAt - 1]
  return step && !step.role ? [step] : []
}

async function hasDocument(words: string, context: Context): Promise<boolean> {
  const corpus = await loadCorpus(context)
  return (await searchDocuments(corpus, parseQuery(words, corpus.indexes))).length > 0
}

function notFoundText(view: View): string {
  const notes = notesOf(view).join('; ')
  return compact([
    unreadText(view) || "I can't find that in the review.",
    notes && `The incident's note is ${quoted(notes, 400)}.`,
  ]).join(' ')
}

export const ask = subcommand({
  about: 'Answer a question in words, from the review, the thread and the other incidents',
  hidden: 'askable',
  options: {
    question: optional(prose, 'The question'),
    lines: optional(freeText, 'Entries that answer it, such as "cause 1; timeline 4", or "none"'),
    term: optional(freeText, 'A term to look up in the library for it'),
    ...WHICH,
    search: optional(freeText, 'Words to find in documents'),
  },
  async run({ question, lines: names, term, search, ...which }, context, raw): Promise<Reply> {
    if (search && (await hasDocument(search, context)))
      return delegateTo(homeCall('search', { words: search }), context)
    const view = await findView(which, sloCall('ask', raw), context)
    const named = names === undefined ? undefined : entriesNamed(names, view)
    if (!named && question === undefined)
      throw new Refusal('missing', 'What do you want to know about the incident?', '/slo review', [], 'question')

    const all = named ?? bestEntries(question ?? '', view)
    const entries = all.slice(0, MOST_QUOTES)
    const lead = named ? 'From the review' : 'This comes closest in the review'
    const more = all.length > entries.length ? ` (${entries.length} of ${all.length})` : ''
    const blocks =
      entries.length > 0
        ? [text(`${lead}${more}:`), list(entries.map((entry) => labelledEntry(entry, view)))]
        : [text(notFoundText(view))]
    const answer: z.infer<typeof quotesAnswer> = { type: 'quotes', lines: entriesJson(entries, view.history) }
    return {
      blocks: [...blocks, ...buttons([term && context.button('Look up the term', answerCall({ term }))])],
      answer,
      thread: { review: view.review.id },
    }
  },
})
