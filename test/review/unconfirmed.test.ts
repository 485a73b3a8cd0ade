// A correction that was asked about and never answered stands under every later figure, until it's settled.

import { describe, expect, test } from 'vitest'
import { openChat } from '../support/chat.ts'

const ASKED = 'Did it run from 14:02 to 15:00?'
const DOUBTFUL = 'grafana shows pods healthy only at 15:00'
const LOGGED = '/slo set api 99.9 || log 14:02-14:49'

describe.each([
  ['that is logged', LOGGED],
  ['that is only told', '/slo set api 99.9 || down 14:02-14:49'],
  ['without a saved SLO', 'down 14:02-14:49, slo 99.9 || root cause: dns'],
  ['without any SLO', 'down 14:02-14:49 yesterday'],
])('of an outage %s', (_, opening) => {
  async function ignored() {
    const chat = openChat()
    const question = await chat.say(`${opening} || ${DOUBTFUL}`)
    await chat.say('what is a split brain?')
    return { chat, question }
  }

  test.each(['how long was it?', 'catch me up', 'write the postmortem'])('is asked again under %j', async (said) => {
    const { text, labels } = await (await ignored()).chat.say(said, { person: 'another' })

    expect(text).toContain('47 minutes')
    expect(text).toContain(ASKED)
    expect(labels.slice(-2)).toEqual(['Yes, change it', 'No, leave it'])
    expect(labels.length).toBeLessThanOrEqual(3)
  })

  test.each([
    ['yes', '58 minutes'],
    ['no', '47 minutes'],
    ['it actually ended at 14:55', '53 minutes'],
  ])('is settled by %j', async (said, length) => {
    const { chat } = await ignored()
    const { text } = await chat.say(`how long was it? || ${said} || how long was it?`)

    expect(text).toContain(length)
    expect(text).not.toContain('unconfirmed')
  })

  test("is applied by the first question's button, once", async () => {
    const { chat, question } = await ignored()
    await chat.press(question.tokenOf('Yes'))
    await chat.say('it actually ended at 14:55')

    expect((await chat.press(question.tokenOf('Yes'))).text).toContain('settled since')
    expect((await chat.say('how long was it?')).text).toContain('53 minutes')
  })
})

test("the postmortem's file holds only what is confirmed", async () => {
  const { answer } = await openChat().say(`${LOGGED} || ${DOUBTFUL} || write the postmortem`)

  expect(answer.markdown).toContain('14:49')
  expect(answer.markdown).not.toContain('15:00')
})

test("it isn't repeated where it changes nothing", async () => {
  const chat = openChat()
  await chat.say(`/slo set web 99.5 || ${LOGGED.replace('log', 'log api')} || ${DOUBTFUL}`)

  for (const said of ['what is a quorum?', 'how is web doing?', "what's still open?", '/calc quorum 5'])
    expect((await chat.say(said)).text, said).not.toContain('unconfirmed')
  expect((await chat.say('how is api doing?')).text).toContain(ASKED)
})

test('a time and a share are settled one after the other', async () => {
  const chat = openChat()
  const both = await chat.say(`${LOGGED} || ${DOUBTFUL} || welp, datadog says 50%, I lowballed it || what's left?`)
  expect(both.text).toContain('2 things are unconfirmed')

  expect((await chat.say('yes')).text).toContain(ASKED)
  expect((await chat.say('yes')).text).not.toContain('unconfirmed')
  expect(await chat.spent('api')).toBe(29)
})

test("a share in a timeline's line stays open when the outage is logged", async () => {
  const chat = openChat()
  const logged = await chat.say(
    '/slo set api 99.9 || 14:00 errors start, 30% of requests failing\n14:10 paged\n14:50 recovered || log it',
  )
  expect([logged.text, await chat.spent('api')]).toEqual([expect.stringContaining('Did it hit 30% of requests?'), 50])

  await chat.press(logged.tokenOf('Yes, change it'))
  expect(await chat.spent('api')).toBe(15)
})

test('a yes does what was asked, even if the review would read the value another way', async () => {
  const chat = openChat()
  const question = await chat.say(`${LOGGED} || Agents could only log in from 15:00, so we should count it until then`)

  expect(question.text).toContain('(from 15:00)')
  expect((await chat.press(question.tokenOf('Yes'))).text).toContain('47 minutes, today 15:00')
})

test('somebody who may not write changes nothing by the button', async () => {
  const chat = openChat()
  const question = await chat.say(`${LOGGED} || ${DOUBTFUL}`)
  await chat.press(question.tokenOf('Yes'), { person: 'guest', readOnly: 'Not here.' })

  expect(await chat.spent('api')).toBe(47)
})
