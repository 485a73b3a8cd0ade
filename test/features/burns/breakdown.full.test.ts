// Breakdowns and graphs against a real Prometheus: what they find, and who gets label values.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { loadViewer } from '../../../src/core/access/viewer.ts'
import type { OutageGraph } from '../../../src/core/pictures/outage-graph.ts'
import type { Reply } from '../../../src/core/reply.ts'
import type { Prometheus } from '../../../src/core/services/prometheus.ts'
import { loadBreakdown } from '../../../src/features/burns/load-breakdown.ts'
import { recordQueries } from '../../../src/features/record/queries.ts'
import type { SloRow } from '../../../src/store/schema.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { GUEST, openTeam, type Who } from '../../support/team.ts'
import { connectingTo, labelledSamples, MARKER, ROLLOUT_REVIEW } from '../prometheus/labelled.ts'
import { NOW } from '../prometheus/outages.ts'

const LOG = '/slo log checkout 14:00-14:30'
const THREAD = { thread: 'outage' }
const graphIn = ({ blocks }: Reply) => blocks.find((block) => block.kind === 'picture')?.overview as OutageGraph

describe.skipIf(!hasPrometheus)('with a real Prometheus', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([labelledSamples(['pod', 'corner', 'rollout'])])
  })
  afterAll(() => server?.stop())

  async function connected(job: string, said: readonly string[] = [LOG]) {
    const team = await openTeam({ PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'acme' })
    await team.wait((NOW.epochMilliseconds - team.askerOf({}).now.epochMilliseconds) / 60_000)
    for (const line of [...connectingTo(job), ...said]) await team.say(line, THREAD)
    return team
  }

  test('a breakdown, its burn, its graph and the card count the same failures', async () => {
    const team = await connected('corner')

    const { answer } = await team.say('/slo breakdown 1')

    expect(answer.where).toMatchObject([{ labels: { region: ['eu-west'], route: ['/cart'] } }])
    expect((await team.say('/slo burns')).answer.burns[0].badEvents).toBe(answer.badEvents)
    expect((await team.say('/slo graph 1')).answer.badEvents).toBe(answer.badEvents)
    expect((await team.say('/slo review 1')).text).toContain(answer.badEvents.toLocaleString('en'))
  })

  test("times that are too late give way to the burn's, and it says so", async () => {
    const { answer, text } = await (await connected('corner', ['/slo log checkout 14:20-14:45'])).say(
      '/slo breakdown 1',
    )

    expect(answer).toMatchObject({ from: '2026-06-18T14:00:00Z', to: '2026-06-18T14:30:00Z' })
    expect(text).toContain('#1 has other times')
  })

  test.each(['/slo breakdown', '/slo breakdown period="13:00-15:00"'])('it needs no incident: %s', async (asked) => {
    const team = await connected('corner', [])

    const { text } = await team.press(await team.say(asked), 'By route')

    expect(text).toMatch(/\/cart \| 11,\d{3} /)
  })

  test("a graph has the slice, and the review's turns before its other lines", async () => {
    const others = [1, 2, 3, 4, 5, 6].map((nth) => `timeline: 14:0${nth} remark number ${nth}`)
    const notes = [...others, ...ROLLOUT_REVIEW.slice(1)].map((line) => `/slo note ${line}`)
    const team = await connected('rollout', [LOG, ...notes])

    const { slice, marks } = graphIn((await team.say('/slo graph', THREAD)).reply)

    expect(slice?.name).toBe('version v1.3')
    expect(marks.map(({ text }) => text).join()).toMatch(/^13:56 Trigger.*14:14 Tried.*14:29 Fix: rolled back$/)
    expect(graphIn((await team.say('/slo graph period=today')).reply).marks[0]?.text).toMatch(/^18 Jun 14:0.*\(#1\)$/)
  })

  test('the standing card says where it failed, and a postmortem has the graph', async () => {
    const team = await connected('corner', [])
    await team.bot.answer({ command: LOG }, { ...team.askerOf(THREAD), thread: THREAD.thread })
    await team.wait(1)

    const card = team.posts.find(({ text }) => text.includes('Only route /cart in region eu-west failed'))
    const { reply, answer } = await team.say('/slo postmortem 1')

    expect(card && (await team.press(card, 'Where did it fail?')).answer).toMatchObject({ finding: 'slice' })
    expect(graphIn(reply).slice).toBeDefined()
    expect(answer.markdown).toContain('## Where it failed')
  })

  test("what was found outlasts Prometheus' data", async () => {
    const team = await connected('pod')
    const { answer } = await team.say('/slo breakdown 1 by=route')
    const prometheus = team.parts.prometheus?.('acme')
    const forgetful = { ...(prometheus as Prometheus), steps: async () => [] }
    const source = {
      asker: team.askerOf({}),
      store: team.parts.store,
      prometheus: () => forgetful,
      claims: async () => [],
      viewer: await loadViewer({ asker: team.askerOf({}), store: team.parts.store }),
    }
    const [slo] = await (await team.parts.store()).use(recordQueries).slos({ workspace: 'acme', place: 'team' })
    const span = { from: Date.parse(answer.from), to: Date.parse(answer.to), isOutage: true }

    expect((await loadBreakdown(slo as SloRow, span, source)).finding).toMatchObject({
      slice: answer.where[0].labels,
    })
  })

  describe('label values', () => {
    const ASKED = ['breakdown 1', 'breakdown 1 by=pod', 'graph 1', 'postmortem 1', 'review 1', 'graph period=today']

    async function shownTo(who: Who, { isOpen = true } = {}): Promise<string[]> {
      const team = await connected('pod', [LOG, '/slo set checkout 99.9 shared'])
      if (!isOpen) await team.say('/slo share off')
      const shown: string[] = []
      for (const asked of ASKED) {
        const { reply, to } = await team.say(`/slo ${asked}`, who)
        if (JSON.stringify(reply).includes(MARKER)) shown.push(reply.private ? `${to} only` : asked)
      }
      return shown
    }

    test('reach members at home, and in other channels while theirs is open', async () => {
      expect(await shownTo({})).toEqual(ASKED)
      expect(await shownTo({ place: 'other' })).toContain('breakdown 1')
      expect(await shownTo({ place: 'other' }, { isOpen: false })).toEqual([])
    })

    test.each<[string, Who]>([
      ['a guest', GUEST],
      ["another company's user", { isOutsider: true, hasOutsiders: async () => true }],
    ])('never reach %s', async (_, who) => {
      expect(await shownTo(who)).toEqual([])
    })

    test('only go to the asker where another company reads', async () => {
      expect(await shownTo({ hasOutsiders: async () => true })).toEqual(['asker only', 'asker only'])
    })

    test('stay with the closed channel that measured their series first', async () => {
      const team = await connected('pod', [LOG, '/slo share off'])
      const other = { place: 'other' }
      for (const line of [...connectingTo('pod'), LOG]) await team.say(line, other)

      for (const asked of ASKED)
        expect(JSON.stringify((await team.say(`/slo ${asked.replace('1', '2')}`, other)).reply)).not.toContain(MARKER)
      expect((await team.say('/slo graph 2', other)).answer.type).toBe('outage-graph')
    })
  })
})
