// Adds an outage to the thread's review without logging the outage.

import { type Call, defined, type Raw, sloCall, withArguments } from '../../../../core/call.ts'
import { type Args, optional } from '../../../../core/option.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { incidentToOutage } from '../../../../imports/flat-incident.ts'
import { fieldOptions, INCIDENT_FIELDS, REVIEW_FIELDS } from '../../../../incidents/fields.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { clockForTimes } from '../../../../slos/ask-zone.ts'
import { targetToPercent } from '../../../../slos/definition.ts'
import { when, window as windowKind } from '../../../../slos/options.ts'
import { type Details, detailsOf } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { isPrinted } from '../../../../values/outage/print.ts'
import { badWhen, readReport } from '../../../../values/outage/report.ts'
import { findName } from '../../../../values/slo-names.ts'
import { type Target, targetKind } from '../../../../values/target.ts'
import { DAY_MS } from '../../../../values/time.ts'
import { namesDay, valuesIn } from '../../../../values/values.ts'
import type { Effect, Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { withAssumptions } from '../../../values/outage/known.ts'
import { loadSlos, sloMeant } from '../../slo/command-context.ts'
import { withReportedValues } from '../../slo/incident-time.ts'
import { sloName } from '../../slo/options.ts'
import { outagesText, readIncidents } from '../../slo/read-incidents.ts'
import { isLoggedAs, isRetellingOf, sharesTimeWith } from '../../slo/same-outage.ts'
import { vagueSizeOf, withSize } from '../../slo/size.ts'
import { checkFailed } from '../../slo/traffic.ts'
import { changesBetween } from '../record/changes.ts'
import { applyEdits, type Edit, withTimesTold } from '../record/edits.ts'
import { loadReview, loadUnplannedIncidents } from '../record/load.ts'
import { planEdits } from '../record/planner.ts'
import { affectedService, byService, NO_SUBJECT, type Review } from '../record/review.ts'
import { serviceNamed, whichService } from '../record/services.ts'
import { ALL_TIMES } from '../record/told-times.ts'
import { balancesAndButtons } from './balances.ts'
import { correctionEdits, NEW_VALUES } from './correction.ts'
import { editIncident } from './incident-subcommands.ts'
import { PHASES } from './log-review.ts'
import { checkWindow } from './own-window.ts'
import { describeOverwrite, editReply, withReceipt } from './save-and-reply.ts'
import { clockForOptions } from './zones.ts'

const OPTIONS = {
  when: optional(when, 'Such as 14:02-14:49, "yesterday 47m" or "since 14:02"'),
  phases: PHASES,
  share: NEW_VALUES.share,
  name: optional(sloName, 'The saved SLO. Tell each of several with its own times'),
  service: fieldOptions(REVIEW_FIELDS).service,
  target: optional(targetKind('target'), 'The target, if no SLO is saved'),
  window: optional(windowKind, "That target's window"),
  ...fieldOptions(INCIDENT_FIELDS),
}

/** The edits to make, or the options for `slo edit` if the call only corrects one of several services. */
type Plan =
  | { readonly review: Review; readonly edits: readonly Edit[]; readonly remark: string; readonly isOfSeveral: boolean }
  | { readonly correction: Raw }

/** Times that fall into a vague outage are the answer to its question. */
function narrows(told: Incident, known: Incident, { now }: Clock): boolean {
  const size = vagueSizeOf(known, now.epochMilliseconds)
  return size !== undefined && told.clocked === 1 && sharesTimeWith(told, withSize(known, now.epochMilliseconds))
}

/**
 * If a further outage names no day, it's on the same day as the review's last one. But the thread may only have looked at an old
 * incident, so a message's bare length then counts as today's, as in a new thread. On the old day, it could fall outside the budget's window.
 */
function impliedDay(times: string, review: Review, clock: Clock, { exchange }: Context): string {
  const last = review.incidents.findLast(({ clocked }) => clocked)
  const values = valuesIn(times)
  if (!last || values.some(namesDay)) return ''
  const isOld = last.number > 0 && clock.now.epochMilliseconds - last.startsAt > 7 * DAY_MS
  const isBareLength = values.every(({ kind }) => kind === 'length' || kind === 'percent')
  if (isOld && isBareLength && exchange?.message) return ''
  return `${incidentToOutage(last, clock).day} `
}

/** A logged incident takes the place of an outage that lies in its time. A message is told so when it's matched, but a command isn't matched. */
async function keptShareText(edits: readonly Edit[], review: Review, context: Context): Promise<string> {
  const { slo, subject, clock } = review
  const [told] = edits.flatMap((edit) => (edit.op === 'add-incident' && edit.incident.clocked ? edit.incident : []))
  if (!told || told.planned || !slo || subject.isApart || context.isInWords) return ''
  const logged = await loadUnplannedIncidents([slo], told.startsAt, told.endsAt ?? clock.now.epochMilliseconds, context)
  const twin = logged.find(({ incident }) => isLoggedAs(told, incident, clock))?.incident
  if (!twin || twin.share === told.share || subject.incidents.includes(twin.number)) return ''
  return `Those times are #${twin.number}'s, and I kept its share. If yours is right, correct it with /slo edit.`
}

async function planTell(args: Args<typeof OPTIONS>, context: Context, raw: Raw): Promise<Plan> {
  const { when: words, phases, share } = args
  const times = [words, phases].filter(Boolean).join(' ')
  const call = sloCall('tell', raw)
  const oneOfSeveral = await serviceAmongSeveral(args, times, call, context)
  const review = oneOfSeveral?.review ?? (await loadReview(await subjectWithObjective(args, times, context), context))
  if (oneOfSeveral && times === '')
    return { correction: defined({ ...raw, name: oneOfSeveral.name, service: '', window: '' }) }
  const needsTimes = share !== undefined || (review.incidents.length === 0 && !args.service)
  if (times === '' && needsTimes) throw badWhen('When was it down, or for how long?')
  checkFailed(args.failed, affectedService(review, oneOfSeveral).slo, call)
  const { clock, remark } = review.clock.isAssumed
    ? { clock: await clockForTimes(times, call, context), remark: '' }
    : await clockForOptions(['when', 'phases'], call, review, context)
  const day = impliedDay(times, review, clock, context)
  const details = detailsOf(args)
  const reported = times === '' ? [] : readIncidents(day + times, phases !== undefined, { share, ...details }, clock)
  const edits = reported.flatMap((incident): Edit[] => {
    const existing = (oneOfSeveral ?? review).incidents.find(
      (known) => isRetellingOf(incident, known, clock) || narrows(incident, known, clock),
    )
    if (!existing) {
      const { openShare } =
        withAssumptions(incident.reported, context, affectedService(review, oneOfSeveral).slo?.name)[0] ?? {}
      const outage = { ...incident, service: oneOfSeveral?.service }
      const added = planEdits(review, { outage: openShare ? withReportedValues(outage, { openShare }) : outage })
      return withTimesTold(added, incident.clocked ? ALL_TIMES : undefined)
    }
    if (reported.length > 1 || !incident.clocked) return []
    // Reporting an outage again with another end, share or phases corrects it. A repeat without a share keeps the old share.
    const values =
      phases === undefined
        ? { when: day + times, phase: repeatedPhaseNumber(incident, existing) }
        : { phases: day + times }
    return correctionEdits({ ...values, share, ...details }, existing, review, clock, call)
  })
  const kept = share === undefined || oneOfSeveral ? '' : await keptShareText(edits, review, context)
  return { review, edits, remark: compact([remark, kept]).join(' '), isOfSeveral: oneOfSeveral !== undefined }
}

export const tell = subcommand({
  about: "Add an outage that happened to this thread's review without logging it, or the SLO to count against",
  traits: {
    beginsReview: ({ when, phases }) => (when ?? phases) !== undefined,
    submitsNewReview: true,
    addsOutage: true,
    reportsOutage: true,
    setsTimes: true,
  },
  forModel: 'proposal',
  hidden: 'askable',
  changes: true,
  stakes: 'adds',
  options: OPTIONS,
  async effect({ service }, context, raw): Promise<Effect | undefined> {
    if (!raw.when || hasOutage(context.thread.subject)) return undefined
    const outages = outagesText(raw, await clockOf(context))
    return { question: `Should I start a review${service ? ` for ${service}` : ''}: ${outages}?`, isSummary: true }
  },
  async overwrites(args, context, raw): Promise<Overwrite | undefined> {
    if (!hasOutage(context.thread.subject)) return undefined
    const plan = await planTell(args, context, raw)
    if ('correction' in plan) return editIncident.overwrites?.(plan.correction, context)
    return describeOverwrite(plan.review, plan.edits, sloCall('tell', raw))
  },
  async run(args, context, raw): Promise<Reply> {
    const plan = await planTell(args, context, raw)
    if ('correction' in plan) return editIncident.call(plan.correction, context)
    const { review, edits, remark, isOfSeveral } = plan
    if (isOfSeveral) return editReply(review, edits, context, { remark, call: sloCall('tell', raw) })
    return onlyServiceReply(review, edits, args, remark, raw, context)
  },
})

/** Saves and answers a call on a review with one service. The call may have no times, and only name an SLO, a target or details. */
async function onlyServiceReply(
  review: Review,
  edits: readonly Edit[],
  args: ObjectiveArguments & Details,
  remark: string,
  raw: Raw,
  context: Context,
): Promise<Reply> {
  const details = detailsOf(args)
  const named = review.slo ? { ...review, subject: { ...review.subject, slo: review.slo.name } } : review
  const service = review.slo ? undefined : args.service
  const { subject } = context.thread
  const oldObjective = { service: subject?.service ?? subject?.slo, target: subject?.target?.toString() }
  const isChanged = changesBetween(named, applyEdits(named, edits)).length > 0
  if (isChanged) return editReply(named, edits, context, { remark, oldObjective, call: sloCall('tell', raw) })
  // Details about an incident that the review already has are a correction.
  const [only, other] = review.incidents
  const hasDetails = Object.keys(details).length > 0
  const hasObjective = (args.target ?? args.window ?? args.name ?? (review.slo && args.service)) !== undefined
  const isCorrection = hasObjective ? hasDetails && other : hasDetails || (only && service)
  if (isCorrection)
    return editIncident.call(defined({ ...details, service, target: review.slo ? undefined : raw.target }), context)
  if (only && hasDetails)
    return editReply(named, planEdits(named, { existing: [only], fields: details }), context, { remark, oldObjective })
  const receipt = { before: { ...named, ...oldObjective }, after: named, remark }
  return withReceipt(await balancesAndButtons(named, undefined, context), receipt, context)
}

/** Finds the number of the phase that was reported again. Returns undefined if the report was about the whole incident. */
function repeatedPhaseNumber({ startsAt, endsAt }: Incident, { phases }: Incident): string | undefined {
  const index = phases?.findIndex((phase) => phase.startsAt === startsAt) ?? -1
  const next = phases?.[index + 1]
  const isOnlyFirstPhase = index === 0 && endsAt && endsAt <= (next?.startsAt ?? 0)
  return index > 0 || isOnlyFirstPhase ? String(index + 1) : undefined
}

interface ObjectiveArguments {
  readonly name: string | undefined
  readonly service: string | undefined
  readonly target: Target | undefined
  readonly window: string | undefined
}

/** With more services than this, a card no longer fits on a phone, and a question can't offer a button for each. */
const MOST_SERVICES = 10

/**
 * Finds the service that a call is about, if the review has several services or the call adds a second one. The
 * result's `service` is undefined for the review's first service.
 * Returns undefined if the review stays a review of one service, which the caller then handles. That includes a name
 * without times, which the caller takes as the new name for the review's only service.
 */
async function serviceAmongSeveral(
  { name, service, target }: ObjectiveArguments,
  times: string,
  call: Call,
  context: Context,
) {
  const { subject } = context.thread
  const given = service || name
  const isNamed = (subject?.slo ?? subject?.service) !== undefined
  const mayHaveSeveral = subject?.hasOthers || (given && times)
  // There can't be a second service until the review has an outage on a named service.
  if (!subject || !hasOutage(subject) || !isNamed || !mayHaveSeveral) return undefined
  const review = await loadReview(subject, context)
  const services = byService(review)
  const known = serviceNamed(given, review)
  const statedTarget = target && targetToPercent(target)
  if (known && services[1]) checkWindow({ ...known, target: statedTarget ?? known.target }, review, call)
  // Naming the review's only service doesn't make it a review of several.
  if (known) return services[1] && { ...known, review, service: known.incidents[0]?.service }
  // If the first service has no name yet, the call names that service rather than adding another.
  if (services.length === 0 || services[0]?.name === '') return undefined
  if (!given || !times) throw whichService(services, withArguments(call, { service: undefined }))
  if (services.length >= MOST_SERVICES)
    throw new Refusal('too-long', `A review can have ${MOST_SERVICES} services.`, '/slo review card')
  const slos = await loadSlos(context)
  const slo = service || slos.length === 0 ? findName(given, slos) : await sloMeant(given, context)
  const added = { name: slo?.name ?? given, slo, target: slo ? undefined : statedTarget }
  checkWindow(added, review, call)
  return { name: added.name, review, service: added, incidents: [] }
}

/** Returns the thread's subject with the SLO, or the service and the target, that the call names. */
async function subjectWithObjective(
  { name, service, target, window }: ObjectiveArguments,
  times: string,
  context: Context,
): Promise<Subject> {
  const { subject = NO_SUBJECT } = context.thread
  const slos = await loadSlos(context)
  // Somebody may have undone the saving of the thread's SLO.
  const threadSlo = subject.slo && findName(subject.slo, slos) ? subject.slo : undefined
  const unsavedService = service || (slos.length === 0 ? name : undefined)
  const slo = unsavedService
    ? findName(unsavedService, slos)?.name
    : name === undefined
      ? threadSlo
      : (await sloMeant(name, context)).name
  if (threadSlo && subject.incidents.length > 0 && slo !== threadSlo)
    throw new Refusal(
      'which',
      `This review is about ${threadSlo}. To add ${slo ?? unsavedService}, tell me when that was down.`,
      '/slo incidents',
    )
  const objective =
    slo === undefined
      ? omitUndefined({ service: unsavedService, target: target && Number(targetToPercent(target)), window })
      : {}
  // A new review takes the zone in which its first times were written. A button's times are always in UTC, so they don't count.
  const setsZone = !hasOutage(subject) && !context.asker.direct && !isPrinted(times)
  const zone = setsZone ? readReport(times, await clockOf(context)).outages[0]?.zone : undefined
  // Without a thread, each command is a review of its own.
  const round = context.asker.conversation ? undefined : context.asker.now.epochMilliseconds
  return { ...subject, slo, ...objective, ...omitUndefined({ zone, round }) }
}
