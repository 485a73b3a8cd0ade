// What a thread remembers between messages. Each part changes on its own, so a detour leaves the others alone.
//
// It mostly holds numbers, names and ids. People's words can be in its calls, such as those that wait for an answer, and in `buttons`,
// `drafted` and `alert`. docs/reference/stored-data.md has to list whatever is added.

import { seesChannel } from '../../core/access/checks.ts'
import type { Standing } from '../../core/access/viewer.ts'
import type { Call } from '../../core/call.ts'
import type { OutageChange } from '../../core/read/outage.ts'
import type { Question } from '../../core/read/question.ts'
import type * as core from '../../core/thread.ts'
import type { ListedItem } from '../../core/thread.ts'
import type { Ms } from '../../store/schema.ts'
import type { Incident } from '../store/slos.ts'
import type { Outage } from './outage.ts'
import type { WaitingEntry } from './question-back.ts'

/** What the thread is reviewing. */
export interface Subject extends core.Subject {
  /** The name of its saved SLO. */
  readonly slo?: string | undefined
  /** What it's about, if that has no saved SLO. */
  readonly service?: string | undefined
  /** Its target in percent and its window, if no SLO is saved. */
  readonly target?: number | undefined
  readonly window?: string | undefined
  /** The numbers of its logged incidents, which are read from the ledger for every answer. */
  readonly incidents: readonly number[]
  /**
   * The outages that people have reported but not logged, one for each phase. In a review, they're a view of its rows,
   * and only an edit changes them.
   */
  readonly told: readonly Outage[]
  /** The rows of outages that somebody has logged in another thread. One of `incidents` stands for each. */
  readonly loggedElsewhere?: readonly number[] | undefined
  /** Its own incidents, logged or not, that were joined to logged ones somewhere else. `incidents` has those in their place. */
  readonly joins?: readonly { readonly from: number; readonly to: number }[] | undefined
  /** Its review has incidents of other services too. */
  readonly hasOthers?: true | undefined
  /** Their outages that aren't logged, by the key of their name. Like `told`, these are read from the rows. */
  readonly toldOfOthers?: Readonly<Record<string, readonly Outage[]>> | undefined
  /** Its logged incidents with the corrections that wait for a yes. Only the copy that an answer reads has these. */
  readonly corrected?: readonly Incident[] | undefined
  /** It has what people said to each other, which nobody has kept. Only the copy that an answer reads has this. */
  readonly isHeard?: true | undefined
  /** It began as a burn that Prometheus showed, so the next one may take its place. */
  readonly isBurn?: boolean | undefined
  /** Somebody has said that an unlogged outage isn't the logged one that it looks like. */
  readonly isApart?: boolean | undefined
  /** Another thread began its review, so starting over only leaves that. */
  readonly isContinued?: true | undefined
  /** The zone of whoever began its review, in which it's shown until it has one of its own. */
  readonly firstZone?: string | undefined
  /** When the thread was started over, so that its next review gets another key. */
  readonly round?: number | undefined
  /** The other channel whose shared review it is. Only the copy that an answer reads has this. */
  readonly sharedBy?: string | undefined
  /** The key of its review's lines. */
  readonly review?: string | undefined
}

/** What-if values laid over the subject. */
export interface Scenario {
  readonly target?: string | undefined
  readonly period?: string | undefined
  /** Imagined outages, which replace the subject's unlogged ones. */
  readonly outages?: readonly Outage[] | undefined
  /** Those outages were only guessed from a sentence, so no later answer may count them. */
  readonly isGuess?: true | undefined
  /** A logged incident, and how it's imagined. */
  readonly incident?: number | undefined
  readonly change?: OutageChange | undefined
  /** That incident after the change, as outages. */
  readonly instead?: string | undefined
  /** Which of the review's outages has that change, from 1. */
  readonly nth?: string | undefined
}

export interface FailedMessage {
  readonly id: string
  readonly messageId: string
  /** A hash of its text. */
  readonly words: string
  /** When it was sent, in epoch milliseconds. */
  readonly at: number
  /** Hashes of the buttons that the built-in reader offered in its place. */
  readonly offers: readonly string[]
  readonly isRetried?: true
}

export interface ShownButtons {
  /** Tokens by the hash of their label, because a label may quote somebody. */
  readonly tokens: Readonly<Record<string, string>>
  /** Who got the reply. The store blanks this field by name when that person's data is deleted. */
  readonly waitsFor: string
  /** Until this time, in epoch milliseconds, that person may also type the label of a button that decides something. */
  readonly waitsUntil: number
}

export interface LastDraft {
  readonly reader: string
  readonly wishes: readonly string[]
  readonly words: number
  /** Set if it's about a whole period, such as "2027-04", of one SLO or of all. */
  readonly scope?: { readonly period: string; readonly name: string | undefined }
}

/** Stored as JSON, so a field keeps its name. In an update, `undefined` clears a field. */
export interface Thread extends core.Thread {
  // The review

  /** What the thread is reviewing: the SLO, the incidents and the outages. */
  readonly subject?: Subject | undefined
  /** The values of the last what-if, which the next one builds on. */
  readonly scenario?: Scenario | undefined
  /** The reviews that the thread has moved on from, each with its day and the call that leads back. */
  readonly earlier?: readonly { readonly day: string; readonly call: Call }[] | undefined
  /** Its reviews that were joined to other unconfirmed ones, the latest last, so that Undo can lead back. */
  readonly joinedReviews?:
    | readonly { readonly review: string; readonly to: string; readonly isContinued?: true | undefined }[]
    | undefined
  /** What it was reviewing before a sentence had another incident shown. A change then has to say which of the two it's for. */
  readonly beforeLook?: Subject | undefined
  /** For a retro: the review that it continues, and the platform's id of the thread in which that outage was handled. */
  readonly looksBackOn?: { readonly review: string; readonly room: string } | undefined
  /** When a direct chat's review last changed, in epoch milliseconds, to tell a new incident from more of the old one. */
  readonly changedAt?: number | undefined
  /** @deprecated The name of its service, in threads from before `subject.service`. */
  readonly service?: string | undefined

  // What a follow-up may refer to

  /** The `type` of the last answer, which says what "that" is. */
  readonly answered?: string | undefined
  /** The last question about numbers, which a follow-up changes. */
  readonly question?: Question | undefined
  /** The last answer from the ledger, for "and last month?". */
  readonly about?: Call | undefined
  /** The call of the last answer, if that was about a budget, for "why?". Any other answer clears it. */
  readonly verdict?: Call | undefined
  /** The incident that the last answer found or singled out, for "it". Any other answer clears it. */
  readonly shown?: ListedItem | undefined
  /** The same for "that action" and "that incident". It lasts until another is singled out, or several are listed. */
  readonly singledOut?: ListedItem | undefined
  /** The first names and runbook links of the alert that was looked up, for "seen this before?". They're untrusted, so no translation gets them. */
  readonly alert?: string | undefined
  /** The last draft, for a follow-up such as "shorter". */
  readonly drafted?: LastDraft | undefined

  // What the next message may answer or press

  /** The questions back that nobody has answered, the oldest first. */
  readonly waiting?: readonly WaitingEntry[] | undefined
  /** The call that "keep this review" makes. */
  readonly keep?: Call | undefined
  /** The buttons of the last reply that everybody saw, so that typing a label presses one. */
  readonly buttons?: ShownButtons | undefined
  /** The buttons of a later reply that only one person saw. */
  readonly privateButtons?: ShownButtons | undefined

  // What people wrote to each other. Times are in epoch milliseconds.

  /** Nines was called in after the thread's first message, so there may be messages that it hasn't seen. */
  readonly isJoinedLate?: true | undefined
  /** An answer here has rested on what people said to each other, so the thread is known to be about an outage. */
  readonly wasHeard?: true | undefined
  /** The times of the messages quoted under the last figure, or of their edits, so that the next verdict doesn't repeat them. */
  readonly quoted?: readonly number[] | undefined
  /** People have confirmed the outage's values up to this message's time, by Keep or a form. Only later ones raise a doubt. */
  readonly settledAt?: number | undefined
  /** When its outage was first told or logged here. Whoever did that knew what people had written until then. */
  readonly toldAt?: Ms | undefined
  /** People have kept or declined the lines proposed up to this message's time, so those aren't proposed again. */
  readonly caughtUp?: Ms | undefined
  /** @deprecated When a language model last counted the outage, in a thread of 1.9. */
  readonly countedAt?: number | undefined
  /**
   * The last change of the talk that a language model has read. If the record has all that it found, this has a digest of that talk
   * too, and the id of its outage unless that's the subject's.
   */
  readonly read?: { readonly until: Ms; readonly digest?: string; readonly about?: string | undefined } | undefined
  /** Where catching up goes on, if the thread was too long or the platform too slow to read it at once. */
  readonly readUntil?: Ms | undefined
  /** Where the language model stopped reading an attached transcript. */
  readonly modelUntil?: Ms | undefined

  // For the language model

  /** The last two calls without anybody's words, from which the model goes on in a follow-up. */
  readonly calls?: readonly string[] | undefined
  /** The ids of the documents that the model's answers have cited, the latest first, so that it gets them again for a follow-up. */
  readonly cited?: readonly string[] | undefined
  /** In a chain of replies, each reply has its own conversation id. The chain's kept messages are all stored under this first one. */
  readonly firstConversation?: string | undefined
  /** The messages that the language model has failed on, for Try again. */
  readonly failed?: readonly FailedMessage[] | undefined

  // Hints that a thread only gets once

  /** A question back here has said that its answer needs a mention. */
  readonly knowsToMention?: true | undefined
  /** An answer here has said that Nines doesn't see what people write to each other. */
  readonly knowsUnseen?: true | undefined
  /** An answer here has said that a language model could answer open questions. */
  readonly knowsOfModel?: true | undefined
}

/** How many of the reviews that it has left a thread remembers. */
export const MOST_EARLIER = 20

interface InThread {
  readonly thread: Thread
  readonly asker: Standing & { readonly recent?: unknown; readonly parent?: unknown }
}

/** A thread that Nines knows nothing of yet, but that has earlier messages, is being joined late right now. */
export const isJoinedLate = ({ thread, asker }: InThread): boolean =>
  thread.isJoinedLate ?? (Object.keys(thread).length === 0 && !!asker.recent && (!!asker.parent || !seesChannel(asker)))

export { isOnLedger, isReview } from '../../sentences/thread.ts'
