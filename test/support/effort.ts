// How much work something is: the time that this thread computes for it, in
// units of a fixed piece of work that is measured in the same run. A unit is about half a millisecond on a server of 2025.
//
// That still varies with the machine's load, so only `npm run bench:limits` measures it.

import { expect } from 'vitest'

export const IS_TIMED = process.env.TIMED === '1'

/** The clock of a thread moves in steps of some milliseconds. */
const busyMs = (): number => {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** As our own work is: text is made, counted and sorted. */
function piece(): void {
  for (let round = 0; round < 4; round++) {
    const counts = new Map<string, number>()
    for (let n = 0; n < 2000; n++) {
      const word = `${(n * 7919) % 1009}`
      counts.set(word, (counts.get(word) ?? 0) + 1)
    }
    ;[...counts.keys()].sort()
  }
}

let unit: number | undefined
function measureUnit(): number {
  for (let n = 0; n < 20; n++) piece()
  const began = busyMs()
  let pieces = 0
  while (busyMs() - began < 80) {
    piece()
    pieces++
  }
  return (busyMs() - began) / pieces
}

/** The least of some tries: the first compiles, and any may be disturbed. */
export async function effort(work: () => unknown, tries = 2): Promise<number> {
  if (!IS_TIMED) throw new Error("A test that measures time needs the tag 'timed'.")
  unit ??= measureUnit()
  let least = Number.POSITIVE_INFINITY
  for (let n = 0; n < tries; n++) {
    const began = busyMs()
    await work()
    least = Math.min(least, busyMs() - began)
  }
  return least / unit
}

/** Does work that has checks of its own, in a test with `{ tags: 'timed', skip: false }`. Only the benchmark holds it to the limit. */
export async function withinEffort(most: number, work: () => unknown, name?: string): Promise<void> {
  if (IS_TIMED) expect(await effort(work, 1), name).toBeLessThan(most)
  else await work()
}
