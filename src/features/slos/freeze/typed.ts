// Reads a line such as "/slo freeze checkout from Friday until Monday 09:00 the launch", and the times in it. Those all lie ahead.

import { SHOW } from '../../../core/alias.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { savedName } from '../../../core/grammar/saved-names.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { mayBePm, minutesOf } from '../../../values/clock-time.ts'
import { daysMeant, todayOf, whichDay } from '../../../values/day.ts'
import { weekdayNamed } from '../../../values/due-day.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { wordSet, wordsOf } from '../../../values/scan/words-beside.ts'
import { amOrPm, DAY_MS, dateOf, hoursImplied, readTimeOption } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { blankOut, isTimed, namesDay, valuesIn } from '../../../values/values.ts'
import { asReason } from '../options.ts'

export const EXAMPLE = '/slo freeze checkout until Monday 09:00 the launch'

type Option = 'from' | 'until'

const FILLERS = wordSet('in at on the next')
const PARTS_OF_DAY = wordSet('morning afternoon evening night tonight')
/** With one of these, a freeze takes in its last day. */
const CLOSING = wordSet('through end eod cob today')
/** "Friday 5:00" is rarely in the morning. */
const FIRST_WORKING_MINUTE = 7 * 60
const LONGEST_MS = 366 * DAY_MS

/** The values of a text that is only a length ("2h"), a time ("09:00") or a day with a time. Empty for any other text. */
function timeValuesIn(text: string): readonly ScannedValue[] {
  const values = valuesIn(text)
  const kinds = values.map(({ kind }) => kind).join(' ')
  const isAll =
    values.at(-1)?.to === text.length && wordsOf(blankOut(text, values)).every((word) => FILLERS.has(word))
  return isAll && ['length', 'time', 'time day', 'day time'].includes(kinds) ? values : []
}

const isLength = (text: string): boolean => timeValuesIn(text)[0]?.kind === 'length'

const isMoment = (text: string, clock: Clock): boolean =>
  text.toLowerCase() === 'now' ||
  timeValuesIn(text).length > 0 ||
  daysMeant(text, todayOf(clock), 'future').length > 0

/** Reads a day such as "15 Jan" or "Monday", which is the next one after `start`. Throws a Refusal unless it's exactly one day. */
function readDay(text: string, option: Option, start: Ms, clock: Clock): Temporal.PlainDate {
  const today = weekdayNamed(text.toLowerCase()) ? dateOf(start, clock.zone) : todayOf(clock)
  const [, lastDay] = /^through (.+)/i.exec(text) ?? []
  const [day, ...others] = daysMeant(lastDay ?? text, today, lastDay ? 'deadline' : 'future')
  if (day && others.length > 0) throw whichDay(text, [day, ...others], today, EXAMPLE).at(option)
  if (day) return day
  const message = `I can't read ${quoted(text)} as a time. Write it like Monday 09:00, 15 Jan or 2h.`
  throw new Refusal('bad-when', message, EXAMPLE, [], option)
}

/** The days to try around the one that was read, since another zone's day may be behind or ahead of the asker's. */
function shiftsFor(day: string | undefined): number[] {
  if (day === undefined) return [-1, 0, 1, 2]
  return weekdayNamed(day.toLowerCase()) ? [-7, 0] : [0]
}

/** Reads a time of day as the first such time after `start`, so "Friday 18:00" on a Friday morning is today's. It asks if it may be am or pm. */
function readClockTime(value: ScannedValue, day: string | undefined, option: Option, start: Ms, clock: Clock): Ms {
  // People mean the midnight that ends a day.
  const time = value.parts?.time?.toLowerCase() === 'midnight' ? '24:00' : (value.parts?.time ?? '')
  const minutes = minutesOf(time)
  if (mayBePm(time) && (minutes < FIRST_WORKING_MINUTE || hoursImplied(day ?? '', time, minutes / 60) > 0))
    throw amOrPm(time)
      .suggesting((reading) => `${day ?? ''} ${reading}${value.parts?.zone ?? ''}`.trim())
      .at(option, EXAMPLE)
  const date = day === undefined ? dateOf(start, clock.zone) : readDay(day, option, start, clock)
  const instants = shiftsFor(day).map((days) =>
    readTimeOption({ ...value, parts: { ...value.parts, time, day: `${date.add({ days })}` } }, option, clock, {}),
  )
  return instants.find((at) => at > start) ?? (instants.at(-1) as Ms)
}

const takesInDay = (text: string): boolean => wordsOf(text).some((word) => CLOSING.has(word))

/** Reads "now", "2h", "Monday 09:00" or "Monday" as an instant. A day means its start, unless a word such as "through" takes it in. */
function readMoment(text: string, option: Option, start: Ms, clock: Clock): Ms {
  if (text.toLowerCase() === 'now') return clock.now.epochMilliseconds
  const values = timeValuesIn(text)
  const length = values.find(({ kind }) => kind === 'length')
  const time = values.find(({ kind }) => kind === 'time')
  const day = values.find(({ kind }) => kind === 'day')
  if (length) return start + Math.round(1000 * length.value)
  if (time) return readClockTime(time, time.parts?.day ?? time.parts?.onDay ?? day?.text, option, start, clock)
  const date = readDay(text, option, start, clock)
  if (wordsOf(text).some((word) => PARTS_OF_DAY.has(word)))
    throw new Refusal(
      'bad-when',
      `What time is ${quoted(text)}?`,
      EXAMPLE,
      [`${date} 09:00`, `${date} 18:00`],
      option,
    )
  const isAtItsEnd = takesInDay(text) && (option === 'until' || text.toLowerCase() !== 'today')
  return date.add({ days: isAtItsEnd ? 1 : 0 }).toZonedDateTime(clock.zone).epochMilliseconds
}

/** Whether an end is only a day, as in "until Monday". That ends when Monday begins, which people may not expect. */
export const endsBeforeItsDay = (until: string): boolean => timeValuesIn(until).length === 0 && !takesInDay(until)

/** Reads when a freeze begins and ends. Throws a Refusal unless it ends after it begins, and within a year. A start earlier today is now. */
export function readSpan(
  from: string | undefined,
  until: string | undefined,
  clock: Clock,
): { since: Ms; until: Ms | null } {
  const now = clock.now.epochMilliseconds
  const refuse = (message: string, option: Option): Refusal => new Refusal('bad-when', message, EXAMPLE, [], option)
  const start = from === undefined ? now : readMoment(from, 'from', now, clock)
  if (start < now - DAY_MS)
    throw refuse(`${quoted(from ?? '')} is in the past. When should the freeze begin?`, 'from')
  const since = Math.max(start, now)
  const end = until === undefined ? null : readMoment(until, 'until', since, clock)
  if (end !== null && end <= since)
    throw refuse(`The freeze would be over by ${quoted(until ?? '')} before it begins. When should it end?`, 'until')
  if ((end ?? since) > now + LONGEST_MS)
    throw refuse(
      'I can only plan a freeze a year ahead. Leave out its end, and it lasts until you end it.',
      end ? 'until' : 'from',
    )
  return { since, until: end }
}

export const OFF = 'off'

const OFF_WORDS = wordSet('off end stop lift cancel remove clear')
const BEFORE_NAME = wordSet('all the our deploys deployments releases on for of to')
const AFTER_NAME = wordSet('deploys deployments releases')
const FROM = wordSet('from starting')
const UNTIL = wordSet('until till til to through for')
const LONGEST_MOMENT = 7

/** The times that some words give, and the words before and after those. */
interface Timed {
  readonly from?: string
  readonly until?: string
  readonly lead: readonly string[]
  readonly tail: readonly string[]
}

const bare = (word = ''): string => word.toLowerCase().replace(/[,:;.]$/, '')
const phrase = (words: readonly string[]): string => words.join(' ').replace(/[,:;.]$/, '')

function skipLeading(known: ReadonlySet<string>, words: readonly string[]): readonly string[] {
  const first = words.findIndex((word) => !known.has(bare(word)))
  return first < 0 ? [] : words.slice(first)
}

/** How many of the first words are one time. */
function momentLength(words: readonly string[], clock: Clock): number {
  const counts = words.slice(0, LONGEST_MOMENT).map((_, at) => at + 1)
  return counts.findLast((count) => isMoment(phrase(words.slice(0, count)), clock)) ?? 0
}

/** Reads the end that some words begin with, such as "until Monday". "For" only leads to a length, since "for Monday" is a reason. */
function takeEnd([cue = '', ...words]: readonly string[], clock: Clock): Omit<Timed, 'lead'> | undefined {
  const count = UNTIL.has(bare(cue)) ? momentLength(words, clock) : 0
  const moment = phrase(words.slice(0, count))
  if (count === 0 || (bare(cue) === 'for' && !isLength(moment))) return undefined
  const isWholeDay = bare(cue) === 'through' && !valuesIn(moment).some(isTimed)
  return { until: isWholeDay ? `through ${moment}` : moment, tail: words.slice(count) }
}

/** Reads the times that some words begin with: "until Monday", "from Friday", "Friday to Monday" or "2h". Without "from", a start needs an end. */
function takeTimes(words: readonly string[], clock: Clock): Omit<Timed, 'lead'> | undefined {
  if (UNTIL.has(bare(words[0]))) return takeEnd(words, clock)
  const hasCue = FROM.has(bare(words[0]))
  const rest = hasCue ? words.slice(1) : words
  const endAt = rest.findIndex((word, at) => at > 0 && UNTIL.has(bare(word)))
  const count = momentLength(endAt < 0 ? rest : rest.slice(0, endAt), clock)
  if (count === 0) return undefined
  const first = phrase(rest.slice(0, count))
  const end = takeEnd(rest.slice(count), clock)
  if (hasCue || end || phrase(rest).toLowerCase() === 'now') return { from: first, tail: rest.slice(count), ...end }
  return isLength(first) ? { until: first, tail: rest.slice(count) } : undefined
}

/** Finds the times anywhere in some words. After the first word, only one such as "until" begins them. */
function findTimes(words: readonly string[], clock: Clock): Timed {
  for (const [at, word] of words.entries()) {
    const mayBegin = at === 0 || FROM.has(bare(word)) || UNTIL.has(bare(word))
    const times = mayBegin ? takeTimes(words.slice(at), clock) : undefined
    if (times) return { ...times, lead: words.slice(0, at) }
  }
  return { lead: [], tail: words }
}

const ALL_TEAMS = ['for all teams', 'all teams', 'for everybody', 'for everyone']

/** Splits "for all teams until Monday" into "all" and "until Monday". */
function takeAllTeams(text: string): readonly [teams: 'all' | undefined, rest: string] {
  const cue = ALL_TEAMS.find((each) => ` ${text.toLowerCase()} `.includes(` ${each} `))
  if (!cue) return [undefined, text]
  const at = text.toLowerCase().indexOf(cue)
  return ['all', `${text.slice(0, at)}${text.slice(at + cue.length)}`.trim()]
}

/** Drops a lead such as "all our deploys". The "for" of "deploys for 2h" belongs to the time, and stays. */
function skipDeploys(words: readonly string[]): readonly string[] {
  const skipped = words.slice(0, words.length - skipLeading(BEFORE_NAME, words).length).map(bare)
  if (skipped[0] !== 'all' && !skipped.some((word) => AFTER_NAME.has(word))) return words
  return words.slice(skipped.at(-1) === 'for' ? skipped.length - 1 : skipped.length)
}

/** Splits "the checkout deploys until Monday" into "checkout" and "until Monday". Throws a Refusal if it names two SLOs. */
function takeName(text: string, { saved, given }: UnnamedWords): readonly [string | undefined, readonly string[]] {
  const words = text.split(/\s+/).filter(Boolean)
  const shortened = skipLeading(BEFORE_NAME, words).join(' ')
  const [name, rest = ''] = (!given.name && (savedName(text, saved) ?? savedName(shortened, saved))) || []
  if (name === undefined) return [undefined, skipDeploys(words)]
  const others = skipLeading(AFTER_NAME, rest.split(/\s+/).filter(Boolean))
  const hasAnd = ['and', '&'].includes(bare(others[0]))
  const second = savedName(others.slice(hasAnd ? 1 : 0).join(' '), saved)
  if (second && (hasAnd || text.includes(`${name},`)))
    throw new Refusal('which', "Name one SLO, or none for all of this channel's. I've changed nothing.", EXAMPLE)
  return [name, others]
}

/** Whether a reason has a time or a figure that may have been meant for the freeze, as in "the launch till whenever". */
function mayHideTime(reason: string, { until }: Timed): boolean {
  const hasCue = wordsOf(reason).some((word) => ['until', 'till', 'starting', 'through'].includes(word))
  const values = valuesIn(reason).filter(({ from }) => from === 0 || until === undefined)
  return (
    hasCue || values.some((value) => value.from === 0 || isTimed(value) || namesDay(value) || value.kind === 'period')
  )
}

/** Splits the words after the name, such as "until Monday the launch", into the times and the reason of a freeze. */
function readTimesAndReason(
  { name, teams }: Record<'name' | 'teams', string | undefined>,
  words: readonly string[],
  typed: UnnamedWords,
): Call {
  const times = findTimes(words, typed.clock)
  const { from, until, lead, tail } = times
  const isUnnamed = name === undefined && teams === undefined && !typed.given.name && !typed.given.teams
  const hasTimes = Boolean(from ?? until ?? typed.given.from ?? typed.given.until)
  // In "shop until Monday", the single word may be a name that isn't saved.
  const [first = '', second] = from || until ? lead : tail
  const isOneWord = first !== '' && second === undefined
  if (isUnnamed && !typed.isTail && isOneWord && valuesIn(first).length === 0)
    return sloCall('freeze', {
      name: first,
      from,
      until,
      reason: from || until ? asReason(tail.join(' ')) : undefined,
    })
  const reason = asReason([...lead, ...tail].join(' '))
  // A single word, such as "of", may be a slip for another command.
  const mayBeSlip = !hasTimes && words.length === 1
  const isUnsure = (isUnnamed && (lead.length > 0 || !hasTimes)) || mayBeSlip || mayHideTime(reason, times)
  return sloCall('freeze', { name, teams, from, until, reason, unsure: isUnsure ? 'yes' : undefined })
}

/** Reads the unnamed words of /slo freeze. The call has `unsure` if it should be shown before it's saved. */
export function readFreeze(typed: UnnamedWords): Call {
  const [teams, text] = takeAllTeams(typed.text)
  const all = text.split(/\s+/)
  const isOffFirst = OFF_WORDS.has(bare(all[0])) && !savedName(text, typed.saved)
  const [name, words] = takeName(isOffFirst ? all.slice(1).join(' ') : text, typed)
  const rest = words.join(' ')
  if (isOffFirst ? words.length === 0 : OFF_WORDS.has(bare(rest)))
    return sloCall('freeze', { name, teams, until: OFF })
  if (isOffFirst || OFF_WORDS.has(bare(words[0])))
    throw new Refusal(
      'which',
      "Should I end a freeze, or set one? I've changed nothing.",
      '/slo freeze off',
    ).offering([{ label: 'End it', call: sloCall('freeze', { name, teams, until: OFF }) }])
  if (rest === '' || SHOW.includes(bare(rest)) || rest.endsWith('?')) return sloCall('freeze', { name, teams })
  return readTimesAndReason({ name, teams }, words, typed)
}
