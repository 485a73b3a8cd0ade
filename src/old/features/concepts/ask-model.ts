// Ask the model: passes a question that the library can't answer on to /slo ask, and shows the answer only to the asker.

import { writingIsOff } from '../../../assistant/model-words.ts'
import { sloCall } from '../../../core/call.ts'
import { needed } from '../../../core/option.ts'
import { ranked, withParts } from '../../../core/parts.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import type { ConceptReply } from '../../../terms/answer-types.ts'
import { LONGEST_QUESTION } from '../../../terms/ask-model.ts'
import { plainText } from '../../../values/literals.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { writerOf } from '../../replies/writer.ts'

export const askModel = subcommand({
  about: 'Asks the language model about a term that the library lacks',
  hidden: 'plumbing',
  waits: true,
  options: { question: needed(plainText('question', LONGEST_QUESTION, '/concept quorum'), 'The question') },
  async run({ question }, context): Promise<ConceptReply> {
    if (!writerOf(context)) throw writingIsOff()
    // Nobody asked for a change, so the model may propose none.
    const reading = { ...context, asker: { ...context.asker, readOnly: 'This only answers.' } }
    const { thread, again, ...reply } = await delegateTo(sloCall('ask', { question, term: question }), reading)
    const answer = { type: 'model-words', text: reply.answer.words ?? '' } as const
    return withParts<ConceptReply>(
      { ...reply, private: true, answer },
      ranked('extra', again && context.shareButton(again)),
    )
  },
})
