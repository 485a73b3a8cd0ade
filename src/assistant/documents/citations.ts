// Names the documents that a language model's words rest on, and checks that they may still be read.

import { homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Button, spans, type Text } from '../../core/reply.ts'
import type { Citation } from '../../core/services/documents.ts'
import { CITATION_LIMITS, documentToJson, sourceText, versionOf } from '../../features/documents/document.ts'
import { readableFolder, readableRows } from '../../features/documents/readable.ts'
import { readButton } from '../../features/documents/show.ts'
import { plural } from '../../lib/format/numbers.ts'
import { shortened } from '../../lib/format/text.ts'

/** Whether all of these versions may still be read here. */
export async function areReadable(versions: readonly string[], context: Context): Promise<boolean> {
  if (versions.length === 0) return true
  const folder = await readableFolder(context)
  const isInFolder = (version: string): boolean => {
    const document = folder?.index.items.get(version.split(':')[0] ?? '')
    return document !== undefined && versionOf(document) === version
  }
  const others = versions.filter((version) => !isInFolder(version))
  return others.length === 0 || new Set(others).isSubsetOf(new Set((await readableRows(context)).rows.map(versionOf)))
}

/** Such as "Source: Failover.", for the small print. More than a few documents are only counted. */
export function sourcesText({ citations, isAdapted }: { citations: readonly Citation[]; isAdapted: boolean }): Text {
  if (citations.length === 0) return []
  const label = citations.length > 1 ? 'Sources: ' : 'Source: '
  const lead = isAdapted ? 'Adapted from ' : label
  if (citations.length > CITATION_LIMITS.named) return spans(lead, plural(citations.length, 'document'), '.')
  const sources = citations.flatMap(({ document }, at) =>
    spans(at > 0 && '; ', ...sourceText({ ...document, title: shortened(document.title, CITATION_LIMITS.title) })),
  )
  const last = sources.at(-1)
  const isCut = last && 'text' in last && last.text.endsWith('…')
  return spans(lead, ...sources, !isCut && '.')
}

export function citationButtons(citations: readonly Citation[], context: Context): (Button | undefined)[] {
  const cites = citations.map(({ document }) => versionOf(document)).join(' ')
  if (citations.length > CITATION_LIMITS.named)
    return [context.button('Show the sources', homeCall('sources', { cites }))]
  const label = citations.length === 1 ? 'Read on' : undefined
  return citations.map(({ document, passage }) => readButton(document, passage.number, context, label))
}

/** The `documents` field of an answer, if it cites any. */
export const citationsToJson = (citations: readonly Citation[]): object =>
  citations.length > 0
    ? { documents: citations.map(({ document, passage }) => documentToJson(document, passage.text)) }
    : {}
