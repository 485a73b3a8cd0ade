// What a person practises: first what is due, weakest first, then what is new, then what is left.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { choosePractice, dueCount } from '../../../src/features/quiz/practice.ts'
import {
  gradeOfAnswer,
  isDue,
  type ReviewCard,
  readCard,
  review,
  wasMissed,
} from '../../../src/features/quiz/spaced-repetition.ts'
import { bankOf, DAY } from './small.ts'

const NOW = 1_795_000_000_000
const bank = bankOf({ a: 5, b: 5 })
const person = { topics: [], now: NOW, seed: 'U1' }

/** Cards of questions answered at a moment. */
const cards = (...given: readonly (readonly [string, boolean, number])[]): Map<string, ReviewCard> =>
  new Map(given.map(([key, right, at]) => [key, review(undefined, gradeOfAnswer(right), at)]))

describe('practice', () => {
  test('begins with what is due, the weakest first', () => {
    const known = cards(['a/q0', true, NOW - 10 * DAY], ['a/q1', false, NOW - 10 * DAY], ['b/q0', true, NOW])
    expect(choosePractice(bank, { ...person, cards: known })).toEqual({ id: 'a/q1', because: 'due' })
    expect(dueCount(bank, { ...person, cards: known })).toBe(2)
  })

  test('goes on with what was never answered, from the topics that go wrong', () => {
    const known = cards(['a/q0', true, NOW], ['b/q0', false, NOW - DAY / 2])
    for (const seed of ['U1', 'U2', 'U3', 'U4']) {
      const next = choosePractice(bank, { ...person, seed, cards: known })
      expect([next?.because, next?.id]).toEqual(['new', expect.stringMatching(/^b\/q[1-4]$/)])
    }
  })

  test('ends with what is nearest to being forgotten, and does not ask the same twice in a row', () => {
    const all = cards(...bank.questions.map(({ id }) => [id, true, NOW] as const))
    const first = choosePractice(bank, { ...person, cards: all })
    expect(first?.because).toBe('early')
    const key = first?.id ?? ''
    const second = choosePractice(bank, {
      ...person,
      now: NOW + 1000,
      cards: new Map([...all, [key, review(all.get(key), 'again', NOW + 1000)]]),
    })
    expect(second?.because).toBe('early')
    expect(second?.id).not.toBe(first?.id)
  })

  test.each([0, 30_000])('mixes the topics of a sitting, also if one goes wrong (%i ms an answer)', (pace) => {
    const wide = bankOf({ a: 20, b: 20, c: 20, d: 20 })
    const known = new Map<string, ReviewCard>()
    // New questions first, and a month later the same ones when they are due.
    for (const start of [NOW, NOW + 30 * DAY]) {
      const topics = Array.from({ length: 12 }, (_, at) => {
        const now = start + at * pace
        const id = choosePractice(wide, { ...person, now, cards: known })?.id ?? ''
        known.set(id, review(known.get(id), gradeOfAnswer(!id.startsWith('a/')), now))
        return id[0]
      })
      for (const at of [0, 4, 8]) expect(new Set(topics.slice(at, at + 4)).size).toBe(4)
    }
  })

  test('keeps to its topics, and passes over questions that are no more', () => {
    const known = cards(['a/gone', false, NOW - 9 * DAY], ['a/q0', false, NOW - 9 * DAY])
    expect(choosePractice(bank, { ...person, topics: ['b'], cards: known })).toMatchObject({ because: 'new' })
    expect(choosePractice(bank, { ...person, cards: known })).toEqual({ id: 'a/q0', because: 'due' })
    expect(choosePractice(bank, { ...person, topics: ['nothing'], cards: known })).toBeUndefined()
  })

  test('asks what is due, but something new after four repeats, and asks all there is in the end', async () => {
    await fc.assert(
      fc.property(fc.array(fc.boolean(), { minLength: 60, maxLength: 60 }), fc.string(), (answers, seed) => {
        const known = new Map<string, ReviewCard>()
        let repeats = 0
        answers.forEach((right, at) => {
          const now = NOW + at * (DAY / 6)
          const due = [...known.values()].filter((card) => isDue(card, now)).length
          const next = choosePractice(bank, { cards: known, topics: [], now, seed })
          expect(next?.because === 'due').toBe(
            due > 0 && !(known.size < 10 && repeats >= 4 && next?.because === 'new'),
          )
          repeats = next?.because === 'new' ? 0 : repeats + 1
          const key = next?.id ?? ''
          if (next?.because === 'new') expect(known.has(key)).toBe(false)
          known.set(key, review(known.get(key), gradeOfAnswer(right), now))
        })
        if (answers.every(Boolean)) expect(known.size).toBe(10)
      }),
      { numRuns: 50, examples: [[Array.from({ length: 60 }, () => true), 'U1']] },
    )
  })
})

test.each([true, false])('a card from before 1.5 still tells whether its first answer was right (%s)', (right) => {
  const { missed: _, ...old } = review(undefined, gradeOfAnswer(right), NOW)

  expect(wasMissed(readCard(JSON.stringify(old)) as ReviewCard)).toBe(!right)
})
