// Finds the texts that share the most keywords with a phrase.

import { keywords } from '../../../lib/search/keywords.ts'

export const sharedWords = (a: string, b: string): number =>
  new Set(keywords(a)).intersection(new Set(keywords(b))).size

/** Returns the items that share the most keywords with a phrase, or none if no item shares any. */
export function bestMatches<T extends { readonly text: string }>(items: readonly T[], phrase: string): readonly T[] {
  const counts = items.map((item) => sharedWords(item.text, phrase))
  const most = Math.max(1, ...counts)
  return items.filter((_, at) => counts[at] === most)
}
