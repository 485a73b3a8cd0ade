// Finds the stored SLOs that a viewer sees, and gives each a name that no other has there.

import { seesSlo, sharingOf } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { formerKeysOf, nameKey } from '../../values/slo-names.ts'

/** The stored SLOs that the viewer sees, with the names that they have there, and with the sharing and the target that apply now. */
export function readableBy(
  viewer: Viewer,
  rows: readonly SloRow[],
  now: Ms,
  channels: ReadonlyMap<string, string> = new Map(),
): readonly SloRow[] {
  const seen = rows.filter((slo) => slo.removed === 0 && seesSlo(viewer, slo))
  const current = seen.map((slo) => withDueTarget({ ...slo, shared: sharingOf(slo, viewer.open) }, now))
  return withDistinctNames(current, viewer.place, channels)
}

/** The SLOs whose name isn't unique here: another SLO has it too, or it's another team's and one of this channel's services has it. */
function withTakenName(slos: readonly SloRow[], here: string): SloRow[] {
  const byKey = Map.groupBy(slos, ({ key }) => key)
  const services = new Set(slos.flatMap(({ place, service }) => (place === here && service ? nameKey(service) : [])))
  return slos.filter(({ key, place }) => byKey.get(key)?.length !== 1 || (place !== here && services.has(key)))
}

/** The channels whose names are needed to tell SLOs of the same name apart. */
export const placesOfNamesakes = (slos: readonly SloRow[], here: string): string[] =>
  withTakenName(slos, here).map(({ place }) => place)

/** The channel's own SLO keeps its name, and also answers to these. */
function withAliases(slo: SloRow, aliases: readonly string[]): SloRow {
  return { ...slo, formerKeys: [...formerKeysOf(slo), ...aliases.map(nameKey)].join('\n') || null }
}

/** Another team's SLO goes by the first of these names, and also answers to the others. */
function renamed(slo: SloRow, [name = '', ...aliases]: readonly string[]): SloRow {
  return { ...slo, name, key: nameKey(name), formerKeys: aliases.map(nameKey).join('\n') || null, plainKey: slo.key }
}

/**
 * Puts a channel's own SLOs first. Each name means one SLO. The channel's own keeps its name and its service's, and others with that
 * name get their channel's, as in "api (#billing)". They also answer to a number, as in "api/2", which is all that a private channel's gets.
 */
function withDistinctNames(slos: readonly SloRow[], place: string, channels: ReadonlyMap<string, string>): SloRow[] {
  const own = slos.filter((slo) => slo.place === place)
  const others = slos.flatMap((slo) => (slo.place === place ? [] : { ...slo, isOthers: true as const }))
  const all: SloRow[] = [...own, ...others]
  const byKey = Map.groupBy(all, ({ key }) => key)
  const taken = new Set(withTakenName(all, place))
  return all.map((slo) => {
    if (!taken.has(slo)) return slo
    const namesakes = byKey.get(slo.key) ?? []
    const channel = channels.get(slo.place)
    // On some platforms, two channels can have one name.
    const isUnique = namesakes.every((other) => other === slo || channels.get(other.place) !== channel)
    const names = channel && isUnique ? [`${slo.name} (#${channel})`, `${slo.name} #${channel}`] : []
    if (!slo.isOthers) return withAliases(slo, names)
    let number = 1 + namesakes.indexOf(slo)
    while (byKey.has(`${slo.key}/${number}`)) number += namesakes.length
    return renamed(slo, [...names, `${slo.name}/${number}`])
  })
}
