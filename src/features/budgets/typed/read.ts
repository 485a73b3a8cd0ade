// Reads a typed line of /budget, /availability or /calc. Their options know their values by their order and a few labels, so the line is
// checked afterwards: if its words could give the values other parts, it's refused.

import { type Call, withArguments } from '../../../core/call.ts'
import { type Commands, findSubcommand, type Grammar, type Subcommand } from '../../../core/command.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { type Line, readLine } from '../../../core/grammar/command-line.ts'
import { missingOf } from '../../../core/grammar/take-values.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { UNSAID } from '../../../values/kind.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import type { Clock } from '../../../values/types.ts'
import { bareComparisonIn } from './comparison.ts'
import { withCounts } from './counts.ts'
import { askAboutQualifiers } from './dropped-qualifiers.ts'
import { type CalculationLine, calculationIn, type SpelledLine, spelledOut } from './line.ts'
import { askAboutMaintenance, askWhichLengthCounts, withPlannedPartOff } from './maintenance.ts'
import { offer } from './offers.ts'
import { budgetOfLine } from './outage-words.ts'
import { dropsPeriod, overOwnPeriod } from './period.ts'
import { IS_SENTENCE } from './plain-words.ts'
import { notDownIn, saysTimeUp } from './qualifiers.ts'
import { askIfUp, asTimeUp } from './time-up.ts'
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
  if (dropsPeriod(call, line, clock))
    return hasSlash ? { call: overOwnPeriod(call, values, clock), unread, doubt } : undefined
  const unplanned = withPlannedPartOff(call, typed.values, clock) ?? withPlannedPartOff(call, values, clock)
  if (unplanned) return { call: unplanned }
  const checked = isExact ? call : withOrderChecked(call, line, subcommand)
  askAboutReportedMaintenance(checked, values, clock)
  return { call: checked, unread, doubt }
}

/** A maintenance window that is only told of isn't excluded unasked. */
function askAboutReportedMaintenance(call: Call, values: string, clock: Clock): void {
  askAboutMaintenance(values.includes('exclud') ? call : withArguments(call, { excluded: '' }), values, clock)
}

/** Options that are all given by name say exactly what is meant. */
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

/** The target of "who owns the 99.9 SLO" would fit a subcommand. */
function refuseWhoOrWhy({ values, hasSlash }: SpelledLine): void {
  if (hasSlash && WHO_OR_WHY.test(values) && quantitiesIn(values).length === 1 && /9\d/.test(values))
    throw new Refusal(
      'not-understood',
      "I can work out numbers, but I can't tell you who or why.",
      '/budget 99.9 30d 47m',
    )
}
