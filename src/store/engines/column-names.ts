// Builds rows from the values of their columns, and translates their names between SQL's snake case and our camel case.

import { CamelCasePlugin, type PluginTransformResultArgs, type QueryResult, type UnknownRow } from 'kysely'

export type RowMaker = (values: readonly unknown[]) => UnknownRow

const fieldOf = (column: string): string => column.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())

/**
 * Compiles a function such as `(values) => ({ "addedAt": values[0] })`. Kysely and node:sqlite build each row key by key, which takes
 * many times as long as a literal, and V8 turns a wide one into a hash table. The code only has the names of our own columns, in quotes.
 */
export function rowMaker(columns: readonly string[]): RowMaker {
  const fields = columns.map((column, at) => `${JSON.stringify(fieldOf(column))}: values[${at}]`)
  return new Function('values', `return { ${fields.join(', ')} }`) as RowMaker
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
