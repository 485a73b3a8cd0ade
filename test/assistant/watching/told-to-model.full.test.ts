// What a watch has found, as the model is told it later, and an outage that it has put on the wrong SLO.

import { describe, expect, test } from 'vitest'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { GUEST, openWatchingTeam, textOf } from './team.ts'

type Team = Awaited<ReturnType<typeof openWatchingTeam>>

const HOME = { place: 'incidents', thread: 't1' }

async function tell(team: Team, hour: number, words: string, ...outages: FoundOutage[]) {
  await team.say(`05-03 ${hour}:00`, words, HOME)
  team.model.reads(finds({ outages }), '{}')
  return team.tickAt(`05-03 ${hour}:16`, `05-03 ${hour}:31`)
}

/** Resolves to all that the model was sent for this message. */
async function sentFor(
  team: Team,
  message: string,
  where: Parameters<Team['send']>[1],
  text = 'Hm.',
): Promise<string> {
  team.model.says({ text })
  await team.send(message, where)
  return team.model.requests.at(-1)?.[1] ?? ''
}

const RETRO = { place: 'team', thread: 'retro' }

describe("the model's record", () => {
  test("gives an end that nobody saw as unknown, and the outage's cost as its least", async () => {
    const team = await openWatchingTeam()
    await tell(team, 10, 'checkout failing 30% since 09:13, killed the job', { phases: '09:13-10:00..? 30%' })
    team.setClock('05-04 10:00')
    const sent = await sentFor(team, 'where are we?', RETRO)

    expect(sent).toContain('09:13 with no all-clear so far (last seen failing 10:00)')
    expect(sent).toContain('it cost at least 14 minutes')
  })

  test('gives an unconfirmed cost with two digits', async () => {
    const team = await openWatchingTeam()
    await tell(team, 10, '41% failed 02:00-09:00', { phases: '02:00-09:00 41%' })
    const sent = await sentFor(team, 'where are we?', RETRO)

    expect(sent).toContain('it cost about 170 minutes')
    expect(sent).not.toMatch(/172|worst|estimate/)
  })

  test('has no cost for an outage whose impact nobody has stated, and says that it fits', async () => {
    const team = await openWatchingTeam()
    await tell(team, 10, 'checkout had errors 09:00-09:18', { phases: '09:00-09:18 100%' })

    expect(await sentFor(team, 'where are we?', RETRO)).toContain('its cost is unknown, but it fits the budget')
  })
})

describe('“wrong service”', () => {
  const PHASES = '08:00-10:00 100%'
  const MOVED = { id: 'o1', slo: 'search', phases: PHASES }
  const GIVEN_AGAIN = [
    { id: 'o1', state: 'withdrawn' },
    { id: 'o2', slo: 'search', phases: PHASES },
  ]

  async function openTold(sharing = 'open') {
    const team = await openWatchingTeam()
    await team.send(`/slo set search 99.9 30d ${sharing}`, { place: 'random' })
    await tell(team, 10, 'checkout was down 08:00-10:00, 100%', { id: 'o1', slo: 'checkout', phases: PHASES })
    return team
  }

  const verdicts = async (team: Team): Promise<string[]> => [
    await team.ask('/slo deploy checkout'),
    await team.ask('/slo deploy search', { place: 'random' }),
  ]

  test.each([[[MOVED]], [GIVEN_AGAIN]])("moves a reading's outage to another team's SLO: %j", async (outages) => {
    const team = await openTold()
    await tell(team, 11, 'wrong service, that was search', ...outages)

    expect(await verdicts(team)).toEqual([
      expect.stringMatching(/^Yes/),
      expect.stringMatching(/^That depends on #1/),
    ])
    expect(await team.ask('/slo incidents teams=all')).not.toContain('#2')
  })

  test('moves nothing unless a member names the SLO', async () => {
    const team = await openTold()
    await tell(team, 11, 'hm, odd', MOVED)

    expect((await verdicts(team))[0]).toMatch(/^That depends/)
  })

  test('counts a logged outage on both, and asks about the first', async () => {
    const team = await openTold()
    await team.send('/slo confirm 1')
    const posts = await tell(team, 11, 'wrong service, that was search', MOVED)

    expect(await verdicts(team)).toEqual([expect.stringMatching(/^No/), expect.stringMatching(/^That depends/)])
    expect(posts.filter(({ place }) => place === 'team').map(textOf)).toContainEqual(
      expect.stringMatching(/^Should I stop counting #1/),
    )
  })
})

describe("a postmortem's model", () => {
  async function openReviewed() {
    const team = await openWatchingTeam()
    await tell(team, 10, 'checkout was down 08:00-10:00, 100%, the quokka did it', { phases: '08:00-10:00 100%' })
    await team.say('05-03 10:40', 'a visitor mentions the emu', { ...HOME, by: GUEST })
    await sentFor(team, 'which region was it?', HOME, 'Only the wombat region.')
    return team
  }
  const ORDER = '/slo write for=postmortem incident=1'

  test('gets the earlier answers of its thread', async () => {
    expect(await sentFor(await openReviewed(), ORDER, HOME)).toContain('Nines: Only the wombat region.')
  })

  test("gets a watched thread and its answers from another channel, without a guest's words", async () => {
    const sent = await sentFor(await openReviewed(), ORDER, RETRO)

    expect(sent).toContain('the quokka did it')
    expect(sent).toContain('Nines: Only the wombat region.')
    expect(sent).not.toContain('emu')
  })

  test.each([
    ['its channel has closed', (team: Team) => team.send('/slo share off', HOME)],
    ['guests read along', (team: Team) => Object.assign(team.facts, { team: { hasGuests: true } })],
  ])('gets none of that if %s', async (_, change) => {
    const team = await openReviewed()
    await team.send('/slo confirm 1')
    await change(team)
    const before = team.model.requests.length
    await sentFor(team, ORDER, RETRO)

    expect(team.model.requests.slice(before).flat().join('\n')).not.toMatch(/quokka|wombat/)
  })

  test('gets no thread from before its channel was opened, not even a later answer there', async () => {
    const team = await openReviewed()
    await team.send('/slo share off', HOME)
    await sentFor(team, 'was it the numbat?', HOME)
    team.setClock('05-03 11:00')
    await team.press(await team.send('/slo share reviews', HOME), 'Yes', HOME)
    team.setClock('05-03 11:05')
    await sentFor(team, 'what did I ask?', HOME, 'You asked about the numbat.')
    const sent = await sentFor(team, ORDER, RETRO)

    expect(sent).toContain('The outage at hand')
    expect(sent).not.toMatch(/quokka|wombat|numbat/)
  })

  test.each([
    ['public', true],
    ['private', false],
  ])('gets a thread that began after a %s channel was opened: %s', async (kind, isSent) => {
    const team = await openWatchingTeam()
    const top = { place: 'security' }
    const there = { ...top, thread: 't2' }
    team.facts.security = { isPrivate: kind === 'private' }
    await team.send('/slo share off', top)
    await team.press(await team.send('/slo share reviews', top), 'Yes', top)
    team.setClock('05-03 11:00')
    await team.send('/slo log checkout 08:00-08:20', there)
    await sentFor(team, 'was it the numbat?', there)
    const sent = await sentFor(team, ORDER, RETRO)

    expect(sent).toContain('The outage at hand')
    expect(sent.includes('numbat')).toBe(isSent)
  })

  test("doesn't get the talk of a channel that is no longer watched", async () => {
    const team = await openReviewed()
    await team.send('/slo watch off', HOME)

    expect(await sentFor(team, ORDER, RETRO)).not.toContain('quokka')
  })

  test('gets no answer in a closed place, since that may quote its other reviews', async () => {
    const team = await openReviewed()
    await team.send('/slo share off', HOME)
    await sentFor(team, 'and which zone?', HOME, 'The numbat zone.')
    const sent = await sentFor(team, ORDER, HOME)

    expect(sent).toContain('and which zone?')
    expect(sent).not.toContain('numbat')
  })
})
