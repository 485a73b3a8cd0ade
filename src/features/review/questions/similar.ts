// Finds the team's earlier incidents that a text describes, also under the library's other names for the same thing.
//
// The store picks the texts that hold any of the words, and MiniSearch ranks their incidents. No index outlives a search, so a line
// that was dropped, or added on another replica, is never out of date.

import MiniSearch from 'minisearch'
import type { Concept } from '../../../content/entry.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Clock } from '../../../declarations/values.ts'
import { audienceOf } from '../../../store/audience.ts'
import type { IncidentKey } from '../../../store/reviews.ts'
import type { ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import type { Period } from '../../../values/period.ts'
import { keywords, patternsOf } from '../../../values/review/keywords.ts'
import { CAUSES } from '../../../values/review/kinds.ts'
import { withStore } from '../../slo/command-context.ts'
import { onDayText } from '../../slo/incident-time.ts'
import { exclusiveEnd, incidentLength } from '../../slo/ledger.ts'
import { isShown, loadUnplannedIncidents } from '../record/load.ts'
import { linesOfKind, type Review } from '../record/review.ts'
import { minutesText, shortened, withStop } from '../views/wording.ts'
import { entryFor } from './failures.ts'

export interface Similar {
  readonly slo: SloRow
  readonly incident: Incident
  /** The incident's note or review line that best fits the query. */
  readonly text: string
  /** The incident's actions that are still open. */
  readonly open: readonly ReviewLine[]
  /** Whether the incident names the same failure as the query, or has most of the query's words. */
  readonly isClose: boolean
  /** How many of the query's words the incident has. */
  readonly shared: number
}

/** Words that any incident, or any question about the past, may have. */
const COMMON = new Set(
  keywords(`incident outage issue problem trouble grief error fail failure broke broken service system prod production user customer request
    cause caused root due related involving happen occur seen see hit bit bitten bite burned took taken take gave given screwed knocked went came come ran time times
    previous previously earlier past prior history record recorded ledger log logged similar repeat recurring familiar already anything something anyone else search find look
    check remember recall feel feeling swear sure ring bell ask going today yesterday week month year ago back pattern deja vu didn haven hasn wasn isn
    monday tuesday wednesday thursday friday saturday sunday two started often mention`),
)
const MOST_WORDS = 12
const MOST_TEXTS = 150
const MOST_FOUND = 3

/** The words of a text that can tell one incident from another. */
export function searchWords(text: string, slos: readonly SloRow[]): readonly string[] {
  const names = new Set(slos.flatMap(({ name }) => keywords(name)))
  return [...new Set(keywords(text))]
    .filter((word) => word.length > 1 && !/^\d\d?$/.test(word) && !COMMON.has(word) && !names.has(word))
    .slice(0, MOST_WORDS)
}

/** The entries that a text names or describes, each with the keywords of its names. */
function findEntries(text: string, context: Context): readonly { entry: Concept; names: readonly string[][] }[] {
  const named = context.library.mentioned(text).flatMap((id) => context.library.concept(id) ?? [])
  return [...new Set([entryFor(text, context) ?? [], named].flat())].slice(0, 2).map((entry) => ({
    entry,
    names: [entry.title, ...entry.aliases]
      .map(keywords)
      .filter((name) => name.some((word) => !COMMON.has(word)))
      .slice(0, 10),
  }))
}

/** Finds the few incidents that best fit the query, leaving out those in `except`. */
export async function findSimilar(
  query: string,
  slos: readonly SloRow[],
  except: readonly IncidentKey[],
  context: Context,
  within?: Period,
): Promise<readonly Similar[]> {
  const wanted = searchWords(query, slos)
  if (wanted.length === 0 || slos.length === 0) return []
  const audience = audienceOf(context.asker)
  const { workspace, place } = audience
  const entries = findEntries(query, context)
  const others = entries.flatMap(({ names }) => names).filter((name) => !name.some((word) => wanted.includes(word)))
  const patterns = new Set([
    ...wanted.flatMap(patternsOf),
    ...others.map((name) => name.map((word) => patternsOf(word)[0]).join('%')),
  ])
  const texts = await withStore(context, ({ reviews }) =>
    reviews.containing(
      { ...audience, slos },
      [...patterns].map((each) => `%${each}%`),
      MOST_TEXTS,
    ),
  )

  const incidentId = (key: IncidentKey): string => `${key.place} ${key.number}`
  /**
   * Returns the text to index for a passage, which is its keywords plus a token for each library entry that it names.
   */
  const indexed = (passage: string): string => {
    // "Autovacuum" is found by "vacuum".
    const words = keywords(passage).map((word) => wanted.find((each) => each.length > 4 && word.endsWith(each)) ?? word)
    const all = ` ${words.join(' ')} `
    return (
      all +
      entries
        .flatMap(({ entry, names }) =>
          names.some((name) => all.includes(` ${name.join(' ')} `)) ? `=${entry.id}` : [],
        )
        .join(' ')
    )
  }
  const byIncident = Map.groupBy(
    texts.map((each) => ({ ...each, words: indexed(each.text) })),
    incidentId,
  )
  for (const key of except) byIncident.delete(incidentId(key))
  const inPeriod =
    within &&
    (await loadUnplannedIncidents(slos, within.from, exclusiveEnd(within), context)).map(({ slo, incident }) =>
      incidentId({ place: slo.place, number: incident.number }),
    )
  for (const id of byIncident.keys()) if (inPeriod && !inPeriod.includes(id)) byIncident.delete(id)
  const index = new MiniSearch({ fields: ['cause', 'other'], tokenize: (field) => field.split(' ') })
  for (const [id, passage] of byIncident) {
    const { cause = [], other = [] } = Object.groupBy(passage, ({ kind }) =>
      kind === 'incident' || CAUSES.includes(kind) ? 'cause' : 'other',
    )
    index.add({
      id,
      cause: cause.map((each) => each.words).join(' '),
      other: other.map((each) => each.words).join(' '),
    })
  }
  const hits = index.search([...wanted, ...entries.map(({ entry }) => `=${entry.id}`)].join(' '), {
    boost: { cause: 3 },
  })
  const isNamedOnly = entries.some(({ names }) => names.some((name) => wanted.every((word) => name.includes(word))))
  const ranked = hits
    .map(({ id, queryTerms, score }) => {
      const shared = queryTerms.filter((term) => wanted.includes(term)).length
      const same = entries.filter(({ entry }) => queryTerms.includes(`=${entry.id}`))
      const isClose = same.some(({ entry }) => entry.kind === 'failure' || isNamedOnly) || shared > wanted.length / 2
      return { id: id as string, queryTerms, score, shared, isClose }
    })
    .sort((a, b) => Number(b.isClose) - Number(a.isClose))
  const [top] = ranked
  const best = ranked
    .filter(({ isClose, score }) => (top?.isClose ? isClose : score > (top?.score ?? 0) / 2))
    .slice(0, MOST_FOUND)

  return withStore(context, async (store) => {
    const found = best.map(async ({ id, queryTerms, shared, isClose }): Promise<Similar[]> => {
      const matched = (each: { words: string }): number =>
        queryTerms.filter((term) => each.words.split(' ').includes(term)).length
      const [passage] = (byIncident.get(id) ?? []).sort((a, b) => matched(b) - matched(a))
      const incident = passage && (await store.slos.incident(workspace, passage.place, passage.number))
      const slo = slos.find((each) => each.place === incident?.place && each.key === incident.slo)
      if (!passage || !incident || !slo) return []
      const lines = await store.reviews.lines({ workspace, place, review: '' }, [passage])
      const open = lines.filter((line) => isShown(line, context.asker) && line.kind === 'action' && !line.done)
      return [{ slo, incident, text: passage.text, open, isClose, shared }]
    })
    return (await Promise.all(found)).flat()
  })
}

/** Joins a review's cause lines and its incidents' notes into one text. */
export const joinedCauses = (review: Review): string =>
  [...linesOfKind(review, ...CAUSES).map((line) => line.text), ...review.incidents.map((incident) => incident.note)]
    .filter(Boolean)
    .join('. ')

/**
 * Describes an earlier incident and its open actions, as in "on 20 Aug: 18 minutes on web (#1), connection saturation."
 */
export function similarText(
  { slo, incident, text, open }: Omit<Similar, 'isClose' | 'shared'>,
  clock: Clock,
  day = onDayText(incident.startsAt, clock),
): string {
  const what = `${day}: ${minutesText(incidentLength(incident, clock.now.epochMilliseconds))} on ${slo.name} (#${incident.number})${text && `, ${shortened(text, 140)}`}`
  const actions = open.slice(0, 2).map((line) => shortened(line.text.replace(/\.$/, ''), 70))
  const count = open.length === 1 ? 'One of its actions is' : `${open.length} of its actions are`
  return `${withStop(what)}${open.length > 0 ? ` ${count} still open${open.length > 2 ? ', such as' : ':'} ${withStop(actions.join('; '))}` : ''}`
}
