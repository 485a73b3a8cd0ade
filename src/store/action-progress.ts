// What the log keeps of an action for good: each change of its due day or its state, without any words.

import type { Edit, Line } from './record.ts'

/** The `act` of such an entry. */
export const PROGRESS = 'progress'

export type Progress = Pick<Line, 'id' | 'due' | 'isDone'>

export const isProgress = ({ before, after }: Edit<'line'>): boolean =>
  before !== null && after !== null && (before.due !== after.due || before.isDone !== after.isDone)

/** A line that moves to another review gets a new id, which begins with its first one. */
export const firstIdOf = ({ id }: Pick<Line, 'id'>): string => id.split('~')[0] ?? id

export const nextIdOf = (line: Line, suffix: string): string => `${firstIdOf(line)}~${suffix}`
