// The sentences that summaries and postmortems share: what failed, when, and for whom.

import { compact } from '../../../../core/reply.ts'
import { shareText } from '../../../../format/numbers.ts'
import { listText } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { incidentLength, shareAsRatio, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import { isGauge } from '../../../../slos/measured/series.ts'
import { clockText } from '../../../../values/time-text.ts'
import type { Incident } from '../../../store/slos.ts'
import { isLogged, isUnlogged } from '../../slo/ledger.ts'
import { isShareOpen, sortedPhases } from '../../slo/phases.ts'
import { chatSizeOf, hasStatedShare } from '../../slo/seen.ts'
import { firstSeenAt, seenSpanText } from '../../slo/seen-text.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  linesOfKind,
  loggedIncidents,
  type Review,
} from '../record/review.ts'
import { onlyService } from '../record/services.ts'
import { fromToText, longDate, minutesText } from '../record/time-text.ts'

/** Names the review's services, such as "api" or "api and web". */
export const serviceNamesText = (review: Review): string =>
  listText(byService(review).map(({ name }) => name)) || affectedService(review).name || 'the service'

/** Lists the logged incidents, such as "#3 and #4 on api". Returns '' if nothing is logged. */
export function numbersText(review: Review): string {
  const parts = byService(review).flatMap((service) => {
    const numbers = listText(loggedIncidents(service).map(({ number }) => `#${number}`))
    return numbers ? `${numbers} on ${service.name}` : []
  })
  return listText(parts)
}

/** Writes a service's name for the start of a sentence. Only a leading "the" gets a capital, since a name stays as it's written. */
const openingName = (name: string): string => name.replace(/^the /, 'The ')

/** Stands for a state that nobody has called "down". The impact lines say what happened. */
const UNTOLD = 'affected'
/** What a text for customers calls a service that is down. */
const UNAVAILABLE = 'unavailable'

const VERBS = {
  began: { down: 'went', had: 'began to have', failed: 'began to fail' },
  running: { down: 'has been', had: 'has had', failed: 'have been failing' },
  over: { down: 'was', had: 'had', failed: 'failed' },
}

/**
 * Describes an incident's effect, such as "30% of requests to api failed". It only mentions requests or users if
 * somebody said what the share is of.
 */
export function effectText(
  incident: Incident,
  name: string,
  tense: keyof typeof VERBS,
  down = 'down',
  opensSentence = false,
): string {
  const subject = opensSentence ? openingName(name) : name
  const verbs = VERBS[tense]
  const share = shareText(shareAsRatio(incident))
  if (!hasStatedShare(incident)) return `${subject} ${verbs.had} an incident`
  if (incident.failed && incident.share === '1/1' && tense === 'began') return `events of ${name} ${verbs.failed}`
  if (incident.share === '1/1')
    return down === UNTOLD ? `${subject} ${verbs.had} an incident` : `${subject} ${verbs.down} ${down}`
  // Customers would take "partly unavailable" for an outage that hit everybody.
  if (down === UNAVAILABLE && incident.shareOf !== 'users')
    return `${opensSentence ? 'Some' : 'some'} requests to ${name} (${share}) ${verbs.failed}`
  if (incident.shareOf === 'requests') return `${share} of requests to ${name} ${verbs.failed}`
  return incident.shareOf === 'users'
    ? `${subject} ${verbs.down} ${down} for ${share} of users`
    : `${subject} ${verbs.down} partly ${down} (${share})`
}

/** Whether the review has an outage whose day nobody has given. */
export const isUndated = ({ subject }: Review): boolean =>
  subject.told.some(({ from, day }) => from === undefined && day === undefined)

/** Whether somebody has said that it was down, or that everything failed. */
const wasCalledDown = ({ facts, incidents }: Review): boolean =>
  // A command counts a full outage without anybody saying so.
  facts?.every(({ share }) => share?.percent === 100) ?? incidents.every(isUnlogged)

/**
 * Whether the review has an impact line, a count of failed events or an open share. Each may mean that the service wasn't down at
 * all, but slow, read-only or only failing for some.
 */
export const hasOwnImpact = (review: Review): boolean =>
  (linesOfKind(review, 'impact').length > 0 && !wasCalledDown(review)) ||
  review.incidents.some((each) => each.failed || isShareOpen(each))

/**
 * Tells what happened to each service, such as "On 10 July 2026, api was down from 16:35 to 17:02 UTC (27 minutes) and
 * again from 21:14 to 22:47 (93 minutes)."
 */
export function storyText(review: Review, usual = 'down'): string {
  if (!hasSeveralServices(review)) return serviceStory(review, usual)
  const { zone } = review.clock
  let day: string | undefined
  const stories = byService(review).map((service) => {
    const story = serviceStory(onlyService(review, service), usual, day)
    day = longDate(service.incidents.at(-1)?.startsAt ?? 0, zone)
    return story
  })
  return stories.join(' ')
}

/**
 * Tells what happened to one service, phase by phase.
 * @param knownDay the day that the previous sentence named, which isn't repeated
 */
function serviceStory(review: Review, usual: string, knownDay?: string): string {
  const down = hasOwnImpact(review) ? UNTOLD : usual
  const { zone, now } = review.clock
  const phases = review.incidents
    .flatMap((each) => (chatSizeOf(each, now.epochMilliseconds) ? each : splitIntoPhases(each)))
    .sort((a, b) => a.startsAt - b.startsAt)
  const describeEffect = (incident: Incident, opensSentence = false): string =>
    effectText(incident, serviceNamesText(review), incident.endsAt === null ? 'running' : 'over', down, opensSentence)
  const dayToName = (incident: Incident): string | undefined => {
    const hasDay = incident.endsAt !== null && (isLogged(incident) || incident.clocked || !isUndated(review))
    const size = chatSizeOf(incident, now.epochMilliseconds)
    const day = longDate(size ? firstSeenAt(size) : incident.startsAt, zone)
    return (hasDay || size) && day !== knownDay ? day : undefined
  }
  const opening = (incident: Incident): string => {
    const day = dayToName(incident)
    return day ? `On ${day}, ${describeEffect(incident)}` : describeEffect(incident, true)
  }
  const time = (incident: Incident, label: string): string => {
    const { startsAt, endsAt, clocked, planned } = incident
    const size = chatSizeOf(incident, now.epochMilliseconds)
    if (size) return seenSpanText(size, zone, label)
    const took = `${minutesText(incidentLength(incident, now.epochMilliseconds), endsAt === null)}${['', ', as planned', ', excluded from the budget'][planned]}`
    if (endsAt === null)
      return `since ${clockText(startsAt, zone)}${label} on ${longDate(startsAt, zone)} (${took} so far)`
    return clocked ? `from ${fromToText(startsAt, endsAt, zone)}${label} (${took})` : `for ${took}`
  }
  // Phases that follow each other with the same effect share a sentence.
  const runs: Incident[][] = []
  for (const phase of phases) {
    const run = runs.at(-1)
    if (run && opening(run[0] as Incident) === opening(phase)) run.push(phase)
    else runs.push([phase])
  }
  const sentence = (run: readonly Incident[], at: number): string => {
    const [first, before] = [run[0] as Incident, runs[at - 1]?.at(-1)]
    const day = dayToName(first)
    const isSameDay = before && day !== undefined && day === dayToName(before)
    const joint = before?.endsAt === first.startsAt ? 'Then' : isSameDay && 'Later,'
    const times = run.map((each, nth) => time(each, at + nth === 0 ? ` ${zoneLabel(zone)}` : ''))
    const effect = joint ? `${joint} ${describeEffect(first)}` : opening(first)
    return `${compact([effect, listText(compact(times), 'and again')]).join(' ')}.`
  }
  return runs.map(sentence).join(' ')
}

/** A text for customers. It gives the time and the effect, and never a cause. */
export function customerText(review: Review): string {
  const isRunning = review.incidents.some(({ endsAt }) => endsAt === null)
  const down = byService(review).some(({ slo }) => isGauge(slo)) ? 'down' : UNAVAILABLE
  return `${storyText(review, down)} ${isRunning ? "We're working to restore it." : 'Service has been restored.'} We're sorry for the disruption.`
}

/** The review's own title, or else what failed. */
export function reviewTitle(review: Review): string {
  const [first] = review.incidents
  const tense = first?.endsAt === null ? 'running' : 'over'
  const shares = new Set(sortedPhases(review.incidents).map(({ share }) => share))
  const down = hasOwnImpact(review) ? UNTOLD : 'down'
  if (hasSeveralServices(review)) {
    const isMixed = [...shares].some((share) => share !== '1/1')
    return (
      review.title ??
      `${serviceNamesText(review)} ${tense === 'over' ? 'were' : 'have been'} ${isMixed ? UNTOLD : down}`
    )
  }
  // No share holds for all phases, so the title names none.
  const mixed = `${openingName(serviceNamesText(review))} ${VERBS[tense].down} ${shares.has('1/1') ? 'fully or ' : ''}partly ${down}`
  const effect =
    shares.size > 1 ? mixed : first ? effectText(first, serviceNamesText(review), tense, down, true) : 'Incident review'
  return review.title ?? effect
}
