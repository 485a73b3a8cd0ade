// Says what an answer's figures assume, and offers the buttons that settle it. Every answer about a thread's outages passes through here.

import { isDeepStrictEqual } from 'node:util'
import { percentText } from '../../../../assistant/talk/reading/phases.ts'
import { allOf, type Call, type Choice, sloCall } from '../../../../core/call.ts'
import { isCalculation } from '../../../../core/command.ts'
import { caveat, ranked, withParts } from '../../../../core/parts.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact, spans, type Text, text } from '../../../../core/reply.ts'
import { UNSAID } from '../../../../core/subcommand.ts'
import { listText, uncapitalized } from '../../../../format/text.ts'
import { sign, sub, toNumber } from '../../../../math/rational.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { printImpact } from '../../../../values/outage/print.ts'
import { nameKey } from '../../../../values/slo-names.ts'
import { type Candidate, hasTrait } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { answersTo, type CallOutline, type WaitingEntry } from '../../../declarations/question-back.ts'
import type { Reply } from '../../../declarations/reply.ts'
import type { Thread } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { leftText } from '../../slo/amounts.ts'
import {
  atShare,
  isUpperBound,
  mentionedShare,
  namingShare,
  turningShare,
  waitsInThread,
  withoutProposals,
} from '../../slo/assumptions.ts'
import { conditionText } from '../../slo/condition.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import type { SloStatus } from '../../slo/ledger.ts'
import { hasGuessHere } from '../../slo/pending/channel-list.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { isCopyOf } from '../../slo/same-outage.ts'
import { balanceInSeconds } from '../../slo/status.ts'
import { withLedgerFigures } from '../cost/ledger-figures.ts'
import { withBasis } from '../facts/doubts.ts'
import { threadReview } from '../record/load.ts'
import { isShareDoubted } from '../record/review.ts'
import { uncountedLabels } from '../record/waiting.ts'

type Basis = NonNullable<Reply['restsOn']>

export const OF_TIMES = ['length', 'between', 'step', 'when', 'metrics', 'within', 'leaves', 'extent']
const VERDICTS = ['deploy', 'freeze', 'breach', 'met', 'verdict']
const WITHOUT_FIGURES = ['cause', 'actions', 'lessons', 'notes', 'missing', 'card']

/** What a reply rests on if it doesn't say so itself: all that the thread knows, unless it's clearly about something else. */
function usualBasis(
  { answer }: Reply,
  { call, carried = [], next }: Candidate,
  { thread, commands }: Context,
  clock: Clock,
): Basis | undefined {
  const { told = [], corrected = [], incidents: own = [] } = thread.subject ?? {}
  const unlogged = incidentsOfOutages(told, clock)
  if (isCalculation(commands, call)) {
    // A credit is for all downtime of the incident's month, so its call has no outage of its own.
    if (call.form === 'sla-credit' && carried.length > 0) return { incidents: [...corrected, ...unlogged] }
    const lengths = next?.question?.facts.outages?.flatMap(({ seconds, percent }) => (percent ? [] : seconds)) ?? []
    const isUsed = (each: (typeof unlogged)[number]): boolean =>
      each.reported.some(({ seconds }) => lengths.includes(seconds))
    const incidents = unlogged.filter(isUsed)
    // What's left of a saved SLO leaves out the outages that wait for a yes.
    return incidents[0] || ((call.raw.used ?? call.raw.each) && next?.question?.isSaved) ? { incidents } : undefined
  }
  const { what = '', part = '', incident } = call.raw
  const isQuote = call.form === 'ask' && !/\d/.test(answer.words ?? '')
  if (!['measure', 'what-if', 'review', 'postmortem', 'write', 'ask'].includes(call.form) || isQuote) return undefined
  if (WITHOUT_FIGURES.includes(part) || answer.type === 'review-offer') return undefined
  const incidents = incident
    ? corrected.filter(({ number }) => incident.split(',').includes(`${number}`))
    : [...corrected.filter(({ number }) => !own[0] || own.includes(number)), ...unlogged]
  return { incidents, needsNoShare: !['measure', 'what-if'].includes(call.form) || OF_TIMES.includes(what) }
}

/** A balance as the end of a sentence: "you have 12 minutes left". */
const standingText = (status: SloStatus): string =>
  `${status.met ? 'you have' : "you're"} ${leftText(status).toLowerCase()}`

/** A reply's first lines as the second half of a sentence, after words such as "If it's still down," or "Then". */
export function opened(lead: string, [first, ...rest]: Text, status?: SloStatus, isImagined = false): Text {
  if (first?.kind !== 'bold' && first?.kind !== 'plain') return spans(`${lead} `, ...compact([first]), ...rest)
  const isBalance = status && first.text === leftText(status)
  const [have, are] = isImagined ? ["you'd have ", "you'd be "] : ['you have ', "you're "]
  // "36 minutes" needs a verb, and "21% of the budget is left" has one.
  const isBareFigure = Number.parseInt(first.text, 10) >= 0 && !first.text.split('. ')[0]?.includes(' is ')
  const verb = isBalance ? (status.met ? have : are) : isBareFigure ? "that's " : ''
  const words = uncapitalized(first.text)
  return spans(`${lead} ${verb}`, { ...first, text: words }, ...rest)
}

/** What one kind of doubt adds to a reply. `condition` opens its first sentence. */
interface Doubt {
  readonly condition?: string | undefined
  readonly caveats: readonly (string | false | undefined)[]
  readonly choices: readonly (Choice | false | undefined)[]
}

/** @param isAsked the reply already asks whether some share is right */
function shareDoubt(
  { incidents, status, needsNoShare }: Basis,
  isCalculated: boolean,
  isAsked: boolean,
): Doubt | undefined {
  const open = incidents.filter(isShareOpen)
  if (!open[0] || needsNoShare || (status && !isUpperBound(status))) return undefined
  const mentioned = mentionedShare(incidents)
  const turning = status && turningShare(status)
  const above =
    turning && ` You're over budget if more than ${percentText(Number((100 * toNumber(turning)).toPrecision(2)))} did.`
  const likely = mentioned?.percent && `If ${percentText(mentioned.percent)} failed, as the timeline says,`
  const otherwise =
    likely &&
    (status
      ? `${likely} ${standingText(atShare(status, mentioned.percent))}.`
      : `The timeline says that only ${percentText(mentioned.percent)} failed.`)
  const share = (label: string, share: string | undefined): Choice => ({ label, call: sloCall('edit', { share }) })
  const canSettle = !isCalculated && open.some(({ proposed }) => !proposed) && !open.some(waitsInThread)
  return {
    // A balance in time says "at most" itself.
    condition: status && !status.traffic ? undefined : 'all requests failed',
    caveats: [otherwise || (isAsked ? above?.trim() : `Nobody has said how many requests failed.${above ?? ''}`)],
    choices: canSettle
      ? [
          mentioned?.percent
            ? share(`It was ${percentText(mentioned.percent)}`, printImpact(mentioned))
            : share('Give the share', UNSAID),
          share('All failed', '100%'),
        ]
      : [],
  }
}

const HOUR_MS = 3_600_000

/** The button that saves the proposals of these incidents. */
function confirmChoice(proposed: readonly Incident[], { waiting = [] }: Thread, clock: Clock): Choice | undefined {
  const calls = waiting.flatMap(({ proposal, calls }) => {
    const starts = incidentsOfOutages(proposal?.outages ?? [], clock).map(({ startsAt }) => startsAt)
    const isUsed = proposed.some((each) =>
      proposal?.outages ? starts.includes(each.startsAt) : each.proposed?.instead[0],
    )
    return proposal && calls.length === 0 && isUsed ? proposal.call : []
  })
  if (!calls[0]) return undefined
  const choice = { label: 'Confirm it', call: allOf(calls) }
  if (calls.some(({ form }) => form !== 'once')) return choice
  return namingShare({ ...choice, label: calls[1] ? 'Log them' : 'Log it' }, proposed)
}

function proposalDoubt(
  { incidents, status }: Basis,
  { form, raw }: Call,
  { thread }: Context,
  clock: Clock,
): Doubt | undefined {
  const proposed = incidents.filter(waitsInThread)
  const confirmed = status && proposed[0] && withoutProposals(status, waitsInThread)
  const isRunning = proposed.some(({ endsAt }) => endsAt === null)
  const differs = !status || !confirmed || sign(sub(status.spent, confirmed.spent)) !== 0
  const matters = differs || raw.unsure || (!status?.measured && (isRunning || form === 'measure'))
  if (!proposed[0] || !matters) return undefined
  const condition = conditionText(proposed, clock, raw)
  // A verdict, a list and a document have a first line of their own.
  const isOpening =
    !([...VERDICTS, ...OF_TIMES].includes(raw.what ?? form) || raw.deploy || raw.recovery || raw.uptime) &&
    ['would', 'measure', 'balance'].includes(form)
  const askedAt = thread.waiting?.findLast(({ proposal }) => proposal?.outages?.some(({ running }) => running))?.at
  const mayBeOver = isRunning && askedAt !== undefined && clock.now.epochMilliseconds - askedAt >= HOUR_MS
  return {
    condition: isOpening ? condition : undefined,
    caveats: [
      !isOpening && `That's if ${condition}.`,
      confirmed && differs && `Otherwise ${standingText(confirmed)}.`,
      mayBeOver && 'Is it over by now? If so, tell me when it was back.',
    ],
    // The reply to the report has buttons of its own.
    choices: raw.unsure ? [] : [confirmChoice(proposed, thread, clock)],
  }
}

/** The thread without the offer that this call takes up, which only leaves its list after the reply. */
function stillWaiting(thread: Thread, call: Call, { incidents }: Basis, clock: Clock): Thread {
  const isCounted = (offered: Incident): boolean => incidents.some((each) => isCopyOf(each, offered, clock))
  const isTakenUp = ({ question, proposal }: WaitingEntry): boolean | undefined =>
    (question && answersTo(question).some((answer) => isDeepStrictEqual(answer, call))) ||
    (call.raw.count !== undefined && proposal?.outages && incidentsOfOutages(proposal.outages, clock).every(isCounted))
  return { ...thread, waiting: thread.waiting?.filter((entry) => !isTakenUp(entry)) }
}

/** The thread without the offer to record its guessed outage. A budget names that by its row, and it mustn't show twice. */
async function withoutGuessed(thread: Thread, context: Context): Promise<Thread> {
  const recordsOutage = ({ form }: CallOutline): boolean =>
    hasTrait(context.commands, { command: 'slo', form, raw: {} }, 'reportsOutage')
  const isOffer = ({ outage, proposal, calls }: WaitingEntry): boolean =>
    !outage && !proposal && calls.some(recordsOutage)
  if (!thread.waiting?.some(isOffer) || !(await hasGuessHere(undefined, context))) return thread
  return { ...thread, waiting: thread.waiting.filter((entry) => !isOffer(entry)) }
}

async function withAssumed(reply: Reply, candidate: Candidate, context: Context, asksForShare = false): Promise<Reply> {
  const { thread, asker, commands } = context
  const { call } = candidate
  const mayDoubt = reply.restsOn ?? thread.subject
  if (!mayDoubt) return reply
  const clock = reply.restsOn?.status?.clock ?? (await clockOf(context))
  const basis = reply.restsOn ?? usualBasis(reply, candidate, context, clock)
  if (!basis) return reply
  const { status } = basis
  const isCalculated = isCalculation(commands, call) && thread.subject?.review === undefined
  const [proposal, share] = [proposalDoubt(basis, call, context, clock), shareDoubt(basis, isCalculated, asksForShare)]
  const isDocument = ['postmortem', 'write'].includes(call.form)
  const open = await withoutGuessed(stillWaiting(thread, call, basis, clock), context)
  const uncounted = call.raw.unsure || isDocument ? [] : uncountedLabels(open, asker.now, status)
  const dismiss = (proposal && !call.raw.unsure) || uncounted[0]
  if (!proposal && !share && !dismiss) return reply
  // How many more outages fit sounds like a promise, so it says first what it leaves out.
  const leftOut = uncounted[0] && call.raw.each && `you leave out ${listText(uncounted)} that nobody has confirmed`
  const conditions = compact([proposal?.condition, leftOut, share?.condition])
  const caveats = compact([
    ...(proposal?.caveats ?? []),
    ...(share?.caveats ?? []),
    uncounted[0] && !leftOut && `That's without ${listText(uncounted)}, which nobody has confirmed.`,
  ])
  const choices = compact([
    ...(proposal?.choices ?? []),
    dismiss && {
      label: proposal ? "Don't count it" : 'Leave that out',
      call: sloCall('dismiss', { until: `${asker.now.epochMilliseconds}` }),
    },
    ...(share?.choices ?? []),
  ])
  const confirmed = proposal && status && withoutProposals(status)
  const { spentSeconds, remainingSeconds } = confirmed ? balanceInSeconds(confirmed) : {}
  const [first, ...rest] = reply.blocks
  const blocks =
    conditions[0] && first?.kind === 'text'
      ? [text(...opened(`If ${conditions.join(' and ')},`, first.text, status)), ...rest]
      : reply.blocks
  const answer = { ...reply.answer, ...(confirmed && { without: { spentSeconds, remainingSeconds } }) }
  const settling = choices.map(({ label, call }) => context.answerButton(label, call))
  return withParts({ ...reply, blocks, answer }, caveat(caveats.join(' ')), ranked('first', ...settling))
}

/** What a reply does with the outage of the thread's review. Undefined if it has no figure of it. */
function useOf({ answer, thread }: Reply, { command, form, raw }: Call): Parameters<typeof withBasis>[2] | undefined {
  if (command !== 'slo' || raw.unsure) return undefined
  if (thread?.drafted && thread.drafted.reader !== 'postmortem') return 'draft'
  if (['postmortem', 'write'].includes(form)) return 'document'
  if (answer.hypothetical || raw.part === 'summary' || raw.what === 'length') return 'what-if'
  return ['measure', 'would', 'balance'].includes(form) && !OF_TIMES.includes(raw.what ?? '') ? 'figure' : undefined
}

export async function withConditions(reply: Reply, candidate: Candidate, context: Context): Promise<Reply> {
  const { subject } = context.thread
  const { incident = subject?.incidents.join(), name } = candidate.call.raw
  const isOwn =
    incident === subject?.incidents.join() &&
    (!name || subject?.hasOthers || nameKey(name) === nameKey(subject?.slo ?? ''))
  const use = subject?.review !== undefined && isOwn && useOf(reply, candidate.call)
  if (!use) return withAssumed(reply, candidate, context)
  const review = await threadReview(context)
  const based = await withBasis(review.facts && review.slo ? withLedgerFigures(reply) : reply, review, use, context)
  return withAssumed(based, candidate, context, isShareDoubted(review))
}
