// Finds whole words and phrases in a text, as they are written: no stems and no stop words.

/** A word in any script. */
export const WORD = /[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu

export const wordsIn = (text: string): string[] => text.match(WORD) ?? []

/** Returns a test for whether a text has one of these words or phrases: `hasAnyOf('outage, went down')('It went down!')`. */
export function hasAnyOf(phrases: string): (text: string) => boolean {
  const list = phrases.split(/,\s+/).map((phrase) => ` ${phrase} `)
  return (text) => {
    const line = ` ${wordsIn(text.toLowerCase()).join(' ')} `
    return list.some((phrase) => line.includes(phrase))
  }
}
