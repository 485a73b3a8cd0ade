// Works out which call an input asks for: a typed command, named options, a button or a form.

import { withoutMentions } from '../../lib/format/mentions.ts'
import { clean } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { confirmingWrite } from '../ask-first.ts'
import { type CallPress, isBorrowed, type Press } from '../buttons.ts'
import type { Call } from '../call.ts'
import { type Commands, findSubcommand } from '../command.ts'
import { splitCommand } from '../grammar/aliases.ts'
import type { Candidate } from '../grammar/candidate.ts'
import { type Pressed, parsePress } from '../input.ts'
import { noSuchOption } from '../subcommand.ts'
import { filledIn, withoutMentioned } from './form-fields.ts'
import { checkNotExpired } from './stale-buttons.ts'
import { findStoredCall } from './stored-calls.ts'
import type { Turn } from './turn.ts'
import { namesLoader, namesSubcommand, parseLine, readAlias, readMenuAlias } from './typed-command.ts'

export interface CallRequest extends CallPress, Candidate {
  /** It comes from a button, which may have been shown before its data changed. */
  readonly isPress?: boolean
  /** It was read from plain words. */
  readonly isSentence?: boolean
}
export type Request = CallRequest | Extract<Press, { act: 'take-back' }>

/** A menu or a program may only give the options that people can type. */
function refusePlumbing(call: Call, commands: Commands): void {
  const { options = {}, plumbing = {}, example } = findSubcommand(commands, call) ?? {}
  const given = Object.keys(call.raw).find((name) => Object.hasOwn(plumbing, name))
  if (given !== undefined) throw noSuchOption(given, options, example)
}

/** Throws a Refusal if the input can't be read. */
export async function readRequest(input: Pressed, { context, lookups }: Turn): Promise<Request> {
  const found = parsePress(input)
  if (found.act === 'take-back') return found
  const { asker } = context
  const press =
    found.act === 'kept'
      ? { act: found.as, call: await findStoredCall(lookups, asker, found), digest: found.digest }
      : found
  if ('press' in input || 'fill' in input)
    checkNotExpired({ ...press, call: withoutMentioned(press.call) }, context.commands)
  if ('fill' in input)
    return {
      ...press,
      call: { ...press.call, raw: await filledIn(press.call.raw, input.values, asker) },
      isBorrowed: isBorrowed(input.fill),
    }
  if ('call' in input) {
    refusePlumbing(press.call, context.commands)
    return { ...press, ...(await readMenuAlias(press.call, context)) }
  }
  return { ...press, isPress: 'press' in input, isBorrowed: 'press' in input && isBorrowed(input.press) }
}

const tidy = (text: string): string => withoutMentions(clean(text)).trim()
const lineCount = (text: string): number => text.split('\n').length

/** Undefined if the text isn't a command. */
export async function readCommand(typed: string, { context, prefix }: Turn): Promise<CallRequest | undefined> {
  // A command with saved names takes mentions too, such as an action's owner.
  const whole = clean(typed).trim()
  const line = splitCommand(whole, context.commands, prefix)?.command.names ? whole : tidy(typed)
  const split = splitCommand(line, context.commands, prefix)
  const loadNames = namesLoader(split, context)
  const aliased = split && (await readAlias(split, context, loadNames))
  const read = aliased ?? (await parseLine(line, context, prefix, loadNames))
  if (!read) return undefined
  const { forwarded } = context.asker
  // The asker's own words stand above what they forward.
  if (forwarded && lineCount(line) <= lineCount(tidy(forwarded)))
    throw new Refusal('not-understood', "I don't take commands from a forwarded message.", '/nines commands')

  const isGuessed = !aliased && split && !namesSubcommand(split, read.call)
  // Somebody else may have written the values that a message forwards.
  return { act: 'call', ...(isGuessed || forwarded ? await confirmingWrite(read, context) : read) }
}
