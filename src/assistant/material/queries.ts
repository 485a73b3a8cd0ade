// Reads what only the language model is told: a channel's schedules, who has changed its incidents, and when its actions were first due.

import { matching } from '../../record/queries.ts'
import { decode, untyped } from '../../record/tables.ts'
import type { Incident, Line } from '../../store/record.ts'
import type { Db, InPlace } from '../../store/schema.ts'
import { table } from '../../store/table.ts'

/** Of the latest changes to lines. */
const LOOKED_AT = 500

export function materialQueries(db: Db) {
  return {
    posts: (key: InPlace) => table(db, 'weeklyPosts').select(key).execute(),
    quiz: (key: InPlace) => table(db, 'schedules').select(key).executeTakeFirst(),
    /** Everybody who has changed one of these incidents, since a guest may have worded its note. */
    async editors(workspace: string, incidents: readonly Incident[]): Promise<string[]> {
      if (incidents.length === 0) return []
      const filter = {
        workspace,
        place: [...new Set(incidents.map(({ place }) => place))],
        incident: incidents.map(({ id }) => id),
        isWaiting: false,
      }
      const rows = await untyped(db).selectFrom('changes').select('person').distinct().where(matching(filter)).execute()
      return rows.map(({ person }) => person as string)
    },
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
