// Prints as much of a thread as fits into the model's context.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { compact } from '../../core/reply.ts'
import { cut } from '../../lib/format/text.ts'
import { dateTimeText, localOf } from '../../values/time.ts'
import { costsIn } from '../check/common-figures.ts'
import { estimateLinesTokens, withTitle } from '../size.ts'
import { withoutMarks, withoutUnbacked } from './ties.ts'

export interface ConversationMessage extends ThreadMessage {
  readonly isToNines?: true
  readonly reply?: string
  /** Nines has posted `reply` by itself, so there's no `text`. */
  readonly post?: 'draft' | 'other'
  /** `reply` may hold label values from Prometheus. */
  readonly hasSeries?: boolean
  /** The model wrote `reply` beside Prometheus' series, so its costs were checked without those. */
  readonly hasCheckedCosts?: boolean
  /** The message that is being answered replies to this one. */
  readonly isRepliedTo?: true
}

export interface Conversation {
  /** The messages, oldest first, without the one that is being answered. */
  readonly messages: readonly ConversationMessage[]
  /** `all` if the messages include what people said to each other, or else the reason why some of that is missing. */
  readonly others: 'all' | 'off' | 'part' | 'slow' | 'refused'
  /** Older messages to Nines weren't loaded. */
  readonly isCut: boolean
}

/** Nines' older replies are mostly confirmations and get cut. The last ones stay whole, because a question may be about them. */
const LONGEST_OLD_REPLY = 500
const WHOLE_REPLIES = 2
const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

/** The most of the room that one message may take. */
const MESSAGE_SHARE = 0.3

/** Indents a message's later lines, so that none looks like the start of somebody else's message. */
export const indentLaterLines = (text: string): string => text.trim().replace(/\n\s*/g, '\n  ')

/** Shortens an answer in its middle. It begins with its point and ends with the next step, which a later question often picks up. */
function withoutMiddle(text: string, most: number): string {
  if (text.length <= most) return text
  const half = Math.floor(most / 2)
  const first = cut(text, half)
  const last = text.slice(text.length - half)
  // Whole sentences stay, or else whole words.
  const start = /^.*[.!?](?=\s)/s.exec(first)?.[0] ?? first.replace(/\s\S*$/, '')
  const end = /[.!?]\s+(\S.*)/s.exec(last)?.[1] ?? last.replace(/^\S*\s*/, '')
  return `${start} … ${end}`
}

/** Such as "Thu 2027-05-06". With the weekday, the model can work out "by Friday". */
export const dayStamp = (at: number, zone: string): string =>
  `${WEEKDAYS[localOf(at, zone).dayOfWeek - 1]} ${dateTimeText(at, zone).slice(0, 10)}`

/** Such as "[Thu 2027-05-06 14:04] @1 to Nines: why?", with any reply on the next line. */
function messageText(message: ConversationMessage, zone: string, isWhole: boolean): string {
  const { author, text, forwarded, reply = '' } = message
  const who = [
    `[${dayStamp(message.at, zone)} ${dateTimeText(message.at, zone).slice(11, 16)}] ${author.replace(/\s+/g, ' ')}`,
    message.isApp && '(an app)',
    message.isOutsider && '(of another company)',
    message.isToNines && 'to Nines',
    message.isRepliedTo && '(the new message replies to this one)',
  ]
  const head = who.filter(Boolean).join(' ')
  const ofNines = indentLaterLines(isWhole ? reply : withoutMiddle(reply, LONGEST_OLD_REPLY))
  if (message.post) return `${head}: ${ofNines}`
  const parts = [
    text,
    forwarded && `(forwarded:) ${forwarded}`,
    message.hasPicture && "(a picture that you can't see)",
  ]
  const line = `${head}: ${indentLaterLines(parts.filter(Boolean).join('\n')) || '(pressed a button)'}`
  return reply ? `${line}\nNines: ${ofNines}` : line
}

const startOf = (text: string, most: number): string => `${cut(text, most)}…`

/** Returns as much of a text as fits into `room` tokens. `shorten` picks the part that stays, which is the start by default. */
export function textWithin(text: string, room: number, shorten = startOf): string {
  let kept = text
  let length = text.length
  // What stays may take more tokens for its length than the rest, so one cut isn't always enough.
  while (length > 0 && estimateLinesTokens([kept]) > room) {
    length = Math.max(0, Math.floor((length * (room - 5)) / estimateLinesTokens([kept])))
    kept = shorten(text, length)
  }
  return kept
}

const CONVERSATION = '\nTHE THREAD SO FAR. Earlier replies may be out of date.'
const LEFT_OUT = '(Older messages are left out here.)'

const UNSEEN: Readonly<Record<Conversation['others'], string>> = {
  all: '',
  off: "You only see messages to Nines, not what people said to each other. If you're asked about that, say so in one line.",
  part: 'Only a part of what people said to each other could be read.',
  slow: 'What people said to each other could not be read in time, or only a part of it.',
  refused: 'What people said to each other could not be read.',
}

/**
 * Prints as much of the conversation as fits, dropping the oldest messages first. The first message always stays, since
 * it's often the alert, and so does the one that is replied to.
 */
export function conversationWithin({ messages, others, isCut }: Conversation, zone: string, room: number) {
  const pinned = messages.filter((message, at) => at === 0 || message.isRepliedTo)
  const whole = [
    ...messages.filter(({ reply, post }) => reply && !post).slice(-WHOLE_REPLIES),
    ...messages.filter(({ post }) => post).slice(-WHOLE_REPLIES),
    ...pinned.filter(({ post }) => post),
  ]
  const print = (message: ConversationMessage): string =>
    textWithin(
      messageText(message, zone, whole.includes(message)),
      room * MESSAGE_SHARE,
      message.reply ? withoutMiddle : startOf,
    )
  const texts = new Map<ConversationMessage, string>()
  let spare = room - estimateLinesTokens([UNSEEN[others], LEFT_OUT, CONVERSATION])
  for (const message of new Set([...pinned, ...messages.toReversed()])) {
    const text = print(message)
    spare -= estimateLinesTokens([text])
    if (spare < 0 && !pinned.includes(message)) break
    texts.set(message, text)
  }
  const seen = messages.filter((message) => texts.has(message))
  const [first, ...later] = seen.map((message, at) => {
    const day = dayStamp(message.at, zone)
    const before = seen[at - 1]
    // To save tokens, a message leaves out its day if the one before it has the same.
    return before && dayStamp(before.at, zone) === day
      ? texts.get(message)?.replace(`${day} `, '')
      : texts.get(message)
  })
  const uncut = seen.filter((each) => !each.post && texts.get(each)?.includes(indentLaterLines(each.text)))
  const isThreadCut = isCut || texts.size < messages.length
  const lines = compact([first, isThreadCut && LEFT_OUT, ...later, UNSEEN[others]])
  // A draft that stands in the thread may have figures that nobody has checked.
  const checked = seen.filter(({ post }) => post !== 'draft')
  const facts = checked.flatMap((each) => (each.hasSeries ? print({ ...each, reply: '' }) : (texts.get(each) ?? [])))
  const costs = checked.flatMap(({ reply = '', hasCheckedCosts }) =>
    hasCheckedCosts ? costsIn(withoutUnbacked(reply)) : [],
  )
  const measured = checked.flatMap((each) => (each.hasSeries && texts.get(each)) || [])
  return {
    lines: withTitle(CONVERSATION, lines.map(withoutMarks)),
    facts: [...facts.map(withoutUnbacked), ...costs],
    measured: measured.map(withoutUnbacked),
    seen,
    uncut: new Map(uncut.map((each) => [each.at, `${each.text}\n${each.forwarded ?? ''}`])),
    isThreadCut,
  }
}
