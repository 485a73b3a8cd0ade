// Tells what kind of call a message was read as: a write, a sum, or no answer at all.

import { type Call, isDeclined } from '../../core/call.ts'
import { findSubcommand, isCalculation } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { missingOf } from '../../core/grammar/spotted-values.ts'

/** These only show what's set, unless they're given one of these options. */
const WRITES_WITH: Readonly<Record<string, readonly string[]>> = {
  'slo policy': ['text', 'min'],
  'slo weekly': ['when'],
  'slo monthly': ['turn'],
  'slo times': ['start', 'detected', 'end'],
  'quiz privacy': ['choice'],
  'nines privacy': ['choice'],
  'nines report': ['text', 'suggestion'],
  'nines reports': ['when'],
  'nines zone': ['zone'],
}

/** Whether a call changes what's stored. `/slo weekly` only shows the schedule, and `/slo weekly mon 09:00` changes it. */
export const isWrite = (call: Call, { commands }: Context): boolean =>
  WRITES_WITH[`${call.command} ${call.form}`]?.some((option) => option in call.raw) ??
  findSubcommand(commands, call)?.changes === true

/** Whether the call is a calculation, such as `/budget 99.9 47m`. The reader calls those sums. */
export const isSum = ({ call }: Candidate, { commands }: Context): boolean => isCalculation(commands, call)

/** Whether the candidate only says that Nines doesn't know or can't, or says nothing. */
export const hasNoAnswer = ({ call, ask }: Candidate): boolean =>
  !ask && (isDeclined(call) || call.form.startsWith('no-'))

/** The names of the required options that the call lacks. */
export function missingOptions(call: Call, { commands }: Context): readonly string[] {
  const subcommand = findSubcommand(commands, call)
  return subcommand ? missingOf(subcommand, call.raw) : []
}
