// A review that is told in ordinary words and without a press, through Bolt and discord.js.

import { expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import type { Held } from '../../adapters/discord/messages.ts'
import { TOLD_REVIEW } from '../support/told-review.ts'
import type { Handle } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { onDiscord, PLATFORMS, type Team } from './team.ts'

const labelsOf = (seen: Seen): string[] => seen.buttons.map(({ label }) => label)
const isCard = (seen: Seen): boolean => labelsOf(seen).includes('Postmortem') && labelsOf(seen).includes('Add')
const replyIn = (all: readonly Seen[]): Seen | undefined => all.find((each) => each.how === 'posted' && !isCard(each))

/** In the channel itself, where each message replies to the bot's last one. */
async function inReplyChain(): Promise<Team> {
  const team = await onDiscord()
  let last: Held | undefined
  async function say(text: string): Promise<Seen[]> {
    const seen = await team.send('MESSAGE_CREATE', last ? people.reply(text, last) : people.mention(text))
    last = (replyIn(seen)?.handle as Handle | undefined)?.message ?? last
    return seen
  }
  return { ...team, say }
}

test.each([...PLATFORMS, ['a Discord reply chain', inReplyChain] as const])('%s', async (_, open) => {
  await using team = await open()
  await team.say('/nines zone UTC')
  await team.say('/slo set checkout 99.9 30d')
  const cards = () =>
    team
      .screen()
      .filter(isCard)
      .map(({ text }) => text)

  const replies: (Seen | undefined)[] = []
  for (const [said, expected] of TOLD_REVIEW) {
    const seen = await team.say(said)
    replies.push(replyIn(seen))
    expect(replyIn(seen)?.text, said).toMatch(expected)
    expect(seen.flatMap(labelsOf), said).not.toContain('Yes')
  }
  expect(cards()).toEqual([expect.stringMatching(/14:05.*14:41.*42%.*retry loop.*jittered backoff/s)])

  for (const reply of replies.slice(0, -1)) expect(labelsOf(reply as Seen), reply?.text).toContain('Undo')

  // The correction can still be undone after the question.
  await team.press(replies.at(-2), 'Undo')
  expect(cards()).toEqual([expect.stringMatching(/14:05.*14:41.*28%.*retry loop.*jittered backoff/s)])

  await team.say('write the postmortem')
  const postmortem = await team.file()
  for (const part of [/36 minutes/, /33(\.3)?%/, /14:38.*rolled back/i, /retry loop/, /jittered backoff.*Ben/])
    expect(postmortem).toMatch(part)
})
