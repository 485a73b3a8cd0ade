// How the report's time grows with the incidents of its quarter. Each has a severity, a share, a detection and a cause of its own.

import { openParts } from '../src/cli/open.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { unmarkedText } from '../src/terms/content/entry.ts'
import { asker, openBot, openLibrary } from './bot.ts'
import { seeded } from './grown.ts'
import { median, type Row, table } from './rows.ts'

const SIZES = [1000, 3000, 10_000]
const RUNS = 5
const QUARTER = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 3) }

export async function benchReport(): Promise<readonly Row[]> {
  const library = await openLibrary()
  const causes = library.concepts
    .filter(({ kind }) => kind === 'failure')
    .map(({ definition }) => unmarkedText(definition))
  const random = seeded(1)
  const who = { ...asker, now: Temporal.Instant.from('2026-04-10T09:00:00Z'), zone: async () => 'UTC' }
  const rows: Row[] = []
  for (const size of SIZES) {
    const parts = openParts({ library: () => library, content: [], store: IN_MEMORY })
    const bot = await openBot({ store: parts.store })
    await bot.answer({ command: '/slo set checkout 99.9 30d' }, who)
    const lines = Array.from({ length: size }, (_, at) => {
      const start = QUARTER.from + Math.floor(((QUARTER.to - QUARTER.from) * at) / size / 1000) * 1000
      const times = [0, 60_000, 300_000].map((later) => new Date(start + later).toISOString())
      const cause = `${causes[Math.floor(random() * causes.length)]?.replace(/["\n]/g, '').slice(0, 120)} on host${at}`
      return `${times.join(',')},SEV${1 + (at % 3)},${(0.1 + random() * 99).toFixed(1)}%,"${cause}"`
    })
    const text = ['start,detected,end,severity,share,root cause', ...lines].join('\n')
    await bot.answer(
      { call: { command: 'slo', form: 'importing', raw: { ok: 'yes' } }, files: [{ name: 'a.csv', text }] },
      who,
    )

    const cpu: number[] = []
    for (let run = 0; run < RUNS; run++) {
      const used = process.threadCpuUsage()
      const { answer } = (await bot.answer({ command: '/slo report 2026-Q1' }, who)).reply
      const { user, system } = process.threadCpuUsage(used)
      cpu.push((user + system) / 1000)
      if (!('detectCount' in answer && answer.detectCount === size))
        throw new Error(`the report has no ${size} incidents`)
    }
    rows.push({
      what: `a report on ${size} incidents`,
      ours: `${median(cpu).toFixed(0)} ms CPU p50`,
      note: `${((1000 * median(cpu)) / size).toFixed(0)} µs an incident, SQLite`,
    })
    await parts.close()
  }
  console.log(table(rows))
  return rows
}
