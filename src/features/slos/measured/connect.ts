// /slo connect and /slo disconnect, which say what measures an SLO in Prometheus.

import { isOfCompany } from '../../../core/access/checks.ts'
import { sloCall } from '../../../core/call.ts'
import type { Overwrite } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, optional } from '../../../core/option.ts'
import { bold, code, compact, type Reply, smallText, text } from '../../../core/reply.ts'
import type { MetricsAccess } from '../../../core/services/model.ts'
import type { Indicator } from '../../../core/services/prometheus.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { TimeoutError, within } from '../../../lib/runtime/timeout.ts'
import type { SloRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { labelsOnlyOfTotal } from '../../prometheus/check.ts'
import { LIMITS } from '../../prometheus/client.ts'
import { prometheusOf, tooSlow } from '../../prometheus/prometheus.ts'
import { CONNECT_EXAMPLE } from '../../prometheus/promql.ts'
import { saveChange } from '../../record/change.ts'
import { confirmation, type Turn } from '../../record/confirmation.ts'
import { openReader } from '../../record/reader.ts'
import { balanceSpans } from '../budget-text.ts'
import { chooseSlo, correctedNameText, ownSloMeant, requireChannelSlo, sloMeant, slosMeant } from '../choose.ts'
import { buildSloAnswer, promiseText, readName, readWindow } from '../definition.ts'
import { outlookText } from '../figures.ts'
import { tryBudget } from '../load-budget.ts'
import { windowDays } from '../objective.ts'
import { sloName } from '../options.ts'
import { sloEdit } from '../set.ts'
import { sloConfirmation } from '../set-confirmation.ts'
import { discoveredIndicator, refuseOutsider } from './discover.ts'
import { discoveredObjective, selector, shownName, toolsName, typedIndicator, whichSeries } from './indicator.ts'

const OPTIONS = {
  name: optional(sloName, 'Which SLO'),
  errors: optional(selector, 'Counter of failed requests'),
  good: optional(selector, 'Or of good ones, such as a latency bucket'),
  total: optional(selector, 'Counter of all requests'),
  up: optional(selector, 'Or a gauge that is 0 or 1'),
  from: optional(toolsName, 'Or an SLO of Sloth or Pyrra'),
}

/** An indicator that Prometheus has accepted. */
interface Tried {
  readonly indicator: Indicator
  readonly name: string
  /** Otherwise no series of errors exists yet. */
  readonly hasSeries: boolean
}

async function tryIndicator({ name, from, ...given }: Args<typeof OPTIONS>, turn: Turn): Promise<Tried> {
  const { context, workspace, now } = turn
  if (from !== undefined && Object.values(given).some(Boolean)) throw whichSeries()
  const indicator = from === undefined ? await typedIndicator(given) : await discoveredIndicator(from, context)
  const prometheus = prometheusOf(context, workspace)
  const { origin } = indicator
  const slo = origin
    ? { name: readName(name ?? shownName(origin.name)), window: readWindow(discoveredObjective(origin).window) }
    : ownSloMeant(name, turn)
  const hasSeries = await prometheus.check(indicator, { from: now - windowDays(slo.window) * DAY_MS, to: now })
  return { indicator, name: slo.name, hasSeries }
}

function remarksOn({ indicator, hasSeries }: Tried, slo: SloRow, before: SloRow | undefined): string[] {
  const [label] = indicator.origin ? [] : labelsOnlyOfTotal(indicator)
  return compact([
    !before && ` It's ${promiseText(slo)}.`,
    before &&
      promiseText(before) !== promiseText(slo) &&
      ` It's now ${promiseText(slo)} instead of ${promiseText(before)}.`,
    label &&
      ` Only total: has the label ${quoted(label)}, so ${indicator.kind}: may count requests that aren't in the total.`,
    !hasSeries && " No series matches those errors, so I count none so far. If you've had some, check the labels.",
  ])
}

export const MODEL_SEES: Readonly<Record<MetricsAccess, string>> = {
  0: 'The language model only gets its totals. Whoever runs me can set NINES_MODEL_METRICS to let it look at pods and routes.',
  slo: "The language model may query this service's metrics for its answers, so their label values go to it.",
  all: 'The language model may query all of Prometheus for its answers here, so label values go to it.',
}

async function connectSlo(args: Args<typeof OPTIONS>, context: Context): Promise<Reply> {
  refuseOutsider(context)
  if (!(await isOfCompany(context.asker)))
    throw new Refusal('not-yours', 'Only full members of this workspace can connect an SLO.', '/slo')
  const turn = await openReader(context)
  // The whole check has one deadline, so that nothing is saved after the asker was told that connecting failed.
  const tried = await within(LIMITS.answerMs, tryIndicator(args, turn)).catch((error: unknown) => {
    throw error instanceof TimeoutError ? tooSlow() : error
  })
  const { indicator } = tried
  const { origin } = indicator
  const edit = sloEdit(
    tried.name,
    { ...(origin && discoveredObjective(origin)), indicator: JSON.stringify(indicator) },
    turn,
  )
  const change = await saveChange({ edits: [edit], summary: `connect ${tried.name} to Prometheus` }, turn)
  const slo = edit.after
  const before = edit.before?.removed === 0 ? edit.before : undefined
  const budget = await tryBudget(await openReader(context), slo)
  const outlook = outlookText(budget, turn.clock)
  const connected = text(
    'Connected ',
    bold(slo.name),
    ' to ',
    origin ? `${origin.tool}'s ${shownName(origin.name)}` : code(indicator.selector),
    `.${correctedNameText(args.name, slo)}`,
    ...remarksOn(tried, slo, before),
    '\n',
    ...balanceSpans(budget),
    outlook && ` ${outlook}`,
  )
  const blocks = [connected, ...smallText(context.model?.mayWrite === true && MODEL_SEES[context.model.metrics])]
  const working = context.button('Show the working', sloCall('show', { name: slo.name }))
  return confirmation(change, blocks, buildSloAnswer(slo, before ? 'changed' : 'new', turn.clock.now), turn, working)
}

export const connect = subcommand({
  about: 'Measure an SLO with Prometheus',
  changes: true,
  options: OPTIONS,
  wording: {
    nouns: {
      errors: 'counter of failed requests',
      from: 'SLO of Sloth or Pyrra',
      good: 'counter of good requests',
      total: 'counter of all requests',
      up: 'gauge',
    },
  },
  example: CONNECT_EXAMPLE,
  job: 'Measure with Prometheus',
  unnamed: ['name'],
  // Its values are never sentences, so "name: value" is an option too.
  isOption: () => true,
  async overwrites({ name, from }, context): Promise<Overwrite> {
    const slo = sloMeant(name ?? from, await openReader(context))
    return {
      values: [slo.key, slo.revision],
      question: `Should I still connect ${slo.name}? It's now ${promiseText(slo)}.`,
    }
  },
  run: connectSlo,
})

export const disconnect = subcommand({
  about: 'Go by logged incidents again',
  hidden: 'askable',
  changes: true,
  options: { name: OPTIONS.name },
  example: '/slo disconnect checkout',
  job: 'Measure with Prometheus',
  unnamed: ['name'],
  async run({ name }, context): Promise<Reply> {
    const turn = await openReader(context)
    const meant = slosMeant(name, turn)
    const connected = meant.filter(({ indicator }) => indicator)
    if (meant.length > 1 && connected.length === 0)
      throw new Refusal('not-connected', 'No SLO here is connected, so they already go by logged incidents.', '/slo')
    const slo = requireChannelSlo(chooseSlo(undefined, connected.length > 0 ? connected : meant), context.asker)
    if (!slo.indicator)
      throw new Refusal('not-connected', `${slo.name} isn't connected, so it already goes by logged incidents.`, '/slo')
    const edits = [sloEdit(slo.name, { indicator: null }, turn)]
    return sloConfirmation(await saveChange({ edits, summary: `disconnect ${slo.name} from Prometheus` }, turn), turn)
  },
})
