// Finds the causes that came back while an action from an earlier review was open, and words them. A report leads with those.

import { quoted } from '../core/refusal.ts'
import { compact } from '../core/reply.ts'
import { plural } from '../format/numbers.ts'
import { type History, wasOpenAt } from '../incidents/actions/history.ts'
import { lineText } from '../incidents/lines/json.ts'
import { incidentName } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import type { Line } from '../store/record.ts'
import type { Period } from '../values/budget-period.ts'
import { keywords } from '../values/keywords.ts'
import { dayText } from '../values/time.ts'
import { type CauseGroup, nameOfCause, type Told } from './recurring.ts'
import { namesText } from './scope.ts'

export interface Relapse {
  readonly kind: CauseGroup['kind']
  readonly cause: string
  /** Different words only seem to be the same cause. */
  readonly isSure: boolean
  /** The outage whose review has the actions. */
  readonly first: Told
  /** The period's outages during which one of those was open. */
  readonly again: readonly Told[]
  /** Those that are still open come first, and then those that name the cause. */
  readonly actions: readonly Line[]
}

const startOfTold = ({ row }: Told): number => startOf(row.incident)

function likeliestFirst(actions: readonly Line[], cause: string): Line[] {
  const words = new Set(keywords(cause))
  const namesCause = ({ text }: Line): number => Number(keywords(text).some((word) => words.has(word)))
  return actions.toSorted((a, b) => Number(a.isDone) - Number(b.isDone) || namesCause(b) - namesCause(a))
}

/** It goes by the earliest review that had an action open. */
function relapseOf({ kind, told }: CauseGroup, period: Period, history: History): Relapse | undefined {
  const ofPeriod = told.filter((each) => startOfTold(each) >= period.from)
  for (const first of told) {
    const all = first.row.lines.filter((line) => line.kind === 'action')
    const later = all.length > 0 ? ofPeriod.filter((each) => startOfTold(each) > startOfTold(first)) : []
    const wasOpen = (action: Line, during: Told): boolean => wasOpenAt(action, startOfTold(during), history)
    const again = later.filter((each) => all.some((action) => wasOpen(action, each)))
    if (again.length === 0) continue
    const { cause, wordings } = nameOfCause(kind, [first, ...again])
    const actions = all.filter((action) => again.some((each) => wasOpen(action, each)))
    return { kind, cause, isSure: wordings.length === 1, first, again, actions: likeliestFirst(actions, first.cause) }
  }
  return undefined
}

const isStillOpen = ({ actions }: Relapse): boolean => actions.some(({ isDone }) => !isDone)

/** Those that still need work come first, and then the most frequent. */
export const findRelapses = (groups: readonly CauseGroup[], period: Period, history: History): Relapse[] =>
  compact(groups.map((group) => relapseOf(group, period, history))).sort(
    (a, b) => Number(isStillOpen(b)) - Number(isStillOpen(a)) || b.again.length - a.again.length,
  )

export function relapsesTitle({ length }: readonly Relapse[]): string {
  const causes = length === 1 ? 'A cause' : plural(length, 'cause')
  return `${causes} came back while an action from last time was open`
}

const MOST_ACTIONS = 2

export const shownActions = ({ actions }: Relapse): readonly Line[] => actions.slice(0, MOST_ACTIONS)

/** Such as "“the disk filled up”: #4 on api (12 May), after #1 on api (7 Apr). Finish its action 1: rotate the logs (Ben, …)." */
export function relapseText(relapse: Relapse, reader: Reader, history: History): string {
  const { cause, isSure, first, again, actions } = relapse
  function outageText(told: Told): string {
    const details = compact([dayText(startOfTold(told), reader.clock), !isSure && quoted(told.cause, 100)])
    return `${incidentName(told.row.incident, reader)} (${details.join(', ')})`
  }
  function todoText(action: Line): string {
    const name = `action ${action.number} of #${first.row.incident.number}`
    const lead = action.isDone ? `Check that ${name} is enough` : `Finish ${name}`
    return `${lead}: ${lineText(action, reader, history)}.`
  }
  const name = isSure ? quoted(cause, 100) : `${cause}, it seems`
  const more = actions.length - MOST_ACTIONS
  return compact([
    `${name}: ${namesText(again.map(outageText))}, after ${outageText(first)}.`,
    ...shownActions(relapse).map(todoText),
    more > 0 && `${plural(more, 'more action was', 'more actions were')} open.`,
  ]).join(' ')
}
