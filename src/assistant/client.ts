// Sends one request to the language model through the AI SDK, which knows each provider's format.

import {
  APICallError,
  extractJsonMiddleware,
  generateText,
  type LanguageModelMiddleware,
  type LanguageModelUsage,
  NoObjectGeneratedError,
  Output,
  wrapLanguageModel,
} from 'ai'
import { z } from 'zod'
import type { ModelRequest } from '../core/services/model.ts'
import { usesProxy } from '../lib/runtime/proxy.ts'
import { ANSWER_TIMEOUTS, type ModelConfig } from './config.ts'

/** In a server's error, these words blame the reasoning setting. */
export const ABOUT_REASONING = /reasoning|think|effort/i

/** Anthropic's and OpenAI's fields for the schema, and what Vertex calls it if a policy forbids it. */
const SCHEMA_FIELDS = ['output_config.format', 'response_format', 'structured_outputs']

/**
 * The settings that a server's refusal may be about. It names its subject first, and may go on to recommend another: Claude 5.6 refuses
 * to stop thinking, and points to `output_config.effort`. Anthropic's `output_config` holds both settings, so alone it could mean either.
 */
function settingsBlamedIn(message: string): readonly ('schema' | 'reasoning')[] {
  const reasoningAt = message.search(ABOUT_REASONING)
  const before = reasoningAt < 0 ? message : message.slice(0, reasoningAt)
  if (SCHEMA_FIELDS.some((field) => before.includes(field))) return ['schema']
  if (reasoningAt >= 0) return ['reasoning']
  return message.includes('output_config') ? ['schema', 'reasoning'] : []
}

export interface TokenUsage {
  readonly input: number
  /** The input tokens that the server had cached, if the server reports them. */
  readonly cached: number
  readonly output: number
}

export type Completion<T> =
  | { readonly outcome: 'answered'; readonly value: T; readonly tokens: TokenUsage }
  /** The reply doesn't fit the schema. It may have run into the limit on its length, or have gone on reasoning. */
  | { readonly outcome: 'unusable'; readonly tokens: TokenUsage; readonly isCutOff: boolean }
  /** `reason` is an HTTP status or a system's error code. The server's `message` may quote the request, so it must never be logged. */
  | {
      readonly outcome: 'timeout' | 'error'
      readonly reason: string
      readonly message?: string
      readonly retryAfterMs?: number | undefined
    }

/** Sends one request to the model. It never rejects, because a failure is an outcome too. */
type Client = <T>(request: ModelRequest<T>, signal: AbortSignal) => Promise<Completion<T>>

/** A list of 20 actions fits, and a local model that repeats itself stops early. Reasoning counts as output, so it gets room on top. */
const OUTPUT_TOKENS = { reply: 2000, reasoning: 4000 }
/** Matches the error codes of a connection that the server closed while it was idle. */
const STALE_CONNECTION = /^(?:ECONNRESET|EPIPE|UND_ERR_SOCKET)$/
/** Node's own `fetch` gives up after five minutes without an answer. */
const FETCH_TIMEOUT_MS = 300_000

/** A `fetch` that follows no redirect, so the key and the chat only go where the settings say. A timeout beyond Node's needs undici. */
async function fetchFor({ timeoutMs }: ModelConfig): Promise<typeof fetch> {
  if (timeoutMs * ANSWER_TIMEOUTS <= FETCH_TIMEOUT_MS)
    return (url, init) => fetch(url, { ...init, redirect: 'error' })
  const undici = await import('undici')
  const dispatcher = new (usesProxy() ? undici.EnvHttpProxyAgent : undici.Agent)({
    headersTimeout: 0,
    bodyTimeout: 0,
  })
  return (url, init) => undici.fetch(String(url), { ...(init as object), redirect: 'error', dispatcher }) as never
}

/** Creates the provider's model. It always passes the address and the key, or those would come from ANTHROPIC_* and OPENAI_*. */
async function connect(config: ModelConfig) {
  const { provider, name, url: baseURL, key } = config
  const send = await fetchFor(config)
  const settings = {
    baseURL,
    apiKey: key ?? '',
    fetch: (...args: Parameters<typeof fetch>) => send(...args).then(normalizeError),
  }
  if (provider === 'anthropic') return (await import('@ai-sdk/anthropic')).createAnthropic(settings)(name)
  // Unlike the Responses API, chat completions aren't stored by default, and every gateway has them.
  if (provider === 'openai') return (await import('@ai-sdk/openai')).createOpenAI(settings).chat(name)
  const { createOpenAICompatible } = await import('@ai-sdk/openai-compatible')
  return createOpenAICompatible({ ...settings, name: 'compatible', supportsStructuredOutputs: true })(name)
}

/**
 * From GPT-5.6 on, OpenAI only reuses a prefix that ends at a breakpoint. Older models find the prefix by themselves and refuse a
 * breakpoint, so a name that doesn't show its version gets none.
 */
function needsCacheBreakpoint({ provider, name }: ModelConfig): boolean {
  // The major version has one digit, because Azure calls GPT-3.5 "gpt-35-turbo".
  const [, major = 0, minor = 0] = /^gpt-(\d)(?:\.(\d+))?(?!\d)/.exec(name)?.map((part) => Number(part ?? 0)) ?? []
  return provider === 'openai' && (major > 5 || (major === 5 && minor >= 6))
}

const countTokens = (usage?: LanguageModelUsage): TokenUsage => ({
  input: usage?.inputTokens ?? 0,
  cached: usage?.inputTokenDetails.cacheReadTokens ?? 0,
  output: usage?.outputTokens ?? 0,
})

function failureReason(error: unknown): string {
  if (APICallError.isInstance(error) && error.statusCode) return `HTTP ${error.statusCode}`
  const { code, cause } = error as { code?: unknown; cause?: unknown }
  if (typeof code === 'string') return code
  return cause ? failureReason(cause) : 'no connection'
}

/** How long a server asks us to wait. `retry-after` has seconds or a date. */
function retryAfterMs({ responseHeaders = {} }: APICallError): number | undefined {
  const { 'retry-after-ms': ms, 'retry-after': after, date = '' } = responseHeaders
  const untilDate = Date.parse(after ?? '') - Date.parse(date)
  return [Number(ms), Number(after) * 1000, untilDate].find((wait) => wait >= 0)
}

/** Turns a request into chat messages. A task's instructions come after the shared ones, because Ollama only caches one prefix. */
function messagesFor({ instructions, turns }: ModelRequest<unknown>) {
  return turns.map((turn, at) => ({
    role: at % 2 === 0 ? ('user' as const) : ('assistant' as const),
    content: at === 0 && instructions ? `TASK\n${instructions}\n\nINPUT\n${turn}` : turn,
  }))
}

/** Sends the schema as a part of the system prompt. The SDK still checks the reply against it. */
const SCHEMA_IN_PROMPT: LanguageModelMiddleware = {
  async transformParams({ params: { responseFormat, ...params } }) {
    const schema = JSON.stringify(responseFormat?.type === 'json' ? responseFormat.schema : {})
    const demand = `Reply with nothing but JSON that fits this schema:\n${schema}`
    return { ...params, prompt: params.prompt.toSpliced(1, 0, { role: 'system', content: demand }) }
  },
}

/** A gateway may hand the schema to Gemini as it is, which refuses `$schema`. */
const WITHOUT_DIALECT: LanguageModelMiddleware = {
  async transformParams({ params }) {
    const format = params.responseFormat
    if (format?.type !== 'json' || !format.schema) return params
    const { $schema: _, ...schema } = format.schema
    return { ...params, responseFormat: { ...format, schema } }
  },
}

/**
 * A server that ignores the schema often puts the JSON in a code fence, or after a sentence. Any other text is left to fail, such as a
 * list, two objects, a draft inside `<think>`, or prose with a stray "{}".
 */
function extractJson(text: string): string {
  const start = text.indexOf('{')
  const before = text
    .slice(0, start)
    .replace(/```(?:json)?/, '')
    .trim()
  const json = text.slice(start, text.lastIndexOf('}') + 1)
  const isReply = before === '' || (!/^[[<"]/.test(before) && json.includes(':'))
  return start >= 0 && isReply ? json : text
}

/** `shared` is the system prompt of every request that has none of its own. */
export async function createClient(config: ModelConfig, shared: string): Promise<Client> {
  // The SDK would print a warning for each request to a model that takes no temperature.
  globalThis.AI_SDK_LOG_WARNINGS = false
  const plain = wrapLanguageModel({
    model: await connect(config),
    middleware: [extractJsonMiddleware({ transform: extractJson }), WITHOUT_DIALECT],
  })
  const hasBreakpoint = needsCacheBreakpoint(config)
  let reasoning = config.reasoning ?? 'none'
  const ways = {
    schema: { model: plain, structuredOutputMode: 'auto' },
    tool: { model: plain, structuredOutputMode: 'jsonTool' },
    prompt: {
      model: wrapLanguageModel({ model: plain, middleware: SCHEMA_IN_PROMPT }),
      structuredOutputMode: 'auto',
    },
  }
  let schemaAs: keyof typeof ways = 'schema'

  async function send<T>(request: ModelRequest<T>, abortSignal: AbortSignal): Promise<Completion<T>> {
    const { model, structuredOutputMode } = ways[schemaAs]
    let tokens = countTokens()
    let isCutOff = false
    const isAskedToReason = reasoning !== 'none' && reasoning !== 'default'
    // Some hosted models can't turn their reasoning off.
    const mayReason = reasoning !== 'none' || config.provider !== 'compatible'
    try {
      const { output } = await generateText({
        model,
        instructions: {
          role: 'system',
          content: request.system ?? shared,
          providerOptions: {
            anthropic: { cacheControl: { type: 'ephemeral' } },
            ...(hasBreakpoint && { openai: { promptCacheBreakpoint: { mode: 'explicit' } } }),
          },
        },
        messages: messagesFor(request),
        output: Output.object({ schema: request.schema }),
        reasoning: reasoning === 'default' ? 'provider-default' : reasoning,
        providerOptions: {
          anthropic: { structuredOutputMode },
          openai: {
            // The SDK knows a reasoning model by its name, and an Azure deployment can have any name.
            ...(config.reasoning && reasoning !== 'default' && { forceReasoning: true }),
            // Otherwise OpenAI also caches each message, which costs extra and is rarely read again.
            ...(hasBreakpoint && { promptCacheOptions: { mode: 'explicit' } }),
          },
        },
        // Greedy decoding can make a model that reasons go round in circles.
        ...(!isAskedToReason && { temperature: 0 }),
        maxOutputTokens:
          (request.limits?.outputTokens ?? OUTPUT_TOKENS.reply) + (mayReason ? OUTPUT_TOKENS.reasoning : 0),
        // The SDK's retries know no deadline.
        maxRetries: 0,
        abortSignal,
        onStepEnd({ usage, finishReason }) {
          tokens = countTokens(usage)
          isCutOff = finishReason === 'length'
        },
      })
      return { outcome: 'answered', value: output, tokens }
    } catch (error) {
      if (abortSignal.aborted) return { outcome: 'timeout', reason: 'no answer in time' }
      // Each of these shows that the model did reply, so the fault is in its reply and not in the connection.
      if (tokens.input > 0 || isCutOff || NoObjectGeneratedError.isInstance(error))
        return { outcome: 'unusable', tokens, isCutOff }
      const isRefused = APICallError.isInstance(error) && error.statusCode !== undefined
      return {
        outcome: 'error',
        reason: failureReason(error),
        ...(isRefused && { message: error.message, retryAfterMs: retryAfterMs(error) }),
      }
    }
  }

  /** If the server refuses the schema or the reasoning, this and all later requests try the next way to ask for it. */
  const client: Client = async (request, signal) => {
    const sentWith = reasoning
    const sentAs = schemaAs
    const completion = await send(request, signal)
    if (completion.outcome !== 'error') return completion
    if (STALE_CONNECTION.test(completion.reason)) return send(request, signal)
    const { reason, message = '' } = completion
    if (!/^HTTP (?:400|422)$/.test(reason)) return completion
    const blamed = settingsBlamedIn(message)
    // Bedrock and Vertex take no schema for some of Anthropic's models, but they take a tool that has it. If a model can't be made to use a
    // tool, the SDK sends the schema as before.
    if (blamed.includes('schema') && config.provider === 'anthropic' && sentAs !== 'prompt') {
      // A request that ran at the same time may have moved on to the next way already.
      if (schemaAs === sentAs) schemaAs = sentAs === 'schema' ? 'tool' : 'prompt'
      return client(request, signal)
    }
    if (!blamed.includes('reasoning') || config.reasoning || sentWith === 'default') return completion
    // A model that can't stop reasoning gets a low level, since its default is higher. A server that refuses that too gets none.
    reasoning = sentWith === 'none' ? 'low' : 'default'
    return client(request, signal)
  }
  return client
}

const ERROR_BODY = z.object({ message: z.string().default(''), code: z.unknown().optional() })
const WRAPPED = z.object({ error: ERROR_BODY }).transform(({ error }) => error)
const IN_ARRAY = z.tuple([WRAPPED], z.unknown()).transform(([first]) => first)
/** The usual shape, Gemini's array of it, and OpenRouter's for a provider that fails halfway. */
const ANY_ERROR = z.union([WRAPPED, IN_ARRAY, z.object({ choices: IN_ARRAY }).transform(({ choices }) => choices)])

/**
 * Puts a server's error into the shape that the AI SDK reads, which otherwise loses its status or its message.
 * OpenRouter sends 200 once a provider has begun, and then has the real status in the body. Bedrock sends a bare message.
 */
async function normalizeError(response: Response): Promise<Response> {
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => undefined)
  const serverError = ANY_ERROR.safeParse(body).data ?? (response.ok ? undefined : ERROR_BODY.safeParse(body).data)
  const status = response.ok ? Number(serverError?.code) : response.status
  if (!serverError || !(status >= 400 && status < 600)) return response
  const error = { type: 'error', message: serverError.message }
  return Response.json({ type: 'error', error }, { status, headers: [...response.headers] })
}
