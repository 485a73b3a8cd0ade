// Indexes the written questions and the signs of all entries, and knows how rare a word is and which words name a product.

import MiniSearch from 'minisearch'
import type { AnswerIndex } from '../../core/services/library.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import { byScore, countTerms } from '../../lib/search/scores.ts'
import { createTermSearch } from '../../lib/search/term-search.ts'
import { createSpeller } from '../../lib/search/words.ts'
import { cueIn } from './aspects.ts'
import { type Concept, isShort, type LibraryEntry, type System, type Topic, unmarkedText } from './content/entry.ts'
import { stemsOf } from './question.ts'
import { joinTexts } from './sentences.ts'
import { createUnknownNames } from './unknown-names.ts'

const MOST_FOUND = 12
/** A word with a capital that doesn't start a sentence, and isn't an acronym. */
const PROPER_NAME = /(?<=[\p{L},] )(?:\p{Lu}+\p{Ll}{2}|\p{L}*\p{Ll}\p{Lu})[\p{L}\p{N}]*\b(?!-)/gu

/** The id of a short entry's nearest full one. */
const nearestOf = (entry: LibraryEntry): string => (entry.type === 'concept' && entry.isShort && entry.related[0]) || ''

export function createAnswerIndex(
  concepts: readonly Concept[],
  topics: readonly Topic[],
  systems: readonly System[],
): AnswerIndex {
  const written = [...concepts, ...topics].flatMap((entry) => entry.questions.map((each) => ({ entry, ...each })))
  const index = new MiniSearch({
    fields: ['title', 'question', 'answer'],
    tokenize: stemsOf,
    searchOptions: { boost: { question: 3 } },
  })
  // A short entry isn't in the learned search, so only this finds it by a symptom.
  const signs = concepts.map((entry) => ({
    entry,
    question: [...[entry.definition, ...entry.looksLike].map(unmarkedText), ...(entry.isShort ? entry.asked : [])].join(
      ' ',
    ),
    answer: joinTexts([entry.why, ...entry.check, ...entry.doNow]),
  }))
  const indexed = [...written, ...signs]
  index.addAll(
    indexed.map(({ entry, question, answer }, id) => ({
      id,
      title: entry.title,
      question,
      answer: unmarkedText(answer),
    })),
  )
  const search = createTermSearch(index)

  const texts = concepts.map(({ definition, why, trap, how, examples, questions }) =>
    [definition, why, trap, ...how, ...examples, ...questions.map(({ answer }) => answer)].map(unmarkedText).join('\n'),
  )
  const entriesWith = countTerms(texts.map(stemsOf))
  const prose = [...texts, ...written.map(({ question }) => question)].join('\n')
  const ordinary = new Set(prose.match(/(?<=^| )[a-z]+(?=[ ,]|\.\s)/gm))
  const properNames = (text: string): string[] =>
    (text.match(PROPER_NAME) ?? []).filter(
      (name) => !ordinary.has(name.toLowerCase()) && !cueIn(name.toLowerCase()).aspect,
    )
  const products = new Set(
    [...properNames(prose), 'etcd', 'nginx', 'postgres', 'mongo', 'k8s', 's3', 'sqs', 'rds'].map((name) =>
      name.toLowerCase(),
    ),
  )
  const names = concepts.flatMap(({ title, aliases }) => [title, ...aliases])
  const topical = new Set([...names, ...products, ...written.map(({ question }) => question)].flatMap(stemsOf))
  const speller = createSpeller([...ordinary, ...products])

  // A word that no entry has is more often chat than a rare term, so it counts like one that a few have.
  const weightOf = (entries = 8): number => Math.log(1 + concepts.length / (2 + entries))
  const weights = new Map(entriesWith.entries().map(([stem, entries]) => [stem, weightOf(entries)]))
  const unknownWeight = weightOf()
  const positions = new Map(concepts.map(({ id }, position) => [id, position]))
  const withFigures = written.filter(({ question }) => /\d/.test(question))
  const shortOnes = Map.groupBy(concepts.filter(isShort), nearestOf)
  const vocabulary: Pick<AnswerIndex, 'knows' | 'isTopical' | 'respell'> = {
    knows: (stem) => weights.has(stem),
    isTopical: (stem) => topical.has(stem),
    respell: (word) => speller.near(word, 1).find(({ distance }) => distance <= 1)?.word,
  }
  const unknownNamesIn = cacheRecent(createUnknownNames(concepts, systems, { ...vocabulary, properNames }))

  return {
    familyOf(entries) {
      const ids = entries.flatMap((entry) => [nearestOf(entry), ...(shortOnes.get(entry.id) ?? []).map(({ id }) => id)])
      return [...new Set(ids.flatMap((id) => positions.get(id) ?? []))]
        .sort((a, b) => a - b)
        .flatMap((position) => concepts[position] ?? [])
    },
    ...vocabulary,
    entriesFor: cacheRecent((text) => {
      const hits = search(stemsOf(text)).sort(byScore).slice(0, MOST_FOUND)
      const scores = new Map<LibraryEntry, number>()
      for (const { id, score } of hits) {
        const entry = indexed[id]?.entry
        if (entry && !scores.has(entry)) scores.set(entry, score / (hits[0]?.score ?? 1))
      }
      return scores
    }),
    asksAbout: (figures) => withFigures.some(({ question }) => figures.every((each) => question.includes(each))),
    weigh: (stem) => weights.get(stem) ?? unknownWeight,
    productsIn: cacheRecent((text) => {
      const known = (text.match(/[\p{L}\p{N}]+/gu) ?? []).filter((word) => products.has(word.toLowerCase()))
      return [...new Set([...known, ...properNames(text), ...unknownNamesIn(text)])]
    }),
    unknownNamesIn,
  }
}
