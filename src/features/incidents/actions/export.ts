// Writes actions as a CSV file or a Markdown checklist.

import { loadMentionReplacer } from '../../../core/people.ts'
import { literal } from '../../../core/replies/markdown.ts'
import { type Block, compact } from '../../../core/reply.ts'
import { rowsToCsv } from '../../../lib/format/csv.ts'
import { ownerNames } from '../../../lib/format/owners.ts'
import type { Reader } from '../../record/reader.ts'
import { incidentLabel } from '../entries/names.ts'
import { slipOf, slipText } from './history.ts'
import type { ShownActions } from './load.ts'

export async function actionsFile(
  as: 'csv' | 'checklist',
  { actions, incidents, history }: ShownActions,
  reader: Reader,
): Promise<Block> {
  const named = await loadMentionReplacer(
    reader.context.asker,
    actions.flatMap(({ text, owner }) => [text, owner ?? '']),
  )
  const rows = actions.map((action) => ({
    incident: incidentLabel(action, incidents, reader).slice(1),
    number: String(action.number),
    action: named(action.text),
    owner: ownerNames(action, named),
    due: action.due ?? '',
    status: action.isDone ? 'done' : 'open',
    link: action.link ?? '',
    ticket: action.ticket ?? '',
    first_due: slipOf(action, history)?.firstDue ?? action.due ?? '',
    moves: String(slipOf(action, history)?.moves ?? 0),
  }))
  if (as === 'csv')
    return {
      kind: 'file',
      name: 'actions.csv',
      text: rowsToCsv([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)]),
    }
  const slips = actions.map((action) => slipText(action, history))
  const items = rows.map((row, at) => {
    const details = compact([
      row.owner,
      row.due && `due ${row.due}`,
      slips[at],
      row.ticket,
      row.incident && `incident ${row.incident}`,
    ])
    const words = details.length > 0 ? `${row.action} (${details.join(', ')})` : row.action
    return `- [${row.status === 'done' ? 'x' : ' '}] ${literal(words)}`
  })
  return { kind: 'file', name: 'actions.md', text: items.join('\n') }
}
