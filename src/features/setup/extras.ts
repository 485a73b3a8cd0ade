// The items of the setup's checklist that a company can do without: the operator's settings, and what teams tend to miss later.

import { sloCall } from '../../core/call.ts'
import { code, spans } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { UNSAID } from '../../values/kind.ts'
import { timeText } from '../../values/time-text.ts'
import { FOR_ALERTS, LIST, WHY_IGNORED } from '../help/tokens.ts'
import { NEVER_WAITS } from '../record/approvers.ts'
import { APPROVERS_EXAMPLE } from '../slos/policies.ts'
import { isAmong, mayWatch } from './facts.ts'
import { type ItemOf, typed } from './items.ts'
import { channelsText, mayTakeSteps } from './plan.ts'

const OPERATOR = 'Whoever runs me can set '
const NEEDS_API = spans('Whoever runs me has to set ', code('NINES_API_PORT'), ' for that.')

export const zoneItem: ItemOf = (setup) => {
  if (setup.zone !== undefined) return undefined
  return {
    id: 'zone',
    title: 'Time zone',
    text: spans("I don't know yours, so I'll ask before I schedule anything."),
    note: spans('Everybody sets their own, as in ', typed(setup, '/nines zone Europe/Berlin')),
  }
}

export const modelItem: ItemOf = ({ turn: { context } }) => {
  const { model } = context
  const item = { id: 'model', title: 'Language model' }
  if (!model)
    return {
      ...item,
      text: spans("I have none for this workspace, so I can't chat freely or watch channels."),
      note: spans(
        OPERATOR,
        code('NINES_MODEL'),
        ' and ',
        code('NINES_MODEL_WORKSPACES'),
        ', and for watching ',
        code('NINES_READ_THREADS=watch'),
      ),
    }
  const lacking = model.mayWrite ? 'NINES_READ_THREADS=watch' : 'NINES_MODEL_WRITING=1 and NINES_READ_THREADS=watch'
  return {
    ...item,
    text: spans(`I use ${model.name}.`, !mayWatch(context) && ' Watching channels is off.'),
    note: mayWatch(context) ? [] : spans(OPERATOR, code(lacking)),
  }
}

export const prometheusItem: ItemOf = (setup) => {
  const { hasPrometheus, teams, turn } = setup
  const item = { id: 'prometheus', title: 'Prometheus' }
  if (!hasPrometheus)
    return {
      ...item,
      text: spans('I have none for this workspace, so budgets go by the outages that people and alerts report.'),
      note: spans(OPERATOR, code(turn.context.prometheus ? 'PROMETHEUS_WORKSPACES' : 'PROMETHEUS_URL')),
    }
  const { slos } = turn
  const connected = slos.filter(({ indicator }) => indicator).length
  // Connecting saves an SLO where it's done, which would make a team of any other channel.
  const mayConnectHere = mayTakeSteps(setup) && (isAmong(teams, turn.viewer) || slos.length === 0)
  const isAllConnected = slos.length > 0 && connected === slos.length
  return {
    ...item,
    text: spans(
      slos.length > 0 ? `It measures ${connected} of ${plural(slos.length, 'SLO')}.` : 'It can measure your SLOs.',
    ),
    note: isAllConnected
      ? []
      : spans('To connect one, type ', typed(setup, '/slo discover'), " in its team's channel."),
    next: mayConnectHere && !isAllConnected && { label: 'Connect an SLO', call: sloCall('discover') },
  }
}

/** The row on tokens for alerts. It leaves out the name of an ignored alert, since a model may get this reply. */
export const alertsItem: ItemOf = (setup) => {
  const { alertTokens, turn } = setup
  // A direct chat gets no token, unless it's the console.
  const isOffered = turn.slos.length > 0 && setup.here
  if (!mayTakeSteps(setup) || (alertTokens.length === 0 && !isOffered)) return undefined
  const item = { id: 'alerts', title: 'Alerts' }
  if (alertTokens.length === 0)
    return {
      ...item,
      text: spans('Your monitoring can tell me of outages that nobody reports. This channel has no token for that.'),
      note: NEEDS_API,
      next: { label: 'Get a token for alerts', call: FOR_ALERTS },
    }
  const [latest] = alertTokens.toSorted((a, b) => (b.ignoredAt ?? 0) - (a.ignoredAt ?? 0))
  const { ignoredAt, ignoredFor } = latest ?? {}
  const ignored =
    ignoredAt &&
    ignoredFor &&
    ` I last ignored one ${timeText(ignoredAt, turn.clock)}, because ${WHY_IGNORED[ignoredFor]}.`
  return {
    ...item,
    text: spans(`This channel has ${plural(alertTokens.length, 'token')} for alerts.`, ignored || ''),
    next: { label: ignored ? 'Show the alert' : 'Show the tokens', call: LIST },
  }
}

export const actionsItem: ItemOf = (setup) => {
  const { teams } = setup
  if (teams.length === 0) return undefined
  const muted = teams.filter(({ hasReminders }) => !hasReminders)
  const untracked = teams.filter(({ hasTracker }) => !hasTracker)
  return {
    id: 'actions',
    title: 'Actions',
    text: spans(
      'I remind the owner of an action that has a due day',
      muted.length > 0 ? `, but reminders are off in ${channelsText(muted)}.` : '.',
    ),
    note:
      untracked.length > 0
        ? spans(`For links that open tickets, type `, typed(setup, '/slo tracker'), ` in ${channelsText(untracked)}.`)
        : [],
  }
}

export const approversItem: ItemOf = (setup) => {
  const { approvers, isAdmin, teams, turn } = setup
  if (teams.length === 0 || !turn.viewer.readsWorkspace) return undefined
  const item = { id: 'approvers', title: 'Approvers' }
  if (approvers.length > 0)
    return {
      ...item,
      text: spans(`A change that gives budget back waits for ${listText(approvers, 'or')}.`),
      note: spans(NEVER_WAITS),
    }
  return {
    ...item,
    text: spans('There are none, so a team can give itself budget back, such as by excluding an outage.'),
    note: spans(
      'An admin names them with ',
      typed(setup, APPROVERS_EXAMPLE),
      ', in the channel where I should ask them.',
    ),
    next: isAdmin && { label: 'Name approvers', call: sloCall('policy', { approvers: UNSAID, teams: 'all' }) },
  }
}

export const gateItem: ItemOf = (setup) => {
  if (setup.teams.length === 0 || setup.turn.viewer.role !== 'member') return undefined
  return {
    id: 'gate',
    title: 'Deploy gate',
    text: spans('A policy only stops a pipeline that asks me, with a token from ', typed(setup, '/nines token'), '.'),
    note: NEEDS_API,
  }
}
