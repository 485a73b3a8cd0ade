// What people wrote to each other in a thread or a channel. It's only read if NINES_READ_THREADS allows that, and when somebody there asks.

import { Refusal } from '../../lib/refusal.ts'
import { within } from '../../lib/runtime/timeout.ts'

export interface ThreadMessage {
  /** A mention, or the name of an app or of somebody in a transcript. */
  readonly author: string
  /** The author's own words, without link previews. It may be empty if the message has a picture or forwards something. */
  readonly text: string
  /** What the message forwards or shares. Somebody else may have written that. */
  readonly forwarded?: string | undefined
  readonly hasPicture?: true
  /** What else it has that isn't in its text, or only in part. */
  readonly unseen?: 'canvas' | 'file' | undefined
  /** In epoch milliseconds. */
  readonly at: number
  readonly editedAt?: number | undefined
  readonly link?: string | undefined
  readonly isApp?: boolean
  /** From another company. */
  readonly isOutsider?: boolean
  /** The zone of the times in its text, if its transcript names one. */
  readonly zone?: string | undefined
}

export interface History {
  /** The oldest first, without the bot's own and those that were addressed to it. */
  readonly messages: readonly ThreadMessage[]
  /** If the thread goes on after them: when the last one that was read was written, even if that's left out. */
  readonly cutAt?: number | undefined
  /** Some of a channel's messages couldn't be read, and reading on wouldn't help. */
  readonly isPart?: boolean
  /** For a transcript: how the times were read that can be read in two ways. Each completes "I took …". */
  readonly taken?: readonly string[]
}

/** What the bot itself has posted for all to see. */
export interface OwnMessage {
  readonly text: string
  /** In epoch milliseconds. */
  readonly at: number
  /** What it's the reply to: somebody's message, or a command, a button or a form. Missing if nobody has asked for it. */
  readonly answers?: 'message' | 'control' | undefined
  /** It began the thread, or the asker replies to it. */
  readonly isAbove?: boolean | undefined
}

/** No reply takes longer, not even a postmortem. */
export const LONGEST_WAIT_MS = 5 * 60_000

/**
 * Whether the bot was mentioned shortly before this time. A platform doesn't always say what a message answers, so one that comes soon
 * after a mention of the bot is taken for its reply.
 */
export const followsMention = (at: number, mentionedAt: readonly number[]): boolean =>
  mentionedAt.some((each) => each <= at && at - each < LONGEST_WAIT_MS)

/** Says what one of the bot's messages answers: a command or button (a control), somebody's message, or nothing. */
export function whatItAnswers(isOfControl: boolean, isReply: boolean): OwnMessage['answers'] {
  if (isOfControl) return 'control'
  return isReply ? 'message' : undefined
}

/** The end of a thread, for a question that is asked there. */
export interface Recent {
  /** The oldest first, without the bot's own and those that were addressed to it. After the thread's first message come the latest. */
  readonly messages: readonly ThreadMessage[]
  /** The bot's own messages among them. Only a model that writes gets any of these. */
  readonly own?: readonly OwnMessage[] | undefined
  /** Why that isn't all: the thread is longer, or the platform was too slow, failed or refused. */
  readonly missing?: 'part' | 'slow' | 'refused'
  /** When the thread's first message was written, if that's a question to the bot or the answer to one. */
  readonly askedAt?: number | undefined
}

export interface ChannelFacts {
  readonly name: string
  readonly isPrivate: boolean
  /** People of another company can read it. */
  readonly isShared?: boolean
}

const INCIDENT_PREFIXES = ['inc', 'incident', 'outage', 'sev']

/** Splits a name into its words in lower case: "Inc-42_Checkout" gives "inc", "42" and "checkout". */
export const nameParts = (name: string): string[] =>
  name
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean)

/** A channel's name with each number apart from the letters before it, since some tools write `inc0012345`. */
const channelParts = (name: string): string[] => nameParts(name.replace(/(?<=\p{L})(?=\d)/gu, ' '))

/**
 * Whether a channel is named as incident tools do it: `inc-2026-12-21-checkout`, `incident-123` and `inc0012345`, but not
 * `incident-response` or `sev-1-alerts`.
 */
export function isIncidentChannel(name: string): boolean {
  const [prefix = '', ...afterPrefix] = channelParts(name)
  if (!INCIDENT_PREFIXES.includes(prefix)) return false
  const parts = prefix === 'sev' ? afterPrefix.slice(1) : afterPrefix
  const numbers = parts.filter((part) => /^\d+$/.test(part))
  // A year alone isn't a date, as in `incident-reviews-2026`.
  return /^\d/.test(parts[0] ?? '') || numbers.join('').length >= 6
}

/** A stretch of a channel's top level in epoch milliseconds, or all of it with its public threads. */
export type ChannelPart = { readonly from: number; readonly to: number } | 'whole'

/** Reads the channel that the asker is in. Only `assistant/messages/channel.ts` does that, and only if the operator allows it. */
export interface ChannelReader {
  /** The asker is in none of its threads. */
  readonly isTopLevel: boolean
  /**
   * Describes this channel, or another of the workspace, as it is now. Undefined if the platform doesn't say.
   * @param mayBeStale only its name matters, so a recent answer saves a request
   */
  describe(place?: string, mayBeStale?: boolean): Promise<ChannelFacts | undefined>
  /** Reads the end of another thread, unless that's private or of another channel. Never rejects. */
  readThread?(id: string): Promise<Recent>
  /** Never rejects, and gives up after `ms` with what it has. */
  read(part: ChannelPart, ms: number): Promise<Recent>
}

export interface InChannel {
  /** Missing in direct messages and private threads. */
  readonly channelReader?: ChannelReader
  /** The channel is there for one incident, so all of it is one conversation. */
  readonly incidentChannel?: ChannelFacts
}

/** The asker is in no thread of a channel that is about many things. */
export const isAtTopLevel = ({ channelReader, incidentChannel }: InChannel): boolean =>
  channelReader?.isTopLevel === true && !incidentChannel

export const MOST_MESSAGES = 1000
/** How long reading may wait for a platform's rate limit. A reply to a button has to come within 15 minutes. */
const READING_SECONDS = 300

export const cannotRead = (why: string): Refusal =>
  new Refusal('no-history', why, '/slo note cause: the disk filled up')

export const notInThread = (): Refusal =>
  cannotRead('I only read the thread that I am asked in. Mention me there and say “catch up on this thread”.')

interface Page {
  readonly messages: readonly ThreadMessage[]
  /** How many messages it had before any was left out. */
  readonly count: number
  /** When the last of those was written, in epoch milliseconds. */
  readonly lastAt: number
  /** Where the next page starts, if there is one. */
  readonly next: string | undefined
}

/** Reads pages up to the limit. If a later page fails, the earlier ones still count. */
export async function readPages(
  read: (from: string | undefined, seconds: number) => Promise<Page>,
): Promise<History> {
  const until = performance.now() + READING_SECONDS * 1000
  let page = await read(undefined, READING_SECONDS)
  let { messages, count } = page
  while (page.next !== undefined && count < MOST_MESSAGES) {
    const next = await read(page.next, (until - performance.now()) / 1000).catch(() => undefined)
    if (!next) break
    page = next
    messages = [...messages, ...page.messages]
    count += page.count
  }
  return { messages, cutAt: page.next === undefined ? undefined : page.lastAt }
}

/** About as many as fit into a request to a model. */
export const MOST_RECENT = 300
export const RECENT_MS = 2000
/** How long a question waits for the message that it stands under. */
export const PARENT_MS = 3000

export const isBlank = ({ text, forwarded, hasPicture, unseen }: ThreadMessage): boolean =>
  !(text || forwarded || hasPicture || unseen)

/**
 * Joins lists of messages in the order of time, each message once. A thread's first message stands at the top level too, and so may a
 * reply.
 */
export function mergeMessages(...parts: readonly (readonly ThreadMessage[])[]): ThreadMessage[] {
  const keyOf = ({ at, author, text }: ThreadMessage) => `${at} ${author} ${text}`
  const byWords = new Map(parts.flat().map((message) => [keyOf(message), message]))
  return [...byWords.values()].sort((a, b) => a.at - b.at)
}

/**
 * Reads for `ms` at most, and gives what there is by then.
 * @param reading yields all that it has after each request, and is only asked for more while there's time
 * @param isRefusal whether an error means that the platform won't show the thread
 */
export async function readInTime(
  reading: AsyncIterable<Recent>,
  isRefusal: (error: unknown) => boolean,
  ms = RECENT_MS,
): Promise<Recent> {
  let latest: Recent = { messages: [] }
  let isOver = false
  async function read(): Promise<Recent> {
    for await (latest of reading) if (isOver) break
    return latest
  }
  return within(ms, read()).catch((error: unknown) => {
    isOver = true
    if (isRefusal(error)) return { ...latest, missing: 'refused' }
    return { ...latest, missing: latest.messages.length > 0 ? 'part' : 'slow' }
  })
}

/** Whether a text or a channel's name has this name as whole words. */
export const namesWhole = (text: string, name: string): boolean =>
  nameParts(name).length > 0 && ` ${nameParts(text).join(' ')} `.includes(` ${nameParts(name).join(' ')} `)

const MOST_THREADS = 20

/** A page of a channel's top level. Both platforms give the latest first. */
export interface ChannelPage {
  readonly messages: readonly ThreadMessage[]
  /** How many it had before any was left out. */
  readonly count: number
  /** The public threads in which people may have talked, each with the time of its last message. */
  readonly threads: readonly { readonly id: string; readonly lastAt: number }[]
  readonly hasMore: boolean
}

/** Runs a reading to its end, and gives its last result. If it fails, what it has so far counts as a part. */
async function readToEnd(reading: AsyncIterable<Recent>): Promise<Recent> {
  let latest: Recent = { messages: [], missing: 'part' }
  try {
    for await (latest of reading);
    return latest
  } catch {
    return { ...latest, missing: 'part' }
  }
}

/**
 * Puts a channel's top level and its latest threads together, in the order of time. It yields all that it has after each request, for
 * `readInTime`.
 * @param readThread missing if only the top level is wanted
 */
export async function* readChannel(
  pages: AsyncIterable<ChannelPage>,
  readThread?: (id: string) => AsyncIterable<Recent>,
): AsyncGenerator<Recent> {
  let messages: readonly ThreadMessage[] = []
  let count = 0
  let isPart = false
  const threads = new Map<string, number>()
  const soFar = (isLast: boolean): Recent => ({
    messages: messages.slice(-MOST_MESSAGES),
    ...((!isLast || isPart || messages.length > MOST_MESSAGES) && { missing: 'part' }),
  })
  for await (const page of pages) {
    messages = mergeMessages(page.messages, messages)
    count += page.count
    isPart = page.hasMore
    for (const { id, lastAt } of readThread ? page.threads : []) threads.set(id, lastAt)
    yield soFar(threads.size === 0)
    if (count >= MOST_MESSAGES) break
  }
  isPart ||= threads.size > MOST_THREADS
  const latest = [...threads].sort((a, b) => b[1] - a[1]).slice(0, MOST_THREADS)
  const readings = readThread ? latest.map(([id]) => readToEnd(readThread(id))) : []
  for (const reading of readings) {
    const thread = await reading
    messages = mergeMessages(thread.messages, messages)
    isPart ||= thread.missing !== undefined
    yield soFar(reading === readings.at(-1))
  }
}

/** A transcript's message as JSON. A platform's own export is rewritten to these before it's read. */
export interface TranscriptMessage {
  readonly author?: string | undefined
  /** Seconds or milliseconds since 1970, or a day and a time as they're written. Without a zone, it's in the asker's. */
  readonly time: string | number
  readonly edited?: string | number | undefined
  readonly text?: string | undefined
  readonly forwarded?: string | undefined
  readonly bot?: boolean | undefined
  readonly outsider?: boolean | undefined
}

/** The messages of a file that a platform has exported. Undefined for any other file. */
export type ExportReader = (text: string) => readonly TranscriptMessage[] | undefined
