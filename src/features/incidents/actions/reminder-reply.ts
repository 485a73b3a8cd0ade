// Words a reminder: whose action it is, when it's due, and which outage it's from.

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
} from '../../../core/reply.ts'
import { postButton } from '../../../core/schedule/jobs.ts'
import { mention, personOf } from '../../../lib/format/mentions.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import { todayOf } from '../../../values/day.ts'
import { dueText } from '../../../values/due-day.ts'
import { onDayText } from '../../../values/time-text.ts'
import { serviceOf } from '../../record/describe.ts'
import { findEntries, findIncidents, type Reader } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { titleEntryOf } from '../detection.ts'
import { actionCall, onePerService } from '../entries/names.ts'
import { type History, slipText } from './history.ts'
import { LAST_WEEK } from './reminder-days.ts'
import type { ActionInReview, Target } from './reminder-targets.ts'

export interface Reminder extends ActionInReview {
  readonly history: History
  /** It's due by the weeks since its day, or else somebody has asked for it. */
  readonly occasion: { readonly week: number } | { readonly askedBy: string }
}

/** The owners who get one post together. */
export type Post = readonly [Target, ...Target[]]

/** An action that's overdue already needs a day that somebody has thought about. */
function reminderButtons({ action, occasion }: Reminder): Button[] {
  const done = main(postButton('Done', actionCall(action, { to: 'done' })))
  if ('askedBy' in occasion || occasion.week > 0) return compact([done, postButton('New date', actionCall(action))])
  return compact([
    done,
    postButton('Another week', actionCall(action, { later: '1 week' })),
    postButton('Reassign', actionCall(action)),
  ])
}

/** @param isAlone the post is about no other owner */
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
  const service = listText(compact(incidents.map((each) => serviceOf(each, reader))))
  const day = onDayText(Math.min(...incidents.map(startOf)), { now: reader.clock.now, zone: review.zone })
  const named = title ? `, ${quoted(title.text, 150)}` : ''
  return `${numbersText(incidents)} ${incidents.length > 1 ? 'are' : 'is'} the outage ${service && `of ${service} `}${day}${named}.`
}

/**
 * @param reader may read what all who get the post may
 * @param isApart the post goes where the workspace's record can't be changed
 */
export async function reminderReply(reminder: Reminder, post: Post, reader: Reader, isApart: boolean): Promise<Reply> {
  const { action, review, history } = reminder
  const incidents = onePerService(await findIncidents(reader, { review: review.id }), reader)
  const [{ place, isOutside }] = post
  const due = action.due ?? ''
  const clock = { now: reader.clock.now, zone: review.zone }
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
