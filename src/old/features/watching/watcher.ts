// Where watching meets the rest of the bot: it takes the platforms' events, the ticks and the questions that may depend on unread talk.

import { TIMEOUT_MS } from '../../../assistant/talk/reading/request.ts'
import { checkWatches } from '../../../assistant/watching/check-watch.ts'
import { createKnownWatches } from '../../../assistant/watching/known-watches.ts'
import { type AsPastReader, createPastJob } from '../../../assistant/watching/past/job.ts'
import { adopt } from '../../../assistant/watching/patterns.ts'
import { fitsPattern, isPattern } from '../../../assistant/watching/team.ts'
import { nobodyIn, placeOf } from '../../../core/asker.ts'
import type { Call } from '../../../core/call.ts'
import type { Event, LogProblem, Poster } from '../../../core/platform/adapter.ts'
import type { TalkEvent } from '../../../core/platform/watching.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import type { InPlace, Ms, WatchRow } from '../../../store/schema.ts'
import { forgetReads } from '../../../store/turn-reads.ts'
import type { Asker } from '../../declarations/asker.ts'
import type { Context } from '../../declarations/context.ts'
import type { Watcher } from '../../declarations/watcher.ts'
import type { OpenStore } from '../../store/store.ts'
import { isVerdict } from '../review/channel/budgets.ts'
import { listsOutages, ownersFor } from '../review/channel/unread-talk.ts'
import { waitSeconds } from '../slo/gate.ts'
import { loadRecord } from '../talk-reader/load-record.ts'
import { type Team, teamOf } from './channels.ts'
import { forgetDeleted, forgetEdited } from './forget.ts'
import { holdVerdicts } from './hold.ts'
import { findAskedOutage } from './open-questions.ts'
import { summaryReply } from './past/message.ts'
import { pastReader } from './past/read-past.ts'
import { createSchedule } from './schedule.ts'
import type { AsTeam } from './team-jobs.ts'

const VERDICT_WAITS_MS = 20_000
const REFRESH_MS = 10_000
const TEAMS_AT_ONCE = 4

export interface WatcherOptions {
  readonly store: OpenStore
  readonly poster: Poster
  /** See `Watcher.isOn`. It's true by default. */
  readonly isOn?: boolean
  /** See `Watcher.pastDays`. It's 0 by default. */
  readonly pastDays?: number
  /** How long a verdict, a typed command or a button waits for a reading. */
  readonly verdictWaitsMs?: number | undefined
  /** Runs work that nobody has asked for, with the language model, and redraws the cards that it changes. */
  run<T>(asker: Asker, work: (context: Context) => Promise<T>): Promise<T>
  readonly log?: LogProblem | undefined
  readonly onEvent?: ((event: Event) => void) | undefined
}

export interface RunningWatcher extends Watcher<Context> {
  /** Does the readings that are due. */
  tick(now: Temporal.Instant): Promise<void>
  /** Takes each reading of the past a step further. It's a job of its own, so new talk never waits for it. */
  tickPast(now: Temporal.Instant): Promise<void>
  /** When the oldest message that is still unread was noted, as of the last tick. */
  unreadSince(): Ms | undefined
}

/** Nobody in particular, in the team's channel. The time zone is that of whoever has last ordered a watch. */
function teamAsker({ workspace, place }: InPlace, watches: readonly WatchRow[], poster: Poster, now: Ms): Asker {
  const lastOrder = watches.toSorted((a, b) => b.since - a.since).find(({ pattern }) => !pattern)
  return {
    ...nobodyIn({ workspace, place }, Temporal.Instant.fromEpochMilliseconds(now)),
    isUnasked: true,
    zone: async () => lastOrder?.zone,
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
    isRestricted: async (person) =>
      person !== undefined && ((await poster.channels?.(workspace)?.isGuest(workspace, person)) ?? true),
  }
}

export function createWatcher({
  store,
  poster,
  isOn = true,
  pastDays = 0,
  verdictWaitsMs = VERDICT_WAITS_MS,
  run,
  log = () => {},
  onEvent = () => {},
}: WatcherOptions): RunningWatcher {
  const known = createKnownWatches(store, isOn)
  function runAs<T>(asker: Asker, work: (team: Team) => Promise<T>): Promise<T | undefined> {
    return run(asker, async (context) => {
      const team = await teamOf(context, asker.place)
      return team && work(team)
    })
  }
  const askerFor = (channel: InPlace, now: Ms): Asker => teamAsker(channel, known.ofTeam(channel), poster, now)
  const asTeam: AsTeam = (channel, now, work) => runAs(askerFor(channel, now), work)
  const asPastReader: AsPastReader<Team> = (reading, now, work) =>
    runAs({ ...askerFor(reading, now), zone: async () => reading.zone, canWait: true }, work)
  const readPast = createPastJob(store, asPastReader, { readerFor: pastReader, summary: summaryReply }, log)
  const hasFewReads = (workspace: string): boolean => poster.channels?.(workspace)?.hasFewReads?.(workspace) ?? false
  const schedule = createSchedule({ store, known, asTeam, log, hasFewReads, onEvent })
  const failed = (what: string) => (error: unknown) => log('warn', `${what} failed, will retry`, error)
  let refreshedAt: Ms | undefined
  let unreadSince: Ms | undefined

  async function markUnread(watch: WatchRow, { thread, at, change }: TalkEvent, now: Ms): Promise<void> {
    try {
      await (await store()).watches.mark({ ...watch, thread }, at, change === 'edited', now)
      const asked = await findAskedOutage({ ...watch, thread }, await store(), now)
      if (asked) schedule.noteAnswer(watch, asked.review, now)
    } catch (error) {
      schedule.noteLostEvent(now)
      failed('noting a message')(error)
    }
  }

  async function eraseLines(channel: InPlace, event: TalkEvent, now: Ms): Promise<void> {
    const isWatching = known.ofSource(event).some(({ place }) => place === channel.place)
    await asTeam(channel, now, async (team) => {
      if (event.change === 'deleted') await forgetDeleted(event, team)
      else await forgetEdited(event, isWatching, team)
    }).catch((error) => log('warn', "erasing a message's lines failed", error))
  }

  function waitFor(call: Call, isInWords: boolean, context: Context): number {
    const { wait } = call.raw
    if (wait === undefined) return isInWords && !isVerdict(call) ? TIMEOUT_MS : verdictWaitsMs
    // The gate itself refuses a wait that it can't read.
    return 1000 * (unlessRefused(() => waitSeconds.read(wait, context)) ?? 1)
  }

  /** A process that can't read, such as `nines mcp`, only learns whether anything is unread. So it lifts no hold. */
  async function readOrHold(team: InPlace, now: Ms, waitMs: number): Promise<void> {
    if (isOn && poster.channels?.(team.workspace)) return schedule.readOrHold(team, now, waitMs)
    const opened = await store()
    if ((await opened.watches.unread(team)).length > 0) await holdVerdicts(team, 'elsewhere', opened, now)
  }

  async function runTasks(tasks: (() => Promise<void>)[]): Promise<void> {
    async function work(): Promise<void> {
      for (let task = tasks.shift(); task; task = tasks.shift()) await task().catch(failed('watching'))
    }
    // No tick comes while these take their minutes, and the events of a watch that this replica doesn't know are dropped.
    const timer = setInterval(() => known.refresh().catch(failed('loading the watches')), REFRESH_MS)
    await Promise.all(Array.from({ length: TEAMS_AT_ONCE }, work)).finally(() => clearInterval(timer))
  }

  /** The teams whose talk may change a call's answer. */
  async function teamsFor(call: Call, context: Context): Promise<string[]> {
    const { asker } = context
    const here = placeOf(asker)
    const owners = isVerdict(call) || listsOutages(call, context) ? await ownersFor(call, context) : []
    return [...new Set([here, ...watcher.teamsOf(asker.workspace, here), ...owners])].filter((each) =>
      watcher.isTeam(asker.workspace, each),
    )
  }

  const watcher: RunningWatcher = {
    poster,
    isOn,
    pastDays,
    tickPast: (now) => readPast(now.epochMilliseconds),
    refresh: known.refresh,
    unreadSince: () => unreadSince,
    isWatched: (workspace, place) => known.ofSource({ workspace, place }).length > 0,
    wasWatched: (workspace, place) => known.everOfSource({ workspace, place }).length > 0,
    isTeam: (workspace, place) => known.ofTeam({ workspace, place }).length > 0,
    teamsOf: (workspace, place) => known.ofSource({ workspace, place }).map((watch) => watch.place),

    async noteTalk(event, { epochMilliseconds: now }) {
      schedule.setClock(now)
      if (event.change !== 'deleted') for (const watch of known.ofSource(event)) await markUnread(watch, event, now)
      if (event.change !== 'new') for (const team of known.everOfSource(event)) await eraseLines(team, event, now)
    },

    async noteChannel(workspace, channel, { epochMilliseconds: now }) {
      const watches = known.ofSource({ workspace, place: channel.place })
      for (const watch of watches.filter(({ name }) => name !== channel.name || !channel.isIn))
        await asTeam(watch, now, (team) => checkWatches([watch], team)).catch(failed('checking a changed channel'))
      const patterns = known.teams().flatMap(known.ofTeam).filter(isPattern)
      for (const pattern of patterns.filter(
        (each) => each.workspace === workspace && fitsPattern(channel.name, each.source),
      ))
        await asTeam(pattern, now, (team) => adopt(pattern, channel, team)).catch(failed('watching a new channel'))
    },

    async afterLog(workspace, place, { epochMilliseconds: now }) {
      // A review that is loaded finds its logged twin by itself.
      for (const watch of known.ofSource({ workspace, place }))
        await asTeam(watch, now, ({ context }) => loadRecord(context)).catch(failed("joining a watch's review"))
    },

    async readBefore(call, isInWords, context) {
      const { workspace } = context.asker
      const now = context.asker.now.epochMilliseconds
      const isAboutWatching = call.form.startsWith('watch') || call.form.startsWith('past-')
      const mayDependOnTalk = isVerdict(call) || listsOutages(call, context) || (isOn && isInWords)
      if (call.command !== 'slo' || isAboutWatching || !mayDependOnTalk) return
      try {
        if (refreshedAt === undefined) await known.refresh()
        schedule.setClock(now)
        if (known.isEmpty()) return
        const places = await teamsFor(call, context)
        const waitMs = waitFor(call, isInWords, context)
        await Promise.all(places.map((place) => readOrHold({ workspace, place }, now, waitMs)))
        forgetReads()
      } catch (error) {
        failed('reading before an answer')(error)
      }
    },

    async tick({ epochMilliseconds: now }) {
      schedule.setClock(now)
      if (refreshedAt === undefined || Math.abs(now - refreshedAt) >= REFRESH_MS) {
        await known.refresh()
        refreshedAt = now
      }
      const unread = known.isEmpty() ? [] : await (await store()).watches.unreadChannels()
      unreadSince = unread.length > 0 ? Math.min(...unread.map(({ since }) => since)) : undefined
      const tasks = schedule.dueTasks(unread, now)
      if (tasks.length > 0) await runTasks(tasks)
    },
  }
  return watcher
}
