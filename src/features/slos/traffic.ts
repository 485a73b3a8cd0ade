// The usual traffic of an SLO that counts events, and how many events an incident failed.

import { countText, thousands } from '../../lib/format/numbers.ts'
import { compare, mul, type Ratio, ratio, toFixed } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { wholeNumber } from '../../values/amount.ts'
import { NONE } from '../../values/due-day.ts'
import type { ValueKind } from '../../values/kind.ts'
import { leadingWords } from '../../values/leading.ts'
import { traffic } from '../../values/rates.ts'
import { readNumber } from '../../values/scan/numbers.ts'
import { scan } from '../../values/scan/scan.ts'
import { eventsPerSecond, TRAFFIC_UNITS, windowDays } from './objective.ts'

export const TRAFFIC_EXAMPLE = '/slo set name=api target=99.9 traffic="2M a day"'

/** OpenSLO has no field for it. */
export const TRAFFIC_ANNOTATION = 'nines/traffic'

const LEAST_PER_SECOND = ratio(1, TRAFFIC_UNITS.day)
const MOST_PER_SECOND = ratio(1e9)

/** Rewrites "6M per 30d" as "6000000 a month". Undefined if no unit gives a whole count, since rounding would change the budget. */
function perUnit(text: string): string | undefined {
  const words = text.replace('/', ' per ').split(' ').filter(Boolean)
  const at = words.findIndex((word) => ['per', 'in', 'every', 'over'].includes(word))
  const count = readNumber(words[0] ?? '')
  const period = words.slice(at + 1).join(' ')
  const [length] = scan(period)
  const hasOnlyNoun = at === 1 || (at === 2 && ['requests', 'events'].includes(words[1] ?? ''))
  const isWholeLength = length?.kind === 'length' && length.text === period && Number.isSafeInteger(length.value)
  if (!count || !hasOnlyNoun || !isWholeLength) return undefined
  const countIn = (seconds: number): Ratio => mul(count, ratio(seconds, length.value))
  const unit = Object.entries(TRAFFIC_UNITS).findLast(
    ([, seconds]) => seconds <= length.value && countIn(seconds).d === 1n,
  )
  return unit && `${countIn(unit[1]).n} a ${unit[0]}`
}

/** Reads "2M a day" as "2000000 a day", which is how an SLO stores it. "none" is the empty text. */
export const usualTraffic: ValueKind<string> = {
  name: 'traffic',
  expects: 'how many events come in, such as 2M a day or 100 rps',
  example: TRAFFIC_EXAMPLE,
  takesWords: true,
  read(text, context) {
    if (NONE.test(text)) return ''
    if (readNumber(text)) {
      const likely = ['a day', 'a month', 'a second'].map((unit) => `${text} ${unit}`)
      throw new Refusal('bad-count', `Is that ${text} a day, or in which time?`, TRAFFIC_EXAMPLE, likely)
    }
    const { perSecond, unit } = traffic.read(perUnit(text) ?? text, context)
    if (compare(perSecond, LEAST_PER_SECOND) < 0 || compare(perSecond, MOST_PER_SECOND) > 0)
      throw new Refusal(
        'bad-count',
        `${quoted(text)} is out of range. I can count from 1 event a day to a billion a second.`,
        TRAFFIC_EXAMPLE,
      )
    // "500 rpm" isn't a whole number a second.
    const isWhole = (seconds: number): boolean => mul(perSecond, ratio(seconds)).d === 1n
    const [name, seconds] = Object.entries(TRAFFIC_UNITS).find(
      ([, each]) => compare(ratio(each), unit) >= 0 && isWhole(each),
    ) ?? ['day', TRAFFIC_UNITS.day]
    return `${toFixed(mul(perSecond, ratio(seconds)), 6)} ${name === 'hour' ? 'an' : 'a'} ${name}`
  },
}

/** "2,000,000 events a day" for a stored traffic. */
export const trafficText = (stored: string): string => stored.replace(/^\d+/, thousands).replace(' ', ' events ')

const count = wholeNumber({
  name: 'count',
  sample: '171400',
  least: 0,
  most: 1e15,
  expects: 'a count of failed events, such as 171400',
})

/** Reads "171,400" or "1.2M" as digits. "none" is the empty text, which takes a count away. */
export const failedCount: ValueKind<string> = {
  name: 'count',
  expects: count.expects,
  leading: (text) => leadingWords(text, (words) => NONE.test(words) || readNumber(words)),
  example: '/slo log name=api when=47m failed=171400',
  read: (text, context) => (NONE.test(text) ? '' : String(count.read(text, context))),
}

/** The question for a count of failed events that is more than all events of the SLO's window. */
export function tooManyText(
  failed: string,
  { name, traffic, window }: Pick<SloRow, 'name' | 'traffic' | 'window'>,
): string | undefined {
  if (!traffic) return undefined
  const allEvents = mul(eventsPerSecond(traffic), ratio(windowDays(window) * TRAFFIC_UNITS.day))
  if (compare(ratio(Number(failed)), allEvents) <= 0) return undefined
  return `${countText(Number(failed))} is more than ${name} has in its whole window, at ${trafficText(traffic)}. If the count is right, what's the traffic?`
}
