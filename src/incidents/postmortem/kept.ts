// Finds a review's current postmortem: the latest one whose sources the asker may all read.

import { seesPublished } from '../../core/access/checks.ts'
import { mayChange } from '../../core/access/rules.ts'
import { hasOtherCompany } from '../../core/access/viewer.ts'
import { describeChannels, isInternalAndPublic } from '../../core/platform/watching.ts'
import { readableFolder, readableRows } from '../../documents/readable.ts'
import {
  findLines,
  isHandedOver,
  isLineFromHere,
  isSharedBy,
  loadReview,
  type Reader,
  type SeenReview,
} from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { digestOf } from '../../store/document-rows.ts'
import type { Line, Postmortem, Sources } from '../../store/record.ts'
import type { Db } from '../../store/schema.ts'
import { mayChangeReview, type View } from '../views/view.ts'

export const NO_SOURCES: Sources = { lines: [], slos: [], documents: [], hasSeries: false }

export interface Kept {
  /** The review as it's stored now, without what Prometheus adds to a view. */
  readonly seen: SeenReview
  readonly current: Postmortem | undefined
  /** The row that a new version replaces. The asker may be unable to read it. */
  readonly own: Postmortem | undefined
  /** A later one exists here or with one of the outage's teams, and can't be shown. */
  readonly isWithheld: boolean
  readonly mayKeep: boolean
}

export const isFromHere = (line: Postmortem, { viewer }: Reader): boolean => mayChange(viewer, { line })

/** Those of these lines that still have their words, whoever may read them. */
export async function storedLines(ids: readonly string[], { queries, workspace }: Reader): Promise<Line[]> {
  const lines = ids.length > 0 ? await queries.find('line', { workspace, id: ids }) : []
  return lines.filter(({ text }) => text !== '')
}

async function readsLines(ids: readonly string[], reader: Reader): Promise<boolean> {
  const id = (await storedLines(ids, reader)).flatMap((line) => (isLineFromHere(line, reader) ? [] : line.id))
  if (id.length === 0) return true
  const shared = await Promise.all([false, true].map((isRemoved) => findLines(reader, { id, isRemoved })))
  return shared.flat().length === id.length
}

/** Another company that reads along may only see the channel's own SLOs. */
async function readsSlos(id: readonly string[], reader: Reader): Promise<boolean> {
  const { queries, workspace, viewer, slos, context } = reader
  const stored = await queries.find('slo', { workspace, id, removed: 0 })
  const foreign = stored.filter(({ place }) => place !== viewer.place)
  if (foreign.length === 0) return true
  return foreign.every((slo) => slos.some((each) => each.id === slo.id)) && !(await hasOtherCompany(context.asker))
}

const documentQueries = (db: Db) => ({
  async anyExists(workspace: string, ids: readonly string[]): Promise<boolean> {
    const found = db.selectFrom('documents').select('id').where('workspace', '=', workspace).where('id', 'in', ids)
    return (await found.executeTakeFirst()) !== undefined
  },
})

export const documentId = (version: string): string => version.split(':')[0] ?? ''

const STORED_ID_LENGTH = 12
/** The ids of the folder's documents are longer. */
export const isOfStore = (version: string): boolean => documentId(version).length === STORED_ID_LENGTH

/** A document that has been removed hides nothing, since its words have gone from the text. */
async function readsDocuments(versions: readonly string[], { context, store, workspace }: Turn): Promise<boolean> {
  if (versions.length === 0) return true
  if (!versions.every(isOfStore) && !(await readableFolder(context))) return false
  const readable = new Set((await readableRows(context)).rows.map(({ id }) => id))
  const others = versions.map(documentId).filter((id) => !readable.has(id))
  return others.length === 0 || !(await store.use(documentQueries).anyExists(workspace, others))
}

async function readsSources({ lines, slos, documents, hasSeries }: Sources, reader: Turn): Promise<boolean> {
  const checks = await Promise.all([
    readsLines(lines, reader),
    readsSlos(slos, reader),
    readsDocuments(documents, reader),
    !hasSeries || seesPublished(reader.context.asker),
  ])
  return checks.every(Boolean)
}

/** A member's own text goes wherever a line of theirs would. A model has also seen its channel's thread, which nobody shares. */
const isShared = (row: Postmortem, { incidents }: SeenReview, reader: Reader): boolean =>
  !row.isWorded && isSharedBy(row.place, { ...row, kind: 'note', reading: null }, incidents, reader)

/** It goes along with the lines that its channel has handed over, while that's public. Beyond those teams, only a member's own text does. */
async function isHandedHere(row: Postmortem, { lines }: SeenReview, reader: Reader): Promise<boolean> {
  const { context, workspace } = reader
  const handed = lines.filter((line) => line.place === row.place && isHandedOver(line))
  if (row.privateTo !== null || !handed.some((line) => !row.isWorded || isLineFromHere(line, reader))) return false
  const facts = await describeChannels(context.channels, workspace, [row.place])
  return isInternalAndPublic(facts.get(row.place)) && seesPublished(context.asker)
}

async function isPublished({ review, text }: Postmortem, { context }: Turn): Promise<boolean> {
  const { rows } = await readableRows(context)
  return rows.some((row) => row.review === review && row.digest === digestOf({ title: row.title, text }))
}

const isTurnedOff = ({ isWorded }: Postmortem, { context }: Turn): boolean =>
  isWorded && context.model?.mayWrite === false

/** Undefined if the asker may not read it. Once it's published, it rests on nothing that they can't read. */
async function asReadable(row: Postmortem, seen: SeenReview, reader: Turn): Promise<Postmortem | undefined> {
  if (isTurnedOff(row, reader)) return undefined
  const isInReach = isFromHere(row, reader) || isShared(row, seen, reader) || (await isHandedHere(row, seen, reader))
  if (isInReach && (await readsSources(row.sources, reader))) return row
  return (await isPublished(row, reader)) ? { ...row, sources: NO_SOURCES } : undefined
}

/** The latest first. Any channel may see an open SLO's incident, but only its teams' texts count for others. */
async function loadRows({ review, incidents, lines }: SeenReview, reader: Reader): Promise<Postmortem[]> {
  const teams = new Set([review.place, ...[...incidents, ...lines.filter(isHandedOver)].map(({ place }) => place)])
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review: review.id })
  return rows
    .filter((row) => isFromHere(row, reader) || (row.privateTo === null && teams.has(row.place)))
    .sort((a, b) => b.writtenAt - a.writtenAt)
}

/** All that were written here and may be read here, the latest first, whatever has become of their incidents. */
export async function loadOwnPostmortems(reader: Turn): Promise<Postmortem[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, place: reader.viewer.place })
  const own = rows.filter((row) => isFromHere(row, reader) && !isTurnedOff(row, reader))
  const readable = await Promise.all(own.map((row) => readsSources(row.sources, reader)))
  return own.filter((_, at) => readable[at]).sort((a, b) => b.writtenAt - a.writtenAt)
}

export async function loadKept({ review, reader }: Pick<View<Turn>, 'review' | 'reader'>): Promise<Kept> {
  const seen = (await loadReview(reader, review.id)) ?? { review, incidents: [], lines: [] }
  const rows = seen.incidents.length > 0 ? await loadRows(seen, reader) : []
  const readable = await Promise.all(rows.map((row) => asReadable(row, seen, reader)))
  return {
    seen,
    current: readable.find(Boolean),
    own: rows.find((row) => isFromHere(row, reader)),
    isWithheld: rows.length > 0 && !readable[0],
    mayKeep: seen.incidents.length > 0 && mayChangeReview(seen, reader) && !reader.context.asker.readOnly,
  }
}
