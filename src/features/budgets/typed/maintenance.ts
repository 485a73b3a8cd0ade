// Keeps planned maintenance out of a sum's downtime, or asks about it.

import { type Call, withArguments } from '../../../core/call.ts'
import { ITS_LINE, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { phrasesIn } from '../../../values/outage/clauses.ts'
import { overlapInTime } from '../../../values/outage/doubts.ts'
import { PLANNED, plannedIn } from '../../../values/outage/planned.ts'
import { outagesText } from '../../../values/outage/print.ts'
import { readReport } from '../../../values/outage/report.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { parseListedOutages } from '../../../values/outages.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { targetsIn, valuesIn } from '../../../values/values.ts'
import { isSloWindow } from './outage-words.ts'

/**
 * Throws a Refusal that asks what to count, if an outage of the call overlaps planned work: "down 14:00-15:00, maintenance 14:30-15:30".
 */
export function askAboutMaintenance(call: Call, text: string, clock: Clock): undefined {
  if (!['left', 'observed'].includes(call.form) || !PLANNED.test(text)) return undefined
  // With the window's times, the calculator leaves the overlap out and says so.
  if (call.raw.excluded?.includes(':')) return undefined
  const { windows, told: reported } = rangesIn(text, clock)
  const counted = unlessRefused(() => parseListedOutages(call.raw.outages ?? '', clock)) ?? []
  const isWindow = (outage: Outage): boolean => windows.some((window) => hasSameTimes(window, outage))
  // The call may have counted a window as an outage. A real outage may have the same times too.
  const all = counted.map(({ outage }) => outage)
  const fillingAWindow = reported
    .filter(isWindow)
    .map((range) => all.find((outage) => hasSameTimes(outage, range)) ?? range)
  const outages = [...all.filter((outage) => !isWindow(outage)), ...fillingAWindow]
  if (!outages.some((outage) => windows.some((window) => overlapInTime(outage, window)))) return undefined
  const { excluded, ...others } = call.raw
  const whole = { ...call, raw: { ...others, outages: outagesText(outages) } }
  const question = 'The outage overlaps the maintenance window. What should I count?'
  throw new Refusal('which-outage', question, EXAMPLE).offering([
    { label: 'Only outside the window', call: withArguments(whole, { excluded: outagesText(windows) }) },
    { label: 'The whole outage', call: whole },
  ])
}

/** Throws a Refusal for "a 20 minute maintenance window that ran 5 minutes over", where either length may be the one that counts. */
export function askWhichLengthCounts(call: Call, values: string): void {
  const lengths = call.raw.outages?.split(';') ?? []
  if (lengths.length < 2 || call.raw.excluded || plannedIn(values) !== 'doubt') return
  const message = 'How much of that counts against the budget?'
  const likely = [...lengths.toReversed(), lengths.join(';')]
  throw new Refusal('which', message, ITS_LINE, likely, 'outages').offering([], { call })
}

/**
 * The calculation with only the unplanned part of the text's outage. Undefined unless that was partly planned.
 * @param earlier the thread's outages, to which the text may add
 */
export function withPlannedPartOff(
  call: Call,
  text: string,
  clock: Clock,
  earlier: readonly Outage[] = [],
): Call | undefined {
  if (!['left', 'observed'].includes(call.form)) return undefined
  const ofSlo = [...targetsIn(text), ...valuesIn(text).filter((each) => each.kind === 'period' || isSloWindow(each))]
  const { outages, plannedSeconds, doubts, problem } = readReport(text, clock, ofSlo)
  if (!plannedSeconds || doubts[0] || problem) return undefined
  return withArguments(call, {
    outages: outagesText(outagesAfter(text, outages, earlier)),
    excluded: lengthAsTyped(plannedSeconds),
  })
}

export const EXAMPLE = '/budget 99.9 30d 14:00-15:00 excluded=14:30-15:30'

/**
 * Sorts a text's clock ranges into maintenance `windows`, which their phrase calls planned, and the others, which are `told` as outages.
 */
export function rangesIn(text: string, clock: Clock): { windows: readonly Outage[]; told: readonly Outage[] } {
  const values = valuesIn(text).filter(({ kind }) => kind === 'range' || kind === 'day')
  const ranges = values.filter(({ kind }) => kind === 'range')
  // They're read together, because a day or a zone may hold for all of them.
  const { outages } = readReport(values.map((each) => each.text).join(', '), clock)
  if (outages.length !== ranges.length) return { windows: [], told: [] }
  const windows = ranges.flatMap((range, at) => {
    const phrase = phrasesIn(text).find(({ to }) => range.from < to) ?? range
    const from = Math.max(phrase.from, ranges[at - 1]?.to ?? 0)
    const isLastInPhrase = (ranges[at + 1]?.from ?? text.length) >= phrase.to
    return plannedIn(text.slice(from, isLastInPhrase ? phrase.to : range.to)) ? (outages[at] ?? []) : []
  })
  return { windows, told: outages.filter((each) => !windows.includes(each)) }
}

export const hasSameTimes = (a: Outage, b: Outage): boolean => a.from === b.from && a.seconds === b.seconds

const ADDS = ['also', 'another', 'again', 'plus', 'second', 'too']
const GOES_ON = ['and', 'then']

/** The thread's outages after a message. Its outages replace the earlier ones, unless it adds to them ("another 5m") or repeats one. */
export function outagesAfter(
  text: string,
  reported: readonly Outage[],
  earlier: readonly Outage[],
): readonly Outage[] {
  const messageWords = words(text)
  const adds = GOES_ON.includes(messageWords[0] ?? '') || messageWords.some((word) => ADDS.includes(word))
  const others = earlier.filter((outage) => !reported.some((each) => hasSameTimes(each, outage)))
  const isReportedAgain = others.length < earlier.length
  return adds || isReportedAgain || reported.length === 0 ? [...others, ...reported] : reported
}
