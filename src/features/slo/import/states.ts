// Reads what a row says about a service's health, and turns a monitor's log of ups and downs into outages.

import { quoted } from '../../../declarations/refusal.ts'
import { listText } from '../../../format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { type Column, hasTimes } from '../../../values/table/columns.ts'
import { ImportQuestion, mapRows } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import type { Sheet } from './sheet.ts'

export const YES = /^(?:y|yes|true|t|1|1\.0|x|checked|✓|✔|✅|ja|wahr|oui)$/i
export const NO = /^(?:n|no|false|f|0|0\.0|unplanned|unscheduled|not planned|nein|falsch|non)$/i
/** The words for a service that is up or down. The numbers in them are HTTP statuses. */
export const UP =
  /^(?:up|ok|operational|online|healthy|available|pass(?:ed|ing)?|success(?:ful)?|paused|2\d\d(?: ok)?)$/i
export const DOWN =
  /^(?:down|degraded|partial|(?:under.)?maintenance|(?:major.)?outage|offline|unhealthy|unavailable|fail|error|firing|time.?out|5\d\d\b)/i
export const OVER = /^(?:resolved|closed|done|completed|postmortem)$/i
/** These only mean "up" in a monitor's log. In a list of incidents, a resolved one was an outage. */
const BACK_UP = /^(?:resolved|recovered|restored)$/i

/** The cells of a column that aren't empty. A plain loop, because a wide table has millions and `flatMap` is several times slower. */
export function filledCells({ rows }: Table, { index }: Column): string[] {
  const filled: string[] = []
  for (const { cells } of rows) if (cells[index]) filled.push(cells[index])
  return filled
}

/**
 * Whether at least half of a column's filled cells match these words. A total or a typo mustn't hide what a column is,
 * and such a row is left out or refused later.
 */
export function mostlyHas(table: Table, column: Column, ...words: readonly RegExp[]): boolean {
  const filled = filledCells(table, column)
  return filled.length > 0 && 2 * filled.filter((cell) => words.some((each) => each.test(cell))).length >= filled.length
}

const has = ({ rows }: Table, { index }: Column, ...words: readonly RegExp[]): boolean =>
  rows.some(({ cells }) => words.some((each) => each.test(cells[index] ?? '')))

const findStateColumn = (table: Table): Column | undefined =>
  table.columns.find(({ role }) => role === 'up' || role === 'down') ??
  table.columns.find((column) => column.role === 'kind' && has(table, column, DOWN) && has(table, column, UP, BACK_UP))

/** Whether the table is a monitor's log, whose rows are moments with a state and not spans of time. */
export const isLog = (table: Table): boolean =>
  !hasTimes(table.columns) &&
  findStateColumn(table) !== undefined &&
  table.columns.some((column) => column.role === 'start' && has(table, column, /^(?!\d\d?:\d\d)./))

/**
 * Gives a status column of 1s and 0s its role. A 0 can mean up or down, so this throws a Doubt to ask until there's an
 * answer.
 */
export function withStatusSettled(table: Table, answer: string | undefined): Table {
  const status = table.columns.find(
    (column) => /^(?:status|state)$/i.test(column.name) && mostlyHas(table, column, YES, NO),
  )
  const no = status && table.rows.map(({ cells }) => cells[status.index] ?? '').find((cell) => NO.test(cell))
  if (!no) return table
  if (answer !== 'up' && answer !== 'down')
    throw new ImportQuestion(
      'state',
      `Does ${quoted(no)} under ${quoted(status.name)} mean that the service was down?`,
      {
        up: 'It was down',
        down: 'It was up',
      },
    )
  return {
    ...table,
    columns: table.columns.map((column) => (column === status ? { ...column, role: answer } : column)),
  }
}

/** Names of columns that say which monitor a row of a log belongs to. */
const WATCHED =
  /^(?:(?:monitor|check).?id|group|url|host(?:name)?|site|target|instance|endpoint|region|env(?:ironment)?)$/i

/**
 * The end of each outage in a log, by the row that begins it, or null if it has none. Rows that say neither up nor down are
 * passed to `leave`.
 */
export async function findOutageEnds(
  sheet: Sheet,
  timeOf: (row: Row) => Ms,
  leave: (row: Row, why: string) => [],
): Promise<ReadonlyMap<Row, Ms | null>> {
  const column = findStateColumn(sheet) as Column
  const [ups, downs] = column.role === 'kind' ? [[UP, BACK_UP], DOWN] : column.role === 'up' ? [[YES], NO] : [[NO], YES]
  // A check that couldn't connect may have no host, and still belongs to its monitor.
  const isAlwaysFilled = (each: Column): boolean => filledCells(sheet, each).length === sheet.rows.length
  const isNamed = sheet.columns.some(({ role }) => role === 'slo')
  const watched = sheet.columns.filter(
    (each) =>
      each.role === 'slo' ||
      (WATCHED.test(each.name) && (!isNamed || !/^host/i.test(each.name) || isAlwaysFilled(each))),
  )
  const events = await mapRows(sheet.rows, (row) => {
    const text = row.cells[column.index] ?? ''
    const isUp = ups.some((each) => each.test(text))
    if (!isUp && !downs.test(text)) return leave(row, `marked ${quoted(text)}`)
    return [{ row, at: timeOf(row), state: isUp ? 'up' : /maintenance/i.test(text) ? 'planned' : 'down' }]
  })
  // Within one minute or second, only the file's order says what came first.
  if ((events[0]?.at ?? 0) > (events.at(-1)?.at ?? 0)) events.reverse()
  events.sort((a, b) => a.at - b.at)
  const ends = new Map<Row, Ms | null>()
  const latest = new Map<string, (typeof events)[number]>()
  for (const event of events) {
    const key = watched.map(({ index }) => nameKey(event.row.cells[index] ?? '')).join('\t')
    const before = latest.get(key)
    if (before?.state === event.state) continue
    if (before && ends.has(before.row)) ends.set(before.row, event.at)
    if (event.state !== 'up') ends.set(event.row, null)
    latest.set(key, event)
  }
  for (const each of [column, ...watched]) sheet.used.add(each)
  const same = watched.length > 0 ? ` with the same ${listText(watched.map(({ name }) => quoted(name)))}` : ''
  sheet.assumptions.add(`An outage runs from a row that says down to the next one${same} that says up.`)
  return ends
}
