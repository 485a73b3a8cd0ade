// The messages of a whole review, for the benchmark of reviews and the soak.

export interface ReviewMessage {
  readonly say: string
  /** What the review's card has to show afterwards. */
  readonly onCard?: string
}

/** Reviews an outage of the day before. The channel needs an SLO of that name. */
export function reviewMessages(now: Temporal.Instant, slo: string): readonly ReviewMessage[] {
  const day = now.toZonedDateTimeISO('UTC').subtract({ days: 1 }).toPlainDate()
  return [
    { say: `${day} UTC\n04:02 ${slo} starts returning errors\n04:49 ${slo} recovered`, onCard: '47 minutes' },
    { say: 'we got paged at 04:10', onCard: 'detected at 04:10' },
    { say: '/slo edit 04:02-04:55', onCard: '53 minutes' },
    { say: 'half of the requests failed' },
    { say: 'yes', onCard: '50%' },
    { say: 'cause: two primaries took writes', onCard: 'two primaries' },
    { say: 'what did it cost?' },
    { say: 'fix: we fenced the old primary' },
    { say: 'action: add fencing to the failover', onCard: '1 action is open' },
    { say: 'log it', onCard: 'checkout · ended' },
    { say: 'lesson: nobody had tried a failover' },
    { say: 'action: page on replication lag', onCard: '2 actions are open' },
    { say: 'write the postmortem' },
  ]
}
