// Starts the adapters, reloads the content and shuts the service down.

import { setTimeout as pause } from 'node:timers/promises'
import { type Adapter, Unreachable } from '../core/platform/adapter.ts'
import type { Library } from '../core/services/library.ts'
import { ContentError } from '../features/concepts/content/faults.ts'
import { createQueue } from '../lib/runtime/queue.ts'
import { TimeoutError, within } from '../lib/runtime/timeout.ts'
import { isTemporary } from '../store/errors.ts'
import type { Store } from '../store/store.ts'
import type { HealthChecks } from './metrics.ts'

type OnProblem = (message: string, error?: unknown) => void

/**
 * An adapter that can't be reached is tried again for as long as it takes, and holds up nothing else: a platform that is down when
 * the program starts is no other case than one that goes down later.
 */
interface StartOptions {
  /** Ends the trying. */
  readonly stopping: AbortSignal
  readonly onProblem: OnProblem
  /** A platform that was not there at first is. */
  readonly onLate: (name: string) => void
  /** The first wait, in milliseconds; each is twice the one before, up to a minute. */
  readonly waitMs?: number
}

const FIRST_WAIT_MS = 1000
const LONGEST_WAIT_MS = 60_000

/**
 * Resolves once each has started, or could not be reached for a first time: then it is tried again beside everything else. Rejects
 * with what else a first start throws, such as a ConfigError.
 */
export async function startAdapters(
  adapters: Readonly<Record<string, Pick<Adapter, 'start' | 'stop'>>>,
  { stopping, onProblem, onLate, waitMs = FIRST_WAIT_MS }: StartOptions,
): Promise<void> {
  async function keepTrying(name: string, adapter: Pick<Adapter, 'start' | 'stop'>): Promise<void> {
    for (let wait = waitMs; ; wait = Math.min(2 * wait, LONGEST_WAIT_MS)) {
      await pause(wait, undefined, { signal: stopping, ref: false }).catch(() => {})
      if (stopping.aborted) return
      try {
        await adapter.start()
        break
      } catch (error) {
        // A token that is refused by now may be taken again as well; the rest of the program has begun.
        onProblem(`${name} failed to start, will retry: ${(error as Error).message}`, error)
      }
    }
    if (stopping.aborted) await adapter.stop()
    else onLate(name)
  }

  await Promise.all(
    Object.entries(adapters).map(async ([name, adapter]) => {
      try {
        await adapter.start()
      } catch (error) {
        if (!(error instanceof Unreachable || isTemporary(error))) throw error
        onProblem(`${name} failed to start, will retry: ${(error as Error).message}`, error)
        void keepTrying(name, adapter)
      }
    }),
  )
}

interface ReloadOptions {
  /** Takes the content on whole, or throws and leaves all as it was: a ContentError names every fault. */
  readonly reload: () => Promise<Library>
  readonly onDone: (library: Library) => unknown
  /** `message` names every fault with file and line. */
  readonly onRefused: OnProblem
}

/** One at a time: whoever asks while one runs gets another after it, since the files may have changed meanwhile. Never rejects. */
export function createReload({ reload, onDone, onRefused }: ReloadOptions): () => Promise<void> {
  async function once(): Promise<void> {
    try {
      await onDone(await reload())
    } catch (error) {
      if (error instanceof ContentError) onRefused(`reload failed, keeping the old content: ${error.message}`)
      else onRefused('reload failed, keeping the old content', error)
    }
  }
  const inOrder = createQueue()
  return () => inOrder('reload', once)
}

/** For how many milliseconds a stop waits for what is in flight. With what follows that is well under the ten seconds that operators give. */
const DRAIN_MS = 7000
/** For files and ports, likewise. */
const CLOSE_MS = 700

/** By the name that the log gives them. */
type Steps = Readonly<Record<string, () => Promise<unknown>>>

/** All steps at once. Never throws; `onProblem` hears of what failed or did not end within `ms` milliseconds. */
export async function stopAll(ms: number, steps: Steps, onProblem: OnProblem): Promise<void> {
  await Promise.all(
    Object.entries(steps).map(async ([name, step]) => {
      try {
        await within(ms, Promise.try(step))
      } catch (error) {
        if (error instanceof TimeoutError) onProblem(`${name} did not end within ${ms / 1000} s`)
        else onProblem(`${name} failed to end`, error)
      }
    }),
  )
}

/** `first` is what takes in and sends, `then` what that stands on. The process ends soon afterwards, whatever still hangs. */
export async function shutDown(first: Steps, then: Steps, onProblem: OnProblem): Promise<void> {
  await stopAll(DRAIN_MS, first, onProblem)
  await stopAll(CLOSE_MS, then, onProblem)
  // Nothing waits for this, so a program with nothing left to do is gone before.
  setTimeout(() => process.exit(), CLOSE_MS).unref()
}

/** Until a store that has not answered counts as not reachable, in milliseconds. */
const STORE_MS = 1000

/** `adapters` may be filled later; the store is opened where it is not open yet. */
export function healthChecks(
  adapters: Readonly<Record<string, Pick<Adapter, 'connected'>>>,
  store: () => Promise<Pick<Store, 'ready'>>,
): HealthChecks {
  return {
    connected: () =>
      Object.fromEntries(Object.entries(adapters).map(([name, adapter]) => [name, adapter.connected()] as const)),
    async store() {
      try {
        return await (await store()).ready(STORE_MS)
      } catch (error) {
        return { ready: false, reason: (error as Error).message }
      }
    },
  }
}
