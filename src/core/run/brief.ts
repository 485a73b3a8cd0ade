// Shortens a feature's own blocks: to three lines in a conversation, and a little more for a command. The first button shows the rest.
//
// A reply's parts are never touched, so its caveats and changes always show.

import type { Call } from '../call.ts'
import { type Brief, type Commands, findCommand, findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import { ignoredCaveat } from '../grammar/candidate.ts'
import { typableLine } from '../grammar/command-line.ts'
import type { AnswerType } from '../known-names.ts'
import { buttonsOf, MOST_BUTTONS, withRunInHeading } from '../replies/layout.ts'
import {
  type Block,
  type Button,
  buttons,
  code,
  formOf,
  hasFile,
  menu,
  note,
  type Reply,
  ranked,
  text,
  withParts,
} from '../reply.ts'
import { formButton } from './forms.ts'
import type { MakeButton } from './stored-calls.ts'
import type { CallRequest, Turn } from './turn.ts'

/** Shortens a reply, unless all of it was asked for. Then it adds the notes on how its request was read, such as ignored words. */
export function fitReply(whole: Reply, request: CallRequest, turn: Turn): Reply {
  // A typed "show the working" asks for all that its button would show.
  const isTypedLabel = request.isPress && request.act === 'call' && 'say' in turn.input
  const staysWhole = turn.isWhole || request.wantsWorking || isTypedLabel
  const short = staysWhole ? whole : shorten(whole, request, turn)
  return withParts(request.finish?.(short) ?? short, ignoredCaveat(request.unread ?? []))
}

/** Decides how much of a reply shows at first. In a conversation that's a few lines, and a typed calculation hides its working. */
function shorten(reply: Reply, { act, call, isSentence }: CallRequest, turn: Turn): Reply {
  const { input, context } = turn
  const { commands } = context
  const toButton = turn.buttons.button
  const calculates = isCalculation(commands, call)
  const isFromWords = isSentence || act === 'answer'
  const mayHaveMisreadNumbers = isFromWords && calculates && !findSubcommand(commands, call)?.changes
  const change = mayHaveMisreadNumbers ? formButton('Change the numbers', call, commands, toButton) : undefined

  const isChatMessage = context.asker.conversation && (isSentence || (calculates && 'say' in input))
  // An answer to one of Nines' questions is part of a conversation too.
  if (act === 'answer' || isChatMessage)
    return brief(reply, call, toButton, change, briefOf(reply.answer.type, commands))
  if (!calculates) return reply
  if ('press' in input && act === 'call') return withCommandLine(reply, call, context)
  return withoutWorking(reply, call, toButton, change)
}

/** The kind of block that stays besides the first. */
const KEPT: { readonly [Each in Brief]?: Block['kind'] } = { list: 'list', card: 'facts' }
/** Any command may give these, and they're short already. */
const SHORT: readonly AnswerType[] = ['refusal', 'quiet', 'bug']

/** How much a conversation shows of an answer of this type, if any command has declared that. */
function briefOf(type: AnswerType, commands: Commands): Brief | undefined {
  if (SHORT.includes(type)) return 'whole'
  return commands.find((command) => command.brief?.[type])?.brief?.[type]
}

/**
 * Shortens a reply for a conversation to its first block, what `KEPT` allows, and a few buttons. Forms, files, drafts and most
 * private replies stay whole.
 * @param call shows the whole reply to whoever presses "More" or "Show the working"
 * @param change the button that opens the call's numbers as a form
 */
export function brief(reply: Reply, call: Call, toButton: MakeButton, change?: Button, shows?: Brief): Reply {
  const isPersonal = reply.private && reply.answer.type !== 'cannot'
  if (isPersonal || shows === 'whole' || 'draft' in reply.answer) return reply
  const isCard = shows === 'card'
  const [first, ...below] = isCard ? withRunInHeading(reply.blocks) : reply.blocks
  if (first?.kind !== 'text' || formOf(reply) || hasFile(reply)) return reply

  const kept = below.filter(({ kind }) => shows && kind === KEPT[shows]).slice(0, 1)
  const menus = below.filter((block) => block.kind === 'buttons' && block.menu)
  const hidden = below.filter((block) => block.kind !== 'buttons' && !kept.includes(block))
  const hidesWorking = shows !== 'diagram' && hidden.some(({ kind }) => kind === 'formula')
  const label = hidesWorking ? 'Show the working' : 'More'
  const showAll = !isCard && hidden.length > 0 && toButton(label, { act: 'call', call: reply.again ?? call })

  const { look: _, ...withoutLook } = reply
  const short = { ...(isCard ? withoutLook : reply), blocks: [first, ...kept, ...menus] }
  const usual = keptButtons(below, isCard)
  return withParts(short, ranked('first', showAll), ranked('usual', ...usual), ranked('last', change))
}

/** The buttons that a shortened reply keeps: its first row, without any menu. */
function keptButtons(blocks: Reply['blocks'], isCard: boolean): readonly Button[] {
  const rows = blocks.flatMap((block) => (block.kind === 'buttons' && !block.menu ? [block.buttons] : []))
  const [firstRow = [], ...otherRows] = rows
  const lastRow = otherRows.at(-1)
  // A card's first button leads to its next page. A second row has the other terms that may have been meant.
  return isCard && lastRow ? [...firstRow.slice(0, 1), ...lastRow] : firstRow
}

/** Shortens a calculation outside a conversation to its answer and the next block. The working goes behind a button. */
export function withoutWorking(reply: Reply, call: Call, toButton: MakeButton, change?: Button): Reply {
  const workingAt = reply.blocks.findIndex(({ kind }) => kind === 'formula' || kind === 'chart')
  if (workingAt < 0) return reply
  const others = buttonsOf({ blocks: reply.blocks })
  const showWorking = toButton('Show the working', { act: 'call', call: reply.again ?? call })
  const short = { ...reply, blocks: reply.blocks.slice(0, Math.min(workingAt, 2)) }
  return withParts(short, ranked('first', showWorking), ranked('usual', ...others), ranked('last', change))
}

/** Adds the command line to a calculator that was opened by a button, so that people can type other numbers. */
function withCommandLine(reply: Reply, call: Call, { typed, commands }: Context): Reply {
  const isOneOfMany = findCommand(commands, call.command)?.picks !== undefined
  const line = isOneOfMany && Object.keys(call.raw).length > 0 && typableLine(call, commands)
  return line ? withParts(reply, note('Try your own numbers: ', code(typed(line)))) : reply
}

const MOST_IN_MENU = 5

/**
 * Shortens a question back for a conversation to one line that everybody sees, with the likely answers as buttons.
 * @param fill the button **Fill it in**, which always stays
 */
export function questionBack(reply: Reply, isDirect: boolean, fill?: Button): Reply {
  const { private: _, ...publicReply } = reply
  const { message, code: reason } = reply.answer
  if (reply.blocks[0]?.kind !== 'text' || message === undefined) return publicReply
  const offered = buttonsOf(reply)
  const words = isDirect ? message : `${message} ${howToAnswer(reason, offered)}`
  const choices = offered.filter((button) => button !== fill)
  const room = fill ? MOST_BUTTONS - 1 : MOST_BUTTONS
  // Any of several services or incidents may be the one that is meant, so none is left out.
  const inMenu = reason === 'which' ? choices.slice(room, room + MOST_IN_MENU) : []
  const row = buttons([...choices.slice(0, room), fill])
  return { ...publicReply, blocks: [text(words), ...row, ...menu('Another one', inMenu)] }
}

function howToAnswer(reason: string | undefined, offered: readonly Button[]): string {
  if (reason === 'confirm') return 'Press Yes, or mention me with a yes.'
  return `${offered.length > 1 ? 'Pick one' : 'Press the button'}, or mention me with the answer.`
}
