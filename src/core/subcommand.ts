// Declares a subcommand of a command and parses its arguments. This is the only place where text becomes a value, so the same words mean the
// same whether they are typed, chosen from a menu, pressed or said.

import { withoutMentions } from '../lib/format/mentions.ts'
import { listText } from '../lib/format/text.ts'
import { amendingRefusal, quoted, Refusal } from '../lib/refusal.ts'
import { UNSAID, type UnnamedWords } from '../values/kind.ts'
import type { Call, Raw } from './call.ts'
import { type Effect, type Overwrite, optionsFor, type Subcommand } from './command.ts'
import type { Context } from './context.ts'
import type { Args, Options } from './option.ts'
import type { Reply } from './reply.ts'

export function noSuchOption(name: string, options: Options, example: string | undefined): Refusal {
  const names = Object.keys(options)
  const advice = names.length > 0 ? `You can use ${listText(names, 'or')}.` : 'Leave it out.'
  return new Refusal('unknown-option', `There's no option ${quoted(name)} here. ${advice}`, example)
}

/** Whether a text only stands for a value that has to be asked for: `UNSAID`, or readings to choose from, such as "? 5m|5h". */
const isPlaceholder = (text: string): boolean => text === UNSAID || /^\? .+\|/.test(text)

/**
 * Parses a call's arguments from text into values, which nothing else does. Throws a Refusal that names any unknown,
 * missing or unreadable option.
 */
export function readArgs<O extends Options>(options: O, raw: Raw, context: Context, example?: string): Args<O> {
  const unknown = Object.keys(raw).find((name) => !Object.hasOwn(options, name))
  if (unknown !== undefined) throw noSuchOption(unknown, options, example)
  const entries = Object.entries(options).map(([name, option]) => {
    const value = amendingRefusal(
      () => readOption(option, raw[name] ?? '', context),
      (refusal) => refusal.at(name, example),
    )
    return [name, value]
  })
  return Object.fromEntries(entries) as Args<O>
}

/** Parses one argument. Undefined if it's left out, and may be. */
function readOption(option: Options[string], argument: string, context: Context): unknown {
  const typed = (option.kind.mentions ? argument : withoutMentions(argument)).trim()
  const isLeftOut = typed === '' || typed.toLowerCase() === option.none
  const text = isLeftOut ? (option.fallback ?? '') : typed
  if (text === '' && !option.needed) return undefined
  if (text === '' || isPlaceholder(text)) throw askForValue(option, text)
  return option.kind.read(text, context)
}

/** Asks for an option's value. For a placeholder such as "? 5m|5h", it asks which of the two is meant. */
function askForValue(option: Options[string], placeholder: string): Refusal {
  const { expects, example, likely = [], question = option.question } = option.kind
  const readings = placeholder
    .slice(1)
    .split('|')
    .map((reading) => reading.trim())
    .filter(Boolean)
  if (readings.length === 0) return new Refusal('missing', question ?? `I need ${expects}.`, example, likely)
  const alternatives = readings.map((reading) => quoted(reading)).join(' or ')
  return new Refusal('which', `Do you mean ${alternatives}?`, example, readings)
}

/**
 * Rewrites arguments so that they don't depend on when or by whom they're read: "this month" becomes "2026-11". A value
 * that can't be pinned is left for `readArgs` to refuse.
 */
export async function pinRaw(options: Options, raw: Raw, context: Context, example?: string): Promise<Raw> {
  const pinned: Record<string, string> = { ...raw }
  for (const [name, { kind }] of Object.entries(options)) {
    const text = raw[name]
    if (text === undefined || text === '' || isPlaceholder(text) || !kind.pin) continue
    try {
      pinned[name] = await kind.pin(text, context)
    } catch (error) {
      throw error instanceof Refusal ? error.at(name, example) : error
    }
  }
  return pinned
}

/** Like `pinRaw`, but never throws. A value that can't be pinned stays as it was written, so that it can be asked about. */
export async function pinSome(options: Options, raw: Raw, context: Context): Promise<Raw> {
  const pinned: Record<string, string> = { ...raw }
  for (const [name, option] of Object.entries(options)) {
    try {
      Object.assign(pinned, await pinRaw({ [name]: option }, { [name]: raw[name] ?? '' }, context))
    } catch {}
  }
  return pinned
}

/** The effect of a write that is told as a statement, such as "That pauses the quiz." */
export const goAhead = (statement: string): Effect => ({ question: `${statement} Should I go ahead?` })

/** A subcommand as it's written: its functions get the arguments parsed. */
interface SubcommandSpec<O extends Options, P extends Options>
  extends Omit<Subcommand, 'effect' | 'overwrites' | 'call' | 'unnamed'> {
  readonly options: O
  readonly plumbing?: P
  readonly unnamed?: readonly NoInfer<keyof O & string>[] | ((words: UnnamedWords) => Call)
  effect?(args: Args<O> & Args<P>, context: Context, raw: Raw): Effect | undefined | Promise<Effect | undefined>
  overwrites?(args: Args<O> & Args<P>, context: Context, raw: Raw): Promise<Overwrite | undefined>
  run(args: Args<O> & Args<P>, context: Context, raw: Raw): Reply | Promise<Reply>
}

/**
 * Declares a subcommand, whose `run`, `effect` and `overwrites` get their arguments parsed.
 *
 * A function of the subcommand that makes calls needs its return type written out. A call's type comes from the subcommands, so the compiler would
 * otherwise go round in a circle, and report that the subcommand "implicitly has type 'any'".
 */
export function subcommand<const O extends Options, const P extends Options = Record<never, never>>({
  run,
  effect,
  overwrites,
  ...declared
}: SubcommandSpec<O, P>): Subcommand<O> {
  const withArgs =
    <T>(use: (args: Args<O> & Args<P>, context: Context, raw: Raw) => T | Promise<T>) =>
    async (raw: Raw, context: Context): Promise<T> => {
      const args = readArgs(optionsFor(declared, raw), raw, context, declared.example)
      return use(args as Args<O> & Args<P>, context, raw)
    }
  return {
    ...declared,
    ...(effect && { effect: withArgs(effect) }),
    ...(overwrites && { overwrites: withArgs(overwrites) }),
    call: withArgs(run),
  }
}
