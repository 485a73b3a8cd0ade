// The documents' part of /nines search: finds the answer to some words or an error in them.

import type { Context } from '../../core/context.ts'
import { needed } from '../../core/option.ts'
import { caveat, type Reply, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { passage } from '../../values/literals.ts'
import { documentToJson, SEARCH_EXAMPLE } from './document.ts'
import { limitText } from './nothing-found.ts'
import { hasSubject, parseQuery, tellingLines } from './query.ts'
import { type Corpus, documentIn, loadCorpus, notSearchedText } from './readable.ts'
import { searchDocuments, searchWithin } from './search.ts'
import { allMatchesBlocks, documentReply, listReply } from './search-reply.ts'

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

export async function replyToWords(
  words: string,
  shows: 'best' | 'all',
  corpus: Corpus,
  context: Context,
): Promise<Reply> {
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

export const searchResults = subcommand({
  ...SEARCH_RESULTS,
  run: async ({ words }, context): Promise<Reply> => replyToWords(words, 'all', await loadCorpus(context), context),
})
