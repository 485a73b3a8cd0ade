// The times that a graph or a breakdown is about, and their words.

import { optional } from '../../core/option.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { clockText, timeText } from '../../values/time-text.ts'
import type { Clock, TimeSpan } from '../../values/types.ts'
import { period } from '../slos/options.ts'

export const NOT_CONNECTED = "That needs an SLO that's connected to Prometheus."

export const PERIOD = optional(period, 'Such as yesterday')

export function checkNotBoth(incident: string | undefined, asked: string | undefined): void {
  if (incident !== undefined && asked !== undefined)
    throw new Refusal('left-over', 'Give me an incident or a period, not both.', '/slo graph period:yesterday')
}

/** Joins the spans that touch. They're in the order of their starts. */
export function joinSpans(spans: readonly TimeSpan[]): TimeSpan[] {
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
