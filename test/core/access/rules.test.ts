// The one function that decides who reads a row, its twin in SQL, and that no other file decides by an adapter's flags.

import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { mayRead, type Row } from '../../../src/core/access/rules.ts'
import { loadViewer } from '../../../src/core/access/viewer.ts'
import { readableIn, WORKSPACE } from '../../../src/store/audience.ts'
import { recordOf } from '../../../src/store/record-rows.ts'
import { openCompany } from '../../support/company.ts'
import { GUEST, type Who } from '../../support/team.ts'

const ROWS = {
  open: { place: 'open' },
  'private thread of open': { place: 'open', privateTo: 'secret-thread' },
  closed: { place: 'closed' },
  private: { place: 'x-private' },
  opened: { place: 'x-opened' },
  'never seen': { place: 'elsewhere' },
  shared: { place: 'x-private', sharedWith: WORKSPACE },
  'passed to closed': { place: 'x-private', sharedWith: 'closed' },
  'passed to open': { place: 'x-private', sharedWith: 'open' },
} satisfies Record<string, Row>

const EVERYWHERE = ['open', 'opened', 'shared', 'passed to open']
const inThread = { place: 'secret-thread', channel: 'open', isPrivateThread: true }

const READERS: [string, Who, string[]][] = [
  ['a member in an open channel', { place: 'open' }, EVERYWHERE],
  ['a member in a direct chat', { place: 'dm', direct: true }, EVERYWHERE],
  ['a member in a closed channel', { place: 'closed' }, [...EVERYWHERE, 'closed', 'passed to closed']],
  ['a member in a private channel', { place: 'x-private' }, [...EVERYWHERE, 'private', 'passed to closed']],
  ['a member in a private thread', inThread, [...EVERYWHERE, 'private thread of open']],
  ['a guest', { ...GUEST, place: 'closed' }, ['closed', 'passed to closed']],
  ['another company', { place: 'open', isOutsider: true }, ['open', 'passed to open']],
  ['somebody unknown', { place: 'x-opened', isRestricted: () => Promise.reject(new Error('down')) }, ['opened']],
]

async function withRowsEverywhere() {
  const team = await openCompany()
  for (const place of ['open', 'x-private']) await team.say('/slo share', { place })
  await team.say('/slo share off', { place: 'closed' })
  await team.press(await team.say('/slo share reviews', { place: 'x-opened' }), 'Yes')
  const db = (await team.parts.store()).use((opened) => ({ get: async () => ({ record: recordOf(opened) }) }))
  const { record } = await db.get()
  const rest = {
    workspace: 'acme',
    review: 'r',
    text: '',
    sources: '',
    basis: '',
    quotes: '',
    setBy: '',
    writtenAt: 0,
  }
  const rows = Object.entries(ROWS).map(([id, row]) => ({ ...rest, isWorded: 0 as const, id, ...row }))
  await record.insertInto('postmortems').values(rows).execute()
  return { team, record }
}

test.for(READERS)('%s reads the same rows by the function and in SQL', async ([, who, expected]) => {
  const { team, record } = await withRowsEverywhere()
  const viewer = await loadViewer({ asker: team.askerOf(who), store: team.parts.store })
  const byFunction = Object.entries(ROWS).flatMap(([id, row]) => (mayRead(viewer, row) ? id : []))
  const bySql = await record.selectFrom('postmortems').select('id').where(readableIn(viewer)).execute()

  expect(byFunction.sort()).toEqual(expected.toSorted())
  expect(bySql.map(({ id }) => id).sort()).toEqual(expected.toSorted())
})

test('an unsorted note stays in an open channel', async () => {
  const { team } = await withRowsEverywhere()
  const viewer = await loadViewer({ asker: team.askerOf({ place: 'closed' }), store: team.parts.store })

  expect(mayRead(viewer, { place: 'open', kind: 'unsorted' })).toBe(false)
})

test("only core/access reads an asker's flags", () => {
  const flag = '(?:isOutsider|isPrivateThread|isRestricted|hasOutsiders)'
  const reads = new RegExp(
    `\\b(?:asker|reader|nobody)\\??\\.${flag}\\b|\\b${flag}\\b[^{}]*\\}(?: = (?:\\w+\\.)?asker\\b|: Asker\\b)|\\bisPrivateThread\\b|\\.isRestricted\\b`,
  )
  const files = globSync('src/**/*.ts').filter((file) => reads.test(readFileSync(file, 'utf8')))

  expect(files.sort()).toEqual(['src/core/access/viewer.ts'])
})
