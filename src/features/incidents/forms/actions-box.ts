// Saves the actions from a form's box, and says who got each.

import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Edit } from '../../../store/record.ts'
import { dueText } from '../../../values/due-day.ts'
import type { Turn } from '../../record/confirmation.ts'
import { added, newEntry } from '../../record/rows.ts'
import type { Action } from '../actions/parse/action.ts'

export const actionEdits = (actions: readonly Action[], review: string, turn: Turn): Edit[] =>
  actions.map((action) => added('line', newEntry({ review, kind: 'action', ...action }, turn)))

const MOST_NAMED = 5

/** Such as "Actions: “add a probe” (Tom, due Fri 8 Jan); “fix the alert” (no owner)." */
export function actionsText(actions: readonly Action[], { clock }: Turn): string {
  const named = actions.slice(0, MOST_NAMED).map(({ text, owner, due }) => {
    const details = compact([owner ?? 'no owner', due && `due ${dueText(due, clock)}`])
    return `${quoted(text)} (${details.join(', ')})`
  })
  const rest = actions.slice(MOST_NAMED)
  const unowned = rest.filter(({ owner }) => owner === null).length
  const more =
    rest.length > 0 && `and ${plural(rest.length, 'more action')}${unowned > 0 ? `, ${unowned} with no owner` : ''}`
  return `${actions.length > 1 ? 'Actions' : 'Action'}: ${compact([...named, more]).join('; ')}.`
}
