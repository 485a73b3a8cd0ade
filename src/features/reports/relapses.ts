// Finds the repeats that a report leads with, and words them: the recorded ones, and guessed ones if an earlier action was open.

import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { quoted } from '../../lib/refusal.ts'
import { keywords } from '../../lib/search/keywords.ts'
import type { Entry } from '../../store/record.ts'
import type { Period } from '../../values/budget-period.ts'
import { dayText } from '../../values/time.ts'
import { type History, wasOpenAt } from '../incidents/actions/history.ts'
import { entryText } from '../incidents/entries/describe.ts'
import { incidentName } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import { type CauseGroup, nameOfCause, type OutageWithCause } from './recurring.ts'
import { namesText } from './scope.ts'

export interface Relapse {
  readonly kind: CauseGroup['kind']
  readonly cause: string
  readonly isRecorded: boolean
  /** The outage that has come back. For a guess, it's the one whose review has the actions. */
  readonly first: OutageWithCause
  /** All that had this cause. */
  readonly told: readonly OutageWithCause[]
  /** The period's repeats. For a guess, only those during which an action was open. */
  readonly again: readonly OutageWithCause[]
  /** Those that are still open come first, and then those that name the cause. */
  readonly actions: readonly Entry[]
}

const startOfOutage = ({ row }: OutageWithCause): number => startOf(row.incident)

const actionsOf = ({ row }: OutageWithCause): Entry[] => row.entries.filter(({ kind }) => kind === 'action')

function likeliestFirst(actions: readonly Entry[], cause: string): Entry[] {
  const words = new Set(keywords(cause))
  const namesCause = ({ text }: Entry): number => Number(keywords(text).some((word) => words.has(word)))
  return actions.toSorted((a, b) => Number(a.isDone) - Number(b.isDone) || namesCause(b) - namesCause(a))
}

/** It goes by the earliest review that had an action open. */
function guessedRelapse(group: CauseGroup, period: Period, history: History): Relapse | undefined {
  const { told } = group
  const ofPeriod = told.filter((each) => startOfOutage(each) >= period.from)
  for (const first of told) {
    const all = actionsOf(first)
    const later = all.length > 0 ? ofPeriod.filter((each) => startOfOutage(each) > startOfOutage(first)) : []
    const wasOpen = (action: Entry, during: OutageWithCause): boolean =>
      wasOpenAt(action, startOfOutage(during), history)
    const again = later.filter((each) => all.some((action) => wasOpen(action, each)))
    if (again.length === 0) continue
    const { cause } = first
    const actions = all.filter((action) => again.some((each) => wasOpen(action, each)))
    return {
      ...group,
      cause,
      first,
      again,
      actions: likeliestFirst(actions, first.cause),
    }
  }
  return undefined
}

/** Its actions are those that are still open, and those that came too late for a repeat. */
function recordedRelapse(group: CauseGroup, period: Period, history: History): Relapse | undefined {
  const [first, ...later] = group.told
  const again = later.filter((each) => startOfOutage(each) >= period.from)
  if (!first || again.length === 0) return undefined
  const cameTooLate = (action: Entry, own: OutageWithCause): boolean =>
    again.some((each) => startOfOutage(each) > startOfOutage(own) && wasOpenAt(action, startOfOutage(each), history))
  const actions = group.told.flatMap((own) => actionsOf(own).filter((each) => !each.isDone || cameTooLate(each, own)))
  const { cause } = nameOfCause(group)
  return { ...group, cause, first, again, actions: likeliestFirst(actions, cause) }
}

const isStillOpen = ({ actions }: Relapse): boolean => actions.some(({ isDone }) => !isDone)

/** The recorded ones come first, then those that still need work, and then the most frequent. */
export const findRelapses = (groups: readonly CauseGroup[], period: Period, history: History): Relapse[] =>
  compact(groups.map((group) => (group.isRecorded ? recordedRelapse : guessedRelapse)(group, period, history))).sort(
    (a, b) =>
      Number(b.isRecorded) - Number(a.isRecorded) ||
      Number(isStillOpen(b)) - Number(isStillOpen(a)) ||
      b.again.length - a.again.length,
  )

export function relapsesTitle(relapses: readonly Relapse[]): string {
  const causes = relapses.length === 1 ? 'A cause' : plural(relapses.length, 'cause')
  const hasRecorded = relapses.some(({ isRecorded }) => isRecorded)
  return `${causes} came back${hasRecorded ? '' : ' while an action from last time was open'}`
}

/** The line that turns a guess into a fact. */
export const recordingLine = ({ first, again }: Relapse): string =>
  `/slo edit ${again[0]?.row.incident.number} repeats=${first.row.incident.number}`

const MOST_ACTIONS = 2

export const shownActions = ({ actions }: Relapse): readonly Entry[] => actions.slice(0, MOST_ACTIONS)

/** Such as "“the disk filled up”: #4 on api (12 May), after #1 on api (7 Apr). Finish its action 1: rotate the logs (Ben, …)." */
export function relapseText(relapse: Relapse, reader: Reader, history: History): string {
  const { cause, isRecorded, first, told, again, actions } = relapse
  function outageText(outage: OutageWithCause): string {
    const hasOwnCause = ![cause, ''].includes(outage.cause)
    const details = compact([dayText(startOfOutage(outage), reader.clock), hasOwnCause && quoted(outage.cause, 100)])
    return `${incidentName(outage.row.incident, reader)} (${details.join(', ')})`
  }
  function todoText(action: Entry): string {
    const own = told.find(({ row }) => row.incident.review === action.review) ?? first
    const name = `action ${action.number} of #${own.row.incident.number}`
    const lead = action.isDone ? `Check that ${name} is enough` : `Finish ${name}`
    return `${lead}: ${entryText(action, reader, history)}.`
  }
  const repeat = again.length === 1 ? ' repeats' : ' repeat'
  const more = actions.length - MOST_ACTIONS
  return compact([
    cause && `${quoted(cause, 100)}:`,
    `${namesText(again.map(outageText))}${isRecorded ? repeat : ', after'} ${outageText(first)}.`,
    ...shownActions(relapse).map(todoText),
    more > 0 && `${plural(more, 'more action was', 'more actions were')} open.`,
  ]).join(' ')
}
