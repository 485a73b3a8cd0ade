// Who asks and who reads along. Only this file reads what an adapter says about that, and rules.ts decides what follows from it.
//
// Some of it takes a request to the platform, so a viewer starts with those parts unknown. The rules take an unknown for a stranger.

import type { Audience, Sharing } from '../../store/audience.ts'

/** What an adapter says of an asker and their place. */
export interface Standing {
  readonly workspace: string
  readonly place: string
  /** The parent channel, if the place is a thread that the platform treats as a channel. */
  readonly channel?: string | undefined
  readonly conversation?: { readonly id: string }
  /** The place is a thread that not everybody in its channel can read. */
  readonly isPrivateThread: boolean
  /** Why the person may not change anything here, if that's so. */
  readonly readOnly?: string | undefined
  /** Another company's user in a shared channel, who may only read what belongs to that channel. */
  readonly isOutsider: boolean
  /** Whether people of another company can read the place, or else that channel. True if that's unknown. */
  readonly hasOutsiders: (otherChannel?: string) => Promise<boolean>
  /** Whether a guest of the workspace is in the place's channel. Rejects if that's unknown. It's missing where there are no guests. */
  readonly hasGuests?: () => Promise<boolean>
  /** Whether the asker, or another person, is only a guest of the workspace. True if that's unknown. */
  readonly isRestricted: (person?: string) => Promise<boolean>
  /** No adapter sets this. See `readingShared`. */
  readonly sharing?: Sharing | undefined
  /** No adapter sets this either. See `asModel`. */
  readonly isModel?: true
}

export interface Viewer extends Audience {
  /** `unknown` is somebody of this company whom the platform hasn't been asked about. */
  readonly role: 'member' | 'guest' | 'outsider' | 'unknown'
  /** Who can read the answer. Guests of its channel count as the company's. */
  readonly readers: 'company' | 'other-companies' | 'unknown'
  readonly mayWrite: boolean
  /** The answer goes to a language model. */
  readonly isModel?: true
  /** The teams that handle their incidents in this channel. */
  readonly handlesFor?: readonly string[]
}

/** What is known without asking the platform. */
export function viewerOf(asker: Standing): Viewer {
  const { workspace, place, channel = place, conversation, isPrivateThread, isOutsider, readOnly } = asker
  return {
    workspace,
    place: channel,
    thread: isPrivateThread ? place : conversation?.id,
    isPrivate: isPrivateThread,
    sharing: asker.sharing,
    role: isOutsider ? 'outsider' : 'unknown',
    readers: isOutsider ? 'other-companies' : 'unknown',
    mayWrite: !readOnly,
    ...(asker.isModel && { isModel: true }),
  }
}

/** Whether the asker, or another person, isn't a full member. Somebody whom the platform can't tell about isn't one. */
export const isGuest = (asker: Standing, person?: string): Promise<boolean> =>
  asker.isRestricted(person).catch(() => true)

/** Whether another company reads the asker's place, or else that channel. It does if the platform can't tell. */
export const hasOtherCompany = (asker: Standing, channel?: string): Promise<boolean> =>
  asker.hasOutsiders(channel).catch(() => true)

/** The viewer, with the parts that are named looked up. */
export async function loadViewer(asker: Standing, ...parts: readonly ('role' | 'readers')[]): Promise<Viewer> {
  const viewer = viewerOf(asker)
  if (viewer.role === 'outsider') return viewer
  const [role, readers] = await Promise.all([
    parts.includes('role') ? isGuest(asker).then((is) => (is ? 'guest' : 'member')) : viewer.role,
    parts.includes('readers')
      ? hasOtherCompany(asker).then((has) => (has ? 'other-companies' : 'company'))
      : viewer.readers,
  ] as const)
  return { ...viewer, role, readers }
}

/** The asker as the least trusted of those who read along. It's the same object unless another company does. */
export async function asAnyReader<A extends Standing>(asker: A): Promise<A> {
  return asker.isOutsider || !(await hasOtherCompany(asker)) ? asker : { ...asker, isOutsider: true }
}

/** The asker of a reply that a language model gets, which never learns who has made a decision, or why. */
export const asModel = <A extends Standing>(asker: A): A => ({ ...asker, isModel: true })

export const isForModel = (asker: Standing): boolean => asker.isModel === true

/** The asker of a reply that only they get. */
export const asSoleReader = <A extends Standing>(asker: A): A => ({ ...asker, hasOutsiders: async () => false })

/** The asker with these channels' shared reviews, or without any. Only an answer that changes nothing may have them. */
export const readingShared = <A extends Standing>(asker: A, sharing: Sharing | undefined): A =>
  sharing === asker.sharing ? asker : { ...asker, sharing }

/** The asker in the channel or the private thread where something was written. */
export function asAskerIn<A extends Standing>(
  { channel: _, ...asker }: A,
  { place, privateTo }: { readonly place: string; readonly privateTo?: string | null | undefined },
): A {
  const where = privateTo ? { place: privateTo, channel: place } : { place }
  return { ...asker, ...where, isPrivateThread: Boolean(privateTo) } as A
}

/** For a platform that has no guests and shares no place with another company. Every adapter has to say so, or else look it up. */
export const AMONG_MEMBERS = {
  isPrivateThread: false,
  isOutsider: false,
  hasOutsiders: async () => false,
  isRestricted: async () => false,
} satisfies Partial<Standing>

/** The asker for saving what a language model has read in others' messages, which doesn't depend on who has asked. */
export const asWriter = <A extends Standing>(asker: A): A & { readonly isUnasked: true } => ({
  ...asker,
  readOnly: undefined,
  isUnasked: true,
})
