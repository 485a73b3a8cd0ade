// The one view of what a thread knows: its record, with whatever waits for a yes applied to a copy.
//
// Every answer about a figure reads that copy, and nothing is ever stored from it. Its incidents carry what they assume, which
// `conditions.ts` puts into words.

import { type Call, defined, partsOf, sloCall, withArguments } from '../../../../core/call.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { confirmation, Refusal, unlessRefused } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { haveSamePhases } from '../../../../imports/flat-incident.ts'
import { utcText } from '../../../../incidents/instants.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { todayOf } from '../../../../values/day.ts'
import { readOutages } from '../../../../values/outage/options.ts'
import { printOutages } from '../../../../values/outage/print.ts'
import { words } from '../../../../values/scan/words.ts'
import { findName, nameKey } from '../../../../values/slo-names.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Candidate, Proposals } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Outage } from '../../../declarations/outage.ts'
import {
  answersTo,
  openQuestion,
  type PendingChange,
  type QuestionBack,
  type UnclearReport,
  type WaitingEntry,
} from '../../../declarations/question-back.ts'
import type { Subject, Thread } from '../../../declarations/thread.ts'
import { CORRECTING } from '../../../replies/change-text.ts'
import type { Incident } from '../../../store/slos.ts'
import { isAboutSame, isSameOutage, toldIn, withAssumptions } from '../../../values/outage/known.ts'
import { withoutEach } from '../../../values/review/unlogged.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { splitGainedTime } from '../../slo/gained-time.ts'
import { threadAboutSlo } from '../../slo/incident.ts'
import { incidentsOfOutages, incidentToOutages } from '../../slo/incident-time.ts'
import { outagesText, readIncidents } from '../../slo/read-incidents.ts'
import { planEnd } from '../editing/end.ts'
import { editIncident, planCorrection } from '../editing/incident-subcommands.ts'
import { isLessThanShown } from '../editing/told-length.ts'
import { weightedMs } from '../facts/doubts.ts'
import { applyEdits } from '../record/edits.ts'
import { loggedAround } from '../record/load.ts'
import { NO_SUBJECT, type Review, type ReviewedIncident, unloggedIncidents } from '../record/review.ts'
import { withConditions } from './conditions.ts'

const REPORTS = ['log', 'once', 'tell']

/** A proposal may no longer fit the record. Then it's only named. */
export function unlessUnfit(error: unknown): undefined {
  if (!(error instanceof Refusal)) throw error
}

interface Correction {
  readonly after: Review
  readonly old: ReviewedIncident
  readonly next: ReviewedIncident
}

/** What an `edit` or an `end` would do to the cost of one incident. Undefined if it does something else. */
async function correctionBy({ form, raw }: Call, context: Context): Promise<Correction | undefined> {
  if (form !== 'end' && !(form === 'edit' && CORRECTING.some((option) => option in raw))) return undefined
  const { review, edits } = await (form === 'end' ? planEnd : planCorrection)(raw, context)
  // That question may be answered in any thread, and until then the outage counts as the messages show it.
  if (isLessThanShown(review, edits)) return undefined
  const after = applyEdits(review, edits)
  const [old, other] = review.incidents.filter((each) => !after.incidents.includes(each))
  const next = after.incidents.find(({ id }) => id === old?.id)
  const isChanged =
    old && next && !(haveSamePhases(old, next) && old.openShare === next.openShare && old.planned === next.planned)
  return isChanged && !other ? { after, old, next } : undefined
}

const marked = (outages: readonly Outage[], instead: readonly Incident[]): Outage[] =>
  outages.map((each, at) => (each.continues ? each : { ...each, proposed: { instead: at === 0 ? instead : [] } }))

/** An excluded or planned incident spends nothing, so the time that it would gain stands for it. */
function countedPart(old: ReviewedIncident, next: ReviewedIncident, clock: Clock): ReviewedIncident {
  const { gained } = splitGainedTime([old], next, clock) ?? {}
  return gained ? { ...next, ...gained, reported: incidentToOutages(gained, clock) } : next
}

async function withCorrection({ call, zone }: PendingChange, context: Context): Promise<Subject | undefined> {
  const zones = zone ? { ...context.zones, get: async () => zone } : context.zones
  const { after, old, next: whole } = (await correctionBy(call, { ...context, zones })) ?? {}
  if (!after || !old || !whole || whole.service) return undefined
  const next = call.raw.planned ? whole : countedPart(old, whole, after.clock)
  const { subject = NO_SUBJECT } = context.thread
  const instead = old.proposed?.instead ?? [old]
  if (next.number > 0) {
    const { id, detected, reported, service, ...incident } = next
    return { ...subject, corrected: [{ ...incident, proposed: { instead } }, ...(subject.corrected ?? [])] }
  }
  const own = unloggedIncidents(after).filter(({ service }) => !service)
  const told = own.flatMap(({ id, reported = [] }) =>
    id === next.id ? marked(next.reported ?? [], instead) : reported,
  )
  return { ...subject, told }
}

async function withOutages(
  { call, slo, outages = [], instead = [] }: PendingChange,
  context: Context,
): Promise<Subject | undefined> {
  const { subject = NO_SUBJECT } = context.thread
  const saved = slo === undefined ? undefined : findName(slo, await loadSlos(context))
  if (slo !== undefined && !saved) return undefined
  const added = marked(outages, incidentsOfOutages(instead, await clockOf(context)))
  const isOfAnother = hasOutage(subject) && (subject.slo ?? slo) !== slo
  if (isOfAnother && slo !== undefined) {
    const others = new Map(Object.entries(subject.toldOfOthers ?? {}))
    others.set(nameKey(slo), [...(others.get(nameKey(slo)) ?? []), ...added])
    return { ...subject, toldOfOthers: Object.fromEntries(others) }
  }
  const kept = withoutEach(subject.told, instead, isSameOutage)
  if (isOfAnother || kept.length + instead.length !== subject.told.length) return undefined
  return { ...subject, slo, service: subject.service ?? call.raw.service, told: [...kept, ...added] }
}

/** What a follow-up question would start from after the yes. */
function topicOf(subject: Subject, { question, scenario }: Thread, slos: readonly SloRow[]): Thread {
  const slo = findName(subject.slo ?? '', slos)
  if (slo) return question ? {} : threadAboutSlo(slo, sloCall('would', { name: slo.name }))
  if (question?.isSaved || scenario) return {}
  return { question: { wanted: 'budget', ...question, facts: { ...question?.facts, outages: subject.told } } }
}

export const counts = ({ proposal, at = 0 }: WaitingEntry, { asker }: Context): boolean =>
  proposal !== undefined && asker.now.epochMilliseconds - at < DAY_MS

/**
 * The context whose thread has each proposal of the last day applied. Its list of what's waiting has the others, which are only
 * named. It's the same context if nothing counts.
 */
async function withProposals(real: Context): Promise<Context> {
  let context = real
  for (const entry of real.thread.waiting ?? []) {
    const { proposal } = entry
    if (!proposal || !counts(entry, real)) continue
    const applied = proposal.outages ? withOutages(proposal, context) : withCorrection(proposal, context)
    const subject = await applied.catch(unlessUnfit)
    if (!subject) continue
    const { thread } = context
    const topic = topicOf(subject, thread, await loadSlos(context))
    const waiting = thread.waiting?.map((each) => (each === entry ? { ...entry, calls: [], value: undefined } : each))
    context = { ...context, thread: { ...thread, ...topic, subject, waiting } }
  }
  return context
}

/** Only what changes a figure is kept of a call, and so none of anybody's words. */
function valuesOf({ command, form, raw }: Call): Call {
  const kept = ['name', 'service', 'after', 'incident', 'nth', 'failed', ...CORRECTING]
  return { command, form, raw: defined(Object.fromEntries(kept.map((option) => [option, raw[option]]))) }
}

/** The outages that a call with times or a length reports. Empty if the thread has them already. Throws a Refusal if they can't be read. */
async function newOutagesOf(call: Call, context: Context): Promise<Outage[]> {
  const { thread } = context
  const { phases, when = phases ?? '', share, planned } = call.raw
  const clock = await clockOf(context)
  const read = readIncidents(when, phases !== undefined, { share, planned }, clock).flatMap(({ reported }) => reported)
  // Without its day, it would move to tomorrow at midnight.
  const outages = withAssumptions(read, context, call.raw.name).map(({ proposed, ...each }) => ({
    day: `${todayOf(clock)}`,
    ...each,
  }))
  // Times that overlap the record's correct it, or only log what it has already.
  const isKnown = toldIn(thread).some(
    (told) => !told.proposed && told.from && outages.some((each) => isAboutSame(each, told)),
  )
  const isLoggedAsTold =
    call.form !== 'tell' && toldIn(thread).some((told) => !told.proposed && isSameOutage(told, read[0] as Outage))
  return isKnown || isLoggedAsTold ? [] : outages
}

async function reportOf(call: Call, context: Context): Promise<PendingChange | undefined> {
  const { thread } = context
  const { name, service, phases, when = phases, failed } = call.raw
  const slos = await loadSlos(context)
  const only = slos[1] || thread.subject?.service || thread.subject?.target ? undefined : slos[0]?.name
  const slo = findName(name ?? service ?? thread.subject?.slo ?? only ?? '', slos)?.name
  if (when === undefined || failed !== undefined || (slo === undefined && call.form !== 'tell')) return undefined
  const outages = await newOutagesOf(call, context)
  if (!outages[0] || outages.some(({ written }) => written)) return undefined
  const pinned = { when: printOutages(outages), phases: '', share: '', planned: '' }
  return { call: withArguments(valuesOf(call), pinned), slo, outages }
}

const costOf = (outages: readonly Outage[]): number =>
  outages.reduce((sum, { seconds, percent = 100, planned }) => sum + (planned ? 0 : seconds * percent), 0)

const dayOf = ([first]: readonly Outage[]): number => first?.from ?? (Date.parse(first?.day ?? '') || 0)

/** The call in an answer that logs an outage, or that counts one which somebody has told. With a target of its own, it's a sum. */
function reportIn(answer: Call, isTold: boolean): Call | undefined {
  const all = partsOf(answer)
  const told = all.find(
    ({ form, raw }) => (form === 'tell' ? raw.when : form === 'would' && raw.outages && !raw.imagined) && !raw.target,
  )
  const counted = isTold && told ? withArguments(told, { when: told.raw.when ?? told.raw.outages }) : undefined
  return (
    all.find(({ form, raw }) => form === 'log' || form === 'once' || (form === 'log-listed' && raw.when)) ?? counted
  )
}

/** An outage whose times are unclear still belongs to the last date that they name. Otherwise it counts as today's. */
async function reportWithoutSize(
  slo: string | undefined,
  calls: readonly Call[],
  context: Context,
): Promise<UnclearReport> {
  const clock = await clockOf(context)
  const now = clock.now.epochMilliseconds
  const times = calls.map(({ raw }) => raw.when ?? raw.phases).join(' ')
  const lastDay = times.includes('since')
    ? undefined
    : times
        .match(/\d{4}-\d\d-\d\d/g)
        ?.sort()
        .at(-1)
  const [outage] = unlessRefused(() => lastDay && readOutages(`${lastDay} 12:00-12:01`, clock)) || []
  const about = Math.min(now, outage?.from ?? now)
  return { slo, about, besides: await loggedAround(about, context) }
}

/** The outage that a review would begin with, though only single facts are known of it. A guess at a running one has its own hold. */
async function openingReport(question: QuestionBack, context: Context): Promise<UnclearReport | undefined> {
  const parts = question.opensReview && !question.mayBeFailing ? answersTo(question).slice(0, 1).flatMap(partsOf) : []
  const facts = parts.find(({ form }) => form === 'facts')
  if (!facts) return undefined
  const slo = findName(facts.raw.name ?? '', await loadSlos(context))?.name
  return !slo && (facts.raw.name ?? facts.raw.service) ? undefined : reportWithoutSize(slo, [], context)
}

/** Undefined unless the question's likeliest answer has a new outage on a saved SLO. Of equal readings, the latest counts. */
async function unclearOf(
  question: QuestionBack,
  isTold: boolean,
  context: Context,
): Promise<UnclearReport | undefined> {
  const answers = answersTo(question).map((each) => reportIn(each, isTold))
  if (!answers[0]) return isTold ? openingReport(question, context) : undefined
  const calls = compact(answers)
  const slos = await loadSlos(context)
  const { subject } = context.thread
  const isAsked = (option: string): boolean => question.kind === 'value' && question.option === option
  const names = new Set(calls.map(({ raw }) => raw.name ?? raw.service))
  const [name] = names.size > 1 || isAsked('name') ? [] : names
  const slo = findName(name ?? '', slos)?.name
  if (!slos[0] || (name && !slo) || calls.every(({ raw }) => raw.planned === 'yes')) return undefined
  const withoutSize = () => reportWithoutSize(slo, calls, context)
  if (calls.some(({ raw }) => !(raw.when ?? raw.phases)))
    return hasOutage(subject) && !isAsked('when') ? undefined : withoutSize()
  const readings = await Promise.all(calls.map((call) => newOutagesOf(call, context).catch(unlessUnfit)))
  if (readings.includes(undefined) || calls.some(({ raw }) => raw.failed)) return withoutSize()
  const [outages = []] = compact(readings).sort((a, b) => costOf(b) - costOf(a) || dayOf(b) - dayOf(a))
  return outages[0] && { slo, outages: outages.map(({ written, ...outage }) => outage) }
}

/** Undefined unless the question's likeliest answer reports one outage, or makes one correction that is clearly meant. */
async function proposalOf(
  question: QuestionBack,
  isMeant: boolean,
  context: Context,
): Promise<PendingChange | undefined> {
  const parts = answersTo(question).slice(0, 1).flatMap(partsOf)
  const [call, other] = parts.filter(({ form }) => [...REPORTS, 'edit', 'end'].includes(form))
  if (!call || other || question.kind === 'value' || !(isMeant || call.form === 'tell')) return undefined
  if (REPORTS.includes(call.form)) return reportOf(call, context).catch(unlessUnfit)
  const { next } = (await correctionBy(call, context).catch(unlessUnfit)) ?? {}
  if (!next) return undefined
  // "It's back" means now, and not whenever the proposal is read.
  const when = call.form === 'end' && next.endsAt ? utcText(next.endsAt) : call.raw.when
  return { call: withArguments(valuesOf(call), { when }), zone: next.clocked ? await context.zones.get() : undefined }
}

/** The downtime that a correction would add, weighted by its share. It's 0 if the correction doesn't fit. */
export async function addedMs(call: Call, context: Context): Promise<Ms> {
  const { old, next, after } = (await correctionBy(call, context).catch(unlessUnfit)) ?? {}
  return old && next && after ? weightedMs(next, after.clock) - weightedMs(old, after.clock) : 0
}

const holds = ({ outages = [] }: PendingChange, outage: Outage | undefined): boolean =>
  outages.some((each) => outage && isSameOutage(each, outage))

const proposalsIn = ({ waiting = [] }: Thread): PendingChange[] => waiting.flatMap(({ proposal }) => proposal ?? [])

/** Asks about a proposed outage again, with its new times or share. */
async function correctedReport(
  proposal: PendingChange,
  { after, old, next }: Correction,
  copy: Context,
): Promise<Candidate> {
  const corrected = (next.reported ?? []).map(({ proposed, ...outage }) => outage)
  const replaces = old.reported ?? []
  if (proposal.isOfSum) {
    const outages = printOutages([...withoutEach(after.subject.told, corrected, isSameOutage), ...corrected])
    const open = next.openShare && 'yes'
    return { call: sloCall('would', { name: proposal.slo, outages, apart: 'yes', unsure: 'yes', open }) }
  }
  const outages = [...withoutEach(proposal.outages ?? [], replaces, isSameOutage), ...corrected]
  const call = withArguments(proposal.call, { when: printOutages(outages) })
  return askToSave({ ...proposal, call, outages, replaces }, copy)
}

async function askToSave(proposal: PendingChange, context: Context): Promise<Candidate> {
  const { call, slo, outages = [] } = proposal
  const isLogged = call.form !== 'tell'
  const asFull = isLogged && outages.some(({ openShare }) => openShare) ? ', as a full outage' : ''
  const told = `${outagesText(call.raw, await clockOf(context))}${asFull}`
  const ask = confirmation(`Should I ${isLogged ? `log this on ${slo}` : 'count this'}: ${told}?`, call)
  return { call, ask, askedAbout: { proposal } }
}

/** A typed yes only confirms the last question. Once that is closed, it gets the question again instead of silence. */
async function askedAgain(real: Context): Promise<Candidate | undefined> {
  const entry = real.thread.waiting?.at(-1)
  const isYes = words(real.exchange?.message ?? '').join(' ') === 'yes'
  if (!entry?.proposal || !isYes || !counts(entry, real) || openQuestion(real) || real.asker.readOnly) return undefined
  const { proposal } = entry
  const { call, outages } = proposal
  if (REPORTS.includes(call.form)) return askToSave({ ...proposal, replaces: outages }, real)
  const effect = call.form === 'edit' && (await editIncident.effect?.(call.raw, real))
  return effect ? { call, ask: confirmation(effect.question, call), askedAbout: { proposal } } : undefined
}

/** Joins a correction that is only proposed to an earlier one of the same incident, so that one yes makes both. */
async function joinedCorrection(call: Call, copy: Context, real: Context): Promise<Candidate | undefined> {
  const isOfSame = ({ form, raw }: Call): boolean =>
    form === 'edit' && ['incident', 'nth'].every((option) => raw[option] === call.raw[option])
  const earlier = proposalsIn(copy.thread).findLast((each) => isOfSame(each.call))?.call
  const isApart = (each: Call): boolean =>
    ['when', 'length', 'phase', 'phases'].every((option) => !(option in each.raw))
  if (!earlier || call.form !== 'edit' || !(isApart(earlier) && isApart(call))) return undefined
  const both = withArguments(earlier, call.raw)
  const effect = await editIncident.effect?.(both.raw, real)
  return effect && { call: both, ask: confirmation(effect.question, both) }
}

async function buildOn({ call, ask }: Candidate, copy: Context, real: Context): Promise<Candidate | undefined> {
  if (call.form === 'quiet') return askedAgain(real).catch(unlessUnfit)
  const reports = proposalsIn(copy.thread).filter((each) =>
    toldIn(copy.thread).some((told) => told.proposed && holds(each, told)),
  )
  const logsThread = call.form === 'log-review' || (call.form === 'log' && !call.raw.when && !call.raw.phases)
  if (logsThread && reports[0] && !toldIn(real.thread)[0]) {
    const {
      slo,
      call: { raw },
    } = reports.at(-1) as PendingChange
    const when = printOutages(reports.flatMap((each) => (each.slo === slo ? (each.outages ?? []) : [])))
    const { share, note } = call.raw
    return { call: sloCall('once', { name: slo ?? raw.service, after: raw.after ?? '0', when, share, note }) }
  }
  const correction = await correctionBy(call, copy).catch(unlessUnfit)
  if (!correction?.old.proposed) return undefined
  const proposal = reports.findLast((each) => holds(each, correction.old.reported?.[0]))
  if (proposal) return correctedReport(proposal, correction, copy)
  return ask?.code === 'confirm' ? joinedCorrection(call, copy, real).catch(unlessUnfit) : undefined
}

const READS_COPY: readonly string[] = [
  'show',
  'deploy',
  'freeze',
  'would',
  'balance',
  'what-if',
  'measure',
  'review',
  'postmortem',
  'write',
  'ask',
  'recall',
]

/** The card is drawn from the record alone, because it stays up and is only redrawn after a change. */
const readsCopy = ({ command, form, raw }: Call): boolean =>
  command === 'slo' &&
  (READS_COPY.includes(form) || (form === 'remark' && raw.kind === 'what-if')) &&
  raw.part !== 'card' &&
  raw.count === undefined

export const proposals: Proposals = { withProposals, readsCopy, buildOn, proposalOf, unclearOf, withConditions }
