// Keeps anybody from getting a reminder twice in a day, or too many that others have asked for. It holds across replicas.

import { personOf } from '../../../lib/format/mentions.ts'
import { personHash } from '../../../store/people.ts'
import type { Entry } from '../../../store/record.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { Reader } from '../../record/reader.ts'
import type { Target } from './reminder-targets.ts'

/** A little less than a day, so that asking every morning works. The store keeps a claim for a whole one. */
const PAUSE_MS = 20 * HOUR_MS
/** How many reminders somebody gets in a day because others have asked for them. */
export const MOST_ASKED_FOR = 5
const PREFIX = 'reminder/'

export type Obstacle = 'reminded' | 'too-many'

export interface ReminderClaims {
  /** Goes by what's known already, and so saves asking the platform. */
  obstacleFor(action: Entry, owner: string): Obstacle | undefined
  /** Only one replica gets undefined. */
  claim(action: Entry, target: Target): Promise<Obstacle | undefined>
  /** Its post didn't go out. */
  release(target: Target): Promise<void>
}

/** @param isAskedFor these reminders count towards `MOST_ASKED_FOR` */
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
  const keyOf = ({ id, due }: Entry, owner: string): string => `${PREFIX}${hashOf(owner)}/${id}/${due}`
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
      if (taken.has(keyOf(action, owner))) return 'reminded'
      return isAskedFor && slotsOf(owner).every((key) => taken.has(key)) ? 'too-many' : undefined
    },
    async claim(action, target) {
      if (!(await take([keyOf(action, target.owner)], target))) return 'reminded'
      const recipient = target.reaches === 'author' ? action.setBy : target.owner
      if (!isAskedFor || (await take(slotsOf(recipient), target))) return undefined
      await release(target)
      return 'too-many'
    },
  }
}
