// How the demo goes: it opens in a team's channel with a tour, and `/new` leaves that for a direct chat.

import type { Asker } from '../core/asker.ts'
import type { Bot, Outcome } from '../core/bot.ts'
import type { Input } from '../core/input.ts'
import { type Block, code, list, text } from '../core/reply.ts'
import { addDemoChannel, addDemoTeam, STORY, SUGGESTIONS } from './demo-team.ts'
import { createGuide, INTRODUCTION } from './demo-tour.ts'

const IN_DIRECT_CHAT = [
  text('This is a direct chat with two more SLOs, three recent incidents, and some old postmortems and runbooks.'),
  text(
    '#payments is public, so its record is here too. Try ',
    code('/slo review 4'),
    ' or ',
    code('can we deploy payments?'),
  ),
  text('Report an incident in your own words, such as ', code(STORY), '. Or try:'),
  list(SUGGESTIONS.map((line) => [code(line)])),
  text('Type ', code('/new'), ' before you go on to another incident, or ', code('/tour'), ' to go back to #payments.'),
]

const shown = (blocks: readonly Block[]): Outcome => ({
  to: 'asker',
  act: 'post',
  reply: { blocks, answer: { type: 'help' } },
})

const asksForTour = (input: Input): boolean => 'say' in input && /^\/?tour$/i.test(input.say)

/** Fills an empty bot. Resolves to the greeting, and to a bot that answers in the channel until somebody moves on. */
export async function beginDemo(bot: Bot, asker: Asker): Promise<{ bot: Bot; greeting: readonly Block[] }> {
  await addDemoTeam(bot, asker)
  const yesterday = asker.now.toZonedDateTimeISO((await asker.zone?.()) ?? 'UTC').subtract({ days: 1 })
  const channel = await addDemoChannel(bot, asker, yesterday)
  const withNextStep = createGuide()
  let isInChannel = true

  const answer: Bot['answer'] = async (input, who) => {
    if (asksForTour(input)) {
      isInChannel = true
      return shown(INTRODUCTION)
    }
    if (!isInChannel) return bot.answer(input, who)
    if ('call' in input && input.call.form === 'move-on') {
      isInChannel = false
      return shown(IN_DIRECT_CHAT)
    }
    return withNextStep(await bot.answer(input, { ...who, ...channel }))
  }
  return { bot: { ...bot, answer }, greeting: INTRODUCTION }
}
