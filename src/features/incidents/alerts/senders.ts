// Parses the webhooks of Alertmanager, Grafana and PagerDuty, and our own small format. It's all pure, and docs/alerts.md has the formats.

import { z } from 'zod'
import type { IgnoredFor, Ms } from '../../../store/schema.ts'

/** What a sender says of one alert. All of its text is a stranger's. */
export interface Signal {
  /** The sender's id, which stays the same if the alert fires again. */
  readonly key: string
  readonly name: string
  readonly slo?: string | undefined
  readonly service?: string | undefined
  readonly pages: boolean
  readonly impact?: string | undefined
  /** NaN if it can't be read. A resolve that doesn't say when its alert began has its own time here. */
  readonly startsAt: Ms
  /** Null while it's firing. */
  readonly endsAt: Ms | null
  readonly ignoredFor?: IgnoredFor | undefined
}

/** A template leaves an empty string for a value that it lacks. */
const value = z
  .union([z.string(), z.number()])
  .nullish()
  .transform((given) => String(given ?? '').trim() || undefined)

/** As milliseconds, this is in 1973. As seconds, it's in the year 5138. */
const FIRST_IN_MS = 1e11

/** Takes ISO 8601 with a zone, or seconds or milliseconds since the epoch. NaN for anything else. */
function parseTime(given = ''): Ms {
  const number = /^\d+(?:\.\d+)?$/.test(given) ? Number(given) : undefined
  if (number !== undefined) return Math.round(number < FIRST_IN_MS ? number * 1000 : number)
  return /^\d{4}-.{12,26}(?:Z|[+-]\d\d:?\d\d)$/.test(given) ? Date.parse(given) : Number.NaN
}

const isPaging = (severity = ''): boolean => ['critical', 'page'].includes(severity.toLowerCase())

const groupedAlert = z.object({
  status: z.enum(['firing', 'resolved']),
  labels: z.object({ alertname: value, slo: value, service: value, severity: value, impact: value }),
  annotations: z.object({ grafana_state_reason: value }).nullish(),
  fingerprint: z.string(),
  startsAt: value,
  endsAt: value,
})

/** Grafana fires these if it can't query a data source, which says nothing of the service. */
const OF_DATA_SOURCES = ['DatasourceNoData', 'DatasourceError']
/** Grafana resolves an alert if somebody changes its rule. The service may still be down then. */
const RULE_CHANGES = ['Paused', 'RuleDeleted', 'Updated']

function fromGroup(alert: z.infer<typeof groupedAlert>, now: Ms): Signal {
  const { alertname: name = '', slo, service, severity, impact } = alert.labels
  const reason = alert.annotations?.grafana_state_reason ?? ''
  const isResolved = alert.status === 'resolved' && !RULE_CHANGES.some((each) => reason.includes(each))
  const startsAt = parseTime(alert.startsAt)
  const end = parseTime(alert.endsAt)
  const endsAt = end >= startsAt ? end : now
  return {
    key: alert.fingerprint,
    name,
    slo,
    service,
    pages: isPaging(severity),
    impact,
    startsAt,
    endsAt: isResolved ? endsAt : null,
    ignoredFor: OF_DATA_SOURCES.includes(name) ? 'data-source' : undefined,
  }
}

const group = z.object({ alerts: z.array(z.unknown()), truncatedAlerts: z.number().optional() })

const unusable = (ignoredFor: IgnoredFor): Signal => ({
  key: '',
  name: '',
  pages: false,
  startsAt: Number.NaN,
  endsAt: null,
  ignoredFor,
})

/** Yields the alerts of an Alertmanager or Grafana webhook. One odd alert mustn't cost the others of its group. */
function* ofGroup({ alerts, truncatedAlerts }: z.infer<typeof group>, now: Ms): Iterable<Signal> {
  for (const each of alerts) {
    const { data } = groupedAlert.safeParse(each)
    yield data ? fromGroup(data, now) : unusable('format')
  }
  if (truncatedAlerts) yield unusable('truncated')
}

const pagerDuty = z.object({ event: z.object({ event_type: z.string(), occurred_at: value, data: z.unknown() }) })

const pagerDutyIncident = z.object({
  id: z.string(),
  title: value,
  urgency: value,
  created_at: value,
  service: z.object({ summary: value }).nullish(),
})

/** Turns a PagerDuty event into signals: a firing for a trigger or a reopening, and both ends for a resolve. */
function ofPagerDuty({ event }: z.infer<typeof pagerDuty>): Signal[] {
  const { data } = pagerDutyIncident.safeParse(event.data)
  if (!['incident.triggered', 'incident.reopened', 'incident.resolved'].includes(event.event_type)) return []
  if (!data) return [unusable('format')]
  const at = parseTime(event.occurred_at)
  const incident = {
    key: data.id,
    name: data.title ?? '',
    service: data.service?.summary,
  }
  const firing = (startsAt: Ms): Signal => ({ ...incident, pages: data.urgency === 'high', startsAt, endsAt: null })
  if (event.event_type === 'incident.reopened') return [firing(at)]
  if (event.event_type === 'incident.triggered') return [firing(parseTime(data.created_at ?? event.occurred_at))]
  // Its trigger may have been lost, and its urgency lowered since.
  const trigger = data.created_at === undefined ? [] : [firing(parseTime(data.created_at))]
  return [...trigger, { ...incident, pages: true, startsAt: at, endsAt: at }]
}

const custom = z.object({
  id: value.pipe(z.string()),
  status: z.string(),
  at: value,
  name: value,
  slo: value,
  service: value,
  severity: value,
  impact: value,
})

/** Datadog's templates can't translate its own words for these. */
const FIRING = ['firing', 'triggered', 're-triggered']
const RESOLVED = ['resolved', 'recovered']

function fromCustom({ id, status, at, name, severity, ...labels }: z.infer<typeof custom>, now: Ms): Signal {
  const startsAt = at === undefined ? now : parseTime(at)
  const isResolved = RESOLVED.includes(status.toLowerCase())
  return {
    ...labels,
    key: id,
    name: name ?? id,
    pages: isResolved || isPaging(severity),
    startsAt,
    endsAt: isResolved ? startsAt : null,
    ignoredFor: isResolved || FIRING.includes(status.toLowerCase()) ? undefined : 'status',
  }
}

/**
 * Parses a webhook's body, whoever sent it. Undefined if the body has none of the formats. A group's alerts are parsed one at a time,
 * since it may have thousands.
 */
export function signalsIn(body: unknown, now: Ms): Iterable<Signal> | undefined {
  const grouped = group.safeParse(body).data
  if (grouped) return ofGroup(grouped, now)
  const event = pagerDuty.safeParse(body).data
  if (event) return ofPagerDuty(event)
  const own = custom.safeParse(body).data
  return own && [fromCustom(own, now)]
}
