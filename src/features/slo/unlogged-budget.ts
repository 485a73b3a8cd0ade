// What a channel's unlogged reviews make of a budget, and the sentence that says so.

import type { Context } from '../../declarations/context.ts'
import { compact } from '../../declarations/reply.ts'
import type { Clock } from '../../declarations/values.ts'
import { plural } from '../../format/numbers.ts'
import { sign } from '../../math/rational.ts'
import type { Phase } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import { leftText } from './amounts.ts'
import { tookText } from './incident.ts'
import { type BudgetStatus, incidentLength, type SloStatus, timeToRecover } from './ledger.ts'
import { isAlike } from './log-incident.ts'
import { withIncidents } from './measured.ts'
import { phasesBetween, splitIntoPhases, withPhases } from './phases.ts'
import { isSameDay, sameness } from './same-outage.ts'
import { isInPeriod, isOnSlo, isOverheardAgain, outageText, type UnloggedOutage } from './unlogged-reviews.ts'

declare module '../../declarations/context.ts' {
  interface Context {
    /** Gathers the budgets that a call works out, so that its reply can say what they leave out. */
    readonly budgets?: {
      readonly stated: BudgetStatus[]
      /** Missing if the channel has no unlogged review. */
      readonly effectOn?: (status: BudgetStatus, real?: readonly Incident[]) => UnloggedEffect
      /** The call's figures count the unlogged reviews. */
      readonly counts?: boolean | undefined
    }
  }
}

export const OPEN_TEXTS = {
  outage: 'an outage that nobody has logged',
  correction: 'a correction that nobody has confirmed',
  part: "a part that isn't counted yet",
}

/** An incident counts as the same outage as others if they cover at least this share of its time. */
export const SAME_OUTAGE = 0.8

/** The part of an incident that the others don't have. Undefined if it's the same outage. */
export function uncoveredPart(
  incident: Incident,
  others: readonly Incident[],
  clock: Clock,
  same = SAME_OUTAGE,
): Incident | undefined {
  const { startsAt, endsAt, clocked } = incident
  const overlapping: Incident[] = []
  for (const other of others) {
    if (!clocked || !other.clocked) {
      if (isAlike(incident, other, clock.zone)) return undefined
    } else if (other.startsAt < (endsAt ?? Infinity) && startsAt < (other.endsAt ?? Infinity)) overlapping.push(other)
  }
  if (overlapping.length === 0) return incident
  let rest: readonly Phase[] = splitIntoPhases(incident)
  for (const taken of overlapping.flatMap(splitIntoPhases))
    rest = [...phasesBetween(rest, 0, taken.startsAt), ...phasesBetween(rest, taken.endsAt ?? Infinity, Infinity)]
  const now = clock.now.epochMilliseconds
  const length = rest.reduce((total, phase) => total + timeToRecover(phase, now), 0)
  if (length <= (1 - same) * incidentLength(incident, now)) return undefined
  // A count of failed events was for the whole time.
  return { ...withPhases(incident, rest), failed: null }
}

export interface UnloggedEffect {
  readonly without: BudgetStatus
  readonly with: BudgetStatus
  readonly counted: readonly UnloggedOutage[]
  /** Those that may matter, but can't be counted. */
  readonly named: readonly UnloggedOutage[]
  /** Those that were taken for another incident and are worth a word, with the budget if they're outages of their own. */
  readonly assumed?: { readonly outages: readonly UnloggedOutage[]; readonly otherwise: SloStatus } | undefined
}

/** Whether Prometheus has data for all of its time. */
const isMeasuredIn = ({ measured }: SloStatus, { startsAt, incident }: UnloggedOutage): boolean =>
  measured?.blind.every(({ from, to }) => to <= startsAt || from >= (incident?.endsAt ?? Infinity)) ?? false

/** Whether a report is only taken for one of the others. Without times of day, their day is all that says so. */
function isAssumedSame(
  { isJoined, subject, incident }: UnloggedOutage,
  others: readonly Incident[],
  clock: Clock,
): boolean {
  if (isJoined) return true
  const isVague = (other: Incident): boolean => !(incident?.clocked && other.clocked)
  // The thread's own outage may be imagined. A real one was matched when it was reported.
  const ofChannel = others.filter(({ number, proposed }) => number > 0 || proposed?.isOfChannel)
  return !subject.isApart && !!incident && ofChannel.some((other) => isVague(other) && sameness(incident, other, clock))
}

/** Those with times of day come first, so that they win over a rough length. */
const exactFirst = (outages: readonly UnloggedOutage[]): UnloggedOutage[] =>
  outages.toSorted((a, b) => (b.incident?.clocked ?? -1) - (a.incident?.clocked ?? -1))

/**
 * Sorts the outages that matter to a status. If times overlap, Prometheus wins, then the known incidents, then the outage that comes
 * first.
 */
function sortOutages(
  status: SloStatus,
  outages: readonly UnloggedOutage[],
  real: readonly Incident[],
  isApart: boolean,
  same: number,
) {
  const { slo, period, clock } = status
  const [counted, named, assumed]: [UnloggedOutage[], UnloggedOutage[], UnloggedOutage[]] = [[], [], []]
  const known = [...status.incidents, ...real]
  const apart = new Set(known.filter(({ number }) => isApart && number === 0))
  // Adding an incident would drop what a what-if has supposed on top of the measurements.
  const isSupposed = status.measured && sign(status.measured.supposed) !== 0
  const matters = (outage: UnloggedOutage): boolean =>
    !outage.isDismissed &&
    !outage.incident?.planned &&
    (!outage.slo || isOnSlo(outage, slo)) &&
    isInPeriod(outage, period) &&
    !isMeasuredIn(status, outage) &&
    !isOverheardAgain(outage, known)
  for (const outage of exactFirst(outages).filter(matters)) {
    const { incident: told, subject } = outage
    // Even outages that somebody has told apart can't spend the same minutes twice.
    const rivals = known.filter((each) => (each.clocked && told?.clocked) || !(subject.isApart || apart.has(each)))
    // A review that only has its day is of that day's outage, if there is one.
    if (
      !told &&
      !outage.overheard &&
      outage.slo &&
      rivals.some((each) => isSameDay(each.startsAt, outage.startsAt, clock))
    )
      continue
    // Every minute of a correction counts, however few it adds.
    const part = told && uncoveredPart(told, rivals, clock, outage.overheard?.open ? 1 : same)
    if (told && !part) {
      // A report that nobody has confirmed mustn't hide the review in the figure without it.
      const confirmed = known.filter(({ proposed }) => !proposed || proposed.isOfChannel)
      if (uncoveredPart(told, confirmed, clock)) named.push(outage)
    } else if (!part || outage.doubt || isSupposed) named.push(outage)
    else if (isAssumedSame(outage, rivals, clock)) assumed.push({ ...outage, incident: part })
    else {
      const incident = { ...part, proposed: { instead: [], isOfChannel: true } }
      known.push(incident)
      if (subject.isApart) apart.add(incident)
      counted.push({ ...outage, incident })
    }
  }
  return { counted, named, assumed }
}

/**
 * @param real the incidents that a what-if has replaced, which win over an unlogged review too
 * @param isApart somebody has said that the thread's own outage is none of the others
 * @param holds whether the answer is a yes
 */
export function unloggedEffect(
  status: BudgetStatus,
  outages: readonly UnloggedOutage[],
  real: readonly Incident[] = [],
  isApart = false,
  holds = ({ met }: SloStatus): boolean => met,
): UnloggedEffect {
  // A target that isn't saved has no key, and is only about its own thread.
  if ('problem' in status || status.slo.key === '') return { without: status, with: status, counted: [], named: [] }
  const withAll = (more: readonly UnloggedOutage[]): SloStatus =>
    withIncidents(
      status,
      [...status.incidents, ...more.flatMap(({ incident }) => incident ?? [])].sort((a, b) => a.startsAt - b.startsAt),
    )
  const rough = sortOutages(status, outages, real, isApart, SAME_OUTAGE)
  const exact = rough.counted.length < outages.length ? sortOutages(status, outages, real, isApart, 1) : rough
  // The few minutes that another report of an outage adds only count if they turn the answer.
  const turns =
    exact.counted.length > rough.counted.length && holds(withAll(rough.counted)) && !holds(withAll(exact.counted))
  const { counted, named, assumed } = turns ? exact : rough
  const whole = counted[0] ? withAll(counted) : status
  const otherwise = assumed[0] ? withAll([...counted, ...assumed]) : whole
  const mayTurn = whole.met && !otherwise.met
  // A report's length is known, so it only matters if the budget couldn't take it.
  const { reports = [], others = [] } = Object.groupBy(named, (each) =>
    each.overheard?.reported ? 'reports' : 'others',
  )
  const isTooMuch = reports.length > 0 && !withAll([...counted, ...reports]).met
  const decisive = others.find((each) => each.slo) ?? (isTooMuch ? reports[0] : undefined)
  const isUnsure = mayTurn || counted.some(({ isPartial }) => isPartial)
  const open = isUnsure ? OPEN_TEXTS.outage : decisive && OPEN_TEXTS[decisive.overheard?.open ?? 'outage']
  const isRunning = counted.some(({ incident }) => incident?.endsAt === null)
  const without = { ...status, dependsOn: isRunning || !whole.met ? OPEN_TEXTS.outage : open }
  // A thread that was joined has been told so, and could have objected.
  const doubted = assumed.filter(({ isJoined }) => mayTurn || !isJoined)
  return {
    without,
    with: counted[0] ? { ...whole, dependsOn: open } : without,
    counted,
    named,
    assumed: doubted[0] && { outages: doubted, otherwise },
  }
}

/** The status for an answer to state. For a sentence, it counts the channel's unlogged reviews as proposals. */
export function withUnlogged<T extends BudgetStatus>(
  status: T,
  { budgets }: Context,
  real: readonly Incident[] = [],
): T {
  const stated = (budgets?.effectOn?.(status, real)[budgets.counts ? 'with' : 'without'] ?? status) as T
  budgets?.stated.push(stated)
  return stated
}

const MOST_NAMED = 2

function outagesText(outages: readonly UnloggedOutage[], clock: Clock): string {
  const now = clock.now.epochMilliseconds
  const total = outages.reduce((sum, { incident }) => sum + (incident ? incidentLength(incident, now) : 0), 0)
  if (outages.length > MOST_NAMED) return `${tookText(total)} in all`
  return outages.map((each) => outageText(each, clock)).join('; ')
}

function countedText(effect: UnloggedEffect, isIncluded: boolean): string {
  const { counted, without } = effect
  const other = isIncluded ? without : effect.with
  if (!counted[0] || 'problem' in other) return ''
  const [what, them] = counted[1] ? [`${counted.length} outages`, 'them'] : ['an outage', 'it']
  const where = counted.every(({ isElsewhere }) => isElsewhere) ? ' from another channel' : ''
  const listed = `${what}${where} that nobody has logged (${outagesText(counted, without.clock)})`
  const standing = `${other.slo.name} ${other.met ? 'has' : 'is'} ${leftText(other).toLowerCase()}`
  const partial = counted.some(({ isPartial }) => isPartial)
    ? ' A part whose times nobody has given is missing either way.'
    : ''
  return isIncluded
    ? `That counts ${listed}. Without ${them}, ${standing}.${partial}`
    : `That leaves out ${listed}. With ${them}, ${standing}.${partial}`
}

function assumedText({ assumed }: UnloggedEffect): string {
  if (!assumed) return ''
  const { outages, otherwise } = assumed
  const [what, they] = outages[1] ? [`${outages.length} reports`, "they're others"] : ['a report', "it's another one"]
  const standing = `${otherwise.slo.name} ${otherwise.met ? 'has' : 'is'} ${leftText(otherwise).toLowerCase()}`
  return `I took ${what} (${outagesText(outages, otherwise.clock)}) for the same outage as in another thread. If ${they}, ${standing}.`
}

/**
 * Says what these budgets count or leave out, with the figure the other way. Empty if there's nothing to say.
 * @param stated the figures that the reply gives. By default, those without the unlogged reviews.
 */
export function unloggedText(effects: readonly UnloggedEffect[], stated: readonly BudgetStatus[] = []): string {
  const named = [...new Set(effects.flatMap((effect) => effect.named))]
  const clock = effects[0]?.without.clock as Clock
  const reasons = named.slice(0, MOST_NAMED).map((each) => {
    const why = each.doubt ? `, because ${each.doubt}` : ''
    const where = `another ${each.isElsewhere ? 'channel' : 'thread'}`
    if (each.overheard?.open === 'correction')
      return `I haven't counted a correction (${outageText(each, clock)}), because nobody has confirmed it.`
    if (each.overheard?.open)
      return `I haven't counted a part of an outage (${outageText(each, clock)}), because nobody has given its times.`
    if (each.overheard?.isLater)
      return `People have written more in ${where} since its outage was kept (${outageText(each, clock)}), which I haven't counted.`
    return `I haven't counted ${each.overheard ? `an outage from ${where}` : 'an unlogged review'} (${outageText(each, clock)})${why}.`
  })
  return compact([
    ...effects.map((effect) => countedText(effect, stated.includes(effect.with))),
    ...effects.map(assumedText),
    ...new Set(reasons),
    named.length > MOST_NAMED && `I can't count ${plural(named.length - MOST_NAMED, 'other')} either.`,
  ]).join(' ')
}
