// Socket Mode reconnects: Slack closes each socket after an hour or so.

import { expect, onTestFinished, test, vi } from 'vitest'
import { watchPauses } from '../../support/pauses.ts'
import { openBot } from '../../support/world.ts'
import { onSlack, type Running, run } from './run-bot.ts'

test(
  'a socket that Slack refreshes is followed by another, over which commands are answered',
  onSlack('socket', async (slack) => {
    await slack.slack.socket.refresh()
    const [card] = await slack.command('/concept quorum')

    expect(card).toMatchObject({ to: 'asker', how: 'posted', text: expect.stringContaining('Quorum') })
    expect(slack.slack.socket.opened()).toBe(2)
    expect(slack.problems).toEqual([])
  }),
)

test(
  'a connection that breaks off is followed by another',
  onSlack('socket', async (slack) => {
    await slack.slack.socket.breakOff()

    expect(await slack.command('/concept quorum')).toHaveLength(1)
    expect(slack.slack.socket.opened()).toBe(2)
  }),
)

test.concurrent.each([
  ['Slack fails', { status: 500, body: {} }],
  ['Slack refuses the token', { body: { ok: false, error: 'invalid_auth' } }],
  ['too many sockets are opened', { status: 429, headers: { 'retry-after': '1' }, body: {} }],
])('where %s at a refresh, that is logged and it is tried again', (_, answer) =>
  onSlack('socket', async (slack) => {
    slack.slack.api.next('apps.connections.open', answer)
    await slack.slack.socket.refresh()

    expect(await slack.command('/concept quorum')).toHaveLength(1)
    expect(slack.problems.length).toBeGreaterThan(0)
    expect(slack.slack.calls('apps.connections.open')).toHaveLength(3)
  })(),
)

test(
  'the tries after a long connection are further and further apart, and wait as long as Slack asks',
  onSlack('socket', async (slack) => {
    // The socket has been open for two minutes.
    const { now } = performance
    onTestFinished(() => void vi.restoreAllMocks())
    vi.spyOn(performance, 'now').mockImplementation(() => now.call(performance) + 120_000)
    const failed = { status: 500, body: {} }
    const limited = { status: 429, headers: { 'retry-after': '1' }, body: {} }
    for (const answer of [limited, failed]) slack.slack.api.next('apps.connections.open', answer)
    const pauses = watchPauses('adapters/slack/connection/socket.ts')
    await slack.slack.socket.refresh()

    expect(await slack.command('/concept quorum')).toHaveLength(1)
    expect(slack.slack.calls('apps.connections.open')).toHaveLength(4)
    // Slack's 1 s in place of our first 0.5 s, then our own pause has grown to 1 s.
    expect(pauses().filter((ms) => ms === 500 || ms === 1000)).toEqual([1000, 1000])
  }),
)

test(
  'a bot that stops while it opens the next socket leaves none open',
  onSlack('socket', async (slack) => {
    const held = slack.slack.api.hold('apps.connections.open')
    await slack.slack.socket.refresh()
    await held.arrived

    const stopped = slack.adapter().stop()
    held.release()
    await stopped
    await slack.slack.socket.allClosed()

    expect(slack.slack.calls('apps.connections.open')).toHaveLength(2)
  }),
)

/** Runs a bot that only answers once `release` is called. */
async function withHeldAnswer(): Promise<{ slack: Running; asked: Promise<void>; release(): void }> {
  const asked = Promise.withResolvers<void>()
  const released = Promise.withResolvers<void>()
  const bot = await openBot()
  const slack = await run('socket', async () => ({
    ...bot,
    async answer(input, asker) {
      asked.resolve()
      await released.promise
      return bot.answer(input, asker)
    },
  }))
  onTestFinished(() => slack.stop())
  return { slack, asked: asked.promise, release: released.resolve }
}

test("an answer that is on its way at Slack's warning arrives, while the next socket opens", async () => {
  const { slack, asked, release } = await withHeldAnswer()
  const opening = slack.slack.api.hold('apps.connections.open')
  const answered = slack.command('/concept quorum')
  await asked
  await slack.slack.socket.warn()
  await opening.arrived
  expect(slack.adapter().connected()).toBe(true)
  release()

  expect(await answered).toMatchObject([{ text: expect.stringContaining('Quorum') }])
  opening.release()
  await expect.poll(() => slack.slack.socket.opened()).toBe(2)
  expect(await slack.command('/concept quorum')).toHaveLength(1)
  expect(slack.problems).toEqual([])
  await slack.adapter().stop()
  await slack.slack.socket.allClosed()
})

test(
  "the old socket stays in use if the next one can't be opened after Slack's warning",
  onSlack('socket', async (slack) => {
    slack.slack.api.next('apps.connections.open', { status: 429, headers: { 'retry-after': '600' }, body: {} })
    await slack.slack.socket.warn()
    await expect.poll(() => slack.problems.join()).toContain('trying again')

    expect(await slack.command('/concept quorum')).toHaveLength(1)
    expect(slack.slack.socket.opened()).toBe(1)
  }),
)

test('an answer whose socket has broken off goes to the response URL', async () => {
  const { slack, asked, release } = await withHeldAnswer()
  const opening = slack.slack.api.hold('apps.connections.open')
  const seen = await slack.after(async () => {
    void slack.command('/concept quorum')
    await asked
    await slack.slack.socket.breakOff()
    await opening.arrived
    release()
  })
  opening.release()

  expect(seen).toMatchObject([{ to: 'asker', text: expect.stringContaining('Quorum') }])
})
