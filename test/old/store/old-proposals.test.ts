// A Yes of version 1.4 may quote a document without naming it, so no press renews it. Other stored buttons last while they're used.

import { expect, test } from 'vitest'
import { type CallPress, encodeStored } from '../../../src/core/buttons.ts'
import { allOf, homeCall, sloCall } from '../../../src/core/call.ts'
import { openArchive } from '../documents/archive.ts'
import { FRIDAY } from '../../support/channel.ts'

const text = 'The gateway ran out of connections, because its pool was sized for half of the traffic that it got'
const note = sloCall('note', { text, kind: 'cause' })

test.each<[string, CallPress, boolean]>([
  ['a Yes to a line', { act: 'answer', call: note }, true],
  ['a Yes to several changes', { act: 'answer', call: allOf([note, sloCall('tell', { when: '20m' })]) }, true],
  ['a Yes that asks again', { act: 'answer', call: sloCall('note', { text, kind: 'title' }), digest: 'stale0' }, true],
  ['another button with that line', { act: 'call', call: note }, false],
  ['an answer that only reads', { act: 'answer', call: homeCall('search', { words: text }) }, false],
])('%s, pressed on day 80 and on day 91', async (_, press, expires) => {
  const { chat, parts } = await openArchive({})
  const onDay = (day: number) => ({ workspace: 'W1', now: FRIDAY.now.add({ hours: 24 * day }) })
  const { token, hash, text: stored } = encodeStored(press)
  await (await parts.store()).calls.keep('W1', hash, stored, FRIDAY.now.epochMilliseconds)
  await chat.say('title: The first outage', onDay(80))

  expect((await chat.press(token, onDay(80))).text).not.toContain('expired')
  expect((await chat.press(token, onDay(91))).text.includes('expired')).toBe(expires)
})
