// An outage in #inc-checkout and its copy in the team's channel are saved together.

import { expect, test, vi } from 'vitest'
import { recordWrites } from '../../../src/features/record/saving/writes.ts'
import { openTeam } from '../../support/team.ts'

test('the gate closes even if nothing more can be written after the outage', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const writes = (await team.parts.store()).use(recordWrites)
  const { write } = writes
  vi.spyOn(writes, 'write').mockImplementationOnce(write).mockResolvedValue(undefined)

  await team.send({ say: 'checkout was down from 14:00 to 15:00' }, { place: 'inc-checkout', thread: 'T' })

  expect(await team.gate('checkout')).toMatchObject({ verdict: 'depends' })
})
