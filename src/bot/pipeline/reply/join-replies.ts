// Makes one reply of the replies to one message.

import { isDeepStrictEqual } from 'node:util'
import { type Call, homeCall, printJson } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { omitUndefined } from '../../../declarations/question.ts'
import { quoted } from '../../../declarations/refusal.ts'
import { type Block, type Button, buttons, buttonsOf, compact, isRow, type Reply } from '../../../declarations/reply.ts'
import { listText } from '../../../format/text.ts'
import { NOT_PERSONAL } from '../../delivery/delivery.ts'
import type { CallResults } from '../run/answering.ts'
import { type TurnResult, withNote } from '../run/turn.ts'
import { MOST_BUTTONS } from './brief.ts'
import { drawReceipts } from './receipts.ts'
import type { ButtonMaker } from './stored-calls.ts'

const isForDraft = ({ request, event }: TurnResult): boolean => request?.call.form === 'write' && !event.code

/**
 * Returns the buttons that stay under a draft, since a draft comes out differently each time. A draft that is only
 * private because it's joined with a private reply also gets Share.
 */
function draftButtons(answered: TurnResult, isPublic: boolean, maker: ButtonMaker): readonly (Button | undefined)[] {
  if (!isForDraft(answered)) return []
  const { outcome, again } = answered
  const needsShare = again && !isPublic && outcome.to === 'place'
  return [needsShare ? maker.button('Share', { act: 'share', call: again }) : undefined, ...buttonsOf(outcome.reply)]
}

const asksBack = ({ event, awaits }: TurnResult): boolean => event.code !== undefined || awaits !== undefined

const receiptsOf = ({ whole }: TurnResult) => whole?.receipts ?? []

/** Whether a reply says what is really left of a budget. */
function givesBalance({ outcome, request, writes }: TurnResult): boolean {
  const { answer } = outcome.reply
  if (!('remainingSeconds' in answer) || 'hypothetical' in answer || writes) return false
  // An answer in words carries the figures of the message's other calls, whatever it's about.
  if ('words' in answer) return /budget|left/i.test(String(answer.words))
  if ('name' in answer) return answer.type === 'error-budget'
  const { what, target, period } = request?.call.raw ?? {}
  return what !== undefined && (target ?? period) === undefined
}

/**
 * Names the SLO whose real budget this reply gives, or whose objective it changes. An earlier figure for that SLO would be
 * needless or out of date.
 * @param services those with a balance in the message's receipts. The answer for a target that isn't saved has no name.
 */
function budgetReplacedBy(answered: TurnResult, services: readonly string[]): readonly string[] {
  const { answer } = answered.outcome.reply
  const hasNewObjective = answer.type === 'slo' && 'saved' in answer && answer.saved !== 'asked'
  if (!hasNewObjective && !givesBalance(answered)) return []
  if ('name' in answer) return [String(answer.name)]
  const asked = answered.request?.call.raw.name
  return asked === undefined ? services : [asked]
}

/**
 * Joins the texts of all replies, and merges their receipts into one text. The merged text stands where the budget
 * changed last, so that no older figure follows it.
 * @param rowUnder buttons that stay under the text of their own reply
 */
function joinedBody(all: readonly TurnResult[], rowUnder: (each: TurnResult) => Block[], context: Context) {
  const receipts = all.flatMap(receiptsOf)
  const lastBudget = all.findLastIndex((each) => receiptsOf(each).some(({ balances }) => balances.size > 0))
  const position = Math.max(
    lastBudget,
    all.findIndex((each) => receiptsOf(each).length > 0),
  )
  const services = receipts.flatMap(({ balances }) => [...balances.keys()])
  const stated = all.slice(position + 1).flatMap((each) => budgetReplacedBy(each, services))
  const drawn = receipts.length > 0 ? drawReceipts(receipts, stated, context) : []
  const blocks = all.flatMap((each, at) => {
    const others = each.outcome.reply.blocks.slice(receiptsOf(each).length > 0 ? 1 : 0)
    return [...[...(at === position ? drawn : []), ...others].filter((block) => !isRow(block)), ...rowUnder(each)]
  })
  // Two calls may come with the same caveat.
  const isRepeated = (block: Block, at: number): boolean =>
    blocks.slice(at + 1).some((later) => isDeepStrictEqual(later, block))
  return { blocks: blocks.filter((block, at) => !isRepeated(block, at)), shows: buttonsOf({ blocks: drawn }) }
}

/**
 * Joins the replies to one message's calls. The result has the buttons of the last reply and of each draft, and one
 * Undo for all changes.
 */
export async function joinReplies(
  { shown: all }: CallResults,
  maker: ButtonMaker,
  context: Context,
): Promise<TurnResult> {
  const last = all.at(-1) as TurnResult
  if (all.length === 1) return last
  const replies = all.map(({ outcome }) => outcome.reply)
  const undos = all.flatMap(({ changes }): Call | [] => changes?.undo ?? [])
  const undo = undos[1] ? homeCall('undo-all', { calls: printJson(undos) }) : undos[0]
  const isPersonal = replies.some((reply) => reply.private && !NOT_PERSONAL.has(reply.answer.type))
  const isPublic = !isPersonal && all.some(({ outcome }) => outcome.to === 'place')
  const isOpen = asksBack(last)
  // The model's answer may stand under a reply that offers something, and that offer needs its buttons.
  const asking = ('words' in last.outcome.reply.answer && all.findLast(asksBack)) || last
  const rows = isForDraft(asking) ? [] : asking.outcome.reply.blocks.filter(isRow)
  const theirs = rows.flatMap((each) => (each.menu ? [] : each.buttons))
  const body = joinedBody(
    all,
    (each) => buttons(compact(draftButtons(each, isPublic, maker)).slice(0, MOST_BUTTONS)),
    context,
  )
  const ofWrites = compact([undo && maker.button('Undo', { act: 'call', call: undo }), ...body.shows])
  const others = theirs.filter(({ label }) => !['Undo', 'Show lines'].includes(label))
  // The answers to a question come first, and none of them is left out.
  const row = asksBack(asking) ? [...others, ...ofWrites] : [...ofWrites, ...others].slice(0, MOST_BUTTONS)
  const blocks = [...body.blocks, ...buttons(row), ...rows.filter(({ menu }) => menu)]
  // A script wants the draft or the figures, and not the line that was kept after them.
  const main =
    replies.findLast((each) => 'draft' in each.answer || 'words' in each.answer) ??
    replies.findLast((each) => each.answer.type !== 'review-lines')
  const { answer } = (isOpen ? undefined : main) ?? last.outcome.reply
  const reply = await maker.keep({ ...(!isPublic && { private: true }), blocks, answer })
  return {
    ...Object.assign({}, ...all.map(omitUndefined)),
    outcome: { to: isPublic ? 'place' : 'asker', act: 'post', reply },
    changes: Object.assign({}, ...all.map(({ changes }) => changes), { undo }),
    writes: all.some(({ writes }) => writes),
    hasAnswers: all.length > 1,
    changed: changedByAll(all, undo),
  }
}

function changedByAll(all: readonly TurnResult[], undo: Call | undefined): TurnResult['changed'] {
  const each = all.flatMap(({ changed }) => changed ?? [])
  const what = [...new Set(each.map((one) => one.what))]
  const [first] = each
  if (!first) return undefined
  // Something else that was written, such as an SLO, doesn't show on the card.
  const isMajor = all.some(({ writes, changed }) => changed?.isMajor ?? writes)
  return { by: first.by, what: what.length > 2 ? `${what[0]}, and more` : listText(what), isMajor, undo }
}

const isNamed = ({ answer }: Reply): boolean => 'matched' in answer && answer.matched !== 'search'

/**
 * Joins the replies to a paste and to the question that came with it. Words that got no answer for the
 * thread are named under the paste's reply, unless they needed none.
 */
export function joinPasteReplies(paste: TurnResult, asked: TurnResult): TurnResult {
  const [ofPaste, other] = [paste.outcome.reply, asked.outcome.reply]
  if (other.answer.type === 'quiet') return paste
  const notDone = `I haven't done this part of your message: ${quoted(paste.rest ?? '')}`
  if (asked.event.command === 'concept' && !isNamed(other)) return withNote(paste, notDone)
  if (other.private && 'draft' in other.answer)
    return withNote(paste, 'Ask for the draft in a message of its own, because only you should see it.')
  // What couldn't be done is said too, or "log this" would look done.
  if (other.private) return withNote(paste, 'message' in other.answer ? String(other.answer.message) : notDone)
  const theirs = buttonsOf(other)
  const row = asked.writes || asked.awaits ? theirs : [...theirs.slice(0, 1), ...buttonsOf(ofPaste)]
  const once = row.filter(({ label }, at) => row.findIndex((each) => each.label === label) === at)
  const blocks = [
    ...other.blocks.filter((each) => !isRow(each)),
    ...ofPaste.blocks.slice(0, 1),
    ...buttons(once.slice(0, 3)),
  ]
  return {
    ...asked,
    outcome: { ...asked.outcome, reply: { ...other, blocks } },
    changes: { ...paste.changes, ...asked.changes },
    changed: asked.changed ?? paste.changed,
    card: (!asked.card?.again && asked.card) || paste.card,
  }
}
