// Loads the unconfirmed outages for `listIncidents`, and counts them as a budget does, so that lists and budgets agree.

import { SAME_OUTAGE } from '../../../../assistant/talk/reading/told-phase.ts'
import { viewerOf } from '../../../../core/access/viewer.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import type { SloRow } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Incident } from '../../../store/slos.ts'
import { loadSlos } from '../command-context.ts'
import { computeSpending } from '../ledger.ts'
import type { ListContext } from '../pending/channel-list.ts'
import { addsToCovered, remainderOf } from '../pending/groups.ts'
import {
  isAccountedFor,
  isListed,
  isOnSlo,
  isSharedReview,
  isUpdate,
  sizedIncident,
  type UnloggedOutage,
} from '../pending/impact.ts'
import { assessBudget } from '../pending/verdict.ts'
import { figuresKey } from '../phases.ts'
import { timeToDetect } from './detection.ts'
import { type LoggedRecord, type TotalledRecord, type UnconfirmedRecord, unconfirmedRecord } from './record.ts'

/** Leaves out what somebody has logged separately, and what another channel has told that this one has too. */
export async function withoutRepeats(
  all: readonly UnloggedOutage[],
  clock: Clock,
  context: ListContext,
): Promise<UnloggedOutage[]> {
  const hit = (await loadSlos(context)).filter((slo) => all.some((each) => isOnSlo(each, slo)))
  const from = Math.min(...all.map(({ startsAt }) => startsAt)) - DAY_MS
  const logged = await withStore(context, ({ slos }) => slos.incidentsOn(hit, from, clock.now.epochMilliseconds + 1))
  const bySlo = Map.groupBy(
    logged.filter(({ planned }) => !planned),
    ({ slo }) => slo,
  )
  function isRepeat(outage: UnloggedOutage): boolean {
    const { slo, kind, incident, isElsewhere } = outage
    const here = slo && isElsewhere ? all.filter((each) => !each.isElsewhere && isOnSlo(each, slo)) : []
    const others = [...(bySlo.get(slo?.id ?? '') ?? []), ...compact(here.map((each) => each.incident))]
    if (!incident) return kind !== 'review' && kind !== 'sum' && isAccountedFor(outage, others, clock)
    if (remainderOf(outage, others, clock, SAME_OUTAGE)) return false
    const told = sizedIncident(outage, clock.now.epochMilliseconds)
    return !told || !addsToCovered(outage, told, others, clock)
  }
  return all.filter((each) => !isRepeat(each))
}

/** Gives each outage the lines of its review that the viewer may read. */
export async function withLines(all: readonly UnloggedOutage[], context: ListContext): Promise<UnconfirmedRecord[]> {
  const keys = all.map(({ review }) => review)
  const rows = await withStore(context, ({ outages }) => outages.lines(viewerOf(context.asker), keys))
  const linesOf = Map.groupBy(
    rows.filter(({ kind }) => kind !== 'zone' && kind !== 'facts'),
    ({ place, review }) => `${place} ${review}`,
  )
  const byReview = Map.groupBy(all, ({ review }) => review)
  return all.map((origin) => {
    const { review, toldIn, name, startsAt, incident, isElsewhere = false } = origin
    const lines = linesOf.get(`${toldIn} ${review}`) ?? []
    const ofReview = byReview.get(review) ?? []
    const others = ofReview.flatMap((each) => (each.startsAt !== startsAt && each.incident) || [])
    return {
      ...unconfirmedRecord(origin, lines),
      outage: ofReview.some((each) => each.name !== name) ? review : undefined,
      isHidden: isElsewhere && !lines[0] && !isSharedReview(origin),
      timeToDetect:
        incident &&
        timeToDetect(
          incident,
          [incident, ...others].sort((a, b) => a.startsAt - b.startsAt),
          lines,
        ),
    }
  })
}

/**
 * Marks those as counted that are in the likely figure of these SLOs.
 * Prometheus plays no part, since a list has a measured SLO's incidents too.
 */
export function countInPeriod(
  all: readonly UnconfirmedRecord[],
  logged: readonly LoggedRecord[],
  slos: readonly SloRow[],
  period: Period,
  clock: Clock,
): UnconfirmedRecord[] {
  // A budget returns copies of the rows.
  const identity = ({ key, part, name, startsAt }: UnloggedOutage): string => `${key} ${part} ${name} ${startsAt}`
  const parts = new Map<string, Incident | undefined>()
  const origins = all.map(({ origin }) => origin)
  for (const slo of slos.filter((each) => origins.some((origin) => isOnSlo(origin, each)))) {
    const incidents = logged.flatMap((each) => (each.slo === slo ? each.incident : []))
    const of = { slo, target: slo.target, period, traffic: undefined, incidents, clock }
    const { counted } = assessBudget({ ...of, ...computeSpending(of) }, origins)
    for (const each of counted.filter(isListed)) parts.set(identity(each), each.incident)
  }
  return all.map((each) => {
    const incident = parts.get(identity(each.origin))
    if (incident) return { ...each, incident, counts: 'counted' }
    return each.counts === 'counted' ? { ...each, counts: 'uncounted' } : each
  })
}

/** Gives an incident the figures of an update that waits for a press, as budgets do. */
export function withUpdate(old: TotalledRecord, rows: readonly UnloggedOutage[]): TotalledRecord {
  const isFor = (row: UnloggedOutage): boolean => isOnSlo(row, old.slo) && row.of === figuresKey(old.incident)
  const update = rows.find((row) => isUpdate(row) && !row.isDismissed && isFor(row))
  if (!update?.incident) return old
  const { startsAt, endsAt, clocked, share, phases, planned, failed } = update.incident
  const incident = { ...old.incident, startsAt, endsAt, clocked, share, phases, planned, failed }
  if (old.status === 'unconfirmed') return { ...old, startsAt, incident, update }
  const proposed = { instead: [old.incident], isOfChannel: true }
  return { ...old, startsAt, incident: { ...incident, proposed }, stored: old }
}
