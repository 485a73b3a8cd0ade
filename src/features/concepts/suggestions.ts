// Chooses the entries that get a button when no passage is sure enough, or when the answer is a guess.
//
// The search knows how people describe the full entries, and the ranking also finds short ones. So the two take turns.

import type { LibraryEntry } from './content/entry.ts'
import type { Library } from './library.ts'
import type { RankedPassage } from './ranking/rank-passages.ts'

/** From this share of other fields on, only an entry with a passage that nearly answers is offered. */
export const FOREIGN = 0.4
export const MOST_OFFERED = 3
/** A hit takes its turn from `likely` on. Below that it only gets a spare button. */
const LEAST_SHARE = { likely: 0.1, spare: 0.02 }
/** The scores of a passage that nearly answers, and of one that is only worth a spare button. */
const LEAST_SCORE = { near: -1.5, named: -3, spare: -4 }

/** Best first. */
export function suggestEntries(text: string, ranked: readonly RankedPassage[], library: Library): LibraryEntry[] {
  const { entries: hits, elsewhere } = library.search.hits(text)
  const near = ranked.filter(({ score, by }) => score >= (by === 'name' ? LEAST_SCORE.named : LEAST_SCORE.near))
  if (elsewhere >= FOREIGN) return entriesOf(near)
  const searched = (least: number): LibraryEntry[] => [
    ...new Set(hits.flatMap((hit) => (hit.share >= least ? library.entriesOfHit(hit) : []))),
  ]
  const spare = ranked.filter(({ score }) => score >= LEAST_SCORE.spare)
  const all = [
    ...inTurns(searched(LEAST_SHARE.likely), entriesOf(near)),
    ...inTurns(searched(LEAST_SHARE.spare), entriesOf(spare)),
  ]
  // An entry that the query names is worth a button, however badly its passages fit.
  const named = library
    .namesIn(text)
    .flatMap(({ entry, isEveryday }) => (isEveryday || all.includes(entry) ? [] : entry))
  return distinct([...all.slice(0, 1), ...named, ...all.slice(1)])
}

const entriesOf = (ranked: readonly RankedPassage[]): LibraryEntry[] => [
  ...new Set(ranked.flatMap(({ passage }) => passage.entries)),
]

const inTurns = (first: readonly LibraryEntry[], second: readonly LibraryEntry[]): LibraryEntry[] =>
  Array.from({ length: Math.max(first.length, second.length) }, (_, at) => [first[at] ?? [], second[at] ?? []]).flat(2)

/** A topic and a concept may have the same title, and two such buttons would look alike. */
export const distinct = (entries: readonly LibraryEntry[]): LibraryEntry[] =>
  entries.filter(({ title }, at) => entries.findIndex((each) => each.title === title) === at)
