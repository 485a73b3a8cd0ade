// How long an outage's graph takes from the command to its PNG, with a warm cache, beside a report with its picture.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Asker } from '../src/core/asker.ts'
import type { Bot } from '../src/core/bot.ts'
import { chartPng } from '../src/core/pictures/chart-png.ts'
import { openPrometheus } from '../src/features/prometheus/prometheus.ts'
import { connectingTo, labelledSamples, ROLLOUT_REVIEW } from '../test/features/prometheus/labelled.ts'
import { NOW } from '../test/features/prometheus/outages.ts'
import { hasPrometheus, NO_PROMETHEUS, startPrometheus } from '../test/support/prometheus.ts'
import { asker, openBot } from './bot.ts'
import { median, type Row, table } from './rows.ts'

const ROUNDS = 25

/** The milliseconds for the whole answer with its picture, and for the picture alone. */
async function timePicture(
  bot: Bot,
  command: string,
  who: Asker,
): Promise<{ whole: number; drawing: number; png: Buffer }> {
  const began = performance.now()
  const { reply } = await bot.answer({ command }, who)
  const picture = reply.blocks.find((block) => block.kind === 'picture')
  if (!picture) throw new Error(`${command} has no picture`)
  const answered = performance.now()
  const png = await chartPng(picture.overview)
  return { whole: performance.now() - began, drawing: performance.now() - answered, png }
}

/** @param savesPicture the graph replaces the one in the manual */
export async function benchGraph(savesPicture = false): Promise<readonly Row[]> {
  if (!hasPrometheus) return [{ what: "an outage's graph", ours: 'skipped', note: NO_PROMETHEUS }]
  const server = await startPrometheus([labelledSamples(['rollout'])])
  const connection = openPrometheus({ url: server.url, headers: {}, workspaces: [asker.workspace] })
  try {
    const bot = await openBot({ prometheus: connection.forWorkspace })
    const team = { ...asker, now: NOW, zone: async () => 'UTC', conversation: { id: 'review' } }
    for (const say of [...connectingTo('rollout'), ...ROLLOUT_REVIEW]) await bot.answer({ say }, team)
    const { png } = await timePicture(bot, '/slo graph 1', team)
    if (savesPicture) writeFileSync(join(import.meta.dirname, '../docs/graph.png'), png)
    const other = { ...team, place: 'other' }
    for (const name of ['checkout', 'search', 'payments'])
      for (const command of [`/slo set ${name} 99.9 30d`, `/slo log ${name} 14:02-14:49`])
        await bot.answer({ command }, other)

    const rounds = []
    // They take turns, so that a busy machine slows both. The first round warms the cache.
    for (let round = 0; round <= ROUNDS; round++)
      rounds.push([
        await timePicture(bot, '/slo graph 1', team),
        await timePicture(bot, '/slo report', other),
      ] as const)
    const warm = rounds.slice(1)
    const ours = median(warm.map(([graph]) => graph.whole))
    const rows = (['whole', 'drawing'] as const).map((part): Row => {
      const peer = median(warm.map(([, report]) => report[part]))
      return {
        what: "an outage's graph, from the command to the PNG, p50",
        ours: `${ours.toFixed(0)} ms`,
        peer: `${part === 'whole' ? 'a report with its picture' : "a report's picture alone"} ${peer.toFixed(0)} ms`,
        ratio: ours / peer,
        note: 'a slice, three lines, three SLOs',
      }
    })
    console.log(table(rows))
    return rows
  } finally {
    connection.close()
    await server.stop()
  }
}
