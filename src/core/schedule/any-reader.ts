// Says whom to read the record for, before a post that nobody has asked for: a card, a report, a reminder or a question.

import type { Store } from '../../store/store.ts'
import { seesWorkspace } from '../access/checks.ts'
import { asAnyReader, asAskerIn } from '../access/viewer.ts'
import { type Asker, nobodyIn } from '../asker.ts'
import { mayHaveOutsiders, type Poster } from '../platform/adapter.ts'

interface Destination {
  readonly workspace: string
  readonly place: string
  readonly privateTo?: string | null | undefined
}

export interface AnyReader extends Asker {
  /** The platform hasn't said who reads along. */
  readonly isUnsure: boolean
}

/**
 * Nobody in particular, who may read what everybody in that place may. If the platform doesn't say who that is, it's another company.
 * Call it just before posting, and never to decide what counts.
 */
export async function anyReaderIn(
  where: Destination,
  { store, poster }: { readonly store: Store; readonly poster: Poster },
  now: Temporal.Instant,
): Promise<AnyReader> {
  const { workspace, place } = where
  const [hasOutsiders, hasGuests] = await Promise.all([
    poster.hasOutsiders ? poster.hasOutsiders(workspace, place) : false,
    poster.hasGuests ? poster.hasGuests(workspace, place).catch(() => undefined) : false,
  ])
  const isUnsure = hasOutsiders !== true && (hasOutsiders === undefined || hasGuests === undefined)
  const asker: AnyReader = {
    ...asAskerIn(nobodyIn(where, now), where),
    isUnsure,
    hasOutsiders: async (other = place) =>
      other === place ? isUnsure || hasOutsiders === true : mayHaveOutsiders(poster, { workspace, place: other }),
    hasGuests: async () => hasGuests === true,
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
  }
  return asAnyReader({ asker, store: async () => store })
}

/** Why a confined reader is confined, to follow "because". */
export const whoReadsAlong = (asker: Asker): string =>
  seesWorkspace(asker) ? 'guests read along' : 'another company may be reading along'
