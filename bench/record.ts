// The CPU time of commands in a channel with a small record and in one with a large one, beside an earlier commit (BENCH_BESIDE).

import { join } from 'node:path'
import type { Bot } from '../src/core/bot.ts'
import { buttonsIn } from '../src/core/reply.ts'
import { BESIDE, checkOut } from './beside.ts'
import { asker, openWhole } from './bot.ts'
import { type Row, table } from './rows.ts'

/** Small answers take many runs until V8 has compiled their code. */
const SIZES = [
  { incidents: 30, warmUp: 25, runs: 25 },
  { incidents: 3000, warmUp: 2, runs: 7 },
]
const UNCONFIRMED = 3
const MINUTE_MS = 60_000
const QUARTER = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 3) }
const NOW = Temporal.Instant.from('2026-04-01T09:00:00Z')
const CAUSES = ['a failover', 'an expired certificate', 'a full disk', 'a bad deploy', 'a retry storm']

/** Each with words that its answer has to show. The last one adds to the record. */
const COMMANDS = {
  '/concept cap': 'CAP theorem',
  '/budget 99.9 30d 47m': 'Over budget',
  '/slo checkout': 'left',
  '/slo deploy': 'checkout',
  '/slo incidents 2026-Q1': 'incidents',
  '/slo report 2026-Q1': 'checkout',
  '/slo similar expired certificate': 'certificate on host',
  '/slo review 7': 'host6',
  '/slo log checkout 2m': 'Logged',
}

const isoOf = (at: number): string => new Date(at).toISOString()

/** Five minutes each, spread over the quarter. Every tenth overlaps the one before it. */
function incidentRows(count: number): string[] {
  const step = (QUARTER.to - QUARTER.from) / count
  return Array.from({ length: count }, (_, nth) => {
    const start = QUARTER.from + (nth % 10 === 9 ? (nth - 1) * step + 3 * MINUTE_MS : nth * step)
    const cause = `${CAUSES[nth % CAUSES.length]} on host${nth}`
    return [isoOf(start), isoOf(start + 5 * MINUTE_MS), `${1 + (nth % 7)}%`, cause].join()
  })
}

/** Resolves to the CPU time of a command in milliseconds. Throws unless its answer shows those words. */
type Timer = (command: string, shows: string) => Promise<number>

async function fill(bot: Bot, count: number): Promise<Timer> {
  const who = { ...asker, workspace: `W${count}`, now: NOW, zone: async () => 'UTC' }
  await bot.answer({ command: '/slo set checkout 99 30d' }, { ...who, now: NOW.subtract({ hours: 2400 }) })
  const text = ['start,end,share,root cause', ...incidentRows(count)].join('\n')
  const { reply } = await bot.answer({ command: '/slo import', files: [{ name: 'incidents.csv', text }] }, who)
  const button = reply.blocks.flatMap(buttonsIn).find(({ label }) => label === 'Import')
  if (!button) throw new Error(`the import was answered with ${JSON.stringify(reply.blocks).slice(0, 400)}`)
  await bot.answer({ press: button.token, on: 'public' }, who)
  for (let day = 11; day < 11 + UNCONFIRMED; day++)
    await bot.answer(
      { say: `/slo tell name=checkout when="2026-03-${day} 14:00-14:30" share=9%` },
      { ...who, conversation: { id: `${day}` } },
    )
  let now = NOW
  return async (command, shows) => {
    now = now.add({ minutes: 5 })
    const before = process.threadCpuUsage()
    const { blocks } = (await bot.answer({ command }, { ...who, now })).reply
    const { user, system } = process.threadCpuUsage(before)
    const shown = JSON.stringify(blocks)
    if (!shown.includes(shows)) throw new Error(`${command} was answered with ${shown.slice(0, 400)}`)
    return (user + system) / 1000
  }
}

async function openEarlier(commit: string): Promise<Bot> {
  const { openBot }: typeof import('./bot.ts') = await import(join(checkOut(commit), 'bench/bot.ts'))
  return openBot()
}

export async function benchRecord(): Promise<readonly Row[]> {
  const bots = [(await openWhole()).bot, ...(BESIDE ? [await openEarlier(BESIDE)] : [])]
  const rows: Row[] = []
  for (const { incidents, warmUp, runs } of SIZES) {
    const timers: Timer[] = []
    for (const bot of bots) timers.push(await fill(bot, incidents))
    for (const [command, shows] of Object.entries(COMMANDS)) {
      const sides = timers.map((time) => ({ time, ms: [] as number[] }))
      // They take turns, so that a busy machine slows both.
      for (let round = 0; round < warmUp + runs; round++)
        for (const { time, ms } of round % 2 ? sides.toReversed() : sides) ms.push(await time(command, shows))
      // The system adds to a thread's time in steps of milliseconds, so only a mean is right for quick answers.
      const [ours = 0, theirs] = sides.map(({ ms }) => ms.slice(warmUp).reduce((sum, each) => sum + each) / runs)
      const beside = theirs && { peer: `${BESIDE}: ${theirs.toFixed(1)} ms`, ratio: ours / theirs }
      rows.push({ what: command, ours: `${ours.toFixed(1)} ms CPU`, ...beside, note: `${incidents} incidents` })
    }
  }
  console.log(table(rows))
  return rows
}
