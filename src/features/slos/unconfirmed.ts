// Words a verdict that depends on an unconfirmed outage, and makes the buttons that settle such an outage.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { asChoices, type Button, compact } from '../../core/reply.ts'
import { cut } from '../../lib/format/text.ts'
import { div, equal, floor, mul, ratio, sub } from '../../lib/math/rational.ts'
import type { BadNews, Figures, Incident } from '../../store/record.ts'
import { dayText } from '../../values/time.ts'
import { clockText, timeText } from '../../values/time-text.ts'
import { differenceText, durationText, figuresText, questionOn } from '../record/describe.ts'
import { mayDropNews, mayWriteIncident } from '../record/permissions.ts'
import { type ReadContext, type Reader, seesIncident, sloOf } from '../record/reader.ts'
import { BY_ID, dismissCall, forFigures, shownRefOf, updateCall } from '../record/refs.ts'
import { hasTimes, isRunning, lacksImpact, lacksLength, startOf } from '../record/size.ts'
import { type Budget, leftAfter, spentByOutages, spentWithUnconfirmed } from './budget.ts'
import { mayLog } from './choose.ts'
import { leavesEnough } from './verdict.ts'

type ButtonReader = Reader<ReadContext & Pick<Context, 'button'>>

export const awaitsLogging = ({ isLogged, isRemoved, counts }: Incident): boolean =>
  !isLogged && !isRemoved && counts === 'yes'

/** Whether the viewer's channel may log it. */
export function isLoggable(incident: Incident, reader: Reader): boolean {
  const slo = sloOf(incident, reader)
  return awaitsLogging(incident) && mayWriteIncident(incident, reader) && (!slo || mayLog(slo, reader.context.asker))
}

/**
 * **Log it** logs the figures as they stand. **Log it…** first asks for a missing impact, or opens the form for missing times.
 * @param whole whether the outage is logged on its other SLOs too
 */
export function logButton(
  incident: Incident,
  { context, now }: { readonly context: Pick<Context, 'button'>; readonly now: number },
  whole?: 'yes',
): Button | undefined {
  if (!hasTimes(incident, now))
    return context.button('Log it…', sloCall('log-form', { incident: BY_ID + incident.id }))
  const label = lacksImpact(incident) ? 'Log it…' : 'Log it'
  return context.button(label, sloCall('confirm', { incident: shownRefOf(incident), whole }))
}

export const dismissButton = (incident: Incident, { button }: Pick<Context, 'button'>): Button | undefined =>
  button("Don't count it", sloCall('exclude', { incident: shownRefOf(incident) }))

/** The "It's back" button, for an unconfirmed outage that nobody has given an all-clear for. */
export function backButton(incident: Incident, { context, now }: ButtonReader): Button | undefined {
  if (!awaitsLogging(incident) || !isRunning(incident, now)) return undefined
  return context.button("It's back", forFigures(incident, sloCall('settle')))
}

const LONGEST_LABEL = 75

/** The button that gives an incident other figures, with the old and the new in its label. It opens the form if they can't be logged as they stand. */
function updateButton(
  incident: Incident,
  figures: Figures,
  { context, clock, now }: ButtonReader,
): Button | undefined {
  if (incident.isLogged && (!hasTimes(figures, now) || lacksImpact(figures)))
    return context.button(`Update #${incident.number}…`, sloCall('log-form', { incident: BY_ID + incident.id }))
  const both = `Update #${incident.number}: ${differenceText(incident, figures, clock)}`
  // Cutting it short would only leave the old figures.
  const label = both.length > LONGEST_LABEL ? `Update #${incident.number} to ${figuresText(figures, clock)}` : both
  return context.button(cut(label, LONGEST_LABEL), updateCall(incident, figures))
}

export const newsButtons = (news: BadNews, incident: Incident, turn: ButtonReader): Button[] =>
  compact([
    mayWriteIncident(incident, turn) && updateButton(incident, news, turn),
    mayDropNews(news, incident, turn) && turn.context.button('Keep it', dismissCall(news)),
  ])

/** If a verdict's outage stands for a report that an incident was worse, finds that report and the incident. */
function findNews(outage: Incident, budget: Budget): { news: BadNews; incident: Incident } | undefined {
  const incident = budget.incidents.find(({ id }) => id === outage.id)
  const news = budget.badNews.find((each) => each.incident === outage.id && each.phases === outage.phases)
  return news && incident && { news, incident }
}

/** "Log it", and either "It's back" or "Don't count it", since there's only room for one. An outage without an SLO may well be nobody's, and gets the latter. */
function outageButtons(outage: Incident, turn: ButtonReader): Button[] {
  if (!isLoggable(outage, turn)) return []
  const back = outage.slo !== null && backButton(outage, turn)
  return compact([logButton(outage, turn), back || dismissButton(outage, turn.context)])
}

/** What settles the outage that a verdict depends on. */
export function settleButtons(outage: Incident, budget: Budget, turn: ButtonReader): Button[] {
  if (!seesIncident(outage, turn)) return []
  const { context } = turn
  const disputed = findNews(outage, budget)
  const settling = disputed ? newsButtons(disputed.news, disputed.incident, turn) : outageButtons(outage, turn)
  if (settling.length > 0) return asChoices(settling)
  return compact([
    context.button(`Show #${outage.number}`, sloCall('review', { part: 'card', incident: BY_ID + outage.id })),
  ])
}

/** Such as "yesterday 14:05 to 15:20". */
function whenText(outage: Incident, { clock, now }: Reader): string {
  const last = outage.phases.at(-1)
  if (last?.kind !== 'timed') return `(${dayText(startOf(outage), clock)}, ${durationText(outage, now)})`
  const start = timeText(startOf(outage), clock)
  if (lacksLength(outage)) return `(${start})`
  const isSameDay = dayText(last.end, clock) === dayText(startOf(outage), clock)
  const end = isSameDay ? clockText(last.end, clock.zone) : timeText(last.end, clock)
  return `from ${start} ${last.ending === 'known' ? 'to' : 'until at least'} ${end}`
}

/** The impact in whole percent above which an outage of unknown impact closes the gate. Undefined if the verdict turns on anything else too. */
function criticalImpact(outage: Incident, budget: Budget, minimum: number | null): bigint | undefined {
  const { spent, measured } = budget
  const hasKnownImpact = outage.failed !== null || outage.phases.some(({ share }) => share)
  if (measured || !spent.withUnconfirmed || hasKnownImpact) return undefined
  const byOthers = spentWithUnconfirmed({ ...budget, incidents: budget.incidents.filter((each) => each !== outage) })
  const cost = spentByOutages([outage], budget)
  if (!byOthers || !equal(byOthers, spent.seen) || !leavesEnough(budget, byOthers, minimum)) return undefined
  // An overlap counts once, so the cost then doesn't grow with the impact.
  if (!equal(sub(spent.withUnconfirmed, byOthers), cost)) return undefined
  const room = sub(leftAfter(budget, byOthers), mul(budget.allowed, ratio(minimum ?? 0, 100)))
  const percent = floor(mul(div(room, cost), ratio(100)))
  return percent > 0n ? percent : undefined
}

const BY_PEOPLE = {
  running: (subject: string, since: string) => `${subject} seems to be failing since ${since}. Is it over?`,
  over: (subject: string, when: string) => `${subject} seems to have failed ${when}.`,
}

const BY_ALERTS: typeof BY_PEOPLE = {
  running: (subject, since) => `Alerts on ${subject} began ${since}, and I'm still waiting for a resolve.`,
  over: (subject, when) => `Your alerts on ${subject} fired ${when}.`,
}

/** Says what the outage is, and what would have to be true of it to close the gate. */
export function dependsText(outage: Incident, budget: Budget, minimum: number | null, reader: Reader): string {
  const { clock, now } = reader
  const { name } = budget.slo
  // A logged outage is only in doubt if the measurements don't bear it out.
  if (outage.isLogged) return `Prometheus doesn't show that outage of ${name} (${figuresText(outage, clock)}).`
  const disputed = findNews(outage, budget)
  const source = outage.toldBy === 'alert' ? 'an alert' : 'somebody'
  if (disputed)
    return `I have it as ${figuresText(disputed.incident, clock)}, and ${source} says ${figuresText(outage, clock)}.`
  const subject = outage.slo === null ? (outage.service ?? 'Something') : name
  const wording = outage.toldBy === 'alert' ? BY_ALERTS : BY_PEOPLE
  if (isRunning(outage, now)) return wording.running(subject, timeText(startOf(outage), clock))
  const seen = wording.over(subject, whenText(outage, reader))
  const result = minimum === null ? 'the budget is gone' : `less than ${minimum}% of the budget is left`
  const percent = criticalImpact(outage, budget, minimum)
  if (percent) return `${seen} If over ${percent}% of requests failed, ${result}.`
  const hasOthers = budget.unconfirmed.length + budget.badNews.length > 1
  const condition = `If ${hasOthers ? 'all that is unconfirmed' : 'that'} counts, ${result}.`
  return `${seen} ${questionOn(outage, now) ?? condition}`
}
