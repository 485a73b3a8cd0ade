// Finds the SLO and the times that a graph or a breakdown is about.

import { type Call, withArguments } from '../../core/call.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { CONNECT_EXAMPLE } from '../prometheus/promql.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import { hasExactLength, isRunning, lacksEnd } from '../record/size.ts'
import { slosMeant } from '../slos/choose.ts'
import { spanAround } from '../slos/measured/match.ts'
import { joinSpans, NOT_CONNECTED, type OutageTimes } from './spans.ts'

export interface MeasuredOutage extends OutageTimes {
  readonly incident: Incident
}

/**
 * The outage on a review's first connected SLO, or on the given one. Otherwise it's a sentence that says why there's none.
 * @param incidents with the times that Prometheus has given to unconfirmed ones
 */
export function findMeasuredOutage(
  incidents: readonly Incident[],
  wanted: SloRow | undefined,
  reader: Reader,
): MeasuredOutage | string {
  const { now } = reader
  if (incidents.length === 0) return "I don't know when it was down."
  const slo = wanted ?? incidents.map((each) => sloOf(each, reader)).find((each) => each?.indicator)
  if (!slo?.indicator) return NOT_CONNECTED
  const own = incidents.filter((each) => each.slo === slo.id && each.phases[0]?.kind === 'timed')
  const [incident] = own
  if (!incident) return "I don't know that outage's time of day."
  const spans = own.flatMap((each) =>
    each.phases.flatMap((phase) => (phase.kind === 'timed' ? spanAround(phase, each, now) : [])),
  )
  const spells = joinSpans(spans.sort((a, b) => a.from - b.from))
  const outage = { from: spells[0]?.from ?? now, to: spells.at(-1)?.to ?? now }
  if (outage.from > now) return "That hasn't begun yet."
  const isVague = own.some((each) => !each.phases.every(hasExactLength) || lacksEnd(each, now))
  return { slo, incident, outage, spells, isVague, isRunning: own.some((each) => isRunning(each, now)) }
}

/** The named SLO, or the usual ones, as far as Prometheus measures them. Throws a Refusal if it measures none. */
export function connectedSlos(name: string | undefined, reader: Reader): SloRow[] {
  const slos = slosMeant(name, reader).filter(({ indicator }) => indicator)
  if (slos.length === 0) throw new Refusal('not-connected', NOT_CONNECTED, CONNECT_EXAMPLE)
  return slos
}

/** Throws a Refusal if no connected SLO is meant, and one that offers `call` for each if several are. */
export function onlyMeasuredSlo(name: string | undefined, call: Call, reader: Reader): SloRow {
  const slos = connectedSlos(name, reader)
  if (slos.length === 1) return slos[0] as SloRow
  const choices = slos.map((each) => ({ label: each.name, call: withArguments(call, { name: each.name }) }))
  throw new Refusal('which', 'Which SLO do you mean?', '/slo', [], 'name').offering(choices)
}
