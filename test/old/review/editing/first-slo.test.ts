// A channel without an SLO can log its first incident.

import { describe, expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const TIMELINE = '14:02 site down\n14:10 paged\n14:30 rollback started\n14:49 recovered'

describe('logging without an SLO', () => {
  test('asks what the service is called, and saves it', async () => {
    const { chat, reply } = await played(`${TIMELINE} || our SLO is 99.95 over 28 days || log it`)
    expect(reply.text).toContain("What's the service called? I'll save 99.95% over 28 days")
    expect((await chat.say('We just call it platform.')).text).toContain('Saved: platform is 99.95% over 28 days')
    expect(await chat.spent('platform')).toBe(47)
  })

  test('takes the name from anybody', async () => {
    const { chat } = await played(`${TIMELINE} || our SLO is 99.9 || log it`)
    const asked = await chat.say('kinesis-api', { person: 'somebody-else' })
    await chat.press(asked.tokenOf('kinesis-api'), { person: 'somebody-else' })
    expect(await chat.spent('kinesis-api')).toBe(47)
  })

  test("still takes the asker's name after somebody else's", async () => {
    const { chat } = await played(`${TIMELINE} || our SLO is 99.9 || log it`)
    await chat.say('kinesis-api', { person: 'somebody-else' })
    await chat.press((await chat.say('payments')).tokenOf('payments'))
    expect(await chat.spent('payments')).toBe(47)
  })

  test.each(['nevermind', 'dunno', "it's complicated"])('takes %j for no name', async (said) => {
    const { chat } = await played(`${TIMELINE} || our SLO is 99.9 || log it || ${said}`)
    expect((await chat.send({ command: '/slo' })).text).toMatch(
      /^Nothing is logged in this channel yet\. Save an SLO first/,
    )
  })

  test('logs the outage as it is when the answer comes', async () => {
    const { chat, press } = await played(`${TIMELINE} || our SLO is 99.9 on a rolling 30 days || log it as uploads`)
    await chat.say('it ended at 14:55')
    await press('Yes')
    expect(await chat.spent('uploads')).toBe(53)
  })

  test('saves no SLO if the outage is gone by then', async () => {
    const { chat, press } = await played(`${TIMELINE} || our SLO is 99.9 on a rolling 30 days || log it as uploads`)
    await chat.send({ command: '/slo remove' })
    expect((await press('Yes')).answer).toMatchObject({ code: 'changed-since' })
    expect((await chat.send({ command: '/slo uploads' })).answer).toMatchObject({ type: 'refusal' })
  })

  test('takes back the SLO too with Undo, and keeps the review', async () => {
    const { chat, reply, record } = await played(`${TIMELINE} || our SLO is 99.9 || log it || payments`)
    await chat.press(reply.tokenOf('Undo'))
    expect((await chat.send({ command: '/slo payments' })).answer).toMatchObject({ type: 'refusal' })
    expect(await record()).toMatchObject({ incidents: [{ seconds: 2820 }] })
    expect((await chat.say('log it || billing')).text).toContain('on billing: 47 minutes, today 14:02.')
  })

  test('asks for the target too', async () => {
    const { chat } = await played(`${TIMELINE} || log it || checkout || 99.9`)
    expect(await chat.spent('checkout')).toBe(47)
  })

  test('proposes the name that was said, and logs once for two presses', async () => {
    const { chat, reply, press } = await played(
      `${TIMELINE} || our SLO is 99.9 on a rolling 30 days || log it as uploads`,
    )
    expect(reply.text).toContain('Should I save uploads as 99.9% over 30 days')
    await press('Yes')
    await press('Yes')
    expect(await chat.spent('uploads')).toBe(47)
  })
})
