// Turns what reached the bot (a typed line, plain words, named options, a button, a form) into the call that it makes.

import { isBorrowed, type Press } from '../../../core/buttons.ts'
import { isCalculation } from '../../../core/command.ts'
import { type Input, type Pressed, parsePress, readableFiles } from '../../../core/input.ts'
import { filledIn } from '../../../core/run/form-fields.ts'
import {
  confirmingWrite,
  namesSubcommand,
  parseLine,
  readAlias,
  readMenuAlias,
} from '../../../core/run/typed-command.ts'
import { splitCommand, withOwningCommand } from '../../../core/typed/aliases.ts'
import { GuessedName } from '../../../core/typed/subcommand-names.ts'
import { clean } from '../../../format/text.ts'
import { ownWords, quotesStranger } from '../../../sentences/alerts/pasted.ts'
import { isAboutDays } from '../../../sentences/typed/about-days.ts'
import { readAfterHome } from '../../../sentences/typed/after-home.ts'
import { isSentence, mayNameSlo } from '../../../sentences/typed/incomplete.ts'
import { ELSEWHERE, turnSources } from '../../../store/turn-reads.ts'
import { withTeamTerms } from '../../../terms/definitions.ts'
import { missingOf } from '../../../values/take-values.ts'
import type { Asker } from '../../declarations/asker.ts'
import { type Candidate, findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Lookups } from '../turn/lookups.ts'
import type { Request } from '../turn/request.ts'
import { findStoredCall, withSloName } from '../turn/slo-buttons.ts'
import type { CallRequest } from '../turn/turn.ts'
import { callForMessageAbove, orAboutAlert } from './message-above.ts'

/** A complete command needs none of the reader's intents and rules, so a start doesn't wait for them. */
const loadReader = () => import('./sentence.ts')
const loadSavedSlo = () => import('./saved-slo.ts')

/** The same with its whole call, in the names that SLOs have by now. */
export async function loadPress(input: Pressed, asker: Asker, lookups: Lookups): Promise<Press> {
  const found = parsePress(input)
  const token = 'press' in input ? input.press : 'fill' in input ? input.fill : ''
  if (isBorrowed(token)) turnSources().places.add(ELSEWHERE)
  if (found.act === 'take-back') return found
  const press =
    found.act === 'kept'
      ? { act: found.as, call: await findStoredCall(lookups, asker, found), digest: found.digest }
      : found
  return { ...press, call: await withSloName(press.call, asker, lookups) }
}

/**
 * Makes a request of a parsed command. If it lacks a needed option, such as the target, the built-in reader tries to
 * fill that in, for example from a saved SLO.
 */
async function completeCommand(typed: Candidate, context: Context, lookups: Lookups): Promise<CallRequest> {
  const subcommand = findSubcommand(context.commands, typed.call)
  if (typed.ask || !subcommand || missingOf(subcommand, typed.call.raw).length === 0)
    return { act: 'call', ...typed, call: withTeamTerms(typed.call, context.library) }
  const { fillIn } = await loadReader()
  return { act: 'call', ...(await fillIn(typed, context, lookups)) }
}

/** Works out which call an input asks for. Throws a Refusal if the input can't be read. */
export async function readInput(input: Input, context: Context, lookups: Lookups, prefix: string): Promise<Request> {
  const { asker } = context
  if (!('say' in input || 'command' in input)) {
    const press = await loadPress(input, asker, lookups)
    if (press.act === 'take-back') return press
    if ('fill' in input)
      return { ...press, call: { ...press.call, raw: await filledIn(press.call.raw, input.values, asker) } }
    const aliased = 'call' in input && (await readMenuAlias(press.call, context))
    if (aliased) return { act: 'call', ...aliased }
    // A menu asks for a target, so people put their SLO's name there.
    const isNamed =
      'call' in input && isCalculation(context.commands, press.call) && /^\D+$/.test(press.call.raw.target ?? '')
    const named = isNamed && (await (await loadSavedSlo()).withNamedTarget(press.call, context, lookups))
    if (named) return { act: 'call', ...named }
    return press.act === 'call' ? { ...press, ...(await completeCommand(press, context, lookups)) } : press
  }
  const line = withOwningCommand(clean('say' in input ? input.say : input.command).trim(), context.commands, prefix)
  const read = (inContext: Context) => readLine(line, input, inContext, lookups, prefix)
  // A Yes couldn't carry files, so only the sender's own words say what becomes of them.
  if (asker.forwarded && readableFiles(input).length > 0)
    return readLine(ownWords(line, asker.forwarded), input, context, lookups, prefix)
  if (quotesStranger(line, asker)) {
    const { readWithStranger } = await import('./strangers.ts')
    return readWithStranger(line, read, context, lookups)
  }
  const search = await callForMessageAbove(line, context)
  return search ? { act: 'call', call: search } : orAboutAlert(await read(context), context)
}

/** Reads a line as a command, or else as a sentence. */
async function readLine(
  line: string,
  input: Input,
  context: Context,
  lookups: Lookups,
  prefix: string,
): Promise<CallRequest> {
  const { commands, thread } = context
  const split = splitCommand(line, commands, prefix)
  const aliased = split && ((await readAlias(split, context)) ?? (await readAfterHome(split, context)))
  if (aliased) return completeCommand(aliased, context, lookups)
  const typed = await parseLine(line, context, prefix)
  // If the subcommand is only a guess, or a calculation may name a saved SLO, the built-in reader gets a try first.
  if (split?.hasSlash && split.command.calculates && typed && mayNameSlo(typed, context)) {
    const named = await (await loadSavedSlo()).readWithSavedSlo(split, context, lookups)
    if (named) return { act: 'call', ...named }
  }
  if (typed?.ask instanceof GuessedName) {
    const { readGuess } = await loadReader()
    const guessed = await readGuess(line.replace(`/${prefix}`, '').replace(/^\//, ''), split, context, lookups)
    if (guessed) return { act: 'call', ...guessed }
  }
  const isCommand = typed && !isAboutDays(line) && (typed.ask || !isSentence(line, typed, thread))
  if (isCommand) {
    const isSpelledOut = !split || namesSubcommand(split, typed.call)
    return completeCommand(isSpelledOut ? typed : await confirmingWrite(typed, context), context, lookups)
  }
  const { readSentence } = await loadReader()
  const origin = { hasGaps: 'hasGaps' in input, isCommand: 'command' in input, isPasted: 'isPasted' in input }
  return { act: 'call', ...(await readSentence(line, origin, context, lookups)) }
}
