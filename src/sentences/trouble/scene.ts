// What a statement is read against: the thread's review, and the SLOs that it names.

import { isGuest } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { isGuests, openReader, type SeenReview, threadReview } from '../../features/record/reader.ts'
import { isExact, isOpen } from '../../features/record/size.ts'
import { hasSloAtHand, ownSlos } from '../../features/slos/choose.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { mayBePm } from '../../values/clock-time.ts'
import { isSaidToBeDown, neighboursOf } from '../../values/outage/name-place.ts'
import { readReport } from '../../values/outage/report.ts'
import type { OutageReport } from '../../values/outage/types.ts'
import { pointerIn } from '../../values/pointer.ts'
import { rivalsFor, sharedNameOf, slosCalled, withSharedNames } from '../../values/slo-names.ts'
import { reportedNamesIn, sloNamesIn } from '../../values/slo-names-in.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { targetsIn, valuesIn } from '../../values/values.ts'
import type { Split } from './split.ts'
import { instantsOf, statedTimes } from './unplaced.ts'

export interface Scene extends Split {
  /** The whole message with its typos, since entries are kept in its words. */
  readonly typed: string
  readonly turn: Turn
  /** Undefined unless the thread has a review with something in it. */
  readonly review: SeenReview | undefined
  /** The SLOs that the statement names, or else those that the question beside it does. */
  readonly named: readonly SloRow[]
  /** What it names: those SLOs, but a name that fits several only as a service. */
  readonly affected: readonly Affected[]
  /** Whether it may be about a saved SLO. Seeing another team's isn't enough for that. */
  readonly hasSlo: boolean
  /** The review's incidents that it may be about. */
  readonly incidents: readonly Incident[]
  /** Its times, lengths and impacts. */
  readonly report: OutageReport
  /** Whether an incident stands for what the asker tells of it. A guest's only counts in its thread, so it can't for a member. */
  mayStandFor(known: Incident): boolean
}

/** For each name in the text, the SLOs that it may mean. A name that stands twice counts once. */
function namesakesIn(text: string, { slos }: Turn, findNames = reportedNamesIn): (readonly SloRow[])[] {
  const groups = findNames(text, withSharedNames(slos)).map(({ from, to }) => slosCalled(text.slice(from, to), slos))
  const byFirstSlo = new Map(groups.filter((group) => group.length > 0).map((group) => [group[0], group]))
  return [...byFirstSlo.values()]
}

/** An outage on this SLO. With null, it may be on any of the channel's. */
export const onSlo = (slo: string | null): Affected => ({ slo, service: null, objective: null })

/** The SLO, if there's just one that can be meant. */
export const onOnlySlo = ([only, other]: readonly SloRow[]): Affected => onSlo(only && !other ? only.id : null)

/** What one name stands for: its SLO, or only a service if it fits several. */
const affectedBy = (slos: readonly SloRow[]): Affected =>
  slos.length > 1 ? { ...onSlo(null), service: sharedNameOf(slos) ?? null } : onOnlySlo(slos)

/** The channel's own SLO, if only other teams' are named but "we" are down too, as in "we were down because checkout was". */
function ownBeside(stated: string, named: readonly SloRow[], turn: Turn): Affected[] {
  const channelSlos = ownSlos(turn)
  const from = ` ${stated.toLowerCase()} `.indexOf(' we ')
  const areWeDown = from >= 0 && isSaidToBeDown(neighboursOf(stated, { from, to: from + 'we'.length }))
  const namesOnlyOthers = named.length > 0 && named.every(({ isOthers }) => isOthers)
  return channelSlos.length > 0 && areWeDown && namesOnlyOthers ? [onOnlySlo(channelSlos)] : []
}

/** The targets in a statement and their window, as in "99.9 over 30 days". They're no part of an outage. */
export function objectiveIn(stated: string): readonly ScannedValue[] {
  const targets = targetsIn(stated)
  const window = valuesIn(stated).find(
    ({ kind, value }) => kind === 'period' || (kind === 'length' && value >= DAY_MS / 1000),
  )
  return targets.length > 0 && window ? [...targets, window] : targets
}

/** The review's incident that a statement is about: the only one, the one that it points at, or else the latest that lacks a value. */
export function incidentMeant({ incidents, stated }: Scene): Incident | undefined {
  if (incidents.length === 1) return incidents[0]
  const { ordinal, incident } = pointerIn(stated)
  if (ordinal !== undefined) return incidents[ordinal]
  if (incident !== undefined) return incidents.find(({ number }) => String(number) === incident)
  return incidents.findLast((each) => each.phases.some(isOpen) || !each.phases.every(isExact))
}

/** A pasted log has hundreds. */
const MOST_TIMES = 20
const NEAR_MS = 2 * HOUR_MS

/** Adds "pm" to times that only fit the outage in the evening. Beside one that ended at 23:40, "11:46" becomes "11:46pm". */
function withEvenings(stated: string, incidents: readonly Incident[], clock: Clock): string {
  const known = incidents.flatMap(statedTimes)
  const isNear = (value: ScannedValue): boolean =>
    known.some((time) => instantsOf(value, time, clock).some((at) => Math.abs(at - time) <= NEAR_MS))
  const isOfEvening = (value: ScannedValue): boolean =>
    value.kind === 'time' &&
    value.text === value.parts?.time &&
    mayBePm(value.text) &&
    !isNear(value) &&
    isNear({ ...value, text: `${value.text}pm` })
  const times = known.length > 0 ? valuesIn(stated).slice(0, MOST_TIMES).filter(isOfEvening) : []
  return times.reduceRight((text, { to }) => `${text.slice(0, to)}pm${text.slice(to)}`, stated)
}

/** Loads the thread's review, and finds the SLOs, incidents and values that the message's statement names. */
export async function openScene(typed: string, split: Split, context: Context): Promise<Scene> {
  const turn = await openReader(context)
  const seen = await threadReview(turn)
  const review = seen && seen.incidents.length + seen.entries.length > 0 ? seen : undefined
  const inStatement = namesakesIn(split.stated, turn)
  const namesakes = inStatement.length > 0 ? inStatement : namesakesIn(split.asked, turn, sloNamesIn)
  const statedSlos = inStatement.flat()
  const named = namesakes.flat()
  const isOnNamed = ({ slo, service }: Incident): boolean =>
    statedSlos.some((each) => each.id === slo || rivalsFor(service, turn.slos).includes(each))
  const incidents = (review?.incidents ?? []).filter((each) => statedSlos.length === 0 || isOnNamed(each))
  const stated = withEvenings(split.stated, incidents, turn.clock)
  const report = readReport(stated, turn.clock, [
    ...sloNamesIn(stated, withSharedNames(turn.slos)),
    ...objectiveIn(stated),
  ])
  const isByGuest = review?.incidents.some(isGuests) === true && (await isGuest(context.asker))
  const mayStandFor = (known: Incident): boolean => isByGuest || !isGuests(known)
  const affected = [...namesakes.map(affectedBy), ...ownBeside(split.stated, statedSlos, turn)]
  const hasSlo = named.length > 0 || hasSloAtHand(turn, review)
  return { ...split, stated, typed, turn, review, named, affected, hasSlo, incidents, report, mayStandFor }
}
