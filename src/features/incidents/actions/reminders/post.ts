// A reminder's post: where it may go, and what it says of the action, its due day and its outage.

import { isWorkspaces } from '../../../../core/access/rules.ts'
import type { Viewer } from '../../../../core/access/viewer.ts'
import type { Poster } from '../../../../core/platform/adapter.ts'
import {
  type Button,
  buttons,
  compact,
  main,
  type Reply,
  type Span,
  smallText,
  spans,
  text,
} from '../../../../core/reply.ts'
import { postButton } from '../../../../core/schedule/jobs.ts'
import { mention, personOf } from '../../../../lib/format/mentions.ts'
import { listText } from '../../../../lib/format/text.ts'
import { quoted } from '../../../../lib/refusal.ts'
import type { Entry, Incident, Review } from '../../../../store/record.ts'
import { todayOf } from '../../../../values/day.ts'
import { dueText } from '../../../../values/due-day.ts'
import { onDayText } from '../../../../values/time-text.ts'
import { serviceOf } from '../../../record/describe.ts'
import { findEntries, findIncidents, type Reader } from '../../../record/reader.ts'
import { startOf } from '../../../record/size.ts'
import { titleEntryOf } from '../../detection.ts'
import { actionCall, onePerService } from '../../entries/describe.ts'
import { type History, slipText } from '../history.ts'
import { homeOf, LAST_WEEK } from './schedule.ts'

export interface Target {
  /** A mention or a name. */
  readonly owner: string
  /** A channel, or "@" and a person. */
  readonly place: string
  /** Empty outside a thread. */
  readonly thread: string
  /**
   * - `owner`: its owner is there, as far as we know
   * - `others`: only the rest of its channel is
   * - `author`: it goes to whoever wrote the action, since nothing else has worked
   */
  readonly reaches: 'owner' | 'others' | 'author'
  /** They can read the action because it's the workspace's, but not the channel that wrote it. */
  readonly isOutside?: boolean
}

/** The thread where the action belongs. Empty if its review began elsewhere. */
export function threadOf({ action, review }: Reminder): string {
  const beganInItsChannel = review.place === action.place && !review.isPrivate
  return action.privateTo ?? (beganInItsChannel ? review.thread : null) ?? ''
}

/** A person's direct messages as the place for a reminder, if they can read the action: in its channel, or as a member if it's shared. */
async function directTo(
  person: string,
  action: Entry,
  poster: Poster,
  viewer: Pick<Viewer, 'open'>,
): Promise<Pick<Target, 'place' | 'thread' | 'isOutside'> | undefined> {
  const where = [action.workspace, homeOf(action), person] as const
  const direct = { place: `@${person}`, thread: '' }
  if ((await poster.canOpen?.(...where)) ?? (await poster.isIn?.(...where))) return direct
  const role = isWorkspaces(viewer, action) ? await poster.roleOf?.(action.workspace, person) : undefined
  return role === 'member' || role === 'manager' ? { ...direct, isOutside: true } : undefined
}

/**
 * Where an owner's reminder may go, with the best place first. None shows the action to anybody who can't read it already.
 * Each is only looked up once those before it have refused the reminder, as an archived channel or a locked thread does.
 */
export async function* targetsOf(
  owner: string,
  reminder: Reminder,
  poster: Poster,
  viewer: Pick<Viewer, 'open'>,
): AsyncGenerator<Target, void> {
  const { action } = reminder
  const { workspace, place, setBy, privateTo } = action
  const thread = threadOf(reminder)
  const person = personOf(owner)
  // A mention of somebody who isn't there either invites them into the thread, or doesn't notify them.
  const isAway = person !== undefined && (await poster.isIn?.(workspace, homeOf(action), person)) === false
  const home = { owner, place, thread, reaches: isAway ? 'others' : 'owner' } as const
  if (!isAway) yield home
  const toOwner = person !== undefined && (await directTo(person, action, poster, viewer))
  if (toOwner) yield { owner, ...toOwner, reaches: 'owner' }
  // If no direct message got through either, the action's own place still tells the others there.
  if (isAway) yield home
  // Its channel may read the action, unless the thread was private.
  if (thread !== '' && privateTo === null) yield { ...home, thread: '' }
  const toAuthor = setBy !== '' && setBy !== person && (await directTo(setBy, action, poster, viewer))
  if (toAuthor) yield { owner, ...toAuthor, reaches: 'author' }
}

export interface Reminder {
  readonly action: Entry
  readonly review: Review
  readonly history: History
  /** It's due by the weeks since its day, or else somebody has asked for it. */
  readonly occasion: { readonly week: number } | { readonly askedBy: string }
}

/** The owners who get one post together. */
export type Post = readonly [Target, ...Target[]]

/** **Done**, and the buttons that put an action off. An action that's overdue already needs a day that somebody has thought about. */
function reminderButtons({ action, occasion }: Reminder): Button[] {
  const done = main(postButton('Done', actionCall(action, { to: 'done' })))
  if ('askedBy' in occasion || occasion.week > 0) return compact([done, postButton('New date', actionCall(action))])
  const postpone = postButton('Another week', actionCall(action, { later: '1 week' }))
  return compact([done, postpone, postButton('Reassign', actionCall(action))])
}

/** Asks the readers to pass a reminder on, if it can't ping its owner. With `isAlone`, the post is about no other owner. */
function passOnText({ owner, reaches }: Target, isAlone: boolean): string | undefined {
  if (reaches === 'author')
    return `I can't post in that channel or reach ${isAlone ? 'them' : owner}. You wrote this action, so please pass it on.`
  if (reaches === 'others') return `${isAlone ? 'They' : owner} can't read this, so somebody has to tell them.`
  if (personOf(owner) !== undefined) return undefined
  return `I only have a name and can't ping ${isAlone ? 'anybody' : owner}, so somebody has to pass this on.`
}

function occasionText({ occasion }: Reminder): string | undefined {
  if ('askedBy' in occasion) return `${mention(occasion.askedBy)} has asked me to send this now.`
  return occasion.week === LAST_WEEK ? 'This is my last reminder, unless it gets a new date.' : undefined
}

function ownerSpan({ owner, reaches }: Target): Span {
  const person = personOf(owner)
  return { kind: 'person', name: owner, ...(person !== undefined && reaches === 'owner' && { pings: person }) }
}

const numbersText = (incidents: readonly Incident[]): string => listText(incidents.map(({ number }) => `#${number}`))

/** Such as "#3 is the outage of checkout on 6 May, “Bad config push”." */
async function outageText(incidents: readonly Incident[], { review }: Reminder, reader: Reader): Promise<string> {
  const title = titleEntryOf(await findEntries(reader, { review: review.id, kind: 'title' }))
  const service = listText(compact(incidents.map((incident) => serviceOf(incident, reader))))
  const day = onDayText(Math.min(...incidents.map(startOf)), { now: reader.clock.now, zone: review.zone })
  const named = title ? `, ${quoted(title.text, 150)}` : ''
  return `${numbersText(incidents)} ${incidents.length > 1 ? 'are' : 'is'} the outage ${service && `of ${service} `}${day}${named}.`
}

/**
 * Words a reminder, such as "@Mia, action 1 of #3 is due today: add fencing".
 * @param reader may read what all who get the post may
 * @param isApart the post goes where the workspace's record can't be changed
 */
export async function reminderReply(
  reminder: Reminder,
  post: Post,
  reader: Reader,
  isApart: boolean,
): Promise<Reply> {
  const { action, review, history } = reminder
  const incidents = onePerService(await findIncidents(reader, { review: review.id }), reader)
  const [{ place, isOutside }] = post
  const due = action.due ?? ''
  const clock = { now: reader.clock.now, zone: review.zone }
  // A place that starts with @ is a direct message, which names the channel that the action is from.
  const channel = place.startsWith('@') && !isOutside ? ` in ${mention(`#${action.place}`)}` : ''
  const name = `action ${action.number}${incidents.length > 0 ? ` of ${numbersText(incidents)}` : ''}${channel}`
  const when = due === todayOf(clock).toString() ? 'is due today' : `was due on ${dueText(due, clock)}`
  const slip = slipText(action, history)
  // From direct messages, only its owner can change an action.
  const isForOwner = post.some(({ reaches }) => reaches !== 'author')
  const notes = compact([
    incidents.length > 0 && (await outageText(incidents, reminder, reader)),
    ...post.map((target) => passOnText(target, post.length === 1)),
    occasionText(reminder),
    isForOwner && isApart && "I can't change it from here, so ask me for your actions in a channel.",
  ])
  const who = post.flatMap((target, at) => spans(at > 0 && ' and ', ownerSpan(target)))
  return {
    look: 'question',
    blocks: [
      text(...who, `, ${name} ${when}${slip && ` (${slip})`}: ${action.text}`),
      ...smallText(notes.join(' ')),
      ...(isForOwner && !isApart ? buttons(reminderButtons(reminder)) : []),
    ],
    answer: { type: 'reminder' },
  }
}
