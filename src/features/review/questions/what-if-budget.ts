// Works out a what-if's budget in today's window, or in the incident's own windows if the incident lies outside
// today's.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { bold, type Reply } from '../../../declarations/reply.ts'
import { capitalized } from '../../../format/text.ts'
import { sign, sub, sum } from '../../../math/rational.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { amountText, bareAmountText, partText } from '../../slo/amounts.ts'
import { including, inOrder, windowsTouched } from '../../slo/cost.ts'
import { threadAboutSlo } from '../../slo/incident.ts'
import { periodAt } from '../../slo/ledger.ts'
import { withIncidents } from '../../slo/measured.ts'
import { loadStatusOver, withVerdict, worstFirst } from '../../slo/remaining.ts'
import { loadStatus } from '../../slo/standing.ts'
import { leftText, statusLine, statusReply } from '../../slo/status.ts'
import { type Supposition, supposedStatus, supposedText } from '../../slo/suppose.ts'
import { type Asked, costsOfReview, isOfToday, knownCosts } from '../cost.ts'
import { type Review, unloggedIncidents } from '../record/review.ts'
import { termsText, windowText } from '../views/cost-text.ts'

export interface WhatIf extends Asked, Pick<Supposition, 'extra' | 'isImagined' | 'changed'> {
  /**
   * The real and imagined incidents whose windows the what-if is about. Empty if the what-if is about today's window.
   */
  readonly concerned: readonly Incident[]
  readonly asksSaving: boolean
  readonly asksDeploy: boolean
}

/** The windows that the what-if is about, with only their logged incidents, the worst first. */
async function loadWindows(slo: SloRow, { concerned, period }: WhatIf, { clock }: Review, context: Context) {
  const today = await loadStatusOver(slo, period, context)
  const windows = period ? [] : windowsTouched(slo, inOrder(concerned), clock)
  if (isOfToday(windows, today)) return [today]
  const statuses = windows.map(async ({ period, target }) => {
    const status = await loadStatus(slo, context, clock, period)
    return withIncidents(status, status.incidents, target)
  })
  return worstFirst(await Promise.all(statuses))
}

export const savingText = (amount: string): string => ` That would have saved ${amount} of the budget.`

export async function savedSloWhatIf(slo: SloRow, whatIf: WhatIf, review: Review, context: Context): Promise<Reply> {
  const { clock } = review
  const happened = unloggedIncidents(review)
  const outcomes = (await loadWindows(slo, whatIf, review, context)).map((real) => {
    const supposition = { ...whatIf, real, happened, target: whatIf.target ?? real.target }
    const status = supposedStatus(supposition)
    return { supposition, status, saved: sub(including(real, happened).spent, status.spent) }
  })
  const [{ supposition, status, saved }, ...others] = outcomes as [(typeof outcomes)[number], ...typeof outcomes]
  const isPast = status.period.kind === 'rolling' && status.period.to < clock.now.epochMilliseconds
  const saving = whatIf.asksSaving && sign(saved) > 0
  const assumed = supposedText(supposition, clock)
  const numbers = [
    ...statusLine(status),
    isPast ? ` That's ${windowText(status)}.` : '',
    assumed && `\n${assumed}`,
    saving ? savingText(bareAmountText(status, saved)) : '',
    ...others.map((other) => ` ${capitalized(windowText(other.status))}: ${leftText(other.status).toLowerCase()}.`),
  ]
  const lead = whatIf.asksDeploy ? await withVerdict([status], numbers, context, false) : numbers
  const last = whatIf.extra.at(-1) ?? whatIf.changed?.instead ?? status.incidents.at(-1)
  return {
    ...statusReply(status, context, lead),
    thread: threadAboutSlo(
      { ...slo, target: status.target },
      sloCall('would', { name: slo.name, period: whatIf.period }),
      last,
    ),
  }
}

/**
 * Answers a what-if for a review with a target but no saved SLO, when an incident started before today's rolling
 * window. A plain calculation would miss that downtime, so this uses the incidents' own windows, as their cost does.
 * Returns undefined in any other case.
 */
export async function pastTargetWhatIf(
  review: Review,
  imagined: Review,
  { target, asksSaving }: Pick<WhatIf, 'target' | 'asksSaving'>,
  context: Context,
): Promise<Reply | undefined> {
  const { clock, subject, incidents } = review
  const { window = '30d' } = subject
  if (!/^\d+d$/.test(window)) return undefined
  const today = periodAt({ window, zone: clock.zone }, clock.now)
  if (incidents.every(({ startsAt }) => startsAt >= today.from)) return undefined
  const costsIn = async (each: Review) => knownCosts(await costsOfReview(each, context, { target }))
  const [real, costs] = [await costsIn(review), await costsIn(imagined)]
  const [worst, ...others] = worstFirst(costs.map(({ end }) => end))
  if (!worst) return undefined
  const saved = sub(sum(real.map(({ spent }) => spent)), sum(costs.map(({ spent }) => spent)))
  return statusReply(worst, context, [
    'As a what-if: ',
    bold(leftText(worst)),
    `: ${partText(worst, worst.spent)} spent (${termsText(worst)}). That's ${windowText(worst)}.`,
    asksSaving && sign(saved) > 0 ? savingText(amountText(worst, saved)) : '',
    ...others.map((other) => ` ${capitalized(windowText(other))}: ${leftText(other).toLowerCase()}.`),
  ])
}
