// What people do with a pasted timeline: ask about it, correct its times, settle a doubt and log it.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const CLEAR = '14:02 site down\n14:05 carts time out\n14:10 paged\n14:49 recovered\n15:10 incident closed'
const NO_START = '08:10 release 44 goes out\n11:45 a customer tells us exports are empty\n12:30 exports work again'
const NO_END = '14:02 errors start\n14:10 paged\n14:22 traffic juggled\n14:40 Bo has a go'
const COST = 'what did this cost at 99.9 over 30 days?'

test.each([`${CLEAR}\n${COST}`, `${COST}\n${CLEAR}`, `${COST} || ${CLEAR}`])(
  'the answer comes first, then the lines that it rests on: %j',
  async (said) => {
    const { text, answer, row } = await openChat().say(said)

    expect(answer).toMatchObject({ spentSeconds: 2820 })
    expect(text).toMatch(/^.*Over budget by 4 minutes[\s\S]*from “site down” to “recovered”/)
    expect(text).not.toContain('From earlier')
    expect(row).toEqual(expect.arrayContaining(['Log it', 'Undo']))
  },
)

test('a request that comes with a paste is answered too', async () => {
  expect((await openChat().say(`${CLEAR}\nlog this on checkout`)).text).toMatch(/47 minutes[\s\S]*Should I log this/)
})

test.each([
  [`${CLEAR} || no, it started at 14:05 || catch me up`, '14:05 to 14:49'],
  [`${CLEAR} || the end was 15:10, not 14:49 || yes || catch me up`, '14:02 to 15:10'],
  [`${NO_START} || 11:45`, '11:45 to 12:30'],
  [`${NO_START} || the release`, '08:10 to 12:30'],
  [`${NO_START} || it started at 9:00 || it ended at 12:15 || catch me up`, '09:00 to 12:15'],
  [`${NO_END} || the last line`, '14:02 to 14:40'],
  [`${NO_END} || it's still going on || it ended at 14:55`, '14:02 to 14:55'],
])('times can be typed: %j', async (said, range) => {
  expect((await openChat().say(said)).text).toMatch(new RegExp(`(?:Down|Disrupted|down from) ${range}`))
})

test('the start of something else changes nothing', async () => {
  const { text } = await openChat().say(`${CLEAR} || the rollback started at 14:22 || how long was it?`)

  expect(text).toContain('47 minutes')
})

test.each([`${NO_START}\n${COST}`, `${NO_START} || ${COST}`])('a question waits for the line: %j', async (said) => {
  const chat = openChat()
  const asked = await chat.say(said)

  expect(asked.answer).toMatchObject({ code: 'which-line' })
  expect((await chat.press(asked.tokenOf('08:10 release 44 goes out'))).answer).toMatchObject({ spentSeconds: 15_600 })
})

test("somebody else's time doesn't carry out a waiting write", async () => {
  const chat = openChat()
  await chat.say(`/slo set checkout 99.9 30d || ${NO_START}\nlog this on checkout`)

  expect((await chat.say('11:45', { person: 'another' })).text).toContain('Disrupted 11:45 to 12:30')
  expect(await chat.spent('checkout')).toBe(0)
})

test('a corrected time that another line has leaves both lines as they were, and Log it keeps them', async () => {
  const chat = openChat()
  const pasted = await chat.say(`/slo set checkout 99.9 30d || ${CLEAR}`)
  await chat.say('it ended at 15:10')
  await chat.press(pasted.tokenOf('Log it'))

  expect(await chat.spent('checkout')).toBe(68)
  expect((await chat.say('^/slo review timeline #1')).text).toMatch(/14:49: recovered[\s\S]*15:10: incident closed/)
})

test('two incidents in one paste keep their days and their detections', async () => {
  const paste =
    'Nov 4\n09:00 outage begins\n09:04 alert\n09:25 restored\nNov 12\n14:00 outage begins\n14:10 alert\n14:30 restored'

  expect((await openChat().say(`${paste}\nmttd and mttr?`)).text).toMatch(
    /MTTD is 7 minutes[\s\S]*on 4 Nov and .* on 12 Nov/,
  )
})

test('a hundred lines fit, and a menu offers those around the one that was taken', async () => {
  const said = [
    'errors start',
    ...Array.from({ length: 98 }, (_, at) => `Ana reads the long config of host ${at} with great care`),
    'recovered',
  ]
  const chat = openChat()
  const pasted = await chat.say(
    said.map((line, at) => `${10 + Math.floor(at / 60)}:${String(at % 60).padStart(2, '0')} ${line}`).join('\n'),
  )
  const menus = await chat.press(pasted.tokenOf('Change times'))

  expect(pasted.answer.lines).toHaveLength(100)
  expect(menus.labels).toEqual(expect.arrayContaining(['10:00 errors start', '11:39 recovered']))
})

test('a share that comes with the question is counted', async () => {
  const { answer } = await openChat().say(
    `${CLEAR}\nAbout 20% of users were affected. How much budget is left at 99.9?`,
  )

  expect(answer).toMatchObject({ spentSeconds: 564 })
})

test("a postmortem's own headings aren't taken for the request", async () => {
  const { answer } = await openChat().say(
    `/slo set checkout 99.9 || log this on checkout\nHow did we respond?\n${CLEAR}`,
  )

  expect(answer).toMatchObject({ type: 'incident' })
})

test('times that count from an unnamed T give lengths, and no clock is made up', async () => {
  const paste = 'T+0 errors start\nT+5 paged\nT+47 recovered'

  expect((await openChat().say(`${paste}\nmttd and mttr?`)).text).toContain(
    '5 minutes to detect, 47 minutes to recover',
  )
  expect((await openChat().say(`${paste}\nlog this`)).text).toContain('When was T?')
})

test('a pasted log gets no card and keeps nothing', async () => {
  const chat = openChat()
  const { answer } = await chat.say('10:00:01 ERROR connection refused\n10:04:06 ERROR timeout after 2000ms')

  expect(['review-offer', 'refusal']).toContain(answer.type)
  expect((await chat.say('/slo review')).answer.lines ?? []).toEqual([])
})

test('where it may be logged, a timeline without a zone waits for one', async () => {
  const chat = openChat({ zone: async () => undefined })
  const asked = await chat.say(`/slo set checkout 99.9 || ${CLEAR}`)

  expect(asked.answer).toMatchObject({ code: 'unknown-zone' })
  expect((await chat.say('Berlin')).answer).toMatchObject({ incidents: [{ from: '2026-11-20T13:02:00Z' }] })
})
