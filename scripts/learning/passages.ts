// Fits the weights that rank passages to the labelled questions in weights/training/passages.txt, and writes them into the source.
//
// Each question is a softmax over its passages and "no answer", whose score is 0. Any of the labelled passages counts as right.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Library } from '../../src/core/services/library.ts'
import { passageKey } from '../../src/features/concepts/answers/passages.ts'
import { parseQuestion } from '../../src/features/concepts/answers/question.ts'
import { rankPassages } from '../../src/features/concepts/ranking/rank-passages.ts'
import { type Evidence, WEIGHTS } from '../../src/features/concepts/ranking/weights.ts'
import { readLibrary } from '../../src/features/concepts/read-library.ts'
import { CONTENT, ROOT } from '../../src/lib/runtime/paths.ts'

const NAMES = Object.keys(WEIGHTS) as (keyof Evidence)[]
const ROUNDS = 200
const DECAY = 0.25
const FOLDS = 3

/** A piece of evidence that isn't 0, by its index in `NAMES`. Most are 0. */
interface Value {
  readonly index: number
  readonly value: number
}

type Question = readonly { readonly values: readonly Value[]; readonly isRight: boolean }[]

/** "what is a lease > how long should it be? | lease/written/1x2y3z". Nothing if its labelled passages are gone or out of reach. */
function readQuestion(line: string, library: Library): Question[] {
  const [said = '', labels = ''] = line.split(' |')
  const keys = labels.split(' ').filter(Boolean)
  const [text = '', before] = said.split(' > ').reverse()
  const found = before === undefined ? undefined : library.look(before)
  const lastShown = found?.type === 'entry' ? { entries: [found.entry], shown: [] } : undefined
  const passages = rankPassages({ question: parseQuestion(text), lastShown }, library).map(
    ({ passage, evidence }) => ({
      values: NAMES.map((name, index) => ({ index, value: Number(evidence[name]) })).filter(
        ({ value }) => value !== 0,
      ),
      isRight: keys.some((key) => passageKey(passage).startsWith(key)),
    }),
  )
  if (keys.length > 0 && !passages.some(({ isRight }) => isRight)) return []
  return [[...passages, { values: [], isRight: keys.length === 0 }]]
}

const scoresOf = (weights: readonly number[], question: Question): number[] =>
  question.map(({ values }) => values.reduce((sum, { index, value }) => sum + value * (weights[index] ?? 0), 0))

function gradientOf(weights: readonly number[], questions: readonly Question[]): number[] {
  const gradient = weights.map((weight, at) => (NAMES[at] === 'always' ? 0 : -DECAY * weight))
  for (const question of questions) {
    const odds = scoresOf(weights, question).map(Math.exp)
    const all = odds.reduce((sum, each) => sum + each, 0)
    const right = odds.reduce((sum, each, at) => sum + (question[at]?.isRight ? each : 0), 0)
    question.forEach(({ values, isRight }, at) => {
      const slope = (odds[at] ?? 0) * ((isRight ? 1 / right : 0) - 1 / all)
      if (Math.abs(slope) > 1e-4)
        for (const { index, value } of values) gradient[index] = (gradient[index] ?? 0) + slope * value
    })
  }
  return gradient
}

/** Adam, with a step that shrinks. (Kingma and Ba 2015) */
function fitWeights(questions: readonly Question[]): number[] {
  let weights: number[] = NAMES.map((name) => (name === 'always' ? -8 : 0))
  let means = weights.map(() => 0)
  let squares = weights.map(() => 1e-8)
  for (let round = 0; round < ROUNDS; round++) {
    const gradient = gradientOf(weights, questions)
    means = gradient.map((slope, at) => 0.8 * (means[at] ?? 0) + 0.2 * slope)
    squares = gradient.map((slope, at) => 0.95 * (squares[at] ?? 0) + 0.05 * slope ** 2)
    const step = 0.15 * (1 - round / ROUNDS)
    weights = weights.map((weight, at) => weight + (step * (means[at] ?? 0)) / Math.sqrt(squares[at] ?? 1))
  }
  return weights
}

export async function passageQuestions(): Promise<Question[]> {
  const library = await readLibrary([CONTENT])
  const lines = readFileSync(join(ROOT, 'weights/training/passages.txt'), 'utf8').match(/^[^#\n].*/gm) ?? []
  const questions = lines.flatMap((line) => readQuestion(line, library))
  console.log(`passages: ${questions.length} of ${lines.length} questions are usable`)
  return questions
}

/** By name, and rounded as the source has them. */
export function passageWeights(questions: readonly Question[]): Record<string, number> {
  const weights = fitWeights(questions)
  return Object.fromEntries(NAMES.map((name, at) => [name, Number(weights[at]?.toFixed(2)) || 0]))
}

/** How many of the questions get a right passage first. */
export function countRight(weights: Readonly<Record<string, number>>, questions: readonly Question[]): number {
  const values = NAMES.map((name) => weights[name] ?? 0)
  return questions.filter((question) => {
    const scores = scoresOf(values, question)
    return question[scores.indexOf(Math.max(...scores))]?.isRight
  }).length
}

export async function learnPassages(): Promise<void> {
  const questions = await passageQuestions()
  let right = 0
  for (let fold = 0; fold < FOLDS; fold++) {
    const seen = questions.filter((_, at) => at % FOLDS !== fold)
    const unseen = questions.filter((_, at) => at % FOLDS === fold)
    right += countRight(passageWeights(seen), unseen)
  }
  console.log(`Weights that never saw them get ${right} right.`)
  const weights = passageWeights(questions)
  const file = join(ROOT, 'src/features/concepts/ranking/weights.ts')
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(/^ {2}(\w+): .+,$/gm, (_, name) => `  ${name}: ${weights[name]},`),
  )
}
