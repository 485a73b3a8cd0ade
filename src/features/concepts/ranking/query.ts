// Works out what ranking needs to know about a query, and for each candidate which words name it and which are left to choose a passage.

import type { Library, NameInText } from '../../../core/services/library.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { ASPECTS, type Aspect, type AspectName, aspectsAkinTo } from '../answers/aspects.ts'
import { type EntryCandidate, nameStems } from '../answers/candidates.ts'
import { passagesAbout } from '../answers/pairs.ts'
import type { Passage, Section } from '../answers/passages.ts'
import { LEAST_IN_SYMPTOM, parseQuestion, stemsOf, type TermQuestion } from '../answers/question.ts'
import { isShort, unmarkedText } from '../content/entry.ts'

export interface Query extends TermQuestion {
  readonly library: Library
  readonly words: readonly string[]
  /** The row of its aspect, which names the sections that answer it. */
  readonly wanted: Aspect | undefined
  /** The aspects whose written answers speak to its own too. */
  readonly akin: ReadonlySet<AspectName | undefined>
  /** Its aspect is narrower than "how" or "why". */
  readonly isSpecific: boolean
  /** It asks a question. "Tell me about quorum" only names a term. */
  readonly isQuestion: boolean
  /** It asks about an idea, so it rarely wants a fact about the team's own systems, or a term in its everyday sense. */
  readonly isAboutIdea: boolean
  /** It says how something is: "the queue is full". */
  readonly tellsState: boolean
  /** The stems of the products that it names. */
  readonly products: readonly string[]
  /** The stems of its numbers. */
  readonly figures: readonly string[]
  /** How much some stems say together: the rarer, the more. */
  weigh(stems: readonly string[]): number
  /** The share of `stems`, by weight, that the others have too: 0 to 1. */
  overlap(stems: readonly string[], others: readonly string[]): number
}

const ABOUT_IDEA: readonly (AspectName | undefined)[] = ['why', 'purpose', 'when', 'when-not', 'difference', 'trap']
const STATES = ['is', 'are', 'was', 'were', 'has', 'looks']

export function describeQuery(question: TermQuestion, library: Library): Query {
  const { text, aspect, asks } = question
  const answers = library.answers()
  const said = words(text)
  const wanted = aspect && ASPECTS[aspect]
  const tellsState = said.some((word) => STATES.includes(word))
  const weigh: Query['weigh'] = (list) => list.reduce((sum, stem) => sum + answers.weigh(stem), 0)
  return {
    ...question,
    library,
    words: said,
    wanted,
    akin: aspectsAkinTo(aspect),
    tellsState,
    isSymptom: question.isSymptom && saysMoreThanName(question, tellsState, library),
    isSpecific: wanted !== undefined && !wanted.isBroad,
    isQuestion: asks && !said.includes('me'),
    isAboutIdea: ABOUT_IDEA.includes(aspect),
    products: answers.productsIn(text).flatMap(stemsOf),
    figures: (text.match(/\b\d[\d.]*\b/g) ?? []).flatMap((figure) => stemsOf(figure)[0] ?? []),
    weigh,
    overlap(list, others) {
      let shared = 0
      for (const stem of list) if (others.includes(stem)) shared += answers.weigh(stem)
      return shared === 0 ? 0 : shared / weigh(list)
    },
  }
}

/** "Walk me through two-phase commit" has the shape of a symptom, but tells none. */
function saysMoreThanName(
  { text, subject, stems, aspect }: TermQuestion,
  tellsState: boolean,
  library: Library,
): boolean {
  const named = library.namesIn(text).flatMap(({ entry, isEveryday }) => (isEveryday ? [] : entry))
  const names = nameStems(named, stems)
  const told = subject.filter((stem) => !names.includes(stem) && library.answers().knows(stem))
  // A failure's name, a state or a question about the cause says as much as a word.
  const isTrouble = aspect !== undefined || tellsState || named.some(({ kind }) => kind === 'failure')
  return told.length + Number(isTrouble) >= LEAST_IN_SYMPTOM
}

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
