// Opens the library of some content folders: from the cache if nothing has changed, else by reading, checking and indexing them.

import { once } from 'node:events'
import { extname } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { Library } from '../../core/services/library.ts'
import { CACHES } from '../../lib/runtime/paths.ts'
import { openCache } from './content/cache.ts'
import type { Content } from './content/entry.ts'
import { ContentError } from './content/faults.ts'
import { type ContentFile, readContentFiles } from './content/files.ts'
import { makeSnapshot, openLibrary, type Snapshot } from './library.ts'
import type { Built } from './library-worker.ts'

export interface ReadOptions {
  /** Builds the search index only when a question needs it, which blocks that question for seconds. A lookup by name doesn't need it. */
  readonly lazyIndex?: boolean
  /** Told what is about to take a few seconds. */
  readonly onProgress?: (message: string) => void
}

/** The folders whose code decides what is cached. */
const CODE = [
  'src/features/concepts',
  'src/features/concepts/content',
  'src/features/concepts/lookup',
  'src/features/concepts/search',
  'src/lib/math',
  'src/lib/search',
]

/** Opens the library's cache. It holds the parsed content at first, and the snapshot once that has been indexed. */
const cacheOf = (directories: readonly string[], caches: readonly string[]) =>
  openCache<Content | Snapshot>({
    kind: 'library',
    directories,
    files: () => readContentFiles(directories),
    code: CODE,
    caches,
  })

/** Opens the library, and only parses and indexes what the cache doesn't have. Throws a ContentError that names every fault. */
export async function readLibrary(
  directories: readonly string[],
  caches = CACHES,
  { lazyIndex, onProgress }: ReadOptions = {},
): Promise<Library> {
  const { files, found, save } = cacheOf(directories, caches)
  let unindexed: Content | undefined
  for (const kept of found()) {
    if ('saved' in kept) return openLibrary(kept)
    unindexed ??= kept
  }

  async function parse(): Promise<Content> {
    const all = files()
    onProgress?.(`Reading the library (${all.length} files). Next time will be faster.`)
    // The Markdown and YAML parsers are loaded only when they are needed.
    return save((await import('./content/load.ts')).loadContent(all))
  }
  const content = unindexed ?? (await parse())
  function index(): Snapshot {
    onProgress?.('Building the search index. Next time will be faster.')
    return save(makeSnapshot(content))
  }
  if (!lazyIndex) return openLibrary(index())
  return openLibrary({
    content,
    get saved() {
      return index().saved
    },
  })
}

/** As `readLibrary`, in a worker thread: reading changed content takes seconds, in which a running bot has to answer. */
export async function readLibraryAside(directories: readonly string[], caches = CACHES): Promise<Library> {
  const { files, found, save } = cacheOf(directories, caches)
  return openLibrary(found().find((kept) => 'saved' in kept) ?? save(await buildAside(files())))
}

/** Parses and indexes the files in a worker thread, and stops that thread afterwards. */
async function buildAside(files: readonly ContentFile[]): Promise<Snapshot> {
  // Compiled sources end in .js.
  const worker = new Worker(new URL(`./library-worker${extname(import.meta.url)}`, import.meta.url), {
    workerData: files,
  })
  try {
    const [built] = (await once(worker, 'message')) as [Built]
    if ('faults' in built) throw new ContentError(built.faults)
    return built.snapshot
  } finally {
    await worker.terminate()
  }
}
