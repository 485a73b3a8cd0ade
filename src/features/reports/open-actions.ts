// Loads the open actions that a report or a post tells of.

import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Entry, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { loadHistory, slipOf } from '../incidents/actions/history.ts'
import { byDueDay, loadActionsOn, othersFor } from '../incidents/actions/load.ts'
import { entryText, isOverdue, onePerService, seenIncidentsOf } from '../incidents/entries/describe.ts'
import { incidentName } from '../record/describe.ts'
import { actionsElsewhereText } from '../record/gaps.ts'
import type { Reader } from '../record/reader.ts'

export interface ListedAction extends Pick<Entry, 'id' | 'due' | 'place'> {
  readonly words: string
}

/** No action is in two lists, and each has the earliest due first. */
export interface OpenActions {
  readonly count: number
  readonly overdue: readonly ListedAction[]
  /** One that keeps getting a later day, or has lost its day, is never overdue. */
  readonly postponed: readonly ListedAction[]
  /** They lack an owner or a day, so nobody is reminded of them. */
  readonly unplanned: readonly ListedAction[]
  /** Those that they came from. */
  readonly incidents: readonly Incident[]
  /** Tells of those that can't be read here. Empty if there are none. */
  readonly elsewhere: string
}

/** Loads the open actions of these SLOs' reviews. `withOwn` adds any other that a team's channel wrote, or all for the workspace. */
export async function loadOpenActions(
  reader: Reader,
  slos: readonly SloRow[],
  { withOwn }: { readonly withOwn: boolean },
): Promise<OpenActions> {
  const others = withOwn ? othersFor(slos, reader) : 'none'
  const { actions: open, incidents } = await loadActionsOn(slos, others, { isDone: false }, reader)
  const [history, elsewhere] = await Promise.all([loadHistory(open, reader), actionsElsewhereText(slos, reader)])
  const sloIds = new Set<string | null>(slos.map(({ id }) => id))
  const incidentsOf = (action: Entry): Incident[] =>
    seenIncidentsOf(action, incidents, reader).filter(({ slo }) => sloIds.has(slo))
  function stateOf(action: Entry): 'overdue' | 'postponed' | 'unplanned' | 'onTime' {
    if (isOverdue(action, reader)) return 'overdue'
    const slip = slipOf(action, history)
    if (slip && (action.due === null || action.due > slip.firstDue)) return 'postponed'
    return action.owner === null || action.due === null ? 'unplanned' : 'onTime'
  }
  const nameWithoutIncident = ({ review, number }: Entry): string =>
    incidents.has(review) ? '' : `Action ${number}: `
  function asListedAction(action: Entry): ListedAction {
    const names = listText(onePerService(incidentsOf(action), reader).map((each) => incidentName(each, reader)))
    const name = names ? `${names}, action ${action.number}: ` : nameWithoutIncident(action)
    return { ...action, words: `${name}${entryText(action, reader, history)}` }
  }
  const { overdue = [], postponed = [], unplanned = [] } = Object.groupBy(open.toSorted(byDueDay), stateOf)
  return {
    count: open.length,
    overdue: overdue.map(asListedAction),
    postponed: postponed.map(asListedAction),
    unplanned: unplanned.map(asListedAction),
    incidents: open.flatMap(incidentsOf),
    elsewhere,
  }
}

/** Such as "2 are overdue and 1 was postponed". Empty if all are on time. */
export function slippingText({ overdue, postponed, unplanned }: OpenActions, { withNoun = false } = {}): string {
  const counts = [
    { count: overdue.length, one: 'is overdue', many: 'are overdue' },
    { count: postponed.length, one: 'was postponed', many: 'were postponed' },
    { count: unplanned.length, one: 'lacks an owner or a day', many: 'lack an owner or a day' },
  ].filter(({ count }) => count > 0)
  const clauses = counts.map(({ count, one, many }, at) =>
    withNoun && at === 0 ? plural(count, `action ${one}`, `actions ${many}`) : plural(count, one, many),
  )
  return listText(clauses)
}
