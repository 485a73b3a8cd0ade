// What Nines adds to a language model's own time, and whether a slow model holds up commands. The model is a stub on loopback.

import { setTimeout as pause } from 'node:timers/promises'
import { readEnvironment } from '../src/cli/config.ts'
import type { Bot } from '../src/core/bot.ts'
import { type Said, serveModel } from '../test/support/model-server.ts'
import { asker, openWhole } from './bot.ts'
import { median, type Row } from './rows.ts'

const RUNS = 100
const SLOW = { ms: 5000, threads: 50, rounds: 4 }
const REVIEW = [
  '/slo set api 99.9',
  '/slo log api 2026-11-20 14:02-14:49 UTC',
  '/slo review 1',
  'cause: the pool was full',
]

/** A message takes two requests: one for its command, and one for the words of its answer. */
const replyTo = (turns: readonly string[], command: string): Said =>
  turns.length > 2 ? { text: 'That depends on the load.' } : { commands: [command] }

async function timed(work: (nth: number) => Promise<unknown>, between = 0): Promise<number> {
  const took: number[] = []
  for (let nth = 0; nth < RUNS; nth++) {
    const began = performance.now()
    await work(nth)
    took.push(performance.now() - began)
    await pause(between)
  }
  return median(took)
}

const commands = (bot: Bot): Promise<number> =>
  timed((nth) => bot.answer({ command: `/budget 99.9 30d ${nth + 1}m` }, asker), 30)

export async function benchModel(): Promise<readonly Row[]> {
  const model = await serveModel()
  const env = { ...model.env, NINES_MODEL_WORKSPACES: 'acme', NINES_MODEL_DAILY_LIMIT: '100000' }
  let fallbacks = 0
  const { bot } = await openWhole(
    { model: readEnvironment(env).model },
    {
      onEvent({ outcome }) {
        if (outcome === 'fallback') fallbacks++
      },
    },
  )
  const inThread = (id: string) => ({ ...asker, workspace: 'acme', conversation: { id } })
  for (const say of REVIEW) await bot.answer({ say }, inThread('review'))
  const messages = [
    ['a question in a review', 'where would we be at 99.95?', '/slo what-if target=99.95'],
    ['a question about a term', 'why wobble the waits?', '/concept jitter'],
  ] as const
  const rows: Row[] = []
  for (const [what, say, reply] of messages) {
    model.says((turns) => replyTo(turns, reply))
    const ask = () => bot.answer({ say }, inThread('review'))
    await timed(ask)
    if (model.requests.length !== 2 * RUNS)
      throw new Error(`${RUNS} questions took ${model.requests.length} requests`)
    rows.push({ what: `${what}, if the model takes no time`, ours: `${(await timed(ask)).toFixed(1)} ms` })
  }

  // The first hundred warm up, or the commands under load would look better than they are.
  await commands(bot)
  const alone = await commands(bot)
  model.says((turns) => pause(SLOW.ms, replyTo(turns, messages[0][2])))
  const busy: number[] = []
  const heaps: string[] = []
  for (let round = 0; round < SLOW.rounds; round++) {
    const threads = Array.from({ length: SLOW.threads }, (_, nth) => inThread(`${round}/${nth}`))
    const waiting = Promise.all(threads.map((each) => bot.answer({ say: messages[0][1] }, each)))
    busy.push(await commands(bot))
    await waiting
    model.requests.length = 0
    globalThis.gc?.()
    heaps.push((process.memoryUsage().heapUsed / 1e6).toFixed(0))
  }
  model.close()
  rows.push({
    what: `a command while ${SLOW.threads} threads wait for the model`,
    ours: `${median(busy).toFixed(2)} ms`,
    peer: `${alone.toFixed(2)} ms with none waiting`,
    ratio: median(busy) / alone,
    note: `heap after each round: ${heaps.join(', ')} MB; ${fallbacks} fallbacks`,
  })
  for (const { what, ours, peer, note } of rows)
    console.log([`${what}: ${ours}`, peer, note].filter(Boolean).join('; '))
  return rows
}
