// What the log keeps of an action for good: each change of its due day or its state, and that it was handed over, without any words.

import type { Edit, Entry } from './record.ts'

/** The `act` of such an entry. */
export const PROGRESS = 'progress'

export type Progress = Pick<Entry, 'id' | 'due' | 'isDone'>

export function isProgress({ before, after }: Edit<'line'>): boolean {
  if (!before || !after) return false
  const hasOtherOwner = before.owner !== null && before.owner !== after.owner
  return before.due !== after.due || before.isDone !== after.isDone || hasOtherOwner
}

/** An entry that moves to another review gets a new id, which begins with its first one. */
export const firstIdOf = ({ id }: Pick<Entry, 'id'>): string => id.split('~')[0] ?? id

export const nextIdOf = (entry: Entry, suffix: string): string => `${firstIdOf(entry)}~${suffix}`
