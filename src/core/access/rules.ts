// Decides what a viewer may see of a thing, and whether they may change it. docs/privacy.md has the same as a table.
//
// A line stays where it was written: in its channel, direct message or private thread. Sharing an SLO or logging on one shares
// incidents, never lines, unless its channel shares its reviews too. An unsorted note is private to its thread, even if that is public.

import { type Audience, readsAllOf } from '../../store/audience.ts'
import { sourcesOf } from '../../store/line-sources.ts'
import type { DocumentRow, SloRow } from '../../store/schema.ts'
import type { Viewer } from './viewer.ts'

/** `figures` are times, shares and budgets. `review` adds people's words, and who did what. */
export type Sight = 'nothing' | 'figures' | 'review'

/** The value of an SLO's `shared` column if other channels may log incidents on it. */
export const OPEN = 2

type Slo = Pick<SloRow, 'place' | 'shared'>
/** A card and a document have the same readers as a line, but they're never shared with a review. */
interface Line {
  readonly place: string
  readonly privateTo?: string | null | undefined
  readonly sharedWith?: string | null | undefined
  readonly kind?: string
  readonly review?: string | null
  /** Its logged incident, by the channel of that one's SLO and its number there. */
  readonly incidentPlace?: string | null
  readonly incident?: number | null
  readonly reading?: string | null | undefined
}

/** An unconfirmed outage that its whole channel may see. */
interface Outage {
  /** The channel whose list has it. */
  readonly listedIn: string
  /** Null if it names an SLO that the viewer's channel can't find. */
  readonly slo: Slo | null | undefined
  /** It was told in a public channel, or its team has the viewer's channel in mind: it's watched, or is an incident's. */
  readonly isKnownOutside?: boolean | undefined
}

export type Thing =
  | { readonly slo: Slo }
  | { readonly incidentsOn: Slo }
  /** The label values behind a measured SLO, such as its pods and routes. */
  | { readonly seriesOf: Slo }
  | { readonly line: Line }
  | { readonly outage: Outage }
  | { readonly document: Pick<DocumentRow, 'place' | 'privateTo' | 'isPublished'> }
  /** A channel's decisions and audit log. */
  | { readonly decisionsOf: string }
  /** Which channels a team watches. */
  | { readonly watchesOf: string }
  /** What belongs to no channel, such as the team's terms and Prometheus. */
  | 'workspace'
  /** What was given to the workspace's members, such as the operator's documents. */
  | 'published'

/** A logged incident's lines are only loaded for those who can see its SLO, so that one is shared. A review's `facts` may be of any SLO. */
function isSharedLine({ sharing }: Audience, line: Line): boolean {
  const shared = sharing?.get(line.place)
  if (!shared || line.privateTo || !line.kind || ['unsorted', 'facts'].includes(line.kind)) return false
  if (shared.only && !shared.only.includes(line.incident ?? 0)) return false
  const isOnOwnSlo = line.incidentPlace ? line.incidentPlace === line.place : shared.unconfirmed.has(line.review ?? '')
  return isOnOwnSlo && !sourcesOf(line).some(({ place = '' }) => shared.withheld.includes(place))
}

export function mayRead(audience: Audience, line: Line): boolean {
  const { place, thread, isPrivate } = audience
  if (isSharedLine(audience, line)) return true
  if (line.sharedWith === place && !isPrivate) return true
  return line.place === place && (line.privateTo ? line.privateTo === thread : !isPrivate)
}

const isInternal = ({ role, readers }: Viewer): boolean => role === 'member' && readers === 'company'

/** A private thread may have members who can't read its channel. */
const isAtHome = (viewer: Audience, place: string): boolean => viewer.place === place && !viewer.isPrivate

const allIf = (isSeen: boolean): Sight => (isSeen ? 'review' : 'nothing')

function sightOfSlo(viewer: Viewer, { place, shared }: Slo): Sight {
  if (isAtHome(viewer, place) || (shared > 0 && viewer.sharing?.has(place))) return 'review'
  return viewer.place === place || (shared > 0 && viewer.role !== 'outsider') ? 'figures' : 'nothing'
}

/** A team that only shares the reviews of some outages doesn't share its series. */
const sightOfSeries = (viewer: Viewer, { place, shared }: Slo): Sight =>
  allIf(isInternal(viewer) && (isAtHome(viewer, place) || (shared > 0 && readsAllOf(place, viewer.sharing))))

/** Another company gets no outage on another channel's SLO, since it couldn't see that logged. */
function sightOfOutage(viewer: Viewer, { listedIn, slo, isKnownOutside }: Outage): Sight {
  if (slo?.place === listedIn && slo.shared > 0 && readsAllOf(listedIn, viewer.sharing)) return 'review'
  if (viewer.isPrivate) return 'nothing'
  const isOutsider = viewer.role === 'outsider'
  if (listedIn === viewer.place) return allIf(!isOutsider || slo === undefined || slo?.place === listedIn)
  return !isOutsider && slo?.shared === OPEN && isKnownOutside ? 'figures' : 'nothing'
}

export function maySee(viewer: Viewer, thing: Thing): Sight {
  if (thing === 'workspace') return allIf(viewer.role !== 'outsider')
  if (thing === 'published') return allIf(isInternal(viewer))
  if ('slo' in thing) return sightOfSlo(viewer, thing.slo)
  if ('incidentsOn' in thing) return sightOfSlo(viewer, thing.incidentsOn)
  if ('seriesOf' in thing) return sightOfSeries(viewer, thing.seriesOf)
  if ('line' in thing) return allIf(mayRead(viewer, thing.line))
  if ('outage' in thing) return sightOfOutage(viewer, thing.outage)
  if ('document' in thing)
    return allIf(mayRead(viewer, thing.document) || (thing.document.isPublished === 1 && isInternal(viewer)))
  if ('decisionsOf' in thing) return isAtHome(viewer, thing.decisionsOf) && !viewer.isModel ? 'review' : 'figures'
  return isAtHome(viewer, thing.watchesOf) && viewer.readers === 'company' ? 'review' : 'figures'
}

/** What only a member may change. For anything else, the bot has checked `mayWrite` before the call. */
const isMember = ({ role, mayWrite }: Viewer): boolean => role === 'member' && mayWrite

export function mayChange(viewer: Viewer, thing: Thing): boolean {
  if (thing === 'workspace' || thing === 'published') return isMember(viewer)
  if ('slo' in thing) return thing.slo.place === viewer.place
  if ('seriesOf' in thing) return false
  if ('incidentsOn' in thing) {
    const { place, shared } = thing.incidentsOn
    return place === viewer.place || (shared === OPEN && viewer.role !== 'outsider')
  }
  if ('line' in thing) return thing.line.place === viewer.place && mayRead(viewer, thing.line)
  if ('outage' in thing) return isAtHome(viewer, thing.outage.listedIn) && isMember(viewer)
  if ('document' in thing) return mayRead(viewer, thing.document)
  return isMember(viewer) && isAtHome(viewer, 'decisionsOf' in thing ? thing.decisionsOf : thing.watchesOf)
}
