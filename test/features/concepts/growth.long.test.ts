// A team adds thousands of entries of its own, and what was quick stays quick: names, sentences, and every start but the first.

import { beforeAll, describe, expect, test } from 'vitest'
import { type Growth, grow } from '../../../bench/growth.ts'
import { effort } from '../../support/effort.ts'
import { library } from '../../support/library.ts'

/** Reading them all takes seconds; the benchmark does it with ten thousand. */
const COUNT = 500

let growth: Growth
beforeAll(async () => {
  growth = await grow(COUNT)
})

/** How much more work a query is than the same on our own library. */
async function ratio(
  queries: readonly string[],
  run: (of: typeof library, query: string) => unknown,
): Promise<number> {
  const all = (of: typeof library) => () => queries.map((query) => run(of, query))
  return (await effort(all(growth.library), 3)) / (await effort(all(library), 3))
}

describe('with five hundred entries more', () => {
  test('the library holds them beside ours', () => {
    expect(growth.library.concepts.length).toBeGreaterThan(COUNT)
    expect(growth.library.topic('grown')?.terms).toHaveLength(COUNT)
    expect(growth.library.look('the CAP theorem')).toMatchObject({ entry: { id: 'cap' } })
  })

  test('each of their names is found at once', () => {
    for (const name of growth.grown.names)
      expect([name, growth.library.look(name)]).toMatchObject([
        name,
        { type: 'entry', matched: expect.stringMatching(/^(?:title|alias)$/) },
      ])
  })

  test('a name, a sentence and its terms take little more work than without them', { tags: 'timed' }, async () => {
    const { names, sentences } = growth.grown
    const repeated = Array.from({ length: 20 }, () => names.slice(0, 500)).flat()
    expect(await ratio(repeated, (of, name) => of.look(name))).toBeLessThan(50)
    expect(await ratio(sentences, (of, sentence) => of.look(sentence))).toBeLessThan(20)
    expect(await ratio(sentences, (of, sentence) => of.mentioned(sentence))).toBeLessThan(20)
  })

  test('the second start takes a fraction of the first', { tags: 'timed' }, () => {
    expect(growth.secondStart).toBeLessThan(growth.firstStart / 2)
  })
})
