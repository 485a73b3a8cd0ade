// Tells from its content whether a file can be imported, and names the formats that only look as if they could.

import { unlessRefused } from '../../../lib/refusal.ts'
import { hasTimes } from '../../../values/table/columns.ts'
import { findHeader, readTable, type Table } from '../../../values/table/table.ts'
import { isJson, readJson } from './json.ts'
import { isSloFile } from './slo-files.ts'
import { isSloTable } from './slo-table.ts'
import { isLog } from './states.ts'
import { withUnnamed } from './unnamed.ts'

export const definesSlos = (text: string): boolean => isSloFile(text) || (!isJson(text) && isSloTable(text))

export const isImportable = (text: string): boolean =>
  definesSlos(text) || isJson(text) || hasTimes(findHeader(text)?.columns ?? [])

/** Whether the text is a monitor's log. This reads the rows too, because the header alone doesn't show that. */
export const isLogFile = (text: string): boolean =>
  unlessRefused(() => isLog(withUnnamed(readTable(text), []))) === true

/** Reads JSON or CSV as a table, or throws a Refusal. With `takesAny`, its columns need no known names. */
export const parseTable = (text: string, takesAny: boolean): Table =>
  isJson(text) ? readJson(text) : readTable(text, takesAny)

/** Whether the text is a table whose column names don't say when an incident started and ended. */
export function isUnknownTable(text: string): boolean {
  const table = definesSlos(text) || unsupportedFormat(text) ? undefined : unlessRefused(() => parseTable(text, true))
  return table !== undefined && table.rows.length > 0 && !hasTimes(table.columns) && !isLog(withUnnamed(table, []))
}

const OTHER_FORMATS: readonly (readonly [mark: RegExp, name: string])[] = [
  [/^[\s[{-]{0,20}"?apiVersion"?: *["']?n9\//m, "a Nobl9 file, which I can't read"],
  [/^\s*(?:<\?xml[^>]*>\s*)?<(?:feed|rss)\b/, "an Atom or RSS feed, which I can't read"],
  [/"dailyMinutesDown"\s*:/, "Upptime's summary, which doesn't say when each outage started"],
]

export const isCalendarFile = (text: string): boolean => text.trimStart().startsWith('BEGIN:VCALENDAR')

/** Names a known format that can't be imported, in words that follow "That's". Undefined for any other text. */
export const unsupportedFormat = (text: string): string | undefined =>
  isSloFile(text) ? undefined : OTHER_FORMATS.find(([mark]) => mark.test(text))?.[1]
