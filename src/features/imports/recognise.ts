// Tells what kind of file a text is, and whether a message is meant for an import: a pasted table or list of SLOs, or attached files.

import { extname } from 'node:path'
import { sloCall } from '../../core/call.ts'
import type { Context, TextFile } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { isWebPage } from '../../lib/format/decode.ts'
import { hasQuestionMark } from '../../lib/format/text.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { hasAnyOf, words } from '../../lib/search/words.ts'
import { hasTimes } from '../../values/table/columns.ts'
import { findHeader, readTable, type Table } from '../../values/table/table.ts'
import { readPastedTimeline } from '../incidents/paste/read.ts'
import { DATA_FILE, isMostlyTimed, isPostmortem, isProse } from '../incidents/postmortem/parse/postmortem.ts'
import { windowIn } from '../slos/definition.ts'
import { withUnnamed } from './read/columns.ts'
import { isJson, readJson } from './read/json.ts'
import { isLog } from './read/sheet.ts'
import { isSloTable } from './slos/table.ts'
import { isSloFile } from './slos/yaml.ts'

export const definesSlos = (text: string): boolean => isSloFile(text) || (!isJson(text) && isSloTable(text))

const isImportable = (text: string): boolean =>
  definesSlos(text) || isJson(text) || hasTimes(findHeader(text)?.columns ?? [])

/** Whether the text is a monitor's log. This reads the rows too, because the header alone doesn't show that. */
const isLogFile = (text: string): boolean => unlessRefused(() => isLog(withUnnamed(readTable(text), []))) === true

/** Reads JSON or CSV as a table, or throws a Refusal. With `takesAny`, its columns need no known names. */
export const parseTable = (text: string, takesAny: boolean): Table =>
  isJson(text) ? readJson(text) : readTable(text, takesAny)

/** Whether the text is a table whose column names don't say when an incident started and ended. */
function isUnknownTable(text: string): boolean {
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

/** Whether a file is text to keep whole, and not a table or a list of SLOs. */
export function isDocumentFile(file: TextFile): boolean {
  const { name, text } = file
  if (DATA_FILE.test(name) || isCalendarFile(text)) return false
  if (isWebPage(name) || isPostmortem(file)) return true
  // A runbook may well have an SLO as an example.
  const isMarkdown = ['.md', '.mdx', '.qmd', '.markdown', '.erb'].includes(extname(name).toLowerCase())
  if (isMarkdown && isProse(file) && !hasTimes(findHeader(text)?.columns ?? [])) return true
  if (isImportable(text) || unsupportedFormat(text) || isLogFile(text)) return false
  return isMarkdown || isProse(file) || !(findHeader(text) || isUnknownTable(text))
}

const ASKS_TO_IMPORT = /^(?:\/\S*slo |(?:please|(?:can|could) you|how (?:do|can) (?:i|we)) )*import\b/i
const ONLY_ASKS =
  /^[a-z ]*import(?: (?:this|these|it|our|my|the|an?|old|incidents|outages|slos|history|csv|file|from \w+))*\W*$/i
/** The calculator for these reads a table's columns by itself. */
const ASKS_RECOVERY = /\bmt(?:t[rdam]|bf)\b|\b(?:mean|median|average) time\b/i

/** The window in the words beside a file of SLOs. A length in other talk, as in "I'll check them in 3 days", is none. */
export function askedWindow(text: string): string | undefined {
  const window = windowIn(text)
  const saysNothingElse = words(text).every((word) =>
    ['import', 'this', 'these', ...words(window ?? '')].includes(word),
  )
  const callsItWindow = hasAnyOf(words(text), ['window', 'windows', 'rolling', 'calendar', 'over'])
  return saysNothingElse || callsItWindow ? window : undefined
}

/** The call that imports a text. Unless somebody has asked for the import, even Nines' own CSV gets a preview. */
const importCandidate = (text: string | undefined, isAsked: boolean, window?: string): Candidate => ({
  call: sloCall('import', { text, window, as: isAsked ? undefined : 'preview' }),
})

const isMeantAsData = ({ text }: TextFile): boolean =>
  isImportable(text) || isLogFile(text) || isCalendarFile(text) || unsupportedFormat(text) !== undefined

const isTimeline = (file: TextFile): boolean =>
  !isMeantAsData(file) && !isWebPage(file.name) && !isPostmortem(file) && isMostlyTimed(file.text)

/** The import that a message's attached files are meant for, if any. */
function importOfFiles(text: string, { files, thread }: Pick<Context, 'files' | 'thread'>): Candidate | undefined {
  const isAsked = ASKS_TO_IMPORT.test(text)
  // A single timeline is left to `readPastedTimeline`.
  if (files.length === 1 && files.every(isTimeline)) return undefined
  const hasSlos = files.some((file) => definesSlos(file.text) && !isDocumentFile(file))
  if (hasSlos && (isAsked || !files.some(isDocumentFile)))
    return importCandidate(undefined, isAsked, askedWindow(text))
  if (files.some(isDocumentFile)) {
    // In a review's thread, its timeline adds to that review. Anywhere else it would count before anybody has said Yes.
    const isNewOutage = !thread.review && !hasQuestionMark(text) && readPastedTimeline(text, { files }) !== undefined
    const isToLog = text === '' || text.toLowerCase().startsWith('log ') || isNewOutage
    const isMeant = isAsked || (files.every(isPostmortem) && isToLog)
    return isMeant ? { call: sloCall('import', { as: 'documents' }) } : undefined
  }
  return isAsked || (files.some(isMeantAsData) && !ASKS_RECOVERY.test(text))
    ? importCandidate(undefined, isAsked)
    : undefined
}

/** The import that a message is meant for, if any. Ask this before `readPastedTimeline`, since a table's rows have times too. */
export function readImport(text: string, context: Pick<Context, 'files' | 'thread'>): Candidate | undefined {
  if (context.files.length > 0) return importOfFiles(text, context)
  const isAsked = ASKS_TO_IMPORT.test(text)
  // One line holds no table, so it only counts as a bare request, such as "import our incidents".
  if (!text.includes('\n')) return isAsked && ONLY_ASKS.test(text) ? importCandidate(undefined, true) : undefined
  // This takes off the request, up to the end of its line or the start of a code block.
  const paste = isAsked ? text.replace(/^.*?(?:\n|(?=```))/, '') : text
  const unfenced = paste.replace(/^```\w*\n/, '')
  if (!hasQuestionMark(paste) && isLogFile(unfenced)) return importCandidate(paste, isAsked)
  // Without a request, a paste has to be only data: a file of SLOs, or a table that starts with its header and asks nothing.
  const isOnlyData = isSloFile(unfenced) || (!hasQuestionMark(paste) && findHeader(unfenced)?.line === 0)
  const window = isAsked && definesSlos(unfenced) ? askedWindow(text.slice(0, -paste.length)) : undefined
  return (isAsked || isOnlyData) && isImportable(unfenced) ? importCandidate(paste, isAsked, window) : undefined
}
