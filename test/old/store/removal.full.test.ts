// What goes when a person, a place or a workspace does, and what stays. The same on both engines.

import { beforeEach, describe, expect, test } from 'vitest'
import { mention } from '../../../src/format/mentions.ts'
import { openStore, type Store } from '../../../src/store/store.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import { answerTo, direct, ENGINES, furnishIn, postTo, rowsIn } from '../../support/stores.ts'

describe.each(ENGINES)('a store on $name', ({ fresh }) => {
  let config: StoreConfig
  let store: Store

  beforeEach(async () => {
    config = await fresh()
    store = await openStore(config)
    return () => store.close()
  })

  test('keeps the question about a running incident until its workspace has the app again', async () => {
    await furnishIn(store, 'W1')
    await direct(config, 'update incidents set ends_at = null')
    await store.appRemoved('W1', 5)
    expect(await store.slos.claimRunning(9, 9, 9)).toEqual([])

    await store.appAdded('W1')
    expect(await store.slos.claimRunning(9, 9, 9)).toHaveLength(1)
  })

  test('deletes what it has on a person, and nothing of others', async () => {
    const post = await furnishIn(store, 'W1')
    await furnishIn(store, 'W2')
    await store.people.hide('W1', 'U1', true)
    await store.removePerson('W1', 'U1')

    expect(await store.zones.get('W1', 'U1')).toBeUndefined()
    expect(await store.people.hidden('W1', 'U1')).toBe(false)
    expect(await store.answers.ofPerson('W1', 'U1')).toEqual([])
    expect(await store.cards.all({ workspace: 'W1', person: 'U1' })).toEqual([])
    expect(await store.schedules.get('W1', 'C1')).toMatchObject({ setBy: '', nextAt: 1000 })
    expect((await store.reports.all(9)).map(({ workspace, person }) => [workspace, person]).sort()).toEqual([
      ['W1', ''],
      ['W2', 'U1'],
    ])
    expect(await store.answers.counts('W1', post)).toEqual([{ option: 3, count: 1 }])
    expect(await store.cards.all({ workspace: 'W1', place: 'C1' })).toHaveLength(1)
    expect(await store.people.hidden('W1', 'U9')).toBe(true)
    expect(await store.zones.get('W2', 'U1')).toBe('Europe/Berlin')
    expect(await store.answers.ofPerson('W2', 'U1')).toHaveLength(1)
    expect(
      JSON.stringify(
        await Promise.all(
          ['schedules', 'answers', 'cards', 'people', 'reports', 'review_lines'].map((table) =>
            direct(config, `select * from ${table} where workspace = 'W1'`),
          ),
        ),
      ),
    ).not.toContain('U1')
  })

  test("takes a person off the outage that a channel's list has a copy of", async () => {
    await furnishIn(store, 'W1')
    const ledBy = (lead: string | null) => JSON.stringify({ joined: { replaced: [{ seconds: 60, lead }] } })
    await direct(config, `update outages set subject = '${ledBy(mention('U1'))}'`)
    await store.removePerson('W1', 'U1')

    expect(await direct(config, 'select subject from outages')).toEqual([{ subject: ledBy(null) }])
  })

  test('moves a channel to its new id, and deletes it whole', async () => {
    for (const workspace of ['W1', 'W2']) await furnishIn(store, workspace)
    const before = await rowsIn(config)
    const rowsOf = async (workspace: string) =>
      JSON.stringify(
        await Promise.all(
          Object.keys(before).map((table) => direct(config, `select * from ${table} where workspace = '${workspace}'`)),
        ),
      )
    const other = await rowsOf('W2')

    await store.places.move('W1', 'C1', 'C2')
    expect(await rowsIn(config)).toEqual(before)
    expect(await rowsOf('W1')).not.toContain('"C1"')
    await store.places.remove('W1', 'C2')
    expect(await rowsOf('W1')).not.toContain('"C2"')
    expect(await rowsOf('W2')).toBe(other)
  })

  test("another channel's rows follow a channel to its new id, and outlast it without its id", async () => {
    for (const workspace of ['W1', 'W2']) await furnishIn(store, workspace, 'C9')
    await direct(config, "update outages set counts_in = 'C1'")
    await direct(config, "update incidents set lines_from = 'C1'")
    const pointers = () =>
      direct(config, 'select counts_in, lines_from from outages join incidents using (workspace) order by workspace')
    const both = (place: string | null) => ({ counts_in: place, lines_from: place })

    await store.places.move('W1', 'C1', 'C2')
    expect(await pointers()).toEqual([both('C2'), both('C1')])
    await store.places.remove('W1', 'C2')
    expect(await pointers()).toEqual([both(null), both('C1')])
  })

  test('deletes a workspace whole, and no other', async () => {
    for (const workspace of ['W1', 'W2']) await store.appRemoved(workspace, 1)
    await Promise.all(['W1', 'W2'].map((workspace) => furnishIn(store, workspace)))
    for (let day = 10; day < 25; day++)
      await answerTo(store, 'W1', await postTo(store, 'W1', 'C1', `2026-10-${day}`), 'U1', true, 2000)
    await direct(config, "insert into unchecked_threads values ('W1', 'C1', 'T1'), ('W2', 'C1', 'T1')")
    const before = await rowsIn(config)
    await store.removeWorkspace('W1')

    expect(Object.keys(before).filter((table) => !before[table]?.W1)).toEqual([])
    expect(await rowsIn(config)).toEqual(
      Object.fromEntries(Object.entries(before).map(([table, { W2 }]) => [table, { W2 }])),
    )
  })
})
