// The items of the setup's checklist that people can take care of in chat. Each says what's there, and what its button would do.

import { isPattern } from '../../assistant/watching/watch.ts'
import { isWorthWatching } from '../../assistant/watching/watch-many.ts'
import { type Call, homeCall, sloCall } from '../../core/call.ts'
import { code, compact, type Maybe, type Span, spans, type Text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import type { Policy } from '../slos/policies.ts'
import { type Channel, isAmong, mayWatch, QUIZ, type Setup, scheduledAs, type Team } from './facts.ts'
import {
  channelsText,
  DOES,
  hasCompanyReport,
  lackingPost,
  MOST_NAMED,
  openSteps,
  type Plan,
  type Step,
  shortListText,
  stepsCall,
  USUAL_MINIMUM,
  unwatched,
  usualTimeText,
} from './plan.ts'
import { TRACK_EXAMPLE } from './track.ts'

export interface Item {
  /** Its name in JSON. */
  readonly id: string
  readonly title: string
  /** Somebody in the chat still has to do something about it. */
  readonly isLeft?: boolean
  readonly text: Text
  readonly note?: Text
  readonly next?: Maybe<{ readonly label: string; readonly call: Call }>
}

/** Undefined if there's nothing to say. */
export type ItemOf = (setup: Setup, plan: Plan) => Item | undefined

export const typed = ({ turn }: Setup, line: string): Span => code(turn.context.typed(line))

/** The button that takes these steps. There's none if they would change nothing. */
function stepButton(label: string, steps: readonly Step[], plan: Plan): Item['next'] {
  const open = openSteps(plan, steps)
  return open.length > 0 && { label, call: stepsCall(open, plan) }
}

export const upgradeItem: ItemOf = (setup) => {
  const { closed, isAdmin, turn } = setup
  if (closed.byUpgrade.length === 0) return undefined
  const openOne = isAmong(closed.byUpgrade, turn.viewer) && {
    label: 'Open this channel',
    call: sloCall('share', { what: 'reviews' }),
  }
  const rank = (channel: Channel): number => (isAmong(watched(setup), channel) ? 0 : 1)
  const watchedFirst = closed.byUpgrade.toSorted((a, b) => rank(a) - rank(b))
  return {
    id: 'closed',
    title: 'Closed since the upgrade',
    isLeft: true,
    text: spans(
      `${channelsText(watchedFirst)}. Causes and actions that are written there reach no other channel, so teams miss them. SLOs there may be hidden from this list.`,
    ),
    note: spans(
      'An admin opens them all with ',
      typed(setup, '/slo share all'),
      ', and any member can open one with ',
      typed(setup, '/slo share reviews'),
      ' there.',
    ),
    next: isAdmin ? { label: 'Open them', call: sloCall('share', { what: 'all' }) } : openOne,
  }
}

/** Such as "checkout and refunds in #pay; search in #search." With many teams it only counts the SLOs. */
function teamsText(teams: readonly Team[]): string {
  const count = teams.reduce((sum, { slos }) => sum + slos.length, 0)
  if (teams.length > MOST_NAMED) return `${plural(count, 'SLO')} in ${teams.length} teams: ${channelsText(teams)}.`
  const byTeam = teams.map(({ slos, label }) => {
    const names = slos.map(({ name }) => name)
    return `${shortListText(names, 4)} in ${label}`
  })
  return `${byTeam.join('; ')}.`
}

/** The open channels that the bot is in, and that may be a team's. */
function withoutSlo(setup: Setup): Channel[] {
  const { publicChannels = [], teams, closed } = setup
  const accounted = [...teams, ...closed.byUpgrade, ...closed.byChoice, ...scheduledAs(setup, monthlyPost.kind)]
  return publicChannels.filter((each) => each.isIn && !isAmong(accounted, each) && !isWorthWatching(each.name))
}

export const sloItem: ItemOf = (setup) => {
  const { teams, sharedSlos, closed, here, turn } = setup
  const hasNone = turn.slos.length === 0
  const lackingSlo = hasNone ? [] : withoutSlo(setup)
  const shared = shortListText(sharedSlos.map(({ name }) => name))
  const how = spans("Each team saves its own. In a team's channel, type ", typed(setup, TRACK_EXAMPLE))
  const mayAddHere = here !== undefined && !isAmong(teams, here) && !isWorthWatching(here.name)
  return {
    id: 'slos',
    title: 'SLOs',
    isLeft: hasNone && closed.byUpgrade.length === 0,
    text: hasNone
      ? spans('I see none from here. ', ...how)
      : spans(compact([teams.length > 0 && teamsText(teams), shared && `Other channels share ${shared}.`]).join(' ')),
    note: spans(lackingSlo.length > 0 && `I see no SLO in ${channelsText(lackingSlo)}. `, ...(hasNone ? [] : how)),
    next: mayAddHere && { label: 'Add SLOs here', call: homeCall('track') },
  }
}

/** The teams' channels and the incident channels that the bot isn't in. */
export function notJoined({ teams, publicChannels = [], turn }: Setup): Channel[] {
  const lasting = publicChannels.filter(({ name }) => isWorthWatching(name) && !/\d/.test(name))
  const all = [...teams, ...lasting.filter((each) => !isAmong(teams, each))]
  return all.filter(({ place, isIn }) => !isIn && place !== turn.viewer.place)
}

export const inviteItem: ItemOf = (setup, plan) => {
  const joins = setup.turn.context.channels?.join !== undefined
  const missing = notJoined(setup).filter((each) => !(joins && isAmong(plan.watch, each)))
  const sentences = compact([
    setup.barred,
    missing.length > 0 && `Add me to ${channelsText(missing)}. Until then I can't post there, or hear a mention.`,
  ])
  if (sentences.length === 0) return undefined
  return { id: 'invite', title: 'Channels', isLeft: true, text: spans(sentences.join(' ')) }
}

/** The channels and patterns whose watch is in this state, without the channels that a pattern has found. */
export const watched = ({ watches }: Setup, state: 'on' | 'new' = 'on'): Channel[] =>
  watches.filter((watch) => watch.state === state && watch.pattern === null)

/** The small print of the row on watching: what the offered watches would mean, and which channels may be missing. */
function watchNote(setup: Setup, offered: readonly Channel[]): Text {
  const { watches, teams, publicChannels, turn } = setup
  const stopped = watches.filter(({ state, pattern }) => !pattern && (state === 'barred' || state === 'off'))
  const holdsAll = offered.some((each) => isPattern(each) || !isAmong(teams, each))
  return spans(
    offered.length > 0 &&
      `Each gets one notice, and what people write there then goes to ${turn.context.model?.name}. `,
    holdsAll &&
      "In a channel without SLOs, an outage that fits none and unread messages block every team's deploys. ",
    stopped.length > 0 && `Somebody has stopped watching in ${channelsText(stopped)}. `,
    !publicChannels &&
      turn.viewer.readsWorkspace &&
      "I couldn't list your channels, so incident channels may be missing. ",
    'Add any other with ',
    typed(setup, '/slo watch #name'),
  )
}

export const watchItem: ItemOf = (setup, plan) => {
  const { context, slos } = setup.turn
  const current = watched(setup)
  if (!mayWatch(context) && current.length === 0) return undefined
  const beginning = watched(setup, 'new')
  const left = unwatched(setup).length
  const status = mayWatch(context)
    ? current.length > 0 && `I watch ${channelsText(current)}.`
    : `I can't read ${channelsText(current)} any more with the settings that I have.`
  const sentences = compact([
    status,
    beginning.length > 0 && `I'm about to begin in ${channelsText(beginning)}.`,
    plan.watch.length > 0 && `I can ${DOES.watch(plan.watch)}, and keep the record from the messages there.`,
    plan.watch.length > 0 && left > plan.watch.length && `After that I'll offer ${left - plan.watch.length} more.`,
  ])
  const nothing =
    slos.length === 0
      ? "Once I see an SLO, I can keep the record from your channels' messages."
      : 'I see no watch from here.'
  return {
    id: 'watch',
    title: 'Watching',
    isLeft: left > 0,
    text: spans(sentences.join(' ') || nothing),
    note: slos.length > 0 && mayWatch(context) ? watchNote(setup, plan.watch) : [],
    next: stepButton('Watch them', ['watch'], plan),
  }
}

const minimumText = ({ minimum }: Policy): string => (minimum === null ? 'no minimum' : `${minimum}%`)

function workspacePolicyText({ minimum }: Policy): string {
  return minimum === null
    ? "The workspace's has no minimum, so no team gets a yes to a deploy."
    : `Every team needs ${minimum}% of a budget left for a deploy.`
}

export const policyItem: ItemOf = (setup, plan) => {
  const { teams, workspacePolicy } = setup
  const teamPolicies = teams.flatMap(({ label, policy }) => (policy ? `${label} (${minimumText(policy)})` : []))
  const isUnbound = !workspacePolicy && (teams.length === 0 || teamPolicies.length < teams.length)
  const sentences = compact([
    workspacePolicy ? workspacePolicyText(workspacePolicy) : 'The workspace has none.',
    teamPolicies.length > 0 && `Teams have their own in ${shortListText(teamPolicies)}.`,
    isUnbound && 'A team without one may deploy until its budget is spent.',
    isUnbound && plan.policy.length > 0 && `I can ${DOES.policy(plan.policy)}.`,
  ])
  const isLeft = isUnbound || workspacePolicy?.minimum === null
  const how = spans(
    'An admin sets any minimum with ',
    typed(setup, '/slo policy min=10 teams=all'),
    ', and a team can set a stricter one in its channel.',
  )
  return {
    id: 'policy',
    title: 'Policy',
    isLeft,
    text: spans(sentences.join(' ')),
    note: isLeft ? how : [],
    next: stepButton(`Require ${USUAL_MINIMUM}%`, ['policy'], plan),
  }
}

/** Says where a post goes and where it's paused, such as "The weekly post goes to #pay." */
function scheduledText(what: string, kind: string, setup: Setup): string[] {
  const { on = [], paused = [] } = Object.groupBy(scheduledAs(setup, kind), (each) =>
    each.isPaused ? 'paused' : 'on',
  )
  return compact([
    on.length > 0 && `${what} goes to ${channelsText(on)}.`,
    paused.length > 0 && `${what} is paused in ${channelsText(paused)}.`,
  ])
}

/** The small print of the row on posts, which mostly says why some channels aren't offered one. */
function postsNote(setup: Setup, plan: Plan): Text {
  const lacking = [...lackingPost(setup, weeklyPost.kind), ...lackingPost(setup, monthlyPost.kind)]
  const offered = [...plan.weekly, ...plan.monthly]
  const waiting = setup.teams.filter((team) => isAmong(lacking, team) && !isAmong(offered, team))
  const { outOfReach = [], notIn = [] } = Object.groupBy(waiting, ({ isIn }) => (isIn ? 'outOfReach' : 'notIn'))
  const offersCompanyReport = plan.monthly.some((each) => !isAmong(setup.teams, each))
  const lacksCompanyReport = setup.teams.length > 1 && !hasCompanyReport(setup) && !offersCompanyReport
  return spans(
    offersCompanyReport && "This channel's report covers all teams. ",
    lacksCompanyReport && 'For a report on all teams, run the setup in a channel without SLOs. ',
    outOfReach.length > 0 &&
      `For ${channelsText(outOfReach)}, a member has to run the setup there, since I can't tell that you may post there. `,
    notIn.length > 0 && `I'll offer them for ${channelsText(notIn)} once I can post there. `,
    ...(plan.weekly.length > 0
      ? ['A channel can pick another time with ', typed(setup, '/slo weekly fri 15:00')]
      : []),
  )
}

export const postsItem: ItemOf = (setup, plan) => {
  const offers = openSteps(plan, ['weekly', 'monthly']).map((step) => DOES[step](plan[step]))
  const sentences = compact([
    ...scheduledText('The weekly post', weeklyPost.kind, setup),
    ...scheduledText('The monthly report', monthlyPost.kind, setup),
    offers.length > 0 && `At ${usualTimeText(setup.zone)}, I can ${offers.join(', and ')}.`,
  ])
  const hasTeams = setup.teams.length > 0
  const nothing = hasTeams
    ? 'I see none from here.'
    : "Once I see a team's SLO, I can post its budgets and its report."
  return {
    id: 'posts',
    title: 'Weekly and monthly posts',
    isLeft: offers.length > 0 || [weeklyPost, monthlyPost].some(({ kind }) => lackingPost(setup, kind).length > 0),
    text: spans(sentences.join(' ') || nothing),
    note: hasTeams ? postsNote(setup, plan) : [],
    next: stepButton('Start the posts', ['weekly', 'monthly'], plan),
  }
}

export const quizItem: ItemOf = (setup, plan) => {
  const current = scheduledText('A daily question', QUIZ, setup)
  const offer = plan.quiz.length > 0 && `At ${usualTimeText(setup.zone)}, I can ${DOES.quiz(plan.quiz)}.`
  return {
    id: 'quiz',
    title: 'Quiz',
    isLeft: current.length === 0 && setup.turn.viewer.readsWorkspace,
    text: spans(current.join(' ') || offer || 'I see none from here.'),
    note:
      current.length > 0
        ? []
        : spans('Any channel can have its own with ', typed(setup, '/quiz daily 09:00 weekdays')),
    next: stepButton('Start the quiz', ['quiz'], plan),
  }
}

export const closedItem: ItemOf = (setup) => {
  const { byChoice } = setup.closed
  if (byChoice.length === 0) return undefined
  return {
    id: 'closed-by-choice',
    title: 'Closed channels',
    text: spans(`Members have closed ${channelsText(byChoice)}, so what's written there stays there.`),
    note: spans('A member there can open one with ', typed(setup, '/slo share reviews')),
  }
}
