// Labelled questions for the library, and how many of them a search gets right.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Library, LookupResult } from '../src/core/services/library.ts'

export interface Query {
  readonly q: string
  readonly topic: string | null
  readonly term: string | null
  readonly also?: readonly string[]
  readonly style: string
}

const readQueries = (file: string): readonly Query[] =>
  readFileSync(join(import.meta.dirname, '../test/features/concepts', file), 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))

/** As people put them, by which entries were given more of the words that people use. */
export const QUERIES = readQueries('queries.jsonl')
/**
 * Written by someone who had seen titles and definitions alone. No line of the content was written by looking at this file or the next; the
 * few numbers of the search were chosen with all three in view, so that what a new question meets is a little less.
 */
export const BLIND = readQueries('queries-blind.jsonl')
/** What people asked in public, in other words, collected and labelled by two who had seen no line of the content. */
export const FIELD = readQueries('queries-field.jsonl')

/** Ids that count for the first place, and for the first three. */
export function ids(found: LookupResult): { first: string[]; three: string[]; kind: LookupResult['type'] } {
  const kind = found.type
  switch (found.type) {
    case 'entry':
      return {
        kind,
        first: [found.entry.id],
        three: [found.entry.id, ...found.others.map(({ id }) => id)].slice(0, 3),
      }
    case 'pair':
      return { kind, first: found.pair.map(({ id }) => id), three: found.pair.map(({ id }) => id) }
    case 'several':
      return { kind, first: found.entries.map(({ id }) => id), three: found.entries.map(({ id }) => id) }
    case 'half':
      return { kind, first: [found.known.id], three: [found.known.id] }
    case 'choice':
      return { kind, first: found.entries.slice(0, 2).map(({ id }) => id), three: found.entries.map(({ id }) => id) }
    case 'unknown':
      return { kind, first: [], three: found.suggestions.slice(0, 3).map(({ id }) => id) }
  }
}

export interface Score {
  asked: number
  first: number
  three: number
  refused: number
  choices: number
}

export function score(
  library: Pick<Library, 'look'>,
  queries: readonly Query[],
  onMiss?: (query: Query, found: LookupResult) => void,
): Map<string, Score> {
  const out = new Map<string, Score>()
  for (const query of queries) {
    const style = query.topic === null ? 'out of scope' : query.style
    const row = out.get(style) ?? { asked: 0, first: 0, three: 0, refused: 0, choices: 0 }
    out.set(style, row)
    const found = library.look(query.q)
    const { first, three, kind } = ids(found)
    const right = new Set([query.term, ...(query.also ?? [])])
    // A comparison with something unknown is answered by naming the gap.
    const hit = query.topic === null ? kind === 'unknown' || kind === 'half' : first.some((id) => right.has(id))
    row.asked++
    if (hit) row.first++
    if (query.topic === null ? hit : three.some((id) => right.has(id))) row.three++
    if (kind === 'unknown') row.refused++
    if (kind === 'choice') row.choices++
    if (!hit) onMiss?.(query, found)
  }
  return out
}
