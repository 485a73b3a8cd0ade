// A write is never a guess: who may confirm one, what is asked first, and the form that always works.

import { describe, expect, test } from 'vitest'
import { FRIDAY, openChat } from '../../support/channel.ts'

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
    expect((await chat.say(ASKED)).answer).toMatchObject({ code: 'confirm' })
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

  test('logs once, however often it is confirmed', async () => {
    const chat = openChat()
    const asked = await chat.say(`${SET} || log checkout 20m, 10% canary`)
    await chat.say('yes')
    await chat.press(asked.tokenOf('Yes'))

    expect(await chat.spent('checkout')).toBe(20)
  })

  test('says what a new target replaces', async () => {
    expect((await openChat().say(`${SET} || ^checkout is 99.95 over 30 days`)).text).toContain('replaces 99.9%')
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

test.each([
  'log checkout 14:02-14:49 (57 min)',
  'log checkout 20 minutes last week',
  'log checkout 20 minutes, 30% of users are on mobile',
  'log checkout 20 minutes, traffic dropped to 20%',
  'log checkout 20 minutes, the cert expired on Monday',
  'log checkout 60 minutes, 20 minutes of that at 50%',
  'log checkout 5 minutes every night',
  '/slo log checkout 20m 30m',
  'log checkout 10 minutes yesterday and 5 minutes tomorrow',
])('a value without a part is asked about: %s', async (message) => {
  const chat = openChat()

  expect((await chat.say(`${SET} || ${message}`)).labels).toContain('Fill it in')
  expect(await chat.spent('checkout')).toBe(0)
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

  test('an unknown city is asked about again, and nobody else can pick the zone', async () => {
    const chat = openChat(unknown)
    const asked = await chat.say(`${SET} || log checkout 06:00-06:05`)

    expect((await chat.press(asked.tokenOf('UTC'), { person: 'U2' })).answer).toMatchObject({ code: 'not-yours' })
    expect((await chat.say('Springfield')).answer).toMatchObject({ code: 'unknown-zone' })
    expect((await chat.say('Pacific')).answer).toMatchObject({ from: '2026-11-20T14:00:00Z' })
  })

  test('a corrected outage still asks', async () => {
    const { answer } = await openChat(unknown).say(
      `down 14:02-14:49, SLO 99.9 || it ended at 14:55 || ${SET} || log it`,
    )

    expect(answer).toMatchObject({ code: 'unknown-zone' })
  })

  test('a late press keeps the day, and a second press logs nothing more', async () => {
    const chat = openChat(unknown)
    const token = (await chat.say(`${SET} || log checkout 10:00-10:05`)).tokenOf('Europe/Berlin')
    await chat.press(token, later(3000))

    expect((await chat.press(token, later(3000))).answer).toMatchObject({ id: 1, from: '2026-11-20T09:00:00Z' })
  })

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

    expect(values).toMatchObject({ target: '99.9', window: '2026-11', outages: '2026-11-20 14:02-14:49 Europe/Berlin' })
    expect((await submit()).answer).toMatchObject({ spentSeconds: 2820 })
    expect(await submit({ outages: '10m' })).toMatchObject({ to: 'place', answer: { spentSeconds: 600 } })
    expect((await chat.say('and for 99.95?')).answer).toMatchObject({ target: 0.9995, spentSeconds: 600 })
  })

  test('names the field at fault', async () => {
    const { submit } = await opened('we were down 47 minutes, are we within the SLO?', 'Fill it in')

    expect(await submit({ target: '120' })).toMatchObject({ to: 'asker', wrong: { field: 'target' } })
    expect((await submit({ target: '99.9' })).answer).toMatchObject({ spentSeconds: 2820 })
  })

  test('logs an incident that was in doubt', async () => {
    const { chat, submit } = await opened(`${SET} || log checkout 10:00-10:20, traffic dropped to 20%`, 'Fill it in')
    await submit({ share: '80%' })

    expect(await chat.spent('checkout')).toBe(16)
  })

  test("changes an outage on a saved SLO, and doesn't log it", async () => {
    const { chat, submit } = await opened(`${SET} || down 12 minutes, what's left?`, 'Change the numbers')
    await submit({ outages: '20 minutes, half of the users' })

    expect((await chat.say("what's left?")).answer).toMatchObject({ spentSeconds: 600 })
    expect(await chat.spent('checkout')).toBe(0)
  })
})
