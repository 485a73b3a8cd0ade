// A language model reads a thread whose people talk to each other, and Nines works out the figures.

import { afterAll, describe, expect, test } from 'vitest'
import { calls, openModelBot, serveModel, wrote } from '../../support/model.ts'
import { remembering } from '../../support/world.ts'
import { OUTAGE, openThread } from './thread.ts'

const model = await serveModel()
afterAll(model.close)

describe('with a language model', () => {
  const line = (item: number, kind: string) => ({
    item,
    kind,
    part: '',
    time: '',
    owner: '',
    due: '',
    ticket: '',
    done: false,
  })
  const reading = JSON.stringify({
    lines: [line(5, 'cause')],
    phases: [
      { start: '2026-11-20 14:05', end: '2026-11-20 14:15', percent: 100, of: '' },
      { start: '2026-11-20 14:15', end: '2026-11-20 14:41', percent: 50, of: '' },
    ],
    fields: [],
  })
  const openWithModel = async () =>
    openThread(OUTAGE, (await openModelBot(model.env, {}, { ...remembering(), overhears: true })).bot)

  test('its reading gives the figure, and one press keeps that', async () => {
    const chat = await openWithModel()
    model.says(calls('slo measure what=cost'), reading, wrote('That took 23 minutes of the budget.'))
    const reply = await chat.say('what did that cost us?')
    await chat.press(reply.tokenOf('Keep this review'))

    expect(reply.answer).toMatchObject({ spentSeconds: 23 * 60, doubts: [{ slot: 'thread' }] })
    expect(reply.labels).toContain('Change')
    expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 23 * 60 }, lines: [{ kind: 'cause' }] })
  })

  const readingOf = (end: string, percent: number) =>
    JSON.stringify({ lines: [], phases: [{ start: '2026-11-20 14:05', end, percent, of: '' }], fields: [] })
  const ENDED = readingOf('2026-11-20 14:41', 33)

  async function answered(question: string, words: string, read = ENDED, translated = 'slo ask') {
    const chat = await openWithModel()
    model.says(calls(translated), read, wrote(words))
    return chat.say(question)
  }

  test.each([
    'A timeout is how long we wait for the bank. Ours was 300ms.',
    '1. Check the push. 2. Run `openssl s_client -connect bank:443`.',
    'Tell them that cards have been declined since 14:05.',
  ])('an answer without a figure of the outage has the buttons, and no condition: %s', async (words) => {
    const { text, labels } = await answered('why did that happen?', words, readingOf('', -1))

    expect(text).not.toMatch(/read this thread|“|when was it back/)
    expect(labels).toEqual(expect.arrayContaining(['Keep this review', 'Change']))
  })

  test.each([
    ['how bad?', 'It lasted {= 14:41 - 14:05 as minutes}.', 'slo ask'],
    ['how bad?', 'It hit a third of charges.', 'slo ask'],
    ['how bad?', 'It was over at 14:41.', 'slo ask'],
    ['how bad?', "You're within the SLO.", 'slo ask'],
    ['ok to ship?', 'Yes.', 'slo ask'],
    ['are we fine?', 'Yes.', 'slo measure what=met; slo ask'],
  ])('an answer that rests on what was heard ends in one sentence: %s %s', async (question, words, translated) => {
    const { text, answer } = await answered(question, words, ENDED, translated)

    expect(text).toMatch(/\sThat's if I've read this thread right: it began at 14:05[^.]*14:41\.\s+A language model/)
    expect(answer.doubts).toMatchObject([{ slot: 'thread' }])
  })

  test.each([
    ['It has been down for 55 minutes.', false],
    ['The budget is gone.', true],
  ])('only asks for the end if the budget depends on it: %s', async (words, asks) => {
    const { text } = await answered('catch me up?', words, readingOf('', -1))

    expect(text).toContain("it's still down")
    expect([text.includes('when was it back?'), text.includes('it hit everybody')]).toEqual([asks, asks])
  })

  test.each([
    [100, 'hit everybody and was back'],
    [-1, "I can't find how many it hit"],
  ])('tells a share that was stated from one that was not: %d', async (percent, basis) => {
    const read = readingOf('2026-11-20 14:41', percent)

    expect((await answered('what did that cost us?', '', read, 'slo measure what=cost')).text).toContain(basis)
  })

  test('it reads the thread again only if that has changed', async () => {
    const chat = await openWithModel()
    const requests: number[] = []
    for (const text of [undefined, undefined, 'reverted the push']) {
      if (text) chat.edit(5, { text })
      model.says(([, request = '']) =>
        request.includes('numbered items') ? ENDED : request.startsWith('TASK') ? wrote('A push.') : calls('slo ask'),
      )
      await chat.say('why did that happen?')
      requests.push(model.requests.length)
    }

    expect(requests).toEqual([3, 2, 3])
  })

  test('its postmortem comes at once, without Publish', async () => {
    const chat = await openWithModel()
    model.says(calls('slo write for=postmortem'), reading, wrote('# Card declines\nA timeout broke charges.'))
    const { text, labels } = await chat.say('write the postmortem')

    expect(text).toMatch(/A timeout broke charges.*That's if I've read this thread right/s)
    expect(labels.slice(0, 2)).toEqual(['Keep this review', 'Change'])
    expect(labels).not.toContain('Publish')
  })

  test("it's still asked for the answer if its reading is of no use", async () => {
    const chat = await openWithModel()
    model.says(calls('slo write for=postmortem'), '{"no":1}', wrote('# Card declines\nA timeout broke charges.'))

    expect((await chat.say('write the postmortem')).text).toContain('A timeout broke charges')
  })

  test('the picker stands in if it fails to read', async () => {
    const chat = await openWithModel()
    model.says(calls('slo measure what=cost'), 400)

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(720)
  })
})
