// Queries on rows that only last for a while: claims, the calls behind buttons, uploads and leases.

import { sql } from 'kysely'
import { DAY_MS, type Engine, type Ms, type UploadRow } from '../schema.ts'
import { CLOCK, type Db, prepared, table } from '../table.ts'

/** A claim on a delivery is kept for a day, longer than any platform repeats one. */
export const CLAIM_RETENTION_MS = DAY_MS
/** A call is kept for ninety days after it was last saved or looked up. */
export const CALL_RETENTION_MS = 90 * DAY_MS
/** The time of a call is updated at most once a day, so that pressing a button is only a read. */
const TOUCH_EVERY_MS = DAY_MS

/** A claim lets only one replica do a job. */
export function storedClaims(db: Db) {
  const insert = prepared(db, (workspace: string, key: string, at: Ms) =>
    db
      .insertInto('claims')
      .values({ workspace, key, at })
      .onConflict((conflict) => conflict.doNothing())
      .returning('key'),
  )
  const claims = table(db, 'claims')
  const startingWith = (workspace: string, start: string) =>
    claims.select({ workspace }).where('key', 'like', `${start}%`)
  return {
    /** True for whoever asks first with this key, for as long as the claim is kept. */
    claim: async (workspace: string, key: string, at: Ms): Promise<boolean> =>
      (await insert(workspace, key, at)).length > 0,
    has: async (workspace: string, key: string): Promise<boolean> =>
      (await claims.find({ workspace, key })) !== undefined,
    /** False if there was no such claim. */
    release: (workspace: string, key: string): Promise<boolean> => claims.remove({ workspace, key }),
    /** How many claims have a key that starts like this. The start may not hold % or _. */
    async count(workspace: string, start: string): Promise<number> {
      const counting = startingWith(workspace, start).clearSelect().select(db.fn.countAll<number>().as('claims'))
      return (await counting.executeTakeFirstOrThrow()).claims
    },
    /** The keys that start like this, of the claims that are dated after `since`. */
    async keys(workspace: string, start: string, since: Ms = 0): Promise<string[]> {
      const rows = await startingWith(workspace, start).where('at', '>', since).execute()
      return rows.map(({ key }) => key)
    },
  }
}

/** The calls that are too long for their button. A call holds what somebody typed, so it goes once nobody has used it for a while. */
export function storedCalls(db: Db) {
  const calls = table(db, 'calls', 'hash')
  const put = prepared(db, (workspace: string, hash: string, text: string, at: Ms, touchedBefore: Ms) =>
    calls.putting({ workspace, hash, text, at }, { at }, sql`calls.at < ${touchedBefore}`),
  )
  /** Saving the same hash again restarts its retention. */
  async function keep(workspace: string, hash: string, text: string, at: Ms): Promise<void> {
    await put(workspace, hash, text, at, at - TOUCH_EVERY_MS)
  }
  return {
    keep,
    /** Undefined if there is none, or it has expired. Finding a call restarts its retention. */
    async find(workspace: string, hash: string, at: Ms): Promise<string | undefined> {
      const row = await calls.find({ workspace, hash })
      if (row === undefined || row.at < at - CALL_RETENTION_MS) return undefined
      // The button works even if the time can't be updated.
      if (row.at < at - TOUCH_EVERY_MS) await keep(workspace, hash, row.text, at).catch(() => {})
      return row.text
    },
  }
}

export const UPLOAD_RETENTION_MS = DAY_MS

type UploadKey = Pick<UploadRow, 'workspace' | 'place' | 'id'>

/** Keeps a file or a paste while it waits for an answer. */
export function storedUploads(db: Db) {
  const uploads = table(db, 'uploads', 'place', 'id')
  return {
    /** @param retentionMs at most a day. All rows expire at that age, so one with less time is backdated. */
    hold(upload: UploadRow, retentionMs = UPLOAD_RETENTION_MS): Promise<unknown> {
      const at = upload.at + retentionMs - UPLOAD_RETENTION_MS
      return uploads.put({ ...upload, at }, { at })
    },
    /** The text of a file; undefined if it's gone or has expired. */
    async held(key: UploadKey, now: Ms): Promise<string | undefined> {
      const row = await uploads.find(key)
      return row && row.at >= now - UPLOAD_RETENTION_MS ? row.text : undefined
    },
    release: (key: UploadKey): Promise<unknown> => uploads.remove(key),
  }
}

/**
 * Leases for leader election: one holder at a time, until a deadline that the holder keeps extending.
 *
 * Only the clock of the database counts, so that replicas whose clocks differ agree on when a lease has ended. A holder measures its lease
 * with its own steady clock, started before the request, so it always stops before the lease ends in the database.
 */
export function storedLeases(db: Db, engine: Engine) {
  const leases = table(db, 'leases', 'name')
  const now = CLOCK[engine]
  return {
    /**
     * Takes a lease that is free, has ended, or is the holder's own already (renewal), for `forMs` milliseconds from now.
     * Resolves to whether the holder has it.
     */
    take(workspace: string, name: string, holder: string, forMs: number): Promise<boolean> {
      const lease = { workspace, name, holder, deadline: sql<Ms>`${now} + ${Math.round(forMs)}` }
      return leases.put(lease, lease, sql`leases.holder = ${holder} or leases.deadline <= ${now}`)
    },
    /** Ends the lease early; does nothing if another holder has it by now. */
    async release(workspace: string, name: string, holder: string): Promise<void> {
      await leases.remove({ workspace, name, holder })
    },
  }
}
