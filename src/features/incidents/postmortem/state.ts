// Loads and words where the postmortems of some reviews stand: whether each is published or a draft, and whether it's owed.
//
// That one is published or waived goes with its incidents' figures, so all who see those get the same. A draft only counts where it can be read.

import { z } from 'zod'
import { isWorkspaces, mayRead, type Row } from '../../../core/access/rules.ts'
import { aboutShare } from '../../../lib/format/numbers.ts'
import { equal, sign } from '../../../lib/math/rational.ts'
import { type Audience, readableIn } from '../../../store/audience.ts'
import { type LinkedDocument, linkedDocuments, namesIncident } from '../../../store/queries/documents.ts'
import type { Incident } from '../../../store/record.ts'
import { recordOf } from '../../../store/record-rows.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Db } from '../../../store/table.ts'
import { inParts, matching } from '../../record/queries.ts'
import { badNewsFor, findIncidents, type Reader } from '../../record/reader.ts'
import { isRunning } from '../../record/size.ts'
import { type Basis, type Ground, groundsOf, isExcluded, type Measure } from './owed.ts'

export interface PostmortemState {
  /** Nothing tells a missing draft from one in a closed place, so neither is ever called missing. */
  readonly progress: 'none-seen' | 'draft' | 'published'
  /** Whatever its progress is. */
  readonly need: 'certain' | 'possible' | 'waived' | 'none'
  /** The weightiest first, without those that are waived. */
  readonly grounds: readonly Ground[]
  /** Those of its review that the reader sees. */
  readonly incidents: readonly Incident[]
  /** The latest one that is published. */
  readonly published: LinkedDocument | undefined
  readonly hasLaterDraft: boolean
  /** One of its outages is still running. */
  readonly isRunning: boolean
}

/** By the ids of their reviews. */
export type PostmortemStates = ReadonlyMap<string, PostmortemState>

interface Draft extends Row {
  readonly review: string | null
  readonly at: Ms
}

const stateQueries = (db: Db) => ({
  documents: (workspace: string): Promise<LinkedDocument[]> => linkedDocuments(db, workspace),
  drafts: (audience: Audience, reviews: readonly string[]): Promise<Draft[]> =>
    recordOf(db)
      .selectFrom('postmortems')
      .select(['review', 'place', 'privateTo', 'sharedWith', 'writtenAt as at'])
      .where(matching({ workspace: audience.workspace, review: reviews }))
      .where(readableIn(audience))
      .execute(),
})

/**
 * Whether a review's document is about these incidents. A thread may go on with another outage after its first was removed, and
 * an older document isn't about that.
 */
const isAboutIncidents = (document: LinkedDocument, incidents: readonly Incident[]): boolean =>
  document.isJoined || incidents.some((each) => namesIncident(document, each) || each.toldAt <= document.at)

/** Groups documents by their reviews. One from before 2.0 may only have its incident's number. */
function byReview(documents: readonly LinkedDocument[], incidents: readonly Incident[]) {
  const numbers = new Set(documents.map(({ incident }) => incident))
  const named = incidents.filter(({ number }) => numbers.has(number))
  return Map.groupBy(
    documents,
    (each) => named.find((incident) => namesIncident(each, incident))?.review ?? each.review,
  )
}

const isWaived = ({ incidents }: Ground): boolean => incidents.every(({ postmortemWaiver }) => postmortemWaiver)

/** Whether the incidents need a postmortem, and on which grounds, without those that are waived. */
function needOf(incidents: readonly Incident[], basis: Basis): Pick<PostmortemState, 'need' | 'grounds'> {
  const all = groundsOf(incidents, basis)
  const grounds = all.filter((each) => !isWaived(each))
  if (grounds[0]) return { need: grounds[0].isCertain ? 'certain' : 'possible', grounds }
  return { need: all.length > 0 ? 'waived' : 'none', grounds }
}

/** An upload is published once any member may read it, and a draft until then. */
function progressOf(
  documents: readonly LinkedDocument[],
  drafts: readonly Draft[],
  { viewer }: Reader,
): Pick<PostmortemState, 'progress' | 'published' | 'hasLaterDraft'> {
  const latestFirst = documents.toSorted((a, b) => b.at - a.at)
  const published = latestFirst.find((each) => each.isPublished === 1 || isWorkspaces(viewer, each))
  const hasDraft = [...drafts, ...documents].some((each) => each.at > (published?.at ?? 0) && mayRead(viewer, each))
  if (published) return { progress: 'published', published, hasLaterDraft: hasDraft }
  return { progress: hasDraft ? 'draft' : 'none-seen', published, hasLaterDraft: false }
}

/**
 * The states of those of these reviews that have an incident in sight, in a fixed number of queries.
 * @param measure without it, an outage on a connected SLO may be of any size
 */
export async function loadPostmortemStates(
  reviews: readonly string[],
  reader: Reader,
  measure?: Measure,
): Promise<PostmortemStates> {
  const review = [...new Set(reviews)]
  if (review.length === 0) return new Map()
  const queries = reader.store.use(stateQueries)
  const [incidents, documents, drafts] = await Promise.all([
    findIncidents(reader, { review }),
    queries.documents(reader.workspace),
    inParts(review, (part) => queries.drafts(reader.viewer, part)),
  ])
  const basis = { reader, measure, badNews: await badNewsFor(reader, incidents) }
  const documentsOf = byReview(documents, incidents)
  const draftsOf = Map.groupBy(drafts, (each) => each.review)
  const states = [...Map.groupBy(incidents, (each) => each.review)].map(
    ([id, ofReview]): [string, PostmortemState] => {
      const linked = (documentsOf.get(id) ?? []).filter((each) => isAboutIncidents(each, ofReview))
      const progress = progressOf(linked, draftsOf.get(id) ?? [], reader)
      const running = ofReview.some((each) => isRunning(each, reader.now))
      return [id, { incidents: ofReview, isRunning: running, ...needOf(ofReview, basis), ...progress }]
    },
  )
  return new Map(states)
}

/** True if it's needed and neither published nor waived, and null if its outage's size leaves that open. */
export function isOwed({ progress, need }: PostmortemState): boolean | null {
  if (progress === 'published') return false
  return need === 'possible' ? null : need === 'certain'
}

export const mayBeOwed = (state: PostmortemState | undefined): state is PostmortemState =>
  state !== undefined && isOwed(state) !== false

export const stateFields = z.strictObject({
  /** With `none-seen`, it isn't published, and no draft can be read here. */
  state: z.enum(['none-seen', 'draft', 'published']),
  /** It's null if the outage's size leaves that open. */
  owed: z.boolean().nullable(),
  waived: z.literal(true).optional(),
})

export const stateJson = (state: PostmortemState): z.infer<typeof stateFields> => ({
  state: state.progress,
  owed: isOwed(state),
  ...(state.need === 'waived' && { waived: true }),
})

/** Such as "SEV1", "69% of the budget" or "cost unknown". */
export function groundText({ part, incidents, isCertain }: Ground): string {
  if (!part) return `${incidents[0]?.severity}${isCertain ? '' : ' by a guest'}`
  const { seen, withUnconfirmed } = part
  if (sign(seen) === 0) return 'cost unknown'
  const about = incidents.every(({ isLogged }) => isLogged) ? '' : 'about '
  const ifCounted = incidents.some(isExcluded) ? ' if it counted' : ''
  const isComplete = withUnconfirmed && equal(seen, withUnconfirmed)
  return `${isComplete ? about : 'at least '}${aboutShare(seen)} of the budget${ifCounted}`
}

export const draftText = ({ progress }: PostmortemState): string =>
  progress === 'draft' ? "there's a draft" : 'I see no draft here'

/** One sentence, such as "A postmortem is owed, and its draft isn't published." Empty if none is needed or written. */
export function stateText(state: PostmortemState | undefined): string {
  if (!state) return ''
  const { progress, need, hasLaterDraft } = state
  if (progress === 'published')
    return `The postmortem is published${hasLaterDraft ? ", but its latest draft isn't" : ''}.`
  const isDraft = progress === 'draft'
  if (need === 'waived')
    return isDraft ? "The postmortem is waived, and there's a draft." : 'The postmortem is waived.'
  // Nobody wants to hear of paperwork during an outage.
  if (need === 'none' || state.isRunning) return isDraft ? 'The postmortem is a draft.' : ''
  const owed = need === 'certain' ? 'A postmortem is owed' : 'A postmortem may be owed'
  return isDraft ? `${owed}, and its draft isn't published.` : `${owed}.`
}
