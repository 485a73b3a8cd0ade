// Tells the buttons and forms of earlier releases whose calls no longer exist.

import { type CallPress, expiredButton } from '../buttons.ts'
import { callsIn } from '../call.ts'
import { type Commands, findOption, findSubcommand } from '../command.ts'
import { shownOptions } from './numbers-form.ts'

/** Throws a Refusal unless today's commands could have made this press. A digest that nothing checks may stand for outdated data. */
export function checkNotExpired({ act, call, digest }: CallPress, commands: Commands): void {
  if (!findSubcommand(commands, call)) throw expiredButton()
  if (act === 'edit' && shownOptions(call, commands).length === 0) throw expiredButton()
  // One button may make several calls, or undo several.
  const parts = call.raw.calls === undefined ? [call] : callsIn(call.raw.calls)
  const subcommands = parts.map((part) => {
    const subcommand = findSubcommand(commands, part)
    if (!subcommand || Object.keys(part.raw).some((name) => !findOption(commands, part, name))) throw expiredButton()
    return subcommand
  })
  if (digest !== undefined && !subcommands.some(({ overwrites }) => overwrites)) throw expiredButton()
}
