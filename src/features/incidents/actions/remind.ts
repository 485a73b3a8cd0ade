// Reminds an action's owners, on the morning of its due day and weekly while it's overdue.

import { nobodyIn } from '../../../core/asker.ts'
import type { Sender } from '../../../core/schedule/jobs.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { recordQueries } from '../../record/queries.ts'
import { loadHistory } from './history.ts'
import { loadReminderClaims } from './reminder-claims.ts'
import { MORNING } from './reminder-days.ts'
import { type Delivery, readerFor, sendReminder, withKnownOwners } from './reminder-delivery.ts'
import { reminderQueries, type Waiting } from './reminder-queries.ts'
import type { Reminder } from './reminder-reply.ts'
import { homeOf } from './reminders.ts'

/** No reminder goes out for this long after a change to its review, because people are still at it. */
const QUIET_MS = HOUR_MS
/** Nobody is waiting for an answer, and a large workspace's people take a while to list. */
const NAMES_PATIENCE_MS = 10_000

/** It goes on waiting if the platform fails. An owner who has got it by then doesn't get it again. */
async function remind({ week, ...given }: Waiting & Omit<Reminder, 'occasion'>, delivery: Delivery): Promise<void> {
  const queries = delivery.reader.store.use(reminderQueries)
  const action = await withKnownOwners(given.action, delivery.reader, NAMES_PATIENCE_MS)
  if (!(await queries.claim({ action, week }))) return
  let isSettled = false
  try {
    const fates = await sendReminder({ ...given, action, occasion: { week } }, ownersOf(action), delivery)
    isSettled = !fates.includes('later')
  } finally {
    if (!isSettled) await queries.release({ action, week })
  }
}

async function openDelivery(workspace: string, { store, poster }: Sender, now: Temporal.Instant): Promise<Delivery> {
  const nowhere = await readerFor(nobodyIn({ workspace, place: '' }, now), store)
  const reader = { ...nowhere, context: { ...nowhere.context, channels: poster.channels?.(workspace) } }
  return { poster, reader, claims: await loadReminderClaims(reader, false) }
}

async function remindWorkspace(
  workspace: string,
  waiting: readonly Waiting[],
  sender: Sender,
  now: Temporal.Instant,
): Promise<void> {
  const queries = sender.store.use(recordQueries)
  const own = sender.store.use(reminderQueries)
  const actions = waiting.map(({ action }) => action)
  const reviews = await queries.find('review', { workspace, id: actions.map(({ review }) => review) })
  const due = waiting.flatMap(({ action, week }) => {
    const review = reviews.find(({ id }) => id === action.review)
    const morning =
      review &&
      Temporal.PlainDateTime.from(`${action.due}T${MORNING}`).add({ weeks: week }).toZonedDateTime(review.zone)
    return review && morning && morning.epochMilliseconds <= now.epochMilliseconds ? { action, week, review } : []
  })
  if (due.length === 0) return
  const [history, mutedRows, busy, delivery] = await Promise.all([
    loadHistory(actions, { queries, workspace }),
    queries.find('muted', { workspace }),
    own.changedSince(workspace, now.epochMilliseconds - QUIET_MS),
    openDelivery(workspace, sender, now),
  ])
  const muted = mutedRows.map(({ place }) => place)
  for (const { action, week, review } of due) {
    const isWanted = !muted.includes(homeOf(action))
    // Claiming an unwanted one keeps it from arriving late, once reminders are on again.
    if (!isWanted) await own.claim({ action, week })
    if (!isWanted || busy.has(review.id)) continue
    await remind({ action, week, review, history }, delivery).catch((error: unknown) =>
      sender.log('error', 'a reminder failed', error),
    )
  }
}

/** A reminder is claimed in the store first, so neither a restart nor another replica sends it again. */
export async function remindOwners(sender: Sender, now: Temporal.Instant): Promise<void> {
  const today = now.toZonedDateTimeISO('UTC').toPlainDate()
  const waiting = await sender.store.use(reminderQueries).waiting(today)
  for (const [workspace, own] of Map.groupBy(waiting, ({ action }) => action.workspace))
    await remindWorkspace(workspace, own, sender, now)
}
