// The buttons under an answer about an outage: **Log 14:05–14:41, 58%** or **Update to …**, with **Change**.
//
// A button carries the values that it shows, and nobody's words.

import { percentText } from '../../../assistant/talk/reading/phases.ts'
import { lacksEnd } from '../../../assistant/talk/reading/told-phase.ts'
import { isMember } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import { allOf, type Call, type Choice, sloCall } from '../../../core/call.ts'
import { ranked } from '../../../core/parts.ts'
import type { Clock } from '../../../core/read/values.ts'
import { type Button, compact, type Maybe } from '../../../core/reply.ts'
import { countText, plural } from '../../../format/numbers.ts'
import { cut, shortened } from '../../../format/text.ts'
import { timeBeside } from '../../../incidents/instants.ts'
import type { Ms } from '../../../store/schema.ts'
import { printPhase } from '../../../values/outage/phases.ts'
import { printImpact, printOutages } from '../../../values/outage/print.ts'
import { dateTimeText, lengthText } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { lastChange, loadTalk } from '../../declarations/team-thread.ts'
import type { Incident } from '../../store/slos.ts'
import { toldOutageOf } from '../review/facts/told-outage.ts'
import { isDismissedHere } from '../review/outages/rows.ts'
import { placeSpells } from '../review/record/facts.ts'
import { loadReview } from '../review/record/load.ts'
import {
  affectedService,
  hasSeveralServices,
  loggedIncidents,
  type Review,
  type ReviewedIncident,
} from '../review/record/review.ts'
import { roughText } from '../slo/assumptions.ts'
import { channelToShareWith, loadSlos } from '../slo/command-context.ts'
import { incidentToOutages } from '../slo/incident-time.ts'
import { isLogged } from '../slo/ledger.ts'
import { loadChannelList } from '../slo/pending/channel-list.ts'
import { hasReview, type UnloggedOutage } from '../slo/pending/impact.ts'
import { haveSameCost, isShareOpen } from '../slo/phases.ts'
import { rangesOf } from '../slo/size.ts'
import { hasVagueShare, hasVagueTimes } from '../slo/size-text.ts'
import { UNKNOWN_END } from './decode-outage.ts'

/** The smallest platform's limit for a button. */
const LONGEST_LABEL = 75
const SHARES = ' and share with its team'

/** One outage that the ledger lacks or has otherwise. */
interface Loggable {
  /** As a button shows it, phase by phase. */
  readonly shown: readonly string[]
  /** The options of the call that logs it. */
  readonly raw: Readonly<Record<string, string | undefined>>
  /** Its end or its share is unknown, so it takes a form. */
  readonly isOpen: boolean
  readonly isUpdate?: boolean
}

/** For an outage whose end nobody knows. */
export function startToLoggable(start: Ms, name: string | undefined, { zone }: Clock, percent = 100): Loggable {
  const phases = `${dateTimeText(start, zone)} ${zone}${UNKNOWN_END} ${printImpact({ percent })}`
  return { shown: [], raw: { phases, name }, isOpen: true }
}

export function toLoggable(outage: Incident, name: string | undefined, clock: Clock): Loggable {
  const { zone } = clock
  const { failed, planned, clocked, startsAt } = outage
  const phases = incidentToOutages(outage, clock).map((each) => ({ percent: 100, ...each }))
  const shown = phases.map(({ from, seconds, running, percent }, at) => {
    const start = from && timeBeside(from, at > 0 ? startsAt : clock.now.epochMilliseconds, zone)
    const end = from && timeBeside(from + 1000 * seconds, from, zone)
    const time = start ? (running ? `since ${start}` : `${start}–${end}`) : lengthText(seconds)
    const count = failed && at === phases.length - 1 && `${countText(Number(failed))} failed`
    return compact([
      `${at > 0 ? '' : roughText(outage)}${time}`,
      !(failed && percent === 100) && percentText(percent),
      count,
      planned && 'planned',
    ]).join(', ')
  })
  const isTimeOpen = outage.endsAt !== null && hasVagueTimes(rangesOf(outage) ?? [])
  const printed = clocked && !planned ? phases.map((each) => printPhase(each, zone)) : [printOutages(phases)]
  return {
    shown,
    raw: { phases: printed.join('; '), failed: failed ?? undefined, name },
    isOpen: isShareOpen(outage) || isTimeOpen,
  }
}

/** What a review has that the ledger doesn't. `record` is the review as it's stored. */
export function findLoggable(review: Review, record = review): Loggable[] {
  const { facts } = toldOutageOf(review)
  const [{ from }] = placeSpells(facts)
  if (!review.incidents[0])
    return from === undefined ? [] : [startToLoggable(from, review.slo?.name, review.clock, facts.share?.percent)]
  return review.incidents.flatMap((incident) => {
    const old = record.incidents.find(({ id }) => id === incident.id)
    if (old && isLogged(incident) && haveSameCost(old, incident)) return []
    const found = toLoggable(incident, affectedService(review, incident).slo?.name, review.clock)
    const another = old ? 'no' : review.incidents[1] && 'yes'
    return { ...found, raw: { ...found.raw, another }, isUpdate: isLogged(incident) }
  })
}

/** @param suffix what the label has to say besides, such as the SLO */
export function logLabel(all: readonly Loggable[], suffix = ''): string {
  const verb = all.every(({ isUpdate }) => isUpdate) ? 'Update' : 'Log'
  if (all.some(({ isOpen }) => isOpen)) return `${verb}…`
  const isMixed = new Set(all.map(({ raw }) => raw.name)).size > 1
  const each = all.map(({ shown, raw }) => `${shown.join('; ')}${isMixed && raw.name ? ` on ${raw.name}` : ''}`)
  const [first, ...more] = all.flatMap(({ shown }) => shown)
  const [lead, room] = [verb === 'Log' ? verb : 'Update to', LONGEST_LABEL - suffix.length]
  const whole = `${lead} ${each.join('; ')}`
  const short = whole.length <= room || !more[0] ? whole : `${lead} ${first} and ${plural(more.length, 'more phase')}`
  // The figures matter more than the names.
  return short.length > room && suffix.includes(' share ')
    ? `${shortened(short, LONGEST_LABEL - SHARES.length)}${SHARES}`
    : shortened(short, room) + suffix
}

/** What the label says of where the outage goes, and whether the press shares the review's lines. */
export async function destinationOf(review: Review, context: Context): Promise<{ suffix: string; sharing?: 'yes' }> {
  const { slo, subject } = review
  if (hasSeveralServices(review) || loggedIncidents(review)[0]) return { suffix: '' }
  if (!slo)
    return { suffix: subject.target ? ` (${subject.target}%${subject.window ? ` over ${subject.window}` : ''})` : '' }
  const channel = await channelToShareWith(slo, context.asker)
  if (channel)
    return { suffix: ` on ${shortened(slo.name, 14)} and share with ${shortened(channel, 20)}`, sharing: 'yes' }
  const own = (await loadSlos(context)).filter(({ place }) => place === placeOf(context.asker))
  return { suffix: own.length === 1 && own[0]?.key === slo.key ? '' : ` on ${cut(slo.name, 30)}` }
}

export const logCalls = (all: readonly Loggable[], common: Loggable['raw']): Call =>
  allOf(all.map(({ raw }, at) => sloCall('log-outage', { ...raw, ...common, more: all[at + 1] && 'yes' })))

/** Whether more of a reading's outage is open than its end, which the usual form asks for too. */
export function needsSizeForm({ incident, ranges = rangesOf(incident) ?? [] }: UnloggedOutage): boolean {
  const ended = ranges.map((phase) => (lacksEnd(phase) ? { ...phase, to: phase.lastSign } : phase))
  return hasVagueShare(ranges) || hasVagueTimes(ended)
}

/** The list's row for a review's vague outage. In a channel that another one watches, the review is only a copy of that row. */
async function findVagueRow(
  review: Review,
  name: string | undefined,
  context: Context,
): Promise<UnloggedOutage | undefined> {
  const starts = [...review.incidents.map(({ startsAt }) => startsAt), placeSpells(toldOutageOf(review).facts)[0].from]
  const isIt = (row: UnloggedOutage): boolean =>
    row.isElsewhere ? starts.includes(row.startsAt) : row.key === review.key.review
  return (await loadChannelList(context)).find(
    (row) => hasReview(row) && row.name === name && isIt(row) && needsSizeForm(row),
  )
}

/** **Log** and **Change**, or only the form if a value is open. */
export async function logChoices(all: readonly Loggable[], review: Review, context: Context): Promise<Choice[]> {
  if (!all[0] || context.asker.readOnly) return []
  const talk = await loadTalk(context)
  const { target, window } = review.slo ? {} : review.subject
  const { suffix, sharing } = await destinationOf(review, context)
  // The thread may have gone on to another outage by the time of the press.
  const own = context.thread.read && !loggedIncidents(review)[0] ? review.key.review : undefined
  const common = { target: target?.toString(), window, until: talk[0] && `${lastChange(talk)}`, sharing, review: own }
  const open = all.find(({ isOpen }) => isOpen)
  const vague = open && (await findVagueRow(review, open.raw.name, context))
  if (vague)
    return [
      {
        label: 'Log…',
        call: sloCall('log-form', { review: vague.key, name: vague.name, until: common.until, sharing }),
      },
    ]
  const form = sloCall('change-outage', { ...(open ?? all[0]).raw, ...common, logs: 'yes' })
  if (open) return [{ label: logLabel([open]), call: form }]
  return compact([
    { label: logLabel(all, suffix), call: logCalls(all, common) },
    !all[1] && { label: 'Change', call: form },
  ])
}

export const logButtons = async (...[all, review, context]: Parameters<typeof logChoices>): Promise<Maybe<Button>[]> =>
  (await logChoices(all, review, context)).map(({ label, call }) =>
    (call.form === 'change-outage' || call.form === 'log-form' ? context.button : context.answerButton)(label, call),
  )

export interface Carried {
  /** An outage's phases with what people have written since. Undefined if nothing could be taken from that. */
  readonly phases?: string | undefined
  /** They have all that the quoted messages say. */
  readonly isWhole: boolean
}

/** Opens the form for a stored outage. Sending it settles the talk until then, unless it lacks some of that and is sent as it is. */
export function changeCall(
  record: Review,
  incident: ReviewedIncident,
  until: string,
  { phases, isWhole }: Carried,
): Call {
  const name = affectedService(record, incident).slo?.name
  const target = name ? undefined : (record.target ?? undefined)
  return sloCall('change-outage', {
    ...toLoggable(incident, name, record.clock).raw,
    ...(phases && { phases }),
    lacks: isWhole ? undefined : 'yes',
    target,
    another: 'no',
    until,
    logs: 'yes',
  })
}

const isOwnLog = (label: string): boolean => label.startsWith('Log ') || ['Log…', 'Change'].includes(label)

/** Puts the row first, in place of a reply's own button that logs. */
export function withLogButtons(reply: Reply, row: readonly Maybe<Button>[]): Reply {
  if (!compact(row)[0]) return reply
  const withoutLog = <T extends object>(each: T): T =>
    'buttons' in each ? { ...each, buttons: (each.buttons as Button[]).filter(({ label }) => !isOwnLog(label)) } : each
  return {
    ...reply,
    blocks: reply.blocks.map(withoutLog),
    parts: [ranked('answer', ...row), ...(reply.parts ?? []).map(withoutLog)],
  }
}

/** Makes Log the first button under an answer about an outage that people have told Nines, unless a question about it comes first. */
export async function withOwnLogButton(reply: Reply, { form, raw }: Call, context: Context): Promise<Reply> {
  const { asker, thread, heardReview } = context
  const isAboutIt = ['measure', 'would', 'postmortem', 'recall', 'why'].includes(form) || raw.part === 'summary'
  const isOpen =
    reply.awaits ||
    reply.answer.doubts?.[0] ||
    reply.answer.hypothetical ||
    thread.waiting?.some(({ proposal }) => proposal)
  const subject = reply.thread?.subject ?? thread.subject
  if (!isAboutIt || isOpen || raw.incident || heardReview || asker.direct || !subject?.review || !subject.told[0])
    return reply
  const review = await loadReview(subject, context)
  const loggable = review.slo && review.incidents.every(({ clocked }) => clocked) ? findLoggable(review) : []
  if (
    !loggable[0] ||
    loggable.some((each) => each.isOpen) ||
    (await isDismissedHere(review, context)) ||
    !(await isMember(asker))
  )
    return reply
  return withLogButtons(reply, await logButtons(loggable, review, context))
}
