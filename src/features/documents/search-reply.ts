// Shows what a search has found: the answer if it's sure, or else a list.

import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import {
  asChoices,
  type Block,
  type Button,
  buttons,
  compact,
  list,
  menu,
  type Reply,
  spans,
  type Text,
  text,
} from '../../core/reply.ts'
import { quoted } from '../../lib/refusal.ts'
import { sourceText } from './document.ts'
import { outlineOf } from './outline.ts'
import type { Role } from './postmortem.ts'
import { hasSubject, type Query } from './query.ts'
import type { Corpus } from './readable.ts'
import { type DocumentHit, unmatchedText } from './search.ts'
import { answerButton, showAnswer } from './show.ts'

export type Shown = Pick<Reply, 'blocks' | 'parts'>

/** A match that isn't a document, such as an incident. */
export interface OtherMatch {
  readonly line: Text
  open(): Button | undefined
}

type Match = DocumentHit | OtherMatch

export interface Found {
  readonly query: Query
  readonly corpus: Corpus
  /** The best first. */
  readonly matches: readonly Match[]
}

const MOST_LISTED = 3

const openButton = (match: Match, context: Context): Button | undefined =>
  'open' in match ? match.open() : answerButton(match, context)

/** A button's call is stored, so it only has the words of a paste that were searched for. */
function resultsCall({ query }: Found, { files }: Context): Call {
  const matched = new Set(query.terms.filter(({ frequency }) => frequency > 0).map(({ word }) => word))
  const words = query.isLong || files.length > 0 ? [...matched].join(' ') : query.text
  return homeCall('search-results', { words })
}

function documentLead({ item, literal }: DocumentHit): Block {
  const source = sourceText(item)
  if (!literal || item.title.includes(literal)) return text('From ', ...source, ':')
  return text(...source, ` has ${quoted(literal.replace(/\s+/g, ' '), 80)}:`)
}

/** The one part of a postmortem that a follow-up asks for. */
function askedPart({ text: words, aspects }: Query): Role | undefined {
  if (hasSubject(words)) return undefined
  const fix = aspects.includes('fix')
  const cause = aspects.includes('reason')
  return fix === cause ? undefined : fix ? 'fix' : 'cause'
}

/** @param related it gets a line under the answer, and a button before the other matches */
export async function documentReply(
  hit: DocumentHit,
  found: Found,
  context: Context,
  related?: OtherMatch,
): Promise<Shown> {
  const shown = await showAnswer(hit.item, hit.at, context, askedPart(found.query))
  const others = found.matches.filter((match) => match !== hit)
  const next = related ?? others[0]
  const more = others.length > 1 && context.button('More results', resultsCall(found, context))
  const row = compact([
    ...shown.buttons.slice(0, 2),
    next && (!more || shown.buttons.length < 2 || related) && openButton(next, context),
    more,
  ])
  const blocks = compact([
    documentLead(hit),
    ...shown.blocks,
    related && text(...related.line),
    ...buttons(row.slice(0, MOST_LISTED)),
  ])
  return { blocks, parts: shown.parts }
}

/** The best three, each with a line of prose and a button that shows its answer. */
export async function listReply({ matches, corpus, query }: Found, context: Context): Promise<Shown> {
  // It needs the Markdown parser, which is only loaded when a document is shown.
  const { teaserOf } = await import('./teaser.ts')
  const listed = matches.slice(0, MOST_LISTED)
  const lines = listed.map((match) => {
    if ('open' in match) return match.line
    const teaser = teaserOf(match, query)
    return spans(...sourceText(match.item), teaser && `: ${teaser}`)
  })
  const lead = unmatchedText(corpus, query) || "I'm not sure that your documents cover that. "
  const open = (some: readonly Match[]) => some.map((match) => openButton(match, context))
  return {
    blocks: [
      text(lead, listed.length > 1 ? 'These are the closest:' : 'This is the closest:'),
      list(lines),
      ...buttons(asChoices(open(listed))),
      ...menu('More results', open(matches.slice(MOST_LISTED))),
    ],
  }
}

function matchEntry(match: Match): Text {
  if ('open' in match) return match.line
  const heading = outlineOf(match.item)[match.at]?.section.heading
  return spans(...sourceText(match.item), heading && heading !== match.item.title && `, under ${quoted(heading, 60)}`)
}

export function allMatchesBlocks({ matches }: Found, context: Context): Block[] {
  return [
    text('These are the closest, the best first:'),
    list(matches.map(matchEntry), true),
    ...menu(
      'Open one',
      matches.map((match) => openButton(match, context)),
    ),
  ]
}
