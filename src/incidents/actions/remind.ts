// Reminds an action's owner in its review's thread, on the morning of its due day and weekly while it's overdue.

import type { LogProblem, Poster, PostOutcome } from '../../core/platform/adapter.ts'
import { type Button, buttons, compact, main, type Reply, type Span, smallText, text } from '../../core/reply.ts'
import { postButton } from '../../core/schedule/post-button.ts'
import { personOf } from '../../format/mentions.ts'
import { receiversOf } from '../../record/handed-over.ts'
import { recordQueries } from '../../record/queries.ts'
import type { Incident, Review } from '../../store/record.ts'
import type { Store } from '../../store/store.ts'
import { todayOf } from '../../values/day.ts'
import { dueText } from '../../values/due-day.ts'
import { HOUR_MS } from '../../values/time.ts'
import { actionCall, loadIncidentsOf } from '../lines/names.ts'
import { type History, loadHistory, slipText } from './history.ts'
import { LAST_WEEK, MORNING, weekMark } from './reminder-days.ts'
import { reminderQueries, type Waiting } from './reminder-queries.ts'
import { homeOf } from './reminders.ts'

interface Sender {
  readonly store: Store
  readonly poster: Poster
  readonly log: LogProblem
}

interface Reminder extends Waiting {
  readonly review: Review
  readonly incidents: readonly Incident[]
  readonly history: History
  /** The places that have turned reminders off. */
  readonly muted: readonly string[]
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

function reminderReply(reminder: Reminder, isAway: boolean, now: Temporal.Instant): Reply {
  const { action, week, review, incidents, history } = reminder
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
  const slip = slipText(action, history)
  const notes = compact([
    isAway && "They can't read this, so somebody has to tell them.",
    person === undefined && "I only have a name and can't ping anybody, so somebody has to pass this on.",
    week === LAST_WEEK && 'This is my last reminder, unless it gets a new date.',
  ])
  return {
    look: 'question',
    blocks: [
      text(who, `, ${name} ${when}${slip && ` (${slip})`}: ${action.text}`),
      ...smallText(notes.join(' ')),
      ...buttons(reminderButtons(reminder)),
    ],
    answer: { type: 'reminder' },
  }
}

async function post({ action, week, review }: Reminder, reply: Reply, poster: Poster): Promise<PostOutcome> {
  const { workspace, place, privateTo, id, due } = action
  const conversation = privateTo ?? (review.place === place && !review.isPrivate ? review.thread : null) ?? ''
  const postIn = (thread: string): Promise<PostOutcome> =>
    poster.post(workspace, place, reply, `reminder-${id}-${due}${weekMark(week)}`, { thread, conversation })
  const posted = await postIn(conversation)
  // A thread may have been locked or deleted since. Its channel may read the action, unless the thread was private.
  return posted.outcome === 'refused' && conversation !== '' && privateTo === null ? postIn('') : posted
}

/** If its owner isn't where a shared action was written, the first of its teams that they're in gets the reminder. */
async function findOwnersTeam(
  { action, muted }: Reminder,
  person: string,
  poster: Poster,
): Promise<string | undefined> {
  const { workspace } = action
  for (const team of receiversOf(action).filter((each) => !muted.includes(each))) {
    const isInternal = !poster.hasOutsiders || (await poster.hasOutsiders(workspace, team)) === false
    if (isInternal && (await poster.isIn?.(workspace, team, person))) return team
  }
  return undefined
}

async function remind(reminder: Reminder, { store, poster }: Sender, now: Temporal.Instant): Promise<void> {
  const { action } = reminder
  const person = personOf(action.owner ?? '')
  // A mention may invite somebody into a conversation, so only somebody who's there is pinged.
  const isAway = person !== undefined && (await poster.isIn?.(action.workspace, homeOf(action), person)) === false
  const team = isAway ? await findOwnersTeam(reminder, person, poster) : undefined
  const sent = team ? { ...reminder, action: { ...action, place: team } } : reminder
  const queries = store.use(reminderQueries)
  if (!(await queries.claim(reminder))) return
  const posted = await post(sent, reminderReply(sent, isAway && !team, now), poster)
  if (posted.outcome === 'later') await queries.release(reminder)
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
  const [incidents, history, mutedRows, busy] = await Promise.all([
    loadIncidentsOf(actions, { queries, workspace }),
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
    const reminder = { action, week, review, history, muted, incidents: incidents.get(review.id) ?? [] }
    await remind(reminder, sender, now).catch((error: unknown) => sender.log('error', 'a reminder failed', error))
  }
}

/** A reminder is claimed in the store first, so neither a restart nor another replica sends it again. */
export async function remindOwners(sender: Sender, now: Temporal.Instant): Promise<void> {
  const today = now.toZonedDateTimeISO('UTC').toPlainDate()
  const waiting = await sender.store.use(reminderQueries).waiting(today)
  for (const [workspace, own] of Map.groupBy(waiting, ({ action }) => action.workspace))
    await remindWorkspace(workspace, own, sender, now)
}
