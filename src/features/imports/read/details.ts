// Reads what a row says beside its times and its impact: its fields, root cause, failed events, phases and id.

import { shareText } from '../../../lib/format/numbers.ts'
import { cut } from '../../../lib/format/text.ts'
import { toNumber } from '../../../lib/math/rational.ts'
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
import { readPhases } from '../../../values/outage/options.ts'
import { readSeverity } from '../../../values/severity.ts'
import { readLengths } from '../../../values/table/cells.ts'
import { type Column, type ColumnRole, withRole } from '../../../values/table/columns.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { dateTimeText } from '../../../values/time.ts'
import { saysNothing } from '../../incidents/entries/parse/labels.ts'
import { LONGEST_NOTE } from '../../incidents/options.ts'
import { lengthText } from '../../record/describe.ts'
import { stripFormulaGuard } from '../export/csv.ts'
import {
  impactAsRatio,
  incidentLength,
  meanImpact,
  type NewIncident,
  outageToPhase,
  withPhases,
} from '../flat-incident.ts'
import { PLANNED } from './columns.ts'
import { cellText, filledCells, type Sheet } from './sheet.ts'

/** Status pages call the severity "impact". */
const IMPACT_LEVELS = ['critical', 'major', 'minor', 'high', 'medium', 'low']
/** A monitor's "cause" is only the symptom that it saw, such as "Status 502". */
const ROOT_CAUSE = [
  'root cause',
  'root causes',
  'root cause summary',
  'root cause description',
  'root cause category',
]
const UNKNOWN = ['unknown', 'not known', 'undetermined', 'under investigation', 'investigating', 'pending']
const LONGEST_CAUSE = 1000

function readFailedCount(text: string): string | null {
  if (text === '') return null
  if (!/^\d{1,15}$/.test(text)) throw badFile(`I need a count under “failed”, not ${quoted(text)}.`)
  return String(Number(text))
}

function readCountedSpan(text: string): Counted {
  const [from = Number.NaN, to = Number.NaN] = text.split('/').map((each) => Date.parse(each))
  if (!(from <= to))
    throw badFile(`I need two times with a slash between them under “counted_in”, not ${quoted(text)}.`)
  return { from, to }
}

/** The column with the severities, which may also be called "impact" or "priority". */
function severityColumn(sheet: Sheet): Column | undefined {
  const hasLevels = (column: Column): boolean =>
    filledCells(sheet, column).some((cell) => IMPACT_LEVELS.includes(cell.toLowerCase()))
  const impact = sheet.columns.find((each) => each.words === 'impact' && hasLevels(each))
  const [named] = withRole(sheet.columns, 'severity')
  // Jira gives every ticket a priority, whatever its severity.
  return named?.words === 'priority' ? (impact ?? named) : (named ?? impact)
}

/** Reads a cell such as "major", or a "1" under "Priority". Null for one that is no severity, such as "maintenance". */
function readSeverityCell(level: string, column: Column, sheet: Sheet): string | null {
  if (column.words === 'impact' || column.words === 'priority')
    sheet.assumptions.add(`I read ${quoted(column.name)} as the severity.`)
  if (PLANNED.test(level)) return null
  const isPriority = column.words === 'priority' && /^\d$/.test(level)
  return unlessRefused(() => readSeverity(isPriority ? `P${level}` : level)) ?? null
}

type Details = FieldValues & Pick<NewIncident, 'cause' | 'outage' | 'failed' | 'counted'>

/** Makes the reader of a row's fields (such as its severity), root cause and count of failed events. */
export function createDetailReader(sheet: Sheet): (row: Row) => Details {
  const { columns } = sheet
  const fieldColumns = { ...mapFields((name) => withRole(columns, name)[0]), severity: severityColumn(sheet) }
  const [failed] = withRole(columns, 'failed')
  const cause = columns.find(({ words = '' }) => ROOT_CAUSE.includes(words))
  const partOf = columns.find(({ name }) => name === 'part_of')
  const countedIn = columns.find(({ name }) => name === 'counted_in')

  function takeText(row: Row, column: Column | undefined): string {
    const text = column ? stripFormulaGuard(cellText(row, column)).replace(/\s+/g, ' ') : ''
    if (column && text) sheet.used.add(column)
    return saysNothing(text) || UNKNOWN.includes(text.toLowerCase()) ? '' : text
  }

  function readField(row: Row, name: FieldName, { kind }: IncidentField): string | null {
    const column = fieldColumns[name]
    const text = takeText(row, column)
    if (!column || !text) return null
    return kind === 'severity' ? readSeverityCell(text, column, sheet) : cut(text, LONGEST_FIELD)
  }

  return (row) => ({
    ...mapFields((name, field) => readField(row, name, field)),
    failed: readFailedCount(takeText(row, failed)),
    ...(takeText(row, partOf) && { outage: cut(takeText(row, partOf), 40) }),
    ...(takeText(row, countedIn) && { counted: readCountedSpan(takeText(row, countedIn)) }),
    ...(takeText(row, cause) && { cause: cut(takeText(row, cause), LONGEST_CAUSE) }),
  })
}

/** A spreadsheet drops the seconds of a time, and rounds an impact. */
const LEEWAY_MS = 60_000
const LEEWAY_OF_IMPACT = 0.006

/** Says which column disagrees with the row's phases, and what each says. Undefined if they agree. */
function disagreementText(
  plain: NewIncident,
  phased: NewIncident,
  row: Row,
  sheet: Sheet,
  now: Ms,
): string | undefined {
  const differ = (a: Ms | null, b: Ms | null): boolean =>
    a === null || b === null ? a !== b : Math.abs(a - b) >= LEEWAY_MS
  const timeText = (at: Ms | null): string => (at === null ? 'no end' : `${dateTimeText(at, 'UTC')} UTC`)
  const [length] = sheet.cells(row, 'length')
  const lengths = length && Object.values(readLengths(length.text, length.column.unit, sheet.hasDecimalPoints))
  const total = incidentLength(phased, now)
  const impact = meanImpact(phased, now)
  // The length and the mean impact of a running incident change by the minute.
  const isOver = phased.endsAt !== null
  const isOtherImpact = Math.abs(toNumber(impactAsRatio(plain)) - toNumber(impact)) > LEEWAY_OF_IMPACT
  const checks: readonly (readonly [ColumnRole, isWrong: boolean | undefined, ofPhases: string])[] = [
    ['start', differ(plain.startsAt, phased.startsAt), timeText(phased.startsAt)],
    ['end', differ(plain.endsAt, phased.endsAt), timeText(phased.endsAt)],
    ['length', isOver && lengths?.every((seconds) => differ(seconds * 1000, total)), lengthText(total)],
    ['share', isOver && isOtherImpact, shareText(impact)],
  ]
  for (const [role, isWrong, ofPhases] of checks) {
    const column = sheet.columns.find((each) => each.role === role)
    if (isWrong && column)
      return `${quoted(column.name)} says ${quoted(row.cells[column.index] || 'nothing')}, but its phases say ${ofPhases}`
  }
  return undefined
}

/**
 * The incident with the phases of its row, which Nines' own CSV has. Somebody may have edited the rest of the row in a
 * spreadsheet, so this throws an ImportQuestion if the two disagree.
 */
export function withRowPhases(plain: NewIncident, row: Row, sheet: Sheet): NewIncident {
  const { clock } = sheet
  const [cell] = sheet.cells(row, 'phases')
  // Another tool's "phases" may hold words such as "triage".
  if (!cell || !/\d:\d\d/.test(cell.text)) return plain
  sheet.used.add(cell.column)
  const parts = readPhases(cell.text, clock, plain.startsAt).map((outage) => outageToPhase(outage, clock))
  const phased = withPhases(plain, parts)
  const disagreement = disagreementText(plain, phased, row, sheet, clock.now.epochMilliseconds)
  for (const { column } of sheet.cells(row, 'length')) sheet.used.add(column)
  if (!disagreement) return phased
  if (!sheet.answers.phases)
    throw new ImportQuestion('phases', `${row.where}: ${disagreement}. Which should I use where they differ?`, {
      columns: 'The start, end and impact',
      phases: 'The phases',
    })
  if (sheet.answers.phases === 'phases') return phased
  sheet.assumptions.add('Rows that differ from their phases count from their start to their end, without gaps.')
  return plain
}

const LONGEST_ID = 60

/** Ends a note with its row's id, as in "DNS (id INC-7)". Nothing else tells like outages without a time of day apart. */
export function noteWithId(note: string, id: string): string {
  const mark = `(id ${cut(id.replace(/[\s()]+/g, '-'), LONGEST_ID)})`
  return `${cut(note, LONGEST_NOTE - mark.length - 1)} ${mark}`.trim()
}

export const idInNote = (note: string): string | undefined => /\(id ([^\s()]+)\)$/.exec(note)?.[1]
