// What a person's own page shows of the record: the budgets and the latest incidents of the channels that they're in.

import type { Asker } from '../core/asker.ts'
import type { Bot } from '../core/bot.ts'
import { sloCall } from '../core/call.ts'
import { incidentLine } from '../record/describe.ts'
import { recordQueries } from '../record/queries.ts'
import { asSeen, openReader } from '../record/reader.ts'
import { usualSlos } from '../slos/choose.ts'
import { askerInTeams, loadTeamBudgets } from '../slos/team-budgets.ts'
import { type CardKey, cardQueue } from '../store/card-queue.ts'
import type { Ms, SloRow } from '../store/schema.ts'
import type { OpenStore } from '../store/store.ts'

const MOST_REVIEWS = 5

interface Latest {
  readonly title: string
  readonly card: CardKey
  readonly toldAt: Ms
}

async function latestIn(asker: Asker, zone: string | undefined, store: OpenStore): Promise<Latest[]> {
  const { workspace, place } = asker
  const reader = await openReader({ asker, store, thread: {}, zones: { get: async () => zone } })
  const ids = usualSlos(reader.slos, place).map(({ id }) => id)
  const latest = await reader.queries.latestIncidents(workspace, place, ids, MOST_REVIEWS)
  return latest
    .flatMap((incident) => asSeen([incident], reader))
    .map((incident) => ({
      title: incidentLine(incident, reader),
      card: { workspace, place, id: incident.review },
      toldAt: incident.toldAt,
    }))
}

export function homePage(store: OpenStore, read: Bot['read']): Required<Pick<Bot, 'teamBudgets' | 'recentReviews'>> {
  const slosOf =
    ({ workspace }: Asker) =>
    async (): Promise<SloRow[]> =>
      (await store()).use(recordQueries).find('slo', { workspace, removed: 0 })
  return {
    teamBudgets: (asker) => loadTeamBudgets(asker, slosOf(asker), (there) => read(sloCall('show'), there)),
    async recentReviews(asker) {
      const { askers } = await askerInTeams(asker, slosOf(asker))
      if (askers.length === 0) return []
      const opened = await store()
      const zone = (await opened.zones.get(asker.workspace, asker.person)) ?? (await asker.zone?.())
      const all = await Promise.all(askers.map((there) => latestIn(there, zone, store)))
      const latest = all.flat().sort((a, b) => b.toldAt - a.toldAt)
      const { refOf } = opened.use(cardQueue)
      return Promise.all(
        latest.slice(0, MOST_REVIEWS).map(async ({ title, card }) => ({ title, card: { ref: await refOf(card) } })),
      )
    },
  }
}
