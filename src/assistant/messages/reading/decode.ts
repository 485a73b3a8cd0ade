// Turns a language model's reply into findings, and checks each against the messages that it names.

import { randomUUID } from 'node:crypto'
import { compact } from '../../../core/reply.ts'
import { withinMostOwners } from '../../../features/incidents/actions/parse/action.ts'
import { peopleIn } from '../../../features/incidents/actions/parse/owner.ts'
import { CAUSES, ENTRY_KINDS, NOTES } from '../../../features/record/entry-kinds.ts'
import { ownerField, ownersOf } from '../../../lib/format/owners.ts'
import { cut, oneLine } from '../../../lib/format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import type { Clock } from '../../../values/types.ts'
import { clausesAt, findExactly, mayMislead, saidIn } from '../../check/said.ts'
import {
  type Findings,
  FOR_MODEL,
  type MessageItem,
  REPLY_KINDS,
  type ReadEntry,
  type ReadRepeat,
  type ReadReply,
} from './items.ts'
import {
  acceptWording,
  hasWhole,
  isTimeStated,
  type Material,
  messagesNumbered,
  type Problem,
  pastTime,
  readPerson,
} from './material.ts'
import { effectiveAt, quoteAsEntry } from './message-items.ts'
import type { Shown, Written, WrittenEntry } from './request.ts'
import { readOutage } from './usable-outage.ts'

/** An entry's messages without the questions, since the first is often the one that it settles. */
function statementsOf({ sources }: ReadEntry): readonly MessageItem[] {
  const statements = sources.filter((source) => !source.text.trim().endsWith('?'))
  return statements.length > 0 ? statements : sources
}

/**
 * Credits an entry that the model worded to its one author. With several it's nobody's, since an objection has the words of what it objects
 * to, unless the others only agree.
 */
function withAuthor(entry: ReadEntry): ReadEntry {
  const statements = statementsOf(entry).toSorted((a, b) => a.at - b.at)
  const last = statements.at(-1)
  if (!entry.isWorded || !last) return entry
  const authors = [...new Set(statements.map(({ author }) => author))]
  // A decision names those who have agreed.
  const candidates = authors[1] ? authors.filter((name) => !entry.text.includes(name)) : authors
  const [author = '', secondAuthor] = candidates
  return { ...entry, author: secondAuthor ? '' : author, link: last.link, at: last.at }
}

/** What a change to a known decision becomes. If the model has only dropped that, the message that reverses it is quoted. */
function laterDecision(
  entry: ReadEntry,
  known: ReadEntry,
  all: readonly ReadEntry[],
  material: Material,
): ReadEntry[] {
  const sources = entry.sources.filter((source) => material.items.indexOf(source) >= material.earlier)
  const message = sources.at(-1)
  if (!message) return []
  const later = { ...entry, id: randomUUID(), kind: 'decision' as const, isDropped: false, sources }
  if (entry.text !== known.text) return [withAuthor(later)]
  const hasOwnEntry = all.some(
    (other) => other !== entry && other.kind === 'decision' && other.sources.includes(message),
  )
  if (!entry.isDropped || hasOwnEntry) return []
  return [{ ...later, ...quoteAsEntry(message, 'decision', material.clock.zone), isWorded: false }]
}

/** Keeps each decision with whoever made it. A later one stands beside it, and never takes its place. */
const withDecisionsKept = (entries: readonly ReadEntry[], material: Material): ReadEntry[] =>
  entries.flatMap((entry) => {
    const known = material.entries.find(({ id }) => id === entry.id)
    if (known?.kind === 'decision') return laterDecision(entry, known, entries, material)
    return NOTES.includes(entry.kind) ? withAuthor(entry) : entry
  })

/** The part of a message that the model copied, or all of the message if it doesn't have that part. */
function copiedPart(text: string, part: string, kind: string): string {
  const range = findExactly(part, text)
  if (!range) return text
  const exact = text.slice(range.from, range.to)
  const clauses = clausesAt(text, range)
  return mayMislead(exact, clauses, kind) ? clauses : exact
}

/** The owners that the model gave for an action, as far as the messages name them or they have the action already. */
function readOwners(written: string | undefined, old: ReadEntry['action'], material: Material): string | null {
  const known = (name: string): string | undefined => ownersOf(old ?? {}).find((owner) => owner === name)
  return ownerField(compact(peopleIn(written?.trim() ?? '').map((name) => readPerson(name, material) ?? known(name))))
}

/**
 * An action's owner, due day, ticket and state. Each that can't be checked stays as it was.
 * @param at when its message was written, which "Friday" goes by
 */
function readAction(
  written: WrittenEntry,
  old: ReadEntry['action'],
  at: Ms,
  material: Material,
): NonNullable<ReadEntry['action']> {
  const due = dueDayIn(written.due, { zone: material.clock.zone, now: Temporal.Instant.fromEpochMilliseconds(at) })
  const owner = readOwners(written.owner, old, material) ?? old?.owner ?? null
  const ticket = hasWhole(material, written.ticket) ? written.ticket : (old?.ticket ?? null)
  return { owner, due: due ?? old?.due ?? null, ticket, done: written.state === 'done' ? 1 : 0 }
}

/** Whether a message may be quoted in place of a rejected wording. Never for a cause or a fix, and with pictures, code or links only for an action. */
function mayStandIn({ text, hasPicture, unseen }: MessageItem, kind: ReadEntry['kind']): boolean {
  if (CAUSES.includes(kind) || kind === 'fix') return false
  return kind === 'action' || !(hasPicture || unseen || /[\n[<`]/.test(text))
}

/** Whether the model has left an entry's text as it is: it gave none, all of it, or the start that it was shown. */
const repeatsText = (wording: string, { text }: ReadEntry): boolean =>
  ['', text, oneLine(cut(text, FOR_MODEL.line))].includes(wording)

/**
 * Checks an entry that the model wrote. Its text is the model's wording if that passes, else the stored text, and else a quote of its message.
 * Undefined if it has no message or known kind, or if that message can't stand in for a rejected wording.
 */
function readEntry(written: WrittenEntry, material: Material): ReadEntry | undefined {
  const { zone } = material.clock
  const id = material.idOf(written.id)
  const known = material.entries.find((entry) => entry.id === id)
  const sources = messagesNumbered(written.from, material).filter(({ isToNines, text }) => !isToNines && text)
  const kind = ENTRY_KINDS.find((name) => name === written.kind) ?? known?.kind
  const wording = oneLine(written.text)
  const quoted = sources.find(({ text }) => findExactly(wording, text))
  if (!sources[0] || !kind) return undefined
  const { isToNines, isForeign, ownWords, ...item } = quoted ?? sources[0]
  const quote = quoteAsEntry({ ...item, text: copiedPart(item.text, wording, kind) }, kind, zone)
  // A few words of a message are only a quote with their clauses, which may hold other things too.
  const isQuote = quoted && quote.text.length <= wording.length
  const isUnchanged = known && repeatsText(wording, known)
  const isWorded =
    !isQuote && !isUnchanged && acceptWording(written.id, { kind, text: wording }, known?.text, material)
  const isRejected = material.mayWord && wording !== '' && !isWorded && !quoted
  if (isRejected && !known && !mayStandIn(sources[0], kind)) return undefined
  // A stored entry keeps its text, unless the model has given a new wording that passes or a new quote.
  const keptWords = known && (isUnchanged || !quoted) && { text: known.text, isWorded: known.isWorded }
  const words = isWorded ? { text: wording, isWorded } : keptWords
  const outage = known?.outage ?? (written.outage && material.idOf(written.outage))
  const entry = { ...quote, ...words, id, outage, sources, isDropped: written.state === 'dropped' } as ReadEntry
  if (kind !== 'action') return withTime(entry, written.time, item, material)
  const action = readAction(written, known?.action, item.at, material)
  const { text, owner = null } = withinMostOwners({ text: entry.text, owner: action.owner })
  return { ...entry, text, action: { ...action, owner } }
}

/** Gives an entry the model's time, unless that dates an alert's later edit to "resolved" back to when the alert was posted. */
function withTime(entry: ReadEntry, time: string, item: MessageItem, material: Material): ReadEntry {
  const at = pastTime(time, material.clock)
  const isBackdated = at && at <= item.at && effectiveAt(item) > item.at
  if (at && !isBackdated) return { ...entry, happenedAt: at, isInferred: !isTimeStated(at, time, material) }
  // Words without an author have no time of writing to fall back on, so such an event becomes a note.
  return item.author === '' && entry.kind === 'timeline' ? { ...entry, kind: 'note', happenedAt: null } : entry
}

/** Merges the entries that have the same text from the same message. A cause or a fix wins over a timeline entry, and takes its time. */
function withoutRepeats(entries: readonly ReadEntry[]): ReadEntry[] {
  return [...Map.groupBy(entries, ({ text, at, link }) => `${at} ${link} ${text}`).values()].map((same) => {
    const preferred = same.find(({ kind }) => kind !== 'timeline') ?? (same[0] as ReadEntry)
    const timed = preferred.kind === 'action' ? undefined : same.find(({ happenedAt }) => happenedAt !== null)
    return timed ? { ...preferred, happenedAt: timed.happenedAt, isInferred: timed.isInferred } : preferred
  })
}

/** The outages that repeat an earlier one, which the model names as "o2" or "#14". */
function readRepeats({ lines = [] }: Written, material: Material): ReadRepeat[] {
  return lines.flatMap(({ kind, outage, text, from }) => {
    const [, id, number] = /\b(o\d+)\b|#(\d+)/.exec(text) ?? []
    if (kind !== 'repeats' || !(id ?? number)) return []
    const sources = messagesNumbered(from, material).filter(({ isToNines, ownWords }) => !isToNines && ownWords)
    return { outage: outage && material.idOf(outage), earlier: id ? material.idOf(id) : Number(number), sources }
  })
}

/** What members have answered below a card, such as "planned". Only their own words count. */
function readReplies({ replies = [] }: Written, { items }: Shown): ReadReply[] {
  return replies.flatMap(({ from, says: written }) => {
    const says = REPLY_KINDS.find((kind) => kind === written)
    const message = items[(from.at(-1) ?? 0) - 1]
    return says && message?.answers && message.ownWords?.trim() ? { message, says } : []
  })
}

export interface Decoded {
  readonly findings: Findings
  readonly problems: readonly Problem[]
}

/** Checks a model's reply against what it was shown. The findings are safe to store even with problems, since an unusable value is unknown in them. */
export function decodeReply(
  written: Written,
  shown: Shown,
  clock: Clock,
  mayWord: boolean,
  people: readonly string[],
): Decoded {
  const ids = new Map<string, string>([
    ...shown.outages.map(({ id }, at) => [`o${at + 1}`, id] as const),
    ...shown.entries.map(({ id }, at) => [`l${at + 1}`, id] as const),
  ])
  const idOf = (name: string): string => ids.getOrInsertComputed(name, () => randomUUID())
  const words = [...shown.items.map(({ text, body = text }) => body), ...people].join('\n').toLowerCase()
  const isSaid = saidIn(words, shown.slos)
  const material: Material = { ...shown, clock, mayWord, words, isSaid, idOf, problems: [] }
  const outages = written.outages.flatMap((outage) => readOutage(outage, material) ?? [])
  const read = withoutRepeats((written.lines ?? []).flatMap((each) => readEntry(each, material) ?? []))
  const entries = withDecisionsKept(read, material)
  const about = [...shown.outages, ...outages].find(({ id }) => id === ids.get(written.about))?.id
  // Lists name a review's first cause, which shouldn't be a mere factor.
  const findings: Findings = {
    about,
    outages,
    replies: readReplies(written, shown),
    repeats: readRepeats(written, material),
    entries: entries.sort((a, b) => Number(b.kind === 'cause') - Number(a.kind === 'cause') || a.at - b.at),
  }
  return { findings, problems: material.problems }
}
