// Scores how well each passage answers a query. A score is the log of its odds against "the library has no answer".
//
// For "why do retries make it worse?", evidence.ts notes of each passage whether its entry is named, which words it shares, and so on.
// Each piece of evidence adds its learned weight from weights.ts.

import { isDeepStrictEqual } from 'node:util'
import type { Library } from '../../../core/services/library.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { candidatesFor, type EntryCandidate, type Inquiry } from '../answers/candidates.ts'
import type { Passage } from '../answers/passages.ts'
import { entryEvidence, passageEvidence } from './evidence.ts'
import { describeQuery, matchCandidate, type Query } from './query.ts'
import { type Evidence, WEIGHTS } from './weights.ts'

const NO_EVIDENCE = Object.fromEntries(Object.keys(WEIGHTS).map((name) => [name, 0])) as Evidence

/** A class, because V8 is slow to make an object literal that has a getter, and a query ranks hundreds of passages. */
export class RankedPassage {
  readonly passage: Passage
  readonly by: EntryCandidate['by']
  readonly score: number
  /** The query says nothing beyond the entry's name and an aspect. */
  readonly isBare: boolean
  readonly #groups: readonly Partial<Evidence>[]
  #evidence: Evidence | undefined

  constructor(
    { passage, by, isBare }: Pick<RankedPassage, 'passage' | 'by' | 'isBare'>,
    score: number,
    groups: readonly Partial<Evidence>[],
  ) {
    this.passage = passage
    this.by = by
    this.score = score
    this.isBare = isBare
    this.#groups = groups
  }

  /** Made when it's asked for, because most passages lose by their score alone. */
  get evidence(): Evidence {
    this.#evidence ??= Object.assign({ ...NO_EVIDENCE }, ...this.#groups) as Evidence
    return this.#evidence
  }

  withScore(score: number): RankedPassage {
    return new RankedPassage(this, score, this.#groups)
  }
}

function weightedScore(groups: readonly Partial<Evidence>[]): number {
  let sum = 0
  for (const evidence of groups)
    for (const name in evidence) {
      const value = evidence[name as keyof Evidence]
      if (value) sum += WEIGHTS[name as keyof Evidence] * Number(value)
    }
  return sum
}

function rankCandidate(query: Query, candidate: EntryCandidate): RankedPassage[] {
  const match = matchCandidate(query, candidate)
  const ofEntry = entryEvidence(query, match)
  const entryScore = weightedScore(ofEntry)
  return match.passages.flatMap((passage): RankedPassage | [] => {
    const groups = passageEvidence(query, match, passage)
    if (!groups) return []
    // Of two that fit as well, the earlier one wins.
    const score = entryScore + weightedScore(groups) - passage.place / 100
    return new RankedPassage({ passage, by: candidate.by, isBare: match.beyondName.length === 0 }, score, [
      ...ofEntry,
      ...groups,
    ])
  })
}

/** The reader asks about a message twice, and the answer once more. */
const lastRanked = new WeakMap<Library, { readonly inquiry: Inquiry; readonly ranked: readonly RankedPassage[] }>()

/** Best first. */
export function rankPassages(inquiry: Inquiry, library: Library): readonly RankedPassage[] {
  const last = lastRanked.get(library)
  if (last && isDeepStrictEqual(omitUndefined(last.inquiry), omitUndefined(inquiry))) return last.ranked
  const query = describeQuery(inquiry.question, library)
  const ranked = candidatesFor({ ...inquiry, question: query }, library)
    .flatMap((candidate) => rankCandidate(query, candidate))
    .sort((a, b) => b.score - a.score)
  lastRanked.set(library, { inquiry, ranked })
  return ranked
}
