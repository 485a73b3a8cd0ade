// Only its thread leads to a review that isn't logged, so the thread never leaves it without a way back.

import { describe, expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const EARLIER = '/slo set api 99.9 || /slo log api 2026-11-02 10:00-10:20 || cause: a bad deploy'
const ONLY_LINES = `${EARLIER} || ^cause: a full disk`
const TOLD = `${EARLIER} || ^/slo tell when=14:02-14:49 || cause: a full disk`
const timelineOn = (day: string): string => `${day} UTC\n09:00 api is down\n09:30 api recovered`
const BACK = 'Go back to it'

describe.each([
  ['only lines', ONLY_LINES],
  ['an outage', TOLD],
])('a review with %s', (_, review) => {
  test.each([
    'what caused #1?',
    '/slo postmortem 1',
    '/slo edit 1 end=10:30',
    '/slo edit 1 end=10:30 || undo',
    '/slo remove 1 || undo',
    '/slo set api 99.95 || /slo api || /slo edit 1 end=10:30',
    '/slo note incident=1 kind=fix text=reboot || undo',
    '/slo note incident=1 kind=fix text=reboot',
  ])('keeps its thread after “%s”', async (message) => {
    const { lines } = await played(`${review} || ${message}`)

    expect(await lines('cause')).toMatchObject([{ text: 'a full disk' }])
  })

  test('is one press away after its thread goes on to a logged incident', async () => {
    const { reply, press, lines } = await played(`${review} || let's review #1`)
    expect(reply.text).toMatch(/This thread's earlier (outage is still unconfirmed|review isn't logged)/)
    expect(await lines('cause')).toMatchObject([{ text: 'a bad deploy' }])

    expect((await press(BACK)).labels).not.toContain(BACK)
    expect(await lines('cause')).toMatchObject([{ text: 'a full disk' }])
  })
})

test("a thread goes back and forth between its review and another day's timeline", async () => {
  const { chat, reply, record } = await played(`${TOLD} || ${timelineOn('2026-11-10')}`, BACK)
  expect(await record()).toMatchObject({ incidents: [{ seconds: 47 * 60 }], lines: [{ text: 'a full disk' }] })

  await chat.press(reply.tokenOf(BACK))
  expect(await record()).toMatchObject({ incidents: [{ seconds: 30 * 60 }] })
})

test('a timeline that needed a press gets the thread too, but an old press asks first', async () => {
  const { chat, reply, press, record } = await played(`${TOLD} || ${timelineOn('10/11/2026')}`)
  await chat.say('fix: a bigger disk')
  const again = await press(reply.labels[0] ?? '')
  expect(again.text).toContain('That has changed since')

  expect((await chat.press(again.tokenOf('Yes'))).labels).toContain(BACK)
  expect(await record()).toMatchObject({ incidents: [{ seconds: 30 * 60 }] })
})

test('there is no way back to a review that was removed since', async () => {
  const { chat, press } = await played(`${TOLD} || let's review #1`, BACK)
  expect((await chat.agree('start over')).labels).not.toContain(BACK)

  expect((await press(BACK)).answer.code).toBe('changed-since')
})
