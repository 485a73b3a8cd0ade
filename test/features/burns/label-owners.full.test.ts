// Label values stay with the channel whose SLO measured their series first, and with those that it shares its reviews with.

import { beforeAll, describe, expect, test } from 'vitest'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { openTeamWithModel, running } from '../../support/scripted-model.ts'
import { openTeam, type Who } from '../../support/team.ts'
import { OWN, podSamples, SECRET, SHOP, selectors } from './pods.ts'

const REFUSED = 'measured some of these series first'

const inPlace = (place: string): Who => ({ place, direct: place === 'dm' })

describe.skipIf(!hasPrometheus)('label values', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([podSamples()])
    return server.stop
  })
  const env = () => ({ PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'acme' })

  /** #red has connected shop, and nobody else anything. A channel closes before it connects. */
  async function withShopConnected() {
    const team = await openTeam(env())
    const say = (place: string, line: string) => team.say(line, inPlace(place))
    async function connect(place: string, name: string, series: string): Promise<void> {
      if (place !== 'dm') await say(place, '/slo share off')
      await say(place, `/slo set ${name} 99 1d ${place === 'dm' ? '' : 'shared=yes'}`)
      expect((await say(place, `/slo connect name=${name} ${series}`)).text).toContain('Connected')
    }
    const breakdown = async (place: string, name: string): Promise<string> =>
      (await say(place, `/slo breakdown name=${name} by=pod period="today 16:00-16:20"`)).text
    await connect('red', 'shop', SHOP)
    return { ...team, say, connect, breakdown }
  }

  test.each([
    ['dm', SHOP],
    ['green', SHOP],
    ['green', selectors('tier="front"')],
    ['green', selectors('job=~"shop|mail"')],
    ['green', 'errors=requests_total{code="500"} total=requests_total{job="mail"}'],
  ])("aren't given to %s for connecting %s later", async (place, series) => {
    const teams = await withShopConnected()
    await teams.connect(place, 'mine', series)

    const refusal = await teams.breakdown(place, 'mine')
    expect(refusal).toContain(REFUSED)
    expect(refusal).not.toMatch(/\bred\b|shop|zebracorn/)
    expect(await teams.breakdown('red', 'shop')).toContain(SECRET)
  })

  test('are in no card, graph or postmortem there', async () => {
    const teams = await withShopConnected()
    await teams.connect('green', 'mine', SHOP)
    async function allIn(place: string, name: string): Promise<string[]> {
      await teams.say(place, `/slo log ${name} 16:00-16:20 20%`)
      const shown: string[] = []
      for (const line of ['review last part=card', 'graph last', 'graph period=today', 'postmortem last'])
        shown.push(JSON.stringify((await teams.say(place, `/slo ${line} name=${name}`)).reply))
      return shown
    }

    expect((await allIn('green', 'mine')).join()).not.toContain(SECRET)
    expect(JSON.stringify(teams.posts)).not.toContain(SECRET)
    for (const each of await allIn('red', 'shop')) expect(each).toContain(SECRET)
  })

  test.each(['job="mail"', 'tier="back"', 'job!="shop"'])("of a team's own series %s are shown", async (labels) => {
    const teams = await withShopConnected()
    await teams.connect('green', 'mail', selectors(labels))

    expect(await teams.breakdown('green', 'mail')).toContain(OWN)
  })

  test('are shown while the first channel is open, and once it has disconnected', async () => {
    const teams = await withShopConnected()
    await teams.connect('blue', 'between', SHOP)
    await teams.connect('green', 'mine', selectors('tier="front"'))

    await teams.press(await teams.say('red', '/slo share reviews'), 'Yes')
    expect(await teams.breakdown('green', 'mine')).toContain(SECRET)
    await teams.say('red', '/slo share off')
    expect(await teams.breakdown('green', 'mine')).toContain(REFUSED)
    await teams.say('red', '/slo disconnect shop')
    expect(await teams.breakdown('blue', 'between')).toContain(SECRET)
  })

  test("stay with the first channel when it changes its SLO, and an older SLO doesn't gain them by widening", async () => {
    const teams = await withShopConnected()
    await teams.connect('green', 'mail', selectors('job="mail"'))
    await teams.connect('blue', 'copy', SHOP)
    await teams.say('red', '/slo set shop 99.5 1d')
    await teams.say('red', `/slo connect name=shop ${selectors('tier="front"')}`)
    expect(await teams.breakdown('red', 'shop')).toContain(SECRET)
    expect(await teams.breakdown('blue', 'copy')).toContain(REFUSED)

    await teams.say('red', `/slo connect name=shop ${selectors('job=~"shop|mail"')}`)
    expect(await teams.breakdown('red', 'shop')).toContain(REFUSED)
    expect(await teams.breakdown('green', 'mail')).toContain(OWN)
  })

  test.each(['disconnect', 'forget'])(
    "don't go back to a channel that connects again after /slo %s",
    async (verb) => {
      const teams = await withShopConnected()
      await teams.say('red', `/slo ${verb} shop`)
      await teams.connect('green', 'mine', SHOP)
      await teams.connect('red', 'shop', SHOP)

      expect(await teams.breakdown('green', 'mine')).toContain(SECRET)
    },
  )

  test.each([
    ['0', false],
    ['slo', true],
  ])("with NINES_MODEL_METRICS=%s, a refusal tells the model the labels' names: %s", async (metrics, isTold) => {
    const team = await openTeamWithModel({ ...env(), NINES_MODEL_METRICS: metrics })
    await team.say(`/slo connect name=checkout ${SHOP}`)
    const line = '/slo breakdown by=colour'

    const typed = await team.ask(line, [])
    const { sent } = await team.ask('which colour failed?', running(line))

    expect(typed.text).toContain('tier')
    expect(/\btier\b/.test(sent)).toBe(isTold)
  })
})
