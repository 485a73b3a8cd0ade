// This folder shows a review: as a card, a summary, a timeline, a graph or a postmortem. It also searches earlier reviews.
// Each of those starts from a `View`, which this file loads:
//
//   const view = await findView({ incident: '3' }, call, context)
//   gapsText(view) // "Still missing: the fix and actions."

import { mayRead } from '../../../core/access/rules.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Button, compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { WORKSPACE } from '../../../store/audience.ts'
import { sourcesOf } from '../../../store/entries.ts'
import type { Entry, EntryKind, Incident, Phase, Review } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateOf } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { FIELDS } from '../../record/entry-kinds.ts'
import { type Elsewhere, elsewhereText, findElsewhere } from '../../record/gaps.ts'
import { mayWriteEntry, mayWriteIncident } from '../../record/permissions.ts'
import {
  hasOutageOutOfSight,
  hereOf,
  openReader,
  type ReadContext,
  type Reader,
  type SeenReview,
  seesIncident,
} from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { type History, loadHistory } from '../actions/history.ts'
import { type Cost, loadCosts } from '../cost.ts'
import { detectionOf, titleEntryOf } from '../detection.ts'
import { findReview, refOf, type Which } from '../find.ts'
import { hasStart } from '../interview/phases.ts'
import { measureByCosts } from '../postmortem/owed.ts'
import { loadPostmortemStates, type PostmortemState } from '../postmortem/state.ts'
import { loadRepeated } from '../repeats.ts'

export interface View<R extends Reader = Reader> {
  readonly review: Review
  readonly incidents: readonly Incident[]
  /** In the order in which they were added, without the title, the detection and unsorted notes. */
  readonly entries: readonly Entry[]
  readonly unsorted: readonly Entry[]
  readonly title: string | undefined
  readonly detectedAt: Ms | undefined
  /** The outages that it's recorded to repeat, the latest first. Undefined if nobody has said. */
  readonly repeated?: readonly Incident[] | undefined
  readonly costs: readonly Cost[]
  readonly history: History
  /** It was written where this reader can't read it, or its SLO has closed. So what isn't here may still exist. */
  readonly isHidden: boolean
  /** What other public channels have for it, and this reader can't read. */
  readonly elsewhere: readonly Elsewhere[]
  /** Undefined without an incident. */
  readonly postmortem?: PostmortemState | undefined
  /** Its clock has the review's zone. */
  readonly reader: R
}

export const HIDDEN_TEXT = "Its review was written somewhere else, so I can't show that here."

const PARTLY_HIDDEN = "This review may have more that I can't show here."

export const entriesOf = ({ entries }: Pick<View, 'entries'>, ...kinds: readonly EntryKind[]): Entry[] =>
  kinds.flatMap((kind) => entries.filter((entry) => entry.kind === kind))

const hasExactEnd = (phase: Phase | undefined): boolean => phase?.kind === 'timed' && phase.ending === 'known'

/** Such as "#3 on checkout and #4 on search". */
export const incidentsText = ({ incidents, reader }: Pick<View, 'incidents' | 'reader'>): string =>
  listText(incidents.map((incident) => incidentName(incident, reader)))

/** The day on which an outage began, such as "2027-02-09". */
export const startDayOf = (incident: Incident, { clock }: Pick<Reader, 'clock'>): string =>
  dateOf(startOf(incident), clock.zone).toString()

/** Whether the review began in a place that the reader can't read, or one of its teams has written an entry in such a place. */
async function hasHiddenPart(seen: SeenReview, { viewer, queries }: Reader): Promise<boolean> {
  const { review, incidents, entries } = seen
  const origin = { place: review.place, privateTo: review.isPrivate ? review.thread : null }
  const isFromOrigin = (entry: Entry): boolean =>
    !entry.privateTo && [entry, ...sourcesOf(entry)].some(({ place }) => place === review.place)
  const seesOrigin = mayRead(viewer, origin) || (!review.isPrivate && entries.some(isFromOrigin))
  if (!seesOrigin) return true
  const closedPlaces = [review, ...incidents].map(({ place }) => place).filter((place) => !mayRead(viewer, { place }))
  if (closedPlaces.length === 0) return false
  const stored = await queries.find('line', { workspace: review.workspace, review: review.id, isRemoved: false })
  return stored.some((entry) => closedPlaces.includes(entry.place) && !entry.privateTo && !mayRead(viewer, entry))
}

/** Whether a member sees it in a channel that has nothing to do with it. */
export function isSeenEverywhere(incident: Incident, reader: Reader): boolean {
  const viewer = { ...reader.viewer, place: WORKSPACE, thread: undefined, isPrivate: false, reach: undefined }
  return seesIncident(incident, { ...reader, viewer, slos: reader.slos.filter(({ shared }) => shared > 0) })
}

/** Loads all that the views of a review show besides its rows, such as its costs and the state of its postmortem. */
export async function viewOf<R extends Reader>(seen: SeenReview, reader: R): Promise<View<R>> {
  const { review, incidents } = seen
  const clock = { now: reader.clock.now, zone: review.zone, isOfThread: true as const }
  const withIncidents = incidents.length > 0 ? [review.id] : []
  const entries = seen.entries.filter(({ kind }) => !FIELDS.includes(kind)).sort((a, b) => a.addedAt - b.addedAt)
  const [costs, history, elsewhere, isPartHidden, isOutageHidden, repeated] = await Promise.all([
    loadCosts(incidents, reader),
    loadHistory(entries, reader),
    findElsewhere(withIncidents, reader),
    hasHiddenPart(seen, reader),
    hasOutageOutOfSight(seen, reader),
    loadRepeated(seen, reader),
  ])
  const states = await loadPostmortemStates(withIncidents, reader, measureByCosts(costs))
  // A cost has its incidents with the times and the impact that Prometheus shows for them.
  const measured = new Map(costs.flatMap((cost) => cost.incidents).map((each) => [each.id, each]))
  return {
    review,
    incidents: incidents.map((each) => measured.get(each.id) ?? each),
    entries: entries.filter(({ kind }) => kind !== 'unsorted'),
    unsorted: entriesOf({ entries }, 'unsorted'),
    title: titleEntryOf(seen.entries)?.text,
    detectedAt: detectionOf({ ...seen, all: incidents })?.happenedAt,
    repeated,
    costs,
    history,
    elsewhere,
    postmortem: states.get(review.id),
    isHidden: isPartHidden || isOutageHidden,
    reader: review.zone === reader.clock.zone ? reader : { ...reader, clock },
  }
}

export async function findView(which: Which, call: Call, context: Context): Promise<View<Turn>> {
  const turn = await openReader(context)
  return viewOf(await findReview(which, call, turn), turn)
}

/** The options with which a button finds this review again. Without an incident, that's the thread's. */
export const pointerTo = ({ incidents: [first] }: Pick<View, 'incidents'>): { incident?: string } =>
  first ? { incident: refOf(first) } : {}

export const POSTMORTEM_ACTS = ['afresh', 'update', 'edit', 'replace', 'up-to-date', 'own-words'] as const
export type PostmortemAct = (typeof POSTMORTEM_ACTS)[number]

export const postmortemCall = (view: Pick<View, 'incidents'>, act?: PostmortemAct): Call =>
  sloCall('write', { ...pointerTo(view), for: 'postmortem', act })

/** The button **Publish**, if the review has an outage and the asker may change it. The terminal has no workspace to publish to. */
export function publishButton(
  seen: SeenReview,
  reader: Reader<ReadContext & Pick<Context, 'button'>>,
): Button | undefined {
  const { context } = reader
  if (context.asker.isAlone || seen.incidents.length === 0 || !mayChangeReview(seen, reader)) return undefined
  return context.button('Publish', sloCall('publish', pointerTo(seen)))
}

/** What the review still lacks, such as "the fix", each with a command that would add it. */
export function gapsOf(view: View): { what: string; example: string }[] {
  if (view.isHidden) return []
  const { incidents } = view
  const isElsewhere = (kind: EntryKind): boolean => view.elsewhere.some((part) => part.kind === kind)
  const lacks = (kind: EntryKind, what: string) =>
    entriesOf(view, kind).length === 0 && !isElsewhere(kind) && { what, example: `/slo note ${kind}: …` }
  const hasOutage = incidents.length > 0
  const isStartKnown = hasOutage && incidents.every(hasStart)
  const hasEnd = incidents.every((each) => hasExactEnd(each.phases.at(-1)))
  const hasImpact = incidents.every(({ phases }) => phases.every(({ share }) => share !== null))
  return compact([
    !isStartKnown && {
      what: hasOutage && hasEnd ? 'when it started' : 'when it started and ended',
      example: hasOutage ? '/slo edit start=14:02 end=14:49' : '/slo log 14:02-14:49',
    },
    isStartKnown && !hasEnd && { what: 'when it ended', example: '/slo edit end=14:49' },
    !hasImpact && { what: 'the share that failed', example: '/slo edit share=30%' },
    view.detectedAt === undefined && { what: 'when it was detected', example: '/slo edit detected=14:10' },
    lacks('cause', 'the root cause'),
    lacks('fix', 'the fix'),
    lacks('action', 'actions'),
  ])
}

/** Says that a part of the review can't be shown here. Empty if the reader has all of it, as far as they may know. */
export function unreadText({ isHidden, elsewhere, entries }: View): string {
  if (elsewhere.length > 0 || !isHidden) return elsewhereText(elsewhere)
  return entries.length > 0 ? PARTLY_HIDDEN : HIDDEN_TEXT
}

/** Such as "Still missing: the root cause and the fix." Empty if nothing is missing. */
export function gapsText(view: View): string {
  const gaps = gapsOf(view).map(({ what }) => what)
  return compact([gaps.length > 0 && `Still missing: ${listText(gaps)}.`, unreadText(view)]).join(' ')
}

/** Whether the review began here, or the asker may change one of its incidents or entries. */
export function mayChangeReview({ review, incidents, entries }: SeenReview, reader: Reader): boolean {
  const hasBegunHere = (review.isPrivate ? review.thread : review.place) === hereOf(reader.viewer)
  return (
    hasBegunHere ||
    incidents.some((each) => mayWriteIncident(each, reader)) ||
    entries.some((entry) => mayWriteEntry(entry, reader, incidents))
  )
}
