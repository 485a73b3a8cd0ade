// Turns a monitor's log of ups and downs into outages, and asks whose word counts if several probes disagree.

import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { type Column, hasRole } from '../../../values/table/columns.ts'
import { ImportQuestion, mapRows } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { firstFew } from '../plan.ts'
import { cellText, filledCells, isUncountedDegradation, leaveOut, NO, type Sheet } from './sheet.ts'
import { isPlanned, type States } from './states.ts'

type State = 'up' | 'down' | 'planned'

interface Check {
  readonly row: Row
  readonly at: Ms
  readonly state: State
  readonly monitor: string
  readonly probe: string
}

/** Names of columns that say which monitor a row belongs to. */
const WATCHED = /^(?:(?:monitor|check).?id|group|url|host(?:name)?|site|target|instance|endpoint|env(?:ironment)?)$/i
/** Names of columns that say where a check ran from. */
const PROBES = ['probe', 'prober', 'location', 'region', 'agent', 'checker', 'checkpoint', 'vantage point', 'pop']

/** When a service with several probes is down. The last is for a monitor that runs each check from another place. */
const RULES = { any: 'Any of them says so', all: 'All of them say so', latest: 'The latest check says so' }
type Rule = keyof typeof RULES

/** The columns that together say which monitor a row belongs to. */
function monitorColumns(sheet: Sheet): Column[] {
  // A check that couldn't connect may have no host, and still belongs to its monitor.
  const isOptionalHost = (column: Column): boolean =>
    hasRole(sheet.columns, 'slo') &&
    /^host/i.test(column.name) &&
    filledCells(sheet, column).length < sheet.rows.length
  return sheet.columns.filter(
    (column) => column.role === 'slo' || (WATCHED.test(column.name) && !isOptionalHost(column)),
  )
}

const isProbeColumn = ({ role, words = '' }: Column): boolean =>
  !role && PROBES.some((name) => [name, `${name} id`, `${name} name`].includes(words) || words.endsWith(` ${name}`))

/** The checks of one monitor at which its state changes. With the rule "all", it's only down once every probe fails. */
function changesOfState(checks: readonly Check[], rule: Rule): Check[] {
  const failuresForDown = rule === 'all' ? new Set(checks.map(({ probe }) => probe)).size : 1
  const failing = new Set<string>()
  const changes: Check[] = []
  for (const check of checks) {
    const probe = rule === 'latest' ? '' : check.probe
    const isUp = check.state === 'up'
    if (isUp) failing.delete(probe)
    else failing.add(probe)
    const isServiceDown = failing.size >= failuresForDown
    const isOutvoted = isUp === isServiceDown
    if (!isOutvoted && check.state !== changes.at(-1)?.state) changes.push(check)
  }
  return changes
}

/** A log doesn't say when a maintenance window closed, so an outage that outlasted one would be planned to its end. */
function remarkOnOverruns(changes: readonly Check[], sheet: Sheet): void {
  const isOutsideWindow = ({ row }: Check): boolean => sheet.cells(row, 'planned').some(({ text }) => NO.test(text))
  const overruns = changes.filter(
    (check, at) => changes[at - 1]?.state === 'planned' && check.state === 'up' && isOutsideWindow(check),
  )
  if (overruns[0])
    sheet.remarks.add(
      `${overruns[0].row.where} is up again after the planned work was over. I counted that whole outage as planned, so log any overrun yourself.`,
    )
}

/** Whether a monitor's outages have other times if any probe may say "down" than if all have to. */
function probesDisagree(checks: readonly Check[]): boolean {
  const timesBy = (rule: Rule): string =>
    changesOfState(checks, rule)
      .filter(({ state }, index) => index > 0 || state !== 'up')
      .map(({ at }) => at)
      .join()
  return timesBy('any') !== timesBy('all')
}

/** Settles when a service with several probes is down. Throws an ImportQuestion if that matters and nobody has said. */
function chooseRule(monitors: readonly (readonly Check[])[], { answers, assumptions }: Sheet): Rule {
  const disputed = monitors.find(probesDisagree)
  if (!disputed) return 'any'
  const probes = listText(firstFew([...new Set(disputed.map(({ probe }) => quoted(probe, 30)))]))
  const rule = (Object.keys(RULES) as Rule[]).find((each) => each === answers.probes)
  if (!rule)
    throw new ImportQuestion(
      'probes',
      `The checks from ${probes} don't always agree. When is the service down?`,
      RULES,
    )
  assumptions.add(`With checks from ${probes}, it's down if ${RULES[rule].toLowerCase()}.`)
  return rule
}

/** Finds each outage's end (or null) by the row that begins it. Leaves out rows without a state. Can throw an ImportQuestion. */
export async function findOutageEnds(
  sheet: Sheet,
  { column, meaningOf }: States,
  timeOf: (row: Row) => Ms,
): Promise<Map<Row, Ms | null>> {
  function stateOf(row: Row): State | undefined {
    const meaning = meaningOf(row)
    if (meaning !== 'down') return meaning
    if (isUncountedDegradation(row, row.cells[column.index] ?? '', sheet)) return 'up'
    return isPlanned(row, sheet) ? 'planned' : 'down'
  }
  const watched = monitorColumns(sheet)
  const probes = sheet.columns.filter(isProbeColumn)
  const checks = await mapRows(sheet.rows, (row): Check[] => {
    const state = stateOf(row)
    if (!state) return leaveOut(row, `marked ${quoted(row.cells[column.index] ?? '')}`, sheet)
    const monitor = watched.map(({ index }) => nameKey(row.cells[index] ?? '')).join('\t')
    const probe = probes.map((each) => cellText(row, each).toLowerCase()).join(' ')
    return [{ row, at: timeOf(row), state, monitor, probe }]
  })
  // Within one minute or second, only the file's order says what came first.
  if ((checks[0]?.at ?? 0) > (checks.at(-1)?.at ?? 0)) checks.reverse()
  checks.sort((a, b) => a.at - b.at)
  const monitors = [...Map.groupBy(checks, ({ monitor }) => monitor).values()]
  for (const each of [column, ...watched, ...probes]) sheet.used.add(each)
  const same = watched.length > 0 ? ` with the same ${listText(watched.map(({ name }) => quoted(name)))}` : ''
  sheet.assumptions.add(`An outage runs from a row that says down to the next one${same} that says up.`)
  const rule = chooseRule(monitors, sheet)
  const ends = new Map<Row, Ms | null>()
  for (const monitor of monitors) {
    const changes = changesOfState(monitor, rule)
    remarkOnOverruns(changes, sheet)
    for (const [index, { row, state }] of changes.entries())
      if (state !== 'up') ends.set(row, changes[index + 1]?.at ?? null)
  }
  return ends
}
