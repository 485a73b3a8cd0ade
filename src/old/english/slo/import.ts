// Recognises a file or a paste that is meant to be imported, and an attached log that is meant to be searched for.

import { homeCall, sloCall } from '../../../core/call.ts'
import type { TextFile } from '../../../core/context.ts'
import { tellingLines } from '../../../documents/query.ts'
import { hasQuestionMark, LONGEST_PASTE } from '../../../format/text.ts'
import { isDocumentFile } from '../../../imports/documents/document-file.ts'
import { isCalendarFile, isImportable, isLogFile, unsupportedFormat } from '../../../imports/read/recognise.ts'
import { ASKS_RECOVERY, ASKS_TO_IMPORT, ONLY_ASKS } from '../../../imports/read/requests.ts'
import { isSloFile } from '../../../imports/read/slo-files.ts'
import { isMostlyTimed, isPostmortem, isProse } from '../../../values/postmortem/postmortem.ts'
import { hasTimes } from '../../../values/table/columns.ts'
import { findHeader } from '../../../values/table/table.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Intent } from '../intent.ts'

export { isUnknownTable } from '../../../imports/read/recognise.ts'

const isOnlyTimeline = ({ text }: TextFile, said: string): boolean =>
  text.length <= LONGEST_PASTE && (said.includes('timeline') || isMostlyTimed(text))

/**
 * A timeline isn't for importing, and neither is a table that comes with another command. With a question it is, because read as
 * sentences its services, shares and planned work would be miscounted.
 */
export function isForImport(file: TextFile, said: string): boolean {
  const { text } = file
  if (said.startsWith('/')) return ASKS_TO_IMPORT.test(said)
  if (isPostmortem(file) || isCalendarFile(text)) return true
  const isTimeline = /timeline/i.test(said) || /^[^\w\n]{0,4}\d\d?:\d\d/m.test(text)
  if (ASKS_TO_IMPORT.test(said)) return !isTimeline || isImportable(text) || !isOnlyTimeline(file, said)
  if (isImportable(text)) return !ASKS_RECOVERY.test(said)
  return !isTimeline && (unsupportedFormat(text) !== undefined || isLogFile(text))
}

const LOG_LEVELS = ['DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'level=', '"level":']
const SHORTEST_LOG_LINES = 10

/** Whether a file is a program's log, or some other text that comes with a question and is too long to be part of it. */
export function isForSearch(file: TextFile, said: string): boolean {
  if (said.startsWith('/') || ASKS_TO_IMPORT.test(said) || said.toLowerCase().includes('timeline')) return false
  const rows = file.text.split('\n', 200)
  const hasLevels =
    rows.filter((row) => LOG_LEVELS.some((level) => row.includes(level))).length >=
    Math.max(SHORTEST_LOG_LINES, rows.length / 4)
  const isLong = file.text.length > LONGEST_PASTE
  if (file.name.toLowerCase().endsWith('.log') && (hasLevels || isLong)) return true
  if (isForImport(file, said) || isForImport(file, '')) return false
  return hasLevels || (isLong && hasQuestionMark(said) && !isMostlyTimed(file.text))
}

const isStory = (file: TextFile): boolean => isProse(file) && !isImportable(file.text) && !findHeader(file.text)

/** A pasted table without the question before or after it, if it has a column that sentences don't. */
function tableBeside(text: string): string | undefined {
  const table = text.replace(/^.*\?.*\n|\n.*\?[^\p{L}\p{N}]*$/gu, '')
  const header = table !== text && !ASKS_RECOVERY.test(text) ? findHeader(table) : undefined
  const saysMore = header?.columns.some(({ role }) => role && !['start', 'end', 'note'].includes(role))
  return saysMore && header?.line === 0 && hasTimes(header.columns) ? table : undefined
}

export const IMPORT: Intent = {
  name: 'import',
  stage: 'plain',
  catches: 'import these\nservice,start,minutes\ncheckout,2026-11-20 14:02,47',
  leaves: 'import jobs were down for 47 minutes',
  propose({ text, asks }, { context }) {
    const isAsked = ASKS_TO_IMPORT.test(text)
    // Unless it's asked for, even Nines' own CSV gets a preview.
    const found = (paste?: string): Candidate => {
      const asked = paste !== text && !isAsked && /\d[%.]|\?/.test(text) ? 'yes' : undefined
      return { call: sloCall(isAsked ? 'import' : 'importing', { text: paste, asked }), isCertain: true }
    }
    if (context.files.length > 0 && context.files.every((file) => isForSearch(file, text))) {
      const words = tellingLines(context.files.map((file) => file.text).join('\n'))
      return { call: homeCall('search', { words }), isCertain: true }
    }
    if (isAsked && context.files.some(isDocumentFile))
      return { call: sloCall('import-documents', { request: 'log it' }), isCertain: true }
    if (context.files.some((file) => isPostmortem(file) || isStory(file)))
      return {
        call: sloCall('read-postmortem', { request: asks || /\blog\b/i.test(text) ? text : '' }),
      }
    if (context.files.length > 0 || (isAsked && ONLY_ASKS.test(text))) return found()
    if (!text.includes('\n')) return undefined
    const table = isAsked ? undefined : tableBeside(text)
    if (table) return found(table)
    const paste = isAsked ? text.replace(/^.*?(?:\n|(?=```))/, '') : text
    const isBare = isSloFile(paste) || (!hasQuestionMark(paste) && findHeader(paste)?.line === 0)
    return (isAsked || isBare) && isImportable(paste.replace(/^```\w*\n/, '')) ? found(paste) : undefined
  },
}
