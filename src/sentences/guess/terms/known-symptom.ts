// Tells whether a direct message describes a symptom that the library knows.

import type { Context } from '../../../core/context.ts'
import { findAnswer, LEAST } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'

/** In a direct message nobody else is meant, so a symptom needn't be a question. */
export function isKnownSymptom(text: string, { asker, thread, library }: Context): boolean {
  const question = parseQuestion(text)
  if (!asker.direct || !question.isSymptom || thread.question) return false
  const { best } = findAnswer({ question }, library)
  return Boolean(best?.evidence.symptom && best.score >= LEAST.certain)
}
