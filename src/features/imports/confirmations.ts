// Says what an import has saved, or what its Undo has taken back.

import type { z } from 'zod'
import { compact, type Reply, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Change, Edit } from '../../store/record.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { type importAnswer, NOTHING } from './answers.ts'
import { flatten } from './convert.ts'
import { updateLine } from './plan-incidents.ts'
import { sloLine } from './plan-slos.ts'
import { firstFew } from './read/first-few.ts'
import { totalText } from './read/notes.ts'

export type ImportReply = Reply<z.infer<typeof importAnswer>>

export const knownText = (known: number): string => (known > 0 ? ` I skipped ${known} that I knew already.` : '')

/** An Undo only marks an incident as removed, so its Redo has a `before`. */
const isAddition = ({ before }: Edit<'incident'>): boolean => !before || before.isRemoved

const sloLines = (edits: readonly Edit<'slo'>[], { now }: Turn): string =>
  listText(firstFew(edits.map((edit) => sloLine(edit, now))))

/** @param known how many of the file's incidents or SLOs changed nothing. A later Yes or Redo doesn't know that. */
export function importConfirmation(change: Change, turn: Turn, known = 0): ImportReply {
  const slos = editsOf('slo', change)
  const incidents = editsOf('incident', change)
  const added = incidents.flatMap((edit) => (edit.after && isAddition(edit) ? flatten(edit.after) : []))
  const updated = incidents.filter((edit) => !isAddition(edit)).map((edit) => updateLine(edit, turn, 'is now'))
  const sentences = compact([
    slos.length > 0 && `${plural(slos.length, 'SLO')} saved: ${sloLines(slos, turn)}.`,
    added.length > 0 && `${plural(added.length, 'incident')} added: ${totalText(added)}.`,
    updated.length > 0 && `${plural(updated.length, 'incident')} updated: ${firstFew(updated).join('; ')}.`,
  ])
  const answer = {
    ...NOTHING,
    added: added.length + slos.length,
    known,
    ...(updated.length > 0 && { updated: updated.length }),
  }
  return confirmation(change, [text(sentences.join(' '), knownText(known))], answer, turn)
}

export function unimportConfirmation(change: Change, turn: Turn): ImportReply {
  const slos = editsOf('slo', change)
  const incidents = editsOf('incident', change)
  const restored = incidents.filter(({ after }) => !after?.isRemoved)
  const removed = incidents.length - restored.length
  const parts = compact([
    slos.length > 0 && sloLines(slos, turn),
    removed > 0 && `I removed ${plural(removed, 'incident')}`,
    ...firstFew(restored.map((edit) => updateLine(edit, turn, 'is now'))),
  ])
  const answer = { ...NOTHING, undone: slos.length + incidents.length }
  return confirmation(change, [text(`I took back the import: ${parts.join('; ')}.`)], answer, turn)
}
