// The CPU time and the queries of the gate, a list and a report in a channel with 3,000 incidents, beside 1.14.
//
// That is this checkout's old half, or else an earlier commit's (BENCH_BESIDE).

import { join } from 'node:path'
import { StatementSync } from 'node:sqlite'
import { mock } from 'node:test'
import { readEnvironment } from '../src/cli/config.ts'
import { open } from '../src/cli/open.ts'
import type { Bot } from '../src/core/bot.ts'
import { buttonsIn } from '../src/core/reply.ts'
import { ROOT } from '../src/runtime/paths.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { BESIDE, checkOut } from './beside.ts'
import { asker } from './bot.ts'
import { median, type Row, table } from './rows.ts'

const INCIDENTS = 3000
const MORE = 10 * INCIDENTS
const UNCONFIRMED = 20
const WARM_UP = 2
const RUNS = 15
const RUNS_OF_MORE = 3
const MINUTE_MS = 60_000
const QUARTER = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 3) }
const NOW = Temporal.Instant.from('2026-04-01T09:00:00Z')

const COMMANDS = ['/slo deploy', '/slo incidents 2026-Q1', '/slo report 2026-Q1']
/** These show that a reply counts the unconfirmed outages too. */
const COUNTS_ALL = new RegExp(`${UNCONFIRMED} (unconfirmed|outages)`)

const isoOf = (at: number): string => new Date(at).toISOString()

/** Five minutes each, spread over the quarter. Every tenth overlaps the one before it. */
function incidentRows(count: number): string[] {
  const step = (QUARTER.to - QUARTER.from) / count
  return Array.from({ length: count }, (_, nth) => {
    const start = QUARTER.from + (nth % 10 === 9 ? (nth - 1) * step + 3 * MINUTE_MS : nth * step)
    return [isoOf(start), isoOf(start + 5 * MINUTE_MS), `${1 + (nth % 7)}%`, `a failover on host${nth}`].join()
  })
}

type Ask = (command: string) => Promise<void>

async function openNext(): Promise<Pick<Bot, 'answer'>> {
  const config = { ...readEnvironment({}), store: IN_MEMORY }
  return (await open(config, { onEvent: ({ error }) => error && console.error(error) })).bot
}

async function openEarlier(): Promise<Pick<Bot, 'answer'>> {
  const { openBot } = await import(join(BESIDE ? checkOut(BESIDE) : ROOT, 'bench/bot.ts'))
  return openBot()
}

/** Resolves to a function that runs a command on a channel with this many incidents. */
async function fill(bot: Pick<Bot, 'answer'>, count: number): Promise<Ask> {
  const who = { ...asker, now: NOW, zone: async () => 'UTC' }
  await bot.answer({ command: '/slo set checkout 99 30d' }, { ...who, now: NOW.subtract({ hours: 2400 }) })
  const rows = incidentRows(count)
  for (let at = 0; at < count; at += INCIDENTS) {
    const text = ['start,end,share,root cause', ...rows.slice(at, at + INCIDENTS)].join('\n')
    const { reply } = await bot.answer({ command: '/slo import', files: [{ name: 'incidents.csv', text }] }, who)
    const button = reply.blocks.flatMap(buttonsIn).find(({ label }) => label === 'Import')
    if (!button) throw new Error(`the import was answered with ${JSON.stringify(reply.blocks).slice(0, 400)}`)
    await bot.answer({ press: button.token, on: 'public' }, who)
  }
  for (let day = 11; day < 11 + UNCONFIRMED; day++)
    await bot.answer(
      { say: `/slo tell name=checkout when="2026-03-${day} 14:00-14:30" share=9%` },
      { ...who, conversation: { id: `${day}` } },
    )
  return async (command) => {
    const shown = JSON.stringify((await bot.answer({ command }, who)).reply.blocks)
    if (!COUNTS_ALL.test(shown)) throw new Error(`${command} was answered with ${shown.slice(0, 400)}`)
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

/** The median CPU time of each. They take turns, so that a busy machine slows them all. */
async function timesOf(command: string, asks: readonly Ask[], rounds: number): Promise<number[]> {
  const runs = asks.map((ask) => ({ ask, ms: [] as number[] }))
  for (let round = 0; round < WARM_UP + rounds; round++)
    for (const { ask, ms } of round % 2 ? runs.toReversed() : runs) ms.push(await cpuMsOf(() => ask(command)))
  return runs.map(({ ms }) => median(ms.slice(WARM_UP)))
}

export async function benchLists(): Promise<readonly Row[]> {
  const ours = await fill(await openNext(), INCIDENTS)
  const earlier = await fill(await openEarlier(), INCIDENTS)
  const larger = await fill(await openNext(), MORE)
  // On a busy machine, the largest report would run into a call's time limit.
  mock.timers.enable({ apis: ['setTimeout'] })
  const rows: Row[] = []
  for (const command of COMMANDS) {
    const [own = 0, theirs = 0] = await timesOf(command, [ours, earlier], RUNS)
    const [ofMore = 0] = await timesOf(command, [larger], RUNS_OF_MORE)
    const queries = await queriesOf(() => ours(command))
    const queriesOfMore = await queriesOf(() => larger(command))
    rows.push({
      what: command,
      ours: `${own.toFixed(0)} ms CPU p50`,
      peer: `${BESIDE ?? '1.14'} ${theirs.toFixed(0)} ms`,
      ratio: own / theirs,
      note: `${queries} queries; ${MORE} incidents take ${queriesOfMore}, and ${(ofMore / own).toFixed(1)} times as long`,
    })
  }
  mock.timers.reset()
  console.log(table(rows))
  return rows
}
