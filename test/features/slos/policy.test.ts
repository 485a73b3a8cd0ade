// A policy's minimum decides a deploy. Words alone may stop releases while there's still budget, so no verdict says yes beside them.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const POLICY = '/slo policy Only fixes ship below 25% left.'
const SPENT = '/slo set api 99.9 30d || /slo log api yesterday 38m'

test.each(['/slo deploy'])('"%s" gets the share that is left and the policy', async (question) => {
  const { text } = await openChat().say(`${SPENT} || ${POLICY} || ^${question}`)

  expect(text).toMatch(/^That depends.*Your policy: Only fixes ship below 25% left\./s)
  expect(text).not.toMatch(/\b(?:Yes|No|Now)[,.]/)
})

test('several SLOs get the least share', async () => {
  const { text } = await openChat().say(`${SPENT} || /slo set web 99 30d || ${POLICY} || ^/slo deploy`)

  expect(text).toMatch(/^That depends/)
})

test('without a policy the verdict is a yes, and over budget it is a no with or without one', {
  tags: 'guessing',
}, async () => {
  const chat = openChat()

  expect((await chat.say(`${SPENT} || ^can we deploy?`)).text).toMatch(/^Yes, you can deploy/)
  expect((await chat.say(`/slo log api today 20m || ${POLICY} || ^can we deploy?`)).text).toMatch(/^No, hold/)
})

const PLAIN = '/slo policy Below 25% of the budget left, only fixes ship.'
const gate = (chat: ReturnType<typeof openChat>, raw = {}) =>
  chat.send({ call: { command: 'slo', form: 'gate', raw } })

// The budget is 2,592 seconds, so 25% is left after 1,944.
test.each([
  [1945, false, /^No, hold releases\. Your policy needs 25%/],
  [1944, true, /^Yes, you can deploy/],
  [1943, true, /^Yes, you can deploy/],
])(
  'after %i seconds, chat, the command and the gate agree',
  { tags: 'guessing' },
  async (seconds, allowed, verdict) => {
    const chat = openChat()
    await chat.say(`/slo set api 99.9 30d || /slo log api yesterday ${seconds}s || ${PLAIN}`)

    for (const question of ['^can we deploy?', '^/slo deploy api']) {
      const { text } = await chat.say(question)
      expect(text).toMatch(verdict)
    }
    expect((await chat.say('^are we in a release freeze?')).text).toMatch(
      allowed ? /^You don't need a freeze/ : /^Freeze releases/,
    )
    expect((await gate(chat)).answer).toMatchObject({ allowed, minRatio: 0.25 })
  },
)

test("the gate's own minimum goes before the policy's", async () => {
  const chat = openChat()
  await chat.say(`${SPENT} || ${PLAIN}`)

  expect((await gate(chat, { min: '10' })).answer).toMatchObject({ allowed: true, minRatio: 0.1 })
})

test('an unconfirmed outage that would cross the minimum holds the deploy in other threads', {
  tags: 'guessing',
}, async () => {
  const chat = openChat()
  await chat.say(`/slo set api 99.9 30d || ${PLAIN} || ^api was down today 14:00-14:35, all requests failed`)

  expect((await chat.say('^/slo deploy')).text).toMatch(/^That depends on #1\..* less than 25% of the budget is left/)
  expect((await gate(chat)).answer).toMatchObject({ allowed: false, reason: 'unconfirmed' })
})

test("another channel goes by the minimum of the SLO's own", { tags: 'guessing' }, async () => {
  const chat = openChat()
  await chat.say(`/slo set api 99.9 30d shared || /slo log api yesterday 38m || ${PLAIN}`)

  expect((await chat.say('^can we deploy api?', { place: 'other' })).text).toMatch(
    /^No, hold releases\. Its team's policy needs 25%/,
  )
})

test.each([
  ['Below 25% spent, anything ships.', undefined, 'Say no below 75% left'],
  ['Below 80% consumption, anything ships.', undefined, 'Say no below 20% left'],
  ['Over 80% used, only fixes.', undefined, 'Say no below 20% left'],
  ['Below 50% we review, below 10% we freeze.', undefined, 'Say no below 10% left'],
  ['Below 25%, only fixes. No deploys on Fridays.', undefined, 'Say no below 25% left'],
  ['Below 99% uptime we freeze', undefined, 'Set a minimum'],
  ['Below 12.5% we freeze', undefined, 'Set a minimum'],
  ['No deploys on Fridays.', undefined, 'Set a minimum'],
])('the policy "%s" gets the minimum %s', async (words, minRatio, label) => {
  const { answer, labels } = await openChat().say(`${SPENT} || /slo policy ${words}`)

  expect(answer.minRatio).toBe(minRatio)
  expect(labels).toContain(label)
})

test.each(['abc', '120', '0.25', '-5'])('min=%s is refused, and changes nothing', async (min) => {
  const chat = openChat()

  expect((await chat.say(`${SPENT} || ${PLAIN} || /slo policy min=${min}`)).answer.type).toBe('refusal')
  expect((await chat.say('/slo policy')).answer.minRatio).toBe(0.25)
})

test('a minimum needs no words', async () => {
  expect((await openChat().say(`${SPENT} || /slo policy min=10 || ^/slo deploy`)).text).toMatch(
    /^Yes, you can deploy/,
  )
})

test('"min 10" sets the minimum, and keeps the words', async () => {
  const { answer } = await openChat().say(`${SPENT} || ${PLAIN} || /slo policy min 10`)

  expect(answer).toMatchObject({ minRatio: 0.1, text: expect.stringContaining('only fixes ship') })
})

test('"are we within policy?" goes by the minimum, and not by the target', async () => {
  expect((await openChat().say(`${SPENT} || ${PLAIN} || ^are we within policy?`)).text).toMatch(
    /^No, hold releases\. Your policy needs 25%/,
  )
})

test('the minimum holds for an SLO that counts events', { tags: 'guessing' }, async () => {
  const chat = openChat()
  await chat.say(
    `/slo set api 99.9 30d traffic=1000000/30d || /slo log api yesterday 10:00-10:20 failed=800 || ${PLAIN}`,
  )

  expect((await chat.say('^can we deploy?')).text).toMatch(/^No, hold releases\. Your policy needs 25%/)
  expect((await gate(chat)).answer).toMatchObject({ allowed: false, reason: 'budget' })
})

test.each([
  ['We talk about it on Monday.', 'Drop the minimum', undefined],
  ['Only fixes ship below 10% left.', 'Say no below 10% left', 0.1],
])('the new words "%s" keep the minimum until somebody presses %s', async (words, label, minRatio) => {
  const chat = openChat()
  const { tokenOf } = await chat.say(`${SPENT} || ${PLAIN} || /slo policy ${words}`)
  expect((await gate(chat)).answer).toMatchObject({ allowed: false, minRatio: 0.25 })

  const { answer } = await chat.press(tokenOf(label))
  expect([answer.text, answer.minRatio]).toEqual([words, minRatio])
})

test.each([
  'api min=10',
  'api 10',
  'for api min 10',
  'api Below 10% of the budget left, only fixes ship.',
  'web min=10',
  'slo=api min=10',
  'minimum=10',
  'Only fixes threshold=10',
])('"/slo policy %s" changes nothing', async (line) => {
  const chat = openChat()
  const before = await chat.say(`${SPENT} || ${PLAIN}`)

  expect((await chat.say(`/slo policy ${line}`)).answer.type).toBe('refusal')
  expect((await chat.say('/slo policy')).answer).toEqual(before.answer)
})

test("a minimum for one SLO is a press away from being all SLOs'", async () => {
  const chat = openChat()
  const { tokenOf } = await chat.say(`${SPENT} || ${PLAIN} || /slo policy api min=10`)

  expect((await chat.press(tokenOf('Set it for all SLOs'))).answer).toMatchObject({
    minRatio: 0.1,
    text: expect.stringContaining('only fixes'),
  })
})

test('an old button asks before it drops a newer minimum', async () => {
  const chat = openChat()
  const { tokenOf } = await chat.say(`${SPENT} || ${PLAIN} || /slo policy We talk about it on Monday.`)
  await chat.say('/slo policy min=40')

  expect((await chat.press(tokenOf('Drop the minimum'))).text).toContain('The minimum is 40% now.')
  expect((await gate(chat)).answer).toMatchObject({ allowed: false, minRatio: 0.4 })
})
