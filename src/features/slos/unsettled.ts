// Holds an SLO's deploys while the platform hasn't said whether a report on it was reported in public. Nobody learns more than that.

import type { Hold } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { waitsOn } from '../record/counts-on.ts'
import type { Reader } from '../record/reader.ts'

function holdSince(since: Ms, { workspace, place, id }: SloRow): Hold {
  return { workspace, place, id, slo: id, reason: 'unsettled', onlyIn: null, link: null, since, until: Infinity }
}

/** Takes two queries, and a third if such a report is bad news. */
export async function loadUnsettled(holds: readonly Hold[], reader: Reader): Promise<(slo: SloRow) => Hold[]> {
  const { queries, workspace } = reader
  const [incidents, all] = await Promise.all([queries.unsettled(workspace), queries.badNews(workspace)])
  const badNews = all.filter(({ audience }) => audience === 'unknown')
  const id = badNews.map(({ incident }) => incident)
  const corrected = id.length > 0 ? await queries.find('incident', { workspace, id, isRemoved: false }) : []
  const asCorrected = badNews.flatMap(({ incident, toldIn, thread, audience, toldAt }) =>
    corrected
      .filter((each) => each.id === incident)
      .map((each) => ({ ...each, toldIn, thread, audience, toldAt, isLogged: false })),
  )
  const reported = [...holds, ...incidents, ...asCorrected]
  return (slo) =>
    reported
      .filter((each) => waitsOn(each, slo, reader))
      .map((each) => holdSince('since' in each ? each.since : each.toldAt, slo))
}
