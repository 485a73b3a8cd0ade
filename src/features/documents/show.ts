// Shows a part of a document in a reply, with the buttons that lead on. The search and Read on both use it.

import { homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Block, type Button, caveat, compact, note, type Part, text } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { plural } from '../../lib/format/numbers.ts'
import { cut, listText, shortened } from '../../lib/format/text.ts'
import { isPostmortem } from './document.ts'
import { type Excerpt, excerptAt, postmortemExcerpt, ROOM, type Role, sectionExcerpt, stepsAfter } from './excerpt.ts'
import { fieldsOf } from './front-matter.ts'
import { type Outline, outlineOf, totalSize } from './outline.ts'
import { printParagraphs } from './paragraphs.ts'

const LONGEST = { label: 50, field: 80 }
export const MOST_NAMED = 3

/** "a, b, c and 2 more" */
export function firstNamesText(names: readonly string[]): string {
  const unnamed = names.length - MOST_NAMED
  return listText(unnamed > 0 ? [...names.slice(0, MOST_NAMED), `${unnamed} more`] : names)
}

/** Where a button opens a document. `part` is the number of a passage, and the others are indexes of pieces. See the subcommand `read`. */
export type Position = { readonly [name in 'part' | 'at' | 'from' | 'to']?: number | undefined }

/** A button that opens a document at a position. It's labelled with the title by default. */
export function documentButton(
  document: Omit<Document, 'text'>,
  position: Position,
  context: Context,
  label?: string,
): Button | undefined {
  const { id, digest, title } = document
  const short = title.length > LONGEST.label ? `${cut(title, LONGEST.label - 1).trimEnd()}…` : title
  const numbers = Object.fromEntries(Object.entries(position).map(([name, number]) => [name, String(number)]))
  return context.button(label ?? short, homeCall('read', { id, version: digest, ...numbers }))
}

/** A button that opens a document at a passage. */
export const readButton = (
  document: Omit<Document, 'text'>,
  part: number,
  context: Context,
  label?: string,
): Button | undefined => documentButton(document, { part }, context, label)

export const answerButton = (
  { item, at }: { readonly item: Document; readonly at: number },
  context: Context,
): Button | undefined => documentButton(item, { at }, context)

/** What goes under the line that names a document. */
interface ShownDocument {
  readonly blocks: readonly Block[]
  /** The most useful first. */
  readonly buttons: readonly Button[]
  readonly parts: readonly Part[]
  /** What it shows, as Markdown. */
  readonly markdown: string
}

function whatFollowsText(outline: Outline, excerpt: Excerpt): string | undefined {
  const steps = stepsAfter(outline, excerpt)
  if (steps === undefined) return undefined
  return steps > 0 ? `${plural(steps, 'more step')} ${steps === 1 ? 'follows' : 'follow'}.` : 'This section goes on.'
}

function smallPrint({ frontMatter }: Document, leftOut: readonly string[]): Part | undefined {
  const owner = shortened(fieldsOf(frontMatter, 'owner')[0] ?? '', LONGEST.field)
  const reviewed = shortened(fieldsOf(frontMatter, 'reviewed')[0] ?? '', LONGEST.field)
  const headings = leftOut.map((heading) => `“${shortened(heading, LONGEST.label)}”`)
  const sentences = [
    headings.length > 0 && `I left out ${firstNamesText(headings)}.`,
    owner && `Its owner is ${owner}.`,
    reviewed && `It was last reviewed on ${reviewed}.`,
  ]
  return note(compact(sentences).join(' '))
}

export async function showExcerpt(document: Document, excerpt: Excerpt, context: Context): Promise<ShownDocument> {
  const outline = outlineOf(document)
  const { pieces, next, isMidway, leftOut = [] } = excerpt
  // The Markdown parser takes a while to load, and many teams have no documents.
  const { excerptBlocks } = await import('./quote.ts')
  const end = whatFollowsText(outline, excerpt)
  const isFromStart = pieces.every(({ index }, at) => index === at) && leftOut.length === 0
  const { unread } = document.frontMatter
  return {
    blocks: compact([
      isMidway && text('This starts in the middle of a section, so steps before it may be missing.'),
      ...excerptBlocks(pieces, document),
      end && text(end),
    ]),
    buttons: compact([
      next !== undefined && documentButton(document, { from: next }, context, 'Read on'),
      !isFromStart && documentButton(document, { from: 0 }, context, 'From the start'),
    ]),
    parts: compact([
      unread && caveat(`Some of this document's text is missing, because ${shortened(unread, LONGEST.field)}.`),
      smallPrint(document, leftOut),
    ]),
    markdown: printParagraphs(pieces.map(({ kind, text }) => ({ kind: kind === 'table' ? 'prose' : kind, text }))),
  }
}

/**
 * A postmortem's summary, cause and fix, or else the section that has the piece `at`.
 * @param asked a follow-up only asks for this part of a postmortem
 */
export async function showAnswer(
  document: Document,
  at: number,
  context: Context,
  asked?: Role,
): Promise<ShownDocument> {
  const outline = outlineOf(document)
  const summary = isPostmortem(document) ? postmortemExcerpt(outline, at, asked) : undefined
  if (summary) {
    const isWhole = summary.pieces.length === outline.length && totalSize(outline) <= ROOM.page
    const readAll = !isWhole && documentButton(document, { from: 0 }, context, 'Read all')
    return { ...(await showExcerpt(document, summary, context)), buttons: compact([readAll]) }
  }
  const section = sectionExcerpt(outline, at)
  const isMatchOnLaterPage = at >= (section.next ?? Infinity)
  // A long text without headings, such as a PDF, has no section to start with.
  const isUndivided =
    outline.every(({ kind }) => kind !== 'heading') && totalSize(outline.slice(0, at)) > ROOM.longest
  if (isMatchOnLaterPage && isUndivided) return showExcerpt(document, excerptAt(outline, at), context)
  const shown = await showExcerpt(document, section, context)
  const skip = isMatchOnLaterPage && documentButton(document, { to: at }, context, 'Skip to the match')
  return skip ? { ...shown, buttons: shown.buttons.toSpliced(1, 0, skip) } : shown
}
