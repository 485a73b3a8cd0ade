// What a question costs if it's answered from a thread, by the thread's length, and how long it holds up other commands.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseThread } from '../scripts/learning/chat-threads.ts'
import type { ThreadMessage } from '../src/core/platform/history.ts'
import { mention } from '../src/format/mentions.ts'
import type { Bot } from '../src/core/bot.ts'
import { TALK } from '../src/cli/demo-team.ts'
import { ROOT } from '../src/runtime/paths.ts'
import { asker, openBot } from './bot.ts'
import { median, type Row, table } from './rows.ts'

export const SIZES = { short: 30, long: 300, channel: 1000 }
export const LIMITS = { ratio: 15, largestRatio: 50, stallMs: 100 }
export const QUESTIONS = ['what did that cost us?', 'write the postmortem']
const RUNS = 7

const DAY = asker.now.toZonedDateTimeISO('UTC').subtract({ days: 1 })
const timeOf = (time: string): number => DAY.withPlainTime(time).epochMilliseconds

/** All sorts of messages about outages, so that there are as many times, shares and lines to weigh as in a real thread. */
const CHATTER = readFileSync(join(ROOT, 'training/reviews/chat/noisy-channels.txt'), 'utf8')
  .trim()
  .split('\n\n')
  .flatMap((thread) => parseThread(thread).items.filter(({ isApp }) => !isApp))

let taken = 0

/** The demo's outage, and between its messages others that no cache has seen lately. */
function threadOf(size: number): ThreadMessage[] {
  const [from, to] = [timeOf('14:00'), timeOf('15:00')]
  const others = Array.from({ length: size - TALK.length }, (_, nth) => ({
    author: mention(`U${nth % 8}`),
    text: CHATTER[taken++ % CHATTER.length]?.text ?? '',
    at: from + Math.floor(((to - from) * nth) / size),
  }))
  const talk = TALK.map(({ time, name, text }) => ({ author: mention(name), text, at: timeOf(time) }))
  return [...talk, ...others].sort((a, b) => a.at - b.at)
}

export async function openThreads(): Promise<Bot> {
  const bot = await openBot({ readsThreads: true, overhears: true })
  await bot.answer({ command: '/slo set payments 99.9 30d' }, asker)
  return bot
}

/** Asks in a new thread. Throws unless the answer rests on that. */
export async function askInThread(bot: Bot, say: string, size: number, pastes: readonly string[] = []): Promise<void> {
  const pasted = pastes.map((text, nth) => ({ author: mention('U1'), text, at: timeOf('14:20') + nth }))
  const messages = [...threadOf(size), ...pasted].sort((a, b) => a.at - b.at)
  const there = { conversation: { id: `${taken}` }, zone: async () => 'UTC', recent: async () => ({ messages }) }
  const { reply } = await bot.answer({ say }, { ...asker, ...there })
  if (!reply.answer.doubts?.some((doubt) => 'slot' in doubt && doubt.slot === 'thread'))
    throw new Error(`"${say}" didn't use the thread`)
}

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** The CPU time of some work, and the most of it between two turns of the event loop. Other processes don't add to either. */
export async function measure(work: () => Promise<void>): Promise<{ cpu: number; stall: number }> {
  const began = cpuMs()
  let [last, stall] = [began, 0]
  function turn(): void {
    const now = cpuMs()
    stall = Math.max(stall, now - last)
    last = now
    next = setImmediate(turn)
  }
  let next = setImmediate(turn)
  await work().finally(() => clearImmediate(next))
  return { cpu: cpuMs() - began, stall: Math.max(stall, cpuMs() - last) }
}

const pasteOf = (line: (nth: number) => string, length: number): string =>
  Array.from({ length: 2000 }, (_, nth) => line(nth).padEnd(length, ' and so on'))
    .join('\n')
    .slice(0, 40_000)
const second = (nth: number): string => `14:1${nth % 5}:${10 + (nth % 50)}`

/** What else people paste, as a log, as a list with times that no level gives away, and as one endless line. */
const PASTES = {
  logs: pasteOf((nth) => `${second(nth)} WARN upstream timeout pod-${nth}`, 0),
  lists: pasteOf((nth) => `${second(nth)} restarted pod-${nth} after ${nth}% failed`, 420),
  lines: pasteOf((nth) => `${second(nth)} took ${nth}ms`, 0).replaceAll('\n', ' '),
}

/** The most that one question can read, beside a thread of the usual size. */
export async function measureLargest(question: string): Promise<Record<string, { ratio: number; stall: number }>> {
  const bot = await openThreads()
  async function typical(size: number, pastes?: readonly string[]) {
    const runs = []
    for (let run = 0; run < 5; run++) runs.push(await measure(() => askInThread(bot, question, size, pastes)))
    return { cpu: median(runs.map(({ cpu }) => cpu)), stall: median(runs.map(({ stall }) => stall)) }
  }
  const largest: Record<string, { cpu: number; stall: number }> = { channel: await typical(SIZES.channel) }
  for (const [kind, paste] of Object.entries(PASTES)) {
    const pastes = Array.from({ length: 24 }, (_, nth) =>
      paste.replaceAll('14:1', `14:${nth % 3}`).replaceAll(' ', ` ${nth} `),
    )
    largest[kind] = await typical(
      SIZES.short,
      pastes.map((each) => each.slice(0, 40_000)),
    )
  }
  const short = await typical(SIZES.short)
  return Object.fromEntries(
    Object.entries(largest).map(([kind, { cpu, stall }]) => [kind, { ratio: cpu / short.cpu, stall }]),
  )
}

export async function benchThreads(): Promise<readonly Row[]> {
  const bot = await openThreads()
  const rows: Row[] = []
  for (const question of QUESTIONS) {
    const ask = (size: number) => measure(() => askInThread(bot, question, size))
    // The first ones load the weights and compile.
    for (const size of [SIZES.long, SIZES.long]) await ask(size)
    const runs = []
    for (let run = 0; run < RUNS; run++) runs.push({ short: await ask(SIZES.short), long: await ask(SIZES.long) })
    const [short, long] = [median(runs.map((run) => run.short.cpu)), median(runs.map((run) => run.long.cpu))]
    const stalls = runs.map((run) => run.long.stall)
    rows.push({
      what: `"${question}" in a thread of ${SIZES.long}`,
      ours: `${long.toFixed(0)} ms CPU p50`,
      peer: `in one of ${SIZES.short}: ${short.toFixed(0)} ms`,
      ratio: long / short,
      note: `longest stall ${median(stalls).toFixed(0)} ms p50, ${Math.max(...stalls).toFixed(0)} ms at most; limits ${LIMITS.ratio} times and ${LIMITS.stallMs} ms`,
    })
  }
  console.log(table(rows))
  return rows
}
