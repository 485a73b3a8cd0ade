// What goes when a person, a place or a workspace does, and what stays. The same on both engines.

import { beforeEach, describe, expect, test } from 'vitest'
import { storedReports } from '../../src/features/help/report.ts'
import { storedAnswers, storedCards } from '../../src/features/quiz/queries/answers.ts'
import { storedSchedules } from '../../src/features/quiz/queries/schedules.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { openStore, type Store } from '../../src/store/store.ts'
import { answerTo, direct, ENGINES, postTo, rowsIn } from '../support/stores.ts'
import { furnishIn, restore, tablesAsText } from './sample.ts'

describe.each(ENGINES)('a store on $name', ({ fresh }) => {
  let config: StoreConfig
  let store: Store

  beforeEach(async () => {
    config = await fresh()
    store = await openStore(config)
    return () => store.close()
  })

  test('deletes what it has on a person, and nothing of others', async () => {
    const post = await furnishIn(store, 'W1')
    await furnishIn(store, 'W2')
    await store.people.hide('W1', 'U1', true)
    await store.removePerson('W1', 'U1')

    expect(await store.zones.get('W1', 'U1')).toBeUndefined()
    expect(await store.people.hidden('W1', 'U1')).toBe(false)
    expect(await store.use(storedAnswers).ofPerson('W1', 'U1')).toEqual([])
    expect(await store.use(storedCards).all({ workspace: 'W1', person: 'U1' })).toEqual([])
    expect(await store.use(storedSchedules).get('W1', 'C1')).toMatchObject({ setBy: '', nextAt: 1000 })
    expect(
      (await store.use(storedReports).all(9)).map(({ workspace, person }) => [workspace, person]).sort(),
    ).toEqual([
      ['W1', ''],
      ['W2', 'U1'],
    ])
    expect(await store.use(storedAnswers).counts('W1', post)).toEqual([{ option: 3, count: 1 }])
    expect(await store.use(storedCards).all({ workspace: 'W1', place: 'C1' })).toHaveLength(1)
    expect(await store.people.hidden('W1', 'U9')).toBe(true)
    expect(await store.zones.get('W2', 'U1')).toBe('Europe/Berlin')
    expect(await store.use(storedAnswers).ofPerson('W2', 'U1')).toHaveLength(1)
    expect(
      JSON.stringify(
        await Promise.all(
          ['schedules', 'answers', 'cards', 'people', 'reports'].map((table) =>
            direct(config, `select * from ${table} where workspace = 'W1'`),
          ),
        ),
      ),
    ).not.toContain('U1')
  })
})

describe.each(ENGINES)('a full store on $name', ({ fresh }) => {
  const SLACK = 'slack:T1'
  let config: StoreConfig
  let store: Store
  const rowsWhere = async (condition: string) => Object.values(await tablesAsText(config, condition)).join()

  beforeEach(async () => {
    config = await restore('schema-29', await fresh())
    store = await openStore(config)
    return () => store.close()
  })

  test.each(['C1', 'C10', 'C60'])('moves the channel %s to its new id, and deletes it whole', async (place) => {
    const before = await rowsIn(config)
    const others = await rowsWhere(`workspace <> '${SLACK}'`)
    await store.places.move(SLACK, place, 'moved')
    expect(await rowsIn(config)).toEqual(before)
    expect(await rowsWhere(`workspace = '${SLACK}'`)).not.toContain(`"${place}"`)

    await store.places.remove(SLACK, 'moved')
    expect(await rowsWhere(`workspace = '${SLACK}'`)).not.toContain('"place":"moved"')
    expect(await rowsWhere(`workspace <> '${SLACK}'`)).toBe(others)
  })

  test('deletes a workspace whole, and no other', async () => {
    for (let day = 10; day < 25; day++)
      await answerTo(store, SLACK, await postTo(store, SLACK, 'C1', `2025-10-${day}`), 'U1', true, 2000)
    const others = await rowsWhere(`workspace <> '${SLACK}'`)
    await store.removeWorkspace(SLACK)

    expect(await rowsWhere('true')).toBe(others)
  })
})
