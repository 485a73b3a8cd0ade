// Adds the upgrade's notes to their reviews, each where nobody reads it who couldn't see its figures.

import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Entry, Origin, Postmortem } from '../../record.ts'
import { recordOf } from '../../record-rows.ts'
import type { SloRow } from '../../schema.ts'
import { type Db, inBatches } from '../../table.ts'
import type { Incident } from '../ranges.ts'
import { toSeen } from './figures.ts'

export interface Note {
  /** The incident or the suggestion that it comes from. */
  readonly source: Origin & { readonly id: string }
  readonly incident: Incident
  readonly text: string
}

export type AddedLine = Pick<Entry, 'id' | 'review' | 'kind' | 'number' | 'text'>

type Slo = Pick<SloRow, 'id' | 'place' | 'shared' | 'removed'>

/** The values of an SLO's `shared`. */
const PRIVATE = -1
const FOLLOWS_CHANNEL = 0
const OPEN = 2

async function loadOpenPlaces(db: Db, workspace: string): Promise<Set<string>> {
  const { rows } = await sql<{ place: string }>`select place from places left join sharing using (workspace, place)
    where workspace = ${workspace} and visibility in ('public', 'private')
      and coalesce(state, visibility) in ('opened', 'public')`.execute(db)
  return new Set(rows.map(({ place }) => place))
}

/** Whether any member saw what was told of this SLO in that open channel. */
function isSeenByAll({ place, shared, removed }: Slo, toldIn: string, open: ReadonlySet<string>): boolean {
  if (removed) return false
  if (place === toldIn) return shared !== PRIVATE
  return shared === OPEN || (shared === FOLLOWS_CHANNEL && open.has(place))
}

/** An open channel's notes are the workspace's, but its unsorted ones aren't. Undefined if nobody could see its source. */
function readersOf(
  { source, incident }: Note,
  slo: Slo | undefined,
  open: ReadonlySet<string>,
): Pick<Entry, 'place' | 'privateTo' | 'kind'> | undefined {
  const origins = incident.isLogged ? [source] : [source, incident]
  const inThread = origins.find(({ audience }) => audience === 'thread')
  if (inThread)
    return inThread.thread ? { place: inThread.toldIn, privateTo: inThread.thread, kind: 'note' } : undefined
  const place = origins.find(({ audience }) => audience !== 'public')?.toldIn ?? slo?.place ?? source.toldIn
  const wouldSpread = slo && open.has(place) && !isSeenByAll(slo, place, open)
  return { place, privateTo: null, kind: wouldSpread ? 'unsorted' : 'note' }
}

async function loadLastNumbers(db: Db, workspace: string): Promise<Map<string, number>> {
  const { rows } = await sql<Pick<Entry, 'review' | 'kind' | 'number'>>`select review, kind, max(number) as number
    from lines where workspace = ${workspace} and kind in ('note', 'unsorted') group by review, kind`.execute(db)
  return new Map(rows.map(({ review, kind, number }) => [`${review} ${kind}`, number]))
}

/** A removed incident gets none, or a review that a join has emptied would come back. */
export async function addNotes(db: Db, workspace: string, notes: readonly Note[]): Promise<AddedLine[]> {
  const wanted = notes.filter(({ text, incident }) => text !== '' && !incident.isRemoved)
  if (wanted.length === 0) return []
  const open = await loadOpenPlaces(db, workspace)
  const numbers = await loadLastNumbers(db, workspace)
  const slos = await sql<Slo>`select id, place, shared, removed from slos where workspace = ${workspace}`.execute(db)
  const lines = wanted.flatMap((note) => {
    const { source, incident, text } = note
    const { review, expiresAt } = incident
    const slo = slos.rows.find(({ id }) => id === incident.slo)
    const readers = readersOf(note, slo, open)
    if (!readers) return []
    const counter = `${review} ${readers.kind}`
    const number = (numbers.get(counter) ?? 0) + 1
    numbers.set(counter, number)
    const id = hash('sha256', `note on ${source.id}`, 'base64url').slice(0, 12)
    return { ...readers, workspace, id, review, number, text, addedAt: source.toldAt, expiresAt }
  })
  for (const batch of inBatches(lines))
    await recordOf(db)
      .insertInto('lines')
      .values(batch.map((line) => ({ ...line, setBy: '', isDone: 0, isWorded: 0, isRemoved: 0 })))
      .execute()
  return lines
}

// Keeps a postmortem up to date that was so before the upgrade. It knows each incident and line by a digest. It's all pure.

const DIGEST_LENGTH = 6

const digestOf = (values: readonly unknown[]): string =>
  hash('sha256', JSON.stringify(values), 'base64url').slice(0, DIGEST_LENGTH)

function incidentDigest({ failed, counts, slo, severity, lead, note, isLogged }: Incident, phases: unknown): string {
  return digestOf([
    phases,
    failed,
    counts,
    slo,
    [severity, lead && `led by ${lead}`, !isLogged && 'unconfirmed', note],
  ])
}

function digestAfter(digest: string, incident: Incident | undefined): string {
  // Its writer may not have seen the note.
  const versions = incident ? [incident, { ...incident, note: '' }] : []
  const known = versions.find((each) => incidentDigest(each, each.phases) === digest)
  return known ? incidentDigest(known, toSeen(known).phases) : digest
}

/** @param added the lines that the upgrade has given its review */
export function basisAfter(
  basis: Postmortem['basis'],
  incidents: ReadonlyMap<string, Incident>,
  added: readonly AddedLine[] = [],
): Postmortem['basis'] {
  const known = Object.entries(basis).map(([id, [name, digest]]) => [
    id,
    [name, digestAfter(digest, incidents.get(id))],
  ])
  const notes = added
    .filter(({ kind }) => kind === 'note')
    .map(({ id, kind, number, text }) => [
      id,
      [`Note ${number}`, digestOf([kind, text, null, false, null, null, null])],
    ])
  return Object.fromEntries([...known, ...notes])
}
