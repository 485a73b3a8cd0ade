// Adds the thread of a retro's outage to what a question reads.

import { mergeMessages, type Recent, type ThreadMessage } from '../../../core/platform/history.ts'
import type { Asker } from '../../declarations/asker.ts'
import type { Thread } from '../../declarations/thread.ts'

/** A retro also reads the thread of its outage. If that fails, it still has its own. */
export async function withOutageThread(
  own: Recent,
  { channelReader }: Asker,
  { looksBackOn, subject }: Thread,
): Promise<Recent> {
  const earlier =
    looksBackOn && looksBackOn.review === subject?.review && (await channelReader?.readThread?.(looksBackOn.room))
  if (!earlier) return own
  const marked = earlier.messages.map((message): ThreadMessage => ({ ...message, isEarlier: true }))
  return { ...own, messages: mergeMessages(marked, own.messages) }
}
