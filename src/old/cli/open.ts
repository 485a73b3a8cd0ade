// Wires up the bot that keeps the record, with its store, model, watches and reminders.

import { areReadable } from '../../assistant/documents/citations.ts'
import { readExport } from '../../cli/chat-exports.ts'
import { type OpenedBot, type OpenOptions, openFiles, type Settings } from '../../cli/edition.ts'
import * as base from '../../cli/parts.ts'
import { threadKey } from '../../core/run/thread.ts'
import { keptVersion } from '../../documents/upload.ts'
import { weeklyReports } from '../../help/report.ts'
import type { StoreConfig } from '../../store/config.ts'
import { type Bot, createBot } from '../bot/bot.ts'
import { parseThread } from '../bot/thread/row.ts'
import { commands } from '../commands.ts'
import type { Services } from '../declarations/context.ts'
import { isReview } from '../declarations/thread.ts'
import { weeklySlos } from '../features/slo/weekly.ts'
import {
  askAboutUnconfirmed,
  askStillDown,
  createWatcher,
  monthlyReport,
  type RunningWatcher,
  sendExpiryNotices,
  sendReminders,
} from '../features/slo-command/posts.ts'
import { openStoreLazily } from '../store/lazy-store.ts'
import type { Store } from '../store/store.ts'

export interface PartsOptions extends base.PartsOptions {
  readonly store: StoreConfig
  /** The bot's, which is made from these parts. Without it, no monthly report is posted. */
  readonly renderPost?: Bot['renderPost']
}

export interface Parts extends base.Parts<Store> {
  readonly documents: NonNullable<Services['documents']>
}

const REMIND_EVERY_MS = 60 * 1000

export function openParts(given: PartsOptions): Parts {
  const { poster = base.NOWHERE, log } = given
  const store = openStoreLazily(given.store, base.connectionLost(log))
  const posts = [weeklySlos, weeklyReports, ...(given.renderPost ? [monthlyReport(given.renderPost)] : [])]
  const parts = base.openParts(store, posts, given)
  const failed = (job: string) => base.jobFailed(log, job)
  let remindedAt = 0

  async function remind(now: Temporal.Instant): Promise<void> {
    await askStillDown(await store(), poster, now).catch(failed('asking about running incidents'))
    if (Math.abs(now.epochMilliseconds - remindedAt) < REMIND_EVERY_MS) return
    remindedAt = now.epochMilliseconds
    await sendReminders(await store(), poster, now, failed('a reminder')).catch(failed('looking for due actions'))
    await askAboutUnconfirmed(await store(), poster, now, failed('a reminder')).catch(
      failed('looking for unconfirmed outages'),
    )
    await sendExpiryNotices(await store(), poster, now, failed('a notice')).catch(
      failed('looking for expiring reviews'),
    )
  }

  const [tickQuiz, tickPosts] = parts.jobs as [base.Job, base.Job]
  const jobs = [tickQuiz, base.inOrder([tickPosts, remind])]
  return { ...parts, documents: { ...parts.documents, areReadable, keptVersion }, jobs, tick: base.inOrder(jobs) }
}

interface Opened extends OpenedBot {
  readonly bot: Bot
  readonly watcher: RunningWatcher
  readonly parts: Parts
}

export async function open(config: Settings, options: OpenOptions = {}): Promise<Opened> {
  const { core, store, model } = config
  const { onEvent, onExplain, giveUp, cards, verdictWaitsMs, poster = base.NOWHERE, log } = options
  const { content, partsOptions } = await openFiles(config, options)
  const { library, leftOut } = content
  const parts: Parts = openParts({ ...partsOptions, store, renderPost: (call, asker) => bot.renderPost(call, asker) })
  const translator = model && (await import('../llm/model.ts'))
  const watcher = createWatcher({
    store: parts.store,
    poster,
    log,
    onEvent,
    isOn: core.watches,
    pastDays: core.pastDays,
    verdictWaitsMs,
    run: (asker, work) => bot.runUnasked(asker, work),
  })
  const bot: Bot = createBot({
    watcher,
    commands,
    library,
    ...parts,
    withModel:
      model &&
      (await translator?.openModel({ config: model, commands, store: parts.store, onEvent, onExplain, giveUp })),
    prefix: core.prefix,
    readsThreads: core.readsThreads,
    allowsOverrides: core.allowsOverrides,
    overhears: core.overhears,
    readsChannels: core.readsChannels,
    readExport,
    onEvent,
    cards,
  })
  // What a reading finds may be due for a post, and that for a card.
  const jobs = [...(watcher.isOn ? [watcher.tick, watcher.tickPast] : []), ...parts.jobs, bot.tick]
  return {
    bot,
    watcher,
    parts: { ...parts, jobs, tick: base.inOrder(jobs) },
    library,
    leftOut,
    reload: () => content.reload(parts.reloadQuestions),
    unreadSince: () => watcher.unreadSince(),
    explain: (say, asker) => bot.explain(say, asker),
    async isResumed(asker, id) {
      if (parts.store.isEmpty?.()) return false
      const row = await (await parts.store()).threads.find(threadKey(asker, id), asker.now.epochMilliseconds)
      const thread = row === undefined ? {} : parseThread(row, asker)
      return thread.question !== undefined || isReview(thread)
    },
  }
}
