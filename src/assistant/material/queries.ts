// Reads what only the language model is told: a channel's schedules, and who has changed its incidents.

import { matching, untyped } from '../../features/record/queries.ts'
import type { Incident } from '../../store/record.ts'
import type { InPlace } from '../../store/schema.ts'
import { type Db, table } from '../../store/table.ts'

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
  }
}
