// Answers a call with another call's reply.

import type { Call } from '../declarations/call.ts'
import { type Form, findForm } from '../declarations/command.ts'
import type { Context } from '../declarations/context.ts'
import { pinRaw } from '../declarations/form.ts'
import type { Reply } from '../declarations/reply.ts'

/** Runs another call and returns its reply. Show the working then repeats that call, and not the one that led here. */
export async function delegateTo(call: Call, context: Context): Promise<Reply> {
  const form = findForm(context.commands, call) as Form
  const raw = await pinRaw(form.options, call.raw, context)
  return { again: { ...call, raw }, ...(await form.call(raw, context)) }
}
