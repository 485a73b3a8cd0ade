// Works out which of the channel's SLOs a row is about.

import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findName, isCalled, isOfService, mentionsIn, nameKey, rivalsFor } from '../../../values/slo-names.ts'
import { type Column, withRole } from '../../../values/table/columns.ts'
import { type Answers, badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { rivalsText } from '../../slos/choose.ts'
import { stripFormulaGuard } from '../export/csv.ts'
import { serviceName } from './columns.ts'
import { type Cell, cellText, DOWN, filledCells, NO, notYesOrNo, type Sheet, UP, YES } from './sheet.ts'

/** Special answers to "which SLO?". They're in capitals, so they can't be mistaken for an SLO's key. */
const ABOVE = 'ABOVE'
const LEAVE_OUT = 'NONE'

/** The SLOs of a row, or the reason why it's left out. */
type SlosOrReason = readonly SloRow[] | string

/** Stands for all services that have no answer of their own. */
const REST = 'rest'

/**
 * For a service with several SLOs, or a table none of whose services has one. Returns a function that gives the SLO which the asker has
 * picked for a service, or none if it's to be left out. That throws an ImportQuestion until they have answered.
 */
function createSloPicker(names: readonly string[], slos: readonly SloRow[], { services }: Answers) {
  const keys = new Set(names.map(nameKey))
  const numbers = new Map([...keys].map((key, at) => [key, String(at)]))
  // It has an SLO's key for each service's number, so that a button stays short.
  const picks = new URLSearchParams(services)
  const answer = (number: string, key: string): string => `${new URLSearchParams([...picks, [number, key]])}`

  function ask(name: string, number: string): ImportQuestion {
    const rivals = rivalsFor(name, slos)
    const choicesOf = (all: readonly SloRow[]) =>
      Object.fromEntries(all.map((slo) => [answer(number, slo.key), slo.name]))
    const whichRival = (): string => `${rivalsText(quoted(name), rivals)} Which should its rows count against?`
    if (rivals.length > 0) return new ImportQuestion('services', whichRival(), choicesOf(rivals))
    // For the services still to come, a button offers the only SLO, or else the one that was picked last.
    const more = keys.size - picks.size - 1
    const likely = slos.length === 1 ? slos[0] : slos.find(({ key }) => key === [...picks.values()].at(-1))
    const others = more > 0 ? ` The file has ${plural(more, 'more such service')}.` : ''
    const question = `There's no SLO called ${quoted(name)} here. Which SLO should its rows count against?${others}`
    return new ImportQuestion('services', question, {
      ...choicesOf(slos),
      ...(keys.size > 1 && { [answer(number, LEAVE_OUT)]: 'Leave them out' }),
      ...(more > 0 && likely && { [answer(REST, likely.key)]: `All others on ${likely.name} too` }),
      ...(more > 0 && picks.size > 0 && { [answer(REST, LEAVE_OUT)]: 'Leave out all others too' }),
    })
  }

  return (name: string): readonly SloRow[] => {
    const number = numbers.get(nameKey(name)) ?? REST
    const picked = picks.get(number) ?? picks.get(REST)
    if (picked === null) throw ask(name, number)
    return slos.filter(({ key }) => key === picked)
  }
}

/**
 * Makes the finder for a row's SLOs, which can throw an ImportQuestion or a Refusal. Call the finder on the rows in their order,
 * because a row may take its service from the row above.
 */
export function createSloFinder(sheet: Sheet, slos: readonly SloRow[]): (row: Row, note: string) => SlosOrReason {
  const { isNinesCsv } = sheet
  const slosCalled = (name: string): readonly SloRow[] => {
    const slo = findName(stripFormulaGuard(name), slos)
    if (rivalsFor(name, slos).length > 0) return picked(name)
    if (slo) return [slo]
    return isNinesCsv ? [] : slosMentionedIn(name.slice(0, 200), slos)
  }
  /** The cells of the best service column. Jira repeats that column for each further value. */
  const serviceCells = (row: Row): readonly Cell[] =>
    sheet.cells(row, 'slo').filter(({ column }, _, [best]) => column.name === best?.column.name)
  const names = new Set(sheet.rows.flatMap((row) => serviceCells(row).map(({ text }) => text)))
  const picked = createSloPicker([...names], slos, sheet.answers)
  const services = new Map([...names].map((name) => [name, slosCalled(name)]))
  const hasKnownService = [...services.values()].some((matches) => matches.length > 0)
  // If the table also has "Checkout" itself, then "Checkout staging" is another service.
  const standsFor = (name: string, slo: SloRow): boolean => isCalled(slo, name) || isOfService(slo, name)
  const keys = new Set([...names].map(nameKey))
  const namedExactly = new Set(
    slos.filter(({ key, service }) => keys.has(key) || (service && keys.has(nameKey(service)))),
  )
  const chosen = slos.filter(({ key }) => key === sheet.answers.name)
  const ask = (why: string, more = {}): ImportQuestion =>
    new ImportQuestion('name', `${why} Which SLO should such rows count against?`, {
      ...Object.fromEntries(slos.map(({ key, name }) => [key, name])),
      ...more,
    })

  // A row without a service only counts against the channel's one SLO if the table has no other services. Otherwise the
  // empty cell may be part of a merged cell that names another service.
  const hasOnlyOneSlo =
    slos.length === 1 && (keys.size <= 1 || [...services.values()].every((matches) => matches.length > 0))
  let above: readonly Cell[] = []

  const hasOnlyTitles = hasOnlyOneSlo && names.size === 0 && !isNinesCsv
  const { isOfMonitors = false, titlesNameServices = false } = hasOnlyTitles ? inspectTitles(sheet, slos) : {}

  const flags = withRole(sheet.columns, 'hit')
  const flagLabels = flags.map(({ name }) => quoted(name))
  const flagNames = listText(flagLabels, 'or')
  for (const column of flags) sheet.used.add(column)
  if (flags.length > 0)
    sheet.assumptions.add(`A 1, a yes or a “down” under ${flagNames} means that this service was hit.`)

  /** The SLOs that a service cell stands for. The preview mentions each that the cell doesn't spell out. */
  function matchSlos({ column, text }: Cell): readonly SloRow[] {
    sheet.used.add(column)
    const listed = [stripFormulaGuard(text), ...text.split(/[,;&+]| and |\.$/)].map(nameKey)
    // If none of the table's services has an SLO, the asker picks one for each.
    const matches =
      hasKnownService || isNinesCsv
        ? (services.get(text) ?? []).filter(
            (slo) => listed.some((name) => standsFor(name, slo)) || !namedExactly.has(slo),
          )
        : picked(text)
    for (const { key, name } of matches)
      if (!listed.includes(key)) sheet.assumptions.add(`I read ${quoted(text)} as ${name}.`)
    return matches
  }

  /** Finds a row's SLOs in a table that has a yes-or-no column for each service. */
  function slosByFlags(row: Row): SlosOrReason {
    const cells = sheet.cells(row, 'hit')
    const odd = cells.find(({ text }) => ![YES, NO, UP, DOWN].some((words) => words.test(text)))
    if (odd) throw notYesOrNo(odd)
    const hit = cells.filter(({ text }) => YES.test(text) || DOWN.test(text))
    const matches = hit.flatMap(({ column }) => slosCalled(serviceName(column)))
    return matches.length > 0 ? matches : `not marked under ${flagNames}`
  }

  function slosByServiceCells(first: Cell, cells: readonly Cell[]): SlosOrReason {
    const matches = new Set(cells.flatMap(matchSlos))
    if (matches.size > 0) return [...matches]
    if (isNinesCsv) throw badFile(`There's no SLO called ${quoted(first.text)} here. Save it first.`)
    return `no SLO called ${quoted(first.text)}`
  }

  /** The only SLO, those that the row's note names, or the one that the asker chose. */
  function slosWithoutService(row: Row, note: string): SlosOrReason {
    const matches = [hasOnlyOneSlo ? slos : slosMentionedIn(note, slos), chosen].find((each) => each.length > 0)
    if (!matches && sheet.answers.name === LEAVE_OUT) return 'no service'
    if (!matches)
      throw ask(`${row.where} names no service.`, {
        ...(names.size > 0 && { [ABOVE]: 'The service above' }),
        ...((names.size > 0 || slos.length > 1) && { [LEAVE_OUT]: 'Leave them out' }),
      })
    const target = hasOnlyOneSlo || matches === chosen ? matches[0]?.name : 'the SLOs that their notes name'
    sheet.assumptions.add(`Rows without a service count against ${target}.`)
    return matches
  }

  const mayBeOtherService = (note: string): boolean =>
    note !== '' &&
    (titlesNameServices || isOfMonitors) &&
    slosMentionedIn(note, slos).length === 0 &&
    chosen.length === 0

  return (row, note) => {
    if (flags.length > 0) return slosByFlags(row)
    const cells = serviceCells(row).length === 0 && sheet.answers.name === ABOVE ? above : serviceCells(row)
    above = cells
    if (cells[0]) return slosByServiceCells(cells[0], cells)
    if (!mayBeOtherService(note)) return slosWithoutService(row, note)
    // If the rows are monitors' and their titles name services, this is surely another service, so nobody is asked.
    if (sheet.answers.name === LEAVE_OUT || (titlesNameServices && isOfMonitors))
      return `no SLO called ${quoted(note)}`
    throw ask(`${row.where} is about ${quoted(note)}, which may be another service.`, {
      [LEAVE_OUT]: 'Leave them out',
    })
  }
}

const slosMentionedIn = (text: string, slos: readonly SloRow[]): readonly SloRow[] => [
  ...new Set(mentionsIn(text, slos).flatMap(({ from, to }) => findName(text.slice(from, to), slos) ?? [])),
]

/** Without a service column, the titles may name the service. If only some name the SLO, the rest may be other monitors. */
function inspectTitles(
  sheet: Sheet,
  slos: readonly SloRow[],
): { isOfMonitors: boolean; titlesNameServices: boolean } {
  const titles = sheet.rows.flatMap((row) => sheet.cells(row, 'note').slice(0, 1))
  // An uptime monitor's export has the monitor's name, and a cause such as "Status 502".
  const hasCauses = withRole(sheet.columns, 'note').some(({ words }) => words === 'cause' || words === 'reason')
  const isOfMonitors = hasCauses && titles.some(({ column }) => column.words === 'name')
  const someNameSlo = titles.some(({ text }) => slosMentionedIn(text, slos).length > 0)
  const titlesNameServices = someNameSlo && (isOfMonitors || !titles.some(({ text }) => tellsOfTrouble(text)))
  return { isOfMonitors, titlesNameServices }
}

/** Whether a title describes an outage, and so isn't just the name of a monitor. */
function tellsOfTrouble(title: string): boolean {
  const { start, noticed } = cuesOf(title)
  return start >= START.fault || noticed || /incident|maintenance/i.test(title)
}

/** A cell with more characters than this is prose, and isn't searched for a list of names. */
const LONGEST_LIST = 300

/** Makes a finder of the SLOs that a row lists outside its service column. It throws an ImportQuestion to ask if they count. */
export function createOtherSloFinder(sheet: Sheet, slos: readonly SloRow[]) {
  const byKey = new Map(slos.map((slo) => [slo.key, slo]))
  function listedSlos(cell: string): SloRow[] {
    const lower = cell.length > LONGEST_LIST ? '' : cell.toLowerCase()
    if (!slos.some(({ name }) => lower.includes(name.toLowerCase()))) return []
    return cell.split(/[,;|]/).flatMap((name) => byKey.get(nameKey(name)) ?? [])
  }
  const listsSlos = (column: Column): boolean =>
    filledCells(sheet, column).some((cell) => listedSlos(cell).length > 0)
  const columns = sheet.columns.filter((column) => (!column.role || column.role === 'slo') && listsSlos(column))
  return (row: Row, counted: readonly SloRow[]): SloRow[] =>
    columns.flatMap((column) => {
      const others = listedSlos(cellText(row, column)).filter((slo) => !counted.includes(slo))
      if (!others[0] || sheet.answers.also === 'no') return []
      const givesFirstSlo = column.role === 'slo' && counted.length === 0
      if (!sheet.answers.also && !givesFirstSlo)
        throw new ImportQuestion(
          'also',
          `${row.where} names ${others[0].name} under ${quoted(column.name)}. Should such rows count against the SLOs there too?`,
          { yes: 'Count them too', no: 'Ignore that column' },
        )
      sheet.used.add(column)
      return others
    })
}
