// Tells an answer to a review's question from a remark that only happens to have a value, such as "refund them 10%".

import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { words } from '../../../lib/search/words.ts'
import { withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { chanceOfMeaning } from '../../meanings/review.ts'

const BESIDE_A_VALUE = wordSet(
  // Hedges.
  'about around roughly approx approximately maybe probably perhaps like ish say i d think guess believe or so nearly almost up just only some',
  'sorry actually oh ah um hm hmm well ok okay yes yeah yep no nope',
  'at on in out of from to till til until by for since between and a an the our it that this they them was were s is',
  // The questions' own words.
  'outage down failed hit affected request requests user users customers traffic people percent service',
  'all every everything everybody everyone nobody one full fully total totally complete completely whole hard',
  'day last morning afternoon evening night am pm start started began end ended over lasted later after past',
)

/** "+1" agrees with somebody, and measures nothing. */
export const isSigned = (text: string): boolean => /^[+-]\d/.test(text)

/** Such as "30%", "about a third of them" or "it was Tuesday, I think". */
export const isOnlyValue = (text: string): boolean =>
  !isSigned(text) && words(withoutValues(text)).every((word) => BESIDE_A_VALUE.has(word) || /^\d/.test(word))

/** A remark such as "5% of revenue is gone" comes close to this. */
const SURE = 0.85

/** Whether a clause is nothing but its value, or says itself that it's about the outage. */
export const isSureAnswer = (text: string): boolean =>
  isOnlyValue(text) || (!isSigned(text) && chanceOfMeaning(text, ['outage', 'start', 'end', 'share']) >= SURE)

const LONGEST_PAUSE_MS = 5 * 60_000
const saysHowLong = hasAnyOf('for, lasted, down, outage, about, around')

/** "1 sec" and "just a minute" may only ask for time to look it up. */
export const mayBePause = (text: string, length: number | undefined): boolean =>
  length !== undefined && length <= LONGEST_PAUSE_MS && !saysHowLong(text)
