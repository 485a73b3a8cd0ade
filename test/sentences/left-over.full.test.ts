// Each date, period, severity and name of a question to the ledger has a part in its answer, or the reply names it.

import { describe, expect, test } from 'vitest'
import type { Bot } from '../../src/core/bot.ts'
import { openChat } from '../support/channel.ts'

/** On 20 November 2026, with 15 and 20 minutes in the last 30 days. */
async function ledger(bot?: Bot) {
  const chat = openChat({ zone: async () => 'UTC' }, bot)
  await chat.say(
    [
      '/slo set api 99.9 30d',
      '/slo log api 2026-09-14 10:00-10:40 severity=SEV2 lead=Noor',
      '^/slo log api 2026-10-05 10:00-10:30 severity=SEV2 lead=Tom',
      '^/slo log api 2026-11-02 03:00-03:15 severity=SEV1 lead=Noor',
      '^/slo log api 2026-11-15 14:00-14:20 severity=SEV3 lead="Tom Baker"',
    ].join(' || '),
  )
  return chat
}
const ask = async (question: string) => (await ledger()).say(`^${question}`)

describe('without some incidents', () => {
  test.each([
    ['what is our uptime without the outage on 15 Nov?', 15],
    ["what's left, not counting #3?", 20],
    ['availability of api in Q4 except for 5 Oct?', 35],
    ['budget without #4', 15],
    ['uptime excluding the SEV1s', 20],
    ['/slo api without=3,4', 0],
    ['/slo api without="2 Nov and 15 Nov"', 0],
    ['/slo api period="September to November" without=October', 75],
  ])('%j has spent %i minutes', async (question, minutes) => {
    expect((await ask(question)).answer).toMatchObject({ spentSeconds: 60 * minutes, hypothetical: true })
  })

  test('names them and both uptimes, and changes nothing', async () => {
    const chat = await ledger()

    expect((await chat.say('^uptime without #4?')).text).toMatch(/without #4.*99\.9653%, and it's really 99\.919%/s)
    expect(await chat.spent('api')).toBe(35)
  })

  test.each(['1', '"3 Nov"', 'SEV0', 'banana'])('%s names none of the window, which is said', async (without) => {
    expect((await ask(`/slo api without=${without}`)).answer.code).toBe('no-incident')
  })
})

describe('over a period of several parts', () => {
  test.each([
    ['uptime from 2026-10-01 to 2026-11-10', 41, 45],
    ['what was the uptime between 1 Oct and 10 Nov?', 41, 45],
    ['/slo api period="1 Nov to 30 Nov"', 30, 35],
    ['budget for Q2 and Q3?', 183, 40],
    ['uptime 1-10 Nov', 10, 15],
    ['what was our uptime in September and October?', 61, 70],
    ['uptime Sep-Oct', 61, 70],
    ['/slo api period="October and September 2026"', 61, 70],
    ['/slo api period="Q2 through Q3"', 183, 40],
    ['what was the uptime on 15 Nov?', 1, 20],
  ])('%j has %i days and %i minutes', async (question, days, minutes) => {
    expect((await ask(question)).answer).toMatchObject({ windowSeconds: days * 86_400, spentSeconds: 60 * minutes })
  })

  test('counts incidents too', async () => {
    expect((await ask('how many incidents in September and October?')).text).toContain('2 incidents')
  })

  test.each([
    ['uptime in September and November', "don't follow each other"],
    ['uptime from 10 Nov to 1 Oct', 'comes after'],
    ['/slo api period="30d and October"', 'I can only join'],
  ])('%j is asked about', async (question, expected) => {
    expect((await ask(question)).text).toContain(expected)
  })
})

test.each([
  ['how many incidents did Tom lead this year?', [2, 4]],
  ['how many SEV2s did Tom lead this year?', [2]],
  ["what's the MTTR of incidents led by Noor this year?", [1, 3]],
  ['/slo incidents period=all lead="tom baker"', [4]],
  ['MTTR for SEV2 this year', [1, 2]],
  ['average time to recover for sev 2s since September', [1, 2]],
  ['average time to recover for sev 2s this year?', [1, 2]],
])('%j picks %j', async (question, ids) => {
  expect((await ask(question)).answer.incidents).toMatchObject(ids.map((id) => ({ id })))
})

test('a lead whom nobody knows gets those on record', async () => {
  expect((await ask('/slo incidents lead=Mia')).text).toContain('The leads on record are Noor and Tom Baker.')
})

test('a day before the word "incident" is still a day', async () => {
  const chat = await ledger()
  const reply = await chat.say('^what would our availability be if we ignore the November 15th incident?')

  expect(reply.answer).toMatchObject({ spentSeconds: 900 })
})

test('a report for two months asks which, and is no postmortem', async () => {
  const { text } = await ask('write the report for September and October')

  expect(text).toContain('A report is for a month, a quarter or a year')
  expect(text).not.toContain('Postmortem')
})

test.each(['who led the most incidents?', 'how many incidents did each lead have?'])(
  '%j is not answered with the list of all',
  async (question) => {
    expect((await ask(question)).text).toContain("I can't count incidents for each lead")
  },
)
