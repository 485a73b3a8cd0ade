// When a message goes to the language model, what the request holds, and what happens if the model fails.

import { setTimeout } from 'node:timers/promises'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { openModel } from '../../../src/assistant/model.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { createMetrics } from '../../../src/cli/metrics.ts'
import { EDIT_NOT_USED } from '../../../src/core/input.ts'
import { withRateLimits } from '../../../src/core/platform/rate-limits.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { openModelBot, type Said, serveModel } from '../../support/model-server.ts'
import { asker, remembering } from '../../support/world.ts'

const model = await serveModel()
const { bot } = await openModelBot(model.env)
afterAll(model.close)

const SUM = 'with an SLO of 99.5 over 30 days, what is left after 12 minutes?'
const RIGHT: Said = { text: 'Plenty.' }

/** A reply that waits until the test lets it go. */
function held(reply: Said) {
  const gate = Promise.withResolvers<Said>()
  return { script: () => gate.promise, release: () => gate.resolve(reply) }
}

describe('the model never gets', () => {
  test.each([
    ['a command', { say: '/budget 99.9 30d 47m' }],
    ["a term's name", { say: 'split brain' }],
    ['a button', { press: '1:budget.left?target=99.9', on: 'public' as const }],
    ['a file', { say: 'how long was it?', files: [{ name: 'a.txt', text: '14:02 errors start\n14:49 recovered' }] }],
  ])('%s', { tags: 'guessing' }, async (_, input) => {
    model.says(RIGHT)
    const chat = openChat({}, bot)
    expect((await chat.send(input)).answer.type).not.toBe('refusal')
    expect(model.requests).toEqual([])
  })

  test('a labelled line', async () => {
    model.says(RIGHT)
    const { text } = await openChat({}, bot).say('/slo set api 99.9 || /slo log api 12m || cause: the disk filled up')

    expect(text).toContain('the disk filled up')
    expect([...model.requests, ...model.readings]).toEqual([])
  })

  test.each([
    [{}, ['console', 'any']],
    [{ SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1' }, ['console', 'any', 'slack:T1']],
    [{ NINES_MODEL_WORKSPACES: '42' }, ['discord:42']],
  ])("a workspace that isn't listed: %j", async (env, allowed) => {
    const { bot } = await openModelBot({ ...model.env, ...env })
    for (const workspace of ['console', 'any', 'slack:T1', 'discord:42']) {
      model.says(RIGHT)
      await openChat({ workspace }, bot).say(SUM)
      const self = await openChat({ workspace }, bot).send({ call: { command: 'nines', form: 'no-self', raw: {} } })

      expect([workspace, model.requests.length]).toEqual([workspace, Number(allowed.includes(workspace))])
      expect(self.text).toContain(
        allowed.includes(workspace) ? 'go to a language model (stub' : 'without a language model',
      )
    }
  })
})

describe('a request', () => {
  test("holds this channel's record and the earlier messages, and nothing of another channel", async () => {
    const chat = openChat({}, bot)
    await chat.say('/slo set vault 99.5 || /slo log vault 20m payroll leak', { place: 'C2' })
    await chat.say('/slo set api 99.9 || /slo log api 2026-11-18 14:02-14:49 failover || action: add a probe')
    model.says(RIGHT)
    await chat.say('seen gremlins before? || and so?')
    const [instructions, request] = model.requests.at(-1) ?? []

    for (const part of ['17:00 Berlin time', 'api: 99.9%', 'add a probe', '@1 to Nines: seen gremlins before?'])
      expect(request).toContain(part)
    expect(request).not.toMatch(/vault|payroll|Ada|U1/)
    expect(instructions).toBe(model.requests[0]?.[0])
  })

  test('has the names that somebody typed, and no others', async () => {
    const chat = openChat({}, bot)
    await chat.say(
      '/slo set api 99.9 || /slo log api 2026-11-18 14:02-14:49 || /slo note action: add an alert (me, 27 Nov)',
    )
    model.says(RIGHT)
    await chat.say("hmm, and now? || what about ada's one?")

    expect(model.requests.map(([, request]) => /People: .*/.exec(request ?? '')?.[0])).toEqual([
      undefined,
      'People: @1 may be "ada"',
    ])
  })
})

test('JSON in a code fence is read', async () => {
  model.says(`\`\`\`json\n${JSON.stringify(RIGHT)}\n\`\`\``)
  expect((await openChat({}, bot).say('wibble 99.5 wobble 12 minutes?')).answer.words).toBe('Plenty.')
})

test('a request with limits of its own outlasts the timeout of a message, and counts each time', async () => {
  const env = { ...model.env, NINES_MODEL_TIMEOUT: '0.001', NINES_MODEL_DAILY_LIMIT: '2' }
  const withModel = await openModel({
    config: readEnvironment(env).model as ModelConfig,
    store: remembering().store,
  })
  const limits = { timeoutMs: 100_000, outputTokens: 100 }
  const request = { system: 'Say hello.', turns: ['to Mo'], schema: z.object({ text: z.string() }), limits }
  model.says(() => setTimeout(20, '{"text":"hello"}'))
  const replies = await withModel(asker(), async (own) => [
    await own?.ask(request),
    await own?.ask(request),
    await own?.ask(request),
  ])

  expect(replies).toEqual([{ text: 'hello' }, { text: 'hello' }, undefined])
  expect(model.requests[0]).toEqual(['Say hello.', 'to Mo'])
})

describe('a request is sent again', () => {
  test.each([429, 500, 529])('after HTTP %i', async (status) => {
    model.says(status, RIGHT)
    expect((await openChat({}, bot).say(SUM)).answer.words).toBe('Plenty.')
  })

  test("unless the server's pause would pass the deadline", async () => {
    model.says(429, RIGHT)
    model.asksToWait(600)

    expect((await openChat({}, bot).say(SUM)).labels).toContain('Try again')
    expect(model.requests).toHaveLength(1)
  })
})

describe('Nines answers by itself', () => {
  test.each([
    ['error', 500],
    ['error', 401],
    ['unusable', '{"commands": ["/bud'],
    ['unusable', { cutOff: '{"text": "You have' }],
    ['silent', {}],
  ])('after %s: %j', { tags: 'guessing' }, async (reason, reply) => {
    const { bot, fallbacks } = await openModelBot(model.env)
    model.says(reply)

    expect((await openChat({}, bot).say(SUM)).answer).toMatchObject({ spentSeconds: 720 })
    expect(fallbacks()).toEqual([reason])
  })

  test('if the model is slow, and its late write is never made', async () => {
    const { bot, fallbacks } = await openModelBot({ ...model.env, NINES_MODEL_TIMEOUT: '0.05' })
    const late = held({ commands: ['/slo note lesson: too late'] })
    model.says(late.script)
    const chat = openChat({}, bot)
    await chat.say('/slo set api 99.9 || /slo log api 12m || how much is left?')
    late.release()

    expect(fallbacks()).toEqual(['timeout'])
    expect((await chat.say('/slo review')).answer.lines).toEqual([])
  })

  test('for a minute after three failures', async () => {
    let now = 0
    const { bot, fallbacks } = await openModelBot(model.env, { now: () => now })
    model.says(401, 401, 401, RIGHT)
    const chat = openChat({}, bot)
    await chat.say(Array(5).fill(SUM).join(' || '))
    now = 60_000
    await chat.say(`^${SUM}`)

    expect(fallbacks()).toEqual(['error', 'error', 'error', 'paused', 'paused'])
    expect(model.requests).toHaveLength(4)
  })

  test("past a workspace's daily limit, which replicas count together", async () => {
    const parts = remembering()
    const replica = async () => (await openModelBot({ ...model.env, NINES_MODEL_DAILY_LIMIT: '3' }, {}, parts)).bot
    const replicas = [await replica(), await replica()]
    model.says(RIGHT)
    for (const each of [...replicas, ...replicas, ...replicas]) await each.answer({ say: SUM }, asker())
    expect(model.requests).toHaveLength(3)

    await replicas[0]?.answer({ say: SUM }, asker({ workspace: 'W2' }))
    await replicas[0]?.answer({ say: SUM }, asker({ now: asker().now.add({ hours: 24 }) }))
    expect(model.requests).toHaveLength(5)
  })

  test('and small talk gets nothing', { tags: 'guessing' }, async () => {
    model.says({})
    expect((await openChat({}, bot).say('ha, that was a long 40 minutes of my life')).text).toBe('')
  })
})

describe('while the model works', () => {
  test('the asker sees that, and the next message of the thread waits', async () => {
    const stop = vi.fn()
    const chat = openChat({ showWorking: () => stop }, bot)
    const first = held(RIGHT)
    model.says(first.script, { text: 'Less.' })
    const replies = [chat.say(SUM), chat.say('wibble 99.9?')]
    await expect.poll(() => model.requests.length).toBe(1)
    await openChat({}, bot).say('/budget 99.9')
    expect([model.requests.length, stop.mock.calls.length]).toEqual([1, 0])

    first.release()
    expect((await replies[1])?.answer).toMatchObject({ words: 'Less.' })
    expect(stop).toHaveBeenCalledTimes(2)
  })

  test('for many threads, commands are answered, and only so many messages wait', { tags: 'guessing' }, async () => {
    const { bot, fallbacks } = await openModelBot(model.env)
    const guarded = withRateLimits(bot, { onEvent: () => {} })
    const slow = held(RIGHT)
    model.says(slow.script)
    const who = (id: string) => asker({ person: id, conversation: { id }, now: FRIDAY.now })
    const waiting: Promise<unknown>[] = []
    for (let nth = 1; nth <= 100; nth++) {
      waiting.push(guarded.answer({ say: SUM }, who(`T${nth}`)))
      await expect.poll(() => model.requests.length, { interval: 1 }).toBe(nth)
    }
    const more = await guarded.answer({ say: SUM }, who('T101'))
    const command = await guarded.answer({ command: '/slo set api 99.9' }, who('T1'))

    expect([more.reply.answer.type, command.reply.answer.type, fallbacks()]).toEqual([
      'error-budget',
      'slo',
      ['busy'],
    ])
    slow.release()
    await Promise.all(waiting)
  })
})

test('an edited message gets a new answer, and changes nothing', async () => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 || /slo log api 12m')
  model.says(RIGHT)
  expect((await chat.send({ say: SUM, edited: true })).answer.words).toBe('Plenty.')

  model.says({ commands: ['/slo note lesson: test the failover'] }, {})
  expect((await chat.send({ say: 'we should test the failover', edited: true })).text).toBe(EDIT_NOT_USED)
  expect((await chat.say('/slo review')).answer.lines).toEqual([])
})

test('requests, tokens and fallbacks are counted, without any text', { tags: 'guessing' }, async () => {
  const { bot, events } = await openModelBot({ ...model.env, NINES_MODEL_KEY: 'secret-key' })
  model.says(RIGHT, 500)
  await openChat({}, bot).say(`${SUM} || ${SUM}`)
  const metrics = createMetrics({ connected: () => ({}), store: async () => ({ ready: true }) }, [])
  for (const event of events) metrics.event(event)
  const text = (await metrics.text()).match(/^nines_\w+(?:total|count).*/gm)?.join('\n')

  expect(text).toContain('nines_model_request_duration_seconds_count{outcome="answered"} 1')
  expect(text).toContain('nines_model_tokens_total{direction="output"} 20')
  expect(text).toContain('nines_model_fallbacks_total{reason="error"} 1')
  expect(text).toContain('nines_commands_total{command="budget",outcome="error-budget"} 1')
  expect(JSON.stringify(events)).not.toMatch(/minutes|secret/)
})

test.each([
  [{ NINES_MODEL: 'llama3' }, 'must start with anthropic/ or openai/'],
  [{ NINES_MODEL: 'openai/gpt-5-mini', OPENAI_API_KEY: 'theirs' }, 'NINES_MODEL_KEY: must be set'],
  [{ NINES_MODEL: 'x', NINES_MODEL_URL: 'localhost:11434' }, 'must be a URL'],
  [{ NINES_MODEL: 'x', NINES_MODEL_URL: 'http://localhost/v1', NINES_MODEL_TIMEOUT: '15s' }, 'number of seconds'],
])('a bad setting is explained: %j', (env, problem) => {
  expect(() => readEnvironment(env)).toThrow(problem)
})
