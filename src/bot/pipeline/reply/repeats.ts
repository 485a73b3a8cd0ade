// Takes the repeats out of the replies to one message. Each change to an incident leads with the budget, and only the last is still true.

import { isDeepStrictEqual } from 'node:util'
import { type Block, isRow, type Span, type Text, text } from '../../../declarations/reply.ts'
import { NOTHING_CHANGED } from '../../../replies/no-change.ts'

import type { Answered } from '../run/turn.ts'

/** "Logged #1 on api: 47 minutes, today 14:02. Over budget by 4 minutes (99.9% over 30 days).", and the lines under it. */
interface Headline {
  readonly lead: string
  readonly budget: Span
  /** Such as "It overlaps #2, so that time counts once." */
  readonly remark: string
  readonly below: Text
  /** Undefined if it isn't logged. */
  readonly incident: { readonly id: number; readonly name: string; readonly logged: string } | undefined
}

const startsLine = (span: Span): boolean => span.kind === 'plain' && span.text.startsWith('\n')

function headlineOf({ writes, outcome: { reply } }: Answered): Headline | undefined {
  const [first] = reply.blocks
  const spans = writes && first?.kind === 'text' ? first.text : []
  const at = spans.findIndex(({ kind }) => kind !== 'plain')
  const [budget, ...rest] = spans.slice(at)
  const lead = spans
    .slice(0, at)
    .map((span) => (span.kind === 'plain' ? span.text : ''))
    .join('')
    .trim()
  if (budget?.kind !== 'bold' || !/^.*: .*\.$/.test(lead)) return undefined
  const incident = reply.answer.type === 'incident' ? (reply.answer as unknown as Headline['incident']) : undefined
  const remark = incident && rest[0]?.kind === 'plain' ? rest[0].text.replace(/^.*?\)\. ?/, '') : ''
  const below = rest.some(startsLine) ? rest.slice(rest.findIndex(startsLine)) : []
  return { lead, budget, remark, below, incident }
}

/** Whether a later headline says how the same incident stands now. That something was logged is never left out. */
function isRetold({ lead, incident }: Headline, later: Headline): boolean {
  if (!incident) return !later.incident || later.lead.endsWith(lead.slice(lead.indexOf(': ')))
  return incident.logged !== 'new' && incident.name === later.incident?.name && incident.id === later.incident.id
}

/** The first block of a reply, as far as it's still worth saying. Undefined if it stays whole. */
function shortHeadline(answered: Answered, later: readonly Answered[]): Block[] | undefined {
  const own = headlineOf(answered)
  if (!own) return undefined
  const { lead, budget, remark, below, incident } = own
  const others = later.flatMap((each) => headlineOf(each) ?? [])
  const isLeadRetold = others.some((other) => isRetold(own, other))
  const spansLater = later.flatMap(({ outcome }) =>
    outcome.reply.blocks.flatMap((each) => (each.kind === 'text' ? each.text : [])),
  )
  const isBudgetRetold =
    isLeadRetold ||
    others.some((other) => incident && incident.name === other.incident?.name) ||
    spansLater.some((span) => isDeepStrictEqual(span, budget))
  if (!isBudgetRetold) return undefined
  if (!isLeadRetold) return [text(`${lead} ${remark}`.trim(), ...below)]
  const [second, ...more] = below
  return second?.kind === 'plain' ? [text(second.text.slice(1), ...more)] : []
}

/** The blocks of all replies but their buttons, each followed by `rowUnder`. */
export function saidOnce(all: readonly Answered[], rowUnder: (each: Answered) => Block[]): Block[] {
  const blocks = all.flatMap((each, at) => {
    const own = each.outcome.reply.blocks.filter((block) => !isRow(block))
    return [...(shortHeadline(each, all.slice(at + 1)) ?? own.slice(0, 1)), ...own.slice(1), ...rowUnder(each)]
  })
  // Beside a change, "nothing changed" would read as if it were about that.
  const dropped = all.some(({ changed }) => changed) ? [text(NOTHING_CHANGED)] : []
  return blocks.filter(
    (block, at) => ![...dropped, ...blocks.slice(at + 1)].some((later) => isDeepStrictEqual(later, block)),
  )
}
