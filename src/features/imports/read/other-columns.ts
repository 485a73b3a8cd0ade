// Checks whether a row's other columns could change its figure: with a saved SLO, an impact or a time in its note, or a
// state that no ended incident has. The preview names the columns that weren't used.

import { fractionOf } from '../../../lib/math/fraction.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { findMentions, isOfTrouble, isStatedImpact, type Mention, percentHit } from '../../../values/stated-values.ts'
import type { Column } from '../../../values/table/columns.ts'
import { ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { placeInTime } from '../../../values/timeline/instants.ts'
import type { Clock } from '../../../values/types.ts'
import { isUsed } from '../../../values/unused.ts'
import type { Phase } from '../flat-incident.ts'
import { cellText, type Sheet } from './sheet.ts'
import { filledCells, OVER, UP } from './states.ts'

/** A cell with more characters than this is prose, and isn't searched for a list of names. */
const LONGEST_LIST = 300

/**
 * Makes a finder for the saved SLOs that a row lists outside its service column. The finder throws a Doubt to ask
 * whether those SLOs should count.
 */
export function createOtherSloFinder(
  sheet: Sheet,
  slos: readonly SloRow[],
): (row: Row, counted: readonly SloRow[]) => SloRow[] {
  const byKey = new Map(slos.map((slo) => [slo.key, slo]))
  function listedSlos(cell: string): SloRow[] {
    const lower = cell.length > LONGEST_LIST ? '' : cell.toLowerCase()
    if (!slos.some(({ name }) => lower.includes(name.toLowerCase()))) return []
    return cell.split(/[,;|]/).flatMap((name) => byKey.get(nameKey(name)) ?? [])
  }
  const columns = sheet.columns.filter(
    (column) =>
      (column.role ?? 'slo') === 'slo' && filledCells(sheet, column).some((cell) => listedSlos(cell).length > 0),
  )
  return (row, counted) =>
    columns.flatMap((column) => {
      const others = listedSlos(cellText(row, column)).filter((slo) => !counted.includes(slo))
      if (!others[0] || sheet.answers.also === 'no') return []
      // Don't ask if the row has no SLO yet and this column is a known service column.
      if (!sheet.answers.also && !(column.role && counted.length === 0))
        throw new ImportQuestion(
          'also',
          `${row.where} names ${others[0].name} under ${quoted(column.name)}. Should such rows count against the SLOs there too?`,
          { yes: 'Count them too', no: 'Ignore that column' },
        )
      sheet.used.add(column)
      return others
    })
}

/**
 * Makes a check for whether a row with a length but no end is still running. If the row's state suggests so, the check
 * throws a Doubt to ask.
 */
export function createRunningCheck(sheet: Sheet): (row: Row) => boolean {
  const state = sheet.columns.find(({ words }) => words === 'status' || words === 'state')
  if (!state || !sheet.columns.some(({ role }) => role === 'end')) return () => false
  const hasEnd = (row: Row): boolean => sheet.cells(row, 'end').length > 0
  const stateText = (row: Row): string => row.cells[state.index] ?? ''
  const statesOfEnded = new Set(sheet.rows.filter(hasEnd).map(stateText))
  return (row) => {
    const [length] = sheet.cells(row, 'length')
    const text = stateText(row)
    if (!length || !text) return false
    const isOver = hasEnd(row) || statesOfEnded.has(text) || OVER.test(text) || UP.test(text)
    if (isOver) return false
    if (!sheet.answers.open)
      throw new ImportQuestion(
        'open',
        `${row.where} has no end, and ${quoted(state.name)} says ${quoted(text)}. Is it still running, or was it over after ${quoted(length.text)}?`,
        { yes: "It's still running", no: 'It was over' },
      )
    sheet.used.add(state)
    return sheet.answers.open === 'yes'
  }
}

type Figures = Pick<Phase, 'startsAt' | 'endsAt' | 'clocked' | 'share' | 'shareOf'>

/** The preview shows only this many remarks on notes, which is enough to make somebody check the file. */
const MOST_REMARKS = 3

function isOutside({ text }: Mention, { startsAt, endsAt, clocked }: Figures, clock: Clock): boolean {
  const [stamp] = clocked ? stampsIn(text) : []
  const [line] = stamp
    ? placeInTime({ entries: [{ stamp, text, heading: undefined }] }, { ...clock, near: startsAt })
    : []
  if (!line) return false
  const instants = [line.at, line.until ?? line.at]
  return !isUsed({ text, instants, leeway: 60 }, { instants: [[startsAt, endsAt ?? Infinity]] })
}

/**
 * Makes a check that returns the share which a row's notes state, after throwing a Doubt to ask whether to count such
 * shares. The check also adds a remark on anything else in the notes that doesn't fit the row's figures.
 */
export function createNoteCheck(sheet: Sheet, clock: Clock): (row: Row, figures: Figures) => Partial<Figures> {
  function remark(row: Row, column: Column, { phrase }: Mention): void {
    if (sheet.remarks.size < MOST_REMARKS)
      sheet.remarks.add(`${row.where} says ${quoted(phrase)} under ${quoted(column.name)}, which I haven't counted.`)
  }
  return (row, figures) => {
    const hasRoom = sheet.remarks.size < MOST_REMARKS
    const hasImpact = sheet.cells(row, 'share').some(({ column }) => sheet.used.has(column))
    if (!hasRoom && (hasImpact || sheet.answers.noted === 'no')) return {}
    const found = sheet
      .cells(row, 'note')
      .filter(({ text }) => /%|\d:\d\d|\b(?:half|third|quarter)/i.test(text))
      .flatMap(({ column, text }) => findMentions(text).map((mention) => ({ column, mention })))
    const impacts = found.filter(({ mention }) => !hasImpact && (percentHit(mention) ?? 100) < 100)
    const stated = impacts.length === 1 ? impacts.find(({ mention }) => isStatedImpact(mention)) : undefined
    if (stated && !sheet.answers.noted)
      throw new ImportQuestion(
        'noted',
        `${row.where} says ${quoted(stated.mention.phrase)} under ${quoted(stated.column.name)}. Should I count the percentages that the notes give?`,
        { yes: 'Count those percentages', no: 'Count all users' },
      )
    const times = found.filter(
      ({ mention }) => hasRoom && mention.kind === 'time' && isOfTrouble(mention) && isOutside(mention, figures, clock),
    )
    for (const { column, mention } of [...(stated ? [] : impacts), ...times]) remark(row, column, mention)
    if (!stated || sheet.answers.noted !== 'yes') return {}
    sheet.used.add(stated.column)
    const shareOf = stated.mention.phrase.toLowerCase().includes('request') ? 'requests' : ''
    return { share: fractionOf((percentHit(stated.mention) ?? 100) / 100), shareOf }
  }
}
