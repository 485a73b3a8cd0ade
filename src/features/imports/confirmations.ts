// Says what an import has saved, or what its Undo has taken back, in words and as JSON.

import { z } from 'zod'
import { compact, type Reply, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Change, Edit } from '../../store/record.ts'
import { QUESTION_TOPICS } from '../../values/table/problems.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { flatten } from './flat-incident.ts'
import { firstFew } from './plan.ts'
import { totalText, updateLine } from './plan-incidents.ts'
import { sloLine } from './slos/plan.ts'

export const importAnswer = z.strictObject({
  type: z.literal('slo-import'),
  added: z.number(),
  known: z.number(),
  /** How many logged incidents were ended or made longer. */
  updated: z.number().optional(),
  /** How many wait for the Import button. */
  waiting: z.number().optional(),
  asks: z.array(z.enum(QUESTION_TOPICS)).optional(),
  undone: z.number().optional(),
})

export const NOTHING = { type: 'slo-import', added: 0, known: 0 } as const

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
