// The one door to guessing: reading free words without a language model. "We were down 47 minutes, slo 99.9" becomes the call
// `/budget 99.9 47m`. Only the router opens it, when it's first needed, and Nines still works if it returns nothing.
//
// free-words.ts has a message's path. reader/ finds what it states. For what it asks, decide.ts hears the intents and applies the
// rules/, and sources/ lets the library, the documents or help outbid that guess.

import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Part } from '../../core/reply.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import type { Refusal } from '../../lib/refusal.ts'
import type { Step } from '../message.ts'
import { readNumberedLabel } from './about-entry/read.ts'
import { answerAfterForms, answerBeforeForms, readWhole } from './free-words.ts'
import { askAboutLine, readFiguresInLine } from './reader/read.ts'
import { offerReading } from './refused-line.ts'
import { readTermName } from './steps.ts'

export interface Door {
  /** Asks back about a typed line that the grammar has refused, with a guess as the first button. */
  offerReading(refusal: Refusal, typed: string, turn: AnswerTurn): Promise<Candidate | undefined>
  /** Answers what a plain form would misread: the answer to a review's open question, or a sum beside other teams' SLOs. */
  answerBeforeForms(text: string, turn: AnswerTurn): Promise<Answered | undefined>
  /** Answers what is no plain form, or keeps the report that `byForm` couldn't. */
  answerAfterForms(text: string, turn: AnswerTurn, byForm: Answered | undefined): Promise<Answered | undefined>
  /** Reads a message that is only a term's name. */
  readonly readTermName: Step
  /** Reads a labelled line as a change of one that the review has, such as "action 2: owner Ines". */
  readonly readNumberedLabel: Step
  /** The outages and the trouble that a message tells of. */
  readFindings(text: string, context: Context): Promise<readonly Finding[] | undefined>
  /** The figures of an outage in a line that is kept as it is, such as "impact: down until 14:50". */
  readFiguresInLine(text: string, context: Context): Promise<readonly Finding[]>
  /** The question about such a line's values, if the record doesn't show them. */
  askAboutLine(text: string, context: Context): Promise<readonly Part[]>
}

export const door: Door = {
  offerReading,
  answerBeforeForms,
  answerAfterForms,
  readTermName,
  readNumberedLabel,
  readFindings: async (text, context) => (await readWhole(text, context)).findings,
  readFiguresInLine,
  askAboutLine,
}
