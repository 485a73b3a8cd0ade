// Finds the decisions and late changes that bear on a period's budget, and whether they changed its result.

import { budgetOf } from '../budgets/math/error-budget.ts'
import { compact } from '../core/reply.ts'
import { mention } from '../format/mentions.ts'
import { capitalized, withStop } from '../format/text.ts'
import { compare, type Ratio, ZERO } from '../math/rational.ts'
import { figuresText } from '../record/describe.ts'
import { inOrder, type Reader, seesIncident } from '../record/reader.ts'
import { isRunning } from '../record/size.ts'
import { accountOf, type Budget, computeBudget } from '../slos/budget.ts'
import { maySeeNames } from '../slos/choose.ts'
import { spentBy } from '../slos/ledger.ts'
import { objectiveAt, targetAsRatio } from '../slos/objective.ts'
import type { Edit, Entry, Incident } from '../store/record.ts'
import { dayText, HOUR_MS } from '../values/time.ts'
import { entryText } from './audit-text.ts'
import { isOver, resultOf } from './result.ts'

export interface Decisions {
  readonly lines: readonly string[]
  /** Whether the target would have been missed without them. */
  readonly effect: 'changed' | 'may-have-changed' | undefined
  /** Those that the result may rest on, such as "@Mia's change to #3". */
  readonly grounds: readonly string[]
}

/** A late change, with the incident as it was before. */
interface GivenBack {
  readonly entry: Entry
  readonly before: Incident
}

function costOf(incident: Incident | null | undefined, taken: 'least' | 'seen', budget: Budget): Ratio {
  if (!incident || incident.isRemoved || incident.counts !== 'yes' || incident.slo !== budget.slo.id) return ZERO
  return spentBy([accountOf(incident, taken, budget.now)], { ...budget, measured: undefined })
}

/** The first late change of each incident that lowered its cost, if that's still lower. Exclusions are listed apart. */
function givenBack(entries: readonly Entry[], budget: Budget, reader: Reader): GivenBack[] {
  const current = new Map(budget.incidents.map((each) => [each.id, each]))
  const found = new Map<string, GivenBack>()
  for (const entry of entries) {
    const { kind, before, after } = entry as Edit
    if (kind !== 'incident' || !before || found.has(before.id) || !seesIncident(before, reader)) continue
    const isEnding = isRunning(before) && after?.counts === 'yes' && !after.isRemoved
    if (entry.at - before.toldAt <= HOUR_MS || isEnding || entry.act === 'exclude') continue
    // A running outage had only lasted until the change.
    const was = costOf(before, 'least', { ...budget, now: entry.at })
    const isLower = (version: Incident | null | undefined): boolean => compare(costOf(version, 'seen', budget), was) < 0
    if (isLower(after) && isLower(current.get(before.id))) found.set(before.id, { entry, before })
  }
  return [...found.values()]
}

function isOfObjective(entry: Entry): boolean {
  const { kind, before, after } = entry as Edit
  if (kind !== 'slo' || !before || !after) return false
  return before.target !== after.target || (before.traffic ?? null) !== (after.traffic ?? null)
}

function effectOf(budget: Budget, late: readonly GivenBack[]): Decisions['effect'] {
  const result = resultOf(budget)
  if (result !== 'met' && result !== 'probably-met') return undefined
  const restored = new Map(budget.incidents.map((each) => [each.id, each]))
  for (const each of budget.incidents) if (each.counts === 'excluded') restored.set(each.id, { ...each, counts: 'yes' })
  for (const { before } of late) if (!isRunning(before)) restored.set(before.id, before)
  const { target } = objectiveAt(budget.slo, budget.period.from)
  const hasNone =
    late.length === 0 && target === budget.target && budget.incidents.every((it) => it.counts !== 'excluded')
  if (hasNone) return undefined
  const { spent } = computeBudget({ ...budget, incidents: inOrder([...restored.values()]) })
  const without = { allowed: budgetOf(targetAsRatio(target), budget.whole) }
  if (isOver(without, spent.certain)) return 'changed'
  return !spent.most || isOver(without, spent.most) ? 'may-have-changed' : undefined
}

/** @param entries of the SLO's channel, since the period began. Only that channel learns who decided, and why. */
export function decisionsOn(budget: Budget, entries: readonly Entry[], reader: Reader): Decisions {
  const { slo, period, incidents, target } = budget
  const hasNames = maySeeNames(slo, reader.context.asker)
  function lineOf(entry: Entry): string {
    const who = hasNames && entry.person ? mention(entry.person) : 'Somebody'
    const why = hasNames && entry.reason ? ` Reason: ${withStop(entry.reason)}` : ''
    return `${capitalized(dayText(entry.at, reader.clock))}: ${who} ${entryText(entry, reader)}.${why}`
  }
  const exclusionOf = ({ id }: Incident): Entry | undefined =>
    entries.findLast(({ incident, act }) => incident === id && act === 'exclude')
  function uncountedLine(incident: Incident): string {
    const entry = exclusionOf(incident)
    if (entry && incident.counts === 'excluded') return lineOf(entry)
    return `#${incident.number} on ${slo.name} isn't counted (${figuresText(incident, reader.clock)}).`
  }
  const late = givenBack(entries, budget, reader)
  const lateIds = new Set(late.map(({ before }) => before.id))
  const uncounted = incidents.filter(
    ({ id, counts }) => counts === 'excluded' || (counts !== 'yes' && !lateIds.has(id)),
  )
  const ofPeriod = entries.filter((entry) => entry.slo === slo.id && entry.at < period.to)
  const first = objectiveAt(slo, period.from).target
  const lines = compact([
    ...uncounted.map(uncountedLine),
    ...late.map(({ entry }) => `${lineOf(entry)} That gave budget back.`),
    ...ofPeriod.filter((entry) => entry.act === 'override' || isOfObjective(entry)).map(lineOf),
    first !== target && `${slo.name} began the period with a target of ${first}%, and is judged by ${target}%.`,
  ])
  function groundOf(what: string, entry: Entry | undefined): string {
    return `${hasNames && entry?.person ? `${mention(entry.person)}'s` : 'the'} ${what}`
  }
  const excluded = incidents.filter(({ counts }) => counts === 'excluded')
  const grounds = compact([
    ...excluded.map((each) => groundOf(`exclusion of #${each.number}`, exclusionOf(each))),
    ...late.map(({ entry, before }) => groundOf(`change to #${before.number}`, entry)),
    first !== target && groundOf('change of its target', ofPeriod.findLast(isOfObjective)),
  ])
  return { lines, effect: effectOf(budget, late), grounds }
}
