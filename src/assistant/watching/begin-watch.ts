// Begins the watch of one channel. Nothing is read there before its notice stands.

import { code, type Span } from '../../core/reply.ts'
import { mention } from '../../format/mentions.ts'
import type { WatchRow } from '../../store/schema.ts'
import { startCheck } from './check-watch.ts'
import { QUIET_DAYS, type Team, tell } from './team.ts'

const LEASE_MS = 60_000

/** What a notice says of where a channel's words go. The command that stops it follows. */
export async function audienceText(source: string, team: Team): Promise<string> {
  const { workspace, place, channels, context } = team
  const home = await channels.describe(workspace, place, true)
  const homeName = home?.isPrivate === false ? `#${home.name}` : 'a private channel'
  const isShared = home?.isPrivate === false
  const audience = source === place ? 'this channel' : homeName
  return [
    `I send members' and apps' messages to a language model (${context.model?.name}) to find outages, causes and actions. `,
    `What it finds goes to ${audience}${home?.hasGuests ? ', which has guests' : ''}.${isShared ? ' The whole workspace can read it too.' : ''} Any member can stop that here with `,
  ].join('')
}

async function noticeText({ source, setBy, pattern }: WatchRow, team: Team): Promise<(string | Span)[]> {
  const until = pattern ? `, until it has been quiet for ${QUIET_DAYS} days` : ''
  return [
    `${mention(setBy)} has asked me to watch this channel and its public threads${until}. `,
    await audienceText(source, team),
    code(team.context.typed('/slo watch off')),
  ]
}

/** Resolves to the post's outcome, which is `refused` too if the channel may not be watched. */
async function postNotice(watch: WatchRow, team: Team): Promise<string> {
  const { workspace, place, source, pattern, since } = watch
  if (pattern) await team.channels.join?.(workspace, source)
  if (await startCheck(team).obstacleTo(watch)) return 'refused'
  const notice = await noticeText(watch, team)
  return (await tell(team.watcher.poster, { workspace, place: source }, `watch-${place}-${since}`, ...notice)).outcome
}

/** Posts a new watch's notice, and turns it on. Resolves to whether it's on. If the platform may take the post later, it stays new. */
export async function begin(watch: WatchRow, team: Team): Promise<boolean> {
  const { workspace, place, store, watcher, now } = team
  const lease = [workspace, `watch-notice/${place}/${watch.source}`, crypto.randomUUID()] as const
  if (!(await store.leases.take(...lease, LEASE_MS))) return false
  try {
    const rows = await store.watches.ofSource(workspace, watch.source)
    if (!rows.some((each) => each.place === place && each.state === 'new')) return false
    const isBarred = rows.some(({ state }) => state === 'barred')
    const outcome = isBarred ? 'refused' : await postNotice(watch, team)
    if (outcome === 'refused') await store.watches.end(watch, 'idle')
    if (outcome !== 'posted') return false
    await store.watchGaps.resume(watch, now)
    // The first search for lost events finds the last day of a pattern's channel.
    return await store.watches.change(watch, { state: 'on', sweptAt: watch.pattern ? 0 : now })
  } finally {
    await store.leases.release(...lease)
    await watcher.refresh()
  }
}
