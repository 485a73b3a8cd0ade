// Takes a question without a subject of its own to be about the message that it stands under, or about its thread's alert.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Input } from '../../../core/input.ts'
import { Refusal } from '../../../core/refusal.ts'
import {
  asksForCause,
  asksForRunbook,
  asksOfOldFix,
  asksOfPast,
  asksWhatToDo,
  mayMeanAlert,
  pointsAtMessage,
  WEAK_GUESS,
} from '../../../sentences/alerts/questions.ts'
import { alertInSight, readAlert, searchableText } from '../../../values/alert-names.ts'
import type { Asker } from '../../declarations/asker.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { writerOf } from '../../replies/writer.ts'
import type { CallRequest } from '../turn/turn.ts'
import { candidatesOf } from '../turn/turn.ts'
import { searchFor } from './alerts.ts'

type Permissions = Pick<Context, 'readsThreads' | 'overhears'>

async function loadMessageAbove(asker: Asker, { readsThreads, overhears }: Permissions): Promise<Asker> {
  const { repliedTo, parent } = asker
  if (!repliedTo && !parent) return asker
  const message = repliedTo ?? (readsThreads ? await parent?.().catch(() => 'unread' as const) : 'unread')
  if (message === undefined) return asker
  if (message === 'unread') return { ...asker, above: { text: '' } }
  const text = searchableText(`${message.text}\n${message.forwarded ?? ''}`.trim())
  return { ...asker, above: { text, isApp: message.isApp }, ...(overhears && { repliedTo: message }) }
}

/** Fetches the message that a question stands under, if the question plainly needs it and the operator allows that. */
export const withMessageAbove = async (input: Input, asker: Asker, permissions: Permissions): Promise<Asker> =>
  'say' in input && pointsAtMessage(input.say) ? loadMessageAbove(asker, permissions) : asker

/** Undefined if there's no alert above, and the thread has looked up none. */
function callForAlert(words: string, isOfPast: boolean, context: Context): Call | undefined {
  const { asker, thread } = context
  const text = alertInSight(asker.above, thread.alert)
  if (!text) return undefined
  const call = searchFor(text, words, text !== asker.above?.text || asker.repliedTo !== undefined, context)
  // Whoever has seen the steps only wants the history.
  const isShown = readAlert(thread.alert ?? '')?.names.includes(readAlert(text)?.names[0] ?? '')
  const wantsHistory = (isOfPast || asksOfOldFix(words)) && !asksForRunbook(words)
  return wantsHistory && isShown && call.form === 'search' ? sloCall('similar') : call
}

/** The same under any other message. Undefined if the thread has a subject that fits better. Throws a Refusal if it can't be read. */
function callForOtherMessage(words: string, context: Context): Call | undefined {
  const { asker, thread } = context
  const hasSubject =
    thread.subject ?? thread.term ?? thread.question ?? (asksWhatToDo(words) ? thread.document : undefined)
  if (!asker.above || hasSubject || (thread.wasHeard && !context.model)) return undefined
  const { text } = asker.above
  if (text !== '') return asker.repliedTo && writerOf(context) ? undefined : homeCall('search', { words: text })
  throw new Refusal(
    'no-history',
    "I can't read the message above. Choose “Find the runbook” in its menu, or paste it here.",
  )
}

export async function callForMessageAbove(words: string, context: Context): Promise<Call | undefined> {
  const { thread } = context
  if (!pointsAtMessage(words)) return undefined
  const isOfPast = asksOfPast(words)
  // A review's search knows the alert too, and its cause besides.
  if (isOfPast && (isReview(thread) || (await searchesForCause(words, context)))) return undefined
  return callForAlert(words, isOfPast, context) ?? callForOtherMessage(words, context)
}

/** Whether people have named a cause in the thread, or may have. A language model finds that out by itself. */
async function hasHeardCause(context: Context): Promise<boolean> {
  if (!context.overhears || context.model) return false
  const { overhearing } = context.commands.find((command) => command.overhearing) ?? {}
  const there = context.heardReview ? context : (await overhearing?.hear(context, false))?.context
  return there?.heardReview?.lines.some(({ kind }) => kind === 'cause') ?? false
}

/** The message above only has the symptom. Once people have named a cause, the search for similar incidents tries both. */
const searchesForCause = async (words: string, context: Context): Promise<boolean> =>
  !asksForRunbook(words) && hasHeardCause(context)

/**
 * People ask about an alert in more ways than a list holds. So a question is about it too if it names nothing, and the reader could
 * only guess at it. The message above is only fetched then, since a platform may allow one request a minute.
 */
export async function orAboutAlert(request: CallRequest, context: Context): Promise<CallRequest> {
  const { call, message, steps = [], translation } = request
  const { asker, thread, overhears } = context
  // The thread's own cause is worth more than a runbook, or than saying that Nines can't see the logs.
  if (message && (call.form === 'no-cause' || asksForCause(message)) && (await hasHeardCause(context)))
    return { act: 'call', call: sloCall('review', { part: 'cause' }), message }
  if (!message || isReview(thread) || candidatesOf(request)[1] || call.form === 'quiet') return request
  // A model that can't see the alert only guesses too.
  const isGuess = translation
    ? hasTrait(context.commands, call, 'asksModel') && !(overhears || asker.repliedTo || thread.alert)
    : steps.some(({ name }) => name === WEAK_GUESS) || ['search', 'no-cause'].includes(call.form)
  const isOfPast = hasTrait(context.commands, call, 'findsSimilar')
  if (!(isGuess || isOfPast) || !mayMeanAlert(message)) return request
  if (isOfPast && (await searchesForCause(message.text, context))) return request
  const located = { ...context, asker: await loadMessageAbove(asker, context) }
  // Under any other message, only a first question that would have been searched for by its own words is taken that way.
  const isLookUp = thread.answered === undefined && (isOfPast || call.form === 'search')
  const above =
    callForAlert(message.text, isOfPast, located) ?? (isLookUp && callForOtherMessage(message.text, located))
  return above ? { act: 'call', call: above } : request
}
