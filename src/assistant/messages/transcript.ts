// Reads the transcript of a chat: who wrote what, and when.

import type { ExportReader, History, ThreadMessage, TranscriptMessage } from '../../core/platform/history.ts'
import { clean } from '../../lib/format/text.ts'
import { AGO, isOnlyDay, isOnlyTime, tidyCopiedChat } from '../../values/copied-chat.ts'
import { secondsOf } from '../../values/scan/lengths.ts'
import { dayIn, type Stamp, stampsIn, zoneNamesIn } from '../../values/stamps.ts'
import { zoneFor } from '../../values/time-zones.ts'
import { placeInTime } from '../../values/timeline/instants.ts'
import { openQuestions } from '../../values/timeline/questions.ts'
import type { Clock } from '../../values/types.ts'

const BADGE = String.raw`(?<app> ?\[?(?:APP|BOT)\]?)?`
const NAME = String.raw`(?<author>[\p{L}@][\p{L}\d._' ()-]{0,40}?)${BADGE}`
const ANY_NAME = String.raw`(?<author>[\p{L}\d@][^:]{0,59}?(?<! ))${BADGE}`
const asLayout = (source: string): RegExp => new RegExp(source, 'u')
/** A chat window, with § for the time. It sets the name apart, so "back at 10:55" isn't taken for the head of a message. */
const WINDOWS = [`^${ANY_NAME}  §$`, String.raw`^${ANY_NAME} +\[§\]$`, `^${ANY_NAME} +— +§$`].map(asLayout)
const LOOSE_WINDOW = asLayout(String.raw`^${NAME}[ ,–—-]*(?:at )?[\[(]?§[\])]?$`)
/** Where else a message begins: in an export or a log, in a window that has lost its spacing, and the same on one line. */
const LAYOUTS = [
  asLayout(String.raw`^[\[(]?§[\])]?[ |,–—-]*(?:<(?<author>[^<>]{1,40})>|${NAME}:)(?: (?<text>.*))?$`),
  LOOSE_WINDOW,
  asLayout(String.raw`^${NAME}[ ,–—-]*[\[(]?§[\])]?: (?<text>.*)$`),
]
/** In a window, somebody's next message has only a time above it, or right before it. */
const GOES_ON = /^(?:(?<text>)§|\[§\](?<text>\S.*)?)$/

/** What a chat's log says by itself after a time, such as who has joined or quit. */
const OF_THE_LOG = /^[[(]?§[\])]?\s+(?:\*\*\*|-!-|<?-->?|===)\s/
/** Whether a text only says that somebody has joined or left, as "joined #ops" does. A chat window shows that as their message. */
const isJoin = (text: string): boolean =>
  ['joined #', 'left #', 'has joined the channel', 'has left the channel'].includes(
    text.replace(/(?<=#)\S+$|\.$/, ''),
  )

/** A message before its time is known. One from a thread's pane has `ago`, in milliseconds, instead of a stamp. */
interface Unplaced {
  readonly stamp?: Stamp | undefined
  readonly ago?: number | undefined
  readonly heading?: string | undefined
  readonly author: string
  readonly text: string
  readonly isApp: boolean
  readonly extras?: Partial<ThreadMessage>
}

/** Parses the line that begins a message, as "[14:02] Mia: errors are up". Undefined if it doesn't fit the layout. */
function parseHead(written: string, layout: RegExp): Unplaced | undefined {
  // A chat that was saved as Markdown has its names in bold.
  const line = written.replace(/^\*\*([^*]{1,41})\*\*/, '$1').trimEnd()
  const [stamp] = stampsIn(line)
  const ago = stamp || !WINDOWS.includes(layout) ? null : AGO.exec(line)
  const { from, to } = stamp ?? { from: ago?.index, to: line.length }
  const groups = from !== undefined && layout.exec(`${line.slice(0, from)}§${line.slice(to)}`.trim())?.groups
  if (!groups) return undefined
  const { author = '', text = '', app } = groups
  const seconds = ago?.[2] ? Number(ago[1]) * secondsOf(ago[2].toLowerCase()) : 0
  return { stamp, ago: ago ? 1000 * seconds : undefined, author, text, isApp: !!app }
}

/** Whether a line is the chat's own notice, as "[14:02] *** mia has quit" is. */
function isLogNotice(line: string): boolean {
  const [stamp] = stampsIn(line)
  return stamp !== undefined && OF_THE_LOG.test(`${line.slice(0, stamp.from)}§${line.slice(stamp.to)}`)
}

/** Strips the leading ">" from a transcript that was pasted as a quote. It stays if that reveals few messages, since then somebody is quoting. */
function withoutQuoting(lines: readonly string[]): readonly string[] {
  const bare = lines.map((line) => line.replace(/^(?: {0,3}(?:>|&gt;))+ ?/, ''))
  const heads = (all: readonly string[]): number =>
    all.filter((line) => LAYOUTS.some((layout) => parseHead(line, layout))).length
  return heads(bare) > 2 * heads(lines) ? bare : lines
}

/** The layout of a window, if the transcript begins like one. Its messages may quote a log of many more lines. */
function windowOf(lines: readonly string[]): RegExp | undefined {
  const strict = [...LAYOUTS.filter((layout) => layout !== LOOSE_WINDOW), ...WINDOWS]
  const first = lines
    .values()
    .map((line) => strict.find((layout) => parseHead(line, layout)))
    .find(Boolean)
  return WINDOWS.find((layout) => layout === first)
}

function commonestLayout(lines: readonly string[]): RegExp {
  const counts = LAYOUTS.map((layout) => lines.filter((line) => parseHead(line, layout)).length)
  return LAYOUTS[counts.indexOf(Math.max(...counts))] as RegExp
}

/** Gives the messages their times, and leaves out those without a text. */
function withTimes(unplaced: readonly Unplaced[], stated: string | undefined, clock: Clock): History {
  // `text` carries each message's index through placeInTime.
  const entries = unplaced.flatMap(({ stamp, heading }, at) => (stamp ? { stamp, heading, text: String(at) } : []))
  const zoneName = stated ?? entries.find(({ stamp }) => stamp.zoneName)?.stamp.zoneName
  const setting = { now: clock.now, zone: clock.zone, zoneName }
  const recent = unplaced.flatMap(({ ago }, at) =>
    ago === undefined ? [] : { at: clock.now.epochMilliseconds - ago, text: String(at) },
  )
  const messages = [...placeInTime({ entries }, setting), ...recent].flatMap(({ at, text: index }) => {
    const { author, text: written, isApp, stamp, extras } = unplaced[Number(index)] as Unplaced
    const text = written.replaceAll(/ ?\(edited\) *$/gm, '').trim()
    const named = stamp?.zoneName ?? zoneName
    const zone = named && zoneFor(named, clock.zone)
    const hasContent = (text || extras?.forwarded) && !isJoin(text)
    if (!author || !hasContent) return []
    return { ...extras, author, text, at, isApp, ...(zone && { zone }) }
  })
  const taken = openQuestions({ entries, zoneName }, setting).map((question) => question.taken)
  return {
    messages: messages.sort((a, b) => a.at - b.at),
    taken: recent[0] ? [...taken, 'times like “5 minutes ago” as counted from now'] : taken,
  }
}

/** Parses a copied chat or a log. Each line begins a message, goes on with the last one, or is a heading with a day or a zone. */
function parseText(transcript: string, clock: Clock): History {
  const copied = withoutQuoting(clean(transcript).split('\n'))
  const tidy = tidyCopiedChat(copied)
  const layout = windowOf(tidy) ?? commonestLayout(copied)
  const isWindow = layout === LOOSE_WINDOW || WINDOWS.includes(layout)
  const lines = isWindow ? tidy : copied.filter((line) => !isLogNotice(line))
  const messages: Unplaced[] = []
  /** A window draws the day between two messages. */
  function isDivider(at: number): boolean {
    const line = lines[at] ?? ''
    if (!isWindow || !messages.at(-1)?.text || !/^\p{Lu}|^\d/u.test(line) || !isOnlyDay(line)) return false
    return parseHead(lines.slice(at + 1, at + 5).find((line) => line.trim()) ?? '', layout) !== undefined
  }
  let heading: string | undefined
  let zoneName: string | undefined
  for (const [at, line] of lines.entries()) {
    const head = parseHead(line, layout)
    const last = messages.at(-1)
    const next = isWindow && last && parseHead(line, GOES_ON)
    if (head) messages.push({ ...head, heading })
    // A chat window leaves out the name when the same author writes again, so the author comes from the last message.
    else if (next) messages.push({ ...last, stamp: next.stamp, ago: undefined, text: next.text })
    else if (last && !/^[-–—=]{2}/.test(line) && !isDivider(at))
      messages.splice(-1, 1, { ...last, text: `${last.text}\n${line}`.trim() })
    else {
      heading = dayIn(line) ?? heading
      zoneName = zoneNamesIn(line)[0] ?? zoneName
    }
  }
  return withTimes(messages, zoneName, clock)
}

/** Parses an ISO time, or Unix seconds or milliseconds, to milliseconds. A time without an offset is in the asker's zone. Throws for any other text. */
function instantOf(time: string, { zone }: Clock): number {
  if (/^[\d.]+$/.test(time)) {
    const isSeconds = Number(time) < 1e11
    const ms = Math.floor(Number(time) * (isSeconds ? 1000 : 1))
    return Temporal.Instant.fromEpochMilliseconds(ms).epochMilliseconds
  }
  const hasOffset = /T.*(?:Z|[+-]\d\d:?\d\d)$/.test(time)
  if (hasOffset) return Temporal.Instant.from(time).epochMilliseconds
  return Temporal.PlainDateTime.from(time).toZonedDateTime(zone).epochMilliseconds
}

/** Parses exported messages, such as { time, author, text }. Throws if one has no time that can be read. */
function parseJson(objects: readonly unknown[], clock: Clock): History {
  const all = (objects as readonly (TranscriptMessage & { readonly ts?: string })[]).map((each) => ({
    time: String(each.time ?? each.ts),
    author: String(each.author ?? 'Somebody'),
    text: String(each.text ?? ''),
    isApp: Boolean(each.bot),
    extras: {
      isOutsider: each.outsider === true,
      ...(each.forwarded && { forwarded: String(each.forwarded) }),
      ...(each.edited && /^[\d.]+$/.test(String(each.edited)) && { editedAt: instantOf(String(each.edited), clock) }),
    },
  }))
  // "12/11/2026 2:02 PM" can only be read beside the other times.
  const isWritten = ({ time }: (typeof all)[number]): boolean =>
    !/^[\d.]+$|^\d{4}-[\d:T .+Z-]+$/.test(time) && isOnlyTime(time)
  const withStamp = (message: (typeof all)[number]): Unplaced => ({ ...message, stamp: stampsIn(message.time)[0] })
  if (all.every(isWritten)) return withTimes(all.map(withStamp), undefined, clock)
  const messages = all.map(({ time, extras, ...message }) => ({ ...message, ...extras, at: instantOf(time, clock) }))
  return { messages: messages.sort((a, b) => a.at - b.at) }
}

/** The objects of a JSON array, of one on each line, or of the `messages` that an API wraps them in. Empty if the JSON is broken, and undefined for any other text. */
export function objectsIn(text: string): readonly unknown[] | undefined {
  if (!/^\s*(?:\[\s*)?\{/.test(text)) return undefined
  try {
    const whole = text.trim()
    const all = JSON.parse(whole.startsWith('[') ? whole : `[${whole.split(/(?<=\})\s*\n\s*(?=\{)/)}]`)
    return all.flatMap((each: { messages?: unknown } | null) =>
      Array.isArray(each?.messages) ? each.messages : [each],
    )
  } catch {
    return []
  }
}

/** Parses a platform's export, JSON or a copied chat into messages. There are none if it's no transcript. */
export function readTranscript(sent: string, clock: Clock, readExport?: ExportReader): History {
  // People paste it as a code block, so that the chat leaves it alone.
  const text = /^```(?:\w*\r?\n)?(.*)```$/s.exec(sent.trim())?.[1] ?? sent
  const objects = readExport?.(text) ?? objectsIn(text)
  if (!objects) return parseText(text, clock)
  try {
    return parseJson(objects, clock)
  } catch {
    return { messages: [] }
  }
}
