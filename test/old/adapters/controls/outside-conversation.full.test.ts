// A card's button may be pressed outside its review's conversation, where no thread says what the review is about.

import { expect, test } from 'vitest'
import { textOf } from '../../../adapters/watched-team.ts'
import { openConsole } from './doors.ts'
import { setUp } from './scenes.ts'

test("Add keeps the review's service and zone, and spends no other service's budget", async () => {
  await using door = await openConsole()
  await setUp(door)
  const [help] = await door.command('/nines help')
  const [startForm] = await door.press(help, 'Start a review')
  const started = await door.fill(startForm, { when: '10:30-12:30 Asia/Tokyo', service: 'mail' })
  const [addForm] = await door.press(started.at(-1), 'Add')
  await door.fill(addForm, { text: 'cause: the pool was too small' })

  const summary = textOf(await door.command('/slo review part:summary incident:last'))
  expect(summary).toMatch(/mail was .* 10:30 to 12:30 Tokyo time.*the pool was too small/s)
  expect(textOf(await door.command('/slo deploy checkout'))).not.toMatch(/^No/)
})
