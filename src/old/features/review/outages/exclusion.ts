// Takes an outage out of the budget, or counts it again, in one transaction.

import { lacksEnd } from '../../../../assistant/talk/reading/told-phase.ts'
import { OPEN } from '../../../../core/access/rules.ts'
import { withStore } from '../../../../core/with-store.ts'
import { barePhase } from '../../../../imports/flat-incident.ts'
import { placeKey } from '../../../../slos/choose.ts'
import { asUpkeep } from '../../../../store/attempt.ts'
import { nextRevisionColumns } from '../../../../store/revisions.ts'
import type { Act, IncidentRow, Ms, OutageRow, SloRow, StoredOutage } from '../../../../store/schema.ts'
import { outageNumberIn } from '../../../../values/pointer.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Entry } from '../../../store/decisions.ts'
import { type Exclusion, keyOf } from '../../../store/outage-writes.ts'
import { auditColumns, INCIDENT_COLUMNS } from '../../slo/history.ts'
import { checkTime } from '../../slo/incident-time.ts'
import { hasReview, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { listingColumns, parseReviewListing } from '../../slo/pending/listing.ts'
import { sortedPhases } from '../../slo/phases.ts'
import { loadListed } from '../record/channel.ts'
import { missingSlots } from '../record/facts.ts'
import { unloggedIncidents } from '../record/review.ts'
import { planGainedTime } from './counted.ts'
import { joinWrites, type OutageWrites } from './rows.ts'

export interface Counting {
  readonly isCounted: boolean
  /** One outage of a review. By default it's all of them. */
  readonly part?: number | undefined
  /** Whoever decided knew of nothing after this time. */
  readonly until?: Ms | undefined
  readonly isPlanned?: boolean
}

/** Notes which phases an exclusion is for, and gives a row to any time that the outage has gained since its button was shown. */
async function planExcludedPhases(
  row: OutageRow,
  { part, until = Infinity, isPlanned }: Counting,
  context: Context,
): Promise<OutageWrites> {
  const old = parseReviewListing(row)
  if (!old || old.joined || row.audience !== 'channel') return {}
  const review = await loadListed({ subject: old.subject, review: row.review }, context)
  const incidents = unloggedIncidents(review).filter(({ id }) => id === (part ?? id))
  const phases = sortedPhases(incidents)
    .filter(({ clocked, startsAt }) => clocked && startsAt < until)
    .map(barePhase)
  const dismissed = part === undefined ? phases : [...(old.dismissed ?? []), ...phases]
  // An outage that only has a start makes no incident.
  const hasOnlyStart = incidents.length === 0 && review.facts?.some((facts) => missingSlots(facts).includes('end'))
  if (old.kind === 'sum' && !hasOnlyStart) return {}
  const hasNoEnd = hasOnlyStart || incidents.some(({ endsAt }) => endsAt === null) || old.ranges?.some(lacksEnd)
  const mayRevive = hasNoEnd && !isPlanned && old.revivesAfter !== 0
  const revivesAfter = mayRevive ? context.asker.now.epochMilliseconds : old.revivesAfter && 0
  const listing = { ...old, dismissed, revivesAfter }
  const gained = await planGainedTime({ ...review, incidents }, phases, context)
  return joinWrites({ listed: [{ ...row, ...listingColumns(listing) }] }, gained)
}

/** An outage's figures now stay for good. An amendment's 30 days begin, and a hold covers the talk that was written until then. */
function retentionAfter(row: StoredOutage, { until = Infinity }: Counting, now: Ms): Partial<Exclusion['to']> {
  if (row.number !== null) return { isLasting: 1, ...(row.part === 0 && !hasReview(row) && { changedAt: now }) }
  if (!row.isLasting) return {}
  return { changedAt: row.kind === 'unread' ? Math.min(now, until) : now }
}

/** False if it was like that already. */
export async function countRow(row: StoredOutage, counting: Counting, context: Context): Promise<boolean> {
  const { isCounted, part } = counting
  const now = context.asker.now.epochMilliseconds
  const phases = isCounted ? {} : await planExcludedPhases(row, counting, context)
  const exclusion = {
    ...keyOf(row),
    part,
    to: { ...retentionAfter(row, counting, now), isCounted: isCounted ? 1 : 0 },
  } as const
  return withStore(context, async ({ reviews }) => {
    // An excluded outage's lines expire again, and their 30 days begin now.
    await asUpkeep(() => reviews.touch(row, now))
    return reviews.commit({ ...phases, exclusion })
  })
}

/** The audit log's entry for a decision on an outage, in the asker's channel. */
export function auditEntryFor({ slo, label, numberedIn, kind }: UnloggedOutage, act: Act, { asker }: Context): Entry {
  const here = placeKey(asker)
  const outage = numberedIn === here.place ? outageNumberIn(label) : undefined
  return { ...here, act, slo: slo?.place === here.place ? slo.id : null, outage: outage ?? null, details: { kind } }
}

/** An open SLO's channel has the last word, so it can count again what another channel has excluded. False if none has. */
async function overruleExclusion({ slo, label }: UnloggedOutage, context: Context): Promise<boolean> {
  const here = placeKey(context.asker)
  if (slo?.shared !== OPEN || slo.place !== here.place) return false
  return withStore(context, async ({ outages, reviews }) => {
    const rows = await outages.open(here, context.asker.now.epochMilliseconds)
    const row = rows.find(({ numberedIn, number }) => numberedIn === here.place && number === outageNumberIn(label))
    if (!row || row.isCounted) return false
    const { place, review, part } = row
    return reviews.commit({ exclusion: { ...here, place, review, part, to: { isCounted: 1 } } })
  })
}

/** Another channel mustn't learn of this one, so its row stays as it is, and the decision only holds here. */
export async function countElsewhere(outage: UnloggedOutage, isCounted: boolean, context: Context): Promise<boolean> {
  const entry = auditEntryFor(outage, isCounted ? 'include' : 'exclude', context)
  const isOverruled = isCounted && (await overruleExclusion(outage, context))
  return withStore(context, async ({ decisions }) => {
    const replaces = (await decisions.inForce(entry)).find(({ governs }) => governs === outage.key)
    if (isCounted === (replaces === undefined)) return isOverruled
    return (await decisions.decide(entry, { governs: outage.key, replaces, isEnd: isCounted })) !== undefined
  })
}

/** False if it was like that already. */
export async function countLogged(
  slo: SloRow,
  number: number,
  planned: IncidentRow['planned'],
  context: Context,
): Promise<boolean> {
  const { workspace, place } = slo
  return withStore(context, async ({ slos }) => {
    const row = await slos.incident(workspace, place, number)
    if (!row || row.planned === planned) return false
    if (!planned) checkTime({ ...row, planned }, context.asker.now.epochMilliseconds)
    return slos.change({
      ...row,
      planned,
      ...auditColumns(context.asker),
      ...nextRevisionColumns(row, INCIDENT_COLUMNS),
    })
  })
}
