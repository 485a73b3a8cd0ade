// Each team's last order to read its channels' past, and how far that has got. It has nobody's words.

import { type Db, HAS_THE_APP, type InPlace, type PastChannel, type PastReadingRow } from './schema.ts'
import { allOrNothing, Conflict, table } from './table.ts'

export interface PastStep {
  readonly seen: PastReadingRow
  readonly to: Partial<PastReadingRow>
}

export const channelsOf = ({ channels }: PastReadingRow): PastChannel[] => JSON.parse(channels)

/** Throws a Conflict if the reading has been stopped, or another replica has moved it on. */
export async function advancePast(db: Db, { seen, to }: PastStep): Promise<void> {
  const { workspace, place, orderedAt, readUntil } = seen
  const unchanged = { workspace, place, orderedAt, readUntil, state: 'running' } as const
  if (!(await table(db, 'pastReadings').update(unchanged, to))) throw new Conflict()
}

export function storedPastReadings(db: Db) {
  const readings = table(db, 'pastReadings')
  return {
    find: ({ workspace, place }: InPlace): Promise<PastReadingRow | undefined> => readings.find({ workspace, place }),
    /** Those of all workspaces that are running, or whose message doesn't show their end yet. */
    due: (): Promise<PastReadingRow[]> =>
      db.selectFrom('pastReadings').selectAll().where('isDue', '=', 1).where(HAS_THE_APP).execute(),
    /** False if the team has one running. */
    async begin(row: PastReadingRow): Promise<boolean> {
      if (await readings.add(row)) return true
      const ended = readings.updating({ workspace: row.workspace, place: row.place }).where('state', '<>', 'running')
      return (await ended.set(row).executeTakeFirst()).numUpdatedRows > 0n
    },
    /** False if the reading has been stopped, or another replica has moved it on. */
    advance: (step: PastStep): Promise<boolean> => allOrNothing(db, (each) => advancePast(each, step)),
    /** False if none was running. */
    stop: async ({ workspace, place }: InPlace): Promise<boolean> =>
      (await readings.update({ workspace, place, state: 'running' }, { state: 'stopped' })) > 0,
    /** Does nothing if a later order has taken its place. */
    change: ({ workspace, place, orderedAt }: PastReadingRow, to: Partial<PastReadingRow>): Promise<unknown> =>
      readings.update({ workspace, place, orderedAt }, to),
  }
}

/** From when on a reading has had all that its channels' people wrote. */
export const wholeFrom = (reading: PastReadingRow): number =>
  Math.max(reading.startsAt, ...channelsOf(reading).map(({ hiddenUntil = 0 }) => hiddenUntil))
