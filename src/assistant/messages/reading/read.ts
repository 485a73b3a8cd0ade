// Has a language model read a team's messages, and checks its reply against them. It stores nothing.
//
// From "checkout was down 14:02 to 14:20, I'll add an alert" it returns one outage with one phase, and one action. request.ts writes the
// request, and decode.ts checks the reply. The model gets a second try at the items that had a problem, which can't take an outage away.

import { randomUUID } from 'node:crypto'
import { seesWorkspace } from '../../../core/access/viewer.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { groupBySize } from '../../../core/replies/plain-text.ts'
import { compact } from '../../../core/reply.ts'
import type { Model } from '../../../core/services/model.ts'
import type { Step } from '../../../core/services/prometheus.ts'
import { type Burn, findBurns } from '../../../features/prometheus/burns.ts'
import { type Indicator, parseIndicator } from '../../../features/prometheus/indicator.ts'
import { prometheusOf } from '../../../features/prometheus/prometheus.ts'
import type { Reader } from '../../../features/record/reader.ts'
import { ownSlos } from '../../../features/slos/choose.ts'
import { objectiveToMeasure } from '../../../features/slos/measured/series.ts'
import { targetAsRatio } from '../../../features/slos/objective.ts'
import { complement, toNumber } from '../../../lib/math/rational.ts'
import type { SloRow } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { Clock, TimeSpan } from '../../../values/types.ts'
import { peopleLines, slosNamedIn } from '../../names.ts'
import { type Decoded, decodeReply } from './decode.ts'
import {
  type Findings,
  lastSourceAt,
  type Messages,
  MOST_EARLIER,
  mayBeAnother,
  withFindings,
  wordsOf,
} from './items.ts'
import { hasWhole, type Problem } from './material.ts'
import { isUnstated, minuteText } from './phases.ts'
import {
  fitRequest,
  printMessages,
  printRequest,
  type Reading,
  replyTokens,
  roomForItems,
  type Shown,
  type ShownRecord,
  schemaFor,
  sizeForModel,
  systemPrompt,
  TIMEOUT_MS,
  type Written,
  type WrittenOutage,
} from './request.ts'

// Tells a reading when the team's measured SLOs were failing, so that it doesn't keep a step as the fix while requests still failed.

const MOST = { slos: 4, burns: 3, waitMs: 4000 }
/** Errors only show at the next scrape, so less calm than this after a burn is no recovery. */
const CALM_MS = 2 * 60_000

const USE =
  'A step after which it went on failing for more than a few minutes is "tried", and not the fix. Use these times for nothing else.'

/** Describes a burn for the model, as "from 2026-11-16 19:02 until it recovered at 2026-11-16 19:34". */
function burnText(burn: Burn, steps: readonly Step[], zone: string): string {
  const from = minuteText(burn.from, zone)
  const to = minuteText(burn.to, zone)
  // A dead service counts no errors either.
  const after = burn.to + CALM_MS
  const hasRecovered = steps.some((step) => step.from < after && after <= step.to && step.total > 0)
  return hasRecovered ? `from ${from} until it recovered at ${to}` : `from ${from}, with no recovery seen by ${to}`
}

/** As "Prometheus shows checkout failing from … until it recovered at …". Undefined if it had no burn around the conversation. */
async function burnsLine(
  slo: SloRow,
  conversation: TimeSpan,
  { context, clock }: Reader,
): Promise<string | undefined> {
  const now = context.asker.now.epochMilliseconds
  const span = { from: conversation.from - DAY_MS / 2, to: Math.min(now, conversation.to + DAY_MS / 2) }
  const steps = await prometheusOf(context, slo.workspace).steps(
    parseIndicator(slo) as Indicator,
    objectiveToMeasure(slo),
    span,
    now,
    MOST.waitMs,
  )
  const burns = findBurns(steps, toNumber(complement(targetAsRatio(slo.target))))
    .filter(
      ({ from, to, isInGap }) => !isInGap && to > conversation.from - HOUR_MS && from < conversation.to + HOUR_MS,
    )
    .slice(-MOST.burns)
  return (
    burns[0] &&
    `Prometheus shows ${slo.name} failing ${burns.map((each) => burnText(each, steps, clock.zone)).join(', and ')}.`
  )
}

/** The measured SLOs to ask Prometheus about: the channel's own and the named ones, or any if there are none of those. */
function slosToMeasure({ slos: names, sloRows }: Shown, messages: Messages, { viewer }: Reader): SloRow[] {
  const slos = compact(names.map((name) => sloRows.find((slo) => slo.name === name)))
  const meant = new Set([...slosNamedIn(wordsOf(messages), slos), ...ownSlos({ slos, viewer })])
  return (meant.size > 0 ? [...meant] : slos).filter(({ indicator }) => indicator).slice(0, MOST.slos)
}

/** The burns around the last two days of a request's new messages. Empty if there are none, or Prometheus doesn't answer. */
async function burnTimesText(shown: Shown, messages: Messages, reader: Reader): Promise<string> {
  const { prometheus, asker } = reader.context
  const times = shown.items.slice(shown.earlier).flatMap(({ at, isToNines }) => (isToNines ? [] : at))
  if (!prometheus || !seesWorkspace(asker) || times.length === 0) return ''
  const to = Math.max(...times)
  const span = { from: Math.max(Math.min(...times), to - 2 * DAY_MS), to }
  const slos = slosToMeasure(shown, messages, reader)
  const lines = compact(await Promise.all(slos.map((slo) => burnsLine(slo, span, reader).catch(unlessBug))))
  return lines[0] ? [...lines, USE].join(' ') : ''
}

interface Options {
  readonly model: Model
  readonly wantsEntries: boolean
  /** An entry has to be copied from its message, so that it can't have anything else that the model has seen. */
  readonly mustQuote: boolean
  /** Somebody's answer waits for it. */
  readonly isAwaited?: boolean
}

/** A longer conversation counts as a failure, since each part may take minutes. */
const MOST_PARTS = 12
const FEW_MESSAGES = 5

/** Sends one request and checks the reply. If a figure or a wording can't be used, the model gets one more try at it. Undefined if it fails. */
async function readPart(
  shown: Shown,
  messages: Messages,
  reading: Reading & Options,
  reader: Reader,
): Promise<Findings | undefined> {
  const { model, wanted, clock, isAwaited } = reading
  // An outage's own times are matched with its burn afterwards, so only its entries need this.
  const burns = wanted !== 'figures' && (await burnTimesText(shown, messages, reader))
  const text = printRequest({ ...shown, remark: compact([shown.remark, burns]).join('\n') }, clock)
  const people = await peopleLines(text, { asker: reader.context.asker })
  const request = [...people, text].join('\n')
  // A few messages take no longer than an answer.
  const isQuick = isAwaited && shown.items.length - shown.earlier <= FEW_MESSAGES
  const limits = { timeoutMs: isQuick ? undefined : TIMEOUT_MS, outputTokens: replyTokens(model) }
  const decode = (written: Written): Decoded => decodeReply(written, shown, clock, wanted === 'worded', people)
  const hasReplies = shown.items.some(({ answers }) => answers)
  async function ask(turns: string[]): Promise<Written | undefined> {
    const written = await model.ask({
      system: systemPrompt(wanted, hasReplies),
      turns,
      schema: schemaFor(wanted, hasReplies),
      limits,
    })
    if (!written) return undefined
    const outages = withDistinctIds(written.outages, 'o')
    return { ...written, outages, lines: withDistinctIds(written.lines ?? [], 'l') }
  }

  const first = await ask([request])
  if (!first) return undefined
  const { findings, problems } = decode(first)
  if (problems.length === 0) return findings
  for (const problem of problems) model.explain(`one more try: ${problemText(problem)}`)
  const second = await ask(secondTurns(request, first, problems, shown, clock))
  return second ? decode(mergeReplies(first, second, problems, decode)).findings : findings
}

/** Puts an outage whose SLO the model got wrong on the only one that its messages name. Without an SLO it would only hold deploys for a day. */
function withNamedSlos(findings: Findings, slos: readonly string[]): Findings {
  const outages = findings.outages.map((outage) => {
    if (!outage.hasLostSlo) return outage
    const words = outage.sources.map(({ text }) => text.toLowerCase()).join('\n')
    const named = slos.filter((name) => hasWhole({ words }, name))
    return named.length === 1 ? { ...outage, slo: named[0] as string, hasLostSlo: undefined } : outage
  })
  return { ...findings, outages }
}

/** Gives a new id to each later outage that reuses the id of a different one from an earlier part, which it would otherwise replace. */
function keptApart(later: Findings, earlier: Findings, zone: string): Findings {
  const outages = later.outages.map((outage) => {
    const other = earlier.outages.find(({ id }) => id === outage.id)
    return other && mayBeAnother(outage, other, lastSourceAt(other), zone) ? { ...outage, id: randomUUID() } : outage
  })
  return { ...later, outages }
}

type Decode = (written: Written) => Decoded

/** Gives each item with an empty or repeated id a new one, such as "o-new2". Otherwise the later would replace the earlier. */
function withDistinctIds<T extends { readonly id: string }>(items: readonly T[], letter: string): T[] {
  return items.map((item, at) => {
    const isFirst = item.id !== '' && items.findIndex(({ id }) => id === item.id) === at
    return isFirst ? item : { ...item, id: `${letter}-new${at + 1}` }
  })
}

const problemText = ({ id, sentence }: Problem): string => `${id}: ${sentence}`

const isOfFigures = ({ part }: Problem): boolean => part === 'figures'

/** The turns of the second try: the request (for a wording, only its own messages), the model's faulty items, and what's wrong with them. */
function secondTurns(
  request: string,
  first: Written,
  problems: readonly Problem[],
  shown: Shown,
  clock: Clock,
): string[] {
  const hasProblem = (item: { readonly id: string }): boolean => problems.some(({ id }) => id === item.id)
  const outages = first.outages.filter(hasProblem)
  const lines = first.lines?.filter(hasProblem) ?? []
  const sources = [...outages, ...lines].flatMap(({ from }) => from)
  return [
    problems.some(isOfFigures) ? request : printMessages(shown, sources, clock),
    JSON.stringify({ about: first.about, outages, ...(lines.length > 0 && { lines }) }),
    [...problems.map(problemText), 'Give only these items again, with the same ids.'].join('\n'),
  ]
}

/** The second version, if it's still an outage and has fewer problems. Giving up on its SLO or its phases mends nothing. */
function betterOf(first: WrittenOutage, retried: WrittenOutage, decode: Decode): WrittenOutage {
  function faultsOf(outage: WrittenOutage): number {
    const { findings, problems } = decode({ about: '', outages: [outage] })
    return findings.outages.length > 0 ? problems.filter(isOfFigures).length : Infinity
  }
  const second = {
    ...retried,
    slo: isUnstated(retried.slo) ? first.slo : retried.slo,
    phases: retried.phases.length > 0 ? retried.phases : first.phases,
    // Its state wasn't in question, and "planned" would be the easy way out.
    state: first.state,
  }
  return faultsOf(second) < faultsOf(first) ? second : first
}

/** The first reply, with the corrections from the second. */
function mergeReplies(first: Written, second: Written, problems: readonly Problem[], decode: Decode): Written {
  const wasAsked = (id: string, part: Problem['part']): boolean =>
    problems.some((problem) => problem.id === id && problem.part === part)
  const outages = first.outages.map((outage) => {
    const again = second.outages.find(({ id }) => id === outage.id) ?? outage
    const figures = wasAsked(outage.id, 'figures') ? betterOf(outage, again, decode) : outage
    return { ...figures, title: (wasAsked(outage.id, 'title') ? again.title : outage.title) ?? '' }
  })
  const lines = (first.lines ?? []).map((entry) => {
    const text = second.lines?.find(({ id }) => id === entry.id)?.text
    return text && wasAsked(entry.id, 'text') ? { ...entry, text } : entry
  })
  // Mending an outage may split it in two.
  const added = second.outages.filter(
    ({ id }) => problems.some(isOfFigures) && !outages.some((outage) => outage.id === id),
  )
  return { ...first, outages: [...outages, ...added], lines }
}

/**
 * Returns the outages and entries that the new messages add or change, each one whole. Many messages are read in parts, in order. Undefined
 * if the model fails on any part, and then nothing has changed.
 */
export async function askModel(
  record: ShownRecord,
  messages: Messages,
  options: Options,
  reader: Reader,
): Promise<Findings | undefined> {
  const { model, wantsEntries, mustQuote } = options
  const { clock } = reader
  const entries = model.mayWrite && !mustQuote ? 'worded' : 'quoted'
  const reading = { ...options, clock, wanted: wantsEntries ? entries : 'figures' } as const
  const parts = groupBySize(messages.fresh, roomForItems(model), (item) => sizeForModel([item]))
  if (parts.length > MOST_PARTS) return undefined
  let changed: Findings = { outages: [], entries: [] }
  for (const [nth, part] of parts.entries()) {
    const earlier = [...messages.earlier.slice(-MOST_EARLIER), ...parts.slice(0, nth).flat().slice(-MOST_EARLIER)]
    const shown = fitRequest(withFindings(record, changed), earlier, part, reading)
    const findings = await readPart(shown, messages, reading, reader)
    if (!findings) return undefined
    changed = withFindings(changed, keptApart(withNamedSlos(findings, record.slos), changed, clock.zone))
  }
  return changed
}
