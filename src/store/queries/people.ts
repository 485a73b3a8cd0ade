// What people have set for themselves: their time zone, and whether scoreboards show them.

import { hash } from 'node:crypto'
import { type Db, prepared, table } from '../table.ts'

export function storedPeople(db: Db) {
  const people = table(db, 'people', 'person')
  return {
    /** True for a person who has left the scoreboards. */
    hidden: async (workspace: string, person: string): Promise<boolean> =>
      (await people.find({ workspace, person }))?.hidden === 1,
    async hide(workspace: string, person: string, isHidden: boolean): Promise<void> {
      const hidden = isHidden ? 1 : 0
      await people.put({ workspace, person, zone: null, hidden }, { hidden })
    },
  }
}

export function storedZones(db: Db) {
  const people = table(db, 'people', 'person')
  const find = prepared(db, (workspace: string, person: string) => people.select({ workspace, person }))
  return {
    get: async (workspace: string, person: string): Promise<string | undefined> =>
      (await find(workspace, person))[0]?.zone ?? undefined,
    async set(workspace: string, person: string, zone: string): Promise<void> {
      await people.put({ workspace, person, zone, hidden: 0 }, { zone })
    },
  }
}

/** Only a hash is kept of somebody who has deleted their data. */
export const personHash = (workspace: string, person: string): string =>
  hash('sha256', `${workspace} ${person}`, 'base64url')
