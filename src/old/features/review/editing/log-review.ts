// Logs the outages of a review. If its service has no SLO yet, it asks for the name and the target, and saves the SLO first.

import { placeOf } from '../../../../core/asker.ts'
import { type Call, defined, homeCall, printJson, type Raw, sloCall } from '../../../../core/call.ts'
import { needed, optional } from '../../../../core/option.ts'
import { ranked, withParts } from '../../../../core/parts.ts'
import { confirmation, Refusal, unlessRefused } from '../../../../core/refusal.ts'
import { buttonsOf } from '../../../../core/replies/layout.ts'
import { compact, text } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { fieldOptions, INCIDENT_FIELDS } from '../../../../incidents/fields.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { SET_EXAMPLE } from '../../../../slos/choose.ts'
import { inDays, promiseText, readWindow } from '../../../../slos/definition.ts'
import {
  impact,
  incidentNumber,
  note,
  phaseList,
  WHOLE_LEDGER,
  when,
  wholeWhen,
  window,
} from '../../../../slos/options.ts'
import { yesOrNo } from '../../../../values/choice.ts'
import { monthOf } from '../../../../values/day.ts'
import { printImpact, printOutages } from '../../../../values/outage/print.ts'
import { targetAnswer } from '../../../../values/slo-answers.ts'
import { findName } from '../../../../values/slo-names.ts'
import { target } from '../../../../values/target.ts'
import type { Context } from '../../../declarations/context.ts'
import type { ReviewedIncident } from '../../../declarations/domain/review.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { knownAmong } from '../../../values/outage/known.ts'
import { mentionedShare } from '../../slo/assumptions.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { sloName } from '../../slo/options.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { set } from '../../slo/set-command.ts'
import { rangesOf } from '../../slo/size.ts'
import { hasVagueTimes } from '../../slo/size-text.ts'
import { CARRIED, carriedReview } from '../record/find.ts'
import { loadReview, threadReview } from '../record/load.ts'
import { withMovedIncidents } from '../record/move.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  type Review,
  toldTraffic,
  unloggedIncidents,
} from '../record/review.ts'
import { serviceNamed } from '../record/services.ts'
import { leftOutText, loggableParts, logIncidents } from './log-incidents.ts'

export const PHASES = optional(when, 'In place of when, one incident in phases: "19:02-23:20; 23:20-00:16 50%"')

const VALUES = {
  name: optional(sloName, 'Which SLO'),
  when: optional(wholeWhen, 'Such as 14:02-14:49, "yesterday 47m" or "since 14:02"'),
  share: optional(impact, 'Share of users, such as 30%'),
  planned: optional(yesOrNo, 'Planned work spends nothing'),
  note: optional(note, 'The cause'),
}

const OPTIONS = { ...VALUES, phases: optional(phaseList, PHASES.about), ...fieldOptions(INCIDENT_FIELDS) }

/** Logs the times that it's given on a saved SLO. `logSubcommand` adds what the thread knows. */
const log = subcommand({
  about: 'Log an incident',
  changes: true,
  stakes: 'adds',
  options: OPTIONS,
  fields: Object.keys(VALUES),
  example: '/slo log checkout 14:02-14:49 30% database failover',
  async run(values, context): Promise<Reply> {
    try {
      return await logIncidents(defined(values), context)
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'which-slo') throw error
      // The whole thread sees these buttons, and two people may press the same one.
      const ids = (await loadSlos(context)).map(({ id }) => id)
      const last = await withStore(context, ({ slos }) =>
        slos.lastLogged(context.asker.workspace, placeOf(context.asker), ids),
      )
      const choices = error.likely
        .slice(0, 5)
        .map((name) => ({ label: name, call: sloCall('once', { ...values, name, after: String(last?.number ?? 0) }) }))
      throw new Refusal(error.code, error.message, `/slo log ${error.likely[0]} 47m`, [], 'name').offering(choices)
    }
  },
})

/** Handles the "Log it" button. However many people press it, the incident is logged once. */
const once = subcommand({
  about: 'Log an incident unless somebody just did',
  traits: { addsOutage: true, logsOutage: true, reportsOutage: true },
  hidden: 'plumbing',
  fields: Object.keys(VALUES),
  changes: true,
  options: {
    after: optional(incidentNumber, 'The last incident when the button was made'),
    joins: optional(yesOrNo, "Whether it belongs to the thread's review"),
    ...OPTIONS,
  },
  run: (values, context) => logIncidents(defined(values), context),
})

/** Checks that there's an SLO to log on. If the review names a service, it must be that service's SLO. */
async function hasSlo(context: Context): Promise<boolean> {
  const [slos, service] = [await loadSlos(context), context.thread.subject?.service]
  return service === undefined ? slos.length > 0 : findName(service, slos) !== undefined
}

const { name: _, ...OUTAGE } = log.options

export const logFirst = subcommand({
  about: 'Save an SLO, and log the outage under it',
  traits: { addsOutage: true, logsOutage: true, savesSlo: true },
  hidden: 'plumbing',
  changes: true,
  fields: ['name', 'target', 'window'],
  options: {
    name: needed(sloName, 'The service, such as checkout', "What's the service called?"),
    target: needed({ ...target, answer: targetAnswer }, 'Its target, such as 99.9', "What's your SLO?"),
    window: optional(window, 'Such as 30d, or "calendar month"'),
    ...OUTAGE,
  },
  async run({ name }, context, { target, window, ...values }): Promise<Reply> {
    const when = values.when ?? printOutages(context.thread.subject?.told ?? [])
    if (!when) throw new Refusal('changed-since', "There's nothing to log any more.", '/slo incidents')
    const traffic = toldTraffic(await threadReview(context))
    // If two people press the button, the second mustn't change the target that the first has saved.
    const saved = (await hasSlo(context))
      ? undefined
      : await set.call(defined({ name, target, window, traffic }), context)
    const logged = await once.call({ ...values, name, when, after: WHOLE_LEDGER }, context)
    if (!saved) return logged
    // Undo removes the SLO and with it the thread's target, so it also gives that target back to the thread.
    const retell = sloCall('tell', { when: values.when, share: values.share, target, window })
    return withSavedSlos(logged, [saved], context, retell)
  },
})

/** Adds the SLOs that were saved first to the reply of a log, with one Undo for all. `restore` runs at the end of that Undo. */
function withSavedSlos(logged: Reply, saved: readonly Reply[], context: Context, restore?: Call): Reply {
  const undos = [restore, ...[...saved, logged].map(({ thread }) => thread?.undo)]
  const undo = homeCall('undo-all', { calls: printJson(undos.filter(Boolean)) })
  const lines = saved.flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === 'text' ? [block.text] : [])))
  return {
    ...withParts(logged, ranked('first', context.button('Undo', undo)), ranked('usual', ...buttonsOf(logged))),
    blocks: [text(...lines.flatMap((line, at) => [at > 0 && '\n', ...line]))],
    thread: { ...logged.thread, undo },
  }
}

/**
 * In a review of several services, saves each target that the thread has stated as an SLO, and then logs.
 * Returns undefined if there's none to save.
 */
async function logOnStatedSlos(review: Review, values: Raw, context: Context): Promise<Reply | undefined> {
  if (!hasSeveralServices(review)) return undefined
  // The review's figures count every stated target over the thread's window.
  const { window } = firstSloCall({}, context).call.raw
  const services = values.name === undefined ? byService(review) : compact([serviceNamed(values.name, review)])
  const stated = services.filter(
    (each) => window && each.name && each.target && !each.slo && unloggedIncidents(each)[0],
  )
  const saved: Reply[] = []
  for (const { name, target, incidents } of stated) {
    const traffic = toldTraffic(review, incidents[0]?.service)
    try {
      saved.push(await set.call(defined({ name, target: `${target}%`, window, traffic }), context))
    } catch (error) {
      // A target such as 100% can't be saved. The reply names the services that stay unlogged.
      if (!(error instanceof Refusal)) throw error
    }
  }
  if (saved.length === 0) return undefined
  return withSavedSlos(await once.call({ ...values, after: WHOLE_LEDGER }, context), saved, context)
}

/** Implements `slo once`, which the buttons that log call. It saves an SLO first if there's none. */
export const logOnce: typeof once = {
  ...once,
  async call(raw, context) {
    const { after, joins, ...values } = raw
    return (await logOnFirstSlo(values, context)) ?? once.call(raw, context)
  },
}

/** Builds the call that saves the thread's target as an SLO and logs on it. `promise` is that target in words, if there is one. */
function firstSloCall(values: Raw, { thread }: Context): { readonly call: Call; readonly promise?: string } {
  const { target: percent, window: threadWindow = '30d', told: outages = [] } = thread.subject ?? {}
  const namesMonth = /^\d{4}-\d\d\b/.test(threadWindow) || monthOf(threadWindow) > 0
  // Somebody who asked about a month, such as December, measures their SLO over calendar months.
  const windowText = namesMonth ? 'calendar month' : inDays(threadWindow)
  const validWindow = unlessRefused(() => readWindow(windowText))
  // Leave the thread's times out of the call, because somebody may correct them before the answer comes.
  const when = values.when === printOutages(outages) ? undefined : values.when
  const call = sloCall('log-first', { ...values, when, target: percent?.toString(), window: validWindow && windowText })
  return { call, ...(percent && { promise: promiseText({ target: String(percent), window: validWindow ?? '30d' }) }) }
}

/**
 * Handles logging before an SLO is saved: saves the one that the thread has stated, and logs the thread's outage on it.
 * Throws a Refusal that asks for a missing name or target. Undefined if there's an SLO already, or no outage.
 */
async function logOnFirstSlo(given: Raw, context: Context): Promise<Reply | undefined> {
  const { subject, service } = context.thread
  const values = defined({ name: subject?.service ?? service, ...given })
  if (!subject?.told[0] || (await hasSlo(context))) return undefined
  const { call, promise } = firstSloCall(values, context)
  const isStated = promise && call.raw.window && values.name && values.name === subject.service
  if (isStated) return logFirst.call(call.raw, context)
  const why = `I log incidents under an SLO, and none is saved ${subject.service ? 'for it' : 'here'}.`
  if (values.name && promise)
    throw confirmation(`${why} Should I save ${values.name} as ${promise}, and log this?`, call)
  const [question, likely, option] = values.name
    ? ["What's your SLO?", ['99.9', '99.95', '99.99'], 'target']
    : [`What's the service called?${promise ? ` I'll save ${promise} for it, and log this.` : ''}`, [], 'name']
  throw new Refusal('missing', `${why} ${question}`, SET_EXAMPLE, likely, option).offering([], { call })
}

const noSlo = (review: Review, context: Context): Refusal =>
  new Refusal('no-slo', leftOutText(review, context), SET_EXAMPLE)

/** Throws a Refusal that offers the form if the ledger would get a guess. Prometheus, or the call itself, may give the share. */
function checkSizeKnown(review: Review, incidents: readonly ReviewedIncident[], share?: string): void {
  for (const incident of incidents) {
    const { name, slo } = affectedService(review, incident)
    const phases = rangesOf(incident) ?? []
    const lacksShare = !share && !slo?.indicator && phases.some(({ shares, isEstimate }) => shares ?? isEstimate)
    if (!lacksShare && !(incident.endsAt && hasVagueTimes(phases))) continue
    const form = sloCall('log-form', { review: review.key.review, name: slo?.name })
    const why = `I only know roughly what it did to ${name || 'the service'}, so I can't log it yet.`
    throw new Refusal('missing', why, '/slo log 14:02-14:49 30%').offering([{ label: 'Log…', call: form }])
  }
}

/** Implements /slo log. Without a time, it logs the thread's unlogged outages. */
export const logSubcommand: typeof log = {
  ...log,
  about: "Log an incident. Without a time, the outage of this thread's review",
  traits: {
    beginsReview: ({ when, phases }) => (when ?? phases) !== undefined,
    identifiesOutage: ({ when }) => when !== undefined,
    addsOutage: true,
    logsOutage: true,
    reportsOutage: true,
    outlastsCorrections: true,
    setsTimes: true,
  },
  forModel: 'proposal',
  inThread: 'needs-review',
  async call(raw, context) {
    const { subject } = context.thread
    const review = !raw.when && !raw.phases && subject && hasOutage(subject) && (await loadReview(subject, context))
    if (review && unloggedIncidents(review).length === 0)
      throw new Refusal('changed-since', "That's already logged.", '/slo incidents')
    if (review) checkSizeKnown(review, unloggedIncidents(review), raw.share)
    const onStated = review && (await logOnStatedSlos(review, raw, context))
    if (onStated) return onStated
    if (review && hasSeveralServices(review) && loggableParts(review, context)[0]) return log.call(raw, context)
    if (review && review.subject.told.length === 0) throw noSlo(review, context)
    const values = review
      ? defined({ name: subject.slo ?? subject.service, ...raw, when: printOutages(review.subject.told) })
      : raw
    return (await logOnFirstSlo(values, context)) ?? log.call(values, context)
  },
}

export const logReview = subcommand({
  about: "Log a pasted timeline's outage with its lines",
  inThread: 'needs-review',
  hidden: 'plumbing',
  changes: true,
  options: { ...CARRIED, share: VALUES.share },
  async run(args, context): Promise<Reply> {
    const carried = await carriedReview(args, context)
    const review = carried.incidents[0] ? carried : await withMovedIncidents(carried, context)
    const { subject } = review
    if (unloggedIncidents(review).length === 0)
      throw new Refusal(
        'changed-since',
        subject.incidents.length > 0 ? "That's already logged." : "There's nothing to log any more.",
        '/slo incidents',
      )
    // The button only showed one service's figures.
    if (hasSeveralServices(review))
      checkSizeKnown(
        review,
        unloggedIncidents(review).filter(({ read }) => read),
      )
    const reviewContext = { ...context, thread: { ...context.thread, subject } }
    const onStated = await logOnStatedSlos(review, {}, reviewContext)
    if (!onStated && subject.told.length === 0 && !loggableParts(review, context)[0]) throw noSlo(review, context)
    const { raw } = sloCall('once', {
      name: args.name ?? subject.slo ?? subject.service,
      when: printOutages(subject.told),
      share: args.share,
    })
    const isSeveral = hasSeveralServices(review) && loggableParts(review, context)[0]
    const reply =
      onStated ??
      (await (isSeveral
        ? once.call({ after: WHOLE_LEDGER }, reviewContext)
        : logOnce.call({ ...raw, after: WHOLE_LEDGER }, reviewContext)))
    const { changed } = reply
    // The card counted this outage before it was logged, so logging it isn't a major change.
    return changed ? { ...reply, changed: { ...changed, what: `logged as ${changed.what}`, isMajor: false } } : reply
  },
})

/** Throws a Refusal that asks for the share before a sentence logs an outage whose share is open, since the ledger needs one. */
export function askForShare(call: Call, context: Context): void {
  const { phases, share, failed } = call.raw
  if (!['log', 'once', 'log-review'].includes(call.form) || share || failed || phases) return
  const { known, given } = knownAmong(call, context)
  const incidents = incidentsOfOutages(known, { now: context.asker.now, zone: 'UTC' })
  if (!incidents.some(isShareOpen)) return
  if (given > 1)
    throw confirmation('Nobody has said how many requests failed. Should I log that as a full outage?', call)
  const likely = compact([printImpact(mentionedShare(incidents) ?? {}), '100%'])
  throw new Refusal(
    'missing',
    'What share of requests failed? I need that to log it, and 100% is the cautious guess.',
    '/slo log 47m 30%',
    likely,
    'share',
  )
}
