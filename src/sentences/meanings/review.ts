// What a message in a review asks or tells, learned from the lines in `weights/training/messages/in-review`.

import { chancesOf, type LinearModel } from '../../lib/math/regression.ts'
import { weightsPath } from '../../lib/runtime/paths.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import { openModels } from '../../lib/runtime/weights.ts'
import { scan } from '../../values/scan/scan.ts'
import { EDGE, hashOf, mix, tokensOf } from './tokens.ts'

export const REVIEW_WEIGHTS = weightsPath('reviews')

/** What the review or its budget answers. */
const ASKS = [
  ...([
    'postmortem',
    'summary',
    'customers',
    'timeline',
    'missing',
    'actions',
    'owner',
    'lessons',
    'people',
  ] as const),
  ...(['why', 'what-fixed', 'prevent', 'similar', 'recall', 'extent', 'length', 'between'] as const),
  ...([
    'when-start',
    'when-end',
    'when-detected',
    'time-to-detect',
    'time-to-recover',
    'time-from-detection',
  ] as const),
  ...(['cost', 'left', 'met', 'burn', 'recovery', 'paged', 'again', 'compare', 'before'] as const),
  ...(['availability', 'credit', 'deploy'] as const),
] as const
export const WHAT_IFS = ['if', 'if-ended', 'if-lasted', 'if-detected', 'if-repeated', 'if-another'] as const
/** Requests for which other readers exist. */
const OTHERS = ['term', 'sum', 'ledger', 'change', 'elsewhere'] as const
export const TELLS = [
  'outage',
  'start',
  'end',
  'detected',
  'event',
  'share',
  'cause',
  'fix',
  'action',
  'note',
  'talk',
] as const

export const MEANINGS = [...ASKS, ...WHAT_IFS, ...OTHERS, ...TELLS] as const
export type Ask = (typeof ASKS)[number]
export type Meaning = (typeof MEANINGS)[number]

export const isAsk = (meaning: Meaning): meaning is Ask => (ASKS as readonly Meaning[]).includes(meaning)

/** The start of a longer message tells enough. */
const LONGEST = 300

const wordFeature = (word: number): number => mix(1, word)

/** Words, their beginnings and their pairs, with each quantity as its kind. After a change, run `npm run learn -- reviews`. */
export function reviewFeatures(whole: string): number[] {
  const text = whole.slice(0, LONGEST).replace(/['’]/g, '')
  const { words, stems, classes } = tokensOf(text, scan(text))
  const isShort = Number(words.length <= 4)
  const ofWords = stems.flatMap((stem, at) => [
    wordFeature(words[at] as number),
    mix(2, stem),
    mix(3, stems[at - 1] ?? EDGE, stem),
    mix(4, stems[at - 2] ?? EDGE, stem),
    mix(5, classes[at] as number),
    mix(6, stem, isShort),
  ])
  return [...new Set([mix(7, Math.round(Math.log2(1 + words.length))), mix(8, stems.at(-1) ?? EDGE), ...ofWords])]
}

const openModel = (): LinearModel => openModels(REVIEW_WEIGHTS).models[0] as LinearModel

interface Likely {
  readonly meaning: Meaning
  readonly chance: number
}

/** All meanings, the likeliest first. */
export const meaningsOf = cacheRecent((text): readonly [Likely, ...Likely[]] => {
  const chances = chancesOf(openModel(), reviewFeatures(text))
  const all = MEANINGS.map((meaning, at): Likely => ({ meaning, chance: chances[at] as number }))
  return all.sort((a, b) => b.chance - a.chance) as [Likely, ...Likely[]]
})

/** The probability that a text means one of these. */
export const chanceOfMeaning = (text: string, meanings: readonly Meaning[]): number =>
  meaningsOf(text).reduce((sum, { meaning, chance }) => sum + (meanings.includes(meaning) ? chance : 0), 0)

const SURE = 0.8

/** Whether it asks about the review, although no word or question mark may say so. */
export const asksOfReview = (text: string): boolean => chanceOfMeaning(text, [...ASKS, ...WHAT_IFS]) >= SURE

/** Whether a few words, such as "bad deploy", tell what happened, and ask for nothing. */
export const tellsOfStory = (text: string): boolean =>
  chanceOfMeaning(text, ['cause', 'fix', 'event', 'note', 'action']) > 0.5

export const surelyMeans = (text: string, ...meanings: readonly Meaning[]): boolean =>
  chanceOfMeaning(text, meanings) >= SURE

/** The words that people use most in a review, the commonest first. */
export const commonWords = (): readonly string[] => openModels(REVIEW_WEIGHTS).head.names ?? []

export const isLearnedWord = (word: string): boolean => openModel().row(wordFeature(hashOf(word))) !== undefined
