// The weekly post on a channel's SLOs, and /slo weekly, which schedules it.

import { sloCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import { type Block, bold, buttons, compact, list, smallText, spans, type Text, text } from '../../core/reply.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import { WEEKLY } from '../../core/schedule/recurrence.ts'
import { scheduleAnswerOf, type WeeklyPost, weeklySubcommand } from '../../core/schedule/weekly.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText, uncapitalized } from '../../lib/format/text.ts'
import type { Incident } from '../../store/record.ts'
import { todayOf } from '../../values/day.ts'
import type { TimeSpan } from '../../values/types.ts'
import type { PostmortemState } from '../incidents/postmortem/state.ts'
import { overlapOf } from '../prometheus/counts.ts'
import { countsOn, isOutage } from '../record/counts-on.ts'
import { figuresText } from '../record/describe.ts'
import { incidentsOn, type Reader } from '../record/reader.ts'
import { type Budget, mayTouch } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import { balanceSpans, isSettled, leftText } from '../slos/budget-text.ts'
import { type Lowered, leftOutText } from '../slos/exclusions.ts'
import { outlookUnder } from '../slos/figures.ts'
import { loadFreezesText } from '../slos/freeze/freezes.ts'
import { tryBudgets } from '../slos/load-budget.ts'
import { caveatsText } from '../slos/measured/text.ts'
import { notableBurns } from '../slos/measured/trouble.ts'
import { periodAt } from '../slos/objective.ts'
import { loadPolicies, type Policies } from '../slos/policies.ts'
import { loadReplanned } from '../slos/standing.ts'
import { stricter } from '../slos/verdict.ts'
import { type ListedAction, loadOpenActions, type OpenActions, slippingText } from './open-actions.ts'
import { loadOwedBefore, OWED_DAYS, owedCountText, owedText } from './owed.ts'
import { weeklyPicture } from './report-picture.ts'
import { exclusionsEffect, rankOf, resultOf } from './result.ts'
import { bullets, lackOfSlos, namesText, openPosting, type Posting, unseenText } from './scope.ts'

const MOST_NAMED = 3
const MOST_ACTIONS = 10
const MOST_POSTMORTEMS = 5
const DAYS_UNTIL_LEADS_HEAR = 14
const TITLE = 'Error budgets this week'

function weekText(incidents: readonly Incident[], { clock }: Reader): string {
  if (incidents.length === 0) return 'No outage counted in the last 7 days.'
  const named = incidents.slice(-MOST_NAMED).map((each) => `#${each.number} (${figuresText(each, clock)})`)
  const earlier = incidents.length > MOST_NAMED && plural(incidents.length - MOST_NAMED, 'earlier one')
  return `In the last 7 days: ${namesText(compact([...named, earlier]))}.`
}

/** Says that an SLO would be over budget without an exclusion. Empty if it wouldn't. */
function exclusionText(lowered: Lowered): string {
  const effect = exclusionsEffect(lowered)
  if (!effect) return ''
  return leftOutText(lowered, `${lowered.budget.slo.name} ${effect === 'changed' ? 'would' : 'might'} be over budget`)
}

function budgetLine(lowered: Lowered, policies: Policies, ofWeek: readonly Incident[], reader: Reader): Text {
  const { budget } = lowered
  const ofSlo = ofWeek.filter((each) => countsOn(each, budget.slo, reader))
  const sentences = compact([
    exclusionText(lowered),
    weekText(ofSlo, reader),
    outlookUnder(stricter(policies).minimum, budget, reader.clock).trim(),
    caveatsText(budget, reader.clock),
  ])
  return spans(`${budget.slo.name}: `, ...balanceSpans(budget), ` ${sentences.join(' ')}`)
}

/** The late actions to list. A channel without SLOs gets all teams' post, so it only hears of theirs once they're well overdue. */
function lateActions({ overdue, postponed }: OpenActions, { slos, reader }: Posting) {
  const { viewer, clock } = reader
  const isTeamChannel = slos.every(({ place }) => place === viewer.place)
  const isOwn = ({ place }: ListedAction): boolean => isTeamChannel || place === viewer.place
  const longAgo = todayOf(clock).subtract({ days: DAYS_UNTIL_LEADS_HEAR }).toString()
  return {
    overdue: overdue.filter((each) => isOwn(each) || (each.due ?? '') <= longAgo),
    postponed: postponed.filter(isOwn),
  }
}

function actionBlocks(actions: OpenActions, late: readonly ListedAction[]): Block[] {
  if (actions.count === 0) return []
  const open = `${plural(actions.count, 'action from a review is', 'actions from reviews are')} still open`
  const button = buttons([postButton('Open actions', sloCall('actions', { incident: 'all' }))])
  const slipping = slippingText(actions)
  const rows = late.slice(0, MOST_ACTIONS).map(({ words }) => words)
  return [text(`${open}.`, slipping && ` ${slipping}.`), ...bullets(rows), ...button]
}

function postmortemBlocks(owed: readonly PostmortemState[], reader: Reader): Block[] {
  if (owed.length === 0) return []
  return [
    text(`From the last ${OWED_DAYS} days, ${owedCountText(owed)}.`),
    ...bullets(owed.slice(0, MOST_POSTMORTEMS).map((each) => owedText(each, reader))),
    ...buttons([postButton('Owed postmortems', sloCall('incidents', { missing: 'postmortem' }))]),
  ]
}

/** Whether a budget is certain to hold without any decision, has enough left for a deploy, and has had no burn this week. */
function isHealthy(lowered: Lowered, policies: Policies, week: TimeSpan): boolean {
  const { budget } = lowered
  if (resultOf(budget) !== 'met' || !isSettled(budget) || exclusionsEffect(lowered)) return false
  const used = shareOfBudget(budget, budget.spent.seen) ?? 0
  const hasMinimum = 100 * (1 - used) >= (stricter(policies).minimum ?? 0)
  return hasMinimum && notableBurns(budget).every((burn) => overlapOf(burn, week) <= 0)
}

function quietText(budgets: readonly Budget[]): string {
  const balances = budgets.map((each) => `${each.slo.name} has ${uncapitalized(leftText(each, each.spent.seen))}`)
  const state = budgets.length > MOST_NAMED ? `all ${budgets.length} budgets hold` : listText(balances)
  return `: no outage counted, and ${state}.`
}

async function weeklyBlocks(posting: Posting): Promise<Block[]> {
  const { reader, slos } = posting
  const { clock, now } = reader
  const week = periodAt({ window: '7d', zone: clock.zone }, clock.now)
  const [budgets, incidents, actions, policiesOf, owed] = await Promise.all([
    tryBudgets(reader, slos),
    incidentsOn(reader, slos, week.from, week.to),
    loadOpenActions(reader, slos, { withOwn: true }),
    loadPolicies(slos, reader),
    loadOwedBefore(now, slos, reader),
  ])
  const replannedIn = await loadReplanned(budgets, reader)
  const replanned = new Set(budgets.flatMap(replannedIn).map(({ id }) => id))
  const ofWeek = incidents.filter((each) => (isOutage(each) || replanned.has(each.id)) && mayTouch(each, week, now))
  const worstFirst = budgets.toSorted((a, b) => rankOf(resultOf(a)) - rankOf(resultOf(b)))
  const lowered = worstFirst.map((budget) => ({ budget, replanned: replannedIn(budget) }))
  const { overdue, postponed } = lateActions(actions, posting)
  const troubled = lowered.filter((each) => !isHealthy(each, policiesOf(each.budget.slo), week))
  const freezes = await loadFreezesText(slos, reader)
  const news = [freezes, ofWeek, troubled, owed, overdue]
  if (news.every((each) => each.length === 0)) return [text(bold(TITLE), quietText(worstFirst))]

  const lines = lowered.map((each) => budgetLine(each, policiesOf(each.budget.slo), ofWeek, reader))
  return [
    text(bold(TITLE), freezes && `\n${freezes}`),
    list(lines),
    ...weeklyPicture(lowered, { period: week, incidents: ofWeek.filter(({ counts }) => counts === 'yes') }, reader),
    ...postmortemBlocks(owed, reader),
    ...actionBlocks(actions, [...overdue, ...postponed]),
    ...smallText(actions.elsewhere),
    ...smallText(unseenText(slos, reader)),
  ]
}

export const weeklyPost: WeeklyPost = {
  kind: 'slo-weekly',
  subject: 'your error budgets',
  about: 'A weekly post on the SLOs of this channel: set, show, pause or end it',
  assistant: { kind: 'ask', usage: 'mon 09:00 or off' },
  example: '/slo weekly mon 09:00 Europe/Berlin',
  rhythm: WEEKLY,
  takeOver: '/slo weekly resume',
  lackOf: lackOfSlos,
  async write(schedule, writing) {
    const posting = await openPosting(schedule, writing)
    if (typeof posting === 'string') return posting
    return { blocks: await weeklyBlocks(posting), answer: { type: 'slo-review' } }
  },
}

export const weekly: Subcommand = {
  ...weeklySubcommand(weeklyPost),
  job: 'Look back',
  verbs: ['weekly'],
  isSetting: true,
  wording: { order: 'Change the weekly post' },
  unnamed: ['when'],
  answers: [scheduleAnswerOf(weeklyPost.kind)],
}
