// Reads the option that names entries of a review: "action 2", "1 and 3", "the last lesson", "the one about fencing".

import { keywords } from '../../../../lib/search/keywords.ts'
import { words } from '../../../../lib/search/words.ts'
import type { EntryKind } from '../../../../store/entry-groups.ts'
import { wordSet } from '../../../../values/scan/words-beside.ts'
import { ENTRY_KINDS, kindOfLabel, LABEL } from '../../../record/entry-kinds.ts'

export const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']
const NUMBERS = ['one', 'two', 'three', 'four', 'five']
const WHICH = new Map<string, EntryName['which']>(
  Object.entries({ all: 'all', both: 'all', last: 'last', that: 'last', this: 'last' } as const),
)
const FILLERS = wordSet('line entry item number list')
const KIND_IN = new RegExp(String.raw`\b(?:${LABEL})\b`, 'i')

const MOST_IN_RANGE = 500

const RANGE = /(?<![\w:.-])(\d{1,3})(?: ?(?:[-–—]|\.{2,3}|…) ?| (t[a-z]+) )(\d{1,3})(?![\w:%-])/g
const RANGE_WORDS = wordSet('to thru through')

/** Writes "1-3" and "1 to 3" as "1, 2, 3". One that runs backwards becomes 0, which is no entry's number. */
export const withRangesListed = (text: string): string =>
  text.replace(RANGE, (whole, from: string, joint: string | undefined, to: string) => {
    if (joint !== undefined && !RANGE_WORDS.has(joint)) return whole
    const length = Number(to) - Number(from) + 1
    return length > 0 && length <= MOST_IN_RANGE ? Array.from({ length }, (_, at) => Number(from) + at).join(', ') : '0'
  })

/** These would be lost as filler, although "all but 2" and "up to 3" don't mean that entry. */
const LIMITS = wordSet('all but not until up before after or between other than each every')
export const limitsNumbers = (text: string): boolean => /\d/.test(text) && words(text).some((word) => LIMITS.has(word))

export interface EntryName {
  readonly kind: EntryKind | undefined
  readonly numbers: readonly number[]
  /** Words of the entry's text. Empty if it has none. */
  readonly words: string
  readonly which: 'all' | 'last' | undefined
}

export function readEntryName(phrase: string): EntryName {
  // A model names an entry by its stored kind, and some of those, such as "well", aren't labels.
  const [, stored, number] = /^(\S+) (\d+)$/.exec(phrase) ?? []
  const kind = [...ENTRY_KINDS, 'unsorted' as const].find((each) => each === stored)
  if (kind) return { kind, numbers: [Number(number)], words: '', which: undefined }
  const label = KIND_IN.exec(phrase)?.[0] ?? ''
  const rest = withRangesListed(phrase)
    .replace(label, ' ')
    .replace(/\w+/g, (word) => (FILLERS.has(word.toLowerCase()) ? ' ' : word))
    .replace(/^ +(\w+)$/, (whole, word) => (NUMBERS.includes(word) ? String(NUMBERS.indexOf(word) + 1) : whole))
  const ordinal = ORDINALS.findIndex((word, at) =>
    new RegExp(String.raw`\b(?:${word}|${at + 1}${word.slice(-2)})\b`, 'i').test(rest),
  )
  const hasWords = limitsNumbers(rest) || keywords(rest).some((word) => !/^\d/.test(word) && !ORDINALS.includes(word))
  return {
    kind: kindOfLabel(label),
    numbers: [...(rest.match(/(?<![\w.])\d{1,3}(?![\w%])/g) ?? []).map(Number), ...(ordinal < 0 ? [] : [ordinal + 1])],
    words: hasWords ? rest : '',
    which: words(rest)
      .map((word) => WHICH.get(word))
      .find(Boolean),
  }
}
