// Picks the SLOs, the outages and the open actions that some messages may be about, of all that a workspace has.

import { asSeen, findEntries, findIncidents, incidentsOn, inOrder, type Reader } from '../../features/record/reader.ts'
import { isRunning, mayOverlap, startOf } from '../../features/record/size.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import type { Entry, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { slosNamedIn } from '../names.ts'
import { RECORD_DAYS } from './reading/request.ts'

export interface Around {
  /** When the conversation began. */
  readonly since: Ms
  /** The reviews that it's known to be about, however old they are. */
  readonly reviews: readonly string[]
  /** Its words. */
  readonly text?: string | undefined
}

export interface Relevant {
  readonly slos: readonly SloRow[]
  /** The most relevant first. */
  readonly recent: readonly Incident[]
  readonly removed: readonly Incident[]
  /** They may be of any age. */
  readonly actions: readonly Entry[]
  /** How many recent outages aren't among them. */
  readonly leftOut: number
}

/** No request has room for more. */
const MOST = { nameCharacters: 2000, ofFocus: 120, running: 10, alongside: 4, others: 30, actions: 100 }
const NEAR_MS = 3 * DAY_MS
const JUST_ENDED_MS = DAY_MS / 8

export const distinctRows = <T extends { readonly id: string }>(rows: readonly T[]): T[] => [
  ...new Map(rows.map((row) => [row.id, row])).values(),
]

/** In order, with the removed ones. */
async function loadRecent(slos: readonly SloRow[], since: Ms, reader: Reader): Promise<Incident[]> {
  const { queries, workspace, viewer, now } = reader
  const from = Math.min(now - RECORD_DAYS * DAY_MS, since - NEAR_MS)
  const [onSlos, withoutSlo, removed] = await Promise.all([
    incidentsOn(reader, slos, from, now + DAY_MS),
    queries.find('incident', { workspace, toldIn: viewer.place, slo: null }),
    queries.find('incident', { workspace, slo: slos.map(({ id }) => id), isRemoved: true }),
  ])
  const others = asSeen([...withoutSlo, ...removed], reader).filter(
    ({ endsAt, expiresAt }) => (endsAt ?? now) >= from && (expiresAt ?? Infinity) > now,
  )
  return inOrder(distinctRows([...onSlos, ...others]))
}

/** Messages may finish an action of any age: one on these SLOs, or one that was written here. */
async function loadOpenActions(slos: readonly SloRow[], reader: Reader): Promise<Entry[]> {
  const incidents = await findIncidents(reader, { slo: slos.map(({ id }) => id) })
  const review = [...new Set(incidents.map((each) => each.review))]
  const lists = await Promise.all([
    findEntries(reader, { kind: 'action', isDone: false, review }),
    findEntries(reader, { kind: 'action', isDone: false, place: reader.viewer.place }),
  ])
  return distinctRows(lists.flatMap((entries) => entries.sort((a, b) => b.addedAt - a.addedAt))).slice(0, MOST.actions)
}

/** The latest first, but those from the time of the messages before all others. */
function nearest(incidents: readonly Incident[], since: Ms, most: number): Incident[] {
  const latest = incidents.toReversed()
  const near = latest.filter((each) => Math.abs(startOf(each) - since) <= NEAR_MS)
  return [...new Set([...near, ...latest])].slice(0, most)
}

function namesThatFit(slos: readonly SloRow[]): SloRow[] {
  let room = MOST.nameCharacters
  return [...new Set(slos)].filter(({ name }) => {
    room -= name.length + 2
    return room >= 0
  })
}

/** Other teams' outages that may be the same as one here: they have just ended, or overlap with a recent one of its own. */
function alongside(others: readonly Incident[], own: readonly Incident[], since: Ms): Incident[] {
  const isNear = (incident: Incident): boolean => Math.abs(startOf(incident) - since) <= NEAR_MS
  const recent = own.filter(isNear)
  const mayBeSame = (other: Incident): boolean =>
    (other.endsAt ?? other.toldAt) >= since - JUST_ENDED_MS ||
    recent.some((each) => each.review !== other.review && mayOverlap(each, other))
  return others.filter(isNear).filter(mayBeSame).slice(-MOST.alongside)
}

/** The channel's own SLOs and those that the messages name come first, then those that are failing, and then recent outages. */
export async function loadRelevant(
  all: readonly SloRow[],
  { since, reviews, text = '' }: Around,
  reader: Reader,
): Promise<Relevant> {
  const { viewer } = reader
  const own = ownSlos({ slos: all, viewer })
  const focus = [...new Set([...slosNamedIn(text, all), ...own])]
  const [found, known, actions] = await Promise.all([
    loadRecent(all, since, reader),
    findIncidents(reader, { review: reviews }),
    loadOpenActions(focus, reader),
  ])
  const isOfFocus = ({ slo, toldIn }: Incident): boolean =>
    slo === null ? toldIn === viewer.place : focus.some(({ id }) => id === slo)
  const {
    ofFocus = [],
    others = [],
    removed = [],
  } = Object.groupBy(found, (each) => {
    if (each.isRemoved) return 'removed'
    return isOfFocus(each) ? 'ofFocus' : 'others'
  })
  // A team's request mustn't grow with the other teams.
  const wanted = others.filter(({ toldIn }) => own.length === 0 || toldIn === viewer.place)
  const recent = distinctRows([
    ...known,
    ...nearest(ofFocus, since, MOST.ofFocus),
    ...others.filter(isRunning).slice(-MOST.running),
    ...alongside(others, ofFocus, since),
    ...nearest(wanted, since, MOST.others),
  ])
  const hit = [...recent, ...others.toReversed()].flatMap(({ slo }) => all.find(({ id }) => id === slo) ?? [])
  const leftOut = distinctRows([...recent, ...ofFocus, ...others]).length - recent.length
  return { slos: namesThatFit([...focus, ...hit, ...all]), recent, removed, actions, leftOut }
}
