// Cuts a receipt down for its place under a model's answer, where people want the answer and no bookkeeping.

import type { Button, Receipt } from '../../../declarations/reply.ts'
import { pairedIncidents, type ReviewChange } from '../record/changes.ts'

/** Gives corrected incidents their new figures without the old ones. If nothing else has changed, there's no balance either. */
export function asCorrection(receipt: Receipt): Receipt {
  const pairs = pairedIncidents(receipt.before, receipt.after)
  const onlyCorrects = pairs.every(({ old, next }) => old && old.number === next?.number)
  // Slots without an arrow have replaced nothing, and may tell of values that no incident has yet.
  const hasOnlyNewSlots = receipt.slots && !receipt.slots.news.includes('→')
  if (!pairs.some(({ old, next }) => old && next) || receipt.lead || hasOnlyNewSlots) return receipt
  return { ...receipt, isBrief: true, slots: undefined, ...(onlyCorrects && { balances: new Map() }) }
}

/** Labels Undo with the new lines that it takes back, such as "Undo the note". Undefined if there are none. */
export function namedUndo(undo: Button | undefined, changes: readonly ReviewChange[]): Button | undefined {
  const [first, second] = changes
  if (!undo || !first) return undefined
  const noun = first.line?.kind === 'lesson' ? 'lesson' : 'note'
  return { ...undo, label: second ? `Undo the ${changes.length} notes` : `Undo the ${noun}` }
}
