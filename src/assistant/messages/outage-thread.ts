// Reads the thread in which a review began, for a retro or a draft in another thread of that channel.

import { seesChannel } from '../../core/access/checks.ts'
import type { Context } from '../../core/context.ts'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { Reader } from '../../features/record/reader.ts'
import type { Review } from '../../store/record.ts'

/** Empty unless the operator lets questions read their channel. A private thread is never read from outside. */
export async function loadOutageThread(
  review: Review | undefined,
  { context: { asker, messageReader }, viewer }: Reader<Context>,
): Promise<readonly ThreadMessage[]> {
  // An incident's channel is read as a whole.
  if (!messageReader?.readsChannels || !seesChannel(asker) || asker.incidentChannel) return []
  if (!review?.thread || review.isPrivate || review.place !== viewer.place || review.thread === viewer.thread) return []
  // The review itself still answers most questions.
  const read = await asker.channelReader?.readThread?.(review.thread).catch(() => undefined)
  return read?.messages ?? []
}
