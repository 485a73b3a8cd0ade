// A language model words the answer to "can we deploy?", but the policy's minimum decides it.

import { afterAll, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'

const model = await serveModel()
afterAll(model.close)

const MINIMUM = '/slo policy min=25'

async function askAfter(seconds: number, policyIn: string, askedIn: string): Promise<string> {
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  await chat.say(`/slo set api 99.9 30d shared || /slo log api yesterday ${seconds}s`, { place: 'home' })
  await chat.say(MINIMUM, { place: policyIn })
  model.says(calls('slo ask'), wrote('Go ahead and ship it.'))
  return (await chat.say('^all things considered, can we deploy api?', { place: askedIn })).text
}

test.each([
  ['home', 'home'],
  ['home', 'other'],
  ['other', 'other'],
])('just below the minimum of the channel "%s", the channel "%s" is told to hold', async (policyIn, askedIn) => {
  expect(await askAfter(1945, policyIn, askedIn)).toMatch(
    /^Hold releases: 24\.96% of api's budget is left, .* wants 25%\.\n/,
  )
})

test("at the minimum, the model's answer stands alone", async () => {
  expect(await askAfter(1944, 'home', 'home')).toMatch(/^Go ahead/)
})

test('the hold names each SLO that is held', async () => {
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  await chat.say('/slo set api 99.9 30d || /slo set web 99.9 30d || /slo set shop 99.9 30d')
  await chat.say('^/slo log api yesterday 60m || ^/slo log web yesterday 50m')
  model.says(calls('slo ask'), wrote('Wait.'))

  expect((await chat.say('^all things considered, can we deploy api, web and shop?')).text).toMatch(
    /^Hold releases: api is over budget by 16\.8 minutes\. I can't clear web either\.\n\nWait\./,
  )
})
