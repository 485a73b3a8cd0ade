// Renders a list of actions: as rows with buttons, a page at a time, or as a file.

import { z } from 'zod'
import { type Call, withArguments } from '../../../core/call.ts'
import { literal } from '../../../core/replies/markdown.ts'
import {
  type Block,
  bold,
  buttons,
  compact,
  type Reply,
  rows,
  type Span,
  smallText,
  spans,
  text,
} from '../../../core/reply.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { ownerNames, ownersOf } from '../../../lib/format/owners.ts'
import { capitalized, rowsToCsv } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import type { Reader } from '../../record/reader.ts'
import {
  actionCall,
  actionState,
  entriesJson,
  entryFields,
  entryName,
  entryRef,
  incidentLabel,
  isOverdue,
} from '../entries/describe.ts'
import { NO_HISTORY, slipOf, slipText } from './history.ts'
import { loadNamer, type ShownActions } from './load.ts'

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
const PAGE_SIZE = 10

export const answerOf = (actions: readonly Entry[], history = NO_HISTORY): ActionsAnswer => ({
  type: 'actions',
  actions: entriesJson(actions, history),
})

/** Throws a Refusal if there's no such page. */
export function pageOf(actions: readonly Entry[], page: number): readonly Entry[] {
  const pages = Math.ceil(actions.length / PAGE_SIZE)
  if (page > pages) throw new Refusal('bad-choice', `That list only has ${plural(pages, 'page')}.`, '/slo actions')
  return actions.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)
}

function headline(actions: readonly Entry[], turn: Turn): Block {
  const late = actions.filter((action) => isOverdue(action, turn)).length
  if (late === actions.length) return text(bold(plural(late, 'overdue action')))
  return text(bold(plural(actions.length, 'open action')), late > 0 && `, ${late} overdue`)
}

/** One page of rows. `call` shows the list, and `links` create tickets, by the action's id. The JSON has all pages' actions. */
export function listReply(
  { actions, incidents, history }: ShownActions,
  { page, call, links }: { page: number; call: Call; links?: ReadonlyMap<string, Span> | undefined },
  turn: Turn,
): Reply<ActionsAnswer> {
  const { context } = turn
  const shown = pageOf(actions, page)
  const mayFinish = (action: Entry): boolean =>
    mayWriteEntry(action, turn, incidents.get(action.review)) ||
    ownersOf(action).includes(mention(context.asker.person))
  const items = shown.map((action) => ({
    text: spans(bold(capitalized(entryName(action, incidents, turn))), `: ${action.text}`),
    note: spans(actionState(action, turn, history), links?.has(action.id) && ' · ', links?.get(action.id)),
    buttons: [mayFinish(action) && context.button('Done', actionCall(action, { to: 'done' }))],
  }))
  const pages = Math.ceil(actions.length / PAGE_SIZE)
  const next = page < pages && context.button('Next page', withArguments(call, { page: String(page + 1) }))
  const footer = smallText(pages > 1 && `Page ${page} of ${pages}`)
  return {
    blocks: [headline(actions, turn), rows(items), ...footer, ...buttons([next])],
    answer: answerOf(actions, history),
    thread: { listed: shown.map((action) => ({ line: entryRef(action) })) },
  }
}

/** Exports actions as actions.csv, or as a Markdown checklist with items such as "- [ ] add fencing (Mia, due 2027-02-12)". */
export async function actionsFile(
  as: 'csv' | 'checklist',
  { actions, incidents, history }: ShownActions,
  reader: Reader,
): Promise<Block> {
  const withNames = await loadNamer(actions, reader)
  const csvRow = (action: Entry) => ({
    incident: incidentLabel(action, incidents, reader).slice(1),
    number: String(action.number),
    action: withNames(action.text),
    owner: ownerNames(action, withNames),
    due: action.due ?? '',
    status: action.isDone ? 'done' : 'open',
    link: action.link ?? '',
    ticket: action.ticket ?? '',
    first_due: slipOf(action, history)?.firstDue ?? action.due ?? '',
    moves: String(slipOf(action, history)?.moves ?? 0),
  })
  function checklistItem(action: Entry): string {
    const { action: task, owner, due, ticket, incident } = csvRow(action)
    const slip = slipText(action, history)
    const details = compact([owner, due && `due ${due}`, slip, ticket, incident && `incident ${incident}`])
    const words = details.length > 0 ? `${task} (${details.join(', ')})` : task
    return `- [${action.isDone ? 'x' : ' '}] ${literal(words)}`
  }
  if (as === 'checklist') return { kind: 'file', name: 'actions.md', text: actions.map(checklistItem).join('\n') }
  const table = actions.map(csvRow)
  const header = Object.keys(table[0] ?? {})
  return { kind: 'file', name: 'actions.csv', text: rowsToCsv([header, ...table.map(Object.values)]) }
}
