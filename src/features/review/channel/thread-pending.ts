// Finds what the asker's own thread has left open: its doubts, its waiting corrections, and outages that no channel's list has.

import { type Call, partsOf, sloCall } from '../../../declarations/call.ts'
import { hasTrait } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { sloNamesIn } from '../../../values/named-slos.ts'
import { findName } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { toldOn } from '../../slo/assumptions.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import type { PendingImpact } from '../../slo/pending/impact.ts'
import { hasUncountedPart, incidentAtWorst } from '../facts/doubts.ts'
import { type ToldOutage, toldOutagesOf } from '../facts/told-outage.ts'
import { proposals } from '../offers/proposals.ts'
import { loadReview } from '../record/load.ts'
import type { Review } from '../record/review.ts'

/** Words that Nines couldn't place in these slots may have made the outage longer by any amount. */
const OF_LENGTH = ['relapse', 'start', 'end', 'length']

const correctionTo = (incident: Incident, slo: SloRow | undefined): PendingImpact => ({
  kind: 'correction',
  open: 'correction',
  slo,
  incident: { ...incident, proposed: undefined },
  startsAt: incident.startsAt,
  replaces: incident.proposed?.instead.map(({ startsAt }) => startsAt),
})

function doubtsAbout(outage: ToldOutage, slos: readonly SloRow[]): PendingImpact[] {
  const { review, service, incident, facts } = outage
  const { slo } = service ?? review
  const now = review.clock.now.epochMilliseconds
  const startsAt = (incident ?? review.incidents[0])?.startsAt ?? now
  const part = { kind: 'doubt', open: 'part', startsAt } as const
  const ends = review.incidents.map(({ endsAt }) => endsAt ?? now)
  const during = review.incidents[0] && { from: review.incidents[0].startsAt, to: Math.max(...ends) }
  const hitToo = (other: SloRow): PendingImpact => ({
    ...part,
    what: `how long ${other.name} was hit`,
    slo: other,
    during,
  })
  const unplaced = facts.doubts?.map((doubt) => doubt.unplaced ?? '') ?? []
  // A service without a name may be any of the others.
  const others = unplaced.includes('second') ? slos.filter((each) => each.key !== slo?.key).map(hitToo) : []
  if (service && !slo) return others
  if (service && slo && !incident) return [hitToo(slo), ...others]
  if (hasUncountedPart(outage) || (incident && unplaced.some((slot) => OF_LENGTH.includes(slot))))
    return [{ ...part, slo }, ...others]
  const worst = incidentAtWorst(outage)
  const what = worst?.endsAt === null ? "whether it's still down" : 'how long the outage really was'
  return worst ? [{ ...correctionTo(worst, slo), kind: 'doubt', what }, ...others] : others
}

/** The questions that a review's stored facts leave open, for each of its services. */
export async function findDoubts(review: Review, context: Context): Promise<PendingImpact[]> {
  if (!review.facts) return []
  const slos = await loadSlos(context)
  const settle = sloCall('facts', { settled: 'yes', review: review.key.review })
  return toldOutagesOf(review, slos).flatMap((outage) => doubtsAbout(outage, slos).map((each) => ({ ...each, settle })))
}

/** The thread's outages that the ledger lacks or has otherwise, with all that waits for a yes, however long it has waited. */
export async function findUnconfirmed(context: Context): Promise<PendingImpact[]> {
  const at = context.asker.now.epochMilliseconds
  // One without calls has been applied to this thread already.
  const waiting = context.thread.waiting?.flatMap((each) => (each.calls[0] ? { ...each, at } : []))
  const { subject } = (await proposals.withProposals({ ...context, thread: { ...context.thread, waiting } })).thread
  if (!subject?.told[0] && !subject?.corrected && !subject?.toldOfOthers) return []
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  const what = "what you've told me, which isn't logged"
  return slos.flatMap((slo) =>
    [
      ...(subject.corrected ?? []).filter((each) => each.slo === slo.key),
      ...incidentsOfOutages(toldOn(slo, subject), clock),
    ].map(
      (incident): PendingImpact =>
        incident.proposed?.instead[0]
          ? correctionTo(incident, slo)
          : { kind: 'report', what, slo, incident, startsAt: incident.startsAt },
    ),
  )
}

/** The outages that wait for the answer to a question back. One without a size only holds things up for a day. */
async function findUnclear(context: Context): Promise<PendingImpact[]> {
  const entries = context.thread.waiting?.filter(({ unclear }) => unclear) ?? []
  if (!entries[0]) return []
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  return entries.flatMap(({ unclear: { slo, outages, besides } = {}, at = 0 }): PendingImpact[] => {
    const report = {
      kind: 'report',
      what: 'an outage that nobody has confirmed',
      slo: findName(slo ?? '', slos),
    } as const
    if (!outages) return clock.now.epochMilliseconds - at > DAY_MS ? [] : [{ ...report, startsAt: at, besides }]
    return incidentsOfOutages(outages, clock).map((incident) => ({ ...report, incident, startsAt: incident.startsAt }))
  })
}

const FIGURES = ['when', 'phases', 'start', 'end', 'length', 'share', 'failed']

/** An outage or a correction of this very message that got a question back. The thread only notes that once the message has been answered. */
async function findAskedBack(context: Context): Promise<PendingImpact | undefined> {
  const { exchange, commands, thread, asker } = context
  const givesFigures = (call: Call): boolean =>
    hasTrait(commands, call, 'setsTimes') && FIGURES.some((option) => call.raw[option])
  // Only the last one counts, since the model may have repaired a call that was refused.
  const last = exchange?.results.findLast(({ call }) => partsOf(call).some(givesFigures))
  const told = last?.reply.answer.type === 'refusal' && partsOf(last.call).filter(givesFigures)
  if (!told || told.every(({ raw }) => raw.planned === 'yes')) return undefined
  const [name = '', other] = new Set(told.map(({ raw }) => raw.name ?? thread.subject?.slo ?? ''))
  const slo = other === undefined ? findName(name, await loadSlos(context)) : undefined
  return { kind: 'report', what: "what you've just told me", slo, startsAt: asker.now.epochMilliseconds }
}

/** A length that this very message has told without its service. No list has it, and it may have hit any SLO. */
async function findUnnamed(context: Context): Promise<PendingImpact[]> {
  const { told = [], slo, service, target } = context.thread.subject ?? {}
  const isJustTold = context.exchange?.results.some(({ call, reply }) => call.form === 'tell' && reply.changed)
  if (!isJustTold || (slo ?? service ?? target) || told.some(({ from }) => from !== undefined)) return []
  const report = { kind: 'report', what: 'which service was down', slo: undefined } as const
  const incidents = incidentsOfOutages(told, await clockOf(context))
  return incidents.map((incident) => ({ ...report, incident, startsAt: incident.startsAt }))
}

/** A question in a review that names no SLO is about all of its services, even one that has no times yet. */
async function findOwnDoubts(subject: Subject, context: Context, isOfLedger: boolean): Promise<PendingImpact[]> {
  // A correction that waits would hide the stored facts, and their doubts with them.
  const doubts = await findDoubts(await loadReview({ ...subject, corrected: undefined }, context), context)
  const isOfAll = doubts[0] && !isOfLedger && !sloNamesIn(context.exchange?.message ?? '', await loadSlos(context))[0]
  return doubts.map((each) => (isOfAll && each.during ? { ...each, slo: undefined, during: undefined } : each))
}

/** @param isOfLedger the budget only has logged incidents, and so lacks the thread's own outages */
export async function findPendingInThread(context: Context, isOfLedger: boolean): Promise<PendingImpact[]> {
  const { asker, thread, talkDoubt } = context
  const { subject } = thread
  const unconfirmed = await findUnconfirmed(context)
  const key = { ...placeKey(asker), review: subject?.review ?? '' }
  const listed = isOfLedger && unconfirmed[0] && (await withStore(context, (store) => store.channelReviews.find(key)))
  // A review may only be listed once its message has been answered, and that message may ask for a verdict too.
  const isJustTold = !listed && context.exchange?.results.some(({ reply }) => reply.changed)
  const isOffList = isJustTold || asker.direct || asker.isPrivateThread || (listed && listed.toldBy === 'guests')
  // "Don't count it" wasn't said of what still waits for a yes.
  const isOpen = ({ kind, incident }: PendingImpact) =>
    kind === 'correction' ||
    (incident?.proposed ? isOffList || !isOfLedger : isOfLedger && isOffList && !(listed && !listed.isCounted))
  return compact([
    ...(subject?.review === undefined ? [] : await findOwnDoubts(subject, context, isOfLedger)),
    ...unconfirmed.filter(isOpen),
    ...(await findUnclear(context)),
    ...(isOfLedger ? await findUnnamed(context) : []),
    await findAskedBack(context),
    talkDoubt,
  ])
}
