// Words a saved change again for another reader, so that a confirmation can be posted beside guests.

import { mayRead } from '../../core/access/rules.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import type { Edit } from '../../store/record.ts'
import { openReader, type Reader, seesIncident, withReadableEdit } from '../record/reader.ts'
import { confirmationOf } from './changes.ts'

function isReadable(edit: Edit, reader: Reader): boolean {
  const { viewer } = reader
  // A review's own row has no words.
  if (edit.kind === 'review') return true
  if (edit.kind === 'incident') return [edit.before, edit.after].every((row) => !row || seesIncident(row, reader))
  return [edit.before, edit.after].every((row) => !row || mayRead(viewer, row))
}

/** Undefined if the change has a row that this reader may not see. */
export async function retell({ raw: { change: id = '' } }: Call, context: Context): Promise<Reply | undefined> {
  const turn = await openReader(context)
  const entries = await turn.queries.entries(turn.workspace, id)
  const edits = entries.map(({ kind, before, after }) => ({ kind, before, after }) as Edit)
  const [first] = entries
  if (!first || !edits.every((edit) => isReadable(edit, turn))) return undefined
  const { reason, purpose } = first
  return confirmationOf(
    { id, edits: edits.map((edit) => withReadableEdit(edit, turn)), reason, purpose, isUndo: false },
    turn,
  )
}
