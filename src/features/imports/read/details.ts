// Reads what a row says beside its times: its fields, its root cause and its failed events.

import { cut } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import {
  type FieldName,
  type FieldValues,
  type IncidentField,
  LONGEST_FIELD,
  mapFields,
} from '../../../store/incident-fields.ts'
import type { Counted } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { readSeverity } from '../../../values/severity.ts'
import { type Column, type ColumnRole, withRole } from '../../../values/table/columns.ts'
import { badFile } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import { saysNothing } from '../../incidents/entries/parse/labels.ts'
import { stripFormulaGuard } from '../csv.ts'
import type { FlatIncident } from '../flat-incident.ts'
import { cellText, type Sheet } from './sheet.ts'
import { filledCells } from './states.ts'
import { PLANNED } from './unnamed.ts'

/** The values from a row that go into the incident's review. */
export interface Findings {
  readonly cause?: string
  readonly detectedAt?: Ms
  /** An id that the incidents of one outage share. Only Nines' own CSV has it. */
  readonly outage?: string | null | undefined
}

/** Status pages call the severity "impact". */
const IMPACT_LEVELS = ['critical', 'major', 'minor', 'high', 'medium', 'low']
/** A monitor's "cause" is only the symptom that it saw, such as "Status 502". */
const ROOT_CAUSE = ['root cause', 'root causes', 'root cause summary', 'root cause description', 'root cause category']
const UNKNOWN = ['unknown', 'not known', 'undetermined', 'under investigation', 'investigating', 'pending']
const LONGEST_CAUSE = 1000

const OWN_ROLES = new Map<string, ColumnRole>([
  ['failed', 'failed'],
  ['excluded', 'ownExcluded'],
])

/** If Nines wrote the table, "failed" is a count and an "excluded" row is kept. In other tables, both say whether a row is an outage. */
export function withOwnRoles(table: Table): Table {
  const isNinesExport = ['slo', 'seconds', 'share', 'failed'].every((required) =>
    table.columns.some(({ name }) => name === required),
  )
  if (!isNinesExport) return table
  return { ...table, columns: table.columns.map((each) => ({ ...each, role: OWN_ROLES.get(each.name) ?? each.role })) }
}

function readCount(text: string): string | null {
  if (text !== '' && !/^\d{1,15}$/.test(text)) throw badFile(`I need a count under “failed”, not ${quoted(text)}.`)
  return (text && String(Number(text))) || null
}

function readCounted(text: string): Counted {
  const [from = Number.NaN, to = Number.NaN] = text.split('/').map((each) => Date.parse(each))
  if (!(from <= to))
    throw badFile(`I need two times with a slash between them under “counted_in”, not ${quoted(text)}.`)
  return { from, to }
}

function severityColumn(sheet: Sheet): Column | undefined {
  const hasLevels = (column: Column): boolean =>
    filledCells(sheet, column).some((cell) => IMPACT_LEVELS.includes(cell.toLowerCase()))
  const impact = sheet.columns.find((each) => each.words === 'impact' && hasLevels(each))
  const [named] = withRole(sheet.columns, 'severity')
  // Jira gives every ticket a priority, whatever its severity.
  return named?.words === 'priority' ? (impact ?? named) : (named ?? impact)
}

/** Null for a level that is no severity, such as "maintenance". */
function readLevel(level: string, column: Column, sheet: Sheet): string | null {
  if (column.words === 'impact' || column.words === 'priority')
    sheet.assumptions.add(`I read ${quoted(column.name)} as the severity.`)
  if (PLANNED.test(level)) return null
  const isPriority = column.words === 'priority' && /^\d$/.test(level)
  return unlessRefused(() => readSeverity(isPriority ? `P${level}` : level)) ?? null
}

type Details = Findings & FieldValues & Pick<FlatIncident, 'failed' | 'counted'>

export function createDetailReader(sheet: Sheet): (row: Row) => Details {
  const { columns } = sheet
  const fieldColumns = { ...mapFields((name) => withRole(columns, name)[0]), severity: severityColumn(sheet) }
  const [failed] = withRole(columns, 'failed')
  const cause = columns.find(({ words = '' }) => ROOT_CAUSE.includes(words))
  const partOf = columns.find(({ name }) => name === 'part_of')
  const countedIn = columns.find(({ name }) => name === 'counted_in')

  function read(row: Row, column: Column | undefined): string {
    const text = column ? stripFormulaGuard(cellText(row, column)).replace(/\s+/g, ' ') : ''
    if (column && text) sheet.used.add(column)
    return saysNothing(text) || UNKNOWN.includes(text.toLowerCase()) ? '' : text
  }

  function readField(row: Row, name: FieldName, { kind }: IncidentField): string | null {
    const column = fieldColumns[name]
    const text = read(row, column)
    if (!column || !text) return null
    return kind === 'severity' ? readLevel(text, column, sheet) : cut(text, LONGEST_FIELD)
  }

  return (row) => ({
    ...mapFields((name, field) => readField(row, name, field)),
    failed: readCount(read(row, failed)),
    ...(read(row, partOf) && { outage: cut(read(row, partOf), 40) }),
    ...(read(row, countedIn) && { counted: readCounted(read(row, countedIn)) }),
    ...(read(row, cause) && { cause: cut(read(row, cause), LONGEST_CAUSE) }),
  })
}
