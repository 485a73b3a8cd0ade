// What adapters ask of the bot. `answer` takes what somebody typed, said or pressed, and returns a reply and where it goes.

import type { TokenRow } from '../store/schema.ts'
import type { Asker } from './asker.ts'
import type { ForeignCall } from './call.ts'
import type { Commands } from './command.ts'
import type { Input } from './input.ts'
import type { Outcome } from './outcome.ts'
import type { PlaceFacts, Watching } from './platform/watching.ts'
import type { Reply } from './reply.ts'
import type { Autocomplete } from './run/autocomplete.ts'

export interface Bot extends Autocomplete {
  readonly commands: Commands
  readonly readsThreads: boolean
  readonly readsChannels: boolean
  /** Undefined unless NINES_READ_THREADS is `watch`. */
  readonly watching?: Watching | undefined
  /** Writes a command line such as "/concept cap" the way it has to be typed on this platform. */
  typed(line: string): string
  /** Answers an input. It never throws, because an error becomes a reply too. */
  answer(input: Input, asker: Asker): Promise<Outcome>
  /**
   * Answers a call for a program, and never throws. The reply is whole, but its buttons don't work. No language model is asked, and a
   * call that would change something is refused.
   */
  read(call: ForeignCall, asker: Asker): Promise<Reply>
  /** Resolves to true once a webhook's alerts and their outages are saved, or to false if it has no known format. Rejects if saving fails. */
  takeAlerts(webhook: Webhook): Promise<boolean>
  /** Whether an input only needs the library and arithmetic, so that it can be answered however slow the store is. */
  fromMemory(input: Input): boolean
  /**
   * Removes the kept copies of messages that were deleted, or, without `deletedAt`, that no longer mention the bot.
   * @param writtenAt each deleted one's `ThreadMessage.at`, by which the lines go that a reading has taken from it
   */
  forgetMessages?(
    where: Pick<Asker, 'workspace' | 'place'>,
    ids: readonly string[],
    deletedAt?: Temporal.Instant,
    writtenAt?: readonly number[],
  ): Promise<void>
  /** An event has said who can read a channel now. Never rejects. */
  notePlace?(where: Pick<Asker, 'workspace' | 'place'>, facts: PlaceFacts, now: Temporal.Instant): Promise<void>
  /** The reviews that were changed last, of those that the asker can read. */
  recentReviews?(asker: Asker): Promise<readonly RecentReview[]>
  /** The budgets of the channels that the asker is in. */
  teamBudgets?(asker: Asker): Promise<TeamBudgets>
  /** An archived thread is open again, so what waited for that can be edited. */
  wakeThread?(where: Pick<Asker, 'workspace' | 'place'>, thread: string, now: Temporal.Instant): Promise<void>
}

export interface Webhook {
  /** Its parsed JSON. */
  readonly body: unknown
  /** The SLO that its address names. */
  readonly slo: string | undefined
  readonly token: TokenRow
  readonly now: Temporal.Instant
}

export interface RecentReview {
  readonly title: string
  /** `ref` locates its card, if that's posted. */
  readonly card: { readonly ref: string | null }
}

export interface TeamBudgets {
  /** The replies have no buttons, because those would only work in their channels. */
  readonly channels: readonly { readonly place: string; readonly name: string; readonly reply: Reply }[]
  /** There may be more: the person is in too many channels, or the platform didn't say which. */
  readonly isPartial: boolean
}

/** Why `read` refuses a change. */
export const ONLY_READS = 'From outside the chat, I only read.'
