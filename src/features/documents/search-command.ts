// The documents' part of /nines search: shows the answer if it's sure, or else a list.

import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { needed } from '../../core/option.ts'
import {
  asChoices,
  type Block,
  buttons,
  caveat,
  compact,
  list,
  menu,
  type Reply,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { quoted } from '../../lib/refusal.ts'
import { passage } from '../../values/simple-kinds.ts'
import { documentToJson, SEARCH_EXAMPLE, sourceText } from './document.ts'
import type { Role } from './excerpt.ts'
import { outlineOf } from './outline.ts'
import { hasSubject, parseQuery, type Query, tellingLines } from './query.ts'
import { type Corpus, documentIn, limitText, loadCorpus, notSearchedText } from './readable.ts'
import { type DocumentHit, searchDocuments, searchWithin, unmatchedText } from './search.ts'
import { answerButton, showAnswer } from './show.ts'

const options = {
  words: needed(
    { ...passage, example: SEARCH_EXAMPLE },
    'A few words, a question or an error',
    'What should I search for?',
  ),
}

export const SEARCH = { about: 'Search your postmortems, runbooks and incidents', options, example: SEARCH_EXAMPLE }

/** Words without a subject, such as "how did we fix it?", are about the document that was quoted last. */
export async function findDocuments(words: string, corpus: Corpus, { thread }: Context) {
  const query = parseQuery(tellingLines(words), corpus.indexes)
  const lastQuoted = hasSubject(words) ? undefined : documentIn(corpus, thread.document)
  const matches = lastQuoted ? searchWithin(lastQuoted, query) : await searchDocuments(corpus, query)
  const documents = matches.map(({ item, passages }) => documentToJson(item, passages[0].text))
  return { query, corpus, matches, answer: { type: 'documents', documents } as const }
}

export async function replyToWords(
  words: string,
  shows: 'best' | 'all',
  corpus: Corpus,
  context: Context,
): Promise<Reply> {
  const search = await findDocuments(words, corpus, context)
  const { answer, matches } = search
  const [best] = matches
  if (!best) {
    const why = corpus.gap ?? (await limitText(corpus, context))
    return { blocks: [text('I found no document with those words.', why && ` ${why}`)], answer }
  }
  if (shows === 'all') return { blocks: allHitsBlocks(matches, context), answer }

  const isProven = best.proof !== undefined
  const shown = await (isProven ? answerReply(best, search, context) : closestReply(search, context))
  const thread = { document: isProven ? best.item.id : undefined }
  return withParts<Reply>({ ...shown, answer, thread }, caveat(notSearchedText(corpus, isProven)))
}

export const searchResults = subcommand({
  about: 'All that a search has found',
  hidden: 'plumbing',
  options,
  run: async ({ words }, context): Promise<Reply> => replyToWords(words, 'all', await loadCorpus(context), context),
})

type Search = Awaited<ReturnType<typeof findDocuments>>

const MOST_LISTED = 3

/** A button's call is stored, so it only has the words of a paste that were searched for. */
function moreResultsCall(query: Query, { files }: Context): Call {
  const matched = new Set(query.terms.filter(({ frequency }) => frequency > 0).map(({ word }) => word))
  const words = query.isLong || files.length > 0 ? [...matched].join(' ') : query.text
  return homeCall('search-results', { words })
}

/** The one part of a postmortem that a follow-up asks for. */
function askedPart({ text: words, aspects }: Query): Role | undefined {
  const asksForFix = aspects.includes('fix')
  if (hasSubject(words) || asksForFix === aspects.includes('reason')) return undefined
  return asksForFix ? 'fix' : 'cause'
}

/** Quotes the hit that is sure. Its third button leads to the other hits. */
async function answerReply(hit: DocumentHit, { matches, query }: Search, context: Context) {
  const { item, literal, at } = hit
  const shown = await showAnswer(item, at, context, askedPart(query))
  const lead =
    literal && !item.title.includes(literal)
      ? text(...sourceText(item), ` has ${quoted(literal.replace(/\s+/g, ' '), 80)}:`)
      : text('From ', ...sourceText(item), ':')
  const [, second, third] = matches
  const moreResults = third && context.button('More results', moreResultsCall(query, context))
  const hasRoomForSecond = !moreResults || shown.buttons.length < 2
  const row = compact([
    ...shown.buttons.slice(0, 2),
    second && hasRoomForSecond && answerButton(second, context),
    moreResults,
  ])
  return { blocks: [lead, ...shown.blocks, ...buttons(row)], parts: shown.parts }
}

/** The best three, each with a line of prose and a button that shows its answer. */
async function closestReply({ matches, corpus, query }: Search, context: Context) {
  // It needs the Markdown parser, which is only loaded when a document is shown.
  const { teaserOf } = await import('./teaser.ts')
  const lines = matches.slice(0, MOST_LISTED).map((hit) => {
    const teaser = teaserOf(hit, query)
    return spans(...sourceText(hit.item), teaser && `: ${teaser}`)
  })
  const lead = unmatchedText(corpus, query) || "I'm not sure that your documents cover that. "
  const choices = matches.map((hit) => answerButton(hit, context))
  return {
    blocks: [
      text(lead, lines.length > 1 ? 'These are the closest:' : 'This is the closest:'),
      list(lines),
      ...buttons(asChoices(choices.slice(0, MOST_LISTED))),
      ...menu('More results', choices.slice(MOST_LISTED)),
    ],
  }
}

function allHitsBlocks(hits: readonly DocumentHit[], context: Context): Block[] {
  const lines = hits.map(({ item, at }) => {
    const heading = outlineOf(item)[at]?.section.heading
    return spans(...sourceText(item), heading && heading !== item.title && `, under ${quoted(heading, 60)}`)
  })
  const choices = hits.map((hit) => answerButton(hit, context))
  return [text('These are the closest, the best first:'), list(lines, true), ...menu('Open one', choices)]
}
