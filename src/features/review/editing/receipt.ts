// Words the reply to a message that changed a review, from the record before it and the record after it.
//
// Changed figures come first, with each budget once. New lines are read back with their kind, so that a misreading shows.

import type { BesideReceipts } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { note, type Part, ranked } from '../../../declarations/parts.ts'
import { compact, type Receipt, type Span, text } from '../../../declarations/reply.ts'
import { capitalized, listText } from '../../../format/text.ts'
import { CAUSES } from '../../../values/review/kinds.ts'
import { isShareOpen } from '../../slo/assumptions.ts'
import { incidentWords, isFullOutage, tookText } from '../../slo/incident.ts'
import { dayText, timeText } from '../../slo/incident-time.ts'
import { splitIntoPhases } from '../../slo/phases.ts'
import {
  changesBetween,
  detectionText,
  differenceText,
  type IncidentPair,
  pairedIncidents,
  phaseText,
  type ReviewChange,
} from '../record/changes.ts'
import { detectedAt } from '../record/detection.ts'
import { timeBeside } from '../record/instants.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  incidentKeys,
  loggedIncidents,
  type ReviewedIncident,
  type Snapshot,
} from '../record/review.ts'
import { hasTenths, minutesText } from '../record/time-text.ts'
import { linesText, showLinesButton } from './kept-lines.ts'

declare module '../../../declarations/reply.ts' {
  interface Receipt {
    readonly before: Snapshot
    readonly after: Snapshot
    /** The thread wasn't about these incidents, so the reply has to say which they are. */
    readonly isDetour: boolean
    /** Such as "Joined". With it, the reply says how the incidents stand, and not what differs. */
    readonly lead?: string | undefined
    /** What a call has set of the review's facts. These sentences take the place of the incidents' figures. */
    readonly slots?:
      | { readonly news: string; readonly cost: string; readonly question: string; readonly buttons?: Part | undefined }
      | undefined
  }
}

/** More phases than this are left to the card. */
const MOST_PHASES = 4

const sentences = (...all: readonly (string | false | undefined)[]): string => compact(all).join(' ')

/** " #1 and #2 on api". An incident that isn't logged only needs its service if the review has several. */
function tagText(incidents: readonly ReviewedIncident[], review: Snapshot): string {
  const { name } = affectedService(review, incidents[0])
  const numbers = loggedIncidents({ incidents }).map(({ number }) => `#${number}`)
  if (numbers.length > 0) return ` ${listText(numbers)} on ${name}`
  return hasSeveralServices(review) ? ` ${name}` : ''
}

/** "47 minutes, today 14:02". An outage that was told without a day doesn't get one. */
function outageText(incident: ReviewedIncident, { clock }: Snapshot): string {
  const { length, start, details } = incidentWords(incident, clock, (ms) =>
    (hasTenths(ms) ? minutesText : tookText)(ms),
  )
  const hasNoDay = incident.reported?.some(({ from, day }) => (from ?? day) === undefined)
  return compact([length, !hasNoDay && start, ...details]).join(', ')
}

const outagesText = (incidents: readonly ReviewedIncident[], review: Snapshot): string =>
  incidents.map((each) => outageText(each, review)).join('; ')

/** "Logged #1 on api: 47 minutes, today 14:02." */
const labelledText = (lead: string, incidents: readonly ReviewedIncident[], review: Snapshot): string =>
  `${lead}${tagText(incidents, review)}: ${outagesText(incidents, review)}.`

/** "api is down since today 14:02", or "Degraded for 47 minutes, today 14:02, 30% of users" if nobody has named the service. */
function stateText(incident: ReviewedIncident, review: Snapshot): string {
  const { name } = affectedService(review, incident)
  const isRunning = incident.endsAt === null
  const state = isFullOutage(incident) && !incident.failed ? 'down' : 'degraded'
  const since = [timeText(incident.startsAt, review.clock), ...incidentWords(incident, review.clock).details].join(', ')
  const rest = isRunning ? `${state} since ${since}` : `${state} for ${outageText(incident, review)}`
  return name ? `${name} ${isRunning ? 'is' : 'was'} ${rest}` : capitalized(rest)
}

/** A length alone would hide where one phase ends and the next begins. */
function phasesText(incident: ReviewedIncident, { clock }: Snapshot): string {
  const phases = incident.clocked ? splitIntoPhases(incident) : []
  if (phases.length < 2 || phases.length > MOST_PHASES) return ''
  return `Phases: ${phases.map((phase) => phaseText(phase, incident.startsAt, clock.zone)).join(', ')}.`
}

function addedText(incident: ReviewedIncident, isFurther: boolean, after: Snapshot): string {
  const at = detectedAt(after, incident)
  const detection = at === undefined ? '' : `, detected at ${timeBeside(at, incident.startsAt, after.clock.zone)}`
  const outage = isFurther
    ? `Another outage${hasSeveralServices(after) ? ` of${tagText([incident], after)}` : ''}: ${outageText(incident, after)}`
    : stateText(incident, after)
  return sentences(`${outage}${detection}.`, phasesText(incident, after))
}

function verbFor(old: ReviewedIncident, next: ReviewedIncident): string {
  if (old.endsAt === null) return next.endsAt === null ? 'Updated' : 'Ended'
  return next.endsAt === null ? 'Reopened' : 'Corrected'
}

function correctedText(old: ReviewedIncident, next: ReviewedIncident, { after, isDetour }: Receipt): string {
  const difference = differenceText(old, next, after.clock)
  if (!difference) return ''
  const isOneOfSeveral = after.incidents.length > 1
  const needsNaming = next.number > 0 ? isDetour : isOneOfSeveral && !hasSeveralServices(after)
  const hasEnded = old.endsAt === null && next.endsAt !== null
  if (needsNaming) return sentences(labelledText(verbFor(old, next), [next], after), !hasEnded && difference)
  const tag = tagText([next], after)
  const isReopened = old.endsAt !== null && next.endsAt === null
  return tag || isReopened ? `${verbFor(old, next)}${tag}. ${difference}` : difference
}

function detectionChange({ old, next }: IncidentPair, { before, after }: Receipt): string {
  if (!next) return ''
  const [was, is] = [old && detectedAt(before, old), detectedAt(after, next)]
  const hasMovedAlong = old && was && is && was - old.startsAt === is - next.startsAt
  return was === is || hasMovedAlong ? '' : detectionText(was, is, next, after.clock)
}

/** What became of the incidents of one service. Empty if nothing did. */
function newsText(pairs: readonly IncidentPair[], receipt: Receipt): string {
  const { before, after } = receipt
  const isNewlyLogged = ({ old, next }: IncidentPair): boolean => !!next?.number && !old?.number
  const logged = pairs.filter(isNewlyLogged).flatMap(({ next }) => next ?? [])
  logged.sort((a, b) => a.number - b.number)
  const each = pairs.map((pair, at) => {
    const { old, next } = pair
    if (!next) return old && labelledText('Removed', [old], before)
    if (isNewlyLogged(pair)) return sentences(!old && phasesText(next, after), detectionChange(pair, receipt))
    if (!old) return addedText(next, at > 0, after)
    return sentences(correctedText(old, next, receipt), detectionChange(pair, receipt))
  })
  return sentences(logged.length > 0 && labelledText('Logged', logged, after), ...each)
}

/** How the incidents of one service stand, for a budget that has changed without them. */
function standingText(incidents: readonly ReviewedIncident[], { after, lead }: Receipt): string {
  if (incidents.length === 0) return ''
  if (lead || loggedIncidents({ incidents }).length > 0) return labelledText(lead ?? 'Noted for', incidents, after)
  return sentences(...incidents.map((each, at) => addedText(each, at > 0, after)))
}

/** A line for each service whose incidents or budget have changed. */
function figureLines(receipt: Receipt, hidden: ReadonlySet<string>): (string | Span)[][] {
  const { before, after, balances, lead } = receipt
  const isSeveral = hasSeveralServices(before) || hasSeveralServices(after)
  const nameOf = ({ old, next }: IncidentPair): string =>
    (next || !isSeveral ? affectedService(after, next) : affectedService(before, old)).name
  const services = Map.groupBy(pairedIncidents(before, after), nameOf)
  return [...services].flatMap(([name, pairs]) => {
    const balance = balances.get(name)
    const incidents = pairs.flatMap(({ next }) => next ?? [])
    const news = (lead && balance ? '' : newsText(pairs, receipt)) || (balance ? standingText(incidents, receipt) : '')
    if (!news) return []
    return [balance?.length && !hidden.has(name) ? [news, ' ', ...balance] : [news]]
  })
}

/** The first outage of a review has no budget until somebody names a target. */
function lacksTarget({ before, after }: Receipt): boolean {
  const [service, other] = byService(after)
  return before.incidents.length === 0 && !!service && !other && !service.slo && service.target === undefined
}

/** What else has changed: details such as the severity, and lines. */
function detailsText(
  { before, after, isDetour }: Receipt,
  changes: readonly ReviewChange[],
  hasFigures: boolean,
): string {
  // The line with the figures names the service and its target.
  const fields = changes.filter(
    ({ topic, isNew }) => topic === 'field' || (topic === 'objective' && !(isNew && hasFigures)),
  )
  const details = sentences(...new Set(fields.map(({ sentence }) => sentence)), linesText(changes, before, after))
  const [incident] = loggedIncidents(after)
  const mustNameIncident = details && isDetour && !hasFigures
  if (!mustNameIncident || !incident) return details
  return `${details} That's for${tagText([incident], after)} (${dayText(incident.startsAt, after.clock)}).`
}

/** Says so if a line has left the time at which an incident still starts or ends. People may expect the outage to move with it. */
function leftBehindText({ before, after }: Receipt): string {
  const edges = after.incidents.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt])
  const hasLeftAnEdge = before.lines.some(({ id, happenedAt }) => {
    const now = after.lines.find((line) => line.id === id)?.happenedAt
    return now && happenedAt && now !== happenedAt && edges.includes(happenedAt)
  })
  return hasLeftAnEdge ? "The outage's start and end stay as they are." : ''
}

const isObservation = ({ isNew, line }: ReviewChange): boolean =>
  !!isNew && (line?.kind === 'timeline' || line?.kind === 'impact')

const isMovedAlong = ({ topic, isNew, line }: ReviewChange): boolean =>
  topic === 'objective' || (!isNew && line?.kind === 'timeline')

/** A new cause or action has to be checked by its writer, and so has anything that was changed. */
const isRoutine = ({ isNew, line }: ReviewChange): boolean =>
  !!isNew && !!line && ![...CAUSES, 'action'].includes(line.kind)

/** The services whose balance rests on a share that nobody has given. */
const withOpenShare = ({ after }: Receipt): string[] =>
  after.incidents.filter(isShareOpen).map((each) => affectedService(after, each).name)

function isSameReview({ after }: Receipt, { before }: Receipt): boolean {
  const logged = incidentKeys(after).map(({ place, number }) => `${place} ${number}`)
  const sharesIncident = incidentKeys(before).some(({ place, number }) => logged.includes(`${place} ${number}`))
  return sharesIncident || (after.key.review !== '' && after.key.review === before.key.review)
}

/** One receipt for each review, from how it was before the first write to how it is after the last. */
function byReview(receipts: readonly Receipt[]): Receipt[] {
  const merged: Receipt[] = []
  for (const next of receipts) {
    const at = merged.findLastIndex((each) => isSameReview(each, next))
    const earlier = merged[at]
    if (!earlier) merged.push(next)
    else
      merged[at] = {
        ...earlier,
        after: next.after,
        lead: earlier.lead ?? next.lead,
        slots:
          earlier.slots && next.slots
            ? {
                ...next.slots,
                news: sentences(earlier.slots.news, next.slots.news),
                buttons: next.slots.buttons ?? earlier.slots.buttons,
              }
            : (earlier.slots ?? next.slots),
        balances: new Map([...earlier.balances, ...next.balances]),
        remarks: [...earlier.remarks, ...next.remarks],
      }
  }
  return merged
}

export function drawReceipts(receipts: readonly Receipt[], beside: BesideReceipts, context: Context): Part[] {
  const { stated, hasAnswer } = beside
  const reviews = byReview(receipts).map((each) => ({ ...each, changes: changesBetween(each.before, each.after) }))
  const drawn = reviews.map((receipt, at) => {
    // Only the last balance of an SLO is still true.
    const later = reviews.slice(at + 1).flatMap(({ balances }) => [...balances.keys()])
    const { slots } = receipt
    const figures = slots
      ? compact([sentences(slots.news, !hasAnswer && slots.cost, !hasAnswer && slots.question)]).map(
          (line): (string | Span)[] => [line],
        )
      : figureLines(receipt, new Set([...stated, ...later, ...(hasAnswer ? withOpenShare(receipt) : [])]))
    // Nobody wants to be asked for that in place of their answer, and the card asks too.
    if (lacksTarget(receipt) && !hasAnswer && !slots) figures[0]?.push(" What's its SLO?")
    // Under an answer, Show lines and the card are enough for what was observed along with the figures.
    const named =
      (hasAnswer || slots) && figures[0]
        ? receipt.changes.filter((each) => !isObservation(each) && !(slots && isMovedAlong(each)))
        : receipt.changes
    const details = detailsText(receipt, named, figures.length > 0)
    if (hasAnswer && details === linesText(named.filter(isRoutine), receipt.before, receipt.after))
      return { lines: figures, smallPrint: details }
    return { lines: details ? [...figures, [details]] : figures }
  })
  const lines = drawn.flatMap((each) => each.lines)
  const smallPrint = sentences(...drawn.map((each) => each.smallPrint))
  const remarks = sentences(...new Set(reviews.flatMap((receipt) => [...receipt.remarks, leftBehindText(receipt)])))
  if (lines.length === 0 && !smallPrint) lines.push(['The review already has that, so nothing changed.'])
  if (remarks) lines.push([remarks])
  return compact<Part>([
    lines.length > 0 && {
      role: 'change',
      blocks: [text(...lines.flatMap((line, at) => [at > 0 && (hasAnswer ? ' ' : '\n'), ...line]))],
    },
    note(smallPrint),
    // An answer has the buttons of its own doubts.
    ...(hasAnswer ? [] : reviews.map(({ slots }) => slots?.buttons)),
    {
      ...ranked('last', ...reviews.map(({ changes, after }) => showLinesButton(changes, after, context))),
      isKept: true,
    },
  ])
}
