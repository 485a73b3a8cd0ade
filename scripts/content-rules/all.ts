// Checks every rule for our own content that the loaders don't. `npm run content` and the tests both call this.

import type { Fault, Library } from '../../src/core/services/library.ts'
import type { QuizQuestion } from '../../src/core/services/quiz.ts'
import { readContentFiles } from '../../src/features/concepts/content/files.ts'
import { loadContent } from '../../src/features/concepts/content/load.ts'
import { CONTENT } from '../../src/lib/runtime/paths.ts'
import { copiedQueryFaults, entryFaults, phraseFaults } from './entries.ts'
import { quizFaults } from './quiz.ts'

export function brokenRules(library: Library, questions: readonly QuizQuestion[]): Fault[] {
  const files = readContentFiles([CONTENT])
  const { elsewhere } = loadContent(files.filter(({ folder }) => folder.endsWith('elsewhere')))
  const names = [...library.concepts, ...elsewhere].flatMap(({ aliases }) => aliases)
  return [
    ...[...library.concepts, ...library.systems, ...library.topics].flatMap((entry) => entryFaults(entry, library)),
    ...phraseFaults(library.concepts, library),
    ...copiedQueryFaults(files, names),
    ...quizFaults(questions, library),
  ]
}
