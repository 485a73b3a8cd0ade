// Prints the lengths and the costs of a review's outages for a language model. It repeats what it's given, so that's short.

import { compact } from '../../../../core/reply.ts'
import { uncapitalized } from '../../../../format/text.ts'
import { incidentLength, shareAsRatio, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import { sign, toNumber } from '../../../../math/rational.ts'
import { limitText } from '../../../../slos/hours/text.ts'
import { isGauge } from '../../../../slos/measured/series.ts'
import type { Ms } from '../../../../store/schema.ts'
import { dateText } from '../../../../values/day.ts'
import { HOUR_MS } from '../../../../values/time.ts'
import { clockText } from '../../../../values/time-text.ts'
import type { Incident } from '../../../store/slos.ts'
import { amountText, leftText } from '../../slo/amounts.ts'
import type { Cost } from '../../slo/cost.ts'
import { shownCase, shownSpentText } from '../../slo/estimate-text.ts'
import { detectedAt } from '../../slo/incidents/detection.ts'
import { isLogged, isSavedSlo, leavesAt, type SloStatus, spendsAny, touches, trackedSince } from '../../slo/ledger.ts'
import { countsRequests, isMeasured, isUnmatched, measuredImpact } from '../../slo/measured.ts'
import { countsText } from '../../slo/measured-text.ts'
import { chatSizeOf } from '../../slo/seen.ts'
import { hasVagueStart } from '../../slo/size.ts'
import { inWholeEvents } from '../../slo/whole-events.ts'
import { affectedService, type Review } from '../record/review.ts'
import { isOfToday } from './cost.ts'
import { costRemarks, isCostUnknown, sharesText, vagueCostOf, windowText } from './cost-text.ts'
import { settlingText } from './unknown-cost.ts'

export const digits = (value: number, places = Math.abs(value) < 1 ? 5 : 3): string =>
  value.toLocaleString('en', { maximumFractionDigits: places, useGrouping: false })

/** A model copies what it's given, so minutes and shares of a budget are rounded as a postmortem rounds them. */
export const minutesText = (seconds: number): string =>
  Math.abs(seconds) < 60 && seconds !== 0 ? `${digits(seconds, 1)} seconds` : `${digits(seconds / 60, 1)} minutes`

/** A model works these out in its head, and a figure that the material lacks costs another request. */
export function lengthLines(review: Review): string[] {
  const now = review.clock.now.epochMilliseconds
  const print = (ms: Ms): string => minutesText(ms / 1000)
  return review.incidents.flatMap((incident, nth, all) => {
    if (chatSizeOf(incident, now)) return []
    const { slo } = affectedService(review, incident)
    const isInRequests = Boolean(slo?.indicator) && !isGauge(slo)
    const phases = splitIntoPhases(incident).map((phase, at) => {
      const length = incidentLength(phase, now)
      const share = toNumber(shareAsRatio(phase))
      const isWeighted = phase.share !== '1/1' && !phase.planned && !incident.failed && !isInRequests
      return `phase ${at + 1} ${print(length)}${isWeighted ? ` × ${digits(100 * share)}% = ${print(length * share)}` : ''}`
    })
    const [total, span] = [incidentLength(incident, now), (incident.endsAt ?? now) - incident.startsAt]
    const detected = (detectedAt(review, incident) ?? 0) - incident.startsAt
    const figures = compact([
      (phases[1] || phases[0]?.includes('×')) && phases.join(', '),
      `${print(total)} ${incident.endsAt ? 'in all' : 'so far'}`,
      span > total && `${print(span)} with the ${print(span - total)} in between`,
      detected > 0 && !hasVagueStart(incident) && `detected after ${print(detected)}`,
    ])
    // The outage's own row has a length of whole minutes already.
    if (!figures[1] && incident.endsAt && total < HOUR_MS && total % 60_000 === 0) return []
    return `Length${all[1] ? ` of nth ${nth + 1}` : ''}: ${figures.join(', ')}`
  })
}

/** When a saved SLO's record begins, if that's inside the window. Logged incidents and past talk that was read reach further back. */
export function youngRecordFrom(status: SloStatus): Ms | undefined {
  if (status.slo.indicator || !isSavedSlo(status.slo)) return undefined
  const from = Math.min(trackedSince(status), status.incidents.find(isLogged)?.startsAt ?? Infinity)
  return from > status.period.from ? from : undefined
}

/** On the window's first day it has the time too, since the day alone would read as if nothing were missing. */
function recordStartText(from: Ms, { period, clock: { zone } }: SloStatus): string {
  const day = dateText(from, zone)
  return day === dateText(period.from, zone) ? `${day} at ${clockText(from, zone)}` : day
}

/** What a met SLO still depends on, as the end of a sentence. Undefined if the record covers the window. */
export function dependsOnPastText(status: SloStatus): string | undefined {
  const from = youngRecordFrom(status)
  if (from === undefined) return undefined
  return `depends on any outage before ${recordStartText(from, status)}, when my record begins`
}

/** It has a space before it, and is empty if the record covers the window. */
export function youngRecordText(status: SloStatus): string {
  const from = youngRecordFrom(status)
  if (from === undefined) return ''
  const unknown = (shownCase(status)?.status ?? status).met ? "its uptime or whether it's met" : 'its uptime'
  const start = recordStartText(from, status)
  return ` Its record only begins on ${start}, so what's left assumes no earlier outage, and nobody can tell ${unknown}.`
}

/**
 * The balances around a cost, each apart, or a model takes one for the cost. The whole budget before it goes without saying, and so
 * does today's after it.
 */
function balancesAround({ start, end, window }: Cost, today: SloStatus | undefined): string[] {
  const balance = (status: SloStatus): string => uncapitalized(leftText(status, 'document'))
  const before = balance(start)
  const after = balance(end)
  const whole = balance(today ?? window)
  return compact([
    (sign(start.spent) > 0 || shownCase(start)) && `Before it: ${before}.`,
    (!today || after !== whole) && `After it: ${after}.`,
    !today && after !== whole && `In that whole window: ${whole}.`,
  ])
}

function tookText(cost: Cost): string {
  const { end, spent } = cost
  const shown = vagueCostOf(cost)
  const amount = shown ? shownSpentText(shown) : !countsRequests(end) && amountText(end, spent, 'document')
  return `took ${sharesText([cost])}${amount ? ` (${amount})` : ''}`
}

/** The record only has the counts of an outage that has ended. */
function runningCountsText({ incidents, window }: Cost): string {
  const running = incidents.find(({ endsAt }) => endsAt === null)
  const impact = running && !isUnmatched(running) && measuredImpact(window, running)
  return impact && isMeasured(window) ? `So far, ${countsText(window, impact.badEvents, impact.totalEvents)}.` : ''
}

/** The day on which an incident that has ended stops counting in today's window. */
export function countsUntilText(incident: Incident, { period, clock }: SloStatus): string {
  const isSpending = touches(period)(incident) && spendsAny(incident, period, clock.now.epochMilliseconds)
  if (incident.endsAt === null || !isSpending) return ''
  return `counts until ${dateText(leavesAt(incident, period) ?? period.to, clock.zone)}`
}

/** The target, the window and the budget of a cost that no row of today has. */
function otherWindowText(cost: Cost): string {
  const { target, period, end } = cost
  const facts = compact([
    `target ${target}% ${period.text}${limitText(period)}`,
    period.kind === 'rolling' && windowText(cost),
    !countsRequests(end) && `${allowedText(end)} allowed`,
  ])
  return ` (${facts.join(', ')})`
}

export const allowedText = (status: SloStatus): string =>
  amountText(status, inWholeEvents(status.budget, status), 'document')

/**
 * What a review's outages cost in one window of one SLO.
 * @param printed the budgets that the model gets too, whose figures aren't repeated
 */
export function costRow(cost: Cost, printed: readonly SloStatus[]): string {
  const { slo, incidents, window } = cost
  const today = printed.find((each) => each.slo.id === slo.id && isOfToday([cost], each))
  const [only, other] = incidents
  const figures = compact([
    isCostUnknown(cost) ? 'unknown' : tookText(cost),
    today && only && !other && countsUntilText(only, today),
  ])
  const remarks = compact([
    ...(isCostUnknown(cost) ? [] : balancesAround(cost, today)),
    runningCountsText(cost),
    costRemarks(cost).trim(),
    settlingText(cost),
    !today && youngRecordText(window).trim(),
  ])
  const head = `Cost${slo.name && ` on ${slo.name}`}${today ? '' : otherWindowText(cost)}`
  return [`${head}: ${figures.join(', ')}.`, ...remarks].join(' ')
}
