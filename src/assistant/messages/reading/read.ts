// Has a language model read a team's messages, and checks its reply against them. It stores nothing.
//
// From "checkout was down 14:02 to 14:20, I'll add an alert" it returns one outage with one phase, and one action. request.ts writes the
// request, and decode.ts checks the reply. The model gets a second try at the items that had a problem, which can't take an outage away.

import { randomUUID } from 'node:crypto'
import { groupBySize } from '../../../core/replies/plain-text.ts'
import { compact } from '../../../core/reply.ts'
import type { Model } from '../../../core/services/model.ts'
import type { Reader } from '../../../features/record/reader.ts'
import type { Clock } from '../../../values/types.ts'
import { peopleLines } from '../../names.ts'
import { burnTimesText } from './burn-times.ts'
import { type Decoded, decodeReply } from './decode.ts'
import { type Findings, lastSourceAt, type Messages, MOST_EARLIER, mayBeAnother, withFindings } from './items.ts'
import { hasWhole, type Problem } from './material.ts'
import { isUnstated } from './phases.ts'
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
