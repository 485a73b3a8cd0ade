// An entry of a review as somebody has written it, before it is stored.

import type { EntryKind } from '../../../../store/entry-groups.ts'

export interface EntryToKeep {
  readonly kind: EntryKind
  readonly text: string
  readonly done?: 0 | 1
  /** Whom an action is for, and its due day as it was written. */
  readonly owner?: string | undefined
  readonly due?: string | undefined
  /** The words by which an action's label names its incident. */
  readonly incident?: string
  /** It's said as a correction, so it takes the place of the last entry of its kind. */
  readonly replaces?: boolean
  /** Its label is an everyday word or stands among others, so it only counts in a review. */
  readonly isLoose?: true
}
