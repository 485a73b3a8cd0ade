// Completes a typed or pressed calculation from the saved SLOs, if it names one or has no target.

import { withArguments } from '../../../core/call.ts'
import { findSubcommand, isCalculation } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { type CommandLine, helpCall } from '../../../core/grammar/aliases.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { missingOf } from '../../../core/grammar/take-values.ts'
import { unlessStoreDown } from '../../../core/refusals.ts'
import { withReadingNotes } from '../../../core/run/answer.ts'
import type { CallRequest } from '../../../core/run/turn.ts'
import { within } from '../../../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../../../store/lazy-store.ts'
import { UNSAID } from '../../../values/kind.ts'
import { findName } from '../../../values/slo-names.ts'
import { canUseRecord } from '../../budgets/missing-values.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { hasSloAtHand } from '../choose.ts'
import { readWithSavedSlo } from './named-in-line.ts'
import { onSavedSlo, type Saved } from './on-saved-slo.ts'

/** A calculation works without the store, as if nothing were saved. */
async function loadSaved(context: Context): Promise<Saved> {
  async function load(): Promise<Saved> {
    const reader = await openReader(context)
    return { context, slos: reader.slos, hasSlo: hasSloAtHand(reader, await threadReview(reader)) }
  }
  const loaded = !context.store.isEmpty?.() && (await within(STORE_TIMEOUT_MS, load()).catch(unlessStoreDown))
  return loaded || { context, slos: [], hasSlo: false }
}

const asRequest = (read: Candidate, context: Context): CallRequest => ({
  act: 'call',
  ...withReadingNotes(read, context),
})

/** Fills in a calculation's target. A menu asks for a target, so people put their SLO's name there. */
export async function completeCall(request: CallRequest, context: Context): Promise<CallRequest> {
  const { act, ask, call, unread = [] } = request
  const subcommand = findSubcommand(context.commands, call)
  if (act !== 'call' || ask || !subcommand || !isCalculation(context.commands, call)) return request
  const name = /^\D+$/.exec(call.raw.target ?? '')?.[0]
  if (!name && missingOf(subcommand, call.raw).length === 0) return request

  const saved = await loadSaved(context)
  const slo = findName(name ?? '', saved.slos)
  if (name && !slo) return request
  if (slo && !canUseRecord(call))
    return { ...request, call: withArguments(call, { target: slo.target }), usedSlo: slo.name }
  const filled = await onSavedSlo(slo ? withArguments(call, { target: '' }) : call, slo, saved)
  return filled ? asRequest({ ...filled, unread }, context) : request
}

/** The same for a typed line, in which an SLO's name may stand anywhere. */
export async function completeLine(request: CallRequest, line: CommandLine, context: Context): Promise<CallRequest> {
  const calculates = line.hasSlash && line.command.calculates && !helpCall(line)
  if (!calculates || !mayNameSlo(request, context)) return completeCall(request, context)
  const named = await readWithSavedSlo(line, await loadSaved(context))
  // "/budget set api 99.5" already asks whether to save that.
  if (named?.ask && request.ask?.code === 'confirm') return request
  return named ? asRequest(named, context) : completeCall(request, context)
}

/** Whether a calculation is incomplete in a way that a saved SLO's name could explain. Only then does it wait for the store. */
function mayNameSlo({ call, ask, unread = [] }: Candidate, { commands }: Context): boolean {
  if (ask || unread.length > 0 || call.raw.rate === UNSAID) return true
  const values = Object.values(call.raw).join()
  const hasOnlyWords = values !== '' && !/\d/.test(values)
  if (hasOnlyWords) return true
  if (call.command === 'calc') return canUseRecord(call)
  const subcommand = findSubcommand(commands, call)
  return subcommand !== undefined && missingOf(subcommand, call.raw).includes('target')
}
