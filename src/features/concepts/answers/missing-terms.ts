// Keeps an entry from passing for the definition of a term that has none: "Kinesis partition" isn't a network partition.

import { bold, spans } from '../../../core/reply.ts'
import type { Concept, Library, LibraryEntry, LookupResult } from '../../../core/services/library.ts'
import { distance } from '../../../lib/format/distance.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { compile } from '../../../values/scan/patterns.ts'
import { titleAndAliases, unmarkedText } from '../content/entry.ts'
import { stripQuestionWords } from '../lookup/lookup.ts'
import { isFraming } from '../lookup/mentions.ts'
import { type Passage, passagesOf, questionAndAnswer } from './passages.ts'
import { parseQuestion, stemsOf, type TermQuestion } from './question.ts'

const MOST_WORDS = 4
/** Shorter names are one slip away from other terms: RPO and RPS. */
const SHORTEST_MISTYPED = 5
/** Where the term ends in "what are tombstones in Cassandra?". */
const SETTING =
  / (?:(?:actually |really )?(?:means?|stands? for|do|tell)\b|(?:in|on|for|and|again|exactly)(?: |$)).*|[,?].*/i

interface AskedTerm {
  readonly term: string
  /** It stands in a question for a definition, and isn't the whole text. */
  readonly isFramed: boolean
}

/** The "tombstones" of "what are tombstones in Cassandra?", or a text that is only a term. Undefined if it looks like neither. */
function findAskedTerm(text: string): AskedTerm | undefined {
  const bare = stripQuestionWords(text)
  const hasQuestionWords = !/^(?:an? |the )?$/i.test(text.slice(0, text.indexOf(bare)))
  if (hasQuestionWords && parseQuestion(text).aspect === 'definition') {
    const term = bare.replace(SETTING, '')
    const isSomebodysOwn = /^(?:our|my|your|this|that|it|we|i)$/.test(words(term)[0] ?? '')
    return stemsOf(term).length > 0 && !isSomebodysOwn ? { term, isFramed: true } : undefined
  }
  const isOnlyTerm = text.startsWith(bare) && !words(bare).some(isStop) && !/[:,]/.test(bare)
  return isOnlyTerm ? { term: bare, isFramed: false } : undefined
}

/**
 * Whether what looks like an unknown term is really about known entries: "RTO/RPO" is two names, and "quorum example" is a question on
 * one.
 */
function isAboutNames({ term, isFramed }: AskedTerm, text: string, lookup: LookupResult, library: Library): boolean {
  const named = library.namesIn(term)
  if (lookup.type === 'pair') return named.length === 2
  return named.length > 0 && !isFramed && parseQuestion(text).aspect !== undefined
}

/**
 * The term that a message asks for, if it has no entry: "PKCE" in "what is PKCE?". Undefined for an entry's name, or a plain typo of
 * one.
 */
export function otherTerm(message: string, lookup: LookupResult, library: Library): string | undefined {
  // A neighbour is a term that only leads to a related entry, so it's the missing one. An entry found by its name has none.
  if (lookup.type === 'entry' && (lookup.neighbour || lookup.matched !== 'search')) return lookup.neighbour
  // This drops a short lead-in, such as the "hey, " of "hey, what is PKCE?".
  const text = oneLine(message).replace(/^.{0,30}?(?=\bwhat(?:'?s| is| are)\b)/i, '')
  const asked = findAskedTerm(text)
  const termWords = words(asked?.term ?? '')
  if (!asked || termWords.length === 0 || termWords.length > MOST_WORDS) return undefined
  if (library.isName(asked.term) || isAboutNames(asked, text, lookup, library)) return undefined
  return lookup.type === 'entry' && isSameName(termWords, lookup.entry, library) ? undefined : asked.term
}

/** Restores the capitals of a lower-case term from how the asker or these entries write it: "pkce" becomes "PKCE". */
export function originalSpelling(term: string, asked: string, entries: readonly LibraryEntry[]): string {
  const written = entries.flatMap((entry) => (entry.type === 'concept' ? entry.questions : []))
  const pattern = compile(String.raw`(?<![\p{L}\d])${RegExp.escape(term)}(?![\p{L}\d])`, 'giu')
  const spellings = [asked, ...written.map(({ answer }) => unmarkedText(answer))].flatMap(
    (text) => text.match(pattern) ?? [],
  )
  // One capital at the start may only begin a sentence.
  return spellings.find((spelling) => /.\p{Lu}/u.test(spelling)) ?? term
}

/** Whether these words are one of an entry's names, allowing one typo for each word that the library doesn't know. */
function isSameName(list: readonly string[], { title, aliases }: LibraryEntry, { search }: Library): boolean {
  const typed = list.join('')
  const isUnknown = (word: string): boolean => !isStop(word) && !search.knows(word)
  const slips = typed.length < SHORTEST_MISTYPED ? 0 : list.filter(isUnknown).length
  return [title, ...aliases].some((name) => distance(typed, words(name).join(''), slips) <= slips)
}

/** More words than this are a description that the search has weighed, and no longer a name. */
const MOST_IGNORED = 3
/** In a longer query, most other words only tell the story around the question. */
const MOST_IN_QUERY = 4

/** The stems of an entry's names, of these passages and of any other texts. */
function stemsIn(entry: Concept, passages: readonly Passage[], others: readonly string[] = []): ReadonlySet<string> {
  const names = [...titleAndAliases(entry), entry.expansion ?? '']
  const texts = [...names, ...others, ...passages.map(questionAndAnswer)]
  return new Set(texts.flatMap(stemsOf))
}

/** The words that may make a longer term with the entry's name: "kinesis" and "partition" in "explain a Kinesis partition". */
function wordsOfTerm({ text, subject }: TermQuestion, entry: Concept, library: Library): string[] {
  const all = words(text)
  // "In a database" is where the whole library is at home.
  const setting = all.includes('in') ? all.slice(all.lastIndexOf('in') + 1) : []
  const isUsualSetting = (word: string): boolean =>
    setting.includes(word) && stemsOf(word).every(library.answers().isTopical)
  const isOfSubject = (word: string): boolean => stemsOf(word).some((stem) => subject.includes(stem))
  // A word further ahead, as in "a rundown of write skew", is how the question was put, and makes no longer term.
  const start = library.namesIn(text).find((name) => name.entry.id === entry.id)?.from ?? 0
  const from = all.slice(0, start).findLastIndex(isStop) + 1
  return all.slice(from).filter((word) => isOfSubject(word) && !isFraming(word) && !isUsualSetting(word))
}

/** The products that the reply doesn't name, and the other words of a short query that the entry has nothing on. */
function ignoredWords(
  question: TermQuestion,
  entry: Concept,
  passages: readonly Passage[],
  library: Library,
): string[] {
  const { productsIn, respell } = library.answers()
  const inReply = stemsIn(entry, passages)
  const isUsed = (word: string): boolean => stemsOf(word).every((stem) => inReply.has(stem))
  const products = productsIn(question.text)
  if (products.length > 0) return products.filter((product) => !isUsed(product))
  if (question.subject.length > MOST_IN_QUERY) return []
  const unused = wordsOfTerm(question, entry, library).filter(
    (word) => !isUsed(word) && !isUsed(respell(word) ?? word),
  )
  if (unused.length === 0 || passages[0]?.section === 'definition') return unused
  // Another section was chosen by these words, so they count as used if the entry has them anywhere.
  const inEntry = stemsIn(entry, passagesOf(entry), entry.words)
  return unused.filter((word) => stemsOf(word).some((stem) => !inEntry.has(stem)))
}

/**
 * If a question has only the last word of an entry's title ("partition" of Network partition), lists all entries with a name that ends
 * in it. First come those that go by that word alone, and then those that speak of an ignored word.
 */
function possibleMeanings(
  { stems }: TermQuestion,
  entry: Concept,
  ignored: readonly string[],
  library: Library,
): Concept[] {
  const title = stemsOf(entry.title)
  const word = title.at(-1) ?? ''
  const hasOnlyLastWord = title.length > 1 && title.every((stem) => stems.includes(stem) === (stem === word))
  if (!hasOnlyLastWord) return []
  // Stemming every name takes a tenth of a second, so most are ruled out by their letters first.
  const endsInWord = (name: string): boolean =>
    name.toLowerCase().includes(word.slice(0, -1)) && stemsOf(name).at(-1) === word
  const others = library.concepts.filter((other) => other !== entry && titleAndAliases(other).some(endsInWord))
  const score = (candidate: Concept): number => {
    const answers = candidate.questions.map(({ question, answer }) => `${question} ${unmarkedText(answer)}`)
    const prose = [...titleAndAliases(candidate), ...candidate.words, unmarkedText(candidate.definition), ...answers]
      .join(' ')
      .toLowerCase()
    const speaksOfIgnored = ignored.some((other) => prose.includes(other.toLowerCase()))
    const goesByWord = titleAndAliases(candidate).some((name) => stemsOf(name).join() === word)
    return Number(speaksOfIgnored) + 2 * Number(goesByWord)
  }
  return [entry, ...others].sort((a, b) => score(b) - score(a))
}

/**
 * Owns up if the passages of a named entry leave words of the question out. They get the note "I ignored Kinesis", or give way to a
 * choice if the name could mean several entries. Undefined if nothing was ignored.
 */
export function admitIgnored(passages: readonly Passage[], question: TermQuestion, library: Library) {
  const [first] = passages
  const [entry, second] = first?.entries ?? []
  if (first?.question !== undefined || entry?.type !== 'concept' || second) return undefined
  // In a comparison, the other names aren't ignored.
  if (passages.some(({ entries }) => entries[0] !== entry)) return undefined
  if (!library.namesIn(question.text).some((name) => name.entry.id === entry.id)) return undefined
  const ignored = ignoredWords(question, entry, passages, library)
  if (ignored.length === 0 || ignored.length > MOST_IGNORED) return undefined
  const missing = ignored.join(' ')
  const nearest = possibleMeanings(question, entry, ignored, library)
  if (nearest.length < 2) {
    const note = spans('I ignored ', bold(missing), '. In general:')
    return { note, passages, missing }
  }
  const word = words(entry.title).at(-1) ?? ''
  const note = spans("I'm not sure what ", bold(word), ' means in ', bold(missing), '.')
  return { note, passages: [], nearest }
}
