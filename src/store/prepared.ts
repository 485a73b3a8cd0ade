// Compiles a frequent query once. Kysely takes longer to build a small query than the database takes to run it.

import type { CompiledQuery } from 'kysely'
import type { Db } from './schema.ts'

export type Values = readonly (string | number)[]
export type QueryOf<P extends Values, Row> = (...values: P) => { compile(db: Db): CompiledQuery<Row> }

/** A query for a longer list is rare, and isn't kept. */
const MOST_VALUES = 20

class Placeholder {
  readonly at: number

  constructor(at: number) {
    this.at = at
  }
}

/**
 * Returns a function that runs the query with its values.
 * @param build is called once for each number of values. It gets placeholders, so it may only pass them on.
 */
export function prepared<P extends Values, Row>(db: Db, build: QueryOf<P, Row>): (...values: P) => Promise<Row[]> {
  const byCount: CompiledQuery<Row>[] = []
  return async (...values) => {
    const query = byCount[values.length] ?? build(...(values.map((_, at) => new Placeholder(at)) as never)).compile(db)
    if (values.length <= MOST_VALUES) byCount[values.length] = query
    const parameters = query.parameters.map((each) => (each instanceof Placeholder ? values[each.at] : each))
    return (await db.executeQuery<Row>({ ...query, parameters })).rows
  }
}
