// Bedrock and Vertex refuse a schema for some of Anthropic's models. The real SDK has to get an answer from them anyway.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openModelBot } from '../../support/model-server.ts'

const REPLY = JSON.stringify({ text: 'It wobbles.' })
const NO_FORMAT = { message: 'output_config.format: Extra inputs are not permitted' }
const POLICY = 'constraints/vertexai.allowedPartnerModelFeatures violated: disallowed feature structured_outputs'

interface Sent {
  readonly output_config?: { readonly format?: object; readonly effort?: string }
  readonly thinking?: { readonly type: string }
  readonly tools?: readonly { readonly name: string }[]
  readonly system: readonly { readonly text: string }[]
}

/** Sends two messages to a server that refuses what `isRefused` says, and resolves to the requests of each. */
async function askTwice(
  name: string,
  refusal: object,
  isRefused = (sent: Sent) => Boolean(sent.output_config?.format),
) {
  const requests: Sent[] = []
  const server = createServer(async (request, response) => {
    const sent = (await json(request)) as Sent
    requests.push(sent)
    const knowsSchema = sent.system.some(({ text }) => text.includes('"required":["commands"'))
    const content = sent.tools?.[0]
      ? { type: 'tool_use', id: 'tool_1', name: sent.tools[0].name, input: JSON.parse(REPLY) }
      : { type: 'text', text: knowsSchema ? `\`\`\`json\n${REPLY}\n\`\`\`` : 'You have used 12 minutes.' }
    const usage = { input_tokens: 3000, output_tokens: 40 }
    response.writeHead(isRefused(sent) ? 400 : 200, { 'content-type': 'application/json' })
    response.end(
      JSON.stringify(
        isRefused(sent) ? refusal : { type: 'message', content: [content], stop_reason: 'end_turn', usage },
      ),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  const { bot, fallbacks } = await openModelBot({
    NINES_MODEL: `anthropic/${name}`,
    NINES_MODEL_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    NINES_MODEL_KEY: 'ours',
    NINES_MODEL_TIMEOUT: '100',
  })
  await openChat({}, bot).say('wibble 99.5 wobble 12 minutes?')
  const first = requests.splice(0)
  await openChat({}, bot).say('wobble 99.5 wibble 12 minutes?')
  return { first, second: requests, fallbacks: fallbacks() }
}

describe.each([
  ['Bedrock', NO_FORMAT],
  ['a gateway', { type: 'error', error: { type: 'invalid_request_error', ...NO_FORMAT } }],
  ['Vertex', [{ error: { code: 400, message: POLICY, status: 'FAILED_PRECONDITION' } }]],
])('once %s has refused a schema', (_, refusal) => {
  test('it goes as a tool', async () => {
    expect(await askTwice('claude-haiku-4-5', refusal)).toMatchObject({
      second: [{ tools: [{ name: 'json' }] }],
      fallbacks: [],
    })
  })

  test("it goes in the prompt of a model that can't be made to use a tool", async () => {
    const { second, fallbacks } = await askTwice('claude-opus-5-5', refusal)

    expect([second.length, fallbacks]).toEqual([1, []])
  })
})

test.each([
  '"thinking.type.disabled" is not supported for this model. Use "thinking.type.adaptive" and to minimize thinking, set "output_config.effort" to "low".',
  '"thinking.type.disabled" is not supported for this model. Use "thinking.type.adaptive" and "output_config.effort" to control thinking behavior.',
])('the schema stays after %s', async (message) => {
  const isRefused = (sent: Sent) => sent.thinking?.type === 'disabled'
  // The SDK only asks a model to stop thinking if it believes that it can.
  const { first, second } = await askTwice('claude-sonnet-5', { message }, isRefused)

  expect(first[1]?.output_config).toMatchObject({ format: { type: 'json_schema' }, effort: 'low' })
  expect(second.map(({ output_config }) => output_config?.format)).toMatchObject([{ type: 'json_schema' }])
})

test('the schema stays after a refusal of the effort', async () => {
  const refusal = { message: 'output_config.effort: Extra inputs are not permitted' }
  const { second } = await askTwice('claude-opus-5-5', refusal, (sent) => Boolean(sent.output_config?.effort))

  expect(second[0]?.output_config).toEqual({ format: expect.objectContaining({ type: 'json_schema' }) })
})

test("a refused schema doesn't turn thinking on", async () => {
  const refusal = { message: 'output_config.format is not supported by this model, with or without thinking' }
  const { first, second } = await askTwice('claude-haiku-4-5', refusal, () => true)

  expect(new Set([...first, ...second].map(({ thinking }) => thinking?.type))).toEqual(new Set(['disabled']))
})

test('a server that refuses the effort too gets none', async () => {
  const refusal = { message: 'output_config: Extra inputs are not permitted' }
  const { second, fallbacks } = await askTwice('claude-opus-5-5', refusal, (sent) => sent.output_config !== undefined)

  expect([second.length, fallbacks]).toEqual([1, []])
})

test('a server that refuses every form is asked a few times, and Nines answers by itself', async () => {
  const { first, second, fallbacks } = await askTwice('claude-opus-5-5', NO_FORMAT, () => true)

  expect(first.length).toBeLessThanOrEqual(5)
  expect([second.length, fallbacks]).toEqual([1, ['error', 'error']])
})
