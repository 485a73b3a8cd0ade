// How long removed or replaced text stays for Undo, and what erases its last copies. Somebody may have pasted a password.

import { sql } from 'kysely'
import { DAY_MS } from './expiring.ts'
import type { Db, Engine, Ms } from './schema.ts'

export const REMOVED_TEXT_RETENTION_MS = 30 * DAY_MS

/** SQLite overwrites deleted rows in its file, but its write-ahead log has copies of them until it's emptied. */
export async function emptyLog(db: Db, engine: Engine): Promise<void> {
  if (engine === 'sqlite') await sql`pragma wal_checkpoint(truncate)`.execute(db)
}

/** Erases the versions of documents that were replaced before `before`, in all workspaces. Resolves to how many. */
export async function eraseReplacedDocuments(db: Db, before: Ms): Promise<number> {
  const expired = db.updateTable('documents').where('at', '<', before).where(sql<boolean>`replaced is not null`)
  return Number((await expired.set({ replaced: null }).executeTakeFirst()).numUpdatedRows)
}
