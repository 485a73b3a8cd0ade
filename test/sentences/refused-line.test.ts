// A guess at a typed calculation is only a button, under a line that the grammar has refused.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

test.each([
  ['/budget burn 99.9 22m down', '/budget 99.9 22m'],
  ['/budget 99.9 3 outages 10m each', '/budget 99.9 30m'],
  ['/budget slo=99.9 current=99.94', '/budget target=99.9 attained=99.94'],
  ['/budget 99.9 good=1999500 total=2000000', '/budget 99.9 500 of 2M'],
  ['/budget burn 99.9 8% errors over 50m', '/budget burn 99.9 8% errors'],
  ['/budget alert #3 says 14.4x and it has been going 2h', '/budget rate 14.4x for 2h'],
  ['/budget 99.9 30d 5m per day', '/budget 99.9 30d 150m'],
  ['/availability 5 services at 99.9', '/availability 99.9 x5 need 5'],
  ['/availability ten services at 99.9 each, any down counts', '/availability 99.9 x10 need 10'],
  ['/availability 9720 ok 280 failed', '/availability 280 of 10000'],
])('the first button under “%s” is “%s”', async (line, meant) => {
  const team = await openTeam()
  const asked = await team.say(line)
  const pressed = await team.press(asked, asked.buttons[0]?.label ?? '')

  expect(asked.answer.type).toBe('refusal')
  expect(pressed.answer.type).not.toBe('refusal')
  expect(pressed.answer).toEqual((await (await openTeam()).say(meant)).answer)
})

test('a length that was said to be no downtime is not offered as that', async () => {
  const { buttons } = await (await openTeam()).say('/budget 99.9 30d not 47m')

  expect(buttons.filter(({ label }) => label.includes('47'))).toEqual([])
})
