// Training data for which of the library's failures a cause describes.

import { join } from 'node:path'
import type { Concept } from '../../src/core/services/library.ts'
import { readLibrary } from '../../src/features/concepts/read-library.ts'
import { causeFeatures } from '../../src/features/incidents/views/failures.ts'
import { CONTENT } from '../../src/lib/runtime/paths.ts'
import type { TrainingData } from './build.ts'
import { librarySample } from './library-sample.ts'
import { linesOf, TRAINING } from './lines.ts'

const causeLines = (): string[] => linesOf(join(TRAINING, 'causes/*.txt'))

/** The first id of a line counts twice. */
export async function causeData(): Promise<TrainingData> {
  const failures = await labelledFailures()
  const described = librarySample('causes').filter((line) => failures.has(line.split(' ', 1).join()))
  const read = [...causeLines(), ...described].map((line) => {
    const [ids = '', ...text] = line.split(/ \|(?: |$)/)
    return { ids: ids.split(' '), features: causeFeatures(text.join(' ')) }
  })
  const names = [...new Set(read.flatMap(({ ids }) => ids))].sort()
  const examples = read.flatMap(({ ids, features }) =>
    [...ids.slice(0, 1), ...ids].map((id) => ({ label: names.indexOf(id), features })),
  )
  const training = { classes: names.length, least: 3, most: 3500, rounds: 10, rate: 0.3, decay: 1e-3, dropout: 0.3 }
  return { datasets: [{ examples, training }], names }
}

/** The entries that the causes are labelled with, by label. Throws for a label that has none. */
export async function labelledFailures(): Promise<Map<string, Concept>> {
  const library = await readLibrary([CONTENT], undefined, { lazyIndex: true })
  const ids = causeLines().flatMap((line) => line.split(' | ', 1)[0]?.split(' ') ?? [])
  return new Map(
    ids.map((id) => {
      const entry = library.concept(id)
      if (!entry) throw new Error(`no entry is called ${id}`)
      return [id, entry]
    }),
  )
}
