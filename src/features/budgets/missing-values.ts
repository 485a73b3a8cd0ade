// Deals with a value that a calculation lacks: a question in words asks back for it, and a saved SLO may supply it.

import type { Call } from '../../core/call.ts'
import type { Question } from '../../core/question.ts'
import type { CallRequest } from '../../core/run/turn.ts'
import type { Thread } from '../../core/thread.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'

export const LENGTHS = ['5m', '30m', '1h']

/**
 * The question for a value that a typed command may leave out, but a question in words needs: the outage, the SLO or an SLA's tiers.
 * Tiers are only asked for `inThread`, where an answer can follow. Elsewhere example tiers stand in.
 */
export function askAwaited({ awaits, facts }: Question, call: Call, inThread: boolean): Refusal | undefined {
  const { command, form, raw } = call
  if (awaits === 'outages' && command === 'budget' && raw.target !== undefined) {
    // If outages were given already, each suggested length is added to them.
    const likely = facts.outages ? LENGTHS.map((each) => `${raw.outages}; ${each}`) : LENGTHS
    return new Refusal('missing', 'How long was it down?', '/budget 99.9 30d 12m; 5m', likely, 'outages')
  }
  // A press on a target would otherwise add up numbers that may be no outages.
  const lengths = raw.outages?.split(';') ?? []
  if (command === 'budget' && raw.target === undefined && lengths.length > 2 && !raw.outages?.includes(':')) {
    const message = `What's your SLO? I'll add up ${listText(lengths)} as downtime.`
    return new Refusal('missing', message, '/budget 99.9 30d 12m; 5m', ['99.9', '99.95'], 'target')
  }
  const lacksOnlyTiers = raw.tiers === undefined && (raw.downtime ?? raw.availability) !== undefined
  if (!inThread || form !== 'sla-credit' || !lacksOnlyTiers) return undefined
  return new Refusal(
    'missing',
    'Which credits does the contract give?',
    '/calc sla-credit 99.9:10 99:25 down 50m',
    ['10% below 99.9, 25% below 99', '10% below 99.99, 30% below 99'],
    'tiers',
  )
}

/** Adds a question back to a button's request, if the thread's question still lacks a value after the one that the button gave. */
export function withAwaitedAsked(request: CallRequest, { question }: Thread): CallRequest {
  const ask = question && !request.call.raw.outages && askAwaited(question, request.call, true)
  return ask ? { ...request, ask } : request
}

/** Whether a calculation lacks something that a saved SLO has. */
export function canUseRecord({ command, form, raw }: Call): boolean {
  if (form === 'sla-credit') return !raw.downtime && !raw.availability
  if (form === 'repair') return Object.keys(raw).length === 0
  return command === 'budget' || form === 'table'
}
