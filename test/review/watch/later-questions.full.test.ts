// Days after an outage, a question or a draft in another thread gets what people said about it in that channel, and nothing else.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/replies/plain-text.ts'
import { calls, wrote } from '../../support/model.ts'
import { finds } from '../../support/readings.ts'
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
