// Logs the incidents that a call has times for, or else those of the thread's review, and says what they leave of each budget.

import { type Raw, sloCall } from '../../../../core/call.ts'
import { withParts } from '../../../../core/parts.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { listText } from '../../../../format/text.ts'
import { incidentLength } from '../../../../imports/flat-incident.ts'
import { wholeNote } from '../../../../incidents/options.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { clockForTimes } from '../../../../slos/ask-zone.ts'
import { mayLog, placeKey, writableSlo } from '../../../../slos/choose.ts'
import { WHOLE_LEDGER } from '../../../../slos/options.ts'
import { detailsOf, type SloRow } from '../../../../store/schema.ts'
import { printOutages } from '../../../../values/outage/print.ts'
import { badWhen } from '../../../../values/outage/report.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { sloMeant } from '../../slo/command-context.ts'
import { combinedReply, ledgerChange } from '../../slo/edit.ts'
import { isExcluded, loadChannelList } from '../../slo/pending/channel-list.ts'
import { isOnSlo, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { readIncidents } from '../../slo/read-incidents.ts'
import { isCopyOf, isDuring, sameness } from '../../slo/same-outage.ts'
import { rangesOf } from '../../slo/size.ts'
import { checkFailed } from '../../slo/traffic.ts'
import { reachOf } from '../../slo/unplaced.ts'
import { loadReview } from '../record/load.ts'
import { addToLedger, type LedgerEntry, type LoggingResult } from '../record/move.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  NO_SUBJECT,
  type Review,
  type ReviewedIncident,
  type Snapshot,
  unloggedIncidents,
} from '../record/review.ts'
import { undoCall } from '../record/undo-call.ts'
import { offerToNoteAlert } from '../search/alert-history.ts'
import { askIfUnconfirmed } from './same-as-unconfirmed.ts'
import { withReceipt } from './save-and-reply.ts'

/** The times to log on one SLO. */
interface SloTimes {
  readonly slo: SloRow
  readonly words: string
}

/** Lists the unlogged times of each service in the review that has an SLO on which the asker may log. */
export const loggableParts = (review: Review, { asker }: Context): SloTimes[] =>
  byService(review).flatMap((service) => {
    const words = printOutages(unloggedIncidents(service).flatMap(({ reported = [] }) => reported))
    return service.slo && words && mayLog(service.slo, asker) ? { slo: service.slo, words } : []
  })

/** Decides what to log on which SLO: the call's own times, or else the unlogged ones of a review with several services. */
async function timesToLog(
  { name, when, phases }: Raw,
  review: Review | undefined,
  context: Context,
): Promise<SloTimes[]> {
  if (when && phases) throw badWhen('Tell me either when it was, or its phases.')
  const hasTimes = when || phases
  const all = !hasTimes && review && hasSeveralServices(review) ? loggableParts(review, context) : []
  if (all[0] && name === undefined) return all
  const slo = writableSlo(await sloMeant(name, context), context.asker)
  return [{ slo, words: when ?? phases ?? all.find((part) => part.slo.name === slo.name)?.words ?? '' }]
}

/** Whether chat's outage has no time of day, and may have run at the logged times. */
function givesTimesOf(unlogged: ReviewedIncident, logged: Incident): boolean {
  const reach = !unlogged.clocked && rangesOf(unlogged) && reachOf(unlogged)
  return reach && logged.clocked ? isDuring(logged, reach) : false
}

/** Whether an incident that is being logged is this one of the review. If nobody gave its day, the same length is enough. */
const isSameOutage = (unlogged: ReviewedIncident, logged: Incident, { zone }: Clock): boolean =>
  isCopyOf(logged, unlogged, { zone }) ||
  givesTimesOf(unlogged, logged) ||
  (!unlogged.reported?.[0]?.day && incidentLength(unlogged, 0) === incidentLength(logged, 0))

/**
 * Lists the unlogged incidents that logging on this SLO may move to the ledger. If the review has one service and
 * nothing is logged yet, any SLO may take them.
 */
function movableIncidents(review: Review | undefined, slo: SloRow): ReviewedIncident[] {
  if (!review) return []
  const fitsAnySlo = !hasSeveralServices(review) && review.subject.incidents.length === 0
  return unloggedIncidents(review).filter((each) => fitsAnySlo || affectedService(review, each).name === slo.name)
}

/** Builds the entries to log. A call has only times and shares, so the details come from the review's matching incident. */
function ledgerEntries({ slo, words }: SloTimes, values: Raw, review: Review | undefined, clock: Clock): LedgerEntry[] {
  const { name, when, phases, note = '', after, joins, ...others } = values
  let unmatched = movableIncidents(review, slo)
  return readIncidents(words, phases !== undefined, others, clock).map(({ reported, ...incident }) => {
    const was = unmatched.find((each) => isSameOutage(each, incident, clock))
    unmatched = unmatched.filter((each) => each !== was)
    return {
      slo,
      was: was?.id,
      incident: { ...detailsOf(was ?? {}), ...incident, slo: slo.id, note: wholeNote(note) },
    }
  })
}

const isWithinADay = (a: Incident, b: Incident): boolean =>
  a.startsAt - (b.endsAt ?? a.startsAt) <= DAY_MS && b.startsAt - (a.endsAt ?? b.startsAt) <= DAY_MS

/**
 * Decides whether logged incidents join the thread's review. They do if the review already has them, or if they're on
 * its SLO and either within a day of it or marked with `joins`. Otherwise they're only background.
 */
function belongToReview(review: Review | undefined, entries: readonly LedgerEntry[], joins: boolean): boolean {
  if (!review?.incidents[0] || entries.some(({ was }) => was)) return true
  const { name } = (entries[0] as LedgerEntry).slo
  const isItsSlo = (review.subject.slo ?? name) === name || byService(review).some((service) => service.name === name)
  const isNear = review.incidents.some((known) => entries.some(({ incident }) => isWithinADay(known, incident)))
  return isItsSlo && (joins || isNear)
}

/** Updates what the thread is about after logging: the incidents' numbers are added, and their outages leave `told`. */
function subjectAfterLogging(logged: readonly LedgerEntry[], before: Subject, review: Review | undefined): Subject {
  const isSeveral = review && hasSeveralServices(review)
  const { name } = isSeveral ? affectedService(review) : (logged[0] as LedgerEntry).slo
  const firstServiceIncidents = review?.incidents.filter(({ service }) => !service) ?? []
  const added = logged.flatMap(({ slo, incident }) => (slo.name === name ? incident : []))
  const incidents = [...new Set([...firstServiceIncidents, ...added].flatMap(({ number }) => number || []))]
  const stillUnlogged = unloggedIncidents({ incidents: firstServiceIncidents }).filter(
    ({ id }) => !logged.some(({ was }) => was === id),
  )
  const outages = stillUnlogged.flatMap((each) => each.reported ?? [])
  if (isSeveral) return { ...review.subject, incidents, told: outages }
  const { zone, firstZone } = before
  return {
    review: before.review,
    zone,
    firstZone,
    slo: name,
    incidents,
    told: outages,
  }
}

/** Names the services that stay unlogged because they have no SLO on which the asker may log. */
export function leftOutText(review: Review | undefined, context: Context): string {
  const services = review && hasSeveralServices(review) ? byService(review) : []
  const left = services.filter((each) => unloggedIncidents(each)[0] && !(each.slo && mayLog(each.slo, context.asker)))
  const names = listText(left.map(({ name }) => name))
  return left[0] ? `I can't log ${names} without an SLO in this channel. Save one, and say “log it” again.` : ''
}

/**
 * Writes a call's outages to the ledger, and replies with the budgets, a receipt and Undo. It checks all before it stores any.
 * @param sharesWith the SLO whose channel gets the review's lines
 */
export async function logIncidents(values: Raw, context: Context, sharesWith?: SloRow): Promise<Reply> {
  const { subject: before = NO_SUBJECT } = context.thread
  const existingReview = hasOutage(before) || before.review ? await loadReview(before, context) : undefined
  const parts = await timesToLog(values, existingReview, context)
  if (values.failed && parts.length > 1)
    throw badWhen('A count of failed events belongs to one service. Tell me which.')
  checkFailed(values.failed, parts[0]?.slo, sloCall('log', values))
  const clock = await clockForTimes(parts.map(({ words }) => words).join(';'), sloCall('log', values), context)
  const entries = parts.flatMap((part) => ledgerEntries(part, values, existingReview, clock))
  await askIfUnconfirmed(entries, values, clock, context)
  const belongs = belongToReview(existingReview, entries, values.joins === 'yes')
  // Somebody may have logged the thread's outage elsewhere in the meantime, so the whole ledger is checked for it.
  const wasTimed =
    before.told.some(({ from }) => from !== undefined) || entries.some(({ was }) => was && before.hasOthers)
  const after = values.after === undefined ? (wasTimed ? Number(WHOLE_LEDGER) : undefined) : Number(values.after)
  return logEntries({ entries, after, clock, existingReview, belongs, sharesWith, name: values.name }, context)
}

/** Says that these incidents of the thread's review are logged already, and shares its lines if that's still to do. */
export function confirmLogged(
  incidents: readonly ReviewedIncident[],
  review: Review,
  context: Context,
  sharesWith?: SloRow,
): Promise<Reply> {
  const entries = incidents.map((each) => ({
    slo: affectedService(review, each).slo as SloRow,
    // Without a revision, the reply has no Undo.
    incident: { ...each, revision: undefined },
  }))
  return logEntries({ entries, clock: review.clock, existingReview: review, belongs: true, sharesWith }, context)
}

interface Logging {
  readonly entries: readonly LedgerEntry[]
  readonly after?: number | undefined
  readonly clock: Clock
  readonly existingReview: Review | undefined
  /** Whether the entries join that review. */
  readonly belongs: boolean
  readonly sharesWith: SloRow | undefined
  /** The SLO's name as it was typed. */
  readonly name?: string | undefined
}

/** Says which excluded outages count again once these are logged. Empty if none does. */
async function endedExclusionsText(entries: readonly LedgerEntry[], clock: Clock, context: Context): Promise<string> {
  const isLoggedNow = (outage: UnloggedOutage): boolean =>
    entries.some(
      ({ slo, incident }) =>
        !incident.planned &&
        isOnSlo(outage, slo) &&
        outage.incident &&
        sameness(incident, outage.incident, clock) === 'same',
    )
  const rows = (await loadChannelList(context)).filter((each) => isExcluded(each) && isLoggedNow(each))
  const labels = compact(rows.map(({ label }) => label))
  return labels.length > 0 ? `That ends the exclusion of ${listText(labels)}, since a logged outage counts.` : ''
}

async function logEntries(logging: Logging, context: Context): Promise<Reply> {
  const { entries, after, clock, existingReview, belongs, sharesWith, name } = logging
  const { subject: before = NO_SUBJECT } = context.thread
  const slos = [...new Set(entries.map(({ slo }) => slo))]
  // A thread that has only calculated a budget has no stored review, so there are no rows to move.
  const review = belongs && before.review ? existingReview : undefined
  const subjectAfter = (logged: readonly LedgerEntry[]): Subject =>
    belongs ? subjectAfterLogging(logged, before, existingReview) : before
  const ended = await endedExclusionsText(entries, clock, context)
  const moved = await addToLedger({ entries, after, zone: clock.zone, review, sharesWith, subjectAfter }, context)

  // All is stored, and the rest builds the reply. If outages have left the review for the ledger, Undo moves them back.
  const subject = subjectAfter(moved.logged)
  const isMove = review && moved.added.length > 0 && moved.unlogged.length > 0
  const saved = isMove && {
    before: { ...review, subject: { ...subject, incidents: review.subject.incidents } },
    review: { ...review, subject, slo: hasSeveralServices(review) ? review.slo : slos[0] },
  }
  const undo = saved
    ? undoCall({ ...saved, incidents: moved.added, unlogged: moved.unlogged, lines: [] }, context)
    : undefined
  const isNew = moved.added.length > 0
  const changes = await Promise.all(
    slos.map(async (slo) => {
      const logged = moved.logged.flatMap((each) => (each.slo === slo ? each.incident : []))
      const change = await ledgerChange('Logged', logged, slo, context, { undo, name })
      // Only whoever has really logged it tells the SLO's channel, and is named on the card.
      const { notices, changed, ...untold } = change.reply
      return moved.added.some((row) => row.slo === slo.id) ? change : { ...change, reply: untold }
    }),
  )
  const reply = combinedReply(changes, undo, context)
  const figures = {
    reply: { ...reply, thread: { ...reply.thread, subject } },
    balances: new Map(changes.map(({ reply: { answer }, balance }) => [answer.name, balance])),
  }
  // A receipt compares two records. Incidents that add nothing to the review are compared with an empty one.
  const key = { ...placeKey(context.asker), review: '' }
  const empty = { key, subject: NO_SUBJECT, slo: slos[0], incidents: [], lines: [], clock }
  const addsToReview = belongs && existingReview && (isNew || hasSeveralServices(existingReview))
  const record = addsToReview ? existingReview : empty
  const receipt = { before: record, after: recordAfter(record, moved), lead: isNew ? undefined : 'I already have' }
  const omitsThreadsOutage =
    !belongs &&
    existingReview &&
    unloggedIncidents(existingReview).some((each) => figures.balances.has(affectedService(existingReview, each).name))
  const remark = omitsThreadsOutage
    ? "That's without this thread's outage, which isn't logged."
    : leftOutText(review, context)
  const remarks = compact([isNew && ended, remark]).join(' ')
  const [first] = moved.logged
  const offer = isNew && first && offerToNoteAlert(first.slo.name, first.incident, context)
  return withParts(withReceipt(figures, { ...receipt, remark: remarks }, context), offer)
}

/** Returns the record with each newly logged incident in place of its unlogged version. */
function recordAfter(before: Snapshot, { logged }: LoggingResult): Snapshot {
  const slo = hasSeveralServices(before) ? before.slo : logged[0]?.slo
  const added = logged.map((entry): ReviewedIncident => {
    const was = before.incidents.find(({ id }) => id === entry.was)
    const service = entry.slo.name === slo?.name ? undefined : { name: entry.slo.name, slo: entry.slo }
    return { ...entry.incident, id: entry.incident.number, service, detected: was?.detected }
  })
  const isReplaced = ({ id }: ReviewedIncident): boolean =>
    logged.some(({ was, incident }) => [was, incident.number].includes(id))
  const incidents = [...before.incidents.filter((each) => !isReplaced(each)), ...added]
  return { ...before, slo, service: slo ? undefined : before.service, incidents }
}
