// A write is never a guess: who may confirm one, what is asked first, and the form that always works.

import { describe, expect, test } from 'vitest'
import { FRIDAY, openChat } from '../support/channel.ts'

const SET = '/slo set checkout 99.9 30d'
const later = (minutes: number) => ({ now: FRIDAY.now.add({ minutes }) })

describe('an open question', () => {
  const ASKED = `${SET} || log 47 minutes on checkout yesterday 14:02 || my bad, make that 57 minutes`

  test.each(['yes', 'sure', 'correct', 'ok', 'yep', 'do it', 'go ahead', 'yes please'])(
    'takes %j from the asker',
    async (yes) => {
      const chat = openChat()
      await chat.say(`${ASKED} || ${yes}`)

      expect(await chat.spent('checkout')).toBe(57)
      expect((await chat.say(`^our SLO for api is 99.5 || ${yes}`)).answer).toMatchObject({ saved: 'new' })
    },
  )

  test.each([
    ['from somebody else', 'yes', { person: 'U2' }],
    ['after ten minutes', 'yes', later(11)],
    ['after a no', 'no || yes', {}],
    ['after another question', 'what is a quorum? || yes', {}],
  ])('takes no yes %s', async (_, messages, more) => {
    const chat = openChat()
    expect((await chat.say(ASKED)).labels).toContain('Yes')
    await chat.say(messages, more)

    expect(await chat.spent('checkout')).toBe(47)
  })

  test("outlasts somebody else's remark", async () => {
    const chat = openChat()
    await chat.say(ASKED)
    await chat.say('lol', { person: 'U2' })
    await chat.say('yes', later(9))

    expect(await chat.spent('checkout')).toBe(57)
  })
})

test.each([
  ['scratch that', 0],
  ['no, it was 15 minutes || scratch that', 12],
  ['what is a canary release? || scratch that', 12],
  ['what is a canary release? || delete that', 12],
])('"that" reaches back one exchange: %s', async (messages, spent) => {
  const chat = openChat()
  await chat.say(`${SET} || log 12 minutes on checkout || ${messages}`)

  expect(await chat.spent('checkout')).toBe(spent)
})

test('a reason keeps the day', async () => {
  const chat = openChat()
  await chat.say(`${SET} || checkout was down 12 minutes yesterday because somebody pushed a bad config`)

  expect((await chat.say('log it')).text).toContain('12 minutes, yesterday')
})

describe('without a known zone', () => {
  const unknown = { zone: async () => undefined }

  test.each(['checkout went down at 16:45', 'log checkout 16:30-16:45', '/slo log checkout since 16:45'])(
    '%s asks once',
    async (message) => {
      const chat = openChat(unknown)
      expect((await chat.say(`${SET} || ${message}`)).answer).toMatchObject({ code: 'unknown-zone' })
      expect(await chat.spent('checkout')).toBe(0)

      await chat.say('Berlin')
      expect(await chat.spent('checkout')).toBe(15)
      expect((await chat.say('^log checkout 09:00-09:05')).answer).toMatchObject({ from: '2026-11-20T08:00:00Z' })
    },
  )

  test.each(['log checkout 14:00-14:05 UTC', 'log checkout 5 minutes yesterday', 'checkout went down 5 minutes ago'])(
    '%s needs none',
    async (message) => {
      expect((await openChat(unknown).say(`${SET} || ${message}`)).answer).toMatchObject({ seconds: 300 })
    },
  )
})

describe('the form with the numbers', () => {
  async function opened(messages: string, label: string) {
    const chat = openChat()
    const { labels, tokenOf } = await chat.say(messages)
    expect(labels.length).toBeLessThanOrEqual(3)
    const { form } = await chat.press(tokenOf(label))
    const values = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
    return {
      chat,
      values,
      submit: (more = {}) => chat.send({ fill: form?.submit ?? '', values: { ...values, ...more } }),
    }
  }

  test('holds what was read, answers in the thread, and is followed up', async () => {
    const { chat, values, submit } = await opened('down 14:02-14:49, SLO 99.9 this month', 'Change the numbers')

    expect(values).toMatchObject({
      target: '99.9',
      window: '2026-11',
      outages: '2026-11-20 14:02-14:49 Europe/Berlin',
    })
    expect((await submit()).answer).toMatchObject({ spentSeconds: 2820 })
    expect(await submit({ outages: '10m' })).toMatchObject({ to: 'place', answer: { spentSeconds: 600 } })
    expect((await chat.say('and for 99.95?')).answer).toMatchObject({ target: 0.9995, spentSeconds: 600 })
  })

  test('names the field at fault', async () => {
    const { submit } = await opened('we were down 47 minutes, are we within the SLO?', 'Fill it in')

    expect(await submit({ target: '120' })).toMatchObject({ to: 'asker', wrong: { field: 'target' } })
    expect((await submit({ target: '99.9' })).answer).toMatchObject({ spentSeconds: 2820 })
  })
})
