// One side of `reviews`: this checkout's bot, which answers a message for each line of input and prints its CPU time.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Poster } from '../src/core/platform/adapter.ts'
import { asker, openWhole } from './bot.ts'
import { median } from './rows.ts'
import { reviewMessages } from './whole-review.ts'

/** They warm the process up too. */
const EARLIER_REVIEWS = 8
/** How many messages on each side of the 30th and the 300th are measured with it. */
const AROUND = 8

const folder = mkdtempSync(join(tmpdir(), 'nines-reviews-'))
let posts = 0
let drawn = ''
let now = asker.now
const poster: Poster = {
  async post(_workspace, _place, { blocks }) {
    drawn = JSON.stringify(blocks)
    return { outcome: 'posted', reference: `${++posts}` }
  },
  async edit(_workspace, reference, { blocks }) {
    if (reference === `${posts}`) drawn = JSON.stringify(blocks)
    return { outcome: 'posted', reference }
  },
}
const { bot, parts } = await openWhole({ store: { engine: 'sqlite', file: join(folder, 'db') } }, { poster })

/** The CPU time of a message in milliseconds, with the cards that it changes and the tick after it. */
async function cpuOf(say: string, place: string, id: string): Promise<number> {
  const began = process.threadCpuUsage()
  const there = { place, now, thread: id, conversation: { id }, zone: async () => 'UTC' }
  await (await bot.answer({ say }, { ...asker, ...there })).updateCards?.()
  now = now.add({ seconds: 20 })
  await parts.tick(now)
  const { user, system } = process.threadCpuUsage(began)
  return (user + system) / 1000
}

function expectOnCard(text: string): void {
  if (!drawn.includes(text)) throw new Error(`the card doesn't show "${text}": ${drawn}`)
}

/** The CPU time of each message of a whole review. */
async function* wholeReview(place: string): AsyncGenerator<number> {
  now = now.add({ hours: 72 })
  const id = `${now}`
  for (const { say, onCard = '' } of reviewMessages(now, 'checkout')) {
    const cpu = await cpuOf(say, place, id)
    expectOnCard(onCard)
    yield cpu
  }
}

async function newChannel(): Promise<string> {
  const place = `${now}`
  await cpuOf('/slo set checkout 99.9 30d', place, 'first')
  return place
}

/** Adds a line to a channel's review. */
const lineNumber = (nth: number, place: string): Promise<number> =>
  cpuOf(`${['lesson', 'factor', 'action'][nth % 3]}: check replica ${nth} of the database`, place, place)

/** A new channel, whose review is about to get this line. */
async function channelBefore(line: number): Promise<string> {
  const place = await newChannel()
  await cpuOf(reviewMessages(now, 'checkout')[0]?.say ?? '', place, place)
  for (let nth = 2; nth < line; nth++) await lineNumber(nth, place)
  return place
}

/** The medians around the 30th and the 300th line of a review, measured in turns. */
async function longThread(): Promise<number[]> {
  const [short, long] = [await channelBefore(30 - AROUND), await channelBefore(300 - AROUND)]
  const [early, late]: [number[], number[]] = [[], []]
  for (let nth = -AROUND; nth <= AROUND; nth++) {
    early.push(await lineNumber(30 + nth, short))
    late.push(await lineNumber(300 + nth, long))
  }
  expectOnCard('103 actions are open')
  return [median(early), median(late)]
}

/** Reviews in one channel, and in a new one after each. */
async function* rounds(): AsyncGenerator<number> {
  const usual = await newChannel()
  for (let nth = 0; nth < EARLIER_REVIEWS; nth++) await Array.fromAsync(wholeReview(usual))
  for (;;) {
    yield* wholeReview(usual)
    yield* wholeReview(await newChannel())
  }
}

const messages = rounds()
for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(line === 'long' ? await longThread() : [(await messages.next()).value]))
await parts.close()
rmSync(folder, { recursive: true })
