// Adds up, narrows and removes repeats from lists.

export const addUp = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

/** Keeps the last row of each id, in the place of the first. */
export const distinctRows = <T extends { readonly id: string }>(rows: readonly T[]): T[] => [
  ...new Map(rows.map((row) => [row.id, row])).values(),
]

/** Keeps the items that pass each test in turn, and skips a test that none passes. */
export const narrow = <T>(items: readonly T[], tests: readonly ((item: T) => boolean)[]): readonly T[] =>
  tests.reduce((kept, test) => (kept.some(test) ? kept.filter(test) : kept), items)
