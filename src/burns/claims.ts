// Decides who may see label values, by which SLO of a workspace measured their series first.

import { isOfCompany, seesSeries } from '../core/access/checks.ts'
import { asSoleReader, readingShared } from '../core/access/viewer.ts'
import type { Context } from '../core/context.ts'
import { Refusal } from '../core/refusal.ts'
import { compact } from '../core/reply.ts'
import type { Claim } from '../core/services/prometheus.ts'
import { parseIndicator } from '../prometheus/indicator.ts'
import { type Reader, withSharedReviews } from '../record/reader.ts'
import type { Ms, SloRow } from '../store/schema.ts'

function selectorsOf(slo: SloRow): string[] {
  const indicator = parseIndicator(slo)
  return compact([indicator?.total, indicator?.selector])
}

/** What it measures now and has measured before counts from that earlier time, so correcting a selector loses nothing. */
function measuredSince(slo: SloRow): { selectors: string[]; since: Ms }[] {
  const earlier = (JSON.parse(slo.history) as Partial<SloRow>[]).map((state) => ({
    ...slo,
    indicator: null,
    ...state,
  }))
  // Disconnecting or forgetting it has freed its series.
  const unbroken = earlier.slice(earlier.findLastIndex(({ indicator, removed }) => !indicator || removed) + 1)
  const firstOfEach = [...unbroken, slo].filter(
    (state, nth, all) => all.findIndex(({ indicator }) => indicator === state.indicator) === nth,
  )
  return firstOfEach.flatMap((state) =>
    selectorsOf(state).flatMap((then) =>
      selectorsOf(slo).map((now) => ({ selectors: [then, now], since: state.since })),
    ),
  )
}

/** The earliest first. Empty if no other channel has a connected SLO. */
export function claimsOf(all: readonly SloRow[], place: string, isOpen: (slo: SloRow) => Promise<boolean>): Claim[] {
  const connected = all.filter(({ indicator }) => indicator)
  if (connected.every((slo) => slo.place === place)) return []
  return connected
    .flatMap((slo) => measuredSince(slo).map((each) => ({ ...each, isOpen: () => isOpen(slo) })))
    .sort((a, b) => a.since - b.since)
}

/** What a breakdown is read with. */
export interface SeriesSource extends Pick<Context, 'asker' | 'store' | 'prometheus'> {
  claims(): Promise<readonly Claim[]>
}

/** It has the reviews that its reader shares in. The caller has to check `seesSeries` for its own SLO. */
export function seriesSource(reader: Reader): SeriesSource {
  const { context, viewer, workspace, queries } = reader
  async function isOpen(slo: SloRow): Promise<boolean> {
    // The caller has checked who reads along, and may answer the asker alone.
    if (await seesSeries(asSoleReader(context.asker), slo)) return true
    return seesSeries(readingShared(context.asker, (await withSharedReviews(reader)).viewer.sharing), slo)
  }
  return {
    asker: readingShared(context.asker, viewer.sharing),
    store: context.store,
    prometheus: context.prometheus,
    claims: async () => claimsOf(await queries.find('slo', { workspace }), viewer.place, isOpen),
  }
}

/** Throws a Refusal unless the asker may have the SLO's label values, if only alone. */
export async function checkMaySee(slo: SloRow, { asker }: Pick<Context, 'asker'>): Promise<void> {
  if (await seesSeries(asker.canWhisper === false ? asker : asSoleReader(asker), slo)) return
  const why = (await isOfCompany(asker))
    ? `I can't show the series of ${slo.name} here. Ask in its own channel.`
    : 'Only full members of this workspace can see where an outage failed.'
  throw new Refusal('not-here', why)
}
