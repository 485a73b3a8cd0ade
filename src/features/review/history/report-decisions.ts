// The decisions that a report owns up to: exclusions, late removals, overrides and changes of target, and whether its result rests on them.

import type { Context } from '../../../declarations/context.ts'
import type { BudgetStatus, SloStatus } from '../../../declarations/domain/budget.ts'
import type { PendingImpact } from '../../../declarations/domain/pending.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { capitalized } from '../../../format/text.ts'
import type { SloFigures } from '../../../store/audit-ledger.ts'
import type { Act, DecisionRow, Ms } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { maySeeNames, withStore } from '../../slo/command-context.ts'
import { AS_PLANNED, entryText, figuresIn, numberIn, whoText, whyText } from '../../slo/decisions/entry-text.ts'
import { incidentText } from '../../slo/incident.ts'
import { computeSpending, isLogged } from '../../slo/ledger.ts'
import { measuredStatus } from '../../slo/measured.ts'
import { isInPeriod, isListed, isOnSlo, outageText, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { likelyStatus } from '../../slo/pending/load.ts'
import { withFigures } from '../../slo/pending/text.ts'
import { assessmentOf } from '../../slo/pending/verdict.ts'
import { resultOf } from '../../slo/result.ts'
import { touches } from './load-period.ts'
import { fewText, type ReportDecisions } from './report-summary.ts'

/** Removing an incident within this time only corrects a slip. */
const SLIP_MS = 3_600_000

/** An outage of the period that no figure counts. */
interface LeftOut {
  readonly number: string
  /** How it would count. */
  readonly outage: Incident | UnloggedOutage
  readonly verb: 'excluded' | 'removed'
  /** Missing if nobody has decided it, or did so before there was an audit log. */
  readonly entry: DecisionRow | undefined
  /** It was planned from the first, so it's only listed. */
  readonly isPlannedWork?: boolean
}

const lastEntry = (entries: readonly DecisionRow[], number: string, ...acts: Act[]): DecisionRow | undefined =>
  entries.findLast((each) => numberIn(each) === number && acts.includes(each.act))

function excludedAs(
  number: string,
  outage: LeftOut['outage'],
  isPlanned: boolean,
  entries: readonly DecisionRow[],
): LeftOut {
  const entry = lastEntry(entries, number, 'exclude')
  const explained = entry && isPlanned ? { ...entry, reason: entry.reason || AS_PLANNED } : entry
  return { number, outage, verb: 'excluded', entry: explained, isPlannedWork: isPlanned && !entry }
}

function excludedIn(
  { slo, incidents, period, clock }: SloStatus,
  pending: readonly PendingImpact[],
  entries: readonly DecisionRow[],
): LeftOut[] {
  const logged = incidents
    .filter((each) => isLogged(each) && each.planned)
    .map((each) => excludedAs(`#${each.number}`, { ...each, planned: 0 }, each.planned === 1, entries))
  const unconfirmed = pending
    .filter(isListed)
    .filter((each) => each.label && isOnSlo(each, slo) && isInPeriod(each, period, clock.now.epochMilliseconds))
    .filter(
      ({ isDismissed, isJoined, incident, ranges, kind }) =>
        !isJoined && (incident?.planned || (isDismissed && (incident ?? ranges ?? kind === 'guess'))),
    )
    .map((each) => {
      const counted = {
        ...each,
        isDismissed: false,
        incident: each.incident && { ...each.incident, planned: 0 as const },
      }
      return excludedAs(each.label ?? '', counted, Boolean(each.incident?.planned), entries)
    })
  return [...logged, ...unconfirmed]
}

function removedIn({ period, clock }: SloStatus, entries: readonly DecisionRow[]): LeftOut[] {
  return entries
    .filter(({ act }) => act === 'remove')
    .flatMap((entry): LeftOut | [] => {
      const number = numberIn(entry)
      const figures = figuresIn(entry, 'before', clock.zone)
      const isLate = entry.at - (lastEntry(entries, number, 'log', 'report')?.at ?? 0) > SLIP_MS
      const isStillGone = lastEntry(entries, number, 'remove', 'restore') === entry
      const outage = figures && { ...figures, endsAt: figures.endsAt ?? entry.at }
      return outage && !outage.planned && isLate && isStillGone && touches(period)(outage)
        ? { number, outage, verb: 'removed', entry }
        : []
    })
}

/** When a change of target took effect, and the target before it. Undefined for any other change of an SLO. */
function targetChangeIn({ act, at, details }: DecisionRow): { readonly since: Ms; readonly old: string } | undefined {
  const { before, after }: { before?: SloFigures; after?: SloFigures } = act === 'set' ? JSON.parse(details) : {}
  if (!before || !after) return undefined
  if (before.target !== after.target) return { since: at, old: before.target }
  return after.scheduled && after.scheduled !== before.scheduled
    ? { since: JSON.parse(after.scheduled).since, old: before.target }
    : undefined
}

/** Such as "U1 (280 minutes, 6 May 14:00), which @Kai excluded as planned". */
function leftOutText({ number, outage, verb, entry, isPlannedWork }: LeftOut, clock: Clock): string {
  const what = `${number} (${'kind' in outage ? outageText({ ...outage, name: '' }, clock) : incidentText(outage, clock)})`
  if (isPlannedWork) return `${what}, which was planned`
  return entry?.person
    ? `${what}, which ${whoText(entry)} ${verb}${whyText(entry.reason)}`
    : `${what}, which was ${verb}`
}

/** Whether the SLO would have the same result with these outages, and at this target. */
function hasSameResult(
  status: SloStatus,
  pending: readonly PendingImpact[],
  added: readonly LeftOut[],
  target = status.target,
): boolean {
  const { logged } = assessmentOf(status)
  const incidents = added.flatMap(({ outage }) => ('kind' in outage ? [] : outage))
  const others = logged.incidents.filter(({ number }) => incidents.every((each) => each.number !== number))
  const changed = { ...logged, target, incidents: [...others, ...incidents].sort((a, b) => a.startsAt - b.startsAt) }
  const whole = logged.measured ? measuredStatus(changed, logged.measured) : { ...changed, ...computeSpending(changed) }
  const unlogged = added.flatMap(({ outage }) => ('kind' in outage ? outage : []))
  return resultOf(likelyStatus(whole, [...pending, ...unlogged])) === resultOf(status)
}

/** The sentence for a report's first line, if a decision changed the SLO's result. */
function admissionText(
  status: SloStatus,
  pending: readonly PendingImpact[],
  leftOut: readonly LeftOut[],
  changes: readonly DecisionRow[],
): string {
  const decided = leftOut.filter(({ isPlannedWork }) => !isPlannedWork)
  const [first] = changes
  // A target from the period's first day on is simply its target.
  const { since = 0, old = status.target } = (first && targetChangeIn(first)) ?? {}
  const target = since > status.period.from && Number(old) > Number(status.target) ? old : status.target
  if ((decided.length === 0 && target === status.target) || hasSameResult(status, pending, decided, target)) return ''
  const exclusionsDecide = decided.length > 0 && !hasSameResult(status, pending, decided)
  const targetDecides = target !== status.target && !hasSameResult(status, pending, [], target)
  // If neither decides alone, it took both.
  const needsExclusions = exclusionsDecide || !targetDecides
  const needsTarget = targetDecides || !exclusionsDecide

  const reasons = compact([
    needsExclusions && `without ${fewText(decided.map((each) => leftOutText(each, status.clock)))}`,
    needsTarget &&
      `because ${whoText(changes.at(-1) as DecisionRow)} lowered its target from ${target}% to ${status.target}%`,
  ])
  const outcome = resultOf(status) === 'met' ? 'made it' : 'gets that result'
  return `But ${status.slo.name} only ${outcome} ${reasons.join(', and ')}.`
}

const ACTS: readonly Act[] = ['log', 'report', 'remove', 'restore', 'exclude', 'override', 'end-override', 'set']

async function decisionsOn(
  status: SloStatus,
  pending: readonly PendingImpact[],
  context: Context,
): Promise<ReportDecisions> {
  const { slo, period, clock } = status
  const entries = (await withStore(context, ({ decisions }) => decisions.ofActs(slo, ACTS)))
    .filter((each) => (each.slo ?? slo.key) === slo.key)
    .map((each) => (maySeeNames(slo, context.asker) ? each : { ...each, person: '', reason: '' }))
  const isWithin = (at: Ms = 0): boolean => period.from <= at && at < period.to
  // Another channel only sees the unconfirmed outages that its own list has.
  const removals = entries.filter((each) => each.slo && (each.incident || maySeeNames(slo, context.asker)))
  const leftOut = [...excludedIn(status, pending, entries), ...removedIn(status, removals)]
  const changes = entries.filter((each) => isWithin(targetChangeIn(each)?.since))
  const others = entries.filter(
    (each) => changes.includes(each) || (each.act.endsWith('override') && isWithin(each.at)),
  )
  return {
    lines: [
      ...leftOut.map((each) => `${slo.name} leaves out ${leftOutText(each, clock)}`),
      ...others.map((each) => capitalized(entryText(each, [slo], clock))),
    ],
    admissions: compact([admissionText(status, pending, leftOut, changes)]),
  }
}

export async function loadReportDecisions(
  statuses: readonly BudgetStatus[],
  pending: readonly PendingImpact[],
  context: Context,
): Promise<ReportDecisions> {
  const all: ReportDecisions[] = []
  for (const status of withFigures(statuses)) all.push(await decisionsOn(status, pending, context))
  return { lines: all.flatMap(({ lines }) => lines), admissions: all.flatMap(({ admissions }) => admissions) }
}
