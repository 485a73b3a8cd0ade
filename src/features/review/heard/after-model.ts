// What Nines does with a language model's answer: it remembers what was counted, and adds the Log button and its own verdict.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { caveat, type Part, withParts } from '../../../declarations/parts.ts'
import { type Button, bold, compact, type Maybe, type Reply } from '../../../declarations/reply.ts'
import { hasNewTalk, lastChange, loadTalk } from '../../../declarations/team-thread.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { mentionsIn, placeOf } from '../../../values/slo-names.ts'
import { leftText } from '../../slo/amounts.ts'
import { isShareOpen } from '../../slo/assumptions.ts'
import { loadBudgetStatusForPeriod } from '../../slo/budget-status.ts'
import { loadSlos, mayLog, usualSlos } from '../../slo/command-context.ts'
import { statusWithIncidents } from '../../slo/cost.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { isOnSlo, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { assessed, loadPendingImpacts } from '../../slo/pending/load.ts'
import { atRiskText } from '../../slo/pending/text.ts'
import { assessmentOf, currentTrouble, decideDeploy } from '../../slo/pending/verdict.ts'
import { worstFirst } from '../../slo/remaining.ts'
import { FULLY_COVERED, uncoveredPart } from '../../slo/same-outage.ts'
import { guestCaveat, isVerdict } from '../channel/budgets.ts'
import { figuresOf, loadCounted } from '../channel/counted.ts'
import { isNamedAsIncident, missingSloParts, teamSloChoice } from '../channel/other-channels.ts'
import { isDismissedHere } from '../channel/rows.ts'
import { budgetToday } from '../cost/cost.ts'
import { mayBeOutage } from '../imports/picked.ts'
import { unlessUnfit } from '../offers/proposals.ts'
import type { Counted } from '../questions/model-answer.ts'
import { withoutLogged } from '../record/channel.ts'
import { threadReview } from '../record/load.ts'
import { affectedService, byService, isRunning } from '../record/review.ts'
import { POSTMORTEM } from '../views/draft-calls.ts'
import { type Copy, contextOf } from './copy.ts'
import { type OutageArguments, planOutage } from './decode-outage.ts'
import { updateLaterTalk } from './later-talk.ts'
import { listCounted, listGuess, listUnread } from './list-heard.ts'
import { findLoggable, type Loggable, logButtons, startToLoggable, withLogButtons } from './log-buttons.ts'
import { isUntimedRetro } from './retro.ts'
import { ADD_LINES } from './thread-lines.ts'

const UNLOGGED = "That's from this thread, and isn't logged yet."
const UNCOUNTED = 'These fields may lack what people have written in this thread.'

/** Adds the thread's earlier counts to a review, as far as it doesn't have them. Returns the starts that have no end too. */
async function withEarlierCounts(
  given: Pick<Counted, 'record' | 'review'>,
  rows: readonly UnloggedOutage[],
  context: Context,
) {
  let { record, review } = given
  const open: Loggable[] = []
  for (const { incident, startsAt, slo, percent } of await withoutLogged(
    rows.toSorted((a, b) => a.startsAt - b.startsAt),
    review.clock,
    context,
  )) {
    const { clock } = review
    const known = review.incidents.filter(
      (each) => !slo || !review.slo || affectedService(review, each).slo?.key === slo.key,
    )
    const part = incident && uncoveredPart(incident, known, clock, FULLY_COVERED)
    if (!incident) open.push(startToLoggable(startsAt, slo?.name, clock, percent))
    if (!part) continue
    const outages = figuresOf(part, clock).map((each) => (isShareOpen(part) ? each : { percent: 100, ...each }))
    const counted = { incidents: incidentsOfOutages(outages, clock), isEndUnknown: false }
    const base = review.incidents[0] ? contextOf(review, record, context) : context
    const plan = await planOutage(counted, { phases: '', name: slo?.name } as OutageArguments, base).catch(unlessUnfit)
    if (plan) [record, review] = [review.incidents[0] ? record : plan.record, plan.review]
  }
  return { record, review, open }
}

export async function buttonsUnder(reply: Reply, guess: Copy | undefined, context: Context): Promise<Maybe<Button>[]> {
  const { counted, thread } = reply
  const stored = guess?.record ?? (await threadReview(context))
  const rows = (await loadCounted(context)).filter((row) => row.thread === context.asker.conversation?.id)
  const { dismissed = [], earlier = [] } = Object.groupBy(rows, (row) => (row.isDismissed ? 'dismissed' : 'earlier'))
  const isDismissed = dismissed[0] !== undefined || (await isDismissedHere(stored, context))
  if (isDismissed && !earlier[0]) return []
  const base = (!isDismissed && counted) || { record: stored, review: stored }
  const { record, review, open } = await withEarlierCounts(base, earlier, context)
  // People may have told of its end since it was last counted.
  const { countedAt = 0, settledAt = 0 } = context.thread
  const isStale = !counted && isRunning(review) && lastChange(await loadTalk(context)) > Math.max(countedAt, settledAt)
  const loggable = findLoggable(review, record).map((each) => (isStale ? { ...each, isOpen: true } : each))
  if (loggable[0] || open[0]) return logButtons(loggable[0] ? loggable : open, review, context)
  if (review.incidents[0]) {
    const hasNewLines =
      thread?.drafted?.reader === POSTMORTEM && lastChange(await loadTalk(context)) > (context.thread.caughtUp ?? 0)
    return [hasNewLines && context.answerButton(ADD_LINES, sloCall('add-lines'))]
  }
  // Nothing has been counted yet, so the form has the built-in reader's guess.
  const guessed =
    guess && !isUntimedRetro(guess) && (guess.isOutage || mayBeOutage(guess.heard)) ? findLoggable(guess.review) : []
  return guess
    ? logButtons(
        guessed.map((each) => ({ ...each, isOpen: true })),
        guess.review,
        context,
      )
    : []
}

/** A model words a verdict, but doesn't reach it. So if the answer isn't a yes, Nines says that itself. */
async function ownVerdict({ counted }: Reply, isListed: boolean, context: Context): Promise<Maybe<Part>[]> {
  const { call, reply } = context.exchange?.results.find((each) => isVerdict(each.call)) ?? {}
  if ((!call && !context.asksDeploy) || call?.raw.imagined || call?.form === 'what-if') return []
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  const named = slos.filter((slo) => mentionsIn(call?.raw.name ?? context.exchange?.message ?? '', [slo])[0])
  const pending = await loadPendingImpacts(context)
  const statuses = (named[0] ? named : usualSlos(slos, placeOf(context.asker))).map(async (slo) => {
    const status = await loadBudgetStatusForPeriod(slo, context, clock)
    // What couldn't be listed still counts in its own thread.
    const own = counted && !isListed && byService(counted.review).find((each) => isOnSlo(each, slo))
    return assessed(own && 'met' in status ? statusWithIncidents(status, own.incidents) : status, pending)
  })
  // The outage may only be in the question, or on a target that isn't saved. From the talk, the call's own reply is only a guess.
  const ofCall = !counted && !(await loadTalk(context))[0] && reply?.restsOn?.status
  const ofTarget = counted && !counted.review.slo && (await budgetToday(counted.review, context))
  const all = compact([...(await Promise.all(statuses)), ofCall, ofTarget])
  const held = worstFirst(all).find((each) => 'problem' in each || decideDeploy(assessmentOf(each)) !== 'enough')
  if (!held) return []
  const trouble = currentTrouble(held)
  const name = held.slo.name || 'the service'
  if ('problem' in held) return [caveat(bold("I can't clear a deploy"), `, because I have no numbers for ${name}.`)]
  const spent = held.met ? 'has no budget to spare' : `is ${leftText(held).toLowerCase()}`
  const why = trouble
    ? `${name} ${trouble.verb} ${trouble.what}`
    : (held.slo.name && atRiskText(held)) || `${name} ${spent}`
  return [caveat(bold('Hold the deploy'), `: ${why}.`), await guestCaveat([assessmentOf(held)], context)]
}

/** In an incident's channel, any report of trouble is enough. */
async function listIfOutage(guess: Copy, context: Context): Promise<void> {
  if (guess.isOutage || (guess.heard.report && (await isNamedAsIncident(context)))) await listGuess(guess, context)
}

/** @param guess what the built-in reader makes of the thread, if it has talk */
export async function afterModel(reply: Reply, guess: Copy | undefined, asked: Context): Promise<Reply> {
  const { counted, answer } = reply
  const isListed = counted !== undefined && (await listCounted(counted, asked))
  const countedAt = isListed
    ? lastChange(await loadTalk(asked)) || asked.asker.now.epochMilliseconds
    : asked.thread.countedAt
  const context = { ...asked, thread: { ...asked.thread, countedAt } }
  if (guess) await listIfOutage(guess, context)
  if (guess) await updateLaterTalk(reply, guess, context)
  if (context.overhears && (guess || context.asksDeploy || context.asker.incidentChannel))
    await listUnread(guess?.record ?? (await threadReview(context)), guess, counted !== undefined, context)
  const isOfOutage = guess && (counted !== undefined || guess.isOutage || mayBeOutage(guess.heard))
  const doubt = counted ? counted.hasNews && UNLOGGED : (await hasNewTalk(context)) && UNCOUNTED
  const doubts = doubt ? { doubts: [...(answer.doubts ?? []), { slot: 'thread', text: doubt }] } : {}
  const thread = {
    ...reply.thread,
    // The thread only gets a review by a press.
    ...(guess && { subject: context.thread.subject }),
    ...(isOfOutage && { wasHeard: true as const, keep: sloCall('offer-lines') }),
    ...(isListed && { countedAt }),
  }
  const whole = withParts(
    { ...reply, answer: { ...answer, ...doubts }, thread },
    ...(await ownVerdict(reply, isListed, context)),
  )
  const mayHaveOutage = guess ?? counted ?? countedAt ?? context.thread.subject?.review
  if (!mayHaveOutage || context.asker.readOnly || reply.private || reply.awaits) return whole
  const team =
    counted && !(counted.review.slo && mayLog(counted.review.slo, context.asker)) && (await teamSloChoice(context))
  return withLogButtons(withParts(whole, ...(await missingSloParts(context))), [
    ...(await buttonsUnder(reply, guess, context)),
    team && context.button(team.label, team.call),
  ])
}
