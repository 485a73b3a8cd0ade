// A review is one record: what changes it, what leaves it alone, and that every view of it agrees.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

type Chat = ReturnType<typeof openChat>
type Line = { kind: string; text: string; at?: string; owner?: string; due?: string; done?: boolean }

const SET = '/slo set checkout 99.9 30d'
const PASTE = '13:55 merged the migration\n14:02 errors start\n14:10 paged\n14:49 recovered'
const REVIEWS = Object.entries({
  logged: `${SET} || ${PASTE} || log it || 100%`,
  told: `${SET} || ${PASTE}`,
  'without a saved SLO': `${PASTE} || /slo tell target=99.9 window=30d`,
})

const call = (chat: Chat, form: string, raw: Record<string, string> = {}) =>
  chat.send({ call: { command: 'slo', form, raw } })
const cardOf = (chat: Chat) => call(chat, 'review', { part: 'card' })
const linesOf = async (chat: Chat) => (await cardOf(chat)).answer.lines as Line[]
const incidentOf = async (chat: Chat) => ((await cardOf(chat)).answer.incidents as Record<string, unknown>[])[0]

async function opened(messages: string, usual = {}): Promise<Chat> {
  const chat = openChat(usual)
  await chat.say(messages)
  return chat
}

describe.each(REVIEWS)('a review that is %s', (_, opening) => {
  test('moves a line without touching the incident', async () => {
    const chat = await opened(opening)
    await call(chat, 'line', { line: '14:02', time: '13:58' })

    expect(await linesOf(chat)).toContainEqual(
      expect.objectContaining({ text: 'errors start', at: '2026-11-20T12:58:00Z' }),
    )
    expect(await incidentOf(chat)).toMatchObject({ seconds: 2820 })
  })

  test.each([
    [{ end: '14:30' }, 28],
    [{ detected: 'start' }, 39],
    [{ length: '7m shorter', share: '50%' }, 20],
    [{ times: '0' }, 0],
  ])('imagines %j and stays as it is', async (raw, minutes) => {
    const chat = await opened(opening)
    const card = (await cardOf(chat)).text

    expect((await call(chat, 'what-if', raw)).answer).toMatchObject({
      spentSeconds: 60 * minutes,
      hypothetical: true,
    })
    expect((await cardOf(chat)).text).toBe(card)
  })
})

test.each([
  'rm *.tmp *.bak',
  'cron is */5 * * * *',
  '__init__.py was empty',
  'ran `ps aux | grep java`',
  'ps aux | grep java',
  'kubectl apply -f -',
  '.env leaked by init()',
])('the line %j is kept character for character', async (text) => {
  const chat = await opened(
    `14:02 errors start\n14:20 ${text}\n14:49 recovered || timeline: 14:30 ${text} || note: ${text}`,
  )

  expect((await linesOf(chat)).filter((line) => line.text === text)).toHaveLength(3)
})
