// Searches a MiniSearch index that no longer changes, and remembers what each term scores in each document.
//
// MiniSearch makes several objects for each document that has a term, and a common term is in thousands of them.

import { LRUCache } from 'lru-cache'
import type MiniSearch from 'minisearch'

export interface Found {
  readonly id: number
  score: number
  readonly queryTerms: string[]
}

/** About 4 MB. A term takes as much room as 20 of its scores. */
const MOST_SCORES = 200_000

/** The returned function finds what `index.search` would for these different terms, before it sorts them. */
export function createTermSearch<T>(index: MiniSearch<T>) {
  const cache = new LRUCache<string, { readonly ids: number[]; readonly scores: number[] }>({
    maxSize: MOST_SCORES,
    sizeCalculation: ({ ids }, key) => ids.length + key.length + 20,
  })
  function scoresOf(term: string, fuzzy: number) {
    const key = `${fuzzy} ${term}`
    const known = cache.get(key)
    if (known) return known
    const ids: number[] = []
    const scores: number[] = []
    index.search('', {
      tokenize: () => [term],
      fuzzy,
      // A filter gets the results before they're sorted, and that order settles ties.
      filter({ id, score }) {
        ids.push(id)
        scores.push(score)
        return false
      },
    })
    cache.set(key, { ids, scores })
    return { ids, scores }
  }

  return (terms: readonly string[], slipsIn = (_term: string) => 0): Found[] => {
    const all: Found[] = []
    const byId = new Array<Found | undefined>(index.documentCount)
    for (const term of terms) {
      const { ids, scores } = scoresOf(term, slipsIn(term))
      ids.forEach((id, at) => {
        const found = byId[id]
        const score = scores[at] as number
        if (found) {
          found.score += score
          found.queryTerms.push(term)
        } else {
          byId[id] = { id, score, queryTerms: [term] }
          all.push(byId[id])
        }
      })
    }
    for (const found of all) found.score *= found.queryTerms.length
    return all
  }
}
