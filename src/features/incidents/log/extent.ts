// Tells from the words of a report which service failed, and whether all of it did. Errors and timeouts don't say how many were hit.

import { isStop, words } from '../../../lib/search/words.ts'
import { replaceRange } from '../../../values/kind.ts'
import { phrasesIn } from '../../../values/outage/clauses.ts'
import { vagueImpacts } from '../../../values/outage/doubts.ts'
import { EVERYBODY } from '../../../values/outage/impact.ts'
import {
  isSaidToBeDown,
  isSaidToFail,
  looksLikeAdjective,
  type Neighbours,
  neighboursOf,
} from '../../../values/outage/name-place.ts'
import { COMPONENT, PARTIAL, SERVICE } from '../../../values/outage/timeline-words.ts'
import { isCommonWord, mayNameService, strangerIn, withoutValues } from '../../../values/outage/vocabulary.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { hasTime } from '../../../values/values.ts'

const DOWN = wordSet('down downtime outage outages offline unavailable unreachable dark dead')
const SYMPTOMS = wordSet(
  'errors erroring 5xx 500s 502s 503s 504s 502 503 504 timeouts timing degraded slow failing flaky elevated failures brownout',
)
const PARTS = wordSet(
  'partial partially partly some subset intermittent intermittently region regional zone az shard eu europe apac asia emea east west',
)

const hasWordOf = (phrase: string, list: ReadonlySet<string>): boolean => words(phrase).some((word) => list.has(word))

/** Whether a word names a group of users in the text, as "android" does in "for android users". */
const isGroup = (word: string, text: string): boolean =>
  !isCommonWord(word) &&
  ['users', 'customers'].some((who) => text.toLowerCase().includes(`for ${word.toLowerCase()} ${who}`))

const PEOPLE = wordSet('users customers people')
const OF_EVERYBODY = wordSet('all of our the')
const LONGEST_QUALIFIER = 3

/** "For most users" and "for many of our customers" leave some out, whatever the words between are. "For all our users" doesn't. */
function limitsPeople(phrase: string): boolean {
  const tokens = words(phrase)
  return tokens.some((word, at) => {
    if (!PEOPLE.has(word)) return false
    const before = tokens.slice(Math.max(0, at - LONGEST_QUALIFIER - 1), at)
    const qualifier = before.includes('for') ? before.slice(before.lastIndexOf('for') + 1) : []
    return !hasTime(qualifier.join(' ')) && !qualifier.every((each) => OF_EVERYBODY.has(each))
  })
}

/** Whether it says that only some users were hit, with or without a word for the trouble. */
export const leavesSomeOut = (phrase: string): boolean =>
  PARTIAL.test(phrase) || limitsPeople(phrase) || vagueImpacts(phrase).length > 0

type Extent = 'whole' | 'part' | 'symptom' | undefined

/** How much failed by a phrase: the whole for "checkout is down", a part for "down in the EU", and only a symptom for "lots of errors". */
function extentOf(phrase: string): Extent {
  const isTrouble = cuesOf(phrase).start >= START.fault
  // The zone in "14:00 Europe/Berlin" is no region.
  if (isTrouble && (leavesSomeOut(phrase) || hasWordOf(withoutValues(phrase), PARTS))) return 'part'
  if (isTrouble && (EVERYBODY.test(phrase) || words(phrase).join(' ').startsWith('all fail'))) return 'whole'
  if (isTrouble && hasWordOf(phrase, DOWN)) {
    // A database or a host that is down may leave the service up.
    const others = words(phrase).filter((word) => !DOWN.has(word))
    return COMPONENT.test(phrase) && !SERVICE.test(others.join(' ')) ? 'symptom' : 'whole'
  }
  return hasWordOf(phrase, SYMPTOMS) ? 'symptom' : undefined
}

export const extentsIn = (text: string): Extent[] =>
  phrasesIn(text).map(({ from, to }) => extentOf(text.slice(from, to)))

/** Puts "it" in the place of SLOs' names that sound like a part. If one is called "payments eu" or "cache", that's the whole. */
export function withoutNames(text: string, names: readonly string[]): string {
  const slos = names
    .filter((name) => hasWordOf(name, PARTS) || COMPONENT.test(name))
    .map((name) => ({ name, key: nameKey(name) }))
  return sloNamesIn(text, slos).reduceRight((rest, range) => replaceRange(rest, range, 'it'), text)
}

/** Whether it says that only some users or a part of the service were hit. */
export const saysPartFailed = (text: string): boolean => extentsIn(text).includes('part')

/** Whether some line says that the whole service was down, and none that only a part was. */
export function saysAllFailed(lines: readonly string[]): boolean {
  const extents = lines.flatMap(extentsIn)
  return extents.includes('whole') && !extents.includes('part')
}

/** Whether a word that stands where a service's name would only names a part of one: "the db was down", "for android users". */
const namesPart = (word: string, text: string): boolean =>
  isGroup(word, text) || (text.includes(`${word} was down`) && (hasWordOf(word, PARTS) || COMPONENT.test(word)))

const TRAFFIC = wordSet('calls queries connections reads writes pages endpoints')

export const isPart = (word: string): boolean =>
  hasWordOf(word, PARTS) || hasWordOf(word, TRAFFIC) || COMPONENT.test(word)

/** The name of a service that has no SLO. Where there's only one SLO, a part is a part of that. */
export function otherServiceIn(text: string, slos: readonly unknown[]): string | undefined {
  const failing = slos.length > 0 && failingServiceIn(text, isPart)
  if (failing) return failing
  const word = strangerIn(text)
  return word && slos.length === 1 && namesPart(word, text) ? undefined : word
}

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

/**
 * Whether a word names the failing service, going by its neighbours: "billing" does in "billing is down", "the billing api failed" and
 * "a 20 minute billing outage".
 */
function namesService(typed: string, around: Neighbours, isPart: boolean): boolean {
  const word = typed.toLowerCase()
  const { before } = around
  const [next = '', ...after] = around.after
  if (isStop(word)) return false
  // "Queue is down" names a service, but "the queue is down" only a part of one.
  if (PARTS_AS_NAMES.has(word) && isOpening(before) && isSaidToBeDown(around)) return true
  // Before "service" or "api", even a common word can be a name, as in "the user service failed".
  if (HEADS.has(next)) {
    const mayName =
      word === 'user' || PARTS_AS_NAMES.has(word) || (mayNameService(word) && !isPart && !isQuality(word))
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

/** Finds the service in "the billing service returned 500s" or "a billing outage". `isPart` tells words that name no service, such as "db". */
export function failingServiceIn(text: string, isPart: (word: string) => boolean): string | undefined {
  const [clause = ''] = text.split(/[,;:.?!] |\n/, 1)
  return matchesOf(clause, /(?<!\S)\p{L}[\p{L}\d_-]*(?= )/gu)
    .slice(0, MOST_WORDS)
    .find(({ 0: word, index: from }) =>
      namesService(word, neighboursOf(clause, { from, to: from + word.length }), isPart(word)),
    )?.[0]
}
