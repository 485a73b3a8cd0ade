// What a newcomer types first leads somewhere, without a language model.

import { describe, expect, test } from 'vitest'
import { entryTitle } from '../../src/features/record/entry-kinds.ts'
import { FRIDAY, openChat } from '../support/channel.ts'

const DIRECT = { direct: true, isAlone: true }

describe.each([
  ['a channel', {}],
  ['a direct message', DIRECT],
])('in %s', (_, where) => {
  test.each([
    ['start a review', { type: 'review-form' }],
    ['I want to review an incident || yesterday', { type: 'timeline' }],
    ['how do I start a postmortem?', { type: 'review-form' }],
    ['new incident', { type: 'review-form' }],
    ['quiz me', { type: 'quiz-question' }],
    ['/concept cap || what can you do?', { type: 'help' }],
    ['where should I start?', { type: 'help' }],
    ['what should our SLO be?', { type: 'concept', id: 'slo' }],
    ['quiz me || B', { type: 'quiz-mark', chosen: 'B' }],
    ['quiz me || why? || c', { type: 'quiz-mark', chosen: 'C' }],
    ['/quiz practice security || B || why? || next', { type: 'quiz-question', topic: 'security' }],
    ['what is a split brain? || why?', { type: 'concept' }],
  ])('%s', async (messages, answer) => {
    expect((await openChat(where).say(messages)).answer).toMatchObject(answer)
  })
})

describe('a practice question', () => {
  test('is explained once it is answered, and only to whoever practised', async () => {
    const chat = openChat()
    const { question } = (await chat.say('quiz me')).answer
    expect((await chat.say('why?')).text).toMatch(/^Pick a letter first, and I'll explain/)
    const { answer: right } = (await chat.say('A')).answer
    const explained = await chat.say('why?')

    expect(explained).toMatchObject({ to: 'asker', answer: { question } })
    expect(explained.text).toContain(`The answer is ${right}`)
    expect(explained.text.match(/^It isn't [A-D]/gm)).toHaveLength(3)
    expect((await chat.say('why not B?', { person: 'U-bob' })).answer.question).toBeNull()
  })
})

describe('a topic', () => {
  test('is left out of the quiz, which goes on with the others', async () => {
    const chat = openChat()
    const { text } = await chat.say(
      '/quiz daily 09:00 || no more CAP questions in the quiz || drop security from the quiz',
    )
    expect(text).toContain('from all topics except CAP theorem, Security.')
  })

  test('is not left out for one of its terms without a yes', async () => {
    const chat = openChat()
    expect((await chat.say('/quiz daily 09:00 || no more JWT questions')).text).toContain('leave out Security')
    expect((await chat.say('/quiz show')).text).toContain('from all topics.')
    expect((await chat.say('no more JWT questions || yes')).text).toContain('except Security')
  })

  test('stays if it is the only one', async () => {
    const { answer } = await openChat().say('/quiz daily 09:00 security || no more security questions')
    expect(answer.code).toBe('no-question')
  })
})

describe('a message that I cannot read', () => {
  test.each(['next', '2', 'blorp fizz', 'I need a hand with something', 'who won the game?', 'order a pizza'])(
    'gets a way on in a direct message: %s',
    async (message) => {
      const chat = openChat(DIRECT)
      const { tokenOf } = await chat.say(message)
      expect((await chat.press(tokenOf('What can I ask?'))).answer.type).toBe('help')
    },
  )

  test.each([
    ['thanks!', DIRECT],
    ['ok, got it', DIRECT],
    ['👍', DIRECT],
    [':tada:', DIRECT],
    ['+1', DIRECT],
    ['great, thanks for the help', DIRECT],
    ['Sam is looking at it', {}],
  ])('gets no reply if it needs none: %s', async (message, where) => {
    expect((await openChat(where).say(message)).answer.type).toBe('quiet')
  })
})

describe('an outage that has just begun, where no SLO is saved', () => {
  test.each([['search is down since 10 minutes ago', '16:50']])(
    'starts a review at once: %s',
    async (message, start) => {
      const chat = openChat()
      expect((await chat.say(message)).text).toContain(`down since today ${start}`)
      const later = { now: FRIDAY.now.add({ minutes: 5 }) }
      expect((await chat.say("ok it's back up now", later)).text).toContain(`15 minutes, today ${start}`)
    },
  )

  test.each(['is checkout down?', 'latency is down 20%', 'calm down', "I'm down for lunch", 'checkout is not down'])(
    'is not: %s',
    async (message) => {
      expect((await openChat().say(`${message} || /slo review card`)).answer.code).toBe('no-incident')
    },
  )

  test('"it\'s back up" is no slip for "backups"', async () => {
    expect((await openChat().say("it's back up")).text).toMatch(/^Sorry, I don't know that one/)
  })
})

describe('a question about using me', () => {
  test.each([
    ['how do I connect prometheus', '/slo connect'],
    ['How can we log an incident?', '/slo log'],
    ['how to pause the quiz', '/quiz pause'],
    ['cause: dns || how do I connect prometheus?', '/slo connect'],
  ])('gets the command, with an example: %s', async (message, line) => {
    const { text, answer } = await openChat().say(message)
    expect(answer.type).toBe('help')
    expect(text).toContain(line)
  })

  test.each(['how do I set a timeout?', 'how do we log requests?', 'how do I set an SLO for a new service?'])(
    'is not one about engineering: %s',
    async (message) => {
      expect((await openChat().say(message)).answer.entry).toBeUndefined()
    },
  )

  test('says what I keep', async () => {
    expect((await openChat().say('Do you store our messages?')).text).toContain('no copy of your chat')
  })
})

test('open actions can be asked for after a calculation', async () => {
  const { text } = await openChat().say('down 25m, slo 99.9 || which action items are still open?')
  expect(text).toMatch(/no open actions/)
})

test('a question about a term gets no calculator for one of its words', async () => {
  expect((await openChat().say('are random uuids bad as primary keys')).text).toMatch(/^Sorry, I don't know that one/)
})

describe('the hint under a refused value', () => {
  test('is the line itself with a value that works', async () => {
    const { text } = await openChat().send({ command: `/slo edit last severity=${'a'.repeat(40)}` })
    expect(text).toMatch(/Try \/slo edit .*SEV1/)
  })

  test.each(['share=banana', `lead=${'a'.repeat(200)}`])('never changes something else: %s', async (option) => {
    const chat = openChat()
    await chat.say('/slo set api 99.9 || /slo log api 20m')
    const { text, answer } = await chat.send({ command: `/slo edit last ${option}` })
    expect(answer.type).toBe('refusal')
    expect(text).not.toContain('57m')
  })

  test('shows the option that was refused', async () => {
    expect((await openChat().send({ command: '/availability 99.9 window=banana' })).text).toMatch(/Try .*99\.9 .*\d/)
  })
})

test('one line of a kind has its name in the singular', () => {
  expect((['guess', 'lesson', 'cause'] as const).map(entryTitle)).toEqual(['Guess', 'Lesson', 'Cause'])
})
