// Works out a review's budget figures, whether its SLO is saved, only mentioned in the thread, or unknown.

import { budgetCall, type Call, sloCall } from '../../../declarations/call.ts'
import { type Form, findForm } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { pinRaw } from '../../../declarations/form.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { type Button, buttons, type Receipt, type Reply, spans } from '../../../declarations/reply.ts'
import { outagesText, printOutages } from '../../../values/outage/print.ts'
import { balanceText, outsideText } from '../../slo/edit.ts'
import { budgetToday, costsOfReview } from '../cost.ts'
import { carried } from '../record/find.ts'
import { affectedService, byService, hasSeveralServices, type Review, unloggedIncidents } from '../record/review.ts'
import { threadAboutReview } from '../record/thread.ts'
import { termsText, uncountedText } from './cost-text.ts'
import { serviceCostText } from './services.ts'
import { buildTimesAnswer } from './times.ts'

/** Runs another call and returns its reply. Show the working then repeats that call, and not the one that led here. */
export async function delegateTo(call: Call, context: Context): Promise<Reply> {
  const form = findForm(context.commands, call) as Form
  const raw = await pinRaw(form.options, call.raw, context)
  return { again: { ...call, raw }, ...(await form.call(raw, context)) }
}

/**
 * Builds the call that works out the budget left, with `outages` in place of the review's unlogged incidents. Returns
 * undefined if no target is known.
 * @param more further options of `slo would`. Without a saved SLO, only `target`, `period` and `recovery` are used.
 */
export function budgetLeftCall(
  { slo, subject }: Review,
  outages: readonly Outage[],
  more: Readonly<Record<string, string | undefined>> = {},
): Call | undefined {
  if (slo) return sloCall('would', { name: slo.name, outages: printOutages(outages), apart: 'yes', ...more })
  const { target = subject.target?.toString(), period: window = subject.window, recovery } = more
  if (target === undefined) return undefined
  return budgetCall('left', { target, window, outages: outagesText(outages), show: recovery && 'recovery' })
}

/** A reply that has buttons but no text yet, and the budget balances to show with the confirmation of a change. */
export interface Figures extends Pick<Receipt, 'balances'> {
  readonly reply: Reply
}

const logButton = (review: Review, context: Context): Button | undefined =>
  byService(review).some((service) => service.slo && unloggedIncidents(service)[0])
    ? context.answerButton('Log it', sloCall('log-review', carried(review)))
    : undefined

/**
 * Works out the buttons and the budget balances that follow a change to a review.
 * @param names the services whose balance is wanted, if the review has several. All of them by default.
 */
export async function balancesAndButtons(
  review: Review,
  undo: Call | undefined,
  context: Context,
  names = byService(review).map(({ name }) => name),
): Promise<Figures> {
  const row = [undo && context.button('Undo', undo), logButton(review, context)]
  const reply = {
    public: true,
    blocks: buttons(row),
    answer: buildTimesAnswer(review),
    thread: { ...threadAboutReview(review), undo },
  } as const
  if (hasSeveralServices(review)) {
    const costs = await costsOfReview(review, context)
    const wanted = byService(review).filter(({ name }) => names.includes(name))
    return {
      reply,
      balances: new Map(wanted.map((each) => [each.name, spans(serviceCostText(each, costs))])),
    }
  }
  const { subject, slo } = review
  const { name } = affectedService(review)
  const call = budgetLeftCall(review, subject.told)
  const status = call && (await budgetToday(review, context))
  if (!call || !status) return { reply, balances: new Map([[name, []]]) }
  const { answer } = await delegateTo(call, { ...context, thread: { ...context.thread, subject } })
  const unlogged = unloggedIncidents(review)
  const terms = slo || subject.window ? termsText(status) : `${status.target}%, assuming 30 days`
  const remarks = [...unlogged.slice(-1).map((each) => outsideText(each, status)), uncountedText(slo, unlogged)]
  return {
    reply: { ...reply, blocks: buttons([...row, context.button('Show the working', call)]), answer, again: call },
    balances: new Map([[name, balanceText(status, terms, remarks)]]),
  }
}
