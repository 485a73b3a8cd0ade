// /slo watch off: ends a watch, which is the only way to drop unread messages, and deletes what it has found and nobody has touched.

import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, sloCall, withArguments } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { saveChange } from '../../features/record/change.ts'
import { badNewsFor, findIncidents, openReader, type Reader } from '../../features/record/reader.ts'
import { changed, deleted, naming } from '../../features/record/rows.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { isAsRead } from '../../store/entries.ts'
import type { Entry, Incident } from '../../store/record.ts'
import type { CursorRow, WatchRow } from '../../store/schema-watches.ts'
import { erasing } from '../messages/erase.ts'
import { isFromReading } from '../messages/load-record.ts'
import { stopWatch, unreadSinceText } from './end-watch.ts'
import { ordererOf, type Scope, tell } from './scope.ts'
import { doneReply, statusReply } from './status.ts'
import { bareWatch, fitsPattern, isActive, isReading, watchText } from './watch.ts'

interface Untouched {
  readonly incidents: readonly Incident[]
  /** Those that no other incident needs. */
  readonly entries: readonly Entry[]
}

/** The unconfirmed incidents that a model has found in these channels. */
export const findFoundByModel = (places: readonly string[], reader: Reader): Promise<Incident[]> =>
  findIncidents(reader, { toldIn: places, toldBy: 'model', isLogged: false })

/** Of these incidents, those that nobody has asked for, logged or worked on, with the entries that would go with them. */
export async function findUntouched(
  candidates: readonly Incident[],
  { queries, workspace }: Reader,
): Promise<Untouched> {
  const reports = await queries.find('entry', { workspace, incident: candidates.map(({ id }) => id), act: 'report' })
  // A reading that somebody has asked for is logged under their name.
  const isUnasked = ({ id }: Incident): boolean =>
    !reports.some(({ incident, person }) => incident === id && person !== '')
  const found = candidates.filter((incident) => isFromReading(incident) && isUnasked(incident))
  const review = found.map((each) => each.review)
  // Somebody may have worked on it in a channel that the asker can't read.
  const entries = await queries.find('line', { workspace, review, isRemoved: false })
  const incidents = found.filter((each) => entries.every((entry) => entry.review !== each.review || isAsRead(entry)))
  const staying = (await queries.find('incident', { workspace, review, isRemoved: false })).filter(
    ({ id }) => !incidents.some((incident) => incident.id === id),
  )
  return {
    incidents,
    entries: entries.filter((entry) => !staying.some((incident) => incident.review === entry.review)),
  }
}

/**
 * What nobody has touched of a watch's findings, but only for the asker's own channel. Deleting another team's would give it budget back.
 * @param sources the watched channels, between spaces
 */
export async function findOwnUntouched(sources: string, reader: Reader): Promise<Untouched> {
  const found = await findFoundByModel(sources.split(' '), reader)
  const own = found.filter(({ place }) => place === reader.viewer.place)
  return findUntouched(own, reader)
}

/** Deletes these outages and entries. There's no Undo, so it throws a Refusal that asks for a Yes, unless the call has one for that many. */
export async function deleteUntouched({ incidents, entries }: Untouched, call: Call, reader: Reader): Promise<Reply> {
  const outages = plural(incidents.length, 'unconfirmed outage')
  const stays = 'Whatever people have logged or changed stays.'
  if (incidents.length > 0 && call.raw.count !== `${incidents.length}`) {
    const question = `Should I delete ${outages}, and the review entries that I found? That can't be undone. ${stays}`
    throw askToConfirm(question, withArguments(call, { count: `${incidents.length}` }))
  }
  // Nobody has said that these weren't outages, so they expire, and a later reading may find them again.
  const removed = { isRemoved: true, expiresAt: reader.now }
  const edits = [
    ...incidents.map((each) => naming(['removal'], changed('incident', each, removed))),
    ...(await badNewsFor(reader, incidents)).map((each) => deleted('news', each)),
  ]
  if (edits.length > 0) await saveChange({ edits, summary: `delete ${outages}` }, reader)
  for (const entry of entries) await reader.store.use(erasing).erase(entry, reader.now)
  return doneReply(`I've deleted ${outages}. ${stays}`)
}

async function droppedText(unread: readonly CursorRow[], scope: Scope): Promise<string | undefined> {
  if (unread.length === 0) return undefined
  return `What people wrote since ${await unreadSinceText(unread, scope)} stays unread, so please log any outage that they reported.`
}

/** Stops a watch, and resolves to its unread threads. From another channel, those go on holding deploys for all teams but the asker's, who chose that. */
async function stopOne(watch: WatchRow, next: WatchRow['state'], scope: Scope): Promise<CursorRow[]> {
  const reason = watch.place === scope.place ? undefined : 'stopped'
  return (await stopWatch(watch, { next, reason, spared: scope.place }, scope)) ?? []
}

/** Tells these channels, apart from the asker's, who has stopped the watch. */
async function tellOfStop(watch: WatchRow, places: readonly string[], droppedNote: string | undefined, scope: Scope) {
  for (const place of new Set(places).difference(new Set([scope.place]))) {
    const words = `${mention(scope.context.asker.person)} has stopped my watching ${watchText(watch, place)}.`
    const key = `watch-off-${watch.place}-${scope.now}`
    await tell(scope, { ...watch, place }, key, compact([words, droppedNote]).join(' '))
  }
}

/** Stops a pattern's channels, apart from those that another pattern fits. Resolves to the threads that were unread. */
async function stopChannels(fitting: readonly WatchRow[], scope: Scope): Promise<CursorRow[]> {
  const patterns = await scope.watches.patterns(scope.workspace)
  const dropped: CursorRow[] = []
  for (const watch of fitting.filter(isActive)) {
    const other = patterns.find((pattern) => fitsPattern(watch.name, pattern))
    if (other) {
      await scope.watches.change(watch, { pattern: other.place })
      continue
    }
    const unread = await stopOne(watch, 'idle', scope)
    if (isReading(watch)) await tellOfStop(watch, [watch.place], await droppedText(unread, scope), scope)
    dropped.push(...unread)
  }
  return dropped
}

/** A stopped watch's state: `barred` if its own channel said so, `off` if a pattern fits it and mustn't take it again, and otherwise `idle`. */
async function nextState({ workspace, place, name }: WatchRow, scope: Scope): Promise<WatchRow['state']> {
  if (place === scope.place) return 'barred'
  return (await scope.watches.patterns(workspace)).some((each) => fitsPattern(name, each)) ? 'off' : 'idle'
}

/**
 * Stops a watch, tells the channels concerned, and offers to delete the unconfirmed outages that it has found.
 * @param place a channel or a pattern. A channel can say off before anybody has asked to watch it.
 */
export async function turnOff(place: string, scope: Scope<Context>): Promise<Reply> {
  const { workspace, watches, watcher, context, now } = scope
  const isHere = place === scope.place
  if (isHere) {
    await scope.pastReadings.stop(scope)
    // A channel that was never watched needs a row too, to store its "off" in.
    await watches.add(bareWatch(scope, 'idle', now))
  }
  const watch = await watches.find({ workspace, place })
  const next = watch && (await nextState(watch, scope))
  if (!watch || !next || watch.state === 'barred' || watch.state === next)
    return statusReply("I don't watch that.", scope)

  const fitting = (await watches.all(workspace)).filter(({ pattern }) => pattern === place)
  const dropped = [...(await stopOne(watch, next, scope)), ...(await stopChannels(fitting, scope))]
  await watcher.refresh()
  const droppedNote = await droppedText(dropped, scope)
  if (watch.state === 'on') {
    const places = [(await ordererOf(watch, scope)).place, place].filter((each) => each !== place || isReading(watch))
    await tellOfStop(watch, places, droppedNote, scope)
  }

  const sources = [watch, ...fitting].map((each) => each.place).join(' ')
  const hasFindings = (await findOwnUntouched(sources, await openReader(context))).incidents.length > 0
  const deleting =
    hasFindings && context.answerButton('Delete its unconfirmed outages', sloCall('tidy', { act: 'delete', sources }))
  const lead = compact([
    `${isActive(watch) ? "I've stopped watching" : "I won't watch"} ${watchText(watch, scope.place)}.`,
    droppedNote,
    isHere && `Only a member here can change that, with ${context.typed('/slo watch on')}.`,
  ])
  const status = await statusReply(lead.join(' '), scope, { named: place, buttons: [deleting], isAfterStop: isHere })
  return { ...status, public: true }
}
