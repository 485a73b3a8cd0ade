// If a call to Discord fails, that says nothing about a person or a thread. Only its plain no does.

import { expect, test } from 'vitest'
import { onDiscord, READS_THREADS } from '../team.ts'
import { startModel } from '../whole-bot.ts'
import { running } from './run-bot.ts'
import { ADA, CHANNEL, GUILD, THREAD } from './world.ts'

const WORKSPACE = `discord:${GUILD}`
const MEMBER = { method: 'GET', path: /\/members\//, times: 99 }
const error = (status: number, code: number) => ({ status, body: { message: 'No', code } })

test.for([error(400, 0), error(403, 40333), error(404, 0), error(500, 0)])(
  'a $status with the code $body.code takes nobody for a stranger',
  async (answer) => {
    await using world = await running()
    const { adapter, discord } = world
    discord.fail({ ...MEMBER, answer })

    await expect(adapter.roleOf?.(WORKSPACE, ADA.id)).rejects.toThrow()
    await expect(adapter.isIn?.(WORKSPACE, CHANNEL, ADA.id)).rejects.toThrow()
    await expect(adapter.member?.(WORKSPACE, CHANNEL, ADA.id)).rejects.toThrow()
    discord.heal()
    expect(await adapter.isIn?.(WORKSPACE, CHANNEL, ADA.id)).toBe(true)
  },
)

test.for([10007, 10013])('somebody has left if Discord answers with the code %i', async (code) => {
  await using world = await running()
  const { adapter, discord } = world
  discord.fail({ ...MEMBER, answer: error(404, code) })

  expect(await adapter.roleOf?.(WORKSPACE, ADA.id)).toBe('other')
  expect(await adapter.isIn?.(WORKSPACE, CHANNEL, ADA.id)).toBe(false)
})

test("a thread whose first message fails isn't read as if it had none", async () => {
  const model = await startModel()
  await using team = await onDiscord({ ...READS_THREADS, ...model.env })
  await team.talk([['colleague', 'checkout was down from 10:00 to 10:20 UTC yesterday']])
  team.fail({ method: 'GET', path: new RegExp(`/messages/${THREAD}$`), answer: error(500, 0), times: 99 })

  expect((await team.say('/slo catch-up')).map(({ text }) => text).join()).toContain(
    "Discord doesn't answer right now",
  )
  expect(model.readings).toEqual([])
})
