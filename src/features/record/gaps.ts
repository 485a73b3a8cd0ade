// Tells what a reply may lack: the parts of a review that other public channels hold, and what a backfill hasn't read.

import { hasOtherCompany } from '../../core/access/viewer.ts'
import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { isRunning, recordFromOf, totalOf } from '../../store/queries/past-readings.ts'
import type { SloRow } from '../../store/schema.ts'
import type { PastReadingRow } from '../../store/schema-watches.ts'
import { dateText } from '../../values/day.ts'
import { inParts, type ReviewPart } from './queries.ts'
import { findIncidents, type Reader } from './reader.ts'

export interface Elsewhere extends ReviewPart {
  /** Such as "#reviews", or "another channel" for a guest. */
  readonly channel: string
}

/** Adds the name of each part's channel. It gives none of them where another company reads. */
async function withChannelNames(parts: readonly ReviewPart[], { context, viewer }: Reader): Promise<Elsewhere[]> {
  if (parts.length === 0 || viewer.role === 'outsider' || (await hasOtherCompany(context.asker))) return []
  return parts.map((part) => ({
    ...part,
    channel: viewer.readsWorkspace && part.name ? `#${part.name}` : 'another channel',
  }))
}

/** The kinds of entries, and the postmortems, that other channels have for these reviews. */
export async function findElsewhere(reviews: readonly string[], reader: Reader): Promise<Elsewhere[]> {
  if (reviews.length === 0) return []
  return withChannelNames(await inParts(reviews, (part) => reader.queries.partsBeyond(reader.viewer, part)), reader)
}

const channelsText = (parts: readonly Elsewhere[]): string =>
  listText([...new Set(parts.map(({ channel }) => channel))].sort())

/** Such as "This review has open actions in #ops that I can't show here." Empty if there are no such parts. */
export function elsewhereText(parts: readonly Elsewhere[]): string {
  if (parts.length === 0) return ''
  const what = parts.some(({ hasOpenAction }) => hasOpenAction) ? 'open actions' : 'more'
  return `This review has ${what} in ${channelsText(parts)} that I can't show here.`
}

/**
 * Tells of the open actions on these SLOs that can't be read here. Empty if there are none.
 * @param only the id of the one review that a list is about
 */
export async function actionsElsewhereText(slos: readonly SloRow[], reader: Reader, only?: string): Promise<string> {
  const incidents = { slo: slos.map(({ id }) => id), ...(only && { review: only }) }
  const all = await reader.queries.openActionsBeyond(reader.viewer, incidents)
  // A reply says anyway that it can't see the reviews of a closed team.
  const parts = all.filter(({ place }) => !slos.some((slo) => slo.place === place))
  if (parts.length === 0) return ''
  const seen = await findIncidents(reader, { ...incidents, review: [...new Set(parts.map(({ review }) => review))] })
  const reviews = new Set(seen.map(({ review }) => review))
  const ofSeenReviews = parts.filter(({ review }) => reviews.has(review))
  const named = await withChannelNames(ofSeenReviews, reader)
  if (named.length === 0) return ''
  return `There are open actions in ${channelsText(named)} that I can't show here.`
}

/** Says how far back backfills have made the record whole. It names no channel, so anybody may see it. */
export function pastRecordText(all: readonly PastReadingRow[], zone: string): string | undefined {
  const readings = all.filter(({ state }) => state !== 'removed')
  if (readings.length === 0) return undefined
  if (readings.some(isRunning)) return "I'm still backfilling from older messages, so outages may be missing."
  const recordFrom = recordFromOf(readings)
  if (recordFrom === null || readings.some(({ state, obstacle }) => state === 'stopped' && !obstacle))
    return 'The backfill was stopped, so the record has gaps.'
  const unread = readings.filter(({ obstacle }) => obstacle).length
  const skipped = totalOf(readings, 'skipped')
  const gaps = compact([
    unread > 0 && plural(unread, 'channel'),
    skipped > 0 && plural(skipped, 'message'),
    readings.some(({ hasStops }) => hasStops) && 'the times in which watching was stopped',
  ])
  const isHidden = readings.some(({ hiddenUntil }) => hiddenUntil === recordFrom)
  const why = isHidden ? ', because the chat no longer shows older messages' : ''
  const begins = `The record from chat begins on ${dateText(recordFrom, zone)}${why}.`
  return gaps.length > 0 ? `${begins} It has gaps, because I couldn't read ${listText(gaps)}.` : begins
}
