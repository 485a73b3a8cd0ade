// Finds the SLO and the times that a graph or a breakdown is about.

import { joinSpans, NOT_CONNECTED, type OutageTimes } from '../../../../burns/spans.ts'
import { type Call, withArguments } from '../../../../core/call.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { Refusal } from '../../../../core/refusal.ts'
import type { TimeSpan } from '../../../../core/services/prometheus.ts'
import { CONNECT_EXAMPLE } from '../../../../prometheus/promql.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { localOf } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Incident } from '../../../store/slos.ts'
import { toldSpan } from '../../slo/burn-match.ts'
import { slosMeant } from '../../slo/command-context.ts'
import { incidentSpan } from '../../slo/measured.ts'
import { sortedPhases } from '../../slo/phases.ts'
import { hasVagueStart, rangesOf } from '../../slo/size.ts'
import { hasVagueTimes } from '../../slo/size-text.ts'
import { byService, type Review } from '../record/review.ts'
import { serviceNamed } from '../record/services.ts'

export interface MeasuredOutage extends OutageTimes {
  readonly incidents: readonly [Incident, ...Incident[]]
}

/** Chat may only say how long it lasted, and between which times it began. */
const hasTimesOfDay = (incident: Incident): boolean => Boolean(incident.clocked || rangesOf(incident)?.[0]?.began)

/** Undefined if both its ends are known, or its start while it's running. A vague share doesn't matter here, since Prometheus has that. */
function possibleSpan(incident: Incident, { now, zone }: Clock): TimeSpan | undefined {
  const phases = rangesOf(incident) ?? []
  const isKnown = incident.endsAt === null ? !hasVagueStart(incident) : !hasVagueTimes(phases)
  if (incident.clocked && isKnown) return undefined
  const day = localOf(incident.startsAt, zone).toPlainDate().toString()
  return toldSpan(
    phases.map((phase) => ({ ...phase, day })),
    zone,
    now.epochMilliseconds,
  )
}

/** The outage of the review's first connected service, or of the named one. Otherwise it's a sentence that says why there's none. */
export function findMeasuredOutage(review: Review, name?: string): MeasuredOutage | string {
  const { clock } = review
  const services = byService(review)
  const { slo, incidents: all = [] } = serviceNamed(name, review) ?? services.find((each) => each.slo?.indicator) ?? {}
  if (services.length === 0) return "I don't know when it was down."
  if (!slo?.indicator) return NOT_CONNECTED
  const [first, ...more] = all.filter(hasTimesOfDay)
  if (!first) return "I don't know that outage's time of day."
  const incidents = [first, ...more] as const
  const now = clock.now.epochMilliseconds
  const spans = incidents.flatMap(
    (each) => possibleSpan(each, clock) ?? sortedPhases([each]).map((phase) => incidentSpan(phase, now)),
  )
  const spells = joinSpans(spans.sort((a, b) => a.from - b.from))
  const outage = { from: spells[0]?.from ?? now, to: Math.min(now, spells.at(-1)?.to ?? now) }
  if (outage.from > now) return "That hasn't begun yet."
  return {
    slo,
    incidents,
    outage,
    spells,
    isVague: incidents.some((each) => possibleSpan(each, clock)),
    isRunning: incidents.some(({ endsAt }) => endsAt === null),
  }
}

/** The named SLO, or the usual ones, as far as Prometheus measures them. Throws a Refusal if it measures none. */
export async function connectedSlos(name: string | undefined, context: Context): Promise<[SloRow, ...SloRow[]]> {
  const [slo, ...others] = (await slosMeant(name, context)).filter(({ indicator }) => indicator)
  if (!slo) throw new Refusal('not-connected', NOT_CONNECTED, CONNECT_EXAMPLE)
  return [slo, ...others]
}

/** Throws a Refusal if no connected SLO is meant, and one that offers `call` for each if several are. */
export async function onlyMeasuredSlo(name: string | undefined, call: Call, context: Context): Promise<SloRow> {
  const [slo, ...others] = await connectedSlos(name ?? context.thread.subject?.slo, context)
  if (others.length === 0) return slo
  throw new Refusal('which', 'Which SLO do you mean?', '/slo', [], 'name').offering(
    [slo, ...others].map((each) => ({ label: each.name, call: withArguments(call, { name: each.name }) })),
  )
}
