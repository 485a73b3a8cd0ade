// The options of a pause: a future date ("24 Dec", "tomorrow") and a period ("23 Dec to 2 Jan", "next week").
// A relative date is made absolute before it goes into a button.

import { quoted, Refusal } from '../lib/refusal.ts'
import { daysMeant, type Tense, whichDay } from './day.ts'
import { type Spot, spotOfMatch, type ValueContext, type ValueKind } from './kind.ts'
import { DAY, MONTH, WEEKDAY } from './scan/times.ts'
import { readDays } from './schedule.ts'

const DATE_EXAMPLE = '/quiz pause until next Monday'
const ISO = /(?<!\d)\d{4}-\d{2}-\d{2}(?!\d)/

const withoutFiller = (text: string): string =>
  text.replace(/^\s*(?:(?:until|till|to)\s+)+|(?<!\d\.\d+)[.,]\s*$/gi, '')

/**
 * The date that a text means on a day. Undefined if it's none, or may be two. "Through Friday" is the day after Friday.
 * @param orToday on a Monday, "Monday" is today and not in a week
 * @param tense as a deadline, "January" is its last day
 */
export function readDate(
  text: string,
  today: Temporal.PlainDate,
  orToday?: 'or today',
  tense: Tense = 'future',
): Temporal.PlainDate | undefined {
  const words = withoutFiller(text)
  if (/^through /i.test(words))
    return readDate(words.slice('through '.length), today, 'or today', 'deadline')?.add({ days: 1 })
  const isWeekday = orToday && /^(?:on )?[a-z]+$/i.test(words) && readDays(words)
  const [day, other] = daysMeant(isWeekday ? `this ${words.replace(/^on /i, '')}` : words, today, tense)
  return other ? undefined : day
}

const todayFor = async (text: string, { asker, zones }: ValueContext): Promise<Temporal.PlainDate> =>
  asker.now.toZonedDateTimeISO((!ISO.test(text) && (await zones.get())) || 'UTC').toPlainDate()

export const date: ValueKind<Temporal.PlainDate> = {
  name: 'date',
  expects: 'a date such as 2027-01-07, 7 January or monday',
  example: DATE_EXAMPLE,
  rest: true,
  pin: async (text, context) => readDate(text, await todayFor(text, context))?.toString() ?? text,
  read(text, { asker }) {
    const today = asker.now.toZonedDateTimeISO('UTC').toPlainDate()
    const found = readDate(text, today)
    if (found) return found
    const days = daysMeant(withoutFiller(text), today, 'future')
    if (days.length > 1) throw whichDay(text, days, today, DATE_EXAMPLE)
    throw new Refusal('unknown-date', `I can't read ${quoted(text)}. I need ${date.expects}.`, DATE_EXAMPLE)
  },
  spot({ text }): Spot[] {
    // What follows "until" is meant as the date, and is asked about if it's none.
    const found =
      /(?:\b(?:until|till|through) )?(?<!\d)\d{4}-\d\d-\d\d(?!\d)/i.exec(text) ??
      /\b(?:until|till) (?:[^,.;?!]|(?<=\d)\.(?=\d)|(?<=\.\d+)\.|, (?=\d))+?(?= please|[;?!]|,(?! \d)|(?<!\.\d+)\.(?!\d)|$)|\bthrough [^,.;?!]+|\bfor (?:\w+ ){1,3}(?:day|week|month)s?\b/i.exec(
        text,
      )
    return spotOfMatch(found, found?.[0].replace(/^(?:until|till) /i, ''))
  },
}

interface Period {
  readonly from: Temporal.PlainDate
  /** The first day after it. Undefined if it has no end. */
  readonly until: Temporal.PlainDate | undefined
}

const STARTS = '(?:from|between|starting(?: on| from)?) '
const WHOLE = `(?:(?:the )?rest of (?:the|this)|this|next) (?:week|month)|(?:in|during|for|over) ${MONTH}(?! ?\\d)`
const POINT = String.raw`(?:the )?(?:(?:next )?${DAY}|now|next (?:week|month)|\d\d?\b(?!:))`
const LENGTH = String.raw`for \w+ (?:day|week|month)s?`
const PERIOD_SPOT = new RegExp(
  String.raw`(?<![\p{L}\d-])(?:(?:between ${POINT} and |(?:${STARTS})?${POINT}(?: (?:to|through|thru|until|till) | ?[-–] ?))${POINT}|(?:${STARTS})?${POINT} ${LENGTH}|${LENGTH},? ${STARTS}${POINT}|${STARTS}(?!now|\d+$)${POINT}|(?<!until |till )(?:${WHOLE}))`,
  'iu',
)
/** A longer period is more likely to have its ends mixed up. */
const MOST_DAYS = 300

/** "Next week", "the rest of this month" */
function weekOrMonth(said: string, today: Temporal.PlainDate): Period | undefined {
  const [, which, unit] = /^(?:for |during )?(?:(?:the )?rest of )?(the|this|next) (week|month)$/.exec(said) ?? []
  if (!unit) return undefined
  const from = (which === 'next' && readDate(`next ${unit}`, today)) || today
  return { from, until: readDate(`next ${unit}`, from) }
}

/** "In August" */
function namedMonth(said: string, today: Temporal.PlainDate): Period | undefined {
  const month = new RegExp(`^(?:(?:in|during|for|over) )?(${MONTH})$`).exec(said)?.[1]
  const from = month && readDate(`end of ${month}`, today)?.with({ day: 1 })
  return from ? { from, until: from.add({ months: 1 }) } : undefined
}

/** "23 to 27 Dec" and "Dec 23 to 27" name the month once. */
const withMonthOf = (day: string, other: string): string =>
  /^(?:the )?\d\d?(?:st|nd|rd|th)?$/.test(day) ? `${day} ${new RegExp(MONTH).exec(other)?.[0]}` : day

/** The first day after a period. "To" and "through" name its last day, and "until" the day after it, as in a date alone. */
function dayAfter(joint: string, end: string, base: Temporal.PlainDate): Temporal.PlainDate | undefined {
  if (['until', 'till', 'for'].includes(joint)) return readDate(end, base)
  return readDate(end, base, 'or today', 'deadline')?.add({ days: 1 })
}

function fromStartToEnd(start: string, joint: string, end: string, today: Temporal.PlainDate): Period | undefined {
  // On 26 December, "23 Dec to 2 Jan" has already begun, so a start with a month may be last year's.
  const bases = new RegExp(`\\b${MONTH}`).test(start) ? [today.subtract({ years: 1 }), today] : [today]
  const readings = bases.flatMap((base) => {
    const from = readDate(start, base, 'or today')
    const until = from && dayAfter(joint, end, end === 'tomorrow' ? today : from)
    if (!from || !until) return []
    const { days } = from.until(until)
    return days > 0 && days <= MOST_DAYS ? { from, until } : []
  })
  return readings.find(({ until }) => Temporal.PlainDate.compare(until, today) > 0) ?? readings.at(-1)
}

/** "23 Dec to 2 Jan", "from Monday", or one day. */
function fromDates(said: string, today: Temporal.PlainDate): Period | undefined {
  const spaced = ISO.test(said) ? said : said.replace(/ ?[-–] ?/, ' to ')
  const joints = said.startsWith('between') ? / (and) / : / (to|through|thru|[-–]|until|till|for) /
  const [start = '', joint, end = '', ...more] = spaced.replace(new RegExp(`^${STARTS}`), '').split(joints)
  if (more.length > 0) return undefined
  if (joint) return fromStartToEnd(withMonthOf(start, end), joint, withMonthOf(end, start), today)
  const from = readDate(withMonthOf(start, end), today, 'or today')
  const isOneDay = start === spaced
  return from && { from, until: isOneDay ? from.add({ days: 1 }) : undefined }
}

/** Undefined unless every word is used. */
export function readPeriod(text: string, today: Temporal.PlainDate): Period | undefined {
  const typed = text.trim().toLowerCase().replace(/\s+/g, ' ')
  // "For two weeks from Monday" becomes "from Monday for two weeks".
  const said = typed.replace(new RegExp(`^(${LENGTH}),? (${STARTS}.+)`), '$2 $1')
  return weekOrMonth(said, today) ?? namedMonth(said, today) ?? fromDates(said, today)
}

const PERIOD_EXAMPLE = '/quiz pause from 23 Dec to 2 Jan'

export const period: ValueKind<Period> = {
  name: 'period',
  expects: 'a period such as 23 Dec to 2 Jan, or next week',
  example: PERIOD_EXAMPLE,
  early: true,
  async pin(text, context) {
    const found = readPeriod(text, await todayFor(text, context))
    if (!found) return text
    return found.until ? `${found.from} to ${found.until.subtract({ days: 1 })}` : `from ${found.from}`
  },
  read(text, { asker }) {
    const found = readPeriod(text, asker.now.toZonedDateTimeISO('UTC').toPlainDate())
    if (found) return found
    throw new Refusal('unknown-date', `I can't read ${quoted(text)}. I need ${period.expects}.`, PERIOD_EXAMPLE)
  },
  spot({ text, origin }): Spot[] {
    const found = PERIOD_SPOT.exec(text)
    // "/quiz mon-fri 9:00" names the days of a schedule.
    return origin === 'line' && readDays(found?.[0] ?? '') ? [] : spotOfMatch(found)
  },
}

const LIMIT = new RegExp(
  String.raw`\b(?:(?:from|to|for|before|on|in|at|over|next|this|the|and|but|not|only|a|an|end|of) ){0,8}(?:${WEEKDAY}|(?!may)${MONTH}|\d+|(?:two|three|four|five|few|couple|(?<!every |each |a |the )days|(?<!every |each |a )weeks?|weekends?|months?|years?|holidays?|vacation|christmas|easter|summer|today|tomorrow|except|unless|if|when|while|until|till|starting|during|after)\b)[^,.;?!]*`,
  'i',
)

/** The words that limit a schedule in time, in what's left of a message once its options have taken their values. */
export const limitIn = (left: string): string | undefined =>
  LIMIT.exec(left)?.[0]
    .replace(/(?: on| at| and)* {2}.*/s, '')
    .trim()
