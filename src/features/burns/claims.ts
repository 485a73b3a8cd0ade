// Decides who may see label values, by which SLO of a workspace measured their series first.

import { seesSeries } from '../../core/access/rules.ts'
import { asSoleReader, isOfCompany, type Viewer } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import type { Claim } from '../../core/services/prometheus.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { parseIndicator } from '../prometheus/indicator.ts'
import type { Reader } from '../record/reader.ts'

function selectorsOf(slo: SloRow): string[] {
  const indicator = parseIndicator(slo)
  return compact([indicator?.total, indicator?.selector])
}

/** Since when an SLO has measured which series. Those of an earlier selector count from then, so correcting one loses nothing. */
function measuredSince(slo: SloRow): { selectors: string[]; since: Ms }[] {
  const history = JSON.parse(slo.history) as Partial<SloRow>[]
  const earlier = history.map((state) => ({ ...slo, indicator: null, ...state }))
  // Disconnecting or forgetting it has freed its series.
  const sinceConnected = earlier.slice(earlier.findLastIndex(({ indicator, removed }) => !indicator || removed) + 1)
  const firstPerIndicator = [...sinceConnected, slo].filter(
    (state, nth, all) => all.findIndex(({ indicator }) => indicator === state.indicator) === nth,
  )
  return firstPerIndicator.flatMap((state) =>
    selectorsOf(state).flatMap((earlierSelector) =>
      selectorsOf(slo).map((currentSelector) => ({
        selectors: [earlierSelector, currentSelector],
        since: state.since,
      })),
    ),
  )
}

/** Which SLO has measured which series since when, the earliest first. Empty if no other channel has a connected SLO. */
function claimsOf(all: readonly SloRow[], place: string, isOpen: (slo: SloRow) => Promise<boolean>): Claim[] {
  const connected = all.filter(({ indicator }) => indicator)
  if (connected.every((slo) => slo.place === place)) return []
  return connected
    .flatMap((slo) => measuredSince(slo).map((each) => ({ ...each, isOpen: () => isOpen(slo) })))
    .sort((a, b) => a.since - b.since)
}

export interface SeriesSource extends Pick<Context, 'asker' | 'store' | 'prometheus'> {
  readonly viewer: Viewer
  claims(): Promise<readonly Claim[]>
}

/** What a reader's breakdowns are read with. The caller has to check `seesSeries` for its own SLO. */
export function seriesSource({ context, viewer, workspace, queries }: Reader): SeriesSource {
  // The caller has checked who reads along, and may answer the asker alone.
  const isOpen = (slo: SloRow): Promise<boolean> => seesSeries(asSoleReader(context.asker), viewer, slo)
  return {
    asker: context.asker,
    viewer,
    store: context.store,
    prometheus: context.prometheus,
    claims: async () => claimsOf(await queries.find('slo', { workspace }), viewer.place, isOpen),
  }
}

/** Throws a Refusal unless the asker may have the SLO's label values, if only alone. */
export async function checkMaySee(slo: SloRow, { asker, viewer }: SeriesSource): Promise<void> {
  if (await seesSeries(asker.canWhisper === false ? asker : asSoleReader(asker), viewer, slo)) return
  const why = (await isOfCompany(asker))
    ? `I can't show the series of ${slo.name} here. Ask in its own channel.`
    : 'Only full members of this workspace can see where an outage failed.'
  throw new Refusal('not-here', why)
}
