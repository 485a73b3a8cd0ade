// Turns the words that limit a sum or an SLO to a part of the week into lists of hours and maintenance.

import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { DAY_MINUTES } from '../../../values/clock-time.ts'
import { DAYS } from '../../../values/day.ts'
import { readSpans, spansText, type WeeklySpan } from '../../../values/hours/spans.ts'
import { compile } from '../../../values/scan/patterns.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { ZONE_NAME } from '../../../values/time-zones.ts'
import { type BusinessHours, hasRange, isBareRange } from './business-hours.ts'

export interface StatedHours {
  /** As `spansText` writes them. */
  readonly hours: string | undefined
  readonly maintenance: string | undefined
  /** The words lack the days or the times, so those are an office's usual ones. */
  readonly isGuess: boolean
  /** They say when in the day the hours are, which "8x5" doesn't. */
  readonly isPlaced: boolean
  /** A zone that they name, as it's written. */
  readonly zone: string | undefined
}

const LEAVES_OUT = wordSet('excluding excl except not no without minus excluded excepted off count maintenance')
/** These only say that the days and times beside them are a limit. */
const FRAME = wordSet(
  `but only just during in for at within our normal regular with counting including are do don t dont is has a the window windows
   business office work working trading market opening core peak support service daytime hours hrs time`,
)

const ZONE = `(?<![a-z])${ZONE_NAME}`
const USUAL = { days: 'Mon-Fri', times: '09:00-17:00' }

const leavesOut = (limit: string): boolean => words(limit).some((word) => LEAVES_OUT.has(word))

/** Only the days and the times. */
export function bareList(limits: readonly string[]): string {
  const isFrame = (word: string): boolean => words(word).every((each) => FRAME.has(each) || LEAVES_OUT.has(each))
  return limits
    .join(' ')
    .replace(compile(ZONE, 'gi'), '')
    .replaceAll(' days', 'days')
    .split(' ')
    .filter((word) => /\d/.test(word) || !isFrame(word))
    .join(' ')
}

const spansIn = (list: string): readonly WeeklySpan[] | undefined => unlessRefused(() => readSpans(list))
const isWholeDay = ({ from, to }: WeeklySpan): boolean => to - from === DAY_MINUTES

/** The hours that count, with an office's usual days or times for what isn't said. */
function openSpans(limits: readonly string[], isNamed: boolean) {
  const list = bareList(limits)
  const [, perDay, perWeek] = /^(8|9|10|12) ?[x×/] ?([56])$/.exec(list) ?? []
  if (perDay) {
    const spans = spansIn(`${perWeek === '6' ? 'Mon-Sat' : USUAL.days} 09:00-${9 + Number(perDay)}:00`)
    return { spans, isGuess: false, isPlaced: false }
  }
  const stated = list ? spansIn(list) : undefined
  if (stated && !(isNamed && stated.every(isWholeDay))) return { spans: stated, isGuess: false, isPlaced: true }
  const whole = stated ? `${list} ${USUAL.times}` : `${USUAL.days} ${list || USUAL.times}`
  return { spans: spansIn(whole), isGuess: true, isPlaced: false }
}

/** Undefined if they hold more than weekly times, such as "except holidays". */
export function statedHours({ limits, isNamed }: BusinessHours): StatedHours | undefined {
  const { open = [], closed = [] } = Object.groupBy(limits, (limit) => (leavesOut(limit) ? 'closed' : 'open'))
  // A second range by itself may as well be an outage's, or that of a day which isn't among the words.
  if (open.filter(hasRange).length > 1 && open.some(isBareRange)) return undefined
  const allWeek = { spans: [{ days: DAYS, from: 0, to: DAY_MINUTES }], isGuess: false, isPlaced: true }
  const { spans, isGuess, isPlaced } = open.length > 0 ? openSpans(open, isNamed) : allWeek
  const leftOut = closed.length > 0 ? spansIn(bareList(closed)) : []
  if (!spans || !leftOut) return undefined
  // "Except weekends" are days without service, and no maintenance.
  const daysOff = leftOut.filter(isWholeDay).flatMap(({ days }) => days)
  const hours = spans
    .map((span) => ({ ...span, days: span.days.filter((day) => !daysOff.includes(day)) }))
    .filter(({ days }) => days.length > 0)
  if (hours.length === 0) return undefined
  const [zone] = compile(ZONE, 'i').exec(limits.join(' ')) ?? []
  return {
    hours: open.length > 0 || daysOff.length > 0 ? spansText(hours) : undefined,
    maintenance: spansText(leftOut.filter((span) => !isWholeDay(span))) || undefined,
    isGuess,
    isPlaced: isPlaced && !zone,
    zone,
  }
}
