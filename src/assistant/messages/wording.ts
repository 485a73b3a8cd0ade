// Checks that an entry which a language model has worded has nothing from outside certain messages.

import { isStop } from '../../lib/search/words.ts'
import type { Said } from './reading/items.ts'

/** What follows an apostrophe is only grammar. */
const tokensIn = (text: string): string[] => text.replace(/(?<=\p{L})['’]\p{L}+/gu, '').match(/\p{L}+|\d+/gu) ?? []

export function isWordedFrom(wording: string, messages: readonly Said[]): boolean {
  const there = tokensIn(
    messages
      .map(({ author, text, body = text }) => `${author} ${body}`)
      .join(' ')
      .toLowerCase(),
  )
  return tokensIn(wording).every((word) => {
    const lower = word.toLowerCase()
    if (/^\p{L}{4}/u.test(word)) return there.some((each) => each.startsWith(lower))
    // In capitals, "us" and "it" are names.
    return there.includes(lower) || (isStop(lower) && word.slice(1) === lower.slice(1))
  })
}
