// Reads what people had told of an outage that lacked a start or an end. Schema 29 only had that in a review's `facts` line.

import type { Ms } from '../../schema.ts'
import type { Phase, Range } from '../ranges.ts'
import { keyOf } from './affected.ts'
import {
  DAY_MS,
  type Old,
  type OldFacts,
  type OldMoment,
  type OldOutage,
  type ReviewLine,
  reviewName,
} from './old.ts'
import { noonOf, toldShare } from './phases.ts'
import type { Told } from './told.ts'

const HALF_DAY = 720
/** People round up, and clocks differ. */
const LEEWAY_MS = 300_000
const NIGHT_ENDS = 540

const zoned = (at: Ms, zone: string): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone)

/** The instants that a time may mean, the earliest first. Without a day, those are in the 24 hours before it was told. */
function instantsOf(moment: OldMoment, facts: OldFacts): Ms[] {
  const { at, minutes, mayBePm, zone = facts.zone, day = facts.day } = moment
  if (minutes === undefined) return at === undefined ? [] : [at]
  const times = mayBePm ? [minutes % HALF_DAY, (minutes % HALF_DAY) + HALF_DAY] : [minutes]
  const date = day ? Temporal.PlainDate.from(day) : zoned(facts.toldAt, zone).toPlainDate().subtract({ days: 1 })
  // A night belongs to the day on which it begins.
  const mayBeNextDay = (time: number): boolean => !day || (facts.part === 'night' && !moment.day && time < NIGHT_ENDS)
  const all = [...times, ...times.filter(mayBeNextDay).map((time) => time + 2 * HALF_DAY)].map(
    (time) => date.toPlainDateTime().add({ minutes: time }).toZonedDateTime(zone).epochMilliseconds,
  )
  const latest = facts.toldAt + LEEWAY_MS
  const begun = all.filter((each) => each <= latest && (day || each > latest - DAY_MS))
  return begun.length > 0 ? begun : all
}

/** A time such as "4:10" spans both halves of the day. */
function rangeOf(moment: OldMoment | undefined, facts: OldFacts): Range<Ms> | undefined {
  const instants = moment ? instantsOf(moment, facts) : []
  if (instants.length === 0) return undefined
  return { low: Math.min(...instants), high: Math.max(...instants), isStated: instants.length === 1 }
}

function openPhase(facts: OldFacts): Phase {
  const { toldAt, zone, day } = facts
  const share = toldShare(facts.share)
  const start = rangeOf(facts.start, facts)
  if (start)
    return { kind: 'timed', start, end: { low: start.high, high: null, isStated: false }, isRunning: false, share }
  const end = rangeOf(facts.end, facts)
  const length = { low: 0, high: null, isStated: false }
  if (!end) return { kind: 'untimed', day: noonOf(day, { at: toldAt, zone }), length, share }
  const low = zoned(end.low, zone).startOfDay().epochMilliseconds
  return { kind: 'timed', start: { low, high: end.low, isStated: false }, end, isRunning: false, share }
}

export const toldByFacts = (facts: OldFacts): Told => ({
  phases: [openPhase(facts)],
  failed: facts.failed ? Number(facts.failed) : null,
  counts: 'yes',
  account: undefined,
  severity: facts.severity || null,
  lead: null,
  isRead: false,
})

/** Whole facts had made an incident, which has their figures unless it was removed. */
function areOpen({ start, end, seconds, isRunning, share }: OldFacts): boolean {
  const areWhole = seconds || (start && (end || isRunning))
  return !areWhole && Boolean(start ?? end ?? share)
}

/** If two people wrote them at once, the later line counted. */
const openFactsIn = (lines: readonly ReviewLine[]): OldFacts[] =>
  (JSON.parse(lines.at(-1)?.text || 'null') as OldFacts[] | null)?.filter(areOpen) ?? []

/**
 * A known incident at its start stands for it, but not just any of its day. Schema 20 took every review without a timed incident for
 * a sum, whose share is doubted.
 */
function withFacts(row: OldOutage, facts: OldFacts): OldOutage {
  const phase = openPhase(facts)
  const review = { ...row, kind: 'review', facts } as const
  if (phase.kind === 'untimed') return review
  const during = { from: phase.start.low - LEEWAY_MS, to: phase.end.low + LEEWAY_MS }
  return { ...review, listing: { ...row.listing, during } }
}

/** Another service than the review's first only got a row with its incident. */
function rowsOfOthers(rows: readonly OldOutage[], all: readonly OldFacts[], old: Old): OldOutage[] {
  const row = rows.find(({ state }) => state !== 'dropped')
  if (!row) return []
  const logged = old.incidents.filter(({ outage }) => outage === row.review).map(({ slo }) => slo)
  const known = [
    ...old.unlogged
      .filter(({ place, review }) => place === row.place && review === row.review)
      .map((it) => it.service),
    ...old.slos.filter(({ id }) => logged.includes(id)).map(({ key }) => key),
  ].map((name) => keyOf(name ?? ''))
  const { zone, subject } = row.listing
  return all
    .filter(({ service }) => service !== '' && !known.includes(keyOf(service)))
    .map((facts) => {
      const listing = { zone, subject: { service: facts.service, ...(subject.window && { window: subject.window }) } }
      return withFacts({ ...row, part: 0, state: 'open', number: null, listing }, facts)
    })
}

const hasFigures = ({ place, review, part }: OldOutage, { unlogged }: Old): boolean =>
  unlogged.some((each) => each.place === place && each.review === review && each.number === part)

/** Gives such facts to their review's row, if that has no figures. */
export function withOpenFacts(old: Old): Old {
  const nameOf = ({ place, review }: { place: string; review: string }): string => reviewName(place, review)
  const lines = Map.groupBy(
    old.lines.filter(({ kind, removed }) => kind === 'facts' && !removed),
    nameOf,
  )
  const rows = Map.groupBy(
    old.outages.filter(({ kind }) => kind === 'review' || kind === 'sum'),
    nameOf,
  )
  const completed = new Map<OldOutage, OldOutage>()
  const others: OldOutage[] = []
  for (const [name, own] of lines) {
    const all = openFactsIn(own)
    if (all.length === 0) continue
    const first = all.find(({ service }) => service === '')
    const row = rows.get(name)?.find(({ state, listing }) => state === 'open' && !listing.ranges)
    if (first && row && !hasFigures(row, old) && own.at(-1)?.incident === null)
      completed.set(row, withFacts(row, first))
    others.push(...rowsOfOthers(rows.get(name) ?? [], all, old))
  }
  return { ...old, outages: [...old.outages.map((row) => completed.get(row) ?? row), ...others] }
}
