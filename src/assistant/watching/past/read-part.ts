// Has the model read one part of the past, and saves it. That may add to the record, but only changes what this same backfill has found.

import type { Model } from '../../../core/services/model.ts'
import { allReminded } from '../../../features/incidents/actions/reminders/schedule.ts'
import type { Finding } from '../../../features/incidents/findings/finding.ts'
import { FIELDS } from '../../../features/record/entry-kinds.ts'
import { openReader } from '../../../features/record/reader.ts'
import { readingOf } from '../../../store/entries.ts'
import type { PastOrder } from '../../../store/queries/past-readings.ts'
import type { AuditEntry, Entry, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { PastObstacle, PastReadingRow } from '../../../store/schema-watches.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { RelevantRecord } from '../../messages/load-record.ts'
import type { Findings, MessageItem, Messages } from '../../messages/reading/items.ts'
import { saveReading, toFindings } from '../../messages/save.ts'
import { asGreeting, delayOf, MOST_STRIKES, NOT_ASKED, noteUnreadable, Overtaken, withCheck } from '../failures.ts'
import { entriesForModel, findInChannel } from '../read-part.ts'
import type { Scope, Watched } from '../scope.ts'
import type { Delay } from '../watch.ts'
import { loadWatchSetting, needsYes, type WatchSetting } from '../watch-setting.ts'
import { obstacleTo } from './sources.ts'
import { type PastPart, readableOf, type Survey } from './survey.ts'

/** What a replica has in memory of a channel's backfill. After a restart it's all built again from the stored row. */
export interface Run {
  reading: PastReadingRow
  survey?: Survey
  part?: PastPart | undefined
  /** The most characters of the next part. It's halved while the model fails on a part's messages. */
  space: number
  /** The end of the last part that the model has failed on. */
  failedUntil: Ms
  /** How often in a row the model has failed on a single message. */
  modelStrikes: number
  /** How often in a row the platform has failed on it. */
  platformStrikes: number
  /** False if another replica is at it. */
  takeLease(): Promise<boolean>
}

/** Throws an Overtaken if the reading has been stopped, or another replica has it. */
export async function checkRunning({ reading, takeLease }: Run, scope: Scope): Promise<void> {
  const stored = (await takeLease()) ? await scope.pastReadings.find(reading) : undefined
  const isSame = stored?.orderedAt === reading.orderedAt && stored.readUntil === reading.readUntil
  if (!isSame || stored.state !== 'running') throw new Overtaken()
}

/** Stores a backfill's progress, and updates `run` with it. Throws an Overtaken if the backfill has been stopped. */
export async function advance(run: Run, to: Partial<PastReadingRow>, { pastReadings }: Scope): Promise<void> {
  if (!(await pastReadings.advance(run.reading, to))) throw new Overtaken()
  run.reading = { ...run.reading, ...to }
}

export const giveUp = (run: Run, obstacle: PastObstacle, scope: Scope): Promise<void> =>
  advance(run, { state: 'stopped', obstacle }, scope)

/** Whether an incident was reported before a reading of the past was ordered, and only saved after that. */
export function isFromPast(
  { id, toldAt }: Incident,
  entries: readonly AuditEntry[],
  { orderedAt }: PastOrder,
): boolean {
  return toldAt < orderedAt && entries.every(({ incident, at }) => incident !== id || at >= orderedAt)
}

/** Marks a finding as the backfill's, or drops it if it would change what is newer. Nobody is reminded of an action, whose day has mostly passed. */
function asPast(finding: Finding, record: RelevantRecord, order: PastOrder): Finding[] {
  if (finding.kind === 'figures') return isFromPast(finding.incident, record.auditEntries, order) ? [finding] : []
  if (finding.kind !== 'line') return [finding]
  const { known, values, review } = finding
  // Whoever closed an action knew more than the messages from before that.
  const reopens = known?.isDone && values.isDone === false
  // A backfill may only change an entry that a backfill has made.
  if (known) return readingOf(known).past && !reopens ? [finding] : []
  // The latest title or time of detection counts, and later messages knew more.
  const isSet = (entry: Entry): boolean =>
    entry.review === review && entry.kind === values.kind && !readingOf(entry).past
  if (FIELDS.includes(values.kind) && record.entries.some(isSet)) return []
  const isAdded = record.incidents.some(
    (incident) => incident.review === review && !isFromPast(incident, record.auditEntries, order),
  )
  const marked = { ...readingOf({ reading: values.reading ?? null }), past: isAdded ? 'added' : 'found' }
  const remindedOf = values.due ? allReminded(values.due) : null
  return [{ ...finding, values: { ...values, reading: JSON.stringify(marked), remindedOf } }]
}

/** The finished actions that the model isn't shown, because they're another channel's. It would find them again, as open. */
async function loadUnseenDone({ record, reader }: WatchSetting, scope: Watched): Promise<Entry[]> {
  const { queries, workspace } = reader
  const review = record.incidents.map((incident) => incident.review)
  const done = await queries.find('line', { workspace, review, kind: 'action', isDone: true })
  const seen = new Set((await entriesForModel(record.entries, scope)).map(({ id }) => id))
  return done.filter(({ id }) => !seen.has(id))
}

/** Saves what the model has found in old messages, apart from what needs a Yes and actions that may be done already. */
async function savePast(read: Findings, messages: Messages, run: Run, scope: Watched): Promise<void> {
  if (read.outages.length + read.entries.length === 0) return
  await saveReading(await openReader(scope.context), async () => {
    await checkRunning(run, scope)
    const setting = await loadWatchSetting(scope, messages, [])
    const { record, reader } = setting
    const settled = new Set<string | undefined>((await loadUnseenDone(setting, scope)).map(({ review }) => review))
    const mayBeDone = (found: Finding): boolean =>
      found.kind === 'line' && found.values.kind === 'action' && settled.has(found.review)
    const findings = toFindings(read, setting).findings.filter(
      (finding) => !needsYes(finding, reader) && !mayBeDone(finding),
    )
    return { findings: findings.flatMap((finding) => asPast(finding, record, run.reading)), reader }
  })
}

/** Throws an Overtaken unless all that the model is given may still be read. */
async function checkPart(part: PastPart, shown: readonly MessageItem[], run: Run, scope: Watched): Promise<void> {
  const obstacle = await obstacleTo(run.reading, scope)
  if (obstacle) await giveUp(run, obstacle, scope)
  if (obstacle || (await readableOf(part, scope)).length < shown.length) throw new Overtaken()
  await checkRunning(run, scope)
}

/** Halves the next part after the model has failed on this one alone. A single message that keeps failing is skipped. */
async function narrowDown(
  { stubs, until }: PastPart,
  fresh: readonly MessageItem[],
  run: Run,
  scope: Watched,
): Promise<void> {
  run.space = stubs.reduce((sum, { size }) => sum + size, 0) / 2
  run.modelStrikes = stubs.every(({ at }) => at === until) ? run.modelStrikes + 1 : 0
  if (run.modelStrikes < MOST_STRIKES) return
  for (const message of fresh) await noteUnreadable(message, scope)
  await advance(run, { readUntil: until, skipped: run.reading.skipped + 1 }, scope)
  run.modelStrikes = 0
  run.space = Infinity
}

/** Has the model read a part, saves the findings and moves the backfill on. Resolves to why it has to wait, if it does. */
export async function readPastPart(
  part: PastPart,
  model: Model,
  run: Run,
  scope: Watched,
): Promise<Delay | undefined> {
  const { reading } = run
  const readable = part.unsaved?.readable ?? (await readableOf(part, scope))
  const { earlier = [], fresh = [] } = Object.groupBy(readable, ({ at }) =>
    at > reading.readUntil ? 'fresh' : 'earlier',
  )
  const check = (): Promise<void> => checkPart(part, readable, run, scope)
  async function findIn(
    fresh: readonly MessageItem[],
    earlier: readonly MessageItem[],
  ): Promise<Findings | undefined> {
    if (fresh.length === 0) return { outages: [], entries: [] }
    // Later outages would crowd those out of the request that these messages are about.
    const about = { reviews: [], until: part.until + DAY_MS }
    return findInChannel({ earlier, fresh }, about, withCheck(model, check), scope)
  }

  // A failure is only the part's fault if the model has just taken the same request without its messages.
  const isSuspect = reading.readUntil < run.failedUntil
  if (isSuspect && !part.unsaved && !(await findIn(asGreeting(fresh), []))) return delayOf(model)
  const findings = part.unsaved?.findings ?? (await findIn(fresh, earlier))
  if (!findings) {
    // The request never reached the model, so the part isn't to blame.
    if (NOT_ASKED.includes(model.failure() ?? '')) return delayOf(model)
    run.failedUntil = part.until
    // After a first failure, the part is just tried again later. After a second, it's narrowed down.
    if (!isSuspect) return delayOf(model)
    await narrowDown(part, fresh, run, scope)
    return undefined
  }
  const count = new Set(fresh.map(({ at, author }) => `${at} ${author}`)).size
  const to = { readUntil: part.until, messages: reading.messages + count }
  await check().catch((error: unknown) => {
    // The reading is paid for, so a failure of the platform only puts off saving it.
    if (!(error instanceof Overtaken)) run.part = { ...part, unsaved: { findings, readable } }
    throw error
  })
  await savePast(findings, { earlier, fresh }, run, scope)
  await advance(run, to, scope)
  run.modelStrikes = 0
  // The stretch that failed has been read, so parts may have their full size again.
  if (part.until >= run.failedUntil) run.space = Infinity
  return undefined
}
