// Matches a query against an incident's entries, also under the library's other names for the same thing.

import type { Context } from '../../../core/context.ts'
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
function coreOf(keyword: string): string {
  const ending = ENDINGS.find((each) => keyword.endsWith(each)) ?? ''
  const core = keyword.slice(0, keyword.length - ending.length)
  return core.length > EVERYDAY_LENGTH || ending === 'i' ? core : keyword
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

/** The library's entries that a text names or describes. */
export function findConcepts(text: string, context: Pick<Context, 'library'>): NamedConcept[] {
  const named = context.library.mentioned(text).flatMap((id) => context.library.concept(id) ?? [])
  return [...new Set([conceptFor(text, context) ?? [], named].flat())].slice(0, 2).map((entry) => ({
    entry,
    names: [entry.title, ...entry.aliases]
      .map(keywords)
      .filter((name) => name.some((word) => !COMMON.has(word)))
      .slice(0, 10),
  }))
}

/** Finds which of the wanted words and concepts one text has. `fit` counts both. */
function matchEntry(text: string, wanted: readonly string[], concepts: readonly NamedConcept[]) {
  const joined = ` ${keywords(text).join(' ')} `
  const lower = text.toLowerCase()
  // "Autovacuum" is found by "vacuum", and "SocketTimeoutException" by "sockettimeout".
  const isPart = (word: string): boolean =>
    (word.length > 4 && joined.includes(`${word} `)) || (word.length > 8 && lower.includes(coreOf(word)))
  const shared = wanted.filter((word) => joined.includes(` ${word} `) || isPart(word))
  const named = concepts.filter(({ names }) => names.some((name) => joined.includes(` ${name.join(' ')} `)))
  return { text, shared, named, fit: shared.length + named.length }
}

/** Returns a test for whether a text fits at all. It only stems those with a trace of a word, since there may be thousands. */
export function fitsTest(wanted: readonly string[], concepts: readonly NamedConcept[]): (text: string) => boolean {
  const ofNames = concepts.flatMap(({ names }) =>
    names.flatMap((name) => name.toSorted((a, b) => b.length - a.length)[0] ?? []),
  )
  const traces = [
    ...new Set([...wanted, ...wanted.filter((word) => word.length > 8).map(coreOf), ...ofNames].flatMap(tracesOf)),
  ]
  return (text) => {
    const lower = text.toLowerCase()
    return traces.some((trace) => lower.includes(trace)) && matchEntry(text, wanted, concepts).fit > 0
  }
}

/** How well the entries of one incident fit. Undefined if none does. */
export function matchEntries(texts: readonly string[], wanted: readonly string[], concepts: readonly NamedConcept[]) {
  const matches = texts.map((text) => matchEntry(text, wanted, concepts)).sort((a, b) => b.fit - a.fit)
  const [best] = matches
  if (!best?.fit) return undefined
  const isNameOnly = concepts.some(({ names }) => names.some((name) => wanted.every((word) => name.includes(word))))
  const shared = new Set(matches.flatMap((match) => match.shared)).size
  const isSameFailure = matches
    .flatMap(({ named }) => named)
    .some(({ entry }) => entry.kind === 'failure' || isNameOnly)
  const isClose = isSameFailure || shared > wanted.length / 2
  return { text: best.text, shared, isClose }
}
