// The job that reminds an action's owners, on the morning of its due day and weekly while it's overdue.
//
// schedule.ts finds what's due, send.ts delivers it once, and post.ts words it: "@Mia, action 1 of #3 is due today: add fencing".

import { nobodyIn } from '../../../../core/asker.ts'
import type { Sender } from '../../../../core/schedule/jobs.ts'
import { ownersOf } from '../../../../lib/format/owners.ts'
import { HOUR_MS } from '../../../../values/time.ts'
import { recordQueries } from '../../../record/queries.ts'
import { loadHistory } from '../history.ts'
import type { Reminder } from './post.ts'
import { homeOf, MORNING, reminderQueries, type Waiting } from './schedule.ts'
import { type Delivery, loadReminderClaims, readerFor, sendReminder, withKnownOwners } from './send.ts'

/** No reminder goes out for this long after a change to its review, because people are still at it. */
const QUIET_MS = HOUR_MS
/** Nobody is waiting for an answer, and a large workspace's people take a while to list. */
const NAMES_PATIENCE_MS = 10_000

/**
 * Claims one week's reminder of an action, and sends it. The claim is released if the platform fails. An owner who has got it by then
 * doesn't get it again.
 */
async function remind(
  { week, ...reminder }: Waiting & Omit<Reminder, 'occasion'>,
  delivery: Delivery,
): Promise<void> {
  const queries = delivery.reader.store.use(reminderQueries)
  const action = await withKnownOwners(reminder.action, delivery.reader, NAMES_PATIENCE_MS)
  if (!(await queries.claim({ action, week }))) return
  let isSettled = false
  try {
    const fates = await sendReminder({ ...reminder, action, occasion: { week } }, ownersOf(action), delivery)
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

/** Sends the reminders whose morning has come in their review's zone, unless they're muted or people are still at the review. */
async function remindWorkspace(
  workspace: string,
  waiting: readonly Waiting[],
  sender: Sender,
  now: Temporal.Instant,
): Promise<void> {
  const queries = sender.store.use(recordQueries)
  const schedule = sender.store.use(reminderQueries)
  const actions = waiting.map(({ action }) => action)
  const reviews = await queries.find('review', { workspace, id: actions.map(({ review }) => review) })
  const due = waiting.flatMap(({ action, week }) => {
    const review = reviews.find(({ id }) => id === action.review)
    if (!review) return []
    const morning = Temporal.PlainDateTime.from(`${action.due}T${MORNING}`).add({ weeks: week })
    const hasCome = morning.toZonedDateTime(review.zone).epochMilliseconds <= now.epochMilliseconds
    return hasCome ? { action, week, review } : []
  })
  if (due.length === 0) return
  const [history, mutedRows, busy, delivery] = await Promise.all([
    loadHistory(actions, { queries, workspace }),
    queries.find('muted', { workspace }),
    schedule.changedSince(workspace, now.epochMilliseconds - QUIET_MS),
    openDelivery(workspace, sender, now),
  ])
  const muted = mutedRows.map(({ place }) => place)
  for (const { action, week, review } of due) {
    const isWanted = !muted.includes(homeOf(action))
    // Claiming an unwanted one keeps it from arriving late, once reminders are on again.
    if (!isWanted) await schedule.claim({ action, week })
    if (!isWanted || busy.has(review.id)) continue
    await remind({ action, week, review, history }, delivery).catch((error: unknown) =>
      sender.log('error', 'a reminder failed', error),
    )
  }
}

/** Sends all workspaces' due reminders. Each is claimed in the store first, so no restart or other replica sends it again. */
export async function remindOwners(sender: Sender, now: Temporal.Instant): Promise<void> {
  const today = now.toZonedDateTimeISO('UTC').toPlainDate()
  const waiting = await sender.store.use(reminderQueries).waiting(today)
  for (const [workspace, ofWorkspace] of Map.groupBy(waiting, ({ action }) => action.workspace))
    await remindWorkspace(workspace, ofWorkspace, sender, now)
}
