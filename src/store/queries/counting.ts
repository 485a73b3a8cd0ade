// Keeps reports and unread messages counting on the right SLOs when a channel or an SLO opens or closes.

import { randomBytes } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import { openPlacesOf } from '../audience.ts'
import { DAY_MS, type InPlace, type Ms, type SloRow } from '../schema.ts'
import type { Db } from '../table.ts'

const HOLD_MS = DAY_MS

/** The incident channels with unread messages of the last day, and the time of the latest in each. */
async function findUnread(db: Db, workspace: string, now: Ms) {
  const { rows } = await sql<{
    place: string
    lastAt: Ms
  }>`select place, max(coalesce(noted_at, unread_since)) as last_at
    from watch_cursors join watches using (workspace, place)
    where workspace = ${workspace} and is_for_all = 1 and unread_since is not null group by place`.execute(db)
  return rows.filter(({ lastAt }) => Number(lastAt) > now - HOLD_MS)
}

const openSlosOf = (workspace: string): RawBuilder<unknown> =>
  sql`slos where workspace = ${workspace} and (shared = 2 or (shared = 0 and place in ${openPlacesOf(workspace)}))`

async function findOpenSlos(db: Db, workspace: string): Promise<Pick<SloRow, 'id' | 'place'>[]> {
  const { rows } = await sql<SloRow>`select id, place from ${openSlosOf(workspace)}`.execute(db)
  return rows
}

/** Runs `work`, and puts a Hold on each SLO that it closes while an incident channel has unread messages: those are only read for open SLOs. */
async function holdingUnread(db: Db, workspace: string, now: Ms, work: () => Promise<void>): Promise<void> {
  const unread = await findUnread(db, workspace, now)
  if (unread.length === 0) return work()
  const before = await findOpenSlos(db, workspace)
  await work()
  const stillOpen = new Set((await findOpenSlos(db, workspace)).map(({ id }) => id))
  for (const { id, place } of before.filter((slo) => !stillOpen.has(slo.id))) {
    // A channel's own SLOs are still looked for there.
    const times = unread.filter((channel) => channel.place !== place).map(({ lastAt }) => Number(lastAt))
    if (times.length === 0) continue
    const since = Math.max(...times)
    const holdId = randomBytes(9).toString('base64url')
    await sql`insert into holds (workspace, place, id, slo, reason, since, until)
      values (${workspace}, ${place}, ${holdId}, ${id}, 'unread', ${since}, ${since + HOLD_MS})`.execute(db)
  }
}

interface LateReport {
  readonly id: string
  readonly toldIn: string
}

/** Finds the reports that count across the workspace only because their channel or their SLO was opened later. */
async function findLateReports(db: Db, workspace: string): Promise<LateReport[]> {
  const isLate = sql`workspace = ${workspace} and audience = 'place' and told_in in ${openPlacesOf(workspace)}`
  const isOnOpenSlo = sql`is_removed = 0 and slo in (select id from ${openSlosOf(workspace)})`
  const { rows } = await sql<LateReport>`
    select id, told_in from review_incidents where ${isLate} and is_logged = 0 and ${isOnOpenSlo}
    union all select id, told_in from bad_news where ${isLate}
      and incident in (select id from review_incidents where workspace = ${workspace} and ${isOnOpenSlo})`.execute(db)
  return rows
}

/** Makes these reports public, and moves each to its SLO's channel. */
async function keepCounting(db: Db, workspace: string, reports: readonly LateReport[]): Promise<void> {
  const home = sql`(select place from slos where workspace = ${workspace} and id = slo)`
  for (const { id } of reports) {
    const isReport = sql`workspace = ${workspace} and id = ${id}`
    await sql`update review_incidents set audience = 'public', place = coalesce(${home}, place) where ${isReport}`.execute(
      db,
    )
    await sql`update bad_news set audience = 'public' where ${isReport}`.execute(db)
  }
}

/** Keeps the reports from a channel counting on their SLOs after it's deleted. Call it before that, in a transaction. */
export async function keepReportsFrom(db: Db, workspace: string, place: string): Promise<void> {
  const fromThere = (await findLateReports(db, workspace)).filter(({ toldIn }) => toldIn === place)
  await keepCounting(db, workspace, fromThere)
}

/** Does some work that may close SLOs or channels, and keeps what has counted on those SLOs counting. Call it in a transaction. */
export async function holdingClosed(db: Db, workspace: string, now: Ms, work: () => Promise<void>): Promise<void> {
  const before = await findLateReports(db, workspace)
  await holdingUnread(db, workspace, now, work)
  if (before.length === 0) return
  const stillCounted = new Set((await findLateReports(db, workspace)).map(({ id }) => id))
  const lost = before.filter(({ id }) => !stillCounted.has(id))
  await keepCounting(db, workspace, lost)
}

/** Begins an incident's `mayBeOn` if nobody has named those SLOs. */
export const UNNAMED = '*'

/**
 * Settles what was reported in a channel before the platform said whether that one is public. If it is, a report counts for its SLO's
 * team from now on. Otherwise it only counts in that channel, and a guest's only in its thread.
 */
export async function settleReports(
  db: Db,
  { workspace, place }: InPlace,
  { isPublic, isForIncidents }: { isPublic: boolean; isForIncidents: boolean },
): Promise<void> {
  const inPrivate = sql`case when told_by = 'guest' and thread is not null then 'thread' else 'place' end`
  const audience = isPublic ? sql`'public'` : inPrivate
  const isWaiting = sql`workspace = ${workspace} and told_in = ${place} and audience = 'unknown'`
  const home = isPublic ? sql`(select place from slos where workspace = ${workspace} and id = slo)` : sql`null`
  if (!isPublic || !isForIncidents) {
    const isKept = isPublic ? sql`may_be_on not like ${`${UNNAMED}%`}` : sql`false`
    await sql`update review_incidents set may_be_on = null where ${isWaiting} and not (${isKept})`.execute(db)
  }
  await sql`update review_incidents set audience = ${audience}, place = coalesce(${home}, place)
    where ${isWaiting} and is_logged = 0`.execute(db)
  await sql`update bad_news set audience = ${audience} where ${isWaiting}`.execute(db)
  await sql`update holds set audience = null, place = coalesce(${home}, place) where ${isWaiting}`.execute(db)
}
