// How long answers take in a workspace of 30 teams, beside an earlier commit (BENCH_BESIDE). Each runs as a console in its own process.

import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { buttonsOf } from '../src/core/replies/layout.ts'
import type { Reply } from '../src/core/reply.ts'
import { ROOT } from '../src/runtime/paths.ts'
import { BESIDE, checkOut } from './beside.ts'
import { median, type Row, table } from './rows.ts'

const TEAMS = Array.from({ length: 30 }, (_, at) => `team${at}`)
const INCIDENTS_OF_SLO = 50
const WARM_UP = 15
const RUNS = 81
const NOW = Date.parse('2027-05-20T17:00Z')
const OWN = ['/slo deploy', '/slo incidents', '/slo actions', '/slo report last month']
const ACROSS = ['/slo incidents', '/slo actions', '/slo report last month', '/slo similar certificate expired']

interface Answered {
  readonly reply: Reply
  readonly ms: number
}

function openConsole(root: string) {
  const folder = mkdtempSync(join(tmpdir(), 'nines-teams-'))
  const child = spawn(process.execPath, ['src/main.ts', 'console', '--jsonl', '--store', join(folder, 'nines.db')], {
    cwd: root,
    env: {},
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  child.once('exit', () => rmSync(folder, { recursive: true }))
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  async function send(place: string, input: object, at = NOW): Promise<Answered> {
    const where = { place, placeName: place, direct: false, zone: 'UTC', now: new Date(at).toISOString() }
    child.stdin.write(`${JSON.stringify({ ...where, ...input })}\n`)
    const answered = JSON.parse((await lines.next()).value ?? '{}')
    if (!answered.reply || (answered.answer.type === 'error' && buttonsOf(answered.reply).length === 0))
      throw new Error(
        `${JSON.stringify(input).slice(0, 80)} was answered with ${answered.text ?? answered.error?.message}`,
      )
    return answered
  }
  /** Sends something that asks first, and presses its first button. */
  async function confirm(place: string, input: object): Promise<void> {
    const { reply } = await send(place, input)
    await send(place, { press: buttonsOf(reply)[0]?.token })
  }
  return { send, confirm, close: () => child.stdin.end() }
}

type Console = ReturnType<typeof openConsole>

function incidentsCsv(names: readonly string[]): string {
  const rows = names.flatMap((name, offset) =>
    Array.from({ length: INCIDENTS_OF_SLO }, (_, at) => {
      const start = NOW - (at + 1) * 7 * 86_400_000 + offset * 3_600_000
      return [name, new Date(start).toISOString(), new Date(start + 180_000).toISOString(), 'a failover'].join()
    }),
  )
  return ['service,start,end,note', ...rows].join('\n')
}

/** Each team has two open SLOs, a year of incidents, and one review with an open action. */
async function fill({ send, confirm }: Console): Promise<void> {
  for (const team of TEAMS) {
    const names = [`${team}-api`, `${team}-web`]
    for (const name of names) await send(team, { say: `/slo set ${name} 99.9 30d open` }, NOW - 400 * 86_400_000)
    await confirm(team, { say: '/slo import', files: [{ name: 'incidents.csv', text: incidentsCsv(names) }] })
    const review = [`log ${names[0]} today 10:00-10:05`, 'note cause: a certificate expired', 'note action: renew it']
    for (const words of review) await send(team, { say: `/slo ${words}`, thread: 'review' })
  }
}

/** The median time in each console. They take turns, so that a busy machine slows all alike. */
async function medians(consoles: readonly Console[], place: string, say: string, runs: number): Promise<number[]> {
  const times = consoles.map((): number[] => [])
  for (let run = 0; run < WARM_UP + runs; run++)
    for (const [at, { send }] of consoles.entries())
      times[at]?.push((await send(place, { say, thread: `${say} ${run}` })).ms)
  return times.map((each) => median(each.slice(WARM_UP)))
}

export async function benchTeams(): Promise<readonly Row[]> {
  const ours = openConsole(ROOT)
  const consoles = BESIDE ? [ours, openConsole(checkOut(BESIDE))] : [ours]
  const rows: Row[] = []
  try {
    for (const each of consoles) await fill(each)
    for (const team of TEAMS) await ours.confirm(team, { call: 'slo share', args: { what: 'reviews' } })
    for (const say of OWN) {
      const [ms = 0, earlier] = await medians(consoles, 'team7', say, RUNS)
      const beside = earlier && { peer: `${BESIDE}: ${earlier.toFixed(1)} ms`, ratio: ms / earlier }
      rows.push({ what: `${say}, in a team`, ours: `${ms.toFixed(1)} ms p50`, ...beside })
    }
    for (const say of ACROSS) {
      const [ms = 0] = await medians([ours], 'leads', say, 5)
      rows.push({ what: `${say}, across teams`, ours: `${ms.toFixed(0)} ms p50`, note: '60 SLOs, 3,030 incidents' })
    }
  } finally {
    for (const each of consoles) each.close()
  }
  console.log(table(rows))
  return rows
}
