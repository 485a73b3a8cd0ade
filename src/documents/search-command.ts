// /nines search: finds the answer to some words, an error or an alert in the team's documents.

import { z } from 'zod'
import type { Context } from '../core/context.ts'
import { needed } from '../core/option.ts'
import { caveat, withParts } from '../core/parts.ts'
import { type Reply, text } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import { readAlert } from '../values/alert-names.ts'
import { passage } from '../values/literals.ts'
import { isOnlyLink, runbookReply } from './alert-reply.ts'
import { documentsField, documentToJson, SEARCH_EXAMPLE } from './document.ts'
import { limitText } from './nothing-found.ts'
import { hasSubject, parseQuery, tellingLines } from './query.ts'
import { type Corpus, documentIn, loadCorpus, notSearchedText } from './readable.ts'
import { documentsOfAlert } from './runbooks.ts'
import { searchDocuments, searchWithin } from './search.ts'
import { allMatchesBlocks, documentReply, listReply } from './search-reply.ts'

export const searchAnswer = z.strictObject({ type: z.literal('documents'), documents: documentsField })

const options = {
  words: needed(
    { ...passage, example: SEARCH_EXAMPLE },
    'A few words, a question or an error',
    'What should I search for?',
  ),
}

export const SEARCH = { about: 'Search your postmortems, runbooks and incidents', options, example: SEARCH_EXAMPLE }
export const SEARCH_RESULTS = { about: 'All that a search has found', hidden: 'plumbing', options } as const

/** Words without a subject, such as "how did we fix it?", are about the document that was quoted last. */
export async function findDocuments(words: string, corpus: Corpus, { thread }: Context) {
  const query = parseQuery(tellingLines(words), corpus.indexes)
  const quoted = hasSubject(words) ? undefined : documentIn(corpus, thread.document)
  const matches = quoted ? searchWithin(quoted, query) : await searchDocuments(corpus, query)
  const documents = matches.map(({ item, passages }) => documentToJson(item, passages[0].text))
  return { query, corpus, matches, answer: { type: 'documents', documents } as const }
}

/** Undefined if the words aren't an alert's. */
async function replyToAlert(words: string, corpus: Corpus, context: Context): Promise<Reply | undefined> {
  const alert = readAlert(words)
  if (!alert) return undefined
  const found = documentsOfAlert(alert, corpus)
  if (isOnlyLink(alert, found)) return undefined
  const limit = found.runbooks.length === 0 && (await limitText(corpus, context))
  return withParts(await runbookReply(alert, found, corpus, context), caveat(limit))
}

async function replyToWords(words: string, shows: 'best' | 'all', corpus: Corpus, context: Context): Promise<Reply> {
  const { answer, ...found } = await findDocuments(words, corpus, context)
  const [best] = found.matches
  if (!best) {
    const why = corpus.gap ?? (await limitText(corpus, context))
    return { blocks: [text('I found no document with those words.', why && ` ${why}`)], answer }
  }
  if (shows === 'all') return { blocks: allMatchesBlocks(found, context), answer }

  const isSure = best.proof !== undefined
  const shown = await (isSure ? documentReply(best, found, context) : listReply(found, context))
  const thread = { document: isSure ? best.item.id : undefined }
  return withParts<Reply>({ ...shown, answer, thread }, caveat(notSearchedText(corpus, isSure)))
}

export const search = subcommand({
  ...SEARCH,
  regardless: true,
  async run({ words }, context): Promise<Reply> {
    const corpus = await loadCorpus(context)
    return (await replyToAlert(words, corpus, context)) ?? replyToWords(words, 'best', corpus, context)
  },
})

export const searchResults = subcommand({
  ...SEARCH_RESULTS,
  run: async ({ words }, context): Promise<Reply> => replyToWords(words, 'all', await loadCorpus(context), context),
})
