// Keeps an old button from deleting or replacing newer work. It gets a digest of what it would overwrite, which its press has to match.

import type { CallPress } from '../buttons.ts'
import { partsOf } from '../call.ts'
import { findSubcommand } from '../command.ts'
import type { Context } from '../context.ts'
import { digestOf, overwriteBy } from '../overwrite.ts'
import { askToConfirm, unlessBug } from '../refusals.ts'
import { buttonsIn, mapButtons, type Reply } from '../reply.ts'
import type { ButtonMaker } from './stored-calls.ts'

/** Throws a Refusal that asks again, unless the button was shown for just what it would overwrite now. */
export async function askIfStale({ call, digest }: CallPress, context: Context): Promise<void> {
  const overwrite = await overwriteBy(partsOf(call), context)
  if (!overwrite || digestOf(overwrite.values) === digest) return
  // A button has no digest if an earlier release made it, or if it had nothing to overwrite then.
  const changed = digest === undefined ? 'may have changed' : 'has changed'
  throw askToConfirm(`That ${changed} since I showed this button. ${overwrite.question}`, call)
}

/**
 * Adds the digests to a reply's buttons. If the store fails, a button gets none, and so asks again.
 * @param after has the thread as the reply leaves it
 */
export async function addDigests(reply: Reply, after: Context, buttons: ButtonMaker): Promise<Reply> {
  const { blocks } = reply
  const newTokens = new Map<string, string>()
  for (const { token } of blocks.flatMap(buttonsIn)) {
    const press = buttons.pressOf(token)
    const calls = press ? partsOf(press.call).filter((call) => findSubcommand(after.commands, call)?.overwrites) : []
    if (!press || calls.length === 0) continue
    const overwrite = await overwriteBy(calls, after).catch(unlessBug)
    if (overwrite) newTokens.set(token, buttons.token({ ...press, digest: digestOf(overwrite.values) }))
  }
  if (newTokens.size === 0) return reply

  const digested = blocks.flatMap((block) =>
    mapButtons(block, (button) => ({ ...button, token: newTokens.get(button.token) ?? button.token })),
  )
  return buttons.keep({ ...reply, blocks: digested })
}
