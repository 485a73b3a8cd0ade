// A day and a half of made-up traffic with four shapes of outage. Times are in UTC on 18 June 2026.

export const NOW = Temporal.Instant.from('2026-06-18T18:00:00Z')
const END = NOW.epochMilliseconds / 1000

/** The minutes since midnight. */
const at = (time: string): number => Temporal.PlainTime.from(time).since('00:00').total('minutes')

/** A share that runs straight from one point to the next, and is 0 outside them. */
const through =
  (points: Readonly<Record<string, number>>) =>
  (minute: number): number => {
    const all = Object.entries(points).map(([time, share]) => ({ minute: at(time), share }))
    const [before, after] = [all.findLast((each) => each.minute <= minute), all.find((each) => each.minute > minute)]
    if (!before || !after) return 0
    return before.share + ((after.share - before.share) * (minute - before.minute)) / (after.minute - before.minute)
  }

interface Service {
  share(minute: number): number
  /** Its pod is gone, and the next one counts from zero. */
  isDead?(minute: number): boolean
}

const SERVICES: Readonly<Record<string, Service>> = {
  sharp: { share: through({ '14:02': 0.2, '14:12': 0.42, '14:30': 0.4, '14:38': 0.12, '14:49': 0.03 }) },
  slow: { share: through({ '03:00': 0.002, '11:00': 0.02, '13:00': 0.016 }) },
  running: { share: through({ '17:35': 0.1, '17:45': 0.25, '18:01': 0.3 }) },
  gap: {
    share: through({ '10:00': 0.15, '10:15': 0.6, '10:50': 0.2, '11:00': 0.05 }),
    isDead: (minute) => minute >= at('10:15') && minute < at('10:50'),
  },
}

const REQUESTS_A_MINUTE = 2000

/** The requests that failed from one time until another. */
export function failedBetween(job: string, from: string, to: string): number {
  let failed = 0
  for (let minute = at(from); minute < at(to); minute++)
    if (!SERVICES[job]?.isDead?.(minute))
      failed += Math.round(REQUESTS_A_MINUTE * (SERVICES[job]?.share(minute) ?? 0))
  return failed
}

function samplesOf(job: string, { share, isDead }: Service): string[] {
  const lines: string[] = []
  let [good, bad] = [0, 0]
  for (let minute = -at('18:00'); minute < at('18:00'); minute++) {
    if (isDead?.(minute)) {
      ;[good, bad] = [0, 0]
      continue
    }
    const failed = Math.round(REQUESTS_A_MINUTE * share(minute))
    bad += failed
    good += REQUESTS_A_MINUTE - failed
    const time = END + 60 * (minute - at('18:00')) + 59
    lines.push(`http_requests_total{job="${job}",code="200"} ${good} ${time}`)
    lines.push(`http_requests_total{job="${job}",code="500"} ${bad} ${time}`)
  }
  return lines
}

export const SAMPLES = Object.entries(SERVICES)
  .flatMap(([job, service]) => samplesOf(job, service))
  .join('\n')

/** Saves checkout, and connects it to one of the services. */
export const connecting = (job: string): readonly string[] => [
  '/slo set checkout 99.9 30d',
  `/slo connect name:checkout errors:http_requests_total{job="${job}",code="500"} total:http_requests_total{job="${job}"}`,
]

/** What the team says about the sharp outage. */
export const SHARP_REVIEW = [
  '/slo log checkout 14:02-14:49',
  'timeline: 13:58 Mia deployed the new pool settings',
  'timeline: 14:09 The error-rate alert paged Kai',
  'timeline: 14:21 Kai found the connection pool exhausted',
  'timeline: 14:30 Rollback started',
]
