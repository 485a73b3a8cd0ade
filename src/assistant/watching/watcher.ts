// Watches channels: keeps the record from their messages, without anybody asking. This file takes the platforms' events and the ticks.
//
// After `/slo watch #incidents` (order.ts), a message there marks its thread as unread. Some minutes later (schedule.ts), the model reads it
// (read-channel.ts), and an outage that it finds gets a card (posts.ts). past/ does the same for the messages from before the watch.

import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import type { MessageActivity, Watching } from '../../core/platform/watching.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { logRetry } from '../../core/schedule/jobs.ts'
import type { MessageReader, Watcher } from '../../core/services/message-reader.ts'
import type { WithModel } from '../../core/services/model.ts'
import { holdsSlo } from '../../features/record/holds.ts'
import type { Event, LogProblem } from '../../lib/log.ts'
import { watchQueries } from '../../store/queries/watches.ts'
import type { Ms } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { eraseDeleted, eraseEdited } from '../messages/erase.ts'
import { readBefore } from '../messages/step.ts'
import { adopt } from './begin-watch.ts'
import { startCheck } from './end-watch.ts'
import { noteDeleted } from './failures.ts'
import { createPastJob } from './past/job.ts'
import { createSchedule } from './schedule.ts'
import { type AsChannel, openScope, type Scope, watchAsker } from './scope.ts'
import { createKnownWatches, fitsPattern, inReadingOrder, isPattern } from './watch.ts'

const REFRESH_MS = 10_000
const WORKSPACES_AT_ONCE = 4

interface WatcherOptions extends Pick<Context, 'store' | 'prometheus' | 'typed'>, Pick<Watcher, 'isOn' | 'pastDays'> {
  readonly poster: Poster
  readonly withModel: WithModel
  readonly log: LogProblem
  readonly onEvent?: ((event: Event) => void) | undefined
}

export interface RunningWatcher extends Watcher, Watching {
  /** Does the readings that are due. Never rejects. */
  tick(now: Temporal.Instant): Promise<void>
  /** Takes each reading of the past a step further. It's a job of its own, so new messages never wait for it. */
  tickPast(now: Temporal.Instant): Promise<void>
  /** When the oldest message that is still unread was noted, as of the last tick. */
  unreadSince(): Ms | undefined
}

/** Creates the watcher, which takes the platforms' events, reads what's due at each tick, and catches up before an answer. */
function createWatcher(options: WatcherOptions): RunningWatcher {
  const { store, prometheus, typed, poster, withModel, isOn, pastDays, log, onEvent = () => {} } = options
  const known = createKnownWatches(store, isOn)
  const failed = (what: string) => logRetry(log, what, 'warn')

  const asChannel: AsChannel = (channel, now, work) => {
    const asker = { ...watchAsker(channel, watcher, now), ...(channel.canWait && { canWait: true as const }) }
    // Its posts only have calls that fit into a button, so none has to be stored.
    const maker = createButtonMaker(async (_, query) => query(await store()), asker)
    const button: Context['button'] = (label, call) => maker.button(label, { act: 'call', call })
    const channels = poster.channels?.(channel.workspace)
    const zones = { get: async () => channel.zone }
    return withModel(asker, async (model) => {
      const context = { asker, store, prometheus, channels, typed, model, button, thread: {}, zones }
      const scope = await openScope(context, watcher)
      return scope && work(scope)
    })
  }
  const readPast = createPastJob(store, asChannel, log)
  const schedule = createSchedule({ store, known, asChannel, poster, log, onEvent })
  let refreshedAt: Ms = 0
  let unreadSince: Ms | undefined

  /** Marks the thread of a new or edited message as unread. If that fails, all watches are searched for lost events. */
  async function markUnread({ thread, at, change, ...channel }: MessageActivity, now: Ms): Promise<void> {
    try {
      if (!known.find(channel)) return
      await (await store()).use(watchQueries).mark(channel, thread, at, change === 'edited', now)
      await schedule.noteReply(channel, thread, now)
    } catch (error) {
      schedule.noteLostEvent(now)
      failed('noting a message')(error)
    }
  }

  /** Erases the entries that a deleted or edited message no longer backs. After a watch has ended, the new text isn't read, so it backs none. */
  async function eraseEntries(event: MessageActivity, scope: Scope): Promise<void> {
    const { workspace, place, thread, at } = event
    async function loadText(): Promise<string> {
      if (!watcher.isWatched(workspace, place)) return ''
      const read = await scope.channels.read(workspace, place, thread, at).catch(() => undefined)
      return read?.messages.find((message) => message.at === at)?.text ?? ''
    }
    if (event.change === 'edited') return eraseEdited(event, loadText, scope)
    await noteDeleted(at, scope)
    await eraseDeleted(event, scope)
  }

  /** One tick: reloads the watches, and does what's due for them, in a few workspaces at once. */
  async function doDueWork(now: Ms): Promise<void> {
    if (Math.abs(now - refreshedAt) >= REFRESH_MS) {
      await known.refresh()
      refreshedAt = now
    }
    const unread = known.workspaces().length === 0 ? [] : await (await store()).use(watchQueries).unreadChannels()
    unreadSince = unread.length > 0 ? Math.min(...unread.map(({ since }) => since)) : undefined
    // A workspace's channels take turns, so that each reading knows what the one before has found.
    const workspaces = [...known.workspaces()]
    async function work(): Promise<void> {
      for (let workspace = workspaces.shift(); workspace; workspace = workspaces.shift()) {
        const orderers = new Set(inReadingOrder(known.ofWorkspace(workspace)).map(({ orderedIn }) => orderedIn))
        for (const place of orderers)
          await schedule.doDueWork({ workspace, place }, unread, now).catch(failed('watching'))
      }
    }
    // No tick comes while readings take their minutes, and the events of a watch that this replica doesn't know are dropped.
    const timer = setInterval(() => known.refresh().catch(failed('loading the watches')), REFRESH_MS)
    await Promise.all(Array.from({ length: WORKSPACES_AT_ONCE }, work)).finally(() => clearInterval(timer))
  }

  const watcher: RunningWatcher = {
    poster,
    isOn,
    pastDays,
    refresh: known.refresh,
    watchedSince: (channel) => known.find(channel)?.since,
    unreadSince: () => unreadSince,
    isWatched: (workspace, place) => known.find({ workspace, place }) !== undefined,
    wasWatched: (workspace, place) => known.wasWatched({ workspace, place }),

    async noteActivity(event, { epochMilliseconds: now }) {
      schedule.setClock(now)
      if (event.change !== 'deleted') await markUnread(event, now)
      if (event.change === 'new' || !known.wasWatched(event)) return
      await asChannel(event, now, (scope) => eraseEntries(event, scope)).catch(failed("erasing a message's lines"))
    },

    async noteChannel(workspace, channel, { epochMilliseconds: now }) {
      const watch = known.find({ workspace, place: channel.place })
      if (watch && (watch.name !== channel.name || !channel.isIn))
        await asChannel(watch, now, (scope) => startCheck(scope).goesOn(watch)).catch(failed('checking a channel'))
      const pattern = known.ofWorkspace(workspace).find((each) => isPattern(each) && fitsPattern(channel.name, each))
      if (pattern)
        await asChannel(pattern, now, (scope) => adopt(pattern, channel, scope)).catch(
          failed('watching a new channel'),
        )
    },

    async catchUp({ workspace, place }, slos, now, waitMs) {
      schedule.setClock(now)
      const isMeant = (watch: WatchRow): boolean => watch.place === place || slos.some((slo) => holdsSlo(watch, slo))
      if (!poster.channels?.(workspace) || !known.ofWorkspace(workspace).some(isMeant)) return
      await schedule.catchUp(workspace, isMeant, now, waitMs).catch(failed('reading before an answer'))
    },

    async tickPast({ epochMilliseconds: now }) {
      if (isOn) await readPast(now).catch(failed('reading past talk'))
    },

    async tick({ epochMilliseconds: now }) {
      schedule.setClock(now)
      if (isOn) await doDueWork(now).catch(failed('watching'))
    },
  }
  return watcher
}

const VERDICT_WAITS_MS = 20_000

interface Allowed extends Pick<MessageReader<Context>, 'readsThreads' | 'overhears' | 'readsChannels'> {
  readonly watches: boolean
  readonly pastDays: number
}

/** Puts the reading of messages together for the bot: what the operator allows, the watcher, and what a command reads first. */
export function openMessageReader(
  { readsThreads, overhears, readsChannels, watches, pastDays }: Allowed,
  options: Omit<WatcherOptions, 'isOn' | 'pastDays'> &
    Pick<MessageReader<Context>, 'readExport'> & { readonly verdictWaitsMs?: number | undefined },
): { readonly messageReader: MessageReader<Context>; readonly watcher: RunningWatcher } {
  const { readExport, verdictWaitsMs = VERDICT_WAITS_MS } = options
  const watcher = createWatcher({ ...options, isOn: watches, pastDays })
  const messageReader = { readsThreads, overhears, readsChannels, readExport, watcher, verdictWaitsMs, readBefore }
  return { messageReader, watcher }
}
