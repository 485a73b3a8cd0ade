// An import that has been read and not yet saved, whether of incidents or of SLOs, and how its preview shortens lists.

import type { Block } from '../../core/reply.ts'
import type { Edit } from '../../store/record.ts'

/** The edits for some of a file's incidents or SLOs. */
export interface Batch {
  /** How many incidents or SLOs they are for. */
  readonly count: number
  readonly edits: readonly Edit[]
  /** What each does, for the question to a member. */
  readonly lines: readonly string[]
}

export interface Plan {
  readonly noun: 'incident' | 'SLO'
  /** How many incidents or SLOs the file has. */
  readonly total: number
  readonly additions: Batch
  /** They change what's logged or saved already. */
  readonly updates: Batch
  /** There's nothing for the asker to check, so it needs no preview. */
  readonly isCertain: boolean
  readonly preview: readonly Block[]
}

/** How many items of a list a preview shows. */
export const SHOWN = 5

/** Shortens a list, so that seven items become five and "2 more". */
export const firstFew = (items: readonly string[], most = SHOWN): readonly string[] =>
  items.length > most ? [...items.slice(0, most), `${items.length - most} more`] : items
