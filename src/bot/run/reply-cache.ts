// Caches the replies to calls that are the same whoever makes them and whenever, such as the library's cards.

import { LRUCache } from 'lru-cache'
import { asCall } from '../../declarations/call.ts'
import { type Candidate, type Commands, findSubcommand, isCalculation } from '../../declarations/command.ts'
import type { Asker, Services } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { isReview } from '../../declarations/thread.ts'
import { readLine } from '../../typed/command-line.ts'
import { openValuesIn } from '../../typed/whole-values.ts'
import type { Input } from '../turn/input.ts'
import type { TurnResult } from '../turn/turn.ts'
import { runCall } from './call.ts'

/**
 * The cache has room for each card of the library on both platforms. A call with a longer key is unlikely to come
 * again.
 */
const LIMITS = { replies: 2000, longestKey: 300 }

export interface ReplyCache {
  /** Returns the cached reply if there is one, and otherwise calls `runCall`. */
  readonly run: typeof runCall
  /**
   * Returns the cached reply to a command outside a thread, which needs no further reading. Don't use it for a
   * workspace with terms of its own.
   */
  find(input: Input, asker: Asker, model: Model | undefined): TurnResult | undefined
}

/**
 * Builds the key from the call and all else that decides where the reply goes, how much of it is shown, and whether it
 * offers the model.
 */
function cacheKey(
  { call, unread = [], carried, claims }: Candidate,
  isWords: boolean,
  input: Input,
  asker: Asker,
  model: Model | undefined,
): string {
  const { direct, notation, canWhisper, conversation, readOnly } = asker
  const inputKind = 'press' in input ? input.on : 'say' in input
  const where = [inputKind, direct, notation, canWhisper, !conversation, readOnly, model?.mayWrite]
  return JSON.stringify([call, unread, carried, claims, isWords, where])
}

/** The cache is emptied when the library is reloaded. */
export function createReplyCache(library: () => Services['library'], commands: Commands, prefix: string): ReplyCache {
  const cache = new LRUCache<string, TurnResult>({ max: LIMITS.replies })
  let cachedLibrary = library()
  function get(key: string): TurnResult | undefined {
    if (cachedLibrary !== library()) cache.clear()
    cachedLibrary = library()
    return cache.get(key)
  }
  return {
    find(input, asker, model) {
      if (asker.conversation || input.files) return undefined
      const isPlain = 'command' in input && input.command.length <= LIMITS.longestKey && !openValuesIn(input.command)[0]
      const read =
        'call' in input
          ? { call: asCall(input.call) }
          : isPlain && unlessRefused(() => readLine(input.command, commands, prefix))
      // The words of a typed calculation may still change its call.
      if (!read || isCalculation(commands, read.call)) return undefined
      return get(cacheKey(read, false, input, asker, model))
    },

    async run(request, turn) {
      const { input, context, buttons } = turn
      // All workspaces share the cache, so one with terms of its own stays out of it.
      // A thread that is about a term stays out too, because an answer may follow up on the term.
      const isCacheable = request.act === 'call' && findSubcommand(commands, request.call)?.timeless
      // And a sum may rest on what a thread assumes of its outages.
      const mayAssume = (turn.copy ?? context.thread).subject && isCalculation(commands, request.call)
      // A reply in a review may carry its card and its subject, or what the message left undone. The key has none of those.
      const isOfReview = isReview(context.thread) || request.also
      if (!isCacheable || mayAssume || isOfReview || context.library.teamTerms.length > 0 || context.thread.term)
        return runCall(request, turn)
      const current = library()
      const key = cacheKey(request, request.message !== undefined, input, context.asker, context.model)
      const answered = get(key) ?? (await runCall(request, turn))
      // A call that's too long for its button is stored for one workspace only, so a reply with such a button isn't
      // cached.
      if (!buttons.hasLong() && key.length <= LIMITS.longestKey && current === library()) cache.set(key, answered)
      return answered
    },
  }
}
