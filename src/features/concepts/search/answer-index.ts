// Indexes the written questions and the signs of all entries, and knows how rare a word is and which words name a product.

import MiniSearch from 'minisearch'
import type {
  AnswerIndex,
  Concept,
  LibraryEntry,
  System,
  Topic,
  WrittenAnswer,
} from '../../../core/services/library.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { byScore, countTerms } from '../../../lib/search/scores.ts'
import { createTermSearch } from '../../../lib/search/term-search.ts'
import { createSpeller } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { cueIn } from '../answers/aspects.ts'
import { joinTexts } from '../answers/passages.ts'
import { stemsOf } from '../answers/question.ts'
import { isShort, titleAndAliases, unmarkedText } from '../content/entry.ts'
import { lookAlikesOf } from '../lookup/names.ts'
import { namesOfSystem, plainWords } from '../systems/names.ts'

const MOST_FOUND = 12
/** A word with a capital that doesn't start a sentence, and isn't an acronym. */
const PROPER_NAME = /(?<=[\p{L},] )(?:\p{Lu}+\p{Ll}{2}|\p{L}*\p{Ll}\p{Lu})[\p{L}\p{N}]*\b(?!-)/gu

/** The id of a short entry's nearest full one. */
function nearestOf(entry: LibraryEntry): string {
  if (entry.type !== 'concept' || !entry.isShort) return ''
  return entry.related[0] ?? ''
}

/**
 * Builds what finding an answer needs besides the search: an index of the written questions, the vocabulary, and which entries belong
 * together.
 */
export function createAnswerIndex(
  concepts: readonly Concept[],
  topics: readonly Topic[],
  systems: readonly System[],
): AnswerIndex {
  const written = [...concepts, ...topics].flatMap((entry) => entry.questions.map((pair) => ({ entry, ...pair })))
  const questions = written.map(({ question }) => question)
  const withFigures = questions.filter((question) => /\d/.test(question))
  const { properNames, products, ...vocabulary } = createVocabulary(concepts, questions)
  const unknownNamesIn = cacheRecent(createUnknownNames(concepts, systems, { ...vocabulary, properNames }))
  return {
    ...vocabulary,
    unknownNamesIn,
    familyOf: createFamilies(concepts),
    entriesFor: cacheRecent(createEntryFinder([...written, ...concepts.map(signsOf)])),
    asksAbout: (figures) => withFigures.some((question) => figures.every((figure) => question.includes(figure))),
    productsIn: cacheRecent((text) => {
      const known = (text.match(/[\p{L}\p{N}]+/gu) ?? []).filter((word) => products.has(word.toLowerCase()))
      return [...new Set([...known, ...properNames(text), ...unknownNamesIn(text)])]
    }),
  }
}

interface IndexedAnswer extends WrittenAnswer {
  readonly entry: LibraryEntry
}

/** An entry's signs as a question, and its cure as the answer. A short entry isn't in the learned search, so only this finds it by a symptom. */
function signsOf(entry: Concept): IndexedAnswer {
  const signs = [entry.definition, ...entry.looksLike].map(unmarkedText)
  return {
    entry,
    question: [...signs, ...(entry.isShort ? entry.asked : [])].join(' '),
    answer: joinTexts([entry.why, ...entry.check, ...entry.doNow]),
  }
}

/**
 * Indexes written answers. The returned function gives the entries whose answers match a text, each with its score as a share of the
 * best.
 */
function createEntryFinder(answers: readonly IndexedAnswer[]): AnswerIndex['entriesFor'] {
  const index = new MiniSearch({
    fields: ['title', 'question', 'answer'],
    tokenize: stemsOf,
    searchOptions: { boost: { question: 3 } },
  })
  for (const [id, { entry, question, answer }] of answers.entries())
    index.add({ id, title: entry.title, question, answer: unmarkedText(answer) })
  const search = createTermSearch(index)
  return (text) => {
    const hits = search(stemsOf(text)).sort(byScore).slice(0, MOST_FOUND)
    const scores = new Map<LibraryEntry, number>()
    for (const { id, score } of hits) {
      const entry = answers[id]?.entry
      if (entry) scores.getOrInsert(entry, score / (hits[0]?.score ?? 1))
    }
    return scores
  }
}

/**
 * The returned function gives the relatives of some entries, in the library's order: a short one's nearest full entry, and a full
 * one's short ones.
 */
function createFamilies(concepts: readonly Concept[]): AnswerIndex['familyOf'] {
  const positions = new Map(concepts.map(({ id }, position) => [id, position]))
  const shortOnes = Map.groupBy(concepts.filter(isShort), nearestOf)
  return (entries) => {
    const ids = entries.flatMap((entry) => {
      const shortIds = (shortOnes.get(entry.id) ?? []).map(({ id }) => id)
      return [nearestOf(entry), ...shortIds]
    })
    return [...new Set(ids.flatMap((id) => positions.get(id) ?? []))]
      .sort((a, b) => a - b)
      .flatMap((position) => concepts[position] ?? [])
  }
}

/** Products whose names people write in lower case, or that look like an acronym. */
const OTHER_PRODUCTS = ['etcd', 'nginx', 'postgres', 'mongo', 'k8s', 's3', 'sqs', 'rds']
/** A word that no entry has is more often chat than a rare term, so it counts like one that so many have. */
const UNKNOWN_FREQUENCY = 8

/** Learns from the entries' text which words there are, how rare each is, and which of them name a product. */
function createVocabulary(concepts: readonly Concept[], questions: readonly string[]) {
  const texts = concepts.map(({ definition, why, trap, how, examples, questions }) =>
    [definition, why, trap, ...how, ...examples, ...questions.map(({ answer }) => answer)]
      .map(unmarkedText)
      .join('\n'),
  )
  const prose = [...texts, ...questions].join('\n')
  const ordinary = new Set(prose.match(/(?<=^| )[a-z]+(?=[ ,]|\.\s)/gm))
  const isName = (word: string): boolean => !ordinary.has(word.toLowerCase()) && !cueIn(word.toLowerCase()).aspect
  const properNames = (text: string): string[] => (text.match(PROPER_NAME) ?? []).filter(isName)
  const products = new Set([...properNames(prose), ...OTHER_PRODUCTS].map((name) => name.toLowerCase()))
  const topical = new Set([...concepts.flatMap(titleAndAliases), ...products, ...questions].flatMap(stemsOf))
  const speller = createSpeller([...ordinary, ...products])

  const weightOf = (frequency: number): number => Math.log(1 + concepts.length / (2 + frequency))
  const frequencies = countTerms(texts.map(stemsOf))
  const weights = new Map(frequencies.entries().map(([stem, frequency]) => [stem, weightOf(frequency)]))
  const unknownWeight = weightOf(UNKNOWN_FREQUENCY)
  return {
    properNames,
    products,
    knows: (stem: string) => weights.has(stem),
    isTopical: (stem: string) => topical.has(stem),
    weigh: (stem: string) => weights.get(stem) ?? unknownWeight,
    respell: (word: string) => speller.near(word, 1).find(({ distance }) => distance <= 1)?.word,
  }
}

const AUXILIARIES = wordSet('can could does has is will would')
const OPENERS = wordSet('and but so how why')

/** The word that a question is asked of: "nomad" in "can nomad get split brain?". */
function subjectOf(textWords: readonly string[]): string | undefined {
  const verb = textWords.findIndex((word) => !OPENERS.has(word))
  return AUXILIARIES.has(textWords[verb] ?? '') ? textWords[verb + 1] : undefined
}

interface Vocabulary extends Pick<AnswerIndex, 'knows' | 'isTopical' | 'respell'> {
  /** The words of a text that its capitals mark as names. */
  properNames(text: string): string[]
}

/**
 * Finds the names that no entry speaks of, such as a database that the library doesn't know, also if they're typed in lower case.
 * A word that no entry has is mostly chat. It's a name if the text or people's phrases for the entries write it as one, or if it's
 * the subject of the question.
 */
function createUnknownNames(
  concepts: readonly Concept[],
  systems: readonly System[],
  { knows, isTopical, respell, properNames }: Vocabulary,
): AnswerIndex['unknownNamesIn'] {
  const phrases = concepts.flatMap(({ asked }) => asked).join('\n')
  const inLowerCase = new Set(phrases.match(/\b[a-z]+\b/g))
  const capitalised = new Set(properNames(phrases).map((name) => name.toLowerCase()))
  const ofSystems = new Set(
    systems.flatMap((system) => [...namesOfSystem(system), ...system.words]).flatMap(plainWords),
  )
  const lookAlikes = lookAlikesOf(concepts)
  const isNew = (word: string): boolean => stemsOf(word).some((stem) => !knows(stem) && !isTopical(stem))
  const isTypo = (word: string): boolean => !capitalised.has(word) && respell(word) !== undefined

  return (text) => {
    const marked = properNames(text)
    const subject = subjectOf(plainWords(text))
    return (text.match(/[\p{L}\p{N}]+/gu) ?? []).filter((typed) => {
      const word = typed.toLowerCase()
      if (lookAlikes.has(word)) return true
      // The concepts' `asked` phrases never write such a word in lower case, so it's a name however it's typed here.
      const isUsualName = capitalised.has(word) && !inLowerCase.has(word)
      const isName = isUsualName || marked.includes(typed) || (word === subject && !/^\d/.test(word))
      return isName && !ofSystems.has(word) && isNew(word) && !isTypo(word)
    })
  }
}
