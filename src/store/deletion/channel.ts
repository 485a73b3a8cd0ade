// Deletes or moves all data of a channel, a direct chat or a private thread, and finds the workspace that it's stored under.

import { type RawBuilder, sql } from 'kysely'
import { IS_OPEN, WORKSPACE } from '../audience.ts'
import { markCardsOf } from '../queries/card-queue.ts'
import { keepReportsFrom } from '../queries/counting.ts'
import {
  auditEntryContains,
  deleteEntries,
  deleteIncidents,
  deleteOrphanedPostmortems,
  hasIncident,
  IS_EMPTY_REVIEW,
  RECORD_TABLES,
  recordOf,
  rewriteAuditEntries,
} from '../record-rows.ts'
import type { Engine, Ms } from '../schema.ts'
import { type Db, emptyLog, table } from '../table.ts'
import { deleteDocumentCopies, keepQuotes } from './copies.ts'

/** The tables whose rows belong to a channel, but for posts and their answers. Schedules come first, so that a deletion stops new posts. */
export const PLACE_TABLES = [
  'schedules',
  'weeklyPosts',
  'places',
  'sharing',
  'watches',
  'watchCursors',
  'watchStops',
  'missedTalk',
  'pastReadings',
  'tokens',
  'alerts',
  'policies',
  'trackers',
  'threads',
  'messages',
  'reports',
  'slos',
  'breakdowns',
  'reviewCards',
  'uncheckedThreads',
  'muted',
  'uploads',
  'documents',
  'homes',
] as const

export function storedPlaces(db: Db, engine: Engine) {
  /**
   * The workspace that a channel of several workspaces is stored under: the one that has its SLOs or its schedule, or else the first
   * that asked. If earlier versions stored it under several, each of those keeps its own.
   * @param isSibling whether another workspace uses the same installation
   */
  async function home(workspace: string, place: string, isSibling: (other: string) => boolean): Promise<string> {
    for (const name of ['slos', 'schedules', 'homes'] as const) {
      const owners = db.selectFrom(name).select('workspace').distinct().where('place', '=', place)
      const rows = await owners.orderBy('workspace').execute()
      const candidates = rows.map((row) => row.workspace).filter((owner) => owner === workspace || isSibling(owner))
      if (name !== 'homes' && candidates.includes(workspace)) return workspace
      if (candidates[0] !== undefined) return candidates[0]
    }
    await table(db, 'homes').add({ workspace, place })
    return home(workspace, place, isSibling)
  }

  return {
    home,
    /** Deletes everything of a channel or a private thread, but for what it has shared or published, and its figures on others' SLOs. */
    async remove(workspace: string, place: string): Promise<void> {
      // This comes first, so that it still knows that the channel was open if the rest is cut short and done again.
      await db.transaction().execute((step) => shareIfOpen(step, workspace, place))
      // An incident channel's watch stays until the next tick, which ends it and holds deploys over any unread messages.
      const isForAll = await table(db, 'watches').update({ workspace, place, isForAll: 1 }, { name: '', sweptAt: 0 })
      const kept = isForAll ? ['documents', 'watches', 'watchCursors', 'missedTalk'] : ['documents']
      for (const name of [...PLACE_TABLES, 'posts'] as const)
        if (!kept.includes(name)) await table(db, name).remove({ workspace, place })
      await table(db, 'documents').remove({ workspace, place, isPublished: 0 })
      await table(db, 'documents').remove({ workspace, privateTo: place, isPublished: 0 })
      await table(db, 'messages').remove({ workspace, room: place })
      await table(db, 'watches').update({ workspace, orderedIn: place }, { orderedIn: '' })
      await table(db, 'pastReadings').remove({ workspace, orderedIn: place })
      // A thread that hasn't been checked may turn out to have been public.
      const isUnchecked = (await table(db, 'uncheckedThreads').find({ workspace, thread: place })) !== undefined
      await db.transaction().execute((step) => removeRecordOf(step, workspace, place, isUnchecked))
      if (!isUnchecked) await table(db, 'reviewCards').remove({ workspace, privateTo: place })
      await table(db, 'cards').remove({ workspace, kind: 'place', owner: place })
      await deleteDocumentCopies(db, workspace)
      await emptyLog(db, engine)
    },
    /** The bot has left a channel, or the channel is gone. Its daily question ends, and its watch looks again. */
    async leave(workspace: string, place: string): Promise<void> {
      await table(db, 'schedules').remove({ workspace, place })
      await table(db, 'watches').update({ workspace, place }, { sweptAt: 0 })
    },
    /** The channel has a new id. All or nothing. */
    move: (workspace: string, place: string, to: string): Promise<void> =>
      db.transaction().execute(async (step) => {
        for (const name of ['homes', 'places', 'sharing'] as const)
          if (await table(step, name).find({ workspace, place }))
            await table(step, name).remove({ workspace, place: to })
        for (const name of [...PLACE_TABLES, 'posts', 'answers'] as const)
          await table(step, name).update({ workspace, place }, { place: to })
        await table(step, 'documents').update({ workspace, incidentPlace: place }, { incidentPlace: to })
        for (const name of ['watches', 'pastReadings'] as const)
          await table(step, name).update({ workspace, orderedIn: place }, { orderedIn: to })
        await moveRecord(step, workspace, place, to)
        await table(step, 'messages').update({ workspace, room: place }, { room: to })
        await table(step, 'cards').update({ workspace, kind: 'place', owner: place }, { owner: to })
      }),
  }
}

/** The columns that name a channel, besides `place`. */
const NAMING = [
  ['reviewIncidents', 'notedIn'],
  ['holds', 'toldIn'],
  ['lines', 'sharedWith'],
  ['reviewIncidents', 'toldIn'],
  ['badNews', 'toldIn'],
  ['changes', 'madeIn'],
  ['policies', 'setIn'],
] as const

const wasReportedIn = (place: string): RawBuilder<boolean> =>
  sql`(told_in = ${place} or (audience = 'thread' and coalesce(thread, '') = ${place}))`

/** It has no SLO yet, and counts on those of other teams. */
const IS_PASSED_ON = sql`(slo is null and audience = 'public' and coalesce(may_be_on, '') <> '')`

/** Whether an incident is deleted with that place. One that counts on another channel's SLO stays, logged or not, and placed or not. */
const goesWith = (place: string): RawBuilder<boolean> =>
  sql`((place = ${place} and not ${IS_PASSED_ON}) or (is_logged = 0 and audience <> 'public' and ${wasReportedIn(place)}))`

const wasWrittenIn = (place: string): RawBuilder<boolean> => sql`(place = ${place} or private_to = ${place})`

const ERASED_NOTE = { notedIn: null, note: '' }

/** Gives the notes that were written in these places other values, in the log too, so that no Undo brings them back. */
async function rewriteNotes(
  db: Db,
  workspace: string,
  places: readonly string[],
  values: { readonly notedIn: string | null; readonly note?: string },
  condition = sql<boolean>`true`,
): Promise<void> {
  const record = recordOf(db)
  for (const place of places) {
    const noted = record.updateTable('reviewIncidents').where((eb) => eb.and({ workspace, notedIn: place }))
    const changed = await noted.where(condition).set(values).returning('review').execute()
    const entries = await record
      .selectFrom('changes')
      .selectAll()
      .where((eb) => eb.and({ workspace, kind: 'incident' }))
      .where(auditEntryContains(`"notedIn":${JSON.stringify(place)}`))
      .execute()
    await rewriteAuditEntries(db, entries, (row) => (row.notedIn === place ? { ...row, ...values } : row))
    await markCardsOf(db, workspace, changed)
  }
}

/** The sweep may find a channel missing shortly before the event of its deletion. If that was longer ago, it has only been hidden. */
const EVENT_IS_LATE_MS = 15 * 60_000

/** Before an open channel is deleted, shares its entries, postmortems and notes with the workspace, if their review stays. Needs a transaction. */
async function shareIfOpen(db: Db, workspace: string, place: string): Promise<void> {
  const hasJustGone = sql`(visibility = 'missing' and checked_at - missed_at <= ${EVENT_IS_LATE_MS})`
  const query = sql<{ missedAt: Ms | null }>`select missed_at from places left join sharing using (workspace, place)
    where workspace = ${workspace} and place = ${place} and (${IS_OPEN} or (${hasJustGone} and state is null))`
  const [openChannel] = (await query.execute(db)).rows
  if (!openChannel) return
  await keepReportsFrom(db, workspace, place)
  const until = openChannel.missedAt ?? Number.MAX_SAFE_INTEGER
  const isReadable = {
    lines: sql`kind <> 'unsorted' and added_at <= ${until}`,
    postmortems: sql`written_at <= ${until}`,
  }
  for (const [name, condition] of Object.entries(isReadable))
    await sql`update ${sql.table(name)} set shared_with = ${WORKSPACE}
      where workspace = ${workspace} and ((place = ${place} and private_to is null) or shared_with = ${place}) and ${condition}
        and review in (select review from review_incidents
          where workspace = ${workspace} and is_removed = 0 and not ${goesWith(place)})`.execute(db)
  await rewriteNotes(db, workspace, [place], { notedIn: WORKSPACE })
}

/** Deletes a place's part of the record, apart from incidents and entries. A review that another channel has a part of only loses its link. */
async function removeRest(db: Db, workspace: string, place: string): Promise<void> {
  const beganHere = sql`(place = ${place} or (is_private = 1 and thread = ${place}))`
  const conditions = {
    badNews: sql`(place = ${place} or ${wasReportedIn(place)}) and audience <> 'public'`,
    postmortems: sql`${wasWrittenIn(place)} and shared_with is null`,
    holds: sql`place = ${place} or only_in = ${place}`,
    overrides: sql`place = ${place}`,
    freezes: sql`place = ${place} and slo is not null`,
    changes: sql`place = ${place} or (made_in = ${place} and (is_waiting = 1 or kind in ('review', 'line', 'postmortem', 'hold')))`,
    reviews: sql`${beganHere} and ${IS_EMPTY_REVIEW}`,
  }
  for (const [name, condition] of Object.entries(conditions))
    await sql`delete from ${sql.table(name)} where workspace = ${workspace} and (${condition})`.execute(db)
  await deleteOrphanedPostmortems(db, workspace)
  await keepQuotes(db, workspace, wasWrittenIn(place))
  await sql`update reviews set link = null where workspace = ${workspace} and ${beganHere}`.execute(db)
  // Deleting a channel mustn't lift its freeze for all teams.
  await sql`update freezes set reason = '' where workspace = ${workspace} and place = ${place}`.execute(db)
  await sql`update changes set reason = '' where workspace = ${workspace} and made_in = ${place}`.execute(db)
}

/** The ids of a channel's private threads. They have no row of their own, so they're found by what they have stored. */
async function privateThreadsOf(db: Db, workspace: string, place: string): Promise<string[]> {
  const isHere = sql`workspace = ${workspace} and place = ${place}`
  const { rows } = await sql<{ thread: string }>`
    select thread from reviews where ${isHere} and is_private = 1
    union select private_to from lines where ${isHere} and private_to is not null and kind <> 'unsorted'
    union select thread from review_incidents where workspace = ${workspace} and told_in = ${place} and place = thread`.execute(
    db,
  )
  return rows.map(({ thread }) => thread)
}

/**
 * Deletes a channel's record. The figures on another channel's SLO stay, and so do the words that it has shared. Call it in a transaction.
 * @param isUnchecked it's a thread that may turn out to have been public, so its entries stay
 */
async function removeRecordOf(db: Db, workspace: string, place: string, isUnchecked: boolean): Promise<void> {
  const places = [place, ...(await privateThreadsOf(db, workspace, place))]
  const isOnlyOnItsIncidents = sql`${hasIncident(sql`i.place = ${place} and i.is_logged = 1`)}
    and not ${hasIncident(sql`i.place <> ${place}`)}`
  const isOwn = isUnchecked ? sql`place = ${place}` : wasWrittenIn(place)
  const staysHere = sql`(shared_with is null or kind = 'unsorted' or not ${hasIncident(sql`not ${goesWith(place)}`)})`
  const entries = await deleteEntries(db, workspace, sql`((${isOwn} and ${staysHere}) or (${isOnlyOnItsIncidents}))`)
  const incidents = await deleteIncidents(db, workspace, goesWith(place))
  if (!isUnchecked) await rewriteNotes(db, workspace, places, ERASED_NOTE)
  for (const channelOrThread of places) await removeRest(db, workspace, channelOrThread)
  await markCardsOf(db, workspace, [...entries, ...incidents])
}

/** Deletes a direct chat's incidents and entries, except those of an SLO that it has shared. Call it once its other SLOs are gone. */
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
    sql`((place = ${place} and not ${isOnKeptSlo}) or (is_logged = 0 and told_in = ${place} and not (audience = 'public' and ${isOnKeptSlo})))`,
  )
  const entries = await deleteEntries(
    db,
    workspace,
    sql`(place = ${place} and shared_with is null and not ${hasIncident(sql`i.place = ${place} and i.is_logged = 1`)})`,
  )
  await rewriteNotes(db, workspace, [place], ERASED_NOTE, sql`place <> ${place}`)
  await removeRest(db, workspace, place)
  return {
    incidents: incidents.filter(({ isRemoved }) => !isRemoved).length,
    reviewLines: entries.filter(({ isRemoved }) => !isRemoved).length,
  }
}

/** Replaces a channel's id throughout the record. That includes the audit log, or Undo would find its rows changed. Needs a transaction. */
async function moveRecord(db: Db, workspace: string, place: string, to: string): Promise<void> {
  for (const [name, column] of [...RECORD_TABLES.map((name) => [name, 'place'] as const), ...NAMING])
    await sql`update ${sql.table(name)} set ${sql.ref(column)} = ${to}
      where workspace = ${workspace} and ${sql.ref(column)} = ${place}`.execute(db)
  for (const field of ['place', 'toldIn', 'notedIn', 'sharedWith', 'setIn']) {
    const asJson = (value: string): string => `"${field}":${JSON.stringify(value)}`
    const moved = (column: string) => sql<string>`replace(${sql.ref(column)}, ${asJson(place)}, ${asJson(to)})`
    await recordOf(db)
      .updateTable('changes')
      .set({ before: moved('before'), after: moved('after') })
      .where('workspace', '=', workspace)
      .execute()
  }
}
