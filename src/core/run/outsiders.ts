// Finds out whether a reply has to be kept from guests or another company, because it needs more than the channel's own data.
//
// Work often loads more than it shows. So a reply that may have used more is worded again for a reader who only has the channel's own,
// and everybody gets that one if it says the same.

import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '../../lib/refusal.ts'
import {
  confined,
  isConfined,
  isMember,
  type Strangers,
  seesChannel,
  strangersIn,
  withOwnReach,
} from '../access/viewer.ts'
import { ONLY_READS } from '../bot.ts'
import { type Call, sloCall } from '../call.ts'
import { findCommand, findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import { withoutButtons } from '../replies/layout.ts'
import { type Button, note, type Reply, ranked, withParts } from '../reply.ts'
import { dispatch } from './dispatch.ts'

/** With room for a term's id. Looking up longer texts would only cost time. */
const LONGEST_NAME = 80
/** The library is cached by its array of terms, so the empty one always has to be the same. */
const NO_TERMS = [] as const

export const ALWAYS_ANSWER: Call = sloCall('share', { what: 'guests' })

/** All strings in a value, however deep. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value ? Object.values(value).flatMap(textsIn) : []
}

/** The same context for somebody who only gets what's the channel's own. */
const confinedContext = (context: Context, strangers: Strangers): Context => ({
  ...context,
  asker: confined(context.asker, strangers),
  library: context.library.withTerms(NO_TERMS),
  messageReader: undefined,
  screen: () => Promise.reject(new Refusal('not-now', ONLY_READS)),
})

/** A context that hasn't read anything yet, so that a call's reply is only judged by what that call reads. */
export const withFreshReach = (context: Context): Context => ({ ...context, asker: withOwnReach(context.asker) })

/**
 * Who reads along besides members: guests or another company. Undefined if nobody does, if the answer is for a direct chat or a program,
 * or if the asker only gets the channel's own data anyway.
 */
export async function strangersFor(context: Context): Promise<Strangers | undefined> {
  const { asker } = context
  if (asker.direct || asker.readOnly === ONLY_READS || isConfined(asker)) return undefined
  return strangersIn(context)
}

/** Whether a reply shows one of the team's own terms. A term only counts as a whole value or label, since sentences may have any word. */
function hasTeamTerm(reply: Reply, work: Work, { library }: Context): boolean {
  if (library.teamTerms.length === 0) return false
  return shownTexts(reply, work).some((shown) => shown.length <= LONGEST_NAME && library.teamTerm(shown))
}

/** The names of the SLOs that this context's asker may see. */
async function storedNames(context: Context): Promise<readonly string[]> {
  const command = context.commands.find(({ names }) => names)
  return (await command?.names?.(context)) ?? []
}

/** Whether these texts name an SLO that the asker sees, and the strangers don't. */
async function namesHiddenSlo(texts: readonly string[], context: Context, strangers: Strangers): Promise<boolean> {
  const forStrangers = confinedContext(context, strangers)
  const [all, visible] = await Promise.all([storedNames(context), storedNames(forStrangers)])
  const hidden = new Set(all.filter((name) => !visible.includes(name)).map((name) => name.toLowerCase()))
  if (hidden.size === 0) return false
  // The longest comes first, so that the channel's own "api-gateway" isn't taken for another's "api".
  const names = all.toSorted((a, b) => b.length - a.length).map(RegExp.escape)
  const anyName = new RegExp(`(?<![\\p{L}\\p{N}])(?:${names.join('|')})(?![\\p{L}\\p{N}])`, 'giu')
  return texts.some((each) => each.match(anyName)?.some((name) => hidden.has(name.toLowerCase())))
}

/** Whether a sum has taken its figures from another channel's SLO. */
export async function borrows(usedSlo: string | undefined, context: Context): Promise<boolean> {
  if (usedSlo === undefined) return false
  const own = await storedNames(confinedContext(context, 'guests')).catch((): string[] => [])
  return !own.includes(usedSlo)
}

/** What has led to a reply. */
interface Work {
  readonly call?: Call | undefined
  /** It has figures from another channel's SLO. */
  readonly isBorrowed?: boolean | undefined
  /** Shortens a reply to what's shown of it. */
  readonly shorten?: (reply: Reply) => Reply
}

const shownTexts = ({ blocks, parts, answer }: Reply, { call }: Work): string[] =>
  textsIn([blocks, parts, answer, call?.raw])

/** The strangers who read along, if the reply may have other channels' data. Otherwise undefined, and the platform isn't asked. */
async function strangersAtRisk(reply: Reply, work: Work, context: Context): Promise<Strangers | undefined> {
  const { reach } = context.asker
  const mayHaveMore = work.isBorrowed || reach?.hasReadWorkspace || hasTeamTerm(reply, work, context)
  return mayHaveMore ? strangersFor(context) : undefined
}

/** Whether a reply has really used other channels' data. It errs towards yes, also if the store can't say. */
async function hasUsedMore(reply: Reply, work: Work, context: Context, strangers: Strangers): Promise<boolean> {
  // A sum only gets stored figures by an SLO's name.
  const isSum = work.call !== undefined && isCalculation(context.commands, work.call)
  if (work.isBorrowed || hasTeamTerm(reply, work, context)) return true
  if (!isSum && context.asker.reach?.isBeyondPlace) return true
  return namesHiddenSlo(shownTexts(reply, work), context, strangers).catch(() => true)
}

/** The strangers who mustn't see a reply, because it has used other channels' data. Undefined if everybody may. */
export async function keptFrom(reply: Reply, work: Work, context: Context): Promise<Strangers | undefined> {
  const strangers = await strangersAtRisk(reply, work, context)
  return strangers && (await hasUsedMore(reply, work, context, strangers)) ? strangers : undefined
}

/** Whether two replies read the same once they're shortened, apart from their buttons. */
const saysTheSame = (one: Reply, other: Reply, { shorten = (reply) => reply }: Work): boolean =>
  isDeepStrictEqual(withoutButtons(shorten(one)).blocks, withoutButtons(shorten(other)).blocks)

/** Like `checkedReply`, for a call that can't be run twice. Its command words the confirmation again from the change's Undo. */
async function checkedConfirmation(reply: Reply, work: Work, context: Context): Promise<Reply> {
  const strangers = await keptFrom(reply, work, context)
  if (!strangers) return reply
  const undo = reply.thread?.undo
  const retell = undo && findCommand(context.commands, undo.command)?.retell
  const reworded = await retell?.(undo as Call, confinedContext(context, strangers)).catch(() => undefined)
  if (!reworded || !saysTheSame(reply, reworded, work)) return { ...reply, keptFrom: strangers }
  return { ...reply, blocks: reworded.blocks, parts: reworded.parts, answer: reworded.answer }
}

/**
 * Makes a reply safe for guests and other companies who read along. It runs the call again with only the channel's own data. If that
 * says the same, everybody gets it. Otherwise the reply is marked with `keptFrom`.
 */
export async function checkedReply(reply: Reply, work: Work, context: Context): Promise<Reply> {
  const { call } = work
  if (reply.private) return reply
  if (!call) return checkedConfirmation(reply, work, context)
  const { commands, model } = context
  const { changes, asksModel } = findSubcommand(commands, call) ?? {}
  // A subcommand that mostly reads, such as /slo write, may have saved or proposed a change too.
  const hasWritten = changes || reply.thread?.undo || reply.waitsFor
  const runsOnce = hasWritten || (asksModel && model) || isCalculation(commands, call)
  // A second run would repeat a change, pay for the model again or redo a sum, so these are checked without one.
  if (runsOnce) return checkedConfirmation(reply, work, context)
  const strangers = await strangersAtRisk(reply, work, context)
  if (!strangers) return reply
  const reworded = await dispatch(call, confinedContext(context, strangers)).catch(() => undefined)
  return reworded && saysTheSame(reply, reworded, work) ? reworded : { ...reply, keptFrom: strangers }
}

/** **Always answer here**. A private thread gets none, since it can't change its channel's settings. */
export const alwaysButton = ({ asker, button }: Context): Button | undefined =>
  seesChannel(asker) ? button('Always answer here', ALWAYS_ANSWER) : undefined

/** Adds **Always answer here** to the confirmation of something that will post by itself, if guests would limit those posts. */
export async function offerAlwaysAnswer<R extends Reply>(reply: R, context: Context): Promise<R> {
  if ((await strangersFor(context)) !== 'guests' || !(await isMember(context.asker))) return reply
  const why = note("Guests read along here, so I'll leave out what's from other channels.")
  return withParts(reply, why, ranked('first', alwaysButton(context)))
}
