// The background job that reads teams' pasts, a step for each tick, and keeps each team's message up to date.

import { randomUUID } from 'node:crypto'
import type { LogProblem } from '../../../core/platform/adapter.ts'
import { plainReply } from '../../../core/replies/plain-text.ts'
import type { Reply } from '../../../core/reply.ts'
import type { Ms, PastReadingRow } from '../../../store/schema.ts'
import type { OpenStore } from '../../../store/store.ts'
import { Overtaken } from '../checked-model.ts'
import { LEASE_MS } from '../leased.ts'
import { keyOf, type Team, type WatchStore } from '../team.ts'
import { progressReply } from './progress.ts'
import type { PastReader } from './read-part.ts'
import type { Run } from './run.ts'
import { takeStep, type Wait } from './step.ts'

/** Rate limits count by the minute. */
const RETRY_MS = 60_000
const RETRY_MODEL_MS = 5 * 60_000
const REDRAW_MS = 30_000

/** Posts or edits the reading's one message. Rejects if it's worth another try. */
async function show(reply: Reply, run: Run, team: Team): Promise<void> {
  const { workspace, place, store, watcher } = team
  const { ref, orderedAt } = run.reading
  const edited = ref === null ? undefined : await watcher.poster.edit(workspace, ref, reply)
  const isMissing = !edited || (edited.outcome === 'refused' && edited.gone)
  const sent = isMissing ? await watcher.poster.post(workspace, place, reply, `past-${orderedAt}-${ref ?? ''}`) : edited
  if (sent.outcome === 'later' || sent.outcome === 'unknown') throw new Error("the reading's message didn't go out")
  // Without its message, nobody would have the Stop button.
  if (sent.outcome === 'refused') await store.pastReadings.stop(team)
  else if (isMissing) {
    await store.pastReadings.change(run.reading, { ref: sent.reference })
    run.reading = { ...run.reading, ref: sent.reference }
  }
}

async function showProgress(wait: Wait | undefined, run: Run, team: Team): Promise<void> {
  const reply = progressReply(run.reading, wait, team)
  const words = plainReply(reply)
  if (run.shown && (run.shown.words === words || (!wait && team.now - run.shown.at < REDRAW_MS))) return
  await show(reply, run, team)
  run.shown = { words, at: team.now }
}

/** What differs with the record. */
export interface PastWork<T extends Team> {
  readerFor(team: T): PastReader
  summary(reading: PastReadingRow, team: T): Promise<Reply>
}

async function work<T extends Team>(run: Run, team: T, { readerFor, summary }: PastWork<T>): Promise<void> {
  if (run.reading.state === 'running') {
    if (run.reading.ref === null) await showProgress(undefined, run, team)
    const wait = await takeStep(run, team, readerFor(team))
    if (wait) run.retryAt = team.now + (wait === 'new-talk' ? RETRY_MS : RETRY_MODEL_MS)
    if (run.reading.state === 'running') return showProgress(wait, run, team)
  }
  await show(await summary(run.reading, team), run, team)
  await team.store.pastReadings.change(run.reading, { isDue: 0 })
}

/** Does work as a reading's team, unless this process doesn't have its platform. */
export type AsPastReader<T extends Team> = (
  reading: PastReadingRow,
  now: Ms,
  work: (team: T) => Promise<void>,
) => Promise<unknown>

const runKey = (reading: PastReadingRow): string => `${keyOf(reading)} ${reading.orderedAt}`

export function createPastJob<T extends Team>(
  store: OpenStore<Pick<WatchStore, 'leases' | 'pastReadings'>>,
  asTeam: AsPastReader<T>,
  pastWork: PastWork<T>,
  log: LogProblem,
): (now: Ms) => Promise<void> {
  const replica = randomUUID()
  const runs = new Map<string, Run>()

  function runOf(reading: PastReadingRow, { leases }: Pick<WatchStore, 'leases'>): Run {
    // The lease is kept between steps, because another replica would have to survey the channels again.
    const takeLease = () => leases.take(reading.workspace, `watch-past/${reading.place}`, replica, LEASE_MS)
    const run = runs.get(runKey(reading)) ?? {
      reading,
      takeLease,
      space: Infinity,
      failedUntil: 0,
      modelStrikes: 0,
      platformStrikes: 0,
      retryAt: 0,
    }
    runs.set(runKey(reading), run)
    return run
  }

  async function workIfFree(run: Run, team: T): Promise<void> {
    const stored = (await run.takeLease()) ? await team.store.pastReadings.find(team) : undefined
    if (stored?.isDue !== 1 || stored.orderedAt !== run.reading.orderedAt) {
      run.retryAt = team.now + RETRY_MS
      return
    }
    run.reading = stored
    await work(run, team, pastWork)
  }

  return async (now) => {
    if (store.isEmpty?.()) return
    const opened = await store()
    const due = await opened.pastReadings.due()
    for (const key of runs.keys()) if (!due.some((reading) => runKey(reading) === key)) runs.delete(key)
    for (const reading of due) {
      const run = runOf(reading, opened)
      if (now < run.retryAt && reading.state === run.reading.state) continue
      await asTeam(reading, now, (team) => workIfFree(run, team)).catch((error: unknown) => {
        if (error instanceof Overtaken) return
        run.retryAt = now + RETRY_MS
        // A long reading meets the rate limit once in every minute.
        if (run.platformStrikes !== 1) log('warn', 'reading past talk failed, will retry', error)
      })
    }
  }
}
