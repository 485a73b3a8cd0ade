// Finds the causes that came back: those that people have recorded, and otherwise those that are clearly alike.

import { createPause } from '../../lib/runtime/time-slices.ts'
import { keywords } from '../../lib/search/keywords.ts'
import type { Period } from '../../values/budget-period.ts'
import { type Cause, isAlike, readCause } from '../incidents/alike.ts'
import { causesOf } from '../incidents/earlier.ts'
import { type Repeats, repeatedBy } from '../incidents/repeats.ts'
import { startOf } from '../record/size.ts'
import type { Outage } from './figures.ts'
import type { Listed } from './rows.ts'

export interface Recurring {
  readonly kind: CauseGroup['kind']
  /** As it was first worded. */
  readonly cause: string
  /** More than one if they only seem the same. */
  readonly wordings: readonly string[]
  readonly count: number
  readonly before: number
}

export interface OutageWithCause {
  readonly row: Listed
  readonly cause: string
}

export interface CauseGroup {
  /** The first one's cause. For recorded repeats, it's the first one's review. */
  readonly kind: string
  readonly isRecorded: boolean
  /** At least two outages, in order. */
  readonly told: readonly OutageWithCause[]
}

const causesIn = ({ entries, incident }: Listed): string[] => causesOf({ entries, incidents: [incident] })

/** So "the cert expired" and "expired cert" are the same. */
const wordsOf = (cause: string): string => [...new Set(keywords(cause))].sort().join(' ')

/** One for each outage, so that a cause doesn't seem to recur just because it hit several SLOs. */
function separate(all: readonly OutageWithCause[]): OutageWithCause[] {
  const byTimes = new Map(all.map((each) => [`${each.row.incident.startsAt} ${each.row.incident.endsAt}`, each]))
  const reviewOf = ({ row }: OutageWithCause): string =>
    row.entries.length > 0 ? row.incident.review : row.incident.id
  return [...new Map([...byTimes.values()].map((each) => [reviewOf(each), each])).values()]
}

/** Each outage that others are recorded to repeat, with those. */
export function groupByRepeats(outages: readonly Outage[], repeats: Repeats): CauseGroup[] {
  const firstOf = (review: string): string => repeatedBy(review, repeats).at(-1)?.review ?? review
  const byReview = Map.groupBy(outages, ([{ incident }]) => incident.review)
  const rows = [...byReview.values()].flatMap(([first]) => first?.[0] ?? [])
  const all = rows
    .map((row) => ({ row, cause: causesIn(row)[0] ?? '' }))
    .sort((a, b) => startOf(a.row.incident) - startOf(b.row.incident))
  return [...Map.groupBy(all, ({ row }) => firstOf(row.incident.review))]
    .map(([kind, told]) => ({ kind, isRecorded: true, told }))
    .filter(({ told }) => told.length > 1)
}

/** A year may have thousands of causes, so each is only compared with the latest few of each failure that it may describe. */
const MOST_COMPARED = 20

/** Maps each cause to the first that it's like. One that says too little to be like any, such as "unknown", is left out. */
async function firstsAlike(texts: readonly string[]): Promise<Map<string, string>> {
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
    for (const id of failures) byFailure.set(id, [...(byFailure.get(id) ?? []), { text, cause }].slice(-MOST_COMPARED))
  }
  return firsts
}

/** It only guesses that an outage is a repeat if nobody has said. */
export async function groupByCause(outages: readonly Outage[], repeats: Repeats): Promise<CauseGroup[]> {
  const told = outages.flatMap(([row]) => causesIn(row).map((cause) => ({ row, cause })))
  if (told.length < 2) return []
  const kinds = await firstsAlike(told.map(({ cause }) => cause))
  const all = told.filter(({ cause }) => kinds.has(cause))
  const mayBeGuessed = ({ row }: OutageWithCause, at: number): boolean => at === 0 || !repeats.has(row.incident.review)
  return [...Map.groupBy(all, ({ cause }) => kinds.get(cause) ?? cause)]
    .map(([kind, group]) => ({ kind, isRecorded: false, told: separate(group).filter(mayBeGuessed) }))
    .filter(({ told }) => told.length > 1)
}

export function nameOfCause({ isRecorded, told }: CauseGroup): Pick<Recurring, 'cause' | 'wordings'> {
  const first = told.find(({ cause }) => cause)?.cause ?? ''
  if (isRecorded) return { cause: first, wordings: [first] }
  const wordings = [...new Map(told.map(({ cause }) => [wordsOf(cause), cause])).values()]
  return { cause: first, wordings }
}

/** Those of a period that it or the period before had too. The most frequent come first. */
export function recurringCauses(groups: readonly CauseGroup[], period: Period, earlier: Period): Recurring[] {
  const recurring = groups.map((group): Recurring => {
    const { kind, told } = group
    const ofBoth = told.filter(({ row }) => startOf(row.incident) >= earlier.from)
    const count = ofBoth.filter(({ row }) => startOf(row.incident) >= period.from).length
    return { kind, ...nameOfCause({ ...group, told: ofBoth }), count, before: ofBoth.length - count }
  })
  return recurring
    .filter(({ count, before }) => count > 0 && count + before > 1)
    .sort((a, b) => b.count - a.count || b.before - a.before)
}
