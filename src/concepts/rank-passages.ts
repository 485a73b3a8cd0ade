// Ranks passages by how well they answer a question: by the words they share with it, and by the aspect that it asks for.

import { type Entry, shown } from '../content/entry.ts'
import type { AnswerIndex } from './answer-index.ts'
import { areAkin } from './aspects.ts'
import type { Passage, Section } from './passages.ts'
import { parseQuestion, stemsOf, type TermQuestion } from './question.ts'

export interface Ranked {
  readonly passage: Passage
  readonly score: number
  /** The share of the question's subject that the passage speaks of, without the entry's own names: 0 to 1. */
  readonly covered: number
  /** The question says nothing beyond the entry's name and an aspect. */
  readonly isBare: boolean
  /** It shares so much with a written question that it can overrule the search. */
  readonly isCloseMatch: boolean
  /** It's about the aspect that was asked. */
  readonly fitsAspect: boolean
  /** The share of its written question that was asked: 0 to 1. */
  readonly echo: number
}

/** What each piece of evidence adds to a score at most. */
const WEIGHT = {
  words: 3,
  remarks: 1,
  echo: 1.2,
  sameQuestion: 0.8,
  section: 1.3,
  sameAspect: 0.35,
  product: 1,
  offAspect: 1,
}
/** A word counts less in a passage's text than in its written question. */
const IN_TEXT = 0.75
/** These make little sense unless they're asked for. */
const ON_REQUEST: ReadonlySet<Section> = new Set([
  'gist',
  'confusedWith',
  'number',
  'applies',
  'sources',
  'plainWords',
  'cure',
  'avoidWhen',
  'looksLike',
  'why',
  'check',
])

/** Below this echo, a passage isn't worth ranking unless the question is about its entry. */
const LEAST_ECHO = 0.4

interface PassageWords {
  readonly text: readonly string[]
  readonly written: TermQuestion | undefined
  /** The products that the written question names. */
  readonly products: readonly string[]
}

const parsed = new WeakMap<Passage, PassageWords>()
function wordsOf(passage: Passage, index: AnswerIndex): PassageWords {
  const known = parsed.get(passage)
  if (known) return known
  const written = passage.question === undefined ? undefined : parseQuestion(passage.question)
  const products = index.productsIn(written?.text ?? '').flatMap(stemsOf)
  const found = { text: stemsOf(shown(passage.text)), written, products }
  parsed.set(passage, found)
  return found
}

const namesOfEntries = new WeakMap<Entry, readonly (readonly string[])[]>()
function namesOf(entry: Entry): readonly (readonly string[])[] {
  const known = namesOfEntries.get(entry) ?? [entry.title, ...entry.aliases].map(stemsOf)
  namesOfEntries.set(entry, known)
  return known
}

/** The stems of the titles, and of the aliases that stand in `stems` as a whole. */
export const nameStems = (entries: readonly Entry[], stems: readonly string[]): string[] =>
  entries
    .flatMap((entry) => namesOf(entry).filter((name, at) => at === 0 || name.every((each) => stems.includes(each))))
    .flat()

function sectionsFor({ aspect }: TermQuestion, [entry]: Passage['entries']): readonly Section[] {
  const isFailure = entry.type === 'concept' && entry.kind === 'failure'
  return (isFailure ? aspect?.ofFailure : undefined) ?? aspect?.sections ?? []
}

/**
 * `passages` are of one entry or pair. `prior` says how likely the question is about it, and is added to each score.
 * `isMeant` says that the question is about it even without its name.
 */
export function rankPassages(
  question: TermQuestion,
  passages: readonly Passage[],
  { prior, isMeant }: { readonly prior: number; readonly isMeant: boolean },
  index: AnswerIndex,
): Ranked[] {
  const entries = passages[0]?.entries
  if (!entries) return []
  const names = nameStems(entries, question.stems)
  const isApplied = question.aspect?.isApplied === true && question.subject.some((stem) => names.includes(stem))
  const subject = isApplied ? [] : question.subject
  const point = subject.filter((stem) => !names.includes(stem))
  const products = index.productsIn(question.text).flatMap(stemsOf)
  const sections = (
    question.aspect?.isApplied && !isApplied && point.length > 0 ? [] : sectionsFor(question, entries)
  ).filter((each) => passages.some(({ section }) => section === each))
  function share(stems: readonly string[], held: (stem: string) => number): number {
    let total = 0
    let part = 0
    for (const stem of stems) {
      const weight = index.weigh(stem)
      total += weight
      part += weight * held(stem)
    }
    return total === 0 ? 1 : part / total
  }
  const titles = nameStems(entries, [])
  const besideProducts = subject.filter((stem) => !products.includes(stem))
  function echoOf(written: TermQuestion): number {
    // Beside the title, an alias is part of what is asked: "Is partitioning the same as sharding?"
    const hasTitle = titles.every((stem) => written.stems.includes(stem))
    const own = !isMeant ? [] : hasTitle ? titles : nameStems(entries ?? [], written.stems)
    const rest = written.subject.filter((stem) => !own.includes(stem))
    if (rest.length === 0) {
      const sameness =
        written.aspect === question.aspect ? 1 : areAkin(written.aspect?.name, question.aspect?.name) ? 0.6 : 0
      return sameness * (point.length === 0 ? 1 : question.aspect ? 0.6 : 0)
    }
    return share(rest, (stem) => Number(question.stems.includes(stem))) * (written.aspect === question.aspect ? 1 : 0.7)
  }

  return passages.flatMap((passage): Ranked[] => {
    const rank = sections.indexOf(passage.section)
    if (rank < 0 && ON_REQUEST.has(passage.section)) return []
    if (!isMeant && passage.question === undefined) return []
    const { text, written, products: itsProducts } = wordsOf(passage, index)
    const echo = written ? echoOf(written) : 0
    if (!isMeant && echo < LEAST_ECHO) return []
    // An example shares everyday words with many questions, but only answers one about its product.
    if (rank < 0 && passage.section === 'examples' && !products.some((stem) => text.includes(stem))) return []
    const held = (stem: string): number =>
      names.includes(stem) || written?.stems.includes(stem) ? 1 : text.includes(stem) ? IN_TEXT : 0
    const covered = share(point, (stem) => Math.ceil(held(stem)))
    // These compare it with other terms than the one that was asked about.
    if (passage.section === 'confusedWith' && covered < 0.5) return []
    // The more a question says that a section doesn't, the less its aspect alone decides.
    const generality = question.aspect?.isBroad ? 0.2 + 0.8 * covered ** 2 : 0.6 + 0.4 * covered
    const isOtherProduct =
      !products.some((stem) => text.includes(stem)) &&
      itsProducts.some((stem) => !question.stems.includes(stem) && !names.includes(stem))
    // Naming the product only helps a passage that is about the rest of the question too.
    const onProduct =
      products.length === 0 ? 0 : share(products, (stem) => Math.ceil(held(stem))) * share(besideProducts, held)
    const isSameAspect = written !== undefined && written.aspect === question.aspect
    const isSpecific = question.aspect !== undefined && !question.aspect.isBroad
    // "How do I avoid it?" isn't answered by "How do I find it?", however many words they share.
    const isOffAspect =
      isSpecific &&
      sections.length > 0 &&
      rank < 0 &&
      !isSameAspect &&
      !areAkin(written?.aspect?.name, question.aspect?.name)
    const score =
      prior +
      WEIGHT.words * share(subject, held) +
      WEIGHT.remarks *
        share(question.stems, (stem) => ((rank >= 0 || isSameAspect) && point.length === 0 ? 1 : held(stem))) +
      WEIGHT.echo * echo +
      WEIGHT.sameQuestion * Number(echo >= 0.9 && covered >= 0.9 && !isApplied) +
      WEIGHT.section * (rank < 0 ? 0 : generality / (1 + rank / 4)) +
      WEIGHT.sameAspect * (isSpecific ? 2 : 1) * Number(isSameAspect) +
      WEIGHT.product * (onProduct - Number(isOtherProduct) / 2) -
      WEIGHT.offAspect *
        Number(isOffAspect) *
        (1 - echo / 2) *
        (point.length > 0 && point.every((stem) => products.includes(stem)) ? 3 : 1) -
      passage.place / 100
    return [
      {
        passage,
        score,
        covered,
        isBare: point.length === 0,
        isCloseMatch: question.isStory
          ? echo >= 0.65 && (written?.subject.length ?? 0) >= 3
          : subject.length >= (products.length > 0 || echo >= 0.9 ? 2 : 3) && covered >= 0.7 && echo >= 0.6,
        fitsAspect: (rank >= 0 && generality >= 0.4) || (isSameAspect && isSpecific),
        echo,
      },
    ]
  })
}
