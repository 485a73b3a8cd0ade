// Keeps the messages to Nines with their public replies, so that the language model understands a later "why?". docs/privacy.md has the rules.

import { hash, randomUUID } from 'node:crypto'
import { isMember } from '../../core/access/viewer.ts'
import type { Asker } from '../../core/asker.ts'
import { type Bot, NOT_PERSONAL } from '../../core/bot.ts'
import { findSubcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { unnamedReply } from '../../core/replies/plain-text.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { clean, cut, hasForeignText, LONGEST_PASTE } from '../../lib/format/text.ts'
import type { KeptMessage } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { readAlert } from '../../values/alert-names.ts'
import { eraseOverheard } from '../messages/erase.ts'
import { type MessagesKey, storedMessages } from './queries.ts'
import { FOR_OUTSIDERS } from './ties.ts'

/** This many short messages, with their replies, fill a context of 32,000 tokens. */
export const MOST_KEPT = 400

export const PRIVATE_REPLY = "(A private reply, which isn't kept.)"

/** The key under which this thread's messages are kept. Undefined outside a conversation, and if no messages are kept. */
function threadKey({ asker, thread, model }: Context): MessagesKey | undefined {
  const { workspace, place: room, channel: place = room, conversation } = asker
  if (!conversation || !model?.keepsMessages) return undefined
  return { workspace, place, room, thread: thread.firstConversation ?? conversation.before ?? conversation.id }
}

const deletionKey = ({ place }: Pick<Asker, 'place'>, id: string): string => `deleted-message/${place}/${id}`

async function loadAll(context: Context): Promise<KeptMessage[]> {
  const key = threadKey(context)
  if (!key) return []
  return (await context.store()).use(storedMessages).latest(key, MOST_KEPT, context.asker.now.epochMilliseconds)
}

/** The thread's kept messages, without the one that is being answered. */
export const loadKept = async (context: Context): Promise<KeptMessage[]> =>
  (await loadAll(context)).filter(({ id }) => id !== context.asker.messageId)

const keptText = (said: string): string => cut(maskSecrets(clean(said)).trim(), LONGEST_PASTE)

const shortHash = (text: string): string => hash('sha256', text, 'base64url').slice(0, 8)

/** Whether a reply is private and about the asker. Its message isn't kept, or "delete my data" would be the first thing stored again. */
const isPersonal = ({ outcome: { reply } }: Answered): boolean =>
  reply.private === true && !NOT_PERSONAL.has(reply.answer.type)

/** A short hash that stands for this message in a button, so that the button holds none of its words. Undefined if it won't be kept. */
export function keptMark(answered: Answered, { input, context }: AnswerTurn): string | undefined {
  return 'say' in input && threadKey(context) && !isPersonal(answered) ? shortHash(keptText(input.say)) : undefined
}

/** The message that a button's hash stands for. Undefined once it has been edited or deleted, or has expired. */
export const findKept = async (mark: string, context: Context): Promise<string | undefined> =>
  (await loadAll(context)).findLast(({ text }) => shortHash(text) === mark)?.text

/** Whether a text may hold a paste, a quote or an alert. */
export const mayBePasted = (text: string): boolean => hasForeignText(text) || readAlert(text) !== undefined

/** Whether the asker has typed all of this message. */
export const isAskersOwn = (text: string, { asker, files }: Context): boolean =>
  asker.forwarded === undefined && files.length === 0 && !mayBePasted(text)

export const isMembersOwn = async (text: string, context: Context): Promise<boolean> =>
  isAskersOwn(text, context) && (await isMember(context.asker))

/** What is kept of a reply. One on the record isn't: it may name who made a decision, and the model gets the current record anyway. */
function replyToKeep({ outcome, event, remembered }: Answered, { commands }: Context): string {
  if (remembered?.startsWith(FOR_OUTSIDERS)) return remembered
  if (outcome.to !== 'place') return remembered === undefined ? '' : PRIVATE_REPLY
  if (remembered !== undefined) return remembered
  const { command = '', form = '' } = event
  const isLookup = command !== 'slo' && findSubcommand(commands, { command, form })?.assistant?.kind === 'read'
  return isLookup && !('documents' in outcome.reply.answer)
    ? unnamedReply(outcome.reply)
    : "(A reply, which isn't kept.)"
}

/** Stores an input's message and its reply. Resolves to what the thread has to remember for that. */
export async function keepExchange(answered: Answered, { input, context }: AnswerTurn): Promise<Answered['changes']> {
  const { asker, model } = context
  const { workspace, place: room, messageId: id = randomUUID(), person, conversation } = asker
  const key = threadKey(context)
  if (!key || model?.isAskerGone()) return undefined
  const store = await context.store()
  const messages = store.use(storedMessages)
  const { event } = answered
  if (event.form === 'start-over' && event.outcome !== 'refusal') return void (await messages.remove(key))
  const changes = conversation?.before === undefined ? undefined : { firstConversation: key.thread }
  const text = 'say' in input ? keptText(input.say) : ''
  // An edit is stored even if its answer is personal, or the message's old words would stay.
  const isWorthKeeping = text !== '' && ('edited' in input || !isPersonal(answered))
  if (answered.remembered === undefined && !isWorthKeeping) return changes
  const reply = cut(maskSecrets(replyToKeep(answered, context)), LONGEST_PASTE)
  const words = { text, reply, isTrusted: (await isMembersOwn(text, context)) ? 1 : 0 } as const
  if ('edited' in input) await messages.edit({ workspace, room, id }, words)
  else await messages.keep({ ...key, ...words, id, person, at: asker.now.epochMilliseconds })
  // The message may have been deleted while the model was reading it.
  if (await store.claims.has(workspace, deletionKey(asker, id))) await messages.forget({ workspace, room, id })
  return changes
}

/** Returns what removes deleted messages from all that is kept of them. A claim stops one from being stored after its deletion. */
export const forgetMessagesIn =
  (open: OpenStore, readsThreads: boolean): NonNullable<Bot['forgetMessages']> =>
  async (where, ids, deletedAt, writtenAt = []) => {
    const { workspace, place: room } = where
    const store = await open()
    for (const id of ids) {
      if (deletedAt) await store.claims.claim(workspace, deletionKey(where, id), deletedAt.epochMilliseconds)
      await store.use(storedMessages).forget({ workspace, room, id })
    }
    if (!deletedAt || !readsThreads) return
    for (const at of writtenAt) await eraseOverheard({ workspace, at }, { store, now: deletedAt.epochMilliseconds })
  }
