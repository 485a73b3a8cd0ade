// Makes every reply with a budget say what is still unconfirmed, and offer to settle that.

import { type Call, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { caveat, note, type Part, ranked, withParts } from '../../../declarations/parts.ts'
import { compact, link, type Maybe, type Reply } from '../../../declarations/reply.ts'
import { cut } from '../../../format/text.ts'
import { plainBlock } from '../../../replies/plain-text.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { withoutProposals } from '../../slo/assumptions.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import { timeText } from '../../slo/incident-time.ts'
import type { BudgetStatus, SloStatus } from '../../slo/ledger.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { hasReview, isListed, outageText, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { assessed } from '../../slo/pending/load.ts'
import { countsPending, doubtedDuplicates, pendingText, withFigures } from '../../slo/pending/text.ts'
import { type Assessment, assessmentOf, decideDeploy } from '../../slo/pending/verdict.ts'
import { balanceInSeconds } from '../../slo/status.ts'
import { settlingButtons } from '../record/channel.ts'
import { hasOwnReview } from '../record/find.ts'
import { isMember } from './rows.ts'

/** These go by the ledger, so they lack the thread's own review too. */
const OF_LEDGER = ['show', 'deploy', 'freeze', 'list', 'report']

export const isVerdict = ({ form, raw }: Call): boolean =>
  ['deploy', 'freeze', 'gate'].includes(form === 'measure' ? (raw.what ?? '') : form) ||
  Boolean(raw.deploy ?? raw.freeze)

const lastOfEachSlo = (all: readonly BudgetStatus[]): BudgetStatus[] => [
  ...new Map(all.map((each) => [`${each.slo.place} ${each.slo.key}`, each])).values(),
]

/** "Log it" would be ambiguous beside an outage of the thread's own, or for several reviews. */
function buttonsFor(all: readonly Assessment[], call: Call, context: Context) {
  const isHere = ({ isElsewhere, slo }: UnloggedOutage): boolean =>
    !isElsewhere || slo?.place === placeOf(context.asker)
  const { key: review } = all.flatMap(doubtedDuplicates).find(({ isElsewhere }) => !isElsewhere) ?? {}
  if (review)
    return ranked(
      'first',
      context.answerButton('Same outage', sloCall('count-listed', { review, counts: 'no' })),
      context.answerButton('Different incident', sloCall('separate', { review })),
    )
  const listed = all.flatMap(({ counted, uncounted }) => [...counted, ...uncounted].filter(isListed)).filter(isHere)
  const [first] = listed
  if (!first || !all[0]) return undefined
  const isSeveral = listed.some(({ key }) => key !== first.key)
  const hasOwn =
    ![...OF_LEDGER, 'would'].includes(call.form) ||
    all.some(({ logged }) => logged.incidents.some(({ number }) => number === 0))
  const list = ranked(
    hasOwn ? 'spare' : 'first',
    context.button('Unconfirmed outages', sloCall('incidents', { period: 'all' })),
  )
  // That list only leads to this channel's reviews, so a verdict or a report offers to settle anything else by name.
  const other = listed.find((each) => !hasReview(each) || each.isElsewhere)
  if (other && (isVerdict(call) || call.form === 'report') && (isSeveral || hasOwn || hasOwnReview(context))) {
    const label = `Don't count the ${other.open ?? (other.kind === 'talk' ? 'later messages' : 'outage')} (${outageText(other, all[0].logged.clock)})`
    return ranked(
      'extra',
      context.answerButton(cut(label, 70), sloCall('count-listed', { review: other.key, counts: 'no' })),
    )
  }
  const [log, dismiss] = settlingButtons(first, context)
  // People press the first button, so that's never the one that drops an outage.
  return isSeveral || hasOwn ? list : ranked(log ? 'first' : 'last', log, dismiss)
}

const OF_A_GUEST = "The deploy gate and other threads won't know of this until a member logs it."

/** An incident that somebody forgot to end spends the whole budget, so a verdict says that it's running. Any other doubt gets a way out too. */
async function verdictParts(all: readonly Assessment[], context: Context): Promise<Maybe<Part>[]> {
  const running = all.flatMap(({ logged: { slo, incidents, clock } }) =>
    incidents
      .filter(({ number, endsAt }) => number > 0 && endsAt === null)
      .flatMap(({ number, startsAt }) => [
        caveat(`#${number} on ${slo.name} is still running, since ${timeText(startsAt, clock)}.`),
        ranked('first', context.button("It's over", sloCall('ended', { name: slo.name, incident: `${number}` }))),
      ]),
  )
  const open = all.filter((each) => decideDeploy(each) === 'unconfirmed').flatMap(({ uncounted }) => uncounted)
  const { settle } = open.find((each) => each.settle) ?? {}
  return [
    ...running,
    settle && ranked('first', context.answerButton("It's right as it is", settle)),
    await guestCaveat(all, context),
  ]
}

/** A guest's report only holds up the answers in its own thread. */
export async function guestCaveat(all: readonly Assessment[], context: Context): Promise<Part | undefined> {
  const { asker, thread } = context
  const hasOwn = ({ logged, uncounted }: Assessment): boolean =>
    logged.slo.key !== '' && (logged.incidents.some(({ number }) => number === 0) || !uncounted.every(isListed))
  if (asker.direct || !all.some((each) => decideDeploy(each) !== 'enough' && hasOwn(each))) return undefined
  const key = { ...placeKey(asker), review: thread.subject?.review ?? '' }
  const row = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  return caveat((row ? row.toldBy === 'guests' : !(await isMember(asker))) && OF_A_GUEST)
}

/** The budgets that a reply shows, each with its assessment. */
async function statedBy({ budgets, restsOn, receipts, thread }: Reply, context: Context): Promise<SloStatus[]> {
  const hasBalance = receipts?.some(({ balances, slots }) => balances.size > 0 && !slots) ?? true
  const stated = withFigures(lastOfEachSlo(hasBalance ? (budgets ?? compact([restsOn?.status])) : []))
  if (stated.every(({ assessment }) => assessment)) return stated
  // A change is stored by now, so a failure here mustn't hide its reply.
  const listed = await loadChannelList(context).catch(() => [])
  const { review } = thread?.subject ?? context.thread.subject ?? {}
  const others = listed.filter(
    (each) => each.key !== review && (hasReview(each) || each.thread !== context.asker.conversation?.id),
  )
  return stated.map((status) => (status.assessment ? status : assessed(status, others)))
}

/** The parts that this has added. If one subcommand calls another, the outer one's take their place. */
const added = new WeakSet<Part>()

/** @param isChange the reply is a receipt, which only gets the sentence */
export async function withPendingShown(reply: Reply, call: Call, context: Context, isChange: boolean): Promise<Reply> {
  const stated = await statedBy(reply, context)
  if (!stated[0]) return reply
  const all = stated.map(assessmentOf)
  const sentence = pendingText(stated, context.asker.conversation?.id, reply.blocks[0] && plainBlock(reply.blocks[0]))
  const { link: address } =
    all
      .flatMap(({ counted, uncounted }) => [...uncounted, ...counted].filter(isListed))
      .find((each) => each.link && each.thread !== context.asker.conversation?.id) ?? {}
  const parts = compact([
    ...(isVerdict(call) ? await verdictParts(all, context) : []),
    caveat(sentence),
    ...(sentence && !isChange ? [note(address && link('That thread', address)), buttonsFor(all, call, context)] : []),
  ])
  for (const part of parts) added.add(part)
  const status = reply.restsOn?.status
  const ledger = status && countsPending(status) && withoutProposals(status)
  const { spentSeconds, remainingSeconds } = ledger ? balanceInSeconds(ledger) : {}
  const answer = { ...reply.answer, ...(ledger && { without: { spentSeconds, remainingSeconds } }) }
  const own = reply.parts?.filter((part) => !added.has(part))
  return withParts(
    { ...reply, answer, ...(own && { parts: own }), ...(sentence && { hasOtherReviews: true }) },
    ...parts,
  )
}
