// /slo watch off: ends a team's watches, and those of other teams on its channel. It's the only way to drop unread talk.

import { stopWatch, tellSource } from '../../../assistant/watching/end-watch.ts'
import { droppedText, inUse, stopOthers, stoppedText } from '../../../assistant/watching/stop-others.ts'
import { isPattern, isReading } from '../../../assistant/watching/team.ts'
import { sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import type { CursorRow } from '../../../store/schema.ts'
import type { Reply } from '../../declarations/reply.ts'
import type { Team } from './channels.ts'
import { ALL, findWatched } from './forget.ts'
import { releaseVerdicts } from './hold.ts'
import { statusReply } from './status.ts'

/** @param source a channel or a pattern. Without one, it ends all. */
export async function turnOff(source: string | undefined, team: Team): Promise<Reply> {
  const { workspace, place, store, context, watcher } = team
  const rows = (await store.watches.ofTeam(team)).filter(({ state }) => state !== 'offered' && state !== 'barred')
  const own = rows.filter((each) => !source || each.source === source || each.pattern === source)
  const ofThisChannel = !source || source === place ? await store.watches.ofSource(workspace, place) : []
  const others = await inUse(
    ofThisChannel.filter((each) => each.place !== place),
    team,
  )
  const stopped = await inUse(own, team)
  if (!source) await store.pastReadings.stop(team)

  const dropped: CursorRow[] = []
  for (const watch of own) {
    // A pattern mustn't find the channel again.
    const next = watch.source === source && rows.some(isPattern) ? 'off' : 'idle'
    if (watch.state !== next) dropped.push(...(await stopWatch(watch, next, team)))
  }
  if (others.length > 0) dropped.push(...(await stopOthers(others, team)))
  for (const watch of others.filter(isReading)) await releaseVerdicts(watch, store)
  await watcher.refresh()
  await releaseVerdicts(team, store)
  for (const watch of own) await tellSource(watch, team)

  if (stopped.length === 0 && others.length === 0) return statusReply(source ? "I don't watch that." : '', team)
  const sources = source ? own.map((each) => each.source).join(' ') : ALL
  const hasFindings = (await findWatched(sources, context)).length > 0
  const deleting =
    hasFindings && context.answerButton('Delete its unconfirmed outages', sloCall('watch-delete', { sources }))
  const lead = compact([
    `I've stopped watching ${stoppedText(source, stopped)}.`,
    await droppedText(dropped, team),
    others.length > 0 && `No team can watch it until a member here types ${context.typed('/slo watch on')}.`,
  ])
  return { ...(await statusReply(lead.join(' '), team, [deleting])), public: true }
}
