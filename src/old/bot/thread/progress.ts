// Saves what an input has done to its thread: at its end, and before a call that may take minutes, so that the thread can go on meanwhile.

import { tiedToTalk } from '../../../assistant/thread/ties.ts'
import { isMember } from '../../../core/access/checks.ts'
import type { Input } from '../../../core/input.ts'
import { NOT_PERSONAL, type Outcome } from '../../../core/outcome.ts'
import { unnamedReply } from '../../../core/replies/plain-text.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { clean, cut, hasForeignText, LONGEST_PASTE } from '../../../format/text.ts'
import { within } from '../../../runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../../../store/lazy-store.ts'
import { readAlert } from '../../../values/alert-names.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { messagesKey, tiedToSharing } from '../../declarations/kept-messages.ts'
import type { Result } from '../../declarations/model.ts'
import { loadTalk } from '../../declarations/team-thread.ts'
import type { Thread } from '../../declarations/thread.ts'
import type { Store } from '../../store/store.ts'
import type { Progress } from '../turn/turn.ts'
import { joiningReview, saveThread } from './conversation.ts'

const OF_OTHER_REVIEWS = "(An answer from the channel's reviews, which isn't kept.)"
const OF_TALK = "(An answer that may quote this thread, which isn't kept.)"

/** The reply as it's kept for the model: without people's names, and empty if only its asker saw it. */
function publicReply({ to, reply }: Outcome, results: readonly Result[]): string {
  if (to !== 'place') return ''
  const words = results.flatMap((result) => (!result.reply.private && result.reply.remembered) || [])
  const changes = results.filter((result) => result.reply.changed).map((result) => unnamedReply(result.reply))
  if (words.length > 0) return [...changes, ...words].join('\n')
  // Those reviews may be gone by the next question, and a draft for outsiders mustn't get them.
  if (results.some((result) => result.reply.hasOtherReviews)) return OF_OTHER_REVIEWS
  if (results.some((result) => result.reply.mayQuoteTalk || result.reply.answer.type === 'catch-up')) return OF_TALK
  // A document that was offered under the reply may be gone by the next question.
  const withoutOffer = ('documents' in reply.answer && results[0]?.reply) || reply
  return unnamedReply(withoutOffer)
}

/**
 * Tracks one input's calls, and saves their changes to the thread.
 * @param context has the thread as it was loaded
 */
export function createProgress(
  input: Input,
  context: Context,
  letPass: () => void,
  onStoreProblem: (error: Error) => void,
): Progress {
  const { asker, model, store } = context
  const key = messagesKey(context)
  const { messageId: id } = asker
  const message = 'say' in input ? maskSecrets(clean(input.say)).trim() : undefined
  const results: Result[] = []
  let [keeper, saved, hasWaited] = [asker, context.thread, false]

  async function save(changes: Thread): Promise<void> {
    const isChain = model?.keepsMessages && asker.conversation?.before !== undefined
    const all = isChain ? { ...changes, firstConversation: key?.thread } : changes
    keeper = await joiningReview(keeper, saved, all)
    await saveThread(store, keeper, saved, all, hasWaited)
    saved = { ...saved, ...all }
  }

  const startsOver = ({ call, reply }: Result): boolean =>
    hasTrait(context.commands, call, 'forgetsMessages') && reply.answer.type !== 'refusal'

  const useMessages = (use: (messages: Store['messages']) => Promise<void>): Promise<void> =>
    within(
      STORE_TIMEOUT_MS,
      store().then(({ messages }) => use(messages)),
    ).catch(onStoreProblem)

  async function keepMessage(outcome?: Outcome): Promise<void> {
    if (!key || !id || !model?.keepsMessages) return
    const shown = outcome ? cut(maskSecrets(publicReply(outcome, results)), LONGEST_PASTE) : ''
    const isOfModel = results.some(({ reply: { answer } }) => 'words' in answer || 'draft' in answer)
    const reply = tiedToSharing(shown && isOfModel ? tiedToTalk(shown, await loadTalk(context)) : shown)
    if (!message && !reply) return
    const text = cut(message ?? '', LONGEST_PASTE)
    const isForeign =
      asker.forwarded !== undefined ||
      'isPasted' in input ||
      hasForeignText(text) ||
      readAlert(text) !== undefined ||
      !(await isMember(asker))
    const words = { text, isTrusted: isForeign ? 0 : 1 } as const
    const { workspace, room } = key
    // A message that was deleted or forgotten meanwhile must stay that way.
    const isKept = 'edited' in input || (hasWaited && message !== undefined)
    if (isKept && hasWaited && !reply) return
    await useMessages((messages) =>
      isKept
        ? messages.edit({ workspace, room, id }, { ...(!hasWaited && words), ...(reply && { reply }) })
        : messages.keep({ ...key, ...words, id, person: asker.person, reply, at: asker.now.epochMilliseconds }),
    )
  }

  return {
    message,
    results,
    get keeper() {
      return keeper
    },
    async beforeWaiting(thread) {
      if (hasWaited) return
      await Promise.all([thread !== saved && save(thread).catch(onStoreProblem), keepMessage()])
      hasWaited = true
      letPass()
    },
    async finish(changes, outcome) {
      if (model?.isAskerGone()) return true
      const { reply } = outcome
      const isSaved = await save(changes).then(() => true, onStoreProblem)
      if (key && results.some(startsOver)) await useMessages((messages) => messages.remove(key))
      // A message with a personal reply isn't kept. Otherwise "delete my data" would be the first thing that is stored again.
      const isPersonal = reply.private && !NOT_PERSONAL.has(reply.answer.type)
      const isEdit = 'edited' in input
      const keepsOldReply = isEdit && reply.answer.type === 'refusal'
      if (isEdit || !isPersonal) await keepMessage(keepsOldReply ? undefined : outcome)
      return isSaved === true
    },
  }
}
