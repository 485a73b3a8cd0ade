// Reads a question or a pasted log as a query of weighted terms, and finds its identifiers and its very words in a text.

import type { Document } from '../../core/services/documents.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { hasAnyOf, WORD, wordsIn } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { rarity } from '../../lib/search/scores.ts'
import type { SearchIndex } from '../../lib/search/search-index.ts'
import { isAcronym, termsOf, termsOfWord, wordsToSearch } from '../../lib/search/terms.ts'
import { matchesOf } from '../../values/scan/patterns.ts'

/** Words that ask, and don't say what about. Documents rarely have them, so they'd pass for the most telling ones. */
export const ASKING: ReadonlySet<string> = new Set(
  termsOf(`happen occur seen see hit bit bitten bite burned took taken take gave given screwed knocked went came come ran time times
    previous previously earlier past prior history similar repeat recurring familiar already anything something anyone else search find look
    remember recall feel feeling swear sure ring bell ask going today yesterday ago back deja vu often mention related involving trouble grief
    didn haven hasn wasn isn doesn don won aren weren couldn didnt havent hasnt wasnt isnt doesnt dont wont cant arent werent couldnt
    whats wheres hows thats theres im ive ve re ll anybody someone somebody everyone everybody everything anywhere somewhere idea pls cos btw
    keep kept deal dealt tomorrow few stuff maybe supposed quick question docs documentation`),
)

/** What a question may want to know about its subject. Any word of a group points to the passages that have one of that group. */
const SECTIONS = [
  'fix solve solution resolve resolution mitigate mitigation remediation workaround',
  'cause reason',
].map(termsOf)
const ASPECTS = [
  ...SECTIONS,
  ...[
    'runbook playbook procedure steps command checklist',
    'incident outage postmortem',
    'owner owns maintainer',
  ].map(termsOf),
]

/** Whether a postmortem's heading is that of the fix or the cause, and the query asks for it. */
export const isAskedSection = (headingTerms: string, { aspects }: Query): boolean =>
  SECTIONS.flat().some((term) => aspects.includes(term) && headingTerms.includes(` ${term} `))

/** A search takes as long as its terms are many and common. */
const MOST_TERMS = 12
/** In characters. Of a longer log only the start and the end are read, and its telling lines are cut. */
const LONGEST = { log: 1_000_000, line: 1000, query: 12_000 }
/** A log's lines with one of these say what went wrong. */
const TROUBLE = termsOf(
  'error err fatal exception failed failure panic critical warn warning denied refused timeout killed cannot unable',
)
const SHORTEST_LOG_LINES = 10

export interface QueryTerm {
  readonly term: string
  /** As it was typed. */
  readonly word: string
  /** How many texts have it. */
  readonly frequency: number
  readonly weight: number
}

export interface Query {
  readonly text: string
  /** What to search for. */
  readonly terms: readonly QueryTerm[]
  /** The terms of the aspects that it asks about. They only choose among a document's passages. */
  readonly aspects: readonly string[]
  /** Neighbouring terms, as " disk full ". */
  readonly pairs: readonly string[]
  /** Whether it asks what has happened, or how to do something. */
  readonly wants: 'story' | 'steps' | undefined
  /** Names such as pg-2, as they were typed. A long text has none, since a log is full of them. */
  readonly identifiers: readonly string[]
  /** It had more terms than are searched for. */
  readonly isLong: boolean
}

const isAspect = (term: string): boolean => ASPECTS.some((aspect) => aspect.includes(term))

/** Whether a text asks for a fix, a cause or the steps. */
export const asksAspect = (text: string): boolean => termsOf(text).some(isAspect)

/** Whether a term says what a question is about. Words that only ask, and the parts of a time or an address, don't. */
export const isSubject = (term: string): boolean => !ASKING.has(term) && !/^\d\d?$/.test(term) && !isAspect(term)

const asksForStory = hasAnyOf('did, was, were, happened, last time, have we, has it, has this, postmortem')
export const asksForSteps = hasAnyOf(
  'how do, how to, how can, how should, command, runbook, playbook, checklist, procedure, steps',
)

function wantOf(text: string): Query['wants'] {
  if (asksForSteps(text)) return 'steps'
  return asksForStory(text) ? 'story' : undefined
}

/** Lowers three or more words in capitals in a row, since those are no acronyms. */
const withoutShouting = (text: string): string =>
  text.replace(/\b[A-Z]{2,20}(?:[ ,']+[A-Z]{1,20}\b){2,}/g, (words) => words.toLowerCase())

/** Whether a text says what to search for. "How did we fix it last time?" doesn't. */
export const hasSubject = (text: string): boolean =>
  termsOf(withoutShouting(text)).some(isSubject) || identifiersIn(text).length > 0

function wordsByTerm(text: string): Map<string, string> {
  const words = new Map<string, string>()
  for (const name of identifiersIn(text)) for (const term of identifierTerms(name).slice(-1)) words.set(term, name)
  for (const word of wordsToSearch(text))
    for (const term of termsOfWord(word)) if (!words.has(term)) words.set(term, word)
  return words
}

/** Of a log, the rarest words that some text has. Its numbers are mostly times and ids, and only match by chance. */
function rarestTerms(terms: readonly QueryTerm[]): QueryTerm[] {
  const known = terms.filter(({ term, frequency }) => frequency > 0 && !/^\d/.test(term))
  return known.toSorted((a, b) => b.weight - a.weight).slice(0, MOST_TERMS)
}

/** Of a log, the lines that report trouble, or else all. Lines that only differ in their numbers count once. Any other text stays whole. */
export function tellingLines(text: string): string {
  const half = LONGEST.log / 2
  const lines = (text.length > LONGEST.log ? `${text.slice(0, half)}\n${text.slice(-half)}` : text).split('\n')
  if (lines.length < SHORTEST_LOG_LINES) return text.slice(0, LONGEST.query)
  const shapeOf = (line: string): string => line.replace(/\w+/g, (word) => (/\d/.test(word) ? '' : word))
  const byShape = new Map(lines.map((line) => [shapeOf(line), line.slice(0, LONGEST.line)]))
  const troubled = [...byShape].filter(([shape]) => termsOf(shape).some((term) => TROUBLE.includes(term)))
  const telling = troubled.length > 0 ? troubled : [...byShape]
  // What ended a process stands last.
  const tellingText = telling.map(([, line]) => line).join('\n')
  return tellingText.slice(-LONGEST.query)
}

export function parseQuery(question: string, indexes: readonly SearchIndex<Document>[]): Query {
  const text = withoutMentions(question).trim()
  const count = indexes.reduce((sum, { documentCount }) => sum + documentCount, 0)
  const words = wordsByTerm(withoutShouting(text))
  const all = [...words].map(([term, word]): QueryTerm => {
    const frequency = indexes.reduce((sum, index) => sum + index.frequency(term), 0)
    return { term, word, frequency, weight: rarity(Math.max(frequency, 1), Math.max(count, 1)) }
  })
  const subject = all.filter(({ term, word }) => isSubject(term) || isAcronym(word))
  // Somebody who only types "runbook" or "history" means that word.
  const meant = subject.length > 0 ? subject : all
  const isLong = meant.length > MOST_TERMS
  const terms = isLong ? rarestTerms(meant) : meant
  const searched = new Set(terms.map(({ term }) => term))
  const pairs = termsOf(text).flatMap((term, at, sequence) => {
    const next = sequence[at + 1]
    return next && (searched.has(term) || searched.has(next)) ? ` ${term} ${next} ` : []
  })
  const aspects = ASPECTS.filter((aspect) => aspect.some((term) => words.has(term))).flat()
  return {
    text,
    terms,
    aspects,
    pairs: [...new Set(pairs)].slice(0, 4 * MOST_TERMS),
    wants: isLong ? undefined : wantOf(text),
    identifiers: isLong ? [] : identifiersIn(text),
    isLong,
  }
}

/** An identifier is a word and its number, or an IP address: pg-2, 10.2.4.17. It only matches whole, since pg-3 is another thing. */
const NUMBERED =
  /(?<![A-Za-z\d])[A-Za-z]{1,30}\d{0,4}-\d{1,12}[a-z]?(?![A-Za-z\d])|(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\d)/g
/** The same with all of its words, as in db-prod-3. */
const WHOLE = new RegExp(`(?:[A-Za-z][A-Za-z\\d]{0,30}-){0,5}(?:${NUMBERED.source})`, 'g')

/** A text's identifiers in lower case, such as "pg-2". The pattern is slow, so it only gets the lines that may have one. */
export function identifierTerms(text: string): string[] {
  const lines = text.split('\n').filter((line) => /[-.]\d/.test(line))
  return (lines.join('\n').match(NUMBERED) ?? []).map((name) => name.toLowerCase())
}

/** A text's identifiers as they're written, such as "DB-prod-3". A word before a year, as in mid-2023, is none. */
const identifiersIn = (text: string): string[] =>
  [...new Set(text.match(WHOLE))].filter((name) => !/^[a-z]+-20\d\d$/.test(name))

export function hasIdentifier(text: string, identifier: string): boolean {
  const pattern = `(?<![a-z\\d]|\\d\\.)${identifier.replaceAll('.', '\\.')}(?![a-z\\d]|\\.\\d)`
  return new RegExp(pattern, 'i').test(text)
}

const withoutNumber = (identifier: string): string => identifier.toLowerCase().replace(/\d+[a-z]?$/, '')

/** Whether a text has another of the same kind, such as pg-3, and not the identifier itself. */
export const hasOnlySibling = (text: string, identifier: string): boolean =>
  !hasIdentifier(text, identifier) &&
  identifiersIn(text).some((other) => withoutNumber(other) === withoutNumber(identifier))

/** A shorter run of words is common by chance. */
const LEAST = { words: 4, terms: 3 }
/** A name such as MaxVolumeCount has its own term and one for each part. GitHub has too few. */
const LEAST_NAME_TERMS = 4
/** These bound the work. Only a block of code makes a passage that long. */
const MOST_WORDS = 20
const LONGEST_PASSAGE = 10_000

const spacedWords = (text: string): string =>
  ` ${wordsIn(text)
    .map((word) => word.toLowerCase())
    .join(' ')} `

const wordsOfQuery = cachePerObject(({ text }: Query) => ({ line: spacedWords(text), count: wordsIn(text).length }))

/** The longest run of the passage's words that the query has too, as the passage writes it. */
function longestRun(passage: string, query: Query): string {
  const { line, count } = wordsOfQuery(query)
  if (count < LEAST.words) return ''
  const words = matchesOf(passage, WORD)
  const lower = words.map(([word]) => word.toLowerCase())
  let longest = ''
  let length = LEAST.words
  for (let from = 0; from + length <= words.length && length <= MOST_WORDS;) {
    const isInQuery =
      line.includes(lower[from] as string) && line.includes(` ${lower.slice(from, from + length).join(' ')} `)
    if (!isInQuery) {
      from++
      continue
    }
    const last = words[from + length - 1] as RegExpExecArray
    longest = passage.slice(words[from]?.index, last.index + last[0].length)
    length++
  }
  return longest
}

/** The phrases that the asker put in quotes. Those in a log or in JSON aren't the asker's. */
export const quotedPhrases = ({ text, isLong }: Query): string[] =>
  isLong ? [] : [...text.matchAll(/(?<=^|\s)["`]([^"`]+ [^"`]+)["`]/g)].map(([, words = '']) => words)

export const hasPhrase = (text: string, phrase: string): boolean => spacedWords(text).includes(spacedWords(phrase))

/** The run of words, quoted phrase or long CamelCase name that a passage shares with the query. No score proves a match. */
export function literalMatch(passage: string, query: Query): string | undefined {
  const isSearched = (term: string): boolean => query.terms.some((each) => each.term === term)
  const run = longestRun(passage.slice(0, LONGEST_PASSAGE), query)
  const runTerms = termsOf(run).filter(isSubject)
  if (runTerms.length >= LEAST.terms && runTerms.some(isSearched)) return run
  const names = query.terms.map(({ word }) => word).filter((word) => termsOfWord(word).length >= LEAST_NAME_TERMS)
  const phrases = [...quotedPhrases(query), ...names]
  const line = phrases.length > 0 ? spacedWords(passage) : ''
  return phrases.find((words) => line.includes(spacedWords(words)))
}
