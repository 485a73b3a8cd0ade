// Lengths of time as people write them: "47 min", "1h30m", "2 hours 10", "an hour and a half", "a quarter of an hour".

import { distance } from '../../lib/format/distance.ts'
import { add, fromNumber, mul, ONE, type Ratio, ratio, toNumber, ZERO } from '../../lib/math/rational.ts'
import { NUMBER, readNumber } from './numbers.ts'

export const MINUTE = 60
export const HOUR = 3600
const SECONDS: readonly (readonly [string, number])[] = [
  ['ns|nanosec(?:ond)?s?', 1e-9],
  ['[µμ]s|us(?!-| [a-z]{4})|microsec(?:ond)?s?', 1e-6],
  ['ms|msecs?|millis?|millisec(?:ond)?s?', 0.001],
  ['s|secs?|seconds?|sekunden|segundos?', 1],
  ['m|mins?|minu|minues?|min[a-z]{0,3}te?s?|minuten|minutos?|mn', MINUTE],
  ['h|hs|hrs?|hou?rs?|stunden?|horas?|heures?', HOUR],
  ['d|days?|tagen?|dias?|jours?|nights?', 86_400],
  ['w|wks?|weeks?|wochen?|semanas?', 604_800],
  ['mo|mos|mths?|months?|monate?', 2_592_000],
  ['q|qtrs?|quarters?', 7_776_000],
  ['y|yrs?|years?', 31_536_000],
]
export const UNIT = `(?:${SECONDS.map(([names]) => names).join('|')})(?![a-zà-ž_]|(?<= [a-z]) ?=|(?<= w)/)`
const UNITS = SECONDS.map(([names, seconds]) => [new RegExp(`^(?:${names})$`, 'i'), seconds] as const)
export const secondsOf = (unit: string): number => UNITS.find(([names]) => names.test(unit))?.[1] ?? Number.NaN

/** The same as an exact number; undefined if it's no unit. A month has 30 days, a quarter 90 and a year 365. */
export function unitOf(unit: string): Ratio | undefined {
  const seconds = secondsOf(unit)
  return Number.isNaN(seconds) ? undefined : fromNumber(seconds)
}

export const CALENDAR_UNIT = '(?:seconds?|sec|minutes?|min|hour|day|week|wk|month|mo|quarter|qtr|year|yr)'
/** "5 M" is millions and "3 D" no days. */
export const NO_UNIT = /^\d[\d.,]*\s?M(?:$|[ ,])|\d (?:[A-Z]|US)$/

/** "99.9 month" is a target and its window. */
export const TARGET_BESIDE =
  /^(?:9\d[.,]\d+ (?:mo|q|y|w|d|h\d)|(?:\d\d[.,]\d+|9\d) (?:calendar (?:week|month|quarter|year)|month|quarter|year)\b)/i

export const HALF = `(?:half(?: an?| of an| of(?= hour))? (?:${UNIT})|half-(?:${UNIT})|½\\s?(?:${UNIT}))`
const MORE = 'more|full|whole|solid|further|extra|additional|working|calendar|long|straight'
const AND_PART = String.raw` and (?:a half|half(?= *(?:$|[,.?]|h(?:ou)?r))|a quarter|three quarters)(?![a-zà-ž])|(?<=\d)\s?½`
const EACH = new RegExp(
  String.raw`(?:(?:an? |(three) )?quarters?(?: of an? |(?: of)?[ -](?=hour))(${UNIT})|(${NUMBER}|an?(?=[\s-][a-z]{2}))(${AND_PART})?(?:[\s-]*(?:${MORE})\b)?[\s-]*(${UNIT})(${AND_PART})?)`,
  'gi',
)
/** One number with its unit, as a pattern without groups. */
export const PIECE = EACH.source.replace(/\((?!\?)/g, '(?:')

const DAY = 86_400
/** Other lengths stand before it, so "and" parts two: "15m, 40m, 1h and 25m". */
const LISTED = /\d\s?[a-zà-ž]{1,7},\s*$/i
/** A word that doesn't announce a window: "down 1d 2h" is one length, "99.9 1d 2h" two. */
const NO_WINDOW = /(?<!\d)\b[a-zà-ž]{2,}(?<!over|window|per|last|past|rolling|budget|left|nines|observed)[:=]? $/i
const USUAL_WINDOWS = [7, 14, 28, 30, 31, 90, 365].map((days) => days * DAY)

/**
 * "1h30m", "2 hours 10", "an hour and a half". Units must shrink, and a window beside an outage ("30d 47m") is two lengths.
 * @param before the text that stands before it
 */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: one pass, in which each part depends on the sum and the unit before it.
export function readLength(text: string, before: string): [seconds: Ratio, length: number] {
  let seconds = ZERO
  let last = Number.POSITIVE_INFINITY
  let end = 0
  for (const match of text.matchAll(EACH)) {
    const [whole, three, quarterOf, count = '', more = '', unit = '', after = ''] = match
    const size = secondsOf(quarterOf ?? unit)
    if (Number.isNaN(size)) break
    const gap = text.slice(end, match.index)
    if (end > 0) {
      // After days or more, a gap starts a second length, unless the next unit is close and the words show that it's no window.
      const isSpelled = unit.length > 3 && !USUAL_WINDOWS.includes(toNumber(seconds))
      const isOne = last <= 31 * size && (isSpelled || (NO_WINDOW.test(before) && toNumber(seconds) < 7 * DAY))
      if (size >= last || (gap !== '' && last >= DAY && !isOne) || (LISTED.test(before) ? /,| and / : /,/).test(gap))
        break
    }
    const part = ratio(quartersIn(more + after), 4)
    const times = quarterOf ? ratio(three ? 3 : 1, 4) : add(readNumber(count) ?? ONE, part)
    seconds = add(seconds, mul(times, fromNumber(size)))
    last = size
    end = match.index + whole.length
    // "3 nights 2 hours each", "9 writes a second 200ms"
    if (/night|^a sec/i.test(whole)) break
  }
  // A bare number after hours is minutes, as in "2 hours 10".
  const minutes = readNumber(/^(?: and)? ?(\d{1,2}|ten|twenty|thirty|forty|fifty)$/.exec(text.slice(end))?.[1] ?? '')
  if (minutes && last === HOUR) return [add(seconds, mul(minutes, ratio(MINUTE))), text.length]
  return [seconds, end + (/^ month/i.exec(text.slice(end))?.[0].length ?? 0)]
}

/** How often, which is how long until the next time. */
export const ADVERBS: Readonly<Record<string, number>> = {
  hourly: HOUR,
  daily: 86_400,
  nightly: 86_400,
  weekly: 604_800,
  monthly: 2_592_000,
  quarterly: 7_776_000,
  yearly: 31_536_000,
  annually: 31_536_000,
  annual: 31_536_000,
}

/** Units that are words, the likelier first. Shorter ones are a slip away from too much else. */
const UNIT_WORDS =
  'min mins minutes minute hours hour hrs days day seconds second secs sec weeks week months month years year quarters quarter rps qps'.split(
    ' ',
  )

/** The unit that a word stands for which is one slip away from it: "mni" is "min". A word that begins otherwise is none: "3 ways". */
export function nearestUnit(word: string): string | undefined {
  const low = word.toLowerCase()
  return low.length < 2 || unitOf(low)
    ? undefined
    : UNIT_WORDS.find((unit) => unit[0] === low[0] && distance(low, unit, 1) === 1)
}

/** How many quarters of a unit words such as "and a half" add. */
function quartersIn(words: string): number {
  if (/half|½/i.test(words)) return 2
  if (/three/i.test(words)) return 3
  return /quarter/i.test(words) ? 1 : 0
}
