// Says whom to read the record for, before a post that nobody has asked for: a card, a report, a reminder or a question.

import type { Store } from '../../store/store.ts'
import { asAnyReader, asAskerIn, confinedFor, WHO_READS_ALONG } from '../access/viewer.ts'
import { type Asker, nobodyIn } from '../asker.ts'
import { mayHaveOutsiders, type Poster } from '../platform/adapter.ts'

interface Destination {
  readonly workspace: string
  readonly place: string
  readonly privateTo?: string | null | undefined
}

/**
 * Nobody in particular, who may read what everybody in that place may. If the platform doesn't say who that is, it's confined
 * and `isUnsure`. Call it just before posting, and never to decide what counts.
 */
export async function anyReaderIn(
  where: Destination,
  { store, poster }: { readonly store: Store; readonly poster: Poster },
  now: Temporal.Instant,
): Promise<Asker> {
  const { workspace, place } = where
  const [hasOutsiders, hasGuests] = await Promise.all([
    poster.hasOutsiders ? poster.hasOutsiders(workspace, place) : false,
    poster.hasGuests ? poster.hasGuests(workspace, place).catch(() => undefined) : false,
  ])
  const answerOrReject = async (isSo: boolean | undefined) =>
    isSo ?? Promise.reject(new Error("The platform didn't say"))
  const asker: Asker = {
    ...asAskerIn(nobodyIn(where, now), where),
    hasOutsiders: (other = place) =>
      other === place ? answerOrReject(hasOutsiders) : mayHaveOutsiders(poster, { workspace, place: other }),
    hasGuests: () => answerOrReject(hasGuests),
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
  }
  return asAnyReader({ asker, store: async () => store })
}

/** Why a confined reader is confined, to follow "because". */
export const whoReadsAlong = (asker: Asker): string => WHO_READS_ALONG[confinedFor(asker)]
