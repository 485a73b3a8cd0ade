// Puts Nines' own verdict on a deploy beside the assistant's answer, so that no model can clear one by itself.

import { sloCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import { note, type Part, ranked } from '../core/parts.ts'
import { Refusal } from '../core/refusal.ts'
import { buttonsOf } from '../core/replies/layout.ts'
import { type Block, bold, compact, type Reply, spans, type Text, text } from '../core/reply.ts'
import { dispatch } from '../core/run/dispatch.ts'
import { listText } from '../format/text.ts'
import type { Reader } from '../record/reader.ts'
import { words } from '../values/scan/words.ts'
import { mentionsIn } from '../values/slo-names.ts'

const DEPLOYING = ['deploy', 'ship', 'release', 'rollout', 'freeze']

export const speaksOfDeploying = (message: string): boolean =>
  words(message.toLowerCase()).some((word) => DEPLOYING.some((stem) => word.startsWith(stem)))

export interface Verdict {
  /** It stands before the answer. */
  readonly lead: readonly Block[]
  readonly parts: readonly Part[]
  readonly answer?: string | undefined
}

export const NO_VERDICT: Verdict = { lead: [], parts: [] }

/** The reply of /slo deploy in one line. Of several SLOs, it only has those that are held. */
function oneLine({ blocks: [first, second], answer }: Reply): Text {
  const lead = first?.kind === 'text' ? first.text : []
  if (second?.kind !== 'list') return lead
  const { slos = [] } = answer as { slos?: readonly { verdict: string }[] }
  const held = second.items.filter((_, at) => slos[at]?.verdict !== 'yes')
  return spans(...lead, ...held.flatMap((item) => [' ', ...item]))
}

interface Row {
  readonly name?: string
  readonly excluded?: readonly number[]
  readonly verdict?: string
  readonly remainingSeconds?: number | null
}

/** The budget is only blamed if it's known to be spent. */
function closedText(reply: Reply | Refusal): string {
  const answer = (reply instanceof Refusal ? {} : reply.answer) as Row & { slos?: readonly Row[] }
  if (answer.verdict !== 'no') return 'My deploy gate is closed until I know more.'
  const { slos = [answer] } = answer
  const isSpent = slos.some(({ remainingSeconds }) => typeof remainingSeconds === 'number' && remainingSeconds <= 0)
  return isSpent ? 'My deploy gate is closed, because the budget is spent.' : 'My deploy gate is closed.'
}

/** The model may keep quiet about an exclusion that has opened the gate. Empty if there's none. */
function exclusionsText({ answer }: Reply): string {
  const { slos = [answer as Row] } = answer as { slos?: readonly Row[] }
  const names = slos.flatMap(({ name, excluded = [] }) => excluded.map((number) => `#${number} on ${name}`))
  return names.length > 0 ? `The deploy gate is only open because it doesn't count ${listText(names)}.` : ''
}

/** It's for the one SLO that the message names, or else for all of the channel's. The model has no say in that. */
export async function verdictFor(
  message: string,
  advice: string,
  { slos }: Reader,
  context: Context,
): Promise<Verdict> {
  if (slos.length === 0) return NO_VERDICT
  const named = slos.filter((slo) => mentionsIn(message, [slo]).length > 0)
  const call = sloCall('deploy', { name: named.length === 1 ? named[0]?.name : undefined })
  const reply = await dispatch(call, context).catch((error: unknown) => {
    if (error instanceof Refusal) return error
    throw error
  })
  if (reply instanceof Refusal && reply.code !== 'no-data') return NO_VERDICT
  const line = reply instanceof Refusal ? spans(`I can't clear a deploy. ${reply.message}`) : oneLine(reply)
  const { verdict: answer } = reply instanceof Refusal ? {} : (reply.answer as { verdict?: string })
  const row = ranked('usual', ...(reply instanceof Refusal ? [] : buttonsOf(reply)))
  if (answer !== 'yes' && advice !== 'hold') {
    // Without any advice, the question may be another one, which a "No" would seem to answer.
    const lead = answer === 'no' && advice === '' ? [bold('Hold other releases.'), ...line.slice(1)] : line
    return { lead: [text(...lead)], parts: [row], answer }
  }
  // The answer may hold a deploy for a reason of its own, and a "yes" as its last words would seem to overrule that.
  const isOpen = answer === 'yes'
  const why = ranked('usual', context.button(isOpen ? 'Deploy gate: open' : 'Why is it closed?', call))
  // If nobody has spoken of deploying, an answer that holds deploys only needs the button.
  const closed = speaksOfDeploying(message) ? closedText(reply) : ''
  const words = isOpen && !(reply instanceof Refusal) ? exclusionsText(reply) : closed
  return { lead: [], parts: compact([note(words), why, row]), answer }
}
