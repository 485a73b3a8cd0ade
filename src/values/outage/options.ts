// Reads the options of a call that hold outages, a change or an impact. Unlike a sentence, an option may leave nothing over.

import { omitUndefined } from '../../lib/omit-undefined.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { DAY_MS, dateTimeText, lengthAsTyped, localOf, type Range, rangeText, readRange, readTime } from '../time.ts'
import type { Clock } from '../types.ts'
import { isShare, namesDay, valuesIn } from '../values.ts'
import { applyChange } from './change.ts'
import { badImpact, unclearImpact } from './impact.ts'
import { placeValues } from './place.ts'
import { CONTINUES, printImpact } from './print.ts'
import { hasUnknown, MOST_OUTAGES, readReport } from './report.ts'
import { badWhen, type Outage, type OutageChange, type OutageReport } from './types.ts'
import { foreignWords } from './vocabulary.ts'

/** The report in an option, which has no place for a note. Throws a Refusal for anything that it can't use. */
function readOption(text: string, clock: Clock): OutageReport {
  const report = readReport(text, clock)
  const [unused] = [
    ...report.doubts,
    ...report.aside.filter(() => report.change.factor === undefined),
    ...foreignWords(report.note),
  ]
  if (report.problem) throw report.problem
  if (hasUnknown(text))
    throw badWhen("I can't count with “?”. Put a percentage such as 30%, or a time, in its place.")
  if (unused !== undefined)
    throw badWhen(`I can't tell how ${quoted(unused)} fits in. Tell me a start and an end, or a length.`)
  if (text.trim() !== '' && Object.keys(report.change).length === 0)
    throw badWhen(`I can't read ${quoted(text)} as a time or a length.`)
  return report
}

/** "+10m", "10m more" and "-10m" as "10m longer" and "10m shorter". Any other text stays as it is. Throws a Refusal for "+10". */
export function withDifference(text: string): string {
  const [value] = valuesIn(text)
  if (!value) return text
  const before = text.slice(0, value.from).trim()
  const after = text.slice(value.to)
  const [more = ''] = /^ (?:more|extra)\b/i.exec(after) ?? []
  const isLonger = /^(?:\+|plus|add|another|an extra)$/i.test(before) || (before === '' && more !== '')
  if (!isLonger && !/^(?:[-−]|minus)$/i.test(before)) return text
  const word = isLonger ? 'longer' : 'shorter'
  if (value.kind === 'number' && after === more)
    throw badWhen(`Is that ${value.text} minutes ${word}?`, [`${value.text}m ${word}`])
  // "+10%" may be ten points more or a tenth more, so Nines asks for the total.
  if (isShare(value))
    throw new Refusal(
      'bad-share',
      'What percentage of users was affected in all? For example 30%.',
      '/slo edit last 30%',
      [],
      'share',
    )
  const rest = after.slice(more.length).replace(/^ (?:longer|shorter)\b/i, '')
  return value.kind === 'length' ? `${value.text} ${word}${rest}` : text
}

/** Words before a time that don't make it the start, as in "to 14:45" and "the 15:00 deploy did it". */
const UNCLEAR_LEADS: ReadonlySet<string> = new Set(['to', 'the', 'to the', 'until the', 'till the'])

/** Throws a Refusal for a correction that's a time of day and nothing else, because that may be the start or the end. */
export function refuseBareTime(text: string): void {
  const roles = placeValues(text, true)
  const [only, other] = roles.filter(({ role }) => role === 'time')
  if (
    only?.value.kind !== 'time' ||
    other ||
    (/\w/.test(only.before) && !UNCLEAR_LEADS.has(only.before.trim().toLowerCase())) ||
    roles.some(({ value }) => namesDay(value))
  )
    return
  const time = only.value.text
  throw badWhen(`Is ${time} when it ended, or when it started?`, [`ended ${time}`, `started ${time}`])
}

/** A change to a logged incident. Throws a Refusal. */
export function readCorrection(text: string, clock: Clock): OutageChange {
  refuseBareTime(text)
  return readChange(text, clock)
}

/** The `length` of a correction. Throws a Refusal for "1:30", which would be read as a time of day. */
export function readNewLength(text: string, clock: Clock): OutageChange {
  if (!/^\d\d?(?::\d\d){1,2}$/.test(text)) return readChange(text, clock)
  const parts = text.split(':').map(Number)
  const seconds = parts.reduce((sum, part) => 60 * sum + part)
  const readings = (parts.length > 2 || seconds === 0 ? [seconds] : [60 * seconds, seconds]).map(lengthAsTyped)
  throw new Refusal('bad-when', `Is that ${readings.join(' or ')}?`, '/slo edit last 57m', readings, 'length')
}

export function readChange(text: string, clock: Clock): OutageChange {
  const { change, outages } = readOption(withDifference(text), clock)
  if (outages.length > 1)
    throw badWhen('That has more times than one incident can have. Tell me one start and one end, or one length.')
  return change
}

/** Outages stand apart by ";". In released buttons, what follows a ">" changes the one before it: "12m > 30%; yesterday 5m". */
export function readOutages(text: string, clock: Clock): readonly Outage[] {
  if (text.split(/[;>]/).length > MOST_OUTAGES) throw badWhen(`I can only read ${MOST_OUTAGES} outages at once.`)
  return text.split(';').flatMap((each, nth) => {
    const isPhase = nth > 0 && each.startsWith(CONTINUES)
    const [first = '', ...changes] = each.slice(isPhase ? CONTINUES.length : 0).split(/(?<!-)>/)
    const { outages, change, when } = readOption(first, clock)
    if (outages.length > 0)
      // A call has its times in UTC, whichever zone they were stated in.
      return outages.map(({ zone, ...outage }) =>
        changes.reduce(
          (last, words) => applyChange(last, readChange(words, clock), clock),
          isPhase ? { ...outage, continues: true } : outage,
        ),
      )
    if (/\bsince\b/i.test(first)) throw badWhen('At what time did it start?')
    const likely = ['5m', '30m'].map((length) =>
      change.end === undefined ? `${when} ${length}`.trim() : `${length} until ${when}`,
    )
    throw badWhen(
      'How long was it down?',
      (change.start ?? change.at) === undefined ? likely : [...likely, `since ${when}`],
    )
  })
}

/** "30%", "a third of users" or "2 of 3". A bare 30 is a percentage, but 0.3 or 1 may be either. Throws a Refusal. */
export function readImpact(text: string, clock: Clock): Pick<OutageChange, 'percent' | 'of'> {
  const lacksNoun = /^[a-z ]+$/i.test(text) && !/ of /i.test(text)
  const withNoun = lacksNoun ? `${text} of users` : text
  const words = Number(text) > 1 ? `${text}%` : withNoun
  const { change, problem, doubts, when } = readReport(withDifference(words), clock)
  if (problem || doubts.length > 0 || when !== '' || change.percent === undefined)
    throw unclearImpact(text) ?? badImpact()
  return omitUndefined({ percent: change.percent, of: change.of })
}

const needsTimes = (part: string) =>
  badWhen(`I need a start and an end for ${quoted(part)}, such as 14:02-14:49, or “since 14:02” if it's still going.`)

/** @param near a time without a day is the one nearest to it. A phase without a start begins at `after`, if there is one */
function readPhase(part: string, clock: Clock, near: number | undefined, after: number | undefined): Outage {
  const { change, outages } = readOption(part, clock)
  if (outages.length > 1) throw badWhen(`Put a “;” between the phases in ${quoted(part)}.`)
  const [first] = valuesIn(change.start ?? change.at ?? '')
  const [last] = valuesIn(change.end ?? '')
  const running = outages[0]?.running
  const hints = { day: change.day, near }
  function range(): Range {
    if (first?.kind === 'range') return readRange(first.parts ?? {}, clock, hints)
    const from = first ? readTime(first.parts ?? {}, clock, hints) : after
    if (from === undefined) throw needsTimes(part)
    if (running) return { from, to: clock.now.epochMilliseconds }
    if (last) return { from, to: readTime(last.parts ?? {}, clock, { near: from }) }
    if (change.seconds === undefined) throw needsTimes(part)
    return { from, to: from + Math.round(change.seconds * 1000) }
  }
  if (change.planned !== undefined) throw badWhen("Planned work can't be a phase. Log it as an incident of its own.")
  const { from, to } = range()
  const day = localOf(from, clock.zone).toPlainDate().toString()
  return omitUndefined({ seconds: (to - from) / 1000, from, day, running, percent: change.percent, of: change.of })
}

/** In "14:00-14:30; 14:30-15:00 yesterday" the day is that of both. Gives a time near which the first phase is before the dated one. */
function beforeDatedPhase(parts: readonly string[], clock: Clock, near: number | undefined): number | undefined {
  const dated = parts.findIndex((part) => valuesIn(part).some(namesDay))
  if (dated < 1) return undefined
  const startOfPart = (at: number): number | undefined =>
    unlessRefused(() => readPhase(parts[at] ?? '', clock, near, undefined))?.from
  const first = startOfPart(0)
  const later = startOfPart(dated)
  return first !== undefined && later !== undefined && first > later ? later - DAY_MS / 2 : undefined
}

/**
 * The outages that are the phases. One without a day follows the one before it, and a zone that only one names holds for all.
 * @param near the incident's start, if it has one already
 * @param usualStart where the first phase begins if it only has a length
 */
export function readPhases(text: string, given: Clock, near?: number, usualStart?: number): readonly Outage[] {
  const parts = text.split(/[;\n]/).filter((part) => part.trim() !== '')
  if (parts.length === 0) throw needsTimes(text)
  if (parts.length > MOST_OUTAGES) throw badWhen(`I can only read ${MOST_OUTAGES} phases at once.`)
  const [zone, ...others] = new Set(parts.flatMap((part) => readOption(part, given).outages[0]?.zone ?? []))
  const clock = zone && others.length === 0 ? { now: given.now, zone } : given
  const phases: Outage[] = []
  const firstNear = beforeDatedPhase(parts, clock, near) ?? near
  for (const part of parts) {
    const { from: start = 0, seconds = 0 } = phases.at(-1) ?? {}
    const end = phases.length > 0 ? start + seconds * 1000 : undefined
    const nearest = readPhase(part, clock, end ?? firstNear, end ?? usualStart)
    // The nearest such time may lie before the previous phase's start. Unless the part names its day, it means the next day.
    const isDayEarly = (nearest.from ?? 0) < start && !valuesIn(part).some(namesDay)
    const phase = isDayEarly ? readPhase(part, clock, (nearest.from ?? 0) + DAY_MS, end) : nearest
    phases.push(end === undefined ? phase : { ...phase, continues: true })
  }
  return phases
}

/** As `readPhases` reads them, on any day and in any zone. */
export const printPhases = (phases: readonly Outage[], zone = 'UTC'): string =>
  phases.map((phase) => printPhase(phase, zone)).join('; ')

/** @param suffix follows the time. Pass '' where the zone is known. */
export function printPhase(
  { from = 0, seconds, running, percent, of }: Outage,
  zone: string,
  suffix = ` ${zone}`,
): string {
  const time = running
    ? `since ${dateTimeText(from, zone)}${suffix}`
    : rangeText({ from, to: from + seconds * 1000 }, zone, suffix)
  return [time, printImpact(omitUndefined({ percent, of }))].filter(Boolean).join(' ')
}

/** A list of outages in groups, each of which is one incident. */
export function groupedByIncident(outages: readonly Outage[]): readonly (readonly [Outage, ...Outage[]])[] {
  const groups: [Outage, ...Outage[]][] = []
  for (const outage of outages) {
    const last = groups.at(-1)
    if (outage.continues && last) last.push(outage)
    else groups.push([outage])
  }
  return groups
}
