// Lets a button's label be typed in place of a press. It works for the buttons of a thread's last reply, of its review's card, and of help.

import { decodePress, encodePress } from '../../../core/buttons.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import type { Input } from '../../../core/input.ts'
import { NOT_PERSONAL } from '../../../core/outcome.ts'
import { Refusal } from '../../../core/refusal.ts'
import { HELP_BUTTONS } from '../../../core/replies/help-buttons.ts'
import { buttonsOf, isUndo } from '../../../core/replies/layout.ts'
import type { Button } from '../../../core/reply.ts'
import { labelKey } from '../../../core/run/short-answer.ts'
import { hasQuestionMark } from '../../../format/text.ts'
import { findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { ShownButtons } from '../../declarations/thread.ts'
import { isReview, type Thread } from '../../declarations/thread.ts'
import { plainLabel } from '../../replies/outage-labels.ts'
import { unreadableOptions } from '../thread/ask-back.ts'
import { WAIT_MS } from '../thread/waiting.ts'
import { findStoredCall } from '../turn/slo-buttons.ts'
import type { Turn, TurnResult } from '../turn/turn.ts'

const LONGEST_LABEL = 100

const isLogLabel = (label: string): boolean => label.startsWith('Log ') && /\d:\d/.test(label)

/** "More: Quorum" may also be typed as "more", any Undo as "undo", and "Log 14:05–14:41" or "Log U2" as "log it". */
function shortLabel(label: string): string {
  if (isUndo({ label })) return 'Undo'
  return isLogLabel(label) ? 'Log it' : plainLabel(label.split(': ')[0] ?? label)
}

/** Maps hashed labels to their buttons' tokens. A label that two buttons share is left out, since it could mean either. */
function tokensByLabel(row: readonly Button[]): Record<string, string> {
  const named = row.flatMap(({ label, token }) =>
    [label, shortLabel(label)].map((each) => ({
      key: labelKey(each),
      token,
    })),
  )
  const byKey = Map.groupBy(named, ({ key }) => key)
  const isClear = ({ key, token }: (typeof named)[number]) => byKey.get(key)?.every((each) => each.token === token)
  return Object.fromEntries(named.filter(isClear).map(({ key, token }) => [key, token]))
}

const fixedTokens = (calls: Readonly<Record<string, Call>>): Record<string, string> =>
  tokensByLabel(
    Object.entries(calls).map(([label, call]) => ({ label, token: encodePress({ act: 'call', call }) ?? '' })),
  )

/** No button has this label any more, but its words still save a review without logging it. */
const KEEP_KEY = labelKey('Keep this review')
const BACK_KEY = labelKey("It's back")
const HELP_TOKENS = fixedTokens(HELP_BUTTONS)
/** The card's other labels need no entry, because the reader understands them as sentences. */
const CARD_TOKENS = fixedTokens({ Edit: sloCall('record'), Add: sloCall('add') })

/** Whether a button changes something, publishes something or answers a question. An expired button counts too. */
async function decides(token: string, { context, lookups }: Turn): Promise<boolean> {
  const press = decodePress(token)
  const act = press.act === 'kept' ? press.as : press.act
  if (press.act === 'take-back' || act === 'answer' || act === 'share') return true
  let call: Call
  try {
    call = press.act === 'kept' ? await findStoredCall(lookups, context.asker, press) : press.call
  } catch (error) {
    if (error instanceof Refusal) return true
    throw error
  }
  return call.form === 'dropped' || findSubcommand(context.commands, call)?.changes === true
}

/**
 * The press that a message stands for, if it's nothing but a label. A button that decides something only counts for the person who got it,
 * while it's fresh, and without a question mark of their own. Anything else is left to be read as a sentence.
 */
export async function typedPress(turn: Turn): Promise<Input | undefined> {
  const { input, context } = turn
  const { thread, asker } = context
  const couldBeLabel = 'say' in input && !input.edited && !input.files?.length && input.say.length <= LONGEST_LABEL
  if (!couldBeLabel || asker.forwarded) return undefined
  const key = labelKey(input.say)
  if (key === KEEP_KEY && thread.keep && !hasQuestionMark(input.say))
    return { press: encodePress({ act: 'answer', call: thread.keep }) ?? '', on: 'public' }
  const mine = thread.privateButtons?.waitsFor === asker.person ? thread.privateButtons : undefined
  const shown = [mine, thread.buttons].find((each) => each?.tokens[key])
  const token = shown?.tokens[key] ?? HELP_TOKENS[key] ?? (isReview(thread) ? CARD_TOKENS[key] : undefined)
  if (token === undefined) return undefined
  // That button may only open a form, while the same words end the thread's own outage.
  const endsOwnOutage = key === BACK_KEY && thread.subject?.told.some(({ running }) => running)
  if (endsOwnOutage && !(await decides(token, turn))) return undefined
  const mayDecide =
    shown?.waitsFor === asker.person && asker.now.epochMilliseconds <= shown.waitsUntil && !hasQuestionMark(input.say)
  return mayDecide || !(await decides(token, turn)) ? { press: token, on: 'public' } : undefined
}

/**
 * Whether a button's call has a value that was refused. Such a value could be anybody's words, so the button isn't
 * stored.
 */
function hasRefusedValue(token: string, context: Context): boolean {
  const press = decodePress(token)
  return 'call' in press && unreadableOptions(press.call, context).length > 0
}

const expireButtons = (shown: ShownButtons | undefined): ShownButtons | undefined =>
  shown && { ...shown, waitsUntil: 0 }

/**
 * Returns the buttons that the thread remembers after a turn. Help's buttons are left out, because their labels always
 * work.
 */
export function buttonsAfter({ outcome: { reply, to }, event, writes }: TurnResult, context: Context): Thread {
  const { asker, thread } = context
  if (!asker.conversation || reply.answer.type === 'quiet') return {}
  const row = buttonsOf(reply)
    .filter(({ label, token }) => HELP_TOKENS[labelKey(label)] !== token && decodePress(token).act !== 'take-back')
    .filter(({ token }) => !(event.code && hasRefusedValue(token, context)))
  // After "Sorry, I don't know that one", the buttons above still count. Only "Undo" or "Yes" might now mean something else.
  if (row.length === 0 && NOT_PERSONAL.has(reply.answer.type))
    return { buttons: expireButtons(thread.buttons), privateButtons: expireButtons(thread.privateButtons) }
  const waitsUntil = asker.now.epochMilliseconds + WAIT_MS
  const shown = row.length > 0 ? { tokens: tokensByLabel(row), waitsFor: asker.person, waitsUntil } : undefined
  const isSeenByAll = to === 'place' || asker.direct || asker.canWhisper === false
  return isSeenByAll
    ? { buttons: shown, privateButtons: undefined }
    : { buttons: writes ? expireButtons(thread.buttons) : thread.buttons, privateButtons: shown }
}
