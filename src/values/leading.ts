// Finds where an unquoted value ends on a typed line, for the kinds that can tell: "share=30% database failover".

import { unlessRefused } from '../lib/refusal.ts'
import type { LeadingValue } from './kind.ts'
import { readImpact } from './outage/options.ts'
import { readReport } from './outage/report.ts'
import { foreignWords } from './outage/vocabulary.ts'
import { ANY_TIME } from './time.ts'
import { valuesIn } from './values.ts'

const MOST_WORDS = 8

/** The first word of a text, its first two, and so on, as far as a value may reach. */
export const beginningsOf = (text: string): string[] =>
  [...text.matchAll(/[^\s,;]+/g)].slice(0, MOST_WORDS).map(({ index, 0: word }) => text.slice(0, index + word.length))

/** The most words at the start of a text that are a value. `read` says that they aren't by a Refusal or a falsy result. */
export function leadingWords(text: string, read: (words: string) => unknown): LeadingValue | undefined {
  const found = beginningsOf(text).findLast((words) => unlessRefused(() => read(words)))
  return found === undefined ? undefined : { text: found, isSure: true }
}

/** The words after the impact in "30% db failover". Undefined if the text has no impact, or another value too. */
function afterShare(text: string): string | undefined {
  const { change, note, when } = readReport(text, ANY_TIME, [], true)
  const { percent, of, ...others } = change
  return percent !== undefined && when === '' && Object.keys(others).length === 0 ? note : undefined
}

/** Finds the impact that a text begins with: "30%" in "30% db failover", but all of "30% of EU customers". */
export function leadingShare(text: string): LeadingValue | undefined {
  // To the scanner, any noun belongs to a share in words: "half the nodes".
  const inWords = /\d| of | the /.test(text)
    ? undefined
    : beginningsOf(text).find((words) => afterShare(words) === '')
  if (inWords) return { text: inWords, isSure: true }
  const after = afterShare(text)
  // "30% of EU customers" and "30% affected" have no note.
  if (after && (after.startsWith('of ') || foreignWords(after).length === 0)) return { text, isSure: true }
  const isShare = (words: string): boolean =>
    afterShare(words) === '' && (words.includes(' of ') || foreignWords(words).length === 0)
  return leadingWords(text, (words) => (/\s/.test(words) ? isShare(words) : readImpact(words, ANY_TIME)))
}

/** One word, or a list of them, each with a digit that may stand apart: "sev 1 or sev 2". */
const LISTED = /^[^\s,]+(?:(?<=\D) \d(?![^\s,]))?(?:(?:, ?| or | and )[^\s,]+(?:(?<=\D) \d(?![^\s,]))?)*/

/** Finds the team's own term that a text begins with: "SEV1" in "SEV1 30%". It may have two words, so only another value surely ends it. */
export function leadingOwnWord(text: string): LeadingValue {
  const [listed = text] = LISTED.exec(text) ?? []
  const [next] = valuesIn(text.slice(listed.length).trim())
  // In "SEV1, 30%" the comma joins no list.
  const inList = valuesIn(listed).find(({ from, kind }) => kind !== 'number' && /,\s*$/.test(listed.slice(0, from)))
  if (inList) return { text: listed.slice(0, inList.from), isSure: true }
  if (next?.from === 0) return { text: listed, isSure: true }
  return { text: /^\p{L}+ \p{L}+$/u.test(text) ? text : listed, isSure: false }
}

/** Guesses the name that a text begins with, by its capitals: "Tom" in "Tom index rebuild". */
export function leadingPerson(text: string): LeadingValue {
  const words = text.split(' ')
  const isCapitalized = (word = ''): boolean => /^\p{Lu}/u.test(word)
  const isShort = words.length === 2 && /^\p{Ll}/u.test(text) && words[0] !== 'me'
  const isTeam = words[0] === 'the' || words.at(-1) === 'team'
  if (isShort || isTeam || (isCapitalized(words[0]) && isCapitalized(words.at(-1)))) return { text, isSure: false }
  const end = words.findIndex((word) => !isCapitalized(word))
  return { text: words.slice(0, Math.max(1, end)).join(' '), isSure: false }
}
