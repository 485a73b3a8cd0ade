// /nines setup: a checklist of what's set up and what isn't, with a button for each next step.

import { homeCall } from '../../core/call.ts'
import { bold, buttons, compact, main, type Reply, type Row, rows, smallText, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { actionsItem, alertsItem, approversItem, gateItem, modelItem, prometheusItem, zoneItem } from './extras.ts'
import { loadSetup, type Setup } from './facts.ts'
import {
  closedItem,
  type Item,
  type ItemOf,
  inviteItem,
  policyItem,
  postsItem,
  quizItem,
  sloItem,
  upgradeItem,
  watchItem,
} from './items.ts'
import { type SetupAnswer, setupJson } from './json.ts'
import { mayTakeSteps, openSteps, type Plan, planSteps, stepsCall } from './plan.ts'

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

/** After a step, it only has the rows that are left to do. The JSON always has all. */
export function checklist(setup: Setup, plan: Plan, { isAfterStep = false } = {}): Reply<SetupAnswer> {
  const { left = [], others = [] } = Object.groupBy(
    compact(ITEMS.map((itemOf) => itemOf(setup, plan))),
    ({ isLeft }) => (isLeft ? 'left' : 'others'),
  )
  const items = [...left, ...others]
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
