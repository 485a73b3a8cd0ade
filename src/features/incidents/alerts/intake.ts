// Takes a webhook with alerts. This folder turns alerts into unconfirmed outages.
//
// An alert with slo=checkout that fires from 14:02 to 14:49 is parsed in senders.ts and stored here. firings.ts then groups the
// SLO's stored alerts into outages, plan.ts compares those with the record, and save.ts saves the difference.

import { hash } from 'node:crypto'
import { takesIncidents } from '../../../core/access/rules.ts'
import { asWriter } from '../../../core/access/viewer.ts'
import { nobodyIn } from '../../../core/asker.ts'
import type { Bot } from '../../../core/bot.ts'
import type { Context } from '../../../core/context.ts'
import { compact } from '../../../core/reply.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { oneLine, shortened, withoutInvisible } from '../../../lib/format/text.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { createPause, createQueue } from '../../../lib/runtime/jobs.ts'
import type { Change, Edit } from '../../../store/record.ts'
import type { AlertRow, IgnoredFor, InPlace, Ms, SloRow } from '../../../store/schema.ts'
import type { OpenStore } from '../../../store/store.ts'
import { areOfOneTeam, isOfService, LONGEST_NAME } from '../../../values/slo-names.ts'
import { editsOf } from '../../record/confirmation.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { gateSlo } from '../../slos/gate.ts'
import { FULL_IMPACT } from './firings.ts'
import { OLDEST_MS } from './plan.ts'
import { alertQueries } from './queries.ts'
import { saveOutages } from './save.ts'
import { type Signal, signalsIn } from './senders.ts'

/** An SLO that has this many stored only takes resolves, since each webhook reads them all. */
const MOST_ALERTS = 20_000

const openReaderIn = (where: InPlace, store: OpenStore, now: Temporal.Instant, zone = 'UTC'): Promise<Reader> =>
  openReader({
    asker: { ...asWriter(nobodyIn(where, now)), isAlert: true },
    store,
    thread: {},
    zones: { get: async () => zone },
  })

/** Nobody reads the answer, so a name has to be exact, as it does for the gate. */
const sloCalled = (name: string, reader: Reader): SloRow | undefined => unlessRefused(() => gateSlo(name, reader))

/** A service stands for all its SLOs, if one team has them. The channel's own come first. */
function slosOfService(name: string, reader: Reader): SloRow[] {
  const named = sloCalled(name, reader)
  const all = compact([named, ...reader.slos.filter((slo) => slo !== named && isOfService(slo, name))])
  const ofChannel = all.filter(({ place }) => place === reader.viewer.place)
  if (ofChannel.length > 0) return ofChannel
  return areOfOneTeam(all) ? all : []
}

/** The SLOs that an alert counts on, or else why it doesn't. */
function slosOf({ slo, service, pages, startsAt, ignoredFor }: Signal, reader: Reader): SloRow[] | IgnoredFor {
  const name = slo ?? service
  if (ignoredFor) return ignoredFor
  if (name === undefined) return 'unnamed'
  if (slo === undefined && !pages) return 'no-page'
  if (!(startsAt > reader.now - OLDEST_MS)) return 'time'
  if (name.length > 2 * LONGEST_NAME) return 'unknown-slo'
  const named = slo === undefined ? slosOfService(name, reader) : compact([sloCalled(name, reader)])
  const writable = named.filter((each) => takesIncidents(reader.viewer, each))
  return writable.length > 0 ? writable : 'unknown-slo'
}

/** Such as "30%" or "30". It's null for "high", and for "0.3", which may be a fraction or a percentage. */
function parseImpact(given = ''): number | null {
  const [, number, sign] = /^(\d{1,3}(?:\.\d+)?) ?(%?)$/.exec(given) ?? []
  const impact = Math.max(1, Math.round(Number(number) * 100))
  return Number(number) > (sign ? 0 : 1) && impact <= FULL_IMPACT ? impact : null
}

const hashedId = (...parts: readonly unknown[]): string => hash('sha256', parts.join(' '), 'base64url').slice(0, 22)

/** In whole seconds, as people give times. One in the future comes from a wrong clock or zone, so the time of arrival stands in for it. */
const storedTime = (time: Ms, now: Ms): Ms => Math.floor(Math.min(time, now) / 1000) * 1000

function rowOf(signal: Signal, { workspace, place, id: slo }: SloRow, now: Ms): AlertRow {
  const key = hashedId(signal.key)
  const startsAt = storedTime(signal.startsAt, now)
  const endsAt = signal.endsAt === null ? null : storedTime(signal.endsAt, now)
  const id = hashedId(slo, key, startsAt)
  return {
    workspace,
    place,
    id,
    slo,
    key,
    startsAt,
    endsAt,
    impact: parseImpact(signal.impact),
    at: now,
    outage: null,
  }
}

/** One row for each id, in an order that two replicas share, so that their locks can't cross. A resolve wins over its firing. */
function distinct(rows: readonly AlertRow[]): AlertRow[] {
  const byId = new Map(rows.toSorted((a, b) => (a.endsAt ?? 0) - (b.endsAt ?? 0)).map((row) => [row.id, row]))
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** The only words of an alert that are stored. They help somebody to find it in their own monitoring. */
function nameOf({ name, slo, service }: Signal): string {
  const cleaned = (text: string): string => shortened(oneLine(maskSecrets(withoutInvisible(text.slice(0, 1000)))), 60)
  const label = slo === undefined ? service && `service=${cleaned(service)}` : `slo=${cleaned(slo)}`
  return compact([cleaned(name), label]).join(', ')
}

/** Turns signals into rows for their SLOs, and keeps the last one that was ignored, with the reason. */
async function toRows(signals: Iterable<Signal>, slo: string | undefined, reader: Reader) {
  const pause = createPause()
  const rows: AlertRow[] = []
  let ignored: { ignoredFor: IgnoredFor; signal: Signal } | undefined
  for (const given of signals) {
    const signal = { ...given, slo: slo ?? given.slo }
    const slos = slosOf(signal, reader)
    if (typeof slos === 'string') ignored = { ignoredFor: slos, signal }
    else rows.push(...slos.map((each) => rowOf(signal, each, reader.now)))
    await pause()
  }
  return { rows, ignored }
}

/** Whether alerts that were kept out may count now: their outage is back or theirs again, or planned work has changed. */
function mayLetAlertsIn({ before, after }: Edit<'incident'>): boolean {
  if (!before || !after) return false
  const isGivenBack = after.toldBy === 'alert' && before.toldBy !== 'alert'
  return before.counts !== 'yes' || before.isRemoved || isGivenBack
}

/**
 * After a change such as the Undo of a dismissal, applies what alerts have said meanwhile, such as a resolve. No further webhook may
 * come to do that.
 */
export async function catchUpWithAlerts(change: Change, { store, asker }: Context): Promise<void> {
  const incidents = editsOf('incident', change).flatMap((edit) => (mayLetAlertsIn(edit) && edit.before) || [])
  for (const { workspace, place, slo: id } of new Map(incidents.map((each) => [each.slo, each])).values()) {
    if (id === null || (await (await store()).use(alertQueries).count(workspace, id)) === 0) continue
    const slo = (await openReaderIn({ workspace, place }, store, asker.now)).slos.find((each) => each.id === id)
    if (slo) await saveOutages(slo, await openReaderIn(slo, store, asker.now, slo.zone))
  }
}

/**
 * Makes the handler of a webhook's body. It stores the alerts and saves their outages, one SLO at a time, and resolves to false for an
 * unknown format.
 */
export function createIntake(store: OpenStore): Bot['takeAlerts'] {
  const inTurn = createQueue()

  /** It's saved as if the SLO's own channel had reported it, since it has no words that another channel could keep to itself. */
  async function save(slo: SloRow, rows: readonly AlertRow[], now: Temporal.Instant): Promise<{ isFull: boolean }> {
    const reader = await openReaderIn(slo, store, now, slo.zone)
    const queries = reader.store.use(alertQueries)
    const isFull = (await queries.count(slo.workspace, slo.id)) >= MOST_ALERTS
    await queries.keep(distinct(isFull ? rows.filter(({ endsAt }) => endsAt !== null) : rows))
    await saveOutages(slo, reader)
    return { isFull }
  }

  return async ({ body, slo: name, token, now }) => {
    const signals = signalsIn(body, now.epochMilliseconds)
    if (!signals) return false
    const reader = await openReaderIn(token, store, now)
    const note = (ignoredFor: IgnoredFor, ignoredName: string): Promise<void> =>
      reader.store.tokens.noteIgnored(token, { ignoredFor, ignoredName, ignoredAt: reader.now })
    const { rows, ignored } = await toRows(signals, name, reader)
    if (ignored) await note(ignored.ignoredFor, nameOf(ignored.signal))
    for (const [id, own] of Map.groupBy(rows, ({ slo }) => slo)) {
      const slo = reader.slos.find((each) => each.id === id) as SloRow
      const { isFull } = await inTurn(`${slo.workspace} ${id}`, () => save(slo, own, now))
      if (isFull) await note('too-many', '')
    }
    return true
  }
}
