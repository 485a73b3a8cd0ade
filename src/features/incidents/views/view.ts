// Gathers what every view of a review shows: its lines, title, detection, costs and gaps.

import { mayRead } from '../../../core/access/rules.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Button, compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { WORKSPACE } from '../../../store/audience.ts'
import type { LineKind } from '../../../store/line-groups.ts'
import { sourcesOf } from '../../../store/line-sources.ts'
import type { Incident, Line, Phase, Review } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { type Elsewhere, elsewhereText, findElsewhere } from '../../record/elsewhere.ts'
import { FIELDS } from '../../record/line-kinds.ts'
import { mayWriteIncident, mayWriteLine } from '../../record/permissions.ts'
import {
  hasOutageOutOfSight,
  hereOf,
  openReader,
  type ReadContext,
  type Reader,
  type SeenReview,
  seesIncident,
} from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { type History, loadHistory } from '../actions/history.ts'
import { type Cost, loadCosts } from '../cost.ts'
import { detectionOf, titleLineOf } from '../detection.ts'
import { findReview, refOf, type Which } from '../find.ts'
import { measureByCosts } from '../postmortem/owed.ts'
import { loadPostmortemStates, type PostmortemState } from '../postmortem/state.ts'
import { loadRepeated } from '../repeats.ts'

export interface View<R extends Reader = Reader> {
  readonly review: Review
  readonly incidents: readonly Incident[]
  /** In the order in which they were added, without the title, the detection and unsorted notes. */
  readonly lines: readonly Line[]
  readonly unsorted: readonly Line[]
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

export const linesOf = ({ lines }: Pick<View, 'lines'>, ...kinds: readonly LineKind[]): Line[] =>
  kinds.flatMap((kind) => lines.filter((line) => line.kind === kind))

export const hasExactStart = (phase: Phase | undefined): boolean => phase?.kind === 'timed' && !phase.lacksStart

const hasExactEnd = (phase: Phase | undefined): boolean => phase?.kind === 'timed' && phase.ending === 'known'

/** Whether it began in a place that the reader can't read, or one of its teams has written something there. */
async function hasHiddenPart({ review, incidents, lines }: SeenReview, { viewer, queries }: Reader): Promise<boolean> {
  if (!mayRead(viewer, { place: review.place, privateTo: review.isPrivate ? review.thread : null })) {
    const isFromThere = (line: Line): boolean =>
      !line.privateTo && [line, ...sourcesOf(line)].some(({ place }) => place === review.place)
    if (review.isPrivate || !lines.some(isFromThere)) return true
  }
  const closed = [review, ...incidents].map(({ place }) => place).filter((place) => !mayRead(viewer, { place }))
  if (closed.length === 0) return false
  const stored = await queries.find('line', { workspace: review.workspace, review: review.id, isRemoved: false })
  return stored.some((line) => closed.includes(line.place) && !line.privateTo && !mayRead(viewer, line))
}

/** Whether a member sees it in a channel that has nothing to do with it. */
export function isSeenEverywhere(incident: Incident, reader: Reader): boolean {
  const viewer = { ...reader.viewer, place: WORKSPACE, thread: undefined, isPrivate: false, reach: undefined }
  return seesIncident(incident, { ...reader, viewer, slos: reader.slos.filter(({ shared }) => shared > 0) })
}

export async function viewOf<R extends Reader>(seen: SeenReview, reader: R): Promise<View<R>> {
  const { review, incidents } = seen
  const { clock } = reader
  const lines = seen.lines.filter(({ kind }) => !FIELDS.includes(kind)).sort((a, b) => a.addedAt - b.addedAt)
  const [costs, history, elsewhere, isPartHidden, isOutageHidden, repeated] = await Promise.all([
    loadCosts(incidents, reader),
    loadHistory(lines, reader),
    findElsewhere(incidents.length > 0 ? [review.id] : [], reader),
    hasHiddenPart(seen, reader),
    hasOutageOutOfSight(seen, reader),
    loadRepeated(seen, reader),
  ])
  const states = await loadPostmortemStates(incidents.length > 0 ? [review.id] : [], reader, measureByCosts(costs))
  // A cost has its incidents with the times and the share that Prometheus shows for them.
  const measured = new Map(costs.flatMap((cost) => cost.incidents).map((each) => [each.id, each]))
  return {
    review,
    incidents: incidents.map((each) => measured.get(each.id) ?? each),
    lines: lines.filter(({ kind }) => kind !== 'unsorted'),
    unsorted: linesOf({ lines }, 'unsorted'),
    title: titleLineOf(seen.lines)?.text,
    detectedAt: detectionOf({ ...seen, all: incidents })?.happenedAt,
    repeated,
    costs,
    history,
    elsewhere,
    postmortem: states.get(review.id),
    isHidden: isPartHidden || isOutageHidden,
    reader:
      review.zone === clock.zone
        ? reader
        : { ...reader, clock: { now: clock.now, zone: review.zone, isOfThread: true } },
  }
}

/** The review that a command means. */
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

/** Undefined in the terminal, which has no workspace to publish to. */
export function publishButton(
  seen: SeenReview,
  reader: Reader<ReadContext & Pick<Context, 'button'>>,
): Button | undefined {
  const { context } = reader
  if (context.asker.isAlone || seen.incidents.length === 0 || !mayChangeReview(seen, reader)) return undefined
  return context.button('Publish', sloCall('publish', pointerTo(seen)))
}

export interface Gap {
  readonly what: string
  /** A line that would fill it. */
  readonly example: string
}

export function gapsOf(view: View): Gap[] {
  if (view.isHidden) return []
  const { incidents } = view
  const isElsewhere = (kind: LineKind): boolean => view.elsewhere.some((part) => part.kind === kind)
  const lacks = (kind: LineKind, what: string): Gap | false =>
    linesOf(view, kind).length === 0 && !isElsewhere(kind) && { what, example: `/slo note ${kind}: …` }
  const hasStart = incidents.length > 0 && incidents.every(({ phases }) => hasExactStart(phases[0]))
  const hasEnd = incidents.every((each) => hasExactEnd(each.phases.at(-1)))
  const hasShare = incidents.every(({ phases }) => phases.every(({ share }) => share !== null))
  return compact([
    !hasStart && {
      what: incidents.length > 0 && hasEnd ? 'when it started' : 'when it started and ended',
      example: incidents.length > 0 ? '/slo edit start=14:02 end=14:49' : '/slo log 14:02-14:49',
    },
    hasStart && !hasEnd && { what: 'when it ended', example: '/slo edit end=14:49' },
    !hasShare && { what: 'the share that failed', example: '/slo edit share=30%' },
    view.detectedAt === undefined && { what: 'when it was detected', example: '/slo edit detected=14:10' },
    lacks('cause', 'the root cause'),
    lacks('fix', 'the fix'),
    lacks('action', 'actions'),
  ])
}

/** Empty if the reader has all of the review, as far as they may know. */
export function unreadText({ isHidden, elsewhere, lines }: View): string {
  if (elsewhere.length > 0 || !isHidden) return elsewhereText(elsewhere)
  return lines.length > 0 ? PARTLY_HIDDEN : HIDDEN_TEXT
}

/** Empty if nothing is missing. */
export function gapsText(view: View): string {
  const gaps = gapsOf(view).map(({ what }) => what)
  return compact([gaps.length > 0 && `Still missing: ${listText(gaps)}.`, unreadText(view)]).join(' ')
}

/** Whether the review began here, or the asker may change one of its incidents or lines. */
export function mayChangeReview({ review, incidents, lines }: SeenReview, reader: Reader): boolean {
  const hasBegunHere = (review.isPrivate ? review.thread : review.place) === hereOf(reader.viewer)
  return (
    hasBegunHere ||
    incidents.some((each) => mayWriteIncident(each, reader)) ||
    lines.some((line) => mayWriteLine(line, reader, incidents))
  )
}
