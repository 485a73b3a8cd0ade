// Decides what a reading's findings may change of a record's lines. What a person wrote, changed or dropped stays so. It's all pure.

import type { Findings, Said, TalkLine } from '../../../assistant/talk/reading/items.ts'
import { isReadLine, type LineReading, lineDigest, readingOf } from '../../../store/line-sources.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { findExactly } from '../../../values/review/quoting.ts'
import { findSameLine, proposalToDrafts } from '../review/imports/preview.ts'
import type { Edit, LineChange, LineDraft } from '../review/record/edits.ts'
import { type Draft, draftOf, edit, homeOf, type Plan } from './plan.ts'
import type { TalkRecord } from './record.ts'

/** Leaves room for people's own lines, and keeps a postmortem readable. */
const MOST_LINES = 200
const MOST_SOURCES = 8

const print = (reading: LineReading): string => JSON.stringify(reading)

const sourcesOf = ({ sources }: TalkLine): NonNullable<LineReading['from']> =>
  sources.map(({ at, author, editedAt }) => ({ at, by: author, edited: editedAt }))

const placesOfQuotes = ({ quotes }: TalkLine, { text }: LineDraft): LineReading['states'] =>
  quotes?.flatMap(({ of, words }) => {
    const range = findExactly(words, text)
    return range ? { of, ...range } : []
  })

function addEdits(found: TalkLine, { review }: Draft): Edit[] {
  const from = sourcesOf(found).slice(-MOST_SOURCES)
  const withReading = (line: LineDraft): LineDraft => ({
    ...line,
    reading: print({ digest: lineDigest(line), from, states: placesOfQuotes(found, line) }),
  })
  return proposalToDrafts(found, review).map((line): Edit => ({ op: 'add-line', line: withReading(line) }))
}

/** It was done once and is open again, and not by a reading. */
const isReopened = (line: ReviewLine): boolean =>
  !line.done && (readingOf(line).hasClosed ?? (JSON.parse(line.history) as ReviewLine[]).some(({ done }) => done))

function changeEdits(found: TalkLine, line: ReviewLine, draft: Draft): Edit[] {
  if (found.isDropped) return [{ op: 'drop-line', id: line.id }]
  // A change doesn't write a quote's author and link, so new words make a new line. Only an action has a number to keep.
  const isReworded = found.isWorded && line.isWorded
  const isReplaced = found.kind !== line.kind || (found.text !== line.text && !isReworded && line.kind !== 'action')
  if (isReplaced) return [{ op: 'drop-line', id: line.id }, ...addEdits(found, draft)]
  const words = isReworded ? { text: found.text } : {}
  const set: LineChange = {
    ...words,
    happenedAt: found.isInferred ? line.happenedAt : (found.happenedAt ?? line.happenedAt),
    ...found.action,
  }
  const old = readingOf(line)
  const digest = lineDigest({ ...line, ...set })
  const from = [...new Map([...(old.from ?? []), ...sourcesOf(found)].map((each) => [each.at, each])).values()]
  const hasClosed = set.done === undefined || set.done === line.done ? old.hasClosed : set.done === 1
  const reading = print({
    digest,
    from: from.slice(-MOST_SOURCES),
    hasClosed,
    copiedAt: old.copiedAt,
    states: old.states,
  })
  return digest === old.digest ? [] : [{ op: 'change-line', id: line.id, set: { ...set, reading } }]
}

/** A member's word closes anybody's action, but only once. If it's open again, somebody has meant that. */
function closeEdits({ action, sources }: TalkLine, line: ReviewLine): Edit[] {
  const isOfMember = sources.some(({ ownWords }) => ownWords)
  if (!action?.done || line.kind !== 'action' || line.done || isReopened(line) || !isOfMember) return []
  return [
    {
      op: 'change-line',
      id: line.id,
      set: { done: 1, reading: print({ from: readingOf(line).from, hasClosed: true }) },
    },
  ]
}

/**
 * Whether the review has that line, or has had it. A model may word it anew each time, so it's also known by its messages.
 * @param isAsked somebody has pressed for the lines again, so those that were undone may come back
 */
function isKnown(found: TalkLine, { entry: { rows }, review }: Draft, isAsked: boolean): boolean {
  const dropped = rows.lines.filter(({ removed, history }) => removed && !(isAsked && history === '[]'))
  const restsOn = (all: readonly ReviewLine[], { at, author }: Said, editedAt = 0): boolean =>
    all
      .flatMap((line) => (line.kind === found.kind && readingOf(line).from) || [])
      .some(({ edited = 0, ...it }) => it.at === at && it.by === author && edited >= editedAt)
  const kept = rows.lines.filter(({ removed }) => !removed)
  const lines = [...review.lines, ...dropped].filter(({ text }) => text !== '')
  return (
    found.sources.some((source) => restsOn(dropped, source)) ||
    found.sources.every((source) => restsOn(kept, source, source.editedAt)) ||
    findSameLine(found, { lines }) !== undefined
  )
}

const isDismissed = ({ review }: Draft, { outages }: TalkRecord): boolean =>
  outages.some(({ holder, told }) => holder === 'gone' && told?.review.key.review === review.key.review)

/** Applies one finding to the line that it's about. A person's line can only be closed. */
function changeLine(found: TalkLine, line: ReviewLine, isNamed: boolean, draft: Draft, plan: Plan): void {
  // Another team may have read later talk about it first.
  const { copiedAt } = readingOf(line)
  if (copiedAt && found.sources.every(({ at, editedAt = at }) => editedAt < copiedAt)) return
  plan.changedBy.set(line.id, found.sources)
  const isOwn = isNamed && isReadLine(line) && !isReopened(line) && line.place === draft.review.key.place
  edit(draft, isOwn ? changeEdits(found, line, draft) : closeEdits(found, line))
}

/**
 * Adds the findings' lines to a plan. Returns the new lines of `own` that wait for a Yes, since they aren't members' own.
 * @param own the review that the asker's thread is about
 */
export function planLines(
  plan: Plan,
  { about, lines }: Findings,
  own: Draft | undefined,
  isAsked: boolean,
): TalkLine[] {
  const { record, scope } = plan
  const waiting: TalkLine[] = []
  for (const found of lines) {
    const isIt = ({ id }: ReviewLine): boolean => `${id}` === found.id
    const entry = record.entries.find(({ review }) => review.lines.some(isIt))
    const isOfOwn = ['', about].includes(found.outage)
    const draft = entry ? draftOf(plan, entry.review) : (homeOf(found.outage, plan) ?? (isOfOwn ? own : undefined))
    if (!draft || (draft !== own && isDismissed(draft, record))) continue
    const { review } = draft
    const isForeign = found.sources.some((each) => each.isForeign) && !scope.isCopy
    const line = entry ? review.lines.find(isIt) : found.action && findSameLine(found, review)
    // A number is the id of a line that somebody has dropped while the model read.
    const isNew = !line && !/^\d+$/.test(found.id) && !found.isDropped && !isKnown(found, draft, isAsked)
    if (line && line.id > 0 && !isForeign) changeLine(found, line, entry !== undefined, draft, plan)
    else if (isNew && isForeign && draft === own) waiting.push(found)
    else if (isNew && !isForeign && review.lines.length < MOST_LINES) edit(draft, addEdits(found, draft))
  }
  return waiting
}
