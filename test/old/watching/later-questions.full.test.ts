// Days after an outage, a question or a draft in another thread gets what people said about it in that channel, and nothing else.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { GUEST, openTeam } from './team.ts'

type Team = Awaited<ReturnType<typeof openTeam>>

const CAUSE = 'the pool was too small'
const DRAFT = 'slo write for=postmortem'

/** The model words the cause with a word from #team, so the line stays there. */
async function withOutage(where: { place: string; thread: string }): Promise<Team> {
  const team = await openTeam()
  await team.say('05-03 09:00', 'lunch with a quagga', { place: where.place })
  await team.say('05-03 14:30', 'zanzibar is our database', { thread: 't0' })
  await team.tickAt('05-03 14:30')
  await team.say('05-03 14:31', 'checkout was down 14:00-14:30', where)
  await team.say('05-03 14:32', CAUSE, { ...where, by: 'U3' })
  await team.say('05-03 14:33', 'an okapi did it', { ...where, by: GUEST })
  const lines = [{ kind: 'cause', text: 'Undersized pool on zanzibar', from: CAUSE }]
  team.model.reads(finds({ outages: ['14:00-14:30 100%'], lines }), finds({ about: 'o1' }))
  await team.tickAt('05-03 14:47', '05-03 15:05', '05-06 10:00')
  return team
}

async function requestFor(call: string, place: string, team: Team): Promise<string> {
  team.model.says(calls(call), wrote('Here it is.'))
  await team.ask('tell us about that outage please', { place, thread: 't2' })
  return team.model.requests.at(-1)?.[1] ?? ''
}

describe.each(['t1', ''])('if it was handled in thread "%s"', (thread) => {
  test.each([
    [DRAFT, true],
    [DRAFT, false],
    ['slo ask', true],
    ['slo ask', false],
    ['slo measure what=cost', false],
  ])('another watched channel gets its talk and cost for %s (after talk: %s)', async (call, hasTalk) => {
    const team = await withOutage({ place: 'incidents', thread })
    if (hasTalk) await team.say('05-06 10:01', 'retro time', { place: 'incidents', thread: 't2' })
    await team.tickAt('05-06 10:20')
    const request = await requestFor(call, 'incidents', team)

    expect(request).toContain(CAUSE)
    expect(request).toContain('14:00 to 14:30, lasted 30m')
    expect(request).not.toMatch(/zanzibar|okapi|quagga|no incident logged/i)
  })

  test("a draft in the team's channel gets its talk", async () => {
    const team = await withOutage({ place: 'team', thread })

    expect(await requestFor(DRAFT, 'team', team)).toContain(CAUSE)
  })

  test.each(['team', 'random'])("#%s gets none of another channel's talk", async (place) => {
    const team = await withOutage({ place: 'incidents', thread })

    expect(await requestFor(DRAFT, place, team)).not.toContain(CAUSE)
  })
})

test.each([
  ['incidents', 't1', true],
  ['incidents', 't2', true],
  ['team', 't2', false],
])("a postmortem in #%s (%s) says if it can't see the team's review", async (place, thread, hasMore) => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  team.model.says(calls(DRAFT), wrote('Here it is.'))
  const drafted = await team.ask('tell us about that outage please', { place, thread })
  await team.press(team.cards()[0]?.reply, /^Log/)
  const logged = await team.ask('/slo postmortem incident=1 name=checkout', { place })

  expect([drafted, logged].map((each) => each.includes("I can't see the reviews of checkout from here"))).toEqual([
    hasMore,
    hasMore,
  ])
})

test('the words of somebody who has deleted their data stay out', async () => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  await team.send('/nines privacy delete', { by: 'U3' })
  const request = await requestFor(DRAFT, 'incidents', team)

  expect(request).toContain('checkout was down')
  expect(request).not.toContain(CAUSE)
})

test('Log below such an answer counts the outage once', async () => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  const where = { place: 'incidents', thread: 't2' }
  team.model.says(calls('slo measure what=cost'), wrote('It cost 30 minutes.'))
  const logged = await team.press(await team.send('what did that cost us?', where), /^Log/, where)

  expect(plainReply(logged)).toContain('Logged #1')
  expect(await team.ask('/slo checkout')).toMatch(/^13 minutes left(?!.*nconfirmed)/s)
  expect(await team.ask('/slo review 1')).toContain('Undersized pool')
})

test("an answer from another thread's messages isn't kept, since they may be deleted", async () => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  await requestFor('slo ask', 'incidents', team)

  expect(await team.kept()).not.toContain('Here it is.')
})

test.each([{ isShared: true }, { isPrivate: true }])('a channel that has become %o gives no talk', async (facts) => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  team.facts.incidents = facts
  team.model.reads(finds({ about: 'o1' }))
  await requestFor('slo ask', 'incidents', team)

  expect(team.sent()).not.toContain(CAUSE)
})

test('a question is answered though the platform fails', async () => {
  const team = await withOutage({ place: 'incidents', thread: 't1' })
  const asker = { ...team.askerIn({ place: 'incidents', thread: 't2' }), recent: async () => ({ messages: [] }) }
  team.state.isLimited = true
  team.model.says(calls('slo ask'), wrote('Here it is.'))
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
    ['o2', '11:00 to 11:05, lasted'],
    ['', '14:00 to 14:30, lasted'],
  ])('a follow-up that is about "%s" gets %s', async (about, figures) => {
    const team = await withTwo()
    await requestFor('slo ask', 'incidents', team)
    team.model.reads(finds({ about }))

    expect(await requestFor('slo measure what=cost', 'incidents', team)).toContain(figures)
    expect(team.model.readings).toHaveLength(1)
  })

  test("a draft only gets its own outage's talk", async () => {
    const request = await requestFor(DRAFT, 'incidents', await withTwo())

    expect(request).toContain(CAUSE)
    expect(request).not.toContain('a bad certificate')
  })

  test.each([
    ['incident=1', 'o1'],
    ['name=checkout', ''],
  ])('the draft for a third, with %s, gets the talk of neither', async (which, about) => {
    const team = await withTwo()
    await team.send('/slo log checkout 2027-05-02 07:00-07:07')
    team.model.reads(finds({ about }))
    team.model.says(calls(`${DRAFT} ${which}`), wrote('Here it is.'))

    expect(await team.ask('write the postmortem of checkout incident 1', where)).toContain('for #1 on checkout')
    expect(team.model.requests.at(-1)?.[1]).not.toMatch(/too small|a bad certificate/)
  })

  test("a failed draft doesn't make one outage of them", async () => {
    const team = await withTwo()
    team.model.says(calls(DRAFT), 400)
    const reply = await team.ask('tell us about that checkout outage please', where)

    expect(reply).toContain('14:00 to 14:30')
    expect(reply).not.toMatch(/11:05|certificate|I have no language model/)
  })
})

test("a channel that is watched for a team isn't told that its own outage is another channel's", async () => {
  const where = { place: 'incidents', thread: 't1' }
  const request = await requestFor('slo measure what=cost incident=U1; slo ask', where.place, await withOutage(where))

  expect(request).toContain("is in its team's record")
  expect(request).not.toContain('another channel')
})
