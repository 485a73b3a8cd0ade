// Four days of made-up traffic with known counts, and rules in the formats of Sloth and Pyrra. Times are minutes before NOW.

export const NOW = Temporal.Instant.from('2026-06-18T12:00:00Z')
const FIRST = 4 * 1440

/** `ago(17, '14:02')` is that time on 17 June. */
export const ago = (day: number, time: string): number =>
  (NOW.epochMilliseconds - Date.parse(`2026-06-${day}T${time}Z`)) / 60_000
const during = (day: number, time: string, minutes: number) => (minute: number) =>
  minute <= ago(day, time) && minute > ago(day, time) - minutes

const lines: string[] = []
/** Scraped just before the minute ends. */
const sample = (series: string, minute: number, value: number) =>
  lines.push(`${series} ${value} ${NOW.epochMilliseconds / 1000 - minute * 60 + 59}`)

interface Service {
  /** Of the 1,000 requests in that minute. */
  failed?(minute: number): number
  requests?(minute: number): number
  pod?(minute: number): string
  restarts?(minute: number): boolean
  isUnseen?(minute: number): boolean
}

const isOutage = during(17, '14:02', 30)
const isNight = during(16, '03:00', 10)
const SERVICES: Readonly<Record<string, Service>> = {
  // 6,000 errors yesterday afternoon, and 1,000 the night before.
  shop: {
    failed: (minute) => (isOutage(minute) ? 200 : isNight(minute) ? 100 : 0),
    restarts: during(16, '20:00', 1),
  },
  // Every error is the first of its series: 12 in three days.
  churn: {
    failed: (minute) => Number(minute % 360 === 100),
    pod: (minute) => String(Math.ceil(minute / 360)),
    restarts: (minute) => minute % 360 === 0,
  },
  dead: { isUnseen: during(17, '10:02', 40), restarts: during(17, '10:42', 1) },
  // The counters run on through a gap that ends at midnight.
  unscraped: { isUnseen: during(16, '22:00', 120), failed: (minute) => (during(16, '23:00', 5)(minute) ? 1000 : 0) },
  renamed: {
    failed: (minute) => (minute === FIRST - 100 ? 900 : 0),
    pod: (minute) => (minute > 1002 ? 'old' : 'new'),
  },
  young: { failed: (minute) => (minute === FIRST ? 500 : 0), isUnseen: (minute) => minute > 1440 },
  stopped: { isUnseen: (minute) => minute <= 60 },
  deserted: { requests: (minute) => (minute <= 60 ? 0 : 1000) },
  burning: { failed: (minute) => (minute <= 12 ? 300 : 0) },
  idle: { requests: () => 0 },
}

for (const [job, { failed, requests, pod, restarts, isUnseen }] of Object.entries(SERVICES)) {
  let [good, bad] = [0, 0]
  for (let minute = FIRST; minute > 0; minute--) {
    if (restarts?.(minute)) [good, bad] = [0, 0]
    bad += failed?.(minute) ?? 0
    good += (requests?.(minute) ?? 1000) - (failed?.(minute) ?? 0)
    if (isUnseen?.(minute)) continue
    const labels = `job="${job}",pod="${pod?.(minute) ?? 'a'}"`
    sample(`http_requests_total{${labels},code="200"}`, minute, good)
    if (bad > 0) sample(`http_requests_total{${labels},code="500"}`, minute, bad)
  }
}

for (let minute = FIRST; minute > 0; minute--) {
  const count = (FIRST - minute) * 1000
  sample('http_request_duration_seconds_count', minute, count)
  sample(`http_request_duration_seconds_bucket{le="${minute > 2002 ? '1' : '1.0'}"}`, minute, count - count / 200)
  if (minute > 1440) sample('http_request_duration_seconds_bucket{le="2.5"}', minute, count)
  if (minute <= 1440) {
    sample('job_micros_count', minute, count)
    for (const [le, slow] of Object.entries({
      '1.0': 50,
      '120.0': 0,
      120: 0,
      [minute > 700 ? '1000000' : '1e+06']: 10,
    }))
      sample(`job_micros_bucket{le="${le}"}`, minute, count - (count * slow) / 1000)
  }
  sample('probe_success{instance="shop"}', minute, isOutage(minute) ? 0 : 1)
  sample('slo:sli_error:ratio_rate5m{sloth_id="odd"}', minute, isNight(minute) ? Number.NaN : 0.004)
  if (minute > 60) continue
  sample('queue_length', minute, minute % 3)
  sample('slo:period_error_budget_remaining:ratio{sloth_id="shop-errors"}', minute, 0.5)
  sample('slo:period_error_budget_remaining:ratio{sloth_id="odd"}', minute, 0.6)
}

export const SAMPLES = lines.join('\n')

export const selectorsOf = (job: string): string =>
  `errors:http_requests_total{job="${job}", code=~"5.."} total:http_requests_total{job="${job}"}`

const rate = (selector: string): string => `sum(rate(${selector}[5m]))`
const sloth = (id: string, expr: string) =>
  Object.entries({
    'slo:sli_error:ratio_rate5m': expr,
    'slo:objective:ratio': 'vector(0.9900000000000001)',
    'slo:time_period:days': 'vector(3)',
  }).map(([record, expr]) => ({ record, expr, labels: { sloth_id: id } }))
const ALL = rate('http_request_duration_seconds_count')

export const RULES = [
  ...sloth(
    'shop-errors',
    `(${rate('http_requests_total{job="shop",code="500"}')}) / (${rate('http_requests_total{job="shop"}')})`,
  ),
  ...sloth('odd', 'max_over_time(queue_length[5m]) / 500'),
  ...[
    {
      record: 'http_request_duration_seconds:increase2d',
      expr: 'sum(increase(http_request_duration_seconds_count[2d]))',
    },
    {
      record: 'http_request_duration_seconds:burnrate5m',
      expr: `(${ALL} - ${rate('http_request_duration_seconds_bucket{le="1"}')}) / ${ALL}`,
    },
    { alert: 'ErrorBudgetBurn', expr: 'http_request_duration_seconds:burnrate5m > (14 * (1-0.98))' },
  ].map((rule) => ({ ...rule, labels: { slo: 'latency' } })),
]
