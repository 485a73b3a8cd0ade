// Asks back about a calculation, with the readings to press: which one was meant, whether two values are swapped, and over what period.

import { type Call, type Choice, type Raw, withArguments } from '../../../core/call.ts'
import type { Commands } from '../../../core/command.ts'
import { type Candidate, WHICH_ONE } from '../../../core/grammar/candidate.ts'
import { writeLine } from '../../../core/grammar/command-line.ts'
import { takeSpots } from '../../../core/grammar/spotted-values.ts'
import type { Options } from '../../../core/option.ts'
import type { Question } from '../../../core/question.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { statedPeriods } from '../../../values/periods/stated.ts'
import { scan } from '../../../values/scan/scan.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import type { CalculationLine } from './line.ts'

export const UNSURE = "I'm not sure I read that right. Which numbers should I use?"

/** Asks which of these readings was meant, or whether the only one is right. */
export function offer(choices: readonly Choice[], example = ITS_LINE, question?: Question): Refusal {
  const message = choices[1] ? WHICH_ONE : UNSURE
  const understood = choices[0] && { call: choices[0].call, ...(question && { question }) }
  return new Refusal('which', message, example).offering(choices, understood)
}

/** Offers a call that is only a guess. */
export const offerLine = (call: Call, commands: Commands): Refusal =>
  offer([{ label: writeLine(call, commands), call }])

/** The first value of a text as a number, or NaN if it has none. */
export const sizeOf = (text = ''): number => scan(text)[0]?.value ?? Number.NaN

const NAMES_TARGET = /sl[ao]|target|goal|objective|promis|against|\b(?:of|need|want)\b/i

/** Two choices to press: the call with the values of two options swapped, and the call as it is. Each label lists those values. */
function bothWays(call: Call, one: string, other: string): Choice[] {
  const exchanged = { [one]: other, [other]: one }
  const swapped = Object.fromEntries(Object.entries(call.raw).map(([name, text]) => [exchanged[name] ?? name, text]))
  return [swapped, call.raw].map((raw) => ({
    label: capitalized([other, one].flatMap((name) => (raw[name] ? `${name} ${raw[name]}` : [])).join(', ')),
    call: { ...call, raw },
  }))
}

/**
 * Makes a subcommand's `readingsOf` for two options that people mix up, such as a backoff's cap and base. If the values look odd, and
 * `filled` only got its value by its position, it offers to swap that with `meant`.
 */
export const swappedIf =
  (filled: string, meant: string, isOdd: (raw: Raw) => boolean) =>
  (call: Call, values: string, options: Options): Choice[] =>
    isOdd(call.raw) && takeSpots(options, values, 'line').guessed.includes(filled)
      ? bothWays(call, filled, meant)
      : []

/**
 * Offers both readings of "/budget 99.85 99.9", where the first number was taken as the one reached and no word says which is the target.
 */
export function targetOrAttained(call: Call, values: string): Choice[] {
  const { target = '', attained = '' } = call.raw
  const first = Number.parseFloat(values)
  const isAttainedFirst = first === Number.parseFloat(attained) && first !== Number.parseFloat(target)
  return target && isAttainedFirst && !NAMES_TARGET.test(values) ? bothWays(call, 'attained', 'target') : []
}

/** Whether the window's length decides the figure. It doesn't for a count of requests. */
export const restsOnWindow = ({ command, form, raw }: Call): boolean =>
  command !== 'slo' && ['table', 'left', 'observed'].includes(form) && !raw.outages?.includes(' of ')

/** Asks which window a call is meant over. The call is kept without its window, so that the answer completes it. */
export function askForWindow({ call, next }: Candidate, message: string, likely: readonly string[]): Refusal {
  const { window, ...raw } = call.raw
  const understood = { call: { ...call, raw }, ...(next?.question && { question: next.question }) }
  return new Refusal('missing', message, ITS_LINE, likely, 'window').offering([], understood)
}

/** Whether the line states a period that would change the result, but that the call hasn't taken as its window. */
export function dropsPeriod(call: Call, { hasSlash, values }: CalculationLine, clock: Clock): boolean {
  if (!restsOnWindow(call) || call.raw.window) return false
  const { outages, target } = call.raw
  const mayBeWindow = outages ? !hasSlash && call.form === 'observed' : target !== undefined
  return mayBeWindow && statedPeriods(values, clock).length > 0
}

/** Makes the period that the line states the call's window. Throws a Refusal unless there's just one, of a known length. */
export function overOwnPeriod(call: Call, values: string, clock: Clock): Call {
  const periods = statedPeriods(values, clock)
  const seconds = periods.length === 1 && periods[0]?.seconds
  if (!seconds) throw askForWindow({ call }, 'Over how long a period?', ['1d', '30d'])
  return withArguments(call, { window: lengthAsTyped(seconds) })
}

/** Asks about words that a call has no place for, and offers to ignore them. */
export function askToIgnore(words: string, call: Call, example?: string): Refusal {
  const choices = [{ label: `Ignore ${quoted(words)}`, call }]
  return new Refusal('which', `${doubtText([words])} Which numbers should I use?`, example).offering(choices, {
    call,
  })
}
