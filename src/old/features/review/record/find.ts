// Finds the review or the incident that a call is about, and gives the options by which a button finds it again.

import { type Call, defined, type Raw, sloCall, withArguments } from '../../../../core/call.ts'
import { type Args, needed, optional } from '../../../../core/option.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { cut } from '../../../../format/text.ts'
import { freeText } from '../../../../incidents/options.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { SET_EXAMPLE } from '../../../../slos/choose.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { readOutages } from '../../../../values/outage/options.ts'
import { printOutages } from '../../../../values/outage/print.ts'
import { nameKey } from '../../../../values/slo-names.ts'
import { DAY_MS, dayText } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import { openQuestions } from '../../../declarations/question-back.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { loadSlos, slosMeant } from '../../slo/command-context.ts'
import { WHICH } from '../../slo/edit.ts'
import { incidentText } from '../../slo/incident.ts'
import { findIncident } from '../../slo/incidents/find.ts'
import { findRow } from '../../slo/pending/channel-list.ts'
import { referredKey } from '../../slo/pending/impact.ts'
import { parseReviewListing } from '../../slo/pending/listing.ts'
import { loadReview, loadUnplannedIncidents } from './load.ts'
import {
  affectedService,
  hasSeveralServices,
  NO_SUBJECT,
  type Review,
  type ReviewedIncident,
  type Snapshot,
  unloggedIncidents,
} from './review.ts'
import { MOST_CHOICES, OTHER_SERVICES, outageAt, serviceNamed } from './services.ts'

export interface Which {
  /** Selects the incident: "last", one or more numbers, a day, or `NEW` for an incident that isn't logged. */
  readonly incident?: string | undefined
  readonly name?: string | undefined
}

export const NEW = 'new'
/** For a draft that is about none of the channel's outages. */
export const NO_OUTAGE = 'none'
/** If a thread hasn't said which incident it's about, incidents from this many days back are offered. */
export const RECENT_DAYS = 14

export const hasOwnReview = ({ thread: { subject }, asker }: Context): boolean =>
  hasOutage(subject) || subject?.review !== undefined || asker.conversation?.isNewReview === true

/** Returns the thread's review if it covers several services and `name` is one of them. */
async function reviewWith(name: string | undefined, context: Context): Promise<Review | undefined> {
  const { subject } = context.thread
  const review = subject?.hasOthers && name !== undefined ? await loadReview(subject, context) : undefined
  return review && serviceNamed(name, review) ? review : undefined
}

/**
 * Returns the review of these logged incidents. That's the thread's review if it covers several services and includes
 * all of the incidents, and otherwise a review of these incidents alone.
 */
async function reviewWithLogged(slo: SloRow, numbers: readonly number[], context: Context): Promise<Review> {
  const review = await reviewWith(slo.name, context)
  const logged = review && serviceNamed(slo.name, review)?.incidents.map(({ number }) => number)
  if (review && numbers.every((number) => logged?.includes(number))) return review
  return loadReview({ slo: slo.name, incidents: numbers, told: [] }, context)
}

/**
 * Finds the review that a call is about. It tries the incident that the call names, the thread's review, the only
 * recent incident, and then the last logged incident. A note in a thread starts a new review instead of that last step.
 * If several incidents are recent, it throws a Refusal that offers `call` for each.
 */
export async function findReview({ incident, name }: Which, context: Context, call: Call): Promise<Review> {
  const { asker, thread } = context
  const { subject = NO_SUBJECT } = thread
  const isSameSlo = name === undefined || subject.slo === undefined || nameKey(name) === nameKey(subject.slo)
  const meansThreadsReview = incident === undefined && isSameSlo && hasOwnReview(context)
  if (incident === NEW || incident === NO_OUTAGE || meansThreadsReview) return loadReview(subject, context)
  const ofSeveral = incident === undefined && (await reviewWith(name, context))
  if (ofSeveral) return ofSeveral
  if (incident !== undefined) {
    const each = /^[#\d, ]+$/.test(incident)
      ? [...new Set(incident.match(/\d+/g) ?? [incident])].slice(0, 10)
      : [incident]
    const found = await Promise.all(
      each.map((one) => findIncident({ which: one, name, statuses: ['logged'] }, context)),
    ).catch((error: unknown) => {
      // People often review an outage before they log it, so say how to begin a review.
      const isUnlogged = error instanceof Refusal && error.code === 'no-incident' && !/^[#\d, ]+$/.test(incident)
      throw isUnlogged && asker.conversation && !hasOutage(subject) ? noIncident(error.message, context) : error
    })
    const [{ slo, incident: first }] = found as [(typeof found)[number]]
    const isApart = (one: (typeof found)[number]): boolean =>
      one.slo.name !== slo.name && !(first.outage && one.incident.outage === first.outage)
    if (found.some(isApart))
      throw new Refusal('which', "Those are on several SLOs, and weren't logged as one outage.", '/slo incidents')
    const incidents = found.flatMap((one) => (one.slo.name === slo.name ? one.incident.number : []))
    const isSubject = slo.name === subject.slo && String(incidents) === String(subject.incidents)
    return isSubject ? loadReview(subject, context) : reviewWithLogged(slo, incidents, context)
  }
  const clock = await clockOf(context)
  const now = clock.now.epochMilliseconds
  const slos = (await loadSlos(context)).length > 0 ? await slosMeant(name ?? subject.slo, context) : []
  const recent = (await loadUnplannedIncidents(slos, now - RECENT_DAYS * DAY_MS, now + 1, context)).toReversed()
  const mayBeNew = mayBeginReview(call, context)
  // If the bot has just asked about this thread's own outage, the note isn't about an earlier incident.
  if (mayBeNew && openQuestions(context).some(({ kind }) => kind !== 'choose')) return loadReview(subject, context)
  askIfForShown(recent, call, clock, context)
  if (recent.length > 1) throw whichIncident(recent, call, clock, mayBeNew)
  if (recent[0])
    return loadReview({ slo: recent[0].slo.name, incidents: [recent[0].incident.number], told: [] }, context)
  if (mayBeNew) return loadReview(subject, context)
  if (slos.length > 0) return findReview({ incident: 'last', name: name ?? subject.slo }, context, call)
  throw noIncident("I don't know of an incident here, and I only see messages that mention me.", context)
}

const mayBeginReview = ({ form }: Call, { asker }: Context): boolean =>
  ['note', 'added'].includes(form) && asker.conversation !== undefined

/** After another thread's review was shown, a line is at least as likely to be for that one as for a recent incident. */
function askIfForShown(recent: Parameters<typeof whichIncident>[0], call: Call, clock: Clock, context: Context): void {
  const incident = context.thread.shown?.incident
  const mayBeForIt = mayBeginReview(call, context) && call.raw.name === undefined && !context.asker.direct
  if (!mayBeForIt || !recent[0] || !referredKey(incident)) return
  const question = whichIncident(recent.slice(0, 1), call, clock, true)
  throw question.offering([{ label: 'The one above', call: withArguments(call, { incident }) }, ...question.choices])
}

/** Asks which incident is meant, with buttons for the first few. `mayBeNew` adds a "Not logged yet" button. */
export function whichIncident(
  incidents: readonly { readonly slo: SloRow; readonly incident: Incident }[],
  call: Call,
  clock: Clock,
  mayBeNew: boolean,
): Refusal {
  const choices = incidents.slice(0, mayBeNew ? 2 : 3).map(({ slo, incident }) => ({
    label: cut(`#${incident.number} ${slo.name}, ${dayText(incident.startsAt, clock)}`, 70),
    call: withArguments(call, { name: slo.name, incident: String(incident.number) }),
  }))
  const unlogged = mayBeNew ? [{ label: 'Not logged yet', call: withArguments(call, { incident: NEW }) }] : []
  const question = new Refusal('which', 'Which incident do you mean?', '/slo incidents', [], 'incident')
  return question.offering([...choices, ...unlogged])
}

/** Builds the refusal for when no incident was found, which says how to begin a review. */
const noIncident = (why: string, { asker: { conversation, thread, channel }, readsThreads }: Context): Refusal =>
  new Refusal('no-incident', `${why} Tell me when it was down, or paste its timeline.`, SET_EXAMPLE).offering([
    ...(conversation ? [{ label: 'Fill in the times', call: sloCall('record', { incident: NEW }) }] : []),
    ...(readsThreads && (thread ?? channel) !== undefined
      ? [{ label: 'Catch up on this thread', call: sloCall('catch-up') }]
      : []),
  ])

export const NTH = optional(freeText, "Which of the review's outages, from 1")

/**
 * Finds the review that a change or a what-if is about, and also the incident if the call leaves no doubt. Outside a
 * review, the default is the incident that was logged last.
 * @param mayBegin if true, a thread that has no review gets an empty one instead of that default
 */
export async function findOutage(
  { incident: which, name, nth }: Which & { readonly nth?: string | undefined },
  context: Context,
  mayBegin = false,
): Promise<{ readonly review: Review; readonly incident: ReviewedIncident | undefined }> {
  const { subject = NO_SUBJECT } = context.thread
  const isInReview = hasOwnReview(context) || (mayBegin && context.asker.conversation)
  const isSameSlo = name === undefined || subject.slo === undefined || nameKey(name) === nameKey(subject.slo)
  const ofSeveral = which === undefined && (await reviewWith(name, context))
  const meansThreadsReview = which === undefined && isSameSlo && isInReview
  if (ofSeveral || meansThreadsReview) {
    const review = ofSeveral || (await loadReview(subject, context))
    const [only, other] = ((ofSeveral && serviceNamed(name, review)) || review).incidents
    const single = other ? undefined : only
    const incident = nth === undefined ? single : outageAt(nth, name, review)
    if (!incident && nth !== undefined)
      throw new Refusal('no-incident', `This review has no outage number ${quoted(nth)}.`, '/slo review')
    return { review, incident }
  }
  const { incident, slo } = await findIncident({ which: which ?? 'last', name, statuses: ['logged'] }, context)
  const isOwn = subject.slo === slo.name && subject.incidents.includes(incident.number)
  const review = await (isOwn ? loadReview(subject, context) : reviewWithLogged(slo, [incident.number], context))
  const isIt = (each: ReviewedIncident) =>
    each.number === incident.number && affectedService(review, each).name === slo.name
  return { review, incident: review.incidents.find(isIt) }
}

/** The options by which `findOutage` finds this incident again. */
export const optionsToFindOutage = (
  incident: Incident & Pick<ReviewedIncident, 'service'>,
  { slo, incidents }: Pick<Review, 'slo'> & { readonly incidents: readonly Incident[] },
): Raw =>
  incident.number > 0
    ? defined({ incident: String(incident.number), name: (incident.service ?? slo)?.name })
    : { nth: String(incidents.indexOf(incident) + 1) }

export const noOutage = (): Refusal =>
  new Refusal(
    'no-incident',
    "I don't know yet when it was down. Tell me its times, or paste its timeline.",
    '/slo log checkout 14:02-14:49',
  )

/** Asks which of several outages a call is for. */
export function whichOutage(review: Review, call: Call): Refusal {
  if (review.incidents.length === 0) return noOutage()
  const isSeveral = hasSeveralServices(review)
  const { incidents } = (isSeveral && serviceNamed(call.raw.name, review)) || review
  const question = `Which outage do you mean?${isSeveral && incidents.length > MOST_CHOICES ? OTHER_SERVICES : ''}`
  return new Refusal('which', question, '/slo incidents').offering(
    incidents.slice(isSeveral ? -MOST_CHOICES : -3).map((incident) => ({
      label: cut(
        `${isSeveral ? `${affectedService(review, incident).name}: ` : ''}${incidentText(incident, review.clock)}`,
        75,
      ),
      call: withArguments(call, optionsToFindOutage(incident, review)),
    })),
  )
}

/**
 * Returns the options by which a button finds a logged review again. They're empty if an incident isn't logged, because
 * such a review is found through its thread.
 */
export const optionsToFindReview = ({ subject, slo, incidents }: Snapshot): Which =>
  unloggedIncidents({ incidents }).length === 0 && subject.incidents.length > 0
    ? { name: slo?.name, incident: subject.incidents.join(',') }
    : {}

/** Options that carry a review's key and outages in a button, because a timeline that was pasted into a command has no thread to hold them. */
export const CARRIED = { review: needed(freeText, 'The review'), told: optional(freeText, 'Its outages'), ...WHICH }

export const reviewArguments = ({ subject, key, isUnsaved }: Snapshot): Record<string, string | undefined> => ({
  review: key.review,
  told: isUnsaved ? printOutages(subject.told) : undefined,
  name: subject.slo,
  incident: subject.incidents.join(','),
})

/** What only a review's thread and its row know. Without it, a change through a button would store the review without these. */
async function loadUncarried(review: string, slo: string | undefined, context: Context): Promise<Partial<Subject>> {
  const row = await findRow(review, context)
  const { zone, firstZone, service, target, window }: Partial<Subject> = parseReviewListing(row)?.subject ?? {}
  return omitUndefined({ zone, firstZone, ...(slo === undefined && { service, target, window }) })
}

/**
 * Loads the review that a button's `CARRIED` options describe. If it's the thread's own review, the thread's subject is
 * used instead of the options.
 */
export async function carriedReview(
  { review, told, name, incident }: Args<typeof CARRIED>,
  context: Context,
): Promise<Review> {
  const { subject } = context.thread
  if (subject?.review === review) return loadReview(subject, context)
  const incidents = (incident?.match(/\d{1,9}/g) ?? []).slice(0, 10).map(Number)
  const outages = told === undefined ? [] : readOutages(told, await clockOf(context))
  return loadReview(
    { ...(await loadUncarried(review, name, context)), slo: name, review, incidents, told: outages },
    context,
  )
}

/** The options by which a button finds this review again, in any thread. */
export const POINTER = { ...CARRIED, review: optional(freeText, 'The review') }

export const pointerTo = (review: Snapshot): Record<string, string | undefined> =>
  unloggedIncidents(review).length === 0 && review.incidents.length > 0
    ? { ...optionsToFindReview(review) }
    : reviewArguments(review)

export const pointedReview = ({ review, ...which }: Args<typeof POINTER>, context: Context): Promise<Review> =>
  review === undefined ? findReview(which, context, sloCall('card')) : carriedReview({ review, ...which }, context)
