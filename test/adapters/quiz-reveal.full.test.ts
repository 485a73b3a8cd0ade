// A quiz question closes, and its thread gets the answer, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import type { Handle as DiscordHandle } from './discord/driver.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { ADA, EVE } from './discord/world.ts'
import type { Handle } from './slack/seen.ts'
import { onDiscord, onSlack, type Team } from './team.ts'

interface QuizTeam extends Team {
  /** The command for a question at 09:00 UTC, as it's typed there. */
  readonly daily: string
  /** The ids of three people. */
  readonly players: readonly string[]
  answer(question: Seen, letter: string, player: number): Promise<Seen[]>
  /** Whether it's in the question's thread, or on Discord a reply to it. */
  isBelow(message: Seen, question: Seen): boolean
  failNextPost(how: 'rate limit' | 'not allowed'): void
}

async function slackTeam(): Promise<QuizTeam> {
  const team = await onSlack({})
  const { api } = team.running.slack
  const players = [api.people.ada, api.people.bob, 'U0THIRD']
  const failures = {
    'rate limit': { status: 429, headers: { 'retry-after': '30' }, body: { ok: false, error: 'ratelimited' } },
    'not allowed': { body: { ok: false, error: 'restricted_action' } },
  }
  return {
    ...team,
    daily: '/quiz daily 09:00 UTC',
    players,
    answer: (question, letter, player) => team.running.press(question, letter, players[player] ?? ''),
    isBelow: ({ thread }, { handle }) => thread === (handle as Handle).ts,
    failNextPost: (how) => api.next('chat.postMessage', failures[how]),
  }
}

const POST = { method: 'POST', path: /^\/channels\/\d+\/messages$/ }
const heldOf = ({ handle }: Seen) => (handle as DiscordHandle).message as Held

async function discordTeam() {
  const team = await onDiscord({})
  const players = [ADA, EVE, { ...EVE, id: '1180000000000000499', username: 'third' }]
  const failures = {
    'rate limit': { status: 429, headers: { 'retry-after': '0.01' }, body: { retry_after: 0.01, global: false } },
    'not allowed': { status: 403, body: { message: 'Missing Permissions', code: 50013 } },
  }
  return {
    ...team,
    daily: '/quiz daily time:09:00 zone:UTC',
    players: players.map(({ id }) => id),
    answer(question, letter, player) {
      const token = question.buttons.find(({ label }) => label === letter)?.token ?? ''
      return team.send('INTERACTION_CREATE', people.press(heldOf(question), token, players[player]))
    },
    isBelow: (message, question) =>
      (heldOf(message).data.message_reference as Json | undefined)?.message_id === heldOf(question).id,
    failNextPost: (how) => team.fail({ ...POST, answer: failures[how] }),
  } satisfies QuizTeam
}

/** The adapters read the real clock, so the quiz is played tomorrow. */
const TOMORROW = Temporal.Now.plainDateISO('UTC').add({ days: 1 })
const at = (plainTime: string, days = 0) =>
  TOMORROW.add({ days }).toZonedDateTime({ timeZone: 'UTC', plainTime }).toInstant()

const CLOSE_AT_FOUR = '/quiz reveal 16:00'

const newMessages = (seen: readonly Seen[]): Seen[] => seen.filter(({ how }) => how === 'posted')

async function postedBy(team: Team, ...times: readonly string[]): Promise<Seen[]> {
  const seen = []
  for (const time of times) seen.push(...(await team.tick(at(time))))
  return newMessages(seen)
}

async function postQuestion(team: QuizTeam, ...commands: readonly string[]): Promise<Seen> {
  for (const line of [team.daily, ...commands]) await team.command(line)
  return (await postedBy(team, '09:00'))[0] as Seen
}

describe.each([
  ['Slack', slackTeam],
  ['Discord', discordTeam],
] as const)('on %s', (_, openTeam) => {
  test("a new schedule's button closes questions at 16:00, and the thread gets the answer once, without names", async () => {
    await using team = await openTeam()
    const set = await team.command(team.daily)
    const [changed] = newMessages(await team.pressInChannel(set.at(-1), 'Reveal at 16:00'))
    expect(changed?.text).toContain('closes at 16:00')
    const [question] = (await postedBy(team, '09:00')) as [Seen]
    for (const [player, letter] of [...'ABB'].entries()) await team.answer(question, letter, player)
    expect(await postedBy(team, '15:59')).toEqual([])

    const [reveal, ...more] = (await postedBy(team, '16:00', '16:02', '17:00')) as [Seen]
    expect(more).toEqual([])
    expect(team.isBelow(reveal, question)).toBe(true)
    expect(reveal.to).toBe('place')
    expect(reveal.text).toMatch(/^The answer to \w+day's question is [A-D]: .+\n.+\n+.*A: 1 · B: 2 · C: 0 · D: 0\.$/)
    // Whole words only, since the day's question may have "every" in it.
    const names = [...team.players, 'ada', team.colleague.name]
    expect(reveal.text).not.toMatch(new RegExp(`\\b(?:${names.join('|')})\\b`, 'i'))

    const [{ label = '' } = {}] = reveal.buttons
    const [card] = await team.pressInChannel(reveal, label)
    expect(card).toMatchObject({ how: 'posted', text: expect.stringContaining(label.replace('More: ', '')) })
    expect((await team.answer(question, 'C', 0)).at(-1)?.text).not.toContain('streak')
  })

  test('a private reply has the streak, and a place once three have played', async () => {
    await using team = await openTeam()
    const question = await postQuestion(team)
    const [first] = await team.answer(question, 'A', 0)
    expect(first).toMatchObject({ to: 'asker', text: expect.stringMatching(/Your streak is 1 day\.$/m) })

    const right = first?.text.startsWith('Right') ? 'A' : (/answer is ([B-D])/.exec(first?.text ?? '')?.[1] ?? '')
    await team.answer(question, right === 'A' ? 'B' : 'A', 1)
    const [third] = await team.answer(question, right, 2)
    expect(third).toMatchObject({ to: 'asker', text: expect.stringMatching(/streak is 1 day, and .* place 1 of 3/) })
  })

  test('with two players, it shows no votes', async () => {
    await using team = await openTeam()
    const question = await postQuestion(team, CLOSE_AT_FOUR)
    for (const player of [0, 1]) await team.answer(question, 'A', player)

    const [reveal] = await postedBy(team, '16:00')
    expect(reveal?.text).toContain('2 people answered')
    expect(reveal?.text).not.toMatch(/votes|got it right/)
  })

  test('without a closing time, a question is open until the next one', async () => {
    await using team = await openTeam()
    const question = await postQuestion(team)
    expect(await team.tick(at('08:59', 1))).toEqual([])

    const posted = newMessages(await team.tick(at('09:00', 1)))
    expect(posted.map((each) => team.isBelow(each, question))).toEqual([false, true])
  })

  test('a question that was deleted gets no answer', async () => {
    await using team = await openTeam()
    await team.remove(await postQuestion(team, CLOSE_AT_FOUR))

    expect(await postedBy(team, '16:00', '16:10')).toEqual([])
  })

  test.each(['rate limit', 'not allowed'] as const)('after “%s”, it is posted once', async (how) => {
    await using team = await openTeam()
    const question = await postQuestion(team, CLOSE_AT_FOUR)
    team.failNextPost(how)
    expect(await postedBy(team, '16:00')).toEqual([])

    const posted = await postedBy(team, '16:06', '16:12', '16:30')
    expect(posted.map((each) => team.isBelow(each, question))).toEqual([true])
  })
})

test("on Discord, it's a plain message if the bot may not read the history", async () => {
  await using team = await discordTeam()
  const question = await postQuestion(team, CLOSE_AT_FOUR)
  team.fail({ ...POST, answer: { status: 400, body: { code: 160002, message: 'Cannot reply' } } })

  const posted = await postedBy(team, '16:00')
  expect(posted.map((each) => team.isBelow(each, question))).toEqual([false])
})
