// Finds the outage behind a number such as "U3", which keeps working once that outage is logged.

import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { findName, placeOf } from '../../../values/slo-names.ts'
import { loadSlos, withStore } from '../command-context.ts'
import { loadChannelList } from './channel-list.ts'
import type { UnloggedOutage } from './impact.ts'

export type NumberedOutage = { readonly outage: UnloggedOutage } | { readonly slo: SloRow; readonly incident: Incident }

async function findLogged(number: number, place: string, context: Context): Promise<NumberedOutage | undefined> {
  const { workspace } = context.asker
  const incident = await withStore(context, async ({ outages, slos }) => {
    const { incidentPlace, incident } = (await outages.findNumber({ workspace, place }, number)) ?? {}
    return incidentPlace && incident ? slos.incident(workspace, incidentPlace, incident) : undefined
  })
  const slo = (await loadSlos(context)).find((each) => each.id === incident?.slo)
  return slo && incident && !incident.removed ? { slo, incident } : undefined
}

/**
 * Throws a Refusal unless the asker may see exactly one outage with that number.
 * @param name its SLO. Each channel has its own numbers, so that matters if SLOs of several are shared here.
 */
export async function findNumbered(
  number: number,
  name: string | undefined,
  context: Context,
): Promise<NumberedOutage> {
  const here = placeOf(context.asker)
  const named = findName(name ?? '', await loadSlos(context))
  const open = (await loadChannelList(context)).filter(({ label }) => label === `U${number}`)
  async function findIn(place: string): Promise<NumberedOutage | undefined> {
    const outage = open.find((each) => each.numberedIn === place)
    return outage ? { outage } : findLogged(number, place, context)
  }
  const nearest = (named && (await findIn(named.place))) ?? (await findIn(here))
  if (nearest) return nearest
  const others = new Set(named ? [] : (await loadSlos(context)).map(({ place }) => place))
  const [only, other] = compact(await Promise.all([...others].map(findIn)))
  if (other)
    throw new Refusal('which-slo', `Several teams have a U${number}. Which SLO is it on?`, '/slo incidents', [], 'name')
  if (only) return only
  throw new Refusal(
    'no-incident',
    `I don't have an outage U${number} here. It may have been removed.`,
    '/slo incidents',
  )
}
