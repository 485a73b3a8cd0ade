// Keeps entries out of a review that a join has emptied. It runs inside a change's transaction, so it sees the rows as they are then.
//
// A change is a fixed list of edits. So a join of #2 with #1 doesn't know of a cause that #2 got after the join was planned, and a cause
// for #2 doesn't know of a join that was saved just before it.

import type { Edit, Entry, Incident, Postmortem } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { Conflict, type Db } from '../../../store/table.ts'
import { findRows, findSuccessor } from '../queries.ts'
import { rowsAfter } from '../rows.ts'

type Written = Entry | Postmortem

const isLive = (row: object | null): boolean => row !== null && !('isRemoved' in row && row.isRemoved)

const isWritten = (edit: Edit): edit is Edit<'line' | 'postmortem'> =>
  edit.kind === 'line' || edit.kind === 'postmortem'

/** The review to which an edit adds an entry or a postmortem, or gives one back. */
const reviewGaining = (edit: Edit): string | undefined =>
  isWritten(edit) && isLive(edit.after) && !isLive(edit.before) ? edit.after?.review : undefined

/** Those of these reviews that have an incident. */
async function withIncident(db: Db, workspace: string, review: readonly string[]): Promise<Set<string>> {
  const incidents = await findRows(db, 'incident', { workspace, review, isRemoved: false })
  return new Set(incidents.map((incident) => incident.review))
}

/** Sends what's meant for a review that has been joined with another to that one. An entry gets a new number there. */
export async function followJoins(db: Db, workspace: string, edits: readonly Edit[]): Promise<Edit[]> {
  const incidents = rowsAfter('incident', edits).filter(isLive)
  const inUse = new Set([...rowsAfter('review', edits).map(({ id }) => id), ...incidents.map(({ review }) => review)])
  const gaining = new Set(edits.flatMap((edit) => reviewGaining(edit) ?? [])).difference(inUse)
  const emptied = gaining.difference(await withIncident(db, workspace, [...gaining]))
  const successors = new Map<string | undefined, string | undefined>()
  for (const id of emptied) successors.set(id, await findSuccessor(db, workspace, id))
  return edits.map((edit) => {
    const review = successors.get(reviewGaining(edit))
    if (!review) return edit
    const values = edit.kind === 'line' ? { review, number: 0 } : { review }
    return { ...edit, after: { ...edit.after, ...values } } as Edit
  })
}

/** The review that an edit takes an incident out of, by a join or a removal. Empty if it does neither. */
function departureOf({ kind, before, after }: Edit): { review: string; isJoin: boolean }[] {
  if (kind !== 'incident' || !before || before.isRemoved) return []
  const { review, isRemoved, joinedInto }: Partial<Incident> = after ?? { ...before, isRemoved: true }
  const isAbsorbed = !!isRemoved && !!joinedInto && joinedInto !== review
  const isJoin = review !== before.review || isAbsorbed
  return isJoin || isRemoved ? [{ review: before.review, isJoin }] : []
}

async function findWritten(db: Db, workspace: string, review: readonly string[]): Promise<Written[]> {
  const entries = await findRows(db, 'line', { workspace, review, isRemoved: false })
  return [...entries, ...(await findRows(db, 'postmortem', { workspace, review }))]
}

const writtenAt = (row: Written): Ms => ('addedAt' in row ? row.addedAt : row.writtenAt)

/**
 * Throws a Conflict if the edits, which have been applied, leave something in a review that they've joined with another. So it does if
 * they remove an outage with its entries, and the review has gained an entry or an outage since they were planned.
 * @param askedAt when the question was asked whose Yes makes the change, if there was one
 */
export async function checkNothingLeft(
  db: Db,
  workspace: string,
  edits: readonly Edit[],
  askedAt?: Ms,
): Promise<void> {
  const departures = edits.flatMap(departureOf).filter(({ isJoin }) => isJoin || askedAt !== undefined)
  const reviews = [...new Set(departures.map(({ review }) => review))]
  const stillWithIncident = await withIncident(db, workspace, reviews)
  const joined = new Set(departures.flatMap(({ review, isJoin }) => (isJoin ? review : [])))
  const emptied = reviews.filter((id) => !stillWithIncident.has(id))
  const isStranded = (row: Written): boolean => joined.has(row.review) || writtenAt(row) > (askedAt ?? Infinity)
  const dropsNeeded = (edit: Edit): boolean =>
    isWritten(edit) && !!edit.before && !isLive(edit.after) && stillWithIncident.has(edit.before.review)
  if ((await findWritten(db, workspace, emptied)).some(isStranded)) throw new Conflict()
  if (askedAt !== undefined && edits.some(dropsNeeded)) throw new Conflict()
}
