// What a message in an interview is read against: the open question, and what the review lacks.

import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Interview, PartOfDay } from '../../core/thread.ts'
import type { Question, Topic } from '../../features/incidents/interview/questions.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import type { SeenReview } from '../../features/record/reader.ts'
import type { Figures, Incident } from '../../store/record.ts'

export interface Setting {
  readonly turn: Turn
  /** Undefined if no question is open. A statement then only counts for what its own words say. */
  readonly asked: Topic | undefined
  /** The question before it, whose answer a bare correction is about. */
  readonly answered: string | undefined
  readonly outage: Figures | undefined
  /** The part of the day that the thread has named. */
  readonly part: PartOfDay | undefined
  /** Whether the review lacks any of these, or only assumes it. */
  lacks(...topics: Topic[]): boolean
}

export interface Answer extends Pick<Candidate, 'call' | 'ask'> {
  /** What is left to answer. */
  readonly rest: string
  /** It gives a value, so a plain form mustn't take it for another outage's. */
  readonly hasValue: boolean
}

export interface Open extends Setting {
  readonly seen: SeenReview | undefined
  readonly missing: readonly Question[]
  readonly question: Question | undefined
  readonly incident: Incident | undefined
}

/** People have moved on if they've written nothing for a day. */
export const ongoingInterview = ({ thread: { interview }, asker }: Context): Interview | undefined =>
  asker.now.epochMilliseconds > (interview?.until ?? Infinity) ? undefined : interview
