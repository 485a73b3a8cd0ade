// Keeps the outages that a language model has had counted on the channel's list, until a review or the ledger takes them over.

import { hash } from 'node:crypto'
import type { Context } from '../../../declarations/context.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { ChannelReviewRow, Ms, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { incidentToOutages } from '../../slo/incident-time.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { type Count, hasReview, isAccountedFor, isOnSlo, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { withoutRecounted } from '../../slo/pending/load.ts'
import { remainderOf } from '../../slo/pending/verdict.ts'
import { sortedPhases, splitIntoPhases, withPhases } from '../../slo/phases.ts'
import { FULLY_COVERED, overlap, RELAPSE_MS, sameness, uncoveredPart } from '../../slo/same-outage.ts'
import { byService, type Snapshot } from '../record/review.ts'
import { findRow, nextWeekdayMorning, originOf, putRow, removeRow } from './rows.ts'

/** The channel's own, dismissed ones too. */
export const loadCounted = async (context: Context): Promise<UnloggedOutage[]> =>
  (await loadChannelList(context)).filter(({ kind, isElsewhere }) => kind === 'counted' && !isElsewhere)

/** An incident as outages without anybody's words or names. */
export const figuresOf = (incident: Incident, clock: Clock): Outage[] =>
  incidentToOutages({ ...incident, severity: null, lead: null, proposed: undefined }, clock).map((each) =>
    each.running ? { ...each, seconds: 0 } : each,
  )

type Source = Partial<Pick<UnloggedOutage, 'key' | 'review' | 'thread' | 'link' | 'origin' | 'seenAt' | 'percent'>>

/**
 * Its key is a digest of its figures, so two replicas store it once, and "Don't count it" never covers other times.
 * @param outage an incident, or only a start if nobody knows the end
 * @param source the row that it comes from, whose thread and reminder it keeps
 */
async function putCounted(
  outage: Incident | Ms,
  slo: SloRow | undefined,
  source: Source,
  clock: Clock,
  context: Context,
): Promise<string> {
  const figures =
    typeof outage === 'number'
      ? { about: outage, during: { from: outage, to: outage + 60_000 } }
      : { reported: figuresOf(outage, clock) }
  const review = hash('sha256', JSON.stringify([slo?.name, figures]), 'base64url').slice(0, 12)
  const { origin = originOf(context.asker), thread = origin.thread, link, seenAt, percent } = source
  const { remindAt = nextWeekdayMorning(clock) } = (source.key && (await findRow(source.key, context))) || {}
  const ofReview = source.review === source.key ? null : source.review
  const columns = { review, kind: 'counted', thread, ofReview, remindAt, isLasting: 1, toldBy: 'members' } as const
  await putRow(columns, { ...figures, zone: clock.zone, origin, link, seenAt, percent }, slo, context)
  return review
}

/** Cuts a row down to what is left of it. The new row is written first, so that a failure loses nothing. */
async function shrink(row: UnloggedOutage, rest: Incident | undefined, clock: Clock, context: Context): Promise<void> {
  if (rest && rest === row.incident) return
  const key = rest && (await putCounted(rest, row.slo, row, clock, context))
  if (key !== row.key) await removeRow(row.key, context)
}

const isOf =
  (slo: SloRow | undefined, { asker }: Context) =>
  (row: UnloggedOutage): boolean =>
    slo && row.slo ? isOnSlo(row, slo) : row.thread === asker.conversation?.id

/** Another thread may only have seen a part of the outage, so its count has to have most of that time. */
const isRecountOf = ({ incident }: UnloggedOutage, count: Incident, clock: Clock): boolean =>
  !!incident &&
  count.clocked === 1 &&
  (incident.endsAt ? !uncoveredPart(incident, [count], clock) : sameness(count, incident, clock) === 'same')

/** Drops the phases of earlier counts that this one replaces, except from the rows that it has just written. */
export async function dropRecounted(
  count: Count,
  clock: Clock,
  context: Context,
  written: readonly string[] = [],
): Promise<void> {
  for (const row of (await loadCounted(context)).filter(isOf(count.slo, context))) {
    const isOwn = row.thread === context.asker.conversation?.id
    if (row.isDismissed || written.includes(row.key)) continue
    const rivals = count.incidents.filter((each) => isOwn || isRecountOf(row, each, clock))
    if (count.replacesAll && isOwn) await removeRow(row.key, context)
    else if (row.incident) await shrink(row, withoutRecounted(row.incident, rivals, clock), clock, context)
  }
}

/**
 * Stores what a count adds to the incidents that are known or dismissed.
 * @param review the key of the review that it will belong to, unless that has an outage already
 */
export async function storeCount(
  count: Count,
  known: readonly Incident[],
  source: Source,
  clock: Clock,
  context: Context,
): Promise<void> {
  const { slo, incidents, openStart, openPercent: percent } = count
  const rows = (await loadChannelList(context))
    .filter((each) => hasReview(each) && !each.isElsewhere)
    .filter(isOf(slo, context))
  const settled = rows.flatMap(({ kind, isDismissed, incident, seenAt = 0 }) => {
    if (!incident || !(isDismissed || kind !== 'counted') || (kind !== 'counted' && known[0])) return []
    // Whatever had no end only stands for the outage that was going on then.
    return incident.endsAt
      ? incident
      : incidents.flatMap(splitIntoPhases).filter((it) => isDismissed && it.startsAt <= seenAt && overlap(it, incident))
  })
  const written: string[] = []
  for (const incident of incidents) {
    const part = incident.planned ? undefined : uncoveredPart(incident, [...known, ...settled], clock, FULLY_COVERED)
    const isSame = (row: UnloggedOutage) =>
      row.thread === context.asker.conversation?.id
        ? row.incident && overlap(row.incident, incident, count.isApart || incidents[1] ? 0 : RELAPSE_MS)
        : isRecountOf(row, incident, clock)
    const earlier = rows.find((row) => row.kind === 'counted' && !row.isDismissed && isSame(row))
    // The phases that this count says nothing of stay with their outage.
    const rest =
      part?.clocked &&
      !count.replacesAll &&
      earlier?.incident?.clocked &&
      withoutRecounted(earlier.incident, incidents, clock)
    const whole =
      rest &&
      !part.failed &&
      !rest.failed &&
      withPhases({ ...part, openShare: part.openShare ?? rest.openShare }, sortedPhases([part, rest]))
    if (part)
      written.push(
        await putCounted(whole || part, slo, { ...source, ...earlier, seenAt: source.seenAt }, clock, context),
      )
    if (whole && earlier && !written.includes(earlier.key)) await removeRow(earlier.key, context)
  }
  const isDismissed = rows.some((row) => row.isDismissed && row.startsAt === openStart)
  if (openStart && !isDismissed) written.push(await putCounted(openStart, slo, { ...source, percent }, clock, context))
  await dropRecounted(count, clock, context, written)
}

/** Drops the counted time that a review's incidents have. Returns the rows that had some. */
export async function dropCounted(review: Snapshot, context: Context): Promise<ChannelReviewRow[]> {
  const all = review.incidents[0] ? await loadCounted(context) : []
  const taken: (ChannelReviewRow | undefined)[] = []
  for (const { slo, incidents } of all[0] ? byService(review) : [])
    for (const row of all.filter(isOf(slo, context)).filter(({ isDismissed }) => !isDismissed)) {
      const rest = remainderOf(row, incidents, review.clock)
      if (row.incident ? rest === row.incident : !isAccountedFor(row, incidents, review.clock)) continue
      taken.push(await findRow(row.key, context))
      await shrink({ ...row, review: row.key }, rest, review.clock, context)
    }
  return compact(taken)
}
