// The last reading of each channel's past, and how far that has got. It has nobody's words.

import { sql } from 'kysely'
import type { InPlace, Ms } from '../schema.ts'
import type { PastReadingRow } from '../schema-watches.ts'
import { type Db, HAS_THE_APP, table } from '../table.ts'

/** What the readings of one order have in common. */
export type PastOrder = Pick<PastReadingRow, 'workspace' | 'orderedIn' | 'orderedAt'>

export function storedPastReadings(db: Db) {
  const readings = table(db, 'pastReadings')
  const keyOf = ({ workspace, orderedIn, orderedAt }: PastOrder): PastOrder => ({ workspace, orderedIn, orderedAt })
  return {
    find: ({ workspace, place }: InPlace): Promise<PastReadingRow | undefined> => readings.find({ workspace, place }),
    ofOrder: (order: PastOrder): Promise<PastReadingRow[]> => readings.select(keyOf(order)).orderBy('name').execute(),
    /** This channel's own reading, and those that were ordered in it. The latest comes last. */
    around: ({ workspace, place }: InPlace): Promise<PastReadingRow[]> =>
      readings
        .select({ workspace })
        .where((eb) => eb('place', '=', place).or('orderedIn', '=', place))
        .orderBy('orderedAt')
        .execute(),
    /** The orders of all workspaces that are running, or whose message doesn't show their end yet. */
    due: (): Promise<(PastOrder & Pick<PastReadingRow, 'zone'>)[]> =>
      db
        .selectFrom('pastReadings')
        .select(['workspace', 'orderedIn', 'orderedAt', 'zone'])
        .distinct()
        .where('isDue', '=', 1)
        .where(HAS_THE_APP)
        .execute(),
    /** Leaves out the channels that are being read, and resolves to whether any other has begun. */
    begin: (rows: readonly PastReadingRow[]): Promise<boolean> =>
      db.transaction().execute(async (step) => {
        const inStep = table(step, 'pastReadings', 'place')
        let hasBegun = false
        for (const row of rows)
          if (await inStep.put(row, row, sql<boolean>`past_readings.state <> 'running'`))
            hasBegun ||= row.state === 'running'
        return hasBegun
      }),
    /** False if the reading has been stopped, or another replica has moved it on. */
    advance: async ({ workspace, place, orderedAt, readUntil }: PastReadingRow, to: Partial<PastReadingRow>) =>
      (await readings.update({ workspace, place, orderedAt, readUntil, state: 'running' }, to)) > 0,
    /** Stops the readings that were ordered in a channel. False if none was running. */
    stop: async ({ workspace, place }: InPlace): Promise<boolean> =>
      (await readings.update({ workspace, orderedIn: place, state: 'running' }, { state: 'stopped' })) > 0,
    /** Leaves out the channels that a later order has taken. */
    change: (order: PastOrder, to: Partial<PastReadingRow>): Promise<unknown> => readings.update(keyOf(order), to),
  }
}

/** From when on a reading has had all that people wrote. */
export const wholeFrom = ({ startsAt, hiddenUntil }: PastReadingRow): Ms => Math.max(startsAt, hiddenUntil)

export const isRunning = ({ state }: PastReadingRow): boolean => state === 'running'

export const totalOf = (readings: readonly PastReadingRow[], count: 'messages' | 'skipped'): number =>
  readings.reduce((sum, reading) => sum + reading[count], 0)

/** The time from which these backfills have read everything. Null unless each that could run has reached its end. */
export function recordFromOf(readings: readonly PastReadingRow[]): Ms | null {
  const starts = readings.filter(({ obstacle }) => !obstacle).map(({ recordFrom }) => recordFrom ?? Infinity)
  const latest = Math.max(...starts)
  return Number.isFinite(latest) ? latest : null
}
