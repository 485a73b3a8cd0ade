// Opens the bot with all that it works with: the store, the content, the model, watches and the jobs that run by the clock.

import { randomUUID } from 'node:crypto'
import { openMessageReader } from '../assistant/watching/watcher.ts'
import type { Bot } from '../core/bot.ts'
import { createNotation } from '../core/run/examples.ts'
import { chainJobs, logRetry } from '../core/schedule/jobs.ts'
import type { Fault } from '../core/services/entry.ts'
import type { Library } from '../core/services/library.ts'
import { WITHOUT_MODEL } from '../core/services/model.ts'
import type { ReadOptions } from '../features/concepts/read-library.ts'
import { wakeThread, withCardUpdates } from '../features/incidents/cards/update.ts'
import { commands } from '../features/index.ts'
import { createLostMessages } from '../features/slos/lost-messages.ts'
import type { Event } from '../lib/log.ts'
import { isTemporary } from '../store/errors.ts'
import { placeStates } from '../store/place-states.ts'
import { createBot } from './bot.ts'
import { readExport } from './chat-exports.ts'
import type { Config } from './config.ts'
import { type OpenContent, openContent } from './content.ts'
import { listAllJobs } from './jobs.ts'
import { NOWHERE, openParts, type Parts, type PartsOptions } from './parts.ts'

export type Settings = Pick<Config, 'core' | 'store'> & Partial<Config>

export interface OpenOptions extends ReadOptions, Pick<PartsOptions, 'poster' | 'log'> {
  readonly onEvent?: ((event: Event) => void) | undefined
  /** How long a verdict waits for a watch's reading. */
  readonly verdictWaitsMs?: number | undefined
  /** Gets each step of the language model's reading. */
  readonly onExplain?: (line: string) => void
  /** Ends the requests to the language model. */
  readonly giveUp?: AbortSignal
  /** The caller starts the first scan of the folder of documents. By default the bot only opens after that scan. */
  readonly scansLater?: boolean
}

export interface OpenedBot {
  readonly bot: Bot
  readonly parts: Parts
  readonly library: () => Library
  /** What is left out of a team's folders now. */
  leftOut(): Promise<readonly Fault[]>
  /** Reads the content again. Throws a ContentError with what is newly wrong, and then all stays as it was. */
  reload(): Promise<Library>
  /** Since when watched messages have been waiting to be read, in epoch milliseconds. */
  unreadSince(): number | undefined
}

/** Opens the library and the folder of documents, and gives the options for the other parts. */
async function openFiles(
  { core, prometheus, documents }: Settings,
  options: OpenOptions,
): Promise<{ readonly content: OpenContent; readonly partsOptions: PartsOptions }> {
  const content = await openContent(core, options)
  const warn = options.log ? options.log.bind(undefined, 'warn') : options.onProgress
  const folder = documents && (await import('../features/documents/folder.ts')).openFolder(documents, warn)
  if (!options.scansLater) await folder?.scan()
  const { library, folders } = content
  const replica = randomUUID().slice(0, 8)
  return {
    content,
    partsOptions: { ...options, library, content: folders, caches: core.caches, prometheus, folder, replica },
  }
}

export async function open(config: Settings, options: OpenOptions = {}): Promise<OpenedBot> {
  const { prefix, allowsOverrides } = config.core
  const { content, partsOptions } = await openFiles(config, options)
  const base = openParts(config.store, partsOptions)
  const { store } = base
  // A database that mustn't be used stops the start. One that is only away doesn't, and is checked when it's back.
  if (!store.isEmpty?.())
    await store().catch((error: unknown) => {
      if (!isTemporary(error)) throw error
    })
  const { library, leftOut } = content
  const { poster = NOWHERE, log = () => {} } = options
  // The SDK takes a while to load, so only a bot with a model does that.
  const withModel = config.model
    ? await (await import('../assistant/model.ts')).openModel({ ...options, config: config.model, store })
    : WITHOUT_MODEL
  const typed = createNotation(commands, prefix)
  const { messageReader, watcher } = openMessageReader(config.core, {
    ...options,
    ...base,
    store,
    poster,
    log,
    withModel,
    typed,
    readExport,
  })
  const lost = createLostMessages(store, config.store)
  const notePlace: Bot['notePlace'] = (where, facts, now) =>
    store()
      .then((opened) => opened.use(placeStates).note(where, facts, now.epochMilliseconds))
      .catch(logRetry(log, 'noting who can read a channel'))
  const jobs = listAllJobs({ ...base, poster, log }, watcher, lost.saveHolds)
  const parts = { ...base, jobs, tick: chainJobs(jobs) }
  const bot = createBot({
    ...parts,
    library,
    prefix,
    allowsOverrides,
    lost,
    poster,
    withModel,
    messageReader,
    channels: options.poster?.channels,
    onEvent: options.onEvent,
  })
  const openSender = async () => ({ store: await store(), poster, log, prometheus: base.prometheus })
  const answer: Bot['answer'] = async (input, asker) =>
    withCardUpdates(await bot.answer(input, asker), asker, openSender)
  await watcher.refresh().catch(logRetry(log, 'loading the watches'))
  const watching = watcher.isOn ? watcher : undefined
  return {
    bot: { ...bot, answer, watching, notePlace, wakeThread: wakeThread(openSender) },
    parts,
    library,
    leftOut,
    unreadSince: watcher.unreadSince,
    reload: () => content.reload(parts.reloadQuestions),
  }
}
