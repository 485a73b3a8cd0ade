// Parses a team's own definition, such as "FOO means our order service", and turns the saved ones into entries of the library.

import { type Call, conceptCall } from '../../../core/call.ts'
import { plain } from '../../../core/reply.ts'
import type { Concept, Library } from '../../../core/services/library.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { isStop, terms, words } from '../../../lib/search/words.ts'
import type { TermRow } from '../../../store/schema.ts'
import { toConcept } from '../content/assemble.ts'
import type { Names } from '../lookup/names.ts'

interface Definition {
  readonly name: string
  readonly meaning: string
  readonly isSure: boolean
  /** It begins with an order, such as "remember that". */
  readonly isRequested?: true
}

const REQUEST = /^(?:please )?(?:remember(?: that)?|define|the (?:term|word))[:,]? /i
const ASIDE = /^(?:(?:btw|fyi|nines|no|actually|for us|in our team)[:,]? )(?!means )/i
const SENTENCE = /^(.{1,60}?) ((?:now |also )?means|stands for|is short for|is our (?:name|word|term) for):? (.+)$/i
const QUOTED = /^["'`*_]{1,3}(.+?)["'`*_]{1,3}$/
/** A number or a length of time, which P1 and 2FA are not. */
const FIGURE = /(?:^| )[-+~]?[\d.,:]+(?:%|[smhdwx]|xx|ms|mins?)?(?= |$)/i
/** A statement or a question follows, where a definition has a noun. */
const CLAUSE =
  /^(?:that|we|i|you|they|it|he|she|there|no|not|nothing|nobody|what|how|which|trouble|a lot|more|less|fewer)\b|^(?:(?!that |which |who |when |where )\S+ ){1,4}(?:is|are|was|were|has|have|will|won't|can|must|isn't|aren't)\b/i
/** FOO, OrderHub, k8s, P&L */
const WRITTEN_AS_NAME = /\p{L}&?[\p{Lu}\d]/u

/**
 * Parses "FOO means our order service". "Means" far more often states a consequence ("that means we're over budget"), so only what
 * clearly names something is sure.
 */
export function parseDefinition(message: string, library: Library): Definition | undefined {
  const line = oneLine(message).replace(ASIDE, '')
  const [, subject, typedVerb = '', typedMeaning] = SENTENCE.exec(line.replace(REQUEST, '')) ?? []
  if (subject === undefined || typedMeaning === undefined || /\?(?!\w)/.test(typedMeaning)) return undefined
  const inQuotes = QUOTED.exec(subject)?.[1]
  const name = inQuotes ?? subject.replace(/^the /i, '')
  if (!mayBeName(name, inQuotes !== undefined)) return undefined

  const verb = typedVerb.toLowerCase()
  const saved = library.teamTerm(name)
  // "FOO also means ..." adds to the saved meaning, and doesn't replace it.
  const meaning = saved && verb.startsWith('also') ? `${saved.text}, or ${typedMeaning}` : typedMeaning
  const isInLibrary = library.isName(name) && !saved
  if (REQUEST.test(line)) return { name, meaning, isSure: !isInLibrary, isRequested: true }
  // Quotes, a spelling such as OrderHub, or a more exact verb than "means" show that something is being named.
  const isMarked = inQuotes !== undefined || WRITTEN_AS_NAME.test(name) || !verb.endsWith('means')
  if (isMarked) return markedDefinition(name, meaning, isInLibrary)
  return isInLibrary ? undefined : plainDefinition(name, meaning, library)
}

/** "R&D" is one word. */
const wordsOfName = (name: string): string[] => words(name.replaceAll('&', ''))

/** Whether a team's term could be called this. Unless it's quoted, it mustn't begin or end with a stop word such as "that". */
function mayBeName(name: string, isQuoted: boolean): boolean {
  const list = wordsOfName(name)
  const endsInStopWord = [list[0], list.at(-1)].some((word) => isStop(word ?? ''))
  // "Tier 1" is a name, "47 minutes" isn't.
  return isTermName(name) && (isQuoted || !endsInStopWord) && !FIGURE.test(name.replace(/ \d$/, ''))
}

/** Whether what follows "means" is a clause or a figure ("we're over budget", "43 minutes"), and so no description of a thing. */
const isStatement = (meaning: string): boolean => CLAUSE.test(meaning) || FIGURE.test(meaning)

/**
 * Judges a definition whose name stands out by quotes, capitals or a verb such as "stands for". "FOO means our shop" is sure, "FOO
 * means we wait" is unsure, and "FOO means what" is none. It's never sure if the library has that name already.
 */
function markedDefinition(name: string, meaning: string, isInLibrary: boolean): Definition | undefined {
  if (isStatement(meaning))
    return isInLibrary || /^(?:what|how|which)\b/i.test(meaning) ? undefined : { name, meaning, isSure: false }
  // "CLBO means the pod crashed" explains an event.
  const isEvent = /(?:ed|broke|down|out)\W*$|\b(?:every|some)(?:one|body|thing)\b/i.test(meaning)
  const namesThing = /^our /i.test(meaning) || (wordsOfName(name).length === 1 && !isEvent)
  return { name, meaning, isSure: !isInLibrary && name.length > 1 && namesThing }
}

/** For ordinary words, as in "zork means our shop". It's only sure if the library doesn't know one of them. */
function plainDefinition(name: string, meaning: string, { search }: Library): Definition | undefined {
  if (isStatement(meaning) || !/^(?:our|the|an?) /i.test(meaning)) return undefined
  const hasNewWord = (): boolean => wordsOfName(name).some((word) => !search.knows(word))
  return { name, meaning, isSure: /^our /i.test(meaning) && hasNewWord() }
}

/** Throws a Refusal that offers each if a text only has definitions, as in "FOO means our shop, and BAR means our till". */
export function refuseSeveralDefinitions(message: string, library: Library): void {
  const all = splitAtDefinitions(message, library).map((sentence) =>
    parseDefinition(sentence.trim().replace(/[,;.]$/, ''), library),
  )
  if (all.length < 2 || !all.every((definition) => definition !== undefined)) return
  const { question, choices } = oneAtATime(all)
  const offers = Object.entries(choices).map(([label, call]) => ({ label, call }))
  throw new Refusal('guess', question).offering(offers)
}

/** Cuts a message before each clause that is a definition by itself. Any other clause belongs to the meaning before it. */
function splitAtDefinitions(message: string, library: Library): string[] {
  const sentences: string[] = []
  for (const part of message.split(/(?<=[,;.] |\n)/))
    for (const [nth, clause] of ` ${part}`.split(' and ').entries()) {
      const joiner = nth > 0 ? ' and ' : ''
      if (sentences.length === 0 || parseDefinition(clause, library)) sentences.push(clause)
      else sentences.push(`${sentences.pop()}${joiner}${clause}`)
    }
  return sentences
}

const MOST_OFFERED = 4

/** The question for several definitions in one message, with a button's call for each by its label. */
export function oneAtATime(all: readonly Pick<Definition, 'name' | 'meaning'>[]) {
  const offers = all
    .slice(0, MOST_OFFERED)
    .map(({ name, meaning }) => [name, conceptCall('term-offer', { name, meaning })])
  return {
    question: "I save terms one at a time, so I haven't saved these. Which one should I start with?",
    choices: Object.fromEntries(offers) as Record<string, Call>,
  }
}

export const OUR_TERMS =
  /^(?:(?:what are|list|show|show me) )?(?:our|our own|our team's|team) (?:terms|words|glossary)\W*$/i

/** Turns `/concept our terms` and `/concept FOO means our order service` into their own calls, since they look nothing up. */
export function withTeamTerms(call: Call, library: Library): Call {
  const typed = call.command === 'concept' && call.form === 'show' ? call.raw.term : undefined
  if (!typed) return call
  refuseSeveralDefinitions(typed, library)
  const definition = parseDefinition(typed, library)
  if (definition) return conceptCall('term-offer', { name: definition.name, meaning: definition.meaning })
  return OUR_TERMS.test(typed) ? conceptCall('term-list', {}) : call
}

export const LONGEST_NAME = 40

/** Up to four words with a letter in them, and nothing that would end a sentence. */
export const isTermName = (name: string): boolean =>
  name.length <= LONGEST_NAME && /\p{L}/u.test(name) && /^[^\s,:;?!"`<>=]+(?: [^\s,:;?!"`<>=]+){0,3}$/.test(name)

/** No name holds a colon, so this id can't be another entry's. */
export const teamId = ({ key }: Pick<TermRow, 'key'>): string => `defined:${key.replaceAll(' ', '-')}`

/** Turns a term that was saved in chat into a library entry that has only a title and a definition. */
export function teamEntry(row: TermRow): Concept {
  const lists = { aliases: [], words: [], neighbours: [], everyday: [], related: [], sources: [] }
  const front = { title: row.title, topic: 'team', kind: 'term', reviewed_on: '', volatile: false, ...lists }
  const section = (name: string) => ({ line: 1, items: name === 'Definition' ? [[plain(row.text)]] : [], links: [] })
  return { ...toConcept(teamId(row), front, section), asked: [] }
}

/**
 * Combines the library's names with a team's. The library's come first, so that nobody can hide an entry or redirect its buttons from
 * chat.
 */
export const joinNames = (library: Names, team: Names): Names => ({
  exact: (text) => library.exact(text) ?? team.exact(text),
  shortened: library.shortened,
  neighbour: library.neighbour,
  mentions: (list) => [...library.mentions(list), ...team.mentions(list)].sort((a, b) => a.from - b.from),
  near: (text) => [...library.near(text), ...team.near(text)].sort((a, b) => a.distance - b.distance),
})

/** The team's terms whose name and meaning have every word of a query: "order service" finds FOO. A single word has to be the name. */
export function matchingTeamTerms(text: string, rows: readonly TermRow[]): readonly TermRow[] {
  const asked = terms(text)
  // "Is FOO down?" doesn't ask what FOO is.
  if (/^\W*(?:is|are|was|were|did|does|has|can|will|why|when|how)\b/i.test(text)) return []
  if (asked.length < 2) return rows.filter(({ title }) => terms(title).join(' ') === asked[0])
  return rows.filter((row) => {
    const held = terms(`${row.title} ${row.text}`)
    return asked.every((word) => held.includes(word))
  })
}
