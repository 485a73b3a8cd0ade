// /slo discover, /slo connect and /slo disconnect, which say what measures an SLO: typed selectors, or an SLO of Sloth or Pyrra.

import { z } from 'zod'
import { isOfCompany, seesWorkspace } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Overwrite } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, optional } from '../../../core/option.ts'
import { bold, code, compact, list, type Reply, smallText, spans, type Text, text } from '../../../core/reply.ts'
import type { MetricsAccess } from '../../../core/services/model.ts'
import type { DiscoveredSlos, Indicator, Origin, Prometheus } from '../../../core/services/prometheus.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { percentText, plural } from '../../../lib/format/numbers.ts'
import { clean, cut, oneLine } from '../../../lib/format/text.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { TimeoutError, within } from '../../../lib/runtime/timeout.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { LONGEST_NAME, nameKey } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { labelsOnlyOfTotal } from '../../prometheus/check.ts'
import { LIMITS } from '../../prometheus/client.ts'
import { prometheusOf, tooSlow } from '../../prometheus/prometheus.ts'
import { CONNECT_EXAMPLE, readSelector, stripCodeMarks } from '../../prometheus/promql.ts'
import { saveChange } from '../../record/change.ts'
import { confirmation, type Turn } from '../../record/confirmation.ts'
import { openReader } from '../../record/reader.ts'
import { balanceSpans } from '../budget-text.ts'
import {
  buttonsOrMenu,
  chooseSlo,
  correctedNameText,
  ownSloMeant,
  requireChannelSlo,
  SET_EXAMPLE,
  sloMeant,
  slosMeant,
} from '../choose.ts'
import { buildSloAnswer, promiseText, readName, readWindow } from '../definition.ts'
import { outlookText } from '../figures.ts'
import { tryBudget } from '../load-budget.ts'
import { targetAsRatio, windowDays } from '../objective.ts'
import { sloName } from '../options.ts'
import { sloEdit } from '../set.ts'
import { sloConfirmation } from '../set-confirmation.ts'

const selector: ValueKind<string> = {
  name: 'selector',
  expects: 'a metric with its labels',
  example: SET_EXAMPLE,
  read: String,
}
const toolsName: ValueKind<string> = {
  ...selector,
  name: 'name',
  expects: 'a name from /slo discover',
  read: stripCodeMarks,
}

/** Cleans and shortens a name from Prometheus, where a label's value can hold anything. */
const shownName = (name: string): string => cut(oneLine(clean(name)), LONGEST_NAME)
const discoveredObjective = ({ target, days }: Origin) => ({ target, window: `${days}d` })

const whichSeries = (): Refusal =>
  new Refusal(
    'missing',
    'Which series measure it? Give me errors: and total:, good: and total:, only up:, or only from:.',
    CONNECT_EXAMPLE,
  ).offering([{ label: 'Look for Sloth and Pyrra', call: sloCall('discover') }])

/** Builds what measures an SLO from typed selectors: `errors` and `total`, `good` and `total`, or only `up`. Throws a Refusal for any other mix. */
async function typedIndicator(
  given: Record<'errors' | 'good' | 'total' | 'up', string | undefined>,
): Promise<Indicator> {
  const [kind, second] = (['errors', 'good', 'up'] as const).filter((each) => given[each] !== undefined)
  const needsTotal = kind !== 'up'
  const hasTotal = given.total !== undefined
  if (!kind || second || needsTotal !== hasTotal) throw whichSeries()
  const series = await readSelector(given[kind] ?? '', kind)
  return kind === 'up'
    ? { kind, selector: series }
    : { kind, selector: series, total: await readSelector(given.total ?? '', 'total') }
}

const discoveredAnswer = z.strictObject({
  type: z.literal('slo-discovered'),
  slos: z.array(
    z.strictObject({
      name: z.string(),
      target: z.number(),
      windowSeconds: z.number(),
      tool: z.enum(['Sloth', 'Pyrra']),
      hasCounts: z.boolean(),
    }),
  ),
})

/** Somebody from another company in a shared channel may read its SLOs, but not look around in Prometheus. */
function refuseOutsider({ asker }: Pick<Context, 'asker'>): void {
  if (!seesWorkspace(asker))
    throw new Refusal('not-yours', 'Only people from the workspace that added me can do that.', '/slo')
}

async function discoveredIndicator(from: string, context: Context): Promise<Indicator> {
  const { workspace, now } = context.asker
  const { slos } = await prometheusOf(context, workspace).discover(now.epochMilliseconds)
  const found = slos.find(({ origin }) => nameKey(clean(origin.name)) === nameKey(from))
  if (found) return found
  const near = slos
    .map(({ origin }) => origin.name)
    .filter((name) => nameKey(name).includes(nameKey(from).slice(0, 4)))
  throw new Refusal(
    'which',
    `I found no SLO of Sloth or Pyrra called ${quoted(from)}.`,
    '/slo discover',
    near,
    'from',
  )
}

const MOST_SHOWN = 10

type Discovered = DiscoveredSlos['slos'][number]

async function rowOf({ origin, kind }: Discovered, prometheus: Prometheus, now: Ms): Promise<Text> {
  const figure = kind === 'ratio' ? await prometheus.recordedFigure(origin, now) : undefined
  return spans(
    bold(shownName(origin.name)),
    `: ${promiseText(discoveredObjective(origin))}, from ${origin.tool}`,
    figure !== undefined && `, which says ${percentText(figure)} is spent`,
    kind === 'ratio' && '. I can only read its error ratio, without counts.',
  )
}

const discoveredJson = ({ origin, kind }: Discovered): z.infer<typeof discoveredAnswer>['slos'][number] => ({
  name: origin.name,
  target: toNumber(targetAsRatio(origin.target)),
  windowSeconds: (origin.days * DAY_MS) / 1000,
  tool: origin.tool,
  hasCounts: kind !== 'ratio',
})

export const discover = subcommand({
  about: 'Find the SLOs of Sloth and Pyrra',
  options: { name: optional(toolsName, 'A part of the name') },
  example: '/slo discover',
  job: 'Measure with Prometheus',
  unnamed: ['name'],
  answers: [discoveredAnswer],
  async run({ name }, context): Promise<Reply<z.infer<typeof discoveredAnswer>>> {
    refuseOutsider(context)
    const now = context.asker.now.epochMilliseconds
    const prometheus = prometheusOf(context, context.asker.workspace)
    const { slos, incomplete } = await prometheus.discover(now)
    const found = slos.filter(({ origin }) => nameKey(origin.name).includes(nameKey(name ?? '')))
    const shown = found.slice(0, MOST_SHOWN)
    const lead = text(
      bold(`I found ${found.length === 0 ? 'no SLOs of Sloth or Pyrra' : plural(found.length, 'SLO')}`),
      ` in Prometheus${name === undefined ? '' : ` with ${quoted(name)} in the name`}.`,
      found.length > shown.length && ` Here are the first ${shown.length}. Add a part of a name to see others.`,
      incomplete.length > 0 && ` I left out ${incomplete.length} whose target or window I can't find.`,
      ...(slos.length === 0 ? ['\nYou can name the counters yourself: ', code(context.typed(CONNECT_EXAMPLE))] : []),
    )
    const rows = await Promise.all(shown.map((each) => rowOf(each, prometheus, now)))
    const offers = shown.map(({ origin }) =>
      context.button(`Connect ${shownName(origin.name)}`, sloCall('connect', { from: origin.name })),
    )
    return {
      blocks: found.length === 0 ? [lead] : [lead, list(rows), ...buttonsOrMenu(offers, 'Connect one')],
      answer: { type: 'slo-discovered', slos: found.map(discoveredJson) },
    }
  },
})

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

/** Builds what is to measure an SLO from the options, and tries it against Prometheus over the SLO's window. */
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

/** The sentences after "Connected …": a new or changed target, and signs that the selectors are wrong. */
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

const MODEL_SEES: Readonly<Record<MetricsAccess, string>> = {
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
  const columns = { ...(origin && discoveredObjective(origin)), indicator: JSON.stringify(indicator) }
  const edit = sloEdit(tried.name, columns, turn)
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
      throw new Refusal(
        'not-connected',
        `${slo.name} isn't connected, so it already goes by logged incidents.`,
        '/slo',
      )
    const edits = [sloEdit(slo.name, { indicator: null }, turn)]
    return sloConfirmation(await saveChange({ edits, summary: `disconnect ${slo.name} from Prometheus` }, turn), turn)
  },
})
