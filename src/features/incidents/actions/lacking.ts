// Asks for the owner or the day that a new action lacks, where nobody else would.

import { type Part, question } from '../../../core/reply.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'

function questionOn({ owner, due }: Entry): string {
  if (owner !== null) return 'By when?'
  return due === null ? 'Who takes it, and by when?' : 'Who takes it?'
}

/** An interview asks by itself, and so does a model. A typed command expects no conversation. */
export function askForOwnerOrDay(edits: readonly Edit[], { context }: Turn): Part | undefined {
  const { isInWords, model, thread, asker } = context
  if (!isInWords || model || thread.interview || !asker.conversation) return undefined
  const actions = editsOf('line', { edits }).flatMap(({ before, after }) =>
    !before && after?.kind === 'action' ? after : [],
  )
  const lacking = actions.find(({ owner, due, isDone }) => !isDone && (owner === null || due === null))
  if (!lacking) return undefined
  return question(
    actions.length === 1
      ? questionOn(lacking)
      : 'Some lack an owner or a day. Can you give me those, as in “action 1: Ana, Friday”?',
  )
}
