// Splits messages into the items that a model gets whole and can quote, and makes an entry of one. Only a pasted log is shortened.

import { isSurelyGuest } from '../../../core/access/viewer.ts'
import type { Asker } from '../../../core/asker.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import { personOf } from '../../../lib/format/mentions.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { cut } from '../../../lib/format/text.ts'
import { mapInSlices } from '../../../lib/runtime/jobs.ts'
import type { EntryKind } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { impactOfAlert, stateOfAlert, titleOfAlert } from '../../../values/alert.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { MINUTE_MS } from '../../../values/time.ts'
import { placeInTime } from '../../../values/timeline/instants.ts'
import { withoutStamp } from '../../../values/timeline/lines.ts'
import { LOGGED } from '../../../values/timeline/timeline.ts'
import { FOR_MODEL, type MessageItem } from './items.ts'

/** Where a piece may end, with the best place first. */
const BREAKS = ['\n', '. ', ' ']
/** Prose may quote this many lines of a log. */
const MOST_QUOTED_LINES = 10

/** The start of a text that fits into one item, cut at the end of a line, a sentence or a word if possible. */
function firstPiece(text: string): string {
  if (text.length <= FOR_MODEL.item) return text
  // One letter with a thousand accents has no place for a clean cut.
  const most = cut(text, FOR_MODEL.item) || text.slice(0, FOR_MODEL.item)
  const end = BREAKS.map((mark) => most.lastIndexOf(mark)).find((at) => at > most.length / 2)
  return end === undefined ? most : most.slice(0, end + 1)
}

function splitText(text: string): string[] {
  const pieces: string[] = []
  let rest = text.trim()
  while (rest !== '') {
    const piece = firstPiece(rest)
    pieces.push(piece.trimEnd())
    rest = rest.slice(piece.length).trimStart()
  }
  return pieces
}

/** Splits a long message into items. Of a log that's pasted into it, only the start is kept, as the last item. */
function splitLong(message: ThreadMessage): MessageItem[] {
  const lines = message.text.split('\n')
  const { log = [], prose = [] } = Object.groupBy(lines, (line) => (LOGGED.test(cut(line, 200)) ? 'log' : 'prose'))
  const hasLog = log.length > MOST_QUOTED_LINES
  const pieces = splitText((hasLog ? prose : lines).join('\n')).map((text) => ({ ...message, text }))
  return hasLog ? [...pieces, { ...message, text: firstPiece(log.join('\n')), isLog: true }] : pieces
}

const LONGEST_QUOTE = 900
/** Nobody reads further into a line than a quote goes. */
const LONGEST_LINE = 1000
/** So many lines of an app's message are searched for its gist. */
const MOST_LINES = 100

const startsWithTime = (text: string): boolean =>
  stampsIn(text).some(({ from }) => /^[\s•*[(~-]*$/.test(text.slice(0, from)))

/** Whether an alert's title says only its state, such as "Alert triggered", and not what it's about. */
const isBare = (title: string): boolean => title.split(' ').length <= 2 && stateOfAlert(title) !== undefined

/** An alert's title, and the line that says what or how much if the title doesn't. */
function gistOfAlert(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const title = titleOfAlert(text)
  const at = lines.findIndex((line) => line.replaceAll('*', '').includes(title))
  const [head = text, ...body] = lines.slice(at)
  // Join the title and the next line into one, so that two alerts with the same bare title can be told apart.
  if (isBare(title)) return [head, ...body.slice(0, 1)].join(' – ')
  const impactLine = impactOfAlert(head) ? undefined : body.find(impactOfAlert)
  return impactLine ? `${head}\n${impactLine}` : head
}

/**
 * Returns when a message was written. For a resolved alert it returns the time of the last edit, because monitoring
 * tools edit an alert when it resolves.
 */
export const effectiveAt = ({ isApp, text, at, editedAt = at }: ThreadMessage): Ms =>
  isApp && stateOfAlert(text) === 'resolved' ? editedAt : at

/** An app's message as an item: `text` is the alert's gist, which an entry quotes, and `body` is what the model reads. */
function alertItem(message: MessageItem): MessageItem {
  const lines = message.text.split('\n').filter((line) => line.trim() !== '')
  const body = lines
    .slice(0, MOST_LINES)
    .map((line) => cut(line, LONGEST_LINE))
    .join('\n')
  return { ...message, text: gistOfAlert(body), body: cut(body, LONGEST_LINE) }
}

/** Splits a message into items with all its other fields. Forwarded words get one without an author, so an "I" in them refers to nobody. */
function toPieces({ forwarded, ...message }: ThreadMessage): readonly MessageItem[] {
  if (forwarded) return [message, { ...message, author: '', isApp: false, text: forwarded }].flatMap(toPieces)
  if (message.text === '') return message.hasPicture || message.unseen ? [message] : []
  const pieces = message.text.length > FOR_MODEL.item ? splitLong(message) : [message]
  return message.isApp ? pieces.map(alertItem) : pieces
}

const QUOTED = /```[\s\S]*?(?:```|$)|`[^`\n]*`|^\s*>.*|"[^"\n]*"|“[^”\n]*”/gm

/** Splits messages into the items that a reading can name, without their secrets, and notes whose words each has. It rejects if that's unknown. */
export async function toMessageItems(
  messages: readonly ThreadMessage[],
  { asker }: { readonly asker: Asker },
): Promise<MessageItem[]> {
  const people = [...new Set(messages.flatMap(({ author }) => personOf(author) ?? []))]
  const areGuests = await Promise.all(people.map((person) => isSurelyGuest(asker, person)))
  const marked = messages.map(({ text, forwarded, ...message }) => ({
    ...message,
    text: maskSecrets(text),
    forwarded: forwarded && maskSecrets(forwarded),
    ownWords: text.slice(0, 4000).replace(QUOTED, '\n'),
  }))
  return (await mapInSlices(marked, toPieces))
    .flat()
    .sort((a, b) => a.at - b.at)
    .map(({ ownWords = '', ...item }: MessageItem): MessageItem => {
      const isGuest = areGuests[people.indexOf(personOf(item.author) ?? '')] === true
      const isForeign = !item.author || item.isOutsider || isGuest
      return { ...item, isForeign, ...(!isForeign && !item.isApp && !item.isLog && { ownWords }) }
    })
}

/** The time and the text of an event. "14:02 rolled back" gives 14:02 and "rolled back". */
function parseEvent(item: MessageItem, zone: string): { text: string; happenedAt: Ms } {
  const [stamp, secondStamp] = item.isApp ? [] : stampsIn(item.text)
  const isLeading = stamp && !stamp.until && startsWithTime(item.text)
  const now = Temporal.Instant.fromEpochMilliseconds(item.at)
  // A time dates the event if it leads the text or is the only one. With several in mid-sentence, it's unclear which does.
  const entries = stamp && (isLeading || !secondStamp) ? [{ stamp, text: '', heading: undefined }] : []
  const [named] = placeInTime({ entries }, { now, zone: item.zone ?? zone, near: item.at })
  // A time in the future, as in "Next update at 15:00", isn't the event's time.
  if (!named || named.at > item.at + MINUTE_MS) return { text: item.text, happenedAt: effectiveAt(item) }
  return { text: (isLeading && withoutStamp(item.text, stamp)) || item.text, happenedAt: named.at }
}

/** An entry of this kind in the item's own words. */
export function quoteAsEntry({ isLog, body, ...item }: MessageItem, kind: EntryKind, zone: string) {
  const { text, happenedAt } = kind === 'timeline' ? parseEvent(item, zone) : { text: item.text, happenedAt: null }
  return { ...item, kind, happenedAt, text: text.length > LONGEST_QUOTE ? `${cut(text, LONGEST_QUOTE)}…` : text }
}
