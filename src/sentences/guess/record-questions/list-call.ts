// Builds the calls that list or export incidents for a question.

import { type Call, sloCall } from '../../../core/call.ts'
import { words } from '../../../lib/search/words.ts'
import { NAME } from '../../../values/slo-names.ts'
import { incidentsCall } from '../../forms/incident-filters.ts'
import type { Query } from './query.ts'
import { subjectIn } from './searched-words.ts'

export function listCall({ message, readerContext, text, named, name, period, followed }: Query): Call | Promise<Call> {
  const { about } = readerContext.thread
  const lastList = about?.form === 'incidents' ? about : undefined
  const ever = /\b(?:ever|all time|on record)\b|\bwhen\b.*\blast\b/i.test(text) ? 'all' : undefined
  const isSearch = period === undefined && words(text).at(-1) === 'before' && message.names.length === 0
  const searched = isSearch && readerContext.slos.length > 0 && subjectIn(text)
  if (searched) return sloCall('similar', { text: searched })
  // A question that has its own subject doesn't go on from the last list.
  const isWhole = words(text).some((word) => ['our', 'we', NAME].includes(word))
  return incidentsCall(message, readerContext, {
    ...followed?.raw,
    name: lastList || /\b(?:it|its|(?:is|was) (?:this|that))\b/i.test(text) ? name : named,
    period: period ?? followed?.raw.period ?? ever ?? (isWhole ? undefined : lastList?.raw.period),
  })
}

export function exportCall({ message, text }: Query): Call {
  // The audit log has no file, and the incidents' mustn't pass for it.
  if (words(text).includes('audit')) return sloCall('audit', { name: message.names[0] })
  return sloCall('export', {
    name: message.names[0],
    as: /csv|spreadsheet|excel/i.test(text) ? 'csv' : /alert|rule|prometheus|openslo|yaml/i.exec(text)?.[0],
  })
}
