// How the findings of a thread that somebody has asked in are saved: where they count, and which words are kept.

import { OPEN } from '../../core/access/rules.ts'
import { asAnyReader, asWriter } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { isAtTopLevel } from '../../core/platform/history.ts'
import { personOf } from '../../format/mentions.ts'
import { takesTold } from '../../incidents/log/review-for.ts'
import { openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { startOf } from '../../record/size.ts'
import type { Figures, Origin } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { loadTalkRecord } from './load-record.ts'
import type { Said } from './reading/items.ts'
import type { Setting } from './setting.ts'

/** A reading rests on its messages and not on who has asked. The model only gets what everybody there may read. */
export const openThreadReader = async (context: Context): Promise<Turn> =>
  openReader({ ...context, asker: asWriter(await asAnyReader(context)) })

export type Rules = Pick<Setting, 'isFresh' | 'isDirect' | 'keepsWords'>

function originFor(slo: SloRow | undefined, sources: readonly Said[], isPublic: boolean, turn: Turn): Origin[] {
  const { viewer, context, now } = turn
  const { direct } = context.asker
  const isGuests = sources.length > 0 && sources.every(({ isForeign }) => isForeign)
  const isOwnThread = viewer.isPrivate || (isGuests && !direct)
  if (isOwnThread && viewer.thread === undefined) return []
  const countsElsewhere =
    isPublic && !direct && slo !== undefined && (slo.place === viewer.place || slo.shared === OPEN)
  const widest = countsElsewhere ? 'public' : 'place'
  const origin = {
    toldIn: viewer.place,
    thread: viewer.thread ?? null,
    audience: isOwnThread ? 'thread' : widest,
    toldBy: isGuests ? 'guest' : 'member',
    author: isGuests ? (personOf(sources[0]?.author ?? '') ?? '') : '',
    toldAt: Math.min(now, Math.max(...sources.map(({ at }) => at), sources.length > 0 ? 0 : now)),
  } as const
  return [origin]
}

/** @param since when the talk began */
export async function loadThreadSetting(
  turn: Turn,
  since: Ms,
  rules: Rules,
): Promise<Setting & { readonly own: SeenReview | undefined }> {
  const { asker } = turn.context
  const [own, channel] = await Promise.all([threadReview(turn), asker.channelReader?.describe()])
  const record = await loadTalkRecord(turn, { since, reviews: own ? [own.review.id] : [] })
  let firstStart: Ms | undefined
  /** A thread keeps one review, but a channel's top level and a direct chat tell of many outages. */
  function isThreads(figures: Figures): boolean {
    if (own && !takesTold(own, figures)) return false
    firstStart ??= startOf(figures)
    const apart = Math.abs(startOf(figures) - firstStart)
    return isAtTopLevel(asker) ? apart === 0 : apart < DAY_MS
  }
  return {
    ...rules,
    own,
    record,
    clock: turn.clock,
    mayRevise: () => false,
    originsOf: (slo, sources) => originFor(slo, sources, channel?.isPrivate === false, turn),
    reviewOf: ({ id }, figures) => ({ review: isThreads(figures) ? own?.review.id : id }),
    placeLine: () => ({}),
  }
}
