// Tells which inputs only need the library and arithmetic. Those skip the queue that forms while the database is slow.

import type { ForeignCall } from '../core/call.ts'
import { type Commands, findSubcommand, type Grammar, isCalculation } from '../core/command.ts'
import { needsNames, resolveAlias, splitCommand } from '../core/grammar/aliases.ts'
import { readTyped } from '../core/grammar/command-line.ts'
import { checkLength, type Input, parsePress } from '../core/input.ts'
import type { Library } from '../core/services/library.ts'
import { clean } from '../lib/format/text.ts'
import { ANY_TIME } from '../values/time.ts'
import { targetsIn } from '../values/values.ts'

/** A calculation is answered even if what it looks up, such as a time zone, is unavailable. */
const isLightCall = (commands: Commands, call: ForeignCall): boolean =>
  findSubcommand(commands, call)?.timeless === true || isCalculation(commands, call)

function isLightText(text: string, grammar: Grammar, library: Library): boolean {
  const line = splitCommand(text, grammar.commands, grammar.prefix)
  if (line && (needsNames(line) || resolveAlias(line, { names: [] }))) return false
  const typed = readTyped(clean(text), ANY_TIME, grammar)
  // Reading a sentence costs as much as answering it, so this only looks for a term or a target.
  return typed ? isLightCall(grammar.commands, typed.call) : library.isName(text) || targetsIn(text).length > 0
}

export function isFromMemory(input: Input, grammar: Grammar, library: Library): boolean {
  try {
    checkLength(input)
    if ('say' in input) return isLightText(input.say, grammar, library)
    if ('command' in input) return isLightText(input.command, grammar, library)
    const press = parsePress(input)
    return press.act === 'call' && isLightCall(grammar.commands, press.call)
  } catch {
    // Input that can't be read is refused, and a refusal doesn't need the store.
    return true
  }
}
