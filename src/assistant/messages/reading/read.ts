// The one reading that turns a team's messages into changes of its record. It stores nothing.

import { randomUUID } from 'node:crypto'
import { isSurelyGuest } from '../../../core/access/viewer.ts'
import type { Asker } from '../../../core/asker.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import { groupBySize } from '../../../core/replies/plain-text.ts'
import { compact } from '../../../core/reply.ts'
import { personOf } from '../../../lib/format/mentions.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { mapInSlices } from '../../../lib/runtime/time-slices.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Clock } from '../../../values/types.ts'
import { peopleLines } from '../../names.ts'
import { type Decoded, decodeReply } from './decode.ts'
import { type Findings, lastSourceAt, type Said, withFindings } from './items.ts'
import { hasWhole } from './material.ts'
import { toPieces } from './pieces.ts'
import {
  fitRequest,
  printRequest,
  type ReadingModel,
  replyTokens,
  roomForItems,
  type Shown,
  type ShownRecord,
  schemaFor,
  sizeForModel,
  systemPrompt,
  TIMEOUT_MS,
  type Wanted,
  type Written,
} from './request.ts'
import { mayBeAnother } from './same-item.ts'
import { mergeReplies, problemText, secondTurns, withDistinctIds } from './second-try.ts'

export interface Reader {
  readonly model: ReadingModel
  readonly wanted: Wanted
  readonly clock: Clock
  readonly asker: Asker
  /** Somebody's answer waits for it. */
  readonly isAwaited?: boolean
  /** Tells the model when Prometheus saw these SLOs failing, around the time of these messages. */
  burnTimes(slos: readonly SloRow[], messages: readonly Said[]): Promise<string>
}

/** Longer talk counts as a failure, since each part may take minutes. */
export const MOST_PARTS = 12
export const MOST_EARLIER = 40
const FEW_MESSAGES = 5

const QUOTED = /```[\s\S]*?(?:```|$)|`[^`\n]*`|^\s*>.*|"[^"\n]*"|“[^”\n]*”/gm

/** Splits messages into the items that a reading can name, without their secrets, and notes whose words each has. It rejects if that's unknown. */
export async function toSaid(
  messages: readonly ThreadMessage[],
  { asker }: { readonly asker: Asker },
): Promise<Said[]> {
  const people = [...new Set(messages.flatMap(({ author }) => personOf(author) ?? []))]
  const areGuests = await Promise.all(people.map((person) => isSurelyGuest(asker, person)))
  const marked = messages.map(({ text, forwarded, ...message }) => ({
    ...message,
    text: maskSecrets(text),
    forwarded: forwarded && maskSecrets(forwarded),
    ownWords: text.slice(0, 4000).replace(QUOTED, '\n'),
  }))
  return (await mapInSlices(marked, toPieces))
    .flat()
    .sort((a, b) => a.at - b.at)
    .map(({ ownWords = '', ...item }: Said): Said => {
      // Forwarded words have no author.
      const isForeign =
        !item.author || item.isOutsider || areGuests[people.indexOf(personOf(item.author) ?? '')] === true
      return { ...item, isForeign, ...(!isForeign && !item.isApp && !item.isLog && { ownWords }) }
    })
}

/** One request, and one more if a figure or a wording in its reply can't be used. */
async function readPart(
  shown: Shown,
  { model, wanted, clock, asker, isAwaited, burnTimes }: Reader,
): Promise<Findings | undefined> {
  const slos = compact(shown.slos.map((name) => shown.sloRows?.find((slo) => slo.name === name)))
  // An outage's own times are matched with its burn afterwards, so only its entries need this.
  const burns = wanted !== 'figures' && (await burnTimes(slos, shown.items.slice(shown.earlier)))
  const text = printRequest({ ...shown, remark: compact([shown.remark, burns]).join('\n') }, clock)
  const people = await peopleLines(text, { asker })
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
    return written && { ...written, ...withDistinctIds(written) }
  }

  const first = await ask([request])
  if (!first) return undefined
  const { findings, problems } = decode(first)
  if (problems.length === 0) return findings
  for (const problem of problems) model.explain(`one more try: ${problemText(problem)}`)
  const second = await ask(secondTurns(request, first, problems, shown, clock))
  return second ? decode({ ...first, ...mergeReplies(first, second, problems, decode) }).findings : findings
}

/** An outage without an SLO only holds deploys for a day. So if the model's name for it was no use, its messages may tell. */
function withNamedSlos(findings: Findings, slos: readonly string[]): Findings {
  const outages = findings.outages.map((outage) => {
    if (!outage.hasLostSlo) return outage
    const words = outage.sources.map(({ text }) => text.toLowerCase()).join('\n')
    const named = slos.filter((name) => hasWhole({ words }, name))
    return named.length === 1 ? { ...outage, slo: named[0] as string, hasLostSlo: undefined } : outage
  })
  return { ...findings, outages }
}

/** A later part's outage mustn't replace another one that an earlier part has found under that id. */
function keptApart(later: Findings, earlier: Findings, zone: string): Findings {
  const outages = later.outages.map((outage) => {
    const other = earlier.outages.find(({ id }) => id === outage.id)
    return other && mayBeAnother(outage, other, lastSourceAt(other), zone) ? { ...outage, id: randomUUID() } : outage
  })
  return { ...later, outages }
}

/**
 * Returns the outages and entries that the new messages add or change, each one whole. Long talk is read in parts, in order. Undefined if
 * the model fails on any part, and then nothing has changed.
 * @param earlier messages that were read before, for context
 */
export async function readMessages(
  record: ShownRecord,
  earlier: readonly Said[],
  fresh: readonly Said[],
  reader: Reader,
): Promise<Findings | undefined> {
  const parts = groupBySize(fresh, roomForItems(reader.model), (item) => sizeForModel([item]))
  if (parts.length > MOST_PARTS) return undefined
  let changed: Findings = { outages: [], entries: [] }
  for (const [nth, part] of parts.entries()) {
    const before = [...earlier, ...parts.slice(0, nth).flat().slice(-MOST_EARLIER)]
    const findings = await readPart(fitRequest(withFindings(record, changed), before, part, reader), reader)
    if (!findings) return undefined
    changed = withFindings(changed, keptApart(withNamedSlos(findings, record.slos), changed, reader.clock.zone))
  }
  return changed
}
