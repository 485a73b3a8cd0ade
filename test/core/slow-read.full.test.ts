// A read that takes longer than a platform waits.

import { expect, onTestFinished, test, vi } from 'vitest'
import { findSubcommand, type Subcommand } from '../../src/core/command.ts'
import { openTeam } from '../support/team.ts'

test("a slow read doesn't blame a database that answers", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const list = findSubcommand(team.bot.commands, { command: 'slo', form: 'actions' }) as Subcommand
  const stuck = vi.spyOn(list, 'call').mockReturnValue(new Promise(() => {}))
  onTestFinished(() => stuck.mockRestore())
  vi.spyOn(await team.parts.store(), 'ready').mockResolvedValue({ ready: true })

  expect((await team.say('/slo actions')).text).toContain('That took me too long')
})
