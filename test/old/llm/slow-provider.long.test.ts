// A long recap against a provider that is as slow and as busy as a real one, with the default settings.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { RECAP } from './recap.ts'

test('a recap arrives whole after a 529, at 50 tokens a second', { timeout: 120_000 }, async () => {
  const model = await serveModel()
  onTestFinished(model.close)
  const chat = openChat({}, (await openModelBot({ ...model.env, NINES_MODEL_TIMEOUT: '' })).bot)
  await chat.say('/slo set api 99.9')
  const tokens = RECAP.calls.length / 3
  model.says(529, () => sleep((1000 * tokens) / 50, RECAP.calls))
  model.asksToWait(2)
  await chat.say(RECAP.message)

  expect((await chat.say('/slo review')).answer).toMatchObject(RECAP.record)
})
