// Finds the causes that came back: those that people have recorded, and otherwise those that are clearly alike.
//
// A report leads with the relapses: the recorded repeats, and guessed ones during which an action from last time was open.

import { compact } from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { createPause } from '../../lib/runtime/jobs.ts'
import { keywords } from '../../lib/search/terms.ts'
import type { Entry } from '../../store/record.ts'
import type { Period } from '../../values/periods/period.ts'
import { dayText } from '../../values/time.ts'
import { type History, wasOpenAt } from '../incidents/actions/history.ts'
import { type Cause, isAlike, readCause } from '../incidents/alike.ts'
import { causesOf } from '../incidents/earlier.ts'
import { entryText } from '../incidents/entries/describe.ts'
import { type Repeats, repeatedBy } from '../incidents/repeats.ts'
import { incidentName } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import type { Outage } from './figures.ts'
import type { Listed } from './rows.ts'
import { namesText } from './scope.ts'

export interface Recurring {
  readonly kind: CauseGroup['kind']
  /** As it was first worded. */
  readonly cause: string
  /** More than one if they only seem the same. */
  readonly wordings: readonly string[]
  readonly count: number
  readonly before: number
}

interface OutageWithCause {
  readonly row: Listed
  readonly cause: string
}

interface CauseGroup {
  /** The first one's cause. For recorded repeats, it's the first one's review. */
  readonly kind: string
  readonly isRecorded: boolean
  /** At least two outages, in order. */
  readonly outages: readonly OutageWithCause[]
}

const causesIn = ({ entries, incident }: Listed): string[] => causesOf({ entries, incidents: [incident] })

/** A cause's sorted keywords, so that "the cert expired" and "expired cert" are the same. */
const wordsOf = (cause: string): string => [...new Set(keywords(cause))].sort().join(' ')

/** Keeps one row for each outage, so that a cause doesn't seem to recur just because it hit several SLOs. */
function onePerOutage(all: readonly OutageWithCause[]): OutageWithCause[] {
  const byTimes = new Map(all.map((each) => [`${each.row.incident.startsAt} ${each.row.incident.endsAt}`, each]))
  const reviewOf = ({ row }: OutageWithCause): string =>
    row.entries.length > 0 ? row.incident.review : row.incident.id
  return [...new Map([...byTimes.values()].map((each) => [reviewOf(each), each])).values()]
}

/** Groups each outage with those that are recorded to repeat it. */
export function groupByRepeats(outages: readonly Outage[], repeats: Repeats): CauseGroup[] {
  const firstOf = (review: string): string => repeatedBy(review, repeats).at(-1)?.review ?? review
  const byReview = Map.groupBy(outages, ([{ incident }]) => incident.review)
  const rows = [...byReview.values()].flatMap(([first]) => first?.[0] ?? [])
  const all = rows
    .map((row) => ({ row, cause: causesIn(row)[0] ?? '' }))
    .sort((a, b) => startOfOutage(a) - startOfOutage(b))
  return [...Map.groupBy(all, ({ row }) => firstOf(row.incident.review))]
    .map(([kind, outages]) => ({ kind, isRecorded: true, outages }))
    .filter(({ outages }) => outages.length > 1)
}

/** A year may have thousands of causes, so each is only compared with the latest few of each failure that it may describe. */
const MOST_COMPARED = 20

/** Maps each cause to the first that it's like. One that says too little to be like any, such as "unknown", is left out. */
async function mapToFirstAlike(texts: readonly string[]): Promise<Map<string, string>> {
  const firsts = new Map<string, string>()
  const byFailure = new Map<string, { text: string; cause: Cause }[]>()
  const pause = createPause()
  for (const text of new Set(texts)) {
    await pause()
    const cause = readCause(text)
    const failures = cause.failures.size > 0 ? [...cause.failures.keys()] : ['none']
    const known = failures.flatMap((id) => byFailure.get(id) ?? []).find((each) => isAlike(each.cause, cause))
    if (known) firsts.set(text, known.text)
    if (known || !isAlike(cause, cause)) continue
    firsts.set(text, text)
    for (const id of failures)
      byFailure.set(id, [...(byFailure.get(id) ?? []), { text, cause }].slice(-MOST_COMPARED))
  }
  return firsts
}

/** Groups the outages whose causes look alike. It only guesses that one is a repeat if nobody has recorded that. */
export async function groupByCause(outages: readonly Outage[], repeats: Repeats): Promise<CauseGroup[]> {
  const all = outages.flatMap(([row]) => causesIn(row).map((cause) => ({ row, cause })))
  if (all.length < 2) return []
  const firstAlike = await mapToFirstAlike(all.map(({ cause }) => cause))
  const comparable = all.filter(({ cause }) => firstAlike.has(cause))
  const mayBeGuessed = ({ row }: OutageWithCause, at: number): boolean =>
    at === 0 || !repeats.has(row.incident.review)
  return [...Map.groupBy(comparable, ({ cause }) => firstAlike.get(cause) ?? cause)]
    .map(([kind, group]) => ({ kind, isRecorded: false, outages: onePerOutage(group).filter(mayBeGuessed) }))
    .filter(({ outages }) => outages.length > 1)
}

function nameOfCause({ isRecorded, outages }: CauseGroup): Pick<Recurring, 'cause' | 'wordings'> {
  const first = outages.find(({ cause }) => cause)?.cause ?? ''
  if (isRecorded) return { cause: first, wordings: [first] }
  const wordings = [...new Map(outages.map(({ cause }) => [wordsOf(cause), cause])).values()]
  return { cause: first, wordings }
}

/** The causes of a period that came at least twice in it and the period before. The most frequent come first. */
export function recurringCauses(groups: readonly CauseGroup[], period: Period, earlier: Period): Recurring[] {
  const recurring = groups.map((group): Recurring => {
    const { kind, outages } = group
    const ofBoth = outages.filter((outage) => startOfOutage(outage) >= earlier.from)
    const count = ofBoth.filter((outage) => startOfOutage(outage) >= period.from).length
    return { kind, ...nameOfCause({ ...group, outages: ofBoth }), count, before: ofBoth.length - count }
  })
  return recurring
    .filter(({ count, before }) => count > 0 && count + before > 1)
    .sort((a, b) => b.count - a.count || b.before - a.before)
}

export interface Relapse extends CauseGroup {
  readonly cause: string
  /** The outage that has come back. For a guess, it's the one whose review has the actions. */
  readonly first: OutageWithCause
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

/** The period's outages of a group that came while an action was open. It goes by the earliest review with such an action. */
function guessedRelapse(group: CauseGroup, period: Period, history: History): Relapse | undefined {
  const ofPeriod = group.outages.filter((outage) => startOfOutage(outage) >= period.from)
  const wasOpen = (action: Entry, during: OutageWithCause): boolean =>
    wasOpenAt(action, startOfOutage(during), history)
  for (const first of group.outages) {
    const itsActions = actionsOf(first)
    const later =
      itsActions.length > 0 ? ofPeriod.filter((outage) => startOfOutage(outage) > startOfOutage(first)) : []
    const again = later.filter((outage) => itsActions.some((action) => wasOpen(action, outage)))
    if (again.length === 0) continue
    const actions = itsActions.filter((action) => again.some((outage) => wasOpen(action, outage)))
    return { ...group, cause: first.cause, first, again, actions: likeliestFirst(actions, first.cause) }
  }
  return undefined
}

/** The period's recorded repeats of a group's first outage, with the actions that are still open or came too late for one. */
function recordedRelapse(group: CauseGroup, period: Period, history: History): Relapse | undefined {
  const [first, ...later] = group.outages
  const again = later.filter((each) => startOfOutage(each) >= period.from)
  if (!first || again.length === 0) return undefined
  const cameTooLate = (action: Entry, source: OutageWithCause): boolean =>
    again.some(
      (each) => startOfOutage(each) > startOfOutage(source) && wasOpenAt(action, startOfOutage(each), history),
    )
  const actions = group.outages.flatMap((source) =>
    actionsOf(source).filter((each) => !each.isDone || cameTooLate(each, source)),
  )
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

/** The command that records a guessed repeat, such as "/slo edit 4 repeats=1". */
export const recordingLine = ({ first, again }: Relapse): string =>
  `/slo edit ${again[0]?.row.incident.number} repeats=${first.row.incident.number}`

const MOST_ACTIONS = 2

export const shownActions = ({ actions }: Relapse): readonly Entry[] => actions.slice(0, MOST_ACTIONS)

/** Such as "“the disk filled up”: #4 on api (12 May), after #1 on api (7 Apr). Finish its action 1: rotate the logs (Ben, …)." */
export function relapseText(relapse: Relapse, reader: Reader, history: History): string {
  const { cause, isRecorded, first, outages, again, actions } = relapse
  function outageText(outage: OutageWithCause): string {
    const hasOwnCause = ![cause, ''].includes(outage.cause)
    const details = compact([dayText(startOfOutage(outage), reader.clock), hasOwnCause && quoted(outage.cause, 100)])
    return `${incidentName(outage.row.incident, reader)} (${details.join(', ')})`
  }
  function todoText(action: Entry): string {
    const source = outages.find(({ row }) => row.incident.review === action.review) ?? first
    const name = `action ${action.number} of #${source.row.incident.number}`
    const lead = action.isDone ? `Check that ${name} is enough` : `Finish ${name}`
    return `${lead}: ${entryText(action, reader, history)}.`
  }
  const repeat = again.length === 1 ? ' repeats' : ' repeat'
  const unlisted = actions.length - MOST_ACTIONS
  return compact([
    cause && `${quoted(cause, 100)}:`,
    `${namesText(again.map(outageText))}${isRecorded ? repeat : ', after'} ${outageText(first)}.`,
    ...shownActions(relapse).map(todoText),
    unlisted > 0 && `${plural(unlisted, 'more action was', 'more actions were')} open.`,
  ]).join(' ')
}

const MOST_QUOTED = 3

export function recurringText({ cause, wordings, count, before }: Recurring): string {
  const times = `${plural(count, 'incident')}${before > 0 ? `, and ${countText(before)} in the period before` : ''}`
  if (wordings.length === 1) return `${quoted(cause, 100)} (${times})`
  const quotes = wordings.slice(0, MOST_QUOTED).map((each) => quoted(each, 100))
  return `${listText(quotes)}, which look alike (${times})`
}
