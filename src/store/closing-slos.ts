// An incident channel's talk is only read for the open SLOs. So one that closes while some is unread gets a Hold in its place.

import { randomBytes } from 'node:crypto'
import { sql } from 'kysely'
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

async function findOpenSlos(db: Db, workspace: string): Promise<Pick<SloRow, 'id' | 'place'>[]> {
  const { rows } = await sql<SloRow>`select id, place from slos
    where workspace = ${workspace} and (shared = 2 or (shared = 0 and place in ${openPlacesOf(workspace)}))`.execute(db)
  return rows
}

/** Does some work that may close SLOs. Call it in a transaction. */
export async function holdingClosed(db: Db, workspace: string, now: Ms, work: () => Promise<void>): Promise<void> {
  const unread = await findUnread(db, workspace, now)
  if (unread.length === 0) return work()
  const before = await findOpenSlos(db, workspace)
  await work()
  const stillOpen = new Set((await findOpenSlos(db, workspace)).map(({ id }) => id))
  for (const { id, place } of before.filter((slo) => !stillOpen.has(slo.id))) {
    // A channel's own SLOs are still looked for there.
    const times = unread.filter((talk) => talk.place !== place).map(({ lastAt }) => Number(lastAt))
    if (times.length === 0) continue
    const since = Math.max(...times)
    await sql`insert into holds (workspace, place, id, slo, reason, since, until)
      values (${workspace}, ${place}, ${randomBytes(9).toString('base64url')}, ${id}, 'unread', ${since}, ${since + HOLD_MS})`.execute(
      db,
    )
  }
}
