// Tells a team once if its channel was closed or opened by an upgrade, has closed by turning private, or was opened by an admin.

import { sql } from 'kysely'
import { sloCall } from '../../../core/call.ts'
import { buttons, compact, text } from '../../../core/reply.ts'
import { attemptEach, postButton, type Sender } from '../../../core/schedule/jobs.ts'
import { placeStates } from '../../../store/queries/place-states.ts'
import type { PlaceRow, SloRow } from '../../../store/schema.ts'
import type { Store } from '../../../store/store.ts'
import { type Db, HAS_THE_APP, table } from '../../../store/table.ts'
import { recordQueries } from '../../record/queries.ts'
import { closedSlosText, openSlosText, type SharingReply, slosOf, WHAT_OPENS } from './channel.ts'

/** So that the upgrade of a large workspace stays within the platform's rate limit. */
const MOST_A_TICK = 10

/** A notice waits until the channel is known to be as it says. */
const IS_DUE = sql<boolean>`((owed_notice in ('upgrade', 'opened', 'widened') and visibility = 'public')
  or (owed_notice = 'closed' and visibility = 'private'))`

const noticeQueries = (db: Db) => ({
  due: (): Promise<PlaceRow[]> =>
    db
      .selectFrom('places')
      .selectAll()
      .where(IS_DUE)
      .where(HAS_THE_APP)
      .orderBy(sql`random()`)
      .limit(MOST_A_TICK)
      .execute(),
  /** False if another replica was faster. */
  claim: async ({ workspace, place, owedNotice }: PlaceRow): Promise<boolean> =>
    (await table(db, 'places').update({ workspace, place, owedNotice }, { owedNotice: null })) > 0,
  release: ({ workspace, place, owedNotice }: PlaceRow): Promise<number> =>
    table(db, 'places').update({ workspace, place, owedNotice: null }, { owedNotice }),
})

function notice(lines: readonly string[], isOpen: boolean, offersAll = false): SharingReply {
  const row = buttons([
    postButton(
      isOpen ? 'Close this channel' : 'Open this channel',
      sloCall('share', { what: isOpen ? 'off' : 'reviews' }),
    ),
    offersAll && postButton('Open all (admins)', sloCall('share', { what: 'all' })),
  ])
  return { blocks: [text(compact(lines).join('\n')), ...row], answer: { type: 'sharing', on: isOpen } }
}

const UPGRADED = [
  "I now keep one record for the whole workspace, so any full member can read a public channel's reviews and report outages on its SLOs.",
  "This channel is closed until one of you opens it. I'll say what that shows before I do it.",
]
const WIDENED = [
  'This channel shared its reviews, and my upgrade to 3.0 has opened all of it without asking you. Sorry about that.',
  `Any full member can read and change what I store here, even on a private SLO: ${WHAT_OPENS}.`,
]
const OPENED = "An admin has opened this channel, so any full member can read what I've stored here, from anywhere."
const CLOSED = "This channel has turned private, so I've closed it. What I store here stays here."

/** Writes the notice that a channel is owed. Undefined if it has no SLO that this is about, or has made a choice since. */
async function writeNotice(row: PlaceRow, store: Store): Promise<SharingReply | undefined> {
  const { workspace, place, owedNotice } = row
  const state = (await store.use(placeStates).find(row))?.state ?? null
  const slos: SloRow[] = await store.use(recordQueries).find('slo', { workspace, place, removed: 0 })
  const following = slosOf(place, slos)
  if (state !== (owedNotice === 'upgrade' ? 'upgraded' : null)) return undefined
  if (owedNotice === 'upgrade') return notice(UPGRADED, false, true)
  if (owedNotice === 'widened') return notice(WIDENED, true)
  if (owedNotice === 'opened') return slos.length > 0 ? notice([OPENED, openSlosText(following)], true) : undefined
  return following.length > 0 ? notice([CLOSED, closedSlosText(following)], false) : undefined
}

async function send(row: PlaceRow, { store, poster }: Sender, now: Temporal.Instant): Promise<void> {
  const queries = store.use(noticeQueries)
  const reply = await writeNotice(row, store)
  if (!(await queries.claim(row)) || !reply) return
  const { outcome } = await poster.post(row.workspace, row.place, reply, `sharing-${now.epochMilliseconds}`)
  if (outcome === 'later') await queries.release(row)
}

/** A notice is claimed in the store first, so neither a restart nor another replica sends it again. */
export async function sendNotices(sender: Sender, now: Temporal.Instant): Promise<void> {
  const due = await sender.store.use(noticeQueries).due()
  await attemptEach(due, (row) => send(row, sender, now), { log: sender.log, failure: "a channel's notice failed" })
}
