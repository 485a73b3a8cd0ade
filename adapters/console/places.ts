// Remembers who can read each place that JSON lines have named, who has spoken there, and who is a guest.
//
// Nothing is evicted, since that would open a channel.

import type { Asker } from '../../src/core/asker.ts'
import { goesBy, type Person, personWith, type Readers } from '../../src/core/platform/people.ts'
import type { PlaceFacts } from '../../src/core/platform/watching.ts'
import type { InPlace } from '../../src/store/schema.ts'

/** What a line says of its place. What it leaves out stays as it was. */
export interface SaidOfPlace {
  readonly name?: string | undefined
  readonly isDirect?: boolean | undefined
  readonly isPrivate?: boolean | undefined
}

interface Speaker extends Person {
  readonly workspace: string
  readonly places: Set<string>
}

export type Places = ReturnType<typeof createPlaces>

const keyOf = (workspace: string, id: string): string => JSON.stringify([workspace, id])

export function createPlaces() {
  const known = new Map<string, SaidOfPlace>()
  const guests = new Set<string>()
  const withGuests = new Set<string>()
  const speakers = new Map<string, Speaker>()
  const of = ({ workspace, place }: InPlace): SaidOfPlace => known.get(keyOf(workspace, place)) ?? {}

  /** Says whether a place is public or private, and what it's called. Undefined until a line has said whether it's a channel. */
  function locate(where: InPlace): PlaceFacts | undefined {
    const { name = where.place, isDirect, isPrivate } = of(where)
    if (isDirect === undefined) return undefined
    if (isDirect) return { visibility: 'missing', name: '' }
    return { visibility: isPrivate ? 'private' : 'public', name }
  }

  return {
    of,
    locate,
    /** Stores what a line says of its place. Returns the place's new facts if they have changed, and otherwise undefined. */
    note(where: InPlace, update: SaidOfPlace): PlaceFacts | undefined {
      const old = of(where)
      const before = locate(where)
      const { name = old.name, isDirect = old.isDirect, isPrivate = old.isPrivate } = update
      known.set(keyOf(where.workspace, where.place), { name, isDirect, isPrivate })
      // A direct chat is no news, unless it was a channel.
      if (isDirect && !before) return undefined
      const after = locate(where)
      return after?.visibility === before?.visibility && after?.name === before?.name ? undefined : after
    },
    /** Marks the asker as a guest or a member. That also holds for their earlier messages, as a change of role does on Slack. */
    setGuest({ workspace, place, person }: Asker, isGuest: boolean): void {
      if (isGuest) {
        guests.add(keyOf(workspace, person))
        withGuests.add(keyOf(workspace, place))
      } else guests.delete(keyOf(workspace, person))
    },
    isGuest: (workspace: string, person: string): boolean => guests.has(keyOf(workspace, person)),
    /** Notes that somebody has spoken in their place, and under which name. */
    meet({ workspace, place, person, name }: Asker): void {
      const key = keyOf(workspace, person)
      const places = (speakers.get(key)?.places ?? new Set<string>()).add(place)
      speakers.set(key, { ...personWith(person, [name]), workspace, places })
    },
    /** Finds the readers of a place who go by a name. Whoever has spoken in a place is one of its readers. */
    peopleNamed(workspace: string, name: string, { place, isOpen }: Readers): Person[] {
      const canRead = ({ id, places }: Speaker): boolean =>
        places.has(place) || (isOpen && !guests.has(keyOf(workspace, id)))
      const inWorkspace = [...speakers.values()].filter((speaker) => speaker.workspace === workspace)
      return inWorkspace.filter((speaker) => canRead(speaker) && goesBy(speaker, name))
    },
    /** Whether a guest has ever written there. */
    hasGuests: ({ workspace, place }: InPlace): boolean => withGuests.has(keyOf(workspace, place)),
  }
}
