// Relative times in a timeline: "T+5", "T+1h05m", "+10 min", "20 minutes later".

import { type Stamp, stampsIn } from '../stamps.ts'

const AMOUNT = String.raw`(?:\d+(?:\.\d+)? ?(?:h(?:ours?|rs?)?|m(?:in(?:ute)?s?)?|s(?:ec(?:ond)?s?)?)(?![a-z]) ?){1,3}`
const FROM_ZERO = new RegExp(
  String.raw`^(?:T ?([+−–-]|=?(?=0\b))|(\+)) ?(\d+:\d\d(?::\d\d)?|${AMOUNT}|\d+(?![\d%]))`,
  'i',
)
const LATER = new RegExp(`^(?:about |~)?(${AMOUNT})later\\b`, 'i')
const SECONDS: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1 }

/** A bare number is minutes, and "1:05" is hours and minutes. */
function secondsOf(amount: string): number {
  if (amount.includes(':')) return amount.split(':').reduce((sum, part, at) => sum + Number(part) * 60 ** (2 - at), 0)
  return [...amount.toLowerCase().matchAll(/([\d.]+) ?([hms])?/g)].reduce(
    (sum, [, count, unit = 'm']) => sum + Number(count) * (SECONDS[unit] ?? 0),
    0,
  )
}

interface Line {
  readonly text: string
  readonly stamps: readonly Stamp[]
}

/** The seconds from T at which a line starts, if it starts with such a time. */
function offsetIn(text: string): { readonly seconds: number; readonly to: number } | undefined {
  const found = FROM_ZERO.exec(text)
  if (!found) return undefined
  return { seconds: secondsOf(found[3] ?? '') * (/[−–-]/.test(found[1] ?? '') ? -1 : 1), to: found[0].length }
}

/** Whether a text's lines count from a T that it doesn't name. */
export const lacksZero = (text: string): boolean =>
  (text.match(/^\W*T ?\+ ?\d/gim) ?? []).length >= 2 && stampsIn(text.replace(/T ?[+-] ?[\d:]+/gi, '')).length === 0

/** Gives each line that starts with a relative time a stamp. T is the first clock time, less the offset that stands beside it. */
export function withRelativeTimes<L extends Line>(lines: readonly L[]): readonly L[] {
  const clocksOf = ({ text, stamps }: L): readonly Stamp[] =>
    stamps.filter(({ from }) => from >= (offsetIn(text)?.to ?? 0))
  const anchor =
    lines.find((line) => clocksOf(line).length > 0 && /\bT ?[+=]? ?0\b|\bT ?=/i.test(line.text)) ??
    lines.find((line) => clocksOf(line).length > 0)
  const [zero] = anchor ? clocksOf(anchor) : []
  if (!anchor || !zero) return lines
  const shift = offsetIn(anchor.text.slice(Math.max(0, anchor.text.search(/\bT ?[+−–-] ?\d/))))?.seconds ?? 0
  let last: Stamp | undefined
  return lines.map((line) => {
    const offset = offsetIn(line.text)
    const later = LATER.exec(line.text)
    const [clock] = clocksOf(line)
    // "T+5 (14:07)" needs no sum.
    if (clock && clock.from - (offset?.to ?? 0) < 4) last = { ...clock, from: offset ? 0 : clock.from }
    else if (offset) last = { ...zero, from: 0, to: offset.to, later: offset.seconds - shift }
    else if (later && last)
      last = { ...last, from: 0, to: later[0].length, later: (last.later ?? 0) + secondsOf(later[1] ?? '') }
    else return line
    return offset || later ? { ...line, stamps: [last] } : line
  })
}
