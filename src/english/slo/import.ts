// Recognises a file or a paste that is meant to be imported.

import { sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { TextFile } from '../../declarations/context.ts'
import { hasTimes } from '../../features/slo/import/columns.ts'
import { isImportable, isLogFile, unsupportedFormat } from '../../features/slo/import/recognise.ts'
import { isSloFile } from '../../features/slo/import/slo-files.ts'
import { findHeader } from '../../features/slo/import/table.ts'
import { isPostmortem, isProse } from '../../values/review/document.ts'
import type { Intent } from '../intent.ts'

export { isUnknownTable } from '../../features/slo/import/recognise.ts'

export const ASKS_TO_IMPORT = /^(?:\/\S*slo |(?:please|(?:can|could) you|how (?:do|can) (?:i|we)) )*import\b/i
const ONLY_ASKS =
  /^[a-z ]*import(?: (?:this|these|it|our|my|the|an?|old|incidents|outages|slos|history|csv|file|from \w+))*\W*$/i
/** The calculator for these reads a table's columns by itself. */
const ASKS_RECOVERY = /\bmt(?:t[rdam]|bf)\b|\b(?:mean|median|average) time\b/i

/**
 * A timeline isn't for importing, and neither is a table that comes with another command. With a question it is, because read as
 * sentences its services, shares and planned work would be miscounted.
 */
export function isForImport(file: TextFile, said: string): boolean {
  const { text } = file
  if (said.startsWith('/')) return ASKS_TO_IMPORT.test(said)
  if (isPostmortem(file)) return true
  const isTimeline = /timeline/i.test(said) || /^[^\w\n]{0,4}\d\d?:\d\d/m.test(text)
  if (ASKS_TO_IMPORT.test(said)) return !isTimeline || isImportable(text)
  if (isImportable(text)) return !ASKS_RECOVERY.test(said)
  return !isTimeline && (unsupportedFormat(text) !== undefined || isLogFile(text))
}

const isStory = (file: TextFile): boolean => isProse(file) && !isImportable(file.text) && !findHeader(file.text)

/** A pasted table without the question before or after it, if it has a column that sentences don't. */
function tableBeside(text: string): string | undefined {
  const table = text.replace(/^.*\?.*\n|\n.*\?\W*$/g, '')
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
    if (context.files.some((file) => isPostmortem(file) || isStory(file)))
      return {
        call: sloCall('read-postmortem', { request: isAsked ? 'log it' : asks || /\blog\b/i.test(text) ? text : '' }),
      }
    if (context.files.length > 0 || (isAsked && ONLY_ASKS.test(text))) return found()
    if (!text.includes('\n')) return undefined
    const table = isAsked ? undefined : tableBeside(text)
    if (table) return found(table)
    const paste = isAsked ? text.replace(/^.*?(?:\n|(?=```))/, '') : text
    const isBare = isSloFile(paste) || (!paste.includes('?') && findHeader(paste)?.line === 0)
    return (isAsked || isBare) && isImportable(paste.replace(/^```\w*\n/, '')) ? found(paste) : undefined
  },
}
