// Finds the reviews whose notes and entries fit some words.

import { sql } from 'kysely'
import type { Context } from '../../../core/context.ts'
import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText, oneLine, shortened, withStop } from '../../../lib/format/text.ts'
import { type Audience, readableIn } from '../../../store/audience.ts'
import type { Entry, EntryKind, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { type Db, inBatches } from '../../../store/table.ts'
import { hasName } from '../../documents/runbooks.ts'
import { incidentName } from '../../record/describe.ts'
import { CAUSES, LESSONS, NOTES, REMEDIES } from '../../record/entry-kinds.ts'
import { findEntries, findIncidents, type Reader } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { entryText } from '../entries/describe.ts'
import { findConcepts, fitsTest, matchEntries, searchWords } from './entry-match.ts'
import { durationText, fullDateText, notesOf } from './story.ts'
import { entriesOf, type View } from './view.ts'

export interface ReviewText extends Pick<Entry, 'review' | 'text'> {
  /** A note has none. */
  readonly id: string | null
  /** When it was written. */
  readonly at: Ms
}

/** Loads the bare words that a search goes through, since whole rows take far longer. */
export const searchTexts = (db: Db) => ({
  /**
   * The readable entries of these kinds, and all notes. So whatever fits has to be read again through the reader.
   * @param before only the other reviews with an incident that began before this one are searched
   */
  async load(audience: Audience, kinds: readonly EntryKind[], before?: Incident): Promise<ReviewText[]> {
    const { workspace } = audience
    const isEarlier = before ? sql`starts_at < ${before.startsAt} and review <> ${before.review}` : sql`true`
    const incidents = sql`from review_incidents where workspace = ${workspace} and is_removed = 0 and ${isEarlier}`
    const isInScope = before ? sql`review in (select review ${incidents})` : sql`true`
    // The empty text keeps SQLite from taking the index on kinds, which has every team's entries.
    const { rows } = await sql<ReviewText>`select id, review, text, added_at as at from lines
      where workspace = ${workspace} and ${isInScope} and is_removed = 0 and kind || '' in (${sql.join(kinds)})
        and ${readableIn(audience)}
      union all select null, review, note, told_at ${incidents} and note <> ''`.execute(db)
    return rows
  },
})

export interface Similar {
  /** The first of its review. */
  readonly incident: Incident
  /** The note or the entry that fits best. */
  readonly text: string
  /** It names the same failure, or has most of the words. */
  readonly isClose: boolean
  /** Somebody has recorded that the outage at hand repeats it. */
  readonly isRecorded?: true
  readonly openActions: readonly Entry[]
}

interface Search {
  readonly words: string
  /** It adds other names for the same failure. */
  readonly library?: Context['library']
  readonly keeps: (incident: Incident) => boolean
}

/** Guesses and what was ruled out aren't what happened. */
const SEARCHED: readonly EntryKind[] = [...CAUSES, 'title', 'impact', 'timeline', ...REMEDIES, ...LESSONS, ...NOTES]
const LONGEST_QUERY = 2000
const FEW_REVIEWS = 1000

/** What a review says of its cause, or else its notes. */
export const causeWords = (view: Pick<View, 'entries' | 'incidents'>): string =>
  entriesOf(view, ...CAUSES)
    .map(({ text }) => text)
    .join('. ') || notesOf(view).join('. ')

/** The entries that fit, and the incidents of the reviews that may have such an entry or note. */
async function loadSearched(fits: (text: string) => boolean, reader: Reader) {
  const texts = await reader.store.use(searchTexts).load(reader.viewer, SEARCHED)
  const fitting = texts.filter(({ text }) => fits(text))
  if (fitting.length === 0) return { incidents: [], entries: [] }
  const ids = compact(fitting.map(({ id }) => id))
  const [incidents, entries] = await Promise.all([
    findIncidents(reader, { review: [...new Set(fitting.map(({ review }) => review))] }),
    Promise.all(inBatches(ids).map((id) => findEntries(reader, { id }))),
  ])
  return { incidents, entries: entries.flat() }
}

/** Loads open actions, grouped by review. For many reviews it loads all, since each batch's query would scan them all anyway. */
async function loadOpenActions(reviews: readonly string[], reader: Reader): Promise<Map<string, Entry[]>> {
  const isFew = reviews.length <= FEW_REVIEWS
  const actions = await findEntries(reader, { kind: 'action', isDone: false, ...(isFew && { review: reviews }) })
  return Map.groupBy(actions, ({ review }) => review)
}

/** Finds the reviews that fit some words. The close ones come first, then those with more of the words, then the latest. */
export async function findSimilar({ words, library, keeps }: Search, reader: Reader): Promise<Similar[]> {
  const query = words.slice(0, LONGEST_QUERY)
  const wanted = searchWords(query, reader.slos)
  if (wanted.length === 0) return []
  const concepts = library ? findConcepts(query, { library }) : []
  const { incidents, entries } = await loadSearched(fitsTest(wanted, concepts), reader)
  if (incidents.length === 0) return []
  const entriesByReview = Map.groupBy(entries, ({ review }) => review)
  const byReview = Map.groupBy(incidents.filter(keeps), ({ review }) => review)
  const actions = await loadOpenActions([...byReview.keys()], reader)
  const similar = [...byReview].flatMap(([review, ofReview]) => {
    const matching = { entries: entriesByReview.get(review) ?? [] }
    const texts = [...entriesOf(matching, ...SEARCHED).map(({ text }) => text), ...ofReview.map(({ note }) => note)]
    const match = matchEntries(texts.filter(Boolean), wanted, concepts)
    if (!match) return []
    const openActions = actions.get(review) ?? []
    const { text, isClose, shared: sharedWords } = match
    return { incident: ofReview[0] as Incident, text, isClose, sharedWords, openActions }
  })
  return similar.reverse().sort((a, b) => Number(b.isClose) - Number(a.isClose) || b.sharedWords - a.sharedWords)
}

/** One incident of each review whose notes or entries have one of an alert's names, the latest first. */
export async function findNaming(names: readonly string[], reader: Reader): Promise<Incident[]> {
  const isNaming = (text: string): boolean => names.some((name) => hasName(text, name))
  const { incidents, entries } = await loadSearched(isNaming, reader)
  const reviews = new Set(entries.map(({ review }) => review))
  const naming = incidents.filter(({ review, note }) => reviews.has(review) || isNaming(note))
  const lastOfEachReview = new Map(naming.map((each) => [each.review, each]))
  return [...lastOfEachReview.values()].reverse()
}

const MOST_ACTIONS = 2

/** Such as "#1 on web, 20 August 2027, 18 minutes: connection saturation. 1 action is still open: add a pool (Ben)." */
export function similarText({ incident, text, openActions }: Similar, reader: Reader): string {
  const facts = compact([
    incidentName(incident, reader),
    fullDateText(startOf(incident), reader.clock.zone),
    durationText(incident, reader.now),
    !incident.isLogged && 'unconfirmed',
    incident.counts !== 'yes' && incident.counts,
  ])
  const what = withStop(compact([facts.join(', '), shortened(oneLine(text), 140)]).join(': '))
  if (openActions.length === 0) return what
  const named = openActions
    .slice(0, MOST_ACTIONS)
    .map((action) => entryText({ ...action, text: shortened(oneLine(action.text), 100) }, reader))
  const count = `${plural(openActions.length, 'action is', 'actions are')} still open`
  return `${what} ${count}${openActions.length > MOST_ACTIONS ? ', such as' : ''}: ${listText(named)}.`
}
