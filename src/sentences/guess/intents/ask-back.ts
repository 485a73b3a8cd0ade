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

/** It's silence, or only says that the message wasn't understood or can't be met. */
export const isUnanswered = ({ call, ask }: Candidate): boolean =>
  ask ? ask.code === 'not-understood' : call.command === HOME && /^(?:quiet|unsure|unable|no-)/.test(call.form)

export const OVERLAP: Rule = {
  name: 'a length is not added to a range that it may be a part of',
  after: ['ledger', 'guess'],
  catches: 'flapping from 9:00 to 10:00, 20 minutes down altogether. what does that cost at 99.9?',
  leaves: 'down from 9:00 to 10:00, and 20 minutes later on. what does that cost at 99.9?',
  apply({ call, ask }, message, { clock }) {
    // The question about a maintenance window has already told the two apart.
    if (ask?.code === 'which-outage' && call.raw.excluded) return undefined
    // The reading that adds them up needn't be the likeliest.
    const offered = ask?.code === 'which' ? offersOf(ask).choices.map((choice) => choice.call) : []
    for (const each of [call, ...offered]) askWhichCounts(each, message, clock)
    return undefined
  },
}

/** After a message that may have been a change, every later answer could be wrong. So the next one is confirmed first. */
export const inDoubt = (before: Question): Question => ({ ...before, unsure: true, previous: knownIn(before) })

/** For a message that is about the numbers, though no reading says how. `likeliest` fills the form. */
export function notUnderstood(text: string, before: Question | undefined, likeliest?: Call): Refusal {
  const values = valuesIn(text)
  const found = listText(values.slice(0, 6).map((value) => quoted(value.text)))
  const refusal = /\d/.test(text)
    ? new Refusal('not-understood', `I can't tell what to work out from ${found || 'that'}.`, '/budget 99.9 30d 47m')
    : new Refusal('not-understood', "I can't tell what that changes. What's the new value?", 'it was 57 minutes')
  const lengths = values.filter(({ kind }) => kind === 'length' || kind === 'range')
  const window = lengths.find(({ kind, value }) => kind === 'length' && value >= 7 * 86_400)
  const outages = lengths.flatMap((each) => (each === window ? [] : each.text)).join('; ')
  const blank = budgetCall('left', { target: targetsIn(text).map(typedTarget)[0], window: window?.text, outages })
  if (!before || before.isSaved) return refusal.offering([], { call: likeliest ?? blank })
  return refusal.offering([], { call: matchCall(before)?.call ?? blank, question: inDoubt(before) })
}

/** Throws a Refusal for an error rate so high that it hardly lasted a whole window. */
export function askHowLong(text: string, call: Call, question: Question): void {
  const { errors = 0, target = 0 } = question.facts
  const { attained, used, ...raw } = call.raw
  const isHigh = call.form === 'left' && (attained ?? used) && errors >= 5 && errors > 15 * (100 - target)
  if (!isHigh || /\b(?:all|whole|entire|average)\b/i.test(text)) return
  const likely = LENGTHS.map((each) => `${errors}% ${each}`)
  const refusal = new Refusal('missing', 'How long did that last?', ITS_LINE, likely, 'outages')
  throw refusal.offering([], { call: { ...call, raw }, question })
}

/** Throws a Refusal for a window without its unit, "2 hours out of 168". The reading itself would assume 30 days. */
export function askWindow({ doubt, unused, call, wanted, facts }: Answerable): void {
  const count = Number(unused.join(' ').replaceAll(',', ''))
  if (doubt !== AN_END || !(count > 0) || facts.window !== undefined) return
  const down = (facts.outages ?? []).reduce((sum, { seconds = 0 }) => sum + seconds, 0)
  const likely = Object.entries({ h: 3600, d: 86_400, m: 60 }).flatMap(([unit, seconds]) =>
    count * seconds > down && count * seconds <= 366 * 86_400 ? `${count}${unit}` : [],
  )
  const refusal = new Refusal('no-unit', `What unit is “${unused[0]}” in?`, ITS_LINE, likely, 'window')
  const unitless = { ...call, raw: { ...call.raw, window: `${count}` } }
  if (likely[0]) throw refusal.offering([], { call: unitless, question: { wanted, facts } })
}

/** Throws a Refusal for an error rate such as "0.2", which a query shows as a ratio and a dashboard as a percentage. */
function askRatio(text: string, call: Call, question: Question): void {
  const { errors = 1 } = question.facts
  if (errors >= 1 || !call.raw.errors || !scan(text).some(({ kind, value }) => kind === 'number' && value === errors))
    return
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

/** Throws a Refusal if the call would add a length to a range of the same message that it may lie within. */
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
