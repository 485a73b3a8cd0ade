// The steps by which a message is read: the first one that makes a call of it wins.

import type { Context } from '../core/context.ts'
import { type Candidate, orQuestionBack } from '../core/grammar/candidate.ts'
import type { Reply } from '../core/reply.ts'
import { writeFor } from '../core/run/answer.ts'
import type { AnswerTurn } from '../core/run/turn.ts'
import type { Finding } from '../features/incidents/findings/finding.ts'
import { keepFindings } from '../features/incidents/findings/keep.ts'

/** Undefined if the message isn't for this step. It may throw a Refusal, which is then the question back. */
export type Step = (text: string, context: Context) => Candidate | undefined | Promise<Candidate | undefined>

export async function readBy(steps: readonly Step[], text: string, context: Context): Promise<Candidate | undefined> {
  for (const step of steps) {
    const candidate = await orQuestionBack(() => step(text, context))
    if (candidate) return candidate
  }
  return undefined
}

/** Saves what a message states before it's answered, so that the answer counts it. Resolves to the confirmation, if there is one. */
export const keep = async (findings: readonly Finding[], text: string, turn: AnswerTurn): Promise<Reply | undefined> =>
  findings.length > 0 ? writeFor(text, (context) => keepFindings(findings, context), turn) : undefined
