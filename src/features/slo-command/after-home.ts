// Reads a line of /slo that was typed after /nines.

import { type Call, HOME } from '../../core/call.ts'
import { isWrite } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { type CommandLine, lookUpLine, splitCommand } from '../../core/grammar/aliases.ts'
import { isWholeSentence } from '../../core/grammar/subcommand-names.ts'
import { parseLine, readAlias } from '../../core/run/request.ts'
import type { CallRequest } from '../../core/run/turn.ts'
import { beginningsOf } from '../../values/leading.ts'
import { nameKey } from '../../values/slo-names.ts'

const OF_ENTRIES: readonly Call['form'][] = ['note', 'line', 'change-action']

/** A term and a question are for /nines itself, and a bare "/nines review" starts one. */
function staysWithHome(rest: string, { library }: Context): boolean {
  const beginsWithTerm = beginningsOf(rest).some((words, at) => at > 0 && library.isName(words))
  return beginsWithTerm || rest.endsWith('?') || rest.toLowerCase() === 'review'
}

/**
 * Reads "/nines actions" and "/nines action done 1" as lines of /slo. Undefined if the words may be a sentence or a term, which
 * /nines takes too: "/nines write skew", "/nines incident started at 14:02".
 * @param own what /nines itself has made of the line
 */
export async function readAfterHome(
  line: CommandLine,
  own: CallRequest | undefined,
  context: Context,
): Promise<CallRequest | undefined> {
  const { command, rest, hasSlash } = line
  const { commands } = context
  const isOfHome = own && !own.ask && own.call.form !== command.usual
  if (command.name !== HOME || !hasSlash || isOfHome || staysWithHome(rest, context)) return undefined
  const lookUp = isWholeSentence(rest) ? undefined : lookUpLine(rest, line, commands)
  const group = splitCommand(`/${rest}`, commands, '')
  const owned = lookUp ?? (group?.rest === rest ? group : undefined)
  const read =
    owned &&
    ((await readAlias(owned, context)) ?? (lookUp && (await parseLine(`/${owned.command.name} ${rest}`, context))))
  if (!read || read.ask || read.call.command === HOME) return undefined
  // In "/nines deploy strategies", the second word only stands where an SLO's name would.
  const { name } = read.call.raw
  if (name && !(await owned.command.names?.(context))?.some((each) => nameKey(each) === nameKey(name))) return undefined
  // "/nines incident severity levels" mustn't change an incident.
  return lookUp || !isWrite(commands, read.call) || OF_ENTRIES.includes(read.call.form)
    ? { act: 'call', ...read }
    : undefined
}
