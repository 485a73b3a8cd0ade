// Remembers who can read each place that JSON lines have named, and who is a guest. Nothing is evicted, since that would open a channel.

import type { Asker } from '../../src/core/asker.ts'
import type { PlaceFacts } from '../../src/core/platform/watching.ts'
import type { InPlace } from '../../src/store/schema.ts'

/** What a line says of its place. What it leaves out stays as it was. */
export interface SaidOfPlace {
  readonly name?: string | undefined
  readonly isDirect?: boolean | undefined
  readonly isPrivate?: boolean | undefined
}

export interface Places {
  /** Returns the place's facts if this has changed them. */
  note(where: InPlace, said: SaidOfPlace): PlaceFacts | undefined
  of(where: InPlace): SaidOfPlace
  /** Undefined until a line has said whether it's a channel. */
  locate(where: InPlace): PlaceFacts | undefined
  /** It holds for what they've said or ordered earlier too, as a change of role does on Slack. */
  setGuest(asker: Asker, isGuest: boolean): void
  isGuest(workspace: string, person: string): boolean
  /** Whether a guest has ever written there. */
  hasGuests(where: InPlace): boolean
}

const keyOf = (workspace: string, id: string): string => JSON.stringify([workspace, id])

export function createPlaces(): Places {
  const known = new Map<string, SaidOfPlace>()
  const guests = new Set<string>()
  const withGuests = new Set<string>()
  const of = ({ workspace, place }: InPlace): SaidOfPlace => known.get(keyOf(workspace, place)) ?? {}

  function locate(where: InPlace): PlaceFacts | undefined {
    const { name = where.place, isDirect, isPrivate } = of(where)
    if (isDirect === undefined) return undefined
    if (isDirect) return { visibility: 'missing', name: '' }
    return { visibility: isPrivate ? 'private' : 'public', name }
  }

  return {
    of,
    locate,
    note(where, said) {
      const old = of(where)
      const before = locate(where)
      const { name = old.name, isDirect = old.isDirect, isPrivate = old.isPrivate } = said
      known.set(keyOf(where.workspace, where.place), { name, isDirect, isPrivate })
      // A direct chat is no news, unless it was a channel.
      if (isDirect && !before) return undefined
      const after = locate(where)
      return after?.visibility === before?.visibility && after?.name === before?.name ? undefined : after
    },
    setGuest({ workspace, place, person }, isGuest) {
      guests[isGuest ? 'add' : 'delete'](keyOf(workspace, person))
      if (isGuest) withGuests.add(keyOf(workspace, place))
    },
    isGuest: (workspace, person) => guests.has(keyOf(workspace, person)),
    hasGuests: ({ workspace, place }) => withGuests.has(keyOf(workspace, place)),
  }
}
