// People see that Nines is working while it waits for the model.

import { afterAll, expect, test } from 'vitest'
import { CHANNEL, GUILD } from '../../adapters/discord/world.ts'
import * as people from '../adapters/discord/people.ts'
import { after, running } from '../adapters/discord/run-bot.ts'
import { mentioned, run } from '../adapters/slack/run-bot.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'

const model = await serveModel()
afterAll(model.close)
model.says(calls('budget left target=99.5 outages=12m'))
const ASKED = 'wibble 99.5 wobble 12 minutes?'

test("on Slack by the thread's status, which is cleared again", async () => {
  const { bot } = await openModelBot({ ...model.env, SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1' })
  const { slack, event, stop } = await run('http', async () => bot)
  for (const text of ['quorum', ASKED])
    await event('app-mention', { text: mentioned(text), channel: slack.api.channel, thread_ts: '1795338000.000100' })

  await expect
    .poll(() => slack.calls('assistant.threads.setStatus').map(({ body }) => [body.thread_ts, body.status]))
    .toEqual([
      ['1795338000.000100', 'is thinking...'],
      ['1795338000.000100', ''],
    ])
  await stop()
})

test('on Discord by typing', async () => {
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_WORKSPACES: GUILD })
  await using program = await running({ bot })
  for (const text of ['quorum', ASKED]) await after(program, 'MESSAGE_CREATE', people.mention(text))

  const typed = program.discord.requests.filter(({ path }) => path.endsWith(`/channels/${CHANNEL}/typing`))
  expect(typed).toHaveLength(1)
})
