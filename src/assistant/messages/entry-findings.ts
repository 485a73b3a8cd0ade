// Turns the entries of a reading into findings. What a person wrote, changed or dropped stays so. It's all pure.

import { compact } from '../../core/reply.ts'
import { latestOf } from '../../features/incidents/detection.ts'
import type { FoundEntry } from '../../features/incidents/findings/finding.ts'
import { repeatOf } from '../../features/incidents/repeats.ts'
import { SUSPECTS } from '../../features/record/entry-kinds.ts'
import { startOf } from '../../features/record/size.ts'
import {
  type EntryReading,
  type EntrySource,
  isAsRead,
  readingOf,
  sourcesOf,
  wordedDigest,
  wordsIn,
} from '../../store/entries.ts'
import type { Entry, Incident } from '../../store/record.ts'
import { MINUTE_MS } from '../../values/time.ts'
import { pointsBack } from '../check/said.ts'
import type { Findings, MessageItem, ReadEntry, ReadOutage, ReadRepeat } from './reading/items.ts'
import { wordsFrom } from './reading/material.ts'
import type { Reach, Setting, TargetReview } from './setting.ts'

type Values = FoundEntry['values']

/** Leaves room for people's own entries, and keeps a postmortem readable. */
const MOST_ENTRIES = 200
const MOST_SOURCES = 8

function sourceOf({ at, author, editedAt, text, body = text, in: where }: MessageItem, entry: Values): EntrySource {
  const source = { at, by: author, edited: editedAt }
  return where ? { ...source, place: where.source, thread: where.thread, words: wordsFrom(body, entry) } : source
}

/** Adds the stored `reading` field: the messages that an entry rests on, and a digest that shows if a person edits it later. */
function withReading(values: Values, sources: readonly MessageItem[], old: EntryReading = {}): Values {
  const all = [...(old.from ?? []), ...sources.map((source) => sourceOf(source, values))]
  const distinct = [...new Map(all.map((each) => [each.at, each])).values()]
  // The last one gives a decision its date, and the model names them in any order.
  const from = distinct.sort((a, b) => a.at - b.at).slice(-MOST_SOURCES)
  return { ...values, reading: JSON.stringify({ ...old, digest: wordedDigest(values), from }) }
}

/** An owner gets a reminder. So if an action rests on an app's or a pasted message, most of its words have to be a member's own. */
function isInMembersWords({ sources, text }: ReadEntry): boolean {
  if (sources.every((source) => source.ownWords?.includes(source.text))) return true
  const membersWords = new Set(wordsIn(sources.map(({ ownWords }) => ownWords).join(' ')))
  const words = wordsIn(text).filter(({ length }) => length > 3)
  return words.filter((word) => membersWords.has(word)).length > words.length / 2
}

function valuesOf(found: ReadEntry): Values {
  const { kind, text, happenedAt, author, link = null, isWorded = false, action } = found
  const values = { kind, text, happenedAt, author: author || null, link, isWorded }
  if (!action) return values
  const { owner, due, ticket, done } = action
  return {
    ...values,
    ticket: ticket ?? null,
    isDone: done === 1,
    ...(isInMembersWords(found) && { owner: owner ?? null, due: due ?? null }),
  }
}

const SAME_EVENT_MS = 5 * MINUTE_MS
const TENSES = ['is', 'are', 'was', 'were', 'has', 'have', 'had', 'been']

/** As "checkout is back" and "checkout was back" are, at about the same time. */
function isSameEvent(one: Values, other: Values): boolean {
  const gistOf = ({ text }: Values): string => `${wordsIn(text).filter((word) => !TENSES.includes(word))}`
  const isNear = Math.abs((one.happenedAt ?? 0) - (other.happenedAt ?? 0)) <= SAME_EVENT_MS
  return one.kind === 'timeline' && other.kind === 'timeline' && isNear && gistOf(one) === gistOf(other)
}

/** A model may word an entry anew each time, so it's also known by its messages. */
function isKnown(found: ReadEntry, entries: readonly Entry[]): boolean {
  const { kind, text, sources } = found
  const ofKind = entries.filter((entry) => entry.kind === kind)
  const words = wordsIn(text).join(' ')
  const wasDropped = ofKind.some((entry) => entry.isRemoved && sources.some((source) => restsOn(entry, source)))
  const hasNoNewMessage = sources.every((source) => ofKind.some((entry) => restsOn(entry, source)))
  const isRepeated = ofKind.some(
    (entry) => wordsIn(entry.text).join(' ') === words || isSameEvent(entry, valuesOf(found)),
  )
  return wasDropped || hasNoNewMessage || isRepeated
}

/** Whether an entry was taken from this message. A later edit makes that a new message, unless the entry has been dropped. */
const restsOn = (entry: Entry, { at, author, editedAt = 0 }: MessageItem): boolean =>
  sourcesOf(entry).some(
    (source) => source.at === at && source.by === author && (entry.isRemoved || (source.edited ?? 0) >= editedAt),
  )

const isReopened = (entry: Entry): boolean => !entry.isDone && readingOf(entry).hasClosed === true

/** A member's word closes anybody's action, but only once. If it's open again, somebody has meant that. */
function closing({ action, sources }: ReadEntry, known: Entry): FoundEntry | undefined {
  if (!action?.done || known.isDone || isReopened(known) || !sources.some(({ ownWords }) => ownWords)) return undefined
  return { kind: 'line', known, values: closedValues(known) }
}

/** An action that nobody has looked at stays the reading's. */
export function closedValues(known: Entry): Values {
  const values = { kind: known.kind, text: known.text, isDone: true }
  const digest = isAsRead(known) ? wordedDigest({ ...known, ...values }) : undefined
  return { ...values, reading: JSON.stringify({ ...readingOf(known), digest, hasClosed: true }) }
}

/** A stored entry with the model's new values. A message never postpones an action, since "this week" is often only a brush-off. */
function revisedValues(found: ReadEntry, known: Entry): Values {
  if (found.isDropped) return { ...known, isRemoved: true }
  const { kind, author, link, happenedAt, due, ...values } = valuesOf(found)
  const isLater = known.due !== null && (due ?? '') > known.due
  return {
    ...known,
    ...values,
    ...(values.text !== known.text && { author, link }),
    happenedAt: found.isInferred ? known.happenedAt : (happenedAt ?? known.happenedAt),
    due: isLater ? known.due : (due ?? known.due),
  } as Values
}

const reachOf = (known: Entry, setting: Setting): Reach =>
  isAsRead(known) && !isReopened(known) ? setting.reach(known) : 'none'

/** The entry that the finding would be if it were new, unless its review has that. */
function asNewEntry(found: ReadEntry, target: TargetReview, setting: Setting): FoundEntry[] {
  const others = setting.record.entries.filter(({ review }) => review === target.review)
  if (others.length >= MOST_ENTRIES || isKnown(found, others)) return []
  return [addedEntry(withReading(valuesOf(found), found.sources), target)]
}

/** Whether the words that are new in an entry may be stored. */
const mayKeep = ({ text, action, sources }: ReadEntry, { keepsWords }: Setting, known?: Entry): boolean =>
  keepsWords(compact([text !== known?.text && text, action?.ticket]).join(' '), sources)

/** An entry that has to stay may be a guess that has been settled since, and then its new kind is news of its own. */
function besideKept(found: ReadEntry, known: Entry, setting: Setting): FoundEntry[] {
  const isSettled = SUSPECTS.includes(known.kind) && found.kind !== known.kind && !found.isDropped
  return isSettled && mayKeep(found, setting) ? asNewEntry(found, known, setting) : compact([closing(found, known)])
}

/** What the model's new version of a stored entry becomes: an edit, a new entry in its place or beside it, or nothing. */
function changedEntry(found: ReadEntry, known: Entry, setting: Setting): FoundEntry[] {
  const { sources } = found
  if (known.isRemoved || !sources.some(setting.isFresh)) return []
  const old = readingOf(known)
  const reach = mayKeep(found, setting, known) ? reachOf(known, setting) : 'none'
  if (reach === 'none') return besideKept(found, known, setting)
  const revised = revisedValues(found, known)
  const isReplaced = found.kind !== known.kind || (reach === 'replace' && found.text !== known.text)
  if (isReplaced && !found.isDropped) {
    const values = { ...valuesOf(found), happenedAt: revised.happenedAt ?? null }
    // Words that stay still go with the messages that they're from.
    const from = found.text === known.text && reach === 'reword' ? { from: old.from } : {}
    const added = addedEntry(withReading(values, sources, from), known)
    return [{ kind: 'line', known, values: { ...known, isRemoved: true } }, added]
  }
  if (wordedDigest(revised) === old.digest) return []
  const reading = revised.isDone === known.isDone ? old : { ...old, hasClosed: revised.isDone }
  return [{ kind: 'line', known, values: withReading(revised, sources, reading) }]
}

const addedEntry = (values: Values, { review }: TargetReview): FoundEntry => ({ kind: 'line', review, values })

/** A review has one entry of such a kind. It stays as it is if a person has set or dropped it. */
function fieldFindings(
  field: Values,
  sources: readonly MessageItem[],
  target: TargetReview,
  setting: Setting,
): FoundEntry[] {
  const values = withReading(field, sources)
  const known = latestOf(
    setting.record.entries.filter(({ review, kind }) => review === target.review && kind === field.kind),
  )
  if (!known) return [addedEntry(values, target)]
  const reach = sources.some(setting.isFresh) ? reachOf(known, setting) : 'none'
  if (reach === 'none' || wordedDigest(field) === readingOf(known).digest) return []
  return [reach === 'reword' ? { kind: 'line', known, values } : addedEntry(values, target)]
}

/** An outage's title and its time of detection. */
function fieldsOf(outage: ReadOutage, target: TargetReview, setting: Setting): FoundEntry[] {
  const { title, titleSources = [], detected, isForeign } = outage
  const fields = compact<Values>([
    title && { kind: 'title', text: title, isWorded: true },
    detected !== undefined && { kind: 'detected', text: '', happenedAt: detected },
  ])
  return fields.flatMap((field) => {
    const sources = field.kind === 'title' ? [...outage.sources, ...titleSources] : outage.sources
    // A time has no words, so it may come from a pasted alert too.
    if (isForeign || (field.kind === 'title' && !setting.keepsWords(field.text, sources))) return []
    return fieldFindings(field, sources, target, setting)
  })
}

/** Undefined unless it's one outage of another review, which began before this one. */
function earlierOf({ earlier }: ReadRepeat, { review }: TargetReview, { record }: Setting): Incident | undefined {
  const incidents = [...record.incidents, ...record.numbered].filter(({ isRemoved }) => !isRemoved)
  const [first, ...others] = incidents.filter(({ id, number }) => id === earlier || number === earlier)
  if (!first || first.review === review || others.some((each) => each.review !== first.review)) return undefined
  const current = incidents.find((incident) => incident.review === review)
  return current && startOf(current) < startOf(first) ? undefined : first
}

/** Notes that an outage repeats an earlier one, if a member has said so in a new message. */
function repeatFindings(repeat: ReadRepeat, target: TargetReview | undefined, setting: Setting): FoundEntry[] {
  const earlier = target && earlierOf(repeat, target, setting)
  if (!target || !earlier) return []
  const sources = repeat.sources.filter(({ ownWords = '' }) => pointsBack(ownWords, earlier.number))
  if (!sources.some(setting.isFresh) || !setting.keepsWords('', sources)) return []
  return fieldFindings({ kind: 'repeats', ...repeatOf(earlier) }, sources, target, setting)
}

/**
 * @param stories the review of each outage
 * @param usualReview the review of an entry that names no outage, if there's one for such entries
 */
export function entryFindings(
  { outages, entries, repeats = [] }: Findings,
  stories: ReadonlyMap<string, TargetReview>,
  usualReview: TargetReview | undefined,
  setting: Setting,
): FoundEntry[] {
  const outagesByReview = Map.groupBy(
    outages.filter(({ id, isWithdrawn }) => stories.has(id) && !isWithdrawn),
    ({ id }) => stories.get(id)?.review,
  )
  const fields = [...outagesByReview.values()].flatMap(([first]) =>
    first ? fieldsOf(first, stories.get(first.id) as TargetReview, setting) : [],
  )
  const reviewFor = ({ outage }: Pick<ReadEntry, 'outage'>): TargetReview | undefined =>
    outage ? stories.get(outage) : usualReview
  const lastRepeats = new Map(repeats.map((repeat) => [reviewFor(repeat)?.review, repeat]))
  const repeated = [...lastRepeats.values()].flatMap((each) => repeatFindings(each, reviewFor(each), setting))
  const found = entries.flatMap((entry) => {
    if (entry.sources.some(({ isForeign }) => isForeign)) return []
    const known = setting.record.entries.find(({ id }) => id === entry.id)
    if (known) return changedEntry(entry, known, setting)
    const target = reviewFor(entry)
    return target && !entry.isDropped && mayKeep(entry, setting) ? asNewEntry(entry, target, setting) : []
  })
  return [...fields, ...repeated, ...found]
}
