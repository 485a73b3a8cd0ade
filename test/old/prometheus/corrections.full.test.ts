// Members correct an outage from chat on an SLO that a real Prometheus measures.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { sloCall, withArguments } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { calls } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { textOf } from '../watching/team.ts'
import { HOME, openMeasuredTeam, samples, VAGUE } from './team.ts'

const YESTERDAY = '2027-05-02'
const INVENTED = /\b(100|0)% of|at 100%|full outage|What share/

describe.skipIf(!hasPrometheus)('a correction on a measured SLO', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  test.each(['/slo edit U1 10m 5%', 'it was 5% for 10 minutes', '/slo edit U1 share=5%'])(
    "asks before it replaces Prometheus' figures, which then stand beside it: %s",
    async (correction) => {
      const team = await openMeasuredTeam(server)
      const card = await team.tell()
      team.model.says(calls('slo facts length=10m share=5%'))
      const asked = await team.send(correction, HOME)
      const measured = /Prometheus measured 20% failing from today 09:00 UTC to 09:30/

      expect(plainReply(asked)).toMatch(measured)
      expect(textOf(card)).toContain('30 minutes, 20%')
      expect(plainReply(await team.press(asked, 'Yes', HOME))).toMatch(measured)
      expect(textOf(card)).toMatch(/minutes, 5%.*Prometheus.*14% of the budget/s)
    },
  )

  test('that agrees with the burn is made at once', async () => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell()
    await team.send('/slo edit U1 end=09:32', HOME)

    expect(textOf(card)).toContain('09:32 ended')
  })

  test.each([
    ['08:00..11:00-5m..30m ?', sloCall('facts', { day: 'today' })],
    ['08:00..11:00-5m..30m ?', sloCall('edit', { when: 'today' })],
    [VAGUE, sloCall('facts', { day: 'this morning' })],
    ['-? ?', sloCall('edit', { when: 'today' })],
  ])('of the day matches %s again: %j', async (told, correction) => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell(`${YESTERDAY} ${told}`)
    expect(textOf(card)).toContain('Prometheus shows nothing')
    team.setClock('05-03 12:00')
    const moved = await team.run(withArguments(correction, { incident: 'U1' }))

    expect(plainReply(moved)).toMatch(/2 May → .*3 May.*20% failing from today 09:00.*14% of the error budget/)
    expect(textOf(card)).toMatch(/09:00 started.*30 minutes, 20%/)
    await team.press(await team.send('/slo burns'), 'Log it')
    expect(await team.ledger()).toEqual([{ share: '1/5', minutes: 30 }])
    expect(await team.ask('/slo incidents')).not.toMatch(/U1|Only in Prometheus/)
  })

  test('of the day lets go of the burn, outlasts older talk, and can be undone', async () => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell()
    team.model.says(calls('slo facts day=yesterday'))
    const moved = await team.send('hm, that was yesterday actually', HOME)
    expect(plainReply(moved)).toContain('Prometheus shows nothing')
    await team.say('05-03 10:40', 'thanks for looking into it', HOME)
    team.model.reads(finds({ day: '2027-05-03', outages: [{ id: 'o1', phases: VAGUE, from: 'had errors' }] }), '{}')
    await team.tickAt('05-03 10:56', '05-03 11:30')

    expect(textOf(card)).toMatch(/2 May.*Prometheus shows nothing/s)
    await team.press(moved, 'Undo', HOME)
    expect(textOf(card)).toContain('09:00 started')
  })

  test("of the day keeps chat's figures while Prometheus is down", async () => {
    const team = await openMeasuredTeam(server)
    team.front.fault = 'down'
    await team.tell(`${YESTERDAY} ${VAGUE}`)

    expect(await team.ask('/slo edit U1 today', HOME)).toMatch(/3 May.*going by chat/)
  })

  test.each([
    sloCall('facts', { day: 'yesterday evening' }),
    sloCall('facts', { start: '05:10' }),
    sloCall('edit', { when: '20m' }),
    sloCall('edit', { when: '05:00-05:20' }),
  ])('makes up no share and no cost: %j', async (correction) => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell('2027-05-01 05:00..07:00-5m..30m ?')
    const reply = plainReply(await team.run(withArguments(correction, { incident: 'U1' })))
    // A start alone leaves the model's range as its length.
    expect(textOf(card).includes('A language model read this')).toBe('start' in correction.raw)

    for (const text of [reply, textOf(card), await team.ask('/slo incidents')]) expect(text).not.toMatch(INVENTED)
  })

  test("that gives a burn's times to an unmatched outage gets its cost", async () => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell('05:00..07:00-5m..30m ?')
    const reply = await team.run(withArguments(sloCall('facts', { start: '09:00', end: '09:30' }), { incident: 'U1' }))

    expect(plainReply(reply)).toContain("That's 14% of the error budget")
    expect(textOf(card)).toContain('Took 14%')
    expect(textOf(card)).not.toMatch(INVENTED)
  })

  const NIGHT = '2027-05-01 01:00..06:00-2m..2h ?'

  test.each([
    [[sloCall('facts', { day: '2027-05-03', start: '09:00' })]],
    [[sloCall('edit', { when: 'today 09:00' })]],
    [[sloCall('facts', { day: 'yesterday evening' }), sloCall('facts', { day: 'today', start: '9:00' })]],
  ])('of only the start takes the burn that began then: %j', async (corrections) => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell(NIGHT)
    let reply = ''
    for (const each of corrections) reply = plainReply(await team.run(withArguments(each, { incident: 'U1' })))

    expect(reply).toMatch(/20% failing from today 09:00 UTC to 09:30.*14% of the error budget/)
    expect(textOf(card)).toMatch(/09:00 started.*30 minutes, 20%/)
    expect(await team.ask('/slo incidents')).not.toContain('Only in Prometheus')
  })

  test.each([sloCall('facts', { start: '03:00' }), sloCall('edit', { start: '03:00' })])(
    "of only the start doesn't make the top of a range its length: %j",
    async (correction) => {
      const team = await openMeasuredTeam(server)
      const card = await team.tell(NIGHT)
      const reply = plainReply(await team.run(withArguments(correction, { incident: 'U1' })))

      expect(textOf(card)).toContain("It began at 03:00. Its length isn't known.")
      for (const text of [reply, textOf(card), await team.ask('/slo incidents')])
        expect(text).not.toMatch(/05:00|120 minutes|2 hours/)
    },
  )

  test('of only the start keeps the range of a length without Prometheus too', async () => {
    const team = await openMeasuredTeam(server)
    await team.send('/slo disconnect checkout')
    const card = await team.tell(NIGHT)
    const reply = await team.ask('/slo edit U1 start=03:00', HOME)

    expect(reply).toContain('It began on 1 May at 03:00')
    for (const text of [reply, textOf(card), await team.ask('/slo incidents')])
      expect(text).not.toMatch(/05:00|120 minutes|2 hours/)
  })

  test('that excludes it keeps its card', async () => {
    const team = await openMeasuredTeam(server)
    const card = await team.tell()
    await team.send('/slo exclude U1 the cache is left out', HOME)

    expect(textOf(card)).toMatch(/30 minutes.*excluded.*The cache filled up/s)
  })
})
