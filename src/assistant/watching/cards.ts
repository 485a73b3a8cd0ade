// Asks for the cards of what a watch has found: one in the thread that told of it, and one for each team that it has hit.

import { nobodyIn } from '../../core/asker.ts'
import { saveThread } from '../../core/run/thread.ts'
import type { Change } from '../../features/record/change.ts'
import type { Reader } from '../../features/record/reader.ts'
import { editsOf } from '../../features/record/receipt.ts'
import { isOpen } from '../../features/record/size.ts'
import { periodAt, withSchedule } from '../../features/slos/objective.ts'
import { cardQueue } from '../../store/card-queue.ts'
import type { BadNews, Incident } from '../../store/record.ts'
import { isInMaintenance } from '../../values/hours/counted.ts'
import type { Findings } from '../talk/reading/items.ts'
import type { Watched } from './scope.ts'
import { conversationOf, homeMessage, type WatchSetting } from './watch-setting.ts'

interface Spot {
  readonly place: string
  /** The platform's thread. Empty for the top level. */
  readonly room: string
  readonly conversation: string | null
}

/** A card at the top level gets a conversation of its own, so that whatever is said below it is about its review. */
async function wantCard(review: string, { place, room, conversation }: Spot, reader: Reader): Promise<void> {
  const { workspace, store, clock, now } = reader
  const thread = conversation ?? `card/${review}`
  if (conversation === null) {
    const below = { ...nobodyIn({ workspace, place }, clock.now), conversation: { id: thread } }
    await saveThread(store, below, {}, { review })
  }
  await store
    .use(cardQueue)
    .want({ workspace, place, id: review, room, thread, privateTo: null }, now, { isUnasked: true })
}

/** It's over, and lay in one maintenance window. */
function wasMaintenance(
  { slo: id, startsAt: from, endsAt: to, phases }: Incident,
  { record, reader }: WatchSetting,
): boolean {
  const slo = record.slos.find((each) => each.id === id)
  const schedule = slo && withSchedule(slo, periodAt(slo, reader.clock.now), reader.now).schedule
  return schedule !== undefined && to !== null && !phases.some(isOpen) && isInMaintenance({ from, to, schedule })
}

/** What a private channel has told of another team's SLO is no news for that team. */
function changedIncidents(change: Change, { record, reader }: WatchSetting): Incident[] {
  const isNews = ({ audience, place }: Incident | BadNews): boolean =>
    audience === 'public' || place === reader.viewer.place
  const disputed = editsOf('news', change).map(({ after }) => after && isNews(after) && after.incident)
  const edited = editsOf('incident', change).flatMap(({ after }) => (after && isNews(after) ? after : []))
  return [...edited, ...record.incidents.filter(({ id }) => disputed.includes(id))].filter((each) => !each.isRemoved)
}

/** `/slo reminders off` stops a channel's cards. */
export async function wantCards(change: Change, read: Findings, setting: WatchSetting, scope: Watched): Promise<void> {
  const { reader } = setting
  const { place: source } = scope
  const incidents = changedIncidents(change, setting).filter((each) => !wasMaintenance(each, setting))
  const places = [source, ...incidents.map(({ place }) => place)]
  const muted = (await reader.queries.find('muted', { workspace: reader.workspace, place: places })).map(
    ({ place }) => place,
  )
  const homes = read.outages.map(({ sources }) => homeMessage(sources))
  for (const { review, place, toldIn, thread } of incidents.filter((each) => !muted.includes(each.place))) {
    const room = homes.find((each) => toldIn === source && conversationOf(each, scope) === thread)?.in?.thread
    if (room !== undefined && !muted.includes(source))
      await wantCard(review, { place: source, room, conversation: thread }, reader)
    await wantCard(review, { place, room: '', conversation: null }, reader)
  }
}
