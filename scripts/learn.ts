// `npm run learn` retrains the weights that are stale, from the lines in `weights/training`. `npm run learn -- slos causes` retrains those that
// it names, and `npm run learn -- library` brings all that depends on the library up to date.
// `npm run learn -- measure` writes nothing, and says how well each voice is read by weights that never saw it.

import { readFileSync, writeFileSync } from 'node:fs'
import { CAUSE_WEIGHTS } from '../src/features/incidents/views/failures.ts'
import { COMMAND_WEIGHTS } from '../src/sentences/guess/intents/route.ts'
import { weightsFile } from '../src/sentences/guess/models/features.ts'
import { SLO_WEIGHTS } from '../src/sentences/guess/models/ledger.ts'
import { REVIEW_WEIGHTS } from '../src/sentences/meanings/review.ts'
import { buildWeights, isStale, type TrainingData } from './learning/build.ts'
import { causeData, labelledFailures } from './learning/causes.ts'
import { commandData } from './learning/commands.ts'
import { reviewData } from './learning/in-review.ts'
import { refreshLibrarySample } from './learning/library-sample.ts'
import { learnPassages } from './learning/passages.ts'
import { measure, questionData } from './learning/questions.ts'
import { sloData } from './learning/slos.ts'

interface WeightsFile {
  readonly name: string
  readonly path: string
  readData(): TrainingData | Promise<TrainingData>
}

export const WEIGHTS_FILES: readonly WeightsFile[] = [
  { name: 'questions', path: weightsFile, readData: questionData },
  { name: 'commands', path: COMMAND_WEIGHTS, readData: commandData },
  { name: 'slos', path: SLO_WEIGHTS, readData: sloData },
  { name: 'reviews', path: REVIEW_WEIGHTS, readData: reviewData },
  { name: 'causes', path: CAUSE_WEIGHTS, readData: causeData },
]
const NAMES = [...WEIGHTS_FILES.map(({ name }) => name), 'passages', 'library', 'measure']

async function learn(named: readonly string[]): Promise<void> {
  const drawsSample = named.includes('library')
  const isWanted = (name: string): boolean => named.length === 0 || drawsSample || named.includes(name)
  if (drawsSample) refreshLibrarySample(await labelledFailures())
  for (const { name, path, readData } of WEIGHTS_FILES.filter((file) => isWanted(file.name))) {
    const data = await readData()
    const needsTraining = named.includes(name) || isStale(readFileSync(path), data)
    console.log(`${name}: ${needsTraining ? 'training' : 'up to date'}`)
    if (needsTraining) writeFileSync(path, buildWeights(data))
  }
  if (drawsSample || named.includes('passages')) await learnPassages()
  if (named.includes('measure')) measure()
}

if (import.meta.main) {
  const named = process.argv.slice(2)
  if (named.every((name) => NAMES.includes(name))) await learn(named)
  else {
    console.error(`Name any of these, or nothing to retrain what's stale: ${NAMES.join(', ')}`)
    process.exitCode = 2
  }
}
