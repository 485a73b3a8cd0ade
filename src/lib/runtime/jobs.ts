// Runs work without holding up other work: in a queue for each key, every few seconds, or in time slices.

import { setImmediate as letOthersRun } from 'node:timers/promises'

/** Returns a function that runs the jobs of one key one after the other. Jobs of other keys don't wait. */
export function createQueue(): <T>(key: string, job: () => Promise<T>) => Promise<T> {
  const last = new Map<string, Promise<unknown>>()
  return (key, job) => {
    const result = (last.get(key) ?? Promise.resolve()).then(job)
    const settled: Promise<unknown> = result.catch(() => {}).then(() => last.get(key) === settled && last.delete(key))
    last.set(key, settled)
    return result
  }
}

export interface Ticker {
  start(): void
  /** Resolves once nothing runs and nothing will. */
  stop(): Promise<void>
}

interface TickerOptions {
  readonly tick: () => Promise<unknown>
  /** What the work throws; it runs again all the same. */
  readonly onError: (error: unknown) => void
  /** Between the end of one run and the beginning of the next, in milliseconds, a quarter more or less. */
  readonly every?: number
  /** From 0 up to 1. */
  readonly random?: () => number
}

const EVERY_MS = 2000

/** Runs a job every few seconds, never twice at once. Each wait has jitter, so that replicas that started together don't query together. */
export function createTicker({ tick, onError, every = EVERY_MS, random = Math.random }: TickerOptions): Ticker {
  let timer: NodeJS.Timeout | undefined
  let running: Promise<unknown> | undefined
  let wanted = false

  const wait = (milliseconds: number): void => {
    timer = setTimeout(() => {
      running = Promise.try(tick)
        .catch(onError)
        .finally(() => {
          running = undefined
          if (wanted) wait(every * (0.75 + random() / 2))
        })
    }, milliseconds)
  }

  return {
    start() {
      if (wanted) return
      wanted = true
      // A ticker that was stopped may still be at its last run, and goes on after it.
      if (!running) wait(every * random())
    },
    async stop() {
      wanted = false
      clearTimeout(timer)
      await running
    },
  }
}

const SLICE_MS = 10

/** Returns a function to await between the steps of a loop. It yields to the event loop at first, and whenever a slice is used up. */
export function createPause(): () => Promise<void> {
  let sliceEnd = 0
  return async () => {
    if (performance.now() < sliceEnd) return
    await letOthersRun()
    sliceEnd = performance.now() + SLICE_MS
  }
}

/** Maps a long list with a pause before each item. */
export async function mapInSlices<T, U>(items: readonly T[], map: (item: T, index: number) => U): Promise<U[]> {
  const pause = createPause()
  const results: U[] = []
  await pause()
  for (const [index, item] of items.entries()) {
    results.push(map(item, index))
    await pause()
  }
  return results
}
