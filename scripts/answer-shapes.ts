// Writes the types of JSON answers as one line each, with a name for the fields that many of them share.

import { z } from 'zod'
import { documentsField } from '../src/features/documents/document.ts'
import { costFields } from '../src/features/incidents/cost-text.ts'
import { entryFields } from '../src/features/incidents/entries/describe.ts'
import { incidentFields } from '../src/features/record/describe.ts'
import { figuresAnswer } from '../src/features/reports/figures.ts'
import { balanceFields } from '../src/features/slos/budget-json.ts'

interface Schema {
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly type?: string | readonly string[]
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly items?: Schema
  readonly prefixItems?: readonly Schema[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly required?: readonly string[]
}

/** A shape comes before those that it contains. */
const NAMED = Object.entries({
  Incident: incidentFields,
  Line: entryFields,
  Cost: costFields,
  Figures: figuresAnswer,
  Document: documentsField.element,
  Budget: balanceFields,
}).map(([name, type]) => ({ name, fields: fieldsOf(z.toJSONSchema(type) as Schema, []) }))

type Named = readonly { readonly name: string; readonly fields: readonly string[] }[]

function fieldsOf({ properties = {}, required }: Schema, named: Named): string[] {
  return Object.entries(properties).map(([name, field]) => {
    const type = shape(field, named)
    return `${name}${required?.includes(name) ? '' : '?'}${type === 'number' ? '' : `: ${type}`}`
  })
}

function objectShape(fields: readonly string[], named: Named): string {
  const shared = named.find((each) => each.fields.every((field) => fields.includes(field)))
  if (!shared) return `{ ${fields.join(', ')} }`
  const own = fields.filter((field) => !shared.fields.includes(field))
  return own[0] ? objectShape([...own, `...${shared.name}`], named) : shared.name
}

function shape(schema: Schema, named: Named): string {
  if (schema.const !== undefined) return JSON.stringify(schema.const)
  if (schema.enum) return schema.enum.map((each) => JSON.stringify(each)).join('|')
  const either = schema.oneOf ?? schema.anyOf
  if (either) return either.map((each) => shape(each, named)).join('|')
  if (schema.prefixItems) return `[${schema.prefixItems.map((each) => shape(each, named)).join(', ')}]`
  if (schema.items) return schema.items.enum ? `(${shape(schema.items, named)})[]` : `${shape(schema.items, named)}[]`
  if (!schema.properties) return [schema.type ?? 'anything'].flat().join('|')
  return objectShape(fieldsOf(schema, named), named)
}

export const namedShapes = (): string[] =>
  NAMED.map(({ name, fields }, index) => `\`${name}\` is \`${objectShape(fields, NAMED.slice(index + 1))}\``)

/** Each kind of answer, as its `type` and then its other fields. */
export function variants(type: z.ZodType): string[] {
  const schema = z.toJSONSchema(type) as Schema
  return (schema.oneOf ?? schema.anyOf ?? [schema]).map((each) => {
    const written = shape(each, NAMED)
    const [, name, fields] = /^\{ type: "([\w-]+)"(?:, (.*))? \}$/.exec(written) ?? []
    return fields ? `\`${name}\`: \`${fields}\`` : `\`${name ?? written}\``
  })
}
