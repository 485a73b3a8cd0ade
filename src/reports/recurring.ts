// Finds the causes that came back: those that several outages share, in the same words or as the same kind of failure.

import type { Context } from '../core/context.ts'
import { compact } from '../core/reply.ts'
import { createFailureFinder } from '../incidents/views/failures.ts'
import { searchWords } from '../incidents/views/line-match.ts'
import { startOf } from '../record/size.ts'
import { mapInSlices } from '../runtime/time-slices.ts'
import type { Period } from '../values/budget-period.ts'
import { keywords } from '../values/keywords.ts'
import type { Outage } from './figures.ts'
import { type Listed, textsOf } from './rows.ts'

export interface Recurring {
  readonly kind: CauseGroup['kind']
  /** The wording that the causes share, or else the library's name for their failure. */
  readonly cause: string
  /** More than one if they only seem the same kind of failure. */
  readonly wordings: readonly string[]
  readonly count: number
  readonly before: number
}

export interface Told {
  readonly row: Listed
  readonly cause: string
}

export interface CauseGroup {
  /** The library's name for the failure, or else the words that the causes share. */
  readonly kind: string
  /** At least two outages, in order. */
  readonly told: readonly Told[]
}

/** Its review's causes, or else its note. One that only names its service says nothing. */
function causesOf(row: Listed): string[] {
  const recorded = textsOf(row, ['cause', 'trigger'])
  const all = recorded.length > 0 ? recorded : compact([row.incident.note])
  return all.filter((cause) => searchWords(cause, compact([row.slo])).length > 0)
}

/** So "the cert expired" and "expired cert" are the same. */
const wordsOf = (cause: string): string => [...new Set(keywords(cause))].sort().join(' ')

/** One for each outage, so that a cause doesn't seem to recur just because it hit several SLOs. */
function separate(all: readonly Told[]): Told[] {
  const byTimes = new Map(all.map((each) => [`${each.row.incident.startsAt} ${each.row.incident.endsAt}`, each]))
  const reviewOf = ({ row }: Told): string => (row.lines.length > 0 ? row.incident.review : row.incident.id)
  return [...new Map([...byTimes.values()].map((each) => [reviewOf(each), each])).values()]
}

/** Without the library, only the same words match. */
export async function groupByCause(
  outages: readonly Outage[],
  library: Context['library'] | undefined,
): Promise<CauseGroup[]> {
  const all = outages.flatMap(([row]) => causesOf(row).map((cause) => ({ row, cause })))
  if (all.length < 2) return []
  const failureOf = library && createFailureFinder({ library })
  const causes = [...new Set(all.map(({ cause }) => cause))]
  const kinds = new Map(await mapInSlices(causes, (it) => [it, failureOf?.(it)?.title ?? wordsOf(it)] as const))
  return [...Map.groupBy(all, ({ cause }) => kinds.get(cause) ?? cause)]
    .map(([kind, group]) => ({ kind, told: separate(group) }))
    .filter(({ told }) => told.length > 1)
}

export function nameOfCause(kind: string, told: readonly Told[]): Pick<Recurring, 'cause' | 'wordings'> {
  const wordings = [...new Map(told.map(({ cause }) => [wordsOf(cause), cause])).values()]
  return { cause: wordings.length > 1 ? kind : (wordings[0] ?? kind), wordings }
}

/** Those of a period that it or the period before had too. The most frequent come first. */
export function recurringCauses(groups: readonly CauseGroup[], period: Period, earlier: Period): Recurring[] {
  const recurring = groups.map(({ kind, told }): Recurring => {
    const ofBoth = told.filter(({ row }) => startOf(row.incident) >= earlier.from)
    const count = ofBoth.filter(({ row }) => startOf(row.incident) >= period.from).length
    return { kind, ...nameOfCause(kind, ofBoth), count, before: ofBoth.length - count }
  })
  return recurring
    .filter(({ count, before }) => count > 0 && count + before > 1)
    .sort((a, b) => b.count - a.count || b.before - a.before)
}
