// Works out what ranking needs to know about a query, once for all of its candidates.

import { words } from '../../../lib/search/words.ts'
import { ASPECTS, type Aspect, type AspectName, aspectsAkinTo } from '../aspects.ts'
import { nameStems } from '../candidates.ts'
import type { Library } from '../library.ts'
import { LEAST_IN_SYMPTOM, stemsOf, type TermQuestion } from '../question.ts'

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
