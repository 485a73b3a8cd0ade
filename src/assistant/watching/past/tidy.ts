// The buttons of a reading's message: stop it, close the old actions that it has found, and remove what nobody has touched.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import type { Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { saveChange } from '../../../features/record/change.ts'
import { findEntries, openReader, type Reader } from '../../../features/record/reader.ts'
import { changed } from '../../../features/record/rows.ts'
import { checkDecider } from '../../../features/slos/choose.ts'
import { oneOf, words } from '../../../features/slos/options.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { isAsRead, readingOf, sourcesOf } from '../../../store/entries.ts'
import { isRunning, storedPastReadings } from '../../../store/queries/past-readings.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { PastReadingRow } from '../../../store/schema-watches.ts'
import { DAY_MS } from '../../../values/time.ts'
import { closedValues } from '../../messages/entry-findings.ts'
import { doneReply } from '../status.ts'
import { deleteUntouched, findFoundByModel, findOwnUntouched, findUntouched } from '../turn-off.ts'
import { isFromPast } from './read-part.ts'

/** Those of one order. */
export type Readings = readonly [PastReadingRow, ...PastReadingRow[]]

export const OLD_DAYS = 30

const isUntouched = (entry: Entry): boolean => readingOf(entry).past !== undefined && isAsRead(entry)

export const isOld = (action: Entry, now: Ms): boolean =>
  sourcesOf(action).every(({ at }) => now - at > OLD_DAYS * DAY_MS)

/** The channels that a backfill's findings may be in: those that it read, and the one that gave the order, where version 2.0 kept them. */
const placesOf = (readings: Readings): string[] => [readings[0].orderedIn, ...readings.map(({ place }) => place)]

/** The open actions that come from these channels' past messages, unless somebody has changed them. */
export async function loadFoundActions(readings: Readings, reader: Reader): Promise<Entry[]> {
  const actions = await findEntries(reader, { place: placesOf(readings), kind: 'action', isDone: false })
  return actions.filter(isUntouched).sort((a, b) => a.addedAt - b.addedAt)
}

/** The unconfirmed incidents that an order has found. */
export async function loadFoundIncidents(readings: Readings, reader: Reader): Promise<Incident[]> {
  const incidents = await findFoundByModel(placesOf(readings), reader)
  const entries = await reader.queries.find('entry', {
    workspace: reader.workspace,
    incident: incidents.map(({ id }) => id),
  })
  return incidents.filter((incident) => isFromPast(incident, entries, readings[0]))
}

/** Loads the last backfill that was ordered in the asker's channel. Throws a Refusal if there's none, or they may not decide on it. */
async function loadLastBackfill(context: Context) {
  const reader = await openReader(context)
  await checkDecider(reader)
  const stored = reader.store.use(storedPastReadings)
  const last = (await stored.around(reader.viewer)).findLast(({ orderedIn }) => orderedIn === reader.viewer.place)
  const [first, ...others] = last ? await stored.ofOrder(last) : []
  if (!first) throw new Refusal('changed-since', 'Nobody here has started a backfill.', '/slo watch since=90d')
  return { reader, stored, order: first, readings: [first, ...others] as const }
}

export async function stopPast(context: Context): Promise<Reply> {
  const { reader, stored } = await loadLastBackfill(context)
  if (!(await stored.stop(reader.viewer))) throw new Refusal('changed-since', 'No backfill is running right now.')
  return doneReply("I've stopped. No more old messages go to the language model.")
}

async function closeOldActions(context: Context): Promise<Reply> {
  const { reader, stored, order, readings } = await loadLastBackfill(context)
  // A late press closes no more than the button has counted.
  const old = (await loadFoundActions(readings, reader)).filter((action) => isOld(action, order.orderedAt))
  const what = `${plural(old.length, 'action')} older than ${OLD_DAYS} days`
  const edits = old.map((action) => changed('line', action, closedValues(action)))
  if (edits.length > 0) await saveChange({ edits, summary: `close ${what}` }, reader)
  await stored.change(order, { isDue: 1 })
  return doneReply(`I've closed ${what}.`)
}

/** Deletes the outages and entries that the last backfill has found and nobody has touched, after a Yes. */
async function deleteFromPast(call: Call, context: Context): Promise<Reply> {
  const { reader, stored, order, readings } = await loadLastBackfill(context)
  if (readings.some(isRunning))
    throw new Refusal('not-now', 'A backfill is running right now. Press Stop on its message first.')
  const { incidents, entries } = await findUntouched(await loadFoundIncidents(readings, reader), reader)
  const ofChannels = await reader.queries.find('line', {
    workspace: reader.workspace,
    place: placesOf(readings),
    isRemoved: false,
  })
  const added = ofChannels.filter((entry) => isUntouched(entry) && readingOf(entry).past === 'added')
  const reply = await deleteUntouched({ incidents, entries: [...entries, ...added] }, call, reader)
  await stored.change(order, { state: 'removed', recordFrom: null, isDue: 1 })
  return reply
}

export const tidy = subcommand({
  about: 'Close the old actions that a watch has found, or delete what nobody has touched',
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: {
    act: needed(oneOf('act', ['close', 'delete']), 'What to do'),
    sources: optional(words('channels', 'the ids of channels'), "An ended watch's channels. The backfill by default"),
    count: optional(words('count', 'a number'), 'How many outages the person has agreed to delete'),
  },
  async run({ act, sources }, context, raw): Promise<Reply> {
    if (act === 'close') return closeOldActions(context)
    const call = sloCall('tidy', raw)
    if (sources === undefined) return deleteFromPast(call, context)
    const reader = await openReader(context)
    await checkDecider(reader)
    return deleteUntouched(await findOwnUntouched(sources, reader), call, reader)
  },
})
