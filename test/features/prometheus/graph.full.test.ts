// An outage's graph against a real Prometheus: its figures, its gaps, its lines, and what comes instead of it.

import { readFileSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { saveFiles, saveGraphs } from '../../../adapters/console/render.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { graphSvg, type OutageGraph } from '../../../src/core/pictures/outage-graph.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Block } from '../../../src/core/reply.ts'
import type { PrometheusConfig } from '../../../src/features/prometheus/config.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { runs, wrote } from '../../support/rounds.ts'
import { openBot, remembering } from '../../support/world.ts'
import { openChannel } from './channel.ts'
import { connecting, failedBetween, NOW, SAMPLES, SHARP_REVIEW } from './outages.ts'

function pictureIn({ blocks }: { readonly blocks: readonly Block[] }): OutageGraph & { readonly alt: string } {
  const picture = blocks.find((block) => block.kind === 'picture')
  if (!picture || !('spells' in picture.overview)) throw new Error('the reply has no graph')
  return { ...picture.overview, alt: picture.alt }
}

const kindsIn = ({ blocks }: { readonly blocks: readonly Block[] }): string[] => blocks.map(({ kind }) => kind)

describe.skipIf(!hasPrometheus)('with a real Prometheus', () => {
  let server: PrometheusServer
  let config: PrometheusConfig
  let bot: Bot

  beforeAll(async () => {
    server = await startPrometheus([SAMPLES])
    config = { url: server.url, headers: {}, workspaces: ['W1'] }
  })
  // Each test's first incident is #1.
  beforeEach(async () => {
    const parts = remembering({ prometheus: config })
    await parts.store()
    bot = await openBot(parts)
  })
  afterAll(() => server?.stop())

  async function team(job: string, said: readonly string[], asked = bot) {
    const channel = openChannel(asked, { now: NOW, conversation: { id: 'thread' } })
    for (const line of [...connecting(job), ...said]) await channel.say(line)
    return channel
  }

  test.each(['/slo graph 1', '/slo graph', 'show me a graph'])(
    'a sharp outage has its start, end, peak, counts and lines: %s',
    async (asked) => {
      const reply = await (await team('sharp', SHARP_REVIEW)).say(asked)

      expect(reply.answer).toMatchObject({
        type: 'outage-graph',
        from: '2026-06-18T14:02:00Z',
        to: '2026-06-18T14:49:00Z',
        peakRatio: expect.closeTo(0.41, 1),
        badEvents: failedBetween('sharp', '14:02', '14:49'),
        gapSeconds: 0,
      })
      expect(Number(reply.answer.totalEvents) / (47 * 2000)).toBeCloseTo(1, 1)
      const { edges, marks, peak, alt } = pictureIn(reply)
      expect(edges.map(({ text }) => text)).toEqual(['start 14:02', 'end 14:49'])
      expect(peak?.text).toBe('peak 41%')
      expect(marks).toHaveLength(4)
      expect(alt).toMatch(/peak of 41%.*14:30: Rollback started/s)
    },
  )

  test('a terminal saves the picture, and says where', async () => {
    const graph = await (await team('sharp', SHARP_REVIEW)).say('/slo graph')
    const saved = await saveGraphs({ blocks: graph.blocks, answer: { type: 'outage-graph' } })
    const [, path = ''] = /Saved as (\S+\.png)/.exec(plainReply(saved)) ?? []

    expect(readFileSync(path).subarray(1, 4).toString()).toBe('PNG')
    await expect(saveFiles(saved, dirname(path))).rejects.toThrow(/is already there/)
    rmSync(dirname(path), { recursive: true })
  })

  test('an unconfirmed outage is drawn by its number, from another thread', async () => {
    const { say } = await team('sharp', ['checkout was down today from 14:02 to 14:49'])

    const reply = await say('/slo graph 1', { conversation: { id: 'other' } })

    expect(reply.answer).toMatchObject({ type: 'outage-graph', peakRatio: expect.closeTo(0.41, 1) })
  })

  test("a running outage ends now, and its unfinished step doesn't look like a recovery", async () => {
    const reply = await (await team('running', ['/slo log checkout since 17:35'])).say('/slo graph')

    const { edges, steps, gaps } = pictureIn(reply)
    const shares = steps.map(({ share }) => share)
    expect(reply.text).toContain('so far')
    expect(edges[1]?.text).toBe('now 18:00')
    expect(shares).toEqual(shares.toSorted((a, b) => a - b))
    expect(gaps).toEqual([])
  })

  test('a gap is drawn as a gap, and the text says so', async () => {
    const reply = await (await team('gap', ['/slo log checkout 10:00-11:00'])).say('/slo graph')

    const picture = pictureIn(reply)
    const [gap = { from: 0, to: 0 }, other] = picture.gaps
    expect(other).toBeUndefined()
    expect(picture.steps.filter(({ from, to }) => from < gap.to && to > gap.from)).toEqual([])
    expect(graphSvg(picture)).toContain('no data')
    expect(reply.text).toContain('a gap for 36 minutes')
    expect(reply.answer).toMatchObject({ gapSeconds: 36 * 60, badEvents: failedBetween('gap', '10:00', '11:00') })
  })

  test('an outage inside a gap has no figures, and not zeros', async () => {
    const reply = await (await team('gap', ['/slo log checkout 10:20-10:40'])).say('/slo graph')

    expect(reply.answer).toMatchObject({ peakRatio: null, badEvents: null, totalEvents: null })
    expect(pictureIn(reply).peak).toBeUndefined()
  })

  test("an outage that the counters didn't see isn't called 0%", async () => {
    const reply = await (await team('sharp', ['/slo log checkout 06:00-06:05'])).say('/slo graph')

    expect(reply.text).toContain('Prometheus shows nothing unusual then')
    expect(reply.text).not.toContain('0%')
    expect(graphSvg(pictureIn(reply))).toMatch(/start 06:00.*end 06:05/)
  })

  test("it has six lines at most, and people's text stays text", async () => {
    const lines = ['<b>bold</b> & more 🔥', '数据库', 'c', 'd', 'e', 'f', 'g'].map(
      (text, nth) => `timeline: 14:1${nth} step ${text}`,
    )
    const picture = pictureIn(
      await (await team('sharp', ['/slo log checkout 14:02-14:49', ...lines])).say('/slo graph'),
    )

    expect(picture.marks).toHaveLength(6)
    expect(picture.alt).toContain('数据库')
    expect(graphSvg(picture)).toContain('&#60;b&#62;bold')
    expect(graphSvg(picture)).not.toMatch(/<b>|🔥|数/u)
  })

  test("another channel gets a shared SLO's graph without the team's lines", async () => {
    await team('sharp', [...SHARP_REVIEW, '/slo set checkout 99.9 shared'])
    const other = openChannel(bot, { now: NOW, conversation: { id: 'elsewhere' } })

    const reply = await other.say('/slo graph checkout 1')

    expect(pictureIn(reply).marks).toEqual([])
    expect(JSON.stringify(reply)).not.toMatch(/pool|Rollback/)
  })

  test("a postmortem's message carries the graph", async () => {
    const reply = await (await team('sharp', SHARP_REVIEW)).say('/slo postmortem')

    expect(kindsIn(reply)).toContain('file')
    expect(pictureIn(reply).peak?.text).toBe('peak 41%')
  })

  test.each([
    ['no outage', [], '/slo graph', ''],
    ['the budget in its words', SHARP_REVIEW, 'show me a chart of the budget', ''],
    ['no connection', [...SHARP_REVIEW, '/slo disconnect checkout'], '/slo graph 1', 'connected to Prometheus'],
    ['no time of day', ['/slo log checkout 20m'], '/slo graph 1', 'time of day'],
    ['no data', ['/slo log checkout 2026-06-01 10:00-11:00'], '/slo graph 1', 'no data for checkout at that time'],
  ])("with %s, it's the budget's chart", async (_, said, asked, why) => {
    const reply = await (await team('sharp', said)).say(asked)

    expect(reply.answer.type).toBe('error-budget')
    expect(kindsIn(reply)).toContain('chart')
    expect(reply.text).toContain(why)
  })

  test("a model's words never replace the picture", async () => {
    const model = await serveModel()
    const parts = remembering({ prometheus: config })
    const withModel = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' }, {}, parts)
    const { say } = await team('sharp', ['/slo log checkout 14:02-14:49'], withModel.bot)

    model.says(runs('/slo graph'), wrote('It peaked at 41%.'))
    const drawn = await say('could you visualise that one?')
    await model.close()

    expect(kindsIn(drawn)).toContain('picture')
  })
})
