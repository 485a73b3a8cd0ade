// Prints outages and changes for a call, whose options are text. Reading the text gives the value back, whoever reads it and whenever.

import { dateTimeText, lengthAsTyped, rangeText } from '../time.ts'
import type { Outage, OutageChange } from './types.ts'

/** "1 of 3" for a third, since 33.3333% is not the same. */
export function printPercent(value: number): string {
  const short = Number(value.toPrecision(6))
  if (Math.abs(short - value) < 1e-9) return `${short}%`
  for (let whole = 3; whole < 1000; whole++) {
    const part = (value * whole) / 100
    if (Math.abs(part - Math.round(part)) < 1e-8 * whole) return `${Math.round(part)} of ${whole}`
  }
  return `${value}%`
}

function lengthOrRange({ seconds, from, written }: Outage): string {
  // One that began this very second has no range yet.
  if (from === undefined || seconds < 1) return written ?? lengthAsTyped(seconds)
  return rangeText({ from, to: from + seconds * 1000 })
}

function outageText(outage: Outage): string {
  const { percent = 100 } = outage
  return percent === 100 ? lengthOrRange(outage) : `${printPercent(percent)} ${lengthOrRange(outage)}`
}

/** For the calculators, which only take lengths and clock ranges: "30% 47m;2026-11-22 14:02-14:49 UTC". */
export const outagesText = (outages: readonly Outage[]): string => outages.map(outageText).join(';')

/** "2026-11-22 13:02 UTC for 47m", "2026-11-22 for 47m" or "since 2026-11-22 13:02 UTC" */
export function printWhen({ seconds, from, day, written, running }: Outage): string {
  if (written !== undefined) return written
  const start = from === undefined ? day : `${dateTimeText(from, 'UTC')} UTC`
  if (running) return `since ${start}`
  return start ? `${start} for ${lengthAsTyped(seconds)}` : lengthAsTyped(seconds)
}

export const printImpact = ({ percent, of }: OutageChange): string | undefined =>
  percent === undefined ? undefined : `${printPercent(percent)}${of ? ` of ${of}` : ''}`

/** Stands before an outage that is a further phase of the one before it. */
export const CONTINUES = 'phase '

function printOutage(outage: Outage): string {
  const phase = outage.continues ? CONTINUES : ''
  const impact = outage.percent === undefined ? '' : ` with ${printImpact(outage)}`
  return `${phase}${printWhen(outage)}${impact}${outage.planned ? ' planned' : ''}`
}

/** For the ledger, with all that is known of each. */
export const printOutages = (outages: readonly Outage[]): string => outages.map(printOutage).join(';')

const FACTORS: Readonly<Record<number, string>> = { 0: 'never happened', 0.5: 'half as long', 2: 'twice as long' }

export function printChange(change: OutageChange): string {
  const { start, end, at, day, seconds, startBy, endBy, factor, planned } = change
  return [
    at && `at ${at}`,
    start && `from ${start}`,
    end && `ending ${end}`,
    day && `on ${day}`,
    seconds !== undefined && `for ${lengthAsTyped(seconds)}`,
    startBy && `started ${lengthAsTyped(Math.abs(startBy))} ${startBy < 0 ? 'earlier' : 'later'}`,
    endBy && `${lengthAsTyped(Math.abs(endBy))} ${endBy < 0 ? 'shorter' : 'longer'}`,
    factor !== undefined && FACTORS[factor],
    printImpact(change),
    planned !== undefined && (planned ? 'planned' : 'unplanned'),
  ]
    .filter(Boolean)
    .join(', ')
}
