// Decides whether the best hit is the answer, or only the first of a list. A score can't tell, so it goes by what has matched.

import { termsOf } from '../../lib/search/terms.ts'
import type { Document } from './document.ts'
import { frontMatterText } from './front-matter.ts'
import { isPostmortem } from './genre.ts'
import { hasIdentifier, hasOnlySibling } from './identifiers.ts'
import { quotedPhrases } from './literal.ts'
import { headingsOver } from './locate.ts'
import { outlineOf } from './outline.ts'
import { termLine } from './passages.ts'
import { isSubject, type Query } from './query.ts'
import { coverageOf, type Hit } from './rank.ts'
import type { Retirement } from './retired.ts'
import { namesOf } from './search-index.ts'

/** What makes a hit the answer. */
export type Proof = 'link' | 'identifier' | 'literal' | 'title' | 'heading'

/** Shares of a query's weight. `titled` is enough if the query has all of the title, as in "the label printer is busted". */
const SHARE = { covered: 0.8, titled: 0.6 }
/** A second hit with this much of the first one's score is its rival. */
const RIVAL = 0.8
/** So few terms in a row may be an everyday phrase, such as "free disk space". */
const EVERYDAY_TERMS = 3

export interface Candidate extends Hit<Document> {
  /** Words of the query that its best passage has just as they were written. */
  readonly literal: string | undefined
  /** It covers the query well enough to be quoted without being asked for. */
  readonly isClose: boolean
  /** The share of the query that its names and its best passage have. A long text covers much of any query, but not in one place. */
  readonly passageCoverage: number
  /** The query has its address. */
  readonly isLinked: boolean
  /** The query has identifiers, and it has them all. */
  readonly isIdentified: boolean
  readonly retirement: Retirement | undefined
  /** The index of the piece that has matched, in its outline. */
  readonly at: number
}

function isLiteral({ literal, item, passages }: Candidate, query: Query): boolean {
  if (!literal) return false
  const isPasted = query.isLong || /[:=[]|\d/.test(query.text) || quotedPhrases(query).length > 0
  const isTelling = !literal.includes(' ') || termsOf(literal).filter(isSubject).length > EVERYDAY_TERMS
  return (
    isPasted ||
    isTelling ||
    passages.some(({ terms }) => coverageOf(termLine(namesOf(item)) + terms, query) >= SHARE.covered)
  )
}

/** A few words are a literal match too, if they stand together in just one document. */
function isOnlyOneWithWords(hit: Candidate, others: readonly Candidate[], query: Query): boolean {
  const phrase = ` ${query.terms.map(({ term }) => term).join(' ')} `
  const has = ({ passages }: Candidate): boolean => passages.some(({ terms }) => terms.includes(phrase))
  const isSearch = query.terms.length > 1 || !query.text.includes(' ')
  return isSearch && !query.isLong && has(hit) && !others.some(has)
}

function namedBy(hit: Candidate, query: Query): Proof | undefined {
  if (query.isLong) return undefined
  const { item } = hit
  const names = termLine(`${namesOf(item)}\n${frontMatterText(item.frontMatter)}`)
  const title = termsOf(item.title).filter(isSubject)
  const isTitled = title.length > 1 && title.every((term) => query.terms.some((each) => each.term === term))
  const least = isTitled ? SHARE.titled : SHARE.covered
  if (coverageOf(names, query) >= least) return 'title'
  return coverageOf(names + termLine(headingsOver(outlineOf(item)[hit.at]).join('\n')), query) >= least
    ? 'heading'
    : undefined
}

/** "Roll back a release" answers "how do I roll back checkout?" if its steps name checkout. */
function isRunbookFor({ item, passages }: Candidate, query: Query): boolean {
  const [task] = termsOf(item.title)
  const isCovered = coverageOf(termLine(item.title) + passages[0].terms, query) === 1
  return query.wants === 'steps' && query.terms.length > 1 && query.terms[0]?.term === task && isCovered
}

/** @param others the hits after it, the best first */
export function proofOf(hit: Candidate, others: readonly Candidate[], query: Query): Proof | undefined {
  const { item, at } = hit
  if (hit.isLinked) return 'link'
  const names = [namesOf(item), ...headingsOver(outlineOf(item)[at])].join('\n')
  if (query.identifiers.some((name) => hasOnlySibling(names, name))) return undefined
  const rivals = others.filter((other) => !other.retirement || hit.retirement)
  if (query.identifiers.length > 0) {
    const isNamed = query.identifiers.every((name) => hasIdentifier(names, name))
    const isOnlyOne = !rivals.some((other) => other.isIdentified)
    const isCovered = coverageOf(termLine(names) + hit.passages[0].terms, query) >= SHARE.covered
    if (hit.isIdentified && (isNamed || (isOnlyOne && isCovered))) return 'identifier'
    // ORA-01001 has the same words around it as ORA-01000, and a host's name in a pasted error doesn't matter.
    if (
      !hit.isIdentified &&
      (!hit.literal || query.identifiers.some((name) => hasOnlySibling(hit.passages[0].text, name)))
    )
      return undefined
  }
  if (isLiteral(hit, query)) return 'literal'
  // A postmortem's command may be the one that did the damage.
  if (query.wants === 'steps' && isPostmortem(item)) return undefined
  const named = namedBy(hit, query)
  const isRival = (other: Candidate): boolean =>
    other.score >= RIVAL * hit.score && [named, 'title'].includes(namedBy(other, query))
  if (named) return rivals.some(isRival) ? undefined : named
  if (isRunbookFor(hit, query) && !rivals.some((other) => isRunbookFor(other, query))) return 'heading'
  return isOnlyOneWithWords(hit, rivals, query) ? 'literal' : undefined
}

/** Whether an unsure hit is about what was asked all the same: another page is as good, or it's about the next host. */
export const isNear = (hit: Candidate, query: Query): boolean =>
  (query.terms.length > 1 && namedBy(hit, query) === 'title') ||
  query.identifiers.some((name) => hasOnlySibling(namesOf(hit.item), name))
