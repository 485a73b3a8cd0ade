// Reads several incidents' numbers, such as "1, 2", "#1 and #4" or "1-3".

import { withRangesListed } from './entries/parse/entry-name.ts'

const JOINTS = ['and', '&', 'to', 'thru', 'through']

export const isOfNumberList = (word: string): boolean => JOINTS.includes(word) || /^[#\d,.–-]+$/.test(word)

/** Undefined if the text is anything else, such as a day. */
export function listedNumbers(text: string): string[] | undefined {
  const numbers = withRangesListed(text.replaceAll('#', ''))
    .split(/[\s,&]+/)
    .filter((word) => word !== '' && word !== 'and')
  const isList = numbers.length > 0 && numbers.every((word) => /^\d{1,9}$/.test(word))
  return isList ? [...new Set(numbers)] : undefined
}
