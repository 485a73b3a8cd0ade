// A turn reads each row once, and still sees its own writes and loses nobody else's.

import { describe, expect, test } from 'vitest'
import { openStore } from '../../../src/store/store.ts'
import { Attempt } from '../../../src/store/attempt.ts'
import { readingRowsOnce } from '../../../src/store/turn-reads.ts'
import { direct, ENGINES } from '../../support/stores.ts'

const KEY = { workspace: 'W1', place: 'C1', thread: 'T' }

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function openThread() {
    const config = await fresh()
    const store = await openStore(config)
    await store.threads.keep(KEY, 'first', 1)
    return {
      store,
      read: () => store.threads.find(KEY, 1),
      changeElsewhere: () => direct(config, "update threads set question = 'theirs'"),
      [Symbol.asyncDispose]: () => store.close(),
    }
  }

  test('a row is read once in a turn, and again by whatever outlasts it', async () => {
    await using thread = await openThread()
    const ended = Promise.withResolvers<void>()
    const { late } = await readingRowsOnce(async () => {
      await thread.read()
      await thread.changeElsewhere()
      expect([await thread.read(), await readingRowsOnce(thread.read)]).toEqual(['first', 'theirs'])
      return { late: ended.promise.then(thread.read) }
    })
    ended.resolve()
    expect(await late).toBe('theirs')
  })

  test('a turn sees its own write: alone, in an attempt and in a transaction', async () => {
    await using thread = await openThread()
    const { threads, reviews } = thread.store
    const writes = {
      alone: () => threads.keep(KEY, 'alone', 1),
      attempt: () => new Attempt(true).run(() => threads.keep(KEY, 'attempt', 1)),
      transaction: () => reviews.commit({ thread: { key: KEY, at: 1, change: () => 'transaction' } }),
    }
    await readingRowsOnce(async () => {
      for (const [name, write] of Object.entries(writes)) {
        await Promise.all([write(), thread.read()])
        expect(await thread.read()).toBe(name)
      }
    })
  })

  test("a write that rests on an old row fails, and the next try has the other replica's", async () => {
    await using thread = await openThread()
    await readingRowsOnce(async () => {
      await thread.read()
      await thread.changeElsewhere()
      expect(await thread.store.threads.swap(KEY, await thread.read(), 'mine', 1)).toBe(false)
      expect(await thread.read()).toBe('theirs')
    })
  })
})
