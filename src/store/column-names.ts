// Translates the names of columns between SQL's snake case and our camel case.

import { CamelCasePlugin, type PluginTransformResultArgs, type QueryResult, type UnknownRow } from 'kysely'

/**
 * Kysely builds each row key by key, and V8 turns a wide one into a hash table, which is slow to read and to copy. Rows that are copied
 * from one blank row keep a fixed layout.
 */
export class ColumnNames extends CamelCasePlugin {
  override async transformResult({ result }: PluginTransformResultArgs): Promise<QueryResult<UnknownRow>> {
    const names = Object.keys(result.rows[0] ?? {}).map((column) => [column, this.camelCase(column)] as const)
    const blank: UnknownRow = Object.fromEntries(names.map(([, field]) => [field, null]))
    const rows = result.rows.map((stored) => {
      const row = { ...blank }
      for (const [column, field] of names) row[field] = stored[column]
      return row
    })
    return { ...result, rows }
  }
}
