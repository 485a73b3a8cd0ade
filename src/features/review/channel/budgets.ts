// Makes every reply with a budget say what the channel's unlogged reviews make of it.

import { type Call, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { caveat, note, ranked, withParts } from '../../../declarations/parts.ts'
import { link, type Reply } from '../../../declarations/reply.ts'
import { cut } from '../../../format/text.ts'
import type { Incident } from '../../../store/slos.ts'
import { withoutProposals } from '../../slo/assumptions.ts'
import { timeText } from '../../slo/incident-time.ts'
import type { BudgetStatus } from '../../slo/ledger.ts'
import { findDecisivePart } from '../../slo/open-parts.ts'
import { balanceInSeconds } from '../../slo/status.ts'
import { type UnloggedEffect, unloggedEffect, unloggedText } from '../../slo/unlogged-budget.ts'
import {
  loadUnloggedOutages,
  loadWithOtherChannels,
  outageText,
  type UnloggedOutage,
} from '../../slo/unlogged-reviews.ts'
import { onePerReview, settlingButtons } from '../record/channel.ts'
import { hasOwnReview } from '../record/find.ts'

type Run = (context: Context) => Promise<Reply>

/** These go by the ledger, so they lack the thread's own review too. */
const OF_LEDGER = ['show', 'deploy', 'freeze', 'list']
const COUNTING = [...OF_LEDGER, 'would', 'measure', 'what-if']
const STATING = [...COUNTING, 'review', 'postmortem']

export const statesBudget = ({ form, raw }: Call): boolean =>
  STATING.includes(form) && (raw.part ?? 'summary') === 'summary'

export const isVerdict = ({ form, raw }: Call): boolean =>
  ['deploy', 'freeze', 'gate'].includes(form === 'measure' ? (raw.what ?? '') : form) ||
  Boolean(raw.deploy ?? raw.freeze)

async function loadLeftOut(form: string, context: Context, own = context.thread.subject): Promise<UnloggedOutage[]> {
  const all = await (COUNTING.includes(form) ? loadUnloggedOutages(context, true) : loadWithOtherChannels(context))
  return OF_LEDGER.includes(form) ? all : all.filter(({ review, isElsewhere }) => isElsewhere || review !== own?.review)
}

const lastOfEachSlo = (all: readonly BudgetStatus[]): BudgetStatus[] => [
  ...new Map(all.map((each) => [`${each.slo.place} ${each.slo.key}`, each])).values(),
]

const isHere = ({ isElsewhere }: UnloggedOutage): boolean => !isElsewhere

/** "Log it" would be ambiguous beside an outage of the thread's own, or for several reviews. */
function buttonsFor(effects: readonly UnloggedEffect[], call: Call, context: Context) {
  const { form } = call
  const { review } = effects.flatMap(({ assumed }) => assumed?.outages ?? []).find(isHere) ?? {}
  if (review)
    return ranked(
      'first',
      context.answerButton('Same outage', sloCall('count-listed', { review, counts: 'no' })),
      context.answerButton('Different incident', sloCall('separate', { review })),
    )
  const [first, second] = onePerReview(effects.flatMap(({ counted, named }) => [...counted, ...named]).filter(isHere))
  if (!first) return undefined
  const hasOwn =
    ![...OF_LEDGER, 'would'].includes(form) ||
    effects.some(({ without }) => without.incidents.some(({ number }) => number === 0))
  // The list of unlogged reviews doesn't have what a review left open, so a verdict offers to settle that by name.
  const open = effects.flatMap(({ named }) => named).find((each) => isHere(each) && each.overheard?.open)
  if (open && effects[0] && isVerdict(call) && (second || hasOwn || hasOwnReview(context))) {
    const label = `Don't count the ${open.overheard?.open} (${outageText(open, effects[0].without.clock)})`
    const dismiss = sloCall('count-listed', { review: open.review, counts: 'no' })
    return ranked('first', context.answerButton(cut(label, 70), dismiss))
  }
  if (!second && !hasOwn) return ranked('first', ...settlingButtons(first, context))
  return ranked(hasOwn ? 'spare' : 'first', context.button('Unlogged reviews', sloCall('incidents', { period: 'all' })))
}

/** An incident that somebody forgot to end spends the whole budget, so a verdict says that it's running. Any other doubt gets a way out too. */
function withRunning(reply: Reply, { form, raw }: Call, stated: readonly BudgetStatus[], context: Context): Reply {
  if (!['deploy', 'freeze'].includes(form) && !raw.deploy) return reply
  const parts = lastOfEachSlo(stated).flatMap(({ slo, incidents, clock }) =>
    incidents.flatMap(({ number, startsAt, endsAt }) =>
      number > 0 && endsAt === null
        ? [
            caveat(`#${number} on ${slo.name} is still running, since ${timeText(startsAt, clock)}.`),
            ranked('first', context.button("It's over", sloCall('ended', { name: slo.name, incident: `${number}` }))),
          ]
        : [],
    ),
  )
  const [settle] = stated.flatMap(
    (each) => ('met' in each && each.met && findDecisivePart(each, context)?.settle) || [],
  )
  return withParts(reply, ...parts, settle && ranked('first', context.answerButton("It's right as it is", settle)))
}

/** Runs a call that states a budget. A sentence's figure counts the unlogged reviews, and a typed command's doesn't. */
export async function withUnloggedBudgets(call: Call, context: Context, run: Run): Promise<Reply> {
  const { form } = call
  const outages = await loadLeftOut(form, context)
  const made = new Map<BudgetStatus, UnloggedEffect>()
  function effectOn(status: BudgetStatus, real?: readonly Incident[]): UnloggedEffect {
    const effect = made.get(status) ?? unloggedEffect(status, outages, real, context.thread.subject?.isApart)
    made.set(status, effect).set(effect.with, effect).set(effect.without, effect)
    return effect
  }
  const budgets = { stated: [], ...(outages[0] && { effectOn, counts: context.isInWords && COUNTING.includes(form) }) }
  const reply = withRunning(await run({ ...context, budgets }), call, budgets.stated, context)
  if (outages.length === 0) return reply
  const status = reply.restsOn?.status
  const stated = status ? [status] : lastOfEachSlo(budgets.stated)
  const effects = stated.map((each) => effectOn(each))
  const sentence = unloggedText(effects, stated)
  if (!sentence) return reply
  const ledger = status && status !== effectOn(status).without && withoutProposals(status)
  const { spentSeconds, remainingSeconds } = ledger ? balanceInSeconds(ledger) : {}
  const answer = { ...reply.answer, ...(ledger && { without: { spentSeconds, remainingSeconds } }) }
  const address = effects.flatMap(({ named }) => named).find(({ overheard }) => overheard?.link)?.overheard?.link
  const parts = [caveat(sentence), note(address && link('That thread', address)), buttonsFor(effects, call, context)]
  return withParts({ ...reply, answer, hasOtherReviews: true }, ...parts)
}

/** Runs a write. If its receipt has a balance, it says what that leaves out. */
export async function withUnloggedBalances({ form }: Call, context: Context, run: Run): Promise<Reply> {
  const budgets = { stated: [] }
  const reply = await run({ ...context, budgets })
  const hasBalance = reply.receipts?.some(({ balances, slots }) => balances.size > 0 && !slots) ?? true
  if (!hasBalance || budgets.stated.length === 0) return reply
  // The change is stored by now, so a failure here mustn't hide its reply.
  const outages = await loadLeftOut(form, context, reply.thread?.subject).catch(() => [])
  const sentence = unloggedText(lastOfEachSlo(budgets.stated).map((each) => unloggedEffect(each, outages)))
  return sentence ? withParts({ ...reply, hasOtherReviews: true }, caveat(sentence)) : reply
}
