// The channel's unlogged reviews as a part of its history, and the calls that lead to one from another thread.

import { viewerOf } from '../../../access/viewer.ts'
import { type Call, type Choice, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { PendingImpact } from '../../../declarations/domain/pending.ts'
import { waitingOutages } from '../../../declarations/question-back.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { type Button, compact } from '../../../declarations/reply.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import { cut, shortened } from '../../../format/text.ts'
import { equal } from '../../../math/rational.ts'
import { namingOutage } from '../../../replies/outage-labels.ts'
import type { ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { CAUSES } from '../../../values/review/kinds.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { namingShare } from '../../slo/assumptions.ts'
import { burnMatchMark } from '../../slo/burn-text.ts'
import { loadSlos, withStore } from '../../slo/command-context.ts'
import { conditionOf, isUnknown, shownCost, shownSpentText } from '../../slo/estimate-text.ts'
import { incidentText } from '../../slo/incident.ts'
import { incidentToOutages } from '../../slo/incident-time.ts'
import { computeSpending, periodAt, periodTraffic, withSchedule } from '../../slo/ledger.ts'
import { WHOLE_LEDGER } from '../../slo/options.ts'
import { loadChannelList, loadPrivateRows, loadUnloggedOutages } from '../../slo/pending/channel-list.ts'
import { remainderOf } from '../../slo/pending/groups.ts'
import {
  burnMatchOf,
  hasReview,
  isAccountedFor,
  isHeldCost,
  isOnSlo,
  isSharedReview,
  isUpdate,
  mayBeChanged,
  outageText,
  referenceTo,
  referredKey,
  sizedIncident,
  type UnloggedOutage,
} from '../../slo/pending/impact.ts'
import { costRange, roughAmountText } from '../../slo/range.ts'
import { isCopyOf, SAME_OUTAGE } from '../../slo/same-outage.ts'
import { hasOwnReview } from './find.ts'
import { loadReview, loadUnplannedIncidents } from './load.ts'
import type { Review } from './review.ts'

export { referenceTo, referredKey }

export interface PastOutage extends UnloggedOutage {
  /** Those that this channel may read, with the title and the detection. */
  readonly lines: readonly ReviewLine[]
  /** Other figures that a reading has found since, where a list shows those. */
  readonly update?: UnloggedOutage | undefined
}

/**
 * The unlogged outages of one service or of all, the latest first. One that somebody has logged separately is left out.
 * @param hasElsewhere adds the times and shares that incidents' channels have on this channel's SLOs, unless it has them too
 */
export async function loadUnloggedHistory(
  context: Context,
  name?: string,
  hasElsewhere = false,
  alsoOn: readonly SloRow[] = [],
): Promise<PastOutage[]> {
  const all = await loadUnloggedOutages(context, hasElsewhere, alsoOn)
  if (all.length === 0) return []
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  const from = Math.min(...all.map(({ startsAt }) => startsAt)) - DAY_MS
  const hit = slos.filter((slo) => all.some((each) => isOnSlo(each, slo)))
  const logged = await loadUnplannedIncidents(hit, from, clock.now.epochMilliseconds + 1, context)
  const here = all.flatMap(({ slo, incident, isElsewhere }) =>
    slo && incident && !isElsewhere ? { slo, incident } : [],
  )
  const isRepeat = (outage: UnloggedOutage): boolean => {
    const known = outage.isElsewhere ? [...logged, ...here] : logged
    const others = known.flatMap(({ slo, incident }) => (isOnSlo(outage, slo) ? incident : []))
    if (outage.incident) return !remainderOf(outage, others, clock, SAME_OUTAGE)
    return outage.kind !== 'review' && outage.kind !== 'sum' && isAccountedFor(outage, others, clock)
  }
  const wanted = name && nameKey(findName(name, slos)?.name ?? name)
  const keys = all.map(({ review }) => review)
  const rows = await withStore(context, ({ outages }) => outages.lines(viewerOf(context.asker), keys))
  const lines = Map.groupBy(
    rows.filter(({ kind }) => kind !== 'zone' && kind !== 'facts'),
    ({ place, review }) => `${place} ${review}`,
  )
  return all
    .filter((each) => (!wanted || each.name === '' || nameKey(each.name) === wanted) && !isRepeat(each))
    .map((each) => ({ ...each, lines: lines.get(`${each.toldIn} ${each.review}`) ?? [] }))
    .sort((a, b) => b.startsAt - a.startsAt)
}

/** The first outage of each review. */
export const onePerReview = <T extends UnloggedOutage>(all: readonly T[]): T[] =>
  [...Map.groupBy(all, ({ review }) => review).values()].flatMap(([first]) => first ?? [])

/** Throws a Refusal if the review isn't on the channel's list, or may not be shown here. */
export async function findListed(key: string, context: Context, isAnyRow = false): Promise<UnloggedOutage> {
  const all = await loadChannelList(context)
  const reviews = all.filter((each) => mayBeChanged(each) || isSharedReview(each))
  const found =
    (isAnyRow ? all : reviews).find((each) => each.key === key) ?? reviews.find(({ review }) => review === key)
  if (found) return found
  throw new Refusal('changed-since', 'That was logged, changed or removed since, or it has expired.', '/slo incidents')
}

/** Loads the whole record. `isApart` keeps that from moving its lines to a logged incident, since asking changes nothing. */
export function loadListed(outage: Pick<UnloggedOutage, 'subject' | 'review'>, context: Context): Promise<Review> {
  const subject: Subject = { ...outage.subject, review: outage.review, isApart: true }
  return loadReview(subject, { ...context, thread: { subject } })
}

const isTitle = ({ kind }: ReviewLine): boolean => kind === 'title'

/** What follows an incident in a list, such as " – the disk filled up; no alert". */
export const reasonsText = (all: readonly (string | undefined)[]): string =>
  [...new Set(compact(all))].map((each, at) => `${at ? ';' : ' –'} ${shortened(each.replace(/\.$/, ''), 140)}`).join('')

/** Such as "U3 · Unconfirmed: shop, 50 minutes, 10 Dec 09:02 – the disk filled up". */
export const pastOutageLine = (outage: PastOutage, clock: Clock, quote?: string): string =>
  pastOutageParts(outage, clock, quote).join('')

/** What an outage has cost by itself, such as "30 minutes". Empty if that's unknown, if it counts on no budget, or if Prometheus has counted it. */
export function outageCostText(outage: PendingImpact & { readonly isDismissed?: boolean }, clock: Clock): string {
  const { slo, isDismissed } = outage
  const now = clock.now.epochMilliseconds
  const incident = sizedIncident(outage, now)
  if (!slo || slo.indicator || !incident || incident.planned || isDismissed) return ''
  const window = withSchedule(slo, periodAt(slo, Temporal.Instant.fromEpochMilliseconds(incident.startsAt)), now)
  const of = { slo, target: slo.target, period: window, traffic: periodTraffic(slo, window, now), incidents: [], clock }
  const always = { ...of, ...computeSpending(of), period: { ...window, from: 0, to: now + 1 } }
  const shown = shownCost([incident], always)
  if (shown) return isUnknown(shown) ? '' : `${shownSpentText(shown)}${conditionOf(shown)}`
  const [least, most] = costRange([incident], always)
  const amount = roughAmountText(most, always)
  return equal(least, most) ? amount : `at most ${amount}`
}

const causesOf = ({ lines }: PastOutage): string[] =>
  CAUSES.flatMap((kind) => lines.filter((line) => line.kind === kind).map(({ text }) => text)).slice(0, 2)

/**
 * A list's row, such as "U3 on shop: 10 Dec · Stuck uploads · cost 30 minutes", and its `reasonsText`. Times that are known
 * stand beside the day, as in a logged incident's row.
 */
export function outageRowParts(outage: PastOutage, clock: Clock): [string, string] {
  const { label, name, update, isDismissed, isElsewhere, lines } = outage
  if (!label) return pastOutageParts(outage, clock)
  const title = lines.find(isTitle)?.text
  const when = outageText({ ...(update ?? outage), name: '' }, clock)
  const cost = outageCostText(update ?? outage, clock)
  const cells = compact([
    when,
    title && shortened(title, 80),
    cost && !when.startsWith(`${cost},`) && `cost ${cost}`,
    outage.slo?.indicator && burnMatchMark(burnMatchOf(outage)),
    isDismissed && 'not counted',
    update && 'unconfirmed update',
    isElsewhere && 'from another channel',
  ])
  const causes = causesOf(outage).filter((cause) => cause !== title)
  return [`${label}${name && ` on ${name}`}: ${cells.join(' · ')}`, reasonsText(causes)]
}

/** `pastOutageLine` as what happened, and its `reasonsText`. */
export function pastOutageParts(outage: PastOutage, clock: Clock, quote?: string): [string, string] {
  const why = reasonsText([outage.lines.find(isTitle)?.text, quote, ...causesOf(outage)])
  // A full outage costs its length, which needn't be said twice.
  const cost = outageCostText(outage.update ?? outage, clock)
  const mark = outage.isDismissed ? 'Not counted' : 'Unconfirmed'
  const what = `${outageText(outage.update ?? outage, clock)}${outage.update ? ' (unconfirmed update)' : ''}`
  return [
    `${outage.label ? `${outage.label} · ` : ''}${mark}${outage.isElsewhere ? ', in another channel' : ''}: ${what}${cost && !what.includes(` ${cost},`) ? `, cost ${cost} of budget` : ''}`,
    why,
  ]
}

/** An outage that was only overheard, or is another channel's, has no record to open. */
export const openButton = (outage: UnloggedOutage, label: string, context: Context): Button | undefined =>
  !hasReview(outage) || (outage.isElsewhere && !isSharedReview(outage))
    ? undefined
    : context.button(cut(label, 70), sloCall('review', { part: 'summary', incident: referenceTo(outage) }))

/** A review and unread talk can grow, so a late press only covers what there was when its button was shown. */
export function dismissCall({ key, kind, unread, part }: UnloggedOutage, { asker }: Context): Call {
  const until = kind === 'review' || unread ? `${asker.now.epochMilliseconds}` : undefined
  return sloCall('count-listed', { review: key, counts: 'no', until, part: part ? `${part}` : undefined })
}

/** The choices for the figures that a reading has found for an outage which people have set. */
export function updateChoices(offer: UnloggedOutage, clock: Clock): Choice[] {
  const { key, name, incident, number, of } = offer
  const keep = { label: 'Keep it as it is', call: sloCall('count-listed', { review: key, counts: 'no' }) }
  if (!incident) return [keep]
  const values = { name, when: printOutages(incidentToOutages(incident, clock)), failed: incident.failed ?? undefined }
  const call =
    offer.review === key && !number
      ? sloCall('once', { ...values, after: WHOLE_LEDGER })
      : sloCall(of ? 'edit' : 'tell', { ...values, incident: number ? `${number}` : referenceTo(offer) })
  return [{ label: cut(`Update to ${incidentText({ ...incident, proposed: undefined }, clock)}`, 75), call }, keep]
}

/** **Yes** and **No** under "Chat says that U2 was planned. Is that right?" */
export const heldCostChoices = ({ key }: UnloggedOutage): Choice[] => [
  { label: 'Yes', call: sloCall('lowered', { review: key, right: 'yes' }) },
  { label: 'No', call: sloCall('lowered', { review: key, right: 'no' }) },
]

/** "Log it", and "Don't count it" or its opposite. */
export function settlingButtons(outage: UnloggedOutage, context: Context): (Button | undefined)[] {
  if (isSharedReview(outage)) return []
  if (isUpdate(outage))
    return updateChoices(outage, { now: context.asker.now, zone: outage.zone }).map(({ label, call }) =>
      context.answerButton(label, call),
    )
  if (isHeldCost(outage)) return heldCostChoices(outage).map(({ label, call }) => context.answerButton(label, call))
  const { key, review, name, incident, isDismissed, isElsewhere, zone } = outage
  if (isDismissed && !incident && !outage.ranges) return []
  const when = incident && printOutages(incidentToOutages(incident, { now: context.asker.now, zone }))
  const call = isElsewhere
    ? sloCall('once', { name, when, failed: incident?.failed ?? undefined, after: WHOLE_LEDGER })
    : sloCall('log-listed', { review })
  const size = sizedIncident(outage, context.asker.now.epochMilliseconds)?.size
  // One press would log a guess, or an outage that has long had no end as still running.
  const needsForm = size?.isVague || (size && !incident) || outage.isOnlyMentioned
  const choice = needsForm
    ? { label: 'Log…', call: sloCall('log-form', { review: key, name }) }
    : incident && namingShare({ label: 'Log it', call }, [incident])
  const log = hasReview(outage) && choice
  const logButton = needsForm ? context.button : context.answerButton
  const count = isDismissed ? sloCall('count-listed', { review: key, counts: 'yes' }) : dismissCall(outage, context)
  const numbers = outage.labels ?? outage.label
  // In a thread with an outage of its own, "it" is that one, and typing a label presses its button.
  const isOther = hasOwnReview(context) && context.thread.subject?.review !== review
  if (isOther)
    return [log ? logButton(log.label.replace(' it', '').replace('Log', 'Log that one'), log.call) : undefined]
  return [
    log ? logButton(namingOutage(log.label, needsForm ? outage.label : numbers), log.call) : undefined,
    context.answerButton(namingOutage(isDismissed ? 'Count it again' : "Don't count it", numbers), count),
  ]
}

/** Cuts each outage down to what the ledger doesn't have, and leaves out those that it has whole. */
export async function withoutLogged(
  outages: readonly UnloggedOutage[],
  clock: Clock,
  context: Pick<Context, 'store'>,
): Promise<UnloggedOutage[]> {
  const parts = outages.map(async (outage) => {
    const near = await loadUnplannedIncidents(
      compact([outage.slo]),
      outage.startsAt - DAY_MS,
      clock.now.epochMilliseconds + 1,
      context,
    )
    const logged = near.map((each) => each.incident)
    const incident = remainderOf(outage, logged, clock)
    return (outage.incident ? incident : !isAccountedFor(outage, logged, clock)) && { ...outage, incident }
  })
  return compact(await Promise.all(parts))
}

/** The key of the asker's own thread's report that turns out to be this incident. One without a size fits any on its SLO. */
export async function findWaitingReport(
  incident: Incident,
  slo: SloRow | undefined,
  clock: Clock,
  context: Context,
): Promise<string | undefined> {
  const { asker, thread } = context
  const isOwn = (row: UnloggedOutage): boolean =>
    row.thread === asker.conversation?.id || waitingOutages(thread).includes(row.key)
  const rows = asker.conversation ? [...(await loadChannelList(context)), ...(await loadPrivateRows(context))] : []
  const reports = Map.groupBy(
    rows.filter((row) => row.kind === 'report' && row.part === 0 && isOwn(row)),
    ({ key }) => key,
  )
  const fits = (row: UnloggedOutage): boolean =>
    (!row.slo || (slo !== undefined && isOnSlo(row, slo))) && (!row.incident || isCopyOf(row.incident, incident, clock))
  return [...reports.values()].find((outages) => outages.length === 1 && outages.every(fits))?.[0]?.key
}
