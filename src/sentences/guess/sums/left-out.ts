// The numbers that a reading has no part for. Most are said in passing, and are named under the answer. One that may change the answer
// makes the reading unsure, so that it's asked about.

import type { Facts } from '../../../core/question.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { isInWindow } from '../../../values/calendar.ts'
import { MONTH_IN } from '../../../values/day.ts'
import { overlap } from '../../../values/kind.ts'
import { placeValues } from '../../../values/outage/place.ts'
import { AUDIENCE, TROUBLE } from '../../../values/outage/roles.ts'
import { JOINS } from '../../../values/outage/types.ts'
import { foreignWords } from '../../../values/outage/vocabulary.ts'
import { DAY_MS, isoDayOf } from '../../../values/time.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { unusedValues } from '../../../values/unused.ts'
import { namesDay, withoutDenied } from '../../../values/values.ts'
import {
  COUNTED,
  isCount,
  isPercent,
  type LabelledMessage,
  type LabelledQuantity,
  type QuantityRole,
  saysNothingSpent,
} from '../../sum-facts/parts.ts'
import { TOTAL } from '../../sum-facts/read.ts'
import { OPTIONAL } from '../../sum-facts/system.ts'
import { placedAt, repeatsOutage } from './other-readings.ts'

/** Whether there are outages, and none of them has an impact of its own. */
export const hitEverybody = ({ outages }: Facts): boolean =>
  outages?.every(({ percent }) => percent === undefined) === true

/** Whether a value's digits stand inside a name, such as "p99", "INC-2291" or "5xx". */
const isInName = ({ from, to }: ScannedValue, text: string): boolean =>
  /[\p{L}\p{N}#_./:-]$/u.test(text.slice(0, from)) || /^[\p{L}\p{N}_#-]/u.test(text.slice(to))

interface LeftOut {
  readonly value: ScannedValue
  readonly role: QuantityRole
  /** The words of its clause, up to the numbers on either side. */
  readonly before: string
  readonly after: string
  readonly next: LabelledQuantity | undefined
  readonly message: LabelledMessage
  /** The facts of the message alone, and together with its thread. */
  readonly told: Facts
  readonly facts: Facts
}

interface MayMatter {
  readonly name: string
  /** A labelled line with a number that this rule asks about, and a similar one without. Both are tested. */
  readonly catches: string
  readonly leaves: string
  holds(leftOut: LeftOut): boolean
}

/** Whether a value is a bare number above 1, and too small for a status code. */
const isSmallNumber = ({ kind, value }: ScannedValue): boolean => kind === 'number' && value > 1 && value < 400

/** Why a reading is only offered. */
export interface ReadingDoubt {
  readonly name: string
  /** The number that it's about. */
  readonly value?: ScannedValue
}

/** Whether the message takes a number back, as it does the 47 in "57 minutes, not 47". */
const isDenied = ({ value, message }: LeftOut): boolean =>
  withoutDenied(message.text).slice(value.from, value.to).trim() === ''

/** Whether it's taken back, or its words say that it's about something else: "paged after 4 minutes". */
const isExplained = (leftOut: LeftOut): boolean =>
  isDenied(leftOut) ||
  placeValues(leftOut.message.text).some(({ role, value }) => role === 'aside' && overlap(value, leftOut.value))

/** Whether an unused number is worth naming, and doesn't only repeat one that the reading has used. */
function isNew({ value, role, message, told }: LeftOut): boolean {
  const numbers = message.parts.filter((each) => each.role !== 'none').map(({ quantity }) => quantity.value)
  const isUnused = unusedValues([{ text: value.text, numbers: [value.value] }], { numbers }).length > 0
  return isUnused && isTelling({ role, quantity: value }, message.text, told.outages?.length ?? 0)
}

/** Whether a day or a time puts some of the only outage outside a window on the calendar. "30 days" doesn't say which days. */
function reachesOutside({ value, facts: { outages = [], window = '' }, message }: LeftOut): boolean {
  const [only, other] = outages
  // Only a window with known dates has "-", "@" or a space in it, as "2026-03@UTC" does.
  if (!only || other || only.from !== undefined || !/[-@ ]/.test(window)) return false
  const { clock } = message
  // "The 9th" and "Tuesday" are in whichever month is asked about.
  const isDate = MONTH_IN.test(value.text) || /\d{4}/.test(value.text)
  if (value.kind === 'day') return isDate && only.day !== undefined && !isInWindow(only.day, window, clock)
  const from = namesDay(value) || only.day ? placedAt(value, message)?.from : undefined
  if (from === undefined) return false
  const lastMoment = from + Math.min(only.seconds * 1000, 366 * DAY_MS) - 1
  return [from, lastMoment].some((at) => !isInWindow(isoDayOf(at, clock.zone), window, clock))
}

export const AN_END = 'where the outage or its window ends'

/** The words beside these numbers show that they matter. */
const BY_WORDS: readonly MayMatter[] = [
  {
    // A full budget would be the wrong answer.
    name: 'it may be what was spent',
    catches: 'budget | we were down [none:47], slo [target:99.9]',
    leaves: 'allowed | we run [none:14] services at [target:99.9], how long may each be down?',
    holds({ value: { kind, value, text }, before, after, message, facts }) {
      if (!saysNothingSpent(facts) || message.wanted === 'correct') return false
      if (kind === 'time' || kind === 'range' || kind === 'percent') return true
      const isAmount = (kind === 'length' || kind === 'number') && value > 2 && /^\d/.test(text)
      if (!isAmount || message.wanted !== 'allowed' || kind !== 'number') return isAmount
      // What a target allows doesn't depend on what else is counted, unless it's requests or hours.
      const countsOtherThings =
        value < 400 && !/^ (?:\w+ )?(?:hours|days|req|calls)/i.test(after) && /\S/.test(before + after)
      return !/\p{L}-?$/u.test(before) && !countsOtherThings
    },
  },
  {
    name: AN_END,
    catches: 'budget | [bad:20%] errors [outage:09:00-09:20], then down until [none:09:50], slo [target:99.9]',
    leaves: 'budget | down [outage:09:00-09:20], we were paged at [none:09:05], slo [target:99.9]',
    holds: ({ value: { kind }, before, told }) =>
      told.outages !== undefined && (kind === 'time' ? /\b(?:until|till?) $/i : /\bout of $/i).test(before),
  },
  {
    name: 'a number without its unit',
    catches: 'budget | down [outage:90 minutes], the last [none:30] at only [bad:20%] errors, slo [target:99.9]',
    leaves: 'budget | down [outage:90 minutes], the last [none:30] tickets are closed, slo [target:99.9]',
    holds({ value, role, before, after, told }) {
      const isBareNumber = role === 'none' && isSmallNumber(value) && /^\d/.test(value.text) && !COUNTED.test(after)
      if (!isBareNumber || (told.outages ?? told.excluded ?? told.mtbf) === undefined) return false
      if (
        /\b(?:ran|took|takes|lasted|last|first|next|another|further|plus|then|of which|down(?: for)?) $/i.test(before)
      )
        return true
      const opensClause = /^\W*(?:and |but |only )?$/i.test(before)
      return opensClause && /^ (?:of (?:them|those) )?(?:were|was) (?:down|out|off|hit|aff|plan)/i.test(after)
    },
  },
  {
    name: 'how many there were of each',
    catches: 'budget | [none:seven] probes, [outage:5 minutes] each, slo [target:99.9]',
    leaves: 'budget | [none:seven] people on the call, [outage:5 minutes] down, slo [target:99.9]',
    holds: ({ value, role, message, told: { outages = [] } }) =>
      role === 'none' &&
      isSmallNumber(value) &&
      outages.length === 1 &&
      !outages[0]?.times &&
      /\beach\b(?! month)/i.test(message.text),
  },
  {
    // Without it, the time that a budget burned would count as downtime.
    name: 'a burn rate beside a length',
    catches: 'budget | the alert says [none:14.4x] and it has been going [outage:2h], slo [target:99.9]',
    leaves: 'budget | the alert says [none:14.4x], we had [bad:2%] errors for [outage:2h], slo [target:99.9]',
    holds: ({ value, role, told }) => role === 'none' && /\d ?[x×]$/i.test(value.text) && hitEverybody(told),
  },
  {
    name: 'a step before the outage as it was read',
    catches: 'budget | noticed after [none:12 min], fixed [outage:25 min] after that, slo [target:99.9]',
    leaves: 'budget | noticed after [none:12 min], down [outage:25 min] in all, slo [target:99.9]',
    holds: ({ value, role, next, message }) =>
      role === 'none' &&
      value.kind === 'length' &&
      next?.role === 'outage' &&
      /\b(?:another|further) #|# (?:after that|later|more|to (?:fix|recover|roll))/i.test(
        `${message.before(next.quantity)}#${message.after(next.quantity)}`,
      ),
  },
  {
    name: 'a share of those who were hit',
    catches: 'budget | [none:half the shops] were down for [outage:an hour], slo [target:99.9]',
    leaves: 'budget | [none:half the team] was away, down for [outage:an hour], slo [target:99.9]',
    holds: ({ value, role, told }) =>
      role === 'none' &&
      told.outages !== undefined &&
      /^half (?:of )?(?:the|our) (?!night|day|team|budget)\w+s$/i.test(value.text),
  },
  {
    name: 'how many there are of a part',
    catches: 'together | [none:three] app servers at [part:99.5] and a db at [part:99.9]',
    leaves: 'together | a [none:5]G link at [part:99.5] and a db at [part:99.9]',
    holds: ({ value, role, next, after }) =>
      role === 'none' &&
      isSmallNumber(value) &&
      next?.role === 'part' &&
      next.quantity.from - value.to < 24 &&
      !/^[a-wyz]/i.test(after),
  },
  {
    name: 'a term of the contract',
    catches: 'credit | [credit:10%] below [tier:99.9], capped at [none:5%], we got [attained:99.7]',
    leaves: 'credit | [credit:10%] below [tier:99.9], claim within [none:30 days], we got [attained:99.7]',
    holds({ value, role, before, message }) {
      if (role !== 'none' || message.wanted !== 'credit') return false
      const isInterval = /\b(?:every|each|per|first) $/i.test(before) && value.value < 86_400
      const mayBeTerm = value.kind === 'percent' || value.kind === 'times' || isInterval
      return mayBeTerm && !message.of('credit').some((each) => each.value === value.value)
    },
  },
]

/** Any value of the kind that the figure is made of may matter too, unless its words show that it can't. */
const BY_KIND: readonly MayMatter[] = [
  {
    name: 'a count beside counts',
    catches: 'budget | [failed:200] errors before it and [none:9,000] during it, of [total:10M], slo [target:99.9]',
    leaves: 'budget | [failed:200] errors on [none:12] hosts, of [total:10M], slo [target:99.9]',
    holds(leftOut) {
      const { value, role, before, after, facts, message } = leftOut
      const { failed } = facts
      if (role !== 'none' || !isCount(value) || failed === undefined || isDenied(leftOut)) return false
      // "40 of those were tests, so 272" has done the sum already.
      if (value.value === Math.abs(failed - (message.known.failed ?? 0))) return false
      // "90k" looks like a name, and "plus 500" like a status code.
      const isAdded = /^\d/.test(value.text) && !isInName(value, message.text) && JOINS.test(before)
      if (!isNew(leftOut) && !isAdded && !/\d[kM]$/i.test(value.text)) return false
      if (AUDIENCE.test(after) || TROUBLE.test(after)) return true
      // "12 hosts" and "ticket 4711" say what they are.
      return !COUNTED.test(after) && foreignWords(before.trim().split(' ').at(-1) ?? '').every(isStop)
    },
  },
  {
    name: 'a length beside outages',
    catches: 'budget | down [outage:20 minutes], and the database needed [none:15 minutes] on top, slo [target:99.9]',
    leaves: 'budget | down [outage:20 minutes], we were paged after [none:15 minutes], slo [target:99.9]',
    holds(leftOut) {
      const { value, before, told, message } = leftOut
      // An interval, such as that of a probe, can't change the time between a start and an end.
      if (before.endsWith('every ') && told.outages?.every(({ from }) => from !== undefined)) return false
      // An alert has lengths of its own, and days are rather a deadline or a notice period.
      const mayBeOutage =
        value.kind === 'range' || (value.kind === 'length' && value.value >= 1 && value.value < 172_800)
      if (!mayBeOutage || told.outages === undefined || message.wanted === 'page') return false
      return isNew(leftOut) && !isExplained(leftOut)
    },
  },
  {
    name: 'more of the same, without its unit',
    catches: 'budget | [left:15 minutes] left at [target:99.9], and today cost us [none:6] more',
    leaves: 'budget | [left:15 minutes] left at [target:99.9], and we hired [none:6] more people',
    holds({ value, role, before, after, message }) {
      if (
        role !== 'none' ||
        !isSmallNumber(value) ||
        !message.parts.some(({ quantity }) => quantity.kind === 'length')
      )
        return false
      const [last = ''] = words(before).slice(-1)
      const following = words(after)
      const isAdded = following[0] === 'more' || last === 'another' || last === 'lost'
      const noun = following.find((word) => word !== 'more')
      return isAdded && (noun === undefined || isStop(noun))
    },
  },
  {
    name: 'a factor beside an outage',
    catches: 'budget | down [outage:10 minutes], and that [none:4 times], slo [target:99.9]',
    leaves: 'budget | down [outage:10 minutes], we restarted it [none:4 times], slo [target:99.9]',
    holds: ({ value, role, told: { outages = [] }, message }) =>
      role === 'none' &&
      value.value > 1 &&
      outages.length === 1 &&
      !outages[0]?.times &&
      !TOTAL.test(message.text) &&
      repeatsOutage(value, message),
  },
  {
    name: 'a percentage',
    catches: 'budget | down [outage:40 minutes] in a region with [none:30%] of the shops, slo [target:99.9]',
    leaves: 'budget | down [outage:40 minutes], cpu at [none:30%], slo [target:99.9]',
    holds(leftOut) {
      const { value, before, after, told } = leftOut
      const mayWeigh =
        isPercent(value) && value.value > 0 && value.value < 1 && (told.outages ?? told.parts ?? told.errors)
      return Boolean(mayWeigh) && isNew(leftOut) && !isExplained(leftOut) && !OPTIONAL.test(`${before} ${after}`)
    },
  },
  {
    name: 'a date at the edge of the window, or beyond it',
    catches: 'budget | down [outage:2 hours] from [when:30 September 23:30], slo [target:99.9] in [window:October]',
    leaves: 'budget | down [outage:2 hours] from [when:3 October 23:30], slo [target:99.9] in [window:October]',
    holds: reachesOutside,
  },
]

export const MAY_MATTER = [...BY_WORDS, ...BY_KIND]

/** Whether a doubt makes its reading unlikely. The others only keep it from being answered at once. */
export const speaksAgainst = (doubt: string | undefined): boolean => BY_WORDS.some(({ name }) => name === doubt)

/**
 * Finds the first unused number that may change the answer, with the name of the rule that says so. Undefined if there's none.
 * @param told the facts of the message alone, and `facts` those together with its thread's
 */
export function mayMatter(
  parts: readonly LabelledQuantity[],
  message: LabelledMessage,
  told: Facts,
  facts: Facts,
): ReadingDoubt | undefined {
  for (const part of parts) {
    const { role, quantity: value } = part
    if (role !== 'none' && role !== 'when') continue
    const next = message.parts[message.parts.indexOf(part) + 1]
    const before = message.before(value)
    const after = message.after(value)
    const leftOut = { value, role, before, after, next, message, told, facts }
    const rule = MAY_MATTER.find(({ holds }) => holds(leftOut))
    if (rule) return { name: rule.name, value }
  }
  return undefined
}

/**
 * Whether an unused number is worth naming under the answer, as "10am" and "12 people" are. Digits in a name ("p99"), status codes,
 * dates and the count of the listed outages aren't.
 */
export function isTelling({ role, quantity }: LabelledQuantity, text: string, outageCount: number): boolean {
  const { kind, value } = quantity
  if (role !== 'none' && !(role === 'when' && kind === 'time')) return false
  if (!/\d/.test(quantity.text) || kind === 'day' || kind === 'period' || quantity.text === '9s') return false
  if (isInName(quantity, text)) return false
  if (kind !== 'number') return true
  const isStatusCode = value >= 400 && value < 600
  // The pattern matches a year, or a number that ends in a letter, such as "3rd".
  return value !== outageCount && !isStatusCode && !/^(?:19|20)\d\d$|[a-z]$/i.test(quantity.text)
}
