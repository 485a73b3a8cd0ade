// Prints where a budget stands for a language model: one row with each figure once, and what those figures rest on.

import { partOfBudget } from '../../../../budgets/replies/balance-lead.ts'
import { compact } from '../../../../core/reply.ts'
import type { Counts, Step, TimeSpan } from '../../../../core/services/prometheus.ts'
import { countText, percentText } from '../../../../format/numbers.ts'
import { uncapitalized } from '../../../../format/text.ts'
import { abs, div, mul, type Ratio, ratio, round, sign, toNumber } from '../../../../math/rational.ts'
import { isFastBurn } from '../../../../prometheus/burns.ts'
import { SCRAPE_MS } from '../../../../prometheus/gaps.ts'
import { isBucket, STEP_MS } from '../../../../prometheus/indicator.ts'
import { STEADY_REQUESTS } from '../../../../prometheus/recount.ts'
import { countedTimeText } from '../../../../slos/hours/text.ts'
import type { Ms } from '../../../../store/schema.ts'
import { HOUR_MS } from '../../../../values/time.ts'
import { clockText } from '../../../../values/time-text.ts'
import { amountText, isBounded, isEstimated, openShareText } from '../../slo/amounts.ts'
import {
  isUnknown,
  otherSideText,
  type ShownCase,
  shownBudgetText,
  shownCase,
  shownLeftText,
  shownShareText,
  shownSpentText,
} from '../../slo/estimate-text.ts'
import type { BudgetStatus, SloStatus } from '../../slo/ledger.ts'
import { allowedErrorRate, countsRequests, isMeasured } from '../../slo/measured.ts'
import { countsText, periodText } from '../../slo/measured-text.ts'
import { atRiskText, countingText, pendingNotes } from '../../slo/pending/text.ts'
import { currentTrouble, hasEnough } from '../../slo/pending/verdict.ts'
import { roundedLeft } from '../../slo/range.ts'
import { recoveryText } from '../../slo/recovery.ts'
import { basisText, outlook, runsOutText, uptimeText } from '../../slo/status.ts'
import { inWholeEvents } from '../../slo/whole-events.ts'
import { youngRecordFrom, youngRecordText } from './model-lines.ts'

/** Before a burn, to show the usual share. */
const CALM_STEPS = 2
const RECENT_MS = 2 * STEP_MS

/**
 * The minutes of the last steps, if those were counted again. A burn's first step is partly calm, so by steps a flat rate seems to rise.
 * The last minute that was read still lacks scrapes.
 */
function lastMinutes(steps: readonly Step[], now: Ms): (TimeSpan & Counts)[] {
  const recent = steps.filter(({ to }) => to > now - RECENT_MS)
  if (recent.some(({ minutes }) => !minutes)) return []
  const end = recent.at(-1)?.to ?? now
  const all = recent.flatMap(({ minutes = [] }) => minutes).filter(({ to }) => to <= end - SCRAPE_MS)
  return all.every(({ total }) => total >= STEADY_REQUESTS) ? all : []
}

/** Answers "is it getting better?". Empty after a calm hour. A step that has only begun is too short for a share. */
function lastHourLines(status: SloStatus): string[] {
  if (!isMeasured(status)) return []
  const { zone } = status.clock
  const now = status.clock.now.epochMilliseconds
  const ofHour = status.measured.steps.filter(({ from }) => from >= now - HOUR_MS - STEP_MS)
  const steps = ofHour.filter(({ from, to, total, since }) => to - from === STEP_MS && total > 0 && since === undefined)
  const first = steps.findIndex((step) => isFastBurn(step, allowedErrorRate(status)))
  if (first < 0) return []
  const minutes = lastMinutes(ofHour, now)
  const earlier = steps.slice(Math.max(0, first - CALM_STEPS)).filter(({ to }) => to <= (minutes[0]?.from ?? now))
  const line = (length: string, spans: readonly (TimeSpan & Counts)[]): string | undefined => {
    const shares = spans.map(({ to, bad, total }) => `${clockText(to, zone)} ${percentText(Math.max(0, bad) / total)}`)
    return shares[0] && `The share of errors in the ${length} up to each time: ${shares.join(', ')}`
  }
  return compact([line('five minutes', earlier), line('minute', minutes)])
}

function vagueFigures(shown: ShownCase): string[] {
  // "At most" the whole budget would be passed on as good news.
  if (isUnknown(shown)) return [`${shownBudgetText(shown)} allowed`, 'spent unknown', 'left unknown']
  return [
    `${shown.seen ? 'by what people saw, ' : ''}${shownBudgetText(shown)} allowed`,
    `${shownSpentText(shown)} spent (${shownShareText(shown)} of the budget)`,
    uncapitalized(shownLeftText(shown)),
  ]
}

/** What's left beside a spent share that is printed as a whole percent. By themselves, 37.5% and 62.5% would both round up. */
function leftBesideShare({ budget, spent, left }: SloStatus): Ratio {
  const percent = sign(budget) > 0 ? round(mul(div(spent, budget), ratio(100))) : 0n
  return percent >= 10n && percent <= 90n ? mul(budget, ratio(100n - percent, 100n)) : left
}

function exactFigures(status: SloStatus): string[] {
  const { traffic, budget, spent, left, measured } = status
  const amount = (seconds: Ratio): string =>
    isMeasured(status) && countsRequests(status)
      ? `${countText(Math.round(Math.abs(toNumber(div(seconds, status.measured.secondsEach)))))} ${isBucket(status.measured.indicator.selector) ? 'slow' : 'failed'} requests`
      : amountText(status, seconds, 'document')
  const share = (seconds: Ratio): string => (sign(budget) > 0 ? ` (${partOfBudget(div(seconds, budget))})` : '')
  const gap = amount(traffic || measured ? inWholeEvents(left, status) : roundedLeft(status))
  return [
    `${isBounded(status) ? 'if all requests failed, ' : ''}${amount(inWholeEvents(budget, status))} allowed`,
    `${isEstimated(status) ? 'an estimated ' : ''}${amount(spent)} spent${share(spent)}`,
    sign(left) < 0
      ? `${gap} over${countsRequests(status) ? share(abs(left)) : ''}`
      : `${gap} left${share(leftBesideShare(status))}`,
  ]
}

/** An uptime would hide that the record only covers a part of the window, or that a cost is unknown. */
function uptimeFigure(status: SloStatus): string {
  if (youngRecordFrom(status) !== undefined || shownCase(status)?.hedge === 'at least') return ''
  return `uptime ${isBounded(status) ? 'at least ' : ''}${uptimeText(status)}`
}

/** Such as "checkout, 99.9% over 30 days: 43.2 minutes allowed, 22 minutes spent (51% of the budget), …". */
export function balanceRow(status: SloStatus): string {
  const { slo, target } = status
  const shown = shownCase(status)
  const figures = compact([...(shown ? vagueFigures(shown) : exactFigures(status)), uptimeFigure(status)])
  const remarks = [
    youngRecordText(status),
    shown?.seen && shown.hedge ? " Nobody knows the exact balance, because an outage's cost is unknown." : '',
    otherSideText(shown),
    openShareText(status),
    basisText(status),
  ]
  const objective = compact([slo.name, `${target}% ${periodText(status)}`]).join(', ')
  return `${objective}: ${figures.join(', ')}${countingText(status)}.${remarks.join('')}`
}

/** When deploys could go on, unless that rests on a guess or on a period that is over. */
function recoveryNote(status: SloStatus): string {
  const { period, clock, slo, incidents } = status
  const isRunning = incidents.some(({ endsAt, planned }) => endsAt === null && !planned)
  const isExact = slo.id !== '' && !shownCase(status) && !isBounded(status) && !isRunning
  return isExact && period.to >= clock.now.epochMilliseconds && !hasEnough(status) ? recoveryText(status, true) : ''
}

function presentNotes(status: SloStatus): string[] {
  if (!isMeasured(status)) {
    const trouble = currentTrouble(status)
    return [`${trouble ? `${status.slo.name || 'It'} ${trouble.verb} ${trouble.what}.` : ''}${runsOutText(status)}`]
  }
  const { bad, total } = status.measured
  const requests = countsRequests(status) ? `In the window, ${countsText(status, bad, total)}.` : ''
  return [requests, outlook(status), ...lastHourLines(status)]
}

/** A budget's row, with indented notes on its hours, on what is happening now and on what it leaves out. */
export function budgetRows(status: BudgetStatus): string[] {
  if ('problem' in status) return [`${status.slo.name}, ${status.target}%: unknown. ${status.problem}`]
  const risk = status.met && !shownCase(status) && atRiskText(status)
  const notes = [
    risk ? `${risk}.` : '',
    // A small context cuts the last notes, so what the figures leave out comes early.
    ...pendingNotes([status], { saysWhatCounts: true }),
    countedTimeText('It only', status.period),
    ...presentNotes(status),
    recoveryNote(status),
  ]
  return [balanceRow(status), ...compact(notes.map((note) => note.trim())).map((note) => `  ${note}`)]
}
