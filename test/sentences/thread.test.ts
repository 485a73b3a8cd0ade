// What a thread is asking after another message: facts before, and facts now.

import { describe, expect, test } from 'vitest'
import type { Question } from '../../src/core/question.ts'
import { rivalsOf } from '../../src/sentences/guess/numbers/doubts.ts'
import { factsAfterChange } from '../../src/sentences/guess/numbers/relative.ts'
import { matchCall } from '../../src/sentences/guess/sums/match-call.ts'
import { mergeFacts } from '../../src/sentences/sum-facts/thread.ts'
import { scan } from '../../src/values/scan/scan.ts'

const before: Question = {
  wanted: 'budget',
  facts: { target: 99.9, window: '30d', outages: [{ seconds: 2820, percent: 30 }] },
}

describe('a message in a thread changes the facts before', () => {
  test('"and for 99.95?" keeps all but the target', () => {
    expect(mergeFacts(before.facts, 'follow', { target: 99.95 })).toEqual({ ...before.facts, target: 99.95 })
  })

  test('"only a third of users" weighs the outage that is there', () => {
    const facts = mergeFacts(before.facts, 'follow', { errors: 33 })
    expect(facts?.outages).toEqual([{ seconds: 2820, percent: 33 }])
    expect(facts?.errors).toBeUndefined()
  })

  test('"it was 20 minutes" takes the place of the outage, for as many users', () => {
    expect(mergeFacts(before.facts, 'follow', { outages: [{ seconds: 1200 }] })?.outages).toEqual([
      { seconds: 1200, percent: 30 },
    ])
  })

  test('"plus 12 minutes" counts beside the outages before', () => {
    expect(mergeFacts(before.facts, 'add', { outages: [{ seconds: 720 }] })?.outages).toEqual([
      { seconds: 2820, percent: 30 },
      { seconds: 720 },
    ])
  })

  test('"sorry, 57 minutes" corrects the last outage and keeps how many it hit', () => {
    expect(mergeFacts(before.facts, 'correct', { outages: [{ seconds: 3420 }] })?.outages).toEqual([
      { seconds: 3420, percent: 30 },
    ])
  })

  test('a new question about burning takes over the target, the window and what was spent', () => {
    expect(mergeFacts(before.facts, 'burn', { errors: 2 })).toEqual({ ...before.facts, errors: 2 })
  })

  test('facts are the same when they come back from JSON', () => {
    const after = mergeFacts(before.facts, 'add', { outages: [{ seconds: 720 }] })
    expect(JSON.parse(JSON.stringify(after))).toEqual(after)
  })
})

describe('a question becomes a call', () => {
  test('with every fact in it', () => {
    expect(matchCall(before)).toEqual({
      call: { command: 'budget', form: 'left', raw: { target: '99.9', window: '30d', outages: '30% 47m' } },
      missing: [],
      spare: [],
      unneeded: [],
    })
  })

  test('that says what is missing', () => {
    expect(matchCall({ wanted: 'budget', facts: { outages: [{ seconds: 2820 }] } })?.missing).toEqual(['target'])
  })

  test('unless a fact would be left over', () => {
    expect(matchCall({ wanted: 'budget', facts: { ...before.facts, mtbf: 86_400 } })).toBeUndefined()
  })
})

test('"if it had been everybody" is a share without a number', () => {
  const [facts] = factsAfterChange('and if it had been everybody?', before, {
    now: Temporal.Instant.from('2026-11-22T09:00:00Z'),
    zone: 'UTC',
  })
  expect(facts?.outages).toEqual([{ seconds: 2820, percent: 100 }])
})

test('an outage only replaces another without a question back if the words say so', () => {
  const replaced = { ...before, facts: mergeFacts(before.facts, 'follow', { outages: [{ seconds: 360 }] }) ?? {} }
  const rivals = (text: string) =>
    rivalsOf(
      before,
      { ...replaced, probability: 0.8, missing: [], unused: [] },
      { text, quantities: scan(text), now: Temporal.Instant.fromEpochMilliseconds(0), zone: 'UTC' },
    )
  expect(rivals('sorry, it was 6 minutes')).toBeUndefined()
  expect(rivals('login broke for 6 minutes')?.[0]?.outages).toEqual([
    { seconds: 2820, percent: 30 },
    { seconds: 360 },
  ])
})
