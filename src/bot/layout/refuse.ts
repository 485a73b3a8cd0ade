// Turns what couldn't be done into a reply: a question back for a refusal, and a reference for a bug.

import { createHash } from 'node:crypto'
import type { Event } from '../../declarations/adapter.ts'
import { type Call, type Choice, partsOf } from '../../declarations/call.ts'
import { type Commands, findSubcommand, isCalculation } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { note, question, withParts } from '../../declarations/parts.ts'
import { hasExample, ITS_LINE, Refusal, unlessRefused } from '../../declarations/refusal.ts'
import {
  type Button,
  buttons as buttonRow,
  code,
  link,
  type Maybe,
  type Reply,
  text,
} from '../../declarations/reply.ts'
import { pinSome } from '../../declarations/subcommand.ts'
import type { Thread } from '../../declarations/thread.ts'
import { readTyped } from '../../english/typed-line.ts'
import { periodName } from '../../format/period-name.ts'
import { buttonsOf } from '../../replies/layout.ts'
import { readExample, typableLine, UNREAD } from '../../typed/command-line.ts'
import { findName, otherReaders, placeOf, readableBy } from '../../values/slo-names.ts'
import { ANY_TIME } from '../../values/time.ts'
import { toQuestionBack } from '../thread/ask-back.ts'
import { callLogFields, cleanCall } from '../turn/calls.ts'
import type { Input, Request } from '../turn/input.ts'
import { privateOutcome } from '../turn/outcome.ts'
import type { MakeButton } from '../turn/stored-calls.ts'
import type { Turn, TurnResult } from '../turn/turn.ts'
import { questionBack } from './brief.ts'
import { fillButton } from './numbers-form.ts'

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

const exampleCall = (line: string, commands: Commands): Call | undefined =>
  unlessRefused(() => {
    const call = readTyped(line, ANY_TIME, { commands, prefix: '' })?.call
    return call?.form === UNREAD ? readExample(line, commands) : call
  })

/** Whether the refusal's example leaves out the option at fault, and so doesn't show how to fix that option. */
function missesOption({ option, example }: Refusal, call: Call | undefined, commands: Commands): boolean {
  if (option === undefined || !call?.raw[option]) return false
  const shown = exampleCall(example, commands)
  return shown?.form === call.form && shown.raw[option] === undefined
}

/**
 * Finds a value that works for the option at fault: the likeliest one, or else one from the example of the option's
 * kind.
 */
function workingValue(refusal: Refusal, call: Call | undefined, commands: Commands): string | undefined {
  const { option = '', likely, code } = refusal
  if (likely[0] !== undefined) return likely[0]
  if (code === 'bad-target' && option === 'target') return '99.9'
  const kind = call && missesOption(refusal, call, commands) && findSubcommand(commands, call)?.options[option]?.kind
  return kind ? exampleCall(kind.example, commands)?.raw[option] : undefined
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
  const { option, likely, choices, code: reason, message } = refusal
  const first = workingValue(refusal, call, context.commands)
  const offered: (Button | undefined)[] = []
  let line: string | undefined
  if (call && option !== undefined) {
    const options = findSubcommand(context.commands, call)?.options ?? {}
    if (first !== undefined && Object.values(call.raw).join('').length <= LONGEST_REPEATED)
      line = wholeLine({ ...call, raw: { ...call.raw, [option]: first } }, context.commands)
    for (const value of likely.slice(0, LIKELY_SHOWN)) {
      const raw = await pinSome(options, { ...call.raw, [option]: value }, context)
      offered.push(toButton(periodName(value) ?? value, { act: 'call', call: cleanCall({ ...call, raw }) }))
    }
  }
  if (call && refusal.example === ITS_LINE)
    line ??= wholeLine(call, context.commands) ?? typableLine(call, context.commands)
  const example = context.typed(line ?? refusal.example)
  // Pasting such an example would change something else.
  const isMisleading =
    !line && call && findSubcommand(context.commands, call)?.changes && missesOption(refusal, call, context.commands)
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

/** Says who else will read an incident's note, in the question before it's stored. Unlike a review's lines, a note goes with its SLO. */
async function withNoteWarning(reply: Reply, choices: readonly Choice[], turn: Turn): Promise<Reply> {
  const calls = choices.flatMap(({ call }) => partsOf(call))
  const withNotes = calls.filter(({ command, raw }) => command === 'slo' && raw.note)
  if (withNotes.length === 0) return reply
  const { asker, thread } = turn.context
  const rows = await turn.lookups.read(({ slos }) => slos.list(asker.workspace, placeOf(asker)))
  const slos = readableBy(asker, rows ?? [])
  const ofChannel = slos.filter(({ place }) => place === placeOf(asker))
  const meant = withNotes.flatMap(({ raw }) => {
    const name = raw.name ?? thread.subject?.slo
    if (name !== undefined) return findName(name, slos) ?? []
    return ofChannel.length > 0 ? ofChannel : slos
  })
  const readers = otherReaders(meant, asker)
  return withParts(reply, question(readers && `${readers} will be able to read the note.`))
}

const withUsage = (reply: Reply, usage: Maybe<string>, { typed }: Context): Reply =>
  usage ? withParts(reply, note('For what else you can type, see ', code(typed(usage)))) : reply

/** Turns an error into a reply. The thread keeps what was understood, so that the person's answer can build on it. */
export async function refuse(
  error: unknown,
  request: Request | undefined,
  changes: Thread,
  turn: Turn,
): Promise<TurnResult> {
  const { input, context, buttons } = turn
  const { commands, asker } = context
  const hasCall = request && 'call' in request
  const isNotUnderstood = hasCall && request.ask && request.call.form === 'unsure'
  const read = hasCall && !isNotUnderstood ? request.call : undefined
  if (!(error instanceof Refusal)) return bug(error, input, callLogFields(commands, read))
  const { code, option, message, understood } = error
  const call = understood?.call ?? read
  const isInChat =
    ('say' in input && asker.conversation !== undefined) || (request?.act === 'answer' && 'press' in input)
  const toButton: MakeButton = (label, press) =>
    buttons.button(
      label,
      (isInChat || request?.act === 'answer') && press.act === 'call' ? { ...press, act: 'answer' } : press,
    )
  const fill = call && fillButton(error, cleanCall(call), commands, buttons.button)
  const whole = await refusalReply(error, call && cleanCall(call), context, toButton, fill)
  const asksBack = isInChat && buttonsOf(whole).length > 0
  const shown = withUsage(
    asksBack ? questionBack(whole, asker.direct, fill) : whole,
    hasCall && !['no-data', 'not-now'].includes(error.code) && request.usage,
    context,
  )
  const cited = error.link ? withParts(shown, note(link('The message', error.link))) : shown
  const reply = await withNoteWarning(cited, error.choices, turn)
  const calculates = call !== undefined && isCalculation(commands, call)
  const { question, calculation } = changes
  return {
    outcome: asksBack
      ? { to: 'place', act: 'post', reply }
      : {
          ...privateOutcome(input, reply),
          ...('fill' in input && option !== undefined && { wrong: { field: option, message } }),
        },
    event: { ...callLogFields(commands, call), outcome: reply.answer.type, code },
    changes: {
      ...changes,
      ...(question && { question: { ...question, open: code } }),
      ...(calculation && { calculation: { ...calculation, option } }),
    },
    awaits: asker.conversation && toQuestionBack(error, call, context),
    calculates,
  }
}

/** The reply to a bug. It has a reference, by which the operator finds the error in the log. */
export const bug = (error: unknown, input: Input, names: Pick<Event, 'command' | 'form'> = {}): TurnResult => ({
  outcome: privateOutcome(input, errorReply(error)),
  event: { ...names, outcome: 'bug', reference: errorReference(error), error: error as Error },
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
