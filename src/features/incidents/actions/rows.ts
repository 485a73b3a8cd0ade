// Shows actions as rows, a page at a time.

import { z } from 'zod'
import { type Call, withArguments } from '../../../core/call.ts'
import { type Block, bold, buttons, type Reply, rows, type Span, smallText, spans, text } from '../../../core/reply.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import { actionState, entriesJson, entryFields, isOverdue } from '../entries/json.ts'
import { actionCall, entryName, entryRef } from '../entries/names.ts'
import { NO_HISTORY } from './history.ts'
import type { ShownActions } from './load.ts'

export const actionsAnswer = z.strictObject({
  type: z.literal('actions'),
  actions: z.array(entryFields),
  /** The SLOs whose reviews can't be read here. */
  unseen: z.array(z.string()).optional(),
  /** Some of the asker's own may be missing. */
  partial: z.literal(true).optional(),
})
export type ActionsAnswer = z.infer<typeof actionsAnswer>

/** So many rows with a button each fit into a message on every platform. */
const PAGE = 10

export const answerOf = (actions: readonly Entry[], history = NO_HISTORY): ActionsAnswer => ({
  type: 'actions',
  actions: entriesJson(actions, history),
})

/** Throws a Refusal if there's no such page. */
export function pageOf(actions: readonly Entry[], page: number): readonly Entry[] {
  const pages = Math.ceil(actions.length / PAGE)
  if (page > pages) throw new Refusal('bad-choice', `That list only has ${plural(pages, 'page')}.`, '/slo actions')
  return actions.slice((page - 1) * PAGE, page * PAGE)
}

function headline(actions: readonly Entry[], turn: Turn): Block {
  const late = actions.filter((action) => isOverdue(action, turn)).length
  if (late === actions.length) return text(bold(plural(late, 'overdue action')))
  return text(bold(plural(actions.length, 'open action')), late > 0 && `, ${late} overdue`)
}

interface Paging {
  readonly page: number
  /** It shows the list, and gets the next page's number. */
  readonly call: Call
  /** Links that create tickets, by the action's id. */
  readonly links?: ReadonlyMap<string, Span> | undefined
}

/** The JSON has all the actions, whichever page is shown. */
export function listReply(
  { actions, incidents, history }: ShownActions,
  { page, call, links }: Paging,
  turn: Turn,
): Reply<ActionsAnswer> {
  const { context } = turn
  const shown = pageOf(actions, page)
  const mayFinish = (action: Entry): boolean =>
    mayWriteEntry(action, turn, incidents.get(action.review)) ||
    ownersOf(action).includes(mention(context.asker.person))
  const all = shown.map((action) => ({
    text: spans(bold(capitalized(entryName(action, incidents, turn))), `: ${action.text}`),
    note: spans(actionState(action, turn, history), links?.has(action.id) && ' · ', links?.get(action.id)),
    buttons: [mayFinish(action) && context.button('Done', actionCall(action, { to: 'done' }))],
  }))
  const pages = Math.ceil(actions.length / PAGE)
  const next = page < pages && context.button('Next page', withArguments(call, { page: String(page + 1) }))
  return {
    blocks: [
      headline(actions, turn),
      rows(all),
      ...smallText(pages > 1 && `Page ${page} of ${pages}`),
      ...buttons([next]),
    ],
    answer: answerOf(actions, history),
    thread: { listed: shown.map((action) => ({ line: entryRef(action) })) },
  }
}
