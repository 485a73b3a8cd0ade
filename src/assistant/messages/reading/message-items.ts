// Splits a message into the items that can be quoted, and makes an entry of one.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { EntryToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { BULLET, entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { cut } from '../../../lib/format/text.ts'
import type { EntryKind } from '../../../store/entry-groups.ts'
import type { Entry } from '../../../store/record.ts'
import type { Flag, Ms } from '../../../store/schema.ts'
import { impactOfAlert, stateOfAlert, titleOfAlert } from '../../../values/alert.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { LOGGED } from '../../../values/timeline/find.ts'
import { placeInTime } from '../../../values/timeline/instants.ts'
import { withoutStamp } from '../../../values/timeline/lines.ts'

/** A message, or one of its lines if it has several that stand by themselves. A part of a document has no author. */
export interface Item extends ThreadMessage {
  readonly label?: EntryToKeep | undefined
  /** A program wrote it, or it has too many lines for a person's list. */
  readonly isLog?: true
  /** All of an app's message, of which `text` has the gist. */
  readonly body?: string
}

export interface SuggestedEntry extends ThreadMessage {
  readonly kind: EntryKind
  /** For a timeline line, this is the time that the text names, or else the time when the message was written. */
  readonly happenedAt: Ms | null
  /** True if the text doesn't name `happenedAt`, so the model worked it out. */
  readonly isInferred?: boolean | undefined
  readonly role?: Entry['role']
  /** The picker has taken it for a cause or a fix. */
  readonly isGuess?: true
  /** An action's owner, day, ticket and state, if they were read already. Without this, they're read from the text. */
  readonly action?: Partial<Pick<Entry, 'owner' | 'due' | 'ticket'>> & { readonly done: Flag }
  readonly isTicked: boolean
  /** A language model has worded it, so it's no quote of its author. */
  readonly isWorded?: boolean
}

const LONGEST_QUOTE = 900
/** Nobody reads further into a line than a quote goes. */
const LONGEST_LINE = 1000
/** A message with more lines is taken for a log. */
export const MOST_LINES = 100

/** A labelled line has its further lines behind it, and its code in quotes. */
const unspaced = (text: string): string => text.replace(/```\w*\n|[\s`"]/g, '')

export const startsWithTime = (text: string): boolean =>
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
  if (isBare(title)) return [head, body[0] ?? []].flat().join(' – ')
  return [head, (impactOfAlert(head) ? undefined : body.find(impactOfAlert)) ?? []].flat().join('\n')
}

/**
 * Returns when a message was written. For a resolved alert it returns the time of the last edit, because monitoring
 * tools edit an alert when it resolves.
 */
export const saidAt = ({ isApp, text, at, editedAt = at }: ThreadMessage): Ms =>
  isApp && stateOfAlert(text) === 'resolved' ? editedAt : at

const linesIn = (text: string): string[] =>
  text.split('\n').flatMap((line) => (line.trim() === '' ? [] : cut(line, LONGEST_LINE)))

const asOneItem = (message: ThreadMessage, lines: readonly string[]): Item => ({
  ...message,
  text: cut(lines.join('\n'), LONGEST_LINE),
})

/** Where a log begins and ends among a message's lines. A timeline may quote a line of one, so most of them have to look like it. */
function findLog(lines: readonly string[], mostLines: number): readonly [number, number] | undefined {
  const isLogged = (line: string): boolean => LOGGED.test(line)
  const first = lines.findIndex(isLogged)
  const last = lines.findLastIndex(isLogged)
  const isEntry = (line: string): boolean => startsWithTime(line) || BULLET.test(line)
  if (lines.length > mostLines)
    return [isEntry(lines[0] ?? '') || first === 0 ? 0 : 1, last < lines.length - 4 ? lines.length : last + 1]
  const count = lines.filter(isLogged).length
  const opens = lines.filter(isEntry).length
  return count > 1 && count > 0.6 * opens ? [first, last + 1] : undefined
}

/** Splits a message into items that can be quoted separately, such as list entries and labelled lines. A log is one item. */
export const splitIntoItems = (message: ThreadMessage): readonly Item[] => splitMessage(message, false)

export function splitMessage({ forwarded, ...message }: ThreadMessage, staysWhole: boolean): readonly Item[] {
  const { text, isApp, hasPicture, unseen } = message
  // Forwarded text has no known author, so an "I" in it refers to nobody.
  if (forwarded)
    return [message, { ...message, author: '', isApp: false, text: forwarded }].flatMap((each) =>
      splitMessage(each, staysWhole),
    )
  if (text === '') return hasPicture || unseen ? [message] : []
  const lines = linesIn(text)
  const body = lines.slice(0, MOST_LINES).join('\n')
  if (isApp) return [{ ...message, text: gistOfAlert(body), body: cut(body, LONGEST_LINE) }]
  const log = lines[1] && findLog(lines, staysWhole ? MOST_LINES / 10 : MOST_LINES)
  const split = (some: readonly string[]): Item[] =>
    staysWhole && some[1] ? [asOneItem(message, some)] : splitLines(message, some)
  if (!log) return split(lines)
  const [from, to] = log
  return [
    ...split(lines.slice(0, from)),
    { ...asOneItem(message, lines.slice(from, to)), isLog: true },
    ...split(lines.slice(to)),
  ]
}

function splitLines(message: ThreadMessage, lines: readonly string[]): Item[] {
  const text = lines.join('\n')
  const from = lines.findIndex((line) => entriesToKeep(`${line}\nx`).length > 0)
  const labelled =
    from < 0
      ? []
      : entriesToKeep(lines.slice(from).join('\n')).filter((label) => unspaced(text).includes(unspaced(label.text)))
  const rest = labelled.length > 0 ? lines.slice(0, from) : lines
  const isList = rest.slice(1).some((line) => startsWithTime(line) || BULLET.test(line))
  return [
    ...(isList ? rest : [rest.join('\n')])
      .filter(Boolean)
      .map((line) => ({ ...message, text: line.replace(BULLET, '') })),
    ...labelled.map((label) => ({ ...message, text: label.text, label })),
  ]
}

/** Turns an item into a proposed line of this kind. A timeline line also gets its time. */
export function itemToProposal(
  { label: _, isLog, body, ...item }: Item,
  kind: EntryKind,
  zone: string,
): SuggestedEntry {
  const isTimeline = kind === 'timeline'
  const [stamp, other] = isTimeline && !item.isApp ? stampsIn(item.text) : []
  const leads = stamp && !stamp.until && startsWithTime(item.text)
  const now = Temporal.Instant.fromEpochMilliseconds(item.at)
  const entries = stamp && (leads || !other) ? [{ stamp, text: '', heading: undefined }] : []
  const [named] = placeInTime({ entries }, { now, zone: item.zone ?? zone, near: item.at })
  // A time in the future, as in "Next update at 15:00", isn't the line's time. The line then gets the time when it was written.
  const isPast = named !== undefined && named.at <= item.at + 60_000
  const text = (isPast && leads && withoutStamp(item.text, stamp)) || item.text
  const at = isPast ? named.at : saidAt(item)
  return {
    ...item,
    kind,
    text: text.length > LONGEST_QUOTE ? `${cut(text, LONGEST_QUOTE)}…` : text,
    happenedAt: isTimeline ? at : null,
    isTicked: !item.isOutsider,
  }
}
