// Ask the model: passes a question that the library can't answer on to /slo ask, and shows the answer only to the asker.

import { conceptCall, sloCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { needed } from '../../declarations/option.ts'
import { ranked, withParts } from '../../declarations/parts.ts'
import type { Button } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { maskSecrets } from '../../format/secrets.ts'
import { delegateTo } from '../../replies/delegate.ts'
import { writerOf, writingIsOff } from '../../replies/model-words.ts'
import { plainText } from '../../values/literals.ts'
import type { ConceptReply } from './answer-types.ts'

const LONGEST_QUESTION = 500

/** Undefined if no model may write here. */
export const askModelButton = (question: string, context: Context): Button | undefined =>
  writerOf(context) && question.trim() !== '' && question.length <= LONGEST_QUESTION
    ? context.button('Ask the model', conceptCall('ask-model', { question: maskSecrets(question) }))
    : undefined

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
