// Prints where a review's outage failed for the model, with enough of each label that "is it one pod?" needs no query.

import { compact } from '../../core/reply.ts'
import type { LabelCounts, SeriesChange, SloBreakdown } from '../../core/services/prometheus.ts'
import { breakdownText, isAroundStart, watchesProcesses } from '../../features/burns/breakdown-reply.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { countText, numberText, percentText } from '../../lib/format/numbers.ts'
import { dateTimeText } from '../../values/time.ts'

const MOST = { labels: 8, values: 6, changes: 8 }

function labelLine({ label, isOutcome, values, rows }: LabelCounts, errors: number): string {
  const shown = rows.filter(({ bad }) => !isOutcome || bad > 0).slice(0, MOST.values)
  const texts = shown.map(({ value, bad, total }) => {
    const share = total > 0 ? `${percentText(bad / total)} of ${countText(total)}` : countText(bad)
    return `${JSON.stringify(value)} ${isOutcome ? `${percentText(bad / Math.max(1, errors))} of the errors` : share}`
  })
  const more =
    !isOutcome && values > shown.length && `and ${countText(values - shown.length)} more, none with more errors`
  return `By ${label}: ${compact([...texts, more]).join(', ')}`
}

/** It has no count of errors, since that could differ a little from the record's. */
function trafficLine({ from, to, total, trafficRatio, gapMs }: SloBreakdown): string {
  const perSecond = (1000 * total) / (to - from)
  const before = trafficRatio ? `, against ${numberText(perSecond / trafficRatio, 2)} at that time the day before` : ''
  return gapMs > 0 ? '' : `There were ${numberText(perSecond, 2)} requests a second${before}.`
}

export function breakdownLines(found: SloBreakdown, zone: string): string[] {
  const minute = (at: number): string => dateTimeText(at, zone).slice(0, 16)
  // A series only shows at its first scrape, and with that time a release would seem to come after its own errors.
  const timeOf = (at: number): string => (isAroundStart(at, found) ? 'around the start' : minute(at).slice(11))
  const changeText = ({ at, kind, label, value }: SeriesChange): string =>
    `${timeOf(at)} ${label} ${JSON.stringify(value)} ${kind}`
  const changes = found.changes.slice(0, MOST.changes).map(changeText)
  const more = found.changes.length > changes.length ? ', and more' : ''
  return compact([
    `Where it failed, from ${minute(found.from)} to ${minute(found.to)}: ${breakdownText(found)}`,
    trafficLine(found),
    ...found.labels
      .filter(({ values, isOutcome, rows }) => (isOutcome ? rows.filter(({ bad }) => bad > 0).length : values) > 1)
      .slice(0, MOST.labels)
      .map((each) => labelLine(each, found.bad)),
    changes[0]
      ? `Changes around then, which needn't be its cause: ${changes.join(', ')}${more}`
      : watchesProcesses(found) && 'These series show no new version, new pod or restart around then.',
  ]).map(withoutMentions)
}
