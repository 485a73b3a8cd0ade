// What a question reads of its channel with NINES_READ_THREADS=channels, through the real SDKs.

import { describe, expect, test } from 'vitest'
import { createReadLimits } from '../../adapters/slack/history/read-limit.ts'
import { withChannelMessages } from '../../src/assistant/messages/channel.ts'
import { isIncidentChannel } from '../../src/core/platform/history.ts'
import { HOUR_MS } from '../../src/values/time.ts'
import { type Channel, openWorkspace, PLATFORMS } from './channels.ts'
import { startModel } from './whole-bot.ts'

const hoursAgo = (hours: number): number => Math.round(Date.now() - hours * HOUR_MS)

test.each([
  ...['inc-12-title', 'incident-123', 'incident-20261221-title', 'sev1-42', 'sev-2-117', '_inc_7'].map(
    (name) => [name, true] as const,
  ),
  ...['inc-2026-12-21-checkout', 'outage-checkout-2026-12-21', '🔥-inc-9', 'INC0012345-api'].map(
    (name) => [name, true] as const,
  ),
  ...['incidents', 'incident-response', 'incident-reviews-2026', 'sev-1-alerts', 'include-1', 'sev1', ''].map(
    (name) => [name, false] as const,
  ),
])("whether #%s is an incident's channel: %s", (name, isOne) => {
  expect(isIncidentChannel(name)).toBe(isOne)
})

describe.each(PLATFORMS)('on %s', (platform) => {
  async function open(options?: Parameters<typeof openWorkspace>[1]) {
    const workspace = await openWorkspace(platform, options)
    /** What a question there would read, after something has been made to fail. */
    async function read(channel: Channel, thread?: string, before = () => () => {}) {
      await workspace.ask(channel, 'what is a quorum?', thread)
      const asker = await withChannelMessages(workspace.asker(), async () => false)
      const release = before()
      const { messages = [], missing } = (await asker.recent?.()) ?? {}
      release()
      return { texts: messages.map(({ text }) => text), missing }
    }
    return { ...workspace, read }
  }

  test("the top level of a team's channel gives its last day, and a thread only itself", async () => {
    await using team = await open()
    await team.write('team', hoursAgo(25), 'old')
    const thread = await team.write('team', hoursAgo(23), 'first')
    await team.write('team', hoursAgo(22), 'reply', thread)
    await team.write('team', hoursAgo(1), 'latest')
    await team.write('incident', hoursAgo(1), 'elsewhere')

    expect(await team.read('team')).toEqual({ texts: ['first', 'latest'] })
    expect(await team.read('team', thread)).toEqual({ texts: ['first', 'reply'] })
  })

  test('a thread that began with a question also has the day before that question', async () => {
    await using team = await open()
    await team.write('team', hoursAgo(60), 'too old')
    await team.write('team', hoursAgo(40), 'before')
    const thread = await team.write('team', hoursAgo(30), '@Nines what did this cost?')
    await team.write('team', hoursAgo(20), 'after')
    await team.write('team', hoursAgo(10), 'reply', thread)

    expect(await team.read('team', thread)).toEqual({ texts: ['before', 'reply'] })
  })

  test("an incident's channel is read whole from anywhere in it, in the order of time", async () => {
    await using team = await open()
    const thread = await team.write('incident', hoursAgo(100), 'one')
    await team.write('incident', hoursAgo(98), 'three')
    await team.write('incident', hoursAgo(99), 'two', thread)
    await team.write('team', hoursAgo(1), 'elsewhere')

    expect(await team.read('incident')).toEqual({ texts: ['one', 'two', 'three'] })
    expect(await team.read('incident', thread)).toEqual({ texts: ['one', 'two', 'three'] })
  })

  test('past 1,000 messages or 20 threads it gives the latest, and says that they are a part', async () => {
    await using team = await open()
    for (let nth = 0; nth < 21; nth++)
      await team.write(
        'incident',
        hoursAgo(50 - nth),
        `reply ${nth}`,
        await team.write('incident', hoursAgo(90 - nth), 'first'),
      )
    for (let nth = 0; nth < 1500; nth++) await team.write('team', hoursAgo(20 - nth / 100), `m${nth}`)
    const [threads, day] = [await team.read('incident'), await team.read('team')]

    expect([threads.texts.filter((text) => text !== 'first')[0], threads.missing]).toEqual(['reply 1', 'part'])
    expect([day.texts.at(-1), day.missing]).toEqual(['m1499', 'part'])
    expect(day.texts.length).toSatisfy((count) => count > 990 && count <= 1000)
  })

  test.each([
    ['refused', 'refused'],
    ['rate limit', 'slow'],
    ['slow', 'slow'],
  ] as const)(
    '%s: a top level that fails is missing, and a thread that fails is a missing part',
    async (how, missing) => {
      await using team = await open()
      const thread = await team.write('incident', hoursAgo(3), 'first')
      await team.write('incident', hoursAgo(2), 'reply', thread)

      expect(await team.read('incident', undefined, () => team.fail(how, 'incident', thread))).toEqual({
        texts: ['first'],
        missing: 'part',
      })
      expect(await team.read('incident', undefined, () => team.fail(how, 'incident'))).toEqual({ texts: [], missing })
    },
  )

  test('a term reads nothing, and with `questions` no question reads the top level', async () => {
    await using team = await open()
    await using upgraded = await open({ env: { NINES_READ_THREADS: 'questions' } })
    await team.ask('incident', 'what is a quorum?')
    await upgraded.write('incident', hoursAgo(1), 'checkout is down')
    await upgraded.ask('incident', 'what did this cost?')

    expect([team.reads(), upgraded.reads()]).toEqual([0, 0])
  })
})

test("three questions in a channel with 20 threads stay within Slack's limit, and what they couldn't read holds deploys", async () => {
  const model = await startModel()
  model.says({ text: 'Nobody has said.' })
  await using team = await openWorkspace('Slack', { env: model.env })
  await team.ask('team', '/slo set checkout 99.9 30d open')
  const gate = await team.openGate()
  await team.write('incident', hoursAgo(30), 'checkout is down, all requests are failing')
  for (let nth = 0; nth < 20; nth++)
    await team.write(
      'incident',
      hoursAgo(21 - nth),
      `reply ${nth}`,
      await team.write('incident', hoursAgo(25), `topic ${nth}`),
    )
  for (let nth = 0; nth < 3; nth++) await team.ask('incident', 'how long were we down?')

  expect(team.reads()).toBeLessThan(50)
  expect(await gate()).toBe(409)
})

test("Slack's limit is for each workspace, and has room again after a minute", () => {
  let now = 0
  const limitOf = createReadLimits(undefined, () => now)
  for (let nth = 0; nth < 50; nth++) limitOf('A').count()
  now = 59_000
  expect([limitOf('A').hasRoom(), limitOf('B').hasRoom()]).toEqual([false, true])
  now = 60_000
  expect(limitOf('A').hasRoom()).toBe(true)
})
