// The guard against invented words: text that is kept is cut out of the message itself.
//
// The model only says where the text stands, so a typo stays as its author made it.

import type { TextRange } from '../declarations/values.ts'
import { excerpt, type Purpose, wordsIn } from '../values/review/excerpt.ts'

export { stemsIn } from '../values/review/excerpt.ts'

/** The shortest stretch of the message that has all words of the text. */
function locate(text: string, message: string): TextRange | undefined {
  const missing = (): Set<string> => new Set(wordsIn(text))
  const tokens = [...message.matchAll(/\S+/g)].map(({ 0: token, index }) => ({
    from: index,
    to: index + token.length,
    words: wordsIn(token),
  }))
  const longest = 2 * text.split(/\s+/).length + 10
  const [opening] = missing()
  const found = tokens.flatMap(({ from, words }, at) => {
    const left = missing()
    if (!words.some((word) => left.has(word))) return []
    const last = tokens.slice(at, at + longest).find((token) => {
      for (const word of token.words) left.delete(word)
      return left.size === 0
    })
    return last ? { from, to: last.to, opens: words.includes(opening ?? '') } : []
  })
  return found.sort((a, b) => Number(b.opens) - Number(a.opens) || a.to - a.from - (b.to - b.from))[0]
}

/**
 * Finds where the message has a text letter for letter, ignoring case and spacing. A match inside a word doesn't count.
 */
export function findExactly(text: string, message: string): TextRange | undefined {
  const pattern = text.split(/\s+/).map(RegExp.escape).join('\\s+')
  const found = new RegExp(`(?<![\\p{L}\\p{N}'’])${pattern}(?![\\p{L}\\p{N}'’])`, 'iu').exec(message)
  return found ? { from: found.index, to: found.index + found[0].length } : undefined
}

/** The message's own words for a text that a model took from it, or undefined if they aren't there. */
export function copyFrom(message: string, text: string, purpose: Purpose): string | undefined {
  const place = findExactly(text, message) ?? locate(text, message)
  return place && wordsIn(text).length > 0 ? excerpt(message, place, purpose) : undefined
}
