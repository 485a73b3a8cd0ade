// Tells a freeze's channel when it begins and ends, and when somebody ends or overrides it from elsewhere.

import { sql } from 'kysely'
import { mayRead } from '../../../core/access/rules.ts'
import { viewerOf } from '../../../core/access/viewer.ts'
import type { Context } from '../../../core/context.ts'
import type { Poster } from '../../../core/platform/adapter.ts'
import { buttons, compact, type Notice, text } from '../../../core/reply.ts'
import { anyReaderIn } from '../../../core/schedule/any-reader.ts'
import { attemptEach, postButton, type Sender } from '../../../core/schedule/jobs.ts'
import { mention } from '../../../lib/format/mentions.ts'
import type { Change, Freeze, Override } from '../../../store/record.ts'
import type { InPlace, Ms } from '../../../store/schema.ts'
import { type Db, HAS_THE_APP } from '../../../store/table.ts'
import { editsOf } from '../../record/confirmation.ts'
import { decode, encode, matching, recordQueries, untyped } from '../../record/queries.ts'
import { hereOf, openReader, type Reader, sloOf } from '../../record/reader.ts'
import { undoCall } from '../../record/refs.ts'
import { endOfFreeze, isInForce } from '../verdict.ts'
import {
  type FreezeRows,
  freezesText,
  freezeText,
  groupFreezeRows,
  loadFreezes,
  momentText,
  reasonText,
  whomText,
} from './freezes.ts'

/** A reader for a post in a channel. Its times are in the zone of the channel's SLOs, and say so. */
async function readerIn(where: InPlace, sender: Omit<Sender, 'log'>, now: Temporal.Instant): Promise<Reader> {
  const asker = await anyReaderIn(where, sender, now)
  const reader = await openReader({
    asker,
    store: async () => sender.store,
    thread: {},
    zones: { get: async () => undefined },
  })
  const zone = reader.slos.find(({ place }) => place === where.place)?.zone ?? 'UTC'
  return { ...reader, clock: { now, zone, isOfThread: true } }
}

function freezeQueries(db: Db) {
  const rowsOf = (order: FreezeRows) => matching({ workspace: order[0].workspace, id: order.map(({ id }) => id) })
  async function setAnnounced(order: FreezeRows, isAnnounced: boolean): Promise<boolean> {
    const update = untyped(db)
      .updateTable('freezes')
      .set({ isAnnounced: Number(isAnnounced) })
    const others = update.where(rowsOf(order)).where(matching({ isAnnounced: !isAnnounced }))
    return (await others.executeTakeFirst()).numUpdatedRows > 0n
  }
  return {
    /** Those of all workspaces that have ended, or have begun without a word. */
    async due(now: Ms): Promise<Freeze[]> {
      const isDue = sql<boolean>`(until <= ${now} or (since <= ${now} and is_announced = 0))`
      const rows = await untyped(db).selectFrom('freezes').selectAll().where(isDue).where(HAS_THE_APP).execute()
      return decode('freeze', rows)
    },
    /** False if another replica was faster. One that has ended is deleted. */
    async claim(order: FreezeRows, hasEnded: boolean): Promise<boolean> {
      if (!hasEnded) return setAnnounced(order, true)
      return (await untyped(db).deleteFrom('freezes').where(rowsOf(order)).executeTakeFirst()).numDeletedRows > 0n
    },
    async release(order: FreezeRows, hasEnded: boolean): Promise<void> {
      if (!hasEnded) await setAnnounced(order, false)
      else
        await untyped(db)
          .insertInto('freezes')
          .values(order.map((each) => encode('freeze', each)))
          .execute()
    },
  }
}

async function endText(order: FreezeRows, reader: Reader): Promise<string> {
  const all = await loadFreezes(compact(order.map((each) => sloOf(each, reader))), reader)
  const inForce = all.filter((each) => isInForce(each, reader.now))
  const others = freezesText(inForce, reader)
  return `The freeze for ${whomText(order, reader)} has ended${reasonText(order[0], reader)}.${others && ` But there's another: ${others}`}`
}

/** Posts that a freeze has begun or ended. It claims the post first so that only one replica sends it, and gives the claim back for a retry. */
async function announce(order: FreezeRows, sender: Omit<Sender, 'log'>, now: Temporal.Instant): Promise<void> {
  const [first] = order
  const queries = sender.store.use(freezeQueries)
  const reader = await readerIn(first, sender, now)
  const hasEnded = endOfFreeze(first) <= reader.now
  const words = hasEnded ? await endText(order, reader) : `The freeze has begun. ${freezeText(order, reader)}`
  const isForgotten = order.every((each) => each.slo !== null && !sloOf(each, reader))
  if (!(await queries.claim(order, hasEnded)) || isForgotten) return
  const reply = { blocks: [text(words)], answer: { type: 'freezes' } } as const
  const key = `freeze-${hasEnded ? 'end' : 'start'}-${first.id}`
  const { outcome } = await sender.poster.post(first.workspace, first.place, reply, key)
  if (outcome === 'later') await queries.release(order, hasEnded)
}

/** Each post is claimed in the store first, so it goes out once. The gate goes by the clock, and never waits for this. */
export async function announceFreezes(sender: Sender, now: Temporal.Instant): Promise<void> {
  const due = groupFreezeRows(await sender.store.use(freezeQueries).due(now.epochMilliseconds))
  await attemptEach(due, (order) => announce(order, sender, now), {
    log: sender.log,
    failure: "a freeze's notice failed",
  })
}

/** Tells a freeze's channel of an override. It names the SLO, the person and the reason only if that channel may see them. */
function overrideText(override: Override, freeze: Freeze, there: Reader): string {
  const slo = sloOf({ slo: override.id }, there)
  const isNamed = slo !== undefined && mayRead(there.viewer, override)
  const until = momentText(override.passes?.[freeze.id] ?? override.until, there.clock)
  const opened = `has opened the gate for ${slo?.name ?? "an SLO that I can't show here"} until ${until}, despite the freeze`
  return isNamed ? `${mention(override.person)} ${opened} (${override.reason}).` : `A member ${opened}.`
}

function changedText(change: Change, freeze: Freeze, by: Context['asker'], there: Reader): string {
  const who = mayRead(there.viewer, { place: hereOf(viewerOf(by)) }) ? mention(by.person) : 'An admin or an approver'
  const [set] = editsOf('freeze', change).flatMap(({ after }) => after ?? [])
  if (set) return `${who} has changed the freeze from another channel. ${freezeText([set], there)}`
  return `${who} has ended the freeze for all teams from another channel${reasonText(freeze, there)}.`
}

/** Tells the channel that has frozen all teams when somebody changes, ends or overrides that freeze from elsewhere. */
export async function freezeNotices(change: Change, context: Context, poster: Poster): Promise<Notice[]> {
  const { workspace, now } = context.asker
  const override = editsOf('override', change)[0]?.after
  const passes = Object.entries(override?.passes ?? {}).filter(([, until]) => until > now.epochMilliseconds)
  const id = passes.map(([freezeId]) => freezeId)
  const store = await context.store()
  const passed = id.length > 0 ? await store.use(recordQueries).find('freeze', { workspace, id }) : []
  const edited = editsOf('freeze', change).map(({ before, after }) => (before ?? after) as Freeze)
  const freezes = [...passed, ...edited].filter(
    ({ slo, place }) => slo === null && place !== viewerOf(context.asker).place,
  )
  const notices = freezes.map(async (freeze): Promise<Notice> => {
    const there = await readerIn(freeze, { store, poster }, now)
    const blocks = override
      ? [text(overrideText(override, freeze, there))]
      : [text(changedText(change, freeze, context.asker, there)), ...buttons([postButton('Undo', undoCall(change))])]
    return { place: freeze.place, blocks, answer: { type: 'decision' } }
  })
  return Promise.all(notices)
}
