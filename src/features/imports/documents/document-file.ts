// Tells a document from a file that can be imported.

import { extname } from 'node:path'
import type { TextFile } from '../../../core/context.ts'
import { isWebPage } from '../../../lib/format/decode.ts'
import { hasTimes } from '../../../values/table/columns.ts'
import { findHeader } from '../../../values/table/table.ts'
import { DATA_FILE, isPostmortem, isProse } from '../../incidents/postmortem/parse/postmortem.ts'
import { isCalendarFile, isImportable, isLogFile, isUnknownTable, unsupportedFormat } from '../read/recognise.ts'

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
