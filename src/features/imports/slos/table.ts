// Reads SLOs from a table with a name or a service, a target and perhaps a window, as teams keep them in a spreadsheet.

import { listText } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { hasTimes } from '../../../values/table/columns.ts'
import { at, badFile } from '../../../values/table/problems.ts'
import { readTable, refuseWideRows, type Table } from '../../../values/table/table.ts'
import { readWindow } from '../../slos/definition.ts'
import { asPercent, checkedSlo, inService, type WrittenSlo } from './yaml.ts'

/** The better names come first. A column called "SLO" is the target unless another one is. */
const HEADERS = {
  target: ['target', 'slo target', 'objective', 'availability target', 'uptime target', 'slo'],
  name: ['name', 'slo name', 'slo', 'sli'],
  service: ['service', 'service name', 'system', 'component', 'application', 'app'],
  window: ['window', 'slo window', 'time window', 'rolling window', 'period'],
} as const

function findSloColumns({ columns }: Table) {
  const find = (names: readonly string[], among = columns) =>
    names.flatMap((name) => among.find(({ words }) => words === name) ?? [])[0]
  const target = find(HEADERS.target)
  const others = columns.filter((column) => column !== target)
  return { target, name: find(HEADERS.name, others), service: find(HEADERS.service), window: find(HEADERS.window) }
}

/** NaN unless the cell is a number, such as "99.9%", "99,9" or "0.999". */
function percentIn(cell: string): number {
  const [, digits, sign] = /^(?:>=?|≥)? ?(\d+(?:[.,]\d+)?) ?(%?)$/.exec(cell) ?? []
  const number = Number(digits?.replace(',', '.'))
  return sign ? number : asPercent(number)
}

/** Enough for a title, the header and some rows. */
const FIRST_LINES = 10

/** Blanks the lines above the header, which keeps the line numbers. A title padded with empty cells would pass for it. */
function withoutTitle(text: string): string {
  const lines = text.split('\n')
  const header = lines
    .slice(0, FIRST_LINES)
    .findIndex((line) => line.split(/[,;\t|]/).filter((cell) => cell.trim()).length > 1)
  return lines.fill('', 0, Math.max(header, 0)).join('\n')
}

export function isSloTable(text: string): boolean {
  const firstLines = withoutTitle(text.slice(0, 10_000)).split('\n', FIRST_LINES).join('\n')
  const table = unlessRefused(() => readTable(firstLines, true))
  if (!table || hasTimes(table.columns)) return false
  const { target, name, service } = findSloColumns(table)
  if (!target || !(name ?? service)) return false
  return table.rows.some(({ cells }) => percentIn(cells[target.index] ?? '') > 0)
}

const MEASURES = wordSet(
  'availability uptime latency freshness durability correctness throughput success error errors',
)

/** Puts the service before a name such as "Latency", which another service's table would otherwise overwrite. */
const fullName = (name: string, service: string): string =>
  service && MEASURES.has(words(name)[0] ?? '') ? inService(name, service) : name

/** A lower figure is rather a limit on errors. */
const LOWEST_TARGET = 50

/** Throws a Refusal for a faulty row. */
export function readSloTable(text: string): WrittenSlo[] {
  const table = readTable(withoutTitle(text), true)
  refuseWideRows(table)
  const columns = findSloColumns(table)
  const unread = table.columns.filter((column) => column.name && !Object.values(columns).includes(column))
  const remarks = unread.length > 0 ? [`I didn't read ${listText(unread.map(({ name }) => quoted(name)))}.`] : []
  return table.rows.map(({ where, cells }) =>
    at(where, () => {
      const cell = (role: keyof typeof HEADERS): string => cells[columns[role]?.index ?? -1] ?? ''
      const service = cell('service')
      const name = fullName(cell('name'), service) || service
      const percent = percentIn(cell('target'))
      if (Number.isNaN(percent) || percent < LOWEST_TARGET)
        throw badFile(`I need a target such as 99.9%, not ${quoted(cell('target'))}.`)
      const unit = /^\d+$/.test(cell('window')) && columns.window?.unit === 'days' ? 'd' : ''
      const window = cell('window') === '' ? undefined : readWindow(cell('window') + unit)
      return checkedSlo({ name, id: inService(name, service), service, percent, window, remarks })
    }),
  )
}
