// Lists every job that runs by the clock. src/core/schedule/jobs.ts says how a job works.

import type { RunningWatcher } from '../assistant/watching/watcher.ts'
import { sweepPlaces } from '../core/access/places.ts'
import { type Job, logRetry, type Sender } from '../core/schedule/jobs.ts'
import { sendScheduledPosts } from '../core/schedule/send-posts.ts'
import { weeklyReports } from '../features/help/report.ts'
import { remindOwners } from '../features/incidents/actions/reminders/job.ts'
import { wantAlertCards } from '../features/incidents/alerts/card.ts'
import { updateCards } from '../features/incidents/cards/update.ts'
import { askAboutForgotten } from '../features/incidents/follow-up/ask.ts'
import { sendNotices } from '../features/incidents/sharing/notices.ts'
import type { OpenQuiz, QuizStore } from '../features/quiz/store.ts'
import { monthlyPost } from '../features/reports/monthly.ts'
import { weeklyPost } from '../features/reports/weekly.ts'
import { openPublicOutages } from '../features/slo-command/open-outages.ts'
import { announceFreezes } from '../features/slos/freeze/notices.ts'
import type { Ms } from '../store/schema.ts'
import type { Store } from '../store/store.ts'

/** What the jobs work with. The store and the quiz are only opened once a job runs. */
interface JobParts extends Omit<Sender, 'store'> {
  store(): Promise<Store>
  quiz(): Promise<OpenQuiz>
}

/** Makes a job of work that needs the store. `name` is what the log says has failed. */
function storeJob(
  name: string,
  work: (sender: Sender, now: Temporal.Instant) => Promise<void>,
  parts: JobParts,
): Job {
  const { poster, log, prometheus } = parts
  return async (now) => work({ store: await parts.store(), poster, log, prometheus }, now).catch(logRetry(log, name))
}

/** Looking for schedules that a wrong clock has moved reads all of them, so not every tick does it. */
const REWIND_EVERY_MS = 10 * 60 * 1000

/** Posts and reveals the quiz's questions, and deletes what has been kept long enough. */
function quizJob({ quiz, log }: JobParts): Job {
  let rewoundAt = 0
  async function rewind({ schedules }: QuizStore, now: Ms): Promise<void> {
    const count = await schedules.rewind(now)
    if (count > 0) log('warn', `the clock went back, so I rescheduled the daily question in ${count} channels`)
    rewoundAt = now
  }
  return async (instant) => {
    const now = instant.epochMilliseconds
    const { store, scheduler } = await quiz()
    if (Math.abs(now - rewoundAt) > REWIND_EVERY_MS)
      await rewind(store, now).catch(logRetry(log, 'checking the clock'))
    await scheduler.tick(instant)
    await store.deleteExpired(now).catch(logRetry(log, 'deleting expired rows'))
  }
}

const sendWeeklyAndMonthlyPosts = (sender: Sender, now: Temporal.Instant): Promise<void> =>
  sendScheduledPosts([weeklyReports, weeklyPost, monthlyPost], sender, now)

const checkPlaces = ({ store, poster }: Sender, now: Temporal.Instant): Promise<void> =>
  sweepPlaces(store, (workspace) => poster.channels?.(workspace), now.epochMilliseconds)

/** The posts that people have scheduled. They need no model and no watches. */
export const listPostingJobs = (parts: JobParts): Job[] => [
  quizJob(parts),
  storeJob('sending scheduled posts', sendWeeklyAndMonthlyPosts, parts),
]

/** All jobs in order. Watching comes before the cards, so that what a reading finds gets its card in the same tick. */
export const listAllJobs = (parts: JobParts, watcher: RunningWatcher, saveHolds: Job): Job[] => [
  // It fails for as long as the database does, which the other jobs report.
  (now) => saveHolds(now).catch(() => {}),
  storeJob('checking who can read each channel', checkPlaces, parts),
  ...listPostingJobs(parts),
  watcher.tick,
  watcher.tickPast,
  storeJob('remindOwners', remindOwners, parts),
  storeJob('sendNotices', sendNotices, parts),
  storeJob('announceFreezes', announceFreezes, parts),
  storeJob('wantAlertCards', wantAlertCards, parts),
  storeJob('updateCards', updateCards, parts),
  storeJob('askAboutForgotten', askAboutForgotten, parts),
  storeJob('openPublicOutages', openPublicOutages, parts),
]
