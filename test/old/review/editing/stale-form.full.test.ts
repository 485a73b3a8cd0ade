// A form that was opened before a colleague's change never overwrites it without asking.

import { describe, expect, test } from 'vitest'
import type { Raw } from '../../../../src/core/call.ts'
import { openChat } from '../../../support/channel.ts'

const TIMELINE = '2026-11-19\n14:02 checkout starts returning errors\n14:49 checkout recovered'

describe.each([
  ['logged', '/slo set checkout 99.9 || /slo log checkout 2026-11-19 14:02-14:49'],
  ['not logged', TIMELINE],
])('an outage that is %s', (_, start) => {
  /** Opens the form, lets a colleague say something, and sends the form with these changes. */
  async function sendStale(meanwhile: string, changes: (fields: Raw) => Raw) {
    const chat = openChat()
    await chat.say(`${start} || cause: the disk filled up`)
    const { form } = await chat.press((await chat.say('/slo review card')).tokenOf('Edit'))
    const shown = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
    await chat.say(meanwhile, { person: 'U2' })
    const card = async () => (await chat.say('/slo review card')).text
    const before = await card()
    const reply = await chat.send({ fill: form?.submit ?? '', values: { ...shown, ...changes(shown) } })
    return { chat, reply, before, card }
  }
  const cause = (fields: Raw): string => Object.keys(fields).find((name) => fields[name]?.includes('disk')) ?? ''

  test.each<[string, (fields: Raw) => Raw, RegExp]>([
    ['/slo edit end=14:55', () => ({ end: '2026-11-19 15:02' }), /60 minutes|1 hour/],
    ['/slo edit severity=SEV1', () => ({ severity: 'SEV3' }), /SEV3/],
    ['/slo edit share=30%', () => ({ phases: '14:02-14:20\n14:20-14:49 50%' }), /phases|50%/],
    ['/slo edit phases="14:02-14:20; 14:20-14:49 50%"', () => ({ end: '2026-11-19 15:02' }), /15:02/],
    ['/slo line cause 1: a log filled the disk', (fields) => ({ [cause(fields)]: 'a full volume' }), /a full volume/],
  ])('after "%s" the form asks, and "Use mine" saves it', async (meanwhile, changes, saved) => {
    const { chat, reply, before, card } = await sendStale(meanwhile, changes)

    expect(reply).toMatchObject({ labels: ['Use mine', 'Keep theirs'], wrong: undefined })
    expect(await card()).toBe(before)
    await chat.press(reply.tokenOf('Use mine'))
    expect(await card()).toMatch(saved)
  })

  test('"Keep theirs" saves the other fields', async () => {
    const changes = { end: '2026-11-19 15:02', title: 'Full disk' }
    const { chat, reply, card } = await sendStale('/slo edit end=14:55', () => changes)

    expect(reply.text).toContain("Ended: it's now “2026-11-19 14:55”, and yours is “2026-11-19 15:02”.")
    await chat.press(reply.tokenOf('Keep theirs, save the rest'))
    expect(await card()).toMatch(/Full disk.*53 minutes/s)
  })

  test('of two forms that are sent at once, the second asks', async () => {
    const chat = openChat()
    await chat.say(start)
    const { form } = await chat.press((await chat.say('/slo review card')).tokenOf('Edit'))
    const send = (severity: string) =>
      chat.send({ fill: form?.submit ?? '', values: { severity } }, { person: severity })
    const replies = await Promise.all([send('SEV1'), send('SEV2')])

    expect(replies.filter(({ labels }) => labels.includes('Use mine'))).toHaveLength(1)
  })

  test('"Use mine" asks again after another change', async () => {
    const { chat, reply } = await sendStale('/slo edit end=14:55', () => ({ end: '2026-11-19 15:02' }))
    await chat.say('/slo edit end=14:57', { person: 'U2' })

    expect((await chat.press(reply.tokenOf('Use mine'))).text).toContain("it's now “2026-11-19 14:57”")
  })

  test.each<[string, Raw]>([
    ['/slo edit end=14:55', { end: '2026-11-19 14:55' }],
    ['/slo edit end=14:55', { share: '50%' }],
    ['/slo edit zone=Asia/Tokyo', { end: '2026-11-19 14:55' }],
    ['fix: rolled back', { fix: 'added a disk' }],
  ])('after "%s", %j needs no question', async (meanwhile, changes) => {
    const { reply } = await sendStale(meanwhile, () => changes)

    expect(reply.answer.type).toBeOneOf(['incident', 'timeline', 'review-lines'])
  })
})
