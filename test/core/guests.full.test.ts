// A guest's or a forwarded sentence keeps no words and lowers no cost before a Yes. Somebody from another company changes nothing.

import { describe, expect, test } from 'vitest'
import type { Asker } from '../../src/core/asker.ts'
import { openChat } from '../support/channel.ts'

const SENDERS: Record<string, (said: string) => Partial<Asker>> = {
  'a guest': () => ({ person: 'U2', isRestricted: async () => true }),
  'a forward': (forwarded) => ({ forwarded }),
}
const OUTSIDER = { person: 'U2', isOutsider: true, readOnly: 'Only members can change that.' }
const STATEMENTS = [
  'it ended at 14:25',
  'cause: the new retry loop',
  'Ben will add jittered backoff by friday',
  'root cause was the new retry loop hammering the db. Ben will add jittered backoff by friday',
]
const UNTOUCHED = { lines: [], spent: 9 }

async function withOutage() {
  const chat = openChat()
  await chat.say('/slo set checkout 99.9 30d || /slo log checkout yesterday 14:05-14:41 25%')
  const state = async () => ({
    lines: (await chat.say('/slo review')).answer.lines,
    spent: await chat.spent('checkout'),
  })
  return { ...chat, state }
}

describe.each(Object.entries(SENDERS))('from %s', (_, sender) => {
  test.each(STATEMENTS)('%j waits for Yes', { tags: 'guessing' }, async (said) => {
    const chat = await withOutage()
    const asked = await chat.say(said, sender(said))

    expect(asked.labels, asked.text).toContain('Yes')
    expect(await chat.state()).toEqual(UNTOUCHED)
    await chat.press(asked.tokenOf('Yes'))
    expect(await chat.state()).not.toEqual(UNTOUCHED)
  })

  test("a report doesn't count outside its thread", async () => {
    const chat = await withOutage()
    const said = 'we had an incident on checkout today, errors started 10:05 and it recovered by 10:41'
    await chat.say(`^${said}`, sender(said))

    expect((await chat.say('^/slo checkout')).answer).not.toHaveProperty('unconfirmed')
  })
})

test.each(STATEMENTS)('from another company, %j changes nothing', async (said) => {
  const chat = await withOutage()
  await chat.say(said, OUTSIDER)

  expect(await chat.state()).toEqual(UNTOUCHED)
})
