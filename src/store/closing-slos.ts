// Keeps what counts on an SLO counting when that or a channel closes: reports, and an incident channel's unread messages.

import { randomBytes } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import { openPlacesOf } from './audience.ts'
import type { Db, Ms, SloRow } from './schema.ts'

const HOLD_MS = 24 * 60 * 60_000

interface Unread {
  readonly place: string
  readonly lastAt: Ms
}

async function findUnread(db: Db, workspace: string, now: Ms): Promise<Unread[]> {
  const { rows } = await sql<Unread>`select place, max(coalesce(noted_at, unread_since)) as last_at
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

/** An incident channel's messages are only read for the open SLOs. So one that closes while some are unread gets a Hold in its place. */
async function holdingUnread(db: Db, workspace: string, now: Ms, work: () => Promise<void>): Promise<void> {
  const unread = await findUnread(db, workspace, now)
  if (unread.length === 0) return work()
  const before = await findOpenSlos(db, workspace)
  await work()
  const stillOpen = new Set((await findOpenSlos(db, workspace)).map(({ id }) => id))
  for (const { id, place } of before.filter((slo) => !stillOpen.has(slo.id))) {
    // A channel's own SLOs are still looked for there.
    const times = unread.filter((unread) => unread.place !== place).map(({ lastAt }) => Number(lastAt))
    if (times.length === 0) continue
    const since = Math.max(...times)
    await sql`insert into holds (workspace, place, id, slo, reason, since, until)
      values (${workspace}, ${place}, ${randomBytes(9).toString('base64url')}, ${id}, 'unread', ${since}, ${since + HOLD_MS})`.execute(
      db,
    )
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

async function keepCounting(db: Db, workspace: string, reports: readonly LateReport[]): Promise<void> {
  const home = sql`(select place from slos where workspace = ${workspace} and id = slo)`
  for (const { id } of reports) {
    const isIt = sql`workspace = ${workspace} and id = ${id}`
    await sql`update review_incidents set audience = 'public', place = coalesce(${home}, place) where ${isIt}`.execute(
      db,
    )
    await sql`update bad_news set audience = 'public' where ${isIt}`.execute(db)
  }
}

/** For a channel that is about to be deleted. Call it in a transaction. */
export async function keepReportsFrom(db: Db, workspace: string, place: string): Promise<void> {
  const fromThere = (await findLateReports(db, workspace)).filter(({ toldIn }) => toldIn === place)
  await keepCounting(db, workspace, fromThere)
}

/** Does some work that may close SLOs or channels. Call it in a transaction. */
export async function holdingClosed(db: Db, workspace: string, now: Ms, work: () => Promise<void>): Promise<void> {
  const before = await findLateReports(db, workspace)
  await holdingUnread(db, workspace, now, work)
  if (before.length === 0) return
  const stillCounted = new Set((await findLateReports(db, workspace)).map(({ id }) => id))
  const lost = before.filter(({ id }) => !stillCounted.has(id))
  await keepCounting(db, workspace, lost)
}
