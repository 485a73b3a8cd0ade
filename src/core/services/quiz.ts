// The quiz as commands use it: its questions and its scheduler. src/features/quiz/ implements it.

import type { InPlace } from '../../store/schema.ts'
import type { ScheduleRow } from '../../store/schema-quiz.ts'
import type { PostOutcome } from '../platform/adapter.ts'
import type { Fault } from './library.ts'

export interface Quiz {
  /** Always the questions that were read last. */
  readonly bank: Bank
  readonly scheduler: Scheduler
}

export interface Bank extends LoadedQuestions {
  /** Undefined if there is no such question: stored posts and cards may name one that has been removed. */
  byId(id: string): QuizQuestion | undefined
  byTopic(topic: string): readonly QuizQuestion[]
}

/** The questions, by file and then as they stand there. */
export interface LoadedQuestions {
  readonly questions: readonly QuizQuestion[]
  /** What was left out of a team's files, and where. */
  readonly faults: readonly Fault[]
}

/** It has four options, one of them right, each with the reason why it is right or wrong. */
export interface QuizQuestion {
  /** `<topic>/<slug>`, with the topic that it had first. */
  readonly id: string
  readonly topic: string
  /** The title of the topic, if a bank has looked it up. */
  readonly subject?: string
  /** Id of the entry that explains it: a concept, or the topic itself. */
  readonly concept: string
  /** The title of that entry, if a bank has looked it up. */
  readonly term?: string | undefined
  readonly difficulty: Difficulty
  /** It can be a channel's first question on its topic, because it needs no knowledge of a product. */
  readonly starter?: true | undefined
  /** It belongs to a new channel's first week, because it's short, practical and a little surprising. */
  readonly opener?: true | undefined
  readonly ask: string
  /** A log, config or query to diagnose, shown under the question. */
  readonly code?: string | undefined
  /** Four, of which exactly one is right. Their order means nothing before `shuffleOptions`. */
  readonly options: readonly QuizOption[]
  readonly source: QuestionSource
  /** The calculation behind the right answer: `expression = result`, with the numbers filled in. */
  readonly working?: string | undefined
}

/** 1 uses the vocabulary, 2 applies it, 3 is a trap that seasoned engineers fall into. */
type Difficulty = 1 | 2 | 3

export interface QuizOption {
  readonly text: string
  /** Why it is right, or which mistake leads to it. */
  readonly why: string
  readonly right: boolean
}

interface QuestionSource {
  readonly who: string
  readonly year: number
  readonly title: string
  readonly url: string
}

export interface Scheduler {
  /** Does everything that is due. Errors of the store are logged, and a later tick tries again. */
  tick(now: Temporal.Instant): Promise<void>
  /**
   * Posts at once because somebody asked: by default on the topics and at the level of the place. It's refused with the reason
   * `no-question` if the topics have none.
   */
  postNow(where: InPlace, wanted: QuestionRequest, person: string, now: Temporal.Instant): Promise<PostOutcome>
}

export interface QuestionRequest {
  readonly schedule?: ScheduleRow
  /** Empty means all. */
  readonly topics?: readonly string[]
  /** Their questions may come too, whichever topic they're filed under. */
  readonly terms?: readonly string[] | undefined
  readonly level?: Level | undefined
  /** Of whoever asked for this one question, the most important first. */
  readonly wishes?: readonly Wish[] | undefined
}

export type Level = ScheduleRow['level']

export type Wish = (question: QuizQuestion) => boolean
