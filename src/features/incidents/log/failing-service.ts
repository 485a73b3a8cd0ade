// Finds the service that a report says has failed, by where its name stands: "the billing service returned 500s", "a billing outage".

import { isStop } from '../../../lib/search/words.ts'
import {
  isSaidToBeDown,
  isSaidToFail,
  looksLikeAdjective,
  type Neighbours,
  neighboursOf,
} from '../../../values/outage/name-place.ts'
import { isCommonWord, mayNameService } from '../../../values/outage/vocabulary.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'

const HEADS = wordSet('service api')
const ARTICLES = wordSet('the our')
const OPENERS = wordSet('yesterday today this last morning afternoon evening night earlier fyi so ok hey')
const UNITS = wordSet('minute min hour second')
/** These describe an outage or a service, and name none. */
const QUALITIES = wordSet('entire main public own huge nasty tiny little large severe serious sudden possible third')
/** Parts of a system that teams also call their services. With an article, they're parts. */
const PARTS_AS_NAMES = wordSet('queue cache config index data worker broker router backup')

const fails = (around: Neighbours): boolean => isSaidToBeDown(around) || isSaidToFail(around)
const isOpening = (before: readonly string[]): boolean => before.every((word) => OPENERS.has(word))
const isQuality = (word: string): boolean => QUALITIES.has(word) || looksLikeAdjective(word)

function namesService(typed: string, around: Neighbours, isPart: boolean): boolean {
  const word = typed.toLowerCase()
  const { before } = around
  const [next = '', ...after] = around.after
  if (isStop(word)) return false
  if (PARTS_AS_NAMES.has(word) && isOpening(before) && isSaidToBeDown(around)) return true
  if (HEADS.has(next)) {
    const mayName = word === 'user' || PARTS_AS_NAMES.has(word) || (mayNameService(word) && !isPart && !isQuality(word))
    return mayName && isOpening(before.filter((each) => !ARTICLES.has(each))) && fails({ before, after })
  }
  if (isPart || isCommonWord(word)) return false
  if (next !== 'outage') return isOpening(before) && fails(around)
  // "A DNS outage" gives the cause, and "a SEV2 outage" the severity.
  const describes = isQuality(word) || word.endsWith('day') || typed === typed.toUpperCase() || /\d/.test(word)
  return !describes && (isOpening(before) || UNITS.has(before[0] ?? ''))
}

/** A report names its service early. */
const MOST_WORDS = 6

/** @param isPart whether a word is one for something that fails in any service's outage, and so names none */
export function failingServiceIn(text: string, isPart: (word: string) => boolean): string | undefined {
  const [clause = ''] = text.split(/[,;:.?!] |\n/, 1)
  return matchesOf(clause, /(?<!\S)\p{L}[\p{L}\d_-]*(?= )/gu)
    .slice(0, MOST_WORDS)
    .find(({ 0: word, index: from }) =>
      namesService(word, neighboursOf(clause, { from, to: from + word.length }), isPart(word)),
    )?.[0]
}
