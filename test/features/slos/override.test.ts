// A line that may ask for the opposite of an override never opens the gate by itself.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

async function openFrozen() {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9')
  await team.say('/slo log checkout 10:00-12:00')
  return { ...team, isOpen: async (): Promise<boolean> => (await team.gate('checkout')).allowed }
}

test.each([
  'checkout closed 2h migration',
  'checkout 2h closed for the migration',
  'close checkout for 2h',
  'checkout 2h keep the gate shut',
  'checkout freeze for the launch',
  'checkout 2h no deploys',
  "checkout 2h please don't ship anything",
  'checkout 2h blocks all deploys',
  'checkout 2h disallow deploys',
  'checkout 2h migration, no deployments',
  'checkout 2h off',
  'checkout 2h state=closed',
  'checkout red 2h migration',
])('"/slo override %s" leaves it closed', async (line) => {
  const team = await openFrozen()
  await team.say(`/slo override ${line}`)

  expect(await team.isOpen()).toBe(false)
})

test.each(['checkout 2h the fix has no risk', 'checkout 2h reason="fix for blocked payments"'])(
  '"/slo override %s" opens it',
  async (line) => {
    const team = await openFrozen()
    await team.say(`/slo override ${line}`)

    expect(await team.isOpen()).toBe(true)
  },
)

test('a reason that only sounds like the opposite costs one press', async () => {
  const team = await openFrozen()
  await team.press(await team.say('/slo override checkout 2h fix for blocked payments'), 'Open the gate anyway')

  expect(await team.isOpen()).toBe(true)
})
