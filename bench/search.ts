// `npm run bench -- search`: how often the library finds what was meant, by the style of the question.

import { BLIND, FIELD, ids, QUERIES, type Query, type Score, score } from '../scripts/queries.ts'
import type { LookupResult } from '../src/core/services/library.ts'
import { readContentFiles } from '../src/features/concepts/content/files.ts'
import { loadContent } from '../src/features/concepts/content/load.ts'
import { readLibrary } from '../src/features/concepts/read-library.ts'
import { CONTENT } from '../src/lib/runtime/paths.ts'
import type { Row } from './rows.ts'
import { compareSearch } from './search-others.ts'

function printScore(rows: ReadonlyMap<string, Score>): void {
  const percent = (part: number, of: number): string => `${((100 * part) / of).toFixed(1)} %`.padStart(8)
  console.log('style          asked   first   in three  refused  choices')
  const inScope: Score = { asked: 0, first: 0, three: 0, refused: 0, choices: 0 }
  for (const [style, row] of [...rows].sort(([a], [b]) => a.localeCompare(b))) {
    console.log(
      `${style.padEnd(14)} ${String(row.asked).padStart(5)} ${percent(row.first, row.asked)} ${percent(row.three, row.asked)} ${String(row.refused).padStart(7)} ${String(row.choices).padStart(8)}`,
    )
    if (style !== 'out of scope') for (const key of Object.keys(inScope) as (keyof Score)[]) inScope[key] += row[key]
  }
  console.log(
    `${'in scope'.padEnd(14)} ${String(inScope.asked).padStart(5)} ${percent(inScope.first, inScope.asked)} ${percent(inScope.three, inScope.asked)} ${String(inScope.refused).padStart(7)} ${String(inScope.choices).padStart(8)}`,
  )
}

/** The other libraries are asked one question of so many: one of them takes a fifth of a second for each. */
export async function benchSearch(showMisses: boolean, oneIn = 1): Promise<readonly Row[]> {
  const library = await readLibrary([CONTENT])
  const misses: string[] = []
  const told = (query: Query, found: LookupResult): void => {
    const { kind, three } = ids(found)
    misses.push(
      `${query.style.padEnd(10)} ${query.q.slice(0, 100)} | ${query.term} ${query.also ?? ''} | ${kind} ${three}`,
    )
  }
  printScore(score(library, QUERIES, told))
  console.log('\nwritten without sight of the content:')
  printScore(score(library, BLIND, told))
  console.log('\nasked in public, no word of the content written by it:')
  printScore(score(library, FIELD, told))
  console.log('')
  const rows = await compareSearch(
    loadContent(readContentFiles([CONTENT])),
    QUERIES.filter((_, at) => at % oneIn === 0),
  )
  if (showMisses) console.log(misses.join('\n'))
  return rows
}
