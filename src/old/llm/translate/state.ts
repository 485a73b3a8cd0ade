// What the model is told with a message: the time, the channel's SLOs and incidents, the whole review, and what Nines did and asked last.
//
// The model only gets what the asker may read in this channel. Its calls write without a press, so it never gets what
// was overheard or pasted, the words of people who may not write, or Nines' own replies, which may repeat any of those.

import { peopleLines } from '../../../assistant/people-lines.ts'
import { estimateLinesTokens, linesThatFit, withTitle } from '../../../assistant/size.ts'
import { type Call, partsOf, sloCall, withoutWording } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { isEmpty, loadCorpus } from '../../../documents/readable.ts'
import { mention } from '../../../format/mentions.ts'
import { shortened } from '../../../format/text.ts'
import type { SloRow } from '../../../store/schema.ts'
import { dayAt, parseSchedule, weekAt } from '../../../values/hours/schedule.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { readableBy } from '../../../values/slo-names.ts'
import { DAY_MS, dateTimeText, localOf } from '../../../values/time.ts'
import { toLocalTimesText } from '../../../values/unpinned.ts'
import { findSubcommand } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import { keptMessages } from '../../declarations/kept-messages.ts'
import { answersTo, isExpired, type OpenQuestion, openQuestion } from '../../declarations/question-back.ts'
import { forAllReaders } from '../../declarations/team-thread.ts'
import type { Thread } from '../../declarations/thread.ts'
import {
  loadReview,
  loadUnplannedIncidents,
  loggedIncidents,
  NO_SUBJECT,
  type Review,
} from '../../features/review/reading.ts'
import { incidentText, lineName, linesWithin, reviewHeader } from '../record-text.ts'
import { findFreeWords } from './guards.ts'
import { loadOtherActions } from './other-actions.ts'
import type { State } from './sources.ts'

/** The longest note and call in characters, and the most SLOs and incidents that are listed. */
const MOST = { note: 60, call: 200, slos: 8, incidents: 5 }

import { placeOf } from '../../../core/asker.ts'
import { isCalculation } from '../../../core/command.ts'
import { usualSlos } from '../../../slos/choose.ts'
import { promiseText } from '../../../slos/definition.ts'
/** Tokens for the parts that could crowd out the review's lines. */
import { outageLines } from '../../features/slo-command/lookup.ts'

const ROOM = { head: 500, question: 400, others: 200, messages: 1000 }
const RECENT_MS = 120 * DAY_MS
/** The open actions of other incidents get this share of the room, up to `most` tokens. */
const ACTIONS_ROOM = { share: 0.15, most: 600 }
const OTHER_ACTIONS = 'Open actions of other incidents. To change one, give "slo line" its name and incident too:'
const EARLIER = 'Earlier messages to Nines:'

/** @param zoneText words a zone, since a model that writes for people copies it */
export function clockLines([review, writer]: State['clocks'], zoneText = (zone: string) => zone): string[] {
  const localTimeText = ({ now, zone }: Clock): string => {
    const weekday = localOf(now.epochMilliseconds, zone).toPlainDate().toLocaleString('en', { weekday: 'long' })
    return `${weekday} ${dateTimeText(now.epochMilliseconds, zone)} ${zoneText(zone)}`
  }
  const now = `Now: ${localTimeText(writer)}${writer.isAssumed ? " (the writer's zone isn't known)" : " (the writer's zone)"}`
  return review.zone === writer.zone
    ? [now]
    : [now, `The times below are in the review's zone, where it's ${localTimeText(review)}`]
}

function visibleQuestion(context: Context): OpenQuestion | undefined {
  const { now, person } = context.asker
  const question = openQuestion(context)
  if (!question || isExpired(question, now)) return undefined
  return question.isReadOnly && question.waitsFor !== person ? undefined : question
}

const offeredCalls = (question: OpenQuestion | undefined): readonly Call[] =>
  !question || question.isOfModel ? [] : answersTo(question).flatMap(partsOf)

/**
 * Tells the model which calls wait for the answer. It only gets their names, since their values may come from words
 * that were overheard.
 */
function heldUpLines({ heldUp = [] }: Partial<OpenQuestion> = {}): string[] {
  const names = heldUp.map(({ call: { command, form, raw } }) => [command, form, raw.kind].join(' ').trim())
  return names.length > 0 ? [`After the answer Nines goes on by itself, so don't repeat: ${names.join('; ')}`] : []
}

const localCallText = (call: Call, clock: Clock): string =>
  partsOf(call)
    .map(({ raw, ...rest }) => {
      const readable = Object.entries(withoutWording(raw)).map(([name, value]) => [
        name,
        toLocalTimesText(value, clock),
      ])
      return callText({ ...rest, raw: Object.fromEntries(readable) })
    })
    .join('; ')

/** The proposals that the open question doesn't show already. */
function proposalLines({ waiting = [] }: Thread, open: OpenQuestion | undefined, clock: Clock): string[] {
  const lines = waiting.flatMap(({ proposal, question }) => {
    if (!proposal || (open && question === open)) return []
    const { call, outages, slo } = proposal
    return localCallText(outages ? sloCall('log', { name: slo, when: printOutages(outages) }) : call, clock)
  })
  return withTitle('Nobody has confirmed these, but Nines counts them in its answers and says so:', lines)
}

function questionLines(question: OpenQuestion | undefined, clock: Clock): string[] {
  if (!question) return []
  const shown = (call: Call): string => localCallText(call, clock)
  const asked = `Open question, not done yet: Nines asked ${mention(question.waitsFor)}`
  if (question.isOfModel) return [`${asked} for a yes to changes that you can't see. To amend them, give "slo ask".`]
  if (question.kind === 'confirm') return [`${asked} for a yes to`, shown(question.call)]
  if (question.kind === 'value') return [`${asked} for the "${question.option}" of`, shown(question.call)]
  return [`${asked} to choose from`, ...question.choices.map(({ label, call }) => `${label || '-'}: ${shown(call)}`)]
}

/** Tells the model what it can't see or do here, since its choice of calls depends on that. */
function limitLines({ asker, overhears, model }: Context): string[] {
  if (!model?.mayWrite)
    return [
      'Here "slo ask" only quotes lines, so prefer any other call that fits. Word no line yourself: copy it from the message, in whole clauses.',
    ]
  if (overhears && asker.recent)
    return [
      'People also talk to each other here. Nines reads their outage from that, so figures, drafts and "slo log" need no times. Only "slo ask" sees their words.',
    ]
  return asker.repliedTo
    ? [
        'People also talk to each other here. Only "slo ask" sees that, so give just that call to log or keep what they said.',
      ]
    : []
}

/** This request may write, so it only learns that there are documents, and never sees one. */
async function documentsLines(context: Context): Promise<string[]> {
  if (isEmpty(await loadCorpus(context))) return []
  return [
    'This team has postmortems and runbooks. A pasted error, or a question about its past (also how often or which), its systems or how to do something, is "slo ask" with search: the words that the right document would have, with synonyms, as up to three searches with ";" between them.',
  ]
}

/** The channel's SLOs and recent incidents, and the open actions that aren't this review's. */
async function loadChannel(message: string, review: Review, readerContext: ReaderContext) {
  const { context, thread, clock } = readerContext
  const readers = await forAllReaders(context)
  const slos = readableBy(readers.asker, readerContext.slos)
  const now = clock.now.epochMilliseconds
  const named = slos.filter(({ key }) => message.toLowerCase().includes(key) || key === thread.subject?.slo)
  const shown = [...new Set([...named, ...usualSlos(slos, placeOf(context.asker)), ...slos])].slice(0, MOST.slos)
  const others = (await loadUnplannedIncidents(shown, now - RECENT_MS, now + 1, context))
    .filter(({ slo, incident }) => slo.key !== review.slo?.key || !review.subject.incidents.includes(incident.number))
    .toReversed()
    .slice(0, MOST.incidents)
    .map(({ slo, incident }) =>
      [`${slo.name} #${incident.number} ${incidentText(incident, review.clock)}`, shortened(incident.note, MOST.note)]
        .filter(Boolean)
        .join(', '),
    )
  const lines = [
    `Saved SLOs: ${shown.map((slo) => `${slo.name} ${promiseText(slo)}${slo.traffic ? `, traffic ${slo.traffic}` : ''}${hoursState(slo, now)}`).join('; ') || 'none'}`,
    ...withTitle('Incidents outside this thread:', linesThatFit(others, ROOM.others)),
    ...linesThatFit(await outageLines(readers), ROOM.others),
  ]
  return { lines, actions: await loadOtherActions(message, review, shown, readers) }
}

/**
 * Builds the text of a request, and the state that the guards check the reply against. Throws if the store fails.
 * @param hints lines on the calls that may fit the message
 * @param most the tokens that the whole text may take. The review's lines get what the other parts leave.
 */
export async function loadState(
  message: string,
  readerContext: ReaderContext,
  hints: readonly string[],
  most: number,
): Promise<{ readonly text: string; readonly state: State; readonly review: Review }> {
  const { context, thread } = readerContext
  const [review, zone] = await Promise.all([loadReview(thread.subject ?? NO_SUBJECT, context), context.zones.get()])
  const writer: Clock = zone ? { now: readerContext.clock.now, zone } : { ...readerContext.clock, isAssumed: true }
  const clocks = [review.clock, writer] as const
  const question = visibleQuestion(context)
  const term = thread.term?.ids.flatMap((id) => context.library.entry(id)?.title ?? []) ?? []
  const asked = `Message from ${mention(context.asker.person)}:\n${message}`
  let room = most - estimateLinesTokens([asked, ...clockLines(clocks)])
  /** Keeps the lines that fit, and deducts them from the room. The parts that matter most are taken first. */
  const take = (lines: readonly string[], limit = room): string[] => {
    const kept = linesThatFit(lines, Math.min(limit, room))
    room -= estimateLinesTokens(kept)
    return kept
  }
  const head = take(reviewHeader(review), ROOM.head)
  const exchange = [
    ...take(term.length > 0 ? [`Last term: ${term.join(' vs ')}`] : []),
    ...take(withTitle('Last calls:', thread.calls ?? [])),
    ...take([...questionLines(question, review.clock), ...heldUpLines(question)], ROOM.question),
    ...take(proposalLines(thread, question, review.clock), ROOM.question),
  ]
  const { lines: channelLines, actions } = await loadChannel(message, review, readerContext)
  const actionsRoom = Math.min(ACTIONS_ROOM.most, most * ACTIONS_ROOM.share)
  const actionLines = linesThatFit(
    actions.map(({ printed }) => printed),
    actionsRoom,
  )
  const channel = take([...channelLines, ...withTitle(OTHER_ACTIONS, actionLines)])
  const people = take(await peopleLines([message, ...head, ...linesWithin(review, room)].join('\n'), context))
  const calls = take([...hints, ...limitLines(context), ...(await documentsLines(context))])
  const record = [...channel, ...head, ...take(linesWithin(review, room))]
  const trusted = (await keptMessages(context)).filter(({ isTrusted, text }) => isTrusted && /^[^/]/.test(text))
  const printed = trusted.map(({ person, text }) => `${mention(person)}: ${text.replace(/\s+/g, ' ')}`)
  const latest = linesThatFit(
    printed.toReversed(),
    Math.min(ROOM.messages, room - estimateLinesTokens([EARLIER])),
  ).toReversed()
  const isProse = (call: Call, name: string): boolean =>
    findSubcommand(context.commands, call)?.options[name]?.kind.prose === true
  return {
    text: [
      ...calls,
      ...clockLines(clocks),
      ...record,
      ...withTitle(EARLIER, latest),
      ...people,
      ...exchange,
      asked,
    ].join('\n'),
    review,
    state: {
      record,
      exchange,
      messages: trusted.slice(trusted.length - latest.length).map(({ text }) => text),
      lines: new Map([
        ...review.lines.map((line) => [lineName(line), line.text] as const),
        ...actions.map(({ name, text }) => [name, text] as const),
      ]),
      offered: offeredCalls(question).flatMap((call) =>
        Object.entries(call.raw).flatMap(([name, value]) => (isProse(call, name) ? value : [])),
      ),
      awaited: question?.kind === 'confirm' && question.waitsFor === context.asker.person ? offeredCalls(question) : [],
      clocks,
      isDraft: loggedIncidents(review).length === 0,
    },
  }
}

export const callText = ({ command, form, raw }: Call): string =>
  [`${command} ${form}`, ...Object.entries(raw).map(([name, value]) => `${name}=${JSON.stringify(value)}`)].join(' ')

/** No guard checks these options of `slo ask`, so a figure in them mustn't back one in the next request. */
const UNGUARDED = ['lines', 'term', 'search']

/**
 * Prints a call as its thread keeps it for the next request, or returns undefined for a fixed reply or a call that only
 * buttons make. A value that may hold somebody's words is left out, because those words are only kept in their message,
 * where they can be deleted.
 */
export function remember(call: Call, context: Context): string | undefined {
  const subcommand = findSubcommand(context.commands, call)
  if (!subcommand || subcommand.hidden === 'fixed' || subcommand.hidden === 'plumbing') return undefined
  const calculates = isCalculation(context.commands, call)
  const raw = Object.entries(call.raw).flatMap(([name, value]) => {
    const option = subcommand.options[name]
    if (!option || (call.form === 'ask' && UNGUARDED.includes(name))) return []
    // The name of an SLO or of a system's part can be any words, so it's only kept from somebody who may write.
    const isName = (): boolean =>
      option.kind.stored || (calculates && unlessRefused(() => option.kind.read(value, context)) !== undefined)
    const isValue = findFreeWords(value, option, subcommand).length === 0 || (!context.asker.readOnly && isName())
    return [[name, isValue ? toLocalTimesText(value, { now: context.asker.now, zone: 'UTC' }) : '…']]
  })
  return shortened(callText({ ...call, raw: Object.fromEntries(raw) }), MOST.call)
}

/** A new list replaces the last one, so a model needs that to add to it. */
function hoursState(slo: SloRow, now: number): string {
  const schedule = parseSchedule(slo.schedule)
  if (!schedule) return ''
  const { hours, maintenance } = weekAt(schedule, now)
  const holidays = schedule.holidays.filter((day) => day >= dayAt(now, schedule)).join(', ')
  const lists = Object.entries({ hours, maintenance, holidays })
  return `${lists.map(([name, list]) => (list ? `, ${name}="${list}"` : '')).join('')} (a new list replaces the old)`
}
