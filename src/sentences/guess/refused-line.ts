// Guesses what a typed line means after the grammar has refused it. A calculation's guess is only a button.

import { isDeepStrictEqual } from 'node:util'
import { type Call, HOME } from '../../core/call.ts'
import { isCalculation } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { type CommandLine, splitCommand } from '../../core/grammar/aliases.ts'
import { type Candidate, questionCandidate } from '../../core/grammar/candidate.ts'
import { withoutQuantities } from '../../core/grammar/spotted-values.ts'
import { GuessedName, isWholeSentence, misnames } from '../../core/grammar/subcommand-names.ts'
import { offersOf } from '../../core/refusals.ts'
import { clockFor } from '../../core/run/request.ts'
import type { Turn } from '../../core/run/turn.ts'
import { calculationIn, type SpelledLine, spelledOut } from '../../features/budgets/typed/line.ts'
import { notDownIn } from '../../features/budgets/typed/qualifiers.ts'
import { spellOut } from '../../features/budgets/typed/shorthand.ts'
import { ITS_LINE, Refusal } from '../../lib/refusal.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { scan } from '../../values/scan/scan.ts'
import { CLOCK_SPELLINGS, withSpokenInFigures } from '../../values/scan/spellings.ts'
import type { Clock, Quantity } from '../../values/types.ts'
import { hasNoAnswer } from './call-kinds.ts'
import { helpOnCommand } from './sources/help.ts'
import { readAsSentence } from './steps.ts'
import { askWhichReading, isBare } from './sums/candidate.ts'
import { type Answerable, readQuestion, verdictOn } from './sums/question.ts'

/**
 * Guesses what a typed line means that the grammar has refused, such as `/budget we lost an hour at 99.9`. Returns what to answer in
 * place of the refusal, or undefined if there's no new guess.
 */
export async function offerReading(refusal: Refusal, typed: string, turn: Turn): Promise<Candidate | undefined> {
  const { context, prefix } = turn
  const asWords = refusal instanceof GuessedName ? await readAsPlainWords(typed, turn) : undefined
  if (asWords) return asWords
  const calculation = calculationIn(typed, { commands: context.commands, prefix })
  if (!calculation) return undefined
  const line = spelledOut(calculation, context.commands)
  const readings = likelySums(line, refusal, await clockFor(line.values, context))
  const isNew = ({ call }: Answerable): boolean =>
    !offersOf(refusal).choices.some((choice) => haveSameValues(choice.call, call))
  return readings[0] && isNew(readings[0]) ? questionCandidate(offeringFirst(readings, refusal)) : undefined
}

/** Puts the guessed readings before the refusal's own buttons. A refusal that is already a question keeps its words. */
function offeringFirst(readings: readonly Answerable[], refusal: Refusal): Refusal {
  const guess = askWhichReading(readings)
  const asksAlready = refusal.message.endsWith('?')
  const asked = asksAlready ? refusal : new Refusal('which', guess.message, ITS_LINE)
  return asked.offering([...guess.choices, ...refusal.choices], guess.understood)
}

/** The reader of plain English knows no brackets or operators. */
const FORMULA = /[|>^]|\([^)]*\d[^)]*[ ,]\d|\bx\d+ need \d|\d\.\d+ nines/

/** Rewrites a typed line such as "target=99.9" as a sentence. Undefined for a formula, bare values, a calculator or a mistyped option. */
function asSentence({ command, values, named, isCalculator }: SpelledLine): string | undefined {
  const hasWords = /\p{L}{2}|=/u.test(withoutQuantities(values))
  const mayBeSentence = isCalculator ? named === undefined : hasWords
  if (!mayBeSentence || FORMULA.test(values) || misnames(values, command, named)) return undefined
  const sentence = `${isCalculator ? '' : command.name} ${values.replaceAll('=', ' ').replaceAll('@', ' at ')}`
  return spellOut(withSpokenInFigures(sentence.trim()), CLOCK_SPELLINGS)
}

/** People type these names for one thing only, so their values are what is unclear. */
const NARROW_SUBCOMMANDS = ['repair', 'dependencies', 'paged']

/** The sums to offer as buttons for a refused line, the likeliest first. */
function likelySums(line: SpelledLine, refusal: Refusal, clock: Clock): readonly Answerable[] {
  const { values, named } = line
  const sentence = asSentence(line)
  const readings = sentence === undefined ? [] : wholeReadings(sentence, clock)
  const { sure, offered } = verdictOn(readings)
  const isWorthUnsure = named === undefined || NARROW_SUBCOMMANDS.includes(named)
  // A bare target is no better than the grammar's own offer.
  const addsToRefusal = ({ call }: Answerable): boolean => refusal.choices.length === 0 || !isBare(call.raw)
  const unsure = isWorthUnsure ? offered.filter(addsToRefusal) : []
  const likely = (sure ? [sure] : unsure).filter(({ call }) => !countsUptime(call, values))
  // The subcommand that was typed gets a button, however unlikely the weights find it.
  const asNamed = readings.find(({ call }) => call.form === named)
  const lacksNamed = !likely.some(({ call }) => call.form === named)
  return likely[0] && asNamed && lacksNamed ? [likely[0], asNamed] : likely
}

/** Whether the call takes the length of "718h up" or "not 47m" for an outage. */
const countsUptime = ({ raw: { outages = '' } }: Call, values: string): boolean =>
  notDownIn(values).some(({ length }) => scan(length)[0]?.value === scan(outages)[0]?.value)

const MOST_VALUES = 10

/** The readings that use every number and lack none, provided the likeliest is one of them. */
function wholeReadings(text: string, clock: Clock): readonly Answerable[] {
  const all = readQuestion(text, clock)
  const whole = all.filter(
    (each): each is Answerable => each.call !== undefined && each.missing.length + each.unused.length === 0,
  )
  const [best] = whole
  if (!best || best !== all[0]) return []
  // In a sentence a bare number may be a date or a status code. On a line it's a value, so another one must change the call.
  const isDropped = ({ text: digits, from, to }: Quantity): boolean => {
    const other = `${text.slice(0, from)}${Number(digits) - 1}${text.slice(to)}`
    return /^\d{2,4}$/.test(digits) && isDeepStrictEqual(best.call, readQuestion(other, clock)[0]?.call)
  }
  const quantities = quantitiesIn(text)
  return quantities.length > MOST_VALUES || quantities.some(isDropped) ? [] : whole
}

const haveSameValues = (one: Call, other: Call): boolean =>
  one.form === other.form && valuesOf(one) === valuesOf(other)

/** A key that's equal for two calls with the same values, however those are written: "1h" or "60m", "99.9" or "99.9%". */
function valuesOf({ raw }: Call): string {
  const options = Object.entries({ window: '30d', ...raw }).map(([name, text]) => {
    const values = scan(text).map(({ kind, value, text: written }) => {
      if (Number.isNaN(value)) return written.toLowerCase().replace(/\s/g, '')
      // 99.9 and 99.9% are one target.
      const isPercentage = kind === 'number' && ['target', 'part'].includes(name) && value > 1
      return (isPercentage ? value / 100 : value).toPrecision(9)
    })
    return `${name}=${values.sort()}`
  })
  return options.sort().join(' ')
}

/** Reads a typed line with an unknown command or subcommand as plain words, like those after /nines. Undefined if they lead nowhere. */
async function readAsPlainWords(typed: string, { context, prefix }: Turn): Promise<Candidate | undefined> {
  const line = splitCommand(typed, context.commands, prefix)
  const text = line?.command.names ? line.rest : typed.replace(`/${prefix}`, '').replace(/^\//, '')
  const candidate = await readAsSentence(text, { ...context, isCommand: true })
  const isLost = leadsNowhere(candidate, text, context)
  if (line) return isLost || isFarFetched(line, candidate, context) ? undefined : candidate
  // Whoever types "/postmortem" wants one, and not its definition.
  const [name = ''] = text.split(' ')
  const help = (isLost || candidate.call.command === 'concept') && (await helpOnCommand(name))
  if (help) return { call: help }
  return isLost ? undefined : candidate
}

/** Whether the guess is no better than the refusal: it isn't understood, or only leads to help or a search. */
function leadsNowhere(candidate: Candidate, text: string, { library }: Context): boolean {
  const { call, ask } = candidate
  const isSearch = call.command === 'concept' && library.namesIn(text).length === 0
  return (
    ask?.code === 'not-understood' || hasNoAnswer(candidate) || isSearch || ['help', 'search'].includes(call.form)
  )
}

/** Whether a guess strays too far from the typed command. Only a whole sentence or a sum on a saved SLO may mean another one. */
function isFarFetched({ command, rest }: CommandLine, { call, message }: Candidate, { commands }: Context): boolean {
  if (isWholeSentence(rest) || (message?.names[0] && isCalculation(commands, call))) return false
  // The reader takes any word beside an SLO's name for a question about its budget.
  if (command.names && call.form === 'show' && !call.raw.figure && !call.raw.versus) return true
  return call.command !== command.name && !(command.calculates && call.command !== HOME)
}
