// Remembers the channels whose change couldn't be saved, and holds their deploys for a day once the database is back.
//
// Only this process knows of them until then.

import type { Asker } from '../core/asker.ts'
import { placeOf } from '../core/asker.ts'
import { holdForDay } from '../record/day-hold.ts'
import type { OpenStore } from '../store/store.ts'

export interface LostMessages {
  note(asker: Asker): void
  /** Saves a Hold for each channel of a workspace that has lost one. Rejects if the database still can't. */
  saveHolds(workspace: string, now: Temporal.Instant): Promise<void>
}

export function createLostMessages(store: OpenStore): LostMessages {
  const lost = new Map<string, Set<string>>()

  return {
    note(asker) {
      lost.set(asker.workspace, (lost.get(asker.workspace) ?? new Set<string>()).add(placeOf(asker)))
    },
    async saveHolds(workspace, now) {
      const places = lost.get(workspace)
      for (const place of [...(places ?? [])]) {
        await holdForDay({ workspace, place }, 'unsaved', store, now.epochMilliseconds)
        places?.delete(place)
      }
      if (places?.size === 0) lost.delete(workspace)
    },
  }
}
