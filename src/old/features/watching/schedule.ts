// Decides when a team's talk is read: some minutes after it was written, and at once if an answer depends on it.

import { setTimeout as pause } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import type { KnownWatches } from '../../../assistant/watching/known-watches.ts'
import { needsProbe, probeFound } from '../../../assistant/watching/patterns.ts'
import type { Delay } from '../../../assistant/watching/reasons.ts'
import { keyOf } from '../../../assistant/watching/team.ts'
import { keepUp, needsUpkeep } from '../../../assistant/watching/upkeep.ts'
import type { Event, LogProblem } from '../../../core/platform/adapter.ts'
import { TimeoutError, within } from '../../../runtime/timeout.ts'
import type { InPlace, Ms } from '../../../store/schema.ts'
import type { UnreadChannel } from '../../../store/watches.ts'
import type { OpenStore } from '../../store/store.ts'
import type { Team } from './channels.ts'
import { holdVerdicts, releaseVerdicts, tellIfLate } from './hold.ts'
import { readUnread, type Setback } from './read-team.ts'
import { type AsTeam, type JobOutcome, shareJob } from './team-jobs.ts'

export const READ_AFTER_MS = 15 * 60_000
/** Incident tools archive a channel as soon as it's resolved, and the bot may lose its access then. */
const READ_PATTERN_AFTER_MS = 2 * 60_000
/** People often answer in two or three messages. */
const READ_ANSWER_AFTER_MS = 30_000
/** A retro may go on below a card, and mustn't cost a request for each message. */
const MOST_EARLY_READINGS = 5
const RETRY_MS = 5 * 60_000
/** If a platform allows one read a minute, it fails after each. */
const RETRY_FEW_READS_MS = 60_000
const POLL_MS = 250
/** Nobody waits for more fetches than this in a row. */
const MOST_ROUNDS = 10

interface ScheduleOptions {
  readonly store: OpenStore
  readonly known: KnownWatches
  readonly asTeam: AsTeam
  readonly log: LogProblem
  hasFewReads(workspace: string): boolean
  onEvent(event: Event): void
}

/** The console's clock may jump either way. */
const isRecent = (failedAt: Ms | undefined, now: Ms, waitMs = RETRY_MS): boolean =>
  Math.abs(now - (failedAt ?? 0)) < waitMs

export function createSchedule({ store, known, asTeam, log, hasFewReads, onEvent }: ScheduleOptions) {
  /** Events from before this time may have been lost. */
  let startedAt: Ms | undefined
  /** The time of the last event, tick or question. A reading that follows a slow one goes by this. */
  let latest = 0
  const setbacks = new Map<string, Setback | undefined>()
  /** When a tick last failed for a team, for whatever reason. */
  const failedAt = new Map<string, Ms>()

  /** When somebody has replied to a question on an outage, by team, and how often that has happened for each outage. */
  const answeredAt = new Map<string, Ms>()
  const earlyReadings = new LRUCache<string, number>({ max: 10_000 })

  async function readOnce(team: Team, renewLease: () => Promise<void>): Promise<'done' | Delay> {
    const { model } = team.context
    const last = setbacks.get(keyOf(team))
    // A gate that is asked again and again would use up watching's share of the day's requests.
    if (last && isRecent(last.at, team.now)) return last.delay
    answeredAt.delete(keyOf(team))
    let isRead = false
    try {
      if (!model?.mayWrite) return 'no-model'
      const setback = await readUnread({ team, model, renewLease, requests: 0 }, last)
      setbacks.set(keyOf(team), setback)
      isRead = !setback
      return setback?.delay ?? 'done'
    } finally {
      onEvent({ outcome: 'reading', code: isRead ? 'read' : 'failed' })
    }
  }

  async function sweepOnce(team: Team): Promise<'done'> {
    await keepUp(team, startedAt ?? team.now).finally(known.refresh)
    return 'done'
  }

  async function probeOnce(team: Team): Promise<'done'> {
    await probeFound(team)
    return 'done'
  }

  const read = shareJob({ lease: 'watch', what: 'reading a watched channel', run: readOnce }, asTeam, log)
  const sweep = shareJob({ lease: 'watch-sweep', what: 'looking for lost events', run: sweepOnce }, asTeam, log)
  const probe = shareJob({ lease: 'watch-probe', what: "looking at a pattern's channels", run: probeOnce }, asTeam, log)

  const hasUpkeep = (team: InPlace, now: Ms): boolean =>
    known.ofTeam(team).some((watch) => needsUpkeep(watch, startedAt ?? now, now))
  const hasProbes = (team: InPlace, now: Ms): boolean => known.ofTeam(team).some((watch) => needsProbe(watch, now))
  const sweepIfDue = async (team: InPlace, now: Ms): Promise<JobOutcome> =>
    hasUpkeep(team, now) ? sweep(team, now) : 'done'

  function isDue(channel: UnreadChannel, now: Ms): boolean {
    if (now - (answeredAt.get(keyOf(channel)) ?? now) >= READ_ANSWER_AFTER_MS) return true
    const watch = known.ofTeam(channel).find(({ source }) => source === channel.source)
    return now - channel.since >= (watch?.pattern ? READ_PATTERN_AFTER_MS : READ_AFTER_MS)
  }

  /** Since when each of a team's unread threads has been so. */
  async function unreadTimes(team: InPlace): Promise<Ms[]> {
    return (await (await store()).watches.unread(team)).map(({ unreadSince }) => unreadSince ?? 0)
  }

  /** Reads until nothing is left that was noted by that time. Later talk is read along with it, but nobody waits for that. */
  async function readUpTo(team: InPlace, notedBy: Ms): Promise<JobOutcome> {
    let outcome: JobOutcome = 'done'
    for (let round = 0; (await unreadTimes(team)).some((at) => at <= notedBy); round++) {
      if (outcome !== 'done') return outcome
      if (round === MOST_ROUNDS) return 'slow'
      outcome = await read(team, Math.max(notedBy, latest))
    }
    return 'done'
  }

  /** Lifts the team's hold if both steps have worked, and otherwise resolves to what went wrong. */
  async function conclude(team: InPlace, swept: JobOutcome, wasRead: JobOutcome): Promise<JobOutcome> {
    if (wasRead !== 'done') return wasRead
    if (swept !== 'done') return swept
    failedAt.delete(keyOf(team))
    await releaseVerdicts(team, await store())
    return 'done'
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

  async function catchUp(team: InPlace, now: Ms, deadline: number): Promise<JobOutcome> {
    const swept = await untilFree(deadline, () => sweepIfDue(team, now))
    // Another replica's clock may be ahead, so this goes by what is stored.
    const notedBy = Math.max(now, ...(await unreadTimes(team)))
    return conclude(team, swept, await untilFree(deadline, () => readUpTo(team, notedBy)))
  }

  async function doDueWork(team: InPlace, hasDueTalk: boolean, now: Ms): Promise<void> {
    if (hasProbes(team, now)) await probe(team, now)
    const waitMs = hasFewReads(team.workspace) ? RETRY_FEW_READS_MS : RETRY_MS
    if (isRecent(failedAt.get(keyOf(team)), now, waitMs)) return
    const swept = await sweepIfDue(team, now)
    const outcome = await conclude(team, swept, hasDueTalk ? await readUpTo(team, now) : 'done')
    if (outcome === 'done' || outcome === 'busy') return
    failedAt.set(keyOf(team), now)
    await asTeam(team, now, (each) => tellIfLate(outcome, each))
  }

  return {
    setClock(now: Ms): void {
      startedAt ??= now
      latest = now
    },

    noteAnswer(team: InPlace, review: string, now: Ms): void {
      const count = earlyReadings.get(review) ?? 0
      if (answeredAt.has(keyOf(team)) || count === MOST_EARLY_READINGS) return
      earlyReadings.set(review, count + 1)
      answeredAt.set(keyOf(team), now)
    },

    /** Has every watch searched for lost events again. */
    noteLostEvent(now: Ms): void {
      startedAt = now + 1
    },

    /** Reads what was written before now. If that fails or takes longer than `waitMs`, verdicts get a hold, and a slow reading goes on. */
    async readOrHold(team: InPlace, now: Ms, waitMs: number): Promise<void> {
      const outcome = await within(waitMs, catchUp(team, now, performance.now() + waitMs)).catch(
        (error): Delay => (error instanceof TimeoutError ? 'slow' : 'platform'),
      )
      if (outcome !== 'done') await holdVerdicts(team, outcome === 'busy' ? 'slow' : outcome, await store(), now)
    },

    /** One task for each team that has anything due. */
    dueTasks(unread: readonly UnreadChannel[], now: Ms): (() => Promise<void>)[] {
      const withDueTalk = new Set(unread.filter((channel) => isDue(channel, now)).map(keyOf))
      return known
        .teams()
        .filter((team) => withDueTalk.has(keyOf(team)) || hasUpkeep(team, now) || hasProbes(team, now))
        .map((team) => () => doDueWork(team, withDueTalk.has(keyOf(team)), now))
    },
  }
}
