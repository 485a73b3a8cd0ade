// A replica that doesn't have the gateway still sends reminders and checks tokens, so it has to ask Discord about people.

import { expect, onTestFinished, test } from 'vitest'
import { makeProgram } from './run-bot.ts'
import { startDiscord } from './server.ts'
import { ADA, CHANNEL, GUILD } from './world.ts'

test('a replica that stands by knows who is in a channel, and who is not', async () => {
  const discord = await startDiscord()
  const { adapter } = await makeProgram(discord)
  onTestFinished(() => adapter.stop().then(discord.stop))
  const isIn = (person: string) => adapter.isIn?.(`discord:${GUILD}`, CHANNEL, person)

  expect([await isIn(ADA.id), await isIn('5')]).toEqual([true, false])
})
