// Who asks and who reads along. Only this file reads what an adapter says about that, and rules.ts decides what follows from it.
//
// If the platform doesn't say who somebody is or who reads along, they count as strangers for that answer. The reply says so, and
// nothing is stored as a stranger's.

import { cachePerObject } from '../../lib/runtime/recent.ts'
import type { Audience } from '../../store/audience.ts'
import { type PlaceState, placeStates } from '../../store/queries/place-states.ts'
import type { OpenStore } from '../../store/store.ts'
import type { ChannelSource } from '../platform/watching.ts'
import { UNCHECKED, unchecked } from '../refusals.ts'
import { loadPlace } from './places.ts'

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
  /** Whether people of another company can read the place, or else that channel. Rejects if that's unknown. */
  readonly hasOutsiders: (otherChannel?: string) => Promise<boolean>
  /** Whether a guest of the workspace is in the place's channel. Rejects if that's unknown. It's missing where there are no guests. */
  readonly hasGuests?: () => Promise<boolean>
  /** Whether the asker, or another person, is only a guest of the workspace. Rejects if that's unknown. */
  readonly isRestricted: (person?: string) => Promise<boolean>
  /** No adapter sets this. See `asAnyReader`. */
  readonly isConfined?: true | undefined
  /** They only count as an outsider because the platform hasn't said who is there. */
  readonly isUnsure?: true | undefined
  /** No adapter sets this. The runner gives each input its own. */
  readonly reach?: Reach | undefined
}

/** How far the work on one input has read. */
interface Reach {
  /** It could have read what other channels have, such as the names of their SLOs. */
  hasReadWorkspace: boolean
  /** It has read something that isn't from its own channel. */
  isBeyondPlace: boolean
}

/** The same asker, for work that hasn't read anything yet. */
export const withOwnReach = <A extends Standing>(asker: A): A => ({
  ...asker,
  reach: { ...asker.reach, hasReadWorkspace: false, isBeyondPlace: false },
})

export interface Viewer extends Audience {
  readonly role: 'member' | 'guest' | 'outsider'
  readonly readsWorkspace: boolean
  /** The workspace's open channels. */
  readonly open: ReadonlySet<string>
  /** Undefined in a direct chat. */
  readonly here: PlaceState | undefined
  readonly reach?: Reach | undefined
}

/** What a viewer is loaded from. A context has all of it. */
interface Visit<A extends Standing = Standing> {
  readonly asker: A & { readonly now: Temporal.Instant; readonly direct: boolean }
  readonly store: OpenStore
  readonly channels?: ChannelSource | undefined
}

/** Where the asker is. It reads nothing beyond that. */
export function viewerOf({ workspace, place, channel = place, conversation, isPrivateThread }: Standing): Audience {
  return { workspace, place: channel, thread: isPrivateThread ? place : conversation?.id, isPrivate: isPrivateThread }
}

/** Whether the asker, or another person, isn't a full member. Somebody whom the platform can't tell about isn't one. */
export const isGuest = (asker: Standing, person?: string): Promise<boolean> =>
  asker.isRestricted(person).catch(() => true)

/** The same, for what will be stored. Throws a Refusal if the platform can't tell. */
export const isSurelyGuest = (asker: Standing, person?: string): Promise<boolean> =>
  asker.isRestricted(person).catch(() => Promise.reject(unchecked()))

/** Whether the platform can't tell if the asker is a guest. */
export const isRoleUnknown = (asker: Standing): Promise<boolean> =>
  asker.isRestricted().then(
    () => false,
    () => true,
  )

/**
 * Wraps an asker so that the platform is only asked once whether they're a guest. `hasFailed` tells afterwards whether that lookup, or
 * the one for admins, has failed.
 */
export function checkingOnce<A extends Standing & { readonly person: string; manages?(): Promise<boolean> }>(
  asker: A,
) {
  let hasFailed = asker.readOnly === UNCHECKED
  let isAskerGuest: Promise<boolean> | undefined
  function notingFailure(answer: Promise<boolean>): Promise<boolean> {
    answer.catch(() => (hasFailed = true))
    return answer
  }
  function isRestricted(person = asker.person): Promise<boolean> {
    if (person !== asker.person) return asker.isRestricted(person)
    isAskerGuest ??= notingFailure(asker.isRestricted())
    return isAskerGuest
  }
  const { manages } = asker
  const checked: A = { ...asker, isRestricted, ...(manages && { manages: () => notingFailure(manages()) }) }
  return { checked, hasFailed: () => hasFailed }
}

/** Whether another company reads the asker's place. It does if the platform can't tell. */
export const hasOtherCompany = (asker: Standing): Promise<boolean> => asker.hasOutsiders().catch(() => true)

async function roleOf(asker: Standing): Promise<Viewer['role']> {
  if (asker.isOutsider) return 'outsider'
  return (await isGuest(asker)) ? 'guest' : 'member'
}

/** Looks up all that decides what an asker may read: their role, their channel's state, and the workspace's open channels. */
export async function loadViewer(visit: Visit): Promise<Viewer> {
  const { asker } = visit
  const where = viewerOf(asker)
  const store = await visit.store()
  const [role, here] = await Promise.all([roleOf(asker), loadPlace(where, visit, store)])
  const open = await store.use(placeStates).open(where.workspace)
  const { reach } = asker
  const readsWorkspace = role === 'member' && !asker.isConfined
  if (reach && readsWorkspace) reach.hasReadWorkspace = true
  return { ...where, role, readsWorkspace, open, here, reach }
}

export type Strangers = 'guests' | 'other-companies' | 'unknown'

/**
 * Who reads along besides members: guests, another company, or `unknown` if the platform doesn't say. Undefined among members. Guests
 * don't count where a member has pressed **Always answer here**.
 */
export async function strangersIn({ asker, store }: Visit): Promise<Strangers | undefined> {
  if (asker.isUnsure) return 'unknown'
  const hasOutsiders = asker.isOutsider || (await asker.hasOutsiders().catch(() => 'unknown' as const))
  if (hasOutsiders) return hasOutsiders === 'unknown' ? 'unknown' : 'other-companies'
  const hasGuests = await asker.hasGuests?.().catch(() => 'unknown' as const)
  if (hasGuests === 'unknown') return 'unknown'
  if (!hasGuests) return undefined
  const here = await store()
    .then((opened) => opened.use(placeStates).find(viewerOf(asker)))
    .catch(() => undefined)
  return here?.answersGuests ? undefined : 'guests'
}

/** The same asker, who may now read no more than these strangers. */
export function confined<A extends Standing>(asker: A, strangers: Strangers): A {
  if (strangers === 'guests') return { ...asker, isConfined: true }
  return { ...asker, isOutsider: true, ...(strangers === 'unknown' && { isUnsure: true }) }
}

/** The strangers that `confined` was given for this asker. */
export function confinedFor({ isUnsure, isOutsider }: Standing): Strangers {
  if (isUnsure) return 'unknown'
  return isOutsider ? 'other-companies' : 'guests'
}

/** To follow "because". */
export const WHO_READS_ALONG: Readonly<Record<Strangers, string>> = {
  guests: 'guests read along',
  'other-companies': 'another company may be reading along',
  unknown: "I couldn't check who is here",
}

/** Whether they only get the channel's own because of who reads along. */
export const isConfined = (asker: Standing): boolean => asker.isConfined === true || asker.isOutsider

/** The asker as the least trusted of those who read along. It's the same object among members. */
export async function asAnyReader<A extends Standing>(visit: Visit<A>): Promise<A> {
  const { asker } = visit
  const strangers = isConfined(asker) ? undefined : await strangersIn(visit)
  return strangers ? confined(asker, strangers) : asker
}

/** The same asker as if nobody read along, for a reply that only they get. */
export const asSoleReader = <A extends Standing>(asker: A): A => ({
  ...asker,
  hasOutsiders: async () => false,
  hasGuests: async () => false,
})

/** A member alone in the same place. That's for finding out whether a post leaves something out, and never for posting. */
export const asMemberAlone = <A extends Standing>(asker: A): A => ({
  ...asSoleReader(asker),
  isOutsider: false,
  isConfined: undefined,
  isUnsure: undefined,
  isRestricted: async () => false,
})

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

/** A guest as a member, for work whose result they never get. */
export const asFullMember = <A extends Standing>(asker: A): A => ({
  ...asker,
  isRestricted: async () => false,
  reach: undefined,
})

// Questions that features often have about an asker, apart from any row. Each asks the platform only what its rule needs.

/** Whether they may see anything from outside their channel. People of another company may not. */
export const seesWorkspace = ({ isOutsider }: Standing): boolean => !isOutsider

/** Whether they may see what their channel's other threads have. In a private thread they may not. */
export const seesChannel = ({ isPrivateThread }: Standing): boolean => !isPrivateThread

/** Whether they're a full member, whether or not they may write there. */
export const isOfCompany = async (asker: Standing): Promise<boolean> => (await roleOf(asker)) === 'member'

/** Whether they're a full member who may write there. */
export const isMember = async (asker: Standing): Promise<boolean> => !asker.readOnly && isOfCompany(asker)

/** Whether they may read the workspace's documents. It needs no store, and an answer asks several times. */
export const seesPublished = cachePerObject(
  async (asker: Standing): Promise<boolean> => !asker.isConfined && (await isOfCompany(asker)),
)
