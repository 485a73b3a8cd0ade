// A member's sentence goes into an unlogged review at once. A guest's, an outsider's or a forwarded one doesn't, and never counts by itself.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { openChat } from '../../support/channel.ts'

const SENDERS: Record<string, (said: string) => Partial<Asker>> = {
  'a guest': () => ({ person: 'U2', isRestricted: async () => true }),
  'an outsider': () => ({ person: 'U2', isOutsider: true }),
  'a forward': (forwarded) => ({ forwarded }),
}

async function openChannel() {
  const chat = openChat({ direct: false })
  await chat.say('/slo set checkout 99.9 30d')
  return chat
}

describe.each(Object.entries(SENDERS))('from %s', (_, sender) => {
  test.each([
    'actually it was closer to half',
    'it ended at 14:55',
    'Ben will add jittered backoff by friday',
    'root cause was the new retry loop hammering the db. Ben will add jittered backoff by friday',
    'actually it was closer to half. what did that cost us?',
  ])('%j waits for Yes', async (said) => {
    const chat = await openChannel()
    await chat.send({ call: sloCall('facts', { day: 'yesterday', start: '14:05', end: '14:41', share: '25%' }) })
    async function state() {
      const { lines } = (await chat.say('/slo review')).answer
      return { lines, spent: (await chat.say('how much budget is left?')).answer.spentSeconds }
    }
    const untouched = { lines: [], spent: 9 * 60 }
    const asked = await chat.say(said, sender(said))

    expect(asked.labels, asked.text).toContain('Yes')
    expect(await state()).toEqual(untouched)
    await chat.press(asked.tokenOf('Yes'))
    expect(await state()).not.toEqual(untouched)
  })

  test("a report doesn't begin a review", async () => {
    const chat = await openChannel()
    const said = 'we had an incident on checkout yesterday, errors started 14:05 and it recovered by 14:41'
    await chat.say(said, sender(said))

    expect((await chat.say('how much budget is left?')).answer.spentSeconds).toBe(0)
    expect((await chat.say('/slo review')).answer.type).toBe('refusal')
  })
})
