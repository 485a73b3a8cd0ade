// Compares a language model's text with the message that it comes from: where it stands, and what the message denies.

import { keywords } from '../../lib/search/keywords.ts'
import { clausesIn, phrasesIn } from '../../values/outage/clauses.ts'
import type { TextRange } from '../../values/types.ts'

/** A mention is a word of private-use characters. */
const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\p{N}+|\p{Co}+/gu) ?? []

/** Only letters with a case count, because Japanese and Chinese put no space between words. */
const IN_WORD = String.raw`[\p{LC}\p{N}'’]`

/** Finds where the message has a text letter for letter, ignoring case and spacing. A match inside a word doesn't count. */
export function findExactly(text: string, message: string): TextRange | undefined {
  const pattern = text.split(/\s+/).map(RegExp.escape).join('\\s+')
  const found = new RegExp(`(?<!${IN_WORD})${pattern}(?!${IN_WORD})`, 'iu').exec(message)
  return found?.[0] ? { from: found.index, to: found.index + found[0].length } : undefined
}

const NEGATIONS = new Set(wordsIn('not never neither nor nothing isnt wasnt werent didnt dont ruled unrelated'))
/** With these, a text says the same as with a negation. */
const ABSENCES = new Set(wordsIn('no nobody without missing lacked unable'))
/** A denial may have these besides the thing that it denies. */
const OF_ANY_DENIAL = new Set(keywords('turns out after all root cause problem issue fault actually definitely'))

/** Reads "wasn't" as "was not". */
const wordsWithNotExpanded = (text: string): string[] => wordsIn(text.replace(/n['’]t/gi, ' not'))
const hasAny = (words: ReadonlySet<string>, text: string): boolean =>
  wordsWithNotExpanded(text).some((word) => words.has(word))

/** Whether a text states something that the message only names to deny it, as "DNS failed" does after "it wasn't DNS". */
export function statesDenied(text: string, message: string): boolean {
  if (hasAny(NEGATIONS, text) || hasAny(ABSENCES, text)) return false
  const clauses = clausesIn(message).flatMap(({ from, to }) => message.slice(from, to).split(/: | but /))
  const { denials = [], others = [] } = Object.groupBy(clauses, (each) =>
    hasAny(NEGATIONS, each) ? 'denials' : 'others',
  )
  const stated = keywords(text)
  const affirmed = keywords(others.join(' '))
  const hasSupport = stated.some((word) => affirmed.includes(word))
  return denials.some((denial) => {
    const subject = wordsWithNotExpanded(denial).filter((word) => !NEGATIONS.has(word))
    const denied = keywords(subject.join(' ')).filter((word) => !OF_ANY_DENIAL.has(word) && !affirmed.includes(word))
    const repeated = denied.filter((word) => stated.includes(word))
    return repeated.length > 0 && (!hasSupport || repeated.length === denied.length)
  })
}

/** The whole clauses around a place in a message, without a label such as "cause:". A negation may reach past an "and". */
export function clausesAt(message: string, range: TextRange): string {
  function around(pieces: readonly TextRange[]): string {
    const from = pieces.findLast((piece) => piece.from <= range.from)?.from ?? 0
    const lead = message.slice(from, range.from)
    const start = hasAny(NEGATIONS, lead) ? from : from + lead.lastIndexOf(': ') + 1
    const whole = message.slice(start, pieces.find(({ to }) => to >= range.to)?.to)
    return whole.replace(/^[\s,;•*–—-]*\s(?:and |but )?|[\s,;:]+$/g, '')
  }
  const clauses = around(clausesIn(message))
  return hasAny(NEGATIONS, clauses) ? clauses : around(phrasesIn(message))
}

export const isCause = (kind: string): boolean => kind === 'cause' || kind === 'trigger'

/** Whether a part of some clauses may say more than they did, as the cause "DNS" does after "maybe DNS". */
export function mayMislead(part: string, clauses: string, kind: string): boolean {
  // The time that a pasted line begins with is no loss.
  const losesWords = /\p{L}/u.test(clauses.replace(part, '').replace(/^\S*\d\S*/, ''))
  return losesWords && (isCause(kind) || statesDenied(part, clauses))
}
