// Without a language model, an open question in a review gets an honest answer.

import { expect, onTestFinished, test } from 'vitest'
import { operator } from '../../../../adapters/console/receive.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { beginDemo } from '../../../../src/cli/demo.ts'
import { demoConfig } from '../../../../src/cli/demo-team.ts'
import { open } from '../../../../src/cli/open.ts'
import { openChat } from '../../../support/channel.ts'

const REVIEW = 'incident review: api was down today 08:10 to 08:50 || cause: the push set a timeout to 300ms'

test.each(['what should we check next?', 'how do we fix this?'])(
  "%s is told that Nines can't say",
  async (question) => {
    const { text, row } = await openChat().say(`${REVIEW} || ${question}`)

    expect(text).toMatch(/^I can't work out what to do next/)
    expect(row).toEqual(['What I know so far'])
  },
)

test('a thread hears once that a language model could answer', async () => {
  const chat = openChat()

  expect((await chat.say(`${REVIEW} || what should we check next?`)).text).toContain('language model')
  expect((await chat.say('how do we fix this?')).text).not.toContain('language model')
})

test("a suspected failure gets its signs, and not another incident's postmortem", async () => {
  const asker = { ...operator(Temporal.Instant.from('2026-11-20T15:10Z')), conversation: { id: 'prompt' } }
  const { parts, ...empty } = await open(demoConfig(), {})
  onTestFinished(parts.close)
  await parts.store()
  const { bot } = await beginDemo(empty.bot, asker)
  const { reply } = await bot.answer({ say: 'is this a retry storm?' }, asker)

  expect(plainReply(reply)).toMatch(/^Retry storm, what you may see: .*several times its normal traffic/s)
})
