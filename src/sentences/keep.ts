// Saves what a message states before it's answered, so that the answer counts it.

import type { Reply } from '../core/reply.ts'
import { writeFor } from '../core/run/answer.ts'
import type { AnswerTurn } from '../core/run/turn.ts'
import type { Finding } from '../features/incidents/findings/finding.ts'
import { keepFindings } from '../features/incidents/findings/keep.ts'

/** Resolves to the confirmation, if there are any findings. */
export const keep = async (findings: readonly Finding[], text: string, turn: AnswerTurn): Promise<Reply | undefined> =>
  findings.length > 0 ? writeFor(text, (context) => keepFindings(findings, context), turn) : undefined
