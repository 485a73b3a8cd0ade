// Chooses what to say to a query about a term: its answer, a definition, or that the library has none.

import { bold, spans, type Text } from '../../core/reply.ts'
import { words } from '../../lib/search/words.ts'
import { findAnswer, type TermAnswer } from './answer.ts'
import { type Inquiry, nameStems } from './candidates.ts'
import { MOST_COMPARED } from './cards.ts'
import { type LibraryEntry, type Topic, unmarkedText } from './content/entry.ts'
import { type Guess, wordDiagnosis } from './diagnosis.ts'
import { admitIgnored } from './ignored-words.ts'
import type { Library } from './library.ts'
import type { LookupResult } from './lookup.ts'
import { originalSpelling, otherTerm } from './other-term.ts'
import { sectionOf } from './pairs.ts'
import type { Passage } from './passages.ts'
import { parseQuestion, stemsOf, type TermQuestion } from './question.ts'
import { joinTexts, sentenceKeys } from './sentences.ts'

/** What to say: a note if one is due, then passages. */
export interface Wording {
  readonly note?: Text
  readonly passages: readonly Passage[]
  /** The passages are a diagnosis, which the reply has to hedge. */
  readonly guess?: Guess
  /** They get a button: if there are no passages, or those are a guess. */
  readonly nearest?: readonly LibraryEntry[]
  /** It's introduced in place of passages. */
  readonly topic?: Topic
  /** The first passage answers this very question, so its written question needn't be shown. */
  readonly isDirect?: boolean
  readonly missing?: string
}

/** Below this share of a written question, the reader is shown which one is being answered. */
const SAME_QUESTION = 0.8

/** A query, and all that was found for it. */
interface Findings extends Inquiry {
  readonly found: LookupResult
  readonly answer: TermAnswer
  readonly library: Library
}

/** `page` leaves the reply to the page of what was found, and undefined leaves it to the next case. */
type Case = (findings: Findings) => Wording | 'page' | undefined

const namedIn = (text: string, library: Library): LibraryEntry[] => [
  ...new Set(library.namesIn(text).map(({ entry }) => entry)),
]

function nothingMore(current: LibraryEntry, { told, library }: Findings): Wording {
  const isShort = current.type === 'concept' && current.isShort
  const nearest = isShort ? library.concept(current.related[0] ?? '') : undefined
  const usual = spans("I don't have more on that.", nearest ? ` The nearest entry is ${nearest.title}.` : '')
  const wasJustSaid = told?.shown.at(-1) === sentenceKeys(usual).at(-1)
  const text = wasJustSaid ? spans("That's all I have. The sources go deeper.") : usual
  return { passages: [{ entries: [current], section: 'why', place: 0, lead: '', text }] }
}

/** "Is it the same as a thundering herd?" after "what is a cache stampede?" */
function comparesWithItself(current: LibraryEntry, { question, library }: Findings): boolean {
  if (question.aspect !== 'difference' || !question.refersBack) return false
  const named = namedIn(question.text, library)
  return named.length === 1 && named[0] === current && isOnlyNames(question, named)
}

const followUp: Case = (findings) => {
  const { question, answer, terms, told, library } = findings
  const current = terms?.[0] ?? told?.entries[0]
  if (current && question.subject.length === 0 && !answer.best) return nothingMore(current, findings)
  if (current && comparesWithItself(current, findings)) return ofName(current, question, library)
  if (!terms && answer.best?.by !== 'thread') return undefined
  const { note = [], ...rest } = ofAnswer(answer, library)
  const guess = told?.isGuess && !terms ? spans("I'm guessing the term from the cause you noted.") : []
  return { ...rest, note: joinTexts([guess, note]) }
}

/** Undefined unless the query asks for a term that has no entry. */
function missingTerm({ question: { text, aspect }, found, answer: { best }, library }: Findings): string | undefined {
  const term = otherTerm(text, found, library)
  if (term === undefined || aspect === 'difference') return undefined
  // A short symptom looks like a term: "kafka consumers keep rebalancing".
  if (best?.evidence.symptom && best.by === 'search' && !library.isName(text)) return undefined
  // "What's the default timeout?" asks about a timeout, not for a term of its own.
  const isAboutEntry = best?.by === 'name' && (found.type === 'pair' || text.includes(`the ${term}`))
  return isAboutEntry ? undefined : term
}

/** Whether a term of several words has nothing but these entries' names, products and numbers. */
function isMadeOf(named: readonly LibraryEntry[], term: string, library: Library): boolean {
  if (named.length === 0 || words(term).length < 2) return false
  const known = [...nameStems(named, stemsOf(term)), ...library.answers().productsIn(term).flatMap(stemsOf)]
  return stemsOf(term.replace(/\b\d+\b/g, '')).every((stem) => known.includes(stem))
}

const termWithoutEntry: Case = (findings) => {
  const term = missingTerm(findings)
  if (term === undefined) return undefined
  const { question, found, answer, library } = findings
  const named = namedIn(term, library)
  const isRelated = found.type === 'entry' && (found.neighbour || library.isNearName(question.text))
  const related = isRelated ? [found.entry] : []
  const noEntry = (but: string): Text =>
    spans('I have no entry for ', bold(originalSpelling(term, question.text, related)), `, but ${but}.`)
  if (isMadeOf(named, term, library)) {
    if (named.length === 1) return { passages: named.flatMap((each) => sectionOf(each, 'definition', library)) }
    return { note: noEntry('I know its parts'), passages: gistsOf(named, library), missing: term }
  }
  const written = related.flatMap((each) => sectionOf(each, 'written', library))
  const mentions = [answer.best?.passage ?? [], written]
    .flat()
    .filter((each) => each.section !== 'definition' && speaksOf(each, term))
  const explanation = isRelated && mentions.find((each) => saysWhatItIs(each, term))
  if (explanation) return { passages: [explanation], missing: term }
  if (mentions[0]) return { note: noEntry('it comes up here'), passages: [mentions[0]], missing: term }
  return { passages: [], nearest: [...new Set([...related, ...named, ...answer.nearest])] }
}

/** "What is PKCE?" is as good as an entry on PKCE. */
function saysWhatItIs({ question = '' }: Passage, term: string): boolean {
  const { aspect, stems } = parseQuestion(question)
  return (aspect === 'definition' || aspect === 'difference') && stemsOf(term).every((stem) => stems.includes(stem))
}

const gistsOf = (entries: readonly LibraryEntry[], library: Library): Passage[] =>
  entries.slice(0, MOST_COMPARED).flatMap((entry) => sectionOf(entry, 'gist', library))

const topicOrComparison: Case = ({ question, found, answer: { best }, library }) => {
  if (found.type === 'entry') return found.entry.type === 'topic' && found.matched !== 'search' ? 'page' : undefined
  if (found.type === 'half') {
    const isAnswered =
      best?.passage.entries.length === 2 || best?.evidence.inQuestion === 1 || speaksOf(best?.passage, found.unknown)
    return question.aspect === 'difference' && !isAnswered ? 'page' : undefined
  }
  if (found.type !== 'pair' || namedIn(question.text, library).length > 2) return undefined
  // "Is security a non-functional requirement?" names two things without comparing them.
  const isWritten = Math.min(Number(best?.evidence.echo), Number(best?.evidence.inQuestion)) >= SAME_QUESTION
  if (isWritten && question.aspect !== 'difference') return undefined
  const isDifference =
    best?.passage.section === 'difference' &&
    found.pair.every((each) => best.passage.entries.some((its) => its === each))
  return library.isName(question.text) || isOnlyNames(question, found.pair) || isDifference ? 'page' : undefined
}

const definitions: Case = ({ question, found, answer: { best }, library }) => {
  const named = namedIn(question.text, library)
  if (question.aspect === 'difference')
    return named.length > 2 && isOnlyNames(question, named) ? { passages: gistsOf(named, library) } : undefined
  // Whoever starts with "in plain English" hasn't seen the definition yet.
  if (best?.passage.section === 'plainWords')
    return { passages: [best.passage, ...gistsOf(best.passage.entries, library)] }
  const isMistyped = found.type === 'entry' && !asksMoreThanName(question) && library.isNearName(question.text)
  if (isMistyped) return { passages: sectionOf(found.entry, 'definition', library) }
  // In "what does RPO stand for in disaster recovery?" the second name is only the setting.
  const onlyAsksWhat = question.aspect === 'definition' && isOnlyNames(question, named)
  const hasWrittenAnswer = Number(best?.evidence.echo ?? 0) >= SAME_QUESTION
  if (named[0] && onlyAsksWhat && !hasWrittenAnswer) return { passages: sectionOf(named[0], 'definition', library) }
  // So is the rest of "what's a tombstone in a database?".
  const [, name] = /^\W*what(?:'?s| is| are) (?!the |our |my )(.+?) in \w/i.exec(question.text) ?? []
  const [asked] = name && library.isName(name) ? namedIn(name, library) : []
  return asked && best?.passage.entries[0] !== asked ? { passages: sectionOf(asked, 'definition', library) } : undefined
}

const CASES: readonly Case[] = [followUp, termWithoutEntry, topicOrComparison, definitions]

/** Undefined if the page of what was found answers better. */
export function chooseWording(inquiry: Inquiry, found: LookupResult, library: Library): Wording | undefined {
  const { question, terms } = inquiry
  if (found.type === 'several' && !terms) return undefined
  // A name alone doesn't wait for the search index.
  if (!terms && found.type === 'entry' && found.matched !== 'search' && !asksMoreThanName(question))
    return found.entry.type === 'concept' ? ofName(found.entry, question, library) : undefined
  const findings = { ...inquiry, found, answer: findAnswer(inquiry, library), library }
  const wording = CASES.values()
    .map((each) => each(findings))
    .find(Boolean)
  if (wording === 'page') return undefined
  const chosen = wording ?? ofAnswer(findings.answer, library)
  const isHedged = chosen.note?.length || chosen.guess
  return (!isHedged && admitIgnored(chosen.passages, question, library)) || chosen
}

/** "When should we use X?", "how does X work?" and "X in plain English" are found by name too. */
export const asksMoreThanName = ({ aspect }: TermQuestion): boolean =>
  aspect === 'when' || aspect === 'how' || aspect === 'simpler'

/** The written questions on what an alias adds to the entry's own name and gist: the "blameless" of "blameless postmortem". */
function writtenOnAlias(entry: LibraryEntry, stems: readonly string[], library: Library): Passage[] {
  const gist = sectionOf(entry, 'gist', library).map(({ text }) => unmarkedText(text))
  const expansion = entry.type === 'concept' ? entry.expansion : undefined
  const own = stemsOf([entry.title, expansion, ...gist].join(' '))
  const added = nameStems([entry], stems).filter((stem) => !own.includes(stem))
  if (added.length === 0) return []
  return sectionOf(entry, 'written', library).filter(({ question = '' }) =>
    added.every((stem) => stemsOf(question).includes(stem)),
  )
}

/** The definition, or what is written on the alias that was asked for. */
function ofName(entry: LibraryEntry, { stems, aspect }: TermQuestion, library: Library): Wording {
  const definition = sectionOf(entry, 'definition', library)
  const written = writtenOnAlias(entry, stems, library)
  if (aspect === 'difference') {
    const comparison = written.find(({ question = '' }) => parseQuestion(question).aspect === 'difference')
    return comparison ? { passages: [comparison] } : { note: spans('I have one entry for both.'), passages: definition }
  }
  const explanation = written.find(({ question = '' }) => /^What\b/.test(question))
  return { passages: explanation ? [...sectionOf(entry, 'gist', library), explanation] : definition }
}

const isOnlyNames = ({ aspect, subject, stems }: TermQuestion, entries: readonly LibraryEntry[]): boolean =>
  [undefined, 'definition', 'difference'].includes(aspect) &&
  subject.every((stem) => nameStems(entries, stems).includes(stem))

function ofAnswer(answer: TermAnswer, library: Library): Wording {
  const { best, second, missing, nearest, topic } = answer
  if (!best) return { passages: [], nearest, ...(topic && { topic }) }
  const { passage, by, evidence } = best
  if (evidence.symptom && passage.entries.length === 1) return wordDiagnosis({ ...answer, best }, library)
  const passages = second ? [passage, second] : [passage]
  if (missing !== undefined) {
    const isOnOther = library.answers().productsIn(`so ${passage.question ?? unmarkedText(passage.text)}`).length > 0
    const note = spans('I have nothing on ', bold(missing), ' for that.')
    // An answer about another product would mislead.
    return isOnOther ? { note, passages: [], nearest } : { note: spans(...note, ' In general:'), passages, missing }
  }
  if (by === 'search') return { passages, nearest }
  return { passages, isDirect: Number(evidence.echo) >= SAME_QUESTION && evidence.covered === 1 }
}

/** Whether a passage has these words, in this order. */
function speaksOf(passage: Passage | undefined, term: string): boolean {
  const singular = (of: string): string => ` ${words(of).join(' ')} `.replaceAll('s ', ' ')
  return (
    passage !== undefined &&
    singular(`${passage.question ?? ''} ${unmarkedText(passage.text)}`).includes(singular(term))
  )
}
