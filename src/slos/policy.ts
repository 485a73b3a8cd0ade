// /slo policy: what a team does when a budget runs low, and the share of each budget that a deploy needs.

import { sloCall } from '../core/call.ts'
import { optional } from '../core/option.ts'
import { quoted, Refusal } from '../core/refusal.ts'
import { type Block, type Button, buttons, type Maybe, type Reply, text } from '../core/reply.ts'
import { subcommand, UNSAID } from '../core/subcommand.ts'
import { type Change, saveChange } from '../record/change.ts'
import { openReader } from '../record/reader.ts'
import { editsOf, receipt, type Turn } from '../record/receipt.ts'
import { note } from './options.ts'
import {
  changedPolicy,
  EXAMPLE_POLICY,
  LONGEST_POLICY,
  minimumKind,
  minimumOffers,
  minimumRule,
  ownText,
  type Policy,
} from './policy-words.ts'

const NO_POLICY: Policy = { text: null, minimum: null }

function policyBlock(shown: Policy, lead = ''): Block {
  const effect = minimumRule(shown) || 'It has no minimum, so “can we deploy?” only gets what is left and these words.'
  return text(lead, ownText(shown) ?? (minimumRule(shown) || EXAMPLE_POLICY), shown.text !== null && `\n${effect}`)
}

function policyButtons(shown: Policy, { context }: Turn): Maybe<Button>[] {
  const offers = minimumOffers(shown, context)
  const lacksMinimum = shown.text !== null && shown.minimum === null && offers.length === 0
  return [...offers, lacksMinimum && context.button('Set a minimum', sloCall('policy', { min: UNSAID }))]
}

const policyJson = (shown: Policy) => ({
  type: 'slo-policy' as const,
  text: shown.text ?? (minimumRule(shown) || EXAMPLE_POLICY),
  ...(shown.minimum !== null && { minRatio: shown.minimum / 100 }),
})

export function policyReceipt(change: Change, turn: Turn): Reply {
  const shown = editsOf('policy', change)[0]?.after ?? NO_POLICY
  const lead = shown.text === null && shown.minimum === null ? 'You have no policy of your own now. ' : 'Saved. '
  return receipt(change, [policyBlock(shown, lead)], policyJson(shown), turn, ...policyButtons(shown, turn))
}

function summaryOf({ text: words, minimum }: Policy, before: Policy): string {
  if (words === before.text)
    return minimum === null ? "drop the policy's minimum" : `set the policy's minimum to ${minimum}%`
  return words === null ? "remove this channel's policy" : `make this the policy: ${quoted(words, LONGEST_POLICY)}`
}

export const policy = subcommand({
  about: 'What your team does when a budget runs low, and how much a deploy needs',
  assistant: { kind: 'edit', usage: '[text="…"] [min=]' },
  changes: true,
  options: {
    text: optional(note, 'Your policy; "default" brings back the example'),
    min: optional(minimumKind, 'The percentage of a budget that a deploy needs, or none'),
  },
  fields: ['min'],
  example: '/slo policy Below 25% of the budget left, only fixes ship.',
  async run({ text: given, min }, context): Promise<Reply> {
    const turn = await openReader(context)
    const { workspace, place } = turn.viewer
    const [before = null] = await turn.queries.policies(workspace, [place])
    const stored = before ?? NO_POLICY
    if (given === undefined && min === undefined)
      return { blocks: [policyBlock(stored), ...buttons(policyButtons(stored, turn))], answer: policyJson(stored) }
    const { text: words, minimum } = changedPolicy(stored, given, min)
    if ((words?.length ?? 0) > LONGEST_POLICY)
      throw new Refusal('too-long', `A policy can have ${LONGEST_POLICY} characters at most.`, '/slo policy')
    const after = { workspace, place, text: words, minimum, setBy: context.asker.person }
    if (words === stored.text && minimum === stored.minimum)
      return { blocks: [policyBlock(stored, "That's how it is already. ")], answer: policyJson(stored) }
    return policyReceipt(
      await saveChange({ edits: [{ kind: 'policy', before, after }], summary: summaryOf(after, stored) }, turn),
      turn,
    )
  },
})
