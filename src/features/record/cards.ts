// Marks the cards that a change has outdated, in that change's transaction.

import { type RawBuilder, sql } from 'kysely'
import { markCardsAround } from '../../store/card-queue.ts'
import type { Edit } from '../../store/record.ts'
import type { Db, InPlace, Ms } from '../../store/schema.ts'
import { matching } from './queries.ts'

const MOST_IDS = 10_000

const distinct = (ids: readonly (string | null | undefined)[]): string[] =>
  [...new Set(ids.flatMap((id) => id ?? []))].slice(0, MOST_IDS)

function reviewsOf({ kind, before, after }: Edit): (string | undefined)[] {
  if (kind === 'review') return [before?.id]
  return kind === 'incident' || kind === 'line' || kind === 'postmortem' ? [before?.review, after?.review] : []
}

/** A query for the reviews whose cards show bad news or a balance that these edits change. */
function showingChange(workspace: string, edits: readonly Edit[]): RawBuilder<unknown> {
  const disputed = edits.map((it) => (it.kind === 'news' ? (it.after ?? it.before)?.incident : null))
  const redefined = edits.map((it) => (it.kind === 'slo' ? it.before?.id : null))
  const versions = edits.flatMap((it) => (it.kind === 'incident' ? [it.before ?? [], it.after ?? []].flat() : []))
  const earliest = versions.reduce((first, { startsAt }) => Math.min(first, startsAt), Number.MAX_SAFE_INTEGER)
  const spentOn = distinct(versions.map(({ slo }) => slo))
  const conditions = [
    matching({ id: distinct(disputed) }),
    matching({ slo: distinct(redefined) }),
    sql`${matching({ slo: spentOn })} and (ends_at is null or ends_at >= ${earliest})`,
  ]
  // Joined by "or", they would use no index.
  const queries = conditions.map(
    (each) => sql`select review from review_incidents where workspace = ${workspace} and ${each}`,
  )
  return sql.join(queries, sql` union all `)
}

/** A card shows its own review, what was left of the budget after each of its incidents, and the earlier review in its `names`. */
export async function markCards(db: Db, workspace: string, edits: readonly Edit[], now: Ms): Promise<void> {
  for (const { kind, before, after } of edits)
    if (kind === 'sharing') await markCardsAround(db, (after ?? before) as InPlace, now)
  const changed = distinct(edits.flatMap(reviewsOf))
  const isOwn = matching({ id: changed })
  const others = showingChange(workspace, edits)
  await db
    .updateTable('reviewCards')
    .set({ dueAt: now, revision: sql`revision + 1`, at: sql`case when ${isOwn} then ${now} else at end` })
    .where('workspace', '=', workspace)
    .where(sql<boolean>`(${isOwn} or ${matching({ names: changed })} or id in (${others}))`)
    .execute()
}
