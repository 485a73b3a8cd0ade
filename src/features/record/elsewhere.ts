// Finds the public channels that hold parts of a review which the viewer can't read, so that no reply takes those for missing.

import { hasOtherCompany } from '../../core/access/viewer.ts'
import { listText } from '../../lib/format/text.ts'
import type { SloRow } from '../../store/schema.ts'
import { inParts, type ReviewPart } from './queries.ts'
import { findIncidents, type Reader } from './reader.ts'

export interface Elsewhere extends ReviewPart {
  /** Such as "#reviews", or "another channel" for a guest. */
  readonly channel: string
}

/** Nothing is told of a channel that isn't known to be public, and nothing where another company reads. */
async function named(parts: readonly ReviewPart[], { context, viewer }: Reader): Promise<Elsewhere[]> {
  if (parts.length === 0 || viewer.role === 'outsider' || (await hasOtherCompany(context.asker))) return []
  return parts.map((part) => ({
    ...part,
    channel: viewer.readsWorkspace && part.name ? `#${part.name}` : 'another channel',
  }))
}

/** The kinds of entries, and the postmortems, that other channels have for these reviews. */
export async function findElsewhere(reviews: readonly string[], reader: Reader): Promise<Elsewhere[]> {
  if (reviews.length === 0) return []
  return named(await inParts(reviews, (part) => reader.queries.partsBeyond(reader.viewer, part)), reader)
}

const channelsText = (parts: readonly Elsewhere[]): string =>
  listText([...new Set(parts.map(({ channel }) => channel))].sort())

/** Empty if there are no such parts. */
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
  const reported = await named(
    parts.filter(({ review }) => reviews.has(review)),
    reader,
  )
  return reported.length > 0 ? `There are open actions in ${channelsText(reported)} that I can't show here.` : ''
}
