// Finds the incident or the review that a command means, and names incidents in replies.
//
// "/slo edit 3 57m" names #3. "/slo edit 57m" means the thread's incident, or else the latest.

import { type Call, sloCall, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { MOST_BUTTONS } from '../../core/replies/layout.ts'
import { listText } from '../../lib/format/text.ts'
import { distinctRows } from '../../lib/lists.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { count } from '../../values/simple-kinds.ts'
import { nameKey, oneTeamsSlos } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import type { Turn } from '../record/confirmation.ts'
import { figuresText, incidentName, serviceOf } from '../record/describe.ts'
import { mayWriteIncident } from '../record/permissions.ts'
import {
  asSeen,
  findIncidents,
  hasOutageOutOfSight,
  hereOf,
  incidentsOn,
  inOrder,
  loadFollowed,
  loadReview,
  type Reader,
  type SeenReview,
  threadReview,
} from '../record/reader.ts'
import { BY_ID, idIn, shownRefOf } from '../record/refs.ts'
import { mayOverlap, startOf } from '../record/size.ts'
import { sloMeant, usualSlos } from '../slos/choose.ts'
import { incidentNumber, sloName } from '../slos/options.ts'
import { withRangesListed } from './entries/parse/names.ts'

export const WHICH = {
  incident: optional(incidentNumber, '"last", its number or its day'),
  name: optional(sloName, 'Of which SLO'),
}
export const NTH = optional(
  count('outage', 1, 100, '/slo edit nth=2 end=15:10'),
  "Which of the review's outages, from 1",
)

export interface Which {
  readonly incident?: string | undefined
  readonly name?: string | undefined
  readonly nth?: number | undefined
}

const EXAMPLE = '/slo incidents'
const MOST_OFFERED = 5
/** Enough of the latest incidents to find one that the asker may see. */
const LOOKED_AT = 50

/** The value of `incident` for a button. It means the same in any channel, and after the incident has moved. */
export const refOf = ({ id }: Pick<Incident, 'id'>): string => `${BY_ID}${id}`

export const listedIncidents = (incidents: readonly Incident[], reader: Reader): string =>
  listText(incidents.map((incident) => incidentName(incident, reader)))

/** Lists incidents by name, each with its figures in brackets. */
export const listedWithFigures = (incidents: readonly Incident[], reader: Reader): string =>
  listText(incidents.map((incident) => `${incidentName(incident, reader)} (${figuresText(incident, reader.clock)})`))

/** Asks which of these incidents is meant, and offers `call` for each. */
export function whichIncident(
  incidents: readonly Incident[],
  call: Call,
  reader: Reader,
  question = 'Which incident do you mean?',
): Refusal {
  const choices = incidents.slice(-MOST_OFFERED).map((each) => ({
    label: `${incidentName(each, reader)}, ${figuresText(each, reader.clock)}`.slice(0, 75),
    call: withArguments(call, { incident: shownRefOf(each), name: undefined, nth: undefined }),
  }))
  return new Refusal('which-outage', question, EXAMPLE).offering(choices)
}

const noIncident = (what: string): Refusal => new Refusal('no-incident', `I have no incident ${what} here.`, EXAMPLE)

/** Whether it's on the SLO or the service of this name. */
function isOn(incident: Incident, name: string | undefined, reader: Reader): boolean {
  if (name === undefined) return true
  const slos = oneTeamsSlos(name, reader.slos)
  return (
    slos.some(({ id }) => id === incident.slo) ||
    (slos.length !== 1 && nameKey(serviceOf(incident, reader)) === nameKey(name))
  )
}

/**
 * The stored incidents that a number may mean, removed ones too. Before 3.0 each channel had its own numbers, so this channel's wins,
 * even if it's gone.
 */
export async function withNumber(number: number, name: string | undefined, reader: Reader): Promise<Incident[]> {
  const { viewer, workspace, queries } = reader
  const all = asSeen(await queries.find('incident', { workspace, number }), reader)
  const matching = all.filter((each) => isOn(each, name, reader))
  const byHome = [hereOf(viewer), viewer.place].map((home) => matching.filter(({ place }) => place === home))
  return byHome.find(({ length }) => length > 0) ?? matching
}

export const numberIn = (typed: string | undefined): number | undefined =>
  /^#?\d{1,9}$/.test(typed ?? '') ? Number(typed?.replace('#', '')) : undefined

const slosFor = (name: string | undefined, reader: Reader): readonly SloRow[] =>
  name === undefined ? usualSlos(reader.slos, reader.viewer.place) : oneTeamsSlos(name, reader.slos)

/** The incidents that began on a day or in a period such as "yesterday": those on the SLOs meant, and the reports from here. */
async function startedIn(typed: string, name: string | undefined, turn: Turn): Promise<Incident[]> {
  const { from, to } = await readPeriod(typed, turn.context, turn.clock.zone)
  const [onSlos, reported] = await Promise.all([
    incidentsOn(turn, slosFor(name, turn), from, to),
    findIncidents(turn, { toldIn: turn.viewer.place, isLogged: false }),
  ])
  const all = distinctRows([...onSlos, ...reported])
  return inOrder(all.filter((each) => isOn(each, name, turn) && startOf(each) >= from && startOf(each) < to))
}

/** The channel's incidents, or those on the named SLO, with the one that was reported last first. */
async function latestReported(name: string | undefined, reader: Reader): Promise<Incident[]> {
  const ids = slosFor(name, reader).map(({ id }) => id)
  const all = await reader.queries.latestIncidents(reader.workspace, reader.viewer.place, ids, LOOKED_AT)
  return all.flatMap((each) => asSeen([each], reader)).filter((each) => isOn(each, name, reader))
}

/** The one that began last. A command's "last" is the one that was reported last, which may be an old outage. */
export async function latestToHappen(name: string | undefined, reader: Reader): Promise<Incident | undefined> {
  const reported = await latestReported(name, reader)
  if (reported.length === 0) return undefined
  const later = await incidentsOn(reader, slosFor(name, reader), Math.max(...reported.map(startOf)), reader.now)
  return inOrder([...reported, ...later]).at(-1)
}

const isLast = (text: string): boolean => text.toLowerCase() === 'last'

/** Looks incidents up by a button's id, a number, "last" or a day. Throws a Refusal for any other text. */
async function matchingIncidents(text: string, name: string | undefined, turn: Turn): Promise<Incident[]> {
  const number = numberIn(text)
  if (text.startsWith(BY_ID)) return findIncidents(turn, { id: idIn(text) })
  if (number !== undefined) return (await withNumber(number, name, turn)).filter(({ isRemoved }) => !isRemoved)
  if (isLast(text)) return (await latestReported(name, turn)).slice(0, 1)
  if (valuesIn(text).some((value) => namesDay(value) || value.kind === 'period')) return startedIn(text, name, turn)
  const message = `I can't tell which incident ${quoted(text)} is. Give its number, its day or "last".`
  throw new Refusal('no-incident', message, EXAMPLE)
}

/** The incidents that a value such as "3", "last" or "yesterday" may mean. Throws a Refusal if there are none. */
export async function incidentsNamed(text: string, name: string | undefined, turn: Turn): Promise<Incident[]> {
  const incidents = await matchingIncidents(text, name, turn)
  if (incidents.length > 0) return incidents
  if (text.startsWith(BY_ID)) throw new Refusal('changed-since', 'That incident has been removed since.')
  // This throws the better refusal if the name is what's wrong.
  if (name !== undefined && turn.slos.length > 0) sloMeant(name, turn)
  const number = numberIn(text)
  if (number !== undefined) throw noIncident(name === undefined ? `#${number}` : `#${number} on ${name}`)
  throw noIncident(isLast(text) ? 'yet' : `for ${quoted(text)}`)
}

/** The latest incident, or several if it's somebody else's and the asker has just reported one too. */
async function latestFor(name: string | undefined, isChange: boolean, reader: Reader): Promise<Incident[]> {
  const [last, ...earlier] = await latestReported(name, reader)
  if (!last) throw noIncident('yet')
  const { person } = reader.context.asker
  const askersRecent = earlier.find(({ author, toldAt }) => author === person && reader.now - toldAt < HOUR_MS)
  return isChange && askersRecent && last.author !== person ? [askersRecent, last] : [last]
}

/** Whether it's on the channel's own SLO, or was reported there. */
export const isChannels = ({ place, toldIn }: Incident, { viewer }: Reader): boolean =>
  place === viewer.place || toldIn === viewer.place

/** The thread's incidents that a command without `incident` means. Throws a Refusal if `nth` is beyond them. */
async function threadIncidents({ incident, name, nth }: Which, turn: Turn): Promise<Incident[]> {
  const all = incident === undefined ? ((await threadReview(turn))?.incidents ?? []) : []
  const named = all.filter((each) => isOn(each, name, turn))
  if (nth === undefined || all.length === 0) return named
  if (nth <= named.length) return named.slice(nth - 1, nth)
  const message = `This review has no outage ${nth}${name === undefined ? '' : ` on ${name}`}.`
  throw new Refusal('no-incident', message, '/slo review')
}

const namedOrLatest = ({ incident = 'last', name }: Which, isChange: boolean, turn: Turn): Promise<Incident[]> =>
  isLast(incident) ? latestFor(name, isChange, turn) : incidentsNamed(incident, name, turn)

/** The incidents that a question may mean, at least one. */
export async function candidatesFor(which: Which, turn: Turn): Promise<readonly Incident[]> {
  const ofThread = await threadIncidents(which, turn)
  return ofThread.length > 0 ? ofThread : namedOrLatest(which, false, turn)
}

/** Whether a change could be made to an incident. */
export type Fits = (incident: Incident) => boolean

const OF_OTHERS = "Which incident do you mean? I won't guess at another team's."

/** The incidents that a change may mean. Rather than guess at another team's, throws a Refusal that offers `call` for those that fit. */
export async function candidatesToChange(
  which: Which,
  call: Call,
  turn: Turn,
  fits: Fits = () => true,
): Promise<readonly Incident[]> {
  const ofThread = await threadIncidents(which, turn)
  if (ofThread.length > 0) return ofThread
  const candidates = await namedOrLatest(which, true, turn)
  const isExact =
    which.name !== undefined || numberIn(which.incident) !== undefined || which.incident?.startsWith(BY_ID)
  if (isExact || candidates.every((each) => isChannels(each, turn))) return candidates
  const recent = namesOne(which) ? [] : await latestReported(undefined, turn)
  const channelsLatest = recent.filter((each) => isChannels(each, turn)).slice(0, 1)
  const likeliest = distinctRows([...candidates, ...channelsLatest, ...recent]).filter(fits)
  throw whichIncident(likeliest.slice(0, MOST_BUTTONS), call, turn, OF_OTHERS)
}

const namesOne = ({ incident = 'last' }: Which): boolean => !isLast(incident)

const ALL_OF_IT =
  'The last report here lay within a known incident, so I kept no outage for it. Do you mean to change this whole incident?'

const GONE = "This thread's incident has been removed, or joined with another. Which one do you mean?"

/** Asks before a change if the thread's own incident is gone, since the latest may be about something else. */
async function checkNotGone({ incident, name }: Which, call: Call, turn: Turn): Promise<void> {
  const ofThread = incident === undefined ? await threadReview(turn) : undefined
  if (!ofThread || ofThread.incidents.length > 0) return
  const rows = await turn.queries.find('incident', { workspace: turn.workspace, review: ofThread.review.id })
  const gone = rows.filter((each) => each.isRemoved && isOn(each, name, turn))
  if (gone.length === 0) return
  const recent = await latestReported(name, turn)
  const successors = recent.filter((each) =>
    gone.some((removed) => removed.slo === each.slo && mayOverlap(removed, each)),
  )
  const likeliest = [...new Set([...successors, ...recent])].slice(0, MOST_OFFERED)
  if (likeliest.length > 0) throw whichIncident(likeliest, call, turn, GONE)
}

/** The one incident that a command means. Throws a Refusal that offers `call` for each if several fit. */
export async function findIncident(
  which: Which,
  call: Call,
  turn: Turn,
  { isChange = false, fits }: { isChange?: boolean; fits?: Fits } = {},
): Promise<Incident> {
  const mayChange: Fits = (each) => mayWriteIncident(each, turn) && (fits?.(each) ?? true)
  if (isChange) await checkNotGone(which, call, turn)
  const candidates = await (isChange ? candidatesToChange(which, call, turn, mayChange) : candidatesFor(which, turn))
  if (candidates.length > 1) throw whichIncident(candidates, call, turn)
  if (isChange && turn.context.thread.hasUnsavedReport && !namesOne(which)) {
    throw whichIncident(candidates, call, turn, ALL_OF_IT)
  }
  return candidates[0] as Incident
}

/** The review for the number of an incident that was joined with another. Undefined for any other value. */
async function joinedReview({ incident, name }: Which, turn: Turn): Promise<SeenReview | undefined> {
  const number = numberIn(incident)
  const [gone, other] = number === undefined ? [] : await withNumber(number, name, turn)
  const seen = gone?.isRemoved && !other ? await loadFollowed(turn, gone.review) : undefined
  return seen?.incidents.length ? seen : undefined
}

/**
 * The one review that a list such as "1, 2" shares. Undefined for anything but a list. Throws a Refusal that offers to join different
 * ones.
 */
async function listedReview({ incident = '', name }: Which, turn: Turn): Promise<SeenReview | undefined> {
  const numbers = listedNumbers(incident) ?? []
  if (numbers.length < 2 || valuesIn(incident).some(namesDay)) return undefined
  const incidents = (await Promise.all(numbers.map((item) => incidentsNamed(item, name, turn)))).flat()
  const [review = '', secondReview] = new Set(incidents.map((item) => item.review))
  if (secondReview === undefined) return loadReview(turn, review)
  const names = listedIncidents(incidents, turn)
  throw new Refusal('which-outage', `${names} don't have the same review. Were they one outage?`, EXAMPLE).offering([
    { label: 'Join them', call: sloCall('join', { incident: numbers.join(', '), name }) },
  ])
}

/** The review that a command means. A thread's may have no incident yet. */
export async function findReview(
  which: Which,
  call: Call,
  turn: Turn,
  { isChange = false } = {},
): Promise<SeenReview> {
  const ofThread = which.incident === undefined && which.name === undefined ? await threadReview(turn) : undefined
  if (ofThread && ofThread.incidents.length + ofThread.entries.length > 0) return ofThread
  if (ofThread && (await hasOutageOutOfSight(ofThread, turn))) {
    throw new Refusal('not-here', "I can't show this thread's incident here any more.", EXAMPLE)
  }
  if (isChange) await checkNotGone(which, call, turn)
  // For reading, a list of numbers or the number of an incident that was joined with another can name a review too.
  const joined = isChange ? undefined : ((await listedReview(which, turn)) ?? (await joinedReview(which, turn)))
  if (joined) return joined
  const candidates = await (isChange ? candidatesToChange(which, call, turn) : candidatesFor(which, turn))
  if (new Set(candidates.map(({ review }) => review)).size > 1) throw whichIncident(candidates, call, turn)
  return (await loadReview(turn, (candidates[0] as Incident).review)) as SeenReview
}

const JOINTS = ['and', '&', 'to', 'thru', 'through']

export const isOfNumberList = (word: string): boolean => JOINTS.includes(word) || /^[#\d,.–-]+$/.test(word)

/** Parses a list such as "1, 2", "#1 and #4" or "1-3". Undefined for anything else, such as a day. */
export function listedNumbers(text: string): string[] | undefined {
  const numbers = withRangesListed(text.replaceAll('#', ''))
    .split(/[\s,&]+/)
    .filter((word) => word !== '' && word !== 'and')
  const isList = numbers.length > 0 && numbers.every((word) => /^\d{1,9}$/.test(word))
  return isList ? [...new Set(numbers)] : undefined
}
