// Words the verdict on a deploy. Chat, the gate, MCP and a language model's answers all get it from here.

import { isGuessed, seenPhase } from '../../../assistant/talk/reading/seen.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import type { Clock } from '../../../core/read/values.ts'
import { quoted } from '../../../core/refusal.ts'
import { bold, compact, link, type Span, spans, type Text } from '../../../core/reply.ts'
import { mention } from '../../../format/mentions.ts'
import { aboutShare, shareBeside } from '../../../format/numbers.ts'
import { capitalized, listText, possessive } from '../../../format/text.ts'
import { compare, div, mul, ratio, sign } from '../../../math/rational.ts'
import { maySeeNames } from '../../../slos/choose.ts'
import type { Policy } from '../../../slos/policy-words.ts'
import { dateText } from '../../../values/day.ts'
import { findName } from '../../../values/slo-names.ts'
import { clockText, onDayText, shortTimeText } from '../../../values/time-text.ts'
import type { Context } from '../../declarations/context.ts'
import type { BudgetStatus, Override, SloStatus } from '../../declarations/domain/budget.ts'
import type { PendingImpact } from '../../declarations/domain/pending.ts'
import { bareAmountText, gapText } from './amounts.ts'
import { knownAndAsked } from './depends-text.ts'
import { conditionOf, shownCase } from './estimate-text.ts'
import type { Assessment } from './pending/assessment.ts'
import { isUpdate, type UnloggedOutage } from './pending/impact.ts'
import { hasNewTrouble } from './pending/override-cover.ts'
import { countingText, reasonText, standingText, withFigures } from './pending/text.ts'
import { aboveMinimum, answerOf, assessmentOf, decideVerdict, STATES, type Verdict } from './pending/verdict.ts'
import { leastCount, roughAmountText, roughCount, unitOf } from './range.ts'
import { stillBurningText } from './rate-now.ts'
import { worstFirst } from './remaining.ts'
import { firstSeenAt } from './seen-text.ts'
import { isBareGuess } from './size.ts'
import { sizeQuestion } from './size-text.ts'
import { inWholeEvents } from './whole-events.ts'

export interface VerdictStyle {
  /** Swaps yes and no, for "do we have to freeze?" in place of "can we deploy?" */
  readonly isFreeze?: boolean
  /** The question wasn't one for a yes or a no. */
  readonly omitsYesOrNo?: boolean | undefined
  /** For a pipeline's log, which gets no title, link or question. */
  readonly isForGate?: boolean
  /** The balance follows, so a plain yes or no needs no figures. */
  readonly precedesBalance?: boolean
}

export interface WordedVerdict {
  readonly words: Text
  /** The words have all of the balance that matters. */
  readonly hasBalance: boolean
}

/** A shared SLO has to satisfy its own channel's policy and the asker's. */
export const minimumFor = (status: SloStatus, policy: Pick<Policy, 'minimum'>): number | undefined =>
  policy.minimum === null ? status.minimum : Math.max(status.minimum ?? 0, policy.minimum)

/** The verdict that speaks for several SLOs: the first state that any is in, and of those the SLO with the least budget. */
export function leadingVerdict(all: readonly BudgetStatus[], policy: Pick<Policy, 'minimum'>): Verdict | undefined {
  const verdicts = worstFirst(withFigures(all)).map((each) =>
    decideVerdict(assessmentOf(each), minimumFor(each, policy)),
  )
  return verdicts.sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state))[0]
}

export const nameOf = ({ slo }: SloStatus): string => slo.name || 'the service'

/** Words the share that is left, as in "12% of api's budget". */
function shareLeftText(status: SloStatus, isOneOfSeveral: boolean, minimum?: number): string {
  const share = sign(status.budget) === 0 ? ratio(0) : div(status.left, status.budget)
  const shown = minimum === undefined ? aboutShare(share) : shareBeside(share, ratio(minimum, 100))
  return `${shown} of ${isOneOfSeveral ? possessive(status.slo.name) : 'the'} budget`
}

/** The case that decides a yes or a no, and the words that mark it as a bound if other cases differ. */
function decidingCase({ state, assessment: { certain, forDeploy } }: Verdict): [SloStatus, string] {
  const isExact = forDeploy && compare(certain.spent, forDeploy.spent) === 0
  if (state === 'fits' && forDeploy) return [forDeploy, isExact ? '' : 'at least ']
  return [certain, isExact ? '' : 'at most ']
}

/** Sets what's left beside the policy's minimum, as in "21% of the budget is left, and your policy wants 25%." Empty without one. */
export function minimumText(verdict: Verdict, isOneOfSeveral: boolean, policy: Policy, { asker }: Context): string {
  const { minimum } = verdict
  const [status, bound] = decidingCase(verdict)
  if (!minimum || sign(status.left) <= 0) return ''
  const whose = status.slo.place === placeOf(asker) || minimum === policy.minimum ? 'your' : "its team's"
  const margin = aboveMinimum(status, minimum)
  const spare = sign(margin) > 0 ? `, so you have ${bareAmountText(status, margin)} to spare` : ''
  return `${bound}${shareLeftText(status, isOneOfSeveral, minimum)} is left, and ${whose} policy wants ${minimum}%${spare}.`
}

const THIN_MARGIN = ratio(5, 100)

/** Such as "only 1.2% of the budget is left." Empty unless a yes has less than 5% behind it. */
export function thinMarginText(verdict: Verdict, isOneOfSeveral: boolean): string {
  const [status, bound] = decidingCase(verdict)
  if (verdict.state !== 'fits' || compare(status.left, mul(status.budget, THIN_MARGIN)) >= 0) return ''
  const share = shareLeftText(status, isOneOfSeveral)
  return bound ? `as little as ${share} may be left.` : `only ${share} is left.`
}

export function sinceText(impact: PendingImpact, clock: Clock): string {
  const phases = impact.incident?.size?.phases ?? []
  // A change of share goes on from the phase before, while a relapse begins anew.
  const spell = phases.findLast((each, at) => at === 0 || each.from !== phases[at - 1]?.to)
  if (!spell) return 'is failing'
  const { start, reportedAt } = seenPhase(spell)
  const since = start ?? reportedAt
  if (since === undefined) return 'is failing'
  return `has been failing since ${shortTimeText(since, clock)}${spell.earliest || !start ? ' or earlier' : ''}`
}

const NO_LENGTH = "I don't know how long the trouble lasted"

/** Such as "login is 15 minutes over budget until 1 June, going by chat." */
export function overByChatText({ certain, likely, worst }: Assessment): string {
  const seen = shownCase(likely)
  // The least may rest on guessed times, and then only what people saw gives a figure.
  const hasGuess = seen !== undefined && compare(certain.spent, seen.status.spent) > 0
  if (hasGuess && seen.status.met) return `${nameOf(certain)} looks over budget, going by chat, but ${NO_LENGTH}.`
  const { period, slo, left } = hasGuess ? seen.status : certain
  const isExact = !hasGuess && worst && compare(worst.spent, certain.spent) === 0
  const excess = isExact ? gapText(certain) : `at least ${roughAmountText(inWholeEvents(left, certain), certain)}`
  const standing = sign(left) === 0 ? 'has no budget left' : `is ${excess} over budget`
  const until = period.kind === 'calendar' ? ` until ${dateText(period.to, slo.zone)}` : ''
  return `${nameOf(certain)} ${standing}${until}${seen ? conditionOf(seen) : ''}, going by chat.`
}

/** Such as "api has 36 minutes left in May 2027, after 3 outages that I read in chat." */
function leftByChatText({ best, likely, worst, certain, counted }: Assessment): string {
  const outages = `${counted.length > 1 ? `${counted.length} outages` : 'one outage'} that I read in chat`
  const rest = `${best.period.text}, after ${counted.every(isUpdate) ? 'a correction that I read in chat' : outages}.`
  if (!worst)
    return `${nameOf(best)} has at most ${roughAmountText(inWholeEvents(certain.left, best), best)} left ${rest}`
  // A yes would sound odd beside "at most", so it gives the bound that it rests on.
  const shown = shownCase(likely)
  const isAssumedFull = shown !== undefined && conditionOf(shown) !== ''
  if ((shown?.hedge === '' && !isAssumedFull) || !worst.met) return `${standingText(likely)} ${rest}`
  const isOneGuess = likely.incidents.some(({ size }) => size?.phases.some(isBareGuess))
  if (isOneGuess) return `${nameOf(best)} seems to have budget left, going by chat, but ${NO_LENGTH}.`
  const bound = compare(worst.left, best.left) === 0 && !isAssumedFull ? '' : 'at least '
  const left = (bound ? leastCount : roughCount)(mul(inWholeEvents(worst.left, best), unitOf(best).perSecond))
  return `${nameOf(best)} has ${bound}${left} of ${roughAmountText(inWholeEvents(best.budget, best), best)} left ${rest}`
}

/** Such as "U2, “Stuck uploads” (12 May)". Those who may see neither its number nor its title get "the outage of 12 May". */
export function outageName(
  { label, title, startsAt }: Pick<UnloggedOutage, 'label' | 'title' | 'startsAt'>,
  clock: Pick<Clock, 'zone'>,
): string {
  const day = dateText(startsAt, clock.zone)
  const name = compact([label, title && quoted(title, 80)]).join(', ')
  return name ? `${name} (${day})` : `the outage of ${day}`
}

/** Where Nines doesn't watch, it only gets the messages that mention it. */
export const howToAnswer = (isHeard: boolean): string => (isHeard ? ' Reply here.' : ' Mention me with the answer.')

export const hearsReplies = ({ asker, watcher }: Context): boolean =>
  asker.direct || (seesChannel(asker) && watcher?.isWatched(asker.workspace, placeOf(asker)) === true)

function sizeWords(
  outage: UnloggedOutage,
  verdict: Verdict,
  { isForGate }: VerdictStyle,
  context: Context,
): WordedVerdict {
  const { likely } = verdict.assessment
  const { incident, slo, link: address } = outage
  // A guessed start may lie on the day before the first report.
  const startsAt = incident?.size ? firstSeenAt(incident.size) : outage.startsAt
  const which = outageName(isForGate ? { startsAt } : { ...outage, startsAt }, likely.clock)
  const lead = spans(
    bold(`That depends on ${which}`),
    ...(address && !isForGate ? [' (', link('thread', address), ')'] : []),
  )
  // A command outside a thread has nothing to reply below.
  const how = context.asker.conversation ? howToAnswer(hearsReplies(context)) : ''
  const isAsked = !(isForGate || context.asker.readOnly || outage.answered === 'unknown')
  /** @param known what the question needs to make sense */
  function asking(reason: string, question: string, known?: string): WordedVerdict {
    const rest = compact([known, isAsked && `${question}${how}`]).join(' ')
    return { words: spans(...lead, `${reason}.`, rest && ` ${rest}`), hasBalance: true }
  }
  const name = nameOf(likely)
  if (!slo)
    return asking(
      `, because I don't know if ${(!isForGate && outage.name) || 'it'} hit ${name}`,
      'Which service was it?',
    )
  if (!incident?.size) return asking(`, because I don't know how long ${name} was hit`, sizeQuestion(undefined))
  const { known, question } = knownAndAsked(verdict, incident.size, name)
  return asking('', question, known)
}

const inFull = (...words: readonly (string | Span)[]): WordedVerdict => ({ words: spans(...words), hasBalance: true })

const askingIfBack = (name: string, known: string): WordedVerdict =>
  inFull(bold(`That depends: is ${name} back?`), ` ${known}`)

/** The words for a verdict that rests on one unconfirmed outage, or on unread talk. */
function impactWords(verdict: Verdict, no: string, style: VerdictStyle, context: Context): WordedVerdict | undefined {
  const { state, impact, assessment } = verdict
  if (!impact) return undefined
  const { likely } = assessment
  const { clock } = likely
  const name = nameOf(likely)
  switch (state) {
    case 'failing':
      return inFull(bold(`${no}, unless it's the fix.`), ` Chat says that ${name} ${sinceText(impact, clock)}.`)
    case 'disputed': {
      const shown = stillBurningText(likely) ? 'only shows a slow burn' : 'shows no trouble'
      return askingIfBack(name, `Chat says that it ${sinceText(impact, clock)}, but Prometheus ${shown} now.`)
    }
    case 'unread':
      return inFull(
        bold(
          `That depends: I haven't been able to read ${impact.unread?.where} since ${shortTimeText(impact.startsAt, clock)}`,
        ),
        `, because ${impact.unread?.because}. Without that, ${standingText(likely)}.`,
      )
    case 'no-end': {
      const last = impact.incident?.size?.phases.at(-1)
      if (last && isGuessed(last, 'lastSign')) return askingIfBack(name, "Nobody has said that it's over.")
      const lastSign = last?.lastSign ?? impact.startsAt
      return askingIfBack(
        name,
        `The last sign of trouble was ${onDayText(lastSign, clock)} at ${clockText(lastSign, clock.zone)}.`,
      )
    }
    default:
      return sizeWords(impact, verdict, style, context)
  }
}

/** Says that an override no longer opens the gate, though its time isn't up. Empty if there's none. */
export const endedOverrideText = ({ assessment, state }: Verdict): string =>
  state !== 'fits' && assessment.logged.override && hasNewTrouble(assessment, assessment.logged.override)
    ? "The override has ended, because there's new trouble that it doesn't cover."
    : ''

const short = (words: string): WordedVerdict => ({ words: spans(words), hasBalance: false })

/** Whether the question may be about a service that the verdict doesn't cover. */
function mayLeaveOut(all: readonly BudgetStatus[], { mayMeanOtherService, namedSlos = [] }: Context): boolean {
  const covered = all.map(({ slo }) => slo)
  return mayMeanOtherService || namedSlos.some((name) => !findName(name, covered))
}

function yesText(
  all: readonly BudgetStatus[],
  margin: string,
  thin: string,
  { isFreeze, omitsYesOrNo }: VerdictStyle,
  context: Context,
): string {
  const names = all.length > 3 ? 'the services below' : listText(all.map(({ slo }) => slo.name).filter(Boolean))
  const after = (margin || thin) && ` ${capitalized(margin || thin)}`
  if (mayLeaveOut(all, context) && names)
    return `There's budget to deploy ${names}, but I haven't checked any other service.${after}`
  if (omitsYesOrNo) return `There's budget to deploy.${after}`
  if (margin) return `${isFreeze ? 'No' : 'Yes'}: ${margin}`
  if (thin) return `${isFreeze ? 'No' : 'Yes'}, but ${thin}`
  return isFreeze ? "No, there's budget to deploy." : "Yes, there's budget for it."
}

function fitsWords(
  verdict: Verdict,
  all: readonly BudgetStatus[],
  policy: Policy,
  style: VerdictStyle,
  context: Context,
): WordedVerdict {
  const isSeveral = all.length > 1
  // Words without a minimum may stop releases while there's still budget, so this only says what's left.
  if (policy.text !== null && policy.minimum === null) {
    const [status, bound] = decidingCase(verdict)
    return short(
      capitalized(`${bound}${shareLeftText(status, isSeveral)} is left${isSeveral ? ', which is the least' : ''}.`),
    )
  }
  const margin = minimumText(verdict, isSeveral, policy, context)
  const isPlain = !isSeveral && !margin && !style.omitsYesOrNo && !mayLeaveOut(all, context)
  if (!isPlain || !goesByChat(verdict, style))
    return short(yesText(all, margin, thinMarginText(verdict, isSeveral), style, context))
  return {
    words: spans(bold(style.isFreeze ? 'No.' : 'Yes.'), ` ${leftByChatText(verdict.assessment)}`),
    hasBalance: true,
  }
}

const goesByChat = ({ assessment }: Verdict, style: VerdictStyle): boolean =>
  assessment.counted.length > 0 && !assessment.likely.measured && !style.precedesBalance

/** Who has decided, and why, stays in the SLO's own channel. */
function overrideWords({ likely, logged }: Assessment, style: VerdictStyle, { asker }: Context): Text {
  const { person, reason, until } = logged.override as Override
  const isNamed = !style.isForGate && maySeeNames(logged.slo, asker) && person !== ''
  const answer = style.isFreeze ? 'No' : 'Yes'
  const yes = style.omitsYesOrNo ? 'You can deploy' : answer
  const lead = `${yes}, by ${isNamed ? `${mention(person)}'s` : 'an'} override until ${shortTimeText(until, likely.clock)}`
  const balance = style.precedesBalance ? '' : ` ${standingText(likely)}${countingText(likely)}.`
  return spans(bold(lead), isNamed && ` (${reason})`, `.${balance}`)
}

function noWord({ omitsYesOrNo, isFreeze }: VerdictStyle): string {
  if (omitsYesOrNo) return 'Hold releases'
  return isFreeze ? 'Yes' : 'No'
}

/** Names each running burn, apart from one that is the verdict's own reason. Each has a space before it. */
export function runningBurnsText(all: readonly BudgetStatus[], verdict: Verdict | undefined): string {
  const named = verdict?.state === 'running' ? verdict.assessment.logged.slo : undefined
  const others = withFigures(all).filter(({ slo }) => slo.id !== named?.id)
  return others.map(stillBurningText).join('')
}

/**
 * Says whether to deploy, and why.
 * @param policy the asker's channel's
 */
export function wordVerdict(
  all: readonly BudgetStatus[],
  policy: Policy,
  style: VerdictStyle,
  context: Context,
): WordedVerdict {
  const verdict = leadingVerdict(all, policy)
  const { words, hasBalance } = answerWords(verdict, all, policy, style, context)
  return { words: spans(...words, runningBurnsText(all, verdict)), hasBalance }
}

function answerWords(
  verdict: Verdict | undefined,
  all: readonly BudgetStatus[],
  policy: Policy,
  style: VerdictStyle,
  context: Context,
): WordedVerdict {
  if (!verdict || (answerOf(verdict) === 'yes' && all.some((each) => 'problem' in each))) return short("I can't tell.")
  const { state, assessment, trouble } = verdict
  const no = noWord(style)
  const ofImpact = impactWords(verdict, no, style, context)
  if (ofImpact) return ofImpact
  if (state === 'override') return { words: overrideWords(assessment, style, context), hasBalance: all.length === 1 }
  if (state === 'fits') return fitsWords(verdict, all, policy, style, context)
  if (state === 'running')
    return short(`${no}, unless it's the fix: ${nameOf(assessment.logged)} ${trouble?.verb} ${trouble?.what}.`)
  if (state === 'silent')
    return short(`That depends: is ${nameOf(assessment.logged)} up? It ${trouble?.verb} ${trouble?.what}.`)
  if (state !== 'spent') return short(`That depends on ${reasonText(assessment)}.`)

  const shortfall = minimumText(verdict, all.length > 1, policy, context)
  if (shortfall) return short(`${no}: ${shortfall}`)
  if (goesByChat(verdict, style))
    return { words: spans(bold(`${no}.`), ` ${overByChatText(assessment)}`), hasBalance: true }
  return short(style.omitsYesOrNo ? `${no}.` : `${no}, hold releases.`)
}
