// Reads the phases in Nines' own CSV, and checks them against the rest of their row, which somebody may have edited in a spreadsheet.

import { shareText } from '../../../lib/format/numbers.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { readPhases } from '../../../values/outage/phases.ts'
import { readLengths } from '../../../values/table/cells.ts'
import type { ColumnRole } from '../../../values/table/columns.ts'
import { ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { dateTimeText } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { lengthText } from '../../record/describe.ts'
import { impactAsRatio, incidentLength, meanImpact, outageToPhase, withPhases } from '../flat-incident.ts'
import type { NewIncident } from './join.ts'
import type { Sheet } from './sheet.ts'

/** A spreadsheet drops the seconds of a time, and rounds an impact. */
const [LEEWAY_MS, LEEWAY_OF_IMPACT] = [60_000, 0.006]

/** Says which column disagrees with the row's phases, and what each says. Undefined if they agree. */
function disagreement(plain: NewIncident, phased: NewIncident, row: Row, sheet: Sheet, now: Ms): string | undefined {
  const whole = { ...phased, number: 0 }
  const differ = (a: Ms | null, b: Ms | null): boolean =>
    a === null || b === null ? a !== b : Math.abs(a - b) >= LEEWAY_MS
  const timeText = (at: Ms | null): string => (at === null ? 'no end' : `${dateTimeText(at, 'UTC')} UTC`)
  const [length] = sheet.cells(row, 'length')
  const lengths = length && Object.values(readLengths(length.text, length.column.unit, sheet.hasDecimalPoints))
  const [total, impact] = [incidentLength(whole, now), meanImpact(whole, now)]
  // The length and the mean impact of a running incident change by the minute.
  const isOver = phased.endsAt !== null
  const checks: readonly (readonly [ColumnRole, isWrong: boolean | undefined, ofPhases: string])[] = [
    ['start', differ(plain.startsAt, phased.startsAt), timeText(phased.startsAt)],
    ['end', differ(plain.endsAt, phased.endsAt), timeText(phased.endsAt)],
    ['length', isOver && lengths?.every((seconds) => differ(seconds * 1000, total)), lengthText(total)],
    [
      'share',
      isOver && Math.abs(toNumber(impactAsRatio(plain)) - toNumber(impact)) > LEEWAY_OF_IMPACT,
      shareText(impact),
    ],
  ]
  for (const [role, isWrong, ofPhases] of checks) {
    const column = sheet.columns.find((each) => each.role === role)
    if (isWrong && column)
      return `${quoted(column.name)} says ${quoted(row.cells[column.index] || 'nothing')}, but its phases say ${ofPhases}`
  }
  return undefined
}

/** The incident with the phases of its row, if it has any. Throws a Doubt or a Refusal. */
export function withRowPhases(plain: NewIncident, row: Row, sheet: Sheet, clock: Clock): NewIncident {
  const [cell] = sheet.cells(row, 'phases')
  // Another tool's "phases" may hold words such as "triage".
  if (!cell || !/\d:\d\d/.test(cell.text)) return plain
  sheet.used.add(cell.column)
  const parts = readPhases(cell.text, clock, plain.startsAt).map((outage) => outageToPhase(outage, clock))
  const { number: _, ...phased } = withPhases({ ...plain, number: 0 }, parts)
  const differs = disagreement(plain, phased, row, sheet, clock.now.epochMilliseconds)
  for (const { column } of sheet.cells(row, 'length')) sheet.used.add(column)
  if (!differs) return phased
  if (!sheet.answers.phases)
    throw new ImportQuestion('phases', `${row.where}: ${differs}. Which should I use where they differ?`, {
      columns: 'The start, end and impact',
      phases: 'The phases',
    })
  if (sheet.answers.phases === 'phases') return phased
  sheet.assumptions.add('Rows that differ from their phases count from their start to their end, without gaps.')
  return plain
}
