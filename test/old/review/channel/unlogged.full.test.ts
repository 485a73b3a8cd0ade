// An incident that isn't logged is a row of its review, on both engines.

import { describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { DAY_MS, direct, ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const NOW = FRIDAY.now.epochMilliseconds
const FROM = Date.parse('2026-11-20T13:02:00Z')
const ASIDE = { conversation: { id: 'aside' } }

async function open(config: StoreConfig) {
  const parts = remembering({ store: config })
  onTestFinished(parts.close)
  const store = await parts.store()
  const chat = openChat({ workspace: 'W1' }, await openBot(parts))
  await chat.send({ command: '/slo set api 99.9 30d' }, ASIDE)
  return {
    ...chat,
    store,
    call: (form: string, raw: Record<string, string>) => chat.send({ call: { command: 'slo', form, raw } }),
    seconds: async () =>
      ((await chat.say('/slo review card')).answer.incidents as { seconds: number }[]).map((each) => each.seconds),
    rows: () => direct(config, 'select outages from unlogged_incidents where removed = 0'),
    thread: async () => String((await direct(config, "select question from threads where thread = 'T0'"))[0]?.question),
  }
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('its row holds it, and logging moves it and its lines until that is undone', async () => {
    const { call, say, press, rows, thread, spent, seconds } = await open(await fresh())
    await call('tell', { when: '14:02-14:49' })
    await say('cause: a full disk')
    expect(await rows()).toHaveLength(1)
    expect(JSON.parse(await thread()).subject.told).toEqual([])

    const logged = await say('log it')
    expect([await rows(), await spent('api')]).toEqual([[], 47])
    expect((await say('/slo postmortem 1', ASIDE)).answer.markdown).toContain('a full disk')

    expect((await press(logged.tokenOf('Undo'))).text).toContain("It's still in this review")
    expect([(await rows()).length, await spent('api'), await seconds()]).toEqual([1, 0, [47 * 60]])
    expect((await say('/slo review cause')).text).toContain('a full disk')
  })

  test('starting over deletes it with its lines, so nobody is reminded of its actions', async () => {
    const { call, say, rows } = await open(await fresh())
    await say('/slo tell when=10:00-10:05 || action: rotate the logs', ASIDE)
    await call('tell', { when: '14:02-14:49' })
    await say('action: add a disk alert')
    await call('start-over', {})
    expect(await rows()).toHaveLength(1)
    const { text } = await say('/slo actions', { conversation: { id: 'actions' } })
    expect([text.includes('rotate the logs'), text.includes('a disk alert')]).toEqual([true, false])
  })

  test('starting over keeps what is logged', async () => {
    const { call, say } = await open(await fresh())
    await call('tell', { when: '14:02-14:49' })
    await say('cause: a full disk || log it')
    await call('start-over', {})
    expect((await say('/slo postmortem 1', ASIDE)).answer.markdown).toContain('a full disk')
  })

  test("it's in none of the ledger's figures or exports", async () => {
    const { call, say, spent } = await open(await fresh())
    await call('tell', { when: '14:02-14:49' })
    await say('cause: a full disk')
    expect(await spent('api')).toBe(0)
    for (const line of ['/slo incidents', '/slo export csv', '/slo report', '/slo similar full disk', '/slo'])
      expect(JSON.stringify({ ...(await say(line, ASIDE)).answer, markdown: '' }), line).not.toMatch(/2820|14:02|13:02/)
    expect((await say('/slo export csv', ASIDE)).text).not.toMatch(/47|14:02|13:02/)
  })

  test.each(['tell', 'log'])('corrections after %s are undone in turn, and never out of it', async (form) => {
    const { call, press, seconds } = await open(await fresh())
    await call(form, { when: '14:02-14:49' })
    const [first, second] = [await call('edit', { end: '14:55' }), await call('edit', { end: '15:02' })]
    expect((await press(first.tokenOf('Undo'))).answer.code).toBe('changed-since')
    await press(second.tokenOf('Undo'))
    await press(first.tokenOf('Undo'))
    expect(await seconds()).toEqual([47 * 60])

    await call('edit', { end: '15:10' })
    expect((await press(first.tokenOf('Undo'))).answer.code).toBe('changed-since')
  })

  test('an outage that a calculation adds is an edit, with its Undo', async () => {
    const { call, press, seconds } = await open(await fresh())
    await call('tell', { when: '10:00-10:05' })
    const added = await call('would', { name: 'api', outages: '10:00-10:05; 14:02-14:49' })
    expect(await seconds()).toEqual([5 * 60, 47 * 60])

    await press(added.tokenOf('Undo'))
    expect(await seconds()).toEqual([5 * 60])
  })

  test('it stays until somebody logs or dismisses it', async () => {
    const { call, store, rows } = await open(await fresh())
    await call('tell', { when: '14:02-14:49' })
    await store.deleteExpired(NOW + 400 * DAY_MS)
    expect(await rows()).toHaveLength(1)
  })

  describe('a thread of 1.2.0, which holds it itself', () => {
    const review = 'UdmmdwuBJB'
    async function released() {
      const chat = await open(await fresh())
      const subject = { slo: 'api', review, incidents: [], told: [{ seconds: 3180, from: FROM, day: '2026-11-20' }] }
      await chat.store.threads.keep(
        { workspace: 'W1', place: 'C1', thread: 'T0' },
        JSON.stringify({ version: 2, subject }),
        NOW,
      )
      return chat
    }

    test('is converted once, even by two people at once, and can be logged', async () => {
      const { say, rows, thread, spent } = await released()
      await Promise.all([say('cause: a full disk'), say('/slo edit share=50%', { person: 'U2' })])
      expect(await rows()).toHaveLength(1)
      expect(JSON.parse(await thread()).subject.told).toEqual([])
      await say('log it')
      expect(await spent('api')).toBe(26.5)
    })

    test('takes the Undo of that release, once', async () => {
      const { send, seconds } = await released()
      const [before, after] = ['47m', '53m'].map((length) => `2026-11-20 13:02 UTC for ${length}`)
      const call = sloCall('undo-lines', { review, before, after })
      expect((await send({ call })).text).toContain('Restored: 47 minutes')
      expect(await seconds()).toEqual([47 * 60])
      expect((await send({ call })).answer.code).toBe('changed-since')
    })

    test('keeps a correction, whatever outage an old button carries', async () => {
      const { call, send, spent } = await released()
      await call('edit', { end: '14:49' })
      const old = sloCall('log-review', { review, name: 'api', told: '2026-11-20 13:02 UTC for 53m' })
      await send({ call: old }, ASIDE)
      expect(await spent('api')).toBe(47)
    })
  })
})
