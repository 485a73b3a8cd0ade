// Reads a typed line of /budget, /availability or /calc. Their options know their values by their order and a few labels, so the line is
// checked afterwards: if its words could give the values other parts, it's refused.
// "/budget 99.9 30d 47m" becomes a call, while "/budget 99.9 9720 of 10000" gets the question whether those succeeded or failed.

import { availabilityCall, type Call, withArguments } from '../../../core/call.ts'
import { type Commands, findSubcommand, type Grammar, type Subcommand } from '../../../core/command.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { type Line, readLine } from '../../../core/grammar/command-line.ts'
import { missingOf } from '../../../core/grammar/spotted-values.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { UNSAID } from '../../../values/kind.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Clock } from '../../../values/types.ts'
import { blankOut, targetsIn, typedTarget } from '../../../values/values.ts'
import { DAY_SECONDS } from '../replies/window.ts'
import { type CalculationLine, calculationIn, IS_SENTENCE, type SpelledLine, spelledOut } from './line.ts'
import { askAboutMaintenance, askWhichLengthCounts, withPlannedPartOff } from './maintenance.ts'
import { dropsPeriod, offer, overOwnPeriod } from './offers.ts'
import { budgetOfLine } from './outage-words.ts'
import { askAboutQualifiers, notDownIn, saysTimeUp } from './qualifiers.ts'
import { askAboutWords } from './unsure-order.ts'

interface Reading extends Candidate {
  /** The question about words that the options have no place for. */
  readonly doubt?: Refusal | undefined
}

/** The call of a typed line, or undefined if it's no command. Throws a Refusal if it can't be read, or can be read in two ways. */
export function readCalculation(text: string, clock: Clock, grammar: Grammar): Candidate | undefined {
  const { commands, prefix } = grammar
  const line = calculationIn(text, grammar)
  if (!line) return readUnlessSentence(text, commands, prefix)

  const read = (values: string): Reading | undefined => readValues({ ...line, values }, clock, commands)
  const reading = read(line.values)
  if (!reading || reading.ask) return reading
  const { doubt, ...candidate } = reading
  const timeUp = asTimeUp(candidate.call)
  // "available 718h in 30d" says that the length is the time up, so there's nothing to ask.
  if (timeUp && !doubt && notDownIn(line.values).some(saysTimeUp)) return { ...candidate, call: timeUp }
  const question =
    askAboutQualifiers(line.values, candidate.call, { commands, read }) ??
    doubt ??
    (timeUp && askIfUp(candidate, timeUp))
  if (question && line.hasSlash) throw question
  // Without the slash, such a line is plain words.
  return question ? undefined : candidate
}

const readUnlessSentence = (text: string, commands: Commands, prefix: string): Line | undefined =>
  IS_SENTENCE.test(text) ? undefined : readLine(text, commands, prefix)

/** Reads a line's values into a call. A doubt about its words is returned with it, since the caller may have a better question. */
function readValues(typed: CalculationLine, clock: Clock, commands: Commands): Reading | undefined {
  const budget = typed.hasSlash && typed.command.name === 'budget' && budgetOfLine(typed.values, clock)
  if (budget) return budget
  const line = spelledOut(typed, commands)
  const { command, values, hasSlash } = line
  refuseWhoOrWhy(line)
  const comparison = !line.isCalculator && bareComparisonIn(values)
  if (comparison) return { call: comparison }

  const parsed = readUnlessSentence(`${hasSlash ? '/' : ''}${command.name} ${values}`, commands, '')
  const subcommand = parsed && findSubcommand(commands, parsed.call)
  if (!parsed || !subcommand) return parsed
  const { call, unread } = parsed
  const isExact = namesEveryValue(call, values)
  const doubt = isExact ? undefined : askAboutWords(parsed, line, commands)
  // The line names a period that the call lacks. A command gets it as its window, and a line without a slash is no command.
  if (dropsPeriod(call, line, clock))
    return hasSlash ? { call: overOwnPeriod(call, values, clock), unread, doubt } : undefined
  const unplanned = withPlannedPartOff(call, typed.values, clock) ?? withPlannedPartOff(call, values, clock)
  if (unplanned) return { call: unplanned }
  const checked = isExact ? call : withOrderChecked(call, line, subcommand)
  askAboutReportedMaintenance(checked, values, clock)
  return { call: checked, unread, doubt }
}

/** Asks about an outage that overlaps a maintenance window. The window only counts as excluded if the line says "exclude". */
function askAboutReportedMaintenance(call: Call, values: string, clock: Clock): void {
  askAboutMaintenance(values.includes('exclud') ? call : withArguments(call, { excluded: '' }), values, clock)
}

/** Whether every option of the call was typed with its name, as in "target=99.9 window=30d", so that their order can't matter. */
const namesEveryValue = ({ raw }: Call, values: string): boolean =>
  Object.keys(raw).every((name) => values.includes(`${name}=`) || values.includes(`${name}:`))

/** Throws a Refusal with the likely readings if the values may have been meant in another order. */
function withOrderChecked(call: Call, { values, named, hasSlash }: SpelledLine, subcommand: Subcommand): Call {
  askWhichLengthCounts(call, values)
  // "/budget 30d 47m" has lost its target, and doesn't ask which burn rate takes 47 minutes.
  const lacksTarget = call.form === 'rate' && named === undefined && missingOf(subcommand, call.raw).length > 0
  if (lacksTarget) return { ...call, raw: { ...call.raw, rate: UNSAID } }
  const counted = withCounts(call, values)
  const doubts = subcommand.readingsOf?.(counted, values, subcommand.options) ?? []
  if (hasSlash && doubts.length > 0) throw offer(doubts)
  return counted
}

const WHO_OR_WHY = /^(?:who|whose|why)\b/i

/** Refuses "/budget who owns the 99.9 SLO", whose target alone would make a valid call. */
function refuseWhoOrWhy({ values, hasSlash }: SpelledLine): void {
  if (!hasSlash || !WHO_OR_WHY.test(values)) return
  const hasOnlyTarget = quantitiesIn(values).length === 1 && /9\d/.test(values)
  const message = "I can work out numbers, but I can't tell you who or why."
  if (hasOnlyTarget) throw new Refusal('not-understood', message, '/budget 99.9 30d 47m')
}

const COMPARING_WORDS = ['compare', 'vs', 'versus']

/** The call that shows two targets side by side, if a text has no other value but a window. */
function comparisonIn(text: string): Call | undefined {
  const targets = targetsIn(`SLO ${text}`)
  const others = scan(text).filter((value) => !targets.some((each) => each.text === value.text))
  if (targets.length !== 2 || others.length > 1) return undefined
  const [target, versus] = targets.map(typedTarget)
  const [window] = others
  const isWindow = !window || window.kind === 'period' || (window.kind === 'length' && window.value >= DAY_SECONDS)
  return isWindow ? availabilityCall('compare', { target, versus, window: window?.text }) : undefined
}

/** The comparison of a line such as "99.9 vs 99.95", if it says nothing else. "99.85 vs an SLO of 99.9" says what was reached. */
function bareComparisonIn(values: string): Call | undefined {
  if (!words(values).some((word) => COMPARING_WORDS.includes(word))) return undefined
  const lineWords = words(blankOut(values, scan(values)))
  return lineWords.every((word) => COMPARING_WORDS.includes(word) || isStop(word)) ? comparisonIn(values) : undefined
}

const COUNTED_IN = /^[\d.,]+%? (\d+h) (\d+\/\d{3,})$/
const FAILED = /fail|err|bad|5xx|down|lost|drop|time[ds]? ?out/i
const SUCCEEDED = /\d[km]? (?:requests |were |are )*(?:good|ok|succeeded|successful|passed)\b(?!\?)/i

/** Reads "95 6h 40/900" as 40 of 900 requests in a window of 6 hours, and not as an outage of 6 hours. Other calls stay as they are. */
function withCountedWindow(call: Call, values: string): Call {
  const [, window, outages] = COUNTED_IN.exec(values) ?? []
  return window && outages && call.form === 'left' ? withArguments(call, { window, outages }) : call
}

/**
 * The call with a count of failures: "280 of 10000" is one, but "9720 of 10000" hardly is.
 * Throws a Refusal that offers both readings if the count could be of good or of failed events.
 */
function withCounts(call: Call, values: string): Call {
  const asFailed = withCountedWindow(call, values)
  const option = asFailed.raw.errors === undefined ? 'outages' : 'errors'
  const quantities = quantitiesIn(asFailed.raw[option] ?? '')
  const [count] = quantities
  if (count?.kind !== 'of' || quantities.length > 1) return asFailed
  const { part, whole } = count
  // The count stays as it is if the line says that they failed, or if it's above its total and can't be turned around.
  if (FAILED.test(values) || part.n > whole.n) return asFailed

  const asGood = withArguments(asFailed, { [option]: `${whole.n - part.n} of ${whole.n}` })
  const share = toNumber(part) / toNumber(whole)
  const asksAvailability = call.form === 'observed'
  const isGood = SUCCEEDED.test(values) || (asksAvailability && share >= 0.9)
  if (share > 0 && isGood) return asGood
  // Without a word for either, a high share is in doubt: over half when asking for availability, and otherwise over 90%.
  const mayBeGood = share > (asksAvailability ? 0.5 : 0.9)
  if (!mayBeGood) return asFailed
  throw new Refusal('which', `Did ${quoted(count.text)} succeed or fail?`, ITS_LINE).offering([
    { label: 'They succeeded', call: asGood },
    { label: 'They failed', call: asFailed },
  ])
}

/** The seconds of a text such as "718h". NaN unless it's one length and nothing else. */
function secondsOfLength(text = ''): number {
  const [first] = scan(text)
  return first?.kind === 'length' && first.text === text ? first.value : Number.NaN
}

/** The same call with its one outage as the time up, if that fills over half of the window, as in "available 718h in 30d". */
function asTimeUp({ command, form, raw: { outages, ...others } }: Call): Call | undefined {
  if (command !== 'availability' || form !== 'observed') return undefined
  const fillsMost = secondsOfLength(outages) > secondsOfLength(others.window) / 2
  return fillsMost ? availabilityCall('observed', { ...others, up: outages }) : undefined
}

/** Asks "Was it up or down for 718h?" if the line has a word that wasn't understood, as in "healthy 718h in 30d". */
function askIfUp({ call, unread = [] }: Candidate, timeUp: Call): Refusal | undefined {
  if (unread.length === 0) return undefined
  const choices = [
    { label: 'Up', call: timeUp },
    { label: 'Down', call },
  ]
  return new Refusal('which', `Was it up or down for ${timeUp.raw.up}?`, ITS_LINE).offering(choices, { call: timeUp })
}
