// How long answers take in a channel with 10,000 incidents: spread over a year, and all inside the window.

import type { Bot } from '../src/core/bot.ts'
import { openParts } from '../src/cli/open.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { asker, openBot, openLibrary } from './bot.ts'
import { median, type Row, table } from './rows.ts'
import { benchUnlogged } from './unlogged.ts'

const INCIDENTS = 10_000
const RUNS = 21
const SHARES = ['1/1', '1/2', '3/10', '1/20']

const SCHEDULE = 'hours="Mon-Fri 08:00-18:00" maintenance="Wed 12:00-13:00" zone=Europe/Berlin'

/** A year's budget with a schedule and without, by turns. Each run has another holiday, so it finds no counted time cached. */
async function benchHours(bot: Bot, who: typeof asker): Promise<Row> {
  async function timeWith(options: string): Promise<number> {
    await bot.answer({ command: `/slo set checkout 99.9 365d ${options}` }, who)
    const began = performance.now()
    const { answer } = (await bot.answer({ command: '/slo checkout' }, who)).reply
    if ('countedSeconds' in answer === options.includes('none')) throw new Error(`${options} wasn't saved`)
    return performance.now() - began
  }
  const plain: number[] = []
  const scheduled: number[] = []
  for (let run = 0; run < RUNS; run++) {
    const holiday = who.now.toZonedDateTimeISO('UTC').subtract({ days: run }).toPlainDate()
    scheduled.push(await timeWith(`${SCHEDULE} holidays=${holiday}`))
    plain.push(await timeWith('hours=none maintenance=none holidays=none'))
  }
  return {
    what: "a year's budget with service hours",
    ours: `${median(scheduled).toFixed(1)} ms p50`,
    peer: `without, ${median(plain).toFixed(1)} ms`,
    ratio: median(scheduled) / median(plain),
    note: `${INCIDENTS} incidents in 365 days, SQLite`,
  }
}

export async function benchLedger(): Promise<readonly Row[]> {
  const library = await openLibrary()
  const parts = openParts({ library: () => library, content: [], store: IN_MEMORY })
  const bot = await openBot({ store: parts.store })
  const { slos } = await parts.store()
  const now = asker.now.epochMilliseconds
  const rows: Row[] = []
  for (const days of [365, 30]) {
    const who = { ...asker, place: `C${days}` }
    await bot.answer({ command: '/slo set checkout 99.9 30d' }, who)
    const [slo] = await slos.list(who.workspace, who.place)
    const common = {
      workspace: who.workspace,
      place: who.place,
      slo: slo?.id ?? '',
      clocked: 1,
      planned: 0,
      removed: 0,
    } as const
    const logged = { note: 'database failover', loggedBy: who.person, changedAt: now, revision: 1, history: '[]' }
    for (let at = INCIDENTS; at > 0; at--) {
      const startsAt = now - (at * days * 86_400_000) / INCIDENTS
      await slos.add({
        ...common,
        ...logged,
        startsAt,
        endsAt: startsAt + (1 + (at % 7)) * 60_000,
        share: SHARES[at % 4] ?? '1/1',
      })
    }
    for (const say of ["what's left for checkout?", "what's our MTTR this year?", 'log 5 minutes on checkout']) {
      const times: number[] = []
      for (let run = 0; run < RUNS; run++) {
        const began = performance.now()
        const { answer } = (await bot.answer({ say }, who)).reply
        times.push(performance.now() - began)
        if (!('name' in answer)) throw new Error(`"${say}" was answered with ${answer.type}`)
      }
      rows.push({
        what: say,
        ours: `${median(times).toFixed(1)} ms p50`,
        note: `${INCIDENTS} incidents in ${days} days, SQLite`,
      })
    }
    if (days === 365) rows.push(await benchHours(bot, who))
  }
  await parts.close()
  rows.push(...(await benchUnlogged()))
  console.log(table(rows))
  return rows
}
