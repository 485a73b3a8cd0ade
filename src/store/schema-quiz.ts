// The rows of the quiz: its schedules, posts, answers, and the cards of its spaced repetition.

import type { Flag, InPlace, InWorkspace, Ms } from './schema.ts'

/** The daily question of a place; a place has at most one. */
export interface ScheduleRow extends InPlace {
  /** The person who set it; empty once that person had their data deleted. */
  readonly setBy: string
  /** Local time in `zone`, 'HH:MM'. */
  readonly time: string
  readonly zone: string
  /** Such as 'mon,tue,wed'. */
  readonly days: string
  /** Topic ids separated by commas; empty means all. */
  readonly topics: string
  readonly level: 'easier' | 'mixed' | 'harder'
  /** The local time at which a question closes on its own day. Without one, it's open until the next. */
  readonly revealTime?: string | null | undefined
  /** Why it is or will be paused; null if there's no pause. */
  readonly pausedReason: string | null
  /** When a planned pause begins; null if it began at once. */
  readonly pausedFrom: Ms | null
  readonly pausedUntil: Ms | null
  /** How many posts in a row have failed. */
  readonly failures: number
  /** When the next post is due; null means never, until somebody changes the schedule. Nothing else makes a schedule due. */
  readonly nextAt: Ms | null
  readonly createdAt: Ms
  readonly updatedAt: Ms
}

/**
 * due: waits for a retry at `retryAt`. claimed: a replica is sending it; `sendingAt` says whether the request may have left.
 * posted, revealed: the message is there. skipped: it was never posted. unknown: it may have been. `reason` says why it was not posted
 * or not revealed.
 */
export type PostState = 'due' | 'claimed' | 'posted' | 'skipped' | 'unknown' | 'revealed'

export interface Post extends InPlace {
  /** 22 letters, digits, "-" and "_" made of workspace, place and key: short enough for a button or a nonce. */
  readonly id: string
  /** The local date 'YYYY-MM-DD' of a daily post, or any name of a reveal or of a post that was asked for. Unique in a place. */
  readonly key: string
  readonly state: PostState
  readonly reason: string | null
  readonly question: string | null
  readonly seed: string | null
  /** When it should be posted. */
  readonly dueAt: Ms
  /** The replica that is sending or editing it. */
  readonly claimedBy: string | null
  readonly claimedAt: Ms | null
  /** Set just before the request to the platform: a claim without it can be taken over without posting twice. */
  readonly sendingAt: Ms | null
  readonly retryAt: Ms | null
  readonly postedAt: Ms | null
  /** The adapter's reference to the message. */
  readonly ref: string | null
  readonly revealAt: Ms | null
  readonly revealedAt: Ms | null
  /** How many answers the message shows. */
  readonly shown: number
  /** From when the message may be edited; null if it shows all answers. */
  readonly editAt: Ms | null
}

/** The first answer of a person to a post. Ids only: names are the platform's to show. */
export interface AnswerRow extends InPlace {
  readonly post: string
  readonly person: string
  readonly option: number
  readonly correct: Flag
  readonly at: Ms
}

export interface CardRow extends InWorkspace {
  readonly kind: 'place' | 'person'
  readonly owner: string
  readonly key: string
  readonly due: Ms
  /** JSON of the card. */
  readonly state: string
}
