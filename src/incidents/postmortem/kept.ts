// Finds a review's current postmortem: the latest one that the asker may read.

import { mayRead } from '../../core/access/rules.ts'
import { readableRows } from '../../documents/readable.ts'
import { loadReview, type Reader, type SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { privateTo } from '../../store/audience.ts'
import { digestOf } from '../../store/document-rows.ts'
import type { Line, Postmortem, Sources } from '../../store/record.ts'
import { mayChangeReview, type View } from '../views/view.ts'

export const NO_SOURCES: Sources = { lines: [], slos: [], documents: [], hasSeries: false }

export interface Kept {
  /** The review as it's stored now, without what Prometheus adds to a view. */
  readonly seen: SeenReview
  readonly current: Postmortem | undefined
  /** The row that a new version replaces. The asker may be unable to read it. */
  readonly own: Postmortem | undefined
  /** The versions that were shared from here. They stay for the workspace when a new one is written. */
  readonly ownShared: readonly Postmortem[]
  /** A later one exists here or with one of the outage's teams, and can't be shown. */
  readonly isWithheld: boolean
  readonly mayKeep: boolean
}

export const isFromHere = (row: Postmortem, { viewer }: Reader): boolean =>
  row.place === viewer.place && row.privateTo === privateTo(viewer)

/** Those of these lines that still have their words, whoever may read them. */
export async function storedLines(ids: readonly string[], { queries, workspace }: Reader): Promise<Line[]> {
  const lines = ids.length > 0 ? await queries.find('line', { workspace, id: ids }) : []
  return lines.filter(({ text }) => text !== '')
}

export const documentId = (version: string): string => version.split(':')[0] ?? ''

const STORED_ID_LENGTH = 12
/** The ids of the folder's documents are longer. */
export const isOfStore = (version: string): boolean => documentId(version).length === STORED_ID_LENGTH

async function isPublished({ review, text }: Postmortem, { context }: Turn): Promise<boolean> {
  const { rows } = await readableRows(context)
  return rows.some((row) => row.review === review && row.digest === digestOf({ title: row.title, text }))
}

const isTurnedOff = ({ isWorded }: Postmortem, { context }: Turn): boolean =>
  isWorded && context.model?.mayWrite === false

/** Undefined if the asker may not read it. Once it's published, anybody who has that document may. */
async function asReadable(row: Postmortem, reader: Turn): Promise<Postmortem | undefined> {
  if (isTurnedOff(row, reader)) return undefined
  if (mayRead(reader.viewer, row)) return row
  return (await isPublished(row, reader)) ? { ...row, sources: NO_SOURCES } : undefined
}

/** The latest first. Nobody learns of a text from a closed place, unless that's one of the review's own channels. */
async function loadRows({ review, incidents }: SeenReview, reader: Reader): Promise<Postmortem[]> {
  const teams = new Set([review.place, ...incidents.map(({ place }) => place)])
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review: review.id })
  return rows
    .filter((row) => mayRead(reader.viewer, row) || (row.privateTo === null && teams.has(row.place)))
    .sort((a, b) => b.writtenAt - a.writtenAt)
}

/** All that were written here and may be read here, the latest first, whatever has become of their incidents. */
export async function loadOwnPostmortems(reader: Turn): Promise<Postmortem[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, place: reader.viewer.place })
  const own = rows.filter((row) => isFromHere(row, reader) && !isTurnedOff(row, reader))
  return own.sort((a, b) => b.writtenAt - a.writtenAt)
}

export async function loadKept({ review, reader }: Pick<View<Turn>, 'review' | 'reader'>): Promise<Kept> {
  const seen = (await loadReview(reader, review.id)) ?? { review, incidents: [], lines: [] }
  const rows = seen.incidents.length > 0 ? await loadRows(seen, reader) : []
  const readable = await Promise.all(rows.map((row) => asReadable(row, reader)))
  return {
    seen,
    current: readable.find(Boolean),
    own: rows.find((row) => isFromHere(row, reader) && !row.sharedWith),
    ownShared: rows.filter((row) => isFromHere(row, reader) && row.sharedWith),
    isWithheld: rows.length > 0 && !readable[0],
    mayKeep: seen.incidents.length > 0 && mayChangeReview(seen, reader) && !reader.context.asker.readOnly,
  }
}
