// /slo review: starts the review of an incident, or shows one part of it, such as the summary or the open actions.

import { z } from 'zod'
import { CUSTOMERS } from '../../../../assistant/drafts/readers.ts'
import { type Call, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { caveat } from '../../../../core/parts.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { listOrFile } from '../../../../core/replies/blocks.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { type Block, type Button, bold, buttons, compact, spans, type Text, text } from '../../../../core/reply.ts'
import { plural } from '../../../../format/numbers.ts'
import { listText, withStop } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { costFields } from '../../../../incidents/cost.ts'
import { oneOf } from '../../../../incidents/options.ts'
import { PARTS, type Part } from '../../../../incidents/parts.ts'
import { entryFor } from '../../../../incidents/views/failures.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { CAUSES, LESSONS, type LineKind, NOTES, REMEDIES } from '../../../../values/review/kinds.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { actionText } from '../../../replies/action-text.ts'
import { EXCLUDED } from '../../../store/slos.ts'
import { precisionFor } from '../../slo/amounts.ts'
import { overAt } from '../../slo/cost.ts'
import { WHICH } from '../../slo/edit.ts'
import { countedPartsText } from '../../slo/hours/text.ts'
import type { BudgetStatus } from '../../slo/ledger.ts'
import { isUnlogged } from '../../slo/ledger.ts'
import { balanceInSeconds, leftText, secondsAnswer } from '../../slo/status.ts'
import { type actionsAnswer, threadAfterActions } from '../actions/actions.ts'
import { openHere } from '../actions/find-action.ts'
import { ticketsButton } from '../actions/tickets.ts'
import { asStored, budgetToday, type Costs, costAnswers, costsOfReview, isOfToday } from '../cost/cost.ts'
import { namedObjectiveText } from '../cost/cost-text.ts'
import { asMeasured } from '../cost/impact.ts'
import { knownFactsText, slotQuestion } from '../facts/facts-text.ts'
import { pendingFacts, toldOutageOf } from '../facts/told-outage.ts'
import { measureSubcommand } from '../questions/measure.ts'
import { titleOfLine } from '../record/cause-and-fix.ts'
import { missingSlots } from '../record/facts.ts'
import { findReview, optionsToFindReview, pointerTo } from '../record/find.ts'
import { findGaps } from '../record/gaps.ts'
import { fieldsOfLine, incidentAnswers, lineFields, reviewedFields } from '../record/json.ts'
import { asSharedReview } from '../record/read-only.ts'
import {
  hasSeveralServices,
  isRunning,
  joinedCauses,
  linesOfKind,
  loggedIncidents,
  openActions,
  type Review,
} from '../record/review.ts'
import { threadAboutReview, threadAfter, threadAfterQuestion, threadOfFacts } from '../record/thread.ts'
import { unconfirmedLinesText } from '../record/waiting.ts'
import { timelineItems } from '../timeline/events.ts'
import { assumedText, hiddenText } from '../wording/caveats.ts'
import { customerText, serviceNamesText, storyText } from '../wording/what-happened.ts'
import { draftButton, draftCall } from './draft-calls.ts'
import { noCauseText } from './no-cause.ts'
import { actionsLead, actionsText, causeText, detectionText, lineWords, progressText } from './summary-text.ts'

/** The kinds of lines that each part lists. */
const LISTED: Readonly<Record<string, readonly LineKind[]>> = {
  timeline: ['timeline'],
  cause: CAUSES,
  actions: ['action'],
  lessons: LESSONS,
  notes: NOTES,
}

export const reviewAnswer = z.strictObject({
  type: z.literal('review'),
  part: z.enum([...PARTS, 'start']),
  title: z.string().optional(),
  zone: z.string().optional(),
  incidents: z.array(reviewedFields),
  lines: z.array(lineFields),
  missing: z.array(z.string()),
  budget: secondsAnswer.optional(),
  costs: z.array(costFields).optional(),
  /** A short text that a language model drafted, if that was asked for. */
  draft: z.string().optional(),
})

/** Opens one form for all that's missing. A complete review gets no button, and nor does another team's. */
export const fillButton = (review: Review, context: Context): Button | undefined =>
  findGaps(review).length > 0 && !asSharedReview(review, context)
    ? context.button("Fill in what's missing", sloCall('record', { ...pointerTo(review), part: 'missing' }))
    : undefined

const NO_OUTAGE = "I don't know yet when it was down."

/** What is known of an outage whose times aren't complete, and the question for the rest. */
function partlyToldText(review: Review): string {
  const { facts } = toldOutageOf(review)
  const known = knownFactsText(facts, review.clock)
  // An answer from the thread asks for the end itself.
  if (review.subject.isHeard && facts.start) return ''
  return known ? `${known}. ${slotQuestion(missingSlots(facts)[0] ?? 'start', facts)}` : NO_OUTAGE
}

function keptLines(review: Review, kinds: readonly LineKind[], none: string): Block[] {
  const lines = linesOfKind(review, ...kinds).map(
    (line) => `${titleOfLine(line, review)}: ${line.author ? lineWords(line) : line.text}`,
  )
  return [lines.length > 1 ? listOrFile('review', lines) : text(withStop(lines[0] ?? (hiddenText(review) || none)))]
}

/**
 * Returns today's balance if the review has one service and today's window includes its whole cost. Otherwise returns
 * the balance after the incidents in each window that they touch.
 */
async function loadBalances(review: Review, costs: Costs, context: Context): Promise<readonly BudgetStatus[]> {
  const today = await budgetToday(review, asStored(review, context))
  return today && !hasSeveralServices(review) && isOfToday(costs, today) ? [today] : costs.map(balanceAfter)
}

/** An unconfirmed outage's record doesn't say that it's excluded, but its cost does. */
function excludedText(part: Part | 'start', costs: Costs): string {
  const all = costs.flatMap(({ incidents }) => incidents)
  if (part === CUSTOMERS || !all.some((each) => each.planned === EXCLUDED && isUnlogged(each))) return ''
  return all.every(({ planned }) => planned)
    ? "It's excluded, so it doesn't count against the budget."
    : "One of its outages is excluded, and doesn't count."
}

const balanceAfter = (cost: Costs[number]): BudgetStatus =>
  'problem' in cost ? cost : { ...cost.end, ...omitUndefined({ isOneOfSeveral: cost.isOneOfSeveral }) }

/** Describes a balance, and says as of when unless the incident ended less than a day ago. */
function balanceSpans(
  balance: BudgetStatus,
  all: readonly BudgetStatus[],
  { incidents, clock }: Review,
  context: Context,
): Text {
  const now = clock.now.epochMilliseconds
  const isRecent = incidents.length === 0 || now - overAt(incidents, now) < DAY_MS
  const asOf = isRecent ? '' : balance.period.to < now || all.length > 1 ? ' when it was over' : ' as of today'
  const left = leftText(balance, precisionFor(context), ' of error budget')
  const part = all.length === 1 && countedPartsText({ ...balance, incidents })
  return spans(' ', bold(left), `${asOf} (${namedObjectiveText(balance, all)}).`, part)
}

type Writer = (review: Review, balances: readonly BudgetStatus[], context: Context) => readonly Block[]

const WRITERS: Readonly<Record<Exclude<Part, 'times' | 'card'> | 'start', Writer>> = {
  start: (review) => [
    text(
      bold(
        `Reviewing ${listText(loggedIncidents(review).map(({ number }) => `#${number}`))} on ${serviceNamesText(review)}.`,
      ),
      ` ${storyText(review)}${joinedCauses(review) && ` ${causeText(review, 200)}`}\n`,
      review.lines.length > 0
        ? actionsText(review)
        : (review.isWrittenElsewhere && hiddenText(review)) ||
            'Paste its timeline, or tell me lines like “cause: …” and “action: …”.',
    ),
  ],
  summary: (review, balances, context) => [
    text(
      `${storyText(review) || partlyToldText(review)}${detectionText(review)}`,
      ...(review.incidents[0] ? balances : []).flatMap((balance) => balanceSpans(balance, balances, review, context)),
      `${isRunning(review) ? progressText(review) : ''}\n${causeText(review, 240)}${isRunning(review) ? '' : progressText(review)}`,
      !(review.subject.isHeard && !linesOfKind(review, 'action')[0]) && `\n${actionsText(review)}`,
    ),
  ],
  customers: (review) => [text(review.incidents.length > 0 ? customerText(review) : NO_OUTAGE)],
  timeline(review) {
    const items = timelineItems(review).map(
      ({ time, event }) => `${time}: ${event.line?.author ? `${event.line.author}: ` : ''}${event.text}`,
    )
    if (items.length === 0)
      return [text('The timeline is empty. Paste one, or say “timeline: 14:22 rollback started”.')]
    return [
      text(
        bold('Timeline'),
        ` (${zoneLabel(review.clock.zone)}${review.subject.isHeard ? ')' : '), kept with the review'}:`,
      ),
      listOrFile('timeline', items),
    ]
  },
  cause: (review, _, { thread }) => keptLines(review, CAUSES, noCauseText(review, thread)),
  lessons: (review) => keptLines(review, LESSONS, 'There are no lessons yet. Say “lesson: …” or “went well: …”.'),
  notes: (review) => keptLines(review, ['impact', ...REMEDIES, ...NOTES], 'There are no notes yet. Say “note: …”.'),
  actions(review) {
    const open = openActions(review)
    const done = linesOfKind(review, 'action').length - open.length
    if (open.length === 0) return [text(actionsText(review))]
    return [
      text(bold(actionsLead(open, review)), done > 0 ? `, and ${plural(done, 'is', 'are')} done.` : '.'),
      listOrFile(
        'actions',
        open.map((line) => `Action ${line.number}: ${actionText(line, review.clock)}`),
      ),
    ]
  },
  missing(review, _, context) {
    if (hiddenText(review)) return [text(hiddenText(review))]
    const gaps = findGaps(review)
    const entry = joinedCauses(review) ? entryFor(joinedCauses(review), context) : undefined
    const checks = entry?.check.slice(0, 2).flatMap((step) => [' ', ...step]) ?? []
    return [
      text(
        ...(gaps[0]
          ? [
              bold('Still missing'),
              `: ${listText(gaps.map(({ what }) => what))}. Tell me with a line like “${gaps[0].say}”.`,
            ]
          : [bold('Nothing is missing.'), ' The review has its times, the cause, lessons and actions.']),
        ...(checks.length > 0
          ? [`\nMy guess from the cause is “${entry?.title}”, so this is worth checking.`, ...checks]
          : []),
      ),
    ]
  },
}

/** Lists the open actions of all incidents, which is the default outside a review. */
async function allActions(name: string | undefined, context: Context): Promise<Reply> {
  const {
    blocks,
    parts,
    answer,
    thread = {},
  } = await delegateTo(sloCall('actions', { incident: 'all', name }), context)
  const { actions: lines } = answer as z.infer<typeof actionsAnswer>
  const all: z.infer<typeof reviewAnswer> = { type: 'review', part: 'actions', incidents: [], lines, missing: [] }
  return { blocks, parts, answer: all, thread }
}

export const buildReviewAnswer = (
  part: Part | 'start',
  review: Review,
  costs: Costs,
  budget: BudgetStatus | undefined = costs.map(balanceAfter).at(-1),
): z.infer<typeof reviewAnswer> => ({
  type: 'review',
  part,
  ...omitUndefined({ title: review.title ?? undefined }),
  zone: review.clock.zone,
  incidents: incidentAnswers(review),
  ...pendingFacts(review),
  lines: review.lines.map(fieldsOfLine),
  missing: findGaps(review).map(({ what }) => what),
  ...(budget && { budget: balanceInSeconds(budget) }),
  ...(costs.length > 0 && { costs: costAnswers(costs) }),
})

/** Asked in a review, "what's open?" may also mean the channel's other actions. */
async function otherActions({ lines }: Review, context: Context) {
  const others = (await openHere(undefined, context)).filter(({ id }) => !lines.some((line) => line.id === id))
  if (others.length === 0) return undefined
  return {
    count: text(`Other reviews have ${plural(others.length, 'open action')}.`),
    button: context.button('All open actions', sloCall('actions', { incident: 'all' })),
  }
}

export const reviewSubcommand = subcommand({
  about: "An incident's review: its card, summary, timeline, actions, what's missing, a text for customers",
  traits: {
    identifiesOutage: true,
    picksReview: true,
    mayLackOutage: true,
    readsShared: ({ part }) => part !== 'card',
  },
  forModel: 'lookup',
  inThread: 'assumes-outage',
  options: { part: optional(oneOf('part', PARTS), 'What to show'), ...WHICH },
  example: '/slo review summary',
  inWords: (raw, context): Call | undefined =>
    raw.part === CUSTOMERS ? draftCall(CUSTOMERS, raw, context) : undefined,
  async run({ part: asked, ...which }, context, raw): Promise<Reply> {
    const { subject } = context.thread
    const isInReview = hasOutage(subject) || subject?.review !== undefined
    const isAcrossReviews = which.incident === 'all' || (which.incident === undefined && !isInReview)
    if (asked === 'actions' && isAcrossReviews) return allActions(which.name, context)
    if (asked === 'times') return measureSubcommand.call(sloCall('measure', { ...which, what: 'metrics' }).raw, context)
    const review = await findReview(which, context, sloCall('review', raw))
    if (asked === 'card')
      return delegateTo(sloCall('card', { ...pointerTo(review), again: 'yes' }), {
        ...context,
        thread: { ...context.thread, ...threadAfter(review, context) },
      })
    const part = asked ?? (context.asker.conversation && loggedIncidents(review).length > 0 ? 'start' : 'summary')
    const hasBudget = ['summary', 'customers', 'start'].includes(part)
    const costs = hasBudget ? await costsOfReview(review, context) : []
    const balances = hasBudget ? await loadBalances(review, costs, context) : []
    const answer = buildReviewAnswer(part, review, costs, balances.at(-1))
    const show = (label: string, other: Part) =>
      context.button(label, sloCall('review', { ...optionsToFindReview(review), part: other }))
    const listsOwnActions = part === 'actions' && !which.incident
    const others = listsOwnActions ? await otherActions(review, context) : undefined
    const next =
      part === 'summary'
        ? [
            context.button('Postmortem', sloCall('postmortem', { ...optionsToFindReview(review) })),
            show('For customers', 'customers'),
            show("What's missing?", 'missing'),
          ]
        : [
            part === 'actions' && (await ticketsButton(openActions(review), optionsToFindReview(review), context)),
            others?.button,
            part === 'missing' && fillButton(review, context),
            part === CUSTOMERS && draftButton(CUSTOMERS, optionsToFindReview(review), context),
          ]
    const topic =
      part === 'start'
        ? threadAboutReview(review)
        : (part === 'summary' ? threadOfFacts : threadAfterQuestion)(review, context)
    return {
      budgets: part === CUSTOMERS ? [] : balances,
      blocks: [
        ...(part === 'start' ? [] : assumedText(review, which, context)),
        ...WRITERS[part](asMeasured(review, costs), balances, context),
        ...compact([others?.count]),
        ...buttons(next),
      ],
      parts: compact([
        caveat(excludedText(part, costs)),
        caveat(unconfirmedLinesText(review, LISTED[part] ?? [], context.thread)),
      ]),
      answer,
      thread: { ...topic, ...(listsOwnActions && threadAfterActions(openActions(review), true)) },
    }
  },
})
