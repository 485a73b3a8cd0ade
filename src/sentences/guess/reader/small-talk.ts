// Tells small talk and questions from what a review should keep. What's unclear isn't kept, and Nines asks about it later.

import type { Call } from '../../../core/call.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { valuesIn } from '../../../values/values.ts'
import { chanceOfMeaning, surelyMeans, TELLS } from '../../meanings/review.ts'
import { PAST } from '../../trouble/cues.ts'
import { tellsOfTrouble } from '../../trouble/trouble.ts'

const OF_OUTAGE = TELLS.filter((meaning) => meaning !== 'talk')
const LIKELY = 0.5
/** With so many keywords, or in the past tense, a message says something, unless it's likely talk. */
const MANY_KEYWORDS = 8

/** @param call the one that would keep the text */
export function tellsNothing({ raw }: Call, text: string): boolean {
  if (raw.kind === 'timeline') return surelyMeans(text, 'talk')
  const isTold = (keywords(text).length >= MANY_KEYWORDS || PAST.test(text)) && chanceOfMeaning(text, ['talk']) < LIKELY
  return raw.kind === 'unsorted' && !isTold && chanceOfMeaning(text, OF_OUTAGE) < LIKELY
}

/** In "see you Friday", the day isn't the outage's. */
export function isTalkOfDay(text: string): boolean {
  const values = valuesIn(text)
  const hasOnlyDays = values.length > 0 && values.every(({ kind }) => kind === 'day')
  const looksBack = PAST.test(text) || words(text).some((word) => word.endsWith('ed'))
  return hasOnlyDays && !looksBack && surelyMeans(text, 'talk') && !tellsOfTrouble(text)
}

const FAREWELLS = wordSet('bye goodbye goodnight cya ttyl gtg afk')

/** Somebody who leaves has answered no question, although "bye all" has a word for everybody. */
export const takesLeave = (text: string): boolean =>
  words(text).some((word) => FAREWELLS.has(word)) &&
  valuesIn(text).length === 0 &&
  chanceOfMeaning(text, OF_OUTAGE) < LIKELY
