// Answers a call with another call's reply.

import type { Call } from '../declarations/call.ts'
import { findSubcommand, type Subcommand } from '../declarations/command.ts'
import type { Context } from '../declarations/context.ts'
import type { Reply } from '../declarations/reply.ts'
import { pinRaw } from '../declarations/subcommand.ts'

/** Runs another call and returns its reply. Show the working then repeats that call, and not the one that led here. */
export async function delegateTo(call: Call, context: Context): Promise<Reply> {
  const subcommand = findSubcommand(context.commands, call) as Subcommand
  const raw = await pinRaw(subcommand.options, call.raw, context)
  return { again: { ...call, raw }, ...(await subcommand.call(raw, context)) }
}
