// What the platform last said of each channel, and which channels are open by that and by their own choice.

import { sql } from 'kysely'
import { IS_OPEN, openPlacesOf } from '../audience.ts'
import type { Engine, InPlace, Ms, PlaceRow, SharingRow } from '../schema.ts'
import { type Db, HAS_THE_APP, prepared, table } from '../table.ts'
import { markCardsAround } from './card-queue.ts'
import { holdingClosed, settleReports } from './counting.ts'

const INCIDENT_WORDS = new Set(['inc', 'incident', 'incidents', 'outage', 'outages', 'sev', 'warroom', 'warrooms'])

/**
 * Such as #inc-42, #inc42, #war-room or #payments-outages, or a channel that had no SLO when its watch began. It may be private.
 * Whatever is reported there and fits no SLO may be on any team's.
 */
export function isIncidentChannel({ name, isForIncidents }: Pick<PlaceRow, 'name' | 'isForIncidents'>): boolean {
  const words = name.toLowerCase().split(/\P{L}+/u)
  const isWarRoom = words.some((word, at) => word === 'war' && words[at + 1]?.startsWith('room'))
  return isForIncidents === 1 || isWarRoom || words.some((word) => INCIDENT_WORDS.has(word))
}

/** A channel's row with its choices, which are null if it has made none. */
export interface PlaceState extends Pick<PlaceRow, 'name' | 'visibility' | 'isForIncidents'> {
  readonly state: SharingRow['state']
  readonly answersGuests: SharingRow['answersGuests'] | null
}

type Facts = Pick<PlaceRow, 'name' | 'visibility'>

async function isOpen(db: Db, { workspace, place }: InPlace): Promise<boolean> {
  const { rows } = await sql`select 1 from places left join sharing using (workspace, place)
    where workspace = ${workspace} and place = ${place} and ${IS_OPEN}`.execute(db)
  return rows.length > 0
}

/** Ends a channel's choice to be open, which was made for the readers it had then. No late Yes, Undo or Redo brings it back. */
async function cancelOpening(db: Db, where: InPlace): Promise<void> {
  await table(db, 'sharing').update({ ...where, state: 'opened' }, { state: null })
  await sql`update changes set before = null, after = null
    where workspace = ${where.workspace} and place = ${where.place} and kind = 'sharing'`.execute(db)
}

/** If a channel has just closed, stores that it's owed a notice, and when it went missing. */
async function noteClosing(db: Db, where: InPlace, wasOpen: boolean, missedAt: Ms | null): Promise<void> {
  const hasClosed = wasOpen && !(await isOpen(db, where))
  await table(db, 'places').update(where, hasClosed ? { missedAt, owedNotice: 'closed' } : { missedAt: null })
}

/** Stores a channel's name and visibility. If the visibility is new, its choices, its cards and its waiting reports follow. */
async function saveFacts(db: Db, where: InPlace, facts: Facts, at: Ms): Promise<void> {
  const { visibility } = facts
  const places = table(db, 'places', 'place')
  const before = await places.find(where)
  // A lookup that couldn't tell the visibility mustn't overwrite what's stored.
  if (before && visibility === 'unknown') return
  const wasOpen = await isOpen(db, where)
  const known = {
    visibility,
    name: facts.name || (before?.name ?? ''),
    checkedAt: Math.max(at, before?.checkedAt ?? 0),
  }
  // A sweep's answer may be older than an event that came while it waited. If in doubt, the channel is closed until the next sweep.
  const isInTime = visibility === 'public' ? sql<boolean>`places.checked_at <= ${at}` : undefined
  if (!(await places.put({ ...where, ...known, isForIncidents: 0, owedNotice: null }, known, isInTime))) return
  if (visibility === 'unknown' || visibility === before?.visibility) return
  if (before && before.visibility !== 'unknown') await cancelOpening(db, where)
  await noteClosing(db, where, wasOpen, visibility === 'missing' ? at : null)
  if (before) await markCardsAround(db, where, at)
  const isForIncidents = isIncidentChannel({ name: known.name, isForIncidents: before?.isForIncidents ?? 0 })
  await settleReports(db, where, { isPublic: visibility === 'public', isForIncidents })
}

export function placeStates(db: Db, engine: Engine) {
  const byKey = prepared(db, (workspace: string, place: string) =>
    db
      .selectFrom('places')
      .leftJoin('sharing', (join) =>
        join.onRef('sharing.workspace', '=', 'places.workspace').onRef('sharing.place', '=', 'places.place'),
      )
      .select(['name', 'visibility', 'isForIncidents', 'state', 'answersGuests'])
      .where('places.workspace', '=', workspace)
      .where('places.place', '=', place),
  )
  // One row of JSON loads far faster than a row for each of a thousand channels.
  const asJson = sql.raw(engine === 'sqlite' ? 'json_group_array(place)' : 'cast(json_agg(place) as text)')
  const open = prepared(
    db,
    (workspace: string) =>
      sql<{ ids: string | null }>`select ${asJson} as ids from ${openPlacesOf(workspace)} as open_places`,
  )
  return {
    /** Undefined for a direct chat, and for a channel that has never been used. */
    find: async ({ workspace, place }: InPlace): Promise<PlaceState | undefined> =>
      (await byKey(workspace, place))[0],
    open: async (workspace: string): Promise<ReadonlySet<string>> =>
      new Set<string>(JSON.parse((await open(workspace))[0]?.ids ?? '[]')),
    all: (): Promise<PlaceRow[]> => db.selectFrom('places').selectAll().execute(),
    /** The names of those that are public, by their ids. */
    async publicNames(workspace: string, places: readonly string[]): Promise<ReadonlyMap<string, string>> {
      const rows = db.selectFrom('places').select(['place', 'name']).where('workspace', '=', workspace)
      const named = await rows.where('place', 'in', places).where('visibility', '=', 'public').execute()
      return new Map(named.map(({ place, name }) => [place, name]))
    },
    /** Whether any of these is a channel. Direct messages have no state. */
    async hasAny(workspace: string, places: readonly string[]): Promise<boolean> {
      const rows = db.selectFrom('places').select('place').where('workspace', '=', workspace)
      return places.length > 0 && (await rows.where('place', 'in', places).executeTakeFirst()) !== undefined
    },
    /** Stores what the platform has said. `unknown` only makes a row for the sweep, so the last known state stands. */
    note: ({ workspace, place }: InPlace, facts: Facts, at: Ms): Promise<void> =>
      db.transaction().execute(async (step) => {
        const noting = (): Promise<void> => saveFacts(step, { workspace, place }, facts, at)
        // A sweep notes every channel, and most are as they were.
        const before = await table(step, 'places').find({ workspace, place })
        await (before && before.visibility !== facts.visibility
          ? holdingClosed(step, workspace, at, noting)
          : noting())
      }),
    /** The workspaces that have a channel which hasn't been checked since then. */
    async due(before: Ms): Promise<string[]> {
      const rows = db.selectFrom('places').select('workspace').distinct().where('checkedAt', '<=', before)
      return (await rows.where(HAS_THE_APP).execute()).map(({ workspace }) => workspace)
    },
    /** Takes all of a workspace's channels for a sweep, or none if another replica has just done that. */
    claim: (workspace: string, before: Ms, now: Ms): Promise<PlaceRow[]> =>
      table(db, 'places')
        .updating({ workspace })
        .set({ checkedAt: now })
        .where('checkedAt', '<=', now)
        .where(
          sql<boolean>`exists (select 1 from places p where p.workspace = ${workspace} and p.checked_at <= ${before})`,
        )
        .returningAll()
        .execute(),
    /** Dates a channel's check back, so that it's due sooner. */
    retry: ({ workspace, place }: InPlace, claimedAt: Ms, checkedAt: Ms): Promise<unknown> =>
      table(db, 'places').update({ workspace, place, checkedAt: claimedAt }, { checkedAt }),
  }
}
