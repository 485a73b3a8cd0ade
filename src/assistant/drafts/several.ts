// Writes the drafts that the assistant has ordered for one message, or the one that the message plainly orders.

import { loadViewer, strangersIn } from '../../core/access/viewer.ts'
import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { unlessBug } from '../../core/refusals.ts'
import { partsOfReply } from '../../core/replies/layout.ts'
import { asChoices, bold, compact, type Part, type Reply, ranked, text, withParts } from '../../core/reply.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { withoutRepeats } from '../commands/lookups.ts'
import type { Work } from '../commands/work.ts'
import { FOR_OUTSIDERS } from '../thread/ties.ts'
import { mayMeanOutsiders, orderOf, POSTMORTEM } from './order.ts'
import { draft, draftOrOwnWords, forButton, type Order, onlyShowing, ownWords } from './write.ts'

/** Each takes some seconds, so any others get a button. */
const MOST_AT_ONCE = 3
const ONLY_THIS_ONE = 'The other texts are written separately, so give only this one.'

const isPostmortem = (raw: Raw): boolean => raw.for === POSTMORTEM

/** The values of /slo write for each order, without repeats. The postmortem comes first, since the reply's buttons are for that. */
function ordersOf(calls: readonly Call[], message: string): Raw[] {
  const distinct = withoutRepeats(calls.map((call) => orderOf(call, message)))
  if (distinct.length === 1) return distinct
  const sorted = distinct.toSorted((a, b) => Number(isPostmortem(b)) - Number(isPostmortem(a)))
  return sorted.map((raw) => ({ ...raw, wish: `${ONLY_THIS_ONE} ${raw.wish}` }))
}

const labelOf = (raw: Raw): string => (isPostmortem(raw) ? 'The postmortem' : `For ${raw.for}`)

const buttonsFor = (orders: readonly Raw[], context: Context): Part =>
  ranked('first', ...asChoices(orders.map((raw) => context.button(labelOf(raw), forButton(raw, context)))))

/** Whether only members read here. A guest may be just whom a draft is for, and mustn't get it before a member has read it. */
async function isAmongMembers(context: Context): Promise<boolean> {
  if (await strangersIn(context)) return false
  const { role, here } = await loadViewer(context)
  return role === 'member' && !here?.answersGuests
}

/** Puts a draft under its reader's name. It loses its buttons, since **Shorter** and **Share** wouldn't say which text they mean. */
function labelledParts(raw: Raw, reply: Reply): Part[] {
  const parts = partsOfReply(reply, 'answer', 'usual')
  if (isPostmortem(raw)) return parts
  return [{ role: 'answer', blocks: [text(bold(`${labelOf(raw)}:`))] }, ...parts.filter((part) => 'role' in part)]
}

/** Writes up to three drafts into one public reply, with a button for each that's left. */
async function writeTogether(orders: readonly Raw[], context: Context, { isTrusted }: Order): Promise<Reply> {
  const written = new Map<Raw, Reply>()
  for (const raw of orders.slice(0, MOST_AT_ONCE)) {
    const writing = draftOrOwnWords(raw, context, { mustBePublic: false, isTrusted })
    // Whatever becomes of a later one, those that are written get out. Only one can wait for a Yes.
    const reply = await (written.size > 0 ? writing.catch(unlessBug) : writing)
    if (reply) written.set(raw, reply)
    if (context.model?.failure() || (reply?.waitsFor && orders.filter(isPostmortem).length > 1)) break
  }
  const replies = [...written.values()]
  const { private: _, again: __, ...first } = replies[0] as Reply
  // They're kept as one reply, which mustn't pass for a text that has no internals.
  const remembered = compact(replies.map((each) => each.remembered?.replace(FOR_OUTSIDERS, ''))).join('\n\n')
  const unwritten = orders.filter((raw) => !written.has(raw))
  return withParts<Reply>(
    { ...first, blocks: [], parts: [], remembered, public: true },
    ...[...written].flatMap(([raw, reply]) => labelledParts(raw, reply)),
    buttonsFor(unwritten, context),
  )
}

/** Writes the ordered drafts: together if only members read here, and otherwise the first, with a button for each other one. */
export async function draftsFor(
  calls: readonly Call[],
  message: string,
  asked: Context,
  order: Order,
): Promise<Reply> {
  const context = { ...asked, isInWords: true }
  const [first, ...others] = ordersOf(calls, message) as [Raw, ...Raw[]]
  const mayWrite = context.model?.mayWrite === true
  if (others.length > 0 && mayWrite && (await isAmongMembers(context)))
    return writeTogether([first, ...others], context, order)
  const mustBePublic = order.mustBePublic || context.asker.canWhisper === false
  const reply = await draftOrOwnWords(mayWrite ? first : onlyShowing(first), context, { ...order, mustBePublic })
  return withParts(reply, buttonsFor(others, context))
}

/** Whether only the model can tell what's meant: a revision, a file, a document that was just shown, or a public postmortem. */
async function needsAssistant(reader: string, { context, member, dialogue, message }: Work): Promise<boolean> {
  const { asker, thread, files, model } = context
  const { view } = dialogue.material
  if (!model?.mayWrite || member || thread.document || files.length > 0 || !view?.incidents[0]) return true
  if (reader !== POSTMORTEM) return asker.canWhisper === false
  const { current } = await loadKept({ review: view.review, reader: dialogue.material.reader })
  return current !== undefined || mayMeanOutsiders(message)
}

/**
 * Writes the draft that a message seems to order, without the assistant's request, which would only pass the order on. Undefined if the
 * assistant has to read the message after all.
 */
export async function guessedDraft(reader: string | undefined, work: Work): Promise<Reply | undefined> {
  if (!reader || (await needsAssistant(reader, work))) return undefined
  const { dialogue, message } = work
  const context = { ...work.context, isInWords: true }
  const raw = orderOf(sloCall('write', { for: reader }), message)
  const reply = await draft(raw, context, {
    mustBePublic: false,
    isTrusted: await dialogue.isTrusted(),
    isGuess: true,
  })
  return reply ?? (context.model?.failure() ? ownWords(raw, context) : undefined)
}
