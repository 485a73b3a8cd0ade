// The team's record as rows for the language model: the budgets, one review in full, and the other incidents.

import type { Context } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import { personOf } from '../../format/mentions.ts'
import { plural } from '../../format/numbers.ts'
import { oneLine, shortened } from '../../format/text.ts'
import { type History, loadHistory, NO_HISTORY, slipText } from '../../incidents/actions/history.ts'
import { type Cost, loadCosts } from '../../incidents/cost.ts'
import { isOverdue } from '../../incidents/lines/json.ts'
import type { View } from '../../incidents/views/view.ts'
import { incidentName } from '../../record/describe.ts'
import { elsewhereText } from '../../record/elsewhere.ts'
import { type Reader, sloOf, suggestionsFor } from '../../record/reader.ts'
import { type Listed, loadListed } from '../../reports/rows.ts'
import { usualSlos } from '../../slos/choose.ts'
import type { LineKind } from '../../store/line-groups.ts'
import type { Incident, Line, Suggestion } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { mentionsIn } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { budgetRows } from './budgets.ts'
import { costLines, dayStamp, phaseLines, stamp } from './outage.ts'
import { materialQueries } from './queries.ts'

const MOST = { slos: 12, incidents: 60, withLines: 15, lineLength: 200 }
const LOOKS_BACK_MS = 400 * DAY_MS
/** Planned work may lie ahead. */
const LOOKS_AHEAD_MS = 90 * DAY_MS
const OF_OTHER_INCIDENTS: readonly LineKind[] = ['cause', 'trigger', 'fix', 'lesson', 'action']

export interface RecordRows {
  readonly slos: readonly SloRow[]
  readonly budgets: readonly string[]
  readonly review: readonly string[]
  /** The latest first. */
  readonly others: readonly string[]
  readonly otherCount: number
  readonly channel: readonly string[]
  /** The ids of those whose words the rows have. */
  readonly authors: readonly string[]
  /** They have words of a guest, of an app or from a transcript. */
  readonly hasOutsideText: boolean
}

interface Setting {
  readonly reader: Reader
  readonly costs: readonly Cost[]
  readonly suggestions: readonly Suggestion[]
  readonly history: History
}

function actionState(action: Line, { reader, history }: Setting): string {
  const { owner, due, ticket, isDone } = action
  const day = due && `due ${dayStamp(Date.parse(due), 'UTC')}`
  return compact([
    owner ?? 'no owner',
    isDone ? 'done' : 'open',
    day,
    slipText(action, history),
    isOverdue(action, reader) && 'overdue',
    ticket,
  ]).join(', ')
}

function lineRow(line: Line, setting: Setting, longest = Number.POSITIVE_INFINITY): string {
  const { kind, number, text, happenedAt } = line
  const time = kind === 'timeline' && happenedAt !== null && `${stamp(happenedAt, setting.reader.clock.zone)} `
  const state = kind === 'action' && ` (${actionState(line, setting)})`
  return compact([`  ${kind} ${number}: `, time, shortened(oneLine(text), longest), state]).join('')
}

function incidentRow(incident: Incident, title: string | undefined, setting: Setting, isBrief = false): string {
  const { reader, costs, suggestions } = setting
  const { isLogged, severity, lead, note } = incident
  const marks = compact([
    title && JSON.stringify(title),
    !isLogged && 'not logged yet',
    severity,
    lead && `led by ${lead}`,
  ])
  const suggested = suggestions.findLast((each) => each.incident === incident.id)
  const details = [
    ...phaseLines(incident, reader, !sloOf(incident, reader)?.indicator),
    ...costLines(incident, costs, { isBrief }),
    suggested && `nobody has answered these other figures for it: ${phaseLines(suggested, reader, false).join('; ')}`,
    note && `note: ${oneLine(note)}`,
  ]
  const head = [incidentName(incident, reader), ...marks].join(', ')
  return [head, ...compact(details)].join(isBrief ? '; ' : '\n  - ')
}

function reviewRows({ incidents, lines, unsorted, title, detectedAt, elsewhere }: View, setting: Setting): string[] {
  const byKind = [...lines, ...unsorted].toSorted(
    (a, b) => Number(a.kind === 'timeline') - Number(b.kind === 'timeline') || a.kind.localeCompare(b.kind),
  )
  return compact([
    ...incidents.map((incident) => incidentRow(incident, title, setting)),
    detectedAt !== undefined && `  detected ${stamp(detectedAt, setting.reader.clock.zone)}`,
    ...byKind.map((line) => lineRow(line, setting)),
    elsewhere.length > 0 && `  (${elsewhereText(elsewhere)})`,
  ])
}

const isOpenAction = ({ kind, isDone }: Line): boolean => kind === 'action' && !isDone

function otherRow({ incident, lines, isHidden, elsewhere }: Listed, isWhole: boolean, setting: Setting): string {
  const telling = lines.filter(({ kind }) => OF_OTHER_INCIDENTS.includes(kind))
  const shown = isWhole ? telling : telling.filter(isOpenAction)
  const title = lines.find(({ kind }) => kind === 'title')?.text
  const unread = lines.length > 0 ? 'Any further lines' : 'Its review'
  return compact([
    incidentRow(incident, title, setting, true),
    ...shown.map((line) => lineRow(line, setting, MOST.lineLength)),
    shown.length < telling.length && '  (It has more lines.)',
    elsewhere.length > 0 ? `  (${elsewhereText(elsewhere)})` : isHidden && `  (${unread} can't be read here.)`,
  ]).join('\n')
}

async function channelRows({ store, workspace, context }: Reader<Context>): Promise<string[]> {
  const queries = store.use(materialQueries)
  const key = { workspace, place: context.asker.place }
  const [posts, quiz] = await Promise.all([queries.posts(key), queries.quiz(key)])
  const times = posts.map(({ kind, day, time, zone }) => `${kind} ${day} ${time} ${zone}`)
  const scheduled = compact([...times, quiz && `the quiz ${quiz.time} ${quiz.zone}`]).join(', ') || 'nothing'
  const prometheus = context.prometheus ? "There's a Prometheus." : "There's no Prometheus."
  return [`Only if you're asked: any saved policy is above. Scheduled here: ${scheduled}. ${prometheus}`]
}

/** The review's SLOs, those that a message names, and then the channel's usual ones. */
function slosFor(view: View | undefined, message: string, reader: Reader): SloRow[] {
  const named = reader.slos.filter((slo) => mentionsIn(message, [slo]).length > 0)
  const own = compact(view?.incidents.map((each) => sloOf(each, reader)) ?? [])
  return [...new Set([...own, ...named, ...usualSlos(reader.slos, reader.viewer.place)])].slice(0, MOST.slos)
}

function originsOf(
  incidents: readonly Incident[],
  lines: readonly Line[],
  editors: readonly string[] = [],
): Pick<RecordRows, 'authors' | 'hasOutsideText'> {
  const authors = lines.flatMap(({ setBy, author }) => [setBy, personOf(author ?? '')])
  return {
    authors: [...new Set(compact([...authors, ...editors, ...incidents.map(({ author }) => author)]))],
    hasOutsideText:
      incidents.some(({ toldBy }) => toldBy === 'guest') ||
      lines.some(({ author }) => author && personOf(author) === undefined),
  }
}

/** A text that is kept and published mustn't take another review's words along. */
const withoutWords = (row: Listed): Listed => ({ ...row, incident: { ...row.incident, note: '' }, lines: [] })

/** A draft gets nothing on Nines' own state, such as its gate or its schedules, since it would repeat that. */
export async function loadRecord(
  view: View | undefined,
  message: string,
  reader: Reader<Context>,
  { isDraft, isKept }: { readonly isDraft: boolean; readonly isKept: boolean },
): Promise<RecordRows> {
  const { now, store, workspace } = reader
  const slos = slosFor(view, message, reader)
  const span = { from: now - LOOKS_BACK_MS, to: now + LOOKS_AHEAD_MS }
  const [budgets, listed, channel] = await Promise.all([
    budgetRows(slos, reader, { isDraft }),
    loadListed(reader, slos, span, { withServices: true }),
    isDraft ? [] : channelRows(reader),
  ])
  const all = listed.filter(({ incident }) => incident.review !== view?.review.id).toReversed()
  const others = all.slice(0, MOST.incidents).map((row) => (isKept ? withoutWords(row) : row))
  const incidents = [...(view?.incidents ?? []), ...others.map(({ incident }) => incident)]
  const lines = [...(view?.lines ?? []), ...(view?.unsorted ?? []), ...others.flatMap((row) => row.lines)]
  const [costs, suggestions, editors, history] = await Promise.all([
    // A measured SLO's row has its burns, and each cost would be another look at Prometheus.
    loadCosts(others.flatMap(({ incident, slo }) => (slo?.indicator ? [] : incident)).toReversed(), reader),
    suggestionsFor(reader, incidents),
    store.use(materialQueries).editors(workspace, incidents),
    loadHistory(lines, reader),
  ])
  const setting = { reader, costs: [...(view?.costs ?? []), ...costs], suggestions, history }
  // A review's lines are only given once, however many incidents it has.
  const once = others.map((row, at) =>
    others.findIndex(({ incident }) => incident.review === row.incident.review) === at ? row : { ...row, lines: [] },
  )
  return {
    slos,
    budgets,
    review: view ? reviewRows(view, setting) : [],
    others: once.map((row, at) => otherRow(row, at < MOST.withLines, setting)),
    otherCount: all.length,
    channel,
    ...originsOf(incidents, lines, editors),
  }
}

/** All that a text for outsiders gets: one review's times, shares and lines, and nothing of a budget. */
export function recordForOutsiders(view: View | undefined, reader: Reader): RecordRows {
  const setting = { reader, costs: [], suggestions: [], history: NO_HISTORY }
  const outages = (view?.incidents ?? []).flatMap((each) => [
    `${incidentName({ ...each, number: 0 }, reader)}${each.note && `: ${oneLine(each.note)}`}`,
    ...phaseLines(each, reader, false).map((line) => `  - ${line}`),
  ])
  const lines = view?.lines ?? []
  const review = compact([view?.title, ...outages, ...lines.map((line) => lineRow(line, setting))])
  return {
    slos: [],
    budgets: [],
    review,
    others: [],
    otherCount: 0,
    channel: [],
    ...originsOf(view?.incidents ?? [], lines),
  }
}

export const leftOutText = (count: number): string =>
  count > 0 ? `${plural(count, 'older incident')} didn't fit here.` : ''
