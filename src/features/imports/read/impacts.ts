// Finds the column that says what share of users an incident hit. "Impact" may also hold a severity, and "Users affected" a count.

import { fractionOf } from '../../../lib/math/fraction.ts'
import { quoted } from '../../../lib/refusal.ts'
import { parseNumber, readImpact } from '../../../values/table/cells.ts'
import { type Column, withRole } from '../../../values/table/columns.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import type { Phase } from '../flat-incident.ts'
import { cellText, type Sheet } from './sheet.ts'
import { BY_CELLS } from './unnamed.ts'

/** Works out which bare number means everybody in this column, 1 or 100. Undefined if the column holds no impacts. */
function findScale({ name, rank }: Column, cells: readonly string[], answer: string | undefined): number | undefined {
  if (rank === BY_CELLS && answer === undefined)
    throw new ImportQuestion('share', `Is ${quoted(name)} the share of users who were affected?`, {
      100: "That's right",
      none: 'Count all users instead',
    })
  if (rank === BY_CELLS) return Number(answer) || undefined
  const numbers = cells.map(parseNumber).filter((each) => !Number.isNaN(each))
  const most = numbers.reduce((a, b) => Math.max(a, b), 0)
  const isNamedImpact = /share|anteil/i.test(name)
  const isPercent = /%|percent|pct/i.test(name) || cells.some((cell) => cell.includes('%'))
  if (numbers.length === 0)
    return isNamedImpact || isPercent || cells.some((cell) => readImpact(cell) !== undefined) ? 100 : undefined
  if (answer !== undefined) return Number(answer) || undefined
  if (most <= 1 && (!isPercent || /^share$/i.test(name))) return 1
  const looksLikePercent = isPercent || (isNamedImpact && numbers.every((each) => each > 1))
  if (most > 1 && looksLikePercent) return 100
  if (most > 100 && !isNamedImpact) return undefined
  const other =
    most <= 1 ? { 1: `It means ${Number((most * 100).toPrecision(12))}%` } : { none: 'Count all users instead' }
  throw new ImportQuestion('share', `Does ${most} in the column ${quoted(name)} mean ${most}% of users?`, {
    100: `It means ${most}%`,
    ...other,
  })
}

/** Whether a row without an impact is a full outage. An empty cell usually means that, but "n/a" says that nobody knows. Throws a Doubt. */
function countsAll(row: Row, { name, index }: Column, { answers, assumptions }: Sheet): boolean {
  const written = row.cells[index]
  if (written && !answers.blank)
    throw new ImportQuestion(
      'blank',
      `${row.where} has ${quoted(written)} under ${quoted(name)}, so I don't know its impact. How should I count such rows?`,
      {
        all: 'As full outages',
        no: 'Leave them out',
      },
    )
  if (written && answers.blank !== 'all') return false
  assumptions.add('Rows without a percentage count for all users.')
  return true
}

/**
 * Makes a reader that gives a row's impact, or the reason why the row is left out. This function and the reader can both
 * throw a Doubt, and the reader can also throw a Refusal.
 */
export function createImpactReader(sheet: Sheet): (row: Row) => Pick<Phase, 'share' | 'shareOf'> | string {
  for (const column of withRole(sheet.columns, 'share')) {
    const impactCell = (row: Row) => cellText(row, column) || undefined
    const scale = findScale(
      column,
      [...new Set(sheet.rows.map(impactCell))].filter((text) => text !== undefined),
      sheet.answers.share,
    )
    if (scale === undefined) continue
    sheet.used.add(column)
    return (row) => {
      const text = impactCell(row)
      if (text === undefined && !countsAll(row, column, sheet)) return 'impact unknown'
      const impact = text === undefined ? 1 : (readImpact(text) ?? parseNumber(text) / scale)
      if (!(impact >= 0 && impact <= 1)) throw badFile(`${quoted(text ?? '')} isn't a percentage between 0% and 100%.`)
      const [of] = sheet.cells(row, 'shareOf')
      if (of) sheet.used.add(of.column)
      const ofUsers = of?.text === 'users' ? 'users' : ''
      const shareOf = /request|traffic|error/i.test(`${of?.text} ${column.name} ${text}`) ? 'requests' : ofUsers
      return impact === 0 ? 'no downtime' : { share: fractionOf(impact), shareOf }
    }
  }
  if (sheet.columns.some(({ role }) => role === 'share'))
    sheet.assumptions.add('No column gives the impact, so each incident counts for all users.')
  return () => ({ share: '1/1', shareOf: '' })
}
