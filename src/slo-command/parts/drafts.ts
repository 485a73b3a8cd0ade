// What /slo has for a language model's drafts. Its `write` takes the place of the one without a model.

import { draftAnswers, write } from '../../assistant/drafts/write.ts'
import { modelWordsAnswer } from '../../terms/answer-types.ts'
import type { SloPart } from './part.ts'

export const drafts: SloPart = { subcommands: { write }, answers: [...draftAnswers, modelWordsAnswer] }
