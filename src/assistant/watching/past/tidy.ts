// The buttons of a reading's message: stop it, close the old actions that it has found, and remove what nobody has touched.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import { Refusal } from '../../../core/refusal.ts'
import { type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../format/numbers.ts'
import { loadActions } from '../../../incidents/actions/load.ts'
import { oneOf } from '../../../incidents/options.ts'
import { saveChange } from '../../../record/change.ts'
import { findIncidents, findLines, openReader, type Reader } from '../../../record/reader.ts'
import { changed } from '../../../record/rows.ts'
import { checkDecider } from '../../../slos/meant.ts'
import { words } from '../../../slos/options.ts'
import { isAsRead, readingOf, sourcesOf } from '../../../store/line-sources.ts'
import { storedPastReadings } from '../../../store/past-readings.ts'
import type { Incident, Line } from '../../../store/record.ts'
import type { Ms, PastReadingRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { closedValues } from '../../talk/line-findings.ts'
import { ALL, deleteUntouched, findUntouched } from '../delete-found.ts'
import { OLD_DAYS } from './progress.ts'
import { isFromPast } from './reader.ts'

const isUntouched = (line: Line): boolean => readingOf(line).past !== undefined && isAsRead(line)

export const isOld = (action: Line, now: Ms): boolean =>
  sourcesOf(action).every(({ at }) => now - at > OLD_DAYS * DAY_MS)

/** The open actions that come from past talk, unless somebody has changed them. */
export async function loadFoundActions(reader: Reader): Promise<Line[]> {
  const { actions } = await loadActions(reader)
  return actions.filter((each) => !each.isDone && each.place === reader.viewer.place && isUntouched(each))
}

/** The unconfirmed incidents that a reading of the past has found. */
export async function loadFoundIncidents(reading: PastReadingRow, reader: Reader): Promise<Incident[]> {
  const own = await findIncidents(reader, { place: reader.viewer.place, toldBy: 'model', isLogged: false })
  const entries = await reader.queries.find('entry', { workspace: reader.workspace, incident: own.map(({ id }) => id) })
  return own.filter((each) => isFromPast(each, entries, reading))
}

const pastReply = (words: string): Reply => ({
  public: true,
  blocks: [text(words)],
  answer: { type: 'watch', watching: [] } as Reply['answer'],
})

async function openPast(context: Context) {
  const reader = await openReader(context)
  await checkDecider(reader)
  const readings = reader.store.use(storedPastReadings)
  const reading = await readings.find(reader.viewer)
  if (!reading) throw new Refusal('changed-since', "I haven't read this channel's past.", '/slo watch since=90d')
  return { reader, readings, reading }
}

export async function stopPast(context: Context): Promise<Reply> {
  const { reading, readings } = await openPast(context)
  if (!(await readings.stop(reading))) throw new Refusal('changed-since', "I'm not reading past talk right now.")
  return pastReply("I've stopped. No more past talk goes to the language model.")
}

async function closeOldActions(context: Context): Promise<Reply> {
  const { reader, reading, readings } = await openPast(context)
  // A late press closes no more than the button has counted.
  const old = (await loadFoundActions(reader)).filter((action) => isOld(action, reading.orderedAt))
  const what = `${plural(old.length, 'action')} older than ${OLD_DAYS} days`
  const edits = old.map((action) => changed('line', action, closedValues(action)))
  if (edits.length > 0) await saveChange({ edits, summary: `close ${what}` }, reader)
  await readings.change(reading, { isDue: 1 })
  return pastReply(`I've closed ${what}.`)
}

async function deleteFromPast(call: Call, context: Context): Promise<Reply> {
  const { reader, reading, readings } = await openPast(context)
  if (reading.state === 'running')
    throw new Refusal('not-now', "I'm reading past talk right now. Press Stop on that message first.")
  const found = new Set((await loadFoundIncidents(reading, reader)).map(({ id }) => id))
  const { incidents, lines } = await findUntouched(ALL, reader, ({ id }) => found.has(id))
  const own = await findLines(reader, { place: reader.viewer.place })
  const added = own.filter((line) => isUntouched(line) && readingOf(line).past === 'added')
  const reply = await deleteUntouched({ incidents, lines: [...lines, ...added] }, call, reader)
  await readings.change(reading, { state: 'removed', recordFrom: null, isDue: 1 })
  return reply
}

export const tidy = subcommand({
  about: 'Close the old actions that a watch has found, or delete what nobody has touched',
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: {
    act: needed(oneOf('act', ['close', 'delete']), 'What to do'),
    sources: optional(words('channels', 'the ids of channels'), "An ended watch's channels. The past by default"),
    count: optional(words('count', 'a number'), 'How many outages the person has agreed to delete'),
  },
  async run({ act, sources }, context, raw): Promise<Reply> {
    if (act === 'close') return closeOldActions(context)
    const call = sloCall('tidy', raw)
    if (sources === undefined) return deleteFromPast(call, context)
    const reader = await openReader(context)
    await checkDecider(reader)
    return deleteUntouched(await findUntouched(sources, reader), call, reader)
  },
})
