// Opens the library if it fits the heap, and reads it again while the bot runs.

import { fork } from 'node:child_process'
import { once } from 'node:events'
import { extname } from 'node:path'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Fault, Library } from '../core/services/library.ts'
import { ContentError } from '../features/concepts/content/faults.ts'
import { teamFileSizes } from '../features/concepts/content/files.ts'
import { type ReadOptions, readLibrary, readLibraryAside } from '../features/concepts/read-library.ts'
import { CONTENT } from '../lib/runtime/paths.ts'
import type { Config } from './config.ts'

const ownLibraries = new Map<string, Library>()

/** Our own content is opened once in a process, since `eval` opens two bots. A team's may have changed. */
export async function libraryOf(
  folders: readonly string[],
  caches: readonly string[],
  options: ReadOptions,
): Promise<Library> {
  await checkHeap(folders, caches, 'start')
  if (folders.length !== 1) return readLibrary(folders, caches, options)
  const library = ownLibraries.get(caches.join()) ?? (await readLibrary(folders, caches, options))
  ownLibraries.set(caches.join(), library)
  return library
}

export async function openContent({ contentDirs, caches }: Config['core'], options: ReadOptions) {
  const folders = [CONTENT, ...contentDirs]
  let current = await libraryOf(folders, caches, options)
  const faultsOf = async (library: Library): Promise<readonly Fault[]> => {
    const { openQuizFiles } = await import('../features/quiz/read-questions.ts')
    return [...library.faults, ...(await openQuizFiles(folders, library, caches)).faults]
  }
  let faults: readonly Fault[] | undefined
  return {
    folders,
    library: () => current,
    /** What is left out of a team's folders now. */
    async leftOut(): Promise<readonly Fault[]> {
      faults ??= await faultsOf(current)
      return faults
    },
    /** Reads the content again. Throws a ContentError with what is newly wrong, and then all stays as it was. */
    async reload(reloadQuestions: (library: Library) => Promise<void>): Promise<Library> {
      await checkHeap(folders, caches, 'reload')
      const next = await readLibraryAside(folders, caches)
      const known = new Set((faults ?? []).map(({ file, problem }) => `${file} ${problem}`))
      const nextFaults = await faultsOf(next)
      const newFaults = nextFaults.filter(({ file, problem }) => !known.has(`${file} ${problem}`))
      // The term that people have now is better than none while somebody changes it.
      if (newFaults.length > 0) throw new ContentError(newFaults)
      await reloadQuestions(next)
      current = next
      faults = nextFaults
      return next
    },
  }
}

export interface Trial {
  readonly folders: readonly string[]
  readonly caches: readonly string[]
  /** Bytes of the heap that the bot needs beside this content. */
  readonly reserved: number
}

const MB = 2 ** 20
/** A folder skips the check if it fits at this many bytes of heap for each of its own, beside what our content takes to index. */
const WORST_GROWTH = 2000
const OUR_PEAK = 300 * MB
/** For answering, and before the start for the platforms' SDKs too. */
const ROOM = { start: 48 * MB, reload: 16 * MB }
/** How V8 ends a process without memory, and how the system does. Windows has an exit code instead. */
const OUT_OF_MEMORY: readonly unknown[] = ['SIGABRT', 'SIGTRAP', 'SIGKILL', 134]

/** In bytes, without the garbage. A bot that has run for a while may have as much of that as its new content takes. */
function liveHeap(): number {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
  return getHeapStatistics().used_heap_size
}

/**
 * Throws a ContentError if a team's folders don't fit the heap. Any other fault is left for the real load to report.
 *
 * It loads them in a child process, since running out of heap aborts a process, even from a worker thread. The size of the files doesn't
 * predict it, because a list or a table takes many times the memory of prose. The child fills the cache, so the work is still done once.
 */
async function checkHeap(
  folders: readonly string[],
  caches: readonly string[],
  before: keyof typeof ROOM,
): Promise<void> {
  const files = teamFileSizes(folders).sort((a, b) => b.size - a.size)
  const [largest] = files
  const bytes = files.reduce((sum, { size }) => sum + size, 0)
  const { heap_size_limit: limit } = getHeapStatistics()
  if (!largest || OUR_PEAK + WORST_GROWTH * bytes < limit) return

  const trial: Trial = { folders, caches, reserved: liveHeap() + ROOM[before] }
  // Compiled sources end in .js.
  const child = fork(new URL(`./heap-trial${extname(import.meta.url)}`, import.meta.url), [JSON.stringify(trial)], {
    // Not flags such as --inspect, whose port is taken.
    execArgv: process.execArgv.filter((flag) => /^--max[-_]/.test(flag)),
    stdio: 'ignore',
  })
  const [code, signal] = await once(child, 'exit')
  if (!OUT_OF_MEMORY.includes(signal ?? code)) return
  const problem = `is too large for Node's heap. Use fewer or smaller files (the largest is ${largest.path}), or raise --max-old-space-size in NODE_OPTIONS`
  throw new ContentError([{ file: folders.slice(1).join(', '), line: 1, problem }])
}
