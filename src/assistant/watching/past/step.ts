// One step of reading the past: tell the channels, survey them, and read the next part. Each stage goes on where the last step left it.

import { wholeFrom } from '../../../store/past-readings.ts'
import type { PastChannel } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { roomForItems } from '../../talk/reading/request.ts'
import { startCheck } from '../check-watch.ts'
import { Overtaken } from '../checked-model.ts'
import type { Delay } from '../reasons.ts'
import { fitsPattern, isPattern, READ_AFTER_MS, type Team } from '../team.ts'
import { addToPart, pickPart } from './part.ts'
import { type PastReader, readPastPart } from './read-part.ts'
import { advance, checkRunning, openChannels, type Run, saveChannel } from './run.ts'
import { obstacleTo, tellChannel, watchFor } from './sources.ts'
import {
  fetchPage,
  keepNewest,
  type PastPage,
  type Room,
  type Stretch,
  type Survey,
  startSurvey,
  surveyPage,
} from './survey.ts'

/** A shutdown and the other teams wait for a step, so it's kept short. */
const IN_A_STEP = { notices: 10, pages: 50 }
/** With a try a minute, a channel is given up after half an hour without a page. */
const MOST_PLATFORM_STRIKES = 30
/** A part that takes longer to fetch is begun again. */
const FRESH_MS = 15 * 60_000

export type Wait = Delay | 'new-talk'

/** If the work fails for good, the channel is given up. The error is passed on either way. */
async function tryIn(channel: PastChannel, run: Run, team: Team, work: () => Promise<void>): Promise<void> {
  await checkRunning(run, team)
  try {
    await work()
    run.platformStrikes = 0
  } catch (error) {
    if (error instanceof Overtaken) throw error
    // This rejects too if the whole platform is down, which is no channel's fault.
    const obstacle = await obstacleTo(channel, run.reading, team, startCheck(team))
    run.platformStrikes += 1
    // Before its notice, the bot may only have failed to join.
    if ((obstacle && channel.isTold) || run.platformStrikes >= MOST_PLATFORM_STRIKES) {
      await saveChannel({ ...channel, obstacle: obstacle ?? 'platform' }, run, team)
      run.platformStrikes = 0
    }
    throw error
  }
}

/** Resolves to whether all are told. */
async function tellChannels(run: Run, team: Team): Promise<boolean> {
  const untold = openChannels(run).filter(({ isTold }) => !isTold)
  const { noticesAMinute } = team.channels
  const most = noticesAMinute ?? IN_A_STEP.notices
  for (const channel of untold.slice(0, most))
    await tryIn(channel, run, team, async () => saveChannel(await tellChannel(channel, run.reading, team), run, team))
  if (untold.length <= most) return true
  if (noticesAMinute) run.retryAt = team.now + 60_000
  return false
}

type TakePage = (stretch: Stretch, page: PastPage) => Promise<void> | void

/** Moves a stretch on by a page, and notes if the platform has hidden some of it. */
async function fetchNext(stretch: Stretch, take: TakePage, run: Run, team: Team): Promise<void> {
  const page = await fetchPage(stretch, team)
  const { hiddenUntil = 0 } = page
  if (hiddenUntil > stretch.from) await saveChannel({ ...stretch.room.channel, hiddenUntil }, run, team)
  await take(stretch, page)
  stretch.from = page.next
}

/** Resolves to whether all are fetched. */
async function fetchAll(todo: Stretch[], run: Run, team: Team, take: TakePage): Promise<boolean> {
  for (let pages = 0; pages < IN_A_STEP.pages; pages++) {
    const [stretch] = todo
    if (!stretch) break
    const { channel } = stretch.room
    if (!(await watchFor(channel, team))) {
      await saveChannel({ ...channel, obstacle: 'stopped' }, run, team)
      return false
    }
    await tryIn(channel, run, team, () => fetchNext(stretch, take, run, team))
    if (stretch.from > stretch.to) todo.shift()
  }
  return todo.length === 0
}

/** Forgets the channels that have been given up, and a part that has gone stale. */
function prune(survey: Survey, run: Run, { now }: Team): void {
  const open = new Set(openChannels(run).map(({ source }) => source))
  const isOpen = ({ room }: { room: Room }): boolean => open.has(room.channel.source)
  const isUnread = (stub: Survey['stubs'][number]): boolean => isOpen(stub) && stub.at > run.reading.readUntil
  survey.todo = survey.todo.filter(isOpen)
  if (!survey.stubs.every(isOpen)) survey.stubs = survey.stubs.filter(isOpen)
  if (run.part && (!run.part.stubs.every(isUnread) || now - run.part.pickedAt > FRESH_MS)) run.part = undefined
}

async function wasEverStopped(run: Run, { workspace, store }: Team): Promise<boolean> {
  for (const { source, name, until } of openChannels(run)) {
    const all = await store.watchGaps.stops(workspace, source)
    const stops = all.filter((stop) => !isPattern(stop) || fitsPattern(name, stop.source))
    if (stops.some(({ startsAt, endsAt }) => startsAt < until && (endsAt ?? until) > run.reading.startsAt)) return true
  }
  return false
}

async function finish(run: Run, team: Team): Promise<void> {
  if (openChannels(run).length === 0) return advance(run, { state: 'stopped' }, team)
  const recordFrom = Math.min(wholeFrom(run.reading), run.reading.recordFrom ?? Infinity)
  const hasStops = (await wasEverStopped(run, team)) ? 1 : 0
  await advance(run, { state: 'done', hasStops, recordFrom }, team)
}

/** The operator may have lowered the setting since the order. */
const isAllowed = ({ reading }: Run, { watcher: { pastDays } }: Team): boolean =>
  pastDays > 0 && reading.orderedAt - reading.askedFrom <= (pastDays + 1) * DAY_MS

async function hasDueTalk(team: Team): Promise<boolean> {
  const [oldest] = await team.store.watches.unread(team)
  return team.now - (oldest?.unreadSince ?? team.now) >= READ_AFTER_MS
}

/** Resolves to why the reading has to wait, if it does. Rejects if the platform or the store fails. */
export async function takeStep(run: Run, team: Team, reader: PastReader): Promise<Wait | undefined> {
  const { model } = team.context
  if (!isAllowed(run, team)) {
    await advance(run, { state: 'stopped' }, team)
    return undefined
  }
  if (!model?.mayWrite) return 'no-model'
  if (await hasDueTalk(team)) return 'new-talk'
  if (!(await tellChannels(run, team))) return undefined

  run.survey ??= startSurvey(openChannels(run), run.reading)
  const { survey } = run
  prune(survey, run, team)
  if (!(await fetchAll(survey.todo, run, team, (each, page) => surveyPage(each, page, survey, run.reading, team))))
    return undefined
  keepNewest(survey)
  if (survey.startsAt > run.reading.startsAt) await advance(run, { startsAt: survey.startsAt }, team)

  run.part ??= pickPart(survey.stubs, run.reading.readUntil, Math.min(run.space, roomForItems(model)), team)
  const { part } = run
  if (part && !(await fetchAll(part.todo, run, team, (each, page) => addToPart(each, page, part)))) return undefined
  run.part = undefined
  const delay = part && (await readPastPart(part, reader, run, team))
  if (survey.stubs.every(({ at }) => at <= run.reading.readUntil)) await finish(run, team)
  return delay
}
