// An outage that was told while the database couldn't save holds deploys afterwards.

import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sql } from 'kysely'
import { expect, onTestFinished, test } from 'vitest'
import type { Db } from '../../../src/store/table.ts'
import { openTeam, type Team, type Who } from '../../support/team.ts'

const pragmas = (db: Db) => ({ readOnly: (isOn: boolean) => sql.raw(`pragma query_only = ${isOn}`).execute(db) })

async function whileReadOnly(team: Team, line: string, who?: Who) {
  const { readOnly } = (await team.parts.store()).use(pragmas)
  await readOnly(true)
  const got = await team.say(line, who)
  await readOnly(false)
  return got
}

test('a lost report holds deploys for a day', async () => {
  const team = await openTeam({}, { expectsFaults: true })
  await team.say('/slo set checkout 99.9 30d')

  expect((await whileReadOnly(team, '/slo log 14:00-16:00')).text).toContain("I haven't saved that")

  expect(await team.gate()).toMatchObject({ allowed: false, verdict: 'depends' })
  await team.wait(24 * 60 + 1)
  expect((await team.gate()).allowed).toBe(true)
})

test('a member can say that it was nothing', async () => {
  const team = await openTeam({}, { expectsFaults: true })
  await team.say('/slo set checkout 99.9 30d')
  await whileReadOnly(team, '/slo log 14:00-16:00')

  await team.press(await team.say('/slo deploy'), 'It was nothing')

  expect((await team.gate()).allowed).toBe(true)
})

test("a report that is lost in another channel holds an open SLO's own gate, and no other", async () => {
  const team = await openTeam({}, { expectsFaults: true })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo set search 99.9 30d private')
  await whileReadOnly(team, '/slo log checkout 14:00-16:00', { place: 'inc-123' })

  expect([(await team.gate('checkout')).verdict, (await team.gate('search')).verdict]).toEqual(['depends', 'yes'])
})

test("a restart doesn't forget a lost report", async () => {
  const env = { DATA_DIR: mkdtempSync(join(tmpdir(), 'nines-lost-')) }
  onTestFinished(() => rmSync(env.DATA_DIR, { recursive: true }))
  const before = await openTeam(env, { expectsFaults: true })
  await before.say('/slo set checkout 99.9 30d')
  await whileReadOnly(before, '/slo log 14:00-16:00')

  const after = await openTeam(env)
  await after.wait(1)

  expect(readdirSync(env.DATA_DIR).join()).not.toContain('unsaved')
  expect(await after.gate()).toMatchObject({ verdict: 'depends' })
})
