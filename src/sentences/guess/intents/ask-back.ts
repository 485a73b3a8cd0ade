// Asks back which of two readings was meant, or for a value without which an answer would only look right.

import { budgetCall, type Call, HOME, withArguments } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { type Question, without } from '../../../core/question.ts'
import { offersOf } from '../../../core/refusals.ts'
import { LENGTHS } from '../../../features/budgets/missing-values.ts'
import { listText } from '../../../lib/format/text.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { aroundWindow, readingsOf } from '../../../values/outage/doubts.ts'
import { outagesText, printOutages } from '../../../values/outage/print.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Clock } from '../../../values/types.ts'
import { targetsIn, typedTarget, valuesIn } from '../../../values/values.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import type { Rule } from '../intent.ts'
import { unstatedIn } from '../numbers/unstated.ts'
import { AN_END } from '../sums/left-out.ts'
import { matchCall } from '../sums/match-call.ts'
import type { Answerable } from '../sums/question.ts'

/** Whether the candidate is silence, or only says that the message wasn't understood or can't be met. */
export const isUnanswered = ({ call, ask }: Candidate): boolean =>
  ask ? ask.code === 'not-understood' : call.command === HOME && /^(?:quiet|unsure|unable|no-)/.test(call.form)

/** Asks before adding a length to a range that may contain it, as in "flapping from 9:00 to 10:00, 20 minutes down altogether". */
export const OVERLAP: Rule = {
  after: ['ledger', 'guess'],
  apply({ call, ask }, message, { clock }) {
    // The question about a maintenance window has already told the two apart.
    if (ask?.code === 'which-outage' && call.raw.excluded) return undefined
    // The reading that adds them up needn't be the likeliest.
    const offered = ask?.code === 'which' ? offersOf(ask).choices.map((choice) => choice.call) : []
    for (const each of [call, ...offered]) askWhichCounts(each, message, clock)
    return undefined
  },
}

/** Marks the thread's question as unsure after a message that may have changed it, so that the next answer is confirmed first. */
export const inDoubt = (before: Question): Question => ({ ...before, unsure: true, previous: knownIn(before) })

/** A call of /budget with the values of a text: its first target, a length of a week or more as the window, and other lengths as outages. */
function budgetCallWithValues(text: string): Call {
  const lengths = valuesIn(text).filter(({ kind }) => kind === 'length' || kind === 'range')
  const window = lengths.find(({ kind, value }) => kind === 'length' && value >= 7 * 86_400)
  const outages = lengths.filter((length) => length !== window).map((length) => length.text)
  const [target] = targetsIn(text).map(typedTarget)
  return budgetCall('left', { target, window: window?.text, outages: outages.join('; ') })
}

/** The reply to a message about numbers that has no reading. It offers a form, filled in from the thread's question or `likeliest`. */
export function notUnderstood(text: string, before: Question | undefined, likeliest?: Call): Refusal {
  const values = valuesIn(text).slice(0, 6)
  const listed = listText(values.map((value) => quoted(value.text)))
  const refusal = /\d/.test(text)
    ? new Refusal('not-understood', `I can't tell what to work out from ${listed || 'that'}.`, '/budget 99.9 30d 47m')
    : new Refusal('not-understood', "I can't tell what that changes. What's the new value?", 'it was 57 minutes')
  const fallback = budgetCallWithValues(text)
  if (!before || before.isSaved) return refusal.offering([], { call: likeliest ?? fallback })
  return refusal.offering([], { call: matchCall(before)?.call ?? fallback, question: inDoubt(before) })
}

/** Throws "How long did that last?" for an error rate so high that it hardly lasted a whole window, such as 40% at 99.9. */
export function askHowLong(text: string, call: Call, question: Question): void {
  const { errors = 0, target = 0 } = question.facts
  const { attained, used, ...raw } = call.raw
  const coversWindow = call.form === 'left' && (attained ?? used)
  const isHigh = errors >= 5 && errors > 15 * (100 - target)
  if (!coversWindow || !isHigh || /\b(?:all|whole|entire|average)\b/i.test(text)) return
  const likely = LENGTHS.map((each) => `${errors}% ${each}`)
  const refusal = new Refusal('missing', 'How long did that last?', ITS_LINE, likely, 'outages')
  throw refusal.offering([], { call: { ...call, raw }, question })
}

/** Throws a Refusal for a window without its unit, "2 hours out of 168". The reading itself would assume 30 days. */
export function askWindow({ doubt, unused, call, wanted, facts }: Answerable): void {
  const count = Number(unused.join(' ').replaceAll(',', ''))
  if (doubt !== AN_END || !(count > 0) || facts.window !== undefined) return
  const downSeconds = (facts.outages ?? []).reduce((sum, { seconds = 0 }) => sum + seconds, 0)
  const mayBeWindow = (seconds: number): boolean => seconds > downSeconds && seconds <= 366 * 86_400
  const likely = Object.entries({ h: 3600, d: 86_400, m: 60 })
    .filter(([, unitSeconds]) => mayBeWindow(count * unitSeconds))
    .map(([unit]) => `${count}${unit}`)
  const refusal = new Refusal('no-unit', `What unit is “${unused[0]}” in?`, ITS_LINE, likely, 'window')
  const unitless = { ...call, raw: { ...call.raw, window: `${count}` } }
  if (likely[0]) throw refusal.offering([], { call: unitless, question: { wanted, facts } })
}

/** Throws a Refusal for an error rate such as "0.2", which a query shows as a ratio and a dashboard as a percentage. */
function askRatio(text: string, call: Call, question: Question): void {
  const { errors = 1 } = question.facts
  if (errors >= 1 || !call.raw.errors) return
  const lacksUnit = scan(text).some(({ kind, value }) => kind === 'number' && value === errors)
  if (!lacksUnit) return
  const likely = [errors, exact(100 * errors)].map((each) => `${each}%`)
  const refusal = new Refusal('no-unit', `Is ${errors} a percentage or a ratio?`, ITS_LINE, likely, 'errors')
  throw refusal.offering([], { call, question })
}

/** Throws a Refusal if the words leave open what the answer depends on: "some users", "nobody knows how long". */
export function askUnstated(text: string, call: Call, question: Question): void {
  askHowLong(text, call, question)
  askRatio(text, call, question)
  const unstated = unstatedIn(text, question.facts)
  if (!unstated) return
  const { ask, option } = unstated
  if (option === 'outages') {
    // Outages whose length is in doubt must not count in the next answer.
    const awaiting: Question = { ...question, facts: without(question.facts, ['outages']), awaits: 'outages' }
    throw new Refusal('missing', ask, ITS_LINE, LENGTHS, option).offering([], { call, question: awaiting })
  }
  const likely = option && option in call.raw ? ['1%', '10%', '100%'] : []
  throw new Refusal('missing', ask, ITS_LINE, likely, likely[0] && option).offering([], { call, question })
}

/** Throws "What should I count?" if the call adds "20 minutes" to "9:00 to 10:00", although the length may lie within that range. */
function askWhichCounts(call: Call, { text, report }: Message, clock: Clock): undefined {
  const counted = call.raw.outages?.split(';') ?? []
  if (!counted[1]) return
  const isLogged = call.command === 'slo'
  const aboutPlanned = isLogged ? aroundWindow(report.outages, clock) : []
  const readings = aboutPlanned.length > 0 ? aboutPlanned : readingsOf(text, report)
  if (readings.length === 0) return

  const print = isLogged ? printOutages : outagesText
  const earlier = counted.slice(0, -2)
  const choices = readings.map(({ label, outages }) => ({
    label,
    call: withArguments(call, { outages: [...earlier, print(outages)].join(';') }),
  }))
  const question = 'One of those may be a part of the other. What should I count?'
  throw new Refusal('which-outage', question, '/budget 99.9 30d 47m').offering(choices)
}
