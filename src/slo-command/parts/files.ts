// What /slo has for imports and exports.

import { exportAnswer, importAnswer } from '../../imports/answers.ts'
import { importDocuments } from '../../imports/documents/import.ts'
import { logDocument } from '../../imports/documents/log.ts'
import { exportFiles } from '../../imports/export.ts'
import { importFile, importing, previewImport } from '../../imports/import.ts'
import { importReceipt, unimportReceipt } from '../../imports/receipts.ts'
import { keepTimeline } from '../../incidents/paste/keep.ts'
import { pick } from '../../incidents/paste/next-question.ts'
import type { SloPart } from './part.ts'

export const files: SloPart = {
  subcommands: {
    export: exportFiles,
    import: importFile,
    importing,
    'import-preview': previewImport,
    'import-documents': importDocuments,
    'log-document': logDocument,
    timeline: keepTimeline,
    pick,
  },
  answers: [exportAnswer, importAnswer],
  receipts: { import: importReceipt, unimport: unimportReceipt },
}
