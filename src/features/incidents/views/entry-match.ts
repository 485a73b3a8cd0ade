// Matches a query against an incident's entries, also under the library's other names for the same thing.

import type { Context } from '../../../core/context.ts'
import { compact } from '../../../core/reply.ts'
import type { Concept } from '../../../core/services/library.ts'
import { keywords, tracesOf } from '../../../lib/search/terms.ts'
import type { SloRow } from '../../../store/schema.ts'
import { ASKING } from '../../documents/query.ts'
import { conceptFor } from './failures.ts'

/** Words that any incident, or any question about the past, may have. */
const COMMON = ASKING.union(
  new Set(
    keywords(`incident outage issue problem error fail failure broke broken service system prod production user customer request
      fix cause caused root due record recorded ledger log logged check week month year pattern
      monday tuesday wednesday thursday friday saturday sunday two started
      jan feb mar apr jun jul aug sep oct nov dec january february march april june july august september october november december`),
  ),
)
const MOST_WORDS = 12
/** The "java.lang." of "java.lang.OutOfMemoryError", which people leave out as often as not. */
const PACKAGE = /(?<![\w.])(?:[a-z]\w*\.)+(?=[A-Z]\w*[A-Z][a-z])/g

/** As they're stemmed, which also turns a final y into an i. */
const ENDINGS = ['error', 'except', 'i']
/** A start of up to so many letters may be an everyday word, as in "ConnectionError". */
const EVERYDAY_LENGTH = 10

/** What a long keyword has in common with its other spellings: "outofmemory" for "OutOfMemoryError". */
function withoutErrorEnding(keyword: string): string {
  const ending = ENDINGS.find((each) => keyword.endsWith(each)) ?? ''
  const stem = keyword.slice(0, keyword.length - ending.length)
  return stem.length > EVERYDAY_LENGTH || ending === 'i' ? stem : keyword
}

/** Whether a keyword can tell one incident from another. */
export const isTelling = (word: string): boolean => word.length > 1 && !/^\d\d?$/.test(word) && !COMMON.has(word)

/** The words of a text that can tell one incident from another. */
export function searchWords(text: string, slos: readonly SloRow[]): readonly string[] {
  const names = new Set(slos.flatMap(({ name }) => keywords(name)))
  return [...new Set(keywords(text.replace(PACKAGE, '')))]
    .filter((word) => isTelling(word) && !names.has(word))
    .slice(0, MOST_WORDS)
}

interface NamedConcept {
  readonly entry: Concept
  /** The keywords of each of its names. */
  readonly names: readonly string[][]
}

/** The first two of the library's entries that a text describes or names, each with the names to search for. */
export function findConcepts(text: string, context: Pick<Context, 'library'>): NamedConcept[] {
  const described = conceptFor(text, context)
  const named = context.library.mentioned(text).map((id) => context.library.concept(id))
  const entries = [...new Set(compact([described, ...named]))]
  return entries.slice(0, 2).map((entry) => {
    const names = [entry.title, ...entry.aliases].map(keywords)
    const distinctive = names.filter((name) => name.some((word) => !COMMON.has(word)))
    return { entry, names: distinctive.slice(0, 10) }
  })
}

/** Finds which of the wanted words and concepts one text has. `fit` counts both. */
function matchEntry(text: string, wanted: readonly string[], concepts: readonly NamedConcept[]) {
  const joined = ` ${keywords(text).join(' ')} `
  const lower = text.toLowerCase()
  // "Autovacuum" is found by "vacuum", and "SocketTimeoutException" by "sockettimeout".
  const isPart = (word: string): boolean =>
    (word.length > 4 && joined.includes(`${word} `)) || (word.length > 8 && lower.includes(withoutErrorEnding(word)))
  const shared = wanted.filter((word) => joined.includes(` ${word} `) || isPart(word))
  const named = concepts.filter(({ names }) => names.some((name) => joined.includes(` ${name.join(' ')} `)))
  return { text, shared, named, fit: shared.length + named.length }
}

/**
 * Returns a test for whether a text has one of the wanted words or concepts. Stemming thousands of texts is slow, so it
 * first looks for fragments that a match would have to contain.
 */
export function fitsTest(wanted: readonly string[], concepts: readonly NamedConcept[]): (text: string) => boolean {
  const names = concepts.flatMap((concept) => concept.names)
  const longestOfEachName = names.flatMap((name) => name.toSorted((a, b) => b.length - a.length).slice(0, 1))
  const stems = wanted.filter((word) => word.length > 8).map(withoutErrorEnding)
  const fragments = [...new Set([...wanted, ...stems, ...longestOfEachName].flatMap(tracesOf))]
  return (text) => {
    const lower = text.toLowerCase()
    return fragments.some((fragment) => lower.includes(fragment)) && matchEntry(text, wanted, concepts).fit > 0
  }
}

/**
 * Matches a query against one review's texts. Returns the best text, how many wanted words they share, and whether that's
 * close: they name the same failure, or have most of the words. Undefined if no text fits.
 */
export function matchEntries(texts: readonly string[], wanted: readonly string[], concepts: readonly NamedConcept[]) {
  const matches = texts.map((text) => matchEntry(text, wanted, concepts)).sort((a, b) => b.fit - a.fit)
  const [best] = matches
  if (!best?.fit) return undefined
  const conceptNames = concepts.flatMap(({ names }) => names)
  const isQueryAName = conceptNames.some((name) => wanted.every((word) => name.includes(word)))
  const sharedConcepts = matches.flatMap(({ named }) => named)
  const isSameFailure = sharedConcepts.some(({ entry }) => entry.kind === 'failure' || isQueryAName)
  const shared = new Set(matches.flatMap((match) => match.shared)).size
  return { text: best.text, shared, isClose: isSameFailure || shared > wanted.length / 2 }
}
