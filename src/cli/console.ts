// The subcommands that need no chat platform: `ask`, the prompt, the demo, and JSON lines.

import { runPrompt, usualGreeting } from '../../adapters/console/app.ts'
import { answerOnce, type Question } from '../../adapters/console/ask.ts'
import { answerJsonLines } from '../../adapters/console/json-lines.ts'
import type { Places } from '../../adapters/console/places.ts'
import { operator } from '../../adapters/console/receive.ts'
import { createOutbox, type Outbox } from '../../adapters/console/send.ts'
import type { Bot } from '../core/bot.ts'
import { createPoster, type Poster, PROMPT_THREAD, type Route } from '../core/platform/adapter.ts'
import { plainReply } from '../core/replies/plain-text.ts'
import type { Block } from '../core/reply.ts'
import { createLookups, loadThread } from '../core/run/lookups.ts'
import { describeFaults } from '../features/concepts/content/faults.ts'
import type { Event, Log } from '../lib/log.ts'
import { ConfigError, secretsOf, UsageError } from '../lib/runtime/config.ts'
import { createTicker } from '../lib/runtime/jobs.ts'
import { ifAnswered } from '../lib/runtime/timeout.ts'
import { type StoreConfig, whenWritten } from '../store/config.ts'
import { createStoreBreaker, IN_MEMORY } from '../store/lazy-store.ts'
import { placeStates } from '../store/queries/place-states.ts'
import type { OpenStore } from '../store/store.ts'
import type { Config } from './config.ts'
import { type OpenedBot, open } from './open.ts'

/** Logs errors to stderr. The logger is loaded only if there is one. */
function logErrors({ core }: Config): (event: Event) => void {
  const destination = { write: (line: string) => void process.stderr.write(line) }
  let log: Log | undefined
  return async (event) => {
    if (event.reason) process.stderr.write(`The model failed (${event.reason}), so the built-in reader answers.\n`)
    if (event.code === 'limit')
      process.stderr.write('NINES_MODEL_DAILY_LIMIT is reached, so the built-in reader answers.\n')
    if (!event.error) return
    const { createLog } = await import('../lib/log.ts')
    log ??= createLog(core.logLevel, { secrets: secretsOf(process.env), destination })
    log.event(event)
  }
}

/** Somebody is waiting at a terminal, so start as soon as possible and say what takes time. */
const INTERACTIVE = { lazyIndex: true, onProgress: (message: string) => process.stderr.write(`${message}\n`) }

export async function openAtTerminal(config: Config, posting: { readonly poster?: Poster } = {}): Promise<OpenedBot> {
  const options = { ...INTERACTIVE, ...posting, onEvent: logErrors(config) }
  const opened = await open({ ...config, store: whenWritten(config.store) }, options)
  const { faults } = opened.library()
  // Somebody who has just written a term needs to know why it isn't there.
  if (faults.length > 0)
    process.stderr.write(`I left out some of your content:\n${describeFaults(faults).join('\n')}\n\n`)
  return opened
}

export async function answerLine(config: Config, question: Question): Promise<number> {
  const { bot, parts } = await openAtTerminal(config)
  return answerOnce(bot, question, process.stdout).finally(parts.close)
}

/** Explains the last message, after saying the others in the same thread. The store is in memory, so nothing is kept. */
export async function explainLast(config: Config, messages: readonly string[]): Promise<number> {
  const steps: string[] = []
  const logError = logErrors(config)
  function onEvent(event: Event): void {
    logError(event)
    if (event.command) steps.push(`call: ${[event.command, event.form].filter(Boolean).join(' ')} (${event.outcome})`)
  }
  const options = { ...INTERACTIVE, onEvent, onExplain: (step: string) => steps.push(step) }
  const { bot, parts } = await open({ ...config, store: IN_MEMORY }, options)
  await parts.store()
  const asker = { ...operator(Temporal.Now.instant()), conversation: { id: 'explain' } }
  const last = messages.at(-1) ?? ''
  for (const say of messages.slice(0, -1)) await bot.answer({ say }, asker)
  steps.length = 0
  const { reply } = await bot.answer({ say: last }, asker)
  const sections = { Steps: steps.join('\n'), Reply: plainReply(reply) || '(silence)' }
  for (const [title, lines] of Object.entries(sections))
    process.stdout.write(`${title}\n${lines.replace(/^/gm, '  ')}\n`)
  await parts.close()
  return 0
}

/** Runs `console` with its flags. Throws a UsageError for one that it doesn't take. */
export async function openConsole(config: Config, flags: readonly string[]): Promise<number> {
  let store: StoreConfig | undefined
  let isJsonLines = false
  const pending = [...flags]
  while (pending.length > 0) {
    const flag = pending.shift()
    if (flag === '--jsonl') isJsonLines = true
    else if (flag === '--store') {
      const file = pending.shift()
      if (file === undefined || file.startsWith('--')) throw new UsageError('--store needs a file, or :memory:')
      store = { engine: 'sqlite', file }
    } else throw new UsageError(`console doesn't take "${flag}".`)
  }
  if (isJsonLines) return runJsonLines({ ...config, store: store ?? IN_MEMORY })
  await prompt(store ? { ...config, store } : config, { ticks: false })
  return 0
}

/** Tells the console of the stored channels, so that a private one of an earlier run stays private if a line doesn't say so. */
async function recallPlaces(store: OpenStore, places: Places): Promise<void> {
  for (const { name, visibility, ...where } of await (await store()).use(placeStates).all())
    places.note(where, {
      name: [where.place, ''].includes(name) ? undefined : name,
      isPrivate: visibility === 'private',
    })
}

async function runJsonLines(config: Config): Promise<number> {
  const outbox = createOutbox()
  const { bot, parts } = await open(config, {
    // No platform limits how long an answer may take here.
    verdictWaitsMs: config.model?.isTimeoutFixed ? config.model.timeoutMs : undefined,
    poster: outbox.poster,
    onEvent: logErrors(config),
  })
  if (config.store !== IN_MEMORY) await recallPlaces(parts.store, outbox.overheard.places)
  await answerJsonLines(bot, process.stdin, process.stdout, { outbox, tick: parts.tick })
  await parts.close()
  return 0
}

/** Runs if no platform has credentials. Throws a ConfigError if there's no input either, since the credentials were probably forgotten. */
export async function promptAlone(config: Config): Promise<number> {
  const lineCount = await prompt(config, { ticks: true })
  if (lineCount === 0 && !process.stdin.isTTY)
    throw new ConfigError([
      "There are no Slack or Discord credentials, and there's no terminal for the console. See docs/install.md",
    ])
  return 0
}

/** Resolves to the greeting, and to the bot that answers what is typed. */
type Begin = (opened: OpenedBot, outbox: Outbox) => Promise<{ bot: Bot; greeting: readonly Block[] }>

/** Whether the prompt's thread has numbers or a review from an earlier run. */
async function isResumed(store: OpenStore): Promise<boolean> {
  if (store.isEmpty?.()) return false
  const asker = { ...operator(Temporal.Now.instant()), conversation: { id: PROMPT_THREAD } }
  const breaker = createStoreBreaker(store, () => {})
  const { question, review } = await loadThread(createLookups(store, breaker, asker), asker)
  return question !== undefined || Boolean(review)
}

const greet: Begin = async ({ bot, parts }) => {
  if (!process.stdin.isTTY) return { bot, greeting: [] }
  const resumed = await ifAnswered(isResumed(parts.store))
  return { bot, greeting: usualGreeting(bot, resumed) }
}

export async function openDemo(): Promise<number> {
  const [{ demoConfig }, { beginDemo }] = await Promise.all([import('./demo-team.ts'), import('./demo.ts')])
  const begin: Begin = async ({ bot, parts }, outbox) => {
    await parts.store()
    const demo = await beginDemo(bot, operator(Temporal.Now.instant()))
    // The made-up past has reminders due, which would push the introduction off the screen.
    await parts.tick(Temporal.Now.instant())
    outbox.take()
    return demo
  }
  await prompt(demoConfig(), { ticks: true }, begin)
  return 0
}

/** Chats in the terminal after `begin`, and resolves to how many lines it read. With `ticks`, questions that are due come here. */
async function prompt(config: Config, { ticks }: { ticks: boolean }, begin: Begin = greet): Promise<number> {
  const outbox = createOutbox()
  const here: Route = {
    post: (place, reply, key) => outbox.poster.post('console', place, reply, key),
    edit: (reference, reply) => outbox.poster.edit('console', reference, reply),
  }
  const opened = await openAtTerminal(config, { poster: createPoster({ console: here }) })
  const { parts } = opened
  const { bot, greeting } = await begin(opened, outbox)
  const ticker = createTicker({ tick: () => parts.tick(Temporal.Now.instant()), onError: () => {} })
  if (ticks && process.stdin.isTTY) ticker.start()
  const lineCount = await runPrompt(bot, process.stdin, process.stdout, outbox, greeting)
  await ticker.stop()
  await parts.close()
  return lineCount
}
