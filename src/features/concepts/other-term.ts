// Notices that somebody asks for a term without an entry, so that another entry never passes for its definition.

import { distance } from '../../lib/format/distance.ts'
import { oneLine } from '../../lib/format/text.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { compile } from '../../values/scan/patterns.ts'
import { type LibraryEntry, unmarkedText } from './content/entry.ts'
import type { Library } from './library.ts'
import { type LookupResult, stripQuestionWords } from './lookup.ts'
import { parseQuestion, stemsOf } from './question.ts'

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

/** "RTO/RPO" is two names, and "quorum example" is a question on one. */
function isAboutNames({ term, isFramed }: AskedTerm, text: string, found: LookupResult, library: Library): boolean {
  const named = library.namesIn(term)
  if (found.type === 'pair') return named.length === 2
  return named.length > 0 && !isFramed && parseQuestion(text).aspect !== undefined
}

/** The term that a text asks for, unless it's the name of an entry or a plain typo of one. */
export function otherTerm(message: string, found: LookupResult, library: Library): string | undefined {
  if (found.type === 'entry' && (found.neighbour || found.matched !== 'search')) return found.neighbour
  const text = oneLine(message).replace(/^.{0,30}?(?=\bwhat(?:'?s| is| are)\b)/i, '')
  const asked = findAskedTerm(text)
  const said = words(asked?.term ?? '')
  if (!asked || said.length === 0 || said.length > MOST_WORDS) return undefined
  if (library.isName(asked.term) || isAboutNames(asked, text, found, library)) return undefined
  return found.type === 'entry' && isSameName(said, found.entry, library) ? undefined : asked.term
}

/** Neighbouring terms are listed in lower case. This is how the asker or the entry writes one: "PKCE". */
export function originalSpelling(term: string, asked: string, entries: readonly LibraryEntry[]): string {
  const written = entries.flatMap((entry) => (entry.type === 'concept' ? entry.questions : []))
  const pattern = compile(String.raw`(?<![\p{L}\d])${RegExp.escape(term)}(?![\p{L}\d])`, 'giu')
  const spellings = [asked, ...written.map(({ answer }) => unmarkedText(answer))].flatMap(
    (text) => text.match(pattern) ?? [],
  )
  // One capital at the start may only begin a sentence.
  return spellings.find((each) => /.\p{Lu}/u.test(each)) ?? term
}

/** A typo has a word that the library doesn't know, and at most one slip in each word. */
function isSameName(list: readonly string[], { title, aliases }: LibraryEntry, { search }: Library): boolean {
  const typed = list.join('')
  const slips =
    typed.length < SHORTEST_MISTYPED ? 0 : list.filter((word) => !isStop(word) && !search.knows(word)).length
  return [title, ...aliases].some((name) => distance(typed, words(name).join(''), slips) <= slips)
}
