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

/** A postmortem gets published, so it only goes by causes and decisions that the whole workspace may read. */
export async function earlierForPostmortem(view: View, reader: Reader): Promise<EarlierRows> {
  const { viewer } = reader
  const hasOpenCause = (each: Earlier): boolean =>
    compact([causeEntryOf(each)]).some((cause) => isWorkspaces(viewer, cause))
  const earlier = (await findRepeated(view)).filter((each) => each.isRecorded || hasOpenCause(each))
  const repeated = earlier.slice(0, MOST.repeated).map(({ incident }) => incident)
  const incidents = [...view.incidents, ...repeated]
  const exclusions = await loadExclusions(incidents, reader)
  const decisions = incidents.flatMap((each) => {
    const entry = exclusions.get(each.id)
    const words = entry && isWorkspaces(viewer, { place: entry.madeIn }) && exclusionText(entry)
    return words ? `${incidentName(each, reader)}: ${oneLine(words)}` : []
  })
  const guesses = view.repeated ? [] : repeated
  const rows = guesses.map((each) => `${incidentName(each, reader)} seems to have had the same cause.`)
  return { ...NO_EARLIER, rows: [...rows, ...decisions], repeated }
}

const pickOf = ({ incident }: Earlier): string => `same as #${incident.number}`

const ASKS_TO_PICK =
  'Earlier causes. Only if one clearly failed in the same way as the new cause, in whatever system, so that one safeguard would have prevented both, add "same as #N" to "sources". Nines then tells people, so mention none of these:'

/** Nothing unless this very message has given the first cause, and its words alone find no outage like it. */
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

/** What Nines says of the candidate that the model has picked, if it has. Only a press records that as a repeat. */
export function pickedParts(
  sources: readonly string[],
  candidates: readonly Earlier[],
  view: View | undefined,
  reader: Turn,
): Part[] {
  const own = view?.incidents.find(isOutage)
  const picked = candidates.find((each) => sources.some((source) => source.trim().toLowerCase() === pickOf(each)))
  return own && picked ? earlierParts(own, picked, reader) : []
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

const moreText = (count: number): string =>
  count > 0 ? `(And ${plural(count, 'more review')}, with fewer of the words or older.)` : ''

const nameOf = ({ incidents }: SeenReview, reader: Reader): string =>
  incidents.map((each) => incidentName(each, reader)).join(', ') || 'A review without an incident in sight'

/** An objection or a reversal may have none of the words, so the review's latest other notes come along. */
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

/**
 * The decisions and notes on a text's subject, with their authors.
 * @param own the id of a review that the model has anyway
 */
export async function recallNotes(words: string, own: string | undefined, reader: Reader): Promise<Recalled> {
  const wanted = searchWords(words, reader.slos)
  if (wanted.length === 0) return NOTHING_RECALLED
  const all = (await findEntries(reader, { kind: NOTES })).filter(({ review }) => review !== own)
  const latestFirst = all.toSorted((a, b) => b.addedAt - a.addedAt)
  const { ids, more } = bestReviews(latestFirst, wanted)
  const reviews = compact(await Promise.all(ids.map((id) => loadReview(reader, id))))
  const found = reviews.map((seen) => {
    const notes = seen.entries.filter(({ kind }) => NOTES.includes(kind))
    const entries = notesToShow(notes, wanted)
    const rows = compact([
      nameOf(seen, reader),
      ...entries.map(
        (entry) =>
          `  ${entry.kind} ${entry.number}${authorText(entry, reader)}: ${shortened(oneLine(entry.text), MOST.noteLength)}`,
      ),
      entries.length < notes.length && '  (It has more notes.)',
      linkRow(entries, seen.review, reader),
    ])
    return { rows, entries }
  })
  const rows = compact([...found.map((each) => each.rows.join('\n')), moreText(more)])
  return {
    rows: withTitle('Decisions and notes that may bear on it:', rows),
    entries: found.flatMap(({ entries }) => entries),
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
    rows.push(compact([nameOf(seen, reader), ...quotes, linkRow([], seen.review, reader)]).join('\n'))
  }
  return { rows: withTitle('From kept postmortems:', compact([...rows, rows[0] && moreText(more)])), hasSeries }
}

/** A lookup's result from reviews, whose words anybody may have chosen. */
export function reviewsResult(rows: readonly string[], hasSeries: boolean): Result {
  const text = rows.join('\n')
  return { text, facts: text, isFromOutside: true, ...(hasSeries && { measured: { values: [], texts: [text] } }) }
}

/** What the reviews have on a search's words. Undefined if there's nothing. */
export async function recall(words: string, reader: Turn): Promise<Result | undefined> {
  const [notes, passages] = await Promise.all([recallNotes(words, undefined, reader), recallPostmortems(words, reader)])
  const rows = [...notes.rows, ...passages.rows]
  return rows.length > 0 ? reviewsResult(rows, passages.hasSeries) : undefined
}
