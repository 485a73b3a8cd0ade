// Runs a job on one replica at a time. Whoever asks for a job that is running here shares its outcome.

import { randomUUID } from 'node:crypto'
import type { LogProblem } from '../../lib/log.ts'
import type { OpenStore } from '../../store/store.ts'
import { TIMEOUT_MS } from '../messages/reading/request.ts'

/** It's renewed before each request to the model. */
export const LEASE_MS = 2 * TIMEOUT_MS + 60_000

/** `busy` if another replica is at it. */
export type JobOutcome = 'done' | 'busy' | 'failed'

type Work = (renewLease: () => Promise<void>) => Promise<JobOutcome>

/** Never rejects. */
export type RunLeased = (workspace: string, name: string, work: Work) => Promise<JobOutcome>

export function createLeased(store: OpenStore, log: LogProblem): RunLeased {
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

  return (workspace, name, work) => {
    const key = `${workspace} ${name}`
    const outcome =
      running.get(key) ??
      run(workspace, name, work)
        .catch(failed)
        .finally(() => running.delete(key))
    running.set(key, outcome)
    return outcome
  }
}
