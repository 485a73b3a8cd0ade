// Ours against bare apps, in rounds that take turns, so that whatever else the machine does meets all of them alike.

import { median, quantile, type Row, table } from './rows.ts'

export interface Contender {
  readonly name: string
  /** Asks once; resolves with the milliseconds that the answer took. */
  ask(): Promise<number>
  /** The CPU time that its process has used so far. */
  cpuSeconds(): Promise<number>
}

export interface Turns {
  readonly rounds: number
  readonly roundMs: number
}

/** In full. */
export const TURNS: Turns = { rounds: 6, roundMs: 1500 }
const CONCURRENT = 8

interface Round {
  readonly perSecond: number
  /** Of an answer. Unlike the rate, it hardly depends on what else the machine does. */
  readonly cpuMs: number
  readonly p50: number
  readonly p99: number
}

async function round({ ask, cpuSeconds }: Contender, roundMs: number): Promise<Round> {
  const took: number[] = []
  const before = await cpuSeconds()
  const started = performance.now()
  const worker = async (): Promise<void> => {
    while (performance.now() - started < roundMs) took.push(await ask())
  }
  await Promise.all(Array.from({ length: CONCURRENT }, worker))
  const perSecond = (took.length * 1000) / (performance.now() - started)
  const cpuMs = (1000 * ((await cpuSeconds()) - before)) / took.length
  return { perSecond, cpuMs, p50: quantile(took, 0.5), p99: quantile(took, 0.99) }
}

/** Prints and gives the rate and the CPU time beside each peer's. Ratios and differences are those of the median round. */
export async function inTurns(
  what: string,
  ours: Contender,
  peers: readonly Contender[],
  { rounds, roundMs }: Turns,
): Promise<readonly Row[]> {
  const all = [ours, ...peers]
  // The first round compiles.
  for (const each of all) await round(each, roundMs)
  const played: (readonly Round[])[] = []
  for (let at = 0; at < rounds; at++) {
    const one: Round[] = []
    for (const each of all) one.push(await round(each, roundMs))
    played.push(one)
  }
  const of = (pick: (mine: Round, its: Round) => number, at: number): number =>
    median(played.flatMap(([mine, ...rest]) => (mine && rest[at] ? [pick(mine, rest[at])] : [])))
  const rate = of((mine) => mine.perSecond, 0)
  const cpuMs = of((mine) => mine.cpuMs, 0)
  const rows = peers.flatMap(({ name }, at): Row[] => {
    const added = (['p50', 'p99'] as const).map((key) => of((mine, peer) => mine[key] - peer[key], at).toFixed(2))
    return [
      {
        what,
        ours: `${rate.toFixed(0)}/s`,
        peer: `${name}: ${of((_, peer) => peer.perSecond, at).toFixed(0)}/s`,
        ratio: of((mine, peer) => mine.perSecond / peer.perSecond, at),
        note: `added p50 ${added[0]} ms, p99 ${added[1]} ms`,
      },
      {
        what,
        ours: `${cpuMs.toFixed(2)} ms CPU`,
        peer: `${name}: ${of((_, peer) => peer.cpuMs, at).toFixed(2)} ms`,
        ratio: of((mine, peer) => mine.cpuMs / peer.cpuMs, at),
      },
    ]
  })
  console.log(`${ours.name}\n${table(rows)}`)
  return rows
}
