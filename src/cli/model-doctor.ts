// `doctor` for the language model: sends it one request, asks it a question, and checks the size of its context.

import { operator } from '../../adapters/console/receive.ts'
import { ABOUT_REASONING, createClient } from '../assistant/client.ts'
import { ANSWER_TIMEOUTS, type ModelConfig } from '../assistant/config.ts'
import { roomFor } from '../assistant/dialogue.ts'
import { assistantPrompt, ROUND, type Round } from '../assistant/prompt.ts'
import { estimateLinesTokens, REPLY_TOKENS } from '../assistant/size.ts'
import { conversationWithin } from '../assistant/thread/text.ts'
import { sloCall } from '../core/call.ts'
import { type Finding, fine, wrong } from '../core/platform/doctor-checks.ts'
import { MOST_RECENT } from '../core/platform/history.ts'
import type { MetricsAccess } from '../core/services/model.ts'
import { commands } from '../features/index.ts'
import { countText } from '../lib/format/numbers.ts'
import { quoted } from '../lib/refusal.ts'
import { shellLine } from '../lib/runtime/installation.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import type { Config } from './config.ts'
import { open } from './open.ts'

const MESSAGE = 'THE LAST MESSAGE, from @1\nplease save an SLO of 99.5% over 30 days for api'

const savesSlo = ({ commands }: Round): boolean =>
  commands.some((line) => line.startsWith('/slo set') && line.includes('99.5'))

export async function* checkModel(config: Config, hasStrangers: boolean): AsyncGenerator<Finding> {
  const { core, prometheus, model } = config
  if (!model) return
  const instructions = assistantPrompt(commands)
  const findings = await sendTestMessage(model, instructions, hasStrangers)
  yield* findings
  if (!model.mayWrite) return
  if (prometheus) yield fine('Model', MODEL_SEES[model.metrics])
  if (!findings[0]?.ok) return
  yield await askTestQuestion(core, model)
  yield* contextAdvice(model, roomFor('answer', instructions, model).room, config.documents !== undefined)
}

const MOST_CHARACTERS_A_TOKEN = 5

const LONGER_CONTEXT =
  'Give the model a context of NINES_MODEL_CONTEXT tokens, 8192 by default: OLLAMA_CONTEXT_LENGTH=8192, or llama-server -c 8192'
/** The first that matches the status and the server's message is the advice. */
const FIXES: readonly (readonly [RegExp, string])[] = [
  [/^no answer/, 'Raise NINES_MODEL_TIMEOUT, or use a faster model. A local one may still be loading'],
  [/^HTTP 40[13]/, 'Check NINES_MODEL_KEY'],
  [/^HTTP 404/, "Check the model's name in NINES_MODEL, and that NINES_MODEL_URL ends in /v1"],
  [/^HTTP (?:402|429)|credit|billing|quota/i, "Check your account's rate limit and credit"],
  [
    /max_tokens.*max_completion_tokens|temperature/is,
    'It seems to be a reasoning model under another name. Start NINES_MODEL with openai/, and set NINES_MODEL_REASONING=low',
  ],
  [ABOUT_REASONING, 'Set NINES_MODEL_REASONING to a level that this model takes, or to default'],
  [/^HTTP 413|context|too long|too many tokens/i, LONGER_CONTEXT],
  [/schema|response_format|structured|output_config/i, 'Use a model and a server that take a JSON schema'],
  [/^HTTP 4/, "Check the model's name in NINES_MODEL, and the server's own log"],
  [/^HTTP 5/, "The server failed, so look at its log or its provider's status page"],
]

/** Sends the assistant's prompt with a simple message, and checks that the model reads all of it and answers right. */
async function sendTestMessage(config: ModelConfig, instructions: string, hasStrangers: boolean): Promise<Finding[]> {
  const name = `${config.name} at ${new URL(config.url).host}`
  const problem = (says: string, fix: string): Finding[] => [wrong('Model', `${name} ${says}`, fix)]
  const timeoutMs = config.timeoutMs * ANSWER_TIMEOUTS
  // Words of one token each make it as long as a request gets. Ollama cuts what doesn't fit its context, and doesn't say so.
  const padding = Math.round(config.contextTokens - REPLY_TOKENS - estimateLinesTokens([instructions]))
  const turns = [`Padding:${' okay'.repeat(padding)}\n${MESSAGE}`]
  const client = await createClient(config, instructions)
  const began = performance.now()
  const result = await client({ turns, schema: ROUND }, AbortSignal.timeout(timeoutMs))
  const seconds = secondsSince(began)
  if (!('tokens' in result)) {
    const reason = result.outcome === 'timeout' ? `no answer within ${timeoutMs / 1000} s` : result.reason
    return [failedRequestFinding(name, reason, result.message, config.key)]
  }
  const { input, output } = result.tokens
  const leastTokensSent = padding + instructions.length / MOST_CHARACTERS_A_TOKEN
  // A count of 0 means that the server reports no usage, which says nothing about a cut.
  if (input > 0 && input < leastTokensSent)
    return problem(`cut my request down to ${countText(input)} tokens`, LONGER_CONTEXT)
  if (result.outcome === 'unusable' && result.isCutOff)
    return problem(
      `was cut off after ${countText(output)} tokens, probably because it was still reasoning`,
      "Turn reasoning off on the server, or use a model that doesn't reason. NINES_MODEL_REASONING=low gives it more room",
    )
  if (result.outcome !== 'answered')
    return problem("didn't reply in the format I asked for", 'Use a model and a server that take a JSON schema')
  const compare = `\`${shellLine('eval')}\` compares it with the built-in reader`
  const findings = savesSlo(result.value)
    ? [fine('Model', `${name} read a test message right, in ${seconds} s. ${compare}`)]
    : problem('misread a simple test message', `Use a larger model. ${compare}`)
  const isListed = config.workspaces.some((id) => !id.endsWith(':*') || id === 'slack:*')
  if (hasStrangers && !isListed)
    findings.push(
      wrong('Model', 'only the console may use it', 'List your workspace or server in NINES_MODEL_WORKSPACES'),
    )
  return findings
}

/** The test request holds nobody's text, so the server's own words can be shown. */
function failedRequestFinding(name: string, reason: string, message = '', key = ''): Finding {
  const quote = message && quoted(key ? message.replaceAll(key, '…') : message, 300)
  const fix = FIXES.find(([cause]) => cause.test(`${reason} ${quote}`))?.[1]
  const says = [`${name}: ${reason}`, quote].filter(Boolean).join(', ')
  return wrong('Model', says, fix ?? 'Check NINES_MODEL_URL, and that the server is up')
}

const secondsSince = (began: number): string => ((performance.now() - began) / 1000).toFixed(1)

/** Below this, a runbook, a postmortem and the thread don't fit one request. */
const ROOMY_CONTEXT = 16_384

const USUAL_MESSAGE =
  'Rolled back the 14:02 deploy, but about 30% of checkouts are still failing. Looking at the pool now.'

/** How many messages of a long thread an answer sees, if there's no record or document beside them. */
function messagesThatFit(room: number): number {
  const messages = Array.from({ length: MOST_RECENT }, (_, at) => ({ author: '@1', text: USUAL_MESSAGE, at }))
  return conversationWithin({ messages, others: 'all', isCut: false }, 'UTC', room).seen.length
}

/** A small context still works, so this is advice and no fault. `room` is the tokens that the prompt and the reply leave. */
function contextAdvice({ contextTokens }: ModelConfig, room: number, hasDocuments: boolean): Finding[] {
  if (contextTokens >= ROOMY_CONTEXT) return []
  const count = Math.floor(messagesThatFit(room) / 10) * 10
  const says = `${countText(contextTokens)} tokens only hold about ${count} one-line messages of a thread${hasDocuments ? ', and parts of your documents' : ''}`
  return [
    { ...fine('Context', says), fix: 'If the model takes 32,000, as hosted ones do, set NINES_MODEL_CONTEXT=32000' },
  ]
}

const REVIEW = ['/slo set api 99.9 30d', '/slo log api 2026-11-03 09:10-09:28', '/slo log api 2026-11-19 14:02-14:39']
/** No call gives this sum, which is 37 - 18 minutes. */
const QUESTION = 'How many minutes longer was this incident than the one on 3 November?'

/** Asks a question about a made-up review in memory, the way that people's questions go. */
async function askTestQuestion(core: Config['core'], config: ModelConfig): Promise<Finding> {
  const { bot, parts } = await open({ core, store: IN_MEMORY, model: { ...config, workspaces: ['console:*'] } })
  try {
    await parts.store()
    const now = Temporal.Instant.from('2026-11-20T16:00Z')
    const asker = { ...operator(now), zone: async () => 'UTC', conversation: { id: 'doctor' } }
    for (const say of REVIEW) await bot.answer({ say }, asker)
    const began = performance.now()
    const { reply } = await bot.answer({ call: sloCall('ask', { question: QUESTION }) }, asker)
    const { words } = reply.answer
    if (words !== undefined && /\b19\b/.test(words))
      return fine('Answers', `it answered a test question right, in ${secondsSince(began)} s`)
    const says =
      words === undefined ? "it didn't answer a test question" : `it got a test question wrong: ${quoted(words, 200)}`
    return wrong('Answers', says, 'Raise NINES_MODEL_TIMEOUT, use a larger model, or set NINES_MODEL_WRITING=0')
  } finally {
    await parts.close()
  }
}

const MODEL_SEES: Readonly<Record<MetricsAccess, string>> = {
  0: "it only gets totals from Prometheus. With NINES_MODEL_METRICS=slo it can look at an SLO's pods, routes and other metrics",
  slo: "it may query the series of an SLO's service, whose label values then go to it",
  all: 'it may query all that Prometheus lets me read, and those label values then go to it',
}
