// Fetches what people said about an outage in the asker's own watched channel, for a question or a draft in another of its threads.

import { startCheck } from '../../../assistant/watching/check-watch.ts'
import { keepReadable } from '../../../assistant/watching/readable.ts'
import { isReading } from '../../../assistant/watching/team.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import { mergeMessages, RECENT_MS, type ThreadMessage } from '../../../core/platform/history.ts'
import { compact } from '../../../core/reply.ts'
import type { CursorRow, Ms, WatchRow } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import { affectedService, type Review } from '../review/record/review.ts'
import { type Team, teamOf } from './channels.ts'
import { ABOUT_NONE, type About } from './watched-writes.ts'

/** Each is a request to the platform, while somebody waits. */
const MOST_THREADS = 4
/** The change that began an outage is told of before it, and its cause afterwards. */
const MARGIN_MS = 2 * HOUR_MS

type OutageCursor = CursorRow & { readonly outage: About }

interface Rooms {
  readonly threads: readonly string[]
  readonly topLevel: { readonly from: Ms; readonly to: Ms } | undefined
}

/** The channel's threads that have told of an outage, and its top level if that has. The latest outage comes first. */
async function loadOutageCursors(watch: WatchRow, { store }: Team): Promise<OutageCursor[]> {
  return (await store.watches.cursors(watch))
    .filter(({ source, about }) => source === watch.source && about !== ABOUT_NONE)
    .flatMap((cursor) => (cursor.about ? { ...cursor, outage: JSON.parse(cursor.about) as About } : []))
    .sort((a, b) => b.outage.at - a.outage.at || a.lastAt - b.lastAt)
}

/** A logged incident and another channel's outage don't have the key that the watch knows, so their time counts too. */
function isOfReview({ review: key, slo, at }: About, review: Review): boolean {
  const onSlo = review.incidents.filter((each) => affectedService(review, each).name === slo)
  return key === review.key.review || onSlo.some(({ startsAt }) => Math.abs(startsAt - at) < MARGIN_MS)
}

function roomsOfReview(cursors: readonly OutageCursor[], review: Review): Rooms {
  const rooms = cursors.filter(({ outage }) => isOfReview(outage, review)).map(({ thread }) => thread)
  const times = review.incidents.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt ?? startsAt + DAY_MS])
  // The top level only remembers its last outage, so one without a thread was probably handled there too.
  const isAtTopLevel = times.length > 0 && (rooms.length === 0 || rooms.includes(''))
  const topLevel = { from: Math.min(...times), to: Math.max(...times) }
  return { threads: compact(rooms), topLevel: isAtTopLevel ? topLevel : undefined }
}

function latestRooms(cursors: readonly OutageCursor[]): Rooms {
  const top = cursors.slice(0, MOST_THREADS).find(({ thread }) => thread === '')
  return {
    threads: compact(cursors.map(({ thread }) => thread)),
    topLevel: top && { from: top.outage.at, to: top.outage.at + DAY_MS },
  }
}

/** Only what the watch itself may read. A thread that the platform doesn't give in time is left out. */
async function fetchRooms({ threads, topLevel }: Rooms, watch: WatchRow, team: Team): Promise<ThreadMessage[]> {
  const { channelReader } = team.context.asker
  const span = topLevel && { from: Math.max(watch.since, topLevel.from - MARGIN_MS), to: topLevel.to + MARGIN_MS }
  const parts = await Promise.all([
    span && span.from < span.to && channelReader?.read(span, RECENT_MS),
    ...threads.slice(0, MOST_THREADS).map((id) => channelReader?.readThread?.(id)),
  ])
  const said = await keepReadable(mergeMessages(...compact(parts).map(({ messages }) => messages)), watch, team)
  // The channel's audience may have changed since the watch last checked it.
  if (await startCheck(team).obstacleTo(watch)) return []
  return said.map(({ author, at, editedAt, link, isApp = false, text, body = text }) => ({
    author,
    at,
    editedAt,
    link,
    isApp,
    text: body,
    isEarlier: true,
  }))
}

async function loadOutageTalk(review: Review | undefined, context: Context): Promise<ThreadMessage[]> {
  const { asker } = context
  const watches = await (await context.store()).watches.ofSource(asker.workspace, placeOf(asker))
  for (const watch of watches.filter(isReading)) {
    const team = await teamOf(context, watch.place)
    const cursors = team ? await loadOutageCursors(watch, team) : []
    const isItsTeam = !review?.slo || review.slo.place === watch.place
    if (!team || !isItsTeam || cursors.length === 0) continue
    const rooms = review ? roomsOfReview(cursors, review) : latestRooms(cursors)
    // If the platform fails, the answer still has the record.
    return fetchRooms(rooms, watch, team).catch(() => [])
  }
  return []
}

/**
 * The context with that talk beside its thread's own. Nothing comes from another channel.
 * @param review without one, it's the talk of the channel's latest outages
 */
export async function withOutageTalk(review: Review | undefined, context: Context): Promise<Context> {
  const { asker, watcher } = context
  // An incident's channel is read as a whole anyway.
  if (!asker.recent || !seesChannel(asker) || asker.incidentChannel) return context
  if (!watcher?.isWatched(asker.workspace, placeOf(asker))) return context
  const [own, earlier] = await Promise.all([asker.recent(), loadOutageTalk(review, context)])
  const added = earlier.filter(({ at, author }) => !own.messages.some((it) => it.at === at && it.author === author))
  const recent = { ...own, messages: mergeMessages(added, own.messages) }
  return added.length > 0 ? { ...context, asker: { ...asker, recent: async () => recent } } : context
}
