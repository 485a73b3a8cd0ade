// Finds the public channels that hold parts of a review which the viewer can't read, so that no reply takes those for missing.

import { seesWorkspace } from '../core/access/checks.ts'
import { hasOtherCompany } from '../core/access/viewer.ts'
import { describeChannels } from '../core/platform/watching.ts'
import { listText } from '../format/text.ts'
import type { SloRow } from '../store/schema.ts'
import type { ReviewPart } from './queries.ts'
import { findIncidents, type Reader } from './reader.ts'

export interface Elsewhere extends ReviewPart {
  /** Such as "#reviews". */
  readonly channel: string
}

/** Nothing is told of a channel that isn't known to be public, and nothing where another company reads. */
async function inPublicChannels(parts: readonly ReviewPart[], { context, workspace }: Reader): Promise<Elsewhere[]> {
  if (parts.length === 0 || !seesWorkspace(context.asker) || (await hasOtherCompany(context.asker))) return []
  const facts = await describeChannels(context.channels, workspace, [...new Set(parts.map(({ place }) => place))])
  return parts.flatMap((part) => {
    const channel = facts.get(part.place)
    return channel?.isPrivate === false ? { ...part, channel: `#${channel.name}` } : []
  })
}

/** The kinds of lines, and the postmortems, that other channels have for these reviews. */
export async function findElsewhere(reviews: readonly string[], reader: Reader): Promise<Elsewhere[]> {
  if (reviews.length === 0) return []
  return inPublicChannels(await reader.queries.partsBeyond(reader.viewer, reviews), reader)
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
  const all = await reader.queries.openActionsBeyond(reader.viewer)
  // A reply says anyway that it can't see the reviews of a team that doesn't share them.
  const parts = all.filter(
    ({ place, review }) => (only ?? review) === review && !slos.some((slo) => slo.place === place),
  )
  if (parts.length === 0) return ''
  const incidents = await findIncidents(reader, { review: [...new Set(parts.map(({ review }) => review))] })
  const covered = new Set(incidents.flatMap(({ slo, review }) => (slos.some(({ id }) => id === slo) ? review : [])))
  const told = await inPublicChannels(
    parts.filter(({ review }) => covered.has(review)),
    reader,
  )
  if (told.length === 0) return ''
  return `There are open actions in ${channelsText(told)} that I can't show here.`
}
