// How long "has this happened before?" takes in a channel with 10,000 incidents, each with a note, a cause and a timeline.

import { openParts } from '../src/cli/open.ts'
import type { Store } from '../src/store/store.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { unmarkedText } from '../src/terms/content/entry.ts'
import { asker, openBot, openLibrary } from './bot.ts'
import { seeded } from './grown.ts'
import { median, type Row, table } from './rows.ts'

const INCIDENTS = 10_000
const RUNS = 21
const TIMELINE = ['errors start', 'on-call paged', 'recovered']
/** From a few words that few incidents have to many that most have. */
const CAUSES = [
  'an expired certificate',
  'split brain',
  'two primaries took writes after the database failed over',
  'clients retried every request without backoff and the queue kept growing',
]

/** `describe` gives the next note or cause. */
async function fill({ slos, reviews }: Store, describe: () => string): Promise<void> {
  const { workspace, place, person } = asker
  const now = asker.now.epochMilliseconds
  const common = { workspace, place, removed: 0, revision: 1, history: '[]' } as const
  const [slo] = await slos.list(workspace, place)
  const logged = { slo: slo?.id ?? '', clocked: 1, planned: 0, share: '1/1', loggedBy: person, changedAt: now } as const
  const written = { incidentPlace: place, happenedAt: null, zone: null, role: null, done: 0, at: null } as const
  for (let incident = 1; incident <= INCIDENTS; incident++) {
    const startsAt = now - (INCIDENTS + 1 - incident) * 3_600_000
    await slos.add({ ...common, ...logged, startsAt, endsAt: startsAt + 60_000, note: describe() })
    const line = { ...common, ...written, setBy: person, review: String(incident), incident }
    const added = [
      { ...line, kind: 'cause' as const, number: 1, text: describe() },
      ...TIMELINE.map((text, at) => ({ ...line, kind: 'timeline' as const, number: at + 1, text })),
    ]
    const lastId = await reviews.lastId(workspace)
    await reviews.commit({
      incidents: [],
      lines: [],
      added: added.map((each, at) => ({ ...each, id: lastId + 1 + at })),
    })
  }
}

export async function benchSimilar(): Promise<readonly Row[]> {
  const library = await openLibrary()
  const parts = openParts({ library: () => library, content: [], store: IN_MEMORY })
  const bot = await openBot({ store: parts.store })
  const failures = library.concepts.filter(({ kind }) => kind === 'failure')
  const texts = failures.flatMap(({ title, definition }) => [title, unmarkedText(definition)])
  const random = seeded(1)
  await bot.answer({ command: '/slo set checkout 99.9 30d' }, asker)
  await fill(await parts.store(), () => texts[Math.floor(random() * texts.length)] ?? '')

  const rows: Row[] = []
  for (const cause of CAUSES) {
    const who = { ...asker, conversation: { id: cause }, zone: async () => 'UTC' }
    for (const say of ['checkout was down 12 minutes', `root cause: ${cause}`]) await bot.answer({ say }, who)
    const [times, cpu]: [number[], number[]] = [[], []]
    for (let run = 0; run < RUNS; run++) {
      const [began, used] = [performance.now(), process.threadCpuUsage()]
      const { answer } = (await bot.answer({ say: 'has this happened before?' }, who)).reply
      const { user, system } = process.threadCpuUsage(used)
      times.push(performance.now() - began)
      cpu.push((user + system) / 1000)
      if (!('incidents' in answer && (answer.incidents as unknown[]).length > 0))
        throw new Error(`nothing was found for "${cause}"`)
    }
    rows.push({
      what: `a search for "${cause}"`,
      ours: `${median(times).toFixed(0)} ms p50`,
      note: `${median(cpu).toFixed(0)} ms CPU, ${INCIDENTS} incidents, SQLite`,
    })
  }
  await parts.close()
  console.log(table(rows))
  return rows
}
