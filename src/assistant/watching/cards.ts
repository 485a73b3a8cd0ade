// Asks for the cards of what a watch has found: one in the thread that told of it, and one for each team that it has hit.

import { wantUnaskedCard } from '../../features/incidents/cards/unasked.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { isOpen } from '../../features/record/size.ts'
import { periodAt, withSchedule } from '../../features/slos/objective.ts'
import type { BadNews, Change, Incident } from '../../store/record.ts'
import { isInMaintenance } from '../../values/hours/counted.ts'
import type { Findings } from '../messages/reading/items.ts'
import type { Watched } from './scope.ts'
import { conversationOf, homeMessage, type WatchSetting } from './watch-setting.ts'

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
  const { workspace, store, clock } = reader
  const { place: source } = scope
  const incidents = changedIncidents(change, setting).filter((each) => !wasMaintenance(each, setting))
  const places = [source, ...incidents.map(({ place }) => place)]
  const muted = (await reader.queries.find('muted', { workspace, place: places })).map(({ place }) => place)
  const homes = read.outages.map(({ sources }) => homeMessage(sources))
  for (const { review, place, toldIn, thread } of incidents.filter((each) => !muted.includes(each.place))) {
    const room = homes.find((each) => toldIn === source && conversationOf(each, scope) === thread)?.in?.thread
    if (room !== undefined && !muted.includes(source))
      await wantUnaskedCard(review, { workspace, place: source, room, conversation: thread }, store, clock.now)
    await wantUnaskedCard(review, { workspace, place, room: '', conversation: null }, store, clock.now)
  }
}
