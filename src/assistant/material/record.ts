// Loads the team's record for the language model: the budgets, one review in full, the notes on its subject, and the other incidents.

import { isWorkspaces } from '../../core/access/rules.ts'
import type { Context } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import { NO_HISTORY } from '../../features/incidents/actions/history.ts'
import { loadActionsApart } from '../../features/incidents/actions/load.ts'
import { loadCosts } from '../../features/incidents/cost.ts'
import type { View } from '../../features/incidents/views/view.ts'
import { incidentName } from '../../features/record/describe.ts'
import { matching, untyped } from '../../features/record/queries.ts'
import { inOrder, type Reader } from '../../features/record/reader.ts'
import { asListed, type Listed } from '../../features/reports/rows.ts'
import { personOf } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { oneLine } from '../../lib/format/text.ts'
import type { Entry, Incident } from '../../store/record.ts'
import type { InPlace, SloRow } from '../../store/schema.ts'
import { type Db, table } from '../../store/table.ts'
import { loadBudgetRows, otherPeriodText, otherSlosText } from './budgets.ts'
import {
  type EarlierRows,
  earlierForAnswer,
  earlierForPostmortem,
  NO_EARLIER,
  NOTHING_RECALLED,
  recallNotes,
} from './earlier.ts'
import { phaseLines } from './outage.ts'
import { loadRelevantIncidents, loadRelevantSlos, needsNoRecord, slosOf, type Topic } from './relevant.ts'
import {
  entryRow,
  loadSetting,
  OF_OTHER_INCIDENTS,
  type OtherRow,
  otherRow,
  restatedRows,
  reviewRows,
} from './rows.ts'

// Reads what only the language model is told: a channel's schedules, and who has changed its incidents.

function materialQueries(db: Db) {
  return {
    posts: (key: InPlace) => table(db, 'weeklyPosts').select(key).execute(),
    quiz: (key: InPlace) => table(db, 'schedules').select(key).executeTakeFirst(),
    /** Everybody who has changed one of these incidents, since a guest may have worded its note. */
    async editors(workspace: string, incidents: readonly Incident[]): Promise<string[]> {
      if (incidents.length === 0) return []
      const filter = {
        workspace,
        place: [...new Set(incidents.map(({ place }) => place))],
        incident: incidents.map(({ id }) => id),
        isWaiting: false,
      }
      const rows = await untyped(db)
        .selectFrom('changes')
        .select('person')
        .distinct()
        .where(matching(filter))
        .execute()
      return rows.map(({ person }) => person as string)
    },
  }
}

const MOST_WITH_ENTRIES = 15

const NOT_GIVEN = "It's left out, so look up anything on this team's SLOs, outages and actions."
const ONLY_OWN =
  "Guests or another company read along, so you only get this channel's own record. Other channels may have more SLOs, outages, causes and actions, so never say that there are none."
const FOR_MEMBER = 'If a command names one of those, a member gets its reply alone.'

function guestsNote({ viewer }: Reader, { isDraft }: Topic): string {
  if (viewer.readsWorkspace) return ''
  return isDraft ? ONLY_OWN : `${ONLY_OWN} ${FOR_MEMBER}`
}

export interface RecordRows {
  readonly slos: readonly SloRow[]
  readonly budgets: readonly string[]
  readonly review: readonly string[]
  /** The entries that were read from messages, by their rows in `review`. */
  readonly restated?: ReadonlyMap<string, Entry> | undefined
  /** Other reviews' notes that have words of the message. */
  readonly recalled: readonly string[]
  /** The earlier outages of which the model may say that one had the same cause. */
  readonly candidates: EarlierRows['candidates']
  /** The entries that `others` may have. */
  readonly otherEntries: readonly Entry[]
  /** The most relevant first. */
  readonly others: readonly OtherRow[]
  readonly otherCount: number
  /** What the model has to know however little room there is. */
  readonly remarks: readonly string[]
  /** The ids of those whose words the rows have. */
  readonly authors: readonly string[]
  /** They have words of a guest, of an app or from a transcript. */
  readonly hasOutsideText: boolean
}

function placeText({ viewer, context }: Reader<Context>): string {
  if (context.asker.direct) return 'a direct chat'
  const isWatched = context.messageReader?.watcher.watchedSince(viewer) !== undefined
  const name = viewer.here?.name ? `#${viewer.here.name}` : 'a channel'
  const isOpen = viewer.open.has(viewer.place)
  return `${name}, which Nines ${isWatched ? 'watches' : "doesn't watch"}, and whose record is ${isOpen ? 'open' : 'closed'} to other channels`
}

async function channelRows(reader: Reader<Context>): Promise<string[]> {
  const { store, workspace, context } = reader
  const queries = store.use(materialQueries)
  const key = { workspace, place: context.asker.place }
  const [posts, quiz] = await Promise.all([queries.posts(key), queries.quiz(key)])
  const times = posts.map(({ kind, day, time, zone }) => `${kind} ${day} ${time} ${zone}`)
  const scheduled = compact([...times, quiz && `the quiz ${quiz.time} ${quiz.zone}`]).join(', ') || 'nothing'
  return [`Only if asked: this is ${placeText(reader)}. Scheduled: ${scheduled}.`]
}

/** The rows don't have actions without an incident, so this says how many there are. Empty if there are none. */
async function actionsApartText(reader: Reader): Promise<string> {
  const { actions } = await loadActionsApart(reader, { isDone: false })
  if (actions.length === 0) return ''
  return `Not shown: ${plural(actions.length, 'open action')} without an incident. /slo actions teams=all has every action, and incident=none names one of those.`
}

/** Who has written these rows, and whether any words are from a guest, an app or a transcript. */
function originsOf(
  incidents: readonly Incident[],
  entries: readonly Entry[],
  editors: readonly string[] = [],
): Pick<RecordRows, 'authors' | 'hasOutsideText'> {
  const authors = entries.flatMap(({ setBy, author }) => [setBy, personOf(author ?? '')])
  return {
    authors: [...new Set(compact([...authors, ...editors, ...incidents.map(({ author }) => author)]))],
    hasOutsideText:
      incidents.some(({ toldBy }) => toldBy === 'guest') ||
      entries.some(({ author }) => author && personOf(author) === undefined),
  }
}

/** Strips another incident's words for a postmortem, which gets published. Only a repeated outage keeps those that all may read. */
function forKeptText(row: Listed, { repeated }: EarlierRows, { viewer }: Reader): Listed {
  const isRepeated = repeated.some(({ review }) => review === row.incident.review)
  const entries = isRepeated ? row.entries.filter((entry) => isWorkspaces(viewer, entry)) : []
  return { ...row, incident: { ...row.incident, note: '' }, entries }
}

function loadEarlier({ view, isDraft, isKept }: Topic, reader: Reader): Promise<EarlierRows> | EarlierRows {
  if (view && isKept) return earlierForPostmortem(view, reader)
  return view && !isDraft ? earlierForAnswer(view, reader) : { ...NO_EARLIER, repeated: view?.repeated ?? [] }
}

const NO_ROWS = {
  slos: [],
  budgets: [],
  review: [],
  recalled: [],
  candidates: [],
  otherEntries: [],
  others: [],
  otherCount: 0,
  remarks: [],
} as const

export async function loadRecord(topic: Topic, reader: Reader<Context>): Promise<RecordRows> {
  const { store, workspace } = reader
  const { view, isDraft, isKept, message } = topic
  const recalled = isDraft ? NOTHING_RECALLED : await recallNotes(message, view?.review.id, reader)
  if (needsNoRecord(topic, reader)) {
    const remarks = compact([NOT_GIVEN, guestsNote(reader, topic)])
    return { ...NO_ROWS, recalled: recalled.rows, remarks, ...originsOf([], recalled.entries) }
  }
  const [slos, channel] = await Promise.all([loadRelevantSlos(topic, reader), isDraft ? [] : channelRows(reader)])
  const earlier = await loadEarlier(topic, reader)
  const relevant = await loadRelevantIncidents(slos, topic, earlier.repeated, reader)
  const listed = await asListed(relevant.incidents, reader, [...OF_OTHER_INCIDENTS, 'title'])
  const others = listed.map((row) => (isKept ? forKeptText(row, earlier, reader) : row))
  const incidents = [...(view?.incidents ?? []), ...others.map(({ incident }) => incident)]
  const otherEntries = others.flatMap((row) => row.entries)
  const entries = [...(view?.entries ?? []), ...(view?.unsorted ?? []), ...otherEntries]
  const [costs, editors, budgets] = await Promise.all([
    // A measured SLO's row has its burns, and each cost would be another look at Prometheus.
    loadCosts(inOrder(others.flatMap(({ incident, slo }) => (slo?.indicator ? [] : incident))), reader),
    store.use(materialQueries).editors(workspace, incidents),
    loadBudgetRows(slos, reader, topic),
  ])
  const setting = await loadSetting(
    { incidents, entries, costs: [...(view?.costs ?? []), ...costs] },
    reader,
    isDraft,
  )
  // A review's entries are only given once, however many incidents it has.
  const deduplicated = others.map((row, at) =>
    others.findIndex(({ incident }) => incident.review === row.incident.review) === at
      ? row
      : { ...row, entries: [] },
  )
  return {
    slos: slosOf(slos.focus),
    budgets,
    review: view ? reviewRows(view, setting) : [],
    restated: view && restatedRows(view, setting),
    recalled: [...earlier.rows, ...recalled.rows],
    candidates: earlier.candidates,
    others: deduplicated.map((row, at) => otherRow(row, at < MOST_WITH_ENTRIES, setting)),
    otherEntries,
    otherCount: relevant.count,
    remarks: compact([
      otherSlosText(slos, reader),
      otherPeriodText(topic, reader),
      guestsNote(reader, topic),
      !isDraft && (await actionsApartText(reader)),
      ...channel,
    ]),
    ...originsOf(incidents, [...entries, ...earlier.entries, ...recalled.entries], editors),
  }
}

/** All that a text for outsiders gets: one review's times, impacts and entries, and nothing of a budget. */
export function recordForOutsiders(view: View | undefined, reader: Reader): RecordRows {
  const setting = {
    reader,
    costs: [],
    badNews: [],
    history: NO_HISTORY,
    repeats: new Map(),
    postmortems: new Map(),
    waiting: new Map(),
  }
  const outages = (view?.incidents ?? []).flatMap((each) => [
    `${incidentName({ ...each, number: 0 }, reader)}${each.note && `: ${oneLine(each.note)}`}`,
    ...phaseLines(each, reader, false).map((line) => `  - ${line}`),
  ])
  const entries = view?.entries ?? []
  const review = compact([view?.title, ...outages, ...entries.map((entry) => entryRow(entry, setting))])
  const restated = view && restatedRows(view, setting)
  return { ...NO_ROWS, review, restated, ...originsOf(view?.incidents ?? [], entries) }
}
