// Loads content as a running bot does, in the child process of content.ts. All that counts is whether it runs out of memory.

import { readLibrary } from '../features/concepts/read-library.ts'
import { openQuizFiles } from '../features/quiz/read-questions.ts'
import type { Trial } from './content.ts'

/** Exported, so that it isn't collected. */
export const ballast: number[][] = []

async function load({ folders, caches, reserved }: Trial): Promise<void> {
  const library = await readLibrary(folders, caches)
  // Each array takes a megabyte.
  ballast.push(...Array.from({ length: reserved / 2 ** 20 }, () => new Array<number>(2 ** 17).fill(0.5)))
  library.search.hits('outage')
  library.answers()
  await openQuizFiles(folders, library, caches)
}

// In a bundle, the code that is loaded on demand imports this file's chunk, and would never get past an `await` up here.
void load(JSON.parse(process.argv[2] ?? '') as Trial)
