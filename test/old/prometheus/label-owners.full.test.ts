// Label values stay with the channel whose SLO measured their series first, and with those that it shares its reviews with.

import { beforeAll, describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { openCompany } from '../review/teams/company.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { at, GUEST } from '../watching/team.ts'

const [SECRET, OWN] = ['zebracorn', 'wombat']
const REFUSED = 'measured some of these series first'
const selectors = (labels: string): string =>
  `errors=requests_total{${labels},code="500"} total=requests_total{${labels}}`
const SHOP = selectors('job="shop"')

/** On 6 May, one pod of each job fails 40% of its requests from 16:00 to 16:20. */
function samples(): string {
  const series = (name: string, valueAt: (minute: number) => number): string[] =>
    Array.from({ length: 241 }, (_, nth) => `${name} ${valueAt(nth)} ${at('05-06 13:00') / 1000 + nth * 60}`)
  const failed = (minute: number): number => 400 * Math.max(0, Math.min(20, minute - 180))
  const job = (labels: string, pod: string): string[] => [
    ...series(`requests_total{${labels},pod="${pod}",code="500"}`, failed),
    ...series(`requests_total{${labels},pod="${pod}",code="200"}`, (minute) => 1000 * minute - failed(minute)),
    ...series(`requests_total{${labels},pod="calm",code="200"}`, (minute) => 1000 * minute),
  ]
  return [
    ...job('job="shop",tier="front"', SECRET),
    ...job('job="mail",tier="back"', OWN),
    ...series('up{job="shop"}', () => 1),
  ].join('\n')
}

const lookup = (query: string): string =>
  JSON.stringify({ calls: [{ call: 'metrics query', args: [{ name: 'query', value: query }] }] })

let server: PrometheusServer

/** #red has connected shop, and nobody else anything. */
async function openTeams(metrics = '0') {
  const prometheus = { url: server.url, headers: {}, workspaces: ['W1'] }
  const company = await openCompany({ slos: [], prometheus, env: { NINES_MODEL_METRICS: metrics } })
  async function connect(place: string, name: string, series: string): Promise<void> {
    await company.say(place, `/slo set ${name} 99 1d ${place === 'dm' ? '' : 'shared=yes'}`)
    expect(await company.ask(place, `/slo connect name=${name} ${series}`)).toContain('Connected')
  }
  await connect('red', 'shop', SHOP)
  return {
    ...company,
    connect,
    breakdown: (place: string, name: string) =>
      company.ask(place, `/slo breakdown name=${name} by=pod period="today 16:00-16:20"`),
    /** All that the model gets for an answer with this query. */
    async sentFor(place: string, query: string): Promise<string> {
      company.team.model.says(calls('slo ask'), lookup(query), wrote('Hm.'))
      await company.say(place, 'why do you think it was failing?')
      return company.team.model.requests.join()
    },
  }
}

describe.skipIf(!hasPrometheus)('label values', () => {
  beforeAll(async () => {
    server = await startPrometheus([samples()])
    return server.stop
  })

  test.each([
    ['dm', SHOP],
    ['green', SHOP],
    ['green', selectors('tier="front"')],
    ['green', selectors('job=~"shop|mail"')],
    ['green', 'errors=requests_total{code="500"} total=requests_total{job="mail"}'],
  ])("aren't given to %s for connecting %s later", async (place, series) => {
    const teams = await openTeams()
    await teams.connect(place, 'mine', series)

    const refusal = await teams.breakdown(place, 'mine')
    expect(refusal).toContain(REFUSED)
    expect(refusal).not.toMatch(/\bred\b|shop|zebracorn/)
    expect(await teams.breakdown('red', 'shop')).toContain(SECRET)
  })

  test('are in no card, graph, postmortem or request to the model there', async () => {
    const teams = await openTeams('slo')
    await teams.connect('green', 'mine', SHOP)
    async function allIn(place: string, name: string): Promise<string[]> {
      await teams.say(`${place}/t`, `/slo log ${name} 16:00-16:20 20%`)
      const shown = []
      for (const line of ['review part=card', 'graph', `graph name=${name} period=today`, 'postmortem'])
        shown.push(JSON.stringify(await teams.say(`${place}/t`, `/slo ${line}`)))
      return [...shown, await teams.sentFor(`${place}/t`, 'requests_total')]
    }

    expect((await allIn('green', 'mine')).join()).not.toContain(SECRET)
    expect(JSON.stringify(teams.team.posts)).not.toContain(SECRET)
    for (const each of await allIn('red', 'shop')) expect(each).toContain(SECRET)
  })

  test.each(['slo', 'all'])("with %s, aren't looked up by way of another metric of that service", async (metrics) => {
    const teams = await openTeams(metrics)
    await teams.connect('green', 'mine', 'up=up{job="shop"}')

    for (const query of ['requests_total', 'count by (pod) ({__name__=~"req.*"})']) {
      const sent = await teams.sentFor('green', query)
      expect(sent).toContain(REFUSED)
      expect(sent).not.toContain(SECRET)
    }
    expect(await teams.sentFor('green', 'up')).toContain('value: 1')
  })

  test.each(['job="mail"', 'tier="back"', 'job!="shop"'])("of a team's own series %s are shown", async (labels) => {
    const teams = await openTeams()
    await teams.connect('green', 'mail', selectors(labels))
    expect(await teams.breakdown('green', 'mail')).toContain(OWN)
  })

  test('are shown while the first channel shares its reviews, and once it has disconnected', async () => {
    const teams = await openTeams()
    await teams.connect('blue', 'between', SHOP)
    await teams.connect('green', 'mine', selectors('tier="front"'))

    await teams.share('red')
    expect(await teams.breakdown('green', 'mine')).toContain(SECRET)
    await teams.say('red', '/slo share off')
    expect(await teams.breakdown('green', 'mine')).toContain(REFUSED)
    await teams.say('red', '/slo disconnect shop')
    expect(await teams.breakdown('blue', 'between')).toContain(SECRET)
  })

  test("stay with the first channel when it changes its SLO, and an older SLO doesn't gain them by widening", async () => {
    const teams = await openTeams()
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

  test("a guest can't connect an SLO", async () => {
    const teams = await openTeams()
    await teams.say('green', '/slo set mine 99 1d')
    for (const series of [SHOP, 'from=shop'])
      expect(await teams.ask('green', `/slo connect name=mine ${series}`, GUEST)).toContain('Only full members')
  })

  test.each([
    ['slo', "I can't publish this draft, because the model saw label values"],
    ['0', 'I published'],
  ])('with %s, Publish under a draft says "%s"', async (metrics, words) => {
    const teams = await openTeams(metrics)
    await teams.say('red/t', '/slo log shop 16:00-16:20 20%')
    teams.team.model.says(wrote(`# Outage\n\nOnly ${metrics === '0' ? 'one pod' : SECRET} failed.`))
    const asked = await teams.press(await teams.say('red/t', '/slo write postmortem'), /^Publish/)
    const last = metrics === '0' ? await teams.press(asked, /^(?:Yes|Publish)/) : asked
    expect(plainReply(last)).toContain(words)

    if (metrics !== '0') await teams.press(await teams.press(asked, /^Publish that/), /^(?:Yes|Publish)/)
    const found = await teams.ask('green', '/nines search outage shop pod failed')
    expect(found).toContain('6 May')
    expect(found).not.toContain(SECRET)
  })
})
