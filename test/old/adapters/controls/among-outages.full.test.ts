// A watch's card and its reminders stand in threads that point at no review. What is pressed or said there still reaches their outage.

import { expect, test } from 'vitest'
import { encodePress } from '../../../../src/core/buttons.ts'
import { sloCall } from '../../../../src/core/call.ts'
import type { Seen } from '../../../adapters/contract.ts'
import { calls } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { textOf } from '../../../adapters/watched-team.ts'
import { type Door, openConsole } from './doors.ts'
import { PROMISE, setUp, tellOtherOutages, VAGUE, watchFinds } from './scenes.ts'

async function openAmongOthers(): Promise<Door> {
  const door = await openConsole()
  await setUp(door)
  await tellOtherOutages(door)
  return door
}

async function remind(door: Door): Promise<Seen> {
  await watchFinds(door, VAGUE, PROMISE)
  return (await door.tickAt('05-02 09:30')).find(({ text }) => text.includes('is due today')) as Seen
}

async function openActions(door: Door): Promise<{ due: string }[]> {
  await door.command('/slo actions')
  return (door.lastReply().answer as unknown as { actions: { due: string }[] }).actions
}

test('Done and Another week work after the outage was logged', async () => {
  await using door = await openAmongOthers()
  const reminder = await remind(door)
  await door.command('/slo edit U3 10:30-12:30 share=40%')
  await door.command('/slo log U3')

  await door.press(reminder, 'Another week')
  expect(await openActions(door)).toMatchObject([{ due: '2027-05-09' }])
  await door.press(reminder, 'Done')
  expect(await openActions(door)).toEqual([])
})

test("Done works on a reminder of 1.12, which only had the action's id", async () => {
  await using door = await openAmongOthers()
  const reminder = await remind(door)
  const [, line] = /line=(id\d+)/.exec(reminder.buttons[0]?.token ?? '') ?? []
  const token = encodePress({ act: 'call', call: sloCall('line', { line, to: 'done' }) }) as string

  expect(await openActions(door)).toHaveLength(1)
  await door.press({ ...reminder, buttons: [{ label: 'Done', token }] }, 'Done')
  expect(await openActions(door)).toEqual([])
})

test('times that are told below a card are for its outage, although other reviews are going on', async () => {
  await using door = await openAmongOthers()
  await door.ask('team', '/slo watch')
  await door.tickAt('05-01 14:02')
  await door.say('team', 'checkout is flaky')
  door.model.reads(finds({ outages: [VAGUE] }))
  await door.tickAt('05-01 14:20')
  const card = (await door.tickAt('05-01 15:00')).find(({ text }) => text.includes('U3')) as Seen
  door.model.says(calls('slo edit incident=U3 start=10:30<10:30> end=12:30<12:30>'))
  const seen = await door.ask('team', 'graphs go flat at 10:30, back at 12:30', (card.handle as { ref: string }).ref)

  expect(textOf(seen)).toMatch(/Seen from 10:30 to 12:30/)
})
