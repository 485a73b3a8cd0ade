// Finds the dates and ranges in a pasted list of holidays, and checks that the words between them are only names.

import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { DAYS } from '../../../values/day.ts'
import { MONTH, WEEKDAY } from '../../../values/scan/times.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'

export const HOLIDAYS_EXAMPLE = '/slo set portal 99.5 holidays="2027-05-06, 2027-05-17" zone=UTC'

export const badDate = (message: string, likely: readonly string[] = []): Refusal =>
  new Refusal('bad-date', message, HOLIDAYS_EXAMPLE, likely)

export interface WrittenDate {
  /** Without its weekday, and with the month and the year that it shares with its neighbours. */
  readonly text: string
  /** From 1 for Monday. */
  readonly weekday?: number | undefined
}

/** A day, or a range of days. */
export interface ListedDays<T = WrittenDate> {
  readonly first: T
  readonly last?: T | undefined
}

const NTH = String.raw`\d\d?(?:st|nd|rd|th|\.(?!\d))?`
const THE = '(?:the )?'
const NEAR_DAY = 'today|tomorrow'
const YEAR = String.raw`(?:,? 20\d\d(?![-/.]?\d))?`
const FULL_DATE = String.raw`\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/]\d\d?[-/]\d{4}|\d\d?\/\d\d?\/\d\d|\d\d?\.\d\d?\.(?: ?\d{4})?`
const DAY_FIRST = String.raw`${NTH}[ /-]?(?:of )?${MONTH}(?:[/-]\d{4}|(?<=[/-]\w+)[/-]\d\d(?!\d| ?[/-]?${MONTH})|${YEAR})`
const MONTH_FIRST = `${MONTH} ${THE}${NTH}${YEAR}`
/** Beside a date that is written out, "24/25" is two days and "1/2" half of one. */
const SHORT_DATE = String.raw`\d\d?[/.]\d\d?|\d\d-\d\d`
const WRITTEN_OUT = new RegExp(String.raw`${DAY_FIRST}|${MONTH_FIRST}|\d{4}-\d\d-`, 'i')
/** The weekday of "Good Friday, 29 Mar" ends a name. */
const NOT_IN_NAME = '(?<!(?:good|easter|whit) )'
const dateToken = (short: string): RegExp =>
  new RegExp(
    String.raw`(?<![\p{L}\d:]|\d\.(?=\d))(?:${NOT_IN_NAME}(?<before>${WEEKDAY})[.,]? ${THE})?(?:(?<date>${FULL_DATE}|${DAY_FIRST}|${MONTH_FIRST}${short}|${NEAR_DAY})|(?<nth>${NTH}${YEAR}))(?![\p{L}\d]|[:.]\d)(?: \((?<after>${WEEKDAY})\))?`,
    'giu',
  )
const TOKENS = { writtenOut: dateToken(''), short: dateToken(`|${SHORT_DATE}`) }
const MONTH_AND_YEAR = new RegExp(
  String.raw`(${MONTH})\D*?(?:\d\d?\b\D*)?(\d{4})?$|(?<=\.)(\d\d?\.(?: ?\d{4})?)$`,
  'i',
)

const RANGE_MARKS = new Set(['-', '..', 'to', 'until', 'till', 'through', 'thru'])
const LIST_MARKS = new Set([',', '&', '+', '/', 'and', ', and'])

/** These make a day less than a whole holiday, or more than one, whatever their case. */
const QUALIFIERS = wordSet(
  `half morning afternoon evening noon midday am pm partial reduced close closes closing open opens hours only
   not no except excluding without remove cancelled optional floating tentative tbc tbd or if
   every each annually yearly week weeks weekend from to until till through after before between onwards`,
)
/** Other words in small letters aren't taken for a name. */
const IN_NAMES = wordSet(
  `bank public national company office holiday holidays day days eve early late may spring summer winter good easter christmas xmas
   boxing new year years thanksgiving labor labour memorial independence bridge substitute observed closed closure shutdown break off
   all and the of on for in lieu s de der des di du la le`,
)
/** A heading has only these. */
const IN_HEADINGS = wordSet(
  'date dates day weekday week of the name description bank public company our holiday holidays',
)

/** A word that limits a holiday, such as "afternoon". */
const qualifierIn = (text: string): string | undefined => words(text).find((word) => QUALIFIERS.has(word))

/** The number of a weekday's name, from 1 for Monday. Undefined for any other word. */
const weekdayOf = (word = ''): number | undefined =>
  new RegExp(`^${WEEKDAY}$`, 'i').test(word)
    ? DAYS.findIndex((day) => word.toLowerCase().startsWith(day)) + 1
    : undefined

interface Token extends WrittenDate {
  /** It's only the number of a day. */
  readonly isBare: boolean
  readonly from: number
  readonly to: number
}

const tokensIn = (text: string, pattern: RegExp): readonly Token[] =>
  [...text.matchAll(pattern)].map(({ 0: said, index, groups = {} }) => ({
    text: groups.date ?? groups.nth ?? '',
    weekday: weekdayOf((groups.before ?? groups.after)?.replace('.', '')),
    isBare: groups.date === undefined,
    from: index,
    to: index + said.length,
  }))

const wholeDaysOnly = (said: string, word: string): Refusal =>
  badDate(
    `I can't use ${quoted(word)} in ${quoted(said.trim())}, so I've changed nothing. A holiday is one whole day with a date, and its name if you like.`,
  )
const noCalendar = (said: string): Refusal =>
  badDate(`I can't tell which day ${quoted(said.trim())} is. I have no calendar of holidays, so list their dates.`)

const dayNumber = ({ text }: Token): number => Number(/\d+/.exec(text)?.[0])
/** The month and the year that a date is written with: "Dec" and "2027" for "24 Dec 2027". */
const monthAndYear = ({ text }: Token): readonly string[] => MONTH_AND_YEAR.exec(text)?.slice(1).filter(Boolean) ?? []
const markBetween = (before: { to: number }, after: Token, line: string): string =>
  line.slice(before.to, after.from).trim().toLowerCase()

/** Whether these days go up, with only a comma or a dash between them. */
const isRun = (tokens: readonly Token[], line: string): boolean =>
  tokens.slice(1).every((token, at) => {
    const before = tokens[at] as Token
    const mark = markBetween(before, token, line)
    return (RANGE_MARKS.has(mark) || LIST_MARKS.has(mark)) && dayNumber(before) < dayNumber(token)
  })

/** Completes the last of these days with the month before it, so the 26 of "Dec 24-26" becomes "Dec 26". */
function withMonthBefore(upTo: readonly Token[], line: string): string | undefined {
  const lastDated = upTo.findLastIndex(({ isBare }) => !isBare)
  const run = upTo.slice(Math.max(0, lastDated))
  const dated = run[0] as Token
  const bare = run.at(-1) as Token
  if (dated.isBare || /^\d/.test(dated.text) || !isRun(run, line)) return undefined
  const [month, year] = monthAndYear(dated)
  return `${month} ${bare.text}${year && !/\d{4}/.test(bare.text) ? ` ${year}` : ''}`
}

/** Completes the first of these days with the month after it, so the 24 of "24, 25 and 26 Dec" becomes "24 Dec". */
function withMonthAfter(onward: readonly Token[], line: string): string | undefined {
  const run = onward.slice(0, onward.findIndex(({ isBare }) => !isBare) + 1)
  const [bare] = run
  const dated = run.at(-1)
  const month = dated && /^\d/.test(dated.text) ? monthAndYear(dated).join(' ') : ''
  if (!bare || !month || !isRun(run, line)) return undefined
  return `${dayNumber(bare)}${/^\d/.test(month) ? '.' : ' '}${month}`
}

/** Gives each day's bare number the month beside it. Throws a Refusal for any other number. */
function withMonths(tokens: readonly Token[], line: string): readonly Token[] {
  const [only, other] = tokens
  // "The 24th" is the next one.
  if (only && !other && /[a-z]/i.test(only.text)) return tokens
  if (only && tokens.every(({ isBare }) => isBare)) throw noCalendar(line)
  return tokens.map((token, at) => {
    if (!token.isBare) return token
    const left = tokens.slice(0, at).findLastIndex(({ isBare }) => !isBare)
    // In "25 Mar 9-13, 26 Apr", those are hours.
    const startsItem = left < 0 || /[,&]| and/.test(line.slice(tokens[left]?.to, tokens[left + 1]?.from))
    const text =
      withMonthBefore(tokens.slice(0, at + 1), line) ?? (startsItem && withMonthAfter(tokens.slice(at), line))
    if (!text) throw wholeDaysOnly(line, token.text)
    return { ...token, text }
  })
}

/** Throws a Refusal unless these words beside a date can be its name. */
function checkName(name: string, said: string): void {
  const isName = (word: string): boolean =>
    !/\p{N}/u.test(word) &&
    !QUALIFIERS.has(word.toLowerCase()) &&
    (!/^\p{Ll}/u.test(word) || IN_NAMES.has(word) || weekdayOf(word) !== undefined)
  const other = name
    .replace(/day after (?=\p{L})/iu, '')
    .match(/[\p{L}\p{N}](?:[\p{L}\p{N}]|:\d)*/gu)
    ?.find((word) => !isName(word))
  if (other) throw wholeDaysOnly(said, other)
}

interface Found extends ListedDays<Token> {
  readonly from: number
  readonly to: number
}

/** Joins the two ends of each range. */
function withRanges(tokens: readonly Token[], line: string): readonly Found[] {
  const found: Found[] = []
  for (const token of tokens) {
    const before = found.at(-1)
    const mark = line.slice(before?.to, token.from).trim().toLowerCase()
    if (!before || !RANGE_MARKS.has(mark)) found.push({ first: token, from: token.from, to: token.to })
    else if (before.last)
      throw badDate(`I can't tell which of ${quoted(line)} are ranges. Put commas between the holidays.`)
    else found[found.length - 1] = { ...before, last: token, to: token.to }
  }
  return found
}

const hasWords = (text: string): boolean => /[\p{L}\p{N}]/u.test(text)

/**
 * Whether the text between two dates may tie them together, as in "24 Dec Christmas Eve - 2 Jan" or "4 Jul (observed 5 Jul)". A dash
 * or bracket that also ends `lead`, the text before the first date, is only layout.
 */
function mayRelate(gap: string, lead: string): boolean {
  const mark = gap.at(-1) ?? ''
  if (mark !== '' && '-('.includes(mark)) return !lead.endsWith(mark)
  return gap.lastIndexOf('(') > gap.lastIndexOf(')') || (words(gap).at(-1) === 'observed' && mark !== ')')
}

/** The weekday in a holiday's name, such as 5 for "Good Friday". A short word such as "sun" may mean something else, and is skipped. */
const weekdayInName = (name: string): number | undefined =>
  words(name)
    .filter((word) => word.length > 3)
    .map((word) => weekdayOf(word))
    .find(Boolean)

/** One item of a list, which may hold several dates if its line breaks were lost. Throws a Refusal for words that aren't names. */
function namedEntries(found: readonly Found[], item: string, start: number): readonly ListedDays[] {
  // The gaps are the text before, between and after the dates, which may only hold the holidays' names.
  const gaps = [...found, undefined].map((each, at) =>
    item.slice((found[at - 1]?.to ?? start) - start, each && each.from - start).trim(),
  )
  for (const [at, gap] of gaps.entries()) {
    checkName(found[at]?.last ? gap.replace(/\bfrom$/i, '') : gap, item)
    // "2026-12-24/2026-12-26" is an ISO interval, so reading it as two days would lose those in between.
    const isInterval = gap === '/' && /^\d{4}-/.test(found[at]?.first.text ?? '')
    if (at > 0 && at < found.length && (isInterval || mayRelate(gap, gaps[0] ?? '')))
      throw badDate(
        `I can't tell which days ${quoted(item.trim())} means. List only the days that are off, with commas.`,
      )
  }
  const isOneDay = found.length === 1 && !found[0]?.last
  const inName = isOneDay ? weekdayInName(gaps.join(' ')) : undefined
  return found.map(({ first, last }) => ({ first: { text: first.text, weekday: first.weekday ?? inName }, last }))
}

/** The days and ranges of a line such as "1 Jan New Year, 24-26 Dec". Throws a Refusal for a holiday that only has a name, which would otherwise be dropped. */
function entriesOfLine(line: string, pattern: RegExp, isTableRow: boolean): readonly ListedDays[] {
  const found = withRanges(withMonths(tokensIn(line, pattern), line), line)
  if (isTableRow && found.length === 1) return namedEntries(found, line, 0)
  const cuts = [...line.matchAll(/[,&](?! Jr)| and /g)].filter(
    ({ index }) => !found.some(({ from, to }) => from <= index && index < to),
  )
  const starts = [0, ...cuts.map(({ 0: mark, index }) => index + mark.length)]
  const items = starts
    .map((start, at) => {
      const text = line.slice(start, cuts[at]?.index)
      return { start, text, dates: found.filter(({ from }) => from >= start && from < start + text.length) }
    })
    .filter(({ text }) => hasWords(text))
  const nameOnly = items.find(({ dates }) => dates.length === 0)
  if (nameOnly) throw noCalendar(nameOnly.text)
  return items.flatMap(({ dates, text, start }) => namedEntries(dates, text, start))
}

/** The "1. " of "1. New Year, 1 Jan", but not that of "1. May". */
const ROW_NUMBER = new RegExp(String.raw`^\d\d?[.)] (?!${MONTH}(?! \d\d?\b))`, 'i')

const isHeading = (line: string): boolean =>
  words(line).every((word) => IN_HEADINGS.has(word) || /^20\d\d$/.test(word)) ||
  (line.endsWith(':') && !qualifierIn(line) && !/\d/.test(line.replace(/20\d\d/, '')))

/**
 * Finds the days and ranges of a pasted list. A heading's year goes for the dates below it. Throws a Refusal that names whatever
 * isn't a date, a name or a heading.
 */
export function entriesIn(given: string): readonly ListedDays[] {
  const text = given
    .replace(/[–—]/g, '-')
    .replace(/[^\S\n]+/g, ' ')
    .replace(/(?<=\D\.?|\d\.)\.\.(?=\d)|(?<=\d)\.\.(?=\d)/g, ' .. ')
  const pattern = WRITTEN_OUT.test(text) ? TOKENS.writtenOut : TOKENS.short
  const isOneLine = !text.trim().includes('\n')
  // On one line, a bullet looks like the dash of a range.
  if (isOneLine && /^ ?- .* - /.test(text))
    throw badDate("I can't tell bullets from ranges there. Put commas between the holidays.")
  const lines = text
    .replace(/^[^\d\n]*20\d\d:/gm, '$&\n')
    .split(/[\n;]/)
    .map((line) => (isOneLine ? line.trim() : line.trim().replace(ROW_NUMBER, '')))
  const isTable = !isOneLine || text.includes(';')
  const entries: ListedDays[] = []
  let year: string | undefined
  for (const line of lines) {
    if (isHeading(line)) year = /20\d\d/.exec(line)?.[0] ?? year
    else entries.push(...entriesOfLine(line, pattern, isTable).map((entry) => inYear(entry, year)))
  }
  if (entries.length === 0) throw noCalendar(given)
  return entries
}

function inYear(entry: ListedDays, year: string | undefined): ListedDays {
  const { first, last } = entry
  const hasYear = /\d{4}/.test(`${first.text} ${last?.text}`)
  return year && !hasYear ? { first: { ...first, text: `${first.text} ${year}` }, last } : entry
}
