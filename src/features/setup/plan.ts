// Works out and words what each step of the setup would do if the asker pressed its button now.

import { isPattern } from '../../assistant/watching/watch.ts'
import { worthWatching } from '../../assistant/watching/watch-many.ts'
import { OPEN } from '../../core/access/rules.ts'
import { type Call, homeCall } from '../../core/call.ts'
import { digestOf } from '../../core/shown.ts'
import { listText } from '../../lib/format/text.ts'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import { type Channel, isAmong, mayWatch, QUIZ, type Setup, scheduledAs } from './facts.ts'

export const STEPS = ['watch', 'policy', 'weekly', 'monthly', 'quiz'] as const
export type Step = (typeof STEPS)[number]

/** The channels in which each step would change something. The workspace's policy has `WORKSPACE` as its place. */
export type Plan = Readonly<Record<Step, readonly Channel[]>>

export const USUAL_MINIMUM = 25
export const USUAL_TIME = '09:00'

/** All of them are named before the press, and the next press takes the rest. */
const MOST_WATCHED_AT_ONCE = 30
const LOOKUP_WAITS_MS = 5000
const ALL_TEAMS: Channel = { place: WORKSPACE, name: '', label: 'all teams', isIn: true }

/** The incident channels and teams' channels to offer a watch for. It leaves out those where somebody has stopped one, or which a member has closed. */
export function unwatched({ turn, teams, here, publicChannels = [], watches, closed }: Setup): Channel[] {
  const { context, viewer, slos } = turn
  if (!mayWatch(context)) return []
  const patterns = watches.filter((each) => isPattern(each) && each.state === 'on').map(({ place }) => place)
  const hasOpenSlo = slos.some(({ shared }) => shared === OPEN)
  const suggested = hasOpenSlo ? worthWatching(publicChannels, patterns) : []
  const incidentChannels = suggested
    .filter((each) => !isAmong([...teams, ...closed.byChoice], each))
    .map((each) => publicChannels.find(({ place }) => place === each.place) ?? { ...each, label: each.place })
  const decided = watches.filter(({ state }) => state !== 'idle')
  const watchable = teams.filter(({ place }) => here !== undefined || place !== viewer.place)
  return [...incidentChannels, ...watchable].filter((each) => !isAmong(decided, each))
}

export const lackingPost = (setup: Setup, kind: string): Channel[] =>
  setup.teams.filter((team) => !isAmong(scheduledAs(setup, kind), team))

/** Whether a channel without SLOs gets the monthly report, which then covers all teams. */
export const hasCompanyReport = (setup: Setup): boolean =>
  scheduledAs(setup, monthlyPost.kind).some((each) => !isAmong(setup.teams, each))

/** Picks this channel for the report on all teams, if it has no SLOs and no other gets that report. Otherwise it's empty. */
function channelsForCompanyReport(setup: Setup): Channel[] {
  const { here, teams } = setup
  const isWanted = teams.length > 0 && !hasCompanyReport(setup)
  return here && isWanted && !isAmong(teams, here) ? [here] : []
}

/** Finds the channels in which the asker may post. If the platform doesn't say, an admin may in any public one, and a member in their own. */
async function mayPostAmong(places: readonly string[], { turn, isAdmin }: Setup): Promise<ReadonlySet<string>> {
  const { mayPostIn, ownChannels } = turn.context.asker
  if (places.length === 0 || (isAdmin && !mayPostIn)) return new Set(places)
  return (await ifAnswered(mayPostIn?.(places) ?? ownChannels?.(), LOOKUP_WAITS_MS)) ?? new Set()
}

/** Where to offer a policy: to an admin for all teams, or else for the asker's own team if it has none. */
function channelsForPolicy({ workspacePolicy, isAdmin, teams, turn }: Setup): Channel[] {
  if (workspacePolicy) return []
  if (isAdmin && turn.viewer.readsWorkspace) return [ALL_TEAMS]
  return teams.filter(({ place, policy }) => place === turn.viewer.place && !policy)
}

export const mayTakeSteps = ({ turn: { viewer } }: Setup): boolean => viewer.role === 'member' && !viewer.isPrivate

/** Works out the channels in which each step would change something, among those where the asker may take it. */
export async function planSteps(setup: Setup): Promise<Plan> {
  if (!mayTakeSteps(setup)) return { watch: [], policy: [], weekly: [], monthly: [], quiz: [] }
  const { here, turn } = setup
  const weekly = lackingPost(setup, weeklyPost.kind)
  const monthly = [...lackingPost(setup, monthlyPost.kind), ...channelsForCompanyReport(setup)]
  const quiz = here && scheduledAs(setup, QUIZ).length === 0 ? [here] : []
  // Somebody who may write in a thread may not always in its channel.
  const { place: askedIn } = turn.context.asker
  const elsewhere = [...weekly, ...monthly, ...quiz].map(({ place }) => place).filter((place) => place !== askedIn)
  const allowed = await mayPostAmong([...new Set(elsewhere)], setup)
  const mayPost = ({ place, isIn }: Channel): boolean => isIn && (place === askedIn || allowed.has(place))
  return {
    watch: unwatched(setup).slice(0, MOST_WATCHED_AT_ONCE),
    policy: channelsForPolicy(setup),
    weekly: weekly.filter(mayPost),
    monthly: monthly.filter(mayPost),
    quiz: quiz.filter(mayPost),
  }
}

/** The steps that would still change something. */
export const openSteps = (plan: Plan, among: readonly Step[] = STEPS): Step[] =>
  among.filter((step) => plan[step].length > 0)

const digestFor = (step: Step, plan: Plan): string => digestOf([step, ...plan[step].map(({ place }) => place)])

/** The digests that a button carries of what its steps would do. Each step has its own, so that taking one leaves the others' buttons good. */
export const termsOf = (steps: readonly Step[], plan: Plan): string =>
  steps.map((step) => digestFor(step, plan)).join('.')

/** Whether these steps would still do just what was named above their button. */
export const isAsNamed = (steps: readonly Step[], terms: string, plan: Plan): boolean =>
  steps.every((step) => terms.split('.').includes(digestFor(step, plan)))

export const stepsCall = (steps: readonly Step[], plan: Plan): Call =>
  homeCall('take-steps', { steps: steps.join(';'), terms: termsOf(steps, plan) })

export const MOST_NAMED = 6

/** Such as "a, b and 5 more". */
export const shortListText = (names: readonly string[], most = MOST_NAMED): string =>
  listText(names.length > most ? [...names.slice(0, most - 1), `${names.length - most + 1} more`] : names)

export function channelsText(channels: readonly Channel[], most = MOST_NAMED): string {
  const labels = channels.map(({ label }) => label)
  return shortListText(labels, most)
}

export const usualTimeText = (zone: string | undefined): string =>
  zone ? `${USUAL_TIME} ${zoneLabel(zone)}` : USUAL_TIME

/** What a step has the bot do from then on, to follow "I'll" or "I can". */
export const DOES: Readonly<Record<Step, (channels: readonly Channel[]) => string>> = {
  watch: (channels) => `watch ${channelsText(channels, channels.length)}`,
  policy: (channels) => `say no to a deploy below ${USUAL_MINIMUM}% of a budget left, for ${channelsText(channels)}`,
  weekly: (channels) => `post the error budgets on Mondays in ${channelsText(channels)}`,
  monthly: (channels) => `post last month's report on the 1st in ${channelsText(channels)}`,
  quiz: (channels) => `ask a quiz question on weekdays in ${channelsText(channels)}`,
}
