// Works out which SLO a row of a channel's list was on, and who could see it.

import { windowMs } from '../../deletion/expiry.ts'
import type { Origin } from '../../record.ts'
import type { Ms, SloRow } from '../../schema.ts'
import type { Hold } from '../ranges.ts'
import { type Incident, idFor } from './logged.ts'
import { DAY_MS, KEPT_MS, type Old, type OldOutage, type OldSubject, OPEN, SEVERAL } from './old.ts'

export interface Affected extends Pick<Incident, 'service' | 'objective'> {
  readonly slo: SloRow | undefined
  /** Nobody said that it was on this SLO, so it may have cost nothing there. */
  readonly isGuess?: boolean
}

export const keyOf = (name: string): string =>
  name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/\s+/g, ' ').trim()

/** A channel's own SLOs, or else those that others share. */
function usualSlos({ slos }: Old, place: string): SloRow[] {
  const own = slos.filter((slo) => !slo.removed && slo.place === place)
  return own.length > 0 ? own : slos.filter((slo) => !slo.removed && slo.shared > 0)
}

function slosNamed(name: string, { slos }: Old, place: string): SloRow[] {
  const named = slos.filter(
    (slo) => !slo.removed && [slo.key, ...(slo.formerKeys ?? '').split('\n')].includes(keyOf(name)),
  )
  const own = named.find((slo) => slo.place === place)
  return own ? [own] : named.filter((slo) => slo.shared > 0)
}

const on = (slo: SloRow | undefined): Affected => ({ slo, service: null, objective: null })

/** Those that fit its name. Without one, it's the channel's only SLO, unless that has another target. */
function fittingSlos(name: string | undefined, { target }: OldSubject, place: string, old: Old): SloRow[] {
  if (name) return slosNamed(name, old, place)
  const usual = usualSlos(old, place)
  return usual.length === 1 && (target === undefined || target === Number(usual[0]?.target)) ? usual : []
}

const isReadableIn = (place: string, slo: SloRow): boolean => !slo.removed && (slo.place === place || slo.shared > 0)

/** A model's finding without an SLO only counted for a day after its last sign. */
function hasLapsed({ kind, listing: { seenAt, hasLostSlo } }: OldOutage, { lastUsedAt }: Old): boolean {
  return kind === 'review' && seenAt !== undefined && !hasLostSlo && lastUsedAt - seenAt >= DAY_MS
}

/** A name that several teams have gets a row for each, since it held the deploys of all. */
function affectedHere(row: OldOutage, subject: OldSubject, old: Old): Affected[] {
  const { target, window = '30d', sloId } = subject
  const { stranger } = row.listing
  const saved = old.slos.find((slo) => slo.id === sloId && isReadableIn(row.place, slo))
  if (saved && !stranger) return [on(saved)]
  const name = stranger ?? subject.slo ?? subject.service
  const fitting = fittingSlos(name, subject, row.place, old)
  if (fitting.length > 1) return fitting.map((slo) => ({ ...on(slo), isGuess: true }))
  if (fitting.length === 1 || stranger) return [on(fitting[0])]
  const objective = target === undefined ? null : { target: String(target), window, traffic: null }
  const isOnNone = objective !== null || hasLapsed(row, old)
  const unsaved = { slo: undefined, service: name ?? (isOnNone ? '' : null), objective }
  // The channel that counted it took it for its only open SLO.
  const open = old.slos.filter((slo) => !slo.removed && slo.place === row.countsIn && slo.shared === OPEN)
  return unsaved.service === null && open.length === 1 ? [unsaved, { ...on(open[0]), isGuess: true }] : [unsaved]
}

/** A channel that's named after an SLO mustn't learn of it, so each of the two gets rows of its own. */
export function affectedBy(row: OldOutage, subject: OldSubject, old: Old): Affected[] {
  const here = affectedHere(row, subject, old)
  const namesake = old.slos.find(({ id }) => id === row.listing.namesake)
  return namesake ? [...here.filter(({ slo }) => slo !== namesake), on(namesake)] : here
}

/** Whether a channel is public isn't stored, so a team's own outage stays in its channel until the platform has been asked. */
function audienceOf(row: OldOutage, slo: SloRow | undefined): Origin['audience'] {
  if (row.audience === 'thread') return 'thread'
  if (row.audience === 'direct' || !slo || slo.place === row.place) return 'place'
  const isOpenToIt = slo.shared === OPEN || slo.id === row.listing.namesake
  return isOpenToIt && (row.countsIn === slo.place || row.countsIn === SEVERAL) ? 'public' : 'place'
}

/** A model's finding without an SLO lapses, which one that had lost its SLO didn't. */
function tellerOf({ toldBy, kind, listing }: OldOutage, isRead: boolean): Origin['toldBy'] {
  if (toldBy === 'guests') return 'guest'
  return (isRead || kind === 'update') && !listing.hasLostSlo ? 'model' : 'member'
}

export function originOf(row: OldOutage, slo: SloRow | undefined, isRead = false): Origin {
  return {
    toldIn: row.place,
    thread: row.thread || null,
    audience: audienceOf(row, slo),
    toldBy: tellerOf(row, isRead),
    author: '',
    toldAt: row.listedAt,
  }
}

/** Without `lastsMs`, it lasts until it has left the window. */
export function holdFor(
  row: OldOutage,
  slo: SloRow | undefined,
  { reason, lastsMs }: { readonly reason: Hold['reason']; readonly lastsMs: Ms | undefined },
  { slos }: Old,
): Hold {
  const { seenAt, about, link = null } = row.listing
  const since = seenAt ?? about ?? row.changedAt
  const held = slo ? [slo] : slos.filter((each) => isReadableIn(row.place, each))
  const until =
    Math.max(since, row.changedAt) + (lastsMs ?? Math.max(0, ...held.map(({ window }) => windowMs(window))))
  return {
    workspace: row.workspace,
    place: slo && audienceOf(row, slo) === 'public' ? slo.place : row.place,
    id: idFor(row.place, row.review, row.part, slo?.id),
    slo: slo?.id ?? null,
    reason,
    onlyIn: row.audience === 'thread' ? row.thread : null,
    link,
    since,
    until: row.isLasting === 1 ? until : Math.min(until, row.listedAt + KEPT_MS),
  }
}

/** Only its team sees a watch's finding without an SLO, but for a day it held the deploys of that team's open SLOs everywhere. */
export function holdsForOthers(row: OldOutage, { slo, service }: Incident, old: Old): Hold[] {
  const { watched, hasLostSlo } = row.listing
  if (slo !== null || service !== null || !watched) return []
  const open = old.slos.filter(({ place, removed, shared }) => place === row.place && !removed && shared === OPEN)
  const terms = { reason: 'trouble', lastsMs: hasLostSlo ? undefined : DAY_MS } as const
  return open.map((each) => ({ ...holdFor(row, each, terms, old), link: null }))
}
