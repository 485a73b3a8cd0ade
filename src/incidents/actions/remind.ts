// Reminds an action's owner in its review's thread, on the morning of its due day and weekly while it's overdue.

import type { LogProblem, Poster, PostOutcome } from '../../core/platform/adapter.ts'
import { type Button, buttons, compact, main, type Reply, type Span, smallText, text } from '../../core/reply.ts'
import { anyReaderIn } from '../../core/schedule/any-reader.ts'
import { postButton } from '../../core/schedule/post-button.ts'
import { mention, personOf } from '../../format/mentions.ts'
import { recordQueries } from '../../record/queries.ts'
import { findIncidents, openReader } from '../../record/reader.ts'
import type { Incident, Line, Review } from '../../store/record.ts'
import type { Store } from '../../store/store.ts'
import { todayOf } from '../../values/day.ts'
import { dueText } from '../../values/due-day.ts'
import { HOUR_MS } from '../../values/time.ts'
import { actionCall } from '../lines/names.ts'
import { type History, loadHistory, slipText } from './history.ts'
import { LAST_WEEK, MORNING, weekMark } from './reminder-days.ts'
import { reminderQueries, type Waiting } from './reminder-queries.ts'
import { type Target, targetsOf } from './reminder-targets.ts'
import { homeOf } from './reminders.ts'

interface Sender {
  readonly store: Store
  readonly poster: Poster
  readonly log: LogProblem
}

interface Reminder extends Waiting {
  readonly review: Review
  /** The first of its review's incidents that everybody may see where it was written. */
  readonly incident: Incident | undefined
  readonly history: History
}

/** No reminder goes out for this long after a change to its review, because people are still at it. */
const QUIET_MS = HOUR_MS

/** An action that's overdue already needs a day that somebody has thought about. */
function reminderButtons({ action, week }: Reminder): Button[] {
  const done = main(postButton('Done', actionCall(action, { to: 'done' })))
  if (week > 0) return compact([done, postButton('New date', actionCall(action))])
  return compact([
    done,
    postButton('Another week', actionCall(action, { later: '1 week' })),
    postButton('Reassign', actionCall(action)),
  ])
}

function passOnText({ reaches }: Target, canPing: boolean): string | undefined {
  if (reaches === 'author')
    return "I can't post in that channel or reach them. You wrote this action, so please pass it on."
  if (reaches === 'others') return "They can't read this, so somebody has to tell them."
  return canPing ? undefined : "I only have a name and can't ping anybody, so somebody has to pass this on."
}

function reminderReply(reminder: Reminder, target: Target, now: Temporal.Instant): Reply {
  const { action, week, review, incident, history } = reminder
  const owner = action.owner ?? ''
  const due = action.due ?? ''
  const clock = { now, zone: review.zone }
  const person = personOf(owner)
  const who: Span = {
    kind: 'person',
    name: owner,
    ...(person !== undefined && target.reaches === 'owner' && { pings: person }),
  }
  const isDirect = target.place.startsWith('@')
  const channel = isDirect ? ` in ${mention(`#${action.place}`)}` : ''
  const name = `action ${action.number}${incident ? ` of #${incident.number}` : ''}${channel}`
  const when = due === todayOf(clock).toString() ? 'is due today' : `was due on ${dueText(due, clock)}`
  const slip = slipText(action, history)
  const notes = compact([
    passOnText(target, person !== undefined),
    week === LAST_WEEK && 'This is my last reminder, unless it gets a new date.',
  ])
  return {
    look: 'question',
    blocks: [
      text(who, `, ${name} ${when}${slip && ` (${slip})`}: ${action.text}`),
      ...smallText(notes.join(' ')),
      // From direct messages, only its owner can change an action.
      ...(target.reaches === 'author' ? [] : buttons(reminderButtons(reminder))),
    ],
    answer: { type: 'reminder' },
  }
}

async function post(reminder: Reminder, target: Target, poster: Poster, now: Temporal.Instant): Promise<PostOutcome> {
  const { action, week, review } = reminder
  const { workspace, privateTo, id, due } = action
  const { place } = target
  const reply = reminderReply(reminder, target, now)
  const conversation = privateTo ?? (review.place === place && !review.isPrivate ? review.thread : null) ?? ''
  const postIn = (thread: string): Promise<PostOutcome> =>
    poster.post(workspace, place, reply, `reminder-${id}-${due}${weekMark(week)}`, { thread, conversation })
  const posted = await postIn(conversation)
  // A thread may have been locked or deleted since. Its channel may read the action, unless the thread was private.
  return posted.outcome === 'refused' && conversation !== '' && privateTo === null ? postIn('') : posted
}

/** Each try has its own claim, so the reminder is still waiting if the platform fails while the next target is looked up. */
async function remind(reminder: Reminder, { store, poster }: Sender, now: Temporal.Instant): Promise<void> {
  const queries = store.use(reminderQueries)
  for await (const target of targetsOf(reminder.action, poster)) {
    if (!(await queries.claim(reminder))) return
    const { outcome } = await post(reminder, target, poster, now)
    if (outcome === 'posted' || outcome === 'unknown') return
    await queries.release(reminder)
    if (outcome === 'later') return
  }
  // Every target has refused it, and would do so again.
  await queries.claim(reminder)
}

async function incidentOf(action: Line, sender: Sender, now: Temporal.Instant): Promise<Incident | undefined> {
  const reader = await openReader({
    asker: await anyReaderIn(action, sender, now),
    store: async () => sender.store,
    thread: {},
    zones: { get: async () => undefined },
  })
  const seen = await findIncidents(reader, { review: action.review })
  return seen.find(({ place }) => place === action.place) ?? seen[0]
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
  const [history, mutedRows, busy] = await Promise.all([
    loadHistory(actions, { queries, workspace }),
    queries.find('muted', { workspace }),
    own.changedSince(workspace, now.epochMilliseconds - QUIET_MS),
  ])
  const muted = mutedRows.map(({ place }) => place)
  for (const { action, week, review } of due) {
    const isWanted = !muted.includes(homeOf(action))
    // Claiming an unwanted one keeps it from arriving late, once reminders are on again.
    if (!isWanted) await own.claim({ action, week })
    if (!isWanted || busy.has(review.id)) continue
    await incidentOf(action, sender, now)
      .then((incident) => remind({ action, week, review, history, incident }, sender, now))
      .catch((error: unknown) => sender.log('error', 'a reminder failed', error))
  }
}

/** A reminder is claimed in the store first, so neither a restart nor another replica sends it again. */
export async function remindOwners(sender: Sender, now: Temporal.Instant): Promise<void> {
  const today = now.toZonedDateTimeISO('UTC').toPlainDate()
  const waiting = await sender.store.use(reminderQueries).waiting(today)
  for (const [workspace, own] of Map.groupBy(waiting, ({ action }) => action.workspace))
    await remindWorkspace(workspace, own, sender, now)
}
