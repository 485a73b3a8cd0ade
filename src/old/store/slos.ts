// The SLOs of channels and the incidents that spent their budgets.
//
// Changes are compare-and-swap: a row is only replaced if it still has the revision that was read, so that two people who change
// something at once, on any replicas, lose nothing.

import { type RawBuilder, sql } from 'kysely'
import type { DatedPhase, ToldPhase } from '../../assistant/talk/reading/told-phase.ts'
import type { Outage } from '../../core/read/outage.ts'
import {
  type Db,
  DETAILS,
  type Detail,
  HAS_THE_APP,
  type IncidentRow,
  type InPlace,
  type Ms,
  type Phase,
  type PolicyRow,
  type SloRow,
  type StoredIncident,
} from '../../store/schema.ts'
import { allOrNothing, Conflict, inTransaction, table } from '../../store/table.ts'
import { forgetReads, noteUseOf, readOnce, turnSources } from '../../store/turn-reads.ts'
import { auditIncident, auditSlo } from './audit-ledger.ts'
import { audit } from './decisions.ts'
import { SloNames } from './slo-names.ts'

/** What answers need of an incident. Reading thousands of them takes time for each column. */
export type Incident = Pick<
  IncidentRow,
  'number' | 'slo' | 'outage' | 'linesFrom' | 'phases' | 'planned' | 'note' | keyof Phase | Detail
> &
  Assumptions

export interface Size {
  readonly phases: readonly ToldPhase[]
  /** One figure would mislead. A share that is simply unknown doesn't make it so, since that reads as "at most". */
  readonly isVague: boolean
  /** Without a sign of an end, it's `running` for two hours after the last sign of trouble, `unbounded` for a day, and then `bounded`. */
  readonly ending: 'over' | 'running' | 'unbounded' | 'bounded'
  /** Like `least`, but an estimated share, or a guessed length without a range, counts as nothing. */
  readonly certain: Incident
  readonly least: Incident
  /** For a period's totals. Undefined with only one sign, only a day, or no hint of a share. */
  readonly estimate: Incident | undefined
  /** So far, if it has no bound yet. */
  readonly most: Incident
}

export interface ReadMark {
  /** When the last message that it rests on was written or edited, and the conversation in which that was read. */
  readonly at: Ms
  readonly thread: string
  /** The name of the SLO that the reading gave it. Empty if that was unclear. */
  readonly slo: string
  /** The addresses of a few of its messages. */
  readonly links: readonly string[]
  /** The values that those messages don't have, as they're printed. */
  readonly rough: readonly string[]
  /** The ranges of an outage that makes no incident, for lack of a start or an end. */
  readonly ranges?: readonly ToldPhase[] | undefined
  /** The outage whose id the model gave it although their times don't touch, until somebody says whether they're the same. Its start may be a day. */
  readonly mayRepeat?: { readonly slo: string; readonly start: Ms | string } | undefined
  /** A later reading has found that it was no outage. */
  readonly isWithdrawn?: true | undefined
  /** On a measured SLO: what Prometheus showed of it, once that has answered. */
  readonly match?: BurnMatch | undefined
  /** The starts of the burns that a member has said it was. Empty if it was none of them. */
  readonly picked?: readonly Ms[] | undefined
}

export interface BurnMatch {
  /**
   * - `burn`: the outage has the figures of `burns`. In every other case it has chat's share.
   * - `choice`: it may be one of `burns`, and a member has to say which
   * - `declined`: a member has said that it's none of them
   * - `nothing`: Prometheus has data for its time, and no burn near it
   * - `no-data`: Prometheus has a gap then. With `told`, the outage has that gap's times.
   */
  readonly found: 'burn' | 'choice' | 'declined' | 'nothing' | 'no-data'
  /** `bad` and `total` are requests, or seconds for a gauge. */
  readonly burns: readonly { readonly from: Ms; readonly to: Ms; readonly bad: number; readonly total: number }[]
  /** The name of the SLO that was asked about. */
  readonly slo: string
  /** Chat's figures, while the outage has those of a burn or a gap. */
  readonly told?: Pick<ReadMark, 'rough'> & {
    readonly phases: readonly DatedPhase[]
    readonly failed?: string | undefined
  }
  /** It's long enough ago that asking again would change nothing. */
  readonly isFinal?: true
}

export const withPrintedPhases = (row: IncidentRow): StoredIncident => ({
  ...row,
  phases: row.phases && JSON.stringify(row.phases),
})

export const withParsedPhases = (row: StoredIncident): IncidentRow => ({
  ...row,
  phases: row.phases ? (JSON.parse(row.phases) as Phase[]) : null,
})

const inOrder = (rows: readonly StoredIncident[]): IncidentRow[] =>
  rows.map(withParsedPhases).sort((a, b) => a.startsAt - b.startsAt || a.number - b.number)

/** False if its number is taken. */
export const addIncident = (db: Db, row: IncidentRow): Promise<boolean> =>
  inTransaction(db, async (step) => {
    const isAdded = (await table(step, 'incidents').add(withPrintedPhases(row))) > 0
    if (isAdded) await auditIncident(step, undefined, row)
    return isAdded
  })

/** Replaces the revision before. False if somebody else was faster. */
export const changeIncident = (db: Db, row: IncidentRow): Promise<boolean> =>
  inTransaction(db, async (step) => {
    const incidents = table(step, 'incidents', 'place', 'number')
    const before = await incidents.find({ workspace: row.workspace, place: row.place, number: row.number })
    const isChanged = before !== undefined && (await incidents.revise(withPrintedPhases(row)))
    if (isChanged) await auditIncident(step, withParsedPhases(before), row)
    return isChanged
  })

async function putSlo(db: Db, row: SloRow): Promise<boolean> {
  const slos = table(db, 'slos', 'place', 'key')
  const before = await slos.find({ workspace: row.workspace, place: row.place, key: row.key })
  const isSaved = row.revision === 1 ? (await slos.add(row)) > 0 : await slos.revise(row)
  if (isSaved) await auditSlo(db, before, row)
  return isSaved
}

/** Throws a Conflict if the new name is taken, or the SLO has changed. It keeps its revision, so an earlier change can still be undone. */
async function renameSlo(db: Db, slo: SloRow, to: Pick<SloRow, 'key' | 'name'>): Promise<void> {
  const { workspace, place, id, key, name, revision } = slo
  const slos = table(db, 'slos')
  if (to.key !== key && (await slos.find({ workspace, place, key: to.key }))) throw new Conflict()
  const formerKeys = [...(slo.formerKeys?.split('\n') ?? []), key].filter((each) => each && each !== to.key).join('\n')
  if ((await slos.update({ workspace, id, name, revision }, { ...to, formerKeys })) === 0) throw new Conflict()
  await audit(db, { workspace, place, slo: id, act: 'rename', details: { from: name, to: to.name } })
}

async function putPolicy(db: Db, row: PolicyRow): Promise<void> {
  const { workspace, place, minimum, text } = row
  const policies = table(db, 'policies', 'place')
  const old = await policies.find({ workspace, place })
  await policies.put(row)
  const before = old && { minimum: old.minimum, hasWords: old.text !== null, hasSameWords: old.text === text }
  await audit(db, { workspace, place, act: 'policy', details: { minimum, hasWords: text !== null, before } })
}

export function storedSlos(db: Db) {
  const slos = table(db, 'slos', 'place', 'key')
  const incidents = table(db, 'incidents', 'place', 'number')
  const trackers = table(db, 'trackers', 'place')
  const policies = table(db, 'policies', 'place')

  const listed = readOnce(db, ['slos'], (workspace: string, place: string) =>
    slos.select({ workspace }).where(sql<boolean>`(place = ${place} or shared >= 1)`).orderBy('key').orderBy('place'),
  )
  const policyOf = readOnce(db, ['policies'], (workspace: string, place: string) =>
    policies.select({ workspace, place }),
  )
  const byNumber = readOnce(db, ['incidents'], (workspace: string, place: string, number: number) =>
    incidents.select({ workspace, place, number }),
  )
  const byOutage = readOnce(db, ['incidents'], (workspace: string, ...outages: string[]) =>
    incidents.select({ workspace, removed: 0 }).where('outage', 'in', outages),
  )
  const linkedElsewhere = readOnce(db, ['incidents'], (workspace: string, place: string, ...ids: string[]) => {
    const outages = sql`select outage from incidents
      where workspace = ${workspace} and outage is not null and removed = 0 and slo in (${sql.join(ids)})`
    return incidents.select({ workspace, removed: 0 }).where(sql<boolean>`place <> ${place} and outage in (${outages})`)
  })
  const touching = (workspace: string, from: Ms, to: Ms, which: RawBuilder<unknown>) => sql<StoredIncident>`
    select number, slo, starts_at as "startsAt", ends_at as "endsAt", clocked, share, share_of as "shareOf", planned, note,
      outage, phases, ${sql.join(DETAILS.map((name) => sql.ref(name)))} from incidents
    where workspace = ${workspace} and ${which} and removed = 0 and starts_at < ${to} and (ends_at is null or ends_at > ${from})`
  // Without the plugin that renames columns: it's slow for thousands of rows.
  const onSlos = readOnce(
    db.withoutPlugins(),
    ['incidents'],
    (workspace: string, from: Ms, to: Ms, ...ids: string[]) => {
      const isOnThem = sql`(place, slo) in (select place, id from slos where workspace = ${workspace} and id in (${sql.join(ids)}))`
      return touching(workspace, from, to, isOnThem)
    },
  )
  const byTime = readOnce(
    db.withoutPlugins(),
    ['incidents'],
    (workspace: string, place: string, from: Ms, to: Ms, ...[slo]: string[]) =>
      touching(workspace, from, to, sql`place = ${place} ${slo === undefined ? sql`` : sql`and slo = ${slo}`}`),
  )

  /** The channel's highest incident number, or 0. It drops the turn's cached incidents, so later reads have all up to that number. */
  async function lastNumber({ workspace, place }: InPlace): Promise<number> {
    const last = await incidents.select({ workspace, place }).orderBy('number', 'desc').limit(1).executeTakeFirst()
    forgetReads(['incidents'])
    return last?.number ?? 0
  }

  return {
    lastNumber,
    /** Those of a place and those that other places of the workspace share; removed ones too. */
    async list(workspace: string, place: string): Promise<SloRow[]> {
      const [rows, sources] = [await listed(workspace, place), turnSources()]
      sources.slos = [...new Set([...sources.slos, ...rows])]
      for (const row of rows) if (row.place !== place) noteUseOf(row)
      return rows
    },
    /** What each name means in a channel. Nothing counts as used by this. */
    namesIn: async ({ workspace, place }: InPlace): Promise<SloNames> =>
      new SloNames(await listed(workspace, place), place),
    /** Those of all channels, private ones too. */
    ofWorkspace: readOnce(db, ['slos'], (workspace: string) =>
      slos.select({ workspace, removed: 0 }).orderBy('key').orderBy('place'),
    ),
    /** Inserts revision 1, or replaces the revision before. False if somebody else was faster. */
    put: (row: SloRow): Promise<boolean> => inTransaction(db, (step) => putSlo(step, row)),
    /** False, and nothing is changed, if the name is taken or the SLO has changed since it was read. */
    rename: (row: SloRow, to: Pick<SloRow, 'key' | 'name'>): Promise<boolean> =>
      allOrNothing(db, (step) => renameSlo(step, row, to)),
    /** Incidents of an SLO of a place, or of all of them, that touch the time from `from` to `to`, the earliest first. */
    async incidents(workspace: string, place: string, slo: string | undefined, from: Ms, to: Ms): Promise<Incident[]> {
      turnSources().places.add(place)
      const rows = await byTime(workspace, place, from, to, ...(slo === undefined ? [] : [slo]))
      return inOrder(rows)
    },
    /** The same for any number of SLOs, of any channels, in one query. */
    async incidentsOn(on: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> {
      for (const { place } of on) turnSources().places.add(place)
      return on[0] ? inOrder(await onSlos(on[0].workspace, from, to, ...on.map(({ id }) => id))) : []
    },
    async incident(workspace: string, place: string, number: number): Promise<IncidentRow | undefined> {
      turnSources().places.add(place)
      const [row] = await byNumber(workspace, place, number)
      return row && withParsedPhases(row)
    },
    /** A channel's incidents that were removed, and began since that time. */
    async removedSince({ workspace, place }: InPlace, from: Ms): Promise<IncidentRow[]> {
      const rows = await incidents.select({ workspace, place, removed: 1 }).where('startsAt', '>=', from).execute()
      return rows.map(withParsedPhases)
    },
    /** The incidents of these outages (at least one), in all channels. */
    async ofOutages(workspace: string, outages: readonly string[]): Promise<IncidentRow[]> {
      return (await byOutage(workspace, ...outages)).map(withParsedPhases)
    },
    /** Other channels' incidents that were logged as one outage with an incident of these SLOs, which are all of one channel. */
    async linkedElsewhere(on: readonly SloRow[]): Promise<IncidentRow[]> {
      const rows = on[0] ? await linkedElsewhere(on[0].workspace, on[0].place, ...on.map(({ id }) => id)) : []
      return rows.map(withParsedPhases)
    },
    /** The incident that was logged last, of the SLOs with these ids (at least one). */
    async lastLogged(workspace: string, place: string, ids: readonly string[]): Promise<IncidentRow | undefined> {
      turnSources().places.add(place)
      const logged = incidents.select({ workspace, place, removed: 0 }).where('slo', 'in', ids)
      const row = await logged.orderBy('number', 'desc').limit(1).executeTakeFirst()
      return row && withParsedPhases(row)
    },
    /** Adds an incident under the next free number of its place, which it resolves to. */
    async add(row: Omit<IncidentRow, 'number'>): Promise<number> {
      for (;;) {
        const number = (await lastNumber(row)) + 1
        // Somebody else may have taken the number in the meantime.
        if (await addIncident(db, { ...row, number })) return number
      }
    },
    change: (row: IncidentRow): Promise<boolean> => changeIncident(db, row),
    /** Up to `limit` running incidents of all workspaces that nobody has changed since `before`. Each is given out once, to one replica. */
    async claimRunning(before: Ms, now: Ms, limit: number): Promise<IncidentRow[]> {
      const isDue = sql<boolean>`ends_at is null and asked_at is null and removed = 0 and changed_at < ${before} and starts_at < ${before}`
      const due = db.selectFrom('incidents').select(['workspace', 'place', 'number']).where(isDue).where(HAS_THE_APP)
      const claims = (await due.limit(limit).execute()).map((key) =>
        incidents.updating(key).set({ askedAt: now }).where(isDue).returningAll().execute(),
      )
      return (await Promise.all(claims)).flat().map(withParsedPhases)
    },
    /** Gives it out again, because its question certainly wasn't posted. */
    unclaimRunning: ({ workspace, place, number }: IncidentRow): Promise<unknown> =>
      incidents.update({ workspace, place, number }, { askedAt: null }),
    policy: async (workspace: string, place: string): Promise<PolicyRow | undefined> =>
      (await policyOf(workspace, place))[0],
    setPolicy: (row: PolicyRow): Promise<unknown> => inTransaction(db, (step) => putPolicy(step, row)),
    /** The address of the form that a channel's tickets go to. */
    tracker: async (channel: InPlace): Promise<string | undefined> => (await trackers.find(channel))?.address,
    setTracker: (channel: InPlace, address: string | undefined, setBy: string): Promise<unknown> =>
      address ? trackers.put({ ...channel, address, setBy }) : trackers.remove(channel),
  }
}

/** The `planned` of an incident that is excluded for another reason. */
export const EXCLUDED = 2

/** What an incident's figures assume. A logged incident is stored without any. */
export interface Assumptions extends Pick<Outage, 'openShare'> {
  /** It waits for a yes, and `instead` is what the record has in its place. Only a copy of the record has this. With `isOfChannel`, it's an unlogged review of the channel. */
  readonly proposed?: { readonly instead: readonly Incident[]; readonly isOfChannel?: boolean } | undefined
  /** A language model has read its figures in people's talk. The mark goes as soon as a person changes or tells them. */
  readonly read?: ReadMark | undefined
  /** What is only known as a range. It holds while the incident has the figures with the `figuresKey` in `of`. */
  readonly ranges?: { readonly of: string; readonly phases: readonly ToldPhase[] } | undefined
  /** Its least and its most as of now. It's worked out for a budget, and never stored. */
  readonly size?: Size | undefined
}
