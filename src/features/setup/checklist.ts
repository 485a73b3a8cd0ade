// /nines setup: a checklist of what's set up and what isn't, with a button for each next step.
//
// A row such as "Policy (to do): The workspace has none." has the button "Require 25%". facts.ts loads what's there, plan.ts works out
// what each button would do, items.ts and extras.ts word the rows, and take-steps.ts does it.

import { z } from 'zod'
import { homeCall } from '../../core/call.ts'
import { bold, buttons, compact, main, type Reply, type Row, rows, smallText, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import type { Policy } from '../slos/policies.ts'
import { actionsItem, alertsItem, approversItem, gateItem, modelItem, prometheusItem, zoneItem } from './extras.ts'
import { type Channel, loadSetup, mayWatch, QUIZ, type Setup, scheduledAs } from './facts.ts'
import {
  closedItem,
  type Item,
  type ItemOf,
  inviteItem,
  notJoined,
  policyItem,
  postsItem,
  quizItem,
  sloItem,
  upgradeItem,
  watched,
  watchItem,
} from './items.ts'
import { mayTakeSteps, openSteps, type Plan, planSteps, stepsCall, unwatched } from './plan.ts'

/** Channels by their ids, and patterns. */
const places = z.array(z.string())
const policy = z.strictObject({ minRatio: z.number().optional() }).nullable()

export const setupAnswer = z.strictObject({
  type: z.literal('setup'),
  /** No list has a private channel other than the asker's, and with `channel` it has no other channel at all. */
  covers: z.enum(['workspace', 'channel']),
  /** The steps that are left, in order. */
  left: z.array(z.string()),
  teams: z.array(
    z.strictObject({
      place: z.string(),
      name: z.string(),
      slos: z.array(z.string()),
      policy,
      tracker: z.boolean(),
      reminders: z.boolean(),
    }),
  ),
  /** The SLOs in sight whose channels aren't. */
  sharedSlos: z.array(z.string()),
  policy,
  watching: places,
  unwatched: places,
  notJoined: places,
  closedByUpgrade: places,
  closedByChoice: places,
  /** These three leave out what's paused. */
  weekly: places,
  monthly: places,
  quiz: places,
  zone: z.string().nullable(),
  model: z.string().nullable(),
  canWatch: z.boolean(),
  prometheus: z.boolean(),
})
type SetupAnswer = z.infer<typeof setupAnswer>

const placesOf = (channels: readonly Channel[]): string[] => channels.map(({ place }) => place)

function policyJson(shown: Policy | undefined): SetupAnswer['policy'] {
  if (!shown) return null
  return shown.minimum === null ? {} : { minRatio: shown.minimum / 100 }
}

function setupJson(setup: Setup, items: readonly Item[]): SetupAnswer {
  const { viewer, context } = setup.turn
  const running = (kind: string): string[] => placesOf(scheduledAs(setup, kind).filter(({ isPaused }) => !isPaused))
  return {
    type: 'setup',
    covers: viewer.readsWorkspace ? 'workspace' : 'channel',
    left: items.filter(({ isLeft }) => isLeft).map(({ id }) => id),
    teams: setup.teams.map((team) => ({
      place: team.place,
      name: team.name,
      slos: team.slos.map(({ name }) => name),
      policy: policyJson(team.policy),
      tracker: team.hasTracker,
      reminders: team.hasReminders,
    })),
    sharedSlos: setup.sharedSlos.map(({ name }) => name),
    policy: policyJson(setup.workspacePolicy),
    watching: placesOf(watched(setup)),
    unwatched: placesOf(unwatched(setup)),
    notJoined: placesOf(notJoined(setup)),
    closedByUpgrade: placesOf(setup.closed.byUpgrade),
    closedByChoice: placesOf(setup.closed.byChoice),
    weekly: running(weeklyPost.kind),
    monthly: running(monthlyPost.kind),
    quiz: running(QUIZ),
    zone: setup.zone ?? null,
    model: context.model?.name ?? null,
    canWatch: mayWatch(context),
    prometheus: setup.hasPrometheus,
  }
}

/** In the order in which to do them. */
const ITEMS: readonly ItemOf[] = [
  upgradeItem,
  sloItem,
  inviteItem,
  watchItem,
  policyItem,
  postsItem,
  quizItem,
  closedItem,
  zoneItem,
  modelItem,
  prometheusItem,
  alertsItem,
  actionsItem,
  gateItem,
  approversItem,
]

function headline({ closed, turn }: Setup, left: number): string {
  if (closed.byUpgrade.length > 0) return 'Open your public channels first.'
  if (left === 0) return turn.viewer.readsWorkspace ? "You're set up." : 'This channel is set up.'
  return `${plural(left, 'step is', 'steps are')} left${turn.viewer.readsWorkspace ? '' : ' in this channel'}.`
}

/** The small print under the checklist, which says what the asker can't see or do from here. */
function scopeText(setup: Setup): string {
  const { viewer, context } = setup.turn
  if (viewer.role !== 'member') return 'I only show you this channel, and setting up takes a member of the workspace.'
  if (!mayTakeSteps(setup)) return 'To take these steps, ask me outside this private thread.'
  if (context.asker.isAlone) return 'This only covers what you keep with me. Ask in a channel for your company.'
  if (!viewer.readsWorkspace) return 'This only covers this channel, because of who reads along.'
  return 'This leaves out other channels that are private or closed, and private SLOs. Ask there for theirs.'
}

function rowOf({ title, text: words, note, next, isLeft }: Item, setup: Setup): Row {
  const { context, viewer } = setup.turn
  const button = next && mayTakeSteps(setup) && context.button(next.label, next.call)
  return {
    text: spans(bold(`${title}${isLeft ? ' (to do)' : ''}: `), ...words),
    note: viewer.role === 'member' && note,
    buttons: [button],
  }
}

/** Renders the checklist with its to-dos first. After a step it only shows those, but the JSON always has all. */
export function checklist(setup: Setup, plan: Plan, { isAfterStep = false } = {}): Reply<SetupAnswer> {
  const inOrder = compact(ITEMS.map((itemOf) => itemOf(setup, plan)))
  const left = inOrder.filter(({ isLeft }) => isLeft)
  const items = [...left, ...inOrder.filter(({ isLeft }) => !isLeft)]
  const stepButtons = items.filter(({ next }) => next && next.call.form === 'take-steps')
  const offersAll = setup.teams.length > 0 && setup.closed.byUpgrade.length === 0 && stepButtons.length > 1
  const { button } = setup.turn.context
  const label = stepButtons.length === 2 ? 'Do both steps' : `Do all ${stepButtons.length} steps`
  const all = offersAll && button(label, stepsCall(openSteps(plan), plan))
  const shown = isAfterStep ? left : items
  return {
    blocks: [
      text(bold(headline(setup, left.length))),
      ...(shown.length > 0 ? [rows(shown.map((item) => rowOf(item, setup)))] : []),
      ...smallText(scopeText(setup)),
      ...buttons([main(all), isAfterStep && button('Show everything', homeCall('setup'))]),
    ],
    answer: setupJson(setup, items),
    again: homeCall('setup'),
  }
}

export const setup = subcommand({
  about: "What's set up and what's missing, with a button for each next step",
  assistant: { kind: 'read', usage: "(what's watched, connected or lacking)" },
  takesLong: true,
  options: {},
  example: '/nines setup',
  async run(_, context): Promise<Reply<SetupAnswer>> {
    const facts = await loadSetup(context)
    return checklist(facts, await planSteps(facts))
  },
})
