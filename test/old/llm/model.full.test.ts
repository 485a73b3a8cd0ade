// When a message goes to the language model, what the request holds, and what happens if the model fails.

import { setTimeout } from 'node:timers/promises'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { sloCall } from '../../../src/core/call.ts'
import { withRateLimits } from '../../../src/core/platform/rate-limits.ts'
import { commands } from '../../../src/features.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import { cachedCatalogue } from '../../../src/old/llm/translate/prompt.ts'
import { createMetrics } from '../../../src/ops/metrics.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel, tooLongToRead } from '../../support/model-server.ts'
import { asker, remembering } from '../../support/world.ts'

const model = await serveModel()
const { bot } = await openModelBot(model.env)
afterAll(model.close)

const SUM = 'with an SLO of 99.5 over 30 days, what is left after 12 minutes down?'
const RIGHT = calls('budget left target=99.5 window=30d outages=12m')

/** A reply that waits until the test lets it go. */
function held(reply: string) {
  const gate = Promise.withResolvers<string>()
  return { script: () => gate.promise, release: () => gate.resolve(reply) }
}

describe('the model never gets', () => {
  test.each([
    ['a command', { say: '/budget 99.9 30d 47m' }],
    ["a term's name", { say: 'what is a split brain?' }],
    ['a labelled line', { say: 'cause: the disk filled up' }],
    ['a button', { press: '1:budget.left?target=99.9', on: 'public' as const }],
    ['a file', { say: 'how long was it?', files: [{ name: 'a.txt', text: '14:02 errors start\n14:49 recovered' }] }],
  ])('%s', async (_, input) => {
    model.says(RIGHT)
    expect((await openChat({}, bot).send(input)).answer.type).not.toBe('refusal')
    expect(model.requests).toEqual([])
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
  test("holds this channel's state, the last calls and the earlier messages, and nothing of another channel", async () => {
    const chat = openChat({}, bot)
    await chat.say('/slo set vault 99.5 || /slo log vault 20m payroll leak', { place: 'C2' })
    await chat.say('/slo set api 99.9 || /slo log api 2026-11-18 14:02-14:49 failover || action: add a probe')
    model.says(calls('slo similar text=gremlins'))
    await chat.say('seen gremlins before? || and so?')
    const [instructions, request] = model.requests.findLast(([, turn]) => !turn?.startsWith('TASK')) ?? []

    expect(request).toMatch(
      /Europe\/Berlin.*api 99\.9%.*#1\): 2026-11-18 14:02 to 14:49.*action 1: add a probe.*@1: seen gremlins before\?.*slo similar/s,
    )
    expect(request).not.toMatch(/vault|payroll|Ada|U1/)
    expect(instructions).toBe(model.requests[0]?.[0])
  })

  test('stays short however much is stored', async () => {
    const chat = openChat({}, bot)
    const words = 'the primary ran out of connections while the replica lagged behind '.repeat(4)
    for (let nth = 1; nth <= 12; nth++)
      await chat.say(
        `^/slo set service${nth} 99.9 || /slo log service${nth} 2026-11-${nth + 5} 10:00-10:20 ${words}`.replace(
          /-(\d) /,
          '-0$1 ',
        ),
      )
    for (let nth = 1; nth <= 30; nth++) await chat.say(`/slo note lesson: ${nth} ${words}`)
    model.says(RIGHT)
    await chat.say('how many retries and replicas for the quorum capacity of the daily quiz?')

    expect(model.requests[0]?.[1]).toMatch(/older lines are left out.*lesson 30: 30 (?:the primary .{50,60}){4}/s)
    // Of such text, SmolLM2's tokenizer makes a token of 3.3 characters or more.
    expect(model.requests[0]?.join('').length).toBeLessThan(6500 * 3.3)
  })

  test('holds whole lines with their owners and days, both zones, and only names that somebody typed', async () => {
    const chat = openChat({}, bot)
    const long = 'add an alert that fires when the pool of the primary has been more than nine tenths full for a while'
    await chat.say(`/slo set api 99.9 || /slo log api 2026-11-18 14:02-14:49 || /slo review 1`)
    await chat.send({ call: sloCall('edit', { zone: 'UTC' }) })
    await chat.send({ call: sloCall('note', { kind: 'action', text: long, owner: 'me', due: '27 Nov' }) })
    model.says(calls(''))
    await chat.say("hmm || what about ada's one?")

    expect(model.requests[0]?.[1]).toContain(`action 1 (owner @1, due 2026-11-27): ${long}`)
    expect(model.requests[0]?.[1]).toMatch(/17:00 Europe\/Berlin \(the writer's zone\)\n.*review's zone.*16:00 UTC/)
    expect(model.requests.slice(0, 2).map(([, request]) => /People: .*/.exec(request ?? '')?.[0])).toEqual([
      undefined,
      'People: @1 may be "ada"',
    ])
  })

  test.each([
    'todo: audit the certs (me, tmrw), split the wildcard - Ada',
    'lesson: keep it in git. can you trim that',
  ])(
    'is made for a labelled message with several parts, which is kept even if the model ignores it: %s',
    async (say) => {
      const chat = openChat({}, bot)
      await chat.say('/slo set api 99.9 || /slo log api 2026-11-18 14:02-14:49')
      model.says(calls(''))

      expect((await chat.say(say)).answer.type).not.toBe('quiet')
      expect(model.requests).toHaveLength(1)
    },
  )

  test('describes a calculator that the message seems to be about', async () => {
    model.says(RIGHT)
    await openChat({}, bot).say('how long until the backlog has drained?')

    expect(model.requests[0]?.[1]).toContain('calc drain: How long')
  })
})

test('JSON in a code fence is read', async () => {
  model.says(`\`\`\`json\n${RIGHT}\n\`\`\``)
  expect((await openChat({}, bot).say('wibble 99.5 wobble 12 minutes?')).answer).toMatchObject({ spentSeconds: 720 })
})

test('a request with limits of its own starts like any other, outlasts the timeout of a message, and counts each time', async () => {
  const env = { ...model.env, NINES_MODEL_TIMEOUT: '0.001', NINES_MODEL_DAILY_LIMIT: '2' }
  const withModel = await openModel({
    config: readEnvironment(env).model as ModelConfig,
    commands,
    store: remembering().store,
  })
  const limits = { timeoutMs: 100_000, outputTokens: 100 }
  const request = { instructions: 'Say hello.', turns: ['to Mo'], schema: z.object({ text: z.string() }), limits }
  model.says(() => setTimeout(20, '{"text":"hello"}'))
  const replies = await withModel(asker(), async (own) => [
    await own?.ask(request),
    await own?.ask(request),
    await own?.ask(request),
  ])

  expect(replies).toEqual([{ text: 'hello' }, { text: 'hello' }, undefined])
  expect(model.requests[0]).toEqual([cachedCatalogue(commands).instructions, 'TASK\nSay hello.\n\nINPUT\nto Mo'])
})

describe('the model picks by number', () => {
  const PASTE = tooLongToRead(
    'timeline in UTC, 18 Nov\n10:00 errors start\n10:05 bravo\n10:20 charlie\n10:35 delta\n11:00 echo\n11:10 foxtrot',
  )

  test.each([
    [{ start: [2], detected: [3], end: [4] }, 1800],
    [{ start: [2, 5], detected: [3], end: [4, 6] }, 2400],
    [{ start: [], detected: [3], end: [99, 4] }, 900],
  ])("a timeline's lines: %j", async (picks, spentSeconds) => {
    model.says(JSON.stringify(picks))
    const chat = openChat({}, bot)
    await chat.say(PASTE)

    expect(model.requests[0]?.[1]).toContain('[2] 18 Nov 10:05 bravo')
    const { answer } = await chat.send({ call: { command: 'slo', form: 'measure', raw: { what: 'length' } } })
    expect(answer).toMatchObject({ seconds: spentSeconds })
  })

  test('an end before the start is asked about', async () => {
    model.says(JSON.stringify({ start: [4], detected: [], end: [2] }))
    expect((await openChat({}, bot).say(PASTE)).labels.join()).toContain('13:04 more talk')
  })

  test('a passage if it may not write, in a second request, and its search words are never shown', async () => {
    const pick = ([, list = '']: readonly string[]) => `{"answer":[${/\[(\d+)\] Jitter/.exec(list)?.[1]}]}`
    model.says(calls('concept answer query="jitter zanzibar"'), pick)
    const { bot: quoting } = await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' })
    const reply = await openChat({}, quoting).say('why would anybody wobble their waits?')

    expect(reply.answer).toMatchObject({ type: 'concept', id: 'jitter' })
    expect(reply.text).not.toContain('zanzibar')
    expect(model.requests).toHaveLength(2)
  })

  test('no passage, if it may not write', async () => {
    model.says(calls('concept answer query="jitter"'), '{"answer":[]}')
    const { bot: quoting } = await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' })
    expect((await openChat({}, quoting).say('what does jitter cost on our plan?')).answer.type).toBe('unknown')
  })
})

describe('the built-in reader answers', () => {
  test.each([
    ['error', 500],
    ['error', 401],
    ['unusable', '{"calls": [{"call": "bud'],
    ['guards', calls('slo once name=api after=1 when=12m')],
    ['guards', calls('budget left path=/')],
    ['guards', calls('calc drain backlog=4711 in=250/s out=300/s')],
    ['silent', calls('')],
  ])('after %s: %s', async (reason, reply) => {
    const { bot, fallbacks } = await openModelBot(model.env)
    model.says(reply)

    expect((await openChat({}, bot).say(SUM)).answer).toMatchObject({ spentSeconds: 720 })
    expect(fallbacks()).toEqual([reason])
  })

  test('if the model is slow, and its late write is never made', async () => {
    const { bot, fallbacks } = await openModelBot({ ...model.env, NINES_MODEL_TIMEOUT: '0.05' })
    const late = held(calls('slo log when=12m'))
    model.says(late.script)
    const chat = openChat({}, bot)
    await chat.say('/slo set api 99.9 || log 12 minutes')
    late.release()

    expect(fallbacks()).toEqual(['timeout'])
    expect(await chat.spent('api')).toBe(12)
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

  test('and small talk gets nothing', async () => {
    model.says(calls(''))
    expect((await openChat({}, bot).say('ha, that was a long 40 minutes of my life')).text).toBe('')
  })
})

describe('while the model works', () => {
  test('the asker sees that, and the next message of the thread waits', async () => {
    const stop = vi.fn()
    const chat = openChat({ showWorking: () => stop }, bot)
    const first = held(RIGHT)
    model.says(first.script, calls('budget left target=99.9 outages=12m'))
    const replies = [chat.say(SUM), chat.say('wibble 99.9?')]
    await expect.poll(() => model.requests.length).toBe(1)
    await openChat({}, bot).say('/budget 99.9')
    expect([model.requests.length, stop.mock.calls.length]).toEqual([1, 0])

    first.release()
    expect((await replies[1])?.answer).toMatchObject({ spentSeconds: 720, budgetSeconds: 2592 })
    expect(stop).toHaveBeenCalledTimes(2)
  })

  test('for many threads, commands are answered, and only so many messages wait', async () => {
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

    expect([more.reply.answer.type, command.reply.answer.type, fallbacks()]).toEqual(['error-budget', 'slo', ['busy']])
    slow.release()
    await Promise.all(waiting)
  })
})

test("an edited message takes one request, and isn't used if it writes or goes on from the thread", async () => {
  const chat = openChat({}, bot)
  model.says(RIGHT)
  expect((await chat.send({ say: SUM, edited: true })).answer).toMatchObject({ spentSeconds: 720 })
  expect(model.requests).toHaveLength(1)

  for (const call of ['budget left target=99.5 outages="12m; 5m"', 'slo log when=5m']) {
    model.says(calls(call))
    expect((await chat.send({ say: 'and 5 minutes more', edited: true })).answer).toMatchObject({ code: 'edited' })
  }
})

test('requests, tokens and fallbacks are counted, without any text', async () => {
  const { bot, events } = await openModelBot({ ...model.env, NINES_MODEL_KEY: 'secret-key' })
  model.says(RIGHT, 500)
  await openChat({}, bot).say(`${SUM} || ${SUM}`)
  const metrics = createMetrics({ connected: () => ({}), store: async () => ({ ready: true }) }, [])
  for (const event of events) metrics.event(event)
  const text = await metrics.text()

  expect(text).toContain('nines_model_request_duration_seconds_count{outcome="answered"} 1')
  expect(text).toContain('nines_model_tokens_total{direction="output"} 20')
  expect(text).toContain('nines_model_fallbacks_total{reason="error"} 1')
  expect(text).toContain('nines_commands_total{command="budget",outcome="error-budget"} 2')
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
