// Finds the table in a CSV file, in copied cells or in Markdown: its separator, its header, and its rows.
//
// In "Start;End" above "14:02;14:49" it finds two columns and one row. `columns.ts` gives each column its role, and `cells.ts` parses a cell.

import { CsvError, parse } from 'csv-parse/sync'
import { quoted } from '../../lib/refusal.ts'
import { type Column, hasRole, hasTimes, recogniseColumn } from './columns.ts'
import { badFile, FORMATS, MOST_ROWS, tooManyRows, UnknownLayout } from './problems.ts'

export interface Row {
  /** The row's place in the file, such as "Line 7". */
  readonly where: string
  readonly cells: readonly string[]
  /** The nearest line above with only one cell, or the key of the row's list in JSON. It may name a service. */
  readonly heading?: string | undefined
}

export interface Table {
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  /** The rows with more cells than the header. They aren't among `rows`, since any of their cells may have slipped. */
  readonly wideRows?: readonly Row[]
  /** What stands above the header. It may name a time zone or a year. */
  readonly title: string
  /** Whether "2.820" can only be a decimal. With semicolons or tabs between the cells, the point may mark thousands. */
  readonly hasDecimalPoints: boolean
}

/** Trims and shortens a cell, to limit the time spent reading it. Only a note is this long, and less of it is stored. */
export const trimCell = (text: string): string => text.trim().slice(0, 2000)

/** Chat turns the tabs of copied cells into spaces. */
const SPACES = / {2,}/g
const SEPARATORS = [',', ';', '\t', '|', SPACES] as const
/** How far down the header may be. */
const TITLE_LINES = 30
const MOST_COLUMNS = 500

interface Header {
  readonly line: number
  readonly separator: (typeof SEPARATORS)[number]
  readonly columns: readonly Column[]
}

/** One point for each role that a header names, and ten more if it has a start and an end. */
const headerScore = ({ columns }: Header): number =>
  new Set(columns.flatMap(({ role }) => role ?? [])).size + (hasTimes(columns) ? 10 : 0)

/** The line and the separator that give the most known columns. Undefined if no line names a start and something else. */
export function findHeader(text: string): Header | undefined {
  const headers = text.split(/\r\n?|\n/, TITLE_LINES).flatMap((names, line) =>
    SEPARATORS.map((separator) => ({
      line,
      separator,
      columns: names.split(separator, MOST_COLUMNS).map(recogniseColumn),
    })),
  )
  return headers
    .filter((header) => hasRole(header.columns, 'start') && headerScore(header) > 1)
    .sort((a, b) => headerScore(b) - headerScore(a))[0]
}

/** The first line that has as many cells as the one below it, whatever they're called. */
function anyHeader(text: string): Header | undefined {
  const lines = text.split(/\r\n?|\n/, TITLE_LINES)
  const headers = lines.slice(0, -1).flatMap((names, line) =>
    SEPARATORS.flatMap((separator) => {
      const header = names.split(separator, MOST_COLUMNS)
      const below = lines[line + 1]?.split(separator, MOST_COLUMNS) ?? []
      if (header.length < 2 || below.length < header.length) return []
      return { line, separator, columns: header.map(recogniseColumn) }
    }),
  )
  return headers.sort((a, b) => a.line - b.line || b.columns.length - a.columns.length)[0]
}

/** If more than a tenth of the rows can't be read, the columns have probably been misunderstood. One is always allowed. */
export const mostFaulty = (rows: number): number => Math.max(1, rows / 10)

export const TOO_WIDE = 'has more cells than the header. If a cell contains the separator, put it in quotes.'

/** Throws a Refusal if a row has more cells than the header, for a reader that can't leave it out. */
export function refuseWideRows({ wideRows = [] }: Pick<Table, 'wideRows'>): void {
  const wide = wideRows.find(({ cells }) => cells.at(-1)) ?? wideRows[0]
  if (wide) throw badFile(`${wide.where} ${TOO_WIDE}`)
}

/** Finds and parses the table, or throws a Refusal. With `takesAny`, its header needs no known name. */
export function readTable(text: string, takesAny = false): Table {
  const header = findHeader(text) ?? (takesAny ? anyHeader(text) : undefined)
  if (!header)
    throw new UnknownLayout(
      `I can't find the columns in ${quoted(text.slice(0, 200))}. ${FORMATS} A table needs a header with a start, and an end or a duration, such as service,start,end.`,
    )
  const { line, separator } = header
  const whole = text.replace(/\r\n?/g, '\n')
  const title = whole.split('\n', line).join('\n')
  const body = whole.slice(line === 0 ? 0 : title.length + 1)
  const isSpaced = typeof separator !== 'string'
  const [head, ...below] = isSpaced
    ? parseRows(body.replace(SPACES, '\t'), '\t', line)
    : parseRows(body, separator, line)
  const names = head?.cells ?? []
  if (names.length > MOST_COLUMNS)
    throw badFile(`I can read at most ${MOST_COLUMNS} columns. Delete those that I don't need.`)
  // Pages that were pasted together repeat the header, and Markdown underlines it.
  const isData = (cell: string, at: number): boolean => cell !== names[at] && !/^[-:=+`]*$/.test(cell)
  const rows = below.filter(({ cells }) => cells.some(isData))
  if (rows.length > MOST_ROWS) throw tooManyRows()
  // Once a cell has slipped, a spare one that is empty may have slipped too.
  const hasSlipped = rows.some(({ cells }) => cells.slice(names.length).some(Boolean))
  const isWide = ({ cells }: Row): boolean => hasSlipped && cells.length > names.length
  const wideRows = rows.filter(isWide)
  // A few rows with too many cells are set aside. If there are many, the whole table is refused.
  if (wideRows.length === rows.length || wideRows.length > mostFaulty(rows.length)) refuseWideRows({ wideRows })
  // If spaces separate the cells, a short row doesn't show which of its cells is empty.
  const narrow = isSpaced && rows.find(({ cells }) => cells.length < names.length)
  if (narrow) throw badFile(`${narrow.where} has an empty cell, and I can't tell which. Send me the table as a file.`)
  return {
    columns: names.map(recogniseColumn),
    wideRows,
    rows: withHeadings(rows.filter((row) => !isWide(row))),
    title,
    hasDecimalPoints: separator === ',',
  }
}

/** Gives each row the nearest line above it that has only one cell. */
function withHeadings(rows: readonly Row[]): Row[] {
  let heading: string | undefined
  return rows.map((row) => {
    const [first, second] = row.cells.filter(Boolean)
    if (second !== undefined) return { ...row, heading }
    heading = first
    return row
  })
}

/** Parsing stops this many rows past the limit, because repeated headers are only dropped afterwards. */
const SPARE_ROWS = 1000

function parseRows(body: string, delimiter: string, linesBefore: number): readonly Row[] {
  const rows: Row[] = []
  let lastLine = linesBefore
  try {
    parse(body, {
      delimiter,
      ltrim: delimiter !== '\t',
      // A line of a million commas would take a million cells.
      ignore_last_delimiters: MOST_COLUMNS + 1,
      relax_quotes: true,
      relax_column_count: true,
      skip_empty_lines: true,
      on_record(cells: string[], { lines }) {
        lastLine = linesBefore + lines
        if (cells.some((cell) => cell.trim() !== ''))
          rows.push({ where: `Line ${lastLine}`, cells: cells.map(trimCell) })
        if (rows.length > MOST_ROWS + SPARE_ROWS || lines > 10 * MOST_ROWS) throw tooManyRows()
        return null
      },
    })
  } catch (error) {
    throw error instanceof CsvError ? badFile(`Line ${lastLine + 1} has a quote that doesn't end.`) : error
  }
  return rows
}
