// Finds what reviews have decided or written on a subject, for the language model: their decisions and notes, and the passages of kept postmortems.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { fitsTest, matchEntries, searchWords } from '../../features/incidents/views/entry-match.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { incidentName } from '../../features/record/describe.ts'
import { NOTES } from '../../features/record/entry-kinds.ts'
import { findEntries, loadReview, type Reader, type SeenReview } from '../../features/record/reader.ts'
import { plural } from '../../lib/format/numbers.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import type { Entry, Postmortem } from '../../store/record.ts'
import { withTitle } from '../size.ts'
import { authorText, linkRow } from './authors.ts'

const MOST = { reviews: 3, notes: 8, passages: 3, length: 300 }

interface Worded {
  readonly review: string
  readonly text: string
}

/** Those that have most of the words first. Any that have none are left out. */
function bestFirst<T>(all: readonly T[], textsOf: (each: T) => string[], wanted: readonly string[]): T[] {
  const fits = fitsTest(wanted, [])
  const scored = all.map((each) => ({
    each,
    shared: matchEntries(textsOf(each).filter(fits), wanted, [])?.shared ?? 0,
  }))
  const fitting = scored.filter(({ shared }) => shared > 0)
  return fitting.sort((a, b) => b.shared - a.shared).map(({ each }) => each)
}

/** The ids of the reviews that fit best, and how many more fit. Of two that fit alike, the one that comes first in `all` wins. */
function bestReviews(all: readonly Worded[], wanted: readonly string[]): { ids: string[]; more: number } {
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

export interface Recalled {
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
  const { ids, more } = bestReviews(
    all.toSorted((a, b) => b.addedAt - a.addedAt),
    wanted,
  )
  const reviews = compact(await Promise.all(ids.map((id) => loadReview(reader, id))))
  const found = reviews.map((seen) => {
    const notes = seen.entries.filter(({ kind }) => NOTES.includes(kind))
    const entries = notesToShow(notes, wanted)
    const rows = compact([
      nameOf(seen, reader),
      ...entries.map(
        (entry) =>
          `  ${entry.kind} ${entry.number}${authorText(entry, reader)}: ${shortened(oneLine(entry.text), MOST.length)}`,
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

export interface Passages {
  readonly rows: readonly string[]
  /** One of them may have label values from Prometheus. */
  readonly hasSeries: boolean
}

/** What the current version of each kept postmortem says on a subject. */
export async function recallPostmortems(words: string, reader: Turn): Promise<Passages> {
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
    const quotes = passages.map((each) => `  ${shortened(each, MOST.length)}`)
    rows.push(compact([nameOf(seen, reader), ...quotes, linkRow([], seen.review, reader)]).join('\n'))
  }
  return { rows: withTitle('From kept postmortems:', compact([...rows, rows[0] && moreText(more)])), hasSeries }
}
