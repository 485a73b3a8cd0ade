// Counts and weighs terms, and orders results by their scores.

/** How many of the lists have each term: [['disk', 'full'], ['disk']] gives disk 2 and full 1. A list has no term twice. */
export function countTerms(lists: Iterable<Iterable<string>>): Map<string, number> {
  const counts = new Map<string, number>()
  for (const terms of lists) for (const term of terms) counts.set(term, (counts.get(term) ?? 0) + 1)
  return counts
}

/** How much a term says if `frequency` of `count` texts have it: BM25's inverse document frequency, as MiniSearch works it out. */
export const rarity = (frequency: number, count: number): number =>
  Math.log(1 + (count - frequency + 0.5) / (frequency + 0.5))

/** How much some terms say together. */
export const totalWeight = (terms: readonly string[], weigh: (term: string) => number): number =>
  terms.reduce((sum, term) => sum + weigh(term), 0)

/** Sorts the highest score first. */
export const byScore = (a: { readonly score: number }, b: { readonly score: number }): number => b.score - a.score
