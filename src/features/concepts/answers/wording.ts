// Chooses what to say to a query about a term: its answer, a definition, or that the library has none.

import { bold, compact, spans, type Text } from '../../../core/reply.ts'
import type { Library, LibraryEntry, LookupResult, Topic } from '../../../core/services/library.ts'
import { words } from '../../../lib/search/words.ts'
import { MOST_COMPARED, unmarkedText, wordCount } from '../content/entry.ts'
import { isByName } from '../lookup/lookup.ts'
import type { RankedPassage } from '../ranking/rank-passages.ts'
import { findAnswer, type TermAnswer } from './answer.ts'
import { type Inquiry, nameStems } from './candidates.ts'
import { admitIgnored, originalSpelling, otherTerm } from './missing-terms.ts'
import { joinTexts, type Passage, questionAndAnswer, sectionOf, sentenceKeys } from './passages.ts'
import { parseQuestion, stemsOf, type TermQuestion } from './question.ts'

/** What to say: a note if one is due, then passages. */
export interface Wording {
  readonly note?: Text
  readonly passages: readonly Passage[]
  /** The passages are a diagnosis, which the reply has to hedge. */
  readonly isGuess?: boolean | undefined
  /** The next likeliest cause, if a diagnosis has one worth naming. */
  readonly rival?: LibraryEntry
  /** They get a button: if there are no passages, or those are a guess. */
  readonly nearest?: readonly LibraryEntry[]
  /** It's introduced in place of passages. */
  readonly topic?: Topic
  /** The first passage answers this very question, so its written question needn't be shown. */
  readonly isDirect?: boolean
  /** The words of the query that the library has nothing on. */
  readonly missing?: string
}

/** Below this share of a written question, the reader is shown which one is being answered. */
const SAME_QUESTION = 0.8

/** A query, and all that was found for it. */
interface Findings extends Inquiry {
  readonly lookup: LookupResult
  readonly answer: TermAnswer
  readonly library: Library
}

/** `page` leaves the reply to the page of what was found, and undefined leaves it to the next case. */
type Case = (findings: Findings) => Wording | 'page' | undefined

const namedIn = (text: string, library: Library): LibraryEntry[] => [
  ...new Set(library.namesIn(text).map(({ entry }) => entry)),
]

/** Says that the thread has seen all of an entry, in other words if it has just been told so. */
function nothingMore(current: LibraryEntry, { lastShown, library }: Findings): Wording {
  const isShort = current.type === 'concept' && current.isShort
  const nearest = isShort ? library.concept(current.related[0] ?? '') : undefined
  const usual = spans("I don't have more on that.", nearest ? ` The nearest entry is ${nearest.title}.` : '')
  const wasJustSaid = lastShown?.shown.at(-1) === sentenceKeys(usual).at(-1)
  const text = wasJustSaid ? spans("That's all I have. The sources go deeper.") : usual
  return { passages: [{ entries: [current], section: 'why', place: 0, lead: '', text }] }
}

/**
 * Whether a follow-up compares the thread's entry with another of its own names: "is it the same as a thundering herd?" after Cache
 * stampede.
 */
function comparesWithItself(current: LibraryEntry, { question, library }: Findings): boolean {
  if (question.aspect !== 'difference' || !question.refersBack) return false
  const named = namedIn(question.text, library)
  return named.length === 1 && named[0] === current && isOnlyNames(question, named)
}

/** "And the downside?" is answered from the thread's entry, or from the one that a button names. */
const followUp: Case = (findings) => {
  const { question, answer, terms, lastShown, library } = findings
  const current = terms?.[0] ?? lastShown?.entries[0]
  if (current && question.subject.length === 0 && !answer.best) return nothingMore(current, findings)
  if (current && comparesWithItself(current, findings)) return wordName(current, question)
  if (!terms && answer.best?.by !== 'thread') return undefined
  const { note = [], ...rest } = wordAnswer(answer, library)
  const guess = lastShown?.isGuess && !terms ? spans("I'm guessing the term from the cause you noted.") : []
  return { ...rest, note: joinTexts([guess, note]) }
}

/** The term that a query asks for, if it has no entry and the best passage doesn't answer the query anyway. */
function missingTerm({ question, lookup, answer, library }: Findings): string | undefined {
  const { text, aspect } = question
  const { best } = answer
  const term = otherTerm(text, lookup, library)
  if (term === undefined || aspect === 'difference') return undefined
  // A short symptom looks like a term: "kafka consumers keep rebalancing".
  if (best?.evidence.symptom && best.by === 'search' && !library.isName(text)) return undefined
  // "What's the default timeout?" asks about a timeout, not for a term of its own.
  const isAboutEntry = best?.by === 'name' && (lookup.type === 'pair' || text.includes(`the ${term}`))
  return isAboutEntry ? undefined : term
}

/** Whether a term of several words has nothing but these entries' names, products and numbers. */
function isMadeOf(named: readonly LibraryEntry[], term: string, library: Library): boolean {
  if (named.length === 0 || words(term).length < 2) return false
  const known = [...nameStems(named, stemsOf(term)), ...library.answers().productsIn(term).flatMap(stemsOf)]
  return stemsOf(term.replace(/\b\d+\b/g, '')).every((stem) => known.includes(stem))
}

/** "What is PKCE?" has no entry, so the reply has the term's parts, a passage that speaks of it, or only the nearest entries. */
const termWithoutEntry: Case = (findings) => {
  const term = missingTerm(findings)
  if (term === undefined) return undefined
  const { question, lookup, answer, library } = findings
  const named = namedIn(term, library)
  const isRelated = lookup.type === 'entry' && (lookup.neighbour || library.isNearName(question.text))
  const related = isRelated ? [lookup.entry] : []
  const noEntry = (but: string): Text =>
    spans('I have no entry for ', bold(originalSpelling(term, question.text, related)), `, but ${but}.`)

  if (isMadeOf(named, term, library)) {
    if (named.length === 1) return { passages: named.flatMap((entry) => sectionOf(entry, 'definition')) }
    return { note: noEntry('I know its parts'), passages: gistsOf(named), missing: term }
  }
  const written = related.flatMap((entry) => sectionOf(entry, 'written'))
  const mentions = compact([answer.best?.passage, ...written]).filter(
    (passage) => passage.section !== 'definition' && speaksOf(passage, term),
  )
  const explanation = isRelated && mentions.find((passage) => saysWhatItIs(passage, term))
  if (explanation) return { passages: [explanation], missing: term }
  if (mentions[0]) return { note: noEntry('it comes up here'), passages: [mentions[0]], missing: term }
  return { passages: [], nearest: [...new Set([...related, ...named, ...answer.nearest])] }
}

/** Whether a passage's written question asks what this term is, or how it differs from another, as "What is PKCE?" does. */
function saysWhatItIs({ question = '' }: Passage, term: string): boolean {
  const { aspect, stems } = parseQuestion(question)
  if (aspect !== 'definition' && aspect !== 'difference') return false
  return stemsOf(term).every((stem) => stems.includes(stem))
}

/** The one-sentence definitions of up to four entries. */
const gistsOf = (entries: readonly LibraryEntry[]): Passage[] =>
  entries.slice(0, MOST_COMPARED).flatMap((entry) => sectionOf(entry, 'gist'))

/** "Topic caching" gets the topic's page. */
const namedTopic: Case = ({ lookup }) => (isByName(lookup) && lookup.entry.type === 'topic' ? 'page' : undefined)

/** "Raft vs Zab" gets the page that says which side is unknown, unless a passage speaks of that side. */
const halfComparison: Case = ({ question, lookup, answer: { best } }) => {
  if (lookup.type !== 'half' || question.aspect !== 'difference') return undefined
  const isAnswered =
    best?.passage.entries.length === 2 || best?.evidence.inQuestion === 1 || speaksOf(best?.passage, lookup.unknown)
  return isAnswered ? undefined : 'page'
}

/** "CAP vs PACELC" gets the two side by side. */
const comparison: Case = ({ question, lookup, answer: { best }, library }) => {
  if (lookup.type !== 'pair' || namedIn(question.text, library).length > 2) return undefined
  // "Is security a non-functional requirement?" names two things without comparing them.
  const isWritten = Math.min(Number(best?.evidence.echo), Number(best?.evidence.inQuestion)) >= SAME_QUESTION
  if (isWritten && question.aspect !== 'difference') return undefined
  const isDifference =
    best?.passage.section === 'difference' && lookup.pair.every((entry) => best.passage.entries.includes(entry))
  const onlyCompares = library.isName(question.text) || isOnlyNames(question, lookup.pair) || isDifference
  return onlyCompares ? 'page' : undefined
}

/** A query that only asks what its terms mean gets their definitions, whichever passage scores best. */
const definitions: Case = ({ question, lookup, answer: { best }, library }) => {
  const named = namedIn(question.text, library)
  // A difference between three or more bare names gets the gist of each. Any other is left to the other cases.
  if (question.aspect === 'difference')
    return named.length > 2 && isOnlyNames(question, named) ? { passages: gistsOf(named) } : undefined
  // Whoever starts with "in plain English" hasn't seen the definition yet.
  if (best?.passage.section === 'plainWords') return { passages: [best.passage, ...gistsOf(best.passage.entries)] }
  const isMistyped = lookup.type === 'entry' && !asksMoreThanName(question) && library.isNearName(question.text)
  if (isMistyped) return { passages: sectionOf(lookup.entry, 'definition') }
  // In "what does RPO stand for in disaster recovery?" the second name is only the setting.
  const onlyAsksWhat = question.aspect === 'definition' && isOnlyNames(question, named)
  const hasWrittenAnswer = Number(best?.evidence.echo ?? 0) >= SAME_QUESTION
  if (named[0] && onlyAsksWhat && !hasWrittenAnswer) return { passages: sectionOf(named[0], 'definition') }
  const asked = entryBeforeSetting(question.text, library)
  return asked && best?.passage.entries[0] !== asked ? { passages: sectionOf(asked, 'definition') } : undefined
}

/** The entry that a question asks for before it names a setting: Tombstone in "what's a tombstone in a database?". */
function entryBeforeSetting(text: string, library: Library): LibraryEntry | undefined {
  const [, name] = /^\W*what(?:'?s| is| are) (?!the |our |my )(.+?) in \w/i.exec(text) ?? []
  return name && library.isName(name) ? namedIn(name, library)[0] : undefined
}

const CASES: readonly Case[] = [followUp, termWithoutEntry, namedTopic, halfComparison, comparison, definitions]

/**
 * Chooses what to say to a query: the first of the special `CASES` that fits, or else the best passage. Undefined if the page of the
 * lookup answers better, as it does for a list of terms or a topic's name.
 */
export function chooseWording(inquiry: Inquiry, lookup: LookupResult, library: Library): Wording | undefined {
  const { question, terms } = inquiry
  if (lookup.type === 'several' && !terms) return undefined
  // A name alone doesn't wait for the search index.
  if (!terms && isByName(lookup) && !asksMoreThanName(question))
    return lookup.entry.type === 'concept' ? wordName(lookup.entry, question) : undefined
  const findings = { ...inquiry, lookup, answer: findAnswer(inquiry, library), library }
  const wording = CASES.values()
    .map((wordCase) => wordCase(findings))
    .find(Boolean)
  if (wording === 'page') return undefined
  const chosen = wording ?? wordAnswer(findings.answer, library)
  const isHedged = chosen.note?.length || chosen.isGuess
  if (isHedged) return chosen
  return admitIgnored(chosen.passages, question, library) ?? chosen
}

/** Whether a query wants more than a definition, though the lookup takes it for a name: "how does X work?", "when should we use X?". */
export const asksMoreThanName = ({ aspect }: TermQuestion): boolean =>
  aspect === 'when' || aspect === 'how' || aspect === 'simpler'

/** The written questions on what an alias adds to the entry's own name and gist: the "blameless" of "blameless postmortem". */
function writtenOnAlias(entry: LibraryEntry, stems: readonly string[]): Passage[] {
  const gist = sectionOf(entry, 'gist').map(({ text }) => unmarkedText(text))
  const expansion = entry.type === 'concept' ? entry.expansion : undefined
  const ownStems = stemsOf([entry.title, expansion, ...gist].join(' '))
  const added = nameStems([entry], stems).filter((stem) => !ownStems.includes(stem))
  if (added.length === 0) return []
  return sectionOf(entry, 'written').filter(({ question = '' }) =>
    added.every((stem) => stemsOf(question).includes(stem)),
  )
}

/** Words the answer to an entry's name: its definition, or a written answer on the alias that was used, such as "blameless postmortem". */
function wordName(entry: LibraryEntry, { stems, aspect }: TermQuestion): Wording {
  const definition = sectionOf(entry, 'definition')
  const written = writtenOnAlias(entry, stems)
  if (aspect === 'difference') {
    const difference = written.find(({ question = '' }) => parseQuestion(question).aspect === 'difference')
    if (difference) return { passages: [difference] }
    return { note: spans('I have one entry for both.'), passages: definition }
  }
  const explanation = written.find(({ question = '' }) => /^What\b/.test(question))
  return { passages: explanation ? [...sectionOf(entry, 'gist'), explanation] : definition }
}

/** Whether a query has nothing but the names of these entries, and at most asks what they are or how they differ. */
const isOnlyNames = ({ aspect, subject, stems }: TermQuestion, entries: readonly LibraryEntry[]): boolean =>
  [undefined, 'definition', 'difference'].includes(aspect) &&
  subject.every((stem) => nameStems(entries, stems).includes(stem))

/** Words the best passage, and says so if it has nothing on a product that was asked about. */
function wordAnswer(answer: TermAnswer, library: Library): Wording {
  const { best, second, missing, nearest, topic } = answer
  if (!best) return { passages: [], nearest, ...(topic && { topic }) }
  const { passage, by, evidence } = best
  if (evidence.symptom && passage.entries.length === 1) return wordDiagnosis(best, answer)
  const passages = second ? [passage, second] : [passage]
  if (missing !== undefined) {
    const subject = passage.question ?? unmarkedText(passage.text)
    // A capital only marks a name if a word comes before it.
    const isOnOther = library.answers().productsIn(`so ${subject}`).length > 0
    const note = spans('I have nothing on ', bold(missing), ' for that.')
    // An answer about another product would mislead.
    if (isOnOther) return { note, passages: [], nearest }
    return { note: spans(...note, ' In general:'), passages, missing }
  }
  if (by === 'search') return { passages, nearest }
  return { passages, isDirect: Number(evidence.echo) >= SAME_QUESTION && evidence.covered === 1 }
}

/** Whether a passage has these words, in this order. */
function speaksOf(passage: Passage | undefined, term: string): boolean {
  const singular = (of: string): string => ` ${words(of).join(' ')} `.replaceAll('s ', ' ')
  return passage !== undefined && singular(questionAndAnswer(passage)).includes(singular(term))
}

/** An entry that the asker has named is no guess, unless another one is this close. */
const IN_DOUBT = 2.5
/** A runner-up is only named if it could have been the answer itself, and isn't far behind. */
const RIVAL = { least: 1, behind: 3.5 }
const MOST_IN_DIAGNOSIS = 95

/** Words the answer to a symptom. It's a guess, unless the asker has named the entry and no other one comes close. */
function wordDiagnosis(best: RankedPassage, { second, runnerUp, nearest }: TermAnswer): Wording {
  const passages = causeAndCure(best.passage, second)
  const isInDoubt = runnerUp !== undefined && best.score - runnerUp.score < IN_DOUBT
  if (best.by === 'name' && !isInDoubt) return { passages }
  if (!runnerUp || runnerUp.score < Math.max(RIVAL.least, best.score - RIVAL.behind))
    return { isGuess: true, passages, nearest }
  const [rival] = runnerUp.passage.entries
  return { isGuess: true, rival, passages, nearest: [rival, ...nearest] }
}

/** Whether a passage that was chosen for a message explains a symptom by an entry that the message doesn't name. */
export const isDiagnosis = (message: string, { entries }: Passage, library: Library): boolean =>
  entries.length === 1 &&
  parseQuestion(message).isSymptom &&
  !library.namesIn(message).some(({ entry }) => entry === entries[0])

/**
 * Ways to show the best passage for a symptom together with the entry's definition (its gist), a second passage or its cure. The best
 * is first.
 */
function diagnosisOptions(first: Passage, second: Passage | undefined): Passage[][] {
  const [entry] = first.entries
  const gist = sectionOf(entry, 'gist')
  const isGeneral = ['definition', 'cure', 'doNow', 'prevent'].includes(first.section)
  const options: Passage[][] = []
  if (isGeneral) {
    const cure = sectionOf(entry, 'cure')
    if (second?.question) options.push([...gist, second])
    if (cure.length > 0) options.push([...gist, ...cure])
  } else {
    if (!first.question) options.push([...gist, first])
    if (second) options.push([first, second])
  }
  return options
}

/** The passages for a symptom: both the cause and the fix if they're short enough together, or else only the best passage. */
function causeAndCure(first: Passage, second: Passage | undefined): Passage[] {
  const fits = (passages: readonly Passage[]): boolean =>
    wordCount(passages.flatMap(({ text }) => text)) <= MOST_IN_DIAGNOSIS
  return diagnosisOptions(first, second).find(fits) ?? [first]
}
