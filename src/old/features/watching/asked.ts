// Tells a question in a watched channel which outage its thread is about, so that the thread needn't be read again.

import type { Findings } from '../../../assistant/talk/reading/items.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import { isAtTopLevel } from '../../../core/platform/history.ts'
import { withStore } from '../../../core/with-store.ts'
import type { CursorRow, Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import { loadTalk } from '../../declarations/team-thread.ts'
import { originOf } from '../review/outages/rows.ts'
import { loadSlos } from '../slo/command-context.ts'
import { loadRecord } from '../talk-reader/load-record.ts'
import type { RecordOutage } from '../talk-reader/record.ts'
import { startsOf } from '../talk-reader/save-findings.ts'
import { ABOUT_NONE, type About } from './watched-writes.ts'

const NO_OUTAGE: Findings = { outages: [], lines: [] }

/** The cursors of the asker's thread or incident channel. There are none unless a watch has read all of that talk. */
async function loadReadCursors(talkSince: Ms, context: Context): Promise<CursorRow[]> {
  const { asker, watcher } = context
  const { workspace, incidentChannel } = asker
  const here = placeOf(asker)
  if (!seesChannel(asker) || !watcher?.isWatched(workspace, here)) return []
  const thread = isAtTopLevel(asker) ? '' : originOf(asker).room
  const all = await withStore(context, async ({ watches }) => {
    // A watch reads a thread from its start, but nothing older than itself at the top level.
    const whole = (await watches.ofSource(workspace, here)).filter(({ since }) => thread !== '' || since <= talkSince)
    return Promise.all(whole.map((watch) => watches.cursors(watch)))
  })
  const own = all.flat().filter((each) => each.source === here && (incidentChannel || each.thread === thread))
  return own.some(({ unreadSince }) => unreadSince) ? [] : own
}

/** A logged incident has no key of its review, and people may have corrected its start. */
function findOutage({ review, slo, at }: About, outages: readonly RecordOutage[]): RecordOutage | undefined {
  const gap = (outage: RecordOutage): number => Math.abs((startsOf({ outages: [outage], lines: [] })[0] ?? 0) - at)
  const [near] = outages.filter((each) => each.slo === slo && gap(each) < DAY_MS / 2).sort((a, b) => gap(a) - gap(b))
  return outages.find(({ told, row }) => (told?.review.key.review ?? row?.review) === review) ?? near
}

/** Undefined unless a watch has read all of the asker's thread, and knows what it's about. */
export async function findWatchedOutage(context: Context): Promise<Findings | undefined> {
  const talkSince = (await loadTalk(context))[0]?.at ?? 0
  const cursors = await loadReadCursors(talkSince, context)
  if (cursors.length === 0) return undefined
  if (cursors.every(({ about }) => about === ABOUT_NONE)) return NO_OUTAGE
  const [last] = cursors.filter(({ about }) => about && about !== ABOUT_NONE).sort((a, b) => b.readUntil - a.readUntil)
  if (!last?.about) return undefined

  const about: About = JSON.parse(last.about)
  const { outages } = await loadRecord(context, [about.at])
  const outage = findOutage(about, outages)
  // The top level is about many things. If its talk may tell of another outage, only the question says which one is meant.
  if (isAtTopLevel(context.asker)) {
    const recent = outages.filter(({ mark, since }) => (mark?.at ?? since) >= talkSince)
    if (recent.length === 0) return NO_OUTAGE
    if (recent.some((each) => each !== outage)) return undefined
  }
  return outage && { ...NO_OUTAGE, about: outage.isWithdrawn ? undefined : outage.id }
}

/** Whether this channel's outages belong to another channel's record, which only its watch changes. */
export async function isWatchedForOthers(context: Context): Promise<boolean> {
  const here = placeOf(context.asker)
  const isWatched = context.watcher?.isWatched(context.asker.workspace, here)
  return isWatched === true && !(await loadSlos(context)).some(({ place }) => place === here)
}
