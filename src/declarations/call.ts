// The call: a command, a form and its arguments. Typed commands, buttons and plain English all become one.

import { z } from 'zod'

/** Always text; several values of one kind are one text, separated by ";". */
export type Raw = Readonly<Record<string, string>>

export type Call = { readonly command: string; readonly form: string; readonly raw: Raw }

/** A whole call to press, in words. */
export interface Choice {
  readonly label: string
  readonly call: Call
}

/** Without the options that are empty. */
export const defined = (raw: Readonly<Record<string, string | undefined>>): Raw =>
  Object.fromEntries(Object.entries(raw).filter((entry): entry is [string, string] => !!entry[1]))

/** The home command: it reaches all others. */
export const HOME = 'nines'
export const homeCall = (form: string, raw: Raw = {}): Call => ({ command: HOME, form, raw })

export const callSchema = z.object({ command: z.string(), form: z.string(), raw: z.record(z.string(), z.string()) })

/** A value as the text of an option. Its curly quotes would be straightened there, and end the string. */
export const printJson = (value: unknown): string =>
  JSON.stringify(value).replaceAll('“', '\\u201c').replaceAll('”', '\\u201d')

/** An option's value that is JSON. Undefined if it's anything else than the schema says. */
export function parsedAs<T>(schema: z.ZodType<T>, json: string): T | undefined {
  try {
    return schema.parse(JSON.parse(json))
  } catch {
    return undefined
  }
}

/** The calls of a button that makes several. Empty if they can't be read. */
export const callsIn = (json: string): readonly Call[] => parsedAs(z.array(callSchema), json) ?? []

/** One call that makes all of these. */
export function allOf(calls: readonly Call[]): Call {
  const all = calls.flatMap((call) => (isSeveral(call) ? callsIn(call.raw.calls ?? '') : call))
  return all[1] || !all[0] ? homeCall('several', { calls: printJson(all) }) : all[0]
}

export const isSeveral = ({ command, form }: Call): boolean => command === HOME && form === 'several'
