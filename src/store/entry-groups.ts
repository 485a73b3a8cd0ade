// The kinds of a review's entries, in groups. A kind's group decides where its entries are shown, edited and searched.
//
// The compiler asks for a new kind's labels and names in `values/review/kinds.ts`.

export const ENTRY_GROUPS = {
  /** Each of these has code of its own. Only its own thread may read an unsorted entry, whose kind nobody has picked. */
  special: ['timeline', 'impact', 'action', 'unsorted'],
  /** The most telling first. */
  causes: ['cause', 'trigger', 'factor'],
  /** What somebody took for the cause. It never counts as one. */
  suspects: ['guess', 'ruled-out'],
  /** What people did about the outage. What was tried didn't help, so it's never the fix. */
  remedies: ['tried', 'fix'],
  lessons: ['well', 'badly', 'lucky', 'lesson'],
  /** Who said one matters, and a later decision may reverse an earlier one. */
  notes: ['decision', 'note'],
  /** A review has one of each. They're rows too, so that each is changed, undone and logged like an entry. */
  fields: ['title', 'zone', 'detected', 'repeats', 'facts'],
} as const

export type EntryKind = (typeof ENTRY_GROUPS)[keyof typeof ENTRY_GROUPS][number]
