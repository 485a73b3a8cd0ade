// The audit log still tells of what only releases before 4.0 could do.

import { expect, test } from 'vitest'
import type { StoreConfig } from '../../../src/store/config.ts'
import { copyOf, memberIn, openBotOn, query, said } from '../../support/stored.ts'

async function auditIn(store: StoreConfig, workspace: string, place: string): Promise<string> {
  const { bot } = await openBotOn(store)
  const { reply } = await bot.answer(
    { command: '/slo audit' },
    memberIn(workspace, place, 'new', '2026-11-25T12:15Z'),
  )
  return said(reply).text
}

test('a Go ahead', async () => {
  expect(await auditIn(copyOf('releases/1.11.0.db'), 'W10', 'C1')).toContain('let deploys go ahead despite an outage')
})

test('a suggestion, with its figures', async () => {
  expect(await auditIn(copyOf('schema-36.db'), 'slack:T1', 'C701')).toMatch(/reported other figures .*\(25 minutes/)
})

test('a Hold for a sign of trouble', async () => {
  expect(await auditIn(copyOf('schema-36.db'), 'slack:T1', 'C702')).toContain('reported a possible outage')
})

test('a Hold whose entry has lost its row', async () => {
  const store = copyOf('schema-36.db')
  await query(store, `update changes set "before" = null, "after" = null where kind = 'hold'`)

  expect(await auditIn(store, 'slack:T1', 'C702')).toContain('reported a possible outage')
})
