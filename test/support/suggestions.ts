// Fails any test whose bot suggests a line that no person would type.

import type { Bot } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import type { Reply } from '../../src/core/reply.ts'
import { commands } from '../../src/features/index.ts'

const HIDDEN = commands.flatMap(({ name, subcommands }) =>
  Object.entries(subcommands).flatMap(([form, { hidden }]) => (hidden === 'plumbing' ? `/${name} ${form} ` : [])),
)
const KEY_OR_EXACT_SHARE = /\b(?:review|told|after|offer|subject)=|\d\.\d{5,}% (?:left|used)|\d@\w|\dT\d/

const typedIn = (input: Input): string => ('say' in input && input.say) || ('command' in input && input.command) || ''

/** The same bot, with every answer checked. */
export function withCheckedSuggestions(bot: Bot): Bot {
  const answer: Bot['answer'] = async (input, ...more) => {
    const outcome = await bot.answer(input, ...more)
    checkSuggestions(outcome.reply, input)
    return outcome
  }
  return { ...bot, answer }
}

/** A suggestion may repeat what was typed, however odd that is. */
export function checkSuggestions({ blocks }: Pick<Reply, 'blocks'>, input: Input): void {
  for (const spans of blocks.flatMap((block) => (block.kind === 'text' ? [block.text] : [])))
    spans.forEach((span, at) => {
      const before = spans[at - 1]
      if (span.kind !== 'code' || before?.kind !== 'plain' || !/Try [^.]*$/.test(before.text)) return
      const hasKey = KEY_OR_EXACT_SHARE.test(span.text) && !KEY_OR_EXACT_SHARE.test(typedIn(input))
      if (hasKey || HIDDEN.some((start) => `${span.text} `.startsWith(start)))
        throw new Error(`Nobody would type the suggestion ${span.text}`)
    })
}
