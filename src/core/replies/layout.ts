// Lays out a reply: the answer, what changed, one question back, a line of small print, and three buttons.
//
// Only this file orders parts and cuts buttons. Everybody else adds parts, so no feature can bury another's answer.
// For example, a reply with five buttons and no question keeps three. The other files here build blocks and print a reply as text.

import { isDeepStrictEqual } from 'node:util'
import {
  asChoices,
  type Block,
  type BlockOf,
  type Button,
  type ButtonPart,
  bold,
  buttons,
  buttonsIn,
  compact,
  divider,
  list,
  mapButtons,
  menu,
  type Part,
  plain,
  type Rank,
  type Reply,
  type Role,
  type Span,
  spans,
  type Text,
  type TextPart,
} from '../reply.ts'

/** The choices of a question and the items of a list come on top. The menu **More** counts as one. */
export const MOST_BUTTONS = 3
export const MOST_ON_CARD = 5
export const MORE = 'More'

/** Whether a button is an Undo. Its label may say what it takes back, as in "Undo the note". */
export const isUndo = ({ label }: Pick<Button, 'label'>): boolean => label === 'Undo' || label.startsWith('Undo the ')

const FROM_THE_LEFT: readonly Rank[] = ['retry', 'answer', 'first', 'usual', 'spare', 'last', 'extra']
const OF_CHOICES: readonly Rank[] = ['retry', 'answer']
const BY_PRIORITY: readonly Rank[] = [...OF_CHOICES, 'extra', 'first', 'last', 'usual', 'spare']

/** A caveat stands right under what leads. */
const WITH_ANSWER: readonly Role[] = ['answer', 'caveat', 'change', 'question']
const WITHOUT_ANSWER: readonly Role[] = ['change', 'bookkeeping', 'caveat', 'question']

type Draft = Pick<Reply, 'blocks' | 'parts' | 'look'> & Partial<Pick<Reply, 'answer'>>

const isRow = (block: Block): block is BlockOf<'buttons'> => block.kind === 'buttons'
const isSmall = (block: Block): block is BlockOf<'text'> => block.kind === 'text' && block.small === true
const isText = (part: Part): part is TextPart => 'role' in part
const isButtons = (part: Part): part is ButtonPart => 'rank' in part

/** Whether a reply is a refusal, whose buttons are the answers to its question. */
const asksBack = ({ answer }: Draft): boolean => answer?.type === 'refusal'

/** Whether a reply is a concept's card. Its small print stays under the section that it's about. */
const isCard = ({ answer }: Draft): boolean => answer !== undefined && 'part' in answer && answer.part === 'card'

/** Splits a feature's blocks into their words and the rows that end them. A row between two texts stays with the one above it. */
function splitRows(blocks: readonly Block[]): { words: Block[]; rows: BlockOf<'buttons'>[] } {
  const end = blocks.findLastIndex((block) => !isRow(block)) + 1
  return { words: blocks.slice(0, end), rows: blocks.slice(end).filter(isRow) }
}

/**
 * Returns all of a reply as parts, its own blocks included.
 * @param role what its own blocks are
 * @param rank that of its own buttons
 */
export function partsOfReply(reply: Draft, role: Role, rank: Rank): Part[] {
  const { words, rows } = splitRows(reply.blocks)
  const { small = [], normal = [] } = Object.groupBy(words, (block) =>
    isSmall(block) && !isCard(reply) ? 'small' : 'normal',
  )
  const buttonParts = rows.map((row) => partOfRow(row, rank))
  return [{ role, blocks: normal }, { role: 'note', blocks: small }, ...buttonParts, ...(reply.parts ?? [])]
}

/** A row of buttons as a part. A long row goes on in the menu **More**, as it would have under its own reply. */
function partOfRow(row: BlockOf<'buttons'>, rank: Rank): ButtonPart {
  const overflows = row.menu ? row.menu === MORE : row.buttons.length > MOST_BUTTONS
  return overflows ? { rank, buttons: row.buttons, isKept: true } : { rank, buttons: row.buttons, menu: row.menu }
}

/** Puts an opening heading in bold before the text under it, for where a reply is cut to one paragraph, or gets words before it. */
export function withRunInHeading(blocks: readonly Block[]): readonly Block[] {
  const [first, second, ...rest] = blocks
  if (first?.kind !== 'heading' || second?.kind !== 'text') return blocks
  return [{ ...second, text: spans(bold(first.text), ': ', ...second.text) }, ...rest]
}

/** Orders a reply's texts by their roles. A premise opens the first paragraph. */
function orderedWords(parts: readonly TextPart[]): Block[] {
  const hasAnswer = parts.some(({ role, blocks }) => role === 'answer' && blocks.length > 0)
  const order = hasAnswer ? WITH_ANSWER : WITHOUT_ANSWER
  const [first, ...rest] = order.flatMap((role) => blocksWith(role, parts))
  const [premise] = blocksWith('premise', parts)
  if (premise?.kind !== 'text' || first?.kind !== 'text') return compact([premise, first, ...rest])
  const [opening] = first.text
  const gap = opening && 'text' in opening && opening.text.startsWith('\n') ? '' : ' '
  return [{ ...first, text: spans(...premise.text, gap, ...first.text) }, ...rest]
}

/** The blocks of all parts with this role. Two calls of one message may come with the same caveat, which is said once. */
function blocksWith(role: Role, parts: readonly TextPart[]): Block[] {
  const all = parts.filter((part) => part.role === role).map(({ blocks }) => blocks)
  return all.filter((blocks, at) => !all.slice(0, at).some((earlier) => isDeepStrictEqual(earlier, blocks))).flat()
}

/** Whether a note ends without punctuation, as somebody's quoted line may, and would run into the next note. */
function lacksStop(note: BlockOf<'text'>['text']): boolean {
  const last = note.at(-1)
  return last !== undefined && 'text' in last && /[\p{L}\p{N})%]$/u.test(last.text)
}

/** Joins all notes into one line of small print. */
function smallPrint(parts: readonly TextPart[]): Block[] {
  const notes = blocksWith('note', parts).flatMap((block) => (block.kind === 'text' ? [block.text] : []))
  const gapAfter = (note: Text): string => (lacksStop(note) ? '. ' : ' ')
  const line = notes.flatMap((note, at) => spans(...note, at < notes.length - 1 && gapAfter(note)))
  return line.length > 0 ? [{ kind: 'text', text: line, small: true }] : []
}

/** A button that wants a place in the main row. */
interface Claim {
  readonly button: Button
  readonly rank: Rank
  readonly isKept: boolean
}

/** Lists the parts' buttons, the most important first. If two parts have a button with the same label or call, the higher rank wins. */
function claimsOf(parts: readonly ButtonPart[]): Claim[] {
  const keptFirst = parts.toSorted((a, b) => Number(b.isKept ?? false) - Number(a.isKept ?? false))
  const byPriority = BY_PRIORITY.flatMap((rank) => keptFirst.filter((part) => part.rank === rank))
  const offers = byPriority.flatMap((part) => part.buttons.map((button) => ({ button, part })))
  const distinct = offers.filter(({ button, part }, at) => {
    const earlier = offers.slice(0, at)
    const repeatsCall = earlier.some((offer) => offer.button.token === button.token)
    const repeatsLabel = earlier.some((offer) => offer.button.label === button.label && offer.part !== part)
    return !repeatsCall && !repeatsLabel
  })
  return distinct.map(({ button, part: { rank, isKept = false } }) => ({
    button: OF_CHOICES.includes(rank) && !isUndo(button) ? { ...button, isChoice: true } : button,
    rank,
    isKept,
  }))
}

/** Sorts a button by how it's cut. Only `rivals` compete for the room that the others leave. */
function groupOf({ button, rank, isKept }: Claim): 'choices' | 'undo' | 'extra' | 'kept' | 'rivals' {
  if (button.isChoice) return 'choices'
  if (isUndo(button)) return 'undo'
  if (rank === 'extra') return 'extra'
  return isKept ? 'kept' : 'rivals'
}

/**
 * The main row, with all choices and at most `room` other buttons. Undo, Share and the kept ones are never cut. Any other only
 * gets the room that these and a question's answers leave.
 * @param ownCount how many of them are the reply's own. Nothing else may lead to those, so if they don't fit, the row goes on in a menu.
 */
function mainRow(parts: readonly ButtonPart[], room: number, ownCount: number): Block[] {
  const claims = claimsOf(parts)
  const { choices = [], undo = [], extra = [], kept = [], rivals = [] } = Object.groupBy(claims, groupOf)
  const answers = choices.filter(({ rank }) => OF_CHOICES.includes(rank))
  const taken = answers.length + undo.length + kept.length + extra.length
  const needsMenuAnyway = ownCount + extra.length > room
  const roomForRivals = needsMenuAnyway ? Infinity : Math.max(0, room - taken)
  const wanted = [...undo, ...kept, ...rivals.slice(0, roomForRivals), ...extra]
  const inMenu = wanted.length > room ? wanted.slice(room - 1) : []
  const fitting = wanted.filter((claim) => !inMenu.includes(claim))
  const inRow = claims.filter((claim) => choices.includes(claim) || fitting.includes(claim))
  const fromTheLeft = FROM_THE_LEFT.flatMap((rank) => inRow.filter((each) => each.rank === rank))
  const buttonOf = ({ button }: Claim): Button => button
  return [...buttons(fromTheLeft.map(buttonOf)), ...menu(MORE, inMenu.map(buttonOf))]
}

function keepButtons(blocks: readonly Block[], isKept: (button: Button) => boolean): Block[] {
  return blocks.flatMap((block) => mapButtons(block, (button) => (isKept(button) ? button : undefined)))
}

/** Drops every button whose call an earlier button already makes. */
function withoutRepeats(blocks: readonly Block[]): Block[] {
  const offered = new Set<string>()
  return keepButtons(blocks, ({ token }) => !offered.has(token) && Boolean(offered.add(token)))
}

/**
 * Ranks a reply's own rows of buttons. A refusal's are its answers. Otherwise the first row has the usual buttons, and a second one has
 * choices, such as the terms that may have been meant. So has a row under a plain list.
 */
function ownButtons(reply: Draft, words: readonly Block[], rows: readonly BlockOf<'buttons'>[]): ButtonPart[] {
  const first = rows.find((row) => !row.menu)
  const last = words.at(-1)
  const endsInList = last?.kind === 'list' && !hasRows(last)
  return rows.map((row): ButtonPart => {
    if (row.menu) return { rank: 'usual', buttons: row.buttons, menu: row.menu === MORE ? undefined : row.menu }
    if (asksBack(reply)) return { rank: 'answer', buttons: row.buttons }
    return { rank: 'usual', buttons: row === first && !endsInList ? row.buttons : asChoices(row.buttons) }
  })
}

/** Merges a reply's own blocks with the parts that were added to it: texts, small print, buttons, menus, and last any asides. */
function arrange(reply: Draft): Block[] {
  const { words, rows } = splitRows(reply.blocks)
  const role = asksBack(reply) ? 'question' : 'answer'
  const own = ownButtons(reply, words, rows)
  const parts = [...own, ...partsOfReply({ ...reply, blocks: words }, role, 'usual')]
  const ownCount = own
    .flatMap((part) => (part.menu || part.rank === 'answer' ? [] : part.buttons))
    .filter(({ isChoice }) => !isChoice).length
  const texts = parts.filter(isText)
  const { row = [], menus = [] } = Object.groupBy(parts.filter(isButtons), (part) => (part.menu ? 'menus' : 'row'))
  return withoutRepeats([
    ...orderedWords(texts),
    ...smallPrint(texts),
    ...mainRow(row, reply.look === 'card' ? MOST_ON_CARD : MOST_BUTTONS, ownCount),
    ...menus.flatMap((part) => menu(part.menu ?? '', part.buttons)),
    ...blocksWith('aside', texts),
  ])
}

/** Returns the reply with all of its parts in its blocks. The result may get more parts, and be laid out again. */
export function layOut<R extends Draft>(reply: R): R {
  const { parts: _, ...rest }: Draft = reply
  return { ...rest, blocks: arrange(reply) } as Draft as R
}

/** The buttons that a reply shows once it's laid out. */
export const buttonsOf = (reply: Draft): Button[] => (reply.parts ? arrange(reply) : reply.blocks).flatMap(buttonsIn)

/** Whether it asks something that has answers to press. */
export const hasQuestion = (reply: Draft): boolean =>
  (asksBack(reply) && reply.blocks.some(isRow)) ||
  (reply.parts ?? []).some((part) => isButtons(part) && part.rank === 'answer' && part.buttons.length > 0)

/** Every button that a reply may show, without laying it out. */
export const offeredButtons = ({ blocks, parts = [] }: Draft): Button[] => [
  ...blocks.flatMap(buttonsIn),
  ...parts.flatMap((part) => (isButtons(part) ? part.buttons : part.blocks.flatMap(buttonsIn))),
]

/** Lays out a reply without some of its buttons, or without any. */
export function withoutButtons(reply: Reply, isDropped: (button: Button) => boolean = () => true): Reply {
  const whole = layOut(reply)
  return { ...whole, blocks: keepButtons(whole.blocks, (button) => !isDropped(button)) }
}

/** Nobody scrolls through more. A platform may split it into several menus. */
const MOST_IN_MENU = 100

export interface ShownRow {
  readonly text: Text
  readonly note: Text
  readonly buttons: readonly Button[]
}

/** Whether it's a list that `rows` made, which is drawn without bullets. */
export const hasRows = (block: Block): boolean => block.kind === 'list' && block.notes !== undefined

export function rowsOf({ items, notes, buttons = [] }: BlockOf<'list'>): ShownRow[] {
  const byItem = Map.groupBy(buttons, ({ item }) => item)
  return items.map((text, at) => ({ text, note: notes?.[at] ?? [], buttons: byItem.get(at) ?? [] }))
}

/** A list's items, each with its small print in the same line. */
export const linesOf = (block: BlockOf<'list'>): Text[] =>
  rowsOf(block).map(({ text, note }) => (note.length > 0 ? [...text, plain(' · '), ...note] : text))

const wordsOf = (text: Text): string => text.map(wordsOfSpan).join('')

function wordsOfSpan(span: Span): string {
  if ('text' in span) return span.text
  return 'name' in span ? span.name : ''
}

/** Turns rows into a list with bullets, and their buttons into a menu whose choices name their rows. */
function foldRows(block: Block): Block[] {
  if (block.kind !== 'list' || !hasRows(block)) return [block]
  const choices = rowsOf(block).flatMap(({ text, buttons }) =>
    buttons.map(({ label, token }) => ({ label: `${label}: ${wordsOf(text).replaceAll('\n', ' ')}`, token })),
  )
  const label = choices.length > MOST_IN_MENU ? `Pick one of the first ${MOST_IN_MENU}` : 'Pick one'
  return [list(linesOf(block)), ...menu(label, choices.slice(0, MOST_IN_MENU))]
}

/** Buttons under the last row would look like a part of the reply's own, so a divider goes between them. */
const withDividers = (blocks: readonly Block[]): Block[] =>
  blocks.flatMap((block, at) => {
    const under = block.kind === 'list' ? (rowsOf(block).at(-1)?.buttons ?? []) : []
    return under.length > 1 && blocks[at + 1]?.kind === 'buttons' ? [block, divider] : [block]
  })

/**
 * Draws blocks as messages. If a list with rows doesn't fit into one, it first drops the dividers, and then folds the rows into bullets
 * and a menu. So a row is never parted from its buttons.
 */
export function fitRows<Message>(blocks: readonly Block[], draw: (blocks: readonly Block[]) => Message[]): Message[] {
  const messages = draw(withDividers(blocks))
  if (messages.length <= 1 || !blocks.some(hasRows)) return messages
  const undivided = draw(blocks)
  return undivided.length > 1 ? draw(blocks.flatMap(foldRows)) : undivided
}
