// Deleting a person's data, a channel or a workspace reaches every table and column, also those that somebody adds later.

import { expect, onTestFinished, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { openStore } from '../../src/store/store.ts'
import { nowAfter } from '../support/every-kind.ts'
import { allRows, copyOf, query, type Row } from '../support/stored.ts'
import { openTeam } from '../support/team.ts'

async function openConverted(name = 'every-kind.db') {
  const config = copyOf(name)
  const store = await openStore(config)
  onTestFinished(() => store.close())
  return { config, store }
}

/** Such as "lines.text", for each column in which a row has a value that fits. */
async function columnsWith(config: StoreConfig, fits: (value: string, row: Row) => boolean): Promise<string[]> {
  const found = Object.entries(await allRows(config)).flatMap(([name, rows]) =>
    rows.flatMap((row) =>
      Object.keys(row).flatMap((column) => (fits(`${row[column]}`, row) ? `${name}.${column}` : [])),
    ),
  )
  return [...new Set(found)].sort()
}

/** Gives each table without a row for this channel one, so that a table that deletion doesn't know of shows. */
async function fillEveryTable(config: StoreConfig, workspace: string, place: string): Promise<void> {
  for (const [name, rows] of Object.entries(await allRows(config))) {
    const columns = await query(config, `select name, type from pragma_table_info('${name}') where "notnull"`)
    const hasRow = rows.some((row) => row.workspace === workspace && (row.place ?? place) === place)
    if (hasRow || columns.every((column) => column.name !== 'workspace')) continue
    const texts: Row = { workspace, place }
    const values = columns.map((column) => (column.type === 'TEXT' ? `'${texts[`${column.name}`] ?? '{}'}'` : 0))
    await query(config, `insert into ${name} (${columns.map((column) => `"${column.name}"`)}) values (${values})`)
  }
}

test("a person's id is nowhere once their data is deleted", async () => {
  const { config, store } = await openConverted()
  const isTheirs = (value: string, { workspace }: Row): boolean =>
    workspace === 'W1' && (value.includes('UKai') || value.includes(mention('UKai')))
  expect(await columnsWith(config, isTheirs)).toEqual(expect.arrayContaining(['lines.set_by', 'changes.before']))
  await store.removePerson('W1', 'UKai', ['dm'], nowAfter(0).epochMilliseconds)

  expect(await columnsWith(config, isTheirs)).toEqual([])
  expect(await columnsWith(config, (value) => value.includes('jackal'))).toEqual([])
})

test('a deleted channel has no row in any table', async () => {
  const { config, store } = await openConverted()
  await fillEveryTable(config, 'W1', 'cart')
  // One without an SLO is for all teams, and outlasts its channel.
  await query(config, "update freezes set slo = 'cart'")
  await store.places.remove('W1', 'cart')

  expect(
    await columnsWith(config, (value, row) => row.workspace === 'W1' && row.place === value && value === 'cart'),
  ).toEqual([])
  expect(await columnsWith(config, (value) => /heron|plover/.test(value))).toEqual([])
})

test("deleting a watched channel doesn't give a team its budget back", async () => {
  const { config, store } = await openConverted()
  await query(config, "update review_incidents set told_in = 'incidents', audience = 'public' where place = 'login'")
  await store.places.remove('W1', 'incidents')

  expect(await query(config, "select number from review_incidents where place = 'login'")).toHaveLength(1)
})

test('a moved channel is named nowhere by its old id', async () => {
  const { config, store } = await openConverted()
  await store.places.move('W1', 'support', 'moved')

  expect(await columnsWith(config, (value) => value === 'support' || value.includes('"support"'))).toEqual([])
})

test('a removed workspace has no row in any table', async () => {
  const { config, store } = await openConverted()
  await fillEveryTable(config, 'W1', 'cart')
  await store.removeWorkspace('W1')

  expect(await columnsWith(config, (value) => value === 'W1')).toEqual([])
})

test('what 1.14 would have deleted keeps its date, and bad news goes when its incident leaves the window', async () => {
  const { config, store } = await openConverted()
  const after = async (days: number) => {
    await store.deleteExpired(nowAfter(days).epochMilliseconds)
    return allRows(config)
  }
  const hasWord = (rows: object, word: string): boolean => JSON.stringify(rows).includes(word)
  // A direct chat's cause, a guest's, and a member's in a channel.
  const words = ['jackal', 'meerkat', 'heron']
  const early = await after(29)
  expect(words.filter((word) => hasWord(early, word))).toEqual(words)
  const later = await after(31)
  expect(words.filter((word) => hasWord(later, word))).toEqual(['heron'])

  expect((await after(89)).bad_news).not.toEqual([])
  expect((await after(93)).bad_news).toEqual([])
})

test('a freeze for all teams outlasts its channel, without its reason', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9')
  await team.say('/slo freeze for 2h the okapi teams=all', { place: 'leads', manager: true })
  await (await team.parts.store()).places.remove('acme', 'leads')

  expect(await team.gate()).toMatchObject({ reason: 'freeze' })
  expect((await team.say('/slo freeze teams=all', { place: 'leads' })).answer.freezes).toMatchObject([{ reason: '' }])
})
