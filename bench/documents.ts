// What a folder of documents costs to index and to search, beside bare MiniSearch on the same files.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import MiniSearch from 'minisearch'
import { openParts } from '../src/cli/parts.ts'
import { homeCall } from '../src/core/call.ts'
import type { Folder } from '../src/core/services/documents.ts'
import { openFolder } from '../src/features/documents/folder.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import { writeArchive } from './archive.ts'
import { asker, openBot, openLibrary } from './bot.ts'
import { median, type Row, table } from './rows.ts'

const MEGABYTES = [2, 20]
const SEARCHES = 41

setFlagsFromString('--expose-gc')
const collectGarbage: () => void = runInNewContext('gc')

function heapMb(): number {
  collectGarbage()
  return process.memoryUsage().heapUsed / 1e6
}

async function cpuMs(work: () => unknown): Promise<number> {
  const before = process.threadCpuUsage()
  await work()
  const { user, system } = process.threadCpuUsage(before)
  return (user + system) / 1000
}

async function costOf(build: () => unknown): Promise<{ ms: number; mb: number }> {
  const before = heapMb()
  const ms = await cpuMs(build)
  return { ms, mb: heapMb() - before }
}

/** They begin with a long word, since eight common ones would find nothing. */
function eightWords(text = ''): string {
  const words = text.split(' ')
  const start = words.findIndex((word, at) => at >= 40 && word.length > 6)
  return words.slice(start, start + 8).join(' ')
}

/** The median time of the whole answer, for a few words and for a paste. Each is taken from another document. */
async function searchTimes(folder: Folder): Promise<{ short: number; paste: number }> {
  const library = await openLibrary()
  const bot = await openBot(openParts(IN_MEMORY, { library: () => library, content: [], folder }))
  const texts = [...folder.index.items.values()].map(({ text }) => text)
  async function search(words = ''): Promise<void> {
    const { answer } = (await bot.answer({ call: homeCall('search', { words }) }, asker)).reply
    if (!('documents' in answer && (answer.documents as unknown[]).length > 0))
      throw new Error(`nothing was found for "${words}"`)
  }
  const [short, paste]: [number[], number[]] = [[], []]
  for (let run = 0; run < SEARCHES; run++) {
    short.push(await cpuMs(() => search(eightWords(texts[run]))))
    paste.push(await cpuMs(() => search(texts[SEARCHES + run]?.replace(/\s+/g, ' ').slice(0, 4000))))
  }
  return { short: median(short), paste: median(paste) }
}

async function benchSize(megabytes: number, dir: string): Promise<Row[]> {
  writeArchive(dir, megabytes)
  // It stores the texts too, since an answer quotes them.
  const bareIndex = new MiniSearch({ fields: ['text'], storeFields: ['text'] })
  const bare = await costOf(() => {
    for (const id of readdirSync(dir)) bareIndex.add({ id, text: readFileSync(join(dir, id), 'utf8') })
  })
  const folder = openFolder({ dir, url: undefined, workspaces: [asker.workspace], channels: [] })
  const ours = await costOf(folder.scan)
  folder.close()
  if (folder.index.documentCount !== bareIndex.documentCount) throw new Error('some documents were skipped')
  const { short, paste } = await searchTimes(folder)
  const row = (what: string, unit: string, measured: number, peer: string, other: number): Row => ({
    what: `${what}, ${megabytes} MB of documents`,
    ours: `${measured.toFixed(0)} ${unit}`,
    peer: `${peer}, ${other.toFixed(0)} ${unit}`,
    ratio: measured / other,
  })
  return [
    row('indexing', 'ms CPU', ours.ms, 'bare MiniSearch', bare.ms),
    {
      ...row('heap', 'MB', ours.mb, 'bare MiniSearch', bare.mb),
      note: `estimated ${(folder.index.bytes / 1e6).toFixed(0)} MB`,
    },
    row('a paste of 4,000 characters', 'ms CPU p50', paste, 'eight words', short),
  ]
}

export async function benchDocuments(): Promise<readonly Row[]> {
  const rows: Row[] = []
  for (const megabytes of MEGABYTES) {
    const dir = mkdtempSync(join(tmpdir(), 'nines-documents-'))
    rows.push(...(await benchSize(megabytes, dir).finally(() => rmSync(dir, { recursive: true }))))
  }
  console.log(table(rows))
  return rows
}
