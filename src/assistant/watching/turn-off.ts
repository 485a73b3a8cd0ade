// /slo watch off: ends a team's watches, and those of other teams on its channel. It's the only way to drop unread talk.

import { sloCall } from '../../core/call.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { openReader } from '../../record/reader.ts'
import type { CursorRow, WatchRow } from '../../store/schema.ts'
import { ALL, findUntouched } from './delete-found.ts'
import { stopWatch, tellSource } from './end-watch.ts'
import { statusReply } from './status.ts'
import { droppedText, inUse, stopOthers, stoppedText } from './stop-others.ts'
import { isPattern, type OrderingTeam } from './team.ts'

/** Resolves to the threads that were unread. */
async function stopOwn(
  own: readonly WatchRow[],
  source: string | undefined,
  hasPattern: boolean,
  team: OrderingTeam,
): Promise<CursorRow[]> {
  const dropped: CursorRow[] = []
  for (const watch of own) {
    // A pattern mustn't find the channel again.
    const next = watch.source === source && hasPattern ? 'off' : 'idle'
    if (watch.state !== next) dropped.push(...(await stopWatch(watch, next, team)))
  }
  return dropped
}

/** @param source a channel or a pattern. Without one, it ends all. */
export async function turnOff(source: string | undefined, team: OrderingTeam): Promise<Reply> {
  const { workspace, place, store, watcher, context } = team
  const rows = (await store.watches.ofTeam(team)).filter(({ state }) => state !== 'offered' && state !== 'barred')
  const own = rows.filter((each) => !source || each.source === source || each.pattern === source)
  const ofThisChannel = !source || source === place ? await store.watches.ofSource(workspace, place) : []
  const others = await inUse(
    ofThisChannel.filter((each) => each.place !== place),
    team,
  )
  const stopped = await inUse(own, team)
  if (!source) await store.pastReadings.stop(team)

  const dropped = await stopOwn(own, source, rows.some(isPattern), team)
  if (others.length > 0) dropped.push(...(await stopOthers(others, team)))
  await watcher.refresh()
  for (const watch of own) await tellSource(watch, team)

  if (stopped.length + others.length === 0) return statusReply(source ? "I don't watch that." : '', team)
  const sources = source ? own.map((each) => each.source).join(' ') : ALL
  const hasFindings = (await findUntouched(sources, await openReader(context))).incidents.length > 0
  const deleting =
    hasFindings && context.answerButton('Delete its unconfirmed outages', sloCall('tidy', { act: 'delete', sources }))
  const lead = compact([
    `I've stopped watching ${stoppedText(source, stopped)}.`,
    await droppedText(dropped, team),
    others.length > 0 && `No team can watch it until a member here types ${context.typed('/slo watch on')}.`,
  ])
  return { ...(await statusReply(lead.join(' '), team, [deleting])), public: true }
}
