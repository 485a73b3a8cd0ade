// A schedule that waits for its Yes can be corrected in words.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

test('a correction keeps the rest of the offer', { tags: 'guessing' }, async () => {
  const team = await openTeam()
  const who = { thread: 'setup' }
  await team.say('set up a daily quiz at 9am', who)
  const corrected = await team.say('no, Berlin time', who)

  expect((await team.press(corrected, 'Yes')).text).toContain('Set. One question at 09:00 Berlin time, daily')
})

test.each([
  ['m-f', 'weekdays'],
  ['Mo-Th', 'mon-thu'],
  ['m,w,f', 'mon,wed,fri'],
])('“%s” sets the same days as “%s”', async (short, usual) => {
  const scheduleOf = async (days: string) => (await (await openTeam()).say(`/quiz daily ${days} 10:30`)).text

  expect(await scheduleOf(short)).toBe(await scheduleOf(usual))
})
