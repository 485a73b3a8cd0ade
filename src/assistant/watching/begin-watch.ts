// Begins the watch of one channel. Nothing is read there before its notice stands.

import { strangersIn } from '../../core/access/viewer.ts'
import { type Block, buttons, code, type Span, text } from '../../core/reply.ts'
import { ALWAYS_ANSWER } from '../../core/run/outsiders.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import type { Reader } from '../../features/record/reader.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { WatchRow } from '../../store/schema.ts'
import { startCheck } from './check-watch.ts'
import { readerIn, type Scope } from './scope.ts'
import { audit, post } from './tell.ts'
import { hasOwnSlo, QUIET_DAYS } from './watch.ts'

const LEASE_MS = 60_000

export const askedText = (person: string): string => `${person ? mention(person) : 'A member'} has asked me to`

/** What a notice says of where the words of the reader's channel go, and how to stop that. */
export function audienceText({ viewer }: Reader, { context }: Scope): (string | Span)[] {
  const readers = viewer.open.has(viewer.place)
    ? 'Every member of the workspace can read what it finds.'
    : "What it finds stays in this channel, apart from the figures of outages, which count against their SLOs' budgets."
  return [
    `I send members' and apps' messages to a language model (${context.model?.name}) to find outages, causes and actions. `,
    `${readers} Any member can stop that here with `,
    code(context.typed('/slo watch off')),
  ]
}

/** Whoever orders a watch from inside gets this offer in their reply. */
async function guestsOffer({ place, orderedIn, pattern }: WatchRow, { context }: Reader): Promise<Block[]> {
  const isOrderedInside = orderedIn === place && !pattern
  if (isOrderedInside || (await strangersIn(context)) !== 'guests') return []
  const why = "Guests read along here, so my posts leave out what's from other channels. Outages count anyway."
  return [text(why), ...buttons([postButton('Always answer here', ALWAYS_ANSWER)])]
}

/** Resolves to the post's outcome, which is `refused` too if the channel may not be watched. */
async function postNotice(watch: WatchRow, scope: Scope): Promise<string> {
  const { workspace, place, pattern, setBy, orderedIn, since } = watch
  if (pattern) await scope.channels.join?.(workspace, place)
  if (await startCheck(scope).obstacleTo(watch)) return 'refused'
  const reader = await readerIn(watch, scope)
  await scope.watches.setForIncidents(watch, hasOwnSlo(reader) ? 0 : 1)
  const until = pattern ? `, until it has been quiet for ${QUIET_DAYS} days` : ''
  const lead = `${askedText(setBy)} watch this channel and its public threads${until}. `
  const blocks = [text(lead, ...audienceText(reader, scope)), ...(await guestsOffer(watch, reader))]
  return (await post(scope, watch, `watch-${orderedIn}-${since}`, blocks)).outcome
}

/** Posts a new watch's notice, and turns it on. Resolves to whether it's on. If the platform may take the post later, it stays new. */
export async function begin(watch: WatchRow, scope: Scope): Promise<boolean> {
  const { workspace, store, watches, watcher, now } = scope
  const lease = [workspace, `watch-notice/${watch.place}`, crypto.randomUUID()] as const
  if (!(await store.leases.take(...lease, LEASE_MS))) return false
  try {
    if ((await watches.find(watch))?.state !== 'new') return false
    const outcome = await postNotice(watch, scope)
    if (outcome === 'refused') await watches.end(watch, 'idle')
    if (outcome !== 'posted') return false
    await watches.resume(watch, now)
    // The first search for lost events finds the last day of a pattern's channel.
    const isOn = await watches.change(watch, { state: 'on', sweptAt: watch.pattern ? 0 : now })
    if (isOn && !watch.pattern) await audit(watch, 'watch', scope)
    return isOn
  } finally {
    await store.leases.release(...lease)
    await watcher.refresh()
  }
}
