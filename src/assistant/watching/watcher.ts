// Where watching meets the rest of the bot: it takes the platforms' events, the ticks, and the questions that depend on unread talk.

import type { Asker } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import type { Event, LogProblem, Poster } from '../../core/platform/adapter.ts'
import type { TalkEvent, Watching } from '../../core/platform/watching.ts'
import { compact } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import type { Model, WithModel } from '../../core/services/model.ts'
import type { Watcher } from '../../core/services/talk.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import { watchQueries } from '../../store/watches.ts'
import { createCardReplies } from './card-replies.ts'
import { checkWatches } from './check-watch.ts'
import { eraseDeleted, eraseEdited } from './erase.ts'
import { createKnownWatches } from './known-watches.ts'
import { createLeased } from './leased.ts'
import { noteDeleted } from './left-out.ts'
import { openTeam, type RecordTeam, type WatchContext, watchAsker } from './open-team.ts'
import { type AsPastReader, createPastJob } from './past/job.ts'
import { pastReader } from './past/reader.ts'
import { pastSummary } from './past/summary.ts'
import { adopt } from './patterns.ts'
import { type AsTeams, createSchedule } from './schedule.ts'
import { fitsPattern, isPattern } from './team.ts'
import { openWatchStore } from './watch-store.ts'

const REFRESH_MS = 10_000
const TEAMS_AT_ONCE = 4

export interface WatcherOptions
  extends Pick<Context, 'store' | 'prometheus' | 'typed'>,
    Pick<Watcher, 'isOn' | 'pastDays'> {
  readonly poster: Poster
  readonly withModel: WithModel
  readonly log: LogProblem
  readonly onEvent?: ((event: Event) => void) | undefined
}

export interface RunningWatcher extends Watcher, Watching {
  /** Does the readings that are due. Never rejects. */
  tick(now: Temporal.Instant): Promise<void>
  /** Takes each reading of the past a step further. It's a job of its own, so new talk never waits for it. */
  tickPast(now: Temporal.Instant): Promise<void>
  /** When the oldest message that is still unread was noted, as of the last tick. */
  unreadSince(): Ms | undefined
}

export function createWatcher(options: WatcherOptions): RunningWatcher {
  const { store, prometheus, typed, poster, withModel, isOn, pastDays, log, onEvent = () => {} } = options
  const watchStore = Object.assign(async () => openWatchStore(await store(), 0), {
    isEmpty: () => store.isEmpty?.() ?? false,
  })
  const known = createKnownWatches(watchStore, isOn)
  const failed = (what: string) => (error: unknown) => log('warn', `${what} failed, will retry`, error)

  /** Its posts only have calls that fit into a button, so none has to be stored. */
  function contextFor(asker: Asker, zone: string | undefined, model: Model | undefined): WatchContext {
    const maker = createButtonMaker(async (_, query) => query(await store()), asker)
    const button: Context['button'] = (label, call) => maker.button(label, { act: 'call', call })
    return { asker, store, prometheus, typed, model, button, thread: {}, zones: { get: async () => zone } }
  }

  /** Times are read in the zone of whoever has last ordered a watch. */
  const asTeams: AsTeams = async (places, now, work) => {
    const [first] = places
    if (!first) return undefined
    const orders = known.ofTeam(first).filter(({ pattern }) => !pattern)
    const zone = orders.toSorted((a, b) => a.since - b.since).at(-1)?.zone
    return withModel(watchAsker(first, poster, now), async (model) => {
      const opening = places.map((place) => openTeam(contextFor(watchAsker(place, poster, now), zone, model), watcher))
      const [team, ...others] = compact(await Promise.all(opening))
      return team && work([team, ...others])
    })
  }

  const asPastReader: AsPastReader<RecordTeam> = (reading, now, work) => {
    const asker: Asker = { ...watchAsker(reading, poster, now), canWait: true }
    return withModel(asker, async (model) => {
      const team = await openTeam(contextFor(asker, reading.zone, model), watcher)
      if (team) await work(team)
    })
  }
  const readPast = createPastJob(watchStore, asPastReader, { readerFor: pastReader, summary: pastSummary }, log)
  const asTeam = (
    team: InPlace,
    now: Ms,
    work: (team: RecordTeam) => Promise<unknown>,
    what: string,
  ): Promise<unknown> => asTeams([team], now, ([own]) => work(own)).catch(failed(what))
  const replies = createCardReplies(store, poster)
  const hasFewReads = (workspace: string): boolean => poster.channels?.(workspace)?.hasFewReads?.(workspace) ?? false
  const leased = createLeased(store, log)
  const schedule = createSchedule({ store, known, asTeams, leased, replies, hasFewReads, onEvent })
  let refreshedAt: Ms = 0
  let unreadSince: Ms | undefined

  async function markUnread({ thread, at, change, ...channel }: TalkEvent, now: Ms): Promise<void> {
    try {
      const watches = (await store()).use(watchQueries)
      for (const watch of known.ofSource(channel))
        await watches.mark({ ...watch, thread }, at, change === 'edited', now)
      await replies.noteTalk(channel, thread, now)
    } catch (error) {
      schedule.noteLostEvent(now)
      failed('noting a message')(error)
    }
  }

  /** After a watch has ended, the new text isn't read, so none of the old one counts as left. */
  async function eraseLines(event: TalkEvent, team: RecordTeam): Promise<void> {
    const { workspace, place, thread, at } = event
    async function loadText(): Promise<string> {
      if (!watcher.isWatched(workspace, place)) return ''
      const read = await team.channels.read(workspace, place, thread, at).catch(() => undefined)
      return read?.messages.find((each) => each.at === at)?.text ?? ''
    }
    if (event.change === 'edited') return eraseEdited(event, loadText, team)
    await noteDeleted(place, at, team)
    await eraseDeleted(event, team)
  }

  async function doDueWork(now: Ms): Promise<void> {
    if (Math.abs(now - refreshedAt) >= REFRESH_MS) {
      await known.refresh()
      refreshedAt = now
    }
    const unread = known.isEmpty() ? [] : await (await store()).use(watchQueries).unreadChannels()
    unreadSince = unread.length > 0 ? Math.min(...unread.map(({ since }) => since)) : undefined
    const teams = known.teams()
    async function work(): Promise<void> {
      for (let team = teams.shift(); team; team = teams.shift())
        await schedule.doDueWork(team, unread, now).catch(failed('watching'))
    }
    // No tick comes while readings take their minutes, and the events of a watch that this replica doesn't know are dropped.
    const timer = setInterval(() => known.refresh().catch(failed('loading the watches')), REFRESH_MS)
    await Promise.all(Array.from({ length: TEAMS_AT_ONCE }, work)).finally(() => clearInterval(timer))
  }

  const watcher: RunningWatcher = {
    poster,
    isOn,
    pastDays,
    refresh: known.refresh,
    watchesOf: known.ofSource,
    unreadSince: () => unreadSince,
    isWatched: (workspace, place) => known.ofSource({ workspace, place }).length > 0,
    wasWatched: (workspace, place) => known.everOfSource({ workspace, place }).length > 0,

    async noteTalk(event, { epochMilliseconds: now }) {
      schedule.setClock(now)
      if (event.change !== 'deleted') await markUnread(event, now)
      if (event.change === 'new') return
      for (const team of known.everOfSource(event))
        await asTeam(team, now, (own) => eraseLines(event, own), "erasing a message's lines")
    },

    async noteChannel(workspace, channel, { epochMilliseconds: now }) {
      const changed = known
        .ofSource({ workspace, place: channel.place })
        .filter(({ name }) => name !== channel.name || !channel.isIn)
      for (const watch of changed)
        await asTeam(watch, now, (team) => checkWatches([watch], team), 'checking a changed channel')
      const patterns = known.teams().flatMap(known.ofTeam).filter(isPattern)
      for (const pattern of patterns.filter(
        (each) => each.workspace === workspace && fitsPattern(channel.name, each.source),
      ))
        await asTeam(pattern, now, (team) => adopt(pattern, channel, team), 'watching a new channel')
    },

    async catchUp(teams, now, waitMs) {
      schedule.setClock(now)
      const watching = teams.filter((team) => known.ofTeam(team).length > 0 && poster.channels?.(team.workspace))
      await Promise.all(
        watching.map((team) => schedule.catchUp(team, now, waitMs).catch(failed('reading before an answer'))),
      )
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
