// Finds the reviews whose notes and lines fit some words.

import type { Context } from '../../../core/context.ts'
import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText, oneLine, shortened, withStop } from '../../../lib/format/text.ts'
import type { LineKind } from '../../../store/line-groups.ts'
import type { Incident, Line } from '../../../store/record.ts'
import { inBatches } from '../../../store/update-rows.ts'
import { hasName } from '../../documents/runbooks.ts'
import { incidentName } from '../../record/describe.ts'
import { CAUSES, LESSONS, NOTES, REMEDIES } from '../../record/line-kinds.ts'
import { findIncidents, findLines, type Reader } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { lineText } from '../lines/json.ts'
import { findEntries, fitsTest, matchLines, searchWords } from './line-match.ts'
import { searchTexts } from './search-texts.ts'
import { durationText, fullDateText, notesOf } from './story.ts'
import { linesOf, type View } from './view.ts'

export interface Similar {
  /** The first of its review. */
  readonly incident: Incident
  /** The note or the line that fits best. */
  readonly text: string
  /** It names the same failure, or has most of the words. */
  readonly isClose: boolean
  /** Somebody has recorded that the outage at hand repeats it. */
  readonly isRecorded?: true
  readonly openActions: readonly Line[]
}

export interface Search {
  readonly words: string
  /** It adds other names for the same failure. */
  readonly library?: Context['library']
  readonly keeps: (incident: Incident) => boolean
}

/** Guesses and what was ruled out aren't what happened. */
const SEARCHED: readonly LineKind[] = [...CAUSES, 'title', 'impact', 'timeline', ...REMEDIES, ...LESSONS, ...NOTES]
const LONGEST_QUERY = 2000
const FEW_REVIEWS = 1000

/** What a review says of its cause, or else its notes. */
export const causeWords = (view: Pick<View, 'lines' | 'incidents'>): string =>
  linesOf(view, ...CAUSES)
    .map(({ text }) => text)
    .join('. ') || notesOf(view).join('. ')

/** The lines that fit, and the incidents of the reviews that may have such a line or note. */
async function loadSearched(fits: (text: string) => boolean, reader: Reader) {
  const texts = await reader.store.use(searchTexts).load(reader.viewer, SEARCHED)
  const fitting = texts.filter(({ text }) => fits(text))
  if (fitting.length === 0) return { incidents: [], lines: [] }
  const ids = compact(fitting.map(({ id }) => id))
  const [incidents, lines] = await Promise.all([
    findIncidents(reader, { review: [...new Set(fitting.map(({ review }) => review))] }),
    Promise.all(inBatches(ids).map((id) => findLines(reader, { id }))),
  ])
  return { incidents, lines: lines.flat() }
}

/** By their reviews. A query for each batch would go through all open actions each time. */
async function loadOpenActions(reviews: readonly string[], reader: Reader): Promise<Map<string, Line[]>> {
  const isFew = reviews.length <= FEW_REVIEWS
  const actions = await findLines(reader, { kind: 'action', isDone: false, ...(isFew && { review: reviews }) })
  return Map.groupBy(actions, ({ review }) => review)
}

/** The close ones come first, then those with more of the words, then the latest. */
export async function findSimilar({ words, library, keeps }: Search, reader: Reader): Promise<Similar[]> {
  const query = words.slice(0, LONGEST_QUERY)
  const wanted = searchWords(query, reader.slos)
  if (wanted.length === 0) return []
  const entries = library ? findEntries(query, { library }) : []
  const { incidents, lines } = await loadSearched(fitsTest(wanted, entries), reader)
  if (incidents.length === 0) return []
  const linesByReview = Map.groupBy(lines, ({ review }) => review)
  const byReview = Map.groupBy(incidents.filter(keeps), ({ review }) => review)
  const actions = await loadOpenActions([...byReview.keys()], reader)
  const found = [...byReview].flatMap(([review, ofReview]) => {
    const own = { lines: linesByReview.get(review) ?? [] }
    const texts = [...linesOf(own, ...SEARCHED).map(({ text }) => text), ...ofReview.map(({ note }) => note)]
    const match = matchLines(texts.filter(Boolean), wanted, entries)
    if (!match) return []
    const openActions = actions.get(review) ?? []
    const { text, isClose, shared: sharedWords } = match
    return { incident: ofReview[0] as Incident, text, isClose, sharedWords, openActions }
  })
  return found.reverse().sort((a, b) => Number(b.isClose) - Number(a.isClose) || b.sharedWords - a.sharedWords)
}

/** One incident of each review whose notes or lines have one of an alert's names, the latest first. */
export async function findNaming(names: readonly string[], reader: Reader): Promise<Incident[]> {
  const isNaming = (text: string): boolean => names.some((name) => hasName(text, name))
  const { incidents, lines } = await loadSearched(isNaming, reader)
  const reviews = new Set(lines.map(({ review }) => review))
  const naming = incidents.filter(({ review, note }) => reviews.has(review) || isNaming(note))
  return [...new Map(naming.map((each) => [each.review, each])).values()].reverse()
}

const MOST_ACTIONS = 2

/** Such as "#1 on web, 20 August 2027, 18 minutes: connection saturation. 1 action is still open: add a pool (Ben)." */
export function similarText({ incident, text, openActions }: Similar, reader: Reader): string {
  const facts = [
    incidentName(incident, reader),
    fullDateText(startOf(incident), reader.clock.zone),
    durationText(incident, reader.now),
    ...(incident.isLogged ? [] : ['unconfirmed']),
    ...(incident.counts === 'yes' ? [] : [incident.counts]),
  ]
  const what = withStop(compact([facts.join(', '), shortened(oneLine(text), 140)]).join(': '))
  if (openActions.length === 0) return what
  const named = openActions
    .slice(0, MOST_ACTIONS)
    .map((action) => lineText({ ...action, text: shortened(oneLine(action.text), 100) }, reader))
  const count = `${plural(openActions.length, 'action is', 'actions are')} still open`
  return `${what} ${count}${openActions.length > MOST_ACTIONS ? ', such as' : ''}: ${listText(named)}.`
}
