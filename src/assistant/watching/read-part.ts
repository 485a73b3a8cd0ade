// Has the model read one request's worth of a watched channel, saves the findings, and asks for their cards.

import { code } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import { recordQueries } from '../../record/queries.ts'
import { askModel, type Messages, saveReading, toFindings } from '../talk/keep-reading.ts'
import { shownRecord } from '../talk/load-record.ts'
import { audienceText } from './begin-watch.ts'
import { wantCards } from './cards.ts'
import type { Watched, Watchers } from './fetch.ts'
import { askAboutPostponed } from './postponed.ts'
import { isReading, loadSharingRows, tell } from './team.ts'
import { conversationOf, loadWatchSetting, teamsIn, withTeams } from './watch-setting.ts'
import { watchWrites } from './watch-store.ts'

const REMARK =
  "Nobody has asked: you read all that is written in the team's channels. Other teams may write there too, so leave out the outages of services that have no SLO above. A message that reports trouble for a service's users is enough for an outage, even without an end or a share. Trouble with one machine or job is none, unless something shows that users felt it."

/** A team may have begun to share its reviews since its notice. Until the channel knows of that, its lines stay with the team. */
async function tellOfSharing({ team, watch: { workspace, place, source } }: Watched): Promise<void> {
  const rows = source === place ? [] : await loadSharingRows(team)
  if (rows.length === 0 || rows.some((row) => row.source === source && row.isTold)) return
  const words = [await audienceText(source, team), code(team.context.typed('/slo watch off'))]
  const sent = await tell(
    team.watcher.poster,
    { workspace, place: source },
    `watch-shared-${place}-${team.now}`,
    ...words,
  )
  await team.store.sharing.addSource({ workspace, place, source, isTold: sent.outcome === 'posted' ? 1 : 0 })
}

/** The reviews that began in the threads of these messages, or whose cards those stand below. */
async function reviewsOf({ fresh }: Messages, watchers: Watchers): Promise<string[]> {
  const [{ team, watch }] = watchers
  const here = { workspace: team.workspace, place: watch.source }
  const thread = [...new Set(fresh.flatMap((each) => conversationOf(each, watchers) ?? []))]
  const store = await team.context.store()
  const [begun, cards] = await Promise.all([
    store.use(recordQueries).find('review', { ...here, thread }),
    store.use(watchWrites).cardsAtTopLevel(here),
  ])
  const isAbove = (ref: string): boolean => fresh.some((each) => each.in?.thread === team.channels.threadBelow?.(ref))
  return [...new Set([...begun, ...cards.filter(({ ref }) => ref && isAbove(ref))].map(({ id }) => id))]
}

/** A member may have stopped a watch while the model read. */
async function areAllOn([{ team, watch }, ...others]: Watchers): Promise<boolean> {
  const rows = (await team.store.watches.ofSource(team.workspace, watch.source)).filter(isReading)
  return [watch, ...others.map((each) => each.watch)].every(({ place }) => rows.some((row) => row.place === place))
}

interface About {
  /** Those that began in the messages' threads. */
  readonly reviews: readonly string[]
  /** The model isn't shown outages that began later. */
  readonly until?: number
}

/** What the model has found, without the outages of services that no team has an SLO for. Undefined if it fails. */
export async function askAbout(
  messages: Messages,
  { reviews, until = Infinity }: About,
  model: Model,
  watchers: Watchers,
) {
  const { record, reader } = await loadWatchSetting(watchers, messages, reviews)
  const isOneThread = new Set(messages.fresh.map((each) => each.in?.thread)).size === 1
  const incidents = record.incidents.filter(({ startsAt }) => startsAt <= until)
  const shown = shownRecord({ ...record, incidents }, reader.clock, isOneThread ? reviews.at(-1) : undefined)
  const outages =
    teamsIn(watchers).length > 1 ? shown.outages.map(({ severity, lead, ...figures }) => figures) : shown.outages
  const read = await askModel({ ...shown, outages, remark: REMARK }, messages, { model, wantsLines: true }, reader)
  return read && { ...read, outages: read.outages.filter(({ slo, service }) => slo || !service) }
}

export async function readPart(
  messages: Messages,
  model: Model,
  watchers: Watchers,
): Promise<'read' | 'failed' | 'stopped'> {
  const reviews = await reviewsOf(messages, watchers)
  const read = await askAbout(messages, { reviews }, model, watchers)
  if (!read) return 'failed'
  if (!(await areAllOn(watchers))) return 'stopped'
  if (read.outages.length + read.lines.length === 0) return 'read'
  for (const each of watchers) await tellOfSharing(each)
  const { change, setting } = await saveReading(async () => {
    const setting = await loadWatchSetting(watchers, messages, reviews)
    const own = reviews.length === 1 ? { review: reviews[0] } : undefined
    return { ...withTeams(toFindings(read, setting, own), setting, watchers), setting, reader: setting.reader }
  })
  if (change) await wantCards(change, read, setting, watchers)
  await askAboutPostponed(read, setting, watchers)
  return 'read'
}
