// A quiz question closes, and shows its answer, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import type { Seen } from './contract.ts'
import type { Handle as DiscordHandle } from './discord/driver.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { ADA, EVE } from './discord/world.ts'
import { onDiscord, onSlack, type Team } from './team.ts'

interface QuizTeam extends Team {
  /** The command for a question at 09:00 UTC, as it's typed there. */
  readonly daily: string
  /** The ids of three people. */
  readonly players: readonly string[]
  answer(question: Seen, letter: string, player: number): Promise<Seen[]>
}

async function slackTeam(): Promise<QuizTeam> {
  const team = await onSlack({})
  const { api } = team.running.slack
  const players = [api.people.ada, api.people.bob, 'U0THIRD']
  return {
    ...team,
    daily: '/quiz daily 09:00 UTC',
    players,
    answer: (question, letter, player) => team.running.press(question, letter, players[player] ?? ''),
  }
}

const heldOf = ({ handle }: Seen) => (handle as DiscordHandle).message as Held

async function discordTeam() {
  const team = await onDiscord({})
  const players = [ADA, EVE, { ...EVE, id: '1180000000000000499', username: 'third' }]
  return {
    ...team,
    daily: '/quiz daily time:09:00 zone:UTC',
    players: players.map(({ id }) => id),
    answer(question, letter, player) {
      const token = question.buttons.find(({ label }) => label === letter)?.token ?? ''
      return team.send('INTERACTION_CREATE', people.press(heldOf(question), token, players[player]))
    },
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
  test("a new schedule's button closes questions at 16:00, and the post shows the answer without names", async () => {
    await using team = await openTeam()
    const set = await team.command(team.daily)
    const [changed] = newMessages(await team.pressInChannel(set.at(-1), 'Reveal at 16:00'))
    expect(changed?.text).toContain('closes at 16:00')
    const [question] = (await postedBy(team, '09:00')) as [Seen]
    for (const [player, letter] of [...'ABB'].entries()) await team.answer(question, letter, player)
    expect(await postedBy(team, '15:59')).toEqual([])

    const [reveal, ...more] = await team.tick(at('16:00'))
    expect([reveal?.how, ...more, ...(await postedBy(team, '16:02', '17:00'))]).toEqual(['replaced'])
    expect(reveal?.text).toMatch(/The answer is [A-D]: .*got it right/s)
    // Whole words only, since the day's question may have "every" in it.
    const names = [...team.players, 'ada', team.colleague.name]
    expect(reveal?.text).not.toMatch(new RegExp(`\\b(?:${names.join('|')})\\b`, 'i'))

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

    const [reveal] = await team.tick(at('16:00'))
    expect(reveal?.text).toContain('2 people answered')
    expect(reveal?.text).not.toMatch(/got it right/)
  })

  test('without a closing time, a question is open until the next one', async () => {
    await using team = await openTeam()
    await postQuestion(team)
    expect(await team.tick(at('08:59', 1))).toEqual([])

    expect((await team.tick(at('09:00', 1))).map(({ how }) => how)).toEqual(['posted', 'replaced'])
  })

  test('a question that was deleted gets no answer', async () => {
    await using team = await openTeam()
    await team.remove(await postQuestion(team, CLOSE_AT_FOUR))

    expect(await postedBy(team, '16:00', '16:10')).toEqual([])
  })
})
