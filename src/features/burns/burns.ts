// /slo burns: when a connected SLO's budget burned and what that cost, each with a button to log it.
//
// This folder shows what Prometheus measured: burns, graphs, and breakdowns by label. For example, `/slo burns checkout` lists
// "Yesterday 14:02 UTC, about 30 minutes: 1,204 requests failed (12%), 40% of the budget."

import { z } from 'zod'
import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { type Block, type Button, bold, compact, list, type Reply, smallText, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { numberText, percentText, plural } from '../../lib/format/numbers.ts'
import { capitalized, cut, listText, possessive } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { dateText } from '../../values/day.ts'
import type { Period } from '../../values/periods/period.ts'
import { HOUR_MS } from '../../values/time.ts'
import { isoText, timeText } from '../../values/time-text.ts'
import { largestBurns } from '../prometheus/burns.ts'
import { NoData } from '../prometheus/client.ts'
import { CONNECT_EXAMPLE } from '../prometheus/promql.ts'
import type { Turn } from '../record/confirmation.ts'
import { incidentLine, lengthText } from '../record/describe.ts'
import { openReader } from '../record/reader.ts'
import { buttonsOrMenu, correctedNameText, slosMeant } from '../slos/choose.ts'
import { logGapButton } from '../slos/measured/details.ts'
import { hasBothTimes } from '../slos/measured/match.ts'
import { isGauge } from '../slos/measured/series.ts'
import { burnOptions, coverageText, coveredText, gapsText, troubleText } from '../slos/measured/text.ts'
import { troubleOf } from '../slos/measured/trouble.ts'
import { period as periodKind, sloName } from '../slos/options.ts'
import { type Burns, type CostedBurn, loadBurns, type MeasuredBudget, readBurnPeriod } from './find.ts'
import { countedText, failedText } from './outage.ts'

const burnsAnswer = z.strictObject({
  type: z.literal('burns'),
  source: z.literal('prometheus'),
  coveredRatio: z.number(),
  burns: z.array(
    z.strictObject({
      name: z.string(),
      from: z.string(),
      to: z.string(),
      badEvents: z.number(),
      totalEvents: z.number(),
      /** Of a whole window's budget. If only a part of that window has data, the text gives `coveredSpentRatio`. */
      spentRatio: z.number(),
      coveredSpentRatio: z.number().optional(),
      timeUnknown: z.literal(true).optional(),
      incident: z.number().optional(),
    }),
  ),
})

type BurnsJson = z.infer<typeof burnsAnswer>
type Row = CostedBurn & Pick<Burns, 'window'>

const MOST_SHOWN = 20
const MOST_WITHOUT_BURN = 3

const isBurning = ({ to, window }: Row): boolean => window.now - to < 60_000

function whenText(row: Row, { clock }: Turn): string {
  const start = timeText(row.from, clock)
  const length = row.to - row.from
  const took = lengthText(length > 3 * HOUR_MS ? Math.round(length / HOUR_MS) * HOUR_MS : length)
  if (row.isInGap) return `time unknown, in a gap of ${took} from ${start}`
  return isBurning(row) ? `since ${start} and still burning` : `${start}, about ${took}`
}

function rowText(row: Row, turn: Turn, withSlo: boolean): string {
  const { bad, total, cost, incident } = row
  const { slo } = row.window
  const when = withSlo ? `${slo.name}, ${whenText(row, turn)}` : capitalized(whenText(row, turn))
  const share = row.isInGap ? '' : ` (${percentText(bad / total)})`
  const damage = isGauge(slo)
    ? `${lengthText(bad * 1000)} of downtime`
    : `${plural(Math.round(bad), 'request')} ${failedText(slo)}${share}`
  const line = `${when}: ${damage}, ${percentText(cost)} of the budget.`
  if (!incident) return line
  const note = incident.note && `: ${cut(incident.note, 100)}`
  return `${line} It's ${incident.isLogged ? '' : 'the unconfirmed '}#${incident.number}${note}.`
}

/** A line for each counted incident that no listed burn belongs to. */
function incidentsWithoutBurn({ during, burns }: Burns, turn: Turn): string[] {
  return during.incidents
    .filter(({ id, counts }) => counts === 'yes' && !burns.some(({ incident }) => incident?.id === id))
    .map((each) => `${incidentLine(each, turn)}. It has no burn of its own.`)
}

function totalsText({ slo, measured }: MeasuredBudget): string {
  const { bad, total, allowedRate } = measured
  const rate = ` (${percentText(bad / total)}, a burn rate of ${numberText(bad / total / allowedRate, 2)})`
  return `In all, ${countedText(slo, measured)}${bad > 0 ? rate : ''}.`
}

/** Such as "Shares are of api's budget up to 3 May." Empty if that's simply today's budget and nothing else has another. */
function basisText({ window, burns }: Burns, { clock, now }: Turn): string {
  const isEarlier = window.period.to < now
  // An incident's own cost goes by the window that ended with it, so it may differ.
  const hasIncident = burns.some(({ incident }) => incident)
  if (burns.length === 0 || !(isEarlier || hasIncident || coveredText(window))) return ''
  const which = isEarlier ? `budget up to ${dateText(window.period.to - 1, clock.zone)}` : 'current budget'
  const ahead = window.period.to > now ? ' and the rest of its period' : ''
  return `Shares are of ${possessive(window.slo.name)} ${which}${coveredText(window)}${ahead}.`
}

function troubleSentence({ during }: Burns, { clock }: Turn): string {
  const trouble = troubleOf(during)
  return trouble ? `${during.slo.name} ${troubleText(trouble, clock)}.` : ''
}

/** Logs a burn, only once however many press it and on whatever day. An unconfirmed outage is logged with its story. */
function logButton(label: string, row: Row, { context, viewer }: Turn): Button | undefined {
  const { incident } = row
  const { slo } = row.window
  if (slo.place !== viewer.place || incident?.isLogged) return undefined
  if (incident && hasBothTimes(incident))
    return context.button(`Log #${incident.number}`, sloCall('confirm', { incident: `id:${incident.id}` }))
  return context.button(
    label,
    sloCall('log', { once: 'yes', name: slo.name, ...burnOptions(row, { isRunning: isBurning(row) }) }),
  )
}

function logButtons(shown: readonly Row[], all: readonly Burns[], turn: Turn): Block[] {
  const offers = shown.map((row, at) => {
    const isOffered = row.incident && shown.slice(0, at).some(({ incident }) => incident?.id === row.incident?.id)
    if (isOffered) return undefined
    const onSlo = all.length > 1 ? ` on ${cut(row.window.slo.name, 30)}` : ''
    return logButton(shown.length === 1 ? 'Log it' : `Log ${timeText(row.from, turn.clock)}${onSlo}`, row, turn)
  })
  const [gap] = compact(all.map(({ during }) => logGapButton(during, turn)))
  return buttonsOrMenu([...offers, gap], 'Log it')
}

function rowJson(row: Row): BurnsJson['burns'][number] {
  const { window, from, to, bad, total, cost, wholeCost, isInGap, incident } = row
  return {
    name: window.slo.name,
    from: isoText(from),
    to: isoText(to),
    badEvents: Math.round(bad),
    totalEvents: Math.round(total),
    spentRatio: wholeCost,
    ...(coveredText(window) !== '' && { coveredSpentRatio: cost }),
    ...(isInGap && { timeUnknown: true }),
    ...(incident?.isLogged && { incident: incident.number }),
  }
}

const coveredRatioOf = ({ measured }: MeasuredBudget): number => measured.coveredMs / measured.passedMs

/** Lists the largest burns of these SLOs. `remarks` are on the SLOs that were meant, such as a corrected name. */
function burnsReply(
  bySlo: readonly Burns[],
  period: Period | undefined,
  remarks: string,
  turn: Turn,
): Reply<BurnsJson> {
  const budgets = bySlo.map(({ during }) => during)
  const sparsest = budgets.reduce((a, b) => (coveredRatioOf(b) < coveredRatioOf(a) ? b : a))
  const rows = bySlo
    .flatMap(({ burns, window }) => burns.map((burn) => ({ ...burn, window })))
    .sort((a, b) => a.from - b.from)
  const shown = largestBurns(rows, MOST_SHOWN, ({ cost }) => cost)
  const isOneSlo = bySlo.length === 1
  const lines = [
    ...shown.map((row) => rowText(row, turn, !isOneSlo)),
    ...bySlo.flatMap((each) => incidentsWithoutBurn(each, turn)).slice(-MOST_WITHOUT_BURN),
  ]
  const when = period ?? (isOneSlo ? sparsest.period : undefined)
  const sentences = compact([
    `on ${listText(budgets.map(({ slo }) => slo.name))}${when ? ` ${when.text}` : ''}.${remarks}`,
    isOneSlo && totalsText(sparsest),
    `That's from Prometheus, with ${coverageText(sparsest.measured)}.`,
    ...bySlo.map((each) => troubleSentence(each, turn)),
    rows.length > shown.length && `Here are the largest ${shown.length}.`,
  ])
  const gaps = budgets.map((each) => gapsText(each, turn.clock)).find(Boolean)
  return {
    blocks: [
      text(
        bold(rows.length === 0 ? 'No burn of 1% of the budget or more' : plural(rows.length, 'burn')),
        ` ${sentences.join(' ')}`,
        gaps && `\n${gaps}`,
      ),
      ...(lines.length > 0 ? [list(lines.map((line) => spans(line)))] : []),
      ...smallText(compact(bySlo.map((each) => basisText(each, turn))).join(' ')),
      ...logButtons(shown, bySlo, turn),
    ],
    answer: {
      type: 'burns',
      source: 'prometheus',
      coveredRatio: coveredRatioOf(sparsest),
      burns: rows.map(rowJson),
    },
  }
}

export const burns = subcommand({
  about: 'When the budget burned, from Prometheus',
  assistant: { kind: 'read' },
  options: { name: optional(sloName, 'Which SLO'), period: optional(periodKind, 'Such as "yesterday afternoon"') },
  example: '/slo burns checkout',
  job: 'Measure with Prometheus',
  unnamed: ['name', 'period'],
  answers: [burnsAnswer],
  async run({ name, period: words }, context): Promise<Reply<BurnsJson>> {
    const turn = await openReader(context)
    const meant = slosMeant(name, turn)
    const slos = meant.filter(({ indicator }) => indicator)
    const [first] = slos
    if (!first)
      throw new Refusal(
        'not-connected',
        "I can only find burns for an SLO that's connected to Prometheus.",
        CONNECT_EXAMPLE,
      ).offering([{ label: 'Logged incidents', call: sloCall('incidents', { name }) }])
    const period = words === undefined ? undefined : await readBurnPeriod(words, context, turn.clock)
    const results = await loadBurns(slos, period, turn)
    const bySlo = results.filter((each) => typeof each !== 'string')
    if (bySlo.length === 0) throw new NoData(String(results[0]))
    const withoutData = meant.flatMap((slo) => (bySlo.some(({ during }) => during.slo.id === slo.id) ? [] : slo.name))
    const remarks =
      correctedNameText(name, first) + (withoutData.length > 0 ? ` I have no data on ${listText(withoutData)}.` : '')
    return burnsReply(bySlo, period, remarks, turn)
  },
})
