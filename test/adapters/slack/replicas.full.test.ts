// Slack counts reads for the app and the workspace, so replicas count theirs together.

import { expect, onTestFinished, test } from 'vitest'
import type { Store } from '../../../src/store/store.ts'
import { HOUR_MS } from '../../../src/values/time.ts'
import { openBot, remembering } from '../../support/world.ts'
import { openWorkspace } from '../channels.ts'
import { makeAdapter } from './run-bot.ts'
import { startSlack } from './server.ts'

async function openSlack() {
  const slack = await startSlack()
  onTestFinished(() => slack.close())
  const { answer } = slack.api
  slack.api.answer = async (method, ...rest) =>
    /^conversations\.(?:history|replies)$/.test(method)
      ? { body: { ok: true, messages: [] } }
      : answer(method, ...rest)
  const bot = await openBot()
  /** A new replica tries 20 readings. Resolves to how many it could make. */
  return async (store: () => Promise<Store>, thread: string, workspace = 'slack:T0001'): Promise<number> => {
    const { channels } = makeAdapter(slack, 'http', bot, { store })
    let count = 0
    for (let nth = 0; nth < 20; nth++)
      await channels?.read(workspace, slack.api.channel, thread, 0).then(
        () => count++,
        () => {},
      )
    return count
  }
}

test.each(['', '1795338000.000100'])(
  'replicas share what watching may read in a minute (thread "%s")',
  async (thread) => {
    const [read, { store }] = [await openSlack(), remembering()]

    expect([await read(store, thread), await read(store, thread), await read(store, thread, 'slack:T2')]).toEqual([
      20, 5, 20,
    ])
  },
)

test('without its database, a replica counts by itself', async () => {
  const read = await openSlack()

  expect(await read(() => Promise.reject(new Error('away')), '')).toBe(20)
})

test("a question leaves a channel's threads out once another replica has used the limit", async () => {
  await using team = await openWorkspace('Slack')
  const thread = await team.write('incident', Date.now() - 2 * HOUR_MS, 'checkout is down, all requests are failing')
  await team.write('incident', Date.now() - HOUR_MS, 'reply', thread)
  const read = await openSlack()
  await read(team.store, thread)
  for (let nth = 0; nth < 22; nth++)
    await team.write(
      'incident',
      Date.now() - HOUR_MS,
      'reply',
      await team.write('incident', Date.now() - 2 * HOUR_MS, `topic ${nth}`),
    )
  for (let nth = 0; nth < 3; nth++) await team.ask('incident', 'how long were we down?')

  expect(20 + team.reads()).toBeLessThan(50)
})
