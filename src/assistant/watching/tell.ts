// Posts what people have to know of a watch, and notes its beginning and its end in the audit log.

import { strangersIn } from '../../core/access/viewer.ts'
import { type Block, compact, type Span, text } from '../../core/reply.ts'
import { newId } from '../../features/record/rows.ts'
import { recordWrites } from '../../features/record/saving/writes.ts'
import type { InPlace, WatchRow } from '../../store/schema.ts'
import { type Scope, watchAsker } from './scope.ts'
import { isPattern } from './watch.ts'

export const post = ({ watcher }: Scope, { workspace, place }: InPlace, key: string, blocks: readonly Block[]) =>
  watcher.poster.post(workspace, place, { blocks, answer: { type: 'watch-notice' } }, key)

export const tell = (scope: Scope, channel: InPlace, key: string, ...words: (string | Span)[]) =>
  post(scope, channel, key, [text(...words)])

/** The channel that has ordered a watch, if another channel may be named there. Otherwise it's the watched one. */
export async function ordererOf(watch: WatchRow, { context, watcher, now }: Scope): Promise<InPlace> {
  const orderer = { workspace: watch.workspace, place: watch.orderedIn || watch.place }
  if (orderer.place === watch.place) return watch
  return (await strangersIn({ ...context, asker: watchAsker(orderer, watcher, now) })) ? watch : orderer
}

/** The watched channel's log gets it, and so does that of a channel which has given the order. */
export async function audit(watch: WatchRow, act: 'watch' | 'unwatch', scope: Scope): Promise<void> {
  const { workspace, context, store, now } = scope
  const { person, direct, isUnasked } = context.asker
  const isOrderedInChannel = !direct && !isUnasked
  for (const place of new Set(compact([!isPattern(watch) && watch.place, isOrderedInChannel && scope.place]))) {
    const purpose = place === watch.place ? 'own-channel' : 'other-channel'
    await store.use(recordWrites).logWatch({ workspace, place, change: newId(), at: now, person, act, purpose })
  }
}
