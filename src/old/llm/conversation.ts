// Loads what was said in a thread for the language model: the messages to Nines, its replies and posts, and what people said to each other.

import {
  asPost,
  type Conversation,
  type ConversationMessage,
  OF_SERIES,
  withoutSecrets,
} from '../../assistant/thread/conversation.ts'
import { postsToShow } from '../../assistant/thread/own-posts.ts'
import { ifTalkUnchanged } from '../../assistant/thread/ties.ts'
import type { ThreadMessage } from '../../core/platform/history.ts'
import { compact } from '../../core/reply.ts'
import { mention } from '../../format/mentions.ts'
import { hasSeries, markedAsSeries } from '../../prometheus/series.ts'
import type { Context } from '../declarations/context.ts'
import { ifStillShared, keptMessages, MOST_KEPT } from '../declarations/kept-messages.ts'

/**
 * Loads a thread's messages from the store and the platform. Throws if the store fails, but a platform that fails only
 * leaves a gap.
 * @param withSeries also loads the posts and replies that hold label values from Prometheus
 */
export async function loadConversation(context: Context, withSeries = false): Promise<Conversation> {
  const { asker, overhears } = context
  const [kept, recent, thread = recent] = await Promise.all([
    keptMessages(context),
    overhears ? asker.recent?.() : undefined,
    overhears ? asker.recentInThread?.() : undefined,
  ])
  const isAllowed = (words: string): boolean => withSeries || !hasSeries(words)
  const own = compact([...(thread?.own ?? []), asker.repliedToOwn]).filter(({ text }) => isAllowed(text))
  // A replied-to message may come blank, and outside a thread nothing else has its text.
  const repliedTo =
    asker.repliedTo ?? (overhears && !recent ? await asker.parent?.().catch(() => undefined) : undefined)
  const isRepliedTo = ({ author, at }: ThreadMessage): boolean => author === repliedTo?.author && at === repliedTo.at
  const talk = recent?.messages ?? []
  const messages: ConversationMessage[] = [
    ...talk.filter((each) => !isRepliedTo(each)).map(withoutSecrets),
    ...(repliedTo ? [{ ...withoutSecrets(repliedTo), isRepliedTo: true as const }] : []),
    ...postsToShow(own, kept).map((each) => asPost(each, context)),
    ...kept.map(
      ({ person, text, reply, at }): ConversationMessage => ({
        author: mention(person),
        text,
        reply: isAllowed(reply)
          ? ifTalkUnchanged(ifStillShared(reply), talk).replace(markedAsSeries(''), '')
          : OF_SERIES,
        hasSeries: hasSeries(reply),
        at,
        isToNines: true,
      }),
    ),
  ]
  const hasOthers = asker.conversation !== undefined && !asker.direct
  return {
    messages: messages.sort((a, b) => a.at - b.at),
    others: recent ? (recent.missing ?? 'all') : hasOthers && !overhears ? 'off' : 'all',
    isCut: kept.length >= MOST_KEPT,
  }
}
