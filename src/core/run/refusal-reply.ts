// Turns what couldn't be done into a reply: what to try for a refusal, and a reference for a bug.
//
// "/budget 120" gets what's wrong with it, a line that works, and the likely values as buttons.

import { createHash } from 'node:crypto'
import { periodName } from '../../lib/format/time-names.ts'
import type { Event } from '../../lib/log.ts'
import { ITS_LINE, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { ifAnswered, TimeoutError } from '../../lib/runtime/timeout.ts'
import { isStoreDown, lastingProblem } from '../../store/errors.ts'
import { type Outcome, privateOutcome } from '../bot.ts'
import type { Call, Choice } from '../call.ts'
import { type Commands, findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import { readExample, typableLine } from '../grammar/command-line.ts'
import { hasExample, offersOf, storeIsDown } from '../refusals.ts'
import { buttonsOf, withoutButtons } from '../replies/layout.ts'
import {
  type Button,
  buttons as buttonRow,
  code,
  link,
  type Maybe,
  note,
  type Part,
  type Reply,
  text,
  withParts,
} from '../reply.ts'
import { pinSome } from '../subcommand.ts'
import { questionBack } from './brief.ts'
import { keepingFrom, toMember } from './delivery.ts'
import { cleanCall } from './dispatch.ts'
import { fillButton } from './forms.ts'
import { keptFrom } from './outsiders.ts'
import { awaited } from './short-answer.ts'
import { type Answered, type AnswerTurn, type CallRequest, callLogFields, MOVED_ON, type Turn } from './turn.ts'

/**
 * Turns a Refusal, a failure of the store or a bug into a reply.
 * @param request is the one that failed, if the input could be read
 */
export async function answerError(error: unknown, turn: AnswerTurn, request?: CallRequest): Promise<Answered> {
  const refusal = await refusalFor(error, turn)
  // A line that wasn't understood has this call in place of its own.
  const call = request?.call.form === 'unsure' ? undefined : request?.call
  if (refusal) return answerRefusal(refusal, offersOf(refusal).understood?.call ?? call, request, turn)
  const event = { ...callLogFields(turn.context.commands, call), ...bugEvent(error) }
  return { outcome: privateOutcome(turn.input, errorReply(error)), event }
}

/** A failure of the store is reported, and becomes a Refusal, as does a call that took too long. Undefined for a bug. */
async function refusalFor(error: unknown, turn: Turn): Promise<Refusal | undefined> {
  const isTimeout = error instanceof TimeoutError
  if (!isTimeout && !isStoreDown(error)) return error instanceof Refusal ? error : undefined
  if (isTimeout && (await isStoreWell(turn.context)))
    return new Refusal('not-now', "That took me too long, so I haven't done it. Try again in a minute.")
  turn.onStoreProblem(error as Error)
  return storeIsDown(lastingProblem(error))
}

/** What's left of a platform's three seconds after a call has timed out. */
const STORE_CHECK_MS = 200

async function isStoreWell({ store }: Context): Promise<boolean> {
  const checked = store().then((opened) => opened.ready(STORE_CHECK_MS))
  return (await ifAnswered(checked, STORE_CHECK_MS))?.ready === true
}

export const bugEvent = (error: unknown): Event => ({
  outcome: 'bug',
  reference: errorReference(error),
  error: error as Error,
})

export function errorReply(error: unknown): Reply {
  const reference = errorReference(error)
  return {
    private: true,
    blocks: [text('Something broke on my side. Reference: ', code(reference))],
    answer: { type: 'bug', reference } as Reply['answer'],
  }
}

/** A hash of the stack trace, so that all reports of one bug have the same reference. */
export function errorReference(error: unknown): string {
  const trace = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return createHash('sha256').update(trace).digest('hex').slice(0, 8)
}

/** Turns a Refusal into a reply, keeps that from strangers if it names other channels' data, and notes which value it waits for. */
async function answerRefusal(
  refusal: Refusal,
  call: Call | undefined,
  request: CallRequest | undefined,
  turn: AnswerTurn,
): Promise<Answered> {
  const { context } = turn
  const bare = await refusalOutcome(refusal, call && cleanCall(call), request, turn)
  const reply = request?.finish?.(bare.reply) ?? bare.reply
  const outcome = { ...bare, reply }
  const work = { call, isBorrowed: request?.isBorrowed }
  const strangers = outcome.to === 'place' ? await keptFrom(reply, work, context) : undefined
  const event = { ...callLogFields(context.commands, call), outcome: 'refusal', code: refusal.code }
  // An edit that wasn't used leaves nothing for a follow-up either.
  if (refusal.code === 'edited') return { outcome: strangers ? toMember(outcome, strangers, turn) : outcome, event }
  // A sum's buttons and a typed answer would finish it for everybody.
  if (strangers && call && isCalculation(context.commands, call))
    return { outcome: toMember({ ...outcome, reply: withoutButtons(reply) }, strangers, turn), event }

  const forFollowUps = request && turn.remember(request, reply, context, refusal)
  const changes = { ...MOVED_ON, ...request?.next, ...forFollowUps }
  const awaits = call && refusal.option !== undefined ? awaited(call, refusal.option, context) : undefined
  return keepingFrom(strangers, { outcome, event, changes, awaits }, turn)
}

/**
 * Words a refusal with its buttons, and decides who sees it. A question back goes to the whole thread, where a message may answer it.
 * Most other refusals are for the asker alone.
 */
async function refusalOutcome(
  refusal: Refusal,
  call: Call | undefined,
  request: CallRequest | undefined,
  { input, context, buttons }: Turn,
): Promise<Outcome> {
  const isInChat = request?.isSentence === true && context.asker.conversation !== undefined
  const act = isInChat || request?.act === 'answer' ? 'answer' : 'call'
  const fill = call && fillButton(refusal, call, context.commands, buttons.button)
  const choices = [...(await likelyChoices(refusal, call, context)), ...offersOf(refusal).choices]
  const row = choices.map((choice) => buttons.button(choice.label, { act, call: choice.call }))
  const whole = refusalReply(refusal, call, [...row, fill], context)

  // In a conversation, a refusal with buttons becomes a question back, unless it's about an approval.
  const asksBack = isInChat && buttonsOf(whole).length > 0 && refusal.code !== 'approval'
  const reply = withParts(
    asksBack ? questionBack(whole, context.asker.direct, fill) : whole,
    usageNote(refusal, request?.usage, context),
    refusal.link && note(link('The message', refusal.link)),
  )
  if (asksBack) return { to: 'place', act: 'post', reply }
  if (refusal.isForEverybody)
    return { to: 'place', act: 'post', reply: { blocks: reply.blocks, answer: reply.answer }, isForOthers: true }
  const outcome = privateOutcome(input, reply)
  const { option, message } = refusal
  // If the value came from a form, the refusal also names the field that's wrong.
  if (!('fill' in input) || option === undefined) return outcome
  return { ...outcome, wrong: { field: option, message } }
}

/** Points to what else can be typed, unless the refusal has nothing to do with the line. */
function usageNote({ code: reason }: Refusal, usage: string | undefined, { typed }: Context): Part | undefined {
  if (!usage || ['no-data', 'not-now', 'unchecked'].includes(reason)) return undefined
  return note('For what else you can type, see ', code(typed(usage)))
}

/** How many of the likely values are offered to press. */
const LIKELY_SHOWN = 4

/** The refused call with each likely value in place of the one at fault. */
async function likelyChoices(
  { option, likely }: Refusal,
  call: Call | undefined,
  context: Context,
): Promise<Choice[]> {
  if (!call || option === undefined) return []
  const { options = {}, plumbing } = findSubcommand(context.commands, call) ?? {}
  // A button may be pressed twice.
  const once = plumbing?.once && { once: 'yes' }
  const choices: Choice[] = []
  for (const value of likely.slice(0, LIKELY_SHOWN)) {
    const pinned = await pinSome(options, { ...call.raw, [option]: value }, context)
    const fixed = cleanCall({ ...call, raw: { ...pinned, ...once } })
    choices.push({ label: periodName(value) ?? value, call: fixed })
  }
  return choices
}

/** Options that go by another name in the JSON field `asks`. */
const ASKS: Readonly<Record<string, string>> = { system: 'parts', list: 'outages' }

/** Says what's wrong, and shows a line that works: the asker's own, if that can be fixed. */
function refusalReply(
  refusal: Refusal,
  call: Call | undefined,
  row: readonly Maybe<Button>[],
  context: Context,
): Reply {
  const { option, likely, choices, message } = refusal
  const line = call && fixedLine(refusal, call, context)
  const example = context.typed(line ?? refusal.example)
  const isChange = call && findSubcommand(context.commands, call)?.changes
  // Pasting such an example would change something else.
  const isMisleading = !line && isChange && missesOption(refusal, call, context)
  const isHelpful = hasExample(refusal) && !isMisleading && example !== ITS_LINE
  const asksForOption = option !== undefined && likely.length + choices.length > 0
  return {
    private: true,
    blocks: [isHelpful ? text(message, '\nTry ', code(example)) : text(message), ...buttonRow(row)],
    answer: {
      type: 'refusal',
      code: refusal.code,
      message,
      example,
      ...(asksForOption && { asks: [ASKS[option] ?? option] }),
    } as Reply['answer'],
  }
}

/** Longer input isn't repeated as the line to try: it would bury the question. In characters. */
const LONGEST_REPEATED = 300

/**
 * The asker's own line to try again, such as "/budget 99.9 30d" for "/budget 120 30d". If the refusal asks about the whole line, it
 * stays as it is. Undefined if there's no such line.
 */
function fixedLine(refusal: Refusal, call: Call, context: Context): string | undefined {
  const { commands } = context
  const { option } = refusal
  const value = workingValue(refusal, call, context)
  const isShort = Object.values(call.raw).join('').length <= LONGEST_REPEATED
  if (option !== undefined && value !== undefined && isShort) {
    const fixed = wholeLine({ ...call, raw: { ...call.raw, [option]: value } }, commands)
    if (fixed !== undefined) return fixed
  }
  if (refusal.example !== ITS_LINE) return undefined
  return wholeLine(call, commands) ?? typableLine(call, commands)
}

/** Finds a value that works for the option at fault: the likeliest one, or else one from the example of the option's kind. */
function workingValue(refusal: Refusal, call: Call, context: Context): string | undefined {
  const { option = '', likely } = refusal
  if (likely[0] !== undefined) return likely[0]
  if (refusal.code === 'bad-target' && option === 'target') return '99.9'
  if (!missesOption(refusal, call, context)) return undefined
  const kind = findSubcommand(context.commands, call)?.options[option]?.kind
  return kind && exampleCall(kind.example, context)?.raw[option]
}

/** Writes a call as a complete command line, with a likely value for each missing one. Undefined if it would still be incomplete. */
function wholeLine(call: Call, commands: Commands): string | undefined {
  const raw: Record<string, string> = { ...call.raw }
  const subcommand = findSubcommand(commands, call)
  for (const [name, { kind, needed }] of Object.entries(subcommand?.options ?? {})) {
    const [likely] = kind.likely ?? []
    if (!needed || raw[name] !== undefined) continue
    if (likely === undefined) return undefined
    raw[name] = likely
  }
  return (subcommand?.lacks?.(raw) ?? []).length > 0 ? undefined : typableLine({ ...call, raw }, commands)
}

const exampleCall = (line: string, { commands }: Context): Call | undefined =>
  unlessRefused(() => readExample(line, commands))

/** Whether the refusal's example is for the same subcommand, but lacks the option at fault, and so doesn't show how to fix it. */
function missesOption({ option, example }: Refusal, call: Call, context: Context): boolean {
  if (option === undefined || !call.raw[option]) return false
  const shown = exampleCall(example, context)
  return shown?.form === call.form && shown.raw[option] === undefined
}
