// The kinds of answer that /concept gives, as they appear in JSON.

import { z } from 'zod'
import type { Reply } from '../../core/reply.ts'
import { documentsField } from '../documents/document.ts'
import { termAnswer, termsAnswer } from './team/subcommands.ts'

export const modelWordsAnswer = z.strictObject({ type: z.literal('model-words'), text: z.string() })

const id = z.string()
export const answer = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('concept'),
    id,
    topic: id,
    matched: z.enum(['title', 'alias', 'search']),
    others: z.array(id).max(5),
    missing: z.string().optional(),
  }),
  z.strictObject({ type: z.literal('topic'), id, missing: z.string().optional() }),
  z.strictObject({ type: z.literal('topic-entries'), id, ids: z.array(id) }),
  z.strictObject({ type: z.literal('topics'), ids: z.array(id) }),
  z.strictObject({ type: z.literal('comparison'), ids: z.array(id).min(2).max(4) }),
  z.strictObject({ type: z.literal('choice'), ids: z.array(id).min(2).max(3) }),
  z.strictObject({ type: z.literal('unknown'), suggestions: z.array(id).max(5) }),
  z.strictObject({ type: z.literal('documents'), documents: documentsField }),
  termAnswer,
  termsAnswer,
  modelWordsAnswer,
])
export type ConceptReply = Reply<z.infer<typeof answer>>
