// Reads what points at a document: "the second one" after their list, and "what were the lessons?" after a quote.

import { homeCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { isPostmortem } from '../../features/documents/genre.ts'
import { outlineOf } from '../../features/documents/outline.ts'
import { findDocument } from '../../features/documents/readable.ts'
import { kindOfLabel } from '../../features/record/entry-kinds.ts'
import type { Pointer } from '../../values/pointer.ts'
import { matchWhole } from '../forms/templates/template.ts'
import { isReview } from '../thread.ts'

export async function pointedDocument(
  { ordinal }: Pointer,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { thread, context } = readerContext
  const { document: id, answered, listed = [] } = thread
  if (!id && answered !== 'document-list') return undefined
  const match = (template: string) => matchWhole(template, message, readerContext)
  const item = listed[ordinal ?? listed.length]
  if (item?.id && match('[<read>] the {term} one')) return { call: homeCall('read', { id: item.id }) }
  // In a review, these ask for its own postmortem and lines.
  if (!id || isReview(thread)) return undefined
  if (match('<read> <whole>')) return { call: homeCall('read', { id }) }
  const asked = match('<section>')
  const document = asked && (await findDocument(id, context))
  if (!document || !isPostmortem(document)) return undefined
  const kind = asked.label ? kindOfLabel(asked.label) : 'lesson'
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
