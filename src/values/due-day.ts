// Reads the day on which something is due. Unlike the day of an outage, "Friday" and "27 Nov" lie ahead.

import type { Kind } from '../declarations/option.ts'
import { quoted, Refusal } from '../declarations/refusal.ts'
import type { Clock } from '../declarations/values.ts'
import { localOf } from './time.ts'

type Day = Temporal.PlainDate

const WEEKDAYS = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ')
const MONTHS = 'january february march april may june july august september october november december'.split(' ')
const COUNTS = 'one two three four five six seven eight nine ten'.split(' ')
const FRIDAY = 5
/** In words: "deadline is the end of next week". */
const LONGEST_DAY = 8

/** From 1, or 0 if the word is none of them. Three letters are enough. */
const numberIn = (names: readonly string[], word = ''): number =>
  word.length < 3 ? 0 : names.findIndex((name) => name.startsWith(word)) + 1

const coming = (today: Day, weekday: number): Day => today.add({ days: (weekday - today.dayOfWeek + 7) % 7 })
const ofNextWeek = (today: Day, weekday: number): Day => today.add({ days: weekday - today.dayOfWeek + 7 })
const lastOfMonth = (day: Day): Day => day.with({ day: day.daysInMonth })

/** Without a year it's the next such day. Throws a RangeError for one that doesn't exist. */
function dated(today: Day, day: number, month: number, year?: string): Day {
  const isOver = month < today.month || (month === today.month && day < today.day)
  return Temporal.PlainDate.from(
    { year: Number(year ?? today.year + Number(isOver)), month, day },
    { overflow: 'reject' },
  )
}

const SPELLINGS: readonly (readonly [RegExp, (today: Day, ...parts: string[]) => Day | undefined])[] = [
  [/^(?:today|tonight|eod|end of day)$/, (today) => today],
  [/^(?:tomorrow|tmrw?)$/, (today) => today.add({ days: 1 })],
  [/^(?:eow|this week|end of (?:this )?week)$/, (today) => coming(today, FRIDAY)],
  [/^(?:end of )?next week$/, (today) => ofNextWeek(today, FRIDAY)],
  [/^(?:eom|this month|end of (?:this )?month)$/, lastOfMonth],
  [/^(?:end of )?next month$/, (today) => lastOfMonth(today.add({ months: 1 }))],
  [/^(?:eoq|end of (?:this )?quarter)$/, (today) => lastOfMonth(today.with({ month: Math.ceil(today.month / 3) * 3 }))],
  [/^(?:mid[ -]|middle of )(\w+)$/, (today, month) => dated(today.with({ day: 1 }), 15, numberIn(MONTHS, month))],
  [
    /^first week (?:of|in) (\w+)$/,
    (today, month) => coming(dated(today.with({ day: 1 }), 4, numberIn(MONTHS, month)), FRIDAY),
  ],
  [/^(?:eoy|end of (?:this )?year)$/, (today) => today.with({ month: 12, day: 31 })],
  [/^end of q([1-4])$/, (today, nth) => lastOfMonth(dated(today.with({ day: 1 }), 1, 3 * Number(nth)))],
  [/^end of (\w+)$/, (today, month) => lastOfMonth(dated(today.with({ day: 1 }), 1, numberIn(MONTHS, month)))],
  [
    /^(?:in |within )?(\d{1,3}|a|[a-z]{3,5}) (day|week|month)s?$/,
    (today, count, unit) => {
      const many = count === 'a' ? 1 : Number(count) || COUNTS.indexOf(count) + 1
      return many > 0 ? today.add({ [`${unit}s`]: many }) : undefined
    },
  ],
  [
    /^(?:this |(next) )?([a-z]+)( next week)?$/,
    (today, next, name, later) => {
      const weekday = numberIn(WEEKDAYS, name)
      // Whoever says "Friday" on a Friday doesn't mean today.
      const isLater = next || later || weekday === today.dayOfWeek
      return weekday > 0 ? (isLater ? ofNextWeek : coming)(today, weekday) : undefined
    },
  ],
  [/^(1[3-9]|[23]\d)[/ ](\d\d?)$/, (today, day, month) => dated(today, Number(day), Number(month))],
  [/^(\d\d?)\/(1[3-9]|[23]\d)$/, (today, month, day) => dated(today, Number(day), Number(month))],
  // Only 11.1.2027 has lost its signs by now, and with dots the day comes first.
  [/^(\d\d?) (\d\d?) (\d{4})$/, (today, day, month, year) => dated(today, Number(day), Number(month), year)],
  [/^(\d{4})-(\d\d)-(\d\d)$/, (today, year, month, day) => dated(today, Number(day), Number(month), year)],
  [
    /^(\d\d?) (?:of )?([a-z]+)(?: (\d{4}))?$/,
    (today, day, month, year) => dated(today, Number(day), numberIn(MONTHS, month), year),
  ],
  [
    /^([a-z]+) (\d\d?)(?: (\d{4}))?$/,
    (today, month, day, year) => dated(today, Number(day), numberIn(MONTHS, month), year),
  ],
]

/** The day as 'YYYY-MM-DD', if the whole text names one. 3/4 is two different days, so it names none. */
export function dueDayIn(text: string, { now, zone }: Clock): string | undefined {
  const words = text
    .toLowerCase()
    .replace(
      /\b(?:(?:deadline|due date)(?: is)?|due|by|before|until|on|the|too|instead|eod(?= \w))\b|[,.:]|(?<=\d)(?:st|nd|rd|th)\b/g,
      ' ',
    )
    .replace(/\s+/g, ' ')
    .trim()
  const today = localOf(now.epochMilliseconds, zone).toPlainDate()
  const [, weekday, date] = /^([a-z]+) (.*\d.*)$/.exec(words) ?? []
  const named = numberIn(WEEKDAYS, weekday)
  const [, nth] = /\bthe (\d\d?)(?:st|nd|rd|th)\W*$/i.exec(text) ?? []
  try {
    // "The 15th" is the next one.
    const month = today.add({ months: Number(Number(nth) < today.day) }).month
    const own = words === nth ? `${nth} ${MONTHS[month - 1]}` : (named > 0 && date) || words
    const [pattern, read] = SPELLINGS.find(([each]) => each.test(own)) ?? []
    // On a Thursday, "this Thursday" and "EOD Thursday" are today.
    const isToday = /\b(?:this|eod) /i.test(text) && numberIn(WEEKDAYS, own.replace(/^this /, '')) === today.dayOfWeek
    const day = isToday ? today : read?.(today, ...(pattern?.exec(own)?.slice(1) ?? []))
    return named > 0 && day?.dayOfWeek !== named ? undefined : day?.toString()
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

/** The day that a text ends with, and where its words begin. */
export function lastDayIn(text: string, clock: Clock): { readonly due: string; readonly from: number } | undefined {
  const starts = [...text.matchAll(/(?<=[ (])[^ (]/g)].slice(-LONGEST_DAY).map(({ index }) => index)
  for (const from of starts) {
    const due = dueDayIn(text.slice(from).replace(/\)?[.?!]?$/, ''), clock)
    if (due) return { due, from }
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
  throw new Refusal(
    'bad-when',
    `I can't read ${quoted(text)} as a day. Say Friday, 27 Nov or in 2 weeks.`,
    EXAMPLE,
    [],
    'due',
  )
}

/** Its value is still text, because `dueDay` needs the review's zone. */
export const due: Kind<string> = {
  name: 'day',
  expects: 'a day such as Friday or 27 Nov',
  example: EXAMPLE,
  read: String,
}

/** "Fri 27 Nov", with the year if it's another one. */
export function dueText(day: string, { now, zone }: Clock): string {
  const date = Temporal.PlainDate.from(day)
  const [weekday, month] = [
    date.toLocaleString('en', { weekday: 'short' }),
    date.toLocaleString('en', { month: 'short' }),
  ]
  return `${weekday} ${date.day} ${month}${date.year === localOf(now.epochMilliseconds, zone).year ? '' : ` ${date.year}`}`
}
