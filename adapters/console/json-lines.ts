// Answers JSON lines, for scripts, other bots and the tests: one JSON object in, one out.

import { randomUUID } from 'node:crypto'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import type { Bot } from '../../src/core/bot.ts'
import { plainReply, unnamedReply } from '../../src/core/replies/plain-text.ts'
import type { Block, Reply } from '../../src/core/reply.ts'
import { replaceMentions } from '../../src/lib/format/mentions.ts'
import type { Overheard } from './history.ts'
import { type JsonLine, NAMELESS, readJsonLine } from './receive.ts'
import type { Outbox } from './send.ts'

/** Where the bot posts, and the call that posts what is due. */
interface Schedule {
  readonly outbox: Outbox
  tick(now: Temporal.Instant): Promise<unknown>
}

/** Answers the lines in their order until the input ends. */
export async function answerJsonLines(
  bot: Bot,
  input: Readable,
  output: Writable,
  schedule: Schedule,
): Promise<void> {
  for await (const line of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) {
    if (line.trim() === '') continue
    const started = performance.now()
    const ms = (): number => Math.round((performance.now() - started) * 1000) / 1000
    const parsed = readJsonLine(line, Temporal.Now.instant(), bot.commands)
    const result = await answerLine(bot, parsed, schedule, ms)
    if (!output.write(`${JSON.stringify(result)}\n`)) await new Promise((resolve) => output.once('drain', resolve))
  }
}

/**
 * Handles one parsed line (an error, a tick of the clock, an overheard message or a question), and returns the object to print.
 * @param ms says how long the line has taken so far
 */
async function answerLine(bot: Bot, line: JsonLine, schedule: Schedule, ms: () => number): Promise<object> {
  if ('error' in line) return line
  if ('tick' in line) return runTick(line.tick, schedule, ms)
  const { outbox } = schedule
  const { overheard } = outbox
  const { asker, echo } = line
  outbox.setTime(asker.now)
  noteSpeaker(line, outbox)
  if ('overheard' in line) overheard.add(asker, line.overheard)
  await sendEvents(bot, line, overheard)
  if ('overheard' in line) return { ...echo, ms: ms() }
  const names = (people: readonly string[]) => outbox.poster.names(asker.workspace, people)
  const { reply, to, updateCards } = await bot.answer(line.input, {
    ...asker,
    ...overheard.readers(asker, bot.readsChannels),
    names,
    hasGuests: async () => overheard.places.hasGuests(asker),
    isRestricted: (person = asker.person) => overheard.channels.isGuest(asker.workspace, person),
  })
  const took = ms()
  if (to === 'place' && asker.thread !== undefined && !asker.direct) {
    const answers = 'say' in line.input ? 'message' : 'control'
    const own = { text: unnamedReply(reply), at: asker.now.epochMilliseconds, answers } as const
    overheard.addOwn(asker, asker.thread, randomUUID(), own)
  }
  await updateCards?.()
  const { posts, edits } = outbox.take()
  return {
    ...echo,
    ...toJson({ reply }),
    to,
    ms: took,
    ...(posts.length > 0 && { posts: posts.map(toJson) }),
    ...(edits.length > 0 && { edits: edits.map(toJson) }),
  }
}

/** Sets the clock, posts what is due by then, and returns those posts and edits for printing. */
async function runTick(now: Temporal.Instant, { outbox, tick }: Schedule, ms: () => number): Promise<object> {
  outbox.setTime(now)
  try {
    await tick(now)
  } catch (error) {
    return { error: { code: 'tick', message: (error as Error).message } }
  }
  const { posts, edits } = outbox.take()
  return { tick: true, posts: posts.map(toJson), edits: edits.map(toJson), ms: ms() }
}

type SpokenLine = Extract<JsonLine, { asker: unknown }>

/** Remembers the name of whoever sent a line, and whether they're a guest. */
function noteSpeaker(line: SpokenLine, { met, overheard: { places } }: Outbox): void {
  const { asker } = line
  const isApp = 'overheard' in line && line.overheard.isApp
  if (asker.name !== NAMELESS) {
    met(asker.person, asker.name)
    if (!isApp) places.meet(asker)
  }
  places.setGuest(asker, line.isGuest === true)
}

/** Sends the bot the events that a platform would send for this line: a channel has changed, is new, or has a new message. */
async function sendEvents(bot: Bot, line: SpokenLine, overheard: Overheard): Promise<void> {
  const { asker, ofPlace } = line
  const { workspace, place, thread = '', now } = asker
  const { places } = overheard
  // Lines are direct by default, but people overhear each other in a channel.
  const isDirectByDefault = 'overheard' in line ? (places.of(asker).isDirect ?? false) : undefined
  const facts = places.note(asker, { ...ofPlace, isDirect: ofPlace?.isDirect ?? isDirectByDefault })
  if (facts) await bot.notePlace?.({ workspace, place }, facts, now)
  const channel = overheard.announce(asker)
  if (channel) await bot.watching?.noteChannel(workspace, channel, now)
  if ('overheard' in line && !places.of(asker).isDirect && bot.watching?.isWatched(workspace, place))
    await bot.watching.noteActivity({ workspace, place, thread, at: line.overheard.at, change: 'new' }, now)
}

/** A post, an edit or an answer as it's printed: with its reply's blocks, its figures and its plain text. */
function toJson<T extends { readonly reply: Reply }>({ reply, ...fields }: T) {
  const { answer, ...shown } = reply
  return {
    ...fields,
    reply: { ...shown, blocks: shown.blocks.map(withTypedMentions) },
    answer,
    text: plainReply(reply),
  }
}

/** A form's picker keeps its mention, which is written as it's read: `<@mia>`. */
function withTypedMentions(block: Block): Block {
  if (block.kind !== 'form') return block
  const fields = block.fields.map((field) =>
    field.value ? { ...field, value: replaceMentions(field.value, (id) => `<@${id}>`) } : field,
  )
  return { ...block, fields }
}
