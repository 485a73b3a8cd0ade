// One step of reading a channel's past: tell it, survey it, and read the next part. Each stage goes on where the last step left it.

import type { Model } from '../../../core/services/model.ts'
import { isRunning, wholeFrom } from '../../../store/queries/past-readings.ts'
import { DAY_MS } from '../../../values/time.ts'
import { roomForItems } from '../../messages/reading/request.ts'
import { Overtaken } from '../failures.ts'
import { loadStops } from '../fetch.ts'
import type { Scope, Watched } from '../scope.ts'
import { type Delay, READ_AFTER_MS } from '../watch.ts'
import { advance, checkRunning, giveUp, type Run, readPastPart } from './read-part.ts'
import { obstacleTo, tellChannel, watchFor } from './sources.ts'
import {
  addToPart,
  fetchPage,
  keepNewest,
  type PastPage,
  pickPart,
  type Stretch,
  startSurvey,
  surveyPage,
} from './survey.ts'

/** A shutdown and the other orders wait for a step, so it's kept short. */
const PAGES_IN_A_STEP = 50
/** With a try a minute, a channel is given up after half an hour without a page. */
const MOST_PLATFORM_STRIKES = 30
/** A part that takes longer to fetch is begun again. */
const FRESH_MS = 15 * 60_000

export type Wait = Delay | 'new-talk'

/** Runs work that needs the platform, and counts its failures in a row. After too many the channel is given up. The error is passed on either way. */
async function countingStrikes(run: Run, scope: Scope, work: () => Promise<void>): Promise<void> {
  await checkRunning(run, scope)
  try {
    await work()
    run.platformStrikes = 0
  } catch (error) {
    if (error instanceof Overtaken) throw error
    // This rejects too if the whole platform is down, which is no channel's fault.
    const obstacle = await obstacleTo(run.reading, scope)
    run.platformStrikes += 1
    // Before its notice, the bot may only have failed to join.
    const isHopeless = (obstacle && run.reading.isTold) || run.platformStrikes >= MOST_PLATFORM_STRIKES
    if (isHopeless) await giveUp(run, obstacle ?? 'platform', scope)
    throw error
  }
}

async function postNotice(run: Run, scope: Watched): Promise<void> {
  const obstacle = await tellChannel(run.reading, scope)
  await (obstacle ? giveUp(run, obstacle, scope) : advance(run, { isTold: 1 }, scope))
}

type TakePage = (stretch: Stretch, page: PastPage) => Promise<void> | void

/** Moves a stretch on by a page, and notes if the platform has hidden some of it. */
async function fetchNext(stretch: Stretch, take: TakePage, run: Run, scope: Scope): Promise<void> {
  const page = await fetchPage(stretch, scope)
  const { hiddenUntil = 0 } = page
  if (hiddenUntil > stretch.from) await advance(run, { hiddenUntil }, scope)
  await take(stretch, page)
  stretch.from = page.next
}

/** Fetches the stretches in `todo` page by page, up to a step's limit, and removes the finished ones. Resolves to whether none is left. */
async function fetchAll(todo: Stretch[], run: Run, scope: Scope, take: TakePage): Promise<boolean> {
  for (let pages = 0; pages < PAGES_IN_A_STEP; pages++) {
    const [stretch] = todo
    if (!stretch) break
    if (!(await watchFor(run.reading, scope))) return false
    await countingStrikes(run, scope, () => fetchNext(stretch, take, run, scope))
    if (stretch.from > stretch.to) todo.shift()
  }
  return todo.length === 0
}

/** Marks a channel's backfill as done, with how far back the record is whole now, and whether a stop of watching has left a gap. */
async function finish(run: Run, scope: Watched): Promise<void> {
  const { reading } = run
  const recordFrom = Math.min(wholeFrom(reading), reading.recordFrom ?? Infinity)
  const stops = await loadStops(scope)
  const hasStops = stops.some(
    ({ startsAt, endsAt }) => Math.max(startsAt, reading.startsAt) < Math.min(endsAt, reading.until),
  )
  await advance(run, { state: 'done', hasStops: hasStops ? 1 : 0, recordFrom }, scope)
}

/** Goes on with the survey, fetches the next part, and has the model read it. Whatever isn't done in time goes on at the next step. */
async function readNextPart(run: Run, model: Model, scope: Watched): Promise<Delay | undefined> {
  run.survey ??= startSurvey(run.reading)
  const { survey } = run
  const addToSurvey: TakePage = (stretch, page) => surveyPage(stretch, page, survey, run.reading, scope)
  if (!(await fetchAll(survey.todo, run, scope, addToSurvey))) return undefined
  keepNewest(survey)
  if (survey.startsAt > run.reading.startsAt) await advance(run, { startsAt: survey.startsAt }, scope)

  const { readUntil } = run.reading
  const isStale =
    run.part?.stubs.some(({ at }) => at <= readUntil) || scope.now - (run.part?.pickedAt ?? 0) > FRESH_MS
  if (isStale) run.part = undefined
  run.part ??= pickPart(survey.stubs, readUntil, Math.min(run.space, roomForItems(model)), scope)
  const { part } = run
  if (part && !(await fetchAll(part.todo, run, scope, (each, page) => addToPart(each, page, part)))) return undefined
  run.part = undefined
  const delay = part && (await readPastPart(part, model, run, scope))
  if (survey.stubs.every(({ at }) => at <= run.reading.readUntil)) await finish(run, scope)
  return delay
}

/** Whether the order still lies within NINES_READ_PAST_DAYS, which the operator may have lowered since. */
const isWithinPastDays = ({ reading }: Run, { watcher: { pastDays } }: Scope): boolean =>
  pastDays > 0 && reading.orderedAt - reading.askedFrom <= (pastDays + 1) * DAY_MS

/** Whether new messages are due to be read in the backfill's channel, or where it was ordered. Those come first. */
async function hasDueMessages(
  { reading: { workspace, place, orderedIn } }: Run,
  { watches, now }: Scope,
): Promise<boolean> {
  const unread = (await watches.unreadChannels()).filter((each) => each.workspace === workspace)
  return unread.some((channel) => [place, orderedIn].includes(channel.place) && now - channel.since >= READ_AFTER_MS)
}

/** Takes a channel's backfill one step further. Resolves to why it has to wait, if it does. Rejects if the platform or the store fails. */
export async function takeStep(run: Run, scope: Scope): Promise<Wait | undefined> {
  const { model } = scope.context
  const watch = await watchFor(run.reading, scope)
  if (!isWithinPastDays(run, scope)) await advance(run, { state: 'stopped' }, scope)
  else if (!watch) await giveUp(run, 'stopped', scope)
  if (!watch || !isRunning(run.reading)) return undefined
  if (!model?.mayWrite) return 'no-model'
  if (await hasDueMessages(run, scope)) return 'new-talk'
  const watched = { ...scope, watch }
  if (!run.reading.isTold) await countingStrikes(run, scope, () => postNotice(run, watched))
  return isRunning(run.reading) ? readNextPart(run, model, watched) : undefined
}
