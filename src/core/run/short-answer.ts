// Reads a message that only answers the last reply: a button's label, a yes or a no, or the value that was asked for.

import { hash } from 'node:crypto'
import { hasQuestionMark } from '../../lib/format/text.ts'
import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { words } from '../../lib/search/words.ts'
import { blankOut, valuesIn } from '../../values/values.ts'
import { NOT_PERSONAL, type Outcome } from '../bot.ts'
import { encodePress } from '../buttons.ts'
import type { Call } from '../call.ts'
import { type Commands, findOption, findSubcommand } from '../command.ts'
import type { Context } from '../context.ts'
import { buttonsOf } from '../replies/layout.ts'
import { type Button, isSilent } from '../reply.ts'
import type { Shown } from '../thread.ts'
import { readRequest } from './request.ts'
import type { Request, Turn } from './turn.ts'

const LONGEST_ANSWER = 100
/** After this, a typed "yes" may be meant for something else. */
const WAIT_MS = 10 * 60_000

/** Hashes a label so that case, spaces, quotes, formatting, a "please" and the final punctuation make no difference. */
export function labelKey(label: string): string {
  const words = label
    .toLowerCase()
    .replaceAll('’', "'")
    .split(' ')
    .map((word) => word.trim().replace(/^["“'`*_]+|["”'`*_),.!?…]+$/g, ''))
  const bare = words.filter((word) => word !== '' && word !== 'please').join(' ')
  return hash('sha256', bare, 'base64url').slice(0, 8)
}

const labelKeys = (labels: string): ReadonlySet<string> => new Set(labels.split(', ').map(labelKey))
const YES = labelKeys(
  'yes, y, yep, yeah, yup, sure, ok, okay, do it, yes do it, go ahead, correct, right, confirm, 👍',
)
const NO = labelKeys("no, n, nope, no thanks, don't, cancel, never mind")
const YES_KEY = labelKey('Yes')

export const isYes = (text: string): boolean => YES.has(labelKey(text))
export const isNo = (text: string): boolean => NO.has(labelKey(text))

/** The keys of the buttons that a typed answer may press. "ok" presses **Yes**, but only a plain "yes" presses **It's failing now**. */
function labelsMeant(key: string): string[] {
  if (key === YES_KEY) return [key, ...labelKeys("It's failing now, Import")]
  if (NO.has(key)) return [key, ...labelKeys('No, Keep it, It was nothing')]
  return YES.has(key) ? [key, ...labelKeys('Yes, Import')] : [key]
}

/** How a label may be typed: "More: Quorum" also as "More", and "Log 47 minutes" or "Publish" as "Log it" or "Publish it". */
function spellingsOf(label: string): string[] {
  return [label, label.split(/[:,] /)[0] ?? label, label.replace(/^(Log(?= \d)|Publish$).*/, '$1 it')]
}

/** The buttons' tokens by the keys of their labels. A label that two buttons share is left out, since it could mean either. */
function tokensByLabel(row: readonly Button[]): Record<string, string> {
  const keyed = row.flatMap(({ label, token }) =>
    spellingsOf(label).map((typed) => ({ key: labelKey(typed), token })),
  )
  const byKey = Map.groupBy(keyed, ({ key }) => key)
  const unambiguous = keyed.filter(({ key, token }) => byKey.get(key)?.every((other) => other.token === token))
  return Object.fromEntries(unambiguous.map(({ key, token }) => [key, token]))
}

/** The tokens of the buttons whose labels can be typed at any time, by the keys of those labels. */
const standingTokens = cachePerObject((commands: Commands) => {
  const declared = commands.flatMap(({ labels = {} }) => Object.entries(labels))
  return tokensByLabel(declared.map(([label, call]) => ({ label, token: encodePress({ act: 'call', call }) ?? '' })))
})

/**
 * What a thread keeps to take the next message as the value of this option. The refused value could be anybody's words, so it's left
 * out. Undefined for free text.
 */
export function awaited(call: Call, option: string, { commands }: Context): Shown['awaits'] {
  const { [option]: _, ...raw } = call.raw
  const kind = findOption(commands, call, option)?.kind
  return kind && !kind.prose ? { call: { ...call, raw }, option } : undefined
}

/**
 * What the thread remembers of a reply, so that a short message can answer it: its buttons, the value that it asks for, and who may
 * answer until when. After a plain refusal the earlier buttons still work by their labels, but can't change anything.
 */
export function shownAfter({ reply, to }: Outcome, awaits: Shown['awaits'], context: Context): Shown | undefined {
  const { asker, thread } = context
  if (isSilent(reply)) return thread.lastReply
  const standing = standingTokens(context.commands)
  const row = buttonsOf(reply).filter(({ label, token }) => standing[labelKey(label)] !== token)
  if (row.length === 0 && !awaits) {
    if (!thread.lastReply || !NOT_PERSONAL.has(reply.answer.type)) return undefined
    return { ...thread.lastReply, waitsUntil: 0 }
  }
  return {
    tokens: tokensByLabel(row),
    awaits,
    isPrivate: to === 'asker' && !asker.direct && asker.canWhisper !== false,
    waitsFor: asker.person,
    waitsUntil: asker.now.epochMilliseconds + WAIT_MS,
  }
}

/** Whether a button changes something, publishes something or answers a question. */
const decides = (request: Request, { commands }: Context): boolean =>
  request.act !== 'call' || findSubcommand(commands, request.call)?.changes === true

const MOST_WORDS = 5

/** Whether a text is too wordy to be just a value. Whoever says "do the postmortem" has moved on from the question. */
function isSentence(text: string): boolean {
  const values = valuesIn(text)
  const otherWords = words(blankOut(text, values))
  return otherWords.length > MOST_WORDS || (values.length === 0 && otherWords.indexOf('the') > 0)
}

/** The call that was waiting, with a message such as "99.9" as its missing value. Undefined if the message is no such value. */
function withAwaitedValue(
  text: string,
  { call, option }: NonNullable<Shown['awaits']>,
  context: Context,
): Request | undefined {
  const kind = findOption(context.commands, call, option)?.kind
  const partial = call.raw[option]
  const value = partial === undefined ? bareValue(text) : kind?.complete?.(text, partial)
  if (value === undefined) return undefined
  if (partial === undefined && isSentence(value)) return undefined
  // Some kinds take any word, and "thanks" is no answer.
  const mayBeValue = kind?.takesWords || valuesIn(value).length > 0
  if (!mayBeValue || unlessRefused(() => kind?.read(value, context)) === undefined) return undefined
  return { act: 'answer', call: { ...call, raw: { ...call.raw, [option]: value } } }
}

const mayBeAnswer = (text: string, { input, context }: Turn): boolean =>
  !text.startsWith('/') &&
  text.length <= LONGEST_ANSWER &&
  !('edited' in input) &&
  context.asker.forwarded === undefined

/** The thread's last reply, if the asker has seen it. */
const shownTo = ({ asker, thread: { lastReply } }: Context): Shown | undefined =>
  lastReply?.isPrivate && lastReply.waitsFor !== asker.person ? undefined : lastReply

const isWaitingFor = (shown: Shown | undefined, { asker }: Context): boolean =>
  shown?.waitsFor === asker.person && asker.now.epochMilliseconds <= shown.waitsUntil

const NOTHING_CHANGED = "OK, I've changed nothing."
const LATE_YES =
  "I can't tell what that yes is for, so I've changed nothing. If it's for an earlier question, press its button."

export const lateYes = (): Refusal => new Refusal('not-yours', LATE_YES)

/**
 * Reads a short answer into its request. Undefined for any other message. Only the person who was asked can decide something
 * in this way, while the question is fresh, and without a question mark of their own.
 */
export async function readShortAnswer(text: string, turn: Turn): Promise<Request | undefined> {
  const { context } = turn
  if (!mayBeAnswer(text, turn)) return undefined
  const shown = shownTo(context)
  const mayDecide = isWaitingFor(shown, context) && !hasQuestionMark(text)
  const key = labelKey(text)
  const [shownToken] = labelsMeant(key).flatMap((label) => shown?.tokens[label] ?? [])
  const token = shownToken ?? standingTokens(context.commands)[key]
  if (token !== undefined) {
    const request = await readRequest({ press: token, on: 'public' }, turn)
    // A button that only shows something works for anybody, at any time.
    if (mayDecide || !decides(request, context)) return request
    // A yes that can't count is told so, or its author would think that the change was made.
    if (key === YES_KEY) throw lateYes()
    return undefined
  }
  if (!mayDecide) return undefined
  const hasOpenQuestion = shown?.tokens[YES_KEY] ?? shown?.awaits
  if (NO.has(key) && hasOpenQuestion) throw new Refusal('later', NOTHING_CHANGED)
  // A sum's reader knows what else was said of it, such as "a second outage" or "four times".
  if (context.thread.question?.open && shown?.awaits?.option === 'outages') return undefined
  return shown?.awaits && withAwaitedValue(text, shown.awaits, context)
}

const AROUND_VALUE =
  /^(?:(?:ok|okay|oh|sorry|yes|then|use|make it|my time ?zone is|i meant?|it['’]?s|(?:we['’]?re|i['’]?m) in|at),? )+|(?:,? (?:then|time|please|thanks)){0,3}[.!]?$/gi

/** A short answer without the polite words around it. */
export const bareValue = (text: string): string => text.slice(0, 100).replace(AROUND_VALUE, '')
