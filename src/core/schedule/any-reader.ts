// Says whom to read the record for, before a post that nobody has asked for: a card, a report, a reminder or a question.

import type { Store } from '../../store/store.ts'
import { asAnyReader, asAskerIn } from '../access/viewer.ts'
import { type Asker, nobodyIn } from '../asker.ts'
import { mayHaveOutsiders, type Poster } from '../platform/adapter.ts'

interface Destination {
  readonly workspace: string
  readonly place: string
  readonly privateTo?: string | null | undefined
}

/**
 * Nobody in particular, who may read what everybody in that place may. If the platform doesn't say who that is, it's another company.
 * Call it just before posting, and never to decide what counts.
 */
export function anyReaderIn(
  where: Destination,
  { store, poster }: { readonly store: Store; readonly poster: Poster },
  now: Temporal.Instant,
): Promise<Asker> {
  const { workspace, place } = where
  const asker: Asker = {
    ...asAskerIn(nobodyIn(where, now), where),
    hasOutsiders: (other = place) => mayHaveOutsiders(poster, { workspace, place: other }),
    hasGuests: async () => (await poster.hasGuests?.(workspace, place)) ?? false,
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
  }
  return asAnyReader({ asker, store: async () => store })
}
