// What adapters ask of the bot. `answer` takes what somebody typed, said or pressed, and returns a reply and where it goes.

import type { TokenRow } from '../store/schema.ts'
import type { Suggestion } from '../values/kind.ts'
import type { Strangers } from './access/viewer.ts'
import type { Asker } from './asker.ts'
import type { Call, ForeignCall } from './call.ts'
import type { Commands } from './command.ts'
import type { Input } from './input.ts'
import type { AnswerType } from './known-names.ts'
import type { PlaceFacts, Watching } from './platform/watching.ts'
import { type Reply, text } from './reply.ts'

export interface Bot {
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
  /** Returns at most 25 completions of one option. */
  suggest(call: Pick<Call, 'command' | 'form'>, option: string, typed: string, asker: Asker): readonly Suggestion[]
  /** Completes an option that names something stored. Returns no completions if the store is down. */
  suggestStored(...asked: Parameters<Bot['suggest']>): Promise<readonly Suggestion[]>
  /** Resolves to true once a webhook's alerts and their outages are saved, or to false if it has no known format. Rejects if saving fails. */
  takeAlerts(webhook: Webhook): Promise<boolean>
  /** Whether an input only needs the library and arithmetic, so that it can be answered however slow the store is. */
  fromMemory(input: Input): boolean
  /**
   * Removes the kept copies of messages that were deleted, or, without `deletedAt`, that no longer mention the bot.
   * @param writtenAt each deleted one's `ThreadMessage.at`, by which the entries go that a reading has taken from it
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

/** A reply and where it goes. */
export interface Outcome {
  /** `asker` means that only the asker sees the reply. `place` posts it in the channel or thread where they asked. */
  readonly to: 'asker' | 'place'
  /**
   * `replace` and `retract` replace or remove the message whose button was pressed. `share` posts the reply for everybody, and removes
   * the private copy.
   */
  readonly act: 'post' | 'replace' | 'share' | 'retract'
  readonly reply: Reply
  /** The field of a submitted form whose value can't be used, and why. Some platforms show that beside the field. */
  readonly wrong?: { readonly field: string; readonly message: string }
  /**
   * The adapter calls this once the reply is sent. It resolves to whether the review's card was sent, and never
   * rejects.
   */
  readonly updateCards?: () => Promise<boolean>
  /** The reply is itself the review's card, so it's only sent if `updateCards` didn't send the card. */
  readonly isCard?: true
  /** Whether the input has changed stored data. */
  readonly writes?: boolean
  /** Who changed something by a button or a form, which a chat doesn't show by itself. */
  readonly by?: string
  /** The input has undone a change, so the other buttons of the pressed message no longer apply. */
  readonly isUndo?: boolean
  /** Only the asker gets it, because these read along. */
  readonly keptFrom?: Strangers
  /** Its buttons are for other people, so the asker's own copy of it goes without them. */
  readonly isForOthers?: true
}

/** Private replies of these types hold nothing personal, so they can be shown in public. */
export const NOT_PERSONAL: ReadonlySet<AnswerType> = new Set(['refusal', 'bug', 'quiet', 'cannot', 'help'])

/** Sends a reply only to the asker. */
export const privateOutcome = (input: Input, reply: Reply): Outcome => ({
  to: 'asker',
  act: 'press' in input && input.on === 'private' ? 'replace' : 'post',
  reply,
})

/** Tells the asker that the bot may not post here. The notice includes the answer, unless they have it already. */
export function notAllowedToPost(answer?: Reply): Reply {
  const rest = answer ? 'so only you can see this.' : 'so nothing was shared.'
  return {
    private: true,
    blocks: [text(`I'm not allowed to post here, ${rest}`), ...(answer?.blocks ?? [])],
    answer: answer?.answer ?? { type: 'refusal' },
  }
}
