// The rules for our own quiz questions as a whole: they cover the library, and don't give their answers away.

import { encodePress } from '../../src/core/buttons.ts'
import type { Fault, Library } from '../../src/core/services/library.ts'
import type { QuizQuestion } from '../../src/core/services/quiz.ts'
import { reportCall } from '../../src/features/concepts/calls.ts'

const LEAST_IN_TOPIC = 12

const faultIn = (topic: string, problem: string): Fault => ({ file: `content/quiz/${topic}.yaml`, line: 1, problem })

const NUMBER = /\d[\d,]*(?:\.\d+)?/g
const numbersIn = (text: string): number[] =>
  (text.match(NUMBER) ?? []).map((each) => Number(each.replaceAll(',', '')))

const SECONDS: readonly (readonly [unit: RegExp, seconds: number])[] = [
  [/^ ms\b/, 0.001],
  [/^ min(?:utes?)?\b/, 60],
  [/^ h(?:ours?)?\b/, 3600],
  [/^ days?\b/, 86_400],
]

/** The first number of an option, in seconds if it's a time, so that 53 min is less than 8 h. NaN if it has none. */
function optionSize(text: string): number {
  const afterNumber = text.split(NUMBER)[1] ?? ''
  const [, seconds = 1] = SECONDS.find(([unit]) => unit.test(afterNumber)) ?? []
  return (numbersIn(text)[0] ?? Number.NaN) * seconds
}

/** For each question whose options have four different sizes, how many are smaller than the right one. */
export const ranksBySize = (questions: readonly QuizQuestion[]): number[] =>
  questions.flatMap(({ options }) => {
    const sizes = options.map(({ text }) => optionSize(text))
    const right = sizes[options.findIndex((option) => option.right)] ?? 0
    return new Set(sizes.filter(Number.isFinite)).size === 4 ? sizes.filter((size) => size < right).length : []
  })

const shareOf = <T>(items: readonly T[], fits: (item: T) => boolean): number =>
  items.filter(fits).length / items.length

/** How much longer the right option is than each wrong one. */
function leadsInLength({ options }: QuizQuestion): number[] {
  const { length = 0 } = options.find(({ right }) => right)?.text ?? {}
  return options.flatMap(({ right, text }) => (right ? [] : length - text.length))
}

/** What a player could go by without knowing the answer, how often that works, and how often it may. */
type Giveaway = readonly [what: string, share: number, most: number]

/** Writers tend to justify their wrong options, and to make the right one complete. Chance is right one time in four. */
function giveawaysInWording(questions: readonly QuizQuestion[]): Giveaway[] {
  return ['because', ', and '].flatMap((wording): Giveaway[] => {
    const marked = questions.flatMap(({ options }) => {
      const withIt = options.filter(({ text }) => text.includes(wording))
      return withIt.length < options.length ? withIt : []
    })
    const share = shareOf(marked, ({ right }) => right)
    const option = `an option with "${wording.trim()}"`
    return [
      [option, share, 0.33],
      [`ruling out ${option}`, 1 - share, 0.82],
    ]
  })
}

function giveaways(questions: readonly QuizQuestion[]): Giveaway[] {
  const hedged = questions.flatMap(({ options }) => options.filter(({ text }) => /\b(?:may|might)\b/.test(text)))
  const byRank = (among: string, ranks: readonly number[]) =>
    ['smallest', 'second smallest', 'second largest', 'largest'].map(
      (name, rank) => [`the ${name} of ${among}`, shareOf(ranks, (each) => each === rank), 0.3] as const,
    )
  const isOnlyNumber = ({ options }: QuizQuestion): boolean =>
    options.every(({ text, right }) => /\d/.test(text) === right)
  return [
    ['the longest option', shareOf(questions, (each) => Math.min(...leadsInLength(each)) > 0), 0.4],
    ['the shortest option', shareOf(questions, (each) => Math.max(...leadsInLength(each)) < 0), 0.4],
    ['the only option with a number', shareOf(questions, isOnlyNumber), 0.05],
    ['an option with "may" or "might"', shareOf(hedged, ({ right }) => right), 0.4],
    ...giveawaysInWording(questions),
    ['a middle one of four numbers', shareOf(ranksBySize(questions), (rank) => rank === 1 || rank === 2), 0.55],
    ...byRank('four numbers', ranksBySize(questions)),
    ...byRank('four numbers with a "check"', ranksBySize(questions.filter(({ working }) => working !== undefined))),
  ]
}

const SPELLED = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** How far an answer may be from its result, as a share. It may be rounded, or the nearest target that's met. */
const TOLERANCE = 0.1

/** The number in an option's first three words, as in "Two" or "At most 25 a second". */
function openingNumber(text: string): number | undefined {
  const words = text.toLowerCase().split(/[,:]? /, 3)
  return words.flatMap((word) => (SPELLED.includes(word) ? SPELLED.indexOf(word) : numbersIn(word)))[0]
}

function* questionProblems({ id, working = '', options }: QuizQuestion): Generator<string> {
  const [result = Number.NaN] = numbersIn(working.split('=').at(-1) ?? '')
  const withResult = options.filter(({ text }) => numbersIn(text).includes(result))
  if (withResult.length > 0 && !withResult.some(({ right }) => right))
    yield `the "check" of ${id} ends in the number of a wrong option`
  const answer = openingNumber(options.find(({ right }) => right)?.text ?? '')
  const isSum = options.every(({ text }) => openingNumber(text) !== undefined)
  if (working && isSum && answer !== undefined && Math.abs(result - answer) > answer * TOLERANCE)
    yield `the "check" of ${id} ends in ${result}, but the answer is ${answer}`
  if (encodePress({ act: 'call', call: reportCall(id) }) === undefined) yield `the id ${id} is too long for a button`
}

export function quizFaults(questions: readonly QuizQuestion[], { concepts, topics }: Library): Fault[] {
  const isAsked = (id: string, among = questions): boolean => among.some(({ concept }) => concept === id)
  const missing = (id: string): string => `add a question with "concept: ${id}"`
  return [
    ...concepts
      .filter(({ id, isShort }) => !isShort && !isAsked(id))
      .map(({ id, topic }) => faultIn(topic, `${missing(id)}, because every full entry has one`)),
    ...topics.flatMap(({ id, terms, headline }) => {
      const own = questions.filter(({ topic }) => topic === id)
      const unasked = terms.slice(0, headline).filter((term) => !isAsked(term, own))
      return [
        ...(own.length < LEAST_IN_TOPIC
          ? [`a topic has at least ${LEAST_IN_TOPIC} questions, here ${own.length}`]
          : []),
        ...unasked.map((term) => `${missing(term)}, because that's a headline term of the topic`),
      ].map((problem) => faultIn(id, problem))
    }),
    ...questions.flatMap((each) => [...questionProblems(each)].map((problem) => faultIn(each.topic, problem))),
    ...giveaways(questions)
      .filter(([, share, most]) => share > most)
      .map(([what, share, most]) =>
        faultIn(
          '*',
          `${what} is right in ${(100 * share).toFixed(1)}% of cases, and the limit is ${Math.round(100 * most)}%`,
        ),
      ),
    ...[1, 2, 3]
      .filter((level) => shareOf(questions, ({ difficulty }) => difficulty === level) <= 0.15)
      .map((level) => faultIn('*', `more than 15% of the questions need difficulty ${level}`)),
  ]
}
