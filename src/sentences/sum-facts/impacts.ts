// The shares of users or requests that a question says were hit.

import type { Impact } from '../../values/outage/placed.ts'
import { exact } from '../../values/scan/numbers.ts'
import type { ScannedValue } from '../../values/types.ts'
import { COUNTED, impossible, isCount, isPercent, isQuarter, type LabelledMessage, percentOf } from './parts.ts'

/** "0.00083" is a ratio, and so is any fraction that is called one or stands beside a target like 0.999. "1.4" is a percentage. */
const isRatio = ({ value, text: valueText }: ScannedValue, text: string): boolean =>
  value < 1 &&
  (/^0\.0\d{2}|e-/.test(valueText) ||
    /\b(?:ratio|fraction|proportion|probability)\b|(?<![\d.])0?\.9\d+(?![\d%])/i.test(text))

/** The share that one value says, in percent. */
function percentHit(message: LabelledMessage, value: ScannedValue): number {
  const { outages, errors } = message.known
  // "Half of them were fine" weighs the thread's outage by the others.
  if (message.side(value) === 'good')
    return outages && isPercent(value) ? exact(100 - percentOf(value)) : impossible('a failure rate that succeeded')
  if (isPercent(value) || isQuarter(value.text)) return percentOf(value)
  const isBare = value.kind === 'number' && value.value < 99 && !COUNTED.test(message.after(value))
  const isRate = errors === undefined ? !Number.isInteger(value.value) : !/\b(?:period|window)\b/i.test(message.text)
  if (!isBare || !isRate) return impossible('a share of nothing')
  return exact(isRatio(value, message.text) ? value.value * 100 : value.value)
}

/** Rules out a reading whose share only looks like one: "half of the budget", "two hours and a half", "a third outage". */
function checkIsImpact(message: LabelledMessage, value: ScannedValue): void {
  const { text, from, to } = value
  if (/^(?:[^.?]|\.\d)* of (?:the |our |an? )?(?:\S+ )?budget/i.test(message.text.slice(from, to + 24)))
    impossible('a share of the budget')
  const followsHours = value.kind === 'part' && /hours? and $/i.test(message.text.slice(0, from))
  if (followsHours && !/\bof\b|users/i.test(text + message.after(value))) impossible('a part of an hour')
  if (/^half.?way\b/i.test(message.text.slice(from))) impossible('a point in the window')
  if (/^an? \w+ (?:one|outage|incident|time|blip)$/i.test(text)) impossible('an ordinal')
}

/** "1 of 3 regions" is two numbers that say one share. */
function isPartOf(message: LabelledMessage, part: ScannedValue, whole: ScannedValue): boolean {
  const areNearCounts = isCount(part) && isCount(whole) && whole.from - part.to < 40
  return areNearCounts && part.value <= whole.value && message.side(part) !== 'good'
}

function impactOfCounts(message: LabelledMessage, part: ScannedValue, whole: ScannedValue): Impact {
  if (message.known.outages && whole.value > 200 * part.value) impossible('rather counts than the share of an outage')
  return { percent: exact((100 * part.value) / whole.value), from: part.from, to: whole.to }
}

/** Each share, with its place in the text. */
export function impactsOf(message: LabelledMessage): Impact[] {
  const unread = message.of('bad')
  const impacts: Impact[] = []
  for (let value = unread.shift(); value; value = unread.shift()) {
    checkIsImpact(message, value)
    const whole = unread[0] && isPartOf(message, value, unread[0]) ? unread.shift() : undefined
    const impact = whole
      ? impactOfCounts(message, value, whole)
      : { percent: percentHit(message, value), from: value.from, to: value.to }
    if (!(impact.percent > 0 && impact.percent <= 100)) impossible('no such share')
    impacts.push(impact)
  }
  return impacts
}
