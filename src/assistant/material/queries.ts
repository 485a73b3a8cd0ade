// Reads what only the language model is told: a channel's schedules, and the days on which its actions were first due.

import { matching } from '../../record/queries.ts'
import { decode, untyped } from '../../record/tables.ts'
import type { Line } from '../../store/record.ts'
import type { Db, InPlace } from '../../store/schema.ts'
import { table } from '../../store/table.ts'

/** Of the latest changes to lines. */
const LOOKED_AT = 500

export function materialQueries(db: Db) {
  return {
    posts: (key: InPlace) => table(db, 'weeklyPosts').select(key).execute(),
    quiz: (key: InPlace) => table(db, 'schedules').select(key).executeTakeFirst(),
    /** By the id of each action that had a day before one of its changes. */
    async firstDueDays(key: InPlace): Promise<Map<string, string>> {
      const changes = untyped(db)
        .selectFrom('changes')
        .selectAll()
        .where(matching({ ...key, kind: 'line', isWaiting: false }))
        .where('before', 'is not', null)
      const entries = decode('entry', await changes.orderBy('sequence', 'desc').limit(LOOKED_AT).execute())
      const lines = entries.map(({ before }) => before as Line)
      return new Map(lines.flatMap(({ id, due }) => (due ? [[id, due] as const] : [])))
    },
  }
}
