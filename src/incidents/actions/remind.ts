// Reminds an action's owner once, on the morning of its due day, in its review's thread.

import type { LogProblem, Poster, PostOutcome } from '../../core/platform/adapter.ts'
import { buttons, main, type Reply, type Span, smallText, text } from '../../core/reply.ts'
import { postButton } from '../../core/schedule/post-button.ts'
import { personOf } from '../../format/mentions.ts'
import { recordQueries } from '../../record/queries.ts'
import type { Incident, Line, Review } from '../../store/record.ts'
import type { Store } from '../../store/store.ts'
import { todayOf } from '../../values/day.ts'
import { dueText } from '../../values/due-day.ts'
import { HOUR_MS } from '../../values/time.ts'
import { actionCall, isOnRecord, loadIncidentsOf } from '../lines/names.ts'
import { reminderQueries } from './reminder-queries.ts'
import { homeOf, LATEST_DAYS, MORNING } from './reminders.ts'

interface Sender {
  readonly store: Store
  readonly poster: Poster
  readonly log: LogProblem
}

interface Reminder {
  readonly action: Line
  readonly review: Review
  readonly incidents: readonly Incident[]
}

/** No reminder goes out for this long after a change to its review, because people are still at it. */
const QUIET_MS = HOUR_MS

function reminderReply({ action, review, incidents }: Reminder, isAway: boolean, now: Temporal.Instant): Reply {
  const owner = action.owner ?? ''
  const due = action.due ?? ''
  const clock = { now, zone: review.zone }
  const person = personOf(owner)
  const who: Span = { kind: 'person', name: owner, ...(person !== undefined && !isAway && { pings: person }) }
  const incident = incidents.find(
    ({ place, isRemoved }) => !isRemoved && [action.place, action.privateTo].includes(place),
  )
  const name = `action ${action.number}${incident ? ` of #${incident.number}` : ''}`
  const when = due === todayOf(clock).toString() ? 'is due today' : `was due on ${dueText(due, clock)}`
  const row = [
    main(postButton('Done', actionCall(action, { to: 'done' }))),
    postButton('Another week', actionCall(action, { later: '1 week' })),
    postButton('Reassign', actionCall(action)),
  ]
  const note = smallText(isAway && "They can't read this, so somebody has to tell them.")
  return {
    look: 'question',
    blocks: [text(who, `, ${name} ${when}: ${action.text}`), ...note, ...buttons(row)],
    answer: { type: 'reminder' },
  }
}

async function post({ action, review }: Reminder, reply: Reply, poster: Poster): Promise<PostOutcome> {
  const { workspace, place, privateTo, id, due } = action
  const conversation = privateTo ?? (review.place === place && !review.isPrivate ? review.thread : null) ?? ''
  const postIn = (thread: string): Promise<PostOutcome> =>
    poster.post(workspace, place, reply, `reminder-${id}-${due}`, { thread, conversation })
  const posted = await postIn(conversation)
  // A thread may have been locked or deleted since. Its channel may read the action, unless the thread was private.
  return posted.outcome === 'refused' && conversation !== '' && privateTo === null ? postIn('') : posted
}

async function remind(reminder: Reminder, { store, poster }: Sender, now: Temporal.Instant): Promise<void> {
  const { action } = reminder
  const person = personOf(action.owner ?? '')
  // A mention may invite somebody into a conversation, so only somebody who's there is pinged.
  const isAway = person !== undefined && (await poster.isIn?.(action.workspace, homeOf(action), person)) === false
  const queries = store.use(reminderQueries)
  if (!(await queries.claim(action))) return
  const posted = await post(reminder, reminderReply(reminder, isAway, now), poster)
  if (posted.outcome === 'later') await queries.release(action)
}

async function remindWorkspace(
  workspace: string,
  actions: readonly Line[],
  sender: Sender,
  now: Temporal.Instant,
): Promise<void> {
  const queries = sender.store.use(recordQueries)
  const own = sender.store.use(reminderQueries)
  const reviews = await queries.find('review', { workspace, id: actions.map(({ review }) => review) })
  const due = actions.flatMap((action) => {
    const review = reviews.find(({ id }) => id === action.review)
    const morning = review && Temporal.PlainDateTime.from(`${action.due}T${MORNING}`).toZonedDateTime(review.zone)
    return review && morning && morning.epochMilliseconds <= now.epochMilliseconds ? { action, review } : []
  })
  if (due.length === 0) return
  const [incidents, muted, busy] = await Promise.all([
    loadIncidentsOf(actions, { queries, workspace }),
    queries.find('muted', { workspace }),
    own.changedSince(workspace, now.epochMilliseconds - QUIET_MS),
  ])
  for (const { action, review } of due) {
    const isWanted = isOnRecord(action, incidents) && !muted.some(({ place }) => place === homeOf(action))
    // Claiming an unwanted one keeps it from arriving late, once reminders are on again.
    if (!isWanted) await own.claim(action)
    if (!isWanted || busy.has(review.id)) continue
    const reminder = { action, review, incidents: incidents.get(review.id) ?? [] }
    await remind(reminder, sender, now).catch((error: unknown) => sender.log('error', 'a reminder failed', error))
  }
}

/** An action is claimed in the store first, so its reminder goes out at most once. */
export async function remindOwners(sender: Sender, now: Temporal.Instant): Promise<void> {
  const today = now.toZonedDateTimeISO('UTC').toPlainDate()
  const from = today.subtract({ days: LATEST_DAYS })
  const to = today.add({ days: 1 })
  const waiting = await sender.store.use(reminderQueries).waiting(String(from), String(to))
  for (const [workspace, actions] of Map.groupBy(waiting, (action) => action.workspace))
    await remindWorkspace(workspace, actions, sender, now)
}
