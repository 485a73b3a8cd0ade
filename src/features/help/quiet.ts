// Replies to what the bot doesn't answer: nothing for thanks and jokes, one line for a question it can't help with.

import { z } from 'zod'
import { type Call, defined, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { dontKnowText } from '../../core/replies/blocks.ts'
import { type Button, code, compact, note, type Reply, ranked, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { passage } from '../../values/simple-kinds.ts'
import { defineCall, openButtons } from '../concepts/calls.ts'
import { HELP_BUTTONS } from './buttons.ts'

export const quietAnswer = z.strictObject({ type: z.literal('quiet') })

/** A refusal with buttons that lead on to help. In a direct message nobody else will answer, so it also suggests something to try. */
function deadEnd(message: string, context: Context, guesses: readonly (Button | undefined)[] = []): Reply {
  const answer = { type: 'refusal', code: 'not-known', message, example: context.typed('/nines help') } as const
  const reply: Reply = { private: true, blocks: [text(message)], answer }
  const isAlone = context.asker.direct && compact(guesses).length === 0
  const helpButton = (label: keyof typeof HELP_BUTTONS) => context.button(label, HELP_BUTTONS[label])
  return withParts(
    reply,
    isAlone &&
      note('You can ask ', code('what is a split brain?'), ' or say ', code('we were down 47 minutes, SLO 99.9')),
    ranked('usual', ...guesses),
    isAlone && ranked('spare', helpButton('Start a review'), helpButton('Quiz me')),
    ranked(context.asker.direct ? 'last' : 'spare', helpButton('What can I ask?')),
  )
}

/** Only one option of a subcommand may take the rest of a line. */
const { rest: _, ...ids } = passage

export const quietSubcommands = {
  quiet: subcommand({
    about: 'Says nothing',
    options: {},
    hidden: 'fixed',
    timeless: true,
    run: () => ({ private: true, blocks: [], answer: { type: 'quiet' } }),
  }),
  unable: subcommand({
    about: "Says that it can't follow an instruction",
    options: {},
    hidden: 'fixed',
    timeless: true,
    run: (_, context) => deadEnd("Sorry, I can't do that, so I've changed nothing.", context),
  }),
  unsure: subcommand({
    about: 'Says that this is none of what it knows',
    options: {
      name: optional(passage, 'The term that was asked for'),
      terms: optional(ids, 'Ids of the entries that were named'),
    },
    hidden: 'fixed',
    timeless: true,
    run({ name, terms = '' }, context) {
      const named = terms.split(' ').flatMap((id) => context.library.entry(id) ?? [])
      const define = name === undefined ? undefined : context.button('Define it', defineCall(name))
      return deadEnd(dontKnowText(named), context, [...openButtons(named, context), define])
    },
  }),
} as const

/** The call for a message that wasn't understood. It offers up to three terms from it, since "I don't know that one" would be untrue of them. */
export function unsureCall(said: string, { library }: Context): Call {
  const named = library.namesIn(said).flatMap(({ entry, isEveryday }) => (isEveryday ? [] : entry.id))
  return homeCall('unsure', defined({ terms: [...new Set(named)].slice(0, 3).join(' ') }))
}
