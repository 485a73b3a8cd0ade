// Decides when a watched channel is read: some minutes after people have written there, and at once if an answer depends on it.

import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import type { Poster } from '../../core/platform/adapter.ts'
import type { Event, LogProblem } from '../../lib/log.ts'
import { within } from '../../lib/runtime/timeout.ts'
import { type UnreadChannel, watchQueries } from '../../store/queries/watches.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import type { OpenStore } from '../../store/store.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { needsProbe, probeFound } from './begin-watch.ts'
import { startCheck, type WatchCheck } from './end-watch.ts'
import { LEASE_MS } from './failures.ts'
import { readChannel, type Setback } from './read-channel.ts'
import { type AsChannel, ordererOf, type Scope, tell } from './scope.ts'
import { doUpkeep, needsUpkeep } from './upkeep.ts'
import {
  BECAUSE,
  inReadingOrder,
  isPattern,
  isReadFirst,
  isReading,
  type KnownWatches,
  keyOf,
  READ_AFTER_MS,
  watchText,
} from './watch.ts'

/** `busy` if another replica is at it. */
type JobOutcome = 'done' | 'busy' | 'failed'

type Work = (renewLease: () => Promise<void>) => Promise<JobOutcome>

/** Runs a job on one replica at a time, and never rejects. Whoever asks for a job that is running here shares its outcome. */
function createLeased(store: OpenStore, log: LogProblem) {
  const replica = randomUUID()
  const running = new Map<string, Promise<JobOutcome>>()

  async function run(workspace: string, name: string, work: Work): Promise<JobOutcome> {
    const { leases } = await store()
    const take = (): Promise<boolean> => leases.take(workspace, name, replica, LEASE_MS)
    async function renewLease(): Promise<void> {
      if (!(await take())) throw new Error('another replica has taken over')
    }
    return (await take()) ? work(renewLease).finally(() => leases.release(workspace, name, replica)) : 'busy'
  }

  function failed(error: unknown): JobOutcome {
    log('warn', 'watching failed, will retry', error)
    return 'failed'
  }

  return (workspace: string, name: string, work: Work): Promise<JobOutcome> =>
    running.getOrInsertComputed(`${workspace} ${name}`, (key) =>
      run(workspace, name, work)
        .catch(failed)
        .finally(() => running.delete(key)),
    )
}

/** People often answer in two or three messages. */
const READ_REPLY_AFTER_MS = 30_000
/** A retro may go on below a card, and mustn't cost a request for each message. */
const MOST_EARLY_READINGS = 5

/** Notices a reply below an outage's card, which is read within a minute because somebody may be waiting to deploy. */
function createCardReplies(store: OpenStore, poster: Poster) {
  /** By channel. */
  const repliedAt = new Map<string, Ms>()
  const earlyReadings = new LRUCache<string, number>({ max: 10_000 })
  return {
    async noteActivity(channel: InPlace, thread: string, now: Ms): Promise<void> {
      const source = poster.channels?.(channel.workspace)
      if (!thread || !source?.threadBelow || repliedAt.has(keyOf(channel))) return
      const cards = await (await store()).use(watchQueries).cardsAtTopLevel(channel)
      const card = cards.find(({ ref }) => ref && source.threadBelow?.(ref) === thread)
      const count = earlyReadings.get(card?.id ?? '') ?? 0
      if (!card || count === MOST_EARLY_READINGS) return
      earlyReadings.set(card.id, count + 1)
      repliedAt.set(keyOf(channel), now)
    },
    noteReading: (channel: InPlace): void => void repliedAt.delete(keyOf(channel)),
    isDue: (channel: InPlace, now: Ms): boolean =>
      now - (repliedAt.get(keyOf(channel)) ?? now) >= READ_REPLY_AFTER_MS,
  }
}

/** Incident tools archive a channel as soon as it's resolved, and the bot may lose its access then. */
const READ_PATTERN_AFTER_MS = 2 * 60_000
const RETRY_MS = 5 * 60_000
/** If a platform allows one read a minute, it fails after each. */
const RETRY_FEW_READS_MS = 60_000
const POLL_MS = 250
/** Nobody waits for more fetches than this in a row. */
const MOST_ROUNDS = 10

interface ScheduleOptions {
  readonly store: OpenStore
  readonly known: KnownWatches
  readonly asChannel: AsChannel
  readonly poster: Poster
  readonly log: LogProblem
  onEvent(event: Event): void
}

/** Picks some of a workspace's watches. */
type IsMeant = (watch: WatchRow) => boolean

/** Whether a failure is less than `waitMs` from now. The console's clock may jump either way. */
const isRecent = (failedAt: Ms | undefined, now: Ms, waitMs = RETRY_MS): boolean =>
  Math.abs(now - (failedAt ?? 0)) < waitMs

/** Why a channel is still unread, in words that follow "because". */
function causeOf(setback: Setback | undefined, { context }: Scope): string {
  if (!context.model?.mayWrite) return BECAUSE['no-model']
  if (!setback) return BECAUSE.platform
  const { reason } = setback
  return reason === 'limit' || reason === 'unusable' ? BECAUSE[reason] : BECAUSE.model
}

/** Runs the readings, and the sweeps that search for lost events: those that are due at a tick, and those that an answer waits for. */
export function createSchedule({ store, known, asChannel, poster, log, onEvent }: ScheduleOptions) {
  const leased = createLeased(store, log)
  const replies = createCardReplies(store, poster)
  const hasFewReads = (workspace: string) => poster.channels?.(workspace)?.hasFewReads?.(workspace)
  /** Events from before this time may have been lost. */
  let startedAt: Ms | undefined
  const setbacks = new Map<string, Setback | undefined>()
  /** When a tick's sweep or reading of a channel last failed. */
  const failedAt = new Map<string, Ms>()
  /** Since when a channel's search for lost events has kept failing. */
  const unsweptSince = new Map<string, Ms>()
  const watches = async () => (await store()).use(watchQueries)

  async function readWatched(watch: WatchRow, scope: Scope, renewLease: () => Promise<void>): Promise<JobOutcome> {
    if (!(await startCheck(scope).goesOn(watch))) return 'done'
    const { model } = scope.context
    if (!model?.mayWrite) return 'failed'
    const setback = await readChannel({ scope: { ...scope, watch }, model, renewLease }, setbacks.get(keyOf(watch)))
    setbacks.set(keyOf(watch), setback)
    return setback ? 'failed' : 'done'
  }

  /** Reads a channel once, under its lease, unless the model has just failed there. */
  function read(channel: InPlace, now: Ms): Promise<JobOutcome> {
    return leased(channel.workspace, `watch/${channel.place}`, async (renewLease) => {
      // A gate that is asked again and again would use up watching's share of the day's requests.
      if (isRecent(setbacks.get(keyOf(channel))?.at, now)) return 'failed'
      replies.noteReading(channel)
      const watch = await (await watches()).find(channel)
      let outcome: JobOutcome | undefined
      try {
        if (watch && isReading(watch))
          outcome = await asChannel(watch, now, (scope) => readWatched(watch, scope, renewLease))
        return outcome ?? 'failed'
      } finally {
        onEvent({ outcome: 'reading', code: outcome === 'done' ? 'read' : 'failed' })
      }
    })
  }

  const needingUpkeep = (workspace: string, isMeant: IsMeant, now: Ms): WatchRow[] =>
    known.ofWorkspace(workspace).filter((watch) => isMeant(watch) && needsUpkeep(watch, startedAt ?? now, now))

  /** Searches one watch for lost events, under its lease, and notes since when that has been failing. */
  async function sweepOne(watch: WatchRow, check: WatchCheck, scope: Scope): Promise<JobOutcome> {
    const { workspace, now } = scope
    const key = keyOf(watch)
    const work = (): Promise<JobOutcome> => doUpkeep(watch, check, startedAt ?? now, scope).then(() => 'done')
    const outcome = await leased(workspace, `watch-sweep/${watch.place}`, work)
    if (outcome === 'done') unsweptSince.delete(key)
    else unsweptSince.set(key, unsweptSince.get(key) ?? now)
    if (outcome === 'failed') failedAt.set(`sweep ${key}`, now)
    return outcome
  }

  /** Sweeps the watches that need it, patterns first since they may find more channels. It's `busy` or `failed` if any is, in that order. */
  async function sweep(workspace: string, isMeant: IsMeant, now: Ms): Promise<JobOutcome> {
    const [first] = needingUpkeep(workspace, isMeant, now)
    if (!first) return 'done'
    const outcomes = new Set<JobOutcome>()
    await asChannel(first, now, async (scope) => {
      const check = startCheck(scope)
      for (const arePatterns of [true, false]) {
        const due = needingUpkeep(workspace, (each) => isMeant(each) && isPattern(each) === arePatterns, now)
        for (const watch of due) outcomes.add(await sweepOne(watch, check, scope))
        await known.refresh()
      }
    })
    return (['busy', 'failed'] as const).find((each) => outcomes.has(each)) ?? 'done'
  }

  /** Messages whose events may have been lost count as unread from the first failed search on, so their hold lapses like any other. */
  async function markUnswept(workspace: string, isMeant: IsMeant, now: Ms): Promise<void> {
    const queries = await watches()
    for (const watch of (await queries.all(workspace)).filter((each) => isMeant(each) && !isPattern(each))) {
      const since = Math.min(unsweptSince.get(keyOf(watch)) ?? now, now)
      if (needsUpkeep(watch, startedAt ?? now, now) && now - since < DAY_MS)
        await queries.mark(watch, '', since, true, since)
    }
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

  /** Reads until nothing is left that was noted by now. Later messages are read too, but nobody waits for those. */
  async function readUpTo(channel: InPlace, now: Ms): Promise<JobOutcome> {
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const unread = await (await watches()).unread(channel)
      if (!unread.some(({ unreadSince }) => (unreadSince ?? 0) <= now)) return 'done'
      const outcome = await read(channel, now)
      if (outcome !== 'done') return outcome
    }
    return 'failed'
  }

  /** Sweeps and reads these watches for somebody who waits, for `waitMs` at most. A channel that couldn't be swept counts as unread. */
  async function catchUp(workspace: string, isMeant: IsMeant, now: Ms, waitMs: number): Promise<void> {
    const deadline = performance.now() + waitMs
    const inTime = (step: () => Promise<JobOutcome>): Promise<JobOutcome> =>
      within(Math.max(1, deadline - performance.now()), untilFree(deadline, step)).catch(() => 'failed')
    const swept = await inTime(() => sweep(workspace, isMeant, now))
    const unread = new Set((await (await watches()).unreadChannels()).map(keyOf))
    const due = known.ofWorkspace(workspace).filter((watch) => isMeant(watch) && unread.has(keyOf(watch)))
    // Somebody is waiting, so only the two groups take turns.
    for (const group of Map.groupBy(inReadingOrder(due), isReadFirst).values())
      await Promise.all(group.map((watch) => inTime(() => readUpTo(watch, now))))
    if (swept !== 'done') await markUnswept(workspace, isMeant, now)
  }

  /** Tells the channel that ordered a watch, once, that its messages have been unread for a day, and why. */
  async function tellOfDelay(watch: WatchRow, since: Ms, scope: Scope): Promise<void> {
    const { workspace, store, context, now } = scope
    // Dated ahead, so that the channel isn't told again each day.
    const key = `watch-late/${watch.orderedIn || watch.place}/${since}`
    if (!(await store.claims.claim(workspace, key, now + 30 * DAY_MS))) return
    const orderer = await ordererOf(watch, scope)
    const what = `what people have written in ${watchText(watch, orderer.place)} since ${timeText(since, await clockOf(context))}`
    const why = causeOf(setbacks.get(keyOf(watch)), scope)
    const words = `I haven't been able to read ${what}, so I may have missed an outage. That's because ${why}. Please tell whoever runs me.`
    await tell(scope, orderer, `watch-late-${since}`, words)
  }

  /** Whether a channel's sweep or reading has failed in the last minutes, so that a tick leaves it alone. */
  const isFailing = (job: 'sweep' | 'read', watch: WatchRow, now: Ms): boolean =>
    isRecent(
      failedAt.get(`${job} ${keyOf(watch)}`),
      now,
      hasFewReads(watch.workspace) ? RETRY_FEW_READS_MS : RETRY_MS,
    )

  function isDue(watch: WatchRow, since: Ms, now: Ms): boolean {
    const waitMs = watch.pattern ? READ_PATTERN_AFTER_MS : READ_AFTER_MS
    return (now - since >= waitMs || replies.isDue(watch, now)) && !isFailing('read', watch, now)
  }

  async function readIfDue(watch: WatchRow, since: Ms, now: Ms): Promise<void> {
    if (!isDue(watch, since, now)) return
    if ((await readUpTo(watch, now)) === 'failed') failedAt.set(`read ${keyOf(watch)}`, now)
  }

  /** Does what is due for the watches that were ordered in one channel, which is only told of the one that has waited longest. */
  async function doDueWork(orderer: InPlace, unread: readonly UnreadChannel[], now: Ms): Promise<void> {
    const { workspace } = orderer
    const isMeant: IsMeant = ({ orderedIn }) => orderedIn === orderer.place
    const orderedHere = (): WatchRow[] => known.ofWorkspace(workspace).filter(isMeant)
    const found = orderedHere().find((watch) => needsProbe(watch, now))
    if (found) await leased(workspace, 'watch-probe', () => asChannel(found, now, probeFound).then(() => 'done'))
    await sweep(workspace, (watch) => isMeant(watch) && !isFailing('sweep', watch, now), now)

    const waiting = orderedHere().map((watch) => ({ watch, since: unsweptSince.get(keyOf(watch)) ?? now }))
    const unreadSince = new Map(unread.map((channel) => [keyOf(channel), channel.since]))
    for (const watch of inReadingOrder(orderedHere())) {
      const since = unreadSince.get(keyOf(watch))
      if (since === undefined) continue
      await readIfDue(watch, since, now)
      if (isFailing('read', watch, now)) waiting.push({ watch, since })
    }
    const [late] = waiting.filter(({ since }) => now - since >= DAY_MS).sort((a, b) => a.since - b.since)
    if (late) await asChannel(late.watch, now, (scope) => tellOfDelay(late.watch, late.since, scope))
  }

  return {
    catchUp,
    doDueWork,
    noteReply: replies.noteActivity,
    setClock(now: Ms): void {
      startedAt ??= now
    },
    /** Has every watch searched for lost events again. */
    noteLostEvent(now: Ms): void {
      startedAt = now + 1
    },
  }
}
