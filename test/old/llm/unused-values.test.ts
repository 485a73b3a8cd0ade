// A model's calculation gives no verdict beside an unused value that could change it.

import { afterAll, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'

const model = await serveModel()
const { bot } = await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' }, {}, remembering())
afterAll(model.close)

async function ask(message: string, outages: string) {
  const chat = openChat({}, bot)
  model.says(calls(`budget left target=99.9 outages="${outages}"`))
  const reply = await chat.send({ say: message })
  expect(model.requests).toHaveLength(1)
  return { chat, reply }
}

test.each([
  ['hm, we lost 20 minutes and later another 15 minutes. ok at 99.9?', '20m', 'spentSeconds', [2100, 1200]],
  ['hm, 30% of users were out for 20 minutes. ok at 99.9?', '20m', 'spentSeconds', [360, 1200]],
  [
    '3,000 errors before the outage plus 80,000 during it, 100M requests, slo 99.9. budget used?',
    '3000 of 100M',
    'badEvents',
    [83_000, 3000],
  ],
])('offers the sum with the value and without it: %s', async (message, outages, field, figures) => {
  for (const [nth, figure] of figures.entries()) {
    const { chat, reply } = await ask(message, outages)
    expect(reply.answer.type, reply.text).toBe('refusal')
    expect(reply.labels).toContain('Fill it in')
    expect((await chat.press(reply.tokenOf(reply.labels[nth] ?? ''))).answer).toMatchObject({ [field]: figure })
  }
})

test.each([
  ['hm, out for 20 minutes, and we were paged after 4 minutes. ok at 99.9?', '20m'],
  ['hm, out for 20 minutes with the cpu at 95%. ok at 99.9?', '20m'],
  ['hm, out for 20 minutes. ok at 99.9 over 30 days?', '20m'],
  ['hm, it went down at 14:00 for 20 minutes. ok at 99.9?', '20m'],
  ['hm, down 14:00-14:20, so 20 minutes. ok at 99.9?', '20m'],
  ['hm, 3,000 of 100M requests failed with a 503 on 12 hosts. ok at 99.9?', '3000 of 100M'],
])("answers if the value can't matter: %s", async (message, outages) => {
  const { reply } = await ask(message, outages)
  expect(reply.text).toContain("You've used")
})

test('a what-if on a saved SLO asks too', async () => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 || /slo log api yesterday 14:00-14:05')
  model.says(calls('slo what-if length=20m'))
  const reply = await chat.say('what if it had been 20 minutes and later another 15 minutes?')

  expect(reply.answer.type, reply.text).toBe('refusal')
  expect((await chat.press(reply.tokenOf('Ignore “15 minutes”'))).answer).toMatchObject({ spentSeconds: 1200 })
})

test.each([
  ['hm, 3h outage, and Mo reckons 2h was kind of maintenance. ok at 99.9?', 'Part of it', 3600],
  ['hm, 3h outage, and Mo reckons 2h was kind of maintenance. ok at 99.9?', 'On top of it', 10_800],
])('asks whether planned work was a part of the outage: %s %s', async (message, label, seconds) => {
  const chat = openChat({}, bot)
  model.says(calls('budget left target=99.9 outages=3h excluded=2h'))
  const { tokenOf } = await chat.send({ say: message })

  expect((await chat.press(tokenOf(label))).answer.spentSeconds).toBe(seconds)
})

test.each(['3h', '1h'])('the planned part comes off once if the model gives %s as the outage', async (outages) => {
  model.says(calls(`budget left target=99.9 outages=${outages} excluded=2h`))
  const { answer } = await openChat({}, bot).send({
    say: 'hm, down three hours of which two were planned. ok at 99.9?',
  })

  expect(answer.spentSeconds).toBe(3600)
})

test.each([
  ['today', '', { windowSeconds: 86_400 }],
  ['per sprint', '', { type: 'refusal' }],
  ['per sprint of 10 days', ' window=10d', { windowSeconds: 864_000 }],
])("30 days don't replace “%s” in a model's call", async (period, window, expected) => {
  model.says(calls(`budget left target=99.9${window}`))
  const { answer } = await openChat({}, bot).send({ say: `hm, how much wiggle room does 99.9 give us ${period}?` })

  expect(answer).toMatchObject(expected)
})
