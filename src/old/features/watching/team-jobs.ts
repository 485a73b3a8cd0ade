// Runs a job for a team on one replica at a time. Whoever asks for a job that is running shares its outcome.

import { randomUUID } from 'node:crypto'
import { TIMEOUT_MS } from '../../../assistant/talk/reading/request.ts'
import type { Delay } from '../../../assistant/watching/reasons.ts'
import { keyOf } from '../../../assistant/watching/team.ts'
import type { LogProblem } from '../../../core/platform/adapter.ts'
import type { InPlace, Ms } from '../../../store/schema.ts'
import type { Team } from './channels.ts'

/** It's renewed before each request to the model. */
export const LEASE_MS = 2 * TIMEOUT_MS + 60_000

/** `busy` if another replica is at it. */
export type JobOutcome = 'done' | 'busy' | Delay

/** Does work as a team at that time. Resolves to undefined if this process doesn't have the team's platform. */
export type AsTeam = <T>(team: InPlace, now: Ms, work: (team: Team) => Promise<T>) => Promise<T | undefined>

interface Job {
  /** The start of its lease's name. */
  readonly lease: string
  /** For the log. */
  readonly what: string
  run(team: Team, renewLease: () => Promise<void>): Promise<'done' | Delay>
}

/** The result never rejects. */
export function shareJob(job: Job, asTeam: AsTeam, log: LogProblem): (team: InPlace, now: Ms) => Promise<JobOutcome> {
  const replica = randomUUID()
  const running = new Map<string, Promise<JobOutcome>>()

  async function runLeased(team: Team): Promise<JobOutcome> {
    const { leases } = team.store
    const lease = [team.workspace, `${job.lease}/${team.place}`, replica] as const
    if (!(await leases.take(...lease, LEASE_MS))) return 'busy'
    async function renewLease(): Promise<void> {
      if (!(await leases.take(...lease, LEASE_MS))) throw new Error('another replica has taken over')
    }
    return job.run(team, renewLease).finally(() => leases.release(...lease))
  }

  async function start(team: InPlace, now: Ms): Promise<JobOutcome> {
    try {
      return (await asTeam(team, now, runLeased)) ?? 'busy'
    } catch (error) {
      log('warn', `${job.what} failed, will retry`, error)
      return 'platform'
    }
  }

  return (team, now) => {
    const key = keyOf(team)
    const outcome = running.get(key) ?? start(team, now).finally(() => running.delete(key))
    running.set(key, outcome)
    return outcome
  }
}
