// What a person's own page shows of the record: the budgets and the latest incidents of the teams whose channels they're in. Each is read
// in its team's channel, so it says what the person would be told there.

import { seesWorkspace } from '../../core/access/viewer.ts'
import type { Asker } from '../../core/asker.ts'
import type { Bot } from '../../core/bot.ts'
import { sloCall } from '../../core/call.ts'
import { withoutButtons } from '../../core/replies/layout.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { type CardKey, cardQueue } from '../../store/queries/card-queue.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { Incident } from '../../store/record.ts'
import type { OpenStore } from '../../store/store.ts'
import { incidentLine } from '../record/describe.ts'
import { recordQueries } from '../record/queries.ts'
import { asSeen, openReader } from '../record/reader.ts'
import { usualSlos } from '../slos/choose.ts'

const MOST_TEAMS = 5
const MOST_REVIEWS = 5
/** Nobody waits for a page as they do for an answer. */
const PATIENCE_MS = 5000

interface Latest {
  readonly incident: Incident
  readonly title: string
  /** Where its card may be, among the channels that the person can open. */
  readonly cards: readonly CardKey[]
}

/** The asker as they'd be in each channel that has SLOs, and that they're in. */
async function askerInTeams(asker: Asker, store: OpenStore): Promise<{ askers: Asker[]; isPartial: boolean }> {
  const filter = { workspace: asker.workspace, removed: 0 } as const
  const slos = seesWorkspace(asker) ? await (await store()).use(recordQueries).find('slo', filter) : []
  const teams = [...new Set(slos.map(({ place }) => place))]
  const hasOthers = teams.some((place) => place !== asker.place)
  const own = hasOthers ? await ifAnswered(asker.ownChannels?.(), PATIENCE_MS) : new Set()
  const inChannels = teams.filter((place) => own?.has(place)).map((place) => ({ ...asker, place, direct: false }))
  const askers = teams.includes(asker.place) ? [...inChannels, asker] : inChannels
  return { askers: askers.slice(0, MOST_TEAMS), isPartial: askers.length > MOST_TEAMS || own === undefined }
}

/** The latest incidents of the asker's channel, each with its title and the places where its card may be. */
async function latestIn(asker: Asker, zone: string | undefined, store: OpenStore): Promise<Latest[]> {
  const { workspace, place } = asker
  const reader = await openReader({ asker, store, thread: {}, zones: { get: async () => zone } })
  const { readsWorkspace, open } = reader.viewer
  const ids = usualSlos(reader.slos, place).map(({ id }) => id)
  const latest = await reader.queries.latestIncidents(workspace, place, ids, MOST_REVIEWS)
  return asSeen(latest, reader).map((incident) => {
    const places = readsWorkspace && open.has(incident.toldIn) ? [place, incident.toldIn] : [place]
    const cards = places.map((each) => ({ workspace, place: each, id: incident.review }))
    return { incident, title: incidentLine(incident, reader), cards }
  })
}

export function homePage(store: OpenStore, read: Bot['read']): Required<Pick<Bot, 'teamBudgets' | 'recentReviews'>> {
  return {
    async teamBudgets(asker) {
      const { askers, isPartial } = await askerInTeams(asker, store)
      const states = (await store()).use(placeStates)
      const channels = askers.map(async (there) => {
        const reply = withoutButtons(await read(sloCall('show'), there))
        const { workspace, place } = there
        return { place, name: (await states.find({ workspace, place }))?.name ?? '', reply }
      })
      return { channels: await Promise.all(channels), isPartial }
    },

    async recentReviews(asker) {
      const { askers, isPartial } = await askerInTeams(asker, store)
      if (askers.length === 0 && isPartial) throw new Error("the platform didn't say which channels somebody is in")
      const opened = await store()
      const zone = (await opened.zones.get(asker.workspace, asker.person)) ?? (await asker.zone?.())
      const all = await Promise.all(askers.map((there) => latestIn(there, zone, store)))
      const onceEach = new Map(all.flat().map((each) => [each.incident.id, each]))
      const latest = [...onceEach.values()].sort(
        ({ incident: a }, { incident: b }) => b.toldAt - a.toldAt || b.number - a.number,
      )
      const { refOf } = opened.use(cardQueue)
      const reviews = latest.slice(0, MOST_REVIEWS).map(async ({ title, cards }) => {
        const refs = await Promise.all(cards.map(refOf))
        return { title, card: { ref: refs.find(Boolean) ?? null } }
      })
      return Promise.all(reviews)
    },
  }
}
