// How long a budget takes in a busy channel whose reviews aren't logged, beside one where they are. It may take twice as long.

import { openParts } from '../src/cli/open.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { asker, openBot, openLibrary } from './bot.ts'
import { median, type Row } from './rows.ts'

const REVIEWS = 100
const OTHER_THREADS = 10_000
const RUNS = 201

export async function benchUnlogged(): Promise<Row[]> {
  const library = await openLibrary()
  const parts = openParts({ library: () => library, content: [], store: IN_MEMORY })
  const bot = await openBot({ store: parts.store })
  const { threads } = await parts.store()
  const { workspace, now } = asker
  const say = (text: string, place: string, id: string) =>
    bot.answer({ say: text }, { ...asker, place, direct: false, conversation: { id } })
  for (const place of ['logged', 'unlogged']) {
    await say('/slo set checkout 99.9 30d', place, 'first')
    for (let nth = 1; nth <= REVIEWS; nth++) {
      const [day, hour] = `${now.subtract({ hours: 6 * nth })}`.split(/[T:]/)
      await say(`/slo tell name=checkout when="${day} ${hour}:00-${hour}:02 UTC"`, place, `review ${nth}`)
      await say('cause: database failover', place, `review ${nth}`)
      if (place === 'logged') await say('/slo log', place, `review ${nth}`)
    }
  }
  for (let nth = 0; nth < OTHER_THREADS; nth++)
    await threads.keep({ workspace, place: 'unlogged', thread: `${nth}` }, '{"version":3}', now.epochMilliseconds)

  const rows: Row[] = []
  for (const what of ["what's left for checkout?", '/slo show checkout']) {
    const times = { logged: [] as number[], unlogged: [] as number[] }
    for (let run = 0; run < RUNS; run++)
      for (const [place, took] of Object.entries(times)) {
        const began = performance.now()
        const { reply } = await say(what, place, `${what} ${run}`)
        took.push(performance.now() - began)
        if (!/over budget/i.test(JSON.stringify(reply.blocks))) throw new Error(`"${what}" left out what is ${place}`)
      }
    const ratio = (median(times.unlogged) / median(times.logged)).toFixed(2)
    const note = `${REVIEWS} unlogged reviews among ${OTHER_THREADS} threads: ${ratio} times as long as logged`
    rows.push({ what, ours: `${median(times.unlogged).toFixed(1)} ms p50`, note })
  }
  await parts.close()
  return rows
}
