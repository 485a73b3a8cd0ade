// Parses what people call an entry or an action: "action 2", "1 and 3", "the last lesson", "the one about fencing" or "Mia's".

import { mentionsIn, withoutMentions } from '../../../../lib/format/mentions.ts'
import { keywords } from '../../../../lib/search/terms.ts'
import { words } from '../../../../lib/search/words.ts'
import type { EntryKind } from '../../../../store/record.ts'
import { wordSet } from '../../../../values/scan/words-beside.ts'
import { ENTRY_KINDS, kindOfLabel, LABEL } from '../../../record/entry-kinds.ts'

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']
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
    return length > 0 && length <= MOST_IN_RANGE
      ? Array.from({ length }, (_, at) => Number(from) + at).join(', ')
      : '0'
  })

/** These would be lost as filler, although "all but 2" and "up to 3" don't mean that entry. */
const LIMITS = wordSet('all but not until up before after or between other than each every')
/** Whether a word such as "but" or "up to" changes what a text's numbers mean, as in "all but 2". */
export const limitsNumbers = (text: string): boolean =>
  /\d/.test(text) && words(text).some((word) => LIMITS.has(word))

interface EntryName {
  readonly kind: EntryKind | undefined
  readonly numbers: readonly number[]
  /** Words of the entry's text. Empty if it has none. */
  readonly words: string
  readonly which: 'all' | 'last' | undefined
}

/** "causes 1-3" gives the kind and three numbers, and "the last lesson" gives the kind and `which`. */
export function readEntryName(phrase: string): EntryName {
  // A model names an entry by its stored kind, and some of those, such as "well", aren't labels.
  const [, stored, number] = /^(\S+) (\d+)$/.exec(phrase) ?? []
  const kind = [...ENTRY_KINDS, 'unsorted' as const].find((each) => each === stored)
  if (kind) return { kind, numbers: [Number(number)], words: '', which: undefined }
  const label = KIND_IN.exec(phrase)?.[0] ?? ''
  const unlabelled = withRangesListed(phrase)
    .replace(label, ' ')
    .replace(/\w+/g, (word) => (FILLERS.has(word.toLowerCase()) ? ' ' : word))
    .replace(/^ +(\w+)$/, (whole, word) => (NUMBERS.includes(word) ? String(NUMBERS.indexOf(word) + 1) : whole))
  const ordinal = ORDINALS.findIndex((word, at) =>
    new RegExp(String.raw`\b(?:${word}|${at + 1}${word.slice(-2)})\b`, 'i').test(unlabelled),
  )
  const hasWords =
    limitsNumbers(unlabelled) || keywords(unlabelled).some((word) => !/^\d/.test(word) && !ORDINALS.includes(word))
  return {
    kind: kindOfLabel(label),
    numbers: [
      ...(unlabelled.match(/(?<![\w.])\d{1,3}(?![\w%])/g) ?? []).map(Number),
      ...(ordinal < 0 ? [] : [ordinal + 1]),
    ],
    words: hasWords ? unlabelled : '',
    which: words(unlabelled)
      .map((word) => WHICH.get(word))
      .find(Boolean),
  }
}

export interface ActionName {
  readonly incident?: number
  /** A number counts within one review. There are none if the name has words. */
  readonly numbers: readonly number[]
  /** A bare "#3" may be an action's number or an incident's. */
  readonly mayBeIncident?: true
  readonly keywords: readonly string[]
  /** The ids of the people that it mentions. */
  readonly people: readonly string[]
  readonly isMine: boolean
  /** It says "action", or a word like it. */
  readonly isLabelled: boolean
  /** It goes by a place in its review, as "the last action" and "all actions" do. */
  readonly isByPlace: boolean
}

const ACTION_LABELS = wordSet('action actions task tasks todo item items followup')

const PLACES = new Set([...ORDINALS, 'last', 'all', 'both'])
const NO_TERMS = new Set([...ACTION_LABELS, ...PLACES, ...wordSet('number line incident regarding open mine')])
const isNumber = (word: string): boolean => /^\d{1,9}$/.test(word)

/** Takes the incident out of "#3 action 1", "action 1 of incident 3" and "3.1". */
function splitIncident(text: string): readonly [incident: string | undefined, rest: string] {
  const dotted = /(?<!\S)#?(\d{1,9})[./](\d{1,3})$/.exec(text)
  if (dotted && words(text.slice(0, dotted.index)).every((word) => ACTION_LABELS.has(word)))
    return [dotted[1], `${dotted[2]}`]
  const tokens = text.replaceAll(',', ' ').replaceAll('incident #', '#').replaceAll('incident ', '#').split(' ')
  // In "action #2", the mark belongs to the action's own number.
  const at = tokens.findIndex((word, nth) => /^#\d{1,9}\W?$/.test(word) && !ACTION_LABELS.has(tokens[nth - 1] ?? ''))
  return at < 0 ? [undefined, text] : [words(tokens[at] ?? '')[0], tokens.toSpliced(at, 1).join(' ')]
}

/** "#3, action 1" gives an incident and a number, and "Mia's canary action" gives keywords. */
export function readActionName(phrase: string): ActionName {
  const text = withoutMentions(phrase)
    .toLowerCase()
    .replace(/['’]s\b/g, '')
    .replaceAll('follow-up', 'followup')
    .trim()
  const [incident, rest] = splitIncident(text)
  const allWords = words(withRangesListed(rest))
  const terms = keywords(allWords.filter((word) => !NO_TERMS.has(word)).join(' '))
  const name = {
    numbers: [],
    keywords: [],
    people: mentionsIn(phrase),
    isMine: allWords.includes('my') || allWords.includes('mine'),
    isLabelled: allWords.some((word) => ACTION_LABELS.has(word)),
    isByPlace: allWords.some((word) => PLACES.has(word)) && terms.length === 0,
  }
  if (/^#\d+$/.test(text)) return { ...name, numbers: [Number(incident)], mayBeIncident: true }
  const inIncident = { ...name, ...(incident && { incident: Number(incident) }) }
  if (!terms.every(isNumber)) return { ...inIncident, keywords: terms }
  // As keywords, the words of "all but 2" fit no action.
  if (limitsNumbers(rest)) return { ...inIncident, keywords: allWords, isByPlace: false }
  return { ...inIncident, numbers: terms.map(Number) }
}
