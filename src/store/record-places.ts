// Deletes or moves what the record holds of a channel, a direct chat or a private thread.

import { type RawBuilder, sql } from 'kysely'
import {
  deleteIncidents,
  deleteLines,
  deleteOrphanedPostmortems,
  hasIncident,
  IS_EMPTY_REVIEW,
  markReviewCards,
  RECORD_TABLES,
  recordOf,
} from './record-rows.ts'
import type { Db } from './schema.ts'

/** The columns that name a channel, besides `place`. */
const NAMING = [
  ['reviewIncidents', 'notedIn'],
  ['holds', 'toldIn'],
  ['lines', 'sharedWith'],
  ['reviewIncidents', 'toldIn'],
  ['suggestions', 'toldIn'],
  ['changes', 'madeIn'],
] as const

const wasToldIn = (place: string): RawBuilder<boolean> =>
  sql`(told_in = ${place} or (audience = 'thread' and thread = ${place}))`

/** What a watch has read in a channel for a team is that team's, and has nobody's words. */
const isOfWatch = (place: string): RawBuilder<boolean> =>
  sql`(place <> ${place} and audience = 'public' and author = '')`

/** Deletes all but incidents and lines. A review that another channel still has a part of only loses its link. */
async function removeRest(db: Db, workspace: string, place: string): Promise<void> {
  const beganHere = sql`(place = ${place} or (is_private = 1 and thread = ${place}))`
  const conditions = {
    suggestions: sql`place = ${place} or (${wasToldIn(place)} and not ${isOfWatch(place)})`,
    postmortems: sql`place = ${place} or private_to = ${place}`,
    holds: sql`place = ${place} or only_in = ${place}`,
    overrides: sql`place = ${place}`,
    changes: sql`place = ${place} or (made_in = ${place} and (is_waiting = 1 or kind in ('review', 'line', 'postmortem', 'hold')))`,
    reviews: sql`${beganHere} and ${IS_EMPTY_REVIEW}`,
  }
  for (const [name, condition] of Object.entries(conditions))
    await sql`delete from ${sql.table(name)} where workspace = ${workspace} and (${condition})`.execute(db)
  await deleteOrphanedPostmortems(db, workspace)
  await sql`update reviews set link = null where workspace = ${workspace} and ${beganHere}`.execute(db)
}

/**
 * What it logged on another channel's SLO stays, and so do the lines that it shared. Call it in a transaction.
 * @param isUnchecked it's a thread that may turn out to have been public, so its lines stay
 */
export async function removeRecordOf(db: Db, workspace: string, place: string, isUnchecked: boolean): Promise<void> {
  const isOnlyOnItsIncidents = sql`${hasIncident(sql`i.place = ${place} and i.is_logged = 1`)}
    and not ${hasIncident(sql`i.place <> ${place}`)}`
  const isPrivate = isUnchecked ? sql`false` : sql`private_to = ${place}`
  const lines = await deleteLines(
    db,
    workspace,
    sql`((place = ${place} and shared_with is null) or ${isPrivate} or (${isOnlyOnItsIncidents}))`,
  )
  const incidents = await deleteIncidents(
    db,
    workspace,
    sql`(place = ${place} or (is_logged = 0 and ${wasToldIn(place)} and not (${isOfWatch(place)} and note = '')))`,
  )
  // A channel's private threads number their own incidents, and go with it.
  for (const each of new Set([place, ...incidents.flatMap((it) => (it.place === it.thread ? it.place : []))]))
    await removeRest(db, workspace, each)
  await markReviewCards(
    db,
    workspace,
    [...lines, ...incidents].map(({ review }) => review),
  )
}

/** An SLO that was shared from there stays with its incidents and their reviews. Call it once the other SLOs are gone. */
export async function removeRecordOfDirectChat(
  db: Db,
  workspace: string,
  place: string,
): Promise<{ readonly incidents: number; readonly reviewLines: number }> {
  const keptSlos = sql`(select id from slos where workspace = ${workspace})`
  const isOnKeptSlo = sql`coalesce(slo, '') in ${keptSlos}`
  const incidents = await deleteIncidents(
    db,
    workspace,
    sql`((place = ${place} and not ${isOnKeptSlo}) or (is_logged = 0 and told_in = ${place}))`,
  )
  const lines = await deleteLines(
    db,
    workspace,
    sql`(place = ${place} and shared_with is null and not ${hasIncident(sql`i.place = ${place} and i.is_logged = 1`)})`,
  )
  await removeRest(db, workspace, place)
  return {
    incidents: incidents.filter(({ isRemoved }) => !isRemoved).length,
    reviewLines: lines.filter(({ isRemoved }) => !isRemoved).length,
  }
}

/** The log's rows move too, or Undo would find them changed. Call it in a transaction. */
export async function moveRecord(db: Db, workspace: string, place: string, to: string): Promise<void> {
  for (const [name, column] of [...RECORD_TABLES.map((each) => [each, 'place'] as const), ...NAMING])
    await sql`update ${sql.table(name)} set ${sql.ref(column)} = ${to}
      where workspace = ${workspace} and ${sql.ref(column)} = ${place}`.execute(db)
  for (const field of ['place', 'toldIn', 'notedIn', 'sharedWith']) {
    const [found, by] = [place, to].map((each) => `"${field}":${JSON.stringify(each)}`)
    const moved = (column: string): RawBuilder<string> => sql`replace(${sql.ref(column)}, ${found}, ${by})`
    await recordOf(db)
      .updateTable('changes')
      .set({ before: moved('before'), after: moved('after') })
      .where('workspace', '=', workspace)
      .execute()
  }
}
