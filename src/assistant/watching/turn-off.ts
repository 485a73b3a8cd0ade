// /slo watch off: ends the watch of a channel or a pattern. It's the only way to drop unread talk.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { openReader } from '../../features/record/reader.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { CursorRow, WatchRow } from '../../store/schema.ts'
import { findOwnUntouched } from './delete-found.ts'
import { stopWatch, unreadSinceText } from './end-watch.ts'
import type { Scope } from './scope.ts'
import { statusReply } from './status.ts'
import { ordererOf, tell } from './tell.ts'
import { bareWatch, fitsPattern, isActive, isReading, watchText } from './watch.ts'

async function droppedText(unread: readonly CursorRow[], scope: Scope): Promise<string | undefined> {
  if (unread.length === 0) return undefined
  return `What people wrote since ${await unreadSinceText(unread, scope)} stays unread, so please log any outage that they reported.`
}

/** From anywhere else, the stop only lifts the hold of the asker's own team, since the others haven't chosen to do without those messages. */
async function stopOne(watch: WatchRow, next: WatchRow['state'], scope: Scope): Promise<CursorRow[]> {
  const reason = watch.place === scope.place ? undefined : 'stopped'
  return (await stopWatch(watch, { next, reason, spared: scope.place }, scope)) ?? []
}

async function tellOfStop(watch: WatchRow, places: readonly string[], more: string | undefined, scope: Scope) {
  for (const place of new Set(places).difference(new Set([scope.place]))) {
    const words = `${mention(scope.context.asker.person)} has stopped my watching ${watchText(watch, place)}.`
    await tell(scope, { ...watch, place }, `watch-off-${watch.place}-${scope.now}`, compact([words, more]).join(' '))
  }
}

/** A channel that another pattern fits goes on under that one. Resolves to the threads that were unread. */
async function stopChannels(found: readonly WatchRow[], scope: Scope): Promise<CursorRow[]> {
  const patterns = await scope.watches.patterns(scope.workspace)
  const dropped: CursorRow[] = []
  for (const watch of found.filter(isActive)) {
    const other = patterns.find((each) => fitsPattern(watch.name, each))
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

async function nextState({ workspace, place, name }: WatchRow, scope: Scope): Promise<WatchRow['state']> {
  if (place === scope.place) return 'barred'
  return (await scope.watches.patterns(workspace)).some((each) => fitsPattern(name, each)) ? 'off' : 'idle'
}

/** @param place a channel or a pattern. A channel can say off before anybody has asked to watch it. */
export async function turnOff(place: string, scope: Scope<Context>): Promise<Reply> {
  const { workspace, watches, watcher, context, now } = scope
  const isHere = place === scope.place
  if (isHere) {
    await scope.pastReadings.stop(scope)
    await watches.add(bareWatch(scope, 'idle', now))
  }
  const watch = await watches.find({ workspace, place })
  const next = watch && (await nextState(watch, scope))
  if (!watch || !next || watch.state === 'barred' || watch.state === next)
    return statusReply("I don't watch that.", scope)

  const found = (await watches.all(workspace)).filter(({ pattern }) => pattern === place)
  const dropped = [...(await stopOne(watch, next, scope)), ...(await stopChannels(found, scope))]
  await watcher.refresh()
  const more = await droppedText(dropped, scope)
  if (watch.state === 'on') {
    const places = [(await ordererOf(watch, scope)).place, place].filter((each) => each !== place || isReading(watch))
    await tellOfStop(watch, places, more, scope)
  }

  const sources = [watch, ...found].map((each) => each.place).join(' ')
  const hasFindings = (await findOwnUntouched(sources, await openReader(context))).incidents.length > 0
  const deleting =
    hasFindings && context.answerButton('Delete its unconfirmed outages', sloCall('tidy', { act: 'delete', sources }))
  const lead = compact([
    `${isActive(watch) ? "I've stopped watching" : "I won't watch"} ${watchText(watch, scope.place)}.`,
    more,
    isHere && `Only a member here can change that, with ${context.typed('/slo watch on')}.`,
  ])
  const status = await statusReply(lead.join(' '), scope, { named: place, buttons: [deleting], isAfterStop: isHere })
  return { ...status, public: true }
}
