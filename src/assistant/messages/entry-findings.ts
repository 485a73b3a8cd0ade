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

/** What an entry stores of a message that it's from: its time and author, and if its place is known, which of the entry's words it has. */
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

/** Whether members typed most of an action's words themselves. Only then is its owner reminded, and not on an app's or a pasted word. */
function isInMembersWords({ sources, text }: ReadEntry): boolean {
  if (sources.every((source) => source.ownWords?.includes(source.text))) return true
  const membersWords = new Set(wordsIn(sources.map(({ ownWords }) => ownWords).join(' ')))
  const words = wordsIn(text).filter(({ length }) => length > 3)
  return words.filter((word) => membersWords.has(word)).length > words.length / 2
}

/** The fields to store for an entry that the model has found. An action only gets its owner and due day from a member's own words. */
function storedValuesOf(found: ReadEntry): Values {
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

/** Whether two timeline entries are minutes apart and only differ in tense, as "checkout is back" and "checkout was back" do. */
function isSameEvent(one: Values, other: Values): boolean {
  const gistOf = ({ text }: Values): string => `${wordsIn(text).filter((word) => !TENSES.includes(word))}`
  const isNear = Math.abs((one.happenedAt ?? 0) - (other.happenedAt ?? 0)) <= SAME_EVENT_MS
  return one.kind === 'timeline' && other.kind === 'timeline' && isNear && gistOf(one) === gistOf(other)
}

/** Whether a review has, or has dropped, this entry already. A model may word it anew each time, so its messages are compared too. */
function isKnown(found: ReadEntry, entries: readonly Entry[]): boolean {
  const { kind, text, sources } = found
  const ofKind = entries.filter((entry) => entry.kind === kind)
  const words = wordsIn(text).join(' ')
  const wasDropped = ofKind.some((entry) => entry.isRemoved && sources.some((source) => restsOn(entry, source)))
  const hasNoNewMessage = sources.every((source) => ofKind.some((entry) => restsOn(entry, source)))
  const isRepeated = ofKind.some(
    (entry) => wordsIn(entry.text).join(' ') === words || isSameEvent(entry, storedValuesOf(found)),
  )
  return wasDropped || hasNoNewMessage || isRepeated
}

/** Whether an entry was taken from this message. A later edit makes that a new message, unless the entry has been dropped. */
const restsOn = (entry: Entry, { at, author, editedAt = 0 }: MessageItem): boolean =>
  sourcesOf(entry).some(
    (source) => source.at === at && source.by === author && (entry.isRemoved || (source.edited ?? 0) >= editedAt),
  )

const isReopened = (entry: Entry): boolean => !entry.isDone && readingOf(entry).hasClosed === true

/** Closes an action that a member's message calls done. That only works once: if it's open again, somebody has meant that. */
function closingFinding({ action, sources }: ReadEntry, known: Entry): FoundEntry | undefined {
  if (!action?.done || known.isDone || isReopened(known) || !sources.some(({ ownWords }) => ownWords))
    return undefined
  return { kind: 'line', known, values: closedValues(known) }
}

/** The values that mark an action as done. If no person has edited it, its digest is renewed, so that it still counts as unedited. */
export function closedValues(known: Entry): Values {
  const values = { kind: known.kind, text: known.text, isDone: true }
  const digest = isAsRead(known) ? wordedDigest({ ...known, ...values }) : undefined
  return { ...values, reading: JSON.stringify({ ...readingOf(known), digest, hasClosed: true }) }
}

/** A stored entry with the model's new values. A message never postpones an action, since "this week" is often only a brush-off. */
function revisedValues(found: ReadEntry, known: Entry): Values {
  if (found.isDropped) return { ...known, isRemoved: true }
  const { kind, author, link, happenedAt, due, ...values } = storedValuesOf(found)
  const isLater = known.due !== null && (due ?? '') > known.due
  return {
    ...known,
    ...values,
    ...(values.text !== known.text && { author, link }),
    happenedAt: found.isInferred ? known.happenedAt : (happenedAt ?? known.happenedAt),
    due: isLater ? known.due : (due ?? known.due),
  } as Values
}

/** What a reading may do to a stored entry. That's `none` once a person has edited or reopened it. */
const allowedChange = (known: Entry, setting: Setting): Reach =>
  isAsRead(known) && !isReopened(known) ? setting.reach(known) : 'none'

/** The finding that adds this entry to a review. Empty if the review is full, or has the entry already. */
function asNewEntry(found: ReadEntry, target: TargetReview, setting: Setting): FoundEntry[] {
  const others = setting.record.entries.filter(({ review }) => review === target.review)
  if (others.length >= MOST_ENTRIES || isKnown(found, others)) return []
  return [addedEntry(withReading(storedValuesOf(found), found.sources), target)]
}

/** Whether the words that are new in an entry may be stored. */
const mayKeep = ({ text, action, sources }: ReadEntry, { keepsWords }: Setting, known?: Entry): boolean =>
  keepsWords(compact([text !== known?.text && text, action?.ticket]).join(' '), sources)

/** For a stored entry that mustn't be reworded: adds a new one if a suspected cause has been settled, or else closes an action that's done. */
function findingsBesideKept(found: ReadEntry, known: Entry, setting: Setting): FoundEntry[] {
  const isSettled = SUSPECTS.includes(known.kind) && found.kind !== known.kind && !found.isDropped
  return isSettled && mayKeep(found, setting)
    ? asNewEntry(found, known, setting)
    : compact([closingFinding(found, known)])
}

/** What the model's new version of a stored entry becomes: an edit, a new entry in its place or beside it, or nothing. */
function changedEntry(found: ReadEntry, known: Entry, setting: Setting): FoundEntry[] {
  const { sources } = found
  // A removed entry stays removed, and only a fresh message can change a stored one.
  if (known.isRemoved || !sources.some(setting.isFresh)) return []
  const old = readingOf(known)
  const reach = mayKeep(found, setting, known) ? allowedChange(known, setting) : 'none'
  // The stored entry has to stay as it is, for example because a person has edited it.
  if (reach === 'none') return findingsBesideKept(found, known, setting)
  const revised = revisedValues(found, known)
  const isSameText = found.text === known.text
  const needsNewEntry = found.kind !== known.kind || (reach === 'replace' && !isSameText)
  if (needsNewEntry && !found.isDropped) {
    const values = { ...storedValuesOf(found), happenedAt: revised.happenedAt ?? null }
    // Words that stay still go with the messages that they're from.
    const keptSources = isSameText && reach === 'reword' ? { from: old.from } : {}
    const removal: FoundEntry = { kind: 'line', known, values: { ...known, isRemoved: true } }
    return [removal, addedEntry(withReading(values, sources, keptSources), known)]
  }
  // The model has only repeated what is stored.
  if (wordedDigest(revised) === old.digest) return []
  const reading = revised.isDone === known.isDone ? old : { ...old, hasClosed: revised.isDone }
  return [{ kind: 'line', known, values: withReading(revised, sources, reading) }]
}

const addedEntry = (values: Values, { review }: TargetReview): FoundEntry => ({ kind: 'line', review, values })

/** Sets an entry of which a review only has one, such as its title. That stays as it is if a person has set or dropped it. */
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
  const reach = sources.some(setting.isFresh) ? allowedChange(known, setting) : 'none'
  if (reach === 'none' || wordedDigest(field) === readingOf(known).digest) return []
  return [reach === 'reword' ? { kind: 'line', known, values } : addedEntry(values, target)]
}

/** The findings that set the title and the time of detection in an outage's review. */
function titleAndDetection(outage: ReadOutage, target: TargetReview, setting: Setting): FoundEntry[] {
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

/** The incident that "same as #14" points to. Undefined unless that's one outage of another review, which began before this one. */
function findRepeatedIncident(
  { earlier }: ReadRepeat,
  { review }: TargetReview,
  { record }: Setting,
): Incident | undefined {
  const incidents = [...record.incidents, ...record.numbered].filter(({ isRemoved }) => !isRemoved)
  const [first, ...others] = incidents.filter(({ id, number }) => id === earlier || number === earlier)
  if (!first || first.review === review || others.some((each) => each.review !== first.review)) return undefined
  const current = incidents.find((incident) => incident.review === review)
  return current && startOf(current) < startOf(first) ? undefined : first
}

/** Notes that an outage repeats an earlier one, if a member has said so in a new message. */
function repeatFindings(repeat: ReadRepeat, target: TargetReview | undefined, setting: Setting): FoundEntry[] {
  const earlier = target && findRepeatedIncident(repeat, target, setting)
  if (!target || !earlier) return []
  const sources = repeat.sources.filter(({ ownWords = '' }) => pointsBack(ownWords, earlier.number))
  if (!sources.some(setting.isFresh) || !setting.keepsWords('', sources)) return []
  return fieldFindings({ kind: 'repeats', ...repeatOf(earlier) }, sources, target, setting)
}

/**
 * Turns the model's entries into findings: first each review's title and time of detection, then "same as #14" notes, then all others.
 * @param reviewsByOutage the review of each outage
 * @param usualReview the review of an entry that names no outage, if there's one for such entries
 */
export function entryFindings(
  { outages, entries, repeats = [] }: Findings,
  reviewsByOutage: ReadonlyMap<string, TargetReview>,
  usualReview: TargetReview | undefined,
  setting: Setting,
): FoundEntry[] {
  const outagesByReview = Map.groupBy(
    outages.filter(({ id, isWithdrawn }) => reviewsByOutage.has(id) && !isWithdrawn),
    ({ id }) => reviewsByOutage.get(id)?.review,
  )
  const fields = [...outagesByReview.values()].flatMap(([first]) =>
    first ? titleAndDetection(first, reviewsByOutage.get(first.id) as TargetReview, setting) : [],
  )
  const reviewFor = ({ outage }: Pick<ReadEntry, 'outage'>): TargetReview | undefined =>
    outage ? reviewsByOutage.get(outage) : usualReview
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
