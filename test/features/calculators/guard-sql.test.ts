import { DatabaseSync } from 'node:sqlite'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { guardSql, states } from '../../../src/features/calculators/state-machine.ts'
import { replyOf } from './answer-of.ts'

const moves = [
  { from: 'pending', to: 'paid' },
  { from: 'paid', to: 'shipped' },
]

/** A database with order 1 in a state. SQLite writes $1 as ?1. */
function orders(state: string) {
  const db = new DatabaseSync(':memory:')
  db.exec('CREATE TABLE orders (id integer PRIMARY KEY, state text NOT NULL)')
  db.prepare('INSERT INTO orders VALUES (1, ?), (2, ?)').run(state, state)
  const run = (sql: string, ...values: (string | number)[]) =>
    Number(db.prepare(sql.replaceAll('$', '?')).run(...values).changes)
  const now = () =>
    db
      .prepare('SELECT state FROM orders ORDER BY id')
      .all()
      .map((row) => row.state)
  return { db, run, now }
}

test('in a database the first to move wins, the second changes nothing, and a skipped state is refused', () => {
  const [pay, ship] = guardSql('orders', moves)
  const { run, now } = orders('pending')
  expect(run(ship ?? '', 1)).toBe(0)
  expect(run(pay ?? '', 1)).toBe(1)
  expect(run(pay ?? '', 1)).toBe(0)
  expect(now()).toEqual(['paid', 'pending'])
})

test('states with quotes are moved as they are, and nothing else is', async () => {
  const state = fc.string({ minLength: 1 }).filter((one) => !/[\\\p{Cc}]/u.test(one))
  await fc.assert(
    fc.property(state, state, (from, to) => {
      const [guard] = guardSql('orders', [{ from, to }])
      const { db, now } = orders(from)
      expect(db.prepare((guard ?? '').replace('id = $1', 'id = 1')).run().changes).toBe(1)
      expect(now()).toEqual([to, from])
    }),
  )
})

test('the table of moves allows what it lists, from where it is expected', () => {
  const more = ['a', 'b', 'c', 'd'].map((to) => ({ from: 'shipped', to }))
  const [create = '', insert = '', update = ''] = guardSql('orders', [...moves, ...more, ...moves])
  const { db, run, now } = orders('pending')
  db.exec(create)
  db.exec(insert)
  expect(run(update, 1, 'pending', 'shipped')).toBe(0)
  expect(run(update, 1, 'paid', 'shipped')).toBe(0)
  expect(run(update, 1, 'pending', 'paid')).toBe(1)
  expect(run(update, 1, 'pending', 'paid')).toBe(0)
  expect(now()).toEqual(['paid', 'pending'])
})

test('a move is one UPDATE that names the state it expects, however often it is written', () => {
  expect(guardSql('shop.orders', [...moves, ...moves])).toEqual([
    "UPDATE shop.orders SET state = 'paid' WHERE id = $1 AND state = 'pending'",
    "UPDATE shop.orders SET state = 'shipped' WHERE id = $1 AND state = 'paid'",
  ])
})

test('names that are not plain and states that cannot be quoted everywhere never reach the SQL', async () => {
  for (const table of ['orders; DROP TABLE x', 'a.b.c', '1st', 'o"x', 'orders--'])
    await expect(replyOf(states, { moves: 'a > b', table })).rejects.toMatchObject({ code: 'bad-table' })
  await expect(replyOf(states, { moves: 'a\u0007 > b' })).rejects.toMatchObject({ code: 'bad-machine' })
  expect((await replyOf(states, { moves: 'a\\ > b' })).blocks[1]).toMatchObject({
    text: expect.stringContaining("'a/'"),
  })
})
