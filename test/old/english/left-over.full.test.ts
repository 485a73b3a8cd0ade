// Each date, period, severity and name of a question to the ledger has a part in its answer, or the reply names it.

import fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import type { Bot } from '../../../src/core/bot.ts'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'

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

    expect((await chat.say('^uptime without #4?')).text).toMatch(
      /Without #4 \(20 minutes.*99\.965\d?% instead of 99\.919%/,
    )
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
    ['how did we do on the budget over August, September and October?', 92, 70],
    ['uptime Sep-Oct', 61, 70],
    ['/slo api period="October and September 2026"', 61, 70],
    ['/slo api period="Q2 through Q3"', 183, 40],
    ['what was the uptime on 15 Nov?', 1, 20],
  ])('%j has %i days and %i minutes', async (question, days, minutes) => {
    expect((await ask(question)).answer).toMatchObject({ windowSeconds: days * 86_400, spentSeconds: 60 * minutes })
  })

  test('counts incidents too', async () => {
    expect((await ask('how many incidents in September and October?')).text).toContain('Two incidents')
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

test.each([
  ['can we deploy if we ignore the outage on 15 Nov?', 'Without the outage on 15 Nov', '15 spent'],
  ["what's our availability when you leave out what happened on 2 Nov?", 'Without the outage on 2 Nov', '20 spent'],
  ['can we deploy, apart from 2 Nov?', 'Without the outage on 2 Nov', '20 spent'],
  ['the downtime on 2 Nov should count as maintenance', 'Mark 2 Nov as planned', 'planned'],
])('%j is asked about, and %j answers it', async (question, label, expected) => {
  const chat = await ledger()
  const reply = await chat.say(`^${question}`)

  expect(reply.labels[0]).toBe(label)
  expect((await chat.press(reply.tokenOf(label))).text).toContain(expected)
})

test('an export says that it ignored a period', async () => {
  expect((await ask('export October as csv')).text).toContain('I ignored “October”')
})

test.each([
  ['what is the error budget at 99.95 in September and October?', 'October'],
  ['what is our uptime with only 20% of users?', '20%'],
])('%j asks about %s', async (question, value) => {
  expect((await ask(question)).text).toContain(`I can't tell how “${value}” fits in`)
})

test('a severity beside an outage is logged with it', async () => {
  const chat = await ledger()

  expect((await chat.say('^api is down since 15:30, sev 3')).text).toContain('SEV3')
  expect((await chat.say('yes')).answer).toMatchObject({ type: 'incident', severity: 'SEV3' })
})

test('of two shares for one outage, one counts and the other is offered', async () => {
  const { text, labels } = await ask(
    'On November 9 between 12:20 and 14:00 UTC, requests to the API timed out. On average 5% and at most 10% of requests failed.',
  )

  expect(text).toContain(' 5% of requests')
  expect(labels[0]).toContain('10%')
})

test('one more date, time or share changes the reply to a sentence, or is named in it', async () => {
  const sentences = [
    'what is our uptime#?',
    'how much budget is left#?',
    'what was our uptime in October#?',
    'how many incidents did we have this year#?',
    'log 20 minutes on api yesterday#',
    'api was down from 10:00 to 10:20#',
    "what if we're down another 10 minutes#?",
  ]
  const addition = (joints: readonly string[], value: fc.Arbitrary<string>) =>
    fc.tuple(fc.constantFrom(...joints), value)
  const additions = fc.oneof(
    addition(
      [' without the one on', ' and on', ' apart from', ' since'],
      fc.integer({ min: 1, max: 15 }).map((day) => `${day} Nov`),
    ),
    addition(
      [' and at', ' until', ' and again at'],
      fc.integer({ min: 11, max: 14 }).map((hour) => `${hour}:35`),
    ),
    addition(
      [' at', ' for', ' with only'],
      fc.integer({ min: 2, max: 70 }).map((percent) => `${percent}% of users`),
    ),
  )
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...sentences), additions, async (sentence, [joint, value]) => {
      const [plain, more] = [
        await ask(sentence.replace('#', '')),
        await ask(sentence.replace('#', `${joint} ${value}`)),
      ]

      expect(more.text).not.toBe('')
      expect(more.text).not.toBe(plain.text)
    }),
    { numRuns: 120 },
  )
})

test('a day before the word "incident" is still a day', async () => {
  const chat = await ledger()
  const reply = await chat.say('^what would our availability be if we ignore the November 15th incident?')

  expect(reply.answer).toMatchObject({ spentSeconds: 900 })
})

test('a severity to leave out is offered', async () => {
  expect((await ask('downtime last month apart from the SEV2')).labels).toContain('Without SEV2')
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

describe("a model's call", async () => {
  const model = await serveModel()
  afterAll(model.close)
  async function translated(question: string, written: string) {
    const chat = await ledger((await openModelBot(model.env)).bot)
    model.says(calls(written))
    const reply = await chat.say(`^wibble, ${question}`)
    expect(model.requests).not.toEqual([])
    return reply
  }

  test.each([
    ['how are we doing without the outage on 15 Nov?', 'slo show name=api', 'Without the outage on 15 Nov'],
    ['how are we doing without the outage on 15 Nov?', 'slo show period=2026-11-15', 'Without the outage on 15 Nov'],
    ['how many SEV1s did we have?', 'slo incidents name=api', 'Only SEV1'],
    ['how did we do in October?', 'slo show name=api', 'For October'],
  ])('to %j that is only %j offers %j', async (question, written, label) => {
    expect((await translated(question, written)).labels).toContain(label)
  })

  test.each([
    ['how are we doing without the outage on 15 Nov?', 'slo show without=2026-11-15', 15],
    ['how did we do last month?', 'slo show name=api period=October', 30],
    ['how did we do in September and October?', 'slo show name=api period=October', 70],
  ])('to %j that is %j has spent %i minutes', async (question, written, minutes) => {
    expect((await translated(question, written)).answer).toMatchObject({ spentSeconds: 60 * minutes })
  })
})
