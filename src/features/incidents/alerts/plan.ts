// Works out the edits that bring an SLO's record in step with its alerts. It's all pure.
//
// An outage is the alerts' until people change its figures, log it or dismiss it. From then on, its alerts can only keep it running, or
// become bad news about it.

import { isDeepStrictEqual } from 'node:util'
import { compare, ratio } from '../../../lib/math/rational.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { mapFields } from '../../../store/incident-fields.ts'
import type { BadNews, Edit, Incident, Origin, Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { MOST_PHASES } from '../../../values/outage/types.ts'
import { DAY_MS } from '../../../values/time.ts'
import { isWorse } from '../../record/bad-news.ts'
import { endOf, inSequence, phasesBetween } from '../../record/phases.ts'
import type { Reader } from '../../record/reader.ts'
import { added, addedNews, changed, deleted, naming, newIncident, newReview } from '../../record/rows.ts'
import { impactRatio, isOpen } from '../../record/size.ts'
import { swallows } from '../log/known.ts'
import { type Firing, FULL_IMPACT, firingUntil, GAP_MS, lastOf, outagesOf, phasesOf, seenUntil } from './firings.ts'

/** An alert that began earlier is ignored, and an outage that did stays as it is. Rows are kept longer, so no outage loses a part. */
export const OLDEST_MS = 30 * DAY_MS
/** Each saved sign is an entry in the log, so an alert that is repeated more often than this only gets some saved. */
const SIGN_EVERY_MS = 5 * 60_000

/** What the record has for one SLO's alerts. */
export interface Known {
  readonly slo: SloRow
  readonly firings: readonly Firing[]
  /** The outages that are still the alerts', by their numbers. */
  readonly untouched: readonly Incident[]
  /** By the id that an alert is linked to: the incident that people have made of that. */
  readonly touched: ReadonlyMap<string, Incident>
  /** When people last changed each of those, or answered bad news about it. */
  readonly answeredAt: ReadonlyMap<string, Ms>
  readonly badNews: readonly BadNews[]
  /** What people have logged as planned. */
  readonly plannedWork: readonly Incident[]
  /** The untouched outages that planned work may still take in: they're running, and people have added nothing to them. */
  readonly absorbable: ReadonlySet<Incident>
}

/** One outage's part of the plan. */
export interface Step {
  readonly outage: Incident
  /** The ids of the alerts that aren't linked to it yet. */
  readonly unlinked: readonly string[]
  readonly edits: readonly Edit[]
  /** The untouched outages that become a part of it. */
  readonly joined?: readonly Incident[]
  /** Its edits only say that it's still firing. */
  readonly isSign?: boolean
  /** People have to end it, although its alerts are over. */
  readonly awaitsEnd?: boolean
}

type Changes = Pick<Step, 'edits' | 'isSign'>

const originAt = ({ place }: SloRow, now: Ms): Origin => ({
  toldIn: place,
  thread: null,
  audience: 'public',
  toldBy: 'alert',
  author: '',
  toldAt: now,
})

/** How much later a firing outage's last sign is in `after`. Undefined if the phases differ in anything else. */
function signLaterBy(before: readonly Phase[], after: readonly Phase[]): Ms | undefined {
  const old = before.at(-1)
  const next = after.at(-1)
  if (old?.kind !== 'timed' || next?.kind !== 'timed' || !old.firingUntil || !next.firingUntil) return undefined
  const moved = before.with(-1, { ...old, end: next.end, firingUntil: next.firingUntil })
  const later = next.firingUntil - old.firingUntil
  return later >= 0 && isDeepStrictEqual(moved, after) ? Math.max(later, next.end - old.end) : undefined
}

/** Gives an outage or its bad news these phases, unless they're the same or only have a slightly later last sign. */
function withPhases(kind: 'incident' | 'news', row: Incident | BadNews, phases: readonly Phase[]): Changes {
  const later = signLaterBy(row.phases, phases)
  if (isDeepStrictEqual(row.phases, phases) || (later ?? Infinity) < SIGN_EVERY_MS) return { edits: [] }
  return { edits: [naming(['start', 'end', 'share'], changed(kind, row, { phases }))], isSign: later !== undefined }
}

const unlinkedOf = (firings: readonly Firing[], { id }: Incident): string[] =>
  firings.filter(({ outage }) => outage !== id).map((firing) => firing.id)

function newOutage(firings: readonly Firing[], slo: SloRow, reader: Reader): Step {
  const review = newReview(reader)
  const figures = {
    phases: phasesOf(firings),
    failed: null,
    counts: 'yes',
  } as const
  const outage = newIncident(
    {
      ...figures,
      ...originAt(slo, reader.now),
      review: review.id,
      slo: slo.id,
    },
    reader,
  )
  return {
    outage,
    unlinked: unlinkedOf(firings, outage),
    edits: [added('incident', outage), added('review', review)],
  }
}

const removal = (outage: Incident, joinedInto: string | null): Edit =>
  naming(['removal'], changed('incident', outage, { isRemoved: true, joinedInto }))

const newsAbout = (outages: readonly Incident[], { badNews }: Known): BadNews[] =>
  badNews.filter(({ incident }) => outages.some(({ id }) => id === incident))

/**
 * Gives an outage that only alerts have told of their current phases. A late alert may bridge several outages. The first one stays, and
 * takes what people have added to the others.
 */
function updatedOutage(
  firings: readonly Firing[],
  [outage, ...joined]: [Incident, ...Incident[]],
  known: Known,
): Step {
  const phases = phasesOf(firings)
  const unlinked = unlinkedOf(firings, outage)
  // An Undo has given the outage back to its alerts, so they no longer dispute it. The next round does the rest.
  const ownNews = newsAbout([outage], known).find(({ toldBy }) => toldBy === 'alert')
  if (ownNews) return { outage, unlinked, edits: [deleted('news', ownNews)] }
  if (joined.length === 0) return { outage, unlinked, ...withPhases('incident', outage, phases) }
  const fields = mapFields((name) => [outage, ...joined].find((each) => each[name])?.[name] ?? null)
  const edits = [
    naming(['start', 'end', 'share'], changed('incident', outage, { phases, ...fields })),
    ...joined.map((each) => removal(each, outage.review)),
    ...newsAbout(joined, known).map((news) => changed('news', news, { incident: outage.id })),
  ]
  return { outage, unlinked, edits, joined }
}

/** Whether these alerts were planned work: as with a report, they have ended, and lie wholly inside that work at no larger impact. */
function wasPlanned(firings: readonly Firing[], { plannedWork }: Known, now: Ms): boolean {
  if (firings.some(({ ending }) => ending !== 'known')) return false
  return plannedWork.some((work) => swallows(work, { phases: phasesOf(firings), failed: null, counts: 'yes' }, now))
}

/** Gives each group of alerts the outages that lie in its time, or a new one. */
function* untouchedSteps(firings: readonly Firing[], known: Known, reader: Reader): Iterable<Step> {
  const unclaimed = new Set(known.untouched)
  for (const group of outagesOf(firings)) {
    const { from } = group[0] as Firing
    const to = lastOf(group)
    const continuing = [...unclaimed].filter(({ startsAt, endsAt }) => startsAt <= to && from <= Number(endsAt))
    if (continuing.every((each) => known.absorbable.has(each)) && wasPlanned(group, known, reader.now)) continue
    for (const each of continuing) unclaimed.delete(each)
    const [first, ...others] = continuing
    yield first ? updatedOutage(group, [first, ...others], known) : newOutage(group, known.slo, reader)
  }
  // Its alerts have turned out to be planned work, or to end in the instant in which they began.
  for (const outage of unclaimed) {
    const edits = [removal(outage, null), ...newsAbout([outage], known).map((news) => deleted('news', news))]
    yield { outage, unlinked: [], edits }
  }
}

/** Keeps people's unconfirmed outage running while its alerts fire. After that it goes quiet, as their reports do. */
function keptRunning(outage: Incident, firings: readonly Firing[]): Changes {
  if (outage.isLogged) return { edits: [] }
  const { firingUntil: _, ...last } = outage.phases.at(-1) as TimedPhase
  const until = firingUntil(firings)
  const end = Math.max(last.end, until ? seenUntil(last.start, lastOf(firings)) : lastOf(firings))
  const phase = { ...last, end, ...(until && { firingUntil: until }) }
  return { ...withPhases('incident', outage, outage.phases.with(-1, phase)), isSign: true }
}

/** Alerts that go on after the end which people have given an outage are bad news about it. */
function afterItsEnd(outage: Incident, firings: readonly Firing[], known: Known, now: Ms): Changes {
  const { end, share } = outage.phases.at(-1) as TimedPhase
  const news = newsAbout([outage], known).find(({ toldBy }) => toldBy === 'alert')
  const laterFirings = firings
    .filter(({ to }) => to > end)
    .map((each) => ({ ...each, from: Math.max(each.from, end) }))
  if (!news && lastOf(laterFirings) <= (known.answeredAt.get(outage.id) ?? 0)) return { edits: [] }
  const phasesUntilEnd = phasesBetween((news ?? outage).phases as TimedPhase[], -Infinity, end)
  const room = Math.max(1, MOST_PHASES - phasesUntilEnd.length)
  const combined = [
    ...phasesUntilEnd,
    ...phasesOf(laterFirings, room).map((phase) => ({ ...phase, share: phase.share ?? share })),
  ]
  const phases = unlessRefused(() => inSequence(combined)) ?? combined
  const figures = { phases, failed: outage.failed, counts: 'yes' } as const
  if (!isWorse(figures, outage, now)) return { edits: news ? [deleted('news', news)] : [] }
  return news ? withPhases('news', news, phases) : { edits: [addedNews(outage, figures, originAt(known.slo, now))] }
}

/**
 * Whether new alerts may join an outage that people have taken over. After a dismissal, a removal or a move, the next alert is an
 * outage of its own. Planned work may overrun.
 */
const takesAlerts = (outage: Incident, { slo }: Known, now: Ms): boolean =>
  (outage.counts === 'yes' || (outage.counts === 'planned' && !outage.phases.some(isOpen))) &&
  !outage.isRemoved &&
  outage.slo === slo.id &&
  outage.startsAt > now - OLDEST_MS &&
  outage.phases.every(({ kind }) => kind === 'timed')

/**
 * Whether a new alert says that more is failing than people's outage and its own alerts do, such as 100% beside 5%. It stays apart then,
 * since it would count at their impact. Where all the others have an impact, one without may be 100%.
 */
function saysMore(firing: Firing, outage: Incident, linked: readonly Firing[]): boolean {
  const last = outage.phases.at(-1) as TimedPhase
  if (!last.share || firing.from >= endOf(last)) return false
  const impact = firing.impact ?? (linked.every((each) => each.impact !== null) ? FULL_IMPACT : 0)
  const isLargest = linked.every((each) => impact > (each.impact ?? 0))
  return isLargest && compare(ratio(impact, FULL_IMPACT), impactRatio(last.share.value)) > 0
}

/** The new alerts that go on from an incident's own. One that was over before people had their say is news to them, and stays apart. */
function continuingFirings(outage: Incident, linked: readonly Firing[], known: Known): Firing[] {
  const answeredAt = known.answeredAt.get(outage.id) ?? 0
  const continuing: Firing[] = []
  let last = lastOf(linked)
  for (const firing of known.firings) {
    const isNext = firing.from >= outage.startsAt && firing.from <= last + GAP_MS
    if (firing.outage !== null || !isNext || firing.to <= answeredAt || saysMore(firing, outage, linked)) continue
    continuing.push(firing)
    last = Math.max(last, firing.to)
  }
  return continuing
}

/**
 * Yields what to save for each outage: first for those that people have taken over, then for the alerts that are left. Steps are made
 * one at a time, since there may be hundreds.
 */
export function* planSteps(known: Known, reader: Reader): Iterable<Step> {
  const { now } = reader
  const byOwner = Map.groupBy(known.firings, ({ outage }) => known.touched.get(outage ?? ''))
  const unassigned = new Set(byOwner.get(undefined))
  for (const [outage, linked] of [...byOwner].reverse()) {
    if (!outage || !takesAlerts(outage, known, now)) continue
    const fresh = continuingFirings(outage, linked, known).filter((firing) => unassigned.delete(firing))
    const firings = [...linked, ...fresh]
    const step = { outage, unlinked: unlinkedOf(fresh, outage) }
    if (!outage.phases.some(isOpen)) yield { ...step, ...afterItsEnd(outage, firings, known, now) }
    else yield { ...step, ...keptRunning(outage, firings), awaitsEnd: firingUntil(firings) === undefined }
  }
  yield* untouchedSteps([...unassigned], known, reader)
}
