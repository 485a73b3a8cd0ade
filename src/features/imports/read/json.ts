// Turns a JSON list of incidents into a table, so that its keys are read like the columns of a CSV file.

import { mapFields } from '../../../store/incident-fields.ts'
import { printPhases } from '../../../values/outage/options.ts'
import { type Column, hasTimes, recogniseColumn } from '../../../values/table/columns.ts'
import { badFile, MOST_ROWS, tooManyRows } from '../../../values/table/problems.ts'
import { type Table, trimCell } from '../../../values/table/table.ts'
import { type IncidentJson, incidentFields } from '../../record/describe.ts'

type Fields = Readonly<Record<string, unknown>>
type NamedText = readonly [column: string, text: string]

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const isJson = (text: string): boolean => /^\s*(?:\{\s*["}]|\[\s*[{\]])/.test(text)

/** The keys under which tools nest more of the incident's own fields. */
const WRAPPERS = ['attributes', 'fields', 'labels', 'annotations', 'properties', 'timestamps']
/** How deep lists and values are looked for. */
const DEPTH = 3
const MOST_COLUMNS = 200
/** The most objects and lists in a file. An empty one takes 3 bytes there and 60 in memory, so they're counted before parsing. */
const MOST_NESTED = 15 * MOST_ROWS

const tooManyKeys = (): Error =>
  badFile(`That JSON has over ${MOST_COLUMNS} different keys, which is too many for a list of incidents.`)

/** The text under the first of these keys, at the highest level that has one. The order of the file's keys doesn't matter. */
function textUnder(value: unknown, keys: readonly string[]): string | undefined {
  let level = [value].filter(isFields)
  for (let depth = 0; depth < DEPTH; depth++) {
    const found = keys.flatMap((key) => level.map((each) => each[key])).find((each) => typeof each === 'string')
    if (found !== undefined) return found
    level = level.flatMap((each) => Object.values(each)).filter(isFields)
  }
  return undefined
}

/** The text for a value's cell. An object such as {"name": "checkout"} gives its name. */
function displayText(value: unknown): string {
  if (typeof value !== 'object') return String(value)
  const { value: listed, $date } = (value ?? {}) as Fields
  if (Array.isArray(listed)) return listed.filter((each) => typeof each === 'string').join(', ')
  return textUnder(value, ['name', 'summary', 'title', 'value', 'type']) ?? (typeof $date === 'string' ? $date : '')
}

/** Whether a nested object holds a start and an end, as in `"impact": {"start": ..., "end": ...}`. */
const hasStartAndEnd = (value: Fields): boolean =>
  ['start', 'end'].every((role) => Object.keys(value).some((key) => recogniseColumn(key, 0).role === role)) &&
  !displayText(value)

/** Flattens an item into cells. A nested object becomes its name, and each named value in a list, such as "Impact started", a column. */
function cellsOf(item: Fields, depth = DEPTH): NamedText[] {
  if (Object.keys(item).length > MOST_ROWS) throw tooManyKeys()
  return Object.entries(item).flatMap(([key, value]): NamedText[] => {
    const isWrapper = isFields(value) && (WRAPPERS.includes(key) || hasStartAndEnd(value))
    if (isWrapper && depth > 0) return cellsOf(value, depth - 1)
    if (!Array.isArray(value)) return [[key, displayText(value)]]
    const named = value.flatMap((each): NamedText[] => {
      const text = textUnder(each, ['value', 'occurred_at'])
      return text !== undefined && recogniseColumn(displayText(each), 0).role ? [[displayText(each), text]] : []
    })
    return named.length > 0 ? named : [[key, value.map(displayText).join(', ')]]
  })
}

function hasEnd(item: Fields): boolean {
  const columns = cellsOf(item).map(([name], at) => recogniseColumn(name, at))
  return hasTimes(columns.filter(({ role }) => role !== 'updated'))
}

interface List {
  readonly key: string | undefined
  readonly items: readonly Fields[]
}

/** The named checks of a monitor such as Gatus. Its `results` are only the last few, so its `events` are read too. */
function monitorChecks(monitor: unknown): readonly Fields[] | undefined {
  if (!isFields(monitor) || typeof monitor.name !== 'string') return undefined
  const listed = (key: string): Fields[] => [monitor[key]].flat().filter(isFields)
  const checks = [
    ...listed('events').flatMap(({ type, timestamp }) =>
      type === 'HEALTHY' || type === 'UNHEALTHY' ? { success: type === 'HEALTHY', timestamp } : [],
    ),
    ...listed('results').filter(({ success, timestamp }) => typeof success === 'boolean' && timestamp !== undefined),
  ]
  const { name, group } = monitor
  return checks.length > 0 ? checks.map((check) => ({ ...check, name, ...(group ? { group } : {}) })) : undefined
}

/** Finds the lists in a JSON value that may hold incidents or a monitor's checks, each with the key that it's under. */
function findLists(value: unknown, key?: string, depth = DEPTH): List[] {
  if (isFields(value) && Object.keys(value).length > MOST_ROWS) throw tooManyRows()
  const children = isFields(value) ? Object.values(value) : []
  const monitors = Array.isArray(value) ? value : [value, ...children]
  const checks = monitors.flatMap((each) => monitorChecks(each) ?? [])
  if (checks.length > 0) return [{ key, items: checks }]
  if (Array.isArray(value)) return [{ key, items: value.filter(isFields) }]
  if (!isFields(value) || depth === 0) return []
  const inner = Object.entries(value).flatMap(([name, each]) => findLists(each, name, depth - 1))
  // An object with an incident's times is one itself, unless a list inside it holds the incidents.
  return !inner.some(holdsIncidents) && hasEnd(value) ? [{ key, items: [value] }] : inner
}

const holdsIncidents = ({ items }: List): boolean => items.slice(0, 100).some(hasEnd)

function parseJsonOrJsonLines(text: string): unknown {
  for (const json of [text, `[${text.trim().replace(/\}\s*\n\s*\{/g, '},{')}]`]) {
    try {
      return JSON.parse(json)
    } catch {
      // The second try reads the text as one JSON object on each line.
    }
  }
  throw badFile("That isn't valid JSON. Check for a missing end, a comment or a comma too many.")
}

/** Statuspage has the time at which a fix was in. The incident is often only resolved on the next working day. */
const FIXED_AT = 'monitoring_at'
const STILL_FAILING = ['investigating', 'identified']

/** Drops Statuspage's time of the fix if the incident was only posted then, or went on afterwards. */
function withLastingFix(item: Fields): Fields {
  if (!item[FIXED_AT]) return item
  const updates = [item.incident_updates].flat().filter(isFields)
  const failing = updates.filter(({ status }) => STILL_FAILING.includes(String(status)))
  const times = [item.started_at ?? item.created_at, ...failing.map((each) => each.display_at ?? each.created_at)]
  const fixedAt = Date.parse(String(item[FIXED_AT]))
  const isEnd = times.every((time) => fixedAt - Date.parse(String(time)) >= 60_000)
  return isEnd ? item : { ...item, [FIXED_AT]: null }
}

const toColumn = (name: string, index: number): Column => ({
  ...recogniseColumn(name === FIXED_AT ? 'fixed' : name, index),
  name,
})

/** Reads a JSON file of incidents as a table. Throws a Refusal if the JSON is invalid or too large. */
export function readJson(text: string): Table {
  if (text.split(/[[{]/, MOST_NESTED + 2).length > MOST_NESTED + 1)
    throw badFile('I can import at most 20,000 rows, with 300,000 objects and lists in all. Split the file.')
  const lists = findLists(parseJsonOrJsonLines(text))
  const ofIncidents = lists.filter(holdsIncidents)
  const chosen = ofIncidents.length > 0 ? ofIncidents : lists.filter((list) => list.items.length > 0).slice(0, 1)
  const items = chosen.flatMap((list) => list.items.map((item) => ({ item, key: list.key })))
  if (items.length > MOST_ROWS) throw tooManyRows()
  const records = items.map(({ item }) => new Map(cellsOf(withLastingFix(withOwnColumns(item)))))
  const names = [...new Set(records.flatMap((record) => [...record.keys()]))]
  if (names.length > MOST_COLUMNS) throw tooManyKeys()
  return {
    columns: names.map(toColumn),
    rows: records.map((record, at) => ({
      where: `Item ${at + 1}`,
      cells: names.map((name) => trimCell(record.get(name) ?? '')),
      heading: items[at]?.key,
    })),
    title: '',
    hasDecimalPoints: true,
  }
}

const ownIncident = incidentFields.loose()

/** Writes the phases of an incident in Nines' JSON as its CSV has them. Empty for a single phase. */
function phasesText({ phases = [] }: IncidentJson): string {
  if (phases.length < 2) return ''
  const outages = phases.map(({ from, to, share }, at) => ({
    from: Date.parse(from),
    seconds: (Date.parse(to ?? from) - Date.parse(from)) / 1000,
    ...(share < 1 && { percent: 100 * share }),
    ...(to === undefined && { running: true as const }),
    ...(at > 0 && { continues: true as const }),
  }))
  return outages.every(({ seconds }) => seconds >= 0) ? printPhases(outages) : ''
}

/** Gives an incident of Nines' own JSON the columns of its CSV, so both come back the same. Any other item stays. */
function withOwnColumns(item: Fields): Fields {
  const { data } = ownIncident.safeParse(item)
  if (!data) return item
  const { name, from, to, seconds, share, note, planned, excluded, running, unconfirmed } = data
  return {
    slo: name,
    from: from ?? '',
    to: to ?? '',
    seconds: running ? '' : seconds,
    share,
    planned: planned ? 'yes' : 'no',
    note,
    phases: phasesText(data),
    ...mapFields((field) => data[field] ?? ''),
    failed: data.failed ?? '',
    counted_in: data.countedIn ?? '',
    ...(excluded && { excluded: 'yes' }),
    // An import logs its rows, so this one is left out.
    ...(unconfirmed && { counts: 'no' }),
  }
}
