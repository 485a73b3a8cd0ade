// /slo connect, disconnect and discover: which series in Prometheus measure an SLO.

import type { z } from 'zod'
import { isOfCompany } from '../../../core/access/checks.ts'
import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { note, withParts } from '../../../core/parts.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { type Button, bold, code, list, spans, text } from '../../../core/reply.ts'
import { percentText, plural } from '../../../format/numbers.ts'
import { clean } from '../../../format/text.ts'
import { toNumber } from '../../../math/rational.ts'
import { labelsOnlyOfTotal } from '../../../prometheus/check.ts'
import { LIMITS } from '../../../prometheus/client.ts'
import type { Indicator } from '../../../prometheus/indicator.ts'
import { prometheusOf, tooSlow } from '../../../prometheus/prometheus.ts'
import { CONNECT_EXAMPLE } from '../../../prometheus/promql.ts'
import { buttonsOrMenu, correctedNameText, requireChannelSlo } from '../../../slos/choose.ts'
import { promiseText, readName, readWindow } from '../../../slos/definition.ts'
import { MODEL_SEES } from '../../../slos/measured/connect.ts'
import { type discoveredAnswer, refuseOutsider } from '../../../slos/measured/discover.ts'
import {
  discoveredObjective,
  type Selectors,
  selector,
  shownName,
  toolsName,
  typedIndicator,
  whichSeries,
} from '../../../slos/measured/indicator.ts'
import { targetAsRatio, windowDays } from '../../../slos/objective.ts'
import type { SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Overwrite } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { writerOf } from '../../replies/writer.ts'
import { loadBudgetStatusForPeriod } from './budget-status.ts'
import { sloMeant } from './command-context.ts'
import { sloName } from './options.ts'
import { savedReply, saveSlo } from './set.ts'
import { outlook, statusLine } from './status.ts'

async function discoveredIndicator(from: string, context: Context): Promise<Indicator> {
  const { workspace, now } = context.asker
  const { slos } = await prometheusOf(context, workspace).discover(now.epochMilliseconds)
  const found = slos.find(({ origin }) => nameKey(clean(origin.name)) === nameKey(from))
  if (found) return found
  const near = slos.map(({ origin }) => origin.name).filter((name) => nameKey(name).includes(nameKey(from).slice(0, 4)))
  throw new Refusal('which', `I found no SLO of Sloth or Pyrra called ${quoted(from)}.`, '/slo discover', near, 'from')
}

/** Finds the indicator and tries it against Prometheus, without saving anything. */
async function tryIndicator(name: string | undefined, from: string | undefined, given: Selectors, context: Context) {
  if (from !== undefined && Object.values(given).some(Boolean)) throw whichSeries()
  const indicator = from === undefined ? await typedIndicator(given) : await discoveredIndicator(from, context)
  const prometheus = prometheusOf(context, context.asker.workspace)
  const { origin } = indicator
  const slo = origin
    ? { name: readName(name ?? shownName(origin.name)), window: readWindow(discoveredObjective(origin).window) }
    : requireChannelSlo(await sloMeant(name, context), context.asker)
  const to = context.asker.now.epochMilliseconds
  return {
    indicator,
    slo,
    hasSeries: await prometheus.check(indicator, { from: to - windowDays(slo.window) * DAY_MS, to }),
  }
}

const workingButton = ({ name }: SloRow, context: Context): Button | undefined =>
  context.button('Show the working', sloCall('show', { name }))

/** How long the reply waits for the first figures. The read of a large SLO goes on in the background after that. */
const FIRST_READ_MS = 4000

export const connect = subcommand({
  about: 'Measure an SLO with Prometheus',
  changes: true,
  options: {
    name: optional(sloName, 'Which SLO'),
    errors: optional(selector, 'Counter of failed requests'),
    good: optional(selector, 'Or of good ones, such as a latency bucket'),
    total: optional(selector, 'Counter of all requests'),
    up: optional(selector, 'Or a gauge that is 0 or 1'),
    from: optional(toolsName, 'Or an SLO of Sloth or Pyrra'),
  },
  example: CONNECT_EXAMPLE,
  async overwrites({ name, from }, context): Promise<Overwrite> {
    const slo = await sloMeant(name ?? from, context)
    return {
      values: [slo.key, slo.revision],
      question: `Should I still connect ${slo.name}? It's now ${promiseText(slo)}.`,
    }
  },
  async run({ name, from, ...given }, context) {
    refuseOutsider(context)
    if (!(await isOfCompany(context.asker)))
      throw new Refusal('not-yours', 'Only full members of this workspace can connect an SLO.', '/slo')
    // The whole check has one deadline, so that nothing is saved after the asker was told that connecting failed.
    const late = Promise.withResolvers<never>()
    const timer = setTimeout(() => late.reject(tooSlow()), LIMITS.answerMs)
    const { indicator, slo, hasSeries } = await Promise.race([
      tryIndicator(name, from, given, context),
      late.promise,
    ]).finally(() => clearTimeout(timer))
    const { origin } = indicator
    const saved = await saveSlo(
      slo.name,
      { ...(origin && discoveredObjective(origin)), indicator: JSON.stringify(indicator) },
      context,
    )
    const { row, before } = saved
    const budgetStatus = await loadBudgetStatusForPeriod(row, context, await clockOf(context), undefined, FIRST_READ_MS)
    const isNewPromise = before && promiseText(before) !== promiseText(row)
    const [label] = origin ? [] : labelsOnlyOfTotal(indicator)
    const headline = text(
      'Connected ',
      bold(row.name),
      ' to ',
      origin ? `${origin.tool}'s ${shownName(origin.name)}` : code(indicator.selector),
      `.${correctedNameText(name, row)}`,
      isNewPromise ? ` It's now ${promiseText(row)} instead of ${promiseText(before)}.` : '',
      label
        ? ` Only total: has the label ${quoted(label)}, so ${indicator.kind}: may count requests that aren't in the total.`
        : '',
      hasSeries
        ? '\n'
        : " No series matches those errors, so I count none so far. If you've had some, check the labels.\n",
      ...('problem' in budgetStatus ? [budgetStatus.problem] : [...statusLine(budgetStatus), outlook(budgetStatus)]),
    )
    const reply = savedReply(saved, headline, context, workingButton(row, context))
    const writer = writerOf(context)
    return writer ? withParts(reply, note(MODEL_SEES[writer.metrics])) : reply
  },
})

export const disconnect = subcommand({
  about: 'Go by logged incidents again',
  // A platform's menu may only have room for 25 subcommands.
  hidden: 'askable',
  changes: true,
  options: { name: optional(sloName, 'Which SLO') },
  example: '/slo disconnect checkout',
  async overwrites({ name }, context): Promise<Overwrite> {
    const slo = await sloMeant(name, context)
    return {
      values: slo.indicator ? [slo.key, slo.indicator] : [],
      question: `Should I disconnect ${slo.name} from Prometheus?`,
    }
  },
  async run({ name }, context) {
    const slo = requireChannelSlo(await sloMeant(name, context), context.asker)
    if (!slo.indicator)
      throw new Refusal('not-connected', `${slo.name} isn't connected, so it already goes by logged incidents.`, '/slo')
    const headline = text(
      'Disconnected ',
      bold(slo.name),
      `. It goes by logged incidents again.${correctedNameText(name, slo)}`,
    )
    return savedReply(
      await saveSlo(slo.name, { indicator: null }, context),
      headline,
      context,
      workingButton(slo, context),
    )
  },
})

const MOST_SHOWN = 10

export const discover = subcommand({
  about: 'Find the SLOs of Sloth and Pyrra',
  offers: true,
  options: { name: optional(toolsName, 'A part of the name') },
  example: '/slo discover',
  async run({ name }, context): Promise<Reply<z.infer<typeof discoveredAnswer>>> {
    refuseOutsider(context)
    const now = context.asker.now.epochMilliseconds
    const prometheus = prometheusOf(context, context.asker.workspace)
    const { slos, incomplete } = await prometheus.discover(now)
    const found = slos.filter(({ origin }) => nameKey(origin.name).includes(nameKey(name ?? '')))
    const shown = found.slice(0, MOST_SHOWN)
    const lines = await Promise.all(
      shown.map(async ({ origin, kind }) => {
        const figure = kind === 'ratio' ? await prometheus.recordedFigure(origin, now) : undefined
        const says = figure === undefined ? '' : `, which says ${percentText(figure)} is spent`
        return spans(
          bold(shownName(origin.name)),
          `: ${promiseText(discoveredObjective(origin))}, from ${origin.tool}${says}`,
          kind === 'ratio' ? '. I can only read its error ratio, without counts.' : '',
        )
      }),
    )
    const offers = shown.map(({ origin }) =>
      context.button(`Connect ${shownName(origin.name)}`, sloCall('connect', { from: origin.name })),
    )
    const lead = text(
      bold(`I found ${found.length === 0 ? 'no SLOs of Sloth or Pyrra' : plural(found.length, 'SLO')}`),
      ` in Prometheus${name === undefined ? '' : ` with ${quoted(name)} in the name`}.`,
      found.length > shown.length ? ` Here are the first ${shown.length}. Add a part of a name to see others.` : '',
      incomplete.length > 0 ? ` I left out ${incomplete.length} whose target or window I can't find.` : '',
      ...(slos.length === 0 ? ['\nYou can name the counters yourself: ', code(context.typed(CONNECT_EXAMPLE))] : []),
    )
    return {
      blocks: found.length === 0 ? [lead] : [lead, list(lines), ...buttonsOrMenu(offers, 'Connect one')],
      answer: {
        type: 'slo-discovered',
        slos: found.map(({ origin, kind }) => ({
          name: origin.name,
          target: toNumber(targetAsRatio(origin.target)),
          windowSeconds: origin.days * 86_400,
          tool: origin.tool,
          hasCounts: kind !== 'ratio',
        })),
      },
    }
  },
})
