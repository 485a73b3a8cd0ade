// Finds the SLO and the times that a graph or a breakdown is about, and words those times and their counts.

import { type Call, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import type { Counts, Indicator } from '../../core/services/prometheus.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { clockText, timeText } from '../../values/time-text.ts'
import type { Clock, TimeSpan } from '../../values/types.ts'
import { isBucket, parseIndicator } from '../prometheus/indicator.ts'
import { CONNECT_EXAMPLE } from '../prometheus/promql.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import { hasExactLength, isRunning, lacksEnd } from '../record/size.ts'
import { slosMeant } from '../slos/choose.ts'
import { spanAround } from '../slos/measured/match.ts'
import { isGauge } from '../slos/measured/series.ts'
import { countsText } from '../slos/measured/text.ts'
import { period } from '../slos/options.ts'

export const NOT_CONNECTED = "That needs an SLO that's connected to Prometheus."

export const PERIOD = optional(period, 'Such as yesterday')

export function checkNotBoth(incident: string | undefined, asked: string | undefined): void {
  if (incident !== undefined && asked !== undefined)
    throw new Refusal('left-over', 'Give me an incident or a period, not both.', '/slo graph period:yesterday')
}

/** Joins the spans that touch. They're in the order of their starts. */
function joinSpans(spans: readonly TimeSpan[]): TimeSpan[] {
  const joined: TimeSpan[] = []
  for (const span of spans) {
    const last = joined.at(-1)
    if (last && span.from <= last.to) joined[joined.length - 1] = { from: last.from, to: Math.max(last.to, span.to) }
    else joined.push(span)
  }
  return joined
}

/** The end of a span, without its day if that's the start's. */
export const endText = ({ from, to }: TimeSpan, clock: Clock): string =>
  dateText(from, clock.zone) === dateText(to, clock.zone) ? clockText(to, clock.zone) : timeText(to, clock)

/** Such as "yesterday 14:02 UTC to 14:32". */
export const spanText = (span: TimeSpan, clock: Clock): string =>
  `${timeText(span.from, clock)} to ${endText(span, clock)}`

export interface OutageTimes {
  readonly slo: SloRow
  /** From the outage's start to its end, and each of its times without a recovery. */
  readonly outage: TimeSpan
  readonly spells: readonly TimeSpan[]
  /** Nobody saw its start or its end, so `outage` is the time around what people saw. */
  readonly isVague: boolean
  readonly isRunning: boolean
}

export interface MeasuredOutage extends OutageTimes {
  readonly incident: Incident
}

/** An outage's times on the `wanted` SLO, or on its first connected one. Otherwise a sentence that says why it has none. */
export function findMeasuredOutage(
  incidents: readonly Incident[],
  wanted: SloRow | undefined,
  reader: Reader,
): MeasuredOutage | string {
  const { now } = reader
  if (incidents.length === 0) return "I don't know when it was down."
  const slo = wanted ?? incidents.map((each) => sloOf(each, reader)).find((each) => each?.indicator)
  if (!slo?.indicator) return NOT_CONNECTED
  // The caller has given unconfirmed incidents the times that Prometheus measured.
  const timed = incidents.filter((each) => each.slo === slo.id && each.phases[0]?.kind === 'timed')
  const [incident] = timed
  if (!incident) return "I don't know that outage's time of day."
  const spans = timed.flatMap((each) =>
    each.phases.flatMap((phase) => (phase.kind === 'timed' ? spanAround(phase, each, now) : [])),
  )
  const spells = joinSpans(spans.sort((a, b) => a.from - b.from))
  const outage = { from: spells[0]?.from ?? now, to: spells.at(-1)?.to ?? now }
  if (outage.from > now) return "That hasn't begun yet."
  const isVague = timed.some((each) => !each.phases.every(hasExactLength) || lacksEnd(each, now))
  return { slo, incident, outage, spells, isVague, isRunning: timed.some((each) => isRunning(each, now)) }
}

/** The named SLO, or the usual ones, as far as Prometheus measures them. Throws a Refusal if it measures none. */
export function connectedSlos(name: string | undefined, reader: Reader): SloRow[] {
  const slos = slosMeant(name, reader).filter(({ indicator }) => indicator)
  if (slos.length === 0) throw new Refusal('not-connected', NOT_CONNECTED, CONNECT_EXAMPLE)
  return slos
}

/** The one connected SLO that's meant. Throws a Refusal if there's none, or one that offers `call` for each of several. */
export function onlyMeasuredSlo(name: string | undefined, call: Call, reader: Reader): SloRow {
  const slos = connectedSlos(name, reader)
  if (slos.length === 1) return slos[0] as SloRow
  const choices = slos.map((each) => ({ label: each.name, call: withArguments(call, { name: each.name }) }))
  throw new Refusal('which', 'Which SLO do you mean?', '/slo', [], 'name').offering(choices)
}

export const failedText = (slo: SloRow): string =>
  isBucket(parseIndicator(slo)?.selector ?? '') ? 'were too slow' : 'failed'

/** A clause, such as "1,204 of 3.1 million requests failed" or "it had 12 minutes of downtime". */
export function countedText(slo: SloRow, { bad, total }: Counts): string {
  const counts = countsText(
    { indicator: parseIndicator(slo) as Indicator },
    { bad: Math.round(bad), total: Math.round(total) },
  )
  return isGauge(slo) ? `it had ${counts}` : counts
}
