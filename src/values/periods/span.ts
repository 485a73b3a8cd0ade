// A period that is made of others: "2026-11-01 to 2026-12-10", "1-10 Dec", "October and November", "Q3 through Q4".

import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { monthOf, namesYear } from '../day.ts'
import { YEAR_IN_WORDS } from '../scan/times.ts'
import { localOf } from '../time.ts'
import type { Period } from './period.ts'

export const UNTIL = ['to', 'until', 'till', 'through', 'thru', '-', '–']
export const AND = ['and', '&', '+', ',', ', and']

interface Span {
  /** Each is a period by itself. */
  readonly parts: readonly string[]
  /** It's all from the first to the last, and not a list. */
  readonly isRange: boolean
  /** The first part has its year from the last one. */
  readonly isYearLent: boolean
}

const YEAR_AT_END = new RegExp(String.raw` (20\d\d|${YEAR_IN_WORDS})$`, 'i')
const lacksYear = (part: string): boolean => !namesYear(part) && !YEAR_AT_END.test(` ${part}`)

const DAY_OF_MONTH = /\d\d?(?:[a-z]{2})?\b/i

/** In "1 to 10 Dec" and "October and November 2025", one end lends the other its month or its year. */
function completeRangeEnds(parts: readonly string[]): string[] {
  const first = parts[0] ?? ''
  const last = parts.at(-1) ?? ''
  const year = YEAR_AT_END.exec(last)?.[1]
  return parts.map((part) => {
    const isBareDay = DAY_OF_MONTH.exec(part)?.[0] === part
    if (isBareDay) return (part === first ? last : first).replace(DAY_OF_MONTH, part)
    return year && lacksYear(part) ? `${part} ${year}` : part
  })
}

/** A dash or a comma that joins two periods is a word of its own. */
function wordsAndJoints(text: string): string[] {
  // The hyphens of 2026-11-01 join nothing.
  const spaced = /\d{4}-/.test(text)
    ? text.replace('–', ' – ')
    : text.replace(/(?<=\S)[-–](?=\S+( \S+){0,2}$)(?!.*-)/, ' - ')
  return spaced
    .replace(/,(?! \d{4}\b)/g, ' ,')
    .trim()
    .split(/\s+/)
}

function splitAtJoints(words: readonly string[]): string[] {
  const parts: string[][] = [[]]
  for (const word of words) {
    if ([...UNTIL, ...AND].includes(word.toLowerCase())) parts.push([])
    else parts.at(-1)?.push(word)
  }
  return parts.filter((part) => part.length > 0).map((part) => part.join(' '))
}

/** Undefined for a text that isn't several periods. */
export function splitSpan(text: string): Span | undefined {
  const words = wordsAndJoints(text)
  const opening = ['from', 'between'].find((word) => word === words[0]?.toLowerCase())
  const parts = splitAtJoints(opening ? words.slice(1) : words)
  const last = parts.at(-1) ?? ''
  // "Month to date" is one period.
  if (parts.length < 2 || last.toLowerCase() === 'date') return undefined
  return {
    parts: completeRangeEnds(parts),
    isRange: opening === 'between' || words.some((word) => UNTIL.includes(word.toLowerCase())),
    isYearLent: lacksYear(parts[0] ?? '') && YEAR_AT_END.test(last),
  }
}

const MOST_PARTS = 12
/** Without any year, "November to February" runs past New Year, but "November to October" has its ends mixed up. */
const MOST_MONTHS_PAST_NEW_YEAR = 3

/** A period, and the `words` that it was read from. */
type ReadPart = Period & { readonly words: string }
type PartReader = (text: string) => Promise<Period>

const badPeriod = (message: string, likely: readonly string[] = []): Refusal =>
  new Refusal('bad-window', message, '/slo', likely, 'period')

/** Puts the ends of "November to February" into the years that make them follow each other, unless both name a year. */
async function inTheirYears(
  [start, end]: readonly [ReadPart, ReadPart],
  isYearLent: boolean,
  zone: string,
  readPart: PartReader,
): Promise<ReadPart[]> {
  const from = localOf(start.from, zone)
  const to = localOf(end.from, zone)
  const isPastNewYear = to.month < from.month
  const inYear = async ({ words }: ReadPart, year: number): Promise<ReadPart> => ({
    ...(await readPart(`${words.replace(YEAR_AT_END, '')} ${year}`)),
    words,
  })
  if (isYearLent) return [isPastNewYear ? await inYear(start, to.year - 1) : start, end]
  if (!lacksYear(end.words) || monthOf(end.words) === 0) return [start, end]
  const startHasYear = !lacksYear(start.words)
  // A day without a year is the last such day, so the end of "1 Nov to 30 Nov" is last year's until it has come.
  if (!startHasYear && start.from <= end.from) return [start, end]
  const endsNextYear = isPastNewYear && (startHasYear || to.month + 12 - from.month <= MOST_MONTHS_PAST_NEW_YEAR)
  return [start, await inYear(end, endsNextYear ? from.year + 1 : from.year)]
}

/** A range's ends as they were given, or a list's parts by their time. */
async function readParts(
  { parts, isRange, isYearLent }: Span,
  zone: string,
  readPart: PartReader,
): Promise<ReadPart[]> {
  if (parts.length > (isRange ? 2 : MOST_PARTS))
    throw badPeriod('I need one start and one end, such as 1 Nov to 10 Dec.')
  const all = await Promise.all(parts.map(async (words) => ({ ...(await readPart(words)), words })))
  const rolling = all.find(({ kind }) => kind === 'rolling')
  if (rolling)
    throw badPeriod(
      `I can only join days, weeks, months, quarters and years, and ${quoted(rolling.words)} isn't one.`,
    )
  const [start, end] = all as [ReadPart, ReadPart]
  if (isRange) return inTheirYears([start, end], isYearLent, zone, readPart)
  const isTurnOfYear = all.length === 2 && monthOf(start.words) === 12 && monthOf(end.words) === 1
  const dated = isTurnOfYear ? await inTheirYears([start, end], isYearLent, zone, readPart) : all
  return dated.toSorted((a, b) => a.from - b.from)
}

/** "November" of "in November". If one has a year then all get theirs, or that one would be read as the others' too. */
function namesOf(parts: readonly Period[], zone: string): string[] {
  const nameOf = ({ text }: Period): string => text.slice(text.indexOf(' ') + 1)
  const anyHasYear = parts.map(nameOf).some(namesYear)
  return parts.map((part) => {
    const name = nameOf(part)
    const needsYear = anyHasYear && monthOf(name) > 0 && !namesYear(name)
    return needsYear ? `${name} ${localOf(part.from, zone).year}` : name
  })
}

/** "October and November 2025" names its year once. */
function listName(names: readonly string[], last: Period): string {
  const year = / \d{4}$/.exec(last.text)?.[0]
  if (!year || !names.every((name) => name.endsWith(year))) return listText(names)
  return `${listText(names.map((name) => name.replace(year, '')))}${year}`
}

/** Throws a Refusal unless the parts follow each other. @param readPart reads one of them */
export async function readSpan(span: Span, zone: string, readPart: PartReader): Promise<Period> {
  const parts = await readParts(span, zone, readPart)
  const first = parts[0] as ReadPart
  const last = parts.at(-1) as ReadPart
  if (first.from > last.from)
    throw badPeriod(`${quoted(first.words)} comes after ${quoted(last.words)}, as I read them. Give each its year.`)
  const names = namesOf(parts, zone)
  const whole = { from: first.from, to: last.to, kind: 'calendar' } as const
  if (span.isRange) return { ...whole, text: `from ${names[0]} to ${names[1]}` }
  const hasGap = parts.slice(1).some(({ from }, at) => from !== parts[at]?.to)
  if (hasGap) {
    const likely = [`${first.words} to ${last.words}`, first.words, last.words]
    throw badPeriod(`${listText(names)} don't follow each other. Which period do you mean?`, likely)
  }
  const name = listName(names, last)
  return { ...whole, text: `in ${name}`, name }
}
