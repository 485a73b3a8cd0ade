// Decides who may read a row, by three rules. docs/privacy.md has them for users, and src/store/audience.ts in SQL.
//
// 1. What's written in a public channel is the workspace's.
// 2. What's written in a private place stays there, until a member there shares it.
// 3. An answer is for everybody who can read it.
//
// So a cause that was written in the private #legal can't be read from #payments. viewer.ts loads who is reading, and places.ts
// stores which channels are public.

import { type Audience, WORKSPACE } from '../../store/audience.ts'
import type { SloRow } from '../../store/schema.ts'
import { hasOtherCompany, type Standing, type Viewer } from './viewer.ts'

/** The values of an SLO's `shared` column. A reader's SLOs only have the last three, with 0 for private. */
export const PRIVATE = -1
export const FOLLOWS_CHANNEL = 0
export const SHARED = 1
export const OPEN = 2

/** An entry, a note, a postmortem, an upload, a decision or label values. */
export interface Row {
  /** The channel or direct chat where it was written. */
  readonly place: string
  /** The private thread that wrote it, or the thread of an unsorted note. */
  readonly privateTo?: string | null | undefined
  readonly sharedWith?: string | null | undefined
  readonly kind?: string
}

/** Whether a row was written or shared where this audience is, so that all there may read it, guests too. */
export function isFromHere({ place, thread, isPrivate }: Audience, row: Row): boolean {
  if (row.sharedWith === place && !isPrivate) return true
  if (row.place !== place) return false
  // A private thread may have members who can't read its channel.
  return row.privateTo ? row.privateTo === thread : !isPrivate
}

/** Whether any full member may read it from anywhere. An unsorted note never leaves its thread. */
export function isWorkspaces({ open }: Pick<Viewer, 'open'>, { place, privateTo, sharedWith, kind }: Row): boolean {
  if (kind === 'unsorted') return false
  const isInOpenChannel = !privateTo && open.has(place)
  const isSharedWithOpenChannel = !!sharedWith && open.has(sharedWith)
  return sharedWith === WORKSPACE || isInOpenChannel || isSharedWithOpenChannel
}

/** Whether what's written there stays there. A direct chat and a private thread are closed too. */
export const isClosed = ({ isPrivate, open, place }: Viewer): boolean => isPrivate === true || !open.has(place)

/** Notes that an answer has used another channel's data, so that it isn't posted beside guests. Always true, for use in a condition. */
export function reachBeyond({ reach }: Pick<Viewer, 'reach'>): true {
  if (reach) Object.assign(reach, { hasReadWorkspace: true, isBeyondPlace: true })
  return true
}

/**
 * Whether the viewer may read a row: it's from here, or it's the workspace's and they're a member. The latter is noted in their `reach`.
 */
export const mayRead = (viewer: Viewer, row: Row): boolean =>
  isFromHere(viewer, row) || (viewer.readsWorkspace && isWorkspaces(viewer, row) && reachBeyond(viewer))

type Slo = Pick<SloRow, 'place' | 'shared'>

/** An SLO's sharing as it applies now: 0 for private, `SHARED` or `OPEN`. One that follows its channel is open while that is. */
export function sharingOf({ place, shared }: Slo, open: ReadonlySet<string>): 0 | 1 | 2 {
  if (shared === FOLLOWS_CHANNEL) return open.has(place) ? OPEN : 0
  return shared === PRIVATE ? 0 : shared
}

/** Whether the viewer sees a stored SLO, and with it its incidents' times, impacts, severities and leads. */
export const seesSlo = (viewer: Viewer, slo: Slo): boolean =>
  slo.place === viewer.place || (viewer.readsWorkspace && sharingOf(slo, viewer.open) > 0)

/** Whether incidents on one of a reader's SLOs may be logged and corrected there. */
export const takesIncidents = ({ place }: Audience, slo: Slo): boolean => slo.place === place || slo.shared === OPEN

/** Whether an asker may have an SLO's label values. Even in its own channel, that takes a member, and no other company that reads along. */
export const seesSeries = async (
  asker: Standing,
  viewer: Viewer,
  { place }: Pick<SloRow, 'place'>,
): Promise<boolean> => viewer.role === 'member' && mayRead(viewer, { place }) && !(await hasOtherCompany(asker))
