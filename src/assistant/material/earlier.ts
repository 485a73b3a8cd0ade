// Finds what earlier reviews have on a subject, for the language model: outages with the same cause, decisions, notes and postmortems.

import { isWorkspaces, mayRead } from '../../core/access/rules.ts'
import { compact, type Part } from '../../core/reply.ts'
import {
  type Earlier,
  earlierParts,
  exclusionText,
  findNearest,
  findRepeated,
  loadExclusions,
} from '../../features/incidents/earlier.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { fitsTest, matchEntries, searchWords } from '../../features/incidents/views/entry-match.ts'
import { entriesOf, type View } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { isOutage } from '../../features/record/counts-on.ts'
import { incidentName } from '../../features/record/describe.ts'
import { NOTES } from '../../features/record/entry-kinds.ts'
import { findEntries, loadReview, type Reader, type SeenReview } from '../../features/record/reader.ts'
import { plural } from '../../lib/format/numbers.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import type { Entry, Incident, Postmortem } from '../../store/record.ts'
import type { Result } from '../prompt.ts'
import { withTitle } from '../size.ts'
import { authorText, linkRow } from './rows.ts'

const MOST = { repeated: 3, candidates: 5, causeLength: 200, reviews: 3, notes: 8, passages: 3, noteLength: 300 }

export interface EarlierRows {
  readonly rows: readonly string[]
  /** Those whose words the rows have. */
  readonly entries: readonly Entry[]
  /** The outages that it repeats, or seems to. A kept text may have their entries. */
  readonly repeated: readonly Incident[]
  /** The model may say that one of these had the same cause. */
  readonly candidates: readonly Earlier[]
}

export const NO_EARLIER: EarlierRows = { rows: [], entries: [], repeated: [], candidates: [] }

const causeEntryOf = ({ entries, text }: Earlier): Entry | undefined => entries.find((entry) => entry.text === text)

/** Rows on the outages with the same cause, and on exclusions. A postmortem gets published, so it only has what everybody may read. */
export async function earlierForPostmortem(view: View, reader: Reader): Promise<EarlierRows> {
  const { viewer } = reader
  const hasOpenCause = (outage: Earlier): boolean =>
    compact([causeEntryOf(outage)]).some((cause) => isWorkspaces(viewer, cause))
  const earlier = (await findRepeated(view)).filter((outage) => outage.isRecorded || hasOpenCause(outage))
  const repeated = earlier.slice(0, MOST.repeated).map(({ incident }) => incident)
  const incidents = [...view.incidents, ...repeated]
  const exclusions = await loadExclusions(incidents, reader)
  const decisions = incidents.flatMap((outage) => {
    const entry = exclusions.get(outage.id)
    const words = entry && isWorkspaces(viewer, { place: entry.madeIn }) && exclusionText(entry)
    return words ? `${incidentName(outage, reader)}: ${oneLine(words)}` : []
  })
  const guesses = view.repeated ? [] : repeated
  const rows = guesses.map((outage) => `${incidentName(outage, reader)} seems to have had the same cause.`)
  return { ...NO_EARLIER, rows: [...rows, ...decisions], repeated }
}

const ASKS_TO_PICK =
  'Earlier causes. Only if one clearly failed in the same way as the new cause, in whatever system, so that one safeguard would have prevented both, add "same as #N" to "sources". Nines then tells people, so mention none of these:'

/** Lists earlier causes for the model to compare, if this very message has given the first cause and its words match none closely. */
export async function earlierForAnswer(view: View, reader: Reader): Promise<EarlierRows> {
  const causes = entriesOf(view, 'cause')
  const isNew = causes.length > 0 && causes.every(({ addedAt, setBy }) => addedAt === reader.now && setBy !== '')
  const nearest = isNew && !view.repeated ? await findNearest(view, reader) : []
  const known = { ...NO_EARLIER, repeated: view.repeated ?? [] }
  if (nearest.some(({ isClose }) => isClose)) return known
  const candidates = nearest.filter(causeEntryOf).slice(0, MOST.candidates)
  const rows = candidates.map(
    ({ incident, text }) => `#${incident.number}: ${shortened(oneLine(text), MOST.causeLength)}`,
  )
  return { ...known, rows: withTitle(ASKS_TO_PICK, rows), entries: compact(candidates.map(causeEntryOf)), candidates }
}

/** The note and button for the earlier outage that the model names as "same as #3". Only a press records that as a repeat. */
export function pickedParts(
  sources: readonly string[],
  candidates: readonly Earlier[],
  view: View | undefined,
  reader: Turn,
): Part[] {
  const outage = view?.incidents.find(isOutage)
  const keys = sources.map((source) => source.trim().toLowerCase())
  const picked = candidates.find(({ incident }) => keys.includes(`same as #${incident.number}`))
  return outage && picked ? earlierParts(outage, picked, reader) : []
}

/** The items whose texts have most of the wanted words first. Any that have none are left out. */
function bestFirst<T>(items: readonly T[], textsOf: (item: T) => string[], wanted: readonly string[]): T[] {
  const fits = fitsTest(wanted, [])
  const sharedWords = (item: T): number => matchEntries(textsOf(item).filter(fits), wanted, [])?.shared ?? 0
  const scored = items.map((item) => ({ item, shared: sharedWords(item) })).filter(({ shared }) => shared > 0)
  return scored.sort((a, b) => b.shared - a.shared).map(({ item }) => item)
}

/** The ids of the reviews that fit best, and how many more fit. Of two that fit alike, the one that comes first in `all` wins. */
function bestReviews(
  all: readonly { review: string; text: string }[],
  wanted: readonly string[],
): { ids: string[]; more: number } {
  const groups = [...Map.groupBy(all, ({ review }) => review)]
  const fitting = bestFirst(groups, ([, own]) => own.map(({ text }) => text), wanted)
  const ids = fitting.slice(0, MOST.reviews).map(([id]) => id)
  return { ids, more: fitting.length - ids.length }
}

const moreReviewsText = (count: number): string =>
  count > 0 ? `(And ${plural(count, 'more review')}, with fewer of the words or older.)` : ''

const reviewName = ({ incidents }: SeenReview, reader: Reader): string =>
  incidents.map((each) => incidentName(each, reader)).join(', ') || 'A review without an incident in sight'

/** The notes with the wanted words, filled up with the latest others, since an objection or a reversal may have none of the words. */
function notesToShow(notes: readonly Entry[], wanted: readonly string[]): Entry[] {
  const latest = notes.toReversed()
  const chosen = [...new Set([...bestFirst(latest, ({ text }) => [text], wanted), ...latest])].slice(0, MOST.notes)
  return notes.filter((note) => chosen.includes(note))
}

interface Recalled {
  readonly rows: readonly string[]
  /** Those whose words the rows have. */
  readonly entries: readonly Entry[]
}

export const NOTHING_RECALLED: Recalled = { rows: [], entries: [] }

/** Finds the decisions and notes on a text's subject, with their authors. It skips `ownReview`, which the model has anyway. */
export async function recallNotes(words: string, ownReview: string | undefined, reader: Reader): Promise<Recalled> {
  const wanted = searchWords(words, reader.slos)
  if (wanted.length === 0) return NOTHING_RECALLED
  const otherNotes = (await findEntries(reader, { kind: NOTES })).filter(({ review }) => review !== ownReview)
  const latestFirst = otherNotes.toSorted((a, b) => b.addedAt - a.addedAt)
  const { ids, more } = bestReviews(latestFirst, wanted)
  const reviews = compact(await Promise.all(ids.map((id) => loadReview(reader, id))))
  const sections = reviews.map((seen) => {
    const notes = seen.entries.filter(({ kind }) => NOTES.includes(kind))
    const entries = notesToShow(notes, wanted)
    const rows = compact([
      reviewName(seen, reader),
      ...entries.map(
        (entry) =>
          `  ${entry.kind} ${entry.number}${authorText(entry, reader)}: ${shortened(oneLine(entry.text), MOST.noteLength)}`,
      ),
      entries.length < notes.length && '  (It has more notes.)',
      linkRow(entries, seen.review, reader),
    ])
    return { rows, entries }
  })
  const rows = compact([...sections.map((each) => each.rows.join('\n')), moreReviewsText(more)])
  return {
    rows: withTitle('Decisions and notes that may bear on it:', rows),
    entries: sections.flatMap(({ entries }) => entries),
  }
}

const passagesOf = ({ text }: Postmortem): string[] => compact(text.split(/\n+|(?<=[.!?]) (?=\p{Lu})/u))

/** What the current version of each kept postmortem says on a subject. */
async function recallPostmortems(words: string, reader: Turn): Promise<{ rows: string[]; hasSeries: boolean }> {
  const { queries, workspace, viewer } = reader
  const wanted = searchWords(words, reader.slos)
  const stored = wanted.length > 0 ? await queries.find('postmortem', { workspace }) : []
  const readable = stored.filter((row) => mayRead(viewer, row)).sort((a, b) => b.writtenAt - a.writtenAt)
  const { ids, more } = bestReviews(readable, wanted)
  const rows: string[] = []
  let hasSeries = false
  for (const seen of compact(await Promise.all(ids.map((id) => loadReview(reader, id))))) {
    const { current } = await loadKept({ review: seen.review, reader })
    const passages = current ? bestFirst(passagesOf(current), (each) => [each], wanted).slice(0, MOST.passages) : []
    if (passages.length === 0) continue
    hasSeries ||= current?.sources.hasSeries === true
    const quotes = passages.map((each) => `  ${shortened(each, MOST.noteLength)}`)
    rows.push(compact([reviewName(seen, reader), ...quotes, linkRow([], seen.review, reader)]).join('\n'))
  }
  return {
    rows: withTitle('From kept postmortems:', compact([...rows, rows[0] && moreReviewsText(more)])),
    hasSeries,
  }
}

/** A lookup's result from reviews, whose words anybody may have chosen. */
export function reviewsResult(rows: readonly string[], hasSeries: boolean): Result {
  const text = rows.join('\n')
  return { text, facts: text, isFromOutside: true, ...(hasSeries && { measured: { values: [], texts: [text] } }) }
}

/** What the reviews have on a search's words. Undefined if there's nothing. */
export async function recall(words: string, reader: Turn): Promise<Result | undefined> {
  const [notes, passages] = await Promise.all([
    recallNotes(words, undefined, reader),
    recallPostmortems(words, reader),
  ])
  const rows = [...notes.rows, ...passages.rows]
  return rows.length > 0 ? reviewsResult(rows, passages.hasSeries) : undefined
}
