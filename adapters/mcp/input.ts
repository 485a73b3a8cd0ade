// A tool's input: a plain schema to list, and arguments that are read as they were meant.
//
// Clients send null for what they leave out, and a number, a boolean or a whole object as a string. Models send 99.9 for a text.

import { z } from 'zod'

function parseOrKeep(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** What fits neither way stays as it is, so that the schema's own error names it. */
function asMeant(given: unknown, declared: z.core.$ZodType | undefined): unknown {
  const schema = declared instanceof z.ZodOptional ? declared.unwrap() : declared
  if (schema instanceof z.ZodString) return typeof given === 'number' ? String(given) : given
  const value = typeof given === 'string' ? parseOrKeep(given.trim() || 'null') : given
  if (!(schema instanceof z.ZodObject) || !(value instanceof Object) || Array.isArray(value)) return value
  const fields = Object.entries(value).map(([name, each]) => [
    name,
    asMeant(each, schema.shape[name] ?? schema.def.catchall),
  ])
  return Object.fromEntries(fields.filter(([, each]) => each !== null))
}

export function inputSchemaOf(shape: z.ZodRawShape) {
  const schema = z.strictObject(shape)
  return z.preprocess((given) => asMeant(given, schema), schema)
}
