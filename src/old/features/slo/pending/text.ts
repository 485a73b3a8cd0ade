// Puts an assessment into words and JSON: what a verdict depends on, and what a figure counts or leaves out.

import { z } from 'zod'
import { seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { toNumber } from '../../../../math/rational.ts'
import type { Doubt } from '../../../declarations/domain/pending.ts'
import type { Incident } from '../../../store/slos.ts'
import { leftText, type Precision } from '../amounts.ts'
import { shownCase } from '../estimate-text.ts'
import type { BudgetStatus, SloStatus, UnmeasuredStatus } from '../ledger.ts'
import { rangeOf } from '../range.ts'
import { seenLengthText } from '../seen-text.ts'
import { unplacedName, unplacedOutages } from '../unplaced.ts'
import type { Assessment } from './assessment.ts'
import { wholeEstimate } from './estimate.ts'
import {
  hasReview,
  isHeldCost,
  isListed,
  numberedOutageText,
  outageText,
  sizedIncident,
  type UnloggedOutage,
} from './impact.ts'
import { questionText } from './questions.ts'
import { type Assessed, assessmentOf, hasEnough, holdsEitherWay, withImpacts } from './verdict.ts'

/** Such as "a correction that nobody has confirmed". */
export function reasonText({ reasons: [reason], logged, likely }: Assessment): string {
  if (reason?.kind === 'start') return `when ${unplacedName(unplacedOutages(likely))} began`
  if (reason?.kind === 'share') return 'how many requests failed'
  if (reason?.kind === 'size') return 'how long the outage was and how many it hit'
  if (!reason || !('startsAt' in reason))
    return `${logged.incidents.some(({ proposed }) => proposed?.instead[0]) ? 'a correction' : 'an outage'} that nobody has confirmed`
  if (reason.what) return reason.what
  if (reason.open)
    return reason.open === 'part' ? "a part that isn't counted yet" : 'a correction that nobody has confirmed'
  if (reason.kind === 'talk') return 'what people have written since'
  return reason.kind === 'unread' ? "messages that I couldn't read" : 'an unconfirmed outage'
}

/** Says what it depends on whether the budget is met. Empty if a plain yes or no can be given. */
export function dependsText(status: SloStatus): string {
  const assessment = assessmentOf(status)
  return holdsEitherWay(assessment) === undefined ? `That depends on ${reasonText(assessment)}` : ''
}

/**
 * What a first line says of an SLO that is only met by its logged incidents, as in "login is over budget by 15 minutes, counting one
 * unconfirmed outage". Empty for any other.
 * @param omitsFigure the next line has it
 */
export function atRiskText(status: Assessed | UnmeasuredStatus, { isPast = false, omitsFigure = false } = {}): string {
  const assessment = 'met' in status ? status.assessment : undefined
  if (!assessment?.confirmed.met || holdsEitherWay(assessment)) return ''
  const { likely, reasons } = assessment
  if (likely.met || (assessment.certain.met && (rangeOf(likely) || reasons[0]?.kind === 'share')))
    return `${status.slo.name} may ${isPast ? 'have been' : 'be'} over budget, depending on ${reasonText(assessment)}`
  return `${status.slo.name} ${isPast ? 'was' : 'is'} ${omitsFigure ? 'over budget' : leftText(likely).toLowerCase()}${countingText(likely)}`
}

const isUnconfirmed = ({ proposed }: Incident): boolean => proposed?.isOfChannel === true

/** Whether a status has the likely figures, and not only the logged ones. */
export const countsPending = ({ incidents }: SloStatus): boolean => incidents.some(isUnconfirmed)

/** What follows a figure that isn't only of logged incidents, as in ", counting one unconfirmed outage". Empty for any other. */
export function countingText({ incidents }: { readonly incidents: readonly Incident[] }): string {
  const all = incidents.filter(isUnconfirmed)
  const count = all.length
  if (count === 1 && all[0]?.proposed?.instead[0]) return ', counting one unconfirmed update'
  return count > 0 ? `, counting ${count > 1 ? `${count} unconfirmed outages` : 'one unconfirmed outage'}` : ''
}

/** The status that a JSON answer describes. */
export function statusForJson<T extends BudgetStatus>(status: T): T {
  const { assessment } = status as Assessed
  return assessment?.isTyped ? { ...status, ...assessment.logged, assessment } : status
}

const MOST_NAMED = 2

function outagesText(outages: readonly UnloggedOutage[], clock: Clock): string {
  if (outages.length <= MOST_NAMED) return outages.map((each) => numberedOutageText(each, clock)).join('; ')
  const sizes = compact(outages.map((each) => sizedIncident(each, clock.now.epochMilliseconds)?.size))
  const phases = sizes.flatMap((size) => size.phases)
  const seen = phases.filter((phase) => seenPhase(phase).length)
  const length = seen[0] ? seenLengthText({ phases: seen }) : 'an unknown length'
  const isBound = seen[0] && seen.length < phases.length && !length.startsWith('at least')
  return `${isBound ? 'over ' : ''}${length} in all`
}

/** Such as "api has 33 minutes left". */
export function standingText(status: SloStatus, precision: Precision = 'chat'): string {
  const hasSomeLeft = (shownCase(status)?.status ?? status).met
  return `${status.slo.name || 'The service'} ${hasSomeLeft ? 'has' : 'is'} ${leftText(status, precision).toLowerCase()}`
}

/** Names the unconfirmed outages of a budget, and gives its balance the other way. Empty if it has none. */
function countedText(status: SloStatus): string {
  const assessment = assessmentOf(status)
  const counted = assessment.counted.filter(isListed)
  if (counted.length === 0) return ''
  const isOne = counted.length === 1
  const which = outagesText(counted, status.clock)
  const isElsewhere = counted.every((each) => each.isElsewhere && !each.isFoundHere)
  const what = isOne ? 'an unconfirmed outage' : `${counted.length} unconfirmed outages`
  const listed = `${what}${isElsewhere ? ' from another channel' : ''} (${which})`
  const them = isOne ? 'it' : 'them'
  if (!countsPending(status)) return `That leaves out ${listed}, and with ${them} ${standingText(assessment.likely)}.`
  if (isOne && counted[0]?.incident?.proposed?.instead[0])
    return `People have corrected an outage since (now ${which}), and without that ${standingText(assessment.logged)}.`
  return `That counts ${listed}, and without ${them} ${standingText(assessment.logged)}.`
}

/** A thread that was joined has been told so and could have objected, so its report is only mentioned if it could matter. */
export const doubtedDuplicates = ({ duplicates, likely, worst }: Assessment): UnloggedOutage[] =>
  duplicates.filter(isListed).filter(({ isJoined }) => !isJoined || (likely.met && worst && !hasEnough(worst)))

function duplicatesText(assessment: Assessment): string {
  const { likely, duplicates } = assessment
  const outages = doubtedDuplicates(assessment)
  if (!outages[0]) return ''
  const [what, they] = outages[1] ? [`${outages.length} reports`, "they're others"] : ['a report', "it's another one"]
  return `I took ${what} (${outagesText(outages, likely.clock)}) for the same outage as in another thread, but if ${they}, ${standingText(withImpacts(likely, duplicates))}.`
}

const BECAUSE: Readonly<Record<Doubt, string>> = {
  unconfirmed: 'nobody has confirmed it',
  'no-length': "I don't know its length",
  'no-slo': "I don't know its SLO",
  'unknown-teller': "I don't know who reported it",
  guest: 'a guest has changed it',
  'smaller-share': 'another account of that time has a smaller share',
}

/** What has lowered an outage, as in "Chat says that U2 was planned." */
function claimText({ lowered, name, isElsewhere }: UnloggedOutage, clock: Clock): string {
  const lead = `${lowered?.toldBy === 'both' ? 'A guest' : 'Chat'} says that ${lowered?.label ?? 'an outage'}`
  if (isElsewhere) return `${lead} cost less.`
  if (!lowered || lowered.isDismissed) return `${lead} didn't happen.`
  if (lowered.incident?.planned) return `${lead} was planned.`
  return `${lead} ${lowered.name === name ? 'cost less' : 'hit another service'} (${outageText(lowered, clock)}).`
}

export const unreadTalkText = ({ where, because }: NonNullable<UnloggedOutage['unread']>): string =>
  `I couldn't read ${where}, because ${because}, so I may have missed an outage.`

function uncountedText(outage: UnloggedOutage, clock: Clock, thread: string | undefined): string {
  const { kind, open, doubt, isElsewhere } = outage
  const which = `(${(hasReview(outage) ? numberedOutageText : outageText)(outage, clock)})`
  const channel = outage.isFoundHere ? 'this channel' : 'another channel'
  const where = isElsewhere ? channel : outage.thread === thread ? 'this thread' : 'another thread'
  if (outage.question) return questionText(outage, clock)
  if (isHeldCost(outage))
    return `${claimText(outage, clock)} Is that right? Until a member says so, the worst case keeps its old figures ${which}.`
  if (open === 'correction') return `I haven't counted a correction ${which}, because nobody has confirmed it.`
  if (open) return `I haven't counted a part of an outage ${which}, because nobody has given its times.`
  if (kind === 'talk') return `People have written more in ${where} about its outage ${which}, which I haven't counted.`
  if (outage.unread) return unreadTalkText(outage.unread)
  if (kind === 'unread' && outage.watched)
    return "I couldn't read what the team has written lately, so I may have missed an outage."
  if (kind === 'unread') return `I couldn't read all of ${where} ${which}, so I may have missed an outage.`
  const what = hasReview(outage) ? 'an unconfirmed outage' : `an outage from ${where}`
  return `I haven't counted ${what} ${which}${doubt ? `, because ${BECAUSE[doubt]}` : ''}.`
}

export const withFigures = (all: readonly BudgetStatus[]): Assessed[] => all.filter((each) => 'met' in each)

interface PendingShown {
  /** The conversation that it's for. */
  readonly thread?: string | undefined
  /** The reply has said already that its figures count unconfirmed outages. */
  readonly saysWhatCounts?: boolean
  /** What its verdict has named already. */
  readonly named?: UnloggedOutage | undefined
}

const restsOnGoAhead = ({ worst, forDeploy }: Assessment): boolean =>
  forDeploy !== undefined && hasEnough(forDeploy) && !(worst && hasEnough(worst))

/** A sentence on each thing that these budgets count or leave out. Those that the reply's buttons answer come first, then what its figure lacks. */
function allNotes(all: readonly BudgetStatus[], { thread, saysWhatCounts, named }: PendingShown): string[] {
  const statuses = withFigures(all)
  const assessments = statuses.map(assessmentOf)
  const unexplained = saysWhatCounts ? [] : statuses
  const uncounted = (isMeant: (outage: UnloggedOutage) => boolean): string[] =>
    assessments.flatMap((each) =>
      each.uncounted
        .filter(isListed)
        .filter((outage) => outage.key !== named?.key && isMeant(outage))
        .map((outage) => uncountedText(outage, each.likely.clock, thread)),
    )
  const notes = compact([
    ...uncounted(isHeldCost),
    ...assessments.map(duplicatesText),
    ...unexplained.filter((each) => !countsPending(each)).map(countedText),
    ...uncounted((outage) => !isHeldCost(outage) && !outage.isWaived),
    assessments.some(restsOnGoAhead) &&
      "An outage may have cost more than the budget allows, but it has a go-ahead, so it doesn't hold deploys.",
    ...uncounted(({ isWaived }) => isWaived === true),
    assessments.some(({ counted }) => counted.some(({ isPartial }) => isPartial)) &&
      'A part whose times nobody has given is missing.',
    ...unexplained.filter(countsPending).map(countedText),
  ])
  return [...new Set(notes)]
}

/** The first few notes. The last of them says how many are left out. */
function firstNotes(notes: readonly string[], most: number): string[] {
  const more = notes.length - most
  if (more <= 0) return [...notes]
  const rest = more === 1 ? 'one more thing is' : `${more} more things are`
  return [...notes.slice(0, most - 1), `${notes[most - 1]?.slice(0, -1)} (${rest} unconfirmed).`]
}

const MOST_NOTES = 5

/** Says what these budgets count or leave out of the channel's list, for the working, a pipeline's log or a model. */
export const pendingNotes = (all: readonly BudgetStatus[], shown: PendingShown = {}): string[] =>
  firstNotes(allNotes(all, shown), MOST_NOTES)

/** The same in one sentence, for a reply. Empty if there's nothing to say. */
export const pendingText = (all: readonly BudgetStatus[], shown: PendingShown = {}): string =>
  firstNotes(allNotes(all, shown), 1).join('')

/** Only there if something unconfirmed affects the budget. The worst figure is null if it has no bound, and the estimate if an outage has none. */
export const unconfirmedAnswer = z
  .strictObject({
    count: z.number(),
    bestRemainingSeconds: z.number(),
    remainingSeconds: z.number(),
    estimatedRemainingSeconds: z.number().nullable(),
    worstRemainingSeconds: z.number().nullable(),
  })
  .optional()

function estimatedSecondsLeft({ likely, uncounted }: Assessment): number | null {
  const lacksLength = uncounted.some((each) => !each.incident && !each.isOnlyMentioned)
  const estimate = lacksLength ? undefined : wholeEstimate(likely)
  return estimate ? toNumber(estimate.left) : null
}

export function unconfirmedFields({ assessment }: Pick<Assessed, 'assessment' | 'met'>): {
  unconfirmed?: z.infer<typeof unconfirmedAnswer>
} {
  if (!assessment) return {}
  const { counted, uncounted, duplicates, best, likely, worst } = assessment
  // A question that Nines has asked back changes no field until it's answered.
  const stored = uncounted.filter(
    ({ kind }) => !['report', 'correction', 'update', 'held-cost', 'larger-share'].includes(kind),
  )
  const isRead = uncounted.some((each) => isHeldCost(each) || each.of)
  const count = counted.length + stored.length + duplicates.length || Number(isRead)
  const worstRemainingSeconds = worst ? toNumber(worst.left) : null
  return count > 0
    ? {
        unconfirmed: {
          count,
          bestRemainingSeconds: toNumber(best.left),
          remainingSeconds: toNumber(likely.left),
          estimatedRemainingSeconds: estimatedSecondsLeft(assessment),
          worstRemainingSeconds,
        },
      }
    : {}
}
