// Words a review and the other incidents as rows for the language model.

import { compact } from '../../core/reply.ts'
import { type History, loadHistory, slipText } from '../../features/incidents/actions/history.ts'
import type { Cost } from '../../features/incidents/cost.ts'
import { titleEntryOf } from '../../features/incidents/detection.ts'
import { isOverdue } from '../../features/incidents/entries/describe.ts'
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
import { badNewsFor, type Reader, sloOf } from '../../features/record/reader.ts'
import type { Listed } from '../../features/reports/rows.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import type { EntryKind } from '../../store/entry-groups.ts'
import { isAsRead, sourcesOf } from '../../store/entry-sources.ts'
import { fieldFacts } from '../../store/incident-fields.ts'
import type { BadNews, Entry, Incident } from '../../store/record.ts'
import { DAY_MS } from '../../values/time.ts'
import { authorText } from './authors.ts'
import type { OtherRow } from './others.ts'
import { costLines, dayStamp, phaseLines, stamp } from './outage.ts'
import { loadWaitingActions, type WaitingActions } from './waiting-actions.ts'

const MOST = { linesOfEach: 8, lineLength: 200 }
export const OF_OTHER_INCIDENTS: readonly EntryKind[] = ['cause', 'trigger', 'fix', 'lesson', 'action']

/** The model needs their numbers to change them, and their state may have moved on. */
const ALWAYS_GIVEN: readonly EntryKind[] = ['cause', 'action']

export interface Setting {
  readonly reader: Reader
  readonly costs: readonly Cost[]
  readonly badNews: readonly BadNews[]
  readonly history: History
  readonly repeats: Repeats
  readonly postmortems: PostmortemStates
  readonly waiting: WaitingActions
}

interface Rows {
  readonly incidents: readonly Incident[]
  readonly entries: readonly Entry[]
  readonly costs: readonly Cost[]
}

/** All that these rows are worded with. A draft gets nothing of Nines' own state. */
export async function loadSetting(
  { incidents, entries, costs }: Rows,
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

/** The model would bring up another outage's old bad news in every answer. */
function newsText(news: BadNews, reader: Reader, isBrief: boolean): string {
  if (isBrief && reader.now - news.toldAt > DAY_MS) return 'its figures were once questioned'
  return `somebody says that it was worse, which is unconfirmed: ${phaseLines(news, reader, false).join('; ')}`
}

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

export function restatedRows({ entries }: View, setting: Setting): Map<string, Entry> {
  const restating = entries.filter(
    (entry) => !ALWAYS_GIVEN.includes(entry.kind) && isAsRead(entry) && sourcesOf(entry)[0],
  )
  return new Map(restating.map((entry) => [entryRow(entry, setting), entry]))
}

const isOpenAction = ({ kind, isDone }: Entry): boolean => kind === 'action' && !isDone

export function otherRow(
  { incident, entries, isHidden, elsewhere }: Listed,
  isWhole: boolean,
  setting: Setting,
): OtherRow {
  const telling = entries.filter((entry) => OF_OTHER_INCIDENTS.includes(entry.kind) && !isOpenAction(entry))
  const shown = isWhole ? telling.slice(0, MOST.linesOfEach) : []
  const title = titleEntryOf(entries)?.text
  const unread = entries.length > 0 ? 'Any further lines' : 'Its review'
  const row = (entry: Entry): string => entryRow(entry, setting, MOST.lineLength)
  const head = compact([
    incidentRow(incident, title, setting, true),
    ...shown.map(row),
    shown.length < telling.length && '  (It has more lines.)',
    elsewhere.length > 0 ? `  (${elsewhereText(elsewhere)})` : isHidden && `  (${unread} can't be read here.)`,
  ])
  return { head: head.join('\n'), actions: entries.filter(isOpenAction).map(row) }
}
