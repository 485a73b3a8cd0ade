// Checks the changes that the model proposes with an answer. They wait for a yes.

import { knownFigures } from '../../../assistant/check/figures.ts'
import { hasBraces } from '../../../assistant/check/restated.ts'
import { type Call, defined } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { pinRaw, readArgs } from '../../../core/subcommand.ts'
import { mention } from '../../../format/mentions.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Context } from '../../declarations/context.ts'
import { loadSlos } from '../../features/slo/command-context.ts'
import { whyNotFromHere } from '../../features/slo-command/lookup.ts'
import { lineName, reviewHeader } from '../record-text.ts'
import { check } from '../translate/guards.ts'
import { checkText } from '../translate/kept-text.ts'
import { cachedCatalogue } from '../translate/prompt.ts'
import { callName } from '../translate/proposals.ts'
import { collectSources, type ModelCall, type Sources } from '../translate/sources.ts'
import { callText } from '../translate/state.ts'
import type { FittedMaterial, Material } from './material.ts'

/** One button can make this many calls. */
export const MOST_PROPOSED = 24
/** A proposed text is looked for in this many of the latest messages. */
const MOST_MESSAGES = 200

/**
 * Checks a proposal and pins its values, so that it means the same whoever presses its button. Returns the call, or a
 * text on what's wrong.
 */
async function validateProposal(proposal: ModelCall, sources: Sources, context: Context): Promise<Call | string> {
  const subcommand = cachedCatalogue(context.commands).subcommands.get(callName(proposal))
  if (!subcommand) return "there's no such call"
  if (Object.values(proposal.raw).some(hasBraces)) return 'Nines only fills in braces in the text, so write it out'
  const { call, faults } = check(proposal, subcommand, sources)
  if (Object.keys(faults).length > 0) return Object.values(faults).join('. ')
  const refusal = await whyNotFromHere(call, context)
  if (refusal) return refusal
  const line = call.raw.wording === 'model' ? checkText('text', proposal, sources) : {}
  if ('doubt' in line) return 'its text has to rest on what people wrote'
  const mine = (['owner', 'lead'] as const).filter((name) => call.raw[name]?.toLowerCase() === 'me')
  const raw = { ...call.raw, ...Object.fromEntries(mine.map((name) => [name, mention(context.asker.person)])) }
  try {
    const pinned = defined(await pinRaw(subcommand.options, raw, context))
    readArgs(subcommand.options, pinned, context)
    return { ...call, raw: pinned }
  } catch (error) {
    if (error instanceof Refusal) return error.message
    throw error
  }
}

/**
 * Returns a fault if the call needs an SLO that isn't saved. Such a call would ask back after the Yes, and hold up the
 * calls that follow.
 */
function lacksSlo(call: Call, earlier: readonly Call[], slos: readonly SloRow[]): string | undefined {
  const { name } = call.raw
  const saved = earlier.flatMap(({ form, raw }) => (form === 'set' && raw.name?.toLowerCase()) || [])
  const isSaved =
    name === undefined
      ? call.form !== 'log' || slos.length + saved.length > 0
      : call.form === 'set' || saved.includes(name.toLowerCase()) || findName(name, slos) !== undefined
  return isSaved ? undefined : 'no such SLO is saved. Propose "slo set" before it, or "slo tell" without a name'
}

interface Proposed {
  /** The calls that can be offered, with a draft last. */
  readonly calls: readonly Call[]
  /** One sentence for the model on each refused call. */
  readonly faults: readonly string[]
  /** The calls' times, lengths and shares that the material doesn't back. */
  readonly unchecked: readonly string[]
}

export async function checkProposals(
  proposals: readonly ModelCall[],
  { review, clocks }: Material,
  { facts, messages: seen }: FittedMaterial,
  context: Context,
): Promise<Proposed> {
  if (proposals.length === 0 || context.asker.readOnly) return { calls: [], faults: [], unchecked: [] }
  const latest = seen.slice(-MOST_MESSAGES)
  const messages = latest.flatMap(({ forwarded, text }) => [forwarded, text]).flatMap((text) => text || [])
  const lines = new Map(review.lines.map((line) => [lineName(line), line.text]))
  const state = { record: reviewHeader(review), exchange: [], offered: [], awaited: [], lines, messages, clocks }
  const sources = collectSources(context.exchange?.message ?? '', state, context, facts)
  const slos = await loadSlos(context)
  const calls: Call[] = []
  const values: string[] = []
  const faults = proposals.length > MOST_PROPOSED ? [`Propose at most ${MOST_PROPOSED} changes.`] : []
  for (const proposal of proposals.slice(0, MOST_PROPOSED)) {
    const call = await validateProposal(proposal, sources, context)
    const fault = typeof call === 'string' ? call : lacksSlo(call, calls, slos)
    if (typeof call === 'string' || fault) faults.push(`Nines refused ${callText(proposal)}: ${fault}.`)
    else {
      // The model works out a due day from "Friday", and the preview shows it beside the line.
      const { due, line, ...others } = proposal.raw
      calls.push(call)
      values.push(...Object.values(others))
    }
  }
  return {
    calls: calls.sort((a, b) => Number(a.form === 'write') - Number(b.form === 'write')),
    faults,
    unchecked: knownFigures(facts).missingFrom(values.join('\n')),
  }
}
