// The settings for the language model, and which workspaces may use it.

import { z } from 'zod'
import type { MetricsAccess } from '../core/services/model.ts'
import { part, workspaceList } from '../lib/runtime/config.ts'

export interface ModelConfig {
  readonly provider: 'anthropic' | 'openai' | 'compatible'
  readonly name: string
  /** The server's address up to /v1, without a slash at the end. */
  readonly url: string
  readonly key: string | undefined
  /** An answer has `ANSWER_TIMEOUTS` times as long for all its requests. */
  readonly timeoutMs: number
  /** The operator has set that limit, so the console's verdicts wait as long for a reading. */
  readonly isTimeoutFixed: boolean
  /** Undefined turns reasoning off if the server allows that, and `default` leaves the choice to the server. */
  readonly reasoning: (typeof REASONING)[number] | undefined
  readonly mayWrite: boolean
  readonly keepsMessages: boolean
  readonly metrics: MetricsAccess
  readonly contextTokens: number
  readonly dailyLimit: number
  /** The workspaces that may use the model, in the format that `isListed` reads. */
  readonly workspaces: readonly string[]
}

const HOSTED = { anthropic: 'https://api.anthropic.com/v1', openai: 'https://api.openai.com/v1' }
const REASONING = ['none', 'minimal', 'low', 'medium', 'high', 'default'] as const
const SECONDS = 'must be a number of seconds, at most 3600'
const COUNT = 'must be a whole number, at least 1'
/** Context sizes in tokens. A self-hosted server often has the smallest, and Ollama cuts a longer request without saying so. */
const CONTEXT = { least: 8192, hosted: 32_000, most: 200_000 }
const TOKENS = `must be a number of tokens, from ${CONTEXT.least} to ${CONTEXT.most}`

export const ANSWER_TIMEOUTS = 3
const DEFAULT_SECONDS = 15

export const modelConfig = part(
  {
    NINES_MODEL: {
      about:
        'A [language model](../language-model.md): `anthropic/NAME`, `openai/NAME`, or its name at NINES_MODEL_URL',
      read: z.string().optional(),
    },
    NINES_MODEL_URL: {
      about: 'An OpenAI-compatible server, up to `/v1`. With `anthropic/` or `openai/`, another address for that API',
      read: z
        .url({ protocol: /^https?$/, error: 'must be a URL such as http://localhost:11434/v1' })
        .regex(/^[^@]*$/, "can't hold a password. Use NINES_MODEL_KEY")
        .regex(/^[^?#]*$/, "can't have a ? or a #")
        .transform((url) => url.replace(/(?:\/chat\/completions)?\/*$/, ''))
        .optional(),
    },
    NINES_MODEL_KEY: {
      about: 'Its API key. A local server needs none',
      read: z
        .string()
        .regex(/^[!-~]+$/, 'must have no spaces or special characters')
        .optional(),
    },
    NINES_MODEL_TIMEOUT: {
      about:
        'The model has [three times this many seconds](model-requests.md#size-and-time) for an answer. 15 by default',
      read: z.coerce.number(SECONDS).positive(SECONDS).max(3600, SECONDS).optional(),
    },
    NINES_MODEL_REASONING: {
      about:
        "How much it [reasons](../language-model.md#choose-what-it-may-do): `none`, `minimal`, `low`, `medium`, `high`, or the server's `default`",
      read: z.enum(REASONING, `must be one of ${REASONING.join(', ')}`).optional(),
    },
    NINES_MODEL_WRITING: {
      about:
        '`0` turns off its answers, its drafts, its wording of review entries and **Ask the model**, so nobody ever reads its own words',
      read: z.stringbool('must be 1 or 0').default(true),
      fallback: '1',
    },
    NINES_MODEL_MEMORY: {
      about:
        "`0` [keeps no messages](../privacy.md#messages-that-are-kept) for it, so it doesn't see a thread's earlier ones",
      read: z.stringbool('must be 1 or 0').default(true),
      fallback: '1',
    },
    NINES_MODEL_METRICS: {
      about:
        "`slo` lets it [look into Prometheus](model-requests.md#lookups-in-prometheus) within an SLO's service, and `all` anywhere. Label values then go to it",
      read: z.enum(['0', 'slo', 'all'], 'must be 0, slo or all').default('0'),
      fallback: '0',
    },
    NINES_MODEL_CONTEXT: {
      about: 'How many tokens fit into its context. 8192 with NINES_MODEL_URL, and 32000 otherwise',
      read: z.coerce.number(TOKENS).int(TOKENS).min(CONTEXT.least, TOKENS).max(CONTEXT.most, TOKENS).optional(),
    },
    NINES_MODEL_DAILY_LIMIT: {
      about: 'How many requests of a workspace go to the model in a day (UTC)',
      read: z.coerce.number(COUNT).int(COUNT).min(1, COUNT).default(2000),
      fallback: '2000',
    },
    NINES_MODEL_WORKSPACES: {
      about:
        'Ids of the workspaces and servers that [may use it](../operating.md#say-which-workspaces-you-trust), with commas',
      read: workspaceList,
    },
  },
  (values, report): ModelConfig | undefined => {
    const { NINES_MODEL: model, NINES_MODEL_URL: url, NINES_MODEL_KEY: key } = values
    if (model === undefined) return undefined
    const provider = (['anthropic', 'openai'] as const).find((each) => model.startsWith(`${each}/`))
    const name = provider ? model.slice(provider.length + 1) : model
    if (name === '') report(`NINES_MODEL: needs the model's name after ${model}`)
    if (!url && !provider)
      report('NINES_MODEL: must start with anthropic/ or openai/, unless you set NINES_MODEL_URL')
    if (!url && provider && !key) report(`NINES_MODEL_KEY: must be set for a model of ${provider}`)
    return {
      provider: provider ?? 'compatible',
      name,
      url: url ?? HOSTED[provider ?? 'openai'],
      key,
      timeoutMs: Math.ceil((values.NINES_MODEL_TIMEOUT ?? DEFAULT_SECONDS) * 1000),
      isTimeoutFixed: values.NINES_MODEL_TIMEOUT !== undefined,
      reasoning: values.NINES_MODEL_REASONING,
      mayWrite: values.NINES_MODEL_WRITING,
      keepsMessages: values.NINES_MODEL_MEMORY,
      metrics: values.NINES_MODEL_METRICS,
      contextTokens: values.NINES_MODEL_CONTEXT ?? (url ? CONTEXT.least : CONTEXT.hosted),
      dailyLimit: values.NINES_MODEL_DAILY_LIMIT,
      workspaces: values.NINES_MODEL_WORKSPACES,
    }
  },
)
