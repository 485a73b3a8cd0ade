// If Slack refuses the status line, whoever waits for the model gets a note where they can see it.

import { expect, onTestFinished, test } from 'vitest'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { mentioned, run } from './run-bot.ts'

// Slack doesn't show an ephemeral message in a thread that has no replies yet.
test('after a mention in the channel, the note stands in the channel', async () => {
  const model = await serveModel()
  const written = Promise.withResolvers<{ text: string }>()
  model.says(() => written.promise)
  const { bot } = await openModelBot({ ...model.env, SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1' })
  const { slack, event, stop } = await run('http', async () => bot)
  onTestFinished(async () => {
    written.resolve({ text: 'That fits.' })
    await answered
    await stop()
    model.close()
  })
  slack.api.next('assistant.threads.setStatus', { body: { ok: false, error: 'unknown_method' } })
  const answered = event('app-mention', {
    text: mentioned('wibble 99.5 wobble 12 minutes?'),
    channel: slack.api.channel,
  })

  await expect.poll(() => slack.calls('chat.postEphemeral'), { timeout: 15_000 }).toHaveLength(1)
  const [note] = slack.calls('chat.postEphemeral')
  expect([note?.body.text, note?.body.thread_ts]).toEqual(['Working on it…', undefined])
})
