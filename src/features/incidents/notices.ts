// Tells a team who has changed its figures or its actions from elsewhere, or settled its postmortem. Every saved change comes through here.
//
// Guests may read along there. So a notice is about that channel's own SLOs, and never says where the change was made.
// Nor does it tell them who made it in a closed place.

import { isFromHere, isWorkspaces } from '../../core/access/rules.ts'
import { isConfined, viewerOf } from '../../core/access/viewer.ts'
import { nobodyIn } from '../../core/asker.ts'
import { homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { type Button, buttons, compact, type Maybe, type Notice, type Span, spans, text } from '../../core/reply.ts'
import { anyReaderIn } from '../../core/schedule/any-reader.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { firstIdOf } from '../../store/entries.ts'
import type { BadNews, Change, Edit, Entry, Incident } from '../../store/record.ts'
import { editsOf } from '../record/confirmation.ts'
import { changesWaiver } from '../record/coverage.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { recordQueries } from '../record/queries.ts'
import {
  asSeenBy,
  hereOf,
  type IncidentEdit,
  openReader,
  type Reader,
  seesIncident,
  seesNews,
  sloOf,
} from '../record/reader.ts'
import { undoCall } from '../record/refs.ts'
import { changesOnly } from '../record/rows.ts'
import { balanceSpans } from '../slos/budget-text.ts'
import { tryBudget } from '../slos/load-budget.ts'
import { closedGateText, headlineOf } from './confirmation.ts'
import { verbOf } from './entries/confirmation.ts'
import { entryName, type IncidentsByReview } from './entries/describe.ts'

type ActionEdit = Edit<'line'> & { readonly before: Entry; readonly after: Entry }

const MOST_ACTIONS = 3
export const UNDO_LOGGING = 'Undo the logging'

/** What a change has that a team may have to hear of. */
interface TeamNews {
  readonly change: Change
  /** Tells who reads along in a channel. */
  readonly poster: Poster | undefined
  readonly actions: readonly ActionEdit[]
  /** The bad news that was dropped without a change to its incident. */
  readonly dropped: readonly BadNews[]
  /** The incidents of those two. */
  readonly incidents: readonly Incident[]
  /** Those whose postmortem was published. */
  readonly published: readonly Incident[]
}

/** Picks out the changed actions, dropped bad news and published postmortem of a change, and loads their incidents. */
async function loadTeamNews(
  change: Change,
  { asker: { workspace }, store }: Context,
  poster: Poster | undefined,
): Promise<TeamNews> {
  const actions = editsOf('line', change).filter(
    (edit): edit is ActionEdit =>
      edit.before?.kind === 'action' &&
      !!edit.after &&
      !changesOnly(edit.before, edit.after, ['review', 'number', 'sharedWith']),
  )
  const newsEdits = editsOf('incident', change).length > 0 ? [] : editsOf('news', change)
  const dropped = newsEdits.flatMap(({ before, after }) => (!after && before) || [])
  const queries = (await store()).use(recordQueries)
  const related = await Promise.all([
    actions.length > 0
      ? queries.find('incident', { workspace, review: actions.map(({ before }) => before.review) })
      : [],
    dropped.length > 0 ? queries.find('incident', { workspace, id: dropped.map(({ incident }) => incident) }) : [],
  ])
  const { review } = change.published ?? {}
  const published = review ? await queries.find('incident', { workspace, review, isRemoved: false }) : []
  return { change, poster, actions, dropped, incidents: related.flat(), published }
}

/** An edit that only tidies up, or whose one new value is hidden there, is no news. */
const isNews = ({ before, after }: IncidentEdit): boolean =>
  !before || !changesOnly(before, after, ['review', 'notedIn', 'toldBy', 'expiresAt', 'remindAt', 'postmortemWaiver'])

/** What has become of the incidents on each of the team's SLOs, and what's left of its budget. */
async function figureSpans({ change }: TeamNews, home: Reader): Promise<Span[][]> {
  const edits = editsOf('incident', change)
    .flatMap((edit) => asSeenBy(edit, home) ?? [])
    .filter(isNews)
  const bySlo = [...Map.groupBy(edits, ({ after }) => sloOf(after, home))]
  const paragraphs = bySlo.map(async ([slo, sloEdits]) => {
    if (!slo) return []
    const budget = await tryBudget(home, slo)
    const headline = headlineOf(sloEdits, { ...change, reason: '' }, home)
    return [...spans(`${headline}\n`, ...balanceSpans(budget), await closedGateText(sloEdits, budget, home))]
  })
  return Promise.all(paragraphs)
}

const isOnTeamsSlo = (incident: Incident, home: Reader): boolean =>
  !!sloOf(incident, home) && seesIncident(incident, home)

/** Whether a team hears of an edit: any change to an action that it wrote, or the dropping of another of its actions. */
function concernsTeam({ before, after }: ActionEdit, incidents: IncidentsByReview, home: Reader): boolean {
  const isOnOwnSlo = incidents.get(before.review)?.some((each) => isOnTeamsSlo(each, home)) ?? false
  const isDropped = after.isRemoved && !before.isRemoved
  if (isFromHere(home.viewer, before)) return isOnOwnSlo || (isDropped && home.slos.length > 0)
  return isOnOwnSlo && isDropped && isWorkspaces(home.viewer, before)
}

/** Whether only members read along in the reader's channel. False if the platform doesn't say. */
async function hasOnlyMembers({ viewer, store, clock }: Reader, poster: Poster | undefined): Promise<boolean> {
  const reader = poster && (await ifAnswered(anyReaderIn(viewer, { store, poster }, clock.now)))
  return reader !== undefined && !isConfined(reader)
}

/**
 * Tells a team of changes to its actions, such as "Closed #3, action 1: “add fencing”." Words from elsewhere are only quoted among
 * members.
 */
async function actionSentences({ change, actions, incidents, poster }: TeamNews, home: Reader): Promise<string[]> {
  const { viewer } = home
  const byReview: IncidentsByReview = Map.groupBy(incidents, ({ review }) => review)
  const notified = actions.filter((edit) => concernsTeam(edit, byReview, home))
  const mayQuote = notified.some(({ after }) => !isFromHere(viewer, after)) && (await hasOnlyMembers(home, poster))
  const isMoved = (entry: Entry): boolean =>
    editsOf('line', change).some(
      ({ before, after }) => !before && after?.kind === 'action' && firstIdOf(after) === firstIdOf(entry),
    )
  const sentences = notified.slice(0, MOST_ACTIONS).map((edit) => {
    const words = mayQuote || isFromHere(viewer, edit.after) ? `: ${quoted(edit.after.text, 200)}` : ''
    return `${isMoved(edit.before) ? 'Moved' : verbOf(edit)} ${entryName(edit.before, byReview, home)}${words}.`
  })
  return compact([
    ...sentences,
    notified.length > MOST_ACTIONS && `And ${plural(notified.length - MOST_ACTIONS, 'more action')}.`,
  ])
}

/**
 * Tells a team that bad news about its incidents was dropped. That news may have held the team's deploys. A place that takes back its
 * own isn't worth a post.
 */
function droppedSentences({ dropped, incidents }: TeamNews, home: Reader, from: string): string[] {
  return dropped.flatMap((news) => {
    const incident = incidents.find(({ id }) => id === news.incident)
    if (!incident || news.toldIn === from) return []
    if (!isOnTeamsSlo(incident, home) || !seesNews(news, incident, home)) return []
    return `Dropped the figures that were reported for ${incidentName(incident, home)} (${figuresText(news, home.clock)}).`
  })
}

/** Tells a team of its postmortems, such as "Waived the postmortem for #3." */
function postmortemSentences({ change, published }: TeamNews, home: Reader): string[] {
  const waivers = change.purpose === 'waiver' ? editsOf('incident', change).filter(changesWaiver) : []
  const decided = waivers.flatMap(({ after }) => after ?? [])
  const byVerb = {
    Published: published,
    Waived: decided.filter(({ postmortemWaiver }) => postmortemWaiver),
    'Stopped waiving': decided.filter(({ postmortemWaiver }) => !postmortemWaiver),
  }
  return Object.entries(byVerb).flatMap(([verb, all]) => {
    const names = all.filter((each) => isOnTeamsSlo(each, home)).map((each) => incidentName(each, home))
    return names.length > 0 ? `${verb} the postmortem for ${listText(names)}.` : []
  })
}

/** Whether a team's notice gets an Undo. An outage that has gone back to a closed place is out of the team's reach. */
function mayUndo({ edits }: Change, home: Reader): boolean {
  const member = { ...home, viewer: { ...home.viewer, readsWorkspace: true } }
  function goesOutOfReach({ before, after }: Edit<'incident'>): boolean {
    if (!before || !after || !isOnTeamsSlo(before, home)) return false
    return !after.isLogged && !seesIncident(after, member) && after.audience !== 'public'
  }
  return !editsOf('incident', { edits }).some(goesOutOfReach)
}

/** A notice's buttons: **Undo**, or **Read it** for a published postmortem. An Undo never takes a published postmortem back. */
function noticeButtons(change: Change, hasFigures: boolean, home: Reader): Maybe<Button>[] {
  const { published } = change
  const undo = (label: string): Maybe<Button> => mayUndo(change, home) && postButton(label, undoCall(change))
  if (!published) return [undo('Undo')]
  return [postButton('Read it', homeCall('read', { id: published.document })), hasFigures && undo(UNDO_LOGGING)]
}

/** Reads as a guest in that channel would. Its asker is whoever made the change, or nobody if they mustn't be named there. */
async function openHome(place: string, { poster }: TeamNews, context: Context): Promise<Reader> {
  const { workspace, now, person } = context.asker
  const asker = { ...nobodyIn({ workspace, place }, now), isConfined: true } as const
  const home = await openReader({ ...context, asker, thread: {}, channels: undefined })
  const mayName = home.viewer.open.has(hereOf(viewerOf(context.asker))) || (await hasOnlyMembers(home, poster))
  return { ...home, context: { ...home.context, asker: { ...asker, person: mayName ? person : '' } } }
}

function leadOf({ purpose }: Change, { context: { asker } }: Reader): string {
  // Whoever asked when the messages were read didn't make the change.
  if (purpose === 'reading') return 'From messages in another channel: '
  return asker.person ? `${mention(asker.person)}, from another channel: ` : 'From another channel: '
}

/** Writes one channel's notice of a change, as a guest there may read it. Undefined if nothing concerns that channel. */
async function noticeFor(place: string, teamNews: TeamNews, context: Context): Promise<Notice | undefined> {
  const home = await openHome(place, teamNews, context)
  const from = viewerOf(context.asker).place
  const others = [...(await actionSentences(teamNews, home)), ...droppedSentences(teamNews, home, from)].join(' ')
  const figures = (await figureSpans(teamNews, home)).filter(({ length }) => length > 0)
  const postmortem = spans(postmortemSentences(teamNews, home).join(' '))
  const paragraphs = [postmortem, ...figures, spans(others)].filter(({ length }) => length > 0)
  if (paragraphs.length === 0) return undefined
  const blocks = [
    text(leadOf(teamNews.change, home), ...paragraphs.flatMap((each, at) => spans(at > 0 && '\n', ...each))),
    ...buttons(noticeButtons(teamNews.change, figures.length > 0, home)),
  ]
  return { place, blocks, answer: { type: 'incident' } }
}

/** The notices of a change: one for each channel whose SLOs or actions it's about, apart from where it was made. */
export async function teamNotices(change: Change, context: Context, poster: Poster | undefined): Promise<Notice[]> {
  if (change.purpose === 'last-sign' || change.purpose === 'share-lines') return []
  const teamNews = await loadTeamNews(change, context, poster)
  const versions = editsOf('incident', change).flatMap(({ before, after }) => compact([before, after]))
  const onSlos = [...versions, ...teamNews.incidents, ...teamNews.published].filter(({ slo }) => slo !== null)
  const places = new Set([...onSlos.map(({ place }) => place), ...teamNews.actions.map(({ before }) => before.place)])
  places.delete(hereOf(viewerOf(context.asker)))
  return compact(await Promise.all([...places].map((place) => noticeFor(place, teamNews, context))))
}
