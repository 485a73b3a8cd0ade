// Recognises a message that is meant for an import: a pasted table or list of SLOs, or attached files.

import { sloCall } from '../../core/call.ts'
import type { Context, TextFile } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { isWebPage } from '../../lib/format/decode.ts'
import { hasQuestionMark } from '../../lib/format/text.ts'
import { findHeader } from '../../values/table/table.ts'
import { readPastedTimeline } from '../incidents/paste/read.ts'
import { isMostlyTimed, isPostmortem } from '../incidents/postmortem/parse/postmortem.ts'
import { isDocumentFile } from './documents/document-file.ts'
import { definesSlos, isCalendarFile, isImportable, isLogFile, unsupportedFormat } from './read/recognise.ts'
import { ASKS_RECOVERY, ASKS_TO_IMPORT, askedWindow, ONLY_ASKS } from './read/requests.ts'
import { isSloFile } from './read/slo-files.ts'

/** Unless somebody asks for the import, even Nines' own CSV gets a preview. */
const importOf = (text: string | undefined, isAsked: boolean, window?: string): Candidate => ({
  call: sloCall('import', { text, window, as: isAsked ? undefined : 'preview' }),
})

const isTable = ({ text }: TextFile): boolean =>
  isImportable(text) || isLogFile(text) || isCalendarFile(text) || unsupportedFormat(text) !== undefined

const isTimeline = (file: TextFile): boolean =>
  !isTable(file) && !isWebPage(file.name) && !isPostmortem(file) && isMostlyTimed(file.text)

function readFiles(text: string, { files, thread }: Pick<Context, 'files' | 'thread'>): Candidate | undefined {
  const isAsked = ASKS_TO_IMPORT.test(text)
  if (files.length === 1 && files.every(isTimeline)) return undefined
  const hasSlos = files.some((file) => definesSlos(file.text) && !isDocumentFile(file))
  if (hasSlos && (isAsked || !files.some(isDocumentFile))) return importOf(undefined, isAsked, askedWindow(text))
  if (files.some(isDocumentFile)) {
    // In a review's thread, its timeline adds to that review. Anywhere else it would count before anybody has said Yes.
    const isNewOutage = !thread.review && !hasQuestionMark(text) && readPastedTimeline(text, { files }) !== undefined
    const isToLog = text === '' || text.toLowerCase().startsWith('log ') || isNewOutage
    const isMeant = isAsked || (files.every(isPostmortem) && isToLog)
    return isMeant ? { call: sloCall('import', { as: 'documents' }) } : undefined
  }
  return isAsked || (files.some(isTable) && !ASKS_RECOVERY.test(text)) ? importOf(undefined, isAsked) : undefined
}

/** Ask this before `readPastedTimeline`, since a table's rows have times too. */
export function readImport(text: string, context: Pick<Context, 'files' | 'thread'>): Candidate | undefined {
  if (context.files.length > 0) return readFiles(text, context)
  const isAsked = ASKS_TO_IMPORT.test(text)
  if (!text.includes('\n')) return isAsked && ONLY_ASKS.test(text) ? importOf(undefined, true) : undefined
  const paste = isAsked ? text.replace(/^.*?(?:\n|(?=```))/, '') : text
  const unfenced = paste.replace(/^```\w*\n/, '')
  if (!hasQuestionMark(paste) && isLogFile(unfenced)) return importOf(paste, isAsked)
  const isBare = isSloFile(unfenced) || (!hasQuestionMark(paste) && findHeader(unfenced)?.line === 0)
  const window = isAsked && definesSlos(unfenced) ? askedWindow(text.slice(0, -paste.length)) : undefined
  return (isAsked || isBare) && isImportable(unfenced) ? importOf(paste, isAsked, window) : undefined
}
