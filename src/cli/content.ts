// Opens the library, and reads it again while the bot runs.

import type { Fault } from '../core/services/entry.ts'
import type { Library } from '../core/services/library.ts'
import { ContentError } from '../features/concepts/content/faults.ts'
import { type ReadOptions, readLibrary, readLibraryAside } from '../features/concepts/read-library.ts'
import { CONTENT } from '../lib/runtime/paths.ts'
import type { Config } from './config.ts'
import { checkHeap } from './heap-check.ts'

const ownLibraries = new Map<string, Library>()

/** Our own content is opened once in a process, since `eval` opens two bots. A team's may have changed. */
export async function libraryOf(
  folders: readonly string[],
  caches: readonly string[],
  options: ReadOptions,
): Promise<Library> {
  await checkHeap(folders, caches, 'start')
  const library =
    (folders.length === 1 && ownLibraries.get(caches.join())) || (await readLibrary(folders, caches, options))
  if (folders.length === 1) ownLibraries.set(caches.join(), library)
  return library
}

export interface OpenContent {
  readonly folders: readonly string[]
  /** The library as it is now. */
  library(): Library
  /** What is left out of a team's folders now. */
  leftOut(): Promise<readonly Fault[]>
  /** Reads the content again. Throws a ContentError with what is newly wrong, and then all stays as it was. */
  reload(reloadQuestions: (library: Library) => Promise<void>): Promise<Library>
}

export async function openContent({ contentDirs, caches }: Config['core'], options: ReadOptions): Promise<OpenContent> {
  const content = [CONTENT, ...contentDirs]
  let current = await libraryOf(content, caches, options)
  const faultsOf = async (of: Library): Promise<readonly Fault[]> => {
    const { openQuizFiles } = await import('../features/quiz/read-questions.ts')
    return [...of.faults, ...(await openQuizFiles(content, of, caches)).faults]
  }
  let faults: readonly Fault[] | undefined
  return {
    folders: content,
    library: () => current,
    async leftOut() {
      faults ??= await faultsOf(current)
      return faults
    },
    async reload(reloadQuestions) {
      await checkHeap(content, caches, 'reload')
      const next = await readLibraryAside(content, caches)
      const known = new Set((faults ?? []).map(({ file, problem }) => `${file} ${problem}`))
      const found = await faultsOf(next)
      const more = found.filter(({ file, problem }) => !known.has(`${file} ${problem}`))
      // The term that people have now is better than none while somebody changes it.
      if (more.length > 0) throw new ContentError(more)
      await reloadQuestions(next)
      current = next
      faults = found
      return next
    },
  }
}
