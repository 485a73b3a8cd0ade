// Opens the questions of some content folders: from the cache if nothing has changed, else by reading and checking them.

import type { Bank, LoadedQuestions } from '../../core/services/quiz.ts'
import { CACHES } from '../../lib/runtime/paths.ts'
import { cached } from '../concepts/content/cache.ts'
import { readQuizFiles } from '../concepts/content/files.ts'
import { type EntryLookup, openBank } from './questions.ts'

const CODE = ['src/features/quiz', 'src/features/concepts/content']

/** Opens the question bank of these folders, from the cache if it can. Throws a ContentError that names every fault of our own. */
export async function openQuizFiles(
  directories: readonly string[],
  library: EntryLookup,
  caches: readonly string[] = CACHES,
): Promise<Bank> {
  const written = await cached<LoadedQuestions>({
    kind: 'questions',
    directories,
    files: () => readQuizFiles(directories),
    code: CODE,
    caches,
    // The YAML parser is loaded only when it is needed.
    make: async (files) => (await import('./load-questions.ts')).loadQuestions(files, library),
    // An entry that a question points at may have been removed or added since.
    isValid: (kept) =>
      kept.faults.length === 0 &&
      kept.questions.every(({ topic, concept }) => library.topic(topic) && library.entry(concept)),
  })
  return openBank(written, library)
}
