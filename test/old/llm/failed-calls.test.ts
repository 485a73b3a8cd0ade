// A question gets an answer, even if the translator's calls are no good.

import { afterAll, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'

const model = await serveModel()
afterAll(model.close)

async function ask(message: string, ...script: Parameters<typeof model.says>): Promise<string> {
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  await chat.say('/slo set api 99.9 30d || /slo log api yesterday 60m')
  model.says(...script)
  return (await chat.say(`^${message}`)).text
}

test('the writer answers if a call fails its repair too', async () => {
  const faulty = calls('slo report colour=red')

  expect(await ask('so was it a rough ride for us lately?', faulty, faulty, wrote('It was.'))).toMatch(/^It was\./)
})

test("the writer doesn't stand in for a change", async () => {
  const faulty = calls('slo log colour=red')

  expect(await ask('put that wobble on the books', faulty, faulty, wrote('Done.'))).not.toContain('Done.')
})

test('a question on deploying gets the verdict, though the translator has no call', async () => {
  expect(await ask('all things considered, can we deploy api?', calls(''), wrote('Wait.'))).toMatch(/hold releases/i)
})

test('a draft can cover a rolling period', async () => {
  const text = await ask('/slo write team period=14d', wrote('Agenda: the outage of api.'))

  expect(text).toContain('Agenda: the outage of api.')
  expect(model.requests.at(-1)?.[1]).toMatch(/#1.*the period "14d"/s)
})

test.each([
  [
    'once, by the writer',
    wrote('Wait for now.'),
    /^Hold releases.*Wait for now\.(?!.*go on with)/s,
    /^Saved(?!.*Over budget)/s,
  ],
  ['after the yes, if the writer fails', 500, /Then I'll go on with your question/, /Over budget/],
])('a question beside a policy is answered %s', async (_, written, first, second) => {
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  await chat.say('/slo set api 99.9 30d || /slo log api yesterday 60m')
  model.says(calls('slo policy min=50; slo deploy name=api'), written)
  const reply = await chat.say('^our rule is no deploys below 50% of the budget. can we ship api?')

  expect(reply.text).toMatch(first)
  expect((await chat.press(reply.tokenOf('Yes'))).text).toMatch(second)
})

test('the writer answers if a report refuses its period', async () => {
  const refused = calls('slo report period="the quarter"')

  expect(await ask('how did the quarter go?', refused, refused, wrote('Badly.'))).toMatch(/^Badly\.(?!.*window)/s)
})
