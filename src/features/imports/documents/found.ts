// Loads a stored postmortem, with what it says of its outage and the incidents that were logged from it.

import type { Context } from '../../../core/context.ts'
import { clean } from '../../../lib/format/text.ts'
import type { Incident } from '../../../store/record.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import type { Document } from '../../documents/document.ts'
import { withFrontMatter } from '../../documents/front-matter.ts'
import { loadVersions, saveDocuments } from '../../documents/stored.ts'
import { storedDocument } from '../../documents/stored-indexes.ts'
import { LONGEST_POSTMORTEM, type Postmortem, readPostmortem } from '../../incidents/postmortem/parse/postmortem.ts'
import { readStatedOutage, type StatedOutage } from '../../incidents/postmortem/stated.ts'
import type { Turn } from '../../record/confirmation.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { findIncidents, openReader } from '../../record/reader.ts'

export interface Found {
  readonly version: string
  readonly document: Document
  readonly postmortem: Postmortem
  readonly stated: StatedOutage
  /** Those of the review that it was logged as, unless they've been removed. */
  readonly incidents: readonly Incident[]
}

/** The thread may be about another incident. */
export const openTurn = (context: Context): Promise<Turn> => openReader({ ...context, thread: { review: '' } })

/** Throws a Refusal if that version is gone. */
export async function readStored(version: string, turn: Turn): Promise<Found> {
  const [row] = (await loadVersions(version, turn.context)) as [DocumentRow]
  const document = storedDocument(row, row.text)
  const { text, frontMatter, path, date } = document
  const source = text.length > LONGEST_POSTMORTEM ? '' : clean(withFrontMatter(frontMatter, text))
  const read = readPostmortem(source, true, path) as Postmortem
  // A stored text has lost the title of its front matter.
  const postmortem = { ...read, passages: [{ text: document.title, isSummary: true }, ...read.passages] }
  const incidents = row.review === null ? [] : await findIncidents(turn, { review: row.review })
  return { version, document, postmortem, stated: readStatedOutage(postmortem, date ?? undefined, turn), incidents }
}

/** It's that outage's postmortem from now on, and a search shows the two as one. */
export async function attachDocument(version: string, { review, place, number }: Incident, turn: Turn): Promise<void> {
  const rows = await loadVersions(version, turn.context)
  await saveDocuments(
    rows.map((row) => ({ ...row, review, incidentPlace: place, incident: number, revision: row.revision + 1 })),
    turn.context,
  )
}

/** That may settle what's owed, which a guest can't. */
export const mayAttach = (incident: Incident, turn: Turn): boolean =>
  turn.viewer.role === 'member' && mayWriteIncident(incident, turn)
