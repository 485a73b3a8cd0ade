// Words each SLO's budget, its outlook and its verdict on a deploy for the language model.

import { plainText } from '../../core/replies/plain-text.ts'
import { compact } from '../../core/reply.ts'
import { overlapOf, sumOf } from '../../features/prometheus/counts.ts'
import { STEP_MS } from '../../features/prometheus/indicator.ts'
import { approversOf, approversText, NEVER_WAITS } from '../../features/record/approvers.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { lengthText } from '../../features/record/describe.ts'
import type { Reader } from '../../features/record/reader.ts'
import { isRunning, startOf } from '../../features/record/size.ts'
import { type Budget, leftAfter, uptimeOf } from '../../features/slos/budget.ts'
import { leavesAt } from '../../features/slos/budget-json.ts'
import { balanceSpans, isSettled, objectiveText } from '../../features/slos/budget-text.ts'
import { nameWithService } from '../../features/slos/definition.ts'
import { exclusionCaveat, loadDecided } from '../../features/slos/exclusions.ts'
import { balanceAt, minimumBackText, outlookText } from '../../features/slos/figures.ts'
import { freezesText, freezeText } from '../../features/slos/freeze/freezes.ts'
import { countsRequests, type Measured } from '../../features/slos/measured/measure.ts'
import { coveredText, troubleText } from '../../features/slos/measured/text.ts'
import { notableBurns, runningBurnOf, troubleOf } from '../../features/slos/measured/trouble.ts'
import { savedAt, targetAsRatio } from '../../features/slos/objective.ts'
import { type Policy, quotedPolicy } from '../../features/slos/policies.ts'
import { dependsText } from '../../features/slos/unconfirmed.ts'
import { stricter, type Verdict } from '../../features/slos/verdict.ts'
import { aboutShare, achievedText, countText, percentText, plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { add, compare, div, mul, type Ratio, ratio, sign, toNumber } from '../../lib/math/rational.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Ms } from '../../store/schema.ts'
import { periodIn } from '../../values/periods/period.ts'
import { withTitle } from '../size.ts'
import { dayStamp } from '../thread/text.ts'
import { amountText, budgetLeftText, costWithShare, stamp } from './outage.ts'
import { type RelevantSlos, slosOf, type Topic } from './relevant.ts'

const MOST_STEPS = 4

/** The seconds of budget that are left once an outage has left the window. */
interface Step {
  readonly at: Ms
  readonly left: Ratio
}

function loggedSteps(budget: Budget): Step[] {
  const { incidents, period, now } = budget
  const times = incidents.flatMap((each) => (each.counts === 'yes' && leavesAt(each, period, now)) || [])
  return times.sort((a, b) => a - b).map((at) => ({ at, left: balanceAt(budget, at + 1).left }))
}

/** The budget left after each burn has left the window. Everyday errors are replaced by new ones, so only burns give budget back. */
function measuredSteps(budget: Budget, { counted, secondsEach }: Measured): Step[] {
  const { period, spent } = budget
  // With only a part of the data, the budget still grows.
  if (coveredText(budget) || troubleOf(budget)) return []
  let left = leftAfter(budget, spent.seen)
  return notableBurns(budget).map((burn) => {
    const { bad } = sumOf(counted.filter((step) => overlapOf(step, burn) > 0))
    left = add(left, mul(ratio(Math.round(bad)), secondsEach))
    return { at: burn.to + period.to - period.from, left }
  })
}

/**
 * How much budget there will be over the next days, since a release is often planned for a later one. Empty while an outage runs or
 * lacks a figure, and if nothing comes back.
 */
function comebackLine(budget: Budget, zone: string): string {
  const { measured, incidents, period, allowed, spent, now } = budget
  if (period.kind === 'calendar') return `Nothing comes back before ${dayStamp(period.to, budget.slo.zone)}.`
  const isFailing = !measured && incidents.some((each) => each.counts === 'yes' && isRunning(each, now))
  if (budget.problem || isFailing || !isSettled(budget) || sign(allowed) === 0) return ''
  const today = leftAfter(budget, spent.seen)
  const steps = (measured ? measuredSteps(budget, measured) : loggedSteps(budget))
    .filter(({ at, left }) => at >= now && sign(left) > 0 && compare(left, today) > 0)
    .slice(0, MOST_STEPS)
  const texts = steps.map(({ at, left }) => `${aboutShare(div(left, allowed))} from ${stamp(at, zone)}`)
  return texts[0] ? `For a later release: without a new outage, the budget left is ${texts.join(', ')}.` : ''
}

function balanceText(budget: Budget, { clock }: Reader): string {
  const { slo, period, spent } = budget
  const isYoung = savedAt(slo) > period.from
  const youngCaveat =
    isYoung && `That assumes no other outage before ${dayStamp(savedAt(slo), clock.zone)}, when the SLO was saved.`
  if (!isSettled(budget)) return compact([plainText(balanceSpans(budget)), youngCaveat]).join(' ')
  const uptime = achievedText(uptimeOf(budget, spent.seen), targetAsRatio(budget.target))
  if (budget.sized.length > 0) {
    const figures = `That's ${budgetLeftText(budget, spent.seen)}, and its uptime is about ${uptime}.`
    return compact([plainText(balanceSpans(budget)), figures, youngCaveat]).join(' ')
  }
  if (sign(spent.logged) === 0) return compact(['Nothing is spent.', youngCaveat]).join(' ')
  const balance = `${costWithShare(budget, spent.logged)} spent, ${budgetLeftText(budget, spent.logged)}.`
  return compact([balance, `Its uptime is ${uptime}.`, youngCaveat, outlookText(budget, clock)]).join(' ')
}

/** The yes to a deploy, with a reason if the balance isn't certain, which a bare yes would contradict. */
const yesText = (budget: Budget): string =>
  isSettled(budget) ? 'yes.' : 'yes, since enough is left even if the unconfirmed outages count.'

/** The no to a deploy for lack of budget. Under a policy's minimum, being back within the SLO isn't enough. */
function spentText(verdict: Verdict, { clock }: Reader): string {
  const { minimum } = stricter(verdict)
  if (!minimum) return 'no, too little is left.'
  const back = minimumBackText(verdict.budget, minimum, clock)
  return `no, and only once ${minimum}% is left, even if it's within the SLO before that. ${back}`.trimEnd()
}

function verdictText(verdict: Verdict, reader: Reader): string {
  const { ground, budget, answer } = verdict
  const { clock } = reader
  switch (ground.kind) {
    case 'frozen':
      return `no, unless a member overrides the gate. ${freezeText([ground.freeze], reader)}`
    case 'failing':
      return `no, because #${ground.incident.number} has had no all-clear, so only its fix.`
    case 'burning':
      return `no, because it ${troubleText(ground, clock)}, so only its fix.`
    case 'silent':
      return `that depends, because it ${troubleText(ground, clock)}.`
    case 'spent':
      return spentText(verdict, reader)
    case 'held':
      if (ground.hold.reason === 'unsettled') return "that depends, because Nines can't be sure yet."
      return "that depends on a message that Nines couldn't read or save."
    case 'unended':
      return `that depends, because nobody has ended the ${ground.incident.counts} #${ground.incident.number} for over a day.`
    case 'unsure':
      if (!ground.outage) return 'that depends on the unconfirmed outages.'
      return `that depends on #${ground.outage.number}, which has closed the gate already. ${dependsText(ground.outage, budget, stricter(verdict).minimum, reader)}`
    case 'override':
      return `yes, because a member has overridden the gate until ${stamp(ground.override.until, clock.zone)}.`
    case 'words':
      return "enough is left, but go by the policy's words."
    default:
      return answer === 'yes' ? yesText(budget) : 'that depends.'
  }
}

/** The verdict on a deploy. An exclusion bears on any answer about the budget, so it comes before the "Only if asked". */
const deployLine = (verdict: Verdict, reader: Reader): string =>
  `${exclusionCaveat(verdict)} Only if asked whether it allows a deploy: ${verdictText(verdict, reader)}`.trimStart()

/** Warns that Prometheus only has a part of the window, since a few hours of data make any burn look large. Otherwise empty. */
function partialDataText(budget: Budget): string {
  const { measured, allowed, spent, period } = budget
  const covered = coveredText(budget)
  if (!measured || !covered || sign(spent.seen) === 0 || sign(allowed) === 0) return ''
  const ofWhole = (toNumber(div(spent.seen, allowed)) * measured.coveredMs) / measured.passedMs
  const hasFigure = period.kind === 'rolling' && isSettled(budget)
  return compact([
    `Its shares and any run-out time only go by the budget${covered}, so say that with them.`,
    hasFigure && `At the same traffic, these errors are ${percentText(ofWhole)} of a whole window's budget.`,
  ]).join(' ')
}

function measuredText(budget: Budget, { clock }: Reader): string {
  const head = `${nameWithService(budget.slo)}, ${objectiveText(budget)}, whose failures Prometheus measures:`
  const outlook = budget.problem ? [] : [outlookText(budget, clock), partialDataText(budget)]
  return compact([head, plainText(balanceSpans(budget)), ...outlook]).join(' ')
}

const MOST_BURNS = 6

/** A line for each of the latest burns. The thread's own outage has its row, and a second, similar figure would look like a mistake. */
function burnLines(budget: Budget, { view }: Topic, { clock: { zone } }: Reader): string[] {
  const { measured } = budget
  if (!measured) return []
  const ownStarts = (view?.incidents ?? []).filter(({ slo }) => slo === budget.slo.id).map(startOf)
  const burns = notableBurns(budget).filter(({ from }) => !ownStarts.includes(from))
  const running = runningBurnOf(budget)?.burn
  const lines = burns.slice(-MOST_BURNS).map(({ from, to, bad, total }) => {
    const cost = costWithShare(budget, mul(ratio(Math.round(bad)), measured.secondsEach))
    if (from === running?.from) return `- the burn since ${stamp(from, zone)}, so far: ${cost}`
    return `- a burn from ${stamp(from, zone)} to ${stamp(to, zone, from)}, ${percentText(bad / total)} failing: ${cost}`
  })
  const older = burns.length - lines.length
  return compact([older > 0 && `- ${plural(older, 'earlier burn')}, not listed here`, ...lines])
}

const LATELY_MS = 3 * STEP_MS

/** Such as "In the last 15 minutes: 0.1% failing.". It has no count, since the last step lacks what hasn't been scraped yet. */
function latelyLine({ measured, now }: Budget): string {
  const since = Math.max(now - LATELY_MS, measured?.burns.at(-1)?.to ?? 0)
  const steps = measured?.steps.filter(({ from }) => from >= since) ?? []
  const { bad, total } = sumOf(steps)
  const [first] = steps
  if (!first || total === 0) return ''
  return `In the last ${lengthText(now - first.from)}: ${percentText(bad / total)} failing.`
}

/** Says how many more requests may fail, which a running burn's forecast rests on. Empty if that's unknown or none. */
function headroomLine(budget: Budget): string {
  const { measured, spent } = budget
  const left = leftAfter(budget, spent.seen)
  if (!measured || !countsRequests(measured) || !isSettled(budget) || sign(left) <= 0) return ''
  return `What's left is ${countText(Math.floor(toNumber(div(left, measured.secondsEach))))} more failed requests.`
}

function rightNowLine(budget: Budget): string {
  if (runningBurnOf(budget)) return headroomLine(budget)
  return troubleOf(budget) ? '' : latelyLine(budget)
}

function budgetRow(budget: Budget, reader: Reader): string {
  if (budget.slo.indicator) return measuredText(budget, reader)
  const allows = `${nameWithService(budget.slo)}: ${objectiveText(budget)} allows ${amountText(budget, budget.allowed)}.`
  return `${allows} ${balanceText(budget, reader)}`
}

function policyLine(policy: Policy | undefined, { viewer }: Reader): string {
  if (!policy || (policy.text ?? policy.minimum ?? policy.approvers ?? null) === null) return ''
  const { text, minimum, place, approvers } = policy
  const words = quotedPolicy(policy, viewer) ? JSON.stringify(text) : "words that you can't see"
  const parts = compact([
    text !== null && `${words}, which Nines only shows`,
    minimum !== null && `a deploy needs ${minimum}% of the budget left`,
    approvers && `a change that gives budget back waits for ${approversText(approversOf(policy))}. ${NEVER_WAITS}`,
  ])
  return `The ${place === WORKSPACE ? 'workspace' : 'team'}'s policy: ${parts.join(', and ')}`
}

/** Tells the model to look up a period that the message names, which it would otherwise answer from today's windows. */
export function otherPeriodText({ message, isDraft }: Topic, { slos }: Reader): string {
  const period = isDraft || slos.length === 0 ? undefined : periodIn(message)?.period
  if (!period) return ''
  return `The budgets above are those of now. For one of ${JSON.stringify(period)}, look up /slo report or /slo show.`
}

const MOST_NAMES = 15

/** Names a few of the SLOs that the model doesn't get. Empty if there are none. */
export function otherSlosText({ focus, troubled, moreTroubled }: RelevantSlos, { slos }: Reader): string {
  const shownIds = new Set(slosOf([...focus, ...troubled]).map(({ id }) => id))
  const names = slos.flatMap(({ id, name }) => (shownIds.has(id) ? [] : name))
  if (names.length === 0) return ''
  const moreNames = names.length > MOST_NAMES && `${names.length - MOST_NAMES} more`
  const troubleNote = moreTroubled > 0 && `At least ${moreTroubled} of them are in trouble.`
  const list = listText(compact([...names.slice(0, MOST_NAMES), moreNames]))
  return compact([`Other SLOs, whose budgets and outages you have to look up: ${list}.`, troubleNote]).join(' ')
}

/** The policies, and a row for each of these SLOs. */
export async function loadBudgetRows(
  { focus, troubled }: RelevantSlos,
  reader: Turn,
  topic: Topic,
): Promise<string[]> {
  const { isDraft, isOnDeploy } = topic
  if (reader.slos.length === 0) return ['No SLO is saved here.']
  const budgets = [...focus, ...troubled].map(({ budget }) => budget)
  const decided = isDraft ? undefined : await loadDecided(budgets, reader)
  const own = focus.find(({ budget }) => budget.slo.place === reader.viewer.place)
  function row(verdict: Verdict): string {
    const { budget } = verdict
    if (isDraft) return budgetRow(budget, reader)
    return compact([
      budgetRow(budget, reader),
      ...burnLines(budget, topic, reader),
      rightNowLine(budget),
      decided?.(budget),
      deployLine(verdict, reader),
      isOnDeploy && comebackLine(budget, reader.clock.zone),
    ]).join('\n  ')
  }
  const plannedFreezes = focus.flatMap(({ freezes = [] }) => freezes.filter(({ since }) => since > reader.now))
  return compact([
    freezesText([...new Set(plannedFreezes)], reader),
    policyLine(own?.policy, reader),
    policyLine([...focus, ...troubled][0]?.workspacePolicy, reader),
    ...focus.map(row),
    ...withTitle('Other SLOs that are in trouble:', troubled.map(row)),
  ])
}
