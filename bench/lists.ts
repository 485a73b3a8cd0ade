// The CPU time and the queries of the gate, a list and a report in a channel with 3,000 incidents, beside an earlier commit (BENCH_BESIDE).

import { join } from 'node:path'
import { StatementSync } from 'node:sqlite'
import { mock } from 'node:test'
import { ROOT } from '../src/runtime/paths.ts'
import { BESIDE, checkOut } from './beside.ts'
import { asker } from './bot.ts'
import { median, type Row, table } from './rows.ts'

const INCIDENTS = 3000
const FEWER = 300
const UNCONFIRMED = 20
const WARM_UP = 5
const RUNS = 21
const MINUTE_MS = 60_000
const QUARTER = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 3) }
const NOW = Temporal.Instant.from('2026-04-01T09:00:00Z')

/** Each command, with the words that show that its reply counts the unconfirmed outages too. */
const COMMANDS = [
  ['/slo deploy', `${UNCONFIRMED} outages`],
  ['/slo incidents 2026-Q1', `${UNCONFIRMED} unconfirmed outages`],
  ['/slo report 2026-Q1', `${UNCONFIRMED} unconfirmed outages`],
] as const

const isoOf = (at: number): string => new Date(at).toISOString()

/** Five minutes each, spread over the quarter. Every tenth overlaps the one before it. */
function incidentsCsv(count: number): string {
  const step = (QUARTER.to - QUARTER.from) / count
  const rows = Array.from({ length: count }, (_, nth) => {
    const start = QUARTER.from + (nth % 10 === 9 ? (nth - 1) * step + 3 * MINUTE_MS : nth * step)
    return [isoOf(start), isoOf(start + 5 * MINUTE_MS), `${1 + (nth % 7)}%`, `a failover on host${nth}`].join()
  })
  return ['start,end,share,root cause', ...rows].join('\n')
}

/** Resolves to a function that runs a command on the checkout in this folder, and throws unless the reply has some words. */
async function openCheckout(folder: string, count: number) {
  const { openBot }: typeof import('./bot.ts') = await import(join(folder, 'bench/bot.ts'))
  const bot = await openBot()
  const who = { ...asker, now: NOW, zone: async () => 'UTC' }
  await bot.answer({ command: '/slo set checkout 99 30d' }, { ...who, now: NOW.subtract({ hours: 2400 }) })
  const files = [{ name: 'incidents.csv', text: incidentsCsv(count) }]
  await bot.answer({ call: { command: 'slo', form: 'importing', raw: { ok: 'yes' } }, files }, who)
  for (let day = 11; day < 11 + UNCONFIRMED; day++)
    await bot.answer(
      { say: `/slo tell name=checkout when="2026-03-${day} 14:00-14:30" share=1%` },
      { ...who, conversation: { id: `${day}` } },
    )
  return async (command: string, words: string): Promise<void> => {
    const { blocks } = (await bot.answer({ command }, who)).reply
    const shown = JSON.stringify(blocks)
    if (!shown.includes(words)) throw new Error(`${command} was answered with ${shown.slice(0, 400)}`)
  }
}

async function cpuMsOf(work: () => Promise<void>): Promise<number> {
  const before = process.threadCpuUsage()
  await work()
  const { user, system } = process.threadCpuUsage(before)
  return (user + system) / 1000
}

async function queriesOf(work: () => Promise<void>): Promise<number> {
  const reads = mock.method(StatementSync.prototype, 'all')
  await work()
  reads.mock.restore()
  return reads.mock.callCount()
}

export async function benchLists(): Promise<readonly Row[]> {
  const [ours, smaller] = [await openCheckout(ROOT, INCIDENTS), await openCheckout(ROOT, FEWER)]
  const checkouts = BESIDE ? [ours, await openCheckout(checkOut(BESIDE), INCIDENTS)] : [ours]
  const rows: Row[] = []
  for (const [command, words] of COMMANDS) {
    const runs = checkouts.map((run) => ({ run, ms: [] as number[] }))
    for (let round = 0; round < WARM_UP + RUNS; round++)
      for (const { run, ms } of round % 2 ? runs.toReversed() : runs) ms.push(await cpuMsOf(() => run(command, words)))
    const [own = 0, theirs] = runs.map(({ ms }) => median(ms.slice(WARM_UP)))
    const beside = theirs && { peer: `${BESIDE} ${theirs.toFixed(0)} ms`, ratio: own / theirs }

    await smaller(command, words)
    const [many, few] = [await queriesOf(() => ours(command, words)), await queriesOf(() => smaller(command, words))]
    const note = `${many} queries with ${INCIDENTS} incidents, and ${few} with ${FEWER}`
    rows.push({ what: command, ours: `${own.toFixed(0)} ms CPU p50`, ...beside, note })
  }
  console.log(table(rows))
  return rows
}
