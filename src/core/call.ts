// The core runs calls, and knows no feature. A call is a command, a subcommand and its arguments as text. Typed commands, buttons and
// plain English all become one: "/slo remove 3" is `sloCall('remove', { incident: '3' })`. Its subcommand (subcommand.ts) gets the
// arguments and a context (context.ts), and returns a reply (reply.ts).
//
// `sloCall` and its siblings only take the subcommands and options in known-names.ts.

import { z } from 'zod'
import type { KnownCalls } from './known-names.ts'

/** A call's arguments by option name, as unparsed text. Several values of one option are separated by ";". */
export type Raw = Readonly<Record<string, string>>

export type Call = {
  readonly command: CommandName
  readonly form: AnySubcommandName
  readonly raw: Raw
  /** Stands for the stored values that its button or form was shown for. See shown.ts. */
  readonly digest?: string | undefined
}

/** A call that's offered as a button, with its label. */
export interface Choice {
  readonly label: string
  readonly call: Call
}

/** Returns the arguments without the empty ones. */
export const defined = (raw: Readonly<Record<string, string | undefined>>): Raw =>
  Object.fromEntries(Object.entries(raw).filter((entry): entry is [string, string] => !!entry[1]))

type CommandName = keyof KnownCalls
type AnySubcommandName = { [C in CommandName]: keyof KnownCalls[C] }[CommandName]
export type SubcommandName<C extends CommandName> = keyof KnownCalls[C] & AnySubcommandName
type OptionName<C extends CommandName, F extends SubcommandName<C>> = KnownCalls[C][F] & string

/** The arguments of a subcommand. An empty one is left out of the call. */
export type Arguments<C extends CommandName, F extends SubcommandName<C>> = {
  readonly [K in OptionName<C, F>]?: string | undefined
}

/** Also refuses unknown options that aren't written in the call itself. A `Raw` passes: it came from outside, and `readArgs` checks it. */
type Only<R, Names> = string extends keyof R ? R : { readonly [K in keyof R]: K extends Names ? R[K] : never }

type Texts = Readonly<Record<string, string | undefined>>

/** Makes calls of one command. A subcommand or an option that it doesn't declare doesn't compile. */
type CallBuilder<C extends CommandName> = <F extends SubcommandName<C>, R extends Texts = Arguments<C, F>>(
  form: F,
  raw?: R & Only<R, OptionName<C, F>>,
) => Call

const builder =
  (command: CommandName) =>
  (form: AnySubcommandName, raw: Texts = {}): Call => ({ command, form, raw: defined(raw) })

type AnyOptionName = { [C in CommandName]: OptionName<C, SubcommandName<C>> }[CommandName]

/**
 * The same call with some arguments changed, for code that serves several subcommands. An empty one is taken out. The compiler can only check
 * that some subcommand has the option.
 */
export const withArguments = <R extends Texts>(call: Call, changed: R & Only<R, AnyOptionName>): Call => ({
  ...call,
  raw: defined({ ...call.raw, ...changed }),
})

/** The name of the main command, from which all the others can be reached. */
export const HOME = 'nines'

export const homeCall: CallBuilder<typeof HOME> = builder(HOME)
export const conceptCall: CallBuilder<'concept'> = builder('concept')
export const availabilityCall: CallBuilder<'availability'> = builder('availability')
export const budgetCall: CallBuilder<'budget'> = builder('budget')
export const sloCall: CallBuilder<'slo'> = builder('slo')
export const calcCall: CallBuilder<'calc'> = builder('calc')
export const quizCall: CallBuilder<'quiz'> = builder('quiz')

/** A call whose names came from outside: a button, a menu, a stored thread or a model. */
export type ForeignCall = { readonly command: string; readonly form: string; readonly raw: Raw }

/** The compiler can't check such names, so `dispatch` refuses those that aren't declared. */
export const asCall = (call: ForeignCall): Call => call as Call

const callSchema: z.ZodType<Call> = z
  .object({
    command: z.string(),
    form: z.string(),
    raw: z.record(z.string(), z.string()),
    digest: z.string().optional(),
  })
  .transform(asCall)

/**
 * Writes a value as JSON for an option. Curly quotes are escaped, because parsing an option straightens them, which
 * would end the JSON string.
 */
export const printJson = (value: unknown): string =>
  JSON.stringify(value).replaceAll('“', '\\u201c').replaceAll('”', '\\u201d')

/** Parses an option's value as JSON. Returns undefined if it doesn't match the schema. */
export function parseJsonAs<T>(schema: z.ZodType<T>, json: string): T | undefined {
  try {
    return schema.parse(JSON.parse(json))
  } catch {
    return undefined
  }
}

/** The calls of a button that makes several. Empty if they can't be read. */
export const callsIn = (json: string): readonly Call[] => parseJsonAs(z.array(callSchema), json) ?? []

/** The calls that a call stands for, which is mostly just itself. */
export function partsOf(call: Call): readonly Call[] {
  const isSeveral = call.command === HOME && call.form === 'several'
  return isSeveral ? callsIn(call.raw.calls ?? '') : [call]
}

/** Whether the call means that a message wasn't understood, or needs no answer. */
export const isDeclined = ({ command, form }: Call): boolean =>
  command === HOME && ['quiet', 'unsure', 'unable'].includes(form)
