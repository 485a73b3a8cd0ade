// The day on which an action is due: finds it among the words around it, and writes it for people.

import type { ValueKind } from '../declarations/option.ts'
import { quoted, Refusal } from '../declarations/refusal.ts'
import type { Clock } from '../declarations/values.ts'
import { dayOf, daysMeant, todayOf, weekdayText, whichDay } from './day.ts'

/** In words: "deadline is the end of next week". */
const LONGEST_DAY = 8

/** "Now" and "for 2 weeks" say when or how long something is done, and not by when. */
const withoutFiller = (text: string): string =>
  text
    .replace(
      /\b(?:(?:deadline|due date)(?: is)?|due|by|before|until|on|too|instead|cob(?= \w)|eod(?= (?!mon|tue|wed|thu|fri|sat|sun)\w))\b|:|(?<!\d\.\d+)\.\s*$/gi,
      ' ',
    )
    .replace(/^\s*(?:now|for .*|.*(?:morning|afternoon|evening|night|['’]s)(?<!tonight))\s*$/i, '')

/** The day as 'YYYY-MM-DD', if the whole text names one. 3/4 is two different days, so it names none. */
export const dueDayIn = (text: string, clock: Clock): string | undefined =>
  dayOf(withoutFiller(text), clock, 'deadline')?.toString()

/** The day that a text ends with, and where its words begin. */
export function lastDayIn(text: string, clock: Clock): { readonly due: string; readonly from: number } | undefined {
  const starts = [...text.matchAll(/(?<=[ (])[^ (]/g)].slice(-LONGEST_DAY).map(({ index }) => index)
  for (const from of starts) {
    const words = withoutFiller(text.slice(from).replace(/\)?[.?!]?$/, ''))
    const [day, other] = daysMeant(words, todayOf(clock), 'deadline')
    // If the 27th isn't a Thursday, the end of "Thu 27 Nov" isn't its day either.
    if (day) return other ? undefined : { due: day.toString(), from }
  }
  return undefined
}

/** What takes an owner or a due day away. */
export const NONE = /^(?:none|nobody|no one|never|unassigned|tbd|-)$/i

const EXAMPLE = '/slo actions'

/** The day as 'YYYY-MM-DD', or null for "none". Throws a Refusal for anything else. */
export function dueDay(text: string, clock: Clock): string | null {
  const day = NONE.test(text) ? null : dueDayIn(text, clock)
  if (day !== undefined) return day
  const today = todayOf(clock)
  const days = daysMeant(withoutFiller(text), today, 'deadline')
  if (days.length > 1) throw whichDay(text, days, today, EXAMPLE).at('due')
  throw new Refusal(
    'bad-when',
    `I can't read ${quoted(text)} as a day. Say Friday, 27 Nov or in 2 weeks.`,
    EXAMPLE,
    [],
    'due',
  )
}

/** Its value is still text, because `dueDay` needs the review's zone. */
export const due: ValueKind<string> = {
  name: 'day',
  expects: 'a day such as Friday or 27 Nov',
  example: EXAMPLE,
  read: String,
}

/** "Fri 27 Nov", with the year if it's another one. */
export const dueText = (day: string, clock: Clock): string => weekdayText(Temporal.PlainDate.from(day), todayOf(clock))
