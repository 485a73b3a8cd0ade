// Loads what a workspace has set up, as far as the asker may see it. A private channel is only in sight from inside.

import { isPattern } from '../../assistant/watching/watch.ts'
import { mayRead, reachBeyond } from '../../core/access/rules.ts'
import type { Context } from '../../core/context.ts'
import { isAdmin } from '../../core/people.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { watchQueries } from '../../store/queries/watches.ts'
import type { PlaceRow, SloRow, TokenRow, WeeklyRow } from '../../store/schema.ts'
import type { ScheduleRow } from '../../store/schema-quiz.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { type Db, table } from '../../store/table.ts'
import { approversOf } from '../record/approvers.ts'
import type { Turn } from '../record/confirmation.ts'
import { openReader } from '../record/reader.ts'
import type { Policy } from '../slos/policies.ts'

/** These know nothing of who may see a row. */
export const setupQueries = (db: Db) => ({
  publicPlaces: (workspace: string): Promise<PlaceRow[]> =>
    table(db, 'places').select({ workspace, visibility: 'public' }).orderBy('name').execute(),
  posts: (workspace: string): Promise<WeeklyRow[]> => table(db, 'weeklyPosts').select({ workspace }).execute(),
  quizzes: (workspace: string): Promise<ScheduleRow[]> => table(db, 'schedules').select({ workspace }).execute(),
  /** False if the channel has that post already. */
  addPost: async (row: WeeklyRow): Promise<boolean> => (await table(db, 'weeklyPosts').add(row)) > 0,
})

/** A large workspace's list has many pages. */
const LIST_WAITS_MS = 8000

export interface Channel extends FoundChannel {
  /** What replies call it, such as "#pay" or "this channel". */
  readonly label: string
}

/** A channel that has SLOs. */
export interface Team extends Channel {
  readonly slos: readonly SloRow[]
  readonly policy: Policy | undefined
  readonly hasTracker: boolean
  readonly hasReminders: boolean
}

/** A weekly post, a monthly one or a quiz. */
interface Scheduled extends Channel {
  readonly kind: string
  readonly isPaused: boolean
}

export interface Setup {
  readonly turn: Turn
  readonly isAdmin: boolean
  /** The asker's. */
  readonly zone: string | undefined
  /** Undefined in a direct chat. */
  readonly here: Channel | undefined
  /** Why the bot can't post here, if that's so. */
  readonly barred: string | undefined
  /** Undefined if the platform hasn't listed them, or the asker only gets their own channel. */
  readonly publicChannels: readonly Channel[] | undefined
  readonly teams: readonly Team[]
  /** Those in sight whose channels aren't. */
  readonly sharedSlos: readonly SloRow[]
  /** The public channels that have stayed closed since the upgrade to 3.0, and those that a member has closed. */
  readonly closed: { readonly byUpgrade: readonly Channel[]; readonly byChoice: readonly Channel[] }
  readonly workspacePolicy: Policy | undefined
  /** Their mentions. */
  readonly approvers: readonly string[]
  readonly watches: readonly (Channel & Pick<WatchRow, 'state' | 'pattern'>)[]
  readonly scheduled: readonly Scheduled[]
  readonly hasPrometheus: boolean
  /** This channel's. */
  readonly alertTokens: readonly TokenRow[]
}

export const QUIZ = 'quiz'

interface Directory {
  /** Whether the asker may learn its name. */
  isNamed(place: string): boolean
  /** Whether they may read its settings too. */
  isInSight(place: string): boolean
  channel(place: string): Channel
}

/** Names channels, and says which of them the asker may see, from those in the store (`known`) and the platform's (`listed`). */
function directoryOf(
  known: readonly Pick<PlaceRow, 'place' | 'name'>[],
  listed: readonly FoundChannel[],
  barred: string | undefined,
  { viewer, context }: Turn,
): Directory {
  const names = new Map([...known, ...listed].map(({ place, name }) => [place, name]))
  const outside = new Set(listed.flatMap(({ place, isIn }) => (isIn ? [] : place)))
  const hereLabel = context.asker.direct ? 'this chat' : 'this channel'
  return {
    isNamed: (place) => names.has(place) || (place === viewer.place && mayRead(viewer, { place })),
    isInSight: (place) => (names.has(place) || place === viewer.place) && mayRead(viewer, { place }),
    channel(place) {
      const name = names.get(place) ?? ''
      if (place === viewer.place) return { place, name, label: hereLabel, isIn: !barred && !context.asker.cannotPost }
      return { place, name, label: isPattern({ place }) ? place : `#${name}`, isIn: !outside.has(place) }
    },
  }
}

const isSet = ({ text, minimum }: Policy): boolean => text !== null || minimum !== null

/** Groups the SLOs by their channels into teams, each with its policy, tracker and reminders. */
async function loadTeams(
  { isInSight, channel }: Directory,
  { queries, workspace, slos }: Turn,
): Promise<Pick<Setup, 'teams' | 'sharedSlos' | 'workspacePolicy' | 'approvers'>> {
  const { own = [], shared = [] } = Object.groupBy(slos, ({ place }) => (isInSight(place) ? 'own' : 'shared'))
  const byTeam = Map.groupBy(own, ({ place }) => place)
  const places = [...byTeam.keys()]
  const [policies, trackers, muted] = await Promise.all([
    queries.policies(workspace, [WORKSPACE, ...places]),
    queries.find('tracker', { workspace, place: places }),
    queries.find('muted', { workspace, place: places }),
  ])
  const policyOf = (place: string): Policy | undefined => policies.find((each) => each.place === place && isSet(each))
  const teams = [...byTeam].map(([place, ofTeam]) => ({
    ...channel(place),
    slos: ofTeam,
    policy: policyOf(place),
    hasTracker: trackers.some((each) => each.place === place),
    hasReminders: !muted.some((each) => each.place === place),
  }))
  return {
    teams: teams.toSorted((a, b) => a.name.localeCompare(b.name)),
    sharedSlos: shared,
    workspacePolicy: policyOf(WORKSPACE),
    approvers: policies.flatMap(approversOf),
  }
}

/** Finds the public channels that are closed, and splits them by whether the upgrade or a member has closed them. */
async function loadClosed(known: readonly PlaceRow[], { channel }: Directory, turn: Turn): Promise<Setup['closed']> {
  const { queries, workspace, viewer } = turn
  const upgraded = new Set(
    (await queries.find('sharing', { workspace, state: 'upgraded' })).map(({ place }) => place),
  )
  const closed = known.filter(({ place }) => !viewer.open.has(place)).map(({ place }) => channel(place))
  const { byUpgrade = [], byChoice = [] } = Object.groupBy(closed, ({ place }) =>
    upgraded.has(place) ? 'byUpgrade' : 'byChoice',
  )
  return { byUpgrade, byChoice }
}

async function loadScheduled({ isInSight, channel }: Directory, { store, workspace }: Turn): Promise<Scheduled[]> {
  const { posts, quizzes } = store.use(setupQueries)
  const [ofPosts, ofQuizzes] = await Promise.all([posts(workspace), quizzes(workspace)])
  return [...ofPosts, ...ofQuizzes.map((row) => ({ ...row, kind: QUIZ }))]
    .filter(({ place }) => isInSight(place))
    .map(({ place, kind, nextAt }) => ({ ...channel(place), kind, isPaused: nextAt === null }))
}

async function loadWatches({ isNamed, channel }: Directory, turn: Turn): Promise<Setup['watches']> {
  const { store, workspace, viewer } = turn
  return (await store.use(watchQueries).all(workspace))
    .filter((watch) => (isPattern(watch) ? viewer.readsWorkspace : isNamed(watch.place)))
    .map(({ place, state, pattern }) => ({ ...channel(place), state, pattern }))
}

/** Loads all that the checklist shows, in a fixed number of queries and with one list of channels from the platform. */
export async function loadSetup(context: Context): Promise<Setup> {
  const { asker, channels, prometheus } = context
  const turn = await openReader(context)
  const { viewer, workspace, store } = turn
  const seesOthers = viewer.readsWorkspace && reachBeyond(viewer)
  const [known, listed, barred, zone, manages] = await Promise.all([
    seesOthers ? store.use(setupQueries).publicPlaces(workspace) : [],
    seesOthers
      ? ifAnswered(channels?.lastListed?.(workspace) ?? channels?.find?.(workspace, ''), LIST_WAITS_MS)
      : undefined,
    ifAnswered(asker.barred?.()),
    context.zones.get(),
    isAdmin(asker),
  ])
  const directory = directoryOf(known, listed ?? [], barred, turn)
  const [teams, closed, scheduled, watches, tokens] = await Promise.all([
    loadTeams(directory, turn),
    loadClosed(known, directory, turn),
    loadScheduled(directory, turn),
    loadWatches(directory, turn),
    store.tokens.list({ workspace, place: viewer.place }, turn.now),
  ])
  return {
    turn,
    isAdmin: manages,
    zone,
    here: asker.direct ? undefined : directory.channel(viewer.place),
    barred,
    publicChannels: listed?.map(({ place }) => directory.channel(place)).sort((a, b) => a.name.localeCompare(b.name)),
    ...teams,
    closed,
    watches,
    scheduled,
    alertTokens: tokens.filter(({ scope }) => scope === 'alerts'),
    hasPrometheus: Boolean(unlessRefused(() => prometheus?.(workspace))),
  }
}

export const scheduledAs = ({ scheduled }: Setup, kind: string): Scheduled[] =>
  scheduled.filter((each) => each.kind === kind)

export const isAmong = (channels: readonly Pick<Channel, 'place'>[], { place }: Pick<Channel, 'place'>): boolean =>
  channels.some((each) => each.place === place)

/** Whether the operator's settings allow watching. */
export const mayWatch = ({ model, messageReader }: Context): boolean =>
  model?.mayWrite === true && messageReader?.watcher.isOn === true
