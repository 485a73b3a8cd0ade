// Decides when a watched channel is read: some minutes after people have written there, and at once if an answer depends on it.

import { setTimeout as pause } from 'node:timers/promises'
import type { Event } from '../../core/platform/adapter.ts'
import { within } from '../../runtime/timeout.ts'
import type { InPlace, Ms, WatchRow } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { type UnreadChannel, watchQueries } from '../../store/watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { CardReplies } from './card-replies.ts'
import { startCheck } from './check-watch.ts'
import type { Watched } from './fetch.ts'
import type { KnownWatches } from './known-watches.ts'
import type { JobOutcome, RunLeased } from './leased.ts'
import type { RecordTeam } from './open-team.ts'
import { needsProbe, probeFound } from './patterns.ts'
import { readChannel, type Setback } from './read-channel.ts'
import { BECAUSE } from './reasons.ts'
import { isPattern, isReading, keyOf, READ_AFTER_MS, tell } from './team.ts'
import { keepUp, needsUpkeep } from './upkeep.ts'

/** Incident tools archive a channel as soon as it's resolved, and the bot may lose its access then. */
const READ_PATTERN_AFTER_MS = 2 * 60_000
const RETRY_MS = 5 * 60_000
/** If a platform allows one read a minute, it fails after each. */
const RETRY_FEW_READS_MS = 60_000
const POLL_MS = 250
/** Nobody waits for more fetches than this in a row. */
const MOST_ROUNDS = 10

/** Does work for these teams, with one model for all. Resolves to undefined if this process doesn't have their platform. */
export type AsTeams = <T>(
  teams: readonly InPlace[],
  now: Ms,
  work: (teams: readonly [RecordTeam, ...RecordTeam[]]) => Promise<T>,
) => Promise<T | undefined>

export interface ScheduleOptions {
  readonly store: OpenStore
  readonly known: KnownWatches
  readonly asTeams: AsTeams
  hasFewReads(workspace: string): boolean
  readonly leased: RunLeased
  readonly replies: CardReplies
  onEvent(event: Event): void
}

/** The console's clock may jump either way. */
const isRecent = (failedAt: Ms | undefined, now: Ms, waitMs = RETRY_MS): boolean =>
  Math.abs(now - (failedAt ?? 0)) < waitMs

function causeOf(setback: Setback | undefined): string {
  if (!setback) return BECAUSE.platform
  return BECAUSE[(['limit', 'unusable'] as const).find((each) => each === setback.reason) ?? 'model']
}

export function createSchedule({ store, known, asTeams, leased, replies, hasFewReads, onEvent }: ScheduleOptions) {
  /** Events from before this time may have been lost. */
  let startedAt: Ms | undefined
  const setbacks = new Map<string, Setback | undefined>()
  /** When a tick's work for a team or a channel last failed. */
  const failedAt = new Map<string, Ms>()
  /** Since when a team's search for lost events has kept failing. */
  const unsweptSince = new Map<string, Ms>()
  const watches = async () => (await store()).use(watchQueries)

  async function readFor(
    rows: readonly WatchRow[],
    teams: readonly RecordTeam[],
    renewLease: () => Promise<void>,
  ): Promise<JobOutcome> {
    const going: Watched[] = []
    for (const [nth, team] of teams.entries()) {
      const watch = rows[nth] as WatchRow
      if (await startCheck(team).goesOn(watch)) going.push({ team, watch })
    }
    const [first, ...others] = going
    if (!first) return 'done'
    const { model } = first.team.context
    if (!model?.mayWrite) return 'failed'
    const key = keyOf({ ...first.watch, place: first.watch.source })
    const setback = await readChannel({ watchers: [first, ...others], model, renewLease }, setbacks.get(key))
    setbacks.set(key, setback)
    return setback ? 'failed' : 'done'
  }

  function read(channel: InPlace, now: Ms): Promise<JobOutcome> {
    return leased(channel.workspace, `watch/${channel.place}`, async (renewLease) => {
      // A gate that is asked again and again would use up watching's share of the day's requests.
      if (isRecent(setbacks.get(keyOf(channel))?.at, now)) return 'failed'
      replies.noteReading(channel)
      const all = await (await watches()).ofSource(channel.workspace, channel.place)
      const rows = all.filter(isReading).sort((a, b) => a.since - b.since)
      let outcome: JobOutcome = 'failed'
      try {
        outcome = (await asTeams(rows, now, (teams) => readFor(rows, teams, renewLease))) ?? 'failed'
        return outcome
      } finally {
        onEvent({ outcome: 'reading', code: outcome === 'done' ? 'read' : 'failed' })
      }
    })
  }

  const hasUpkeep = (team: InPlace, now: Ms): boolean =>
    known.ofTeam(team).some((watch) => needsUpkeep(watch, startedAt ?? now, now))

  const forTeam = (
    name: string,
    team: InPlace,
    now: Ms,
    work: (team: RecordTeam) => Promise<void>,
  ): Promise<JobOutcome> =>
    leased(team.workspace, `${name}/${team.place}`, async () => {
      await asTeams([team], now, ([own]) => work(own).finally(known.refresh))
      return 'done'
    })

  async function sweepIfDue(team: InPlace, now: Ms): Promise<JobOutcome> {
    const sweep = (own: RecordTeam): Promise<void> => keepUp(own, startedAt ?? now)
    const outcome = hasUpkeep(team, now) ? await forTeam('watch-sweep', team, now, sweep) : 'done'
    if (outcome === 'done') unsweptSince.delete(keyOf(team))
    else unsweptSince.set(keyOf(team), unsweptSince.get(keyOf(team)) ?? now)
    return outcome
  }

  /** Talk whose events may have been lost counts as unread from the first failed search on, so its hold lapses like any other. */
  async function markUnswept(team: InPlace, now: Ms): Promise<void> {
    const since = Math.min(unsweptSince.get(keyOf(team)) ?? now, now)
    if (now - since >= DAY_MS) return
    const queries = await watches()
    for (const watch of await queries.ofTeam(team))
      if (needsUpkeep(watch, startedAt ?? now, now) && !isPattern(watch))
        await queries.mark({ ...watch, thread: '' }, since, true, since)
  }

  /** Repeats a step while another replica is at it, until a deadline by the monotonic clock. */
  async function untilFree(deadline: number, step: () => Promise<JobOutcome>): Promise<JobOutcome> {
    let outcome = await step()
    while (outcome === 'busy' && performance.now() < deadline) {
      await pause(POLL_MS)
      await known.refresh()
      outcome = await step()
    }
    return outcome
  }

  /** Reads until nothing is left that was noted by now. Later talk is read along with it, but nobody waits for that. */
  async function readUpTo({ workspace, place, source }: Omit<UnreadChannel, 'since'>, now: Ms): Promise<JobOutcome> {
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const unread = await (await watches()).unread({ workspace, place })
      if (!unread.some((each) => each.source === source && (each.unreadSince ?? 0) <= now)) return 'done'
      const outcome = await read({ workspace, place: source }, now)
      if (outcome !== 'done') return outcome
    }
    return 'failed'
  }

  async function catchUp(team: InPlace, now: Ms, waitMs: number): Promise<void> {
    const deadline = performance.now() + waitMs
    const inTime = (step: () => Promise<JobOutcome>): Promise<JobOutcome> =>
      within(Math.max(1, deadline - performance.now()), untilFree(deadline, step)).catch(() => 'failed')
    const swept = await inTime(() => sweepIfDue(team, now))
    const queries = await watches()
    const sources = new Set((await queries.unread(team)).map(({ source }) => source))
    await Promise.all([...sources].map((source) => inTime(() => readUpTo({ ...team, source }, now))))
    if (swept !== 'done') await markUnswept(team, now)
  }

  async function tellIfLate(
    { source, since }: Pick<UnreadChannel, 'source' | 'since'>,
    team: RecordTeam,
  ): Promise<void> {
    const { workspace, store, context, watcher, now } = team
    const key = `watch-late/${team.place}/${since}`
    // Dated ahead, so that the channel isn't told again each day.
    if (!(await store.claims.claim(workspace, key, now + 30 * DAY_MS))) return
    const why = context.model?.mayWrite
      ? causeOf(setbacks.get(keyOf({ workspace, place: source })))
      : BECAUSE['no-model']
    const words = `I haven't been able to read what this team has written since ${timeText(since, await clockOf(context))}, so I may have missed an outage. That's because ${why}. Please tell whoever runs me.`
    await tell(watcher.poster, team, `watch-late-${since}`, words)
  }

  /** Leaves work alone that has failed in the last minutes. */
  async function unlessFailing(
    workspace: string,
    key: string,
    now: Ms,
    work: () => Promise<JobOutcome>,
  ): Promise<boolean> {
    if (isRecent(failedAt.get(key), now, hasFewReads(workspace) ? RETRY_FEW_READS_MS : RETRY_MS)) return false
    const hasFailed = (await work()) === 'failed'
    if (hasFailed) failedAt.set(key, now)
    else failedAt.delete(key)
    return hasFailed
  }

  function isDue(channel: UnreadChannel, now: Ms): boolean {
    if (replies.isDue({ workspace: channel.workspace, place: channel.source }, now)) return true
    const watch = known.ofTeam(channel).find(({ source }) => source === channel.source)
    return now - channel.since >= (watch?.pattern ? READ_PATTERN_AFTER_MS : READ_AFTER_MS)
  }

  async function doDueWork(team: InPlace, unread: readonly UnreadChannel[], now: Ms): Promise<void> {
    if (known.ofTeam(team).some((watch) => needsProbe(watch, now))) await forTeam('watch-probe', team, now, probeFound)
    const isUnswept = await unlessFailing(team.workspace, keyOf(team), now, () => sweepIfDue(team, now))
    const since = unsweptSince.get(keyOf(team)) ?? now
    const own = unread.filter((each) => keyOf(each) === keyOf(team))
    // The team is only told of what has waited longest.
    const oldest = Math.min(since, ...own.map((each) => each.since))
    if (isUnswept && now - since >= DAY_MS && since === oldest)
      await asTeams([team], now, ([first]) => tellIfLate({ source: '', since }, first))
    for (const channel of own.filter((each) => isDue(each, now))) {
      const hasFailed = await unlessFailing(team.workspace, `${keyOf(team)} ${channel.source}`, now, () =>
        readUpTo(channel, now),
      )
      if (hasFailed && now - channel.since >= DAY_MS && channel.since === oldest)
        await asTeams([team], now, ([first]) => tellIfLate(channel, first))
    }
  }

  return {
    catchUp,
    doDueWork,
    setClock(now: Ms): void {
      startedAt ??= now
    },
    /** Has every watch searched for lost events again. */
    noteLostEvent(now: Ms): void {
      startedAt = now + 1
    },
  }
}
