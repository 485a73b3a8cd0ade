// The weekly post on a channel's SLOs, and /slo weekly, which schedules it.

import { sloCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import { type Block, bold, buttons, compact, list, smallText, spans, type Text, text } from '../../core/reply.ts'
import { postButton } from '../../core/schedule/post-button.ts'
import { WEEKLY } from '../../core/schedule/rhythms.ts'
import { scheduleAnswerOf, type WeeklyPost, weeklySubcommand } from '../../core/schedule/weekly.ts'
import { plural } from '../../lib/format/numbers.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { countsOn } from '../record/counts-on.ts'
import { figuresText } from '../record/describe.ts'
import { incidentsOn, type Reader } from '../record/reader.ts'
import { mayTouch, tryBudgets } from '../slos/budget.ts'
import { balanceSpans } from '../slos/budget-text.ts'
import { type Lowered, leftOutText } from '../slos/exclusions.ts'
import { caveatsText } from '../slos/measured/text.ts'
import { periodAt } from '../slos/objective.ts'
import { outlookUnder } from '../slos/outlook.ts'
import { loadPolicies, type Policies, stricter } from '../slos/policies.ts'
import { loadReplanned } from '../slos/replanned.ts'
import { exclusionsEffect } from './decisions.ts'
import { loadMeasurements } from './measured-rows.ts'
import { loadOpenActions, type OpenActions, slippingText } from './open-actions.ts'
import { loadStatesOf, owedAmong, owedCountText, owedText } from './owed.ts'
import { lackOfSlos, openPosting, type Posting } from './posting.ts'
import { weeklyPicture } from './report-picture.ts'
import { rankOf, resultOf } from './result.ts'
import { namesText, unseenText } from './scope.ts'

const MOST_NAMED = 3
const MOST_ACTIONS = 10
const MOST_POSTMORTEMS = 5
/** An imported history would otherwise fill every post. */
const OWED_DAYS = 90

/** A logged one has happened even if it's excluded. Planned work and a dismissed report are no outages. */
const isOutage = ({ counts, isLogged }: Incident): boolean => counts === 'yes' || (counts === 'excluded' && isLogged)

function weekText(incidents: readonly Incident[], { clock }: Reader): string {
  if (incidents.length === 0) return 'No outage counted in the last 7 days.'
  const named = incidents.slice(-MOST_NAMED).map((each) => `#${each.number} (${figuresText(each, clock)})`)
  const earlier = incidents.length > MOST_NAMED && plural(incidents.length - MOST_NAMED, 'earlier one')
  return `In the last 7 days: ${namesText(compact([...named, earlier]))}.`
}

/** Empty unless the result rests on an exclusion. */
function exclusionText(lowered: Lowered): string {
  const effect = exclusionsEffect(lowered)
  if (!effect) return ''
  return leftOutText(lowered, `${lowered.budget.slo.name} ${effect === 'changed' ? 'would' : 'might'} be over budget`)
}

function budgetLine(lowered: Lowered, policies: Policies, ofWeek: readonly Incident[], reader: Reader): Text {
  const { budget } = lowered
  const own = ofWeek.filter((each) => countsOn(each, budget.slo, reader))
  const sentences = compact([
    exclusionText(lowered),
    weekText(own, reader),
    outlookUnder(stricter(policies).minimum, budget, reader.clock).trim(),
    caveatsText(budget, reader.clock),
  ])
  return spans(`${budget.slo.name}: `, ...balanceSpans(budget), ` ${sentences.join(' ')}`)
}

function actionBlocks(actions: OpenActions): Block[] {
  const { count, overdue, postponed } = actions
  if (count === 0) return []
  const open = `${plural(count, 'action from a review is', 'actions from reviews are')} still open`
  const button = buttons([postButton('Open actions', sloCall('actions', { incident: 'all' }))])
  const slipping = slippingText(actions)
  const late = [...overdue, ...postponed].slice(0, MOST_ACTIONS).map(({ words }) => spans(words))
  return [text(`${open}.`, slipping && ` ${slipping}.`), ...(late.length > 0 ? [list(late)] : []), ...button]
}

async function postmortemBlocks(slos: readonly SloRow[], reader: Reader): Promise<Block[]> {
  const span = { from: reader.now - OWED_DAYS * DAY_MS, to: reader.now }
  const incidents = await incidentsOn(reader, slos, span.from, span.to)
  const hit = slos.filter(({ id }) => incidents.some(({ slo }) => slo === id))
  const outages = incidents.map((incident) => ({ incident }))
  const states = await loadStatesOf(outages, await loadMeasurements(hit, span, reader), reader)
  const owed = owedAmong(states.values())
  if (owed.length === 0) return []
  return [
    text(`From the last ${OWED_DAYS} days, ${owedCountText(owed)}.`),
    list(owed.slice(0, MOST_POSTMORTEMS).map((each) => spans(owedText(each, reader)))),
    ...buttons([postButton('Owed postmortems', sloCall('incidents', { missing: 'postmortem' }))]),
  ]
}

async function weeklyBlocks({ reader, slos }: Posting): Promise<Block[]> {
  const { clock, now } = reader
  const week = periodAt({ window: '7d', zone: clock.zone }, clock.now)
  const [budgets, incidents, actions, policiesOf] = await Promise.all([
    tryBudgets(reader, slos),
    incidentsOn(reader, slos, week.from, week.to),
    loadOpenActions(reader, slos, { withOwn: true }),
    loadPolicies(slos, reader),
  ])
  const replannedIn = await loadReplanned(budgets, reader)
  const replanned = new Set(budgets.flatMap(replannedIn).map(({ id }) => id))
  const ofWeek = incidents.filter((each) => (isOutage(each) || replanned.has(each.id)) && mayTouch(each, week, now))
  const worstFirst = budgets.toSorted((a, b) => rankOf(resultOf(a)) - rankOf(resultOf(b)))
  const lowered = worstFirst.map((budget) => ({ budget, replanned: replannedIn(budget) }))
  const lines = lowered.map((each) => budgetLine(each, policiesOf(each.budget.slo), ofWeek, reader))
  return [
    text(bold('Error budgets this week')),
    list(lines),
    ...weeklyPicture(lowered, { period: week, incidents: ofWeek.filter(({ counts }) => counts === 'yes') }, reader),
    ...(await postmortemBlocks(slos, reader)),
    ...actionBlocks(actions),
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

export const weeklyAnswer = scheduleAnswerOf('slo-weekly')

export const weekly: Subcommand = {
  ...weeklySubcommand(weeklyPost),
  job: 'Look back',
  verbs: ['weekly'],
  isSetting: true,
  wording: { order: 'Change the weekly post' },
  unnamed: ['when'],
  answers: [weeklyAnswer],
}
