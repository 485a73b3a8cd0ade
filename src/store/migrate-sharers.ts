// The migration for the channels that shared their reviews before 3.0.
//
// `company` opens those. But an open channel shows more than they had agreed to: uploads, who decided what, and all SLOs' actions.

import { sql } from 'kysely'
import type { Db } from './schema.ts'

/** The schema version that `company` makes. */
const WITH_COMPANY = 32

const HAS_NO_CHOICE = sql`(workspace, place) not in (select workspace, place from sharing)`

/** Nobody has read them yet, and they're the only channels to which `company` has given no state. */
async function keepClosed(db: Db): Promise<void> {
  await sql`update places set owed_notice = 'upgrade' where ${HAS_NO_CHOICE}`.execute(db)
  await sql`insert into sharing (workspace, place, state, answers_guests)
    select workspace, place, 'upgraded', 0 from places where ${HAS_NO_CHOICE}`.execute(db)
}

/**
 * People may rely on them by now, so they stay open. Only the log still tells which they are: `company` has emptied its entries on
 * sharing, and a later choice has values.
 */
async function oweWarning(db: Db): Promise<void> {
  const logged = sql`select workspace, place from changes where kind = 'sharing' and is_waiting = 0`
  await sql`update places set owed_notice = 'widened'
    where visibility in ('public', 'unknown')
      and (workspace, place) in (${logged} and act <> 'guests' group by workspace, place having count(coalesce(before, after)) = 0)
      and (${HAS_NO_CHOICE} or (workspace, place) in (${logged} and act = 'guests'))
      and (workspace, place) not in (select workspace, place from sharing where state is not null)`.execute(db)
}

export async function formerSharers(db: Db): Promise<void> {
  // All steps run in one transaction, which stores the new version last.
  const from = await db.selectFrom('ninesSchema').select('version').executeTakeFirst()
  await ((from?.version ?? 0) < WITH_COMPANY ? keepClosed(db) : oweWarning(db))
}
