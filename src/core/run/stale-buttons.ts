// Finds out whether a press is out of date, since a button may be pressed days after it was shown.
//
// A button whose call no longer exists has expired. One that would delete or replace something carries a digest of that
// (../shown.ts), and asks again if the digest no longer matches: "That has changed since I showed this button. Should I remove #3?"

import { Refusal } from '../../lib/refusal.ts'
import { askToConfirm } from '../ask-first.ts'
import { type CallPress, expiredButton } from '../buttons.ts'
import { type Call, callsIn, partsOf } from '../call.ts'
import { type Commands, findOption, findSubcommand, type Overwrite } from '../command.ts'
import type { Context } from '../context.ts'
import { unlessBug } from '../refusals.ts'
import { buttonsIn, compact, mapButtons, type Reply } from '../reply.ts'
import { isAsShown, shownFor } from '../shown.ts'
import { shownOptions } from './forms.ts'
import type { ButtonMaker } from './stored-calls.ts'

/** Throws a Refusal if a button is from an earlier release: its subcommand or an option is gone, or nothing checks its digest. */
export function checkNotExpired({ act, call }: CallPress, commands: Commands): void {
  if (!findSubcommand(commands, call)) throw expiredButton()
  if (act === 'edit' && shownOptions(call, commands).length === 0) throw expiredButton()
  // One button may make several calls, or undo several.
  const calls = call.raw.calls === undefined ? [call] : callsIn(call.raw.calls)
  if (!calls.every((part) => isDeclared(part, commands))) throw expiredButton()
  // A digest that nothing checks may stand for outdated data.
  const isChecked = findSubcommand(commands, call)?.checksShown || calls.some((part) => mayOverwrite(part, commands))
  if (call.digest !== undefined && !isChecked) throw expiredButton()
}

function isDeclared(call: Call, commands: Commands): boolean {
  if (!findSubcommand(commands, call)) return false
  return Object.keys(call.raw).every((name) => findOption(commands, call, name))
}

function mayOverwrite(call: Call, commands: Commands): boolean {
  return findSubcommand(commands, call)?.overwrites !== undefined
}

/** Throws a Refusal that asks again if what a button would delete or replace has changed since it was shown. */
export async function askIfStale(call: Call, context: Context): Promise<void> {
  const overwrite = await overwriteBy(partsOf(call), context)
  if (!overwrite || isAsShown(overwrite.values, call)) return
  // A button has no digest if an earlier release made it, or if it had nothing to overwrite then.
  const changed = call.digest === undefined ? 'may have changed' : 'has changed'
  throw askToConfirm(`That ${changed} since I showed this button. ${overwrite.question}`, call)
}

/**
 * Gives each button that would delete or replace something a digest of those values, for `askIfStale`. If the store fails, a button gets
 * no new one, and so asks again.
 * @param context has the thread as the reply leaves it
 */
export async function addDigests(reply: Reply, context: Context, maker: ButtonMaker): Promise<Reply> {
  const newTokens = new Map<string, string>()
  for (const { token } of reply.blocks.flatMap(buttonsIn)) {
    const press = maker.pressOf(token)
    if (!press) continue
    const calls = partsOf(press.call).filter((call) => mayOverwrite(call, context.commands))
    if (calls.length === 0) continue
    const overwrite = await overwriteBy(calls, context).catch(unlessBug)
    if (overwrite) newTokens.set(token, maker.token({ ...press, call: shownFor(overwrite.values, press.call) }))
  }
  if (newTokens.size === 0) return reply

  const blocks = reply.blocks.flatMap((block) =>
    mapButtons(block, (button) => ({ ...button, token: newTokens.get(button.token) ?? button.token })),
  )
  return maker.keep({ ...reply, blocks })
}

/** What these calls would delete or replace if they were made now. Undefined if nothing. */
export async function overwriteBy(
  calls: readonly Call[],
  context: Context,
): Promise<Required<Overwrite> | undefined> {
  const overwrites = compact(await Promise.all(calls.map((call) => overwriteByOne(call, context))))
  if (overwrites.length === 0) return undefined
  const questions = new Set(overwrites.map(({ question }) => question))
  return { values: overwrites.flatMap(({ values }) => values), question: [...questions].join('\n') }
}

async function overwriteByOne(call: Call, context: Context): Promise<Required<Overwrite> | undefined> {
  const subcommand = findSubcommand(context.commands, call)
  try {
    const overwrite = await subcommand?.overwrites?.(call.raw, context)
    if (!overwrite || overwrite.values.length === 0) return undefined
    const question = overwrite.question ?? (await subcommand?.effect?.(call.raw, context))?.question
    return { values: overwrite.values, question: question ?? 'Should I go ahead?' }
  } catch (error) {
    // A call that is refused overwrites nothing, and says why when it's made.
    if (error instanceof Refusal && error.code !== 'not-now') return undefined
    throw error
  }
}
