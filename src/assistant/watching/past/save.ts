// Saves what a part of the past has told of. That may add to the record, but only changes what this same order has found.

import { allReminded } from '../../../features/incidents/actions/reminders/schedule.ts'
import type { Finding } from '../../../features/incidents/findings/finding.ts'
import { FIELDS } from '../../../features/record/entry-kinds.ts'
import { openReader } from '../../../features/record/reader.ts'
import { readingOf } from '../../../store/entry-sources.ts'
import type { PastOrder } from '../../../store/past-readings.ts'
import type { AuditEntry, Entry, Incident } from '../../../store/record.ts'
import { type Messages, saveReading, toFindings } from '../../messages/keep-reading.ts'
import type { RelevantRecord } from '../../messages/load-record.ts'
import type { Findings } from '../../messages/reading/items.ts'
import { entriesForModel } from '../read-part.ts'
import type { Watched } from '../scope.ts'
import { loadWatchSetting, needsYes, type WatchSetting } from '../watch-setting.ts'
import { checkRunning, type Run } from './run.ts'

/** Whether an incident was reported before a reading of the past was ordered, and only saved after that. */
export function isFromPast(
  { id, toldAt }: Incident,
  entries: readonly AuditEntry[],
  { orderedAt }: PastOrder,
): boolean {
  return toldAt < orderedAt && entries.every(({ incident, at }) => incident !== id || at >= orderedAt)
}

/** Nobody is reminded of an action from past messages, whose day has mostly passed. */
function asPast(finding: Finding, record: RelevantRecord, order: PastOrder): Finding[] {
  if (finding.kind === 'figures') return isFromPast(finding.incident, record.auditEntries, order) ? [finding] : []
  if (finding.kind !== 'line') return [finding]
  const { known, values, review } = finding
  // Whoever closed an action knew more than the talk from before that.
  const reopens = known?.isDone && values.isDone === false
  if (known) return readingOf(known).past && !reopens ? [finding] : []
  // The latest title or time of detection counts, and later messages knew more.
  const isSet = (entry: Entry): boolean =>
    entry.review === review && entry.kind === values.kind && !readingOf(entry).past
  if (FIELDS.includes(values.kind) && record.entries.some(isSet)) return []
  const isAdded = record.incidents.some(
    (each) => each.review === review && !isFromPast(each, record.auditEntries, order),
  )
  const marked = { ...readingOf({ reading: values.reading ?? null }), past: isAdded ? 'added' : 'found' }
  return [
    {
      ...finding,
      values: { ...values, reading: JSON.stringify(marked), remindedOf: values.due ? allReminded(values.due) : null },
    },
  ]
}

/** The actions that are done, of which the model can't know because they're another channel's. It would find them again, as open. */
async function loadUnseenDone({ record, reader }: WatchSetting, scope: Watched): Promise<Entry[]> {
  const { queries, workspace } = reader
  const review = record.incidents.map((each) => each.review)
  const done = await queries.find('line', { workspace, review, kind: 'action', isDone: true })
  const seen = new Set((await entriesForModel(record.entries, scope)).map(({ id }) => id))
  return done.filter(({ id }) => !seen.has(id))
}

export async function savePast(read: Findings, messages: Messages, run: Run, scope: Watched): Promise<void> {
  if (read.outages.length + read.entries.length === 0) return
  await saveReading(await openReader(scope.context), async () => {
    await checkRunning(run, scope)
    const setting = await loadWatchSetting(scope, messages, [])
    const { record, reader } = setting
    const settled = new Set<string | undefined>((await loadUnseenDone(setting, scope)).map(({ review }) => review))
    const mayBeDone = (found: Finding): boolean =>
      found.kind === 'line' && found.values.kind === 'action' && settled.has(found.review)
    const findings = toFindings(read, setting).findings.filter((each) => !needsYes(each, reader) && !mayBeDone(each))
    return { findings: findings.flatMap((each) => asPast(each, record, run.reading)), reader }
  })
}
