// The requests to Anthropic and OpenAI, against their documented formats.

import nock from 'nock'
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openModelBot } from '../../support/model-server.ts'

// Test files share a process, and while nock is active it intercepts the sockets of the others too.
if (!nock.isActive()) nock.activate()
afterAll(() => nock.restore())
beforeEach(() => {
  nock.disableNetConnect()
  for (const name of ['ANTHROPIC', 'OPENAI']) {
    vi.stubEnv(`${name}_BASE_URL`, 'https://elsewhere.example')
    vi.stubEnv(`${name}_API_KEY`, 'not-ours')
  }
})
afterEach(() => {
  vi.unstubAllEnvs()
  nock.cleanAll()
  nock.enableNetConnect()
})

const REPLY = JSON.stringify({ text: 'It wobbles.' })

/** Puts one message to a model, and gives the body of its request. */
async function bodyOf(env: Record<string, string>, post: (matches: (body: object) => boolean) => unknown) {
  // biome-ignore lint/suspicious/noExplicitAny: the tests say what it has to be.
  let body: any
  post((sent) => {
    body = sent
    return true
  })
  const { bot, events } = await openModelBot({ NINES_MODEL_KEY: 'ours', NINES_MODEL_TIMEOUT: '100', ...env })
  const { answer } = await openChat({}, bot).say('wibble 99.5 wobble 12 minutes?')

  expect(answer).toMatchObject({ words: 'It wobbles.' })
  expect(events[0]).toMatchObject({ outcome: 'model', tokens: { input: 3000, output: 40 } })
  return body
}

/** Strict schemas need every field, allow no others, and have no unions or bounds. */
function expectStrict(schema: object): void {
  const objects: { properties: object; required: string[]; additionalProperties: boolean }[] = []
  const text = JSON.stringify(schema, (_, part) => (part?.type === 'object' && objects.push(part) ? part : part))
  expect(objects).toHaveLength(2)
  for (const { properties, required, additionalProperties } of objects)
    expect([required, additionalProperties]).toEqual([Object.keys(properties), false])
  expect(text).not.toMatch(/"(?:anyOf|oneOf|\$ref|\$schema|pattern|minimum|maximum|maxItems|maxLength)"/)
}

test.each([
  ['claude-haiku-4-5', 0],
  ['claude-haiku-5-5', undefined],
  ['claude-opus-4-8', undefined],
])('Anthropic: %s', async (name, temperature) => {
  const reqheaders = { 'x-api-key': 'ours', 'anthropic-version': '2023-06-01' }
  const body = await bodyOf({ NINES_MODEL: `anthropic/${name}` }, (matches) =>
    nock('https://api.anthropic.com', { reqheaders })
      .post('/v1/messages', matches)
      .reply(200, {
        id: 'msg_1',
        type: 'message',
        role: 'assistant',
        model: name,
        content: [{ type: 'text', text: REPLY }],
        stop_reason: 'end_turn',
        usage: { input_tokens: 100, cache_read_input_tokens: 2900, output_tokens: 40 },
      }),
  )

  expect(body).toMatchObject({
    model: name,
    max_tokens: 6000,
    thinking: { type: 'disabled' },
    system: [{ type: 'text', cache_control: { type: 'ephemeral' } }],
    messages: [{ role: 'user' }],
    output_config: { format: { type: 'json_schema' } },
  })
  expect([body.temperature, body.tool_choice]).toEqual([temperature, undefined])
  expectStrict(body.output_config.format.schema)
})

const COMPLETION = {
  id: 'chatcmpl-1',
  object: 'chat.completion',
  created: 1,
  choices: [{ index: 0, finish_reason: 'stop', message: { role: 'assistant', content: REPLY } }],
  usage: { prompt_tokens: 3000, completion_tokens: 40, total_tokens: 3040 },
}

test('OpenAI, with a model that reasons', async () => {
  const body = await bodyOf({ NINES_MODEL: 'openai/gpt-5-mini' }, (matches) =>
    nock('https://api.openai.com', { reqheaders: { authorization: 'Bearer ours' } })
      .post('/v1/chat/completions', matches)
      .reply(200, COMPLETION),
  )

  expect(body).toMatchObject({
    model: 'gpt-5-mini',
    max_completion_tokens: 6000,
    reasoning_effort: 'minimal',
    messages: [{ role: 'developer' }, { role: 'user' }],
    response_format: { type: 'json_schema', json_schema: { strict: true } },
  })
  expect([body.temperature, body.max_tokens, body.tools, body.store]).toEqual(Array(4).fill(undefined))
  expectStrict(body.response_format.json_schema.schema)
})

test.each([
  ['gpt-6-luna', true],
  ['gpt-5.6-terra', true],
  ['gpt-5.10', true],
  ['gpt-5.5', false],
  ['gpt-5-mini', false],
  ['gpt-4o', false],
  ['gpt-35-turbo', false],
  ['our-deployment', false],
])('OpenAI: %s gets a cache breakpoint after the shared prompt: %s', async (name, hasBreakpoint) => {
  const body = await bodyOf({ NINES_MODEL: `openai/${name}` }, (matches) =>
    nock('https://api.openai.com').post('/v1/chat/completions', matches).reply(200, COMPLETION),
  )

  const explicit = hasBreakpoint ? { mode: 'explicit' } : undefined
  expect([body.messages[0].content[0].prompt_cache_breakpoint, body.prompt_cache_options]).toEqual([
    explicit,
    explicit,
  ])
  expect(JSON.stringify(body.messages.slice(1))).not.toContain('prompt_cache_breakpoint')
})

// A reply may take 22% of the 8,192 tokens that such a server has by default, and reasoning gets 4,000 more.
test('a compatible server gets the schema, a temperature and max_tokens, and no key unless one is set', async () => {
  const env = { NINES_MODEL: 'qwen/qwen3-8b', NINES_MODEL_URL: 'https://llm.example/v1/', NINES_MODEL_KEY: '' }
  const body = await bodyOf(env, (matches) =>
    nock('https://llm.example', { badheaders: ['authorization'] })
      .post('/v1/chat/completions', matches)
      .reply(200, COMPLETION),
  )

  expect(body).toMatchObject({ model: 'qwen/qwen3-8b', temperature: 0, max_tokens: 1802, reasoning_effort: 'none' })
  expectStrict(body.response_format.json_schema.schema)
})

test.each([
  ['openai/gpt-6-luna', '', { reasoning_effort: 'none', max_completion_tokens: 5802 }, ['max_tokens']],
  [
    'openai/our-deployment',
    'low',
    { reasoning_effort: 'low', max_completion_tokens: 5802 },
    ['max_tokens', 'temperature'],
  ],
  ['qwen3:8b', 'high', { reasoning_effort: 'high', max_tokens: 5802 }, ['temperature']],
  ['qwen3:8b', 'default', { max_tokens: 5802 }, ['reasoning_effort']],
])('%s with the reasoning "%s"', async (name, reasoning, has, lacks) => {
  const env = { NINES_MODEL: name, NINES_MODEL_URL: 'https://llm.example/v1', NINES_MODEL_REASONING: reasoning }
  const body = await bodyOf(env, (matches) =>
    nock('https://llm.example').post('/v1/chat/completions', matches).reply(200, COMPLETION),
  )

  expect(body).toMatchObject(has)
  expect(lacks.filter((field) => field in body)).toEqual([])
})

test("a server that refuses to be told about reasoning isn't told again", async () => {
  const server = nock('https://llm.example')
    .post('/v1/chat/completions', (body) => 'reasoning_effort' in body)
    .twice()
    .reply(400, { error: { message: 'Unrecognized request argument supplied: reasoning_effort' } })
    .post('/v1/chat/completions', (body) => !('reasoning_effort' in body))
    .twice()
    .reply(200, COMPLETION)
  const { bot, fallbacks } = await openModelBot({ NINES_MODEL: 'x', NINES_MODEL_URL: 'https://llm.example/v1' })
  await openChat({}, bot).say('wibble 99.5 wobble 12 minutes? || ^wobble 99.5 wibble 12 minutes?')

  expect([fallbacks(), server.isDone()]).toEqual([[], true])
})

test("a model that can't stop thinking gets the lowest effort", async () => {
  const refusal = {
    type: 'error',
    error: { type: 'invalid_request_error', message: 'thinking.type.disabled is not supported' },
  }
  const body = await bodyOf({ NINES_MODEL: 'anthropic/claude-sonnet-5-6' }, (matches) =>
    nock('https://api.anthropic.com')
      .post('/v1/messages', ({ thinking }) => thinking?.type === 'disabled')
      .reply(400, refusal)
      .post('/v1/messages', matches)
      .reply(200, {
        type: 'message',
        content: [{ type: 'text', text: REPLY }],
        stop_reason: 'end_turn',
        usage: { input_tokens: 3000, output_tokens: 40 },
      }),
  )

  expect(body.output_config.effort).toBe('low')
})

test('a request that meets a closed connection is sent once more', async () => {
  await bodyOf({ NINES_MODEL: 'x', NINES_MODEL_URL: 'https://llm.example/v1' }, (matches) =>
    nock('https://llm.example')
      .post('/v1/chat/completions')
      .replyWithError(Object.assign(new Error('other side closed'), { code: 'UND_ERR_SOCKET' }))
      .post('/v1/chat/completions', matches)
      .reply(200, COMPLETION),
  )
})

test("a redirect isn't followed", async () => {
  nock('https://llm.example')
    .post('/v1/messages')
    .reply(307, '', { location: 'https://elsewhere.example/v1/messages' })
  const elsewhere = nock('https://elsewhere.example').post('/v1/messages').reply(200, {})
  const { bot, fallbacks } = await openModelBot({
    NINES_MODEL: 'anthropic/x',
    NINES_MODEL_URL: 'https://llm.example/v1',
  })
  await openChat({}, bot).say('wibble 99.5 wobble 12 minutes?')

  expect([fallbacks(), elsewhere.isDone()]).toEqual([['error'], false])
})

const GATEWAY = { NINES_MODEL: 'x', NINES_MODEL_URL: 'https://llm.example/v1' }

/** Sends two messages, which both have to reach the model and use up the server's replies. */
async function expectTwoAnswers(env: Record<string, string>, server: nock.Scope): Promise<void> {
  const { bot, fallbacks } = await openModelBot(env)
  await openChat({}, bot).say('wibble 99.5 wobble 12 minutes? || ^wobble 99.5 wibble 12 minutes?')
  expect([fallbacks(), server.isDone()]).toEqual([[], true])
}

test("Gemini's refusal to stop thinking comes in an array, and gets a low effort from then on", async () => {
  const server = nock('https://llm.example')
    .post('/v1/chat/completions', (body) => body.reasoning_effort === 'none')
    .reply(400, [
      { error: { code: 400, message: 'This model needs a thinking budget.', status: 'INVALID_ARGUMENT' } },
    ])
    .post('/v1/chat/completions', (body) => body.reasoning_effort === 'low')
    .twice()
    .reply(200, COMPLETION)
  await expectTwoAnswers(GATEWAY, server)
})

test.each([
  { error: { code: 502 } },
  { error: { code: 429, message: 'Slow down' } },
  { choices: [{ finish_reason: 'error', message: { content: '{"ca' }, error: { code: 502, message: 'Cut off' } }] },
])("OpenRouter's error under status 200 is retried: %j", async (failure) => {
  const server = nock('https://llm.example')
    .post('/v1/chat/completions')
    .reply(200, failure, { 'retry-after': '0' })
    .post('/v1/chat/completions')
    .twice()
    .reply(200, COMPLETION)
  await expectTwoAnswers(GATEWAY, server)
})
