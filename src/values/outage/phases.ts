// Reads and prints the phases of one incident: "19:02-23:20; 23:20-00:16 50%; since 01:00 10%".

import { omitUndefined } from '../../lib/omit-undefined.ts'
import { quoted, unlessRefused } from '../../lib/refusal.ts'
import { DAY_MS, dateTimeText, localOf, type Range, rangeText, readRange, readTime } from '../time.ts'
import type { Clock } from '../types.ts'
import { namesDay, valuesIn } from '../values.ts'
import { readOption } from './options.ts'
import { printImpact } from './print.ts'
import { MOST_OUTAGES } from './report.ts'
import { badWhen, type Outage } from './types.ts'

const needsTimes = (part: string) =>
  badWhen(`I need a start and an end for ${quoted(part)}, such as 14:02-14:49, or “since 14:02” if it's still going.`)

/** @param near a time without a day is the one nearest to it. A phase without a start begins at `after`, if there is one */
function readPhase(part: string, clock: Clock, near: number | undefined, after: number | undefined): Outage {
  const { change, outages } = readOption(part, clock)
  if (outages.length > 1) throw badWhen(`Put a “;” between the phases in ${quoted(part)}.`)
  const [first, last] = [change.start ?? change.at, change.end].map((each) => valuesIn(each ?? '')[0])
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
  const [first, later] = [0, dated].map(
    (at) => unlessRefused(() => readPhase(parts[at] ?? '', clock, near, undefined))?.from,
  )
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
