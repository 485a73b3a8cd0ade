// Finds the help entries for a question, by comparing it with the ways that people ask for each.
//
// Most messages aren't about Nines, so the score has to say how good a match is, which a rank from BM25 doesn't. It's made of TF-IDF
// cosines. Stop words count a little, since "do you" and "how do I" are what tells these questions from those for the library.

import { byScore, countTerms } from '../../lib/search/scores.ts'
import { isStop, stem, words } from '../../lib/search/words.ts'
import { ENTRIES, type HelpEntry, SYNONYMS } from './entries.ts'

export interface HelpHit {
  readonly entry: HelpEntry
  /** From 0 to 1, which is one of the entry's own questions. */
  readonly score: number
}

/** Weights by term, whose squares add up to 1. */
type Vector = ReadonlyMap<string, number>

const STOP_WEIGHT = 0.5
/** How much the nearest question counts, beside what the whole entry covers. */
const NEAREST_WEIGHT = 0.3
/** Above this, a score means that the question is nearly one of the entry's own. */
const MOST_BY_WORDS = 0.85
/** A keyword lifts a middling score the most, from 0.5 to 0.7, so it doesn't make a long text about something else a match. */
const KEYWORD_GAIN = 0.8

const synonyms = new Map(SYNONYMS.flatMap((row) => words(row).map((word, _, [first = word]) => [stem(word), first])))

/** Turns a word into a search term: the stem of the first word in its row of synonyms. A stop word stays whole. */
function termOf(word: string): string {
  const usual = synonyms.get(stem(word)) ?? word
  return isStop(usual) ? usual : stem(usual)
}

const termsOf = (text: string): ReadonlySet<string> => new Set(words(text.toLowerCase()).map(termOf))
const vocabularyOf = (entry: HelpEntry): ReadonlySet<string> =>
  termsOf([entry.title, ...entry.asked, ...entry.keywords].join(' '))

const frequencies = countTerms(ENTRIES.map(vocabularyOf))

/** The rarer a term, the more it weighs. An unknown one weighs as much as the rarest, so a question about something else matches badly. */
function weightOf(term: string): number {
  const rarity = Math.log(2 + ENTRIES.length / ((frequencies.get(term) ?? 1) + 1))
  return isStop(term) ? STOP_WEIGHT * rarity : rarity
}

function vectorOf(text: string): Vector {
  const terms = [...termsOf(text)]
  const length = Math.hypot(...terms.map(weightOf))
  return new Map(terms.map((term) => [term, weightOf(term) / length]))
}

/** Every entry's questions in one list, each with the position of its entry. */
const questions = ENTRIES.flatMap(({ asked }, entry) => asked.map((text) => ({ entry, text })))
const questionsWith = Map.groupBy(
  questions.flatMap(({ entry, text }, question) =>
    Array.from(vectorOf(text), ([term, weight]) => ({ term, entry, question, weight })),
  ),
  ({ term }) => term,
)

const entriesWith = Map.groupBy(
  ENTRIES.flatMap(({ title, answer, asked, keywords }, entry) => {
    const mentions = countTerms([title, answer, ...asked, ...keywords].map(termsOf))
    const keyTerms = termsOf(keywords.join(' '))
    // An entry may have a word by chance, and each further mention halves that doubt.
    return Array.from(mentions, ([term, count]) => ({
      term,
      entry,
      certainty: 1 - 0.5 ** count,
      isKeyword: keyTerms.has(term),
    }))
  }),
  ({ term }) => term,
)

/** For each entry, the cosine between the query and its nearest question. */
function highestCosines(query: Vector): Float64Array {
  const cosines = new Float64Array(questions.length)
  const highest = new Float64Array(ENTRIES.length)
  for (const [term, queryWeight] of query)
    for (const { entry, question, weight } of questionsWith.get(term) ?? []) {
      cosines[question] = (cosines[question] as number) + weight * queryWeight
      highest[entry] = Math.max(highest[entry] as number, cosines[question])
    }
  return highest
}

/** Scores the query against every entry, in the order of `ENTRIES`. */
function scoresOf(query: Vector): Float64Array {
  const covered = new Float64Array(ENTRIES.length)
  const withKeyword = new Set<number>()
  for (const [term, weight] of query)
    for (const { entry, certainty, isKeyword } of entriesWith.get(term) ?? []) {
      covered[entry] = (covered[entry] as number) + weight ** 2 * certainty
      if (isKeyword) withKeyword.add(entry)
    }
  return highestCosines(query).map((nearest, entry) => {
    const score = NEAREST_WEIGHT * nearest + (1 - NEAREST_WEIGHT) * (covered[entry] as number)
    const gain = withKeyword.has(entry) ? KEYWORD_GAIN * score * (1 - score) : 0
    // A question that is nearly one of the entry's own needs no other evidence.
    return Math.max(nearest ** 2, Math.min(score + gain, MOST_BY_WORDS))
  })
}

/** How much a clause that fits better than its whole message counts: "I'm new here, where do I start?". */
const CLAUSE_WEIGHT = 0.6

/** Ranks all entries for a question, the best first. A clause that fits an entry better than the whole question lifts its score. */
export function rankEntries(question: string): HelpHit[] {
  const whole = scoresOf(vectorOf(question))
  const clauses = question
    .split(/[,.!?:;] /)
    .filter((clause) => clause !== question)
    .map(vectorOf)
    .filter(({ size }) => size > 2)
    .map(scoresOf)
  const hits = ENTRIES.map((entry, at) => {
    const ofWhole = whole[at] as number
    const ofClause = Math.max(ofWhole, ...clauses.map((scores) => scores[at] as number))
    return { entry, score: ofWhole + CLAUSE_WEIGHT * (ofClause - ofWhole) }
  })
  return hits.sort(byScore)
}
