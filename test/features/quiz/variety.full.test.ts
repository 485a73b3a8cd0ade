// What a channel gets from the real bank over the months: sums spaced out, code now and then, and the level that it chose.

import { expect, test } from 'vitest'
import type { QuizQuestion } from '../../../src/core/services/quiz.ts'
import { type AskedQuestion, chooseQuestion } from '../../../src/features/quiz/choose-question.ts'
import { openQuizFiles } from '../../../src/features/quiz/read-questions.ts'
import { CONTENT, library } from '../../support/library.ts'
import { days, START } from './small.ts'

const bank = await openQuizFiles([CONTENT], library)

function asked(count: number, level: 'easier' | 'mixed' | 'harder'): QuizQuestion[] {
  const used: AskedQuestion[] = []
  for (let at = 0; at < count; at++) {
    const date = START.add({ days: at }).toString()
    used.push({
      id: chooseQuestion(bank, { asked: used, cards: new Map(), topics: [], date, seed: 'C1', level }) ?? '',
      at,
    })
  }
  return used.flatMap(({ id }) => bank.byId(id) ?? [])
}

test('in a whole round, no sum follows a sum and no question comes twice', () => {
  const round = asked(bank.questions.length, 'mixed')
  const isSum = (question?: QuizQuestion) =>
    question?.working && question.options.every(({ text }) => /\d/.test(text))
  expect(round.filter((each, at) => isSum(each) && isSum(round[at - 1]))).toEqual([])
  expect(new Set(round).size).toBe(bank.questions.length)
})

test('of any three early questions in a row after the core topics, one has a log or a config', () => {
  const kinds = asked(40, 'mixed')
    .slice(15)
    .map(({ code }) => (code ? 'code' : 'words'))

  expect(kinds.join()).not.toContain('words,words,words')
})

test.each([
  ['easier', 1, 3],
  ['harder', 3, 1],
] as const)('%s is mostly difficulty %d, and never %d', (level, most, never) => {
  const difficulties = asked(60, level).map(({ difficulty }) => difficulty)
  expect(difficulties).not.toContain(never)
  expect(difficulties.filter((each) => each === most).length).toBeGreaterThan(30)
})

test.each([
  ['mixed', 'nfrs'],
  ['mixed', 'none'],
  ['easier', 'pacelc'],
  ['harder', 'nfrs'],
] as const)('at level %s, with %s going wrong, no topic is left out for over 35 posts', (level, weak) => {
  const posts = days(bank, 1100, (topic) => (topic === weak ? 0.2 : 0.9), [], weak, level)
  const longestGap = (id: string): number => {
    const places = [-1, ...posts.flatMap(({ topic }, at) => (topic === id ? at : [])), posts.length]
    return Math.max(...places.slice(1).map((place, at) => place - (places[at] ?? 0) - 1))
  }

  expect(Math.max(...library.topics.map(({ id }) => longestGap(id)))).toBeLessThanOrEqual(35)
})
