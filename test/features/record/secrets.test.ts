// No free text of the record keeps a secret.

import { expect, test } from 'vitest'
import { MASK } from '../../../src/lib/format/secrets.ts'
import { RECORD_TABLES, type RecordTables, recordOf } from '../../../src/store/record-rows.ts'
import type { Db } from '../../../src/store/table.ts'
import { openTeam } from '../../support/team.ts'

/** Made up. */
const SECRET = 'Zq8rT2vLx9'
const ADDRESS = `https://bot:${SECRET}@db.example.com/7`
const TABLE = `service,start,end,note\ncheckout,2027-05-04 10:00,2027-05-04 10:20,see ${ADDRESS}`

const dumps = (db: Db) => ({
  rowsOf: (name: keyof RecordTables) => recordOf(db).selectFrom(name).selectAll().execute(),
})

test.each([
  ['a title', `/slo edit 1 title="leaked ${ADDRESS}"`],
  ['a new note', `/slo log checkout 10:00-10:10 note="leaked ${ADDRESS}"`],
  ['a changed note', `/slo edit 1 note="leaked ${ADDRESS}"`],
  ['a ticket', `/slo note incident=1 kind=action text="rotate it" ticket=${ADDRESS}`],
  ['a reason', `/slo exclude 1 reason="a test of ${ADDRESS}"`],
  ['a policy', `/slo policy text="ask at ${ADDRESS} first"`],
  ['an imported note', '/slo import'],
])('a secret in %s is stored masked', async (_, command) => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout 14:02-14:12')
  const files = command === '/slo import' ? [{ name: 'a.csv', text: TABLE }] : []
  const reply = await team.send({ command, files })
  const yes = reply.buttons.find(({ label }) => ['Yes', 'Import'].includes(label))
  const receipt = yes ? await team.press(reply, yes.label) : reply
  const store = await team.parts.store()
  const tables = RECORD_TABLES.map((name) => store.use(dumps).rowsOf(name))
  const stored = JSON.stringify(await Promise.all(tables))

  expect(stored).toContain(MASK)
  expect(stored + receipt.text).not.toContain(SECRET)
})
