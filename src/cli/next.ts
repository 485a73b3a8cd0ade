// Wires up the next version of the bot, which NINES_NEXT starts: the features on the core's runner.

import { setImmediate } from 'node:timers/promises'
import { forgetMessagesIn, keepExchange } from '../assistant/thread/kept.ts'
import { openTalk, readingChannel } from '../assistant/watching/open.ts'
import { type Asker, INSIDER } from '../core/asker.ts'
import type { Bot } from '../core/bot.ts'
import type { Input } from '../core/input.ts'
import type { Outcome } from '../core/outcome.ts'
import { createNotation } from '../core/run/notation.ts'
import { createRunner, type RunnerOptions } from '../core/run/runner.ts'
import { WITHOUT_MODEL } from '../core/services/model.ts'
import { createTermCache } from '../core/services/term-cache.ts'
import { commands } from '../features.ts'
import { weeklyReports } from '../help/report.ts'
import { withCardUpdates } from '../incidents/cards/update.ts'
import { findIncidents, findLines, openReader } from '../record/reader.ts'
import { route } from '../router.ts'
import { within } from '../runtime/timeout.ts'
import { remember } from '../sentences/remember.ts'
import { completeCall } from '../sentences/typed/line.ts'
import { readTyped } from '../sentences/typed-line.ts'
import { homePage } from '../slo-command/home.ts'
import { PARTS } from '../slo-command/parts/all.ts'
import { createOpening } from '../slo-command/parts/migration.ts'
import { createLostMessages } from '../slos/lost-messages.ts'
import { isTemporary } from '../store/errors.ts'
import { IN_MEMORY, openStoreLazily, STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import { withTeamTerms } from '../terms/definitions.ts'
import { storedTerms } from '../terms/queries.ts'
import { readExport } from './chat-exports.ts'
import { type Edition, openFiles } from './edition.ts'
import type { WatchingBot } from './eval-watch.ts'
import { connectionLost, inOrder, type Job, jobFailed, NOWHERE, openParts, type Parts } from './parts.ts'

function createBot(
  parts: Parts,
  options: Pick<
    RunnerOptions,
    'library' | 'prefix' | 'onEvent' | 'allowsOverrides' | 'channels' | 'withModel' | 'talkReader'
  >,
): Bot {
  const { store } = parts
  const lost = createLostMessages(store)
  const runner = createRunner({
    ...parts,
    ...options,
    commands,
    route,
    keep: keepExchange,
    complete: completeCall,
    remember,
    termCache: createTermCache(async (workspace) =>
      store.isEmpty?.() ? [] : (await store()).use(storedTerms).ofWorkspace(workspace),
    ),
    readTyped: (line, clock, prefix) => readTyped(line, clock, { commands, prefix }),
    onUnsaved: (asker, command = 'slo') => command === 'slo' && lost.note(asker),
    meantBy: (call, { library }) => withTeamTerms(call, library),
  })
  /** If this fails, so does the check of the database that comes before each verdict. */
  const saveHolds = ({ workspace, now }: Asker): Promise<void> =>
    within(STORE_TIMEOUT_MS, lost.saveHolds(workspace, now)).catch(() => {})
  const finishUpgrade = createOpening(store, options.channels)
  const catchUp = (asker: Asker): Promise<unknown> => Promise.all([saveHolds(asker), finishUpgrade(asker.workspace)])
  const read: Bot['read'] = (call, asker) => catchUp(asker).then(() => runner.read(call, asker))
  async function answer(input: Input, asker: Asker): Promise<Outcome> {
    await catchUp(asker)
    return runner.answer(input, runner.readsChannels ? await readingChannel(asker, store) : asker)
  }
  return { ...runner, read, answer, forgetMessages: forgetMessagesIn(store), ...homePage(store, read) }
}

async function openWatching(...given: Parameters<Edition['open']>): Promise<WatchingBot> {
  const { bot, parts } = await next.open(...given)
  async function loadFound(asker: Asker): ReturnType<WatchingBot['loadFound']> {
    const reader = await openReader({ asker, store: parts.store, thread: {}, zones: { get: async () => 'UTC' } })
    const found = await findIncidents(reader, { isLogged: false })
    return { outages: found.length, lines: await findLines(reader, { review: found.map(({ review }) => review) }) }
  }
  return { bot, parts, tick: parts.tick, loadFound }
}

export const next: Edition = {
  commands,

  async open(config, options = {}) {
    const { prefix, refusesExisting, allowsOverrides } = config.core
    const store = openStoreLazily({ ...config.store, refusesExisting, isNext: true }, connectionLost(options.log))
    // A database that mustn't be used stops the start. One that is only away doesn't, and is checked when it's back.
    if (!store.isEmpty())
      await store().catch((error: unknown) => {
        if (!isTemporary(error)) throw error
      })
    const { content, partsOptions } = await openFiles(config, options)
    const { library, leftOut } = content
    const base = openParts(store, [weeklyReports, ...PARTS.flatMap(({ posts = [] }) => posts)], partsOptions)
    const { poster = NOWHERE, log = () => {} } = options
    // The SDK takes a while to load, so only a bot with a model does that.
    const withModel = config.model
      ? await (await import('../assistant/model.ts')).openModel({ ...options, config: config.model, store })
      : WITHOUT_MODEL
    const ofRecord = PARTS.flatMap(({ jobs = [] }) => jobs).map(
      (job): Job =>
        async (now) =>
          job({ store: await store(), poster, log, prometheus: base.prometheus, withModel }, now).catch(
            jobFailed(log, job.name),
          ),
    )
    const typed = createNotation(commands, prefix)
    const { talk, watcher } = openTalk(config.core, {
      ...options,
      ...base,
      store,
      poster,
      log,
      withModel,
      typed,
      readExport,
    })
    // What a reading finds gets its card in the same tick.
    const jobs = [...base.jobs, watcher.tick, watcher.tickPast, ...ofRecord]
    const parts = { ...base, jobs, tick: inOrder(jobs) }
    const bot = createBot(parts, {
      library,
      prefix,
      allowsOverrides,
      withModel,
      talkReader: talk,
      channels: options.poster?.channels,
      onEvent: options.onEvent,
    })
    const openSender = async () => ({ store: await store(), poster, log, prometheus: base.prometheus })
    const answer: Bot['answer'] = async (input, asker) =>
      withCardUpdates(await bot.answer(input, asker), asker, openSender)
    await watcher.refresh().catch(jobFailed(log, 'loading the watches'))
    const watching = watcher.isOn ? watcher : undefined
    return {
      bot: { ...bot, answer, watching },
      parts,
      library,
      leftOut,
      unreadSince: watcher.unreadSince,
      reload: () => content.reload(parts.reloadQuestions),
    }
  },

  async evaluate(config, flags) {
    const [{ runEvaluation }, { readCases, tryCase }, watching] = await Promise.all([
      import('./eval-run.ts'),
      import('./eval-cases.ts'),
      import('./eval-watch.ts'),
    ])
    const evaluateWatching = watching.evaluateWatching.bind(undefined, openWatching)
    return runEvaluation(
      { readCases, open: next.open, tryCase, saidIn: ({ say }) => say, evaluateWatching },
      config,
      flags,
    )
  },

  async *checkModel(config, hasStrangers) {
    if (config.model) yield* (await import('./model-doctor.ts')).checkModel(next, config, hasStrangers)
  },

  async warmUp(stage, library, stop) {
    const parts = openParts(openStoreLazily({ ...IN_MEMORY, isNext: true }), [], { library, content: [] })
    const bot = createBot(parts, { library, prefix: '', allowsOverrides: false })
    const asker = { ...INSIDER, workspace: '', person: '', name: '', place: '', direct: true, manager: false }
    for (const command of commands.flatMap(({ examples }) => (stage === 'first' ? examples.slice(0, 5) : examples))) {
      if (stop.aborted) break
      await bot.answer({ command }, { ...asker, now: Temporal.Now.instant() })
      // Lets signals and real requests through.
      await setImmediate()
    }
    await parts.close()
  },
}
