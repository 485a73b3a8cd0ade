// Finds the incident or the review that a command means: the one that it names, or else the thread's, or else the latest.

import { type Call, sloCall, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { MOST_BUTTONS } from '../../core/replies/layout.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { readPeriod } from '../../values/asked-period.ts'
import { count } from '../../values/literals.ts'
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
import { usualSlos } from '../slos/choose.ts'
import { sloMeant } from '../slos/meant.ts'
import { incidentNumber, sloName } from '../slos/options.ts'
import { listedNumbers } from './number-list.ts'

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
  const found = all.filter((each) => isOn(each, name, reader))
  const own = [hereOf(viewer), viewer.place].map((home) => found.filter(({ place }) => place === home))
  return own.find(({ length }) => length > 0) ?? found
}

const byNumber = async (number: number, name: string | undefined, reader: Reader): Promise<Incident[]> =>
  (await withNumber(number, name, reader)).filter(({ isRemoved }) => !isRemoved)

export const numberIn = (given: string | undefined): number | undefined =>
  /^#?\d{1,9}$/.test(given ?? '') ? Number(given?.replace('#', '')) : undefined

const slosFor = (name: string | undefined, reader: Reader): readonly SloRow[] =>
  name === undefined ? usualSlos(reader.slos, reader.viewer.place) : oneTeamsSlos(name, reader.slos)

async function byDay(given: string, name: string | undefined, turn: Turn): Promise<Incident[]> {
  const { from, to } = await readPeriod(given, turn.context, turn.clock.zone)
  const [onSlos, reported] = await Promise.all([
    incidentsOn(turn, slosFor(name, turn), from, to),
    findIncidents(turn, { toldIn: turn.viewer.place, isLogged: false }),
  ])
  const all = [...new Map([...onSlos, ...reported].map((each) => [each.id, each])).values()]
  return inOrder(all.filter((each) => isOn(each, name, turn) && startOf(each) >= from && startOf(each) < to))
}

/** Those that were reported last, the latest first. */
async function latest(name: string | undefined, reader: Reader): Promise<Incident[]> {
  const ids = slosFor(name, reader).map(({ id }) => id)
  const all = await reader.queries.latestIncidents(reader.workspace, reader.viewer.place, ids, LOOKED_AT)
  return all.flatMap((each) => asSeen([each], reader)).filter((each) => isOn(each, name, reader))
}

/** The one that began last. A command's "last" is the one that was reported last, which may be an old outage. */
export async function latestToHappen(name: string | undefined, reader: Reader): Promise<Incident | undefined> {
  const reported = await latest(name, reader)
  if (reported.length === 0) return undefined
  const later = await incidentsOn(reader, slosFor(name, reader), Math.max(...reported.map(startOf)), reader.now)
  return inOrder([...reported, ...later]).at(-1)
}

/** The incidents that a value of `incident` may mean. Throws a Refusal if there are none. */
export async function incidentsNamed(given: string, name: string | undefined, turn: Turn): Promise<Incident[]> {
  const number = numberIn(given)
  let found: Incident[]
  if (given.startsWith(BY_ID)) found = await findIncidents(turn, { id: idIn(given) })
  else if (number !== undefined) found = await byNumber(number, name, turn)
  else if (given.toLowerCase() === 'last') found = (await latest(name, turn)).slice(0, 1)
  else if (valuesIn(given).some((value) => namesDay(value) || value.kind === 'period'))
    found = await byDay(given, name, turn)
  else
    throw new Refusal(
      'no-incident',
      `I can't tell which incident ${quoted(given)} is. Give its number, its day or "last".`,
      EXAMPLE,
    )
  if (found.length > 0) return found
  if (given.startsWith(BY_ID)) throw new Refusal('changed-since', 'That incident has been removed since.')
  if (name !== undefined && turn.slos.length > 0) sloMeant(name, turn)
  if (number !== undefined) throw noIncident(name === undefined ? `#${number}` : `#${number} on ${name}`)
  throw noIncident(given.toLowerCase() === 'last' ? 'yet' : `for ${quoted(given)}`)
}

/** The latest incident, or several if it's somebody else's and the asker has just reported one too. */
async function latestFor(name: string | undefined, isChange: boolean, reader: Reader): Promise<Incident[]> {
  const [last, ...earlier] = await latest(name, reader)
  if (!last) throw noIncident('yet')
  const { person } = reader.context.asker
  const own = earlier.find(({ author, toldAt }) => author === person && reader.now - toldAt < HOUR_MS)
  return isChange && own && last.author !== person ? [own, last] : [last]
}

/** Whether it's on the channel's own SLO, or was reported there. */
export const isChannels = ({ place, toldIn }: Incident, { viewer }: Reader): boolean =>
  place === viewer.place || toldIn === viewer.place

interface Candidates {
  /** At least one. */
  readonly found: readonly Incident[]
  /** They're another team's, and only "last" or a day has led to them. */
  readonly isGuess: boolean
}

async function lookUp({ incident, name, nth }: Which, isChange: boolean, turn: Turn): Promise<Candidates> {
  const isExact = name !== undefined || numberIn(incident) !== undefined || incident?.startsWith(BY_ID)
  const guessed = (found: readonly Incident[]): Candidates => ({
    found,
    isGuess: !isExact && !found.every((each) => isChannels(each, turn)),
  })
  if (incident !== undefined && incident.toLowerCase() !== 'last')
    return guessed(await incidentsNamed(incident, name, turn))
  const ofThread = incident === undefined ? ((await threadReview(turn))?.incidents ?? []) : []
  const named = ofThread.filter((each) => isOn(each, name, turn))
  if (nth !== undefined && ofThread.length > 0) {
    const missing = `This review has no outage ${nth}${name === undefined ? '' : ` on ${name}`}.`
    if (nth > named.length) throw new Refusal('no-incident', missing, '/slo review')
    return { found: named.slice(nth - 1, nth), isGuess: false }
  }
  return named.length > 0 ? { found: named, isGuess: false } : guessed(await latestFor(name, isChange, turn))
}

/** The incidents that a question may mean, at least one. */
export const candidatesFor = async (which: Which, turn: Turn): Promise<readonly Incident[]> =>
  (await lookUp(which, false, turn)).found

/** Whether a change could be made to an incident. */
export type Fits = (incident: Incident) => boolean

const OF_OTHERS = "Which incident do you mean? I won't guess at another team's."

/** The same for a change. Throws a Refusal that offers `call`, for those that fit, rather than guess at another team's incident. */
export async function candidatesToChange(
  which: Which,
  call: Call,
  turn: Turn,
  fits: Fits = () => true,
): Promise<readonly Incident[]> {
  const { found, isGuess } = await lookUp(which, true, turn)
  if (!isGuess) return found
  const others = namesOne(which) ? [] : await latest(undefined, turn)
  const own = others.filter((each) => isChannels(each, turn)).slice(0, 1)
  const likeliest = new Map([...found, ...own, ...others].map((each) => [each.id, each]))
  throw whichIncident([...likeliest.values()].filter(fits).slice(0, MOST_BUTTONS), call, turn, OF_OTHERS)
}

const namesOne = ({ incident = 'last' }: Which): boolean => incident.toLowerCase() !== 'last'

const ALL_OF_IT =
  'The last report here lay within a known incident, so I kept no outage for it. Do you mean to change this whole incident?'

const GONE = "This thread's incident has been removed, or joined with another. Which one do you mean?"

/** Asks before a change if the thread's own incident is gone, since the latest may be about something else. */
async function checkNotGone({ incident, name }: Which, call: Call, turn: Turn): Promise<void> {
  const own = incident === undefined ? await threadReview(turn) : undefined
  if (!own || own.incidents.length > 0) return
  const rows = await turn.queries.find('incident', { workspace: turn.workspace, review: own.review.id })
  const gone = rows.filter((each) => each.isRemoved && isOn(each, name, turn))
  if (gone.length === 0) return
  const all = await latest(name, turn)
  const heirs = all.filter((each) => gone.some((it) => it.slo === each.slo && mayOverlap(it, each)))
  const likeliest = [...new Set([...heirs, ...all])].slice(0, MOST_OFFERED)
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
  const found = await (isChange ? candidatesToChange(which, call, turn, mayChange) : candidatesFor(which, turn))
  if (found.length > 1) throw whichIncident(found, call, turn)
  if (isChange && turn.context.thread.hasUnsavedReport && !namesOne(which))
    throw whichIncident(found, call, turn, ALL_OF_IT)
  return found[0] as Incident
}

/** The number of an incident that was joined with another still opens their review. */
async function joinedReview({ incident, name }: Which, turn: Turn): Promise<SeenReview | undefined> {
  const number = numberIn(incident)
  const [gone, other] = number === undefined ? [] : await withNumber(number, name, turn)
  const seen = gone?.isRemoved && !other ? await loadFollowed(turn, gone.review) : undefined
  return seen?.incidents.length ? seen : undefined
}

/** Several numbers name a review if they all have the same. Undefined for anything but a list. */
async function listedReview({ incident = '', name }: Which, turn: Turn): Promise<SeenReview | undefined> {
  const numbers = listedNumbers(incident) ?? []
  if (numbers.length < 2 || valuesIn(incident).some(namesDay)) return undefined
  const found = (await Promise.all(numbers.map((each) => incidentsNamed(each, name, turn)))).flat()
  const [review = '', other] = new Set(found.map((each) => each.review))
  if (other === undefined) return loadReview(turn, review)
  const names = listText(found.map((each) => incidentName(each, turn)))
  throw new Refusal('which-outage', `${names} don't have the same review. Were they one outage?`, EXAMPLE).offering([
    { label: 'Join them', call: sloCall('join', { incident: numbers.join(', '), name }) },
  ])
}

/** The review that a command means. A thread's may have no incident yet. */
export async function findReview(which: Which, call: Call, turn: Turn, { isChange = false } = {}): Promise<SeenReview> {
  const own = which.incident === undefined && which.name === undefined ? await threadReview(turn) : undefined
  if (own && own.incidents.length + own.entries.length > 0) return own
  if (own && (await hasOutageOutOfSight(own, turn)))
    throw new Refusal('not-here', "I can't show this thread's incident here any more.", EXAMPLE)
  if (isChange) await checkNotGone(which, call, turn)
  const joined = isChange ? undefined : ((await listedReview(which, turn)) ?? (await joinedReview(which, turn)))
  if (joined) return joined
  const found = await (isChange ? candidatesToChange(which, call, turn) : candidatesFor(which, turn))
  if (new Set(found.map(({ review }) => review)).size > 1) throw whichIncident(found, call, turn)
  return (await loadReview(turn, (found[0] as Incident).review)) as SeenReview
}
