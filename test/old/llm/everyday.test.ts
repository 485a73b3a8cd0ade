// With a model, a conversation on terms and sums has one voice too.

import { afterAll, describe, expect, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { isForCustomers } from '../../../src/assistant/drafts/readers.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { adviseOnContext } from '../../../src/old/cli/model-doctor.ts'
import { fieldsText } from '../../../src/old/llm/write/results.ts'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, type Script, serveModel, wrote } from '../../support/model-server.ts'

const model = await serveModel()
const { bot } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' })
afterAll(() => model.close())

const MARK = 'A language model wrote this answer.'
const PROMISE = 'sales wants to promise 99.99 but we sit on one RDS at 99.95 and an ALB at 99.99. can we?'
const CHAIN = 'availability compose system="RDS 99.95 > ALB 99.99"'
const HISTORY =
  '/slo set vault 99.9 || /slo log vault yesterday 09:00-09:20 payroll leak || /slo log vault today 10:00-10:05'

function openTalk() {
  const chat = openChat({}, bot)
  async function ask(message: string, written = '', ...then: Script[]) {
    model.says(calls(written), ...then)
    const reply = await chat.say(message)
    return { ...reply, requests: model.requests.length, material: model.requests[1]?.[1] ?? '' }
  }
  return { ...chat, ask }
}

describe('an answer', () => {
  test.each([
    ['/budget 99.9', '', 0],
    ['split brain', '', 0],
    ['sorry, new here. what do people mean by a fencing token?', '', 0],
    ['how much downtime does 99.95 allow?', 'availability table target=99.95', 1],
  ])("is Nines' own if “%s” opens the conversation", async (message, written, count) => {
    const { answer, requests } = await openTalk().ask(message, written)

    expect([answer, requests]).toEqual([(await openChat().say(message)).answer, count])
  })

  test("to a yes-or-no question is the model's, with the sum's fields and its working", async () => {
    const talk = openTalk()
    const reply = await talk.ask(PROMISE, CHAIN, wrote("No, you get 99.94% at best. I'd promise 99.9%."))

    expect(reply).toMatchObject({
      text: `No, you get 99.94% at best. I'd promise 99.9%.\n\n${MARK}`,
      answer: { type: 'composition', availability: expect.closeTo(0.9994, 6) },
      requests: 2,
    })
    expect((await talk.press(reply.tokenOf('Show the working'))).text).toContain('─ RDS 99.95%')
    expect(model.requests).toHaveLength(2)
  })

  test("to a sum with a number left over is the model's", async () => {
    const reply = await openTalk().ask(
      'out for 20 minutes with the cpu at 95%. how much of 99.9 is left?',
      'budget left target=99.9 outages=20m',
      wrote('23.2 minutes.'),
    )

    expect(reply.text).toBe(`23.2 minutes.\n\n${MARK}`)
  })

  test('with a lookup takes three requests, and shows its working', async () => {
    const talk = openTalk()
    const reply = await talk.ask(PROMISE, 'slo ask', calls(CHAIN), wrote('No, 99.94% at best.'))

    expect(reply).toMatchObject({ requests: 3, row: ['Show the working'], answer: { type: 'composition' } })
  })

  test("to a later sum or question on a term is the model's", async () => {
    const talk = openTalk()
    await talk.ask('whats a circuit breaker')
    const term = await talk.ask(
      'why would I use a jwt?',
      'concept answer term=jwt',
      wrote('A signed claim.', { entries: ['jwt'] }),
    )
    const sum = await talk.ask(
      'how much downtime does 99.95 allow?',
      'budget left target=99.95',
      wrote('21.6 minutes.'),
    )

    expect(term).toMatchObject({ requests: 2, answer: { type: 'concept', id: 'jwt', words: 'A signed claim.' } })
    expect(term.material).not.toContain('[circuit-breaker]')
    expect((await talk.press(term.tokenOf('Sources'))).text).toContain('RFC')
    expect(sum).toMatchObject({ requests: 2, answer: { budgetSeconds: 1296, words: '21.6 minutes.' } })
  })

  test("keeps its sum's fields if the model looks up something else", async () => {
    const reply = await openTalk().ask(PROMISE, CHAIN, calls('budget left target=99.99'), wrote('No.'))

    expect(reply.answer).toMatchObject({ type: 'composition', words: 'No.' })
  })

  test.each(['slo ask', 'slo write for=leadership'])('is the report itself if %s fails', async (call) => {
    const talk = openTalk()
    await talk.say(HISTORY)
    const reply = await talk.ask('^3 lines on November for leadership', `slo report period=November; ${call}`, 400)

    expect(reply.answer.type).toBe('slo-report')
  })

  test('on two terms has the fields of their comparison', async () => {
    const reply = await openTalk().ask(
      'rto vs rpo, I always mix them up',
      'concept answer term=rto other=rpo',
      wrote('Time, and data.'),
    )

    expect(reply.answer).toMatchObject({ type: 'comparison', ids: ['rto', 'rpo'], words: 'Time, and data.' })
  })

  test.each([
    ['how do you revoke a jwt', 'concept answer term=jwt', 400],
    ['how do you revoke a jwt', 'concept answer term=jwt', wrote('')],
    ['is 12 minutes down ok at 99.5?', 'budget left target=99.5 outages=12m', 400],
    ['is 12 minutes down ok at 99.5?', 'budget left target=99.5 outages=12m; slo ask', 400],
    ['is 12 minutes down ok at 99.5?', 'slo ask', 400],
    ['explain split brain to my PM', 'slo write for=PM', 400],
  ])('to “%s” is the one without a model, if that fails after %s', async (message, written, failure) => {
    const [reply, without] = [await openTalk().ask(message, written, failure), await openChat().say(message)]

    expect(reply.answer).toEqual(without.answer)
    expect(reply.text).toContain(without.text.split('\n')[0])
  })

  test('has its changes in one line, and its mark once', async () => {
    const talk = openTalk()
    await talk.say('/slo set api 99.9 || /slo log api 14:02-14:19')
    const { text } = await talk.ask(
      'the disk filled up so we should add an alert on it. would that have helped?',
      'slo note kind=cause text="A disk was filled up"; slo note kind=action text="Add a disk alert"; slo ask',
      wrote('Yes.'),
    )

    expect(text.split(/\n+/)).toEqual(['Yes.', expect.stringMatching(/disk was filled up.*Add a disk alert/), MARK])
  })

  test.each(['slo ask', 'slo write for=leadership'])(
    'from %s stands in place of the report that it sums up',
    async (call) => {
      const talk = openTalk()
      await talk.say(HISTORY)
      const reply = await talk.ask(
        '^3 lines on November for leadership',
        `slo report period=November; ${call}`,
        wrote('Two incidents.'),
      )

      expect([reply.text, reply.material]).toEqual([
        `Two incidents.\n\n${MARK}`,
        expect.stringContaining('2 incidents logged'),
      ])
      expect((await talk.press(reply.tokenOf('Show the report'))).text).toContain('Reliability report')
    },
  )

  test('is shown whole if it has several parts, as an agenda does', async () => {
    const talk = openTalk()
    await talk.say(HISTORY)
    const agenda = wrote('Incident review\n\n1. The first outage\n2. Open actions')
    const { text } = await talk.ask('^an agenda for November', 'slo write for=team period=November', agenda)

    expect(text).toContain('Open actions')
  })
})

describe('a text for somebody', () => {
  test.each([
    'my PM',
    'the team at standup',
    'the daily stand-up',
    'the billing department',
    'HR',
    'a ticket',
    'an internal support ticket',
    'ops director (non-technical)',
    "the ops director, she's not technical",
    'our managing director',
  ])('%s is inside', (reader) => {
    expect(isForCustomers(reader)).toBe(false)
  })

  test.each([
    'the PM at Acme',
    "the customer's legal department",
    'Kunden',
    "the client's director",
    'their managing director',
    'the Acme director',
    'a client director',
    'a support ticket',
    'customer service tickets',
  ])('%s is outside', (reader) => {
    expect(isForCustomers(reader)).toBe(true)
  })

  test.each(['/slo', HISTORY])('needs no incident, after %s', async (before) => {
    const talk = openTalk()
    await talk.say(`${before} || ^split brain`)
    const reply = await talk.ask(
      'explain that to my PM in two sentences',
      'slo write for="my PM"',
      wrote('Two leaders. Both write.'),
    )

    expect(reply).toMatchObject({ text: `Two leaders. Both write.\n\n${MARK}`, to: 'place', requests: 2 })
    expect(reply.material).not.toMatch(/THE RECORD|this thread's outage/)
    model.says(wrote('Two leaders.'))
    expect((await talk.press(reply.tokenOf('Shorter'))).answer.draft).toBe('Two leaders.')
  })

  test('outside is private, and sees no budgets, other incidents or earlier answers', async () => {
    const talk = openTalk()
    await talk.say(HISTORY)
    await talk.ask(
      '^somebody pasted a jwt in public, what now?',
      'slo ask',
      wrote('Rotate it, as after the payroll leak.'),
    )
    const reply = await talk.ask(
      'wie erkläre ich das dem Kunden?',
      'slo write for=customers',
      calls('slo show'),
      wrote('Bitte neu anmelden.'),
    )

    expect(reply).toMatchObject({ to: 'asker', answer: { draft: 'Bitte neu anmelden.' }, row: ['Share', 'Shorter'] })
    expect(reply.material).toContain('pasted a jwt')
    expect(JSON.stringify(model.requests.slice(1))).not.toMatch(/vault|payroll/)
    model.says(wrote('Neu anmelden.'))
    await talk.press(reply.tokenOf('Shorter'))
    expect(model.requests[0]?.[1]).toContain('dem Kunden')
  })

  test.each([
    ['tell customers that we rotate keys on Sunday', 'slo write for=customers', false],
    ['tell customers that vault moves to Dublin', 'slo write for=customers name=vault', false],
    ['explain split brain to a customer', 'concept answer term="split brain"; slo write for=customers', false],
    ['can you write a short status update for our customers please', 'slo write for=customers', true],
    ['tell customers about the outage, and be humble', 'slo write for=customers', true],
    ['schreib den Kunden etwas zum letzten Ausfall', 'slo write for=customers incident=last', true],
  ])('“%s” only sees the last incident if it is about that', async (message, written, isAbout) => {
    const talk = openTalk()
    await talk.say('/slo set vault 99.9 || /slo log vault yesterday 09:00-09:20 payroll leak')
    const { material, requests } = await talk.ask(`^${message}`, written, wrote('Hello.'))

    expect([material.includes('payroll'), requests]).toEqual([isAbout, 2])
  })

  test('may open a conversation, but a postmortem still needs an outage', async () => {
    const notice = await openTalk().ask(
      'tell customers that we rotate keys on Sunday',
      'slo write for=customers',
      wrote('New keys.'),
    )
    const postmortem = await openTalk().ask('write it all up', 'slo write for=postmortem', wrote('# Invented'))

    expect([notice.answer.draft, postmortem.answer.type]).toEqual(['New keys.', 'refusal'])
  })
})

describe('the material', () => {
  test('has the availability with a shared cause, and rounds none to 100%', async () => {
    const { material, requests } = await openTalk().ask(
      'are 2 regions at 99.94 enough with 10% shared failures?',
      'availability compose system="99.94 x2" shared=10%',
      wrote('Yes, about 99.994%.'),
    )

    expect(material).toContain('Exactly: availability 99.99397%, withoutSharedCause (availability 99.999964%')
    expect(requests).toBe(2)
  })

  test('keeps short lengths and small shares', () => {
    expect(fieldsText({ waitSeconds: 0.07, meanSeconds: 1.25, lossRatio: 3.6e-8 }, 'UTC')).toBe(
      'wait 70 ms, mean 1.25 seconds, lossRatio 0.0000036%',
    )
  })

  test('gives a burn one cost, which is that of its words', () => {
    const burns = [{ spentRatio: 0.21, coveredSpentRatio: 0.55 }, { spentRatio: 0.1 }]

    expect(fieldsText({ burns }, 'UTC')).toBe('burns (spentRatio 55% of the budget; spentRatio 10% of the budget)')
  })

  test("backs a result that begins like one of its call's values", async () => {
    const reply = await openTalk().ask(
      'is a primary at 99.9 with a standby at 99.5 enough?',
      'availability compose system="primary 99.9 || standby 99.5"',
      wrote('Yes, 99.9995%.'),
    )

    expect(reply).toMatchObject({ text: `Yes, 99.9995%.\n\n${MARK}`, requests: 2 })
  })

  test('is small behind NINES_MODEL_URL, and doctor says how much of a thread fits', () => {
    const advice = (more = {}) =>
      adviseOnContext(readEnvironment({ ...model.env, ...more }).model as ModelConfig, false)

    expect(advice()).toMatchObject([
      {
        says: expect.stringMatching(/8,192 tokens only hold about [5-9]0 /),
        fix: expect.stringContaining('NINES_MODEL_CONTEXT=32000'),
      },
    ])
    expect(advice({ NINES_MODEL_CONTEXT: '32000' })).toEqual([])
  })
})
