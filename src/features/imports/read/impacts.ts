// Reads the impact of a row, from its column or its note. "Impact" may also hold a severity, and "Users affected" a count.

import { fractionOf } from '../../../lib/math/rational.ts'
import { quoted } from '../../../lib/refusal.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { findMentions, isOfTrouble, isStatedImpact, type Mention, percentHit } from '../../../values/stated-values.ts'
import { parseNumber, readImpact } from '../../../values/table/cells.ts'
import { type Column, hasRole, withRole } from '../../../values/table/columns.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { placeInTime } from '../../../values/timeline/instants.ts'
import type { Clock } from '../../../values/types.ts'
import { isUsed } from '../../../values/unused.ts'
import type { FlatPhase } from '../flat-incident.ts'
import { BY_CELLS } from './columns.ts'
import { cellText, hasImpact, type Sheet } from './sheet.ts'

/** Works out which bare number means everybody in this column, 1 or 100. Undefined if the column holds no impacts. */
function findScale({ name, rank }: Column, cells: readonly string[], answer: string | undefined): number | undefined {
  // The answer is "1", "100" or "none", and "none" gives no scale.
  const answeredScale = Number(answer) || undefined
  // A column that only its cells suggest as the impact has to be confirmed first.
  if (rank === BY_CELLS && answer === undefined)
    throw new ImportQuestion('share', `Is ${quoted(name)} the share of users who were affected?`, {
      100: "That's right",
      none: 'Count all users instead',
    })
  if (rank === BY_CELLS) return answeredScale
  const numbers = cells.map(parseNumber).filter((number) => !Number.isNaN(number))
  const isCalledShare = /share|anteil/i.test(name)
  const isPercent = /%|percent|pct/i.test(name) || cells.some((cell) => cell.includes('%'))
  if (numbers.length === 0)
    return isCalledShare || isPercent || cells.some((cell) => readImpact(cell) !== undefined) ? 100 : undefined
  if (answer !== undefined) return answeredScale
  const largest = numbers.reduce((a, b) => Math.max(a, b), 0)
  if (largest <= 1 && (!isPercent || /^share$/i.test(name))) return 1
  const looksLikePercent = isPercent || (isCalledShare && numbers.every((number) => number > 1))
  if (largest > 1 && looksLikePercent) return 100
  // Numbers above 100 can't be percentages, so the column holds something else, such as counts of users.
  if (largest > 100 && !isCalledShare) return undefined
  const asFraction = { 1: `It means ${Number((largest * 100).toPrecision(12))}%` }
  throw new ImportQuestion('share', `Does ${largest} in the column ${quoted(name)} mean ${largest}% of users?`, {
    100: `It means ${largest}%`,
    ...(largest <= 1 ? asFraction : { none: 'Count all users instead' }),
  })
}

/** Whether a row without an impact is a full outage. An empty cell usually means that, but "n/a" says that nobody knows. Throws an ImportQuestion. */
function blankCountsAsFull(row: Row, { name, index }: Column, { answers, assumptions }: Sheet): boolean {
  const written = row.cells[index]
  if (written && !answers.blank)
    throw new ImportQuestion(
      'blank',
      `${row.where} has ${quoted(written)} under ${quoted(name)}, so I don't know its impact. How should I count such rows?`,
      { all: 'As full outages', no: 'Leave them out' },
    )
  if (written && answers.blank !== 'all') return false
  assumptions.add('Rows without a percentage count for all users.')
  return true
}

/** Makes a reader of a row's impact, or of why it's left out. Both can throw an ImportQuestion, and the reader a Refusal. */
export function createImpactReader(sheet: Sheet): (row: Row) => Pick<FlatPhase, 'share' | 'shareOf'> | string {
  for (const column of withRole(sheet.columns, 'share')) {
    const values = new Set(sheet.rows.map((row) => cellText(row, column)))
    const scale = findScale(column, [...values].filter(Boolean), sheet.answers.share)
    if (scale === undefined) continue
    sheet.used.add(column)
    return (row) => {
      const text = cellText(row, column)
      if (!text && !blankCountsAsFull(row, column, sheet)) return 'impact unknown'
      const impact = text ? (readImpact(text) ?? parseNumber(text) / scale) : 1
      if (!(impact >= 0 && impact <= 1)) throw badFile(`${quoted(text)} isn't a percentage between 0% and 100%.`)
      const of = sheet.take(row, 'shareOf')
      const ofUsers = of?.text === 'users' ? 'users' : ''
      const shareOf = /request|traffic|error/i.test(`${of?.text} ${column.name} ${text}`) ? 'requests' : ofUsers
      return impact === 0 ? 'no downtime' : { share: fractionOf(impact), shareOf }
    }
  }
  if (hasRole(sheet.columns, 'share'))
    sheet.assumptions.add('No column gives the impact, so each incident counts for all users.')
  return () => ({ share: '1/1', shareOf: '' })
}

/** The preview shows only this many remarks on notes, which is enough to make somebody check the file. */
const MOST_REMARKS = 3

/** The percentages and times that a row's notes mention, each with its column. */
function mentionsInNotes(row: Row, sheet: Sheet): { column: Column; mention: Mention }[] {
  const withFigures = sheet.cells(row, 'note').filter(({ text }) => /%|\d:\d\d|\b(?:half|third|quarter)/i.test(text))
  return withFigures.flatMap(({ column, text }) => findMentions(text).map((mention) => ({ column, mention })))
}

/** Whether a time that a note mentions lies outside the row's outage. */
function isOutsideOutage({ text }: Mention, { startsAt, endsAt, clocked }: FlatPhase, clock: Clock): boolean {
  const [stamp] = clocked ? stampsIn(text) : []
  if (!stamp) return false
  const [line] = placeInTime({ entries: [{ stamp, text, heading: undefined }] }, { ...clock, near: startsAt })
  if (!line) return false
  const instants = [line.at, line.until ?? line.at]
  return !isUsed({ text, instants, leeway: 60 }, { instants: [[startsAt, endsAt ?? Infinity]] })
}

/**
 * Makes a check that returns the share which a row's notes state, after throwing an ImportQuestion to ask whether to count such
 * shares. The check also adds a remark on anything else in the notes that doesn't fit the row's figures.
 */
export function createNoteCheck(sheet: Sheet): (row: Row, figures: FlatPhase) => Partial<FlatPhase> {
  function remark(row: Row, column: Column, { phrase }: Mention): void {
    if (sheet.remarks.size < MOST_REMARKS)
      sheet.remarks.add(`${row.where} says ${quoted(phrase)} under ${quoted(column.name)}, which I haven't counted.`)
  }
  return (row, figures) => {
    const mayRemark = sheet.remarks.size < MOST_REMARKS
    const hasImpactCell = hasImpact(row, sheet)
    // With no room for remarks and no share to take from the notes, they needn't be read.
    if (!mayRemark && (hasImpactCell || sheet.answers.noted === 'no')) return {}
    const mentions = mentionsInNotes(row, sheet)
    const impacts = mentions.filter(({ mention }) => !hasImpactCell && (percentHit(mention) ?? 100) < 100)
    // Notes with several percentages don't say which one counts, so those only get remarks.
    const stated = impacts.length === 1 ? impacts.find(({ mention }) => isStatedImpact(mention)) : undefined
    if (stated && !sheet.answers.noted)
      throw new ImportQuestion(
        'noted',
        `${row.where} says ${quoted(stated.mention.phrase)} under ${quoted(stated.column.name)}. Should I count the percentages that the notes give?`,
        { yes: 'Count those percentages', no: 'Count all users' },
      )
    const times = mentions.filter(
      ({ mention }) =>
        mayRemark &&
        mention.kind === 'time' &&
        isOfTrouble(mention) &&
        isOutsideOutage(mention, figures, sheet.clock),
    )
    for (const { column, mention } of [...(stated ? [] : impacts), ...times]) remark(row, column, mention)
    if (!stated || sheet.answers.noted !== 'yes') return {}
    sheet.used.add(stated.column)
    const shareOf = stated.mention.phrase.toLowerCase().includes('request') ? 'requests' : ''
    return { share: fractionOf((percentHit(stated.mention) ?? 100) / 100), shareOf }
  }
}
