// Days after an outage, a question or a draft in another thread gets what people said about it in that channel. Only a postmortem reads another.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam } from './team.ts'

type Team = Awaited<ReturnType<typeof openWatchingTeam>>

const CAUSE = 'the pool was too small'
const DRAFT = '/slo write for=postmortem'
const ANSWER = ''

async function withOutage(where: { place: string; thread: string }): Promise<Team> {
  const team = await openWatchingTeam()
  team.model.reads('{}')
  await team.say('05-03 14:00', 'zanzibar is our database', { thread: 't0' })
  await team.tickAt('05-03 14:30')
  await team.say('05-03 14:31', 'checkout was down 14:00-14:30', where)
  await team.say('05-03 14:32', CAUSE, { ...where, by: 'U3' })
  const lines = [{ kind: 'cause', text: 'Undersized pool', from: CAUSE }]
  team.model.reads(finds({ outages: ['14:00-14:30 100%'], lines }), finds({ about: 'o1' }))
  await team.tickAt('05-03 14:47', '05-03 15:05', '05-06 10:00')
  return team
}

async function requestFor(call: string, place: string, team: Team): Promise<string> {
  team.model.says(...(call ? [{ commands: [call] }] : []), { text: 'Here it is.' })
  await team.ask('tell us about that outage please', { place, thread: 't2' })
  return team.model.requests.at(-1)?.[1] ?? ''
}

test.each([DRAFT, ANSWER])(
  'another watched channel gets its own talk and the cost, after the command "%s"',
  async (call) => {
    const request = await requestFor(call, 'incidents', await withOutage({ place: 'incidents', thread: 't1' }))

    expect(request).toContain(CAUSE)
    expect(request).toContain('14:00 to 14:30, 100% failing: 30 minutes')
    expect(request).not.toContain('zanzibar')
  },
)

test.each(['team', 'random'])("#%s only gets another channel's talk for a postmortem", async (place) => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })

  expect(await requestFor(ANSWER, place, team)).not.toContain(CAUSE)
  expect(await requestFor('/slo write for=managers', place, team)).not.toContain(CAUSE)
  expect(await requestFor(`${DRAFT} incident=1`, place, team)).toContain(CAUSE)
})

test("an answer from another thread's messages isn't sent again once one of them is deleted", async () => {
  const where = { place: 'incidents', thread: 't1' }
  const team = await withOutage(where)
  const message = await team.say('05-06 10:01', 'blame the wombat', where)
  await requestFor(ANSWER, 'incidents', team)
  expect(await requestFor(ANSWER, 'incidents', team)).toMatch(/wombat.*Here it is/s)

  await team.remove(message)
  expect(await requestFor(ANSWER, 'incidents', team)).not.toMatch(/wombat|Here it is/)
})

test('a question is answered though the platform fails', async () => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  const asker = { ...team.askerIn({ place: 'incidents', thread: 't2' }), recent: async () => ({ messages: [] }) }
  team.state.isLimited = true
  team.model.says({ text: 'Here it is.' })
  const { reply } = await team.main.bot.answer({ say: 'tell us about that outage please' }, asker)

  expect(plainReply(reply)).toContain('Here it is.')
})

describe('after two outages', () => {
  const where = { place: 'incidents', thread: 't2' }

  async function withTwo(): Promise<Team> {
    const team = await withOutage({ place: 'incidents', thread: 't1' })
    await team.say('05-06 11:06', 'checkout was down 11:00-11:05, a bad certificate', { ...where, thread: 't3' })
    team.model.reads(finds({ outages: ['11:00-11:05 100%'] }))
    await team.tickAt('05-06 11:25', '05-06 11:45')
    team.model.reads(finds({ about: 'o1' }))
    return team
  }

  test.each([
    ['o2', '11:00 to 11:05, 100%'],
    ['', '14:00 to 14:30, 100%'],
  ])('a follow-up that is about "%s" gets %s', async (about, figures) => {
    const team = await withTwo()
    await requestFor(ANSWER, 'incidents', team)
    team.model.reads(finds({ about }))

    expect(await requestFor(ANSWER, 'incidents', team)).toContain(figures)
    expect(team.model.readings).toHaveLength(1)
  })

  test("a draft only gets its own outage's talk", async () => {
    const request = await requestFor(DRAFT, 'incidents', await withTwo())

    expect(request).toContain(CAUSE)
    expect(request).not.toContain('a bad certificate')
  })

  test("a failed draft doesn't make one outage of them", async () => {
    const team = await withTwo()
    team.model.says({ commands: [DRAFT] }, 400)
    const reply = await team.ask('tell us about that checkout outage please', where)

    expect(reply).toContain('14:00 to 14:30')
    expect(reply).not.toMatch(/11:05|certificate|I have no language model/)
  })
})
