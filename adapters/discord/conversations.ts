// Decides which conversation a message, a button or a form belongs to.
//
// A thread is one conversation, and so are direct messages. A thread has the id of the message it was started from, so it goes on from
// that. In a channel, each question goes on from the answer that it replies to, or else from the same person's recent question.

import type { Message } from 'discord.js'
import { LRUCache } from 'lru-cache'
import type { Asker } from '../../src/core/asker.ts'
import { isAnswer, isShare } from '../../src/core/buttons.ts'
import type { ThreadLinks } from '../../src/core/platform/thread-links.ts'

const RECENT_MS = 10 * 60 * 1000

/** The message that one of ours answers: the one whose button was pressed, or the one it replies to. */
const answeredMessageId = ({ interactionMetadata: by, reference }: Message): string | undefined =>
  (by?.triggeringInteractionMetadata ?? by)?.interactedMessageId ?? reference?.messageId

/** Whether the asker is in a channel itself, and so neither in a thread nor in direct messages. */
const isAtTopLevel = ({ direct, channel }: Asker): boolean => !direct && channel === undefined

export type Conversations = ReturnType<typeof createConversations>

const inConversation = (asker: Asker, id: string | undefined): Asker =>
  id === undefined ? asker : { ...asker, conversation: { id } }

/** The methods that begin with `of` return the asker with their conversation. */
export function createConversations(links: ThreadLinks) {
  // Each person's last question in a channel. Memory is enough, because one replica gets all messages.
  const recent = new LRUCache<string, string>({ max: 5000, ttl: RECENT_MS })
  const keyOf = ({ workspace, place, person }: Asker): string => `${workspace}/${place}/${person}`

  /** Gives the asker the conversation of their direct messages or their thread. */
  async function ofThreadOrDirect(asker: Asker): Promise<Asker> {
    const { direct, place } = asker
    return inConversation(asker, direct ? place : await links.resolve(asker, place))
  }

  /** The conversation of one of the bot's messages: by its own link, or else by the message that it answers. */
  async function conversationOf(asker: Asker, answer: Message): Promise<string | undefined> {
    const linked = await links.resolve(asker, answer.id)
    // An id without a link resolves to itself.
    if (linked !== answer.id) return linked
    const question = answeredMessageId(answer)
    return question && links.resolve(asker, question)
  }

  return {
    /**
     * Gives the asker a new conversation for their message. In a channel, it follows the answer that they reply to, or their last question.
     * @param answer the bot's message that this one replies to
     */
    async ofMessage(asker: Asker, id: string, answer: Message | undefined): Promise<Asker> {
      if (!isAtTopLevel(asker)) return ofThreadOrDirect(asker)
      const last = recent.get(keyOf(asker))
      const before = answer ? await conversationOf(asker, answer) : last && (await links.resolve(asker, last))
      recent.set(keyOf(asker), id)
      if (before === undefined || before === id) return inConversation(asker, id)
      return { ...asker, conversation: { id, before } }
    },

    /**
     * Gives the asker the conversation of the message whose button they pressed. Sharing or answering begins one if there's none.
     * @param token of the button that was pressed on the message, or of the form that was opened from it
     */
    async ofPress(asker: Asker, message: Message, token: string): Promise<Asker> {
      if (!isAtTopLevel(asker)) return ofThreadOrDirect(asker)
      const continuesConversation = isShare(token) || isAnswer(token)
      const id = (await conversationOf(asker, message)) ?? (continuesConversation ? message.id : undefined)
      if (continuesConversation) recent.set(keyOf(asker), id)
      return inConversation(asker, id)
    },

    /**
     * Gives the asker of a command their conversation. In a channel, only an item of a message's menu has one.
     * @param target the message whose menu was used, if any
     */
    async ofCommand(asker: Asker, target?: string): Promise<Asker> {
      if (!isAtTopLevel(asker)) return ofThreadOrDirect(asker)
      return inConversation(asker, target && (await links.resolve(asker, target)))
    },

    /** Links one of the bot's messages to the asker's conversation, or to that of the message it answers. */
    async posted(asker: Asker, answer: Message): Promise<void> {
      if (!isAtTopLevel(asker)) return
      const question = answeredMessageId(answer)
      const id = asker.conversation?.id ?? (question && (await links.resolve(asker, question)))
      if (id !== undefined) await links.link(asker, answer.id, id)
    },
  }
}
