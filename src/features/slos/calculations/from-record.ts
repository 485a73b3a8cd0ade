// Fills in what a calculation lacks from a saved SLO: its target, window and service hours, what it has left, and what it spent in a period.

import { placeOf } from '../../../core/asker.ts'
import { type Call, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { compact } from '../../../core/reply.ts'
import { possessive } from '../../../lib/format/text.ts'
import { div, floor, most, mul, ONE, ratio, sub, toFixed, toNumber, ZERO } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { countedLength } from '../../../values/hours/counted.ts'
import type { Period } from '../../../values/periods/period.ts'
import { findName } from '../../../values/slo-names.ts'
import { DAY_MS, HOUR_MS, lengthAsTyped } from '../../../values/time.ts'
import { canUseRecord } from '../../budgets/missing-values.ts'
import { openReader } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { accountOf, type Budget, isUntracked, loggedIn } from '../budget.ts'
import { isSettled, pendingSentences, spentText, uncountedText } from '../budget-text.ts'
import { usualSlos } from '../choose.ts'
import { hasBegun, uptimeText, youngRecordText } from '../figures.ts'
import { allHoursText, countedTimeText } from '../hours/text.ts'
import { downtime } from '../ledger.ts'
import { loadBudget, periodFor } from '../load-budget.ts'
import { periodAt, savedAt, windowAsTyped, withSchedule } from '../objective.ts'

export interface SavedSlos {
  readonly context: Context
  /** Those that the asker may read. */
  readonly slos: readonly SloRow[]
}

type Filled = Pick<Candidate, 'call' | 'readings' | 'usedSlo'>

/** Loads a period's budget, with a text that says whose record it is and what's unsure. Throws a Refusal if there's no record. */
async function loadSource(slo: SloRow, period: string | undefined, context: Context) {
  const turn = await openReader(context)
  const budget = await loadBudget(turn, slo, await periodFor(slo, period, turn))
  const when = budget.period.text
  if (!hasBegun(budget) || isUntracked(budget))
    throw new Refusal('no-data', `I have no record of ${slo.name} ${when}.`)
  const spent = budget.spent.seen
  const text = compact([
    `That's from ${possessive(slo.name)} record ${when}${budget.period.to > budget.now ? ' so far' : ''}, with ${spentText(budget, spent)}.`,
    ...pendingSentences(budget),
    youngRecordText(budget, turn.clock),
  ]).join(' ')
  return { budget, spent, text }
}

/** Throws a Refusal if the budget's figure leaves out an outage that may change it. */
function checkSettled(budget: Budget): void {
  if (!isSettled(budget))
    throw new Refusal('unknown-size', `That depends on ${uncountedText(budget)}.`, `/slo ${budget.slo.name}`)
}

/** Starts a burn rate or repeated outages from what the SLO has left, unless the call has its own balance, target or window. */
async function withBalance(call: Call, slo: SloRow, context: Context): Promise<Filled> {
  const { left, gone, spends, each, target = slo.target, window } = call.raw
  const drainsBudget = ['burn', 'rate'].includes(call.form) || each
  const isOwnObjective = Number.parseFloat(target) === Number(slo.target) && window === windowAsTyped(slo)
  if (!drainsBudget || (left ?? gone ?? spends) || !isOwnObjective) return { call }
  const { budget, spent, text } = await loadSource(slo, undefined, context)
  const used = Number((toNumber(div(spent, budget.allowed)) * 100).toFixed(6))
  const remaining = Number(Math.max(0, 100 - used).toFixed(6))
  const values = each
    ? { outages: '', used: used ? `${used}% used` : '' }
    : { left: used ? `${remaining}% left` : '' }
  return { call: withArguments(call, values), readings: [text] }
}

/** Fills in an SLA credit's availability from the record, rounded down so that a missed tier stays missed. A credit is owed or not, so it takes no estimate. */
async function withAvailability(
  call: Call,
  slo: SloRow,
  asked: string | undefined,
  context: Context,
): Promise<Filled> {
  const { budget, spent, text } = await loadSource(slo, call.raw.month ?? asked ?? 'this month', context)
  checkSettled(budget)
  const { period, whole, now } = budget
  const availability = most(ZERO, sub(ONE, div(spent, whole)))
  const percent = ratio(floor(mul(availability, ratio(10n ** 10n))), 10n ** 8n)
  const values = {
    availability: `${toFixed(percent, 8)}%`,
    month: `${Math.round((period.to - period.from) / DAY_MS)}d`,
    counted: period.schedule && countedHours(period),
  }
  const readings = compact([text, period.to > now && 'It only holds if nothing else happens.'])
  return { call: withArguments(call, values), readings }
}

/** Fills in the downtime, the number of failures and the period for a time between failures. Any impact counts as down. */
async function withFailures(call: Call, slo: SloRow, asked: string | undefined, context: Context): Promise<Filled> {
  const { budget, text } = await loadSource(slo, asked, context)
  const { period, now } = budget
  const logged = loggedIn(budget)
  const spells = logged.flatMap((incident) => accountOf(incident, now).spells)
  const down = downtime(spells, period)
  if (down === 0)
    throw new Refusal(
      'no-data',
      `${slo.name} has no downtime logged ${period.text}, so there's no time between failures.`,
    )
  // The time before the record begins would count as time without a failure.
  const start = Math.max(period.from, Math.min(savedAt(slo), ...logged.map(startOf)))
  const passed = lengthAsTyped(Math.round((Math.min(period.to, now) - start) / 1000))
  const values = { down: lengthAsTyped(down / 1000), failures: `${logged.length}`, period: passed }
  return { call: withArguments(call, values), readings: [text, 'It only counts the logged incidents.'] }
}

/** Fills in the values that this kind of calculation can take from an SLO. */
async function fillFromSlo(call: Call, slo: SloRow, context: Context, period: string | undefined): Promise<Filled> {
  if (call.form === 'sla-credit') return withAvailability(call, slo, period, context)
  if (call.form === 'repair') return withFailures(call, slo, period, context)
  const raw = { window: windowAsTyped(slo), ...(call.form !== 'rate' && { target: slo.target }), ...call.raw }
  return withHours(await withBalance({ ...call, raw }, slo, context), slo, context)
}

/**
 * Completes a calculation from an SLO's record. The call's own values always win.
 * @param period what the question is about, if the call has no option for that
 */
export async function withRecord(call: Call, slo: SloRow, context: Context, period?: string): Promise<Filled> {
  return canUseRecord(call) ? { ...(await fillFromSlo(call, slo, context, period)), usedSlo: slo.name } : { call }
}

const MOST_OFFERED = 8

/** Completes a calculation from the SLO that is named, or else from the channel's only one. With several, it asks which. */
export async function calculationOn(
  name: string | undefined,
  call: Call,
  { slos, context }: SavedSlos,
  period?: string,
): Promise<Candidate> {
  const usual = usualSlos(slos, placeOf(context.asker))
  const fitting = name === undefined ? usual : compact([findName(name, slos)])
  if (fitting.length === 1) return withRecord(call, fitting[0] as SloRow, context, period)
  const offers = await Promise.allSettled(
    usual
      .slice(0, MOST_OFFERED)
      .map(async (slo) => ({ label: slo.name, call: (await withRecord(call, slo, context, period)).call })),
  )
  // An SLO without the numbers gets no button.
  const choices = offers.flatMap((offer) => (offer.status === 'fulfilled' ? offer.value : []))
  const which = new Refusal('which', 'Which SLO do you mean?', '/slo').at('target')
  return questionCandidate(which.offering(choices, { call }))
}

/** What an SLO stands for as a part of a system: its uptime in a period, or else its target. */
export async function availabilityOfPart(slo: SloRow, period: string | undefined, context: Context): Promise<string> {
  if (period === undefined) return `${slo.target}%`
  const { budget } = await loadSource(slo, period, context)
  checkSettled(budget)
  return uptimeText(budget)
}

const countedHours = (period: Period): string => `${Number((countedLength(period) / HOUR_MS).toFixed(4))}h`

/** These calculations only need a window's length, so they can take its counted time. An alert goes by the clock. */
const BY_COUNTED_TIME = ['table', 'left', 'burn', 'rate']

/** Gives a calculation the counted time of the SLO's own window, or else says that it takes every hour. */
function withHours({ call, readings = [] }: Filled, slo: SloRow, { asker }: Context): Filled {
  if (!slo.schedule) return { call, readings }
  const period = withSchedule(slo, periodAt(slo, asker.now), asker.now.epochMilliseconds)
  const { window, outages = '' } = call.raw
  const canCount = BY_COUNTED_TIME.includes(call.form) && window === windowAsTyped(slo) && !outages.includes(':')
  if (!canCount || countedLength(period) === 0)
    return { call, readings: [...readings, allHoursText('That counts', [slo]).trim()] }
  const counts = `${countedTimeText(slo.name, period)} Times here are in those hours, without the ones between.`
  return { call: withArguments(call, { window: countedHours(period) }), readings: [...readings, counts.trim()] }
}
