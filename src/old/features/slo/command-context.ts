// What the /slo subcommands share: access to the store, the SLOs that a channel may read or change, and which one a name means.

import { seesChannel } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import { withStore } from '../../../core/with-store.ts'
import { chooseSlo, mayLog, usualSlos } from '../../../slos/choose.ts'
import { withDueTarget } from '../../../store/revisions.ts'
import type { SloRow } from '../../../store/schema.ts'
import { turnSources } from '../../../store/turn-reads.ts'
import { findName, readableBy } from '../../../values/slo-names.ts'
import type { Asker } from '../../declarations/asker.ts'
import type { Context } from '../../declarations/context.ts'
import type { Store } from '../../store/store.ts'

export async function loadSlos(context: Pick<Context, 'asker' | 'store'>): Promise<readonly SloRow[]> {
  const { asker } = context
  return readableBy(asker, await withStore(context, ({ slos }) => slos.list(asker.workspace, placeOf(asker))))
}

/** The SLOs that were saved in the asker's own channel, including forgotten ones. */
export const loadChannelSlos = async ({ slos }: Store, asker: Asker): Promise<readonly SloRow[]> =>
  (await slos.list(asker.workspace, placeOf(asker)))
    .filter(({ place }) => place === placeOf(asker))
    .map((slo) => withDueTarget(slo, asker.now.epochMilliseconds))

/** The SLO that is named, or all of them. Throws a Refusal if there's none. */
export async function slosMeant(name: string | undefined, context: Context): Promise<readonly SloRow[]> {
  const slos = await loadSlos(context)
  const usual = context.meansAllTeams ? slos : usualSlos(slos, placeOf(context.asker))
  const meant = name === undefined && slos.length > 0 ? usual : [chooseSlo(name, slos)]
  // An export shows an SLO without reading any of its incidents.
  for (const { place } of meant) turnSources().places.add(place)
  return meant
}

/** The SLO that is named, or else the usual ones. Unlike `slosMeant`, it finds none where that would refuse. */
export async function findSlosMeant(
  name: string | undefined,
  context: Pick<Context, 'asker' | 'store'>,
): Promise<readonly SloRow[]> {
  const slos = await loadSlos(context)
  return name === undefined ? usualSlos(slos, placeOf(context.asker)) : [findName(name, slos) ?? []].flat()
}

/** The SLO that is named, or the only one. */
export const sloMeant = async (name: string | undefined, context: Context): Promise<SloRow> =>
  chooseSlo(undefined, await slosMeant(name, context))

/**
 * Names the SLO's channel, if a review's lines may go there without a press of their own. They never do from a private place, or to where
 * another company reads along, or if the platform doesn't say how things stand now.
 */
export async function channelToShareWith(slo: SloRow, asker: Asker): Promise<string | undefined> {
  const { channelReader: reader } = asker
  if (!reader || !seesChannel(asker) || slo.place === placeOf(asker) || !mayLog(slo, asker)) return undefined
  const [here, there] = await Promise.all([reader.describe(placeOf(asker)), reader.describe(slo.place)])
  if (here?.isPrivate !== false || !there || there.isShared || here.isStale || there.isStale) return undefined
  // A private channel's name is only for its members.
  return there.isPrivate || !there.name ? `${slo.name}’s channel` : `#${there.name}`
}
