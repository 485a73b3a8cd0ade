// Words a review, its entries with their authors, and the other incidents as rows for the language model.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { type History, loadHistory, slipText } from '../../features/incidents/actions/history.ts'
import type { Cost } from '../../features/incidents/cost.ts'
import { titleEntryOf } from '../../features/incidents/detection.ts'
import { isOpenAction, isOverdue } from '../../features/incidents/entries/describe.ts'
import { measureByCosts } from '../../features/incidents/postmortem/owed.ts'
import {
  loadPostmortemStates,
  type PostmortemState,
  type PostmortemStates,
} from '../../features/incidents/postmortem/state.ts'
import { loadRepeats, type Repeats } from '../../features/incidents/repeats.ts'
import type { View } from '../../features/incidents/views/view.ts'
import { incidentName } from '../../features/record/describe.ts'
import { NOTES } from '../../features/record/entry-kinds.ts'
import { elsewhereText } from '../../features/record/gaps.ts'
import { badNewsFor, hereOf, type Reader, sloOf } from '../../features/record/reader.ts'
import type { Listed } from '../../features/reports/rows.ts'
import { mention, personOf } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText, oneLine, shortened } from '../../lib/format/text.ts'
import { isAsRead, sourcesOf } from '../../store/entries.ts'
import { fieldFacts } from '../../store/incident-fields.ts'
import type { BadNews, Entry, EntryKind, Incident, Review } from '../../store/record.ts'
import { DAY_MS } from '../../values/time.ts'
import { estimateLinesTokens, linesThatFit } from '../size.ts'
import { dayStamp } from '../thread/text.ts'
import { costLines, phaseLines, stamp } from './outage.ts'

/** Such as "said by @2". Empty for a transcript's author, whose name the model doesn't get, and for whoever only asked for a reading. */
function whoText(entry: Entry, { viewer }: Reader): string {
  const { author, reading, setBy, place, privateTo } = entry
  if (author) return personOf(author) ? `said by ${author}` : ''
  const speakers = new Set(sourcesOf(entry).flatMap(({ by }) => (personOf(by) ? by : [])))
  if (speakers.size > 1) return `from an exchange of ${listText([...speakers])}, so it's unclear whose it is`
  return !reading && setBy && mayRead(viewer, { place, privateTo }) ? `written down by ${mention(setBy)}` : ''
}

/** Such as " (said by @2, Thu 2027-05-06 14:04)". */
export function authorText(entry: Entry, reader: Reader): string {
  const at = sourcesOf(entry).at(-1)?.at ?? entry.addedAt
  return ` (${compact([whoText(entry, reader), stamp(at, reader.clock.zone)]).join(', ')})`
}

/** A row with the address of the last of these entries that has one, or else of the review's thread. Empty without any. */
export function linkRow(entries: readonly Entry[], review: Review | undefined, { viewer }: Reader): string {
  const isOpen =
    review && mayRead(viewer, { place: review.place, privateTo: review.isPrivate ? review.thread : null })
  const link = entries.findLast((entry) => entry.link)?.link ?? (isOpen && review.link)
  return link ? `  Its thread, to link in an answer that rests on it: ${link}` : ''
}

const STATE = ['due', 'owner', 'isDone'] as const

/** Such as "but closing it was asked for and has had no Yes". It quotes no words, since a guest may have chosen those. */
function waitingChangeText(before: Entry, after: Entry): string {
  const day = after.due ? dayStamp(Date.parse(after.due), 'UTC') : 'no day'
  const wishes = compact([
    after.isRemoved && 'dropping it',
    after.isDone !== before.isDone && (after.isDone ? 'closing it' : 'reopening it'),
    after.due !== before.due && `moving it to ${day}`,
    after.owner !== before.owner && 'another owner',
  ])
  return wishes.length > 0 ? `but ${listText(wishes)} was asked for and has had no Yes` : ''
}

/**
 * Words the changes to actions that still wait for a Yes, so that the model doesn't call an action overdue that its owner has moved.
 * It only has those that were asked for in a place that the reader can read, and that a Yes would still make.
 */
async function loadWaitingActions(entries: readonly Entry[], reader: Reader): Promise<Map<string, string>> {
  const { queries, workspace, viewer } = reader
  const actions = new Map(entries.flatMap((entry) => (entry.kind === 'action' ? [[entry.id, entry] as const] : [])))
  const place = [...new Set(actions.values().map((action) => action.place))]
  const auditEntries =
    place.length > 0 ? await queries.find('entry', { workspace, place, kind: 'line', isWaiting: true }) : []
  const waiting = new Map<string, string>()
  for (const auditEntry of auditEntries.toSorted((a, b) => a.at - b.at)) {
    const before = auditEntry.before as Entry | null
    const after = auditEntry.after as Entry | null
    const action = before && actions.get(before.id)
    const isReadable = auditEntry.madeIn === hereOf(viewer) || mayRead(viewer, { place: auditEntry.madeIn })
    if (!action || !after || !isReadable || STATE.some((name) => before[name] !== action[name])) continue
    const words = waitingChangeText(action, after)
    if (words) waiting.set(action.id, words)
  }
  return waiting
}

const MOST = { linesOfEach: 8, lineLength: 200 }
export const OF_OTHER_INCIDENTS: readonly EntryKind[] = ['cause', 'trigger', 'fix', 'lesson', 'action']

/** The model needs their numbers to change them, and their state may have moved on. */
const ALWAYS_GIVEN: readonly EntryKind[] = ['cause', 'action']

interface Setting {
  readonly reader: Reader
  readonly costs: readonly Cost[]
  readonly badNews: readonly BadNews[]
  readonly history: History
  readonly repeats: Repeats
  readonly postmortems: PostmortemStates
  /** The words for a change that waits for a Yes, by the action's id. */
  readonly waiting: ReadonlyMap<string, string>
}

/** Loads what it takes to word the rows of these incidents and entries. A draft gets nothing of Nines' own state. */
export async function loadSetting(
  { incidents, entries, costs }: Pick<View, 'incidents' | 'entries' | 'costs'>,
  reader: Reader,
  isDraft: boolean,
): Promise<Setting> {
  const reviews = isDraft ? [] : incidents.map(({ review }) => review)
  const [badNews, history, repeats, postmortems, waiting] = await Promise.all([
    badNewsFor(reader, incidents),
    loadHistory(entries, reader),
    loadRepeats(reader),
    loadPostmortemStates(reviews, reader, measureByCosts(costs)),
    loadWaitingActions(isDraft ? [] : entries, reader),
  ])
  return { reader, costs, badNews, history, repeats, postmortems, waiting }
}

function actionState(action: Entry, { reader, history, waiting }: Setting): string {
  const { owner, due, ticket, isDone } = action
  const day = due && `due ${dayStamp(Date.parse(due), 'UTC')}`
  return compact([
    owner ?? 'no owner',
    isDone ? 'done' : 'open',
    day,
    slipText(action, history),
    isOverdue(action, reader) && 'overdue',
    ticket,
    waiting.get(action.id),
  ]).join(', ')
}

export function entryRow(entry: Entry, setting: Setting, longest = Number.POSITIVE_INFINITY): string {
  const { kind, number, text, happenedAt } = entry
  const time = kind === 'timeline' && happenedAt !== null && `${stamp(happenedAt, setting.reader.clock.zone)} `
  const state = kind === 'action' && ` (${actionState(entry, setting)})`
  const who = NOTES.includes(kind) ? authorText(entry, setting.reader) : ''
  return compact([`  ${kind} ${number}${who}: `, time, shortened(oneLine(text), longest), state]).join('')
}

function postmortemMark(state: PostmortemState | undefined, isBrief: boolean): string {
  if (!state) return ''
  if (state.progress === 'published') return 'postmortem published'
  const need = { certain: 'owed', possible: '', waived: 'waived', none: '' }[state.need]
  if (state.progress === 'draft') return `postmortem ${need && `${need}, `}only a draft`
  if (need) return `postmortem ${need}`
  return isBrief ? '' : 'no postmortem here'
}

/** Says that somebody called an outage worse. A brief row gets no old details, which the model would bring up in every answer. */
function newsText(news: BadNews, reader: Reader, isBrief: boolean): string {
  if (isBrief && reader.now - news.toldAt > DAY_MS) return 'its figures were once questioned'
  return `somebody says that it was worse, which is unconfirmed: ${phaseLines(news, reader, false).join('; ')}`
}

/** Such as "#3 checkout, unconfirmed", followed by its phases, its cost and its note. A brief row has them all on one line. */
function incidentRow(incident: Incident, title: string | undefined, setting: Setting, isBrief = false): string {
  const { reader, costs, badNews } = setting
  const { isLogged, note } = incident
  const repeated = setting.repeats.get(incident.review)
  const marks = compact([
    title && JSON.stringify(title),
    !isLogged && 'unconfirmed',
    ...fieldFacts(incident),
    repeated && `repeats #${repeated.number}`,
    postmortemMark(setting.postmortems.get(incident.review), isBrief),
  ])
  const news = badNews.findLast((each) => each.incident === incident.id)
  const details = [
    ...phaseLines(incident, reader, !sloOf(incident, reader)?.indicator),
    ...costLines(incident, costs, { isBrief }),
    news && newsText(news, reader, isBrief),
    note && `note: ${oneLine(note)}`,
  ]
  const head = [incidentName(incident, reader), ...marks].join(', ')
  return [head, ...compact(details)].join(isBrief ? '; ' : '\n  - ')
}

export function reviewRows(
  { incidents, entries, unsorted, title, detectedAt, elsewhere }: View,
  setting: Setting,
): string[] {
  const byKind = [...entries, ...unsorted].toSorted(
    (a, b) => Number(a.kind === 'timeline') - Number(b.kind === 'timeline') || a.kind.localeCompare(b.kind),
  )
  return compact([
    ...incidents.map((incident) => incidentRow(incident, title, setting)),
    detectedAt !== undefined && `  detected ${stamp(detectedAt, setting.reader.clock.zone)}`,
    ...byKind.map((entry) => entryRow(entry, setting)),
    elsewhere.length > 0 && `  (${elsewhereText(elsewhere)})`,
  ])
}

/** The rows of the entries that were read from messages, which can go if the model gets those messages anyway. */
export function restatedRows({ entries }: View, setting: Setting): Map<string, Entry> {
  const restating = entries.filter(
    (entry) => !ALWAYS_GIVEN.includes(entry.kind) && isAsRead(entry) && sourcesOf(entry)[0],
  )
  return new Map(restating.map((entry) => [entryRow(entry, setting), entry]))
}

export function otherRow(
  { incident, entries, isHidden, elsewhere }: Listed,
  isWhole: boolean,
  setting: Setting,
): OtherRow {
  const findings = entries.filter((entry) => OF_OTHER_INCIDENTS.includes(entry.kind) && !isOpenAction(entry))
  const shown = isWhole ? findings.slice(0, MOST.linesOfEach) : []
  const title = titleEntryOf(entries)?.text
  const hiddenNote = isHidden && `  (${entries.length > 0 ? 'Any further lines' : 'Its review'} can't be read here.)`
  const row = (entry: Entry): string => entryRow(entry, setting, MOST.lineLength)
  const head = compact([
    incidentRow(incident, title, setting, true),
    ...shown.map(row),
    shown.length < findings.length && '  (It has more lines.)',
    elsewhere.length > 0 ? `  (${elsewhereText(elsewhere)})` : hiddenNote,
  ])
  return { head: head.join('\n'), actions: entries.filter(isOpenAction).map(row) }
}

export interface OtherRow {
  /** The outage, with what its review has learned. */
  readonly head: string
  readonly actions: readonly string[]
}

const moreActionsText = (count: number): string =>
  count > 0 ? `  (It has ${plural(count, 'open action')} that didn't fit here.)` : ''

const briefText = ({ head, actions }: OtherRow): string => compact([head, moreActionsText(actions.length)]).join('\n')

/** Fits the other incidents into `room` tokens: first the outages with their causes, and only then their open actions. */
export function othersWithin(rows: readonly OtherRow[], room: number): string[] {
  const brief = linesThatFit(rows.map(briefText), room)
  let spare = room - estimateLinesTokens(brief)
  return rows.slice(0, brief.length).map(({ head, actions }) => {
    const shown = linesThatFit(actions, spare)
    spare -= estimateLinesTokens(shown)
    return compact([head, ...shown, moreActionsText(actions.length - shown.length)]).join('\n')
  })
}
