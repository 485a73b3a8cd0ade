// A PostgreSQL server that is killed and started again under an open store.

import { expect, test } from 'vitest'
import { openStore } from '../../src/store/store.ts'
import { startPostgres } from '../support/postgres.ts'

test('a server that dies makes what is asked fail, and what is asked after it is back succeed', async () => {
  const server = await startPostgres()
  const lost: Error[] = []
  const store = await openStore({ engine: 'postgres', url: await server.fresh() }, (error) => lost.push(error))
  await store.claims.claim('W', 'before', 1)
  await server.crash()

  expect(await store.ready()).toMatchObject({
    ready: false,
    reason: expect.stringMatching(/ECONNREFUSED|terminated/),
  })
  await expect(store.claims.claim('W', 'during', 1)).rejects.toThrow()
  await server.start()
  expect(await store.ready(5000)).toEqual({ ready: true })
  expect([await store.claims.claim('W', 'before', 2), await store.claims.claim('W', 'during', 2)]).toEqual([
    false,
    true,
  ])
  expect(lost.length).toBeGreaterThan(0)
  await store.close()
  await server.stop()
})
