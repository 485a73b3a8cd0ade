// Reads a question or a pasted log as a query: its rarest terms, each weighted by how few of the readable texts have it.

import { withoutMentions } from '../../lib/format/mentions.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { rarity } from '../../lib/search/scores.ts'
import { isAcronym, termsOf, termsOfWord, wordsToSearch } from '../../lib/search/terms.ts'
import { identifiersIn, identifierTerms } from './identifiers.ts'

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
  ...['runbook playbook procedure steps command checklist', 'incident outage postmortem', 'owner owns maintainer'].map(
    termsOf,
  ),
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

export interface Frequencies {
  readonly documentCount: number
  frequency(term: string): number
}

const isAspect = (term: string): boolean => ASPECTS.some((aspect) => aspect.includes(term))

/** Whether a text asks for a fix, a cause or the steps. */
export const asksAspect = (text: string): boolean => termsOf(text).some(isAspect)

/** The parts of a time or an address say nothing by themselves. */
export const isSubject = (term: string): boolean => !ASKING.has(term) && !/^\d\d?$/.test(term) && !isAspect(term)

const asksForStory = hasAnyOf('did, was, were, happened, last time, have we, has it, has this, postmortem')
export const asksForSteps = hasAnyOf(
  'how do, how to, how can, how should, command, runbook, playbook, checklist, procedure, steps',
)

const wantOf = (text: string): Query['wants'] =>
  asksForSteps(text) ? 'steps' : asksForStory(text) ? 'story' : undefined

/** Three words in capitals in a row are no acronyms. */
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
  return telling
    .map(([, line]) => line)
    .join('\n')
    .slice(-LONGEST.query)
}

export function parseQuery(given: string, indexes: readonly Frequencies[]): Query {
  const text = withoutMentions(given).trim()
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
