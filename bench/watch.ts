// `/concept cap` through Bolt while people talk in 1,000 channels, with 100 of them watched and with none. Each side has its own SQLite
// file. It measures what the events cost, so no reading runs.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { command } from './bolt.ts'
import { type Child, startChild } from './child.ts'
import type { Row } from './rows.ts'
import { createSender } from './signed.ts'
import { type Contender, inTurns, TURNS } from './turns.ts'

const CHANNELS = 1000
const WATCHED = 100
/** That's a message every five seconds in each channel. */
const MESSAGES_A_SECOND = 200
/** After a longer pause, the stream doesn't make up for what it has missed. */
const CATCH_UP_MS = 250

type Counts = Readonly<Record<'port' | 'queries' | 'calls', number>>

let count = 0
function message(channel: number): string {
  const ts = `${Math.floor(Date.now() / 1000)}.${String(++count).padStart(6, '0')}`
  const event = {
    type: 'message',
    channel_type: 'channel',
    channel: `C${channel}`,
    user: 'U2',
    text: 'is the deploy done?',
    ts,
  }
  return JSON.stringify({ type: 'event_callback', team_id: 'T1', event_id: `Ev${count}`, event })
}

const countsOf = async ({ port }: Child): Promise<Counts> =>
  (await fetch(`http://127.0.0.1:${port}/counts`)).json() as Promise<Counts>

export async function benchWatch(turns = TURNS): Promise<readonly Row[]> {
  const sender = createSender()
  const folder = mkdtempSync(join(tmpdir(), 'nines-watch-'))
  const children: Child[] = []
  const talk = (port: number, channel: number) => sender.send(port, message(channel), 'application/json')

  async function open(watched: number): Promise<Child> {
    const child = await startChild('watch-server.ts', [`${watched}`, join(folder, `${watched}.db`)])
    children.push(child)
    return child
  }

  /** Sends one message to each of these channels, and counts what they cause. */
  async function costOf(what: string, child: Child, from: number, to: number): Promise<Row & { queries: number }> {
    const before = await countsOf(child)
    for (let channel = from; channel < to; channel++) await talk(before.port, channel)
    const after = await countsOf(child)
    const [queries = 0, calls] = (['queries', 'calls'] as const).map(
      (key) => (after[key] - before[key]) / (to - from),
    )
    const ours = `queries ${queries}, API calls ${calls}`
    console.log(`${what}: ${ours}`)
    return { what, ours, queries }
  }

  let [dueAt, sent] = [0, 0]
  /** The messages go by the clock, but there is at most one for each command, so a slow machine gets fewer. */
  const asking = (name: string, { cpuSeconds }: Child, { port }: Counts): Contender => ({
    name,
    cpuSeconds,
    async ask() {
      if (performance.now() >= dueAt) {
        dueAt = Math.max(dueAt, performance.now() - CATCH_UP_MS) + 1000 / MESSAGES_A_SECOND
        // A step of 101 visits every channel, and spreads the watched ones over the stream.
        await talk(port, (sent++ * 101) % CHANNELS)
      }
      const [body, started] = [command(), performance.now()]
      await sender.send(port, body)
      return performance.now() - started
    },
  })

  try {
    const [ours, peer] = [await open(WATCHED), await open(0)]
    const unwatched = await costOf('a message in an unwatched channel', ours, WATCHED, CHANNELS)
    const watched = await costOf('a message in a watched channel', ours, 0, WATCHED)
    if (watched.queries === 0) throw new Error("the watched channels' messages didn't reach the store")
    // Both sides should be as warm.
    const { port } = await countsOf(peer)
    for (let channel = 0; channel < CHANNELS; channel++) await talk(port, channel)
    const started = performance.now()
    const rates = await inTurns(
      `/concept cap beside up to ${MESSAGES_A_SECOND} messages a second`,
      asking(`${WATCHED} of ${CHANNELS} channels watched`, ours, await countsOf(ours)),
      [asking('no watch', peer, await countsOf(peer))],
      turns,
    )
    console.log(`messages sent: ${((sent * 1000) / (performance.now() - started)).toFixed(0)} a second`)
    return [...rates, unwatched, watched]
  } finally {
    for (const child of children) child.process.kill()
    sender.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
