// Builds rows from the values of their columns, and translates their names between SQL's snake case and our camel case.

import { CamelCasePlugin, type PluginTransformResultArgs, type QueryResult, type UnknownRow } from 'kysely'

export type RowMaker = (values: readonly unknown[]) => UnknownRow

/**
 * Kysely and node:sqlite build each row key by key, and V8 turns a wide one into a hash table, which is slow to read and to copy. Rows
 * that are copied from one blank row keep a fixed layout.
 */
export function rowMaker(fields: readonly string[]): RowMaker {
  const blank: UnknownRow = Object.fromEntries(fields.map((field) => [field, null]))
  return (values) => {
    const row = { ...blank }
    for (let at = 0; at < fields.length; at++) row[fields[at] as string] = values[at]
    return row
  }
}

export class ColumnNames extends CamelCasePlugin {
  /** A prepared query keeps its id. */
  readonly #makers = new WeakMap<object, RowMaker>()

  override async transformResult({ result, queryId }: PluginTransformResultArgs): Promise<QueryResult<UnknownRow>> {
    const [first] = result.rows
    if (!first) return result
    const toRow = this.#makers.get(queryId) ?? rowMaker(Object.keys(first).map((column) => this.camelCase(column)))
    this.#makers.set(queryId, toRow)
    return { ...result, rows: result.rows.map((stored) => toRow(Object.values(stored))) }
  }
}
