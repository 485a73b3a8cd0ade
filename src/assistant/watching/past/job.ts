// The backfill: a background job that reads what people wrote before a watch began, and keeps each order's message up to date.
//
// `/slo watch since=90d` makes an offer (offer-past.ts). After the press, each tick takes a step (step.ts), and summary.ts shows the result.

import { randomUUID } from 'node:crypto'
import { plainReply } from '../../../core/replies/plain-text.ts'
import type { Reply } from '../../../core/reply.ts'
import type { LogProblem } from '../../../lib/log.ts'
import { isRunning, type PastOrder, storedPastReadings } from '../../../store/queries/past-readings.ts'
import type { Ms } from '../../../store/schema.ts'
import type { PastReadingRow } from '../../../store/schema-watches.ts'
import type { OpenStore } from '../../../store/store.ts'
import { LEASE_MS, Overtaken } from '../failures.ts'
import type { AsChannel, Scope } from '../scope.ts'
import { hasIncidentName } from '../watch.ts'
import type { Run } from './read-part.ts'
import { takeStep, type Wait } from './step.ts'
import { pastSummary, progressReply } from './summary.ts'
import type { Readings } from './tidy.ts'

/** Rate limits count by the minute. */
const RETRY_MS = 60_000
const RETRY_MODEL_MS = 5 * 60_000
const REDRAW_MS = 30_000
const CHANNELS_IN_A_TICK = 5

/** What a replica has in memory of an order. */
interface Job {
  readonly order: PastOrder
  /** The channel whose turn it is. */
  run?: Run
  /** The next step waits until then. */
  retryAt: Ms
  /** After a failure, so does its message. */
  pausedUntil?: Ms
  /** The progress that its message shows, and since when. */
  shown?: { readonly words: string; readonly at: Ms }
}

/** Posts or edits the order's one message. Rejects if it's worth another try. */
async function show(reply: Reply, [first]: Readings, scope: Scope): Promise<void> {
  const { workspace, place, pastReadings, watcher } = scope
  const { ref, orderedAt } = first
  const edited = ref === null ? undefined : await watcher.poster.edit(workspace, ref, reply)
  const isMissing = !edited || (edited.outcome === 'refused' && edited.gone)
  const sent = isMissing
    ? await watcher.poster.post(workspace, place, reply, `past-${orderedAt}-${ref ?? ''}`)
    : edited
  if (sent.outcome === 'later' || sent.outcome === 'unknown') throw new Error("the reading's message didn't go out")
  // Without its message, nobody would have the Stop button.
  if (sent.outcome === 'refused') await pastReadings.stop(scope)
  else if (isMissing) await pastReadings.change(first, { ref: sent.reference })
}

/** Updates the order's message if its words have changed, but only every 30 seconds unless it has to say that the backfill waits. */
async function showProgress(readings: Readings, wait: Wait | undefined, job: Job, scope: Scope): Promise<void> {
  const reply = progressReply(readings, wait, scope)
  const words = plainReply(reply)
  const isTooSoon = job.shown !== undefined && scope.now - job.shown.at < REDRAW_MS
  if (job.shown?.words === words || (isTooSoon && !wait)) return
  await show(reply, readings, scope)
  job.shown = { words, at: scope.now }
}

/** The channel to read next: incident channels first, and the one that gave the order last, since actions are mostly called done there. */
function nextReading(readings: readonly PastReadingRow[]): PastReadingRow | undefined {
  const rankOf = ({ name, place, orderedIn }: PastReadingRow): number =>
    Number(!hasIncidentName(name)) + Number(place === orderedIn)
  return readings.filter(isRunning).sort((a, b) => rankOf(a) - rankOf(b))[0]
}

const keyOf = ({ workspace, orderedIn, orderedAt }: PastOrder): string => `${workspace} ${orderedIn} ${orderedAt}`

/** Returns the job that each tick runs. It takes every due backfill a few steps further, on one replica at a time. */
export function createPastJob(store: OpenStore, asChannel: AsChannel, log: LogProblem): (now: Ms) => Promise<void> {
  const replica = randomUUID()
  const jobs = new Map<string, Job>()

  /** The lease is kept between steps, because another replica would have to survey the channel again. */
  const takeLease = async ({ workspace, orderedIn }: PastOrder): Promise<boolean> =>
    (await store()).leases.take(workspace, `watch-past/${orderedIn}`, replica, LEASE_MS)

  /** Takes one step in a channel, and notes when the next may come. */
  async function stepChannel(reading: PastReadingRow, job: Job, { channels, now }: Scope): Promise<Wait | undefined> {
    const fresh = { space: Infinity, failedUntil: 0, modelStrikes: 0, platformStrikes: 0 }
    const run: Run =
      job.run?.reading.place === reading.place ? job.run : { ...fresh, reading, takeLease: () => takeLease(reading) }
    run.reading = reading
    job.run = run
    // This channel still needs its notice, and the platform only allows a few of those a minute.
    if (!reading.isTold && channels.noticesAMinute) job.retryAt = now + 60_000 / channels.noticesAMinute
    const wait = await asChannel({ ...reading, canWait: true }, now, (scope) => takeStep(run, scope))
    if (wait) job.retryAt = now + (wait === 'new-talk' ? RETRY_MS : RETRY_MODEL_MS)
    return wait
  }

  /** Takes one step in each of a few channels, since many only need one. Resolves to why the backfill has to wait, if it does. */
  async function takeSteps(load: () => Promise<Readings>, job: Job, scope: Scope): Promise<Wait | undefined> {
    const stepped = new Set<string>()
    while (stepped.size < CHANNELS_IN_A_TICK && scope.now >= job.retryAt) {
      const next = nextReading(await load())
      if (!next || stepped.has(next.place)) break
      stepped.add(next.place)
      const wait = await stepChannel(next, job, scope)
      if (wait) return wait
    }
    return undefined
  }

  /**
   * Takes an order's next steps, and then shows its progress, or its summary once all is read.
   * @param scope that of the channel where it was ordered
   */
  async function work(job: Job, scope: Scope): Promise<void> {
    const { order } = job
    async function load(): Promise<Readings> {
      const [first, ...others] = await scope.pastReadings.ofOrder(order)
      if (!first?.isDue) throw new Overtaken()
      return [first, ...others]
    }
    const before = await load()
    // A stop is shown at once, even while the reading waits.
    if (before.some(isRunning) && scope.now < job.retryAt) return
    if (!(await takeLease(order))) {
      job.retryAt = scope.now + RETRY_MS
      return
    }
    // No progress message has been posted yet, so one goes out before the first step.
    if (before[0].ref === null && before.some(isRunning)) await showProgress(before, undefined, job, scope)
    const wait = await takeSteps(load, job, scope)
    const after = await load()
    if (after.some(isRunning)) return showProgress(after, wait, job, scope)
    await show(await pastSummary(after, scope), after, scope)
    await scope.pastReadings.change(order, { isDue: 0 })
  }

  function pauseAfter(error: unknown, job: Job, now: Ms): void {
    if (error instanceof Overtaken) return
    job.pausedUntil = now + RETRY_MS
    // A long reading meets the rate limit once in every minute.
    if (job.run?.platformStrikes !== 1) log('warn', 'reading past talk failed, will retry', error)
  }

  return async (now) => {
    if (store.isEmpty?.()) return
    const due = await (await store()).use(storedPastReadings).due()
    for (const key of jobs.keys()) if (!due.some((order) => keyOf(order) === key)) jobs.delete(key)
    for (const order of due) {
      const job = jobs.getOrInsert(keyOf(order), { order, retryAt: 0 })
      if (now < (job.pausedUntil ?? 0)) continue
      const orderer = { ...order, place: order.orderedIn }
      await asChannel(orderer, now, (scope) => work(job, scope)).catch((error) => pauseAfter(error, job, now))
    }
  }
}
