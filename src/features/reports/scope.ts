// Finds the SLOs that a list, a report or a scheduled post covers, and has the wording that those share.

import { mayRead } from '../../core/access/rules.ts'
import type { Context } from '../../core/context.ts'
import { type Block, list, spans } from '../../core/reply.ts'
import type { ScheduledPost } from '../../core/schedule/send-posts.ts'
import { listText } from '../../lib/format/text.ts'
import type { SloRow } from '../../store/schema.ts'
import { findName } from '../../values/slo-names.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { slosMeant, usualSlos } from '../slos/choose.ts'
import { keepsZone } from '../slos/hours/change.ts'
import { isCalendar } from '../slos/objective.ts'

export interface Scope {
  readonly name?: string | undefined
  readonly teams?: string | undefined
}

/** The SLO that's named, every team's, or the usual ones here. Throws a Refusal if there's none. */
export function slosIn({ name, teams }: Scope, reader: Reader): readonly SloRow[] {
  const isEveryTeam = teams === 'all' && name === undefined && reader.slos.length > 0
  return isEveryTeam ? reader.slos : slosMeant(name, reader)
}

const MOST_NAMED = 5

/** Such as "a, b and c". A long list ends in "and 3 more". */
export function namesText(names: readonly string[]): string {
  const more = names.length - MOST_NAMED
  return listText(more > 1 ? [...names.slice(0, MOST_NAMED), `${more} more`] : names)
}

export const bullets = (lines: readonly string[]): Block[] =>
  lines.length > 0 ? [list(lines.map((line) => spans(line)))] : []

/** Names the SLOs whose reviews can't be read here. Empty if all can. */
export function unseenText(slos: readonly SloRow[], { viewer }: Reader): string {
  const unseen = slos.filter(({ place }) => !mayRead(viewer, { place }))
  if (unseen.length === 0) return ''
  return `I can't see the reviews of ${namesText(unseen.map(({ name }) => name))} from here.`
}

/** Like `slosIn`, but empty for a channel or a service without an SLO, which may still have outages. */
export function slosOrNone(scope: Scope, reader: Reader): readonly SloRow[] {
  const hasSlo = scope.name === undefined ? reader.slos.length > 0 : findName(scope.name, reader.slos) !== undefined
  return hasSlo ? slosIn(scope, reader) : []
}

/** The zone of the SLOs' own calendar, or else the asker's. */
export function zoneFor(slos: readonly SloRow[], { clock }: Reader): string {
  const [first] = slos
  const hasZone = first && slos.every((slo) => (isCalendar(slo.window) || keepsZone(slo)) && slo.zone === first.zone)
  return hasZone ? first.zone : clock.zone
}

export interface Posting {
  readonly reader: Reader
  readonly slos: readonly SloRow[]
}

/** Reads as everybody in the post's channel, and whoever set it, may. Resolves to the reason if there's nothing to post. */
export async function openPosting(
  ...[schedule, writing]: Parameters<ScheduledPost['write']>
): Promise<Posting | string> {
  const { workspace, place, zone } = schedule
  const { store, poster, prometheus, author } = writing
  const reader = await openReader({
    asker: author.asker,
    store: async () => store,
    thread: {},
    prometheus,
    channels: poster.channels?.(workspace),
    zones: { get: async () => zone },
  })
  const slos = usualSlos(reader.slos, place)
  return slos.length > 0 ? { reader, slos } : 'there was no SLO here'
}

/** Warns whoever schedules a post that it has no SLO to tell of. Empty if it has. */
export async function lackOfSlos(context: Context): Promise<string> {
  const { slos } = await openReader(context)
  return slos.length > 0 ? '' : "I see no SLO here, so there's nothing to post yet. Save one first."
}
