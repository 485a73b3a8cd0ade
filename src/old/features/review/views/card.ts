// The card of a review: what it holds now, short enough for a phone, with the buttons that change it.

import { seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import { seesChannel } from '../../../../core/access/checks.ts'
import { type Choice, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { caveat, withParts } from '../../../../core/parts.ts'
import {
  type Block,
  buttons,
  compact,
  heading,
  type Maybe,
  main,
  rows,
  smallText,
  spans,
  text,
} from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { plural } from '../../../../format/numbers.ts'
import { listText, shortened, withStop } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { incidentLength, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import { detailTexts } from '../../../../incidents/fields.ts'
import { timeBeside } from '../../../../incidents/instants.ts'
import { limitText } from '../../../../slos/hours/text.ts'
import type { Ms } from '../../../../store/schema.ts'
import { yesOrNo } from '../../../../values/choice.ts'
import { dateText } from '../../../../values/day.ts'
import { clockText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Card, Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { isReview } from '../../../declarations/thread.ts'
import { actionText } from '../../../replies/action-text.ts'
import { ACTIONS_ON_CARD } from '../../../store/actions.ts'
import type { Incident } from '../../../store/slos.ts'
import { type Precision, precisionFor } from '../../slo/amounts.ts'
import { roughText } from '../../slo/assumptions.ts'
import { closedGateText } from '../../slo/closed-gate.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { extentText } from '../../slo/incident.ts'
import { detectedAt } from '../../slo/incidents/detection.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { parseReviewListing } from '../../slo/pending/listing.ts'
import { countsPending } from '../../slo/pending/text.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { chatSizeOf } from '../../slo/seen.ts'
import { seenText } from '../../slo/seen-text.ts'
import { isEndless } from '../../slo/size.ts'
import { doneButton } from '../actions/actions.ts'
import { reminderCaveat } from '../actions/reminders.ts'
import { type Costs, costsOfReview, knownCosts } from '../cost/cost.ts'
import { cardCostText, serviceCostText } from '../cost/cost-text.ts'
import { asMeasured } from '../cost/impact.ts'
import { shareChoice } from '../editing/share-lines.ts'
import { doubtsOf, withBasis } from '../facts/doubts.ts'
import { knownFactsText } from '../facts/facts-text.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { phaseText } from '../record/changes.ts'
import { noOutage, optionsToFindReview, POINTER, pointedReview, pointerTo, reviewArguments } from '../record/find.ts'
import { findGaps } from '../record/gaps.ts'
import { loadReview } from '../record/load.ts'
import { logChoice } from '../record/log-choice.ts'
import { withMovedIncidents } from '../record/move.ts'
import { channelOf, findSharedReview, type SharedReview } from '../record/read-only.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  incidentKeys,
  joinedCauses,
  linesOfKind,
  loggedIncidents,
  openActions,
  type Review,
  type ReviewedIncident,
} from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { minutesText } from '../record/time-text.ts'
import { hiddenText } from '../wording/caveats.ts'
import { isUndated, reviewTitle } from '../wording/what-happened.ts'
import { backChoices } from './back-call.ts'
import { breakdownChoice, sliceLine } from './breakdown.ts'
import { type CardChoice, marksOf, readingBlocks, readingChoices, sizesOf } from './card-reading.ts'
import { findEarlierOutage } from './earlier-outage.ts'
import { buildReviewAnswer } from './summary.ts'
import { causeText } from './summary-text.ts'

/** The most phases on a card, so that it fits a phone's screen. The form and the postmortem show all. */
const MOST_PHASES = 6

function phasesText(incident: Incident, first: Ms, zone: string): string {
  const all = splitIntoPhases(incident).map((phase) => phaseText(phase, first, zone))
  const shown = all.length > MOST_PHASES ? all.slice(0, MOST_PHASES - 1) : all
  return compact([...shown, shown.length < all.length && `and ${all.length - shown.length} more`]).join(' · ')
}

/**
 * Sums up an incident, such as "17:05 started · 17:25 detected · 18:46 ended · 101 minutes, 78% of requests".
 * @param isOfSeveral leaves out the detection, severity and lead, which several services share
 */
function timesLine(incident: Incident, review: Review, isOfSeveral = false): string {
  const { startsAt, endsAt, clocked, share, phases, planned } = incident
  const { zone, now } = review.clock
  const size = chatSizeOf(incident, now.epochMilliseconds)
  if (size) return compact([seenText(size, zone, review.lines), detailTexts(incident).join(' · ')]).join(' ')
  const first = review.incidents[0]?.startsAt ?? startsAt
  const milestones = [
    [startsAt, 'started'],
    [!isOfSeveral && detectedAt(review, incident), 'detected'],
    [endsAt, 'ended'],
  ] as const
  const length =
    endsAt === null ? 'still down' : roughText(incident) + minutesText(incidentLength(incident, now.epochMilliseconds))
  return (
    [
      ...(clocked ? milestones.flatMap(([at, what]) => (at ? `${timeBeside(at, first, zone)} ${what}` : [])) : []),
      `${length}${share === '1/1' || phases ? '' : `, ${extentText(incident)}`}${isShareOpen(incident) ? ', share unknown' : ''}${['', ', planned', ', excluded'][planned]}`,
      ...detailTexts(isOfSeveral ? { ...incident, severity: null, lead: null } : incident),
    ].join(' · ') + (phases ? `\nPhases: ${phasesText(incident, first, zone)}` : '')
  )
}

function budgetLines(costs: Costs, precision: Precision): string {
  if (costs.length === 0) return "I'll know what it took of the budget once I know its SLO."
  const lines = costs.map((cost) => {
    if ('problem' in cost) return 'The budget is unknown right now.'
    if (cost.incidents.some(({ size }) => size?.isVague && size.ending === 'running'))
      return "I'll know its cost once it has an end."
    // The card is only edited after a change, so it has no figure that grows by itself.
    if (cost.incidents.some(({ endsAt }) => endsAt === null))
      return `It's spending the budget${limitText(cost.period).slice(1)} until you tell me that it's back.`
    return cardCostText(cost, costs, precision)
  })
  return [...new Set(lines)].join('\n')
}

function actionsLine(review: Review): string {
  const open = openActions(review)
  const unowned = open.filter(({ owner }) => !owner).length
  if (!open[0]) return linesOfKind(review, 'action')[0] ? 'All actions are done.' : ''
  return `${plural(open.length, 'action')} open${unowned > 0 ? `, ${unowned} without an owner` : ''}.`
}

function gapsLine(review: Review, shared: SharedReview | undefined): string {
  if (shared) return `Its review is written in ${channelOf(shared.slo)}. Press Postmortem to read it.`
  const gaps = findGaps(review).map(({ what }) => what)
  return hiddenText(review) || (gaps[0] ? `Still missing: ${gaps.join(', ')}.` : '')
}

/** The lines that apply as one block, if any does. */
const paragraph = (...lines: readonly Maybe<string>[]): Block[] =>
  compact(lines)[0] ? [text(compact(lines).join('\n'))] : []

const smallPrint = (...sentences: readonly Maybe<string>[]): Block[] => smallText(compact(sentences).join(' '))

const MOST_INCIDENTS = 4
function incidentLines(review: Review, costs: Costs, precision: Precision): (string | false)[] {
  const more = review.incidents.length - MOST_INCIDENTS
  return [
    ...review.incidents.slice(0, MOST_INCIDENTS).map((incident) => timesLine(incident, review)),
    more > 0 && `And ${plural(more, 'more outage')}.`,
    review.incidents.length > 0 && budgetLines(costs, precision),
  ]
}

/** Renders one line with the details that all services share, and then a line for each service. */
function serviceRows(review: Review, costs: Costs, precision: Precision): string[] {
  const [first] = review.incidents as [ReviewedIncident]
  const detected = detectedAt(review, first)
  const details = review.incidents.flatMap(({ severity, lead }) => detailTexts({ severity, lead }))
  const shared = compact([
    detected !== undefined && `${timeBeside(detected, first.startsAt, review.clock.zone)} detected`,
    ...new Set(details),
  ])
  const rows = byService(review).map((service) => {
    const [only, other] = service.incidents as [ReviewedIncident, ...ReviewedIncident[]]
    const times = `${timesLine(only, review, true)}${other ? `, and ${plural(service.incidents.length - 1, 'more outage')}` : ''}`
    return `${service.name}: ${withStop(times)} ${serviceCostText(service, costs, precision)}`.trim()
  })
  return [shared.join(' · '), ...rows]
}

/** Lists the incident numbers and the date for the card's header, such as "#2" and "2 Nov, UTC". */
function headerFacts(review: Review): string[] {
  const [first] = review.incidents
  const { zone } = review.clock
  const logged = loggedIncidents(review)
  const numbers = [
    ...logged.map(({ number }) => `#${number}`),
    ...(logged.length < review.incidents.length ? [logged[0] ? "the rest isn't logged" : 'unconfirmed'] : []),
  ]
  return compact([
    // Without a title of its own, the heading names the service.
    (review.title || !first) && !hasSeveralServices(review) && affectedService(review).name,
    numbers.join(', '),
    first && !isUndated(review) && `${dateText(first.startsAt, zone)}, ${zoneLabel(zone)}`,
  ])
}

const isDismissedReading = async (review: Review, context: Context): Promise<boolean> =>
  marksOf(review).length > 0 && (await withStore(context, ({ outages }) => outages.find(review.key)))?.isCounted === 0

/** No thread keeps track of such a review, so its card has to follow it when it's logged, and when that's undone. */
async function isFoundByWatch({ key }: Review, context: Context): Promise<boolean> {
  const row = await withStore(context, ({ outages }) => outages.find(key))
  return parseReviewListing(row)?.watched !== undefined
}

/** Lists the card's buttons. */
async function cardChoices(review: Review, context: Context): Promise<readonly CardChoice[]> {
  if (await isDismissedReading(review, context)) return readingChoices(review, true)
  if (marksOf(review)[0]) return [...backChoices(review), ...readingChoices(review, false)]
  const { thread, channel } = context.asker
  const pointer = pointerTo(review)
  const isUnlogged = loggedIncidents(review).length < review.incidents.length
  const mayLog = isUnlogged && (await loadSlos(context)).length > 0
  const mayPublish = review.incidents.length > 0 && review.lines.length > 0 && !context.asker.isAlone
  const share = shareChoice(review, context.asker)
  const postmortem = review.incidents.length > 0 && {
    label: 'Postmortem',
    call:
      context.asker.direct && pointer.review
        ? sloCall('postmortem-of', pointer)
        : sloCall('postmortem', { ...optionsToFindReview(review) }),
    isPublic: true as const,
  }
  if ((await findSharedReview(review, context))?.isReadOnly) return compact([postmortem])
  return compact<CardChoice>([
    { label: 'Edit', call: sloCall('record', pointer) },
    { label: 'Add', call: sloCall('add', pointer) },
    postmortem,
    mayLog && { ...logChoice(review), isPublic: true },
    breakdownChoice(review),
    share && { ...share, isPublic: true },
    context.readsThreads &&
      (thread ?? channel) !== undefined && { label: 'Catch up', call: sloCall('catch-up'), isPublic: true },
    mayPublish && { label: 'Publish', call: sloCall('publish', pointer) },
  ])
}

/** The main button is the review's next step: log it, fill in what's missing, and then write the postmortem. */
function cardButtons(choices: readonly CardChoice[], review: Review, context: Context): Block[] {
  const labelled = (start: string) => choices.find(({ label }) => label.startsWith(start))
  const next = labelled('Log') ?? labelled(findGaps(review)[0] && !hiddenText(review) ? 'Edit' : 'Postmortem')
  return buttons(
    choices.map((choice) => {
      const button = (choice.isPublic ? context.answerButton : context.button)(choice.label, choice.call)
      return choice === next ? main(button) : button
    }),
  )
}

function buildCard(review: Review, choices: readonly Choice[]): Card {
  const [first] = review.incidents
  const { zone } = review.clock
  // Add the start, because two reviews of one service often have the same title.
  const day = first && !isUndated(review) && dateText(first.startsAt, zone)
  const size = first && chatSizeOf(first, review.clock.now.epochMilliseconds)
  const hasStart = size ? size.phases.map(seenPhase)[0]?.start : first?.clocked
  const start = day && hasStart ? `${day} ${clockText(first.startsAt, zone)} ${zoneLabel(zone)}` : day
  const facts = compact([...loggedIncidents(review).map(({ number }) => `#${number}`), start])
  return {
    review: review.key.review,
    incidents: incidentKeys(review),
    zone: review.clock.zone,
    call: sloCall('card', pointerTo(review)),
    title: `${shortened(reviewTitle(review), 80)}${facts.length > 0 ? ` (${facts.join(', ')})` : ''}`,
    labels: choices.map(({ label }) => label),
  }
}

function untimedLine(review: Review): string {
  const [size] = sizesOf(review)
  return size
    ? seenText(size, review.clock.zone, review.lines)
    : knownFactsText(toldOutageOf(review).facts, review.clock)
}

export const card = subcommand({
  about: 'The card of a review',
  hidden: 'plumbing',
  options: { ...POINTER, again: optional(yesOrNo, 'Whether somebody has asked for it') },
  async run({ again, ...pointer }, context): Promise<Reply> {
    const pointed = await pointedReview(pointer, context)
    const isWatched = pointer.review !== undefined && (await isFoundByWatch(pointed, context))
    const stored = isWatched && !pointed.incidents[0] ? await withMovedIncidents(pointed, context) : pointed
    const [first] = stored.incidents
    if (!first && stored.lines.length === 0 && !stored.facts) throw noOutage()
    const costs = await costsOfReview(stored, context)
    const review = asMeasured(stored, costs)
    const isShared =
      seesChannel(context.asker) && review.incidents.some(({ linesFrom }) => linesFrom === review.key.place)
    const doubts = review.facts
      ? doubtsOf(toldOutageOf(review)).flatMap(({ choice, text }) => (choice ? text : []))
      : []
    const open = openActions(review)
    const items = open.slice(0, ACTIONS_ON_CARD).map((action) => {
      const short = { ...action, text: shortened(action.text, 100) }
      // A card isn't redrawn when a day passes, so it never says that an action is late.
      const line = spans(`Action ${action.number}: ${actionText(short, review.clock, 'due')}`)
      return { text: line, buttons: [doneButton(action, context)] }
    })
    const earlier = await findEarlierOutage(stored, context)
    const closedGates = await Promise.all(
      knownCosts(costs).map(({ start, end }) => closedGateText([start, end], context)),
    )
    const choices = await cardChoices(stored, context)
    const unconfirmed = (await loadChannelList(context)).filter((each) => each.review === stored.key.review)
    const numbers = new Set(compact(unconfirmed.map(({ label }) => label)))
    const decided = {
      isDismissed: await isDismissedReading(stored, context),
      nobodyKnows: unconfirmed.some(({ answered }) => answered === 'unknown'),
    }
    return {
      blocks: [
        heading(shortened(reviewTitle(review), 120)),
        ...smallText([...numbers, ...headerFacts(review)].join(' · ')),
        ...paragraph(
          !first && untimedLine(review),
          ...(hasSeveralServices(review) ? serviceRows : incidentLines)(review, costs, precisionFor(context)),
          ...closedGates,
        ),
        ...smallPrint(
          knownCosts(costs).some(({ end, incidents }) => countsPending(end) && !incidents.some(isEndless)) &&
            "That counts the channel's earlier unconfirmed outages.",
          ...doubts,
          review.waiting.length > 0 &&
            `Not counted: ${listText(review.waiting)}. If it belongs here, pick it in my question or press Edit.`,
        ),
        ...(await sliceLine(stored, context)),
        ...paragraph(joinedCauses(review) && causeText(review, 160), actionsLine(review)),
        ...(items.length > 0 ? [rows(items)] : []),
        ...paragraph(earlier?.text),
        ...smallPrint(
          (again === 'yes' || marksOf(stored).length === 0) &&
            gapsLine(review, await findSharedReview(stored, context)),
          isShared && `Its lines and actions are shared with ${review.slo?.name}’s channel.`,
        ),
        ...readingBlocks(stored, costs, decided, context),
        ...cardButtons(choices, review, context),
      ],
      answer: buildReviewAnswer('card', stored, costs),
      ...(earlier && { hasOtherReviews: true }),
      card: {
        ...buildCard(stored, choices),
        quotes: earlier?.name,
        ...(isWatched && { call: sloCall('card', reviewArguments(stored)) }),
        ...(again === 'yes' && { again: true }),
        ...(costs.some((cost) => 'problem' in cost) && { lacksFigures: true }),
      },
      ...(again === 'yes' && { thread: threadAfter(stored, context) }),
    }
  },
})

const isAbout = ({ answer, thread }: Reply, { incidents }: Review): boolean =>
  'id' in answer ? incidents.some(({ number }) => number === answer.id) : thread?.subject !== undefined

/** Attaches the card of the thread's review to a reply. A thread that only calculates with an outage gets no card. */
export async function withCard(reply: Reply, context: Context): Promise<Reply> {
  const { subject } = context.thread
  if (reply.card || !subject || !isReview(context.thread)) return reply
  // Asking what burned the budget starts no review.
  if (subject.isBurn && !subject.review) return reply
  const review = await loadReview(subject, context)
  if (review.incidents.length + review.lines.length === 0) return reply
  // A question has only had it read, and its answer has the buttons.
  if (marksOf(review)[0] && !reply.receipts?.[0] && !reply.changed) return reply
  // Logging is where a misreading does harm.
  const hasLogged = reply.receipts?.some(
    ({ before, after }) => loggedIncidents(after).length > loggedIncidents(before).length,
  )
  return {
    ...withParts(
      hasLogged ? await withBasis(reply, review, 'document', context) : reply,
      caveat(await reminderCaveat(reply, review.clock, context)),
    ),
    card: buildCard(review, await cardChoices(review, context)),
    // The card shows its latest change, so only pass on a change that was made to this review.
    changed: isAbout(reply, review) ? reply.changed : undefined,
    thread: { ...reply.thread, subject: review.subject },
  }
}
