// The library's search adds up remembered scores, which has to give what MiniSearch gives.

import * as fc from 'fast-check'
import MiniSearch from 'minisearch'
import { expect, test } from 'vitest'
import { createTermSearch } from '../../../src/lib/search/term-search.ts'

const word = fc.constantFrom('lock', 'clock', 'block', 'queue', 'quorum', 'lease', 'leader')
const line = fc.array(word).map((words) => words.join(' '))
const documents = fc.array(fc.record({ name: line, body: line }))
const queries = fc.array(fc.tuple(fc.uniqueArray(word), fc.nat(2)))

test("finds MiniSearch's own documents and scores, and keeps its order of ties", async () => {
  await fc.assert(
    fc.property(documents, queries, (texts, asked) => {
      const index = new MiniSearch({ fields: ['name', 'body'], searchOptions: { boost: { name: 2.2 } } })
      index.addAll(texts.map((text, id) => ({ id, ...text })))
      const search = createTermSearch(index)
      for (const [terms, fuzzy] of asked)
        expect(index.search(terms.join(' '), { fuzzy })).toMatchObject(
          search(terms, () => fuzzy).sort((a, b) => b.score - a.score),
        )
    }),
  )
})
