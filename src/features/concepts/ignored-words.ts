// Keeps a definition from passing for the answer to a longer term: "Kinesis partition" isn't a network partition.

import { bold, spans } from '../../core/reply.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { isFraming } from './asked-name.ts'
import { type Concept, type LibraryEntry, unmarkedText } from './content/entry.ts'
import type { Library } from './library.ts'
import { type Passage, passagesOf } from './passages.ts'
import { stemsOf, type TermQuestion } from './question.ts'

/** More words than this are a description that the search has weighed, and no longer a name. */
const MOST_IGNORED = 3
/** In a longer query, most other words only tell the story around the question. */
const MOST_IN_QUERY = 4

const namesOf = (entry: LibraryEntry): string[] => [entry.title, ...entry.aliases]

/** The products that the reply doesn't name, and the other words of a short query that the entry has nothing on. */
function ignoredWords(
  { text, subject }: TermQuestion,
  entry: Concept,
  passages: readonly Passage[],
  library: Library,
): string[] {
  const stemsIn = (all: readonly Passage[], more: readonly string[] = []): ReadonlySet<string> => {
    const texts = all.map((each) => `${each.question ?? ''} ${unmarkedText(each.text)}`)
    return new Set([...namesOf(entry), entry.expansion ?? '', ...more, ...texts].flatMap(stemsOf))
  }
  const inReply = stemsIn(passages)
  const { isTopical, productsIn, respell } = library.answers()
  const products = productsIn(text)
  if (products.length > 0) return products.filter((word) => stemsOf(word).some((stem) => !inReply.has(stem)))
  if (subject.length > MOST_IN_QUERY) return []
  const all = words(text)
  // "In a database" is where the whole library is at home.
  const setting = all.includes('in') ? all.slice(all.lastIndexOf('in') + 1) : []
  const isUsualSetting = (word: string): boolean => setting.includes(word) && stemsOf(word).every(isTopical)
  const isOfSubject = (word: string): boolean => stemsOf(word).some((stem) => subject.includes(stem))
  // A word further ahead, as in "a rundown of write skew", is how the question was put, and makes no longer term.
  const start = library.namesIn(text).find((each) => each.entry.id === entry.id)?.from ?? 0
  const from = all.slice(0, start).findLastIndex(isStop) + 1
  const asked = all.slice(from).filter((word) => isOfSubject(word) && !isFraming(word) && !isUsualSetting(word))
  const isUsed = (word: string): boolean => stemsOf(word).every((stem) => inReply.has(stem))
  const rest = asked.filter((word) => !isUsed(word) && !isUsed(respell(word) ?? word))
  if (rest.length === 0 || passages[0]?.section === 'definition') return rest
  // Another section was chosen by these words, so they count as used if the entry has them anywhere.
  const inEntry = stemsIn(passagesOf(entry), entry.words)
  return rest.filter((word) => stemsOf(word).some((stem) => !inEntry.has(stem)))
}

/**
 * The entries that a question's one word may stand for, if that word is less than the entry's title: those with a name that ends in it.
 * First come those that go by that word alone, and then those that speak of an ignored word.
 */
function meanings({ stems }: TermQuestion, entry: Concept, ignored: readonly string[], library: Library): Concept[] {
  const title = stemsOf(entry.title)
  const used = title.filter((stem) => stems.includes(stem))
  if (title.length < 2 || used.length !== 1 || used[0] !== title.at(-1)) return []
  const [word = ''] = used
  // Stemming every name takes a tenth of a second, so most are ruled out by their letters first.
  const endsInWord = (name: string): boolean =>
    name.toLowerCase().includes(word.slice(0, -1)) && stemsOf(name).at(-1) === word
  const others = library.concepts.filter((each) => each !== entry && namesOf(each).some(endsInWord))
  const score = (each: Concept): number => {
    const answers = each.questions.map(({ question, answer }) => `${question} ${unmarkedText(answer)}`)
    const prose = [...namesOf(each), ...each.words, unmarkedText(each.definition), ...answers].join(' ').toLowerCase()
    const speaksOfIgnored = ignored.some((other) => prose.includes(other.toLowerCase()))
    const goesByWord = namesOf(each).some((name) => stemsOf(name).join() === word)
    return Number(speaksOfIgnored) + 2 * Number(goesByWord)
  }
  return [entry, ...others].sort((a, b) => score(b) - score(a))
}

/**
 * What to say instead, if these passages of a named entry leave a word of the question out: the same with a note, or a choice if
 * the rest could mean several entries.
 */
export function admitIgnored(passages: readonly Passage[], question: TermQuestion, library: Library) {
  const [first] = passages
  const [entry, second] = first?.entries ?? []
  if (first?.question !== undefined || entry?.type !== 'concept' || second) return undefined
  // In a comparison, the other names aren't ignored.
  if (passages.some(({ entries }) => entries[0] !== entry)) return undefined
  if (!library.namesIn(question.text).some((each) => each.entry.id === entry.id)) return undefined
  const ignored = ignoredWords(question, entry, passages, library)
  if (ignored.length === 0 || ignored.length > MOST_IGNORED) return undefined
  const missing = ignored.join(' ')
  const nearest = meanings(question, entry, ignored, library)
  if (nearest.length < 2) return { note: spans('I ignored ', bold(missing), '. In general:'), passages, missing }
  const word = words(entry.title).at(-1) ?? ''
  return { note: spans("I'm not sure what ", bold(word), ' means in ', bold(missing), '.'), passages: [], nearest }
}
