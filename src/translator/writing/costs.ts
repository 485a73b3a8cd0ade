// Prints a review's figures for the model: how long its outages were, what they cost, and today's budgets.

import { type Call, sloCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { compact } from '../../declarations/reply.ts'
import {
  budgetToday,
  byService,
  costAnswers,
  costsOfReview,
  detectedAt,
  onlyService,
  type Review,
  unloggedIncidents,
  untimedCostText,
} from '../../features/review/reading.ts'
import { isShareOpen } from '../../features/slo/assumptions.ts'
import { usualSlos } from '../../features/slo/command-context.ts'
import { incidentLength } from '../../features/slo/ledger.ts'
import { shareAsRatio, splitIntoPhases } from '../../features/slo/phases.ts'
import { statusLine, statusReply } from '../../features/slo/status.ts'
import { toNumber } from '../../math/rational.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { placeOf } from '../../values/slo-names.ts'
import { withTitle } from '../state.ts'
import { fieldsText, lookUp, minutesText, type PrintedResult, printResult } from './results.ts'

/** The model gets this many SLOs with their incidents. */
const MOST_BUDGETS = 4

/** A model works these out in its head, and a figure that the material lacks costs another request. */
export function lengthLines(review: Review): string[] {
  const now = review.clock.now.epochMilliseconds
  const print = (ms: Ms): string => minutesText(ms / 1000)
  return review.incidents.map((incident, nth, all) => {
    const phases = splitIntoPhases(incident).map((phase, at) => {
      const length = incidentLength(phase, now)
      const isWeighted = phase.share !== '1/1' && !phase.planned && !incident.failed
      return `phase ${at + 1} ${print(length)}${isWeighted ? ` (counts ${print(length * toNumber(shareAsRatio(phase)))})` : ''}`
    })
    const [total, span] = [incidentLength(incident, now), (incident.endsAt ?? now) - incident.startsAt]
    const detected = (detectedAt(review, incident) ?? 0) - incident.startsAt
    const figures = compact([
      phases[1] && phases.join(', '),
      `${print(total)} ${incident.endsAt ? 'in all' : 'so far'}`,
      span > total && `${print(span)} with the ${print(span - total)} in between`,
      detected > 0 && `detected after ${print(detected)}`,
    ])
    return `Length${all[1] ? ` of nth ${nth + 1}` : ''}: ${figures.join(', ')}`
  })
}

export async function costLines(review: Review, context: Context): Promise<string[]> {
  const costs = costAnswers(await costsOfReview(review, context))
  const lines = costs.map((cost) => fieldsText(cost, review.clock.zone))
  const isTargetOnly = !review.slo && lines.length > 0
  // The record only names smaller shares, so "at 100%" in a sum would have no source.
  const phases = review.incidents.filter((each) => !isShareOpen(each) && !each.failed).flatMap(splitIntoPhases)
  if (phases.some(({ share }) => share === '1/1')) lines.unshift('A full outage counts at 100%.')
  return withTitle('What it cost, for each SLO and window. Budgets of different SLOs are never added up.', [
    ...compact([...lines, await untimedCostText(review, context)]),
    ...(isTargetOnly ? ["That SLO isn't saved, so only the thread can say if other incidents spent more of it."] : []),
  ])
}

/** Counts the review's outages that aren't logged. A model that sees a budget without them explains the difference to people. */
async function budgetWithReview(call: Call, review: Review, context: Context): Promise<PrintedResult> {
  const { zone } = review.clock
  const service = byService(review).find(({ slo }) => slo && slo.name === call.raw.name)
  const status = service && unloggedIncidents(service)[0] && (await budgetToday(onlyService(review, service), context))
  if (!status || 'problem' in status) return lookUp(call, context, zone)
  return printResult({ call, reply: statusReply(status, context, statusLine(status)) }, zone)
}

/** Prints today's budgets of the channel's SLOs, with the review's own SLO first. */
export async function budgetLines(review: Review, slos: readonly SloRow[], context: Context): Promise<string[]> {
  const usual = usualSlos(slos, placeOf(context.asker)).map(({ name }) => name)
  const names = [...new Set([review.slo?.name ?? [], usual].flat())]
  const calls = names.slice(0, MOST_BUDGETS).map((name) => sloCall('show', { name }))
  const all = names.length > MOST_BUDGETS ? [sloCall('show'), ...calls] : calls
  // The material says that all of its times are in the review's zone.
  const { zone } = review.clock
  const inZone = { ...context, thread: {}, zones: { ...context.zones, get: async () => zone } }
  const found = await Promise.all(all.map((call) => budgetWithReview(call, review, inZone)))
  // These calls are our own, so a name such as "api2" needn't be blanked.
  return found.flatMap(({ facts, text }) => (facts ? text : []))
}
