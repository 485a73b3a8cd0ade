// Finds the earlier outages that a review repeats or whose cause was like its own, and mentions one when a review gets its cause.
// They may be of any team that the reader may read.

import { asAnyReader } from '../../core/access/viewer.ts'
import { type Choice, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { caveat, compact, type Part, ranked, withParts } from '../../core/reply.ts'
import type { Answered } from '../../core/run/turn.ts'
import { mention } from '../../lib/format/mentions.ts'
import { quoted } from '../../lib/refusal.ts'
import { tracesOf } from '../../lib/search/terms.ts'
import type { AuditEntry, Change, Entry, Incident } from '../../store/record.ts'
import { editsOf, type Turn } from '../record/confirmation.ts'
import { isOutage } from '../record/counts-on.ts'
import {
  findEntries,
  findIncidents,
  loadReview,
  openReader,
  type Reader,
  type SeenReview,
  withReadableAuthor,
} from '../record/reader.ts'
import { mayOverlap, startOf } from '../record/size.ts'
import { type Cause, isAlike, nearness, readCause } from './alike.ts'
import { refOf } from './find.ts'
import { type ReviewText, type Similar, searchTexts, similarText } from './views/search.ts'
import { notesOf } from './views/story.ts'
import { entriesOf, type View } from './views/view.ts'

type Reviewed = Pick<View, 'entries' | 'incidents'>

const KINDS = ['cause', 'trigger'] as const
/** Reading a cause takes a hundred times as long as looking for words in it, so only so many are read. */
const MOST_READ = 300
const MOST_LOADED = 30
const MOST_CAUSES = 5

/** Its root causes, or else its triggers, or else its notes. Outages with other causes may well share a trigger. */
export function causesOf(review: Reviewed): string[] {
  const byKind = KINDS.map((kind) => entriesOf(review, kind).map(({ text }) => text))
  return byKind.find((texts) => texts.length > 0) ?? notesOf(review)
}

/** The stored causes to compare: those with most of these causes' words first, and then the latest. */
function worthReading(texts: readonly ReviewText[], causes: readonly Cause[]): ReviewText[] {
  const spellings = [...new Set(causes.flatMap(({ telling }) => [...telling]))].map(tracesOf)
  const scored = texts.map((stored) => {
    const lower = stored.text.toLowerCase()
    return { stored, count: spellings.filter((traces) => traces.some((trace) => lower.includes(trace))).length }
  })
  scored.sort((a, b) => b.count - a.count || b.stored.at - a.stored.at)
  return scored.slice(0, MOST_READ).map(({ stored }) => stored)
}

export interface Earlier extends Similar {
  /** Its causes and its actions, as far as they can be read here. */
  readonly entries: readonly Entry[]
}

/** Loads the causes and the actions of these outages. Each gets its first cause as its text. */
async function withEntries(incidents: readonly Incident[], reader: Reader): Promise<Earlier[]> {
  if (incidents.length === 0) return []
  const all = await findEntries(reader, { review: incidents.map(({ review }) => review), kind: [...KINDS, 'action'] })
  return incidents.map((incident) => {
    const entries = all.filter(({ review }) => review === incident.review)
    const [text = ''] = causesOf({ entries, incidents: [incident] })
    const openActions = entriesOf({ entries }, 'action').filter(({ isDone }) => !isDone)
    return { incident, text, isClose: true, openActions, entries }
  })
}

/** The outages before this one whose causes are nearest to these, the nearest first. `isClose` says whether one is clearly alike. */
export async function findNearest(current: Reviewed, reader: Reader, texts = causesOf(current)): Promise<Earlier[]> {
  const [first] = current.incidents
  const causes = texts.slice(0, MOST_CAUSES).map(readCause)
  if (!first || causes.length === 0) return []
  const stored = await reader.store.use(searchTexts).load(reader.viewer, KINDS, first)
  const nearestFirst = worthReading(stored, causes)
    .map(({ review, text }) => {
      const cause = readCause(text)
      const near = Math.max(...causes.map((each) => nearness(each, cause)))
      return {
        review,
        text,
        near,
        isClose: causes.some((each) => isAlike(each, cause)),
      }
    })
    .sort((a, b) => Number(b.isClose) - Number(a.isClose) || b.near - a.near)
    .slice(0, MOST_LOADED)
  if (nearestFirst.length === 0) return []

  const incidents = await findIncidents(reader, { review: [...new Set(nearestFirst.map(({ review }) => review))] })
  // One from the same time may be this very outage, as another team has seen it.
  const isEarlier = (each: Incident): boolean => startOf(each) < startOf(first) && !mayOverlap(each, first)
  const byReview = Map.groupBy(incidents.filter(isOutage).filter(isEarlier), ({ review }) => review)
  const outages = [...byReview.values()].flatMap(([incident]) => incident ?? [])
  const loaded = new Map((await withEntries(outages, reader)).map((each) => [each.incident.review, each]))
  const candidates = nearestFirst.flatMap(({ review, text, isClose }) => {
    const earlier = loaded.get(review)
    const isCause = earlier && causesOf({ ...earlier, incidents: byReview.get(review) ?? [] }).includes(text)
    return isCause ? { ...earlier, text, isClose } : []
  })
  return candidates.filter((each) => candidates.find(({ incident }) => incident === each.incident) === each)
}

/** The outages before this one with clearly the same cause. One with an open action comes first. */
export async function findAlike(current: Reviewed, reader: Reader, texts?: string[]): Promise<Earlier[]> {
  const alike = (await findNearest(current, reader, texts)).filter(({ isClose }) => isClose)
  return alike.sort((a, b) => Math.sign(b.openActions.length) - Math.sign(a.openActions.length))
}

/** Loads the causes and actions of the outages that somebody has recorded as repeated. */
export async function asRecorded(repeated: readonly Incident[], reader: Reader): Promise<Earlier[]> {
  return (await withEntries(repeated, reader)).map((each) => ({ ...each, isRecorded: true }))
}

/** The earlier outages that a review repeats. If nobody has said which, it's those with clearly the same cause. */
export const findRepeated = (view: View): Promise<Earlier[]> =>
  view.repeated ? asRecorded(view.repeated, view.reader) : findAlike(view, view.reader)

export const earlierOutageText = (earlier: Similar, reader: Reader): string =>
  `${earlier.isRecorded ? 'It repeats' : 'This looks like'} ${similarText(earlier, reader)}`

/** The press that records a repeat. */
export const repeatChoice = (later: Incident, { incident }: Similar): Choice => ({
  label: `It repeats #${incident.number}`,
  call: sloCall('edit', { incident: refOf(later), repeats: refOf(incident) }),
})

/** The decisions by which these incidents are excluded, by their ids. Who decided and why is blank for those who may not know. */
export async function loadExclusions(
  incidents: readonly Incident[],
  reader: Reader,
): Promise<Map<string, AuditEntry>> {
  const incident = incidents.filter(({ counts }) => counts === 'excluded').map(({ id }) => id)
  if (incident.length === 0) return new Map()
  const auditEntries = await reader.queries.find('entry', { workspace: reader.workspace, incident, isWaiting: false })
  const decisions = auditEntries.filter(({ act }) => act === 'exclude').sort((a, b) => a.sequence - b.sequence)
  return new Map(decisions.map((entry) => [entry.incident ?? '', withReadableAuthor(entry, reader)]))
}

/** Such as "@Mia excluded it: “it was the vendor”." Empty if neither who nor why is known. */
export function exclusionText(entry: Pick<AuditEntry, 'person' | 'reason'> | undefined): string {
  if (!entry?.person && !entry?.reason) return ''
  const who = entry.person ? mention(entry.person) : 'Somebody'
  return entry.reason ? `${who} excluded it: ${quoted(entry.reason, 200)}.` : `${who} excluded it.`
}

type Edits = Pick<Change, 'edits'>

/** The remark that an outage looks like an earlier one, with the button **It repeats #7**. */
export function earlierParts(incident: Incident, earlier: Similar, turn: Turn): Part[] {
  const { label, call } = repeatChoice(incident, earlier)
  const row = ranked('first', turn.context.button(label, call))
  return compact([caveat(earlierOutageText(earlier, turn)), { ...row, isKept: true }])
}

/** The review that these edits give a cause or an outage. Undefined unless it's a single one, so an import brings up nothing. */
function reviewWithNews(saved: Edits): string | undefined {
  const causes = editsOf('line', saved).filter(({ after }) => after?.kind === 'cause' && !after.isRemoved)
  const incidents = editsOf('incident', saved).filter(({ before }) => !before)
  const [only, other] = new Set([...causes, ...incidents].flatMap(({ after }) => after?.review ?? []))
  return other === undefined ? only : undefined
}

/** The causes that a review had before these edits. They only count once it has an outage, which a repeat needs. */
function formerCauses(seen: SeenReview, saved: Edits): string[] {
  const newIncidentIds = editsOf('incident', saved).flatMap(({ before, after }) => (before ? [] : after?.id))
  if (seen.incidents.every(({ id }) => newIncidentIds.includes(id))) return []
  const edits = editsOf('line', saved)
  const untouched = seen.entries.filter(({ id }) => !edits.some(({ after }) => after?.id === id))
  const entries = [...untouched, ...edits.flatMap(({ before }) => before ?? [])]
  return entriesOf({ entries }, 'cause').map(({ text }) => text)
}

/** Mentions an earlier outage whose cause is like one that the review has just got, unless an older cause has brought that up already. */
async function similarOutageParts(review: string, saved: Edits, turn: Turn): Promise<Part[]> {
  const seen = await loadReview(turn, review)
  const outage = seen?.incidents.find(isOutage)
  if (!seen || !outage || entriesOf(seen, 'repeats').length > 0) return []
  const oldCauses = formerCauses(seen, saved)
  const newCauses = entriesOf(seen, 'cause').flatMap(({ text }) => (oldCauses.includes(text) ? [] : text))
  const [earlier] = await findAlike(seen, turn, newCauses)
  const wasMentioned = earlier && oldCauses.some((text) => isAlike(readCause(text), readCause(earlier.text)))
  return earlier && !wasMentioned ? earlierParts(outage, earlier, turn) : []
}

/** Adds a similar earlier outage to an answer whose changes have given a review its cause or its outage. */
export async function bringUpEarlier(
  answered: Answered,
  changes: readonly Change[],
  context: Context,
): Promise<Answered> {
  const { outcome } = answered
  const saved = { edits: changes.flatMap(({ edits, isUndo }) => (isUndo ? [] : edits)) }
  const review = reviewWithNews(saved)
  if (review === undefined) return answered
  const asker = outcome.to === 'place' ? await asAnyReader(context) : context.asker
  const parts = await similarOutageParts(review, saved, await openReader({ ...context, asker }))
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, ...parts) } }
}
