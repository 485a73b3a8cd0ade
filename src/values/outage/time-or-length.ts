// Asks about a length that may be a time of day: "since 13h", "ended 15h", "until 1500 hrs", "13h until 14h".

import { plural } from '../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { lengthAsTyped } from '../time.ts'
import { ZONE_NAME } from '../time-zones.ts'
import type { ScannedValue } from '../types.ts'

/** "13h", "13h30", "13.30h", "13:30 hrs", "1330 hrs" */
const LIKE_A_TIME = /^([01]?\d|2[0-3])(?:h([0-5]\d)|(?:(?:[:.]|(?<=\d\d))([0-5]\d))? ?h(?:rs)?)$/i
export const WORD_BEFORE_TIME = /\b(since|from|until|till|(?:start|end)(?:ed)?) $/i
const ZONE_FIRST = new RegExp(`^ ${ZONE_NAME}`, 'i')

/** An earlier hour without a leading zero is more often a length, as in "2h until 15:00". */
const EARLIEST_HOUR = 6

interface Hints {
  readonly day: string | undefined
  /** The text is only about outages. In a free question, only "since" is asked about. */
  readonly isStrict: true | undefined
  /** The group's time of day is the outage's end. */
  readonly hasEnd: boolean
}

/**
 * The question to ask if an outage's length is written like a time of day, and stands where one is expected.
 * "Since 13h" is 13:00 to many Europeans, but they also say "since 2h" for the last two hours.
 */
export function timeOrLengthQuestion(
  [first, second]: readonly [ScannedValue, ScannedValue?],
  text: string,
  { day, isStrict, hasEnd }: Hints,
): Refusal | undefined {
  const length = second ?? first
  const [, hour, minuteAfterH, minuteBeforeH] = (length.kind === 'length' && LIKE_A_TIME.exec(length.text)) || []
  if (hour === undefined) return undefined
  const minute = minuteAfterH ?? minuteBeforeH
  const before = text.slice(0, length.from)
  const after = text.slice(length.to)
  const time = `${hour}:${minute ?? '00'}${ZONE_FIRST.exec(after)?.[0] ?? ''}`
  const hours = minute ? lengthAsTyped(length.value) : plural(Number(hour), 'hour')
  const word = WORD_BEFORE_TIME.exec(before)?.[1]?.toLowerCase()
  const isLabel = before.trim().toLowerCase() === word && (word === 'start' || word === 'end')
  const isLikelyTime = Number(hour) >= EARLIEST_HOUR || hour.length === 2 || isLabel
  const mayBeTime = isStrict && isLikelyTime && !/^ (?:after|of)\b/i.test(after)
  // A reading stands for the whole time, so it mustn't push out an end or a day.
  const isAlone = !second && day === undefined

  if (word === 'since' && (mayBeTime || length.text.toLowerCase() === `${hour}h`))
    return whichReading([`since ${time}`, ...(minute ? [] : [`since ${hours} ago`])], isAlone)
  if (!mayBeTime) return undefined
  // Only one word joins the two ends of a range. "8h, back at 15:00" has a length.
  const isBeforeEnd = hasEnd && /^ \w+ $/.test(text.slice(length.to, first.from)) && !/\bfor $/i.test(before)
  if (isBeforeEnd)
    return whichReading([`from ${time} until ${first.text}`, `for ${hours} until ${first.text}`], day === undefined)
  // Without a word such as "from" before it, it's simply a length.
  return word ? whichReading([`${word} ${time}`, ...(minute ? [] : [`for ${hours}`])], isAlone) : undefined
}

function whichReading(readings: readonly string[], hasButtons: boolean): Refusal {
  const question = `Do you mean ${readings.map((each) => quoted(each)).join(', or ')}?`
  return new Refusal('bad-when', question, '/slo log checkout since 14:02', hasButtons ? readings : [], 'when')
}
