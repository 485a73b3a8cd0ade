// A channel's state follows its platform: at its first use, by an event and by the sweep.

import { expect, test } from 'vitest'
import { sweepPlaces } from '../../../src/core/access/places.ts'
import { CHECKOUT_TEAM, createChannels, openCompany } from '../../support/company.ts'

const REVIEWS = { place: 'reviews' }

async function withOutage() {
  const { channels, states } = createChannels()
  const asked: (readonly string[])[] = []
  function locate(workspace: string, places: readonly string[]) {
    asked.push(places)
    return channels.locate(workspace, places)
  }
  const team = await openCompany({ ...CHECKOUT_TEAM, source: { locate } })
  await team.say('/slo log checkout today 14:00-14:10')
  const write = () => team.say('/slo note #1 cause: the zebra certificate', REVIEWS)
  const isRead = async () => (await team.say('/slo review 1', { place: 'leads' })).text.includes('zebra')
  return { team, states, asked, write, isRead }
}

test.for(['private', 'missing'] as const)('a channel that turns %s is closed by the sweep', async (visibility) => {
  const { team, states, write, isRead } = await withOutage()
  await write()
  expect(await isRead()).toBe(true)

  states.set('reviews', visibility)
  await team.wait(4)
  expect(await isRead()).toBe(false)
})

test('the last known state stands while the platform is silent, and it is asked again a minute later', async () => {
  const { team, states, write, isRead } = await withOutage()
  await write()
  states.set('reviews', 'silent')
  await team.wait(4)
  expect(await isRead()).toBe(true)

  states.set('reviews', 'private')
  await team.wait(1)
  expect(await isRead()).toBe(false)
})

test('a channel that the platform has never described is closed until it does', async () => {
  const { team, states, write, isRead } = await withOutage()
  states.set('reviews', 'silent')
  await write()
  expect(await isRead()).toBe(false)

  states.set('reviews', 'public')
  await team.wait(1)
  expect(await isRead()).toBe(true)
})

test('an opened private channel closes if it turns public and then private again', async () => {
  const { team, states, write, isRead } = await withOutage()
  states.set('reviews', 'private')
  await write()
  await team.press(await team.say('/slo share reviews', REVIEWS), 'Yes')
  expect(await isRead()).toBe(true)

  const { now } = team.askerOf({})
  for (const visibility of ['public', 'private'] as const)
    await team.bot.notePlace?.({ workspace: 'acme', ...REVIEWS }, { name: 'reviews', visibility }, now)
  expect(await isRead()).toBe(false)
})

test('an answer asks about no channel that is known, and a sweep asks about all at once', async () => {
  const { team, asked, write, isRead } = await withOutage()
  await write()
  await isRead()
  asked.length = 0
  await isRead()
  expect(asked).toEqual([])

  await team.wait(4)
  expect(asked.map((places) => places.toSorted())).toEqual([['leads', 'reviews', 'team']])
})

test("a workspace that fails doesn't keep another's channel open", async () => {
  const { team, states, write, isRead } = await withOutage()
  await write()
  await team.say('/slo', { workspace: 'aaa' })
  states.set('reviews', 'private')
  function channelsOf(workspace: string) {
    if (workspace === 'aaa') throw new Error('broken')
    return team.poster.channels?.(workspace)
  }
  const later = team.askerOf({}).now.epochMilliseconds + 240_000

  await expect(sweepPlaces(await team.parts.store(), channelsOf, later)).rejects.toThrow('broken')
  expect(await isRead()).toBe(false)
})
