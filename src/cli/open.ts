// Opens the bot with all that it works with: the store, the content, the model, watches and the jobs that run by the clock.

import { randomUUID } from 'node:crypto'
import { readDiscordExport } from '../../adapters/discord/export.ts'
import { readSlackExport } from '../../adapters/slack/markup.ts'
import { objectsIn } from '../assistant/messages/transcript.ts'
import { openMessageReader } from '../assistant/watching/watcher.ts'
import type { Bot } from '../core/bot.ts'
import type { ExportReader } from '../core/platform/history.ts'
import { createNotation } from '../core/run/examples.ts'
import { chainJobs, logRetry } from '../core/schedule/jobs.ts'
import type { Folder, FolderConfig } from '../core/services/documents.ts'
import { WITHOUT_MODEL } from '../core/services/model.ts'
import type { ReadOptions } from '../features/concepts/read-library.ts'
import { wakeThread, withCardUpdates } from '../features/incidents/cards/update.ts'
import { commands } from '../features/index.ts'
import { createLostMessages } from '../features/slos/lost-messages.ts'
import type { Event } from '../lib/log.ts'
import { isTemporary } from '../store/errors.ts'
import { placeStates } from '../store/queries/place-states.ts'
import { createBot } from './bot.ts'
import type { Config } from './config.ts'
import { openContent } from './content.ts'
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

export type OpenedBot = Awaited<ReturnType<typeof open>>

async function openDocumentFolder(
  config: FolderConfig,
  { log, onProgress, scansLater }: OpenOptions,
): Promise<Folder> {
  const { openFolder } = await import('../features/documents/folder.ts')
  const folder = openFolder(config, log?.bind(undefined, 'warn') ?? onProgress)
  if (!scansLater) await folder.scan()
  return folder
}

export async function open(config: Settings, options: OpenOptions = {}) {
  const { prefix, allowsOverrides, caches } = config.core
  const { library, folders, leftOut, reload } = await openContent(config.core, options)
  const folder = config.documents && (await openDocumentFolder(config.documents, options))
  const base = openParts(config.store, {
    ...options,
    library,
    content: folders,
    caches,
    prometheus: config.prometheus,
    folder,
    replica: randomUUID().slice(0, 8),
  })
  const { store } = base
  // A database that mustn't be used stops the start. One that is only away doesn't, and is checked when it's back.
  if (!store.isEmpty?.())
    await store().catch((error: unknown) => {
      if (!isTemporary(error)) throw error
    })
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
  const parts: Parts = { ...base, jobs, tick: chainJobs(jobs) }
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
  const fullBot: Bot = { ...bot, answer, watching, notePlace, wakeThread: wakeThread(openSender) }
  return {
    bot: fullBot,
    parts,
    library,
    leftOut,
    /** Since when watched messages have been waiting to be read, in epoch milliseconds. */
    unreadSince: watcher.unreadSince,
    reload: () => reload(parts.reloadQuestions),
  }
}

/** Reads the exports of every platform, since a file from one may be sent on another. */
const readExport: ExportReader = (text) => {
  const objects = objectsIn(text)
  return objects ? readSlackExport(objects) : readDiscordExport(text)
}
