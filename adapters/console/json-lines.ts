// Answers JSON lines, for scripts, other bots and the tests: one JSON object in, one out.

import { randomUUID } from 'node:crypto'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import type { Bot } from '../../src/core/bot.ts'
import { plainReply, unnamedReply } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'
import { replaceMentions } from '../../src/lib/format/mentions.ts'
import type { Overheard } from './history.ts'
import { type JsonLine, NAMELESS, readJsonLine } from './receive.ts'
import type { Outbox } from './send.ts'

/** What the quiz needs: where it posts, and the call that posts what is due. */
interface Quiz {
  readonly outbox: Outbox
  tick(now: Temporal.Instant): Promise<unknown>
}

/** Answers the lines in their order until the input ends. */
export async function answerJsonLines(bot: Bot, input: Readable, output: Writable, quiz: Quiz): Promise<void> {
  for await (const line of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) {
    if (line.trim() === '') continue
    const started = performance.now()
    const read = readJsonLine(line, Temporal.Now.instant(), bot.commands)
    const result = 'error' in read ? read : await answerLine(bot, read, started, quiz)
    if (!output.write(`${JSON.stringify(result)}\n`)) await new Promise((resolve) => output.once('drain', resolve))
  }
}

async function answerLine(
  bot: Bot,
  line: Exclude<JsonLine, { error: unknown }>,
  started: number,
  { outbox, tick }: Quiz,
): Promise<object> {
  const ms = (): number => Math.round((performance.now() - started) * 1000) / 1000
  outbox.setTime('tick' in line ? line.tick : line.asker.now)
  if ('tick' in line) {
    try {
      await tick(line.tick)
    } catch (error) {
      return { error: { code: 'tick', message: (error as Error).message } }
    }
    const { posts, edits } = outbox.take()
    return { tick: true, posts: posts.map(toJson), edits: edits.map(toJson), ms: ms() }
  }
  const { asker, echo } = line
  if (asker.name !== NAMELESS) outbox.met(asker.person, asker.name)
  const { overheard } = outbox
  const isApp = 'overheard' in line && line.overheard.isApp
  if (asker.name !== NAMELESS && !isApp) overheard.places.meet(asker)
  overheard.places.setGuest(asker, line.isGuest === true)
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

/** Sends the events that a platform would send for this line. */
async function sendEvents(bot: Bot, line: Extract<JsonLine, { asker: unknown }>, overheard: Overheard): Promise<void> {
  const { asker, ofPlace } = line
  const { workspace, place, thread = '', now } = asker
  const { places } = overheard
  // Lines are direct by default, but people overhear each other in a channel.
  const usually = 'overheard' in line ? (places.of(asker).isDirect ?? false) : undefined
  const facts = places.note(asker, { ...ofPlace, isDirect: ofPlace?.isDirect ?? usually })
  if (facts) await bot.notePlace?.({ workspace, place }, facts, now)
  const channel = overheard.announce(asker)
  if (channel) await bot.watching?.noteChannel(workspace, channel, now)
  if ('overheard' in line && !places.of(asker).isDirect && bot.watching?.isWatched(workspace, place))
    await bot.watching.noteActivity({ workspace, place, thread, at: line.overheard.at, change: 'new' }, now)
}

function toJson<T extends { readonly reply: Reply }>({ reply, ...more }: T) {
  const { answer, ...rest } = reply
  // A picker keeps its mention, which is written as it's read.
  const blocks = rest.blocks.map((block) =>
    block.kind === 'form'
      ? {
          ...block,
          fields: block.fields.map((field) =>
            field.value ? { ...field, value: replaceMentions(field.value, (id) => `<@${id}>`) } : field,
          ),
        }
      : block,
  )
  return { ...more, reply: { ...rest, blocks }, answer, text: plainReply(reply) }
}
