// What a thread remembers between messages. Each part changes on its own, so a detour leaves the others alone.
//
// It holds numbers, names and ids, never what somebody typed. The exceptions are an open question back, which keeps the words of its
// write and of the calls that it holds up, and the values in the last reply's buttons.

import type { Incident } from '../store/slos.ts'
import type { Call } from './call.ts'
import type { Outage, OutageChange } from './outage.ts'
import type { Question } from './question.ts'
import type { WaitingEntry } from './question-back.ts'

/** What the thread is reviewing. */
export interface Subject {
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
  /** The zone of its pasted timeline, in which everybody's times are read from then on. */
  readonly zone?: string | undefined
  /** The zone of whoever began its review, in which it's shown until it has one of its own. */
  readonly firstZone?: string | undefined
  /** When the thread was started over, so that its next review gets another key. */
  readonly round?: number | undefined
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

/** The last call of a calculator, and the option that was asked for or changed last. */
export interface Calculation {
  readonly call: Call
  readonly option?: string | undefined
}

/** The availability that a thread's last sum came to, for "how much downtime is that?". Any other sum clears it. */
export interface LastResult {
  /** In percent. */
  readonly availability: string
  /** What it is: worked out from parts or repairs, measured, or only a target. */
  readonly of: 'estimate' | 'measurement' | 'target'
  /** The system that has it, as /availability reads it, and the one before that, for "undo that". */
  readonly system?: string | undefined
  readonly before?: string | undefined
  /** The share of the system's failures that have a common cause. */
  readonly shared?: string | undefined
  /** The name of a new part whose figure was asked for. */
  readonly adding?: string | undefined
  /** The target that the last answer compared it with. It's empty while Nines asks for one. */
  readonly target?: string | undefined
}

/** An SLO, an incident, an action or a document, as the options that name it. */
export type ListedItem = {
  readonly name?: string
  readonly incident?: string
  readonly line?: string
  readonly id?: string
}

/** A feature may add a part of its own with `declare module`. In an update, `undefined` clears a part. */
export interface Thread {
  /** What it reviews: the SLO, the incidents and the outages. */
  readonly subject?: Subject | undefined
  /** The values of the last what-if. */
  readonly scenario?: Scenario | undefined
  /** The entry that was shown last, or the two compared, and keys of the sentences said. It's a guess if it comes from a noted cause. */
  readonly term?:
    | {
        readonly ids: readonly string[]
        readonly shown: readonly string[]
        readonly isGuess?: boolean
        /** The entry before it, for "what's the difference?". */
        readonly before?: string | undefined
      }
    | undefined
  /** The questions back that nobody has answered, the oldest first. */
  readonly waiting?: readonly WaitingEntry[] | undefined
  /** The last question about numbers, which a follow-up changes. */
  readonly question?: Question | undefined
  /** The last call of a calculator. */
  readonly calculation?: Calculation | undefined
  /** The availability that the last sum came to. */
  readonly result?: LastResult | undefined
  /** The last answer from the ledger, for "and last month?". */
  readonly about?: Call | undefined

  /** What the last list showed, in its order, for "the second one". */
  readonly listed?: readonly ListedItem[] | undefined
  /** The incident that the last answer found or singled out, for "it". Any other answer clears it. */
  readonly shown?: ListedItem | undefined

  /** @deprecated The name of its service, in threads from before `subject.service`. */
  readonly service?: string | undefined
  /** Takes back the last write. Any other answer clears it, except in an unlogged review. */
  readonly undo?: Call | undefined
  /** The `type` of the last answer, which says what "that" is. */
  readonly answered?: string | undefined
}

/** How many of the reviews that it has left a thread remembers. */
export const MOST_EARLIER = 20

/** Whether the thread is reviewing something of a saved SLO. */
export const isOnLedger = (subject: Subject | undefined): boolean =>
  subject?.slo !== undefined && subject.incidents.length + subject.told.length > 0

/** A thread that only calculates with an outage isn't a review yet. It becomes one with a logged or running incident, or a kept line. */
export const isReview = ({ subject }: Thread): boolean =>
  subject?.review !== undefined || isOnLedger(subject) || !!subject?.told.some(({ running }) => running)
