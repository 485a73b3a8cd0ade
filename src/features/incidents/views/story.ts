// Words a review's summary and its timeline. They name dates and never "yesterday", because cards and files are read later.

import { compact } from '../../../core/reply.ts'
import { aboutText, countText, plural } from '../../../lib/format/numbers.ts'
import { capitalized, listText, oneLine, shortened, withStop } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { ratio } from '../../../lib/math/rational.ts'
import type { Entry, Incident, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { HOUR_MS, localOf, MINUTE_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { atImpactText, countedText, phaseImpactText, serviceOf } from '../../record/describe.ts'
import { CAUSES, entryTitle } from '../../record/entry-kinds.ts'
import type { Reader } from '../../record/reader.ts'
import {
  EVERYTHING,
  hasKnownLength,
  isOpen,
  isRunning,
  lacksEnd,
  lacksLength,
  lengthOf,
  sizeOf,
  startOf,
} from '../../record/size.ts'
import { costText } from '../cost-text.ts'
import { hasStart } from '../interview/phases.ts'
import { timeBeside } from '../options.ts'
import { entriesOf, type View } from './view.ts'

/** Up to three hours it's in minutes with one decimal, because people compare it with their budget. */
export function minutesText(length: Ms): string {
  if (length < MINUTE_MS || length > 3 * HOUR_MS) return aboutText(ratio(Math.round(length), 1000))
  const minutes = Math.round(length / (MINUTE_MS / 10)) / 10
  return `${countText(minutes)} ${minutes === 1 ? 'minute' : 'minutes'}`
}

export const fullDateText = (at: Ms, zone: string): string =>
  localOf(at, zone).toPlainDate().toLocaleString('en-GB', { dateStyle: 'long' })

/** Such as "47 minutes" or "at least 20 minutes so far", without the gaps between phases. Only a logged incident's has parts of a minute. */
export function durationText(incident: Incident, now: Ms): string {
  if (lacksLength(incident)) return 'an unknown time'
  const length = lengthOf(sizeOf(incident, now))
  const inWholeMinutes = Math.floor(length / MINUTE_MS) * MINUTE_MS
  const shown = minutesText(incident.isLogged || inWholeMinutes === 0 ? length : inWholeMinutes)
  return compact([!hasKnownLength(incident, now) && 'at least', shown, isRunning(incident, now) && 'so far']).join(
    ' ',
  )
}

/** Such as "on 9 February 2027 from 14:02 to 14:49 UTC". It only has the times that people saw. */
export function whenText(incident: Incident, { zone, now }: Clock): string {
  const first = incident.phases[0]
  const last = incident.phases.at(-1)
  const day = fullDateText(startOf(incident), zone)
  if (first?.kind !== 'timed' || last?.kind !== 'timed') return `on ${day}`
  if (!isRunning(incident, now.epochMilliseconds))
    return `on ${day}${seenTimes(first, last, zone)} ${zoneLabel(zone)}`
  const since = first.lacksStart ? 'first reported at' : 'since'
  return `${since} ${clockText(first.start, zone)} ${zoneLabel(zone)} on ${day}`
}

/** The times that people saw, such as " from 14:02 to 14:49" or ", first reported at 14:02, over at 14:49". */
function seenTimes({ start, lacksStart }: TimedPhase, { end, ending }: TimedPhase, zone: string): string {
  const time = (at: Ms): string => timeBeside(at, start, zone)
  const from = lacksStart ? `, first reported at ${time(start)}` : ` from ${time(start)}`
  if (ending !== 'known') return end > start ? `${from}, last seen failing at ${time(end)}` : from
  if (!lacksStart) return `${from} to ${time(end)}`
  return end > start ? `${from}, over at ${time(end)}` : ` until ${time(end)}`
}

const isFullOutage = ({ phases }: Incident): boolean => phases.every(({ share }) => share?.value === EVERYTHING)

/** Such as "100%, then 30% of users". */
export const impactsText = ({ phases }: Incident): string =>
  phases
    .map(({ share }) => phaseImpactText(share))
    .filter((each, at, all) => each !== all[at - 1])
    .join(', then ')

const nameOf = (incident: Incident, { reader }: View): string => serviceOf(incident, reader) || 'The service'

function failedText(incident: Incident, now: Ms): string {
  const state = isFullOutage(incident) ? 'down' : 'failing'
  return isRunning(incident, now) ? `has been ${state}` : `was ${state}`
}

/** Such as "checkout was failing for 47 minutes on 9 February 2027 from 14:02 to 14:49 UTC (30% of users)." */
function outageText(incident: Incident, view: View): string {
  const { clock, now } = view.reader
  const { phases, counts, isLogged, severity } = incident
  const details = compact([
    severity,
    !isFullOutage(incident) && `it hit ${impactsText(incident)}`,
    phases.length > 1 && plural(phases.length, 'phase'),
    countedText(incident, clock),
    counts !== 'yes' && counts,
    !isLogged && 'unconfirmed',
  ])
  const times = `for ${durationText(incident, now)}, ${whenText(incident, clock)}`
  const inBrackets = details.length > 0 ? ` (${details.join('; ')})` : ''
  return `${nameOf(incident, view)} ${failedText(incident, now)} ${times}${inBrackets}.`
}

/** The title that people gave the review, or else one such as "checkout was down" or "Outage of checkout and search". */
export function titleOf(view: View): string {
  const { title, incidents, reader } = view
  if (title !== undefined) return oneLine(title)
  const [first] = incidents
  if (!first) return 'Incident review'
  const names = [...new Set(incidents.map((each) => nameOf(each, view)))]
  // Without an all-clear, it may be going on.
  const isEndUnknown = first.phases.some(isOpen) && !isRunning(first, reader.now)
  if (incidents.length > 1 || (isEndUnknown && serviceOf(first, reader))) return `Outage of ${listText(names)}`
  return `${nameOf(first, view)} ${failedText(first, reader.now)}`
}

/**
 * Such as "It was detected at 14:08, 6 minutes after it began." Empty if that isn't known. An alert exactly at the start only
 * dates the start, so it gets no delay.
 */
export function detectionText({ incidents: [first], detectedAt, reader }: View): string {
  if (!first || detectedAt === undefined) return ''
  const delay = detectedAt - startOf(first)
  const time = `It was detected at ${timeBeside(detectedAt, startOf(first), reader.clock.zone)}`
  if (!hasStart(first) || delay === 0) return `${time}.`
  return `${time}, ${minutesText(Math.abs(delay))} ${delay > 0 ? 'after' : 'before'} it began.`
}

/** A sentence for each budget that the outage spent, and one for each service that has no budget. */
export function costSentences({ costs, incidents, reader }: View): string[] {
  const hasSeveralServices = new Set(incidents.map((each) => serviceOf(each, reader))).size > 1
  const idsWithCost = new Set(costs.flatMap((cost) => cost.incidents).map(({ id }) => id))
  const withoutCost = incidents.filter(({ id }) => !idsWithCost.has(id))
  const withoutBudget = new Set(withoutCost.map((each) => serviceOf(each, reader) || 'it'))
  const isGrowing = costs.length > 0 && incidents.some((each) => each.isLogged && isRunning(each, reader.now))
  return [
    ...costs.map((cost) => (hasSeveralServices ? `${cost.budget.slo.name}: ${costText(cost)}` : costText(cost))),
    ...(isGrowing ? [`That's as of ${clockText(reader.now, reader.clock.zone)}.`] : []),
    ...[...withoutBudget].map((name) => `I have no budget to measure ${name} against.`),
  ]
}

const MOST_QUOTED = 3
const LONGEST_QUOTE = 300

/** Such as "Cause: the disk filled up." Empty without entries. */
export function labelledText(entries: readonly Entry[]): string {
  const [first] = entries
  if (!first) return ''
  const ofKind = entries.filter(({ kind }) => kind === first.kind)
  const texts = ofKind
    .slice(0, MOST_QUOTED)
    .map(({ text }) => shortened(oneLine(text).replace(/\.$/, ''), LONGEST_QUOTE))
  const more = ofKind.length > MOST_QUOTED ? ` (and ${ofKind.length - MOST_QUOTED} more)` : ''
  return `${entryTitle(first.kind)}: ${withStop(`${texts.join('; ')}${more}`)}`
}

export const notesOf = ({ incidents }: Pick<View, 'incidents'>): string[] => [
  ...new Set(incidents.flatMap(({ note }) => note || [])),
]

/** The cause, or else what was noted when it was logged or in its timeline. Empty if there's neither. */
export function causeText(view: View): string {
  const notes = notesOf(view).join('; ')
  const causeEvent = entriesOf(view, 'timeline').find(({ role }) => role === 'cause')?.text
  const noted = compact([notes, causeEvent && shortened(oneLine(causeEvent), LONGEST_QUOTE)]).join('; ')
  return labelledText(entriesOf(view, ...CAUSES)) || (noted && `Noted at the time: ${withStop(noted)}`)
}

/** Such as "2 actions are open, and 1 is done." Empty without actions. */
export function actionsText(view: View): string {
  const actions = entriesOf(view, 'action')
  const open = actions.filter(({ isDone }) => !isDone).length
  if (actions.length === 0) return ''
  if (open === 0) return 'All actions are done.'
  const done = open < actions.length ? `, and ${plural(actions.length - open, 'is', 'are')} done` : ''
  return `${plural(open, 'action is', 'actions are')} open${done}.`
}

/** What happened, what it cost, and why: a paragraph each. */
export function summaryParagraphs(view: View): string[] {
  const paragraphs = [
    [
      ...view.incidents.map((each) => outageText(each, view)),
      labelledText(entriesOf(view, 'impact')),
      detectionText(view),
    ],
    costSentences(view),
    [causeText(view), labelledText(entriesOf(view, 'fix')), actionsText(view)],
  ]
  return compact(paragraphs.map((sentences) => compact(sentences).join(' ')))
}

/** Such as " for some users". Empty if everybody was hit at some point, or may have been. */
function whomText({ phases }: Incident): string {
  if (phases.some(({ share }) => !share || share.value === EVERYTHING)) return ''
  return phases.every(({ share }) => share?.of === 'users') ? ' for some users' : ' for some requests'
}

/** Such as "On 9 February 2027 from 14:02 to 14:49 UTC, checkout was unavailable for 47 minutes." */
function customerSentence(incident: Incident, reader: Reader): string {
  const name = serviceOf(incident, reader) || 'our service'
  const state = isFullOutage(incident) ? 'unavailable' : 'not working properly'
  const when = capitalized(whenText(incident, reader.clock))
  const whom = whomText(incident)
  if (isRunning(incident, reader.now)) return `${when}, ${name} has been ${state}${whom}.`
  const length = `${durationText(incident, reader.now)}${incident.phases.length > 1 ? ' in all' : ''}`
  if (whom) return `${when}, ${name} was ${state}${whom}. That lasted ${length}.`
  return `${when}, ${name} was ${state} for ${length}.`
}

/** A text for customers, and so without entries, notes or the budget. Undefined until the outage's times are known. */
export function customerText({ incidents, reader }: View): string | undefined {
  if (incidents.length === 0 || !incidents.every((each) => hasKnownLength(each, reader.now))) return undefined
  const sentences = incidents.map((each) => customerSentence(each, reader))
  const isStillDown = incidents.some((each) => isRunning(each, reader.now))
  const state = isStillDown ? "We're working to restore it." : 'Service has been restored.'
  return `${sentences.join(' ')} ${state} We're sorry for the disruption.`
}

interface Moment {
  readonly at: Ms
  readonly text: string
  readonly entry?: Entry
}

/** The moments at which an incident's phases began and ended, such as "checkout was down" and "checkout was back". */
function phaseMoments(incident: Incident, view: View): Moment[] {
  const name = nameOf(incident, view)
  const phases = incident.phases.filter((phase) => phase.kind === 'timed')
  return phases.flatMap((phase, nth) => {
    const { start, end, ending, share } = phase
    const state = share?.value === EVERYTHING ? 'down' : `failing, ${atImpactText(share)}`
    const hasRecovered = ending === 'known' && phases[nth + 1]?.start !== end
    const isOnlyEndKnown = ending === 'known' && end <= start
    const hasLastSign = end > start && lacksEnd({ ...incident, phases: [phase] }, view.reader.now)
    return compact<Moment>([
      !phase.lacksStart && { at: start, text: `${name} was ${state}` },
      phase.lacksStart && !isOnlyEndKnown && { at: start, text: 'It was first reported' },
      hasRecovered && { at: end, text: `${name} was back` },
      hasLastSign && { at: end, text: 'It was last seen failing' },
    ])
  })
}

/** The review's events in order, with the starts, ends and detection that no entry has. Entries without a time come last. */
export function timelineOf(view: View): { time: string; text: string; entry?: Entry }[] {
  const { incidents, detectedAt, reader } = view
  const { zone } = reader.clock
  const entries = entriesOf(view, 'timeline')
  const timed = entries.flatMap((entry) =>
    entry.happenedAt === null ? [] : { at: entry.happenedAt, text: entry.text, entry },
  )
  const untimed = entries.filter(({ happenedAt }) => happenedAt === null)
  const hasDetectionEntry = timed.some(({ at, entry }) => at === detectedAt && entry.role === 'detected')
  const detection = detectedAt === undefined || hasDetectionEntry ? [] : [{ at: detectedAt, text: 'It was detected' }]
  const edges = incidents.flatMap((each) => phaseMoments(each, view))
  const moments: Moment[] = [...timed, ...edges, ...detection].sort((a, b) => a.at - b.at)
  const hasOneDay = new Set(moments.map(({ at }) => dateText(at, zone))).size === 1
  const timeOf = (at: Ms): string =>
    hasOneDay ? clockText(at, zone) : `${dateText(at, zone)} ${clockText(at, zone)}`
  return [
    ...moments.map((moment) => ({ ...moment, time: timeOf(moment.at) })),
    ...untimed.map((entry) => ({ time: '', text: entry.text, entry })),
  ]
}
