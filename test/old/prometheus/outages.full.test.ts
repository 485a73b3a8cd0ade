// Outages from chat on an SLO that a real Prometheus measures.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { at, GUEST, labelsOf, textOf } from '../watching/team.ts'
import { HOME, openMeasuredTeam, samples, VAGUE } from './team.ts'

describe.skipIf(!hasPrometheus)('on a measured SLO', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  const open = (job?: string, slo?: string) => openMeasuredTeam(server, job, slo)

  test.each([VAGUE, '08:00..09:10-09:15..? ?', '-10m 1%..5%'])(
    "%s gets its burn's figures, and Log stores them",
    async (told) => {
      const team = await open()
      const card = await team.tell(told)

      expect(textOf(card)).toMatch(
        /09:00 started.*09:30 ended · 30 minutes, 20%.*Took 14% of the budget.*going by Prometheus/is,
      )
      expect(await team.ask('/slo incidents')).toMatch(/U1 on checkout: 30 minutes.*going by Prometheus/)
      await team.press(card?.reply, /^Log/, HOME)
      expect(await team.ledger()).toEqual([{ share: '1/5', minutes: 30 }])
    },
  )

  test.each([
    ['one', /09:00 started.*09:30 ended.*20%.*Took 14%.*6,000 of 30,000/s, { peakRatio: 0.2, badEvents: 6000 }],
    ['good', /09:00 started.*09:30 ended.*20%.*Took 14%.*6,000 of 30,000/s, { peakRatio: 0.2, badEvents: 6000 }],
    ['probe', /09:0[12] started.*09:(09|10) ended.*Took 1[56]%/s, { badEvents: expect.closeTo(7 * 60, -2) }],
  ])('each kind of indicator has a match, a graph and a log: %s', async (job, figures, graphed) => {
    const team = await open(job)
    const card = await team.tell('08:00..09:05-09:06..09:50 1%..5%')
    const graph = await team.send('/slo graph U1')

    expect(textOf(card)).toMatch(figures)
    expect(textOf(card)).toContain('going by Prometheus')
    expect(graph.answer).toMatchObject({ type: 'outage-graph', ...graphed })
    expect(graph.blocks).toContainEqual(expect.objectContaining({ kind: 'picture' }))
    await team.press(card?.reply, /^Log/, HOME)
    expect(await team.ledger()).toHaveLength(1)
  })

  test('logging the burn logs the story too, and it has one cost in every reply', async () => {
    const team = await open('one', '99.9 30d')
    await team.tell()
    const burns = await team.send('/slo burns')
    const receipt = plainReply(await team.press(burns, 'Log it'))
    const postmortem = await team.page('/slo postmortem 1')

    expect(plainReply(burns)).toContain("It's U1.")
    expect(postmortem).toContain('The cache filled up')
    for (const text of [plainReply(burns), receipt, postmortem, await team.page('/slo report')])
      expect(text).toContain('123% of the budget')
  })

  test("a cost goes by the traffic of the outage's own window, whatever period is listed", async () => {
    const team = await open('quieter', '99.9 30d')
    team.setClock('05-03 09:55')
    // 6,000 requests failed, of the 7.77 million in the part of its window that has data.
    const cost = '77% of the budget'

    expect(await team.ask('/slo incidents today')).toContain(cost)
    expect(await team.page('/slo report May')).toContain(cost)
    await team.tell()
    expect(await team.page('/slo postmortem U1')).toContain(cost)
    expect(await team.page('/slo report May')).toContain(cost)
  })

  test('Not this burn gives it the figures from chat until Undo, whatever is read later', async () => {
    const team = await open()
    const card = await team.tell()
    expect((await team.press(card?.reply, 'Not this burn', { ...HOME, by: GUEST })).answer.type).toBe('refusal')
    const declined = await team.press(card?.reply, 'Not this burn', HOME)
    await team.say('05-03 10:40', 'it was over by 09:40', HOME)
    team.model.reads(
      finds({ day: '2027-05-03', outages: [{ id: 'o1', phases: VAGUE.replace('09:50', '09:40') }] }),
      '{}',
    )
    await team.tickAt('05-03 10:56', '05-03 11:30')

    expect(textOf(card)).not.toMatch(/09:00 started|Took/)
    expect(await team.ask('/slo incidents')).toMatch(/U1.*going by chat.*Only in Prometheus/s)
    await team.press(declined, 'Undo', HOME)
    expect(textOf(card)).toContain('09:00 started')
  })

  test.each([
    ['today 03:00 UTC', 20],
    ['All of them', 390],
  ])('with two burns that fit, it asks, and takes "%s"', async (label, minutes) => {
    const team = await open('two')
    const card = await team.tell('02:00..09:40-10m ?')

    expect(textOf(card)).not.toContain('Took')
    expect(labelsOf(card?.reply)).toEqual(expect.arrayContaining(['All of them', 'None']))
    await team.press(card?.reply, label.startsWith('All') ? label : /03:00/, HOME)
    await team.press(card?.reply, /^Log/, HOME)
    expect(await team.ledger()).toMatchObject([{ minutes }])
  })

  test('without a burn, Prometheus shows nothing, and no cost is given', async () => {
    const team = await open()
    const card = await team.tell('05:00-05:20 100%')

    for (const text of [textOf(card), await team.page('/slo postmortem U1')]) {
      expect(text).toContain('Prometheus shows nothing')
      expect(text).not.toMatch(/took (0%|none)/i)
    }
  })

  test('a later reading sees what chat said, and its news is matched again', async () => {
    const team = await open()
    const card = await team.tell()
    await team.say('05-03 10:40', 'it was over by 09:40', HOME)
    team.model.reads(
      finds({ day: '2027-05-03', outages: [{ id: 'o1', phases: VAGUE.replace('09:50', '09:40') }] }),
      '{}',
    )
    await team.tickAt('05-03 10:56', '05-03 11:30')

    expect(team.model.readings.at(-1)?.[1]).toContain('1%..5%')
    expect(textOf(card)).toContain('09:00 started')
    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes/)
  })

  test('a model gets the burn without looking it up, and its button logs that', async () => {
    const team = await open()
    await team.tell()
    team.model.says(calls('slo ask'), wrote('It took 14% of the budget.'))
    await team.press(await team.send('how bad was that?', HOME), /^Log/, HOME)

    expect(team.model.requests.at(-1)?.join()).toMatch(/Prometheus.*6,000 of 30,000 requests/s)
    expect(await team.ledger()).toEqual([{ share: '1/5', minutes: 30 }])
  })

  test("a model's postmortem carries the graph", async () => {
    const team = await open()
    await team.tell()
    team.model.says(wrote('# Checkout failed\n\nThe cache filled up.'))
    const { blocks } = await team.send('/slo write', HOME)

    expect(blocks).toContainEqual(expect.objectContaining({ kind: 'file', name: expect.stringContaining('draft') }))
    expect(blocks).toContainEqual(
      expect.objectContaining({ kind: 'picture', alt: expect.stringContaining('peak of 20%') }),
    )
  })

  test("a gauge's graph has its time down", async () => {
    const team = await open('probe')
    await team.tell('09:00..09:05-09:06..09:20 100%')
    const reply = await team.send('/slo graph U1')

    expect(reply.answer).toMatchObject({ type: 'outage-graph', badEvents: expect.closeTo(7 * 60, -2) })
    expect(reply.blocks).toContainEqual(expect.objectContaining({ kind: 'picture' }))
    expect(plainReply(reply)).not.toContain('request')
  })

  test.each([
    ['one', true],
    ['probe', false],
  ])('a text for customers only says that some requests failed if they were counted: %s', async (job, isPartial) => {
    const team = await open(job)
    await team.tell('09:00..09:05-09:06..09:30 100%')
    team.model.says(wrote('We are sorry.'))
    await team.send('/slo write for:customers', HOME)
    const own = await team.ask('/slo review customers', HOME)

    expect(/only hit some requests.*\d%/.test(team.model.requests.at(-1)?.join() ?? '')).toBe(isPartial)
    expect(own.includes('some requests')).toBe(isPartial)
  })

  test.each(['09:40-09:55 ?', '09:40-10:00.. ?'])("It's back says that the burn goes on: %s", async (told) => {
    const team = await open('lasting')
    const card = await team.tell(told)
    const reply = await team.press(card?.reply, "It's back", HOME)

    expect(plainReply(reply)).toContain("Prometheus doesn't show a recovery yet")
    expect(textOf(card)).not.toContain('ended')
    expect(await team.ask('/slo deploy checkout')).not.toMatch(/^Yes/)
  })

  test("the writer only gets a running outage's share as it is now", async () => {
    const team = await open('lasting')
    await team.tell('09:20..09:50-10:00..running ?')
    team.model.says(wrote('It goes on.'))
    await team.send('/slo write for:managers', HOME)
    const [, record = ''] = /THE RECORD(.*?)BUDGETS TODAY/s.exec(team.model.requests.at(-1)?.join() ?? '') ?? []

    expect(record).toMatch(/still running.*So far, [\d,]+ of [\d,]+ requests failed/s)
    expect(record).not.toMatch(/Outage.*%|going by/)
  })

  test("a running outage's graph gives its measured start as known", async () => {
    const team = await open('lasting')
    await team.tell('09:20..09:50-10:00..running ?')
    const graph = await team.ask('/slo graph U1')

    expect(graph).toContain('09:40')
    expect(graph).not.toMatch(/some time between|in all that time/)
  })

  test('a service that fails for five minutes and then dies gets no yes', async () => {
    const team = await open('dies')
    await team.tell('08:50..09:02-09:05..09:58 100%')

    expect(await team.ask('/slo deploy checkout')).not.toMatch(/^Yes/)
  })

  test.each(['down', 'partial'])('if Prometheus is %s, a stored match stays', async (fault) => {
    const team = await open()
    await team.tell()
    team.front.fault = fault
    team.setClock('05-03 20:00')

    const [row] = await direct(team.config, 'select review from outages')
    expect(plainReply(await team.read(sloCall('card', { review: `${row?.review}` })))).toMatch(
      /09:00 started.*6,000 of 30,000/s,
    )
    expect(await team.ask('/slo incidents')).toMatch(
      /U1 on checkout: 30 minutes.*going by Prometheus.*can't list the burns/s,
    )
    expect(await team.ask('/slo deploy checkout')).not.toMatch(/^Yes/)
  })

  test.each(['down', 'partial'])(
    "if Prometheus is %s at first, it has chat's figures until that's over",
    async (fault) => {
      const team = await open()
      team.front.fault = fault
      const card = await team.tell()

      expect(textOf(card)).toContain('going by chat')
      expect(await team.ask('/slo incidents')).toMatch(/U1.*going by chat/)
      team.front.fault = ''
      // A request that is still under way may fail once more.
      await expect.poll(() => team.ask('/slo incidents'), { timeout: 20_000 }).toMatch(/U1.*going by Prometheus/)
    },
  )

  test('a list and a card come while Prometheus is silent', { timeout: 120_000 }, async () => {
    const team = await open()
    await team.tell()
    team.front.fault = 'slow'
    team.setClock('05-03 20:00')

    const [row] = await direct(team.config, 'select review from outages')
    const card = team.read(sloCall('card', { review: `${row?.review}` }))

    expect(await team.ask('/slo incidents')).toMatch(/U1.*going by Prometheus.*taking a while/s)
    expect(plainReply(await card)).toMatch(/09:00 started.*going by Prometheus.*6,000 of 30,000/s)
  })

  test('a list of 50 outages makes no more requests than one of five', { timeout: 240_000 }, async () => {
    async function requestsFor(count: number): Promise<number> {
      const team = await open()
      team.front.fault = 'down'
      for (let first = 0; first < count; first += 5) {
        const outages = Array.from({ length: 5 }, (_, nth) => {
          const start = new Date(at('05-01 10:00') + (first + nth) * 50 * 60_000).toISOString()
          return `${start.slice(0, 10)} ${start.slice(11, 16)}-5m 50%`
        })
        const hour = 10 + first / 5
        await team.say(`05-03 ${hour}:00`, 'checkout kept failing', { thread: `t${first}` })
        team.model.reads(finds({ outages }), '{}')
        await team.tickAt(`05-03 ${hour}:16`)
      }
      team.setClock('05-03 23:00')
      team.front.fault = ''
      const bot = await team.openWithoutModel('/counted')
      const { reply } = await bot.answer({ command: '/slo incidents' }, team.askerIn({}))
      expect(plainReply(reply)).toContain(`U${count} on`)
      return team.front.requests
    }
    expect(await requestsFor(50)).toBeLessThanOrEqual(await requestsFor(5))
  })

  test('a burn that nobody discussed is a row, and only a press logs it', async () => {
    const team = await open('two')
    await team.tell()
    const list = await team.send('/slo incidents')

    expect(plainReply(list).match(/Only in Prometheus.*/g)).toEqual([expect.stringMatching(/03:00.*20 minutes, 10%/)])
    expect(await team.page('/slo report')).toMatch(/\| Only in Prometheus, from 03:00 \| 3 May/)
    expect(await team.ledger()).toEqual([])
    await team.press(list, /^Log .*03:00/)
    expect(await team.ledger()).toEqual([{ share: '1/10', minutes: 20 }])
  })

  test("a running incident's errors and requests are of the same minutes", async () => {
    const team = await open()
    team.setClock('05-03 09:19')

    expect(await team.ask('/slo log checkout since 09:14')).toMatch(/800 of 4,000 requests/)
  })

  test("a member's logged figures stay, with Prometheus' beside them", async () => {
    const team = await open()
    team.setClock('05-03 10:00')
    await team.send('/slo log checkout 08:50-09:40 80%', HOME)

    expect(await team.ask('/slo review card', HOME)).toMatch(/50 minutes, 80%.*In Prometheus, 6,000 of 50,000/s)
  })

  test('logging a burn from before an override leaves that in force', async () => {
    const team = await open('one', '99.9 3d')
    team.setClock('05-03 20:00')
    await team.send('/slo override checkout 2h shipping the index')
    await team.press(await team.send('/slo burns'), 'Log it')

    expect(await team.ledger()).toHaveLength(1)
    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes/)
  })

  test('excluding it takes its burn out, and names those times', async () => {
    const team = await open()
    await team.tell()

    expect(await team.ask('/slo exclude U1 the cache is left out')).toMatch(/30 minutes, today 09:00/)
    expect((await team.send('/slo checkout')).answer).toMatchObject({ badEvents: 0 })
  })

  test('without a model, a thread that began during a burn is answered from it', async () => {
    const team = await open()
    const bot = await team.openWithoutModel()
    team.write('05-03 09:10', "support says some people can't check out?", HOME)
    team.write('05-03 09:12', 'yeah seeing 500s on checkout, looking', HOME)
    team.setClock('05-03 11:00')
    const { reply } = await bot.answer({ say: 'what did that cost us?' }, team.askerIn(HOME))

    expect(plainReply(reply)).toMatch(/14% of the budget.*began during the burn of today 09:00/s)
    expect(plainReply((await bot.answer({ say: 'when did it start?' }, team.askerIn(HOME))).reply)).toMatch(
      /^It started at 09:00/,
    )
    await team.press(reply, 'Log it', HOME)
    expect(await team.ledger()).toEqual([{ share: '1/5', minutes: 30 }])
  })
})
