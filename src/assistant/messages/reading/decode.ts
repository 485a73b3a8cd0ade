// Turns a language model's reply into findings, and checks each against the messages that it names.

import { randomUUID } from 'node:crypto'
import { compact } from '../../../core/reply.ts'
import { withinMostOwners } from '../../../features/incidents/actions/parse/action.ts'
import { peopleIn } from '../../../features/incidents/actions/parse/owner.ts'
import { CAUSES, ENTRY_KINDS } from '../../../features/record/entry-kinds.ts'
import { ownerField, ownersOf } from '../../../lib/format/owners.ts'
import { cut, oneLine } from '../../../lib/format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import type { Clock } from '../../../values/types.ts'
import { clausesAt, findExactly, mayMislead, saidIn } from '../../check/said.ts'
import { withDecisionsKept } from './decisions.ts'
import { type Findings, REPLY_KINDS, type ReadEntry, type ReadRepeat, type ReadReply, type Said } from './items.ts'
import {
  acceptWording,
  hasWhole,
  isTimeStated,
  type Material,
  type Problem,
  pastTime,
  readPerson,
  sourcesOf,
} from './material.ts'
import { itemToProposal, saidAt } from './message-items.ts'
import { FOR_MODEL, type Shown, type Written, type WrittenEntry } from './request.ts'
import { readOutage } from './usable-outage.ts'

/** The part of a message that the model copied, or all of the message if it doesn't have that part. */
function copiedPart(text: string, part: string, kind: string): string {
  const range = findExactly(part, text)
  if (!range) return text
  const exact = text.slice(range.from, range.to)
  const clauses = clausesAt(text, range)
  return mayMislead(exact, clauses, kind) ? clauses : exact
}

/** One who has the action already needn't be in these messages. */
function readOwners(written: string | undefined, old: ReadEntry['action'], material: Material): string | null {
  const known = (name: string): string | undefined => ownersOf(old ?? {}).find((owner) => owner === name)
  return ownerField(compact(peopleIn(written?.trim() ?? '').map((name) => readPerson(name, material) ?? known(name))))
}

/** @param at when its message was written, which "Friday" goes by */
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

/** Nothing shows that an entry's first message states the cause or the fix. And one with more than plain words only does for an action. */
function mayStandIn({ text, hasPicture, unseen }: Said, kind: ReadEntry['kind']): boolean {
  if (CAUSES.includes(kind) || kind === 'fix') return false
  return kind === 'action' || !(hasPicture || unseen || /[\n[<`]/.test(text))
}

/** An entry of an unknown kind is dropped. One whose words can't be checked stays as it was, and a new one becomes a quote if its message can stand in. */
function readEntry(written: WrittenEntry, material: Material): ReadEntry | undefined {
  const { zone } = material.clock
  const id = material.idOf(written.id)
  const known = material.entries.find((each) => each.id === id)
  const sources = sourcesOf(written.from, material).filter(({ isToNines, text }) => !isToNines && text)
  const kind = ENTRY_KINDS.find((each) => each === written.kind) ?? known?.kind
  const part = oneLine(written.text)
  const quoted = sources.find(({ text }) => findExactly(part, text))
  const { isToNines, isForeign, ownWords, ...item } = quoted ?? sources[0] ?? { author: '', text: '', at: 0 }
  if (!sources[0] || !kind) return undefined
  const quote = itemToProposal({ ...item, text: copiedPart(item.text, part, kind) }, kind, zone)
  // The model only sees the start of a long entry, and may leave out a text that stays.
  const isUnchanged = known && ['', known.text, oneLine(cut(known.text, FOR_MODEL.line))].includes(part)
  const isKept = known && (isUnchanged || !quoted)
  // A few words of a message are only a quote with their clauses, which may hold other things too.
  const isQuote = quoted && quote.text.length <= part.length
  const isWorded = !isQuote && !isUnchanged && acceptWording(written.id, { kind, text: part }, known?.text, material)
  if (material.mayWord && part && !isWorded && !quoted && !known && !mayStandIn(sources[0], kind)) return undefined
  const words = isWorded ? { text: part, isWorded } : isKept && { text: known.text, isWorded: known.isWorded }
  const outage = known?.outage ?? (written.outage && material.idOf(written.outage))
  const entry = { ...quote, ...words, id, outage, sources, isDropped: written.state === 'dropped' } as ReadEntry
  if (kind === 'action') {
    const action = readAction(written, known?.action, item.at, material)
    const { text, owner = null } = withinMostOwners({ text: entry.text, owner: action.owner })
    return { ...entry, text, action: { ...action, owner } }
  }
  const at = pastTime(written.time, material.clock)
  // Use the model's time, unless it dates an alert's later edit to "resolved" back to when the alert was posted.
  if (at && !(saidAt(item) > item.at && at <= item.at))
    return { ...entry, happenedAt: at, isInferred: !isTimeStated(at, written.time, material) }
  // A document's line has no time of writing to fall back on, so a timeline line without a time becomes a note.
  return item.author === '' && kind === 'timeline' ? { ...entry, kind: 'note', happenedAt: null } : entry
}

/** A quote that is a cause or a fix keeps its time, so it needn't stand in the timeline too. */
function withoutRepeats(entries: readonly ReadEntry[]): ReadEntry[] {
  return [...Map.groupBy(entries, ({ text, at, link }) => `${at} ${link} ${text}`).values()].map((same) => {
    const preferred = same.find(({ kind }) => kind !== 'timeline') ?? (same[0] as ReadEntry)
    const timed = preferred.kind === 'action' ? undefined : same.find(({ happenedAt }) => happenedAt !== null)
    return timed ? { ...preferred, happenedAt: timed.happenedAt, isInferred: timed.isInferred } : preferred
  })
}

function readRepeats({ lines = [] }: Written, material: Material): ReadRepeat[] {
  return lines.flatMap(({ kind, outage, text, from }) => {
    const [, id, number] = /\b(o\d+)\b|#(\d+)/.exec(text) ?? []
    if (kind !== 'repeats' || !(id ?? number)) return []
    const sources = sourcesOf(from, material).filter(({ isToNines, ownWords }) => !isToNines && ownWords)
    return { outage: outage && material.idOf(outage), earlier: id ? material.idOf(id) : Number(number), sources }
  })
}

/** Only a member's own words below a card or a question are a reply. */
function readReplies({ replies = [] }: Written, { items }: Shown): ReadReply[] {
  return replies.flatMap(({ from, says: given }) => {
    const says = REPLY_KINDS.find((each) => each === given)
    const message = items[(from.at(-1) ?? 0) - 1]
    return says && message?.answers && message.ownWords?.trim() ? { message, says } : []
  })
}

export interface Decoded {
  readonly findings: Findings
  readonly problems: readonly Problem[]
}

/** The findings are safe to store even if there are problems, since a value that can't be used is unknown in them. */
export function decodeReply(
  written: Written,
  shown: Shown,
  clock: Clock,
  mayWord: boolean,
  people: readonly string[] = [],
): Decoded {
  const ids = new Map<string, string>([
    ...shown.outages.map(({ id }, at) => [`o${at + 1}`, id] as const),
    ...shown.entries.map(({ id }, at) => [`l${at + 1}`, id] as const),
  ])
  const idOf = (name: string): string => ids.get(name) ?? (ids.set(name, randomUUID()).get(name) as string)
  const words = [...shown.items.map(({ text, body = text }) => body), ...people].join('\n').toLowerCase()
  const isSaid = saidIn(words, shown.slos)
  const material: Material = { ...shown, clock, mayWord, words, isSaid, idOf, problems: [] }
  const outages = written.outages.flatMap((each) => readOutage(each, material) ?? [])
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
