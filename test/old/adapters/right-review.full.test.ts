// Which review a message is for if it isn't in one, through the real SDKs.

import { describe, expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { ADA, CHANNEL, EVE, PRIVATE_THREAD } from '../../adapters/discord/world.ts'
import type { Handle as SlackHandle } from '../../adapters/slack/seen.ts'
import type { Handle as DiscordHandle } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { mentioned } from '../../adapters/slack/run-bot.ts'
import { onDiscord, onSlack, type Team } from './team.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, LAST_WEEK] = [TODAY.subtract({ days: 1 }), TODAY.subtract({ days: 7 })]
const timeline = (hour = 14): string =>
  `${YESTERDAY} UTC\n${hour}:02 checkout goes down\n${hour}:10 on-call paged\n${hour}:49 checkout recovered`
const CAUSE = 'cause: a bad config push'
const WHICH = 'Which review is that for?'

const textOf = (all: readonly Seen[]): string => all.map(({ text }) => text).join('\n')
const cardsOn = (team: Team): string[] =>
  team.screen().flatMap(({ text, buttons }) => (buttons.some(({ label }) => label === 'Edit') ? text : []))

interface InChannel extends Team {
  /** Outside of any thread. */
  mention(text: string, by?: 'colleague'): Promise<Seen[]>
  /** Replies to what the bot said to such a mention. */
  answer(to: Seen | undefined, text: string): Promise<Seen[]>
}

async function inSlack() {
  const team = await onSlack()
  const { api } = team.running.slack
  async function mention(text: string, by?: 'colleague', thread_ts?: string): Promise<Seen[]> {
    const { ts } = await api.act<{ ts: string }>('chat.postMessage', { channel: api.channel, text: '-' })
    const user = by ? api.people.bob : api.people.ada
    return team.running.event('app-mention', { text: mentioned(text), channel: api.channel, ts, user, thread_ts })
  }
  const answer: InChannel['answer'] = (to, text) =>
    mention(text, undefined, ((to as Seen).handle as SlackHandle).origin.thread)
  return prepared({ ...team, mention, answer })
}

async function inDiscord() {
  const team = await onDiscord()
  const mention: InChannel['mention'] = (text, by) =>
    team.send('MESSAGE_CREATE', people.mention(text, by ? EVE : ADA, CHANNEL))
  const answer: InChannel['answer'] = (to, text) => {
    const { message } = (to as Seen).handle as DiscordHandle
    if (!message) throw new Error(`there is no message to reply to with ${text}`)
    return team.send('MESSAGE_CREATE', people.reply(text, message))
  }
  return prepared({ ...team, mention, answer })
}

async function prepared<T extends InChannel>(team: T): Promise<T> {
  await team.command('/nines zone UTC')
  await team.command('/slo set name:checkout target:99.9')
  return team
}

describe.each<[string, () => Promise<InChannel>]>([
  ['Slack', inSlack],
  ['Discord', inDiscord],
])('on %s', (_, open) => {
  test('mentions in the channel give one card and one whole postmortem, and leave an older incident alone', async () => {
    await using team = await open()
    await team.command(`/slo log when:${LAST_WEEK} 10:00-10:10`)
    const [older] = cardsOn(team)
    await team.mention(timeline())
    for (const text of [CAUSE, 'action: add fencing'])
      expect(textOf(await team.mention(text))).toContain("That's for the review “checkout was down")
    await team.mention('write the postmortem')

    for (const part of ['47 minutes', 'on-call paged', 'bad config push', 'add fencing'])
      expect(await team.file()).toContain(part)
    expect(cardsOn(team)).toEqual([older, expect.stringMatching(/47 minutes.*bad config push.*add fencing/s)])
    expect(textOf(await team.command('/slo review incident:1'))).not.toMatch(/config push|fencing/)
  })

  test('a mention in the channel joins the review of a thread', async () => {
    await using team = await open()
    await team.say(timeline())

    expect(textOf(await team.mention(CAUSE, 'colleague'))).toContain("That's for the review")
    expect(cardsOn(team)).toEqual([expect.stringMatching(/47 minutes.*bad config push/s)])
    expect(textOf(await team.mention('what is a quorum?'))).not.toContain('for the review')
  })

  test('a review of another service or day is a review of its own', async () => {
    await using team = await open()
    await team.command('/slo set name:search target:99.9')
    await team.mention(timeline())
    await team.mention(CAUSE)
    const opened = await team.mention(`let's review the search outage from ${LAST_WEEK}`)
    expect(textOf(opened)).toMatch(/^search, /m)
    await team.answer(opened[0], 'cause: the index was corrupt')

    expect(cardsOn(team)).toEqual([
      expect.stringMatching(/^(?!.*index).*47 minutes.*bad config push/s),
      expect.stringMatching(/^(?!.*config).*index was corrupt/s),
    ])
  })

  test('a line that names another service asks first', async () => {
    await using team = await open()
    await team.command('/slo set name:search target:99.9')
    await team.mention(timeline())
    await team.mention('log it on checkout')

    expect(textOf(await team.mention('cause: the index of search was corrupt', 'colleague'))).toBe(WHICH)
  })

  test('with two reviews going on, a question about the channel and a new outage are answered at once', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    await team.pressInChannel((await team.mention(timeline(10)))[0], 'A new one')

    expect(textOf(await team.mention('can we deploy?'))).toMatch(/^No\b.*51 minutes/)
    expect(textOf(await team.mention('checkout is down'))).toContain('Logged #1 on checkout')
  })

  test('another timeline asks, and can begin a review of its own', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    const [asked, ...more] = await team.mention(timeline(10))
    expect([asked?.text, more]).toEqual([WHICH, []])
    await team.pressInChannel(asked, 'A new one')

    expect(cardsOn(team)).toEqual([expect.stringContaining('14:02'), expect.stringContaining('10:02')])
  })

  test('a pick is answered even if the review has no use for the message', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    const cards = cardsOn(team)
    const [asked] = await team.say('Recovering slowly from that one')
    expect(asked?.text).toBe(WHICH)

    expect(await team.press(asked, asked?.buttons[0]?.label ?? '')).toMatchObject([
      { to: 'asker', text: expect.stringContaining("I've changed nothing") },
    ])
    expect(cardsOn(team)).toEqual(cards)
  })

  test('a thread without a review is asked once, and then stays with the one that was picked', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    for (const text of ['what is a quorum?', 'thanks!']) expect(textOf(await team.say(text))).not.toContain(WHICH)
    const [asked] = await team.say(CAUSE)
    expect(asked?.text).toBe(WHICH)
    await team.press(asked, asked?.buttons[0]?.label ?? '')
    await team.say('action: add fencing')

    expect(cardsOn(team)).toEqual([expect.stringMatching(/47 minutes.*bad config push.*add fencing/s)])
  })

  test('typing "A new one" begins a review of its own with the paste', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    expect(textOf(await team.say(timeline(10)))).toBe(WHICH)

    expect(textOf(await team.say('A new one'))).toContain('10:02')
    expect(team.screen().find(({ text }) => text === WHICH)?.buttons).toEqual([])
    await team.say(CAUSE)
    expect(cardsOn(team)).toEqual([expect.not.stringContaining('config'), expect.stringMatching(/10:02.*config/s)])
  })

  test("typing a review's label joins it, with the message that was asked about", async () => {
    await using team = await open()
    await team.command(`/slo log when:${LAST_WEEK} 10:00-10:10`)
    const [asked] = await team.say(CAUSE)
    expect(asked?.text).toBe(WHICH)

    expect(textOf(await team.say(asked?.buttons[0]?.label ?? ''))).toContain('Cause: ')
    await team.say('action: add fencing')
    expect(cardsOn(team)).toEqual([expect.stringMatching(/#1.*bad config push.*add fencing/s)])
  })

  test('a label can be typed in the channel too', async () => {
    await using team = await open()
    await team.mention(timeline(), 'colleague')
    const [asked] = await team.mention(timeline(10))
    await team.answer(asked, 'a new one, please')

    expect(cardsOn(team)).toEqual([expect.stringContaining('14:02'), expect.stringContaining('10:02')])
  })

  test("a new one doesn't land on the incident that was just logged", async () => {
    await using team = await open()
    await team.command(`/slo log when:${LAST_WEEK} 10:00-10:10`)
    const [older] = cardsOn(team)
    await team.press((await team.say(CAUSE))[0], 'A new one')
    await team.say(timeline())

    expect(cardsOn(team)).toEqual([older, expect.stringMatching(/47 minutes.*bad config push/s)])
  })
})

test('on Slack a mention under a card in the channel is for that card, which stays there', async () => {
  await using team = await inSlack()
  const card = (await team.command(`/slo log when:${LAST_WEEK} 10:00-10:10`)).at(-1) as Seen
  await team.command(`/slo log when:${YESTERDAY} 10:00-10:20`)
  const { ts } = card.handle as SlackHandle
  const seen = await team.mention(CAUSE, 'colleague', ts)

  expect(seen.find(({ how }) => how === 'replaced')).toMatchObject({ handle: { ts } })
  expect(textOf(team.screen())).not.toContain('posted this card again')
  expect(cardsOn(team)).toEqual([expect.stringMatching(/#1.*bad config push/s), expect.not.stringContaining('config')])
})

test('on Discord a private thread never joins, and is never joined', async () => {
  await using team = await inDiscord()
  const inPrivate = (text: string) => team.send('MESSAGE_CREATE', people.mention(text, ADA, PRIVATE_THREAD))
  await team.command(`/slo log when:${LAST_WEEK} 10:00-10:10`)
  const [asked] = await inPrivate('cause: a leaked key')
  expect(asked?.text).toContain('Which incident do you mean?')
  await team.press(asked, 'Not logged yet')
  await inPrivate(timeline())

  const joined = await team.mention('lesson: page sooner', 'colleague')
  expect(textOf(joined)).toMatch(/That's for the review “.*#1/)
  expect(joined.map(({ handle }) => (handle as DiscordHandle).message?.channelId)).not.toContain(PRIVATE_THREAD)
})
