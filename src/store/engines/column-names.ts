// Builds rows from the values of their columns, and translates their names between SQL's snake case and our camel case.

import { CamelCasePlugin, type PluginTransformResultArgs, type QueryResult, type UnknownRow } from 'kysely'

export type RowMaker = (values: readonly unknown[]) => UnknownRow

const fieldOf = (column: string): string => column.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())

/**
 * Kysely and node:sqlite build each row key by key, and V8 turns a wide one into a hash table, which is slow to read and to copy. Rows
 * that are copied from one blank row keep a fixed layout.
 */
export function rowMaker(columns: readonly string[]): RowMaker {
  const fields = columns.map(fieldOf)
  const blank: UnknownRow = Object.fromEntries(fields.map((field) => [field, null]))
  return (values) => {
    const row = { ...blank }
    for (let at = 0; at < fields.length; at++) row[fields[at] as string] = values[at]
    return row
  }
}

export class ColumnNames extends CamelCasePlugin {
  /** By the names of the columns. */
  readonly #makers = new Map<string, RowMaker>()

  override async transformResult({ result }: PluginTransformResultArgs): Promise<QueryResult<UnknownRow>> {
    const [first] = result.rows
    if (!first) return result
    const columns = Object.keys(first)
    const key = columns.join()
    // SQLite's rows come from `rowMaker` already.
    if (!key.includes('_')) return result
    const toRow = this.#makers.getOrInsertComputed(key, () => rowMaker(columns))
    return { ...result, rows: result.rows.map((stored) => toRow(Object.values(stored))) }
  }
}
