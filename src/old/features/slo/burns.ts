// /slo burns: when a connected SLO's budget burned and what that cost, each with a button to log it.

import type { z } from 'zod'
import type { burnsAnswer } from '../../../burns/answers.ts'
import { readTimes } from '../../../burns/times.ts'
import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import type { Clock } from '../../../core/read/values.ts'
import { Refusal } from '../../../core/refusal.ts'
import { type Block, type Button, bold, list, spans, text } from '../../../core/reply.ts'
import { numberText, percentText, plural } from '../../../format/numbers.ts'
import { capitalized, cut, listText } from '../../../format/text.ts'
import type { Burn } from '../../../prometheus/burns.ts'
import { NoData } from '../../../prometheus/client.ts'
import { CONNECT_EXAMPLE } from '../../../prometheus/promql.ts'
import { overlapOf } from '../../../prometheus/steps.ts'
import { buttonsOrMenu, correctedNameText } from '../../../slos/choose.ts'
import { periodAt } from '../../../slos/objective.ts'
import { period as periodKind } from '../../../slos/options.ts'
import type { SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import type { Period } from '../../../values/budget-period.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import { isoText, timeText } from '../../../values/time-text.ts'
import type { Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import type { Thread } from '../../declarations/thread.ts'
import type { Incident } from '../../store/slos.ts'
import { loadStatus, withWindowsTraffic } from './budget-status.ts'
import { slosMeant } from './command-context.ts'
import { incidentLine, threadAboutSlo, tookText } from './incident.ts'
import type { SloPeriod } from './ledger.ts'
import {
  allowedErrorRate,
  budgetShareSpent,
  countsRequests,
  incidentSpan,
  isUnmatched,
  type MeasuredStatus,
  notableBurns,
  partlyCovered,
  shareOfWholeWindow,
} from './measured.ts'
import {
  countsText,
  coverageText,
  coveredText,
  failedText,
  gapsText,
  impactText,
  troubleText,
  unloggedGaps,
} from './measured-text.ts'
import { sloName } from './options.ts'
import { loadUnloggedOutages } from './pending/channel-list.ts'
import { hasReview, isOnSlo, mayBeChanged, type UnloggedOutage } from './pending/impact.ts'
import { accountsForBurn } from './same-outage.ts'
import { logButton } from './status.ts'

const HOUR_MS = 3_600_000

interface Found extends Burn {
  /** The SLO over its window, whose budget the burn is measured against. */
  readonly status: MeasuredStatus
  /** Of the budget of the SLO's window when it ended. */
  readonly cost: number
  readonly logged: Incident | undefined
  readonly unconfirmed: UnloggedOutage | undefined
}

/** The unconfirmed outage that has taken a burn, or whose times people have given for it. */
export function outageOfBurn(
  burn: Burn,
  { slo, clock }: SloPeriod,
  outages: readonly UnloggedOutage[],
): UnloggedOutage | undefined {
  return outages.find((each) => {
    const { incident } = each
    const isOwn = hasReview(each) && isOnSlo(each, slo) && incident && !incident.planned && !isUnmatched(incident)
    return isOwn && accountsForBurn(incident, burn, clock)
  })
}

/**
 * Loads an SLO's burns in a period, and describes the logged incidents that match no burn. `during` is the SLO's status
 * in that period.
 */
async function loadBurns(slo: SloRow, period: Period | undefined, context: Context, clock: Clock) {
  const now = clock.now.epochMilliseconds
  const currentWindow = periodAt(slo, clock.now)
  const asked = period ?? currentWindow
  const window =
    asked.to > currentWindow.from ? currentWindow : periodAt(slo, localOf(asked.to - 1, clock.zone).toInstant())
  // Read two more days on each side, so that a burn which only partly lies in the period is shown whole.
  const wider = period ? { ...period, from: period.from - 2 * DAY_MS, to: period.to + 2 * DAY_MS } : currentWindow
  const read = (each: Period) => loadStatus(slo, context, clock, each) as Promise<MeasuredStatus>
  const [inWindow, during, around] = await Promise.all([read(window), read(asked), read(wider)])
  const { ofWindows } = ((await withWindowsTraffic(during, context)) as MeasuredStatus).measured
  const status = { ...inWindow, measured: { ...inWindow.measured, ofWindows } }
  const unlogged = await loadUnloggedOutages(context, true)
  const found = notableBurns(status, around.measured.counted)
    .filter((burn) => overlapOf(burn, asked) > 0)
    .map(
      (burn): Found => ({
        ...burn,
        status,
        cost: budgetShareSpent(status, burn.bad, burn.to),
        logged: around.incidents.find((each) => !each.planned && accountsForBurn(each, burn, clock)),
        unconfirmed: outageOfBurn(burn, status, unlogged),
      }),
    )
  const others = during.incidents
    .filter((each) => !found.some((burn) => overlapOf(incidentSpan(each, now), burn) > 0))
    .map((each) => `${incidentLine(each, clock)}. ${impactText(status, each)}`)
  return { during, found, others }
}

export const isBurning = ({ to }: Burn, { clock }: SloPeriod): boolean => clock.now.epochMilliseconds - to < 60_000
const isRunning = (burn: Found): boolean => isBurning(burn, burn.status)

export function burnLogButton(label: string, burn: Burn, status: SloPeriod, context: Context): Button | undefined {
  const { from, to, bad, total } = burn
  return logButton(cut(label, 70), status, { from, to: isBurning(burn, status) ? null : to }, context, bad / total)
}

function burnLine(burn: Found, isOneSlo: boolean): string {
  const { from, to, bad, total, status, logged, unconfirmed, isInGap } = burn
  const start = timeText(from, status.clock)
  const took = tookText(to - from > 3 * HOUR_MS ? Math.round((to - from) / HOUR_MS) * HOUR_MS : to - from)
  const when = isInGap
    ? `time unknown, in a gap of ${took} from ${start}`
    : isRunning(burn)
      ? `since ${start} and still burning`
      : `${start}, about ${took}`
  const what = countsRequests(status)
    ? `${plural(Math.round(bad), 'request')} ${failedText(status)}${isInGap ? '' : ` (${percentText(bad / total)})`}`
    : `${tookText(bad * 1000)} of downtime`
  const known = logged ? `#${logged.number}${logged.note && `: ${cut(logged.note, 100)}`}` : unconfirmed?.label
  const note = known ? ` It's ${known}.` : ''
  return `${isOneSlo ? capitalized(when) : `${status.slo.name}, ${when}`}: ${what}, ${percentText(burn.cost)} of the budget${coveredText(partlyCovered(status, to))}.${note}`
}

function totalsText(status: MeasuredStatus): string {
  const { bad, total } = status.measured
  const rate =
    bad > 0
      ? ` (${percentText(bad / total)}, a burn rate of ${numberText(bad / total / allowedErrorRate(status), 2)})`
      : ''
  return ` In all, ${countsRequests(status) ? '' : 'it had '}${countsText(status, bad, total)}${rate}.`
}

/**
 * Makes a single burn the thread's subject, so that "how long was it?" and "log it" refer to that burn. A thread that
 * is reviewing something else keeps its subject.
 */
function burnAsSubject([burn, second]: readonly Found[], { subject }: Thread): Thread {
  const isOnlyEarlierBurn =
    subject?.isBurn && !subject.review && subject.told.length === 1 && subject.incidents.length === 0
  if (subject && !isOnlyEarlierBurn) return {}
  if (!burn || second || burn.isInGap || (burn.unconfirmed && !burn.logged)) return { subject: undefined }
  const { status, logged, from, to, bad, total } = burn
  const percent = Number(((100 * bad) / total).toPrecision(2))
  const outage: Outage = {
    from,
    seconds: (to - from) / 1000,
    percent,
    of: 'requests',
    ...(isRunning(burn) && { running: true }),
  }
  return {
    subject: {
      slo: status.slo.name,
      isBurn: true,
      incidents: logged ? [logged.number] : [],
      told: logged ? [] : [outage],
    },
  }
}

const MOST_SHOWN = 20

function logButtons(shown: readonly Found[], periods: readonly MeasuredStatus[], context: Context): Block[] {
  const offers = shown
    .filter(({ logged }) => !logged)
    .map((burn) => {
      const { status, from, unconfirmed } = burn
      const label =
        shown.length === 1
          ? 'Log it'
          : `Log ${timeText(from, status.clock)}${periods.length > 1 ? ` on ${cut(status.slo.name, 30)}` : ''}`
      // It's one outage, so its story is logged with it.
      if (unconfirmed?.label && mayBeChanged(unconfirmed) && !unconfirmed.isDismissed)
        return context.button(label, sloCall('confirm', { incident: unconfirmed.label }))
      return burnLogButton(label, burn, status, context)
    })
  const [gap] = periods.flatMap((status) =>
    unloggedGaps(status)
      .slice(0, 1)
      .map((first) => logButton('Log the gap', status, first, context)),
  )
  return buttonsOrMenu([...offers, gap], 'Log it')
}

export const burns = subcommand({
  about: 'When the budget burned, from Prometheus',
  options: { name: optional(sloName, 'Which SLO'), period: optional(periodKind, 'Such as "yesterday afternoon"') },
  example: '/slo burns checkout',
  async run({ name, period: words }, context): Promise<Reply<z.infer<typeof burnsAnswer>>> {
    const meant = await slosMeant(name, context)
    const slos = meant.filter(({ indicator }) => indicator)
    const [first] = slos
    if (!first)
      throw new Refusal(
        'not-connected',
        "I can only find burns for an SLO that's connected to Prometheus.",
        CONNECT_EXAMPLE,
      ).offering([{ label: 'Logged incidents', call: sloCall('incidents', { name }) }])
    const clock = await clockOf(context)
    const period = words === undefined ? undefined : await readTimes(words, context, clock)
    const results = await Promise.allSettled(slos.map((slo) => loadBurns(slo, period, context, clock)))
    const all = results.flatMap((each) => (each.status === 'fulfilled' ? each.value : []))
    for (const each of results)
      if (each.status === 'rejected' && (all.length === 0 || !(each.reason instanceof NoData))) throw each.reason
    const periods = all.map(({ during }) => during)
    const unknown = meant.filter((slo) => !periods.some((each) => each.slo === slo)).map((slo) => slo.name)
    const sparsest = periods.reduce((a, b) => (b.measured.coveredRatio < a.measured.coveredRatio ? b : a))
    const found = all.flatMap((each) => each.found).sort((a, b) => a.from - b.from)
    const largest = found.toSorted((a, b) => b.cost - a.cost).slice(0, MOST_SHOWN)
    const shown = found.filter((burn) => largest.includes(burn))
    const lines = [
      ...shown.map((burn) => burnLine(burn, all.length === 1)),
      ...all.flatMap(({ others }) => others).slice(-3),
    ]
    const gaps = periods.map((each) => gapsText(unloggedGaps(each), each)).find(Boolean)
    const when = period ?? (all.length === 1 ? sparsest.period : undefined)
    const one = slos.length === 1 ? first : undefined
    return {
      blocks: [
        text(
          bold(found.length === 0 ? 'No burn of 1% of the budget or more' : plural(found.length, 'burn')),
          ` on ${listText(periods.map(({ slo }) => slo.name))}${when ? ` ${when.text}` : ''}.${correctedNameText(name, first)}`,
          all.length === 1 ? totalsText(sparsest) : '',
          ` That's from Prometheus, with ${coverageText(sparsest)}.`,
          unknown.length > 0 ? ` I have no data on ${listText(unknown)}.` : '',
          ...periods.filter(troubleText).map((each) => ` ${each.slo.name} ${troubleText(each)}.`),
          found.length > shown.length ? ` Here are the largest ${shown.length}.` : '',
          gaps ? `\n${gaps}` : '',
        ),
        ...(lines.length > 0 ? [list(lines.map((line) => spans(line)))] : []),
        ...logButtons(shown, periods, context),
      ],
      answer: {
        type: 'burns',
        source: 'prometheus',
        coveredRatio: sparsest.measured.coveredRatio,
        burns: found.map(({ status, from, to, bad, total, cost, isInGap, logged }) => ({
          name: status.slo.name,
          from: isoText(from),
          to: isoText(to),
          badEvents: Math.round(bad),
          totalEvents: Math.round(total),
          spentRatio: shareOfWholeWindow(status, bad, to),
          ...(partlyCovered(status, to) !== undefined && { coveredSpentRatio: cost }),
          ...(isInGap && { timeUnknown: true }),
          ...(logged && { incident: logged.number }),
        })),
      },
      thread: {
        ...threadAboutSlo(one, sloCall('burns', { name: one?.name, period: words })),
        ...burnAsSubject(found, context.thread),
      },
    }
  },
})
