// Works out whether the service was up in each row, and asks about every state, flag or duration whose meaning isn't certain.

import { listText } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { readLengths } from '../../../values/table/cells.ts'
import { type Column, type ColumnRole, hasRole, withRole } from '../../../values/table/columns.ts'
import { type Answers, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import { note } from '../../slos/options.ts'
import { firstFew } from '../plan.ts'
import { PLANNED } from './columns.ts'
import {
  BACK_UP,
  type Cell,
  cellText,
  DOWN,
  distinctValues,
  filledCells,
  findStateColumn,
  isLog,
  isNamedState,
  mostlyHas,
  NO,
  NO_VALUE,
  notYesOrNo,
  type Sheet,
  UP,
  withRoles,
  wordsOf,
  YES,
} from './sheet.ts'

export interface States {
  readonly column: Column
  /** Undefined if the row's state is empty, or marks it as something else, such as a drill. */
  meaningOf(row: Row): Meaning | undefined
}

/** What a value means without asking: "down" for "offline", or for a no under "Healthy". Undefined if that's unclear. */
function certainMeaning(value: string, { role }: Column, isOfLog: boolean): Meaning | undefined {
  if (role !== 'kind') {
    if (YES.test(value)) return role === 'up' ? 'up' : 'down'
    if (NO.test(value)) return role === 'up' ? 'down' : 'up'
    return undefined
  }
  if (UP.test(value) || (isOfLog && BACK_UP.test(value))) return 'up'
  return DOWN.test(value) ? 'down' : undefined
}

/**
 * Gives each value in the table's column of states its meaning. Throws an ImportQuestion until all have one. Undefined if
 * there's no such column.
 * @param isMark whether a value says what sort of row it is, such as planned work or a drill, and so needs no meaning
 */
export function readStates(sheet: Sheet, isMark: (value: string) => boolean): States | undefined {
  const column = findStateColumn(sheet)
  const isOfLog = isLog(sheet)
  // Outside a log, a row with an odd yes or no is named as unreadable.
  if (!column || (column.role !== 'kind' && !isOfLog)) return undefined
  const answered = readMeanings(sheet.answers.states)
  const meaningOf = (value: string): Meaning | undefined =>
    certainMeaning(value, column, isOfLog) ?? answered.get(stateKey(value))
  const values = distinctValues(sheet, column).filter((value) => !NO_VALUE.test(value))
  const uncertain = values.filter((value) => !certainMeaning(value, column, isOfLog) && (isOfLog || !isMark(value)))
  const unclear = uncertain.filter((value) => !meaningOf(value))
  if (unclear.length > 0) throw askForMeanings(column, values, unclear, sheet.answers.states)

  for (const [meaning, group] of Map.groupBy(uncertain, meaningOf)) {
    sheet.used.add(column)
    sheet.assumptions.add(`I counted ${listText(firstFew(group.map(valueText)))} as ${meaning}.`)
  }
  return { column, meaningOf: (row) => meaningOf(row.cells[column.index] ?? '') }
}

const withColumnAs = (table: Table, target: Column, role: ColumnRole | undefined): Table =>
  withRoles(table, (column) => (column === target ? role : column.role))

/** Gives a status column of 1s and 0s its role. Throws an ImportQuestion until the asker has said what a 0 means. */
export function withStatusSettled(table: Table, { state: answer }: Answers): Table {
  // Beside a 2, they're codes and not a yes and a no.
  const isCode = (cell: string): boolean => /^-?\d$/.test(cell) && !YES.test(cell) && !NO.test(cell)
  const status = table.columns.find(
    (column) => isNamedState(column) && mostlyHas(table, column, YES, NO) && !filledCells(table, column).some(isCode),
  )
  const noCell = status && filledCells(table, status).find((cell) => NO.test(cell))
  if (!noCell) return table
  if (answer === 'up' || answer === 'down') return withColumnAs(table, status, answer)
  throw new ImportQuestion(
    'state',
    `Does ${quoted(noCell)} under ${quoted(status.name)} mean that the service was down?`,
    {
      up: 'It was down',
      down: 'It was up',
    },
  )
}

/** Reads a yes-or-no cell, and throws a Refusal for anything else. */
export function isYes({ column, text }: Cell, sheet: Sheet): boolean {
  sheet.used.add(column)
  if (![YES, NO, PLANNED].some((words) => words.test(text))) throw notYesOrNo({ column, text })
  return !NO.test(text)
}

export function isPlanned(row: Row, sheet: Sheet): boolean {
  const [unplanned] = sheet.cells(row, 'unplanned')
  const marked =
    sheet.cells(row, 'planned')[0] ??
    [...sheet.cells(row, 'kind'), ...sheet.cells(row, 'share')].find(({ text }) => PLANNED.test(text))
  if (marked) return isYes(marked, sheet)
  return unplanned !== undefined && !isYes(unplanned, sheet)
}

/** Most checks are over before this. */
const LONGEST_CHECK_SECONDS = 120

/** Drops the role of a duration that says how long each check took. Throws an ImportQuestion if it may be one. */
export function withDurationSettled(table: Table, { checks: answer }: Answers): Table {
  const [length] = withRole(table.columns, 'length')
  // A duration is the outage's if it's called downtime, or if the table has ends or no states. A log needs no question.
  if (!length || /down/i.test(length.name) || isLog(table)) return table
  if (hasRole(table.columns, 'end') || !findStateColumn(table)) return table
  function mayBeOfCheck(cell: string): boolean {
    // A bare number may be milliseconds.
    const readings = unlessRefused(() => readLengths(cell, length?.unit ?? 'ms', table.hasDecimalPoints))
    return Object.values(readings ?? { unreadable: 0 }).some((seconds) => seconds <= LONGEST_CHECK_SECONDS)
  }
  // A check that hangs can take far longer than the others.
  const cells = filledCells(table, length)
  const short = new Set([...new Set(cells)].filter(mayBeOfCheck))
  const isMostlyShort = cells.filter((cell) => short.has(cell)).length >= cells.length / 2
  if (length.unit !== 'ms' && !isMostlyShort) return table
  if (answer) return answer === 'yes' ? withColumnAs(table, length, undefined) : table
  throw new ImportQuestion('checks', `What does ${quoted(length.name)} measure in each row?`, {
    yes: 'How long the check took',
    no: 'How long the state lasted',
  })
}

/**
 * Monitors flag the rows in a maintenance window with a column such as "in_downtime", but elsewhere that name means an outage.
 * Throws an ImportQuestion until the asker has said which.
 */
export function withWindowSettled(table: Table, { marked: answer }: Answers): Table {
  const flag = table.columns.find(
    (column) =>
      !column.role &&
      /downtime|maint/i.test(column.name) &&
      mostlyHas(table, column, YES, NO) &&
      table.rows.some((row) => YES.test(cellText(row, column))),
  )
  if (!flag || answer === 'no') return table
  if (answer === 'planned' || answer === 'down') return withColumnAs(table, flag, answer)
  throw new ImportQuestion('marked', `Some rows are marked under ${quoted(flag.name)}. What does that mean?`, {
    planned: "It's planned work",
    ...(!findStateColumn(table) && { down: 'Only those were down' }),
    no: 'Ignore that column',
  })
}

// The answer to "which values mean down?" is a query string with a meaning for each value, such as "crit=down&warn=up". A value that
// is still being asked about has an empty one, which is how a typed answer knows the values.
type Meaning = 'up' | 'down'

/** Any further values get a question of their own. */
const MOST_ASKED = 10
const LONGEST_VALUE = 60

/** Values with the same key share their meaning. */
const stateKey = (value: string): string => value.slice(0, LONGEST_VALUE).toLowerCase()

/** The meanings that the asker has given, by `stateKey`. */
function readMeanings(answer: string | undefined): ReadonlyMap<string, Meaning> {
  const entries = [...new URLSearchParams(answer)]
  return new Map(entries.filter((entry): entry is [string, Meaning] => entry[1] === 'up' || entry[1] === 'down'))
}

/** Adds a meaning for these values to an answer, so that "crit=down" may become "crit=down&warn=up". */
function withMeaning(answer: string | undefined, values: readonly string[], meaning: Meaning | ''): string {
  const meanings = new URLSearchParams(answer)
  for (const value of values) meanings.set(stateKey(value), meaning)
  return meanings.toString()
}

/** The answer in which the values of `down` mean down, and the rest of `asked` don't. */
const withOnlyDown = (answer: string | undefined, asked: readonly string[], down: readonly string[]): string =>
  withMeaning(withMeaning(answer, asked, 'up'), down, 'down')

const valueText = (value: string): string => quoted(value, 40)

/** The label of each button, by its answer. */
function meaningChoices(asked: readonly string[], answer: string | undefined): Record<string, string> {
  const all = withMeaning(answer, asked, 'down')
  const none = withMeaning(answer, asked, 'up')
  if (asked.length === 1) return { [all]: 'It was down', [none]: "It wasn't down" }
  if (asked.length === 2) {
    const each = asked.map((value) => [withOnlyDown(answer, asked, [value]), `Only ${valueText(value)}`])
    return { ...Object.fromEntries(each), [all]: 'Both', [none]: 'Neither' }
  }
  // There's no room for each combination, so a press settles one value, and the rest are asked about again.
  const each = asked.map((value) => [withMeaning(answer, [value], 'down'), valueText(value)])
  return { ...Object.fromEntries(each), [all]: 'All of them', [none]: 'None of them' }
}

/** Asks which of the `unclear` ones among a column's `values` mean down: "Does “CRIT” mean that the service was down?" */
function askForMeanings(
  column: Column,
  values: readonly string[],
  unclear: readonly string[],
  answer: string | undefined,
): ImportQuestion {
  const asked = unclear.slice(0, MOST_ASKED)
  const askedText = listText(asked.map(valueText))
  const which = asked.length === values.length ? 'Which of them mean' : `Which of ${askedText} mean`
  const question = `${asked.length === 1 ? `Does ${askedText} mean` : which} that the service was down?`
  const shown = `${quoted(column.name)} has ${listText(firstFew(values.map(valueText), MOST_ASKED))}.`
  return new ImportQuestion(
    'states',
    `${shown} ${question}`,
    meaningChoices(asked, answer),
    withMeaning(answer, asked, ''),
  )
}

/** The words that an answer may have around its values, as in "only CRIT means down". */
const FILLER = ['only', 'just', 'mean', 'means', 'is', 'are', 'it', 'was', 'down', 'of', 'them']

/** The values that a typed answer calls down. Undefined if it says anything else, which might be a "not". */
function valuesCalledDown(text: string, asked: readonly string[]): readonly string[] | undefined {
  const isNamedBy = (words: readonly string[], value: string): boolean =>
    words.every((word) => wordsOf(value).includes(word) || FILLER.includes(word)) &&
    words.some((word) => wordsOf(value).includes(word) && !FILLER.includes(word))
  const named: string[] = []
  for (const part of text.split(/[,;&]| and | or /i).filter((each) => each.trim())) {
    const words = wordsOf(part)
    const exact = asked.filter((value) => wordsOf(value).join() === words.join())
    const fitting = exact.length > 0 ? exact : asked.filter((value) => isNamedBy(words, value))
    const isKnownDown = fitting.length === 0 && words.length === 1 && DOWN.test(words.join())
    if (fitting.length !== 1 && !isKnownDown) return undefined
    named.push(...fitting)
  }
  return named.length > 0 ? named : undefined
}

/** Adds a typed reply, such as "only CRIT" or "both", to the answer so far. Undefined if it isn't an answer. */
function withTypedAnswer(text: string, before: string): string | undefined {
  // The values that are being asked about have an empty meaning, as "warn" has in "crit=down&warn=".
  const asked = [...new URLSearchParams(before)].flatMap(([value, meaning]) => (meaning ? [] : value))
  if (asked.length === 0) return undefined
  const named = valuesCalledDown(text, asked)
  if (named) return withOnlyDown(before, asked, named)
  const reply = wordsOf(text)
    .filter((word) => !FILLER.includes(word))
    .join(' ')
  if (reply === 'all' || reply === 'both') return withMeaning(before, asked, 'down')
  if (reply === 'none' || reply === 'neither') return withMeaning(before, asked, 'up')
  // A plain yes or no only answers a question about one value.
  if (asked.length > 1) return undefined
  if (reply === "wasn't" || reply === 'no') return withMeaning(before, asked, 'up')
  const agrees = text.toLowerCase() === 'yes' || wordsOf(text).join(' ') === 'it was down'
  return agrees ? withMeaning(before, asked, 'down') : undefined
}

export const meanings: ValueKind<string> = { ...note, takesWords: true, complete: withTypedAnswer }
