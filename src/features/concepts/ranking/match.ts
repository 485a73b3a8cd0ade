// Works out how a query relates to one candidate: which of its words name the entry, and which are left to choose a passage.

import type { NameInText } from '../../../core/services/library.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { type EntryCandidate, nameStems } from '../candidates.ts'
import { isShort, unmarkedText } from '../content/entry.ts'
import { passagesAbout } from '../pairs.ts'
import type { Passage, Section } from '../passages.ts'
import { parseQuestion, stemsOf } from '../question.ts'
import type { Query } from './query.ts'

export interface Match extends EntryCandidate {
  readonly passages: readonly Passage[]
  /** The query has one of its names. */
  readonly isNamed: boolean
  /** It's named, or the thread is about it. Otherwise it's a guess. */
  readonly isMeant: boolean
  readonly isFailure: boolean
  /** It's a short entry, which the learned search doesn't know. */
  readonly isShort: boolean
  /** Where the query names it. */
  readonly mentions: readonly NameInText[]
  /** It's named by an acronym or by several words, which are rarely meant in another sense. */
  readonly isJargon: boolean
  /** The stems of its names. */
  readonly names: readonly string[]
  /** The stems of the query's subject besides those. */
  readonly beyondName: readonly string[]
  /** Those of them that can choose a passage. The others are asides, such as "walk me through". */
  readonly point: readonly string[]
  readonly pointWeight: number
  /** The products that the query names, unless they're this entry. */
  readonly products: readonly string[]
  readonly pointWithoutProducts: readonly string[]
  /** The sections of this entry that answer the query's aspect, best first. */
  readonly sections: readonly Section[]
}

export const DEFINING: readonly Section[] = ['definition', 'difference']

/** The stems of a passage's text and of its written question. */
export const stemsOfPassage = cachePerObject((passage: Passage) => {
  const text = stemsOf(unmarkedText(passage.text))
  const written = passage.question ? parseQuestion(passage.question) : undefined
  const asked = written?.stems ?? []
  return {
    text,
    written,
    asked,
    opening: written && words(written.text)[0],
    all: new Set([...text, ...asked]),
  }
})

export function matchCandidate(query: Query, candidate: EntryCandidate): Match {
  const { library, stems, subject } = query
  const { entries, by, hasRival } = candidate
  const passages = passagesAbout(entries, library)
  const isNamed = by === 'name' || by === 'word'
  const isMeant = isNamed || by === 'thread'
  const isFailure = entries.every((entry) => entry.type === 'concept' && entry.kind === 'failure')
  const mentions = isNamed ? library.namesIn(query.text).filter(({ entry }) => entries.includes(entry)) : []
  const names = nameStems(entries, stems).filter((stem) => isMeant || !stems.includes(stem))

  // In "would a breaker have helped our checkout?" the other words describe the asker's system, so no passage has to have them.
  const isTheOnlyTerm = isMeant && !hasRival && (query.refersBack || query.overlap(subject, names) > 0)
  const beyondName = query.wanted?.isApplied && isTheOnlyTerm ? [] : subject.filter((stem) => !names.includes(stem))
  const point = beyondName.filter(
    (stem) => library.answers().isTopical(stem) || passages.some((each) => stemsOfPassage(each).all.has(stem)),
  )
  const products = query.products.filter((stem) => !names.includes(stem))
  return {
    ...candidate,
    passages,
    isNamed,
    isMeant,
    isFailure,
    isShort: entries.every(isShort),
    mentions,
    isJargon: mentions.some(({ from, to, entry }) => to - from > 1 || /^[A-Z]{3}/.test(entry.title)),
    names,
    beyondName,
    point,
    pointWeight: query.weigh(point),
    products,
    pointWithoutProducts: point.filter((stem) => !products.includes(stem)),
    sections: wantedSections(query, isFailure).filter((each) => passages.some(({ section }) => section === each)),
  }
}

function wantedSections({ wanted, isSymptom }: Query, isFailure: boolean): readonly Section[] {
  if (!wanted) return isSymptom ? [] : DEFINING
  return (isFailure && wanted.ofFailure) || wanted.sections
}
