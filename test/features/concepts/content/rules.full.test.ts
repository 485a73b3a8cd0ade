// Our content keeps the rules that `npm run content` checks, and a broken one names the file to change.

import { expect, test } from 'vitest'
import { brokenRules } from '../../../../scripts/content-rules/all.ts'
import { copiedQueryFaults, entryFaults, phraseFaults } from '../../../../scripts/content-rules/entries.ts'
import { quizFaults, ranksBySize } from '../../../../scripts/content-rules/quiz.ts'
import { QUERIES } from '../../../../scripts/queries.ts'
import { spans } from '../../../../src/core/reply.ts'
import type { Concept } from '../../../../src/core/services/library.ts'
import type { QuizQuestion } from '../../../../src/core/services/quiz.ts'
import { describeFault } from '../../../../src/features/concepts/content/faults.ts'
import { openQuizFiles } from '../../../../src/features/quiz/read-questions.ts'
import { CONTENT, library } from '../../../support/library.ts'

const { questions } = await openQuizFiles([CONTENT], library)
const deadlock = library.concept('deadlock') as Concept
const PRIMER = { who: 'Martin', year: 2026, title: 'The primer', supports: 'the definition' }

test('our content keeps every rule', () => {
  expect(brokenRules(library, questions).map(describeFault)).toEqual([])
})

test('there are enough questions, and enough with numbers, for shares of them to mean something', () => {
  expect(questions.length).toBeGreaterThanOrEqual(360)
  expect(ranksBySize(questions.filter(({ working }) => working !== undefined)).length).toBeGreaterThan(60)
})

test.each<[Partial<Concept>, string]>([
  [{ prevent: [] }, 'a failure needs the section "Prevent"'],
  [{ questions: [] }, 'needs the section "Questions"'],
  [{ trap: spans('Not a slow query.') }, 'in a whole sentence'],
  [{ figure: { text: 'A → B', alt: 'A waits for B.' } }, 'draw the figure in ASCII'],
  [{ checkAfter: '2020-01-01' }, 'look up its numbers again'],
  [
    { sources: [{ ...PRIMER, url: 'https://github.com/donnemartin/system-design-primer', primary: true }] },
    'remove its "primary: true"',
  ],
  [{ aliases: ['quorum'] }, '"quorum" leads to another entry'],
  [{ neighbours: ['pkce'] }, 'the neighbour "pkce" leads to another entry'],
])('an entry with %j is named', (change, problem) => {
  expect(entryFaults({ ...deadlock, ...change }, library)).toEqual([
    { file: 'content/concepts/deadlock.md', line: 1, problem: expect.stringContaining(problem) },
  ])
})

test('phrases that lead elsewhere are named', () => {
  expect(phraseFaults([{ ...deadlock, asked: ['what is a quorum'] }], library)).toMatchObject([
    { file: 'content/asked/concepts/deadlock.txt', line: 1 },
  ])
})

test('a copy of a test query is named with its line', () => {
  const query = QUERIES.find(({ q }) => q.split(' ').length > 6)?.q ?? ''
  const file = { folder: 'asked/concepts', id: 'cap', path: 'cap.txt', source: `something else\n${query}\n` }

  expect(copiedQueryFaults([file], [])).toMatchObject([{ file: 'cap.txt', line: 2 }])
})

const withTexts =
  (right: string, ...wrong: string[]) =>
  (question: QuizQuestion): QuizQuestion => ({
    ...question,
    options: [right, ...wrong].map((text) => ({ text, why: '', right: text === right })),
  })

test.each<[RegExp, (question: QuizQuestion) => QuizQuestion | []]>([
  [
    /concurrency-and-locking.yaml:1: add .*deadlock", because every/,
    (each) => (each.concept === 'deadlock' ? [] : each),
  ],
  [/pacelc.yaml:1: a topic has at least 12.*\n.*headline term/, (each) => (each.topic === 'pacelc' ? [] : each)],
  [/the longest option is right in 100/, withTexts('longest', 'a', 'b', 'c')],
  [/the shortest option is right in 100/, withTexts('a', 'one', 'two', 'three')],
  [/the only option with a number/, withTexts('9', 'a', 'b', 'c')],
  [/"may" or "might"/, withTexts('it may', 'it does', 'it can', 'no')],
  [/ruling out an option with "because" is right in 100/, withTexts('yes', 'no, because', 'never', 'no')],
  [/: an option with ", and" is right in 100/, withTexts('this, and that', 'this', 'that', 'no')],
  [/a middle one.*\n.*the second smallest of four numbers/, withTexts('53 min', '8 h', '2 days', '900 ms')],
  [/ends in the number of a wrong/, (each) => ({ ...withTexts('1', '2', '3', '4')(each), working: '1 + 1 = 2' })],
  [
    /ends in 3, but the answer is 1/,
    (each) => ({ ...withTexts('One, as 3 must agree', 'Two', 'About 4', 'Five')(each), working: '2 + 1 = 3' }),
  ],
  [/too long for a button/, (each) => ({ ...each, id: each.id.repeat(9) })],
  [/need difficulty 3/, (each) => ({ ...each, difficulty: 1 })],
])('questions that break a rule are named: %s', (problem, change) => {
  expect(quizFaults(questions.flatMap(change), library).map(describeFault).join('\n')).toMatch(problem)
})
