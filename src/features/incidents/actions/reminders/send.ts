// Gets an action's reminder to each of its owners once, whether it's due or somebody has asked for it.

import { type Asker, nobodyIn } from '../../../../core/asker.ts'
import type { Poster, PostOutcome } from '../../../../core/platform/adapter.ts'
import { anyReaderIn } from '../../../../core/schedule/any-reader.ts'
import { personOf } from '../../../../lib/format/mentions.ts'
import { personHash } from '../../../../store/queries/people.ts'
import type { Entry } from '../../../../store/record.ts'
import type { Store } from '../../../../store/store.ts'
import { HOUR_MS } from '../../../../values/time.ts'
import { withOwnersResolved } from '../../../record/named-owners.ts'
import { openReader, type Reader } from '../../../record/reader.ts'
import { type Post, type Reminder, reminderReply, type Target, targetsOf, threadOf } from './post.ts'
import { reminderQueries, weekMark } from './schedule.ts'

/** A little less than a day, so that asking every morning works. The store keeps a claim for a whole one. */
const PAUSE_MS = 20 * HOUR_MS
/** How many reminders somebody gets in a day because others have asked for them. */
export const MOST_ASKED_FOR = 5
const PREFIX = 'reminder/'

type Obstacle = 'reminded' | 'too-many'

interface ReminderClaims {
  /** Goes by what's known already, and so saves asking the platform. */
  obstacleFor(action: Entry, owner: string): Obstacle | undefined
  /** Only one replica gets undefined. */
  claim(action: Entry, target: Target): Promise<Obstacle | undefined>
  /** Its post didn't go out. */
  release(target: Target): Promise<void>
}

/**
 * Keeps anybody from getting a reminder twice in a day, or too many that others have asked for. It holds across replicas.
 * @param isAskedFor these reminders count towards `MOST_ASKED_FOR`
 */
export async function loadReminderClaims(
  { store: { claims }, workspace, now, clock }: Reader,
  isAskedFor: boolean,
): Promise<ReminderClaims> {
  const today = clock.now.toZonedDateTimeISO('UTC').toPlainDate().toString()
  // A key ends with its day. A day's first claim is a race, and yesterday's may still be recent.
  const recent = await claims.keys(workspace, PREFIX, now - PAUSE_MS)
  const taken = new Set(recent.map((key) => key.slice(0, key.lastIndexOf('/'))))
  const held = new Map<Target, readonly string[]>()
  const hashOf = (who: string): string => personHash(workspace, personOf(who) ?? who)
  const claimKey = ({ id, due }: Entry, owner: string): string => `${PREFIX}${hashOf(owner)}/${id}/${due}`
  // Each person has a fixed number of slots, and every reminder that somebody asks for claims one.
  const slotsOf = (who: string): string[] =>
    Array.from({ length: MOST_ASKED_FOR }, (_, n) => `${PREFIX}${hashOf(who)}/${n}`)

  /** Claims the first of these keys that is free. */
  async function take(keys: readonly string[], target: Target): Promise<boolean> {
    for (const key of keys.filter((each) => !taken.has(each))) {
      taken.add(key)
      if (!(await claims.claim(workspace, `${key}/${today}`, now))) continue
      held.set(target, [...(held.get(target) ?? []), key])
      return true
    }
    return false
  }

  async function release(target: Target): Promise<void> {
    for (const key of held.get(target) ?? []) {
      await claims.release(workspace, `${key}/${today}`)
      taken.delete(key)
    }
    held.delete(target)
  }

  return {
    release,
    obstacleFor(action, owner) {
      if (taken.has(claimKey(action, owner))) return 'reminded'
      return isAskedFor && slotsOf(owner).every((key) => taken.has(key)) ? 'too-many' : undefined
    },
    async claim(action, target) {
      if (!(await take([claimKey(action, target.owner)], target))) return 'reminded'
      const recipient = target.reaches === 'author' ? action.setBy : target.owner
      if (!isAskedFor || (await take(slotsOf(recipient), target))) return undefined
      // The recipient has no slot left, so the claim on this action is given back.
      await release(target)
      return 'too-many'
    },
  }
}

export interface Delivery {
  readonly poster: Poster
  /** Any member's. No post has what only it may read. */
  readonly reader: Reader
  readonly claims: ReminderClaims
}

/**
 * - `passed-on`: it only got to somebody who can tell the owner
 * - `later`: the platform didn't take it, but may soon
 * - `refused`: every target has refused it, and would do so again
 */
type Fate = 'sent' | 'passed-on' | 'later' | 'refused' | Obstacle

export const readerFor = (asker: Asker, store: Store): Promise<Reader> =>
  openReader({ asker, store: async () => store, thread: {}, zones: { get: async () => undefined } })

/** The action with people in place of the names that fit one by now. That's stored, so the reminder's buttons work for them. */
export async function withKnownOwners(action: Entry, reader: Reader, patienceMs?: number): Promise<Entry> {
  const resolved = await withOwnersResolved(action, reader, patienceMs)
  const isStored =
    resolved !== action && (await reader.store.use(reminderQueries).setOwner(action, resolved, reader.now))
  return isStored ? resolved : action
}

/** Opens the record as those who get a reminder may see it. Somebody outside the action's channel only gets what's the workspace's. */
async function readerOfPost(
  action: Entry,
  { place, isOutside }: Target,
  { poster, reader }: Delivery,
): Promise<Reader> {
  const { store, workspace, clock } = reader
  const asker = isOutside
    ? nobodyIn({ workspace, place }, clock.now)
    : await anyReaderIn(action, { store, poster }, clock.now)
  return readerFor(asker, store)
}

/** The key that tells this post from an action's other reminders. A platform may drop a second post with the same key. */
function postKey({ action, occasion }: Reminder, [{ owner }]: Post): string {
  const mark = 'week' in occasion ? weekMark(occasion.week) : '-asked'
  return `reminder-${action.id}-${action.due}${mark}-${personHash(action.workspace, owner).slice(0, 8)}`
}

function fateOf({ outcome }: PostOutcome, { reaches }: Target): Fate {
  if (outcome === 'later' || outcome === 'refused') return outcome
  return reaches === 'owner' ? 'sent' : 'passed-on'
}

async function sendPost(reminder: Reminder, post: Post, delivery: Delivery): Promise<PostOutcome> {
  const { poster } = delivery
  const { action } = reminder
  const [first] = post
  const isApart = first.place.startsWith('@') && poster.keepsDirectApart?.(action.workspace) === true
  const reply = await reminderReply(reminder, post, await readerOfPost(action, first, delivery), isApart)
  const within = { thread: first.thread, conversation: first.place === action.place ? threadOf(reminder) : '' }
  return poster.post(action.workspace, first.place, reply, postKey(reminder, post), within)
}

/**
 * Claims a reminder for these targets, which are all in one place, and sends them one post. Resolves to what became of it for each
 * owner.
 */
async function tryTargets(
  reminder: Reminder,
  targets: readonly Target[],
  delivery: Delivery,
): Promise<Map<string, Fate>> {
  const { claims } = delivery
  const fates = new Map<string, Fate>()
  for (const target of targets) {
    const obstacle = await claims.claim(reminder.action, target)
    if (obstacle) fates.set(target.owner, obstacle)
  }
  const [first, ...others] = targets.filter(({ owner }) => !fates.has(owner))
  if (!first) return fates
  const post: Post = [first, ...others]
  const release = (): Promise<unknown> => Promise.all(post.map(claims.release))
  const posted = await sendPost(reminder, post, delivery).catch((error: unknown) =>
    release().then(() => Promise.reject(error)),
  )
  if (posted.outcome === 'later' || posted.outcome === 'refused') await release()
  for (const target of post) fates.set(target.owner, fateOf(posted, target))
  return fates
}

/**
 * Tries each owner's next target in rounds, until one doesn't refuse the post. Two who are in the same place get one post.
 * Resolves to each owner's fate. Rejects if the platform can't say where one is.
 */
export async function sendReminder(
  reminder: Reminder,
  owners: readonly string[],
  delivery: Delivery,
): Promise<Fate[]> {
  const { poster, reader, claims } = delivery
  const fates = new Map<string, Fate>(
    owners.map((owner) => [owner, claims.obstacleFor(reminder.action, owner) ?? 'refused']),
  )
  const routes = owners.map((owner) => ({ owner, targets: targetsOf(owner, reminder, poster, reader.viewer) }))
  for (;;) {
    const unreached = routes.filter(({ owner }) => fates.get(owner) === 'refused')
    const steps = await Promise.all(unreached.map(({ targets }) => targets.next()))
    const next = steps.flatMap(({ value }) => value ?? [])
    if (next.length === 0) return [...fates.values()]
    for (const together of Map.groupBy(next, ({ place, thread }) => `${place} ${thread}`).values())
      for (const [owner, fate] of await tryTargets(reminder, together, delivery)) fates.set(owner, fate)
  }
}
