// Questions back: which of two readings was meant, and values without which an answer would only look right.

import { availabilityCall, budgetCall, type Call, type Choice, HOME, homeCall } from '../../declarations/call.ts'
import type { Candidate, Commands } from '../../declarations/command.ts'
import { type Question, without } from '../../declarations/question.ts'
import { ITS_LINE, quoted, Refusal } from '../../declarations/refusal.ts'
import { listText } from '../../format/text.ts'
import { writeLine } from '../../typed/command-line.ts'
import { doubtText } from '../../values/outage/report.ts'
import { askWhichCounts } from '../../values/outage/within.ts'
import { exact } from '../../values/scan/numbers.ts'
import { scan } from '../../values/scan/scan.ts'
import { targetsIn, typedTarget, valuesIn } from '../../values/values.ts'
import type { Intent, Rule } from '../intent.ts'
import { AN_END } from '../numbers/left-out.ts'
import { matchCall } from '../numbers/match-call.ts'
import { inWords } from '../numbers/paraphrase.ts'
import { type Answerable, sameNumbers } from '../numbers/question.ts'
import { knownIn } from '../numbers/thread.ts'
import { untoldIn } from '../numbers/untold.ts'

/** Offered where a length is asked for. */
export const LENGTHS = ['5m', '30m', '1h']

/** A refusal as a candidate. The thread goes on from what it has understood. */
export function questionCandidate(ask: Refusal): Candidate {
  const { call = ask.choices[0]?.call ?? homeCall('unsure'), question } = ask.understood ?? {}
  return { call, ask, ...(question && { next: { question } }) }
}

/** It's silence, or only says that the message wasn't understood or can't be met. */
export const isUnanswered = ({ call, ask }: Candidate): boolean =>
  ask ? ask.code === 'not-understood' : call.command === HOME && /^(?:quiet|unsure|unable|no-)/.test(call.form)

/** A Refusal is a candidate too: the question that it asks. */
export async function orQuestionBack(read: () => ReturnType<Intent['propose']>): Promise<Candidate | undefined> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof Refusal) return questionCandidate(error)
    throw error
  }
}

export const WHICH_ONE = 'Which one do you mean?'
export const UNSURE = "I'm not sure I read that right. Which numbers should I use?"

export function offer(choices: readonly Choice[], example = ITS_LINE, question?: Question): Refusal {
  const message = choices[1] ? WHICH_ONE : UNSURE
  const understood = choices[0] && { call: choices[0].call, ...(question && { question }) }
  return new Refusal('which', message, example).offering(choices, understood)
}

/** Offers a call that is only a guess. */
export const offerLine = (call: Call, commands: Commands): Refusal =>
  offer([{ label: writeLine(call, commands), call }])

/** Offers readings to press. The thread goes on from the first, and knows if another had other numbers. */
export function askWhichReading(readings: readonly Answerable[], more: Partial<Question> = {}): Refusal {
  const [first] = readings as [Answerable]
  const { wanted, facts, aside = {} } = first
  const differ = first.probability < 0.5 || readings.some((each) => sameNumbers(each) !== sameNumbers(first))
  const choices = readings.map((reading) => ({
    label: reading.label ?? inWords(reading, readings),
    call: reading.call,
  }))
  const asked = offer(choices, ITS_LINE, { wanted, facts, aside, ...(differ && { unsure: true }), ...more })
  const unclear = readings.find((each) => each.unclear)?.unclear
  if (!unclear) return asked
  const message = `${doubtText([unclear])} ${choices[1] ? WHICH_ONE : 'Which numbers should I use?'}`
  return new Refusal('which', message, ITS_LINE).offering(choices, asked.understood)
}

export const OVERLAP: Rule = {
  name: 'a length is not added to a range that it may be a part of',
  after: ['ledger', 'guess'],
  catches: 'flapping from 9:00 to 10:00, 20 minutes down altogether. what does that cost at 99.9?',
  leaves: 'down from 9:00 to 10:00, and 20 minutes later on. what does that cost at 99.9?',
  apply({ call, ask }, message, { clock }) {
    // The question about a maintenance window has already told the two apart.
    if (ask?.code === 'which-outage' && call.raw.excluded) return undefined
    // The reading that adds them up needn't be the likeliest.
    const offered = ask?.code === 'which' ? ask.choices.map((choice) => choice.call) : []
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

/** The call that shows two targets side by side, if a text has no other value but a window. */
export function comparisonIn(text: string): Call | undefined {
  const targets = targetsIn(`SLO ${text}`)
  const [target, versus, third] = targets.map(typedTarget)
  const [window, other] = scan(text).filter((value) => !targets.some((each) => each.text === value.text))
  const isWindow = !window || window.kind === 'period' || (window.kind === 'length' && window.value >= 86_400)
  if (!versus || third || other || !isWindow) return undefined
  return availabilityCall('compare', { target, versus, window: window?.text })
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
  if (likely[0])
    throw refusal.offering([], {
      call: { ...call, raw: { ...call.raw, window: `${count}` } },
      question: { wanted, facts },
    })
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
export function askUntold(text: string, call: Call, question: Question): void {
  askHowLong(text, call, question)
  askRatio(text, call, question)
  const untold = untoldIn(text, question.facts)
  if (!untold) return
  const isLength = untold.option === 'outages'
  const likely = isLength ? LENGTHS : untold.option && untold.option in call.raw ? ['1%', '10%', '100%'] : []
  const refusal = new Refusal('missing', untold.ask, ITS_LINE, likely, likely[0] && untold.option)
  // Outages whose length is in doubt must not count in the next answer.
  const rest: Question = { ...question, facts: without(question.facts, ['outages']), awaits: 'outages' }
  throw refusal.offering([], { call, question: isLength ? rest : question })
}
