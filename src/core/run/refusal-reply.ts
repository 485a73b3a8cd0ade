// Turns what couldn't be done into a reply: what to try for a refusal, and a reference for a bug.

import { createHash } from 'node:crypto'
import { periodName } from '../../lib/format/period-name.ts'
import { ITS_LINE, type Refusal, unlessRefused } from '../../lib/refusal.ts'
import type { Call } from '../call.ts'
import { type Commands, findSubcommand } from '../command.ts'
import type { Context } from '../context.ts'
import { readExample, typableLine } from '../grammar/command-line.ts'
import { type Outcome, privateOutcome } from '../outcome.ts'
import { note, withParts } from '../parts.ts'
import { hasExample, offersOf } from '../refusals.ts'
import { buttonsOf } from '../replies/layout.ts'
import { type Button, buttons as buttonRow, code, link, type Maybe, type Reply, text } from '../reply.ts'
import { pinSome } from '../subcommand.ts'
import { questionBack } from './brief.ts'
import { cleanCall } from './calls.ts'
import { fillButton } from './numbers-form.ts'
import type { MakeButton } from './stored-calls.ts'
import type { Turn } from './turn.ts'

/** Options that go by another name in the JSON field `asks`. */
const ASKS: Readonly<Record<string, string>> = { system: 'parts', list: 'outages' }

/** How many of the likely values are offered to press. */
const LIKELY_SHOWN = 4
/** Longer input isn't repeated as the line to try: it would bury the question. In characters. */
const LONGEST_REPEATED = 300

/**
 * Writes a call as a complete command line, with a likely value for each missing one. Returns undefined if the line
 * would still be incomplete.
 */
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

/** Whether the refusal's example leaves out the option at fault, and so doesn't show how to fix that option. */
function missesOption({ option, example }: Refusal, call: Call | undefined, context: Context): boolean {
  if (option === undefined || !call?.raw[option]) return false
  const shown = exampleCall(example, context)
  return shown?.form === call.form && shown.raw[option] === undefined
}

/**
 * Finds a value that works for the option at fault: the likeliest one, or else one from the example of the option's
 * kind.
 */
function workingValue(refusal: Refusal, call: Call | undefined, context: Context): string | undefined {
  const { option = '', likely, code } = refusal
  if (likely[0] !== undefined) return likely[0]
  if (code === 'bad-target' && option === 'target') return '99.9'
  const kind =
    call && missesOption(refusal, call, context) && findSubcommand(context.commands, call)?.options[option]?.kind
  return kind ? exampleCall(kind.example, context)?.raw[option] : undefined
}

/**
 * Builds the reply to a refusal. It says what's wrong, shows a line that works (the person's own, if that can be
 * fixed), and offers the likely values as buttons.
 */
async function refusalReply(
  refusal: Refusal,
  call: Call | undefined,
  context: Context,
  toButton: MakeButton,
  fill: Button | undefined,
): Promise<Reply> {
  const { option, likely, code: reason, message } = refusal
  const { choices } = offersOf(refusal)
  const first = workingValue(refusal, call, context)
  const offered: (Button | undefined)[] = []
  let line: string | undefined
  if (call && option !== undefined) {
    const { options = {}, plumbing } = findSubcommand(context.commands, call) ?? {}
    // A button may be pressed twice.
    const once = plumbing?.once && { once: 'yes' }
    if (first !== undefined && Object.values(call.raw).join('').length <= LONGEST_REPEATED)
      line = wholeLine({ ...call, raw: { ...call.raw, [option]: first } }, context.commands)
    for (const value of likely.slice(0, LIKELY_SHOWN)) {
      const raw = { ...(await pinSome(options, { ...call.raw, [option]: value }, context)), ...once }
      offered.push(toButton(periodName(value) ?? value, { act: 'call', call: cleanCall({ ...call, raw }) }))
    }
  }
  if (call && refusal.example === ITS_LINE)
    line ??= wholeLine(call, context.commands) ?? typableLine(call, context.commands)
  const example = context.typed(line ?? refusal.example)
  // Pasting such an example would change something else.
  const isMisleading =
    !line && call && findSubcommand(context.commands, call)?.changes && missesOption(refusal, call, context)
  const isHelpful = hasExample(refusal) && !isMisleading && example !== ITS_LINE
  return {
    private: true,
    blocks: [
      text(message, ...(isHelpful ? ['\nTry ', code(example)] : [])),
      ...buttonRow([...offered, ...choices.map(({ label, call }) => toButton(label, { act: 'call', call })), fill]),
    ],
    answer: {
      type: 'refusal',
      code: reason,
      message,
      example,
      ...(option !== undefined && likely.length + choices.length > 0 && { asks: [ASKS[option] ?? option] }),
    } as Reply['answer'],
  }
}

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

const withUsage = (reply: Reply, usage: Maybe<string>, { typed }: Context): Reply =>
  usage ? withParts(reply, note('For what else you can type, see ', code(typed(usage)))) : reply

interface Refused {
  readonly call: Call | undefined
  /** A line that shows what else can be typed. */
  readonly usage: Maybe<string>
  /** A question back goes to the whole thread, where a message may answer it. */
  readonly isInChat: boolean
  /** The call was the answer to a question that the whole thread saw. */
  readonly isAnswer: boolean
}

export async function refusalOutcome(
  refusal: Refusal,
  { call, usage, isInChat, isAnswer }: Refused,
  { input, context, buttons }: Turn,
): Promise<Outcome> {
  const { option, message } = refusal
  const toButton: MakeButton = (label, press) =>
    buttons.button(label, (isInChat || isAnswer) && press.act === 'call' ? { ...press, act: 'answer' } : press)
  const cleaned = call && cleanCall(call)
  const fill = cleaned && fillButton(refusal, cleaned, context.commands, buttons.button)
  const whole = await refusalReply(refusal, cleaned, context, toButton, fill)
  const asksBack = isInChat && buttonsOf(whole).length > 0 && refusal.code !== 'approval'
  const shown = withUsage(
    asksBack ? questionBack(whole, context.asker.direct, fill) : whole,
    !['no-data', 'not-now', 'unchecked'].includes(refusal.code) && usage,
    context,
  )
  const reply = refusal.link ? withParts(shown, note(link('The message', refusal.link))) : shown
  if (asksBack) return { to: 'place', act: 'post', reply }
  if (refusal.isForEverybody)
    return { to: 'place', act: 'post', reply: { blocks: reply.blocks, answer: reply.answer }, isForOthers: true }
  const outcome = privateOutcome(input, reply)
  return 'fill' in input && option !== undefined ? { ...outcome, wrong: { field: option, message } } : outcome
}
