// A change is checked against the rows as they are when it's saved, so no entry is left in a review that nobody can open.

import { expect, test } from 'vitest'
import { openCompany } from '../../support/company.ts'
import { GUEST, type Team } from '../../support/team.ts'

const SECRET = { place: 'secret', thread: 'talk' }

async function openWithTwo(second = 'checkout'): Promise<Team> {
  const team = await openCompany({ visibility: { secret: 'private' } })
  for (const name of new Set(['checkout', second])) await team.say(`/slo set ${name} 99.9 30d`)
  await team.say('/slo log checkout 10:00-10:10', { thread: 'one' })
  await team.say(`/slo log ${second} 10:30-10:40`, { thread: 'two' })
  return team
}

test('a late Yes to a join changes nothing if the review has gained an entry', async () => {
  const team = await openWithTwo()
  const asked = await team.say('/slo join 1, 2', { ...GUEST, thread: 'other' })
  await team.say('/slo note #2 cause: the zebra pool')

  expect((await team.press(asked, 'Yes')).text).toContain('has changed since I asked')
  expect((await team.say('/slo review 2')).text).toContain('zebra')
})

test.each(['checkout', 'search'])('an entry that waited for a Yes follows the join with %s', async (second) => {
  const team = await openWithTwo(second)
  const asked = await team.say('/slo note #2 cause: the zebra pool', { ...GUEST, thread: 'other' })
  await team.say('/slo note #1 cause: the llama pool')
  await team.say('/slo join 1, 2')

  expect((await team.press(asked, 'Yes')).text).toMatch(/cause 2: the zebra pool/)
  expect((await team.say('/slo review 1')).text).toContain('zebra')
})

test.each(['checkout', 'search'])('a dropped entry that comes back follows the join with %s', async (second) => {
  const team = await openWithTwo(second)
  await team.say('/slo note #2 cause: the zebra pool')
  const dropped = await team.say('/slo line line="cause 1" to=drop incident=2')
  await team.say('/slo join 1, 2')

  await team.press(dropped, 'Undo')

  expect((await team.say('/slo review 1')).text).toContain('zebra')
})

test.each(['checkout', 'search'])("a join with %s isn't redone without a later entry", async (second) => {
  const team = await openWithTwo(second)
  const undone = await team.press(await team.say('/slo join 1, 2'), 'Undo')
  await team.say('/slo note #2 cause: the zebra pool')

  expect((await team.press(undone, 'Redo')).text).toContain('has changed since')
  expect((await team.say('/slo review 2')).text).toContain('zebra')
})

test('entries that race with a join are either refused or in the joined review', async () => {
  const team = await openWithTwo()
  const note = (nth: number) => team.say(`/slo note #2 lesson: race${nth}x`, { person: `person${nth}` })

  const got = await Promise.all([note(0), note(1), team.say('/slo join 1, 2'), note(2), note(3)])

  const reviews = JSON.stringify([(await team.say('/slo review 1')).answer, (await team.say('/slo review 2')).answer])
  const added = got.flatMap(({ text }) => /^Added.*(race\dx)/.exec(text)?.[1] ?? [])
  expect(added.length).toBeGreaterThan(0)
  expect(added.filter((marker) => !reviews.includes(marker))).toEqual([])
})

test('an old Yes to "start over" changes nothing if the review has gained a cause', async () => {
  const team = await openWithTwo()
  await team.say('/slo tell name=checkout when=14:00-14:30', { thread: 'three' })
  const asked = await team.say('/slo start-over', { thread: 'three' })
  await team.say('/slo note #3 cause: the zebra pool')

  expect((await team.press(asked, 'Yes')).text).toContain('has changed since I asked')
  expect((await team.say('/slo review 3')).text).toContain('zebra')
})

test("an old Yes to a removal doesn't drop the entries of a review that has gained an outage", async () => {
  const team = await openWithTwo('search')
  await team.say('/slo note #1 cause: the zebra pool')
  const asked = await team.say('/slo remove 1', { ...GUEST, thread: 'other' })
  await team.say('/slo join 1, 2')

  expect((await team.press(asked, 'Yes')).text).toContain('has changed since I asked')
  expect((await team.say('/slo review 2')).text).toContain('zebra')
})

test('removing an incident keeps the entries that a private team still needs', async () => {
  const team = await openWithTwo()
  await team.say('/slo note #1 cause: the zebra pool')
  await team.say('/slo set payroll 99.9 30d', SECRET)
  await team.say('/slo log payroll 10:00-10:25', SECRET)
  await team.say('/slo join 1, 3', SECRET)

  await team.say('/slo remove 1')

  expect((await team.say('/slo review 3', SECRET)).text).toContain('zebra')
})
