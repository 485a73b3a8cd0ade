// Runs the tagger on a message, and adds what only the thread's review can tell.

import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { freshSubject } from '../../features/review/editing/move-on.ts'
import { threadReview } from '../../features/review/record/load.ts'
import { linesOfKind } from '../../features/review/record/review.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { assignOwnersAndDueDates } from './actions.ts'
import { looksLikeTarget } from './roled-values.ts'
import type { Tagged } from './tagged.ts'

export async function tagMessage(message: Message, readerContext: ReaderContext): Promise<Tagged> {
  const review = await threadReview(readerContext.context)
  const found = partsOf(message.text).map(asTarget)
  const lacksCause =
    !linesOfKind(review, 'cause')[0] && !found.some(({ kind, chance }) => kind === 'cause' && chance >= LIKELY)
  const parts = assignOwnersAndDueDates(lacksCause ? found.map(leaningToCause) : found, message.text)
  return { ...readerContext, message, parts, review }
}

/** A bare "99.9%" is a target, and never the share that failed. */
function asTarget(part: MessagePart): MessagePart {
  const [value] = part.kind === 'share' ? chatValuesIn(part.text) : []
  return value?.text === part.text && looksLikeTarget(value) ? { ...part, kind: 'slo' } : part
}

/** How much likelier a statement is the cause while the review has none. The tagger doesn't see the thread. */
const CAUSE_ODDS = 3

function leaningToCause(part: MessagePart): MessagePart {
  const own = part.ranked.find(({ kind }) => kind === 'cause')?.chance ?? 0
  const chance = (CAUSE_ODDS * own) / (1 + (CAUSE_ODDS - 1) * own)
  return isOf('statement', part) && chance >= LIKELY ? { ...part, kind: 'cause', chance, detail: '' } : part
}

/** The same message, read as the first of a new review. */
export function tagAnew({ message, ...readerContext }: Tagged): Promise<Tagged> {
  const thread = { subject: freshSubject(readerContext.context) }
  return tagMessage(message, { ...readerContext, thread, context: { ...readerContext.context, thread } })
}
