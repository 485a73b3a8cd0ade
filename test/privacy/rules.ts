// The three rules in a few lines, as a reference for who may see a marker. It shares no code with the bot.

export interface Channel {
  readonly id: string
  /** Its SLO's name, which is a marker too. */
  readonly slo?: string
  isPrivate: boolean
  choice?: 'closed' | 'opened' | undefined
  hasGuests?: boolean
  readonly hasOtherCompany?: boolean
  answersGuests?: boolean
  isDeleted?: boolean
}

/** A channel or a direct chat, or a private thread of a channel. */
export interface Place {
  readonly channel: Channel
  readonly privateThread?: string
}

export interface Marker extends Place {
  readonly word: string
  readonly kind: string
  /** A member has shared it, or its channel was open when it was deleted. */
  isShared: boolean
  /** The incident that it's about. */
  readonly on?: { readonly number: number; readonly team: Channel } | undefined
}

export const isOpen = ({ isPrivate, choice, isDeleted }: Channel): boolean =>
  !isDeleted && (isPrivate ? choice === 'opened' : choice !== 'closed')

export const isSamePlace = (one: Place, other: Place): boolean =>
  one.channel === other.channel && one.privateThread === other.privateThread

export function maySee(marker: Marker, place: Place, isMember: boolean): boolean {
  // A private thread uses its channel's SLOs, with their policy.
  const isFromHere = ['slo', 'policy', 'setting'].includes(marker.kind)
    ? marker.channel === place.channel
    : isSamePlace(marker, place)
  const isWorkspaces = marker.isShared || (isOpen(marker.channel) && !marker.privateThread)
  return isFromHere || (isMember && isWorkspaces)
}

/** Whether what's posted there may have all that a member may see. */
export const isAmongMembers = ({ hasGuests, answersGuests, hasOtherCompany }: Channel): boolean =>
  !hasOtherCompany && (!hasGuests || answersGuests === true)
