// An action's own form, with its owners, its due day and its ticket.

import { digestOf } from '../../../core/buttons.ts'
import type { Field, Reply } from '../../../core/reply.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { actionCall } from '../entries/names.ts'

/** Stands for the values that a form showed, so that sending it never overwrites a later change. */
export const shownOf = ({ owner, due, ticket }: Entry): string => digestOf([owner, due, ticket])

export function actionForm(action: Entry, { context }: Turn): Reply {
  const [first = '', second = ''] = ownersOf(action)
  const fields: Field[] = [
    { name: 'owner', label: 'Owner', optional: true, value: first, picks: 'person' },
    { name: 'second', label: 'Second owner', optional: true, value: second, picks: 'person' },
    { name: 'due', label: 'Due day', optional: true, value: action.due ?? '', picks: 'date' },
    { name: 'ticket', label: 'Ticket', optional: true, value: action.ticket ?? '', placeholder: 'OPS-412' },
  ]
  const form = context.form(
    `Action ${action.number}`,
    action.text,
    fields,
    actionCall(action, { shown: shownOf(action) }),
    actionCall(action),
  )
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}
