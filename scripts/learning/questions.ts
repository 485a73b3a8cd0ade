// Training data for what a question with numbers wants, what each number is, and whether a message is a question at all.

import { readFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { crc32 } from 'node:zlib'
import { SPEECH, type Speech } from '../../src/core/message.ts'
import { type LinearModel, weigh } from '../../src/lib/math/regression.ts'
import { speechFeatures } from '../../src/sentences/guess/models/speech.ts'
import { SURE } from '../../src/sentences/guess/sums/question.ts'
import { FOLLOW_UPS } from '../../src/sentences/sum-facts/parts.ts'
import { FOLDS, type TrainingData } from './build.ts'
import { type Taught, taught, taughtThread, toJudge, wantedAndRoles } from './examples.ts'
import { readLabelled } from './labelled.ts'
import { librarySample } from './library-sample.ts'
import { labelledFiles, linesOf, oneIn, SPEECH_LINES } from './lines.ts'
import { type Dataset, type Example, type Judged, learnJudge, train } from './train.ts'

const JUDGE_ROUNDS = 250

/** The labelled lines of each voice. */
type Writers = ReadonlyMap<string, readonly Taught[]>

function readWriters(): Writers {
  const writers = new Map<string, readonly Taught[]>()
  for (const file of labelledFiles()) {
    const threads = readFileSync(file, 'utf8')
      .trim()
      .split(basename(dirname(file)) === 'threads' ? '\n\n' : '\n')
    writers.set(
      basename(file),
      threads.flatMap((thread) => taughtThread(thread.split('\n').map(readLabelled))),
    )
  }
  const spoken = linesOf(SPEECH_LINES).map(readLabelled)
  const befores = [...writers.values()].flat().flatMap(({ before }) => before ?? [])
  /** A message about something else. Every other one is said in the middle of a thread. */
  const other = (text: string, at: number): Taught =>
    taught(
      { wanted: 'other', speech: undefined, text, marks: [] },
      at % 2 ? befores[crc32(text) % befores.length] : undefined,
    )
  writers.set('speech', spoken.flatMap(({ speech, text }) => (speech === 'numbers' ? [] : text)).map(other))
  writers.set('library', librarySample('questions').map(other))
  return writers
}

const speechExample = (kind: Speech | undefined, text: string, inThread = false): Example[] =>
  kind ? [{ label: SPEECH.indexOf(kind), features: speechFeatures(text, inThread) }] : []

/** What people say of entries stands for `term`, and what they say of other fields for `unknown`. */
const speechLines = (): Example[] => [
  // They may be said in a thread too.
  ...[false, false, true].flatMap((inThread) =>
    linesOf(SPEECH_LINES)
      .map(readLabelled)
      .flatMap(({ speech, text }) => speechExample(speech, text, inThread)),
  ),
  ...librarySample('speech').flatMap((line) => {
    const [kind, ...rest] = line.split(' | ')
    const text = rest.join(' | ')
    return speechExample(kind as Speech, text, crc32(text) % 6 === 0)
  }),
]

/** In the order of the weights file. */
function datasetsOf(lines: readonly Taught[]): Dataset[] {
  const said = lines.flatMap(({ line: { speech, text, wanted }, before, isAdrift }) =>
    before || FOLLOW_UPS.has(wanted) || speech !== 'numbers' || text.length < 45 || oneIn(4)(text)
      ? speechExample(speech, text, before !== undefined || isAdrift || FOLLOW_UPS.has(wanted))
      : [],
  )
  const training = {
    classes: SPEECH.length,
    least: 2,
    most: 30_000,
    rounds: 12,
    rate: 0.15,
    decay: 1e-3,
    dropout: 0.3,
  }
  return [...wantedAndRoles(lines), { examples: [...speechLines(), ...said], training }]
}

function judgeExamples(models: readonly LinearModel[], lines: readonly Taught[]): Judged[] {
  const [wanted, roles, speech] = models as [LinearModel, LinearModel, LinearModel]
  return lines.filter(({ isAdrift }) => !isAdrift).map((line) => toJudge({ wanted, roles, speech }, line))
}

/** By writer, what the judge sees of readings that others taught. */
function unseen(writers: Writers, groups: number): Map<string, Judged[]> {
  const names = [...writers.keys()]
  const out = new Map<string, Judged[]>()
  for (let group = 0; group < groups; group++) {
    const left = names.filter((_, at) => at % groups === group)
    const models = datasetsOf([...writers].flatMap(([name, lines]) => (left.includes(name) ? [] : lines))).map(train)
    // The model of speech has always seen its own lines.
    for (const name of left.filter((each) => each !== 'speech'))
      out.set(name, judgeExamples(models, writers.get(name) ?? []))
    console.log(`read without having seen them: ${left.join(', ')}`)
  }
  return out
}

export function questionData(): TrainingData {
  const writers = readWriters()
  const lines = [...writers.values()].flat()
  return {
    datasets: datasetsOf(lines),
    judge: {
      rounds: JUDGE_ROUNDS,
      folds: [...writers.values()].flatMap((written, at) => written.map(() => at % FOLDS)),
      examples: (models) => judgeExamples(models, lines),
      heldOut: () => [...unseen(writers, FOLDS).values()].flat(),
    },
  }
}

/** Prints how well each voice is read by weights that never saw it. */
export function measure(): void {
  const writers = readWriters()
  const all = unseen(writers, writers.size)
  for (const [name, foldExamples] of all) {
    const weights = learnJudge(
      [...all].flatMap(([other, lines]) => (other === name ? [] : lines)),
      JUDGE_ROUNDS,
    )
    const answers = foldExamples.map(({ readings, right }) => {
      const found = weigh(weights, readings)
      const best = found.indexOf(Math.max(...found))
      return { sure: (found[best] ?? 0) >= SURE, right: best === right && best >= 0 }
    })
    const share = (count: number): string => `${((100 * count) / answers.length).toFixed(1)}%`
    const sure = answers.filter((each) => each.sure)
    console.log(
      `${name}: sure and right ${share(sure.filter(({ right }) => right).length)}, sure and wrong ${share(sure.filter(({ right }) => !right).length)}`,
    )
  }
}
