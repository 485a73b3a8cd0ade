// Renders a reply as Discord messages (Components V2), split where Discord's limits need it.
//
// Text displays are Markdown, so all text is escaped. Mentions are also turned off for the whole message, in send.ts.

import type { APIComponentInContainer, APIFileComponent, APIMessageTopLevelComponent } from 'discord.js'
import type { Drawable } from '../../src/core/pictures/chart-png.ts'
import type { IsSpent } from '../../src/core/platform/respond.ts'
import { fitRows, hasRows, rowsOf, type ShownRow } from '../../src/core/replies/layout.ts'
import { withLinks } from '../../src/core/replies/links.ts'
import {
  alignedTable,
  cellText,
  groupBySize,
  groupedWithin,
  splitSpans,
  splitText,
  tableWidth,
} from '../../src/core/replies/plain-text.ts'
import {
  type BlockOf,
  type Button,
  bold,
  type Field,
  type Look,
  plain,
  type Renderer,
  renderBlock,
  renderSpan,
  type Shown,
  type SpanRenderer,
  spans,
  type Text,
} from '../../src/core/reply.ts'
import { cut } from '../../src/lib/format/text.ts'
import type { Suggestion } from '../../src/values/kind.ts'
import { LIMITS } from './limits.ts'
import { codeBlock, escapeMarkdown, inlineCode, link } from './markup.ts'

// Component types, from components/reference. They are written out so that rendering doesn't load the SDK.
const ROW = 1
const BUTTON = 2
export const SELECT = 3
const SECTION = 9
export const TEXT = 10
const GALLERY = 12
const FILE = 13
const SEPARATOR = 14
const CONTAINER = 17
const PRIMARY = 1
const SECONDARY = 2
/** The stripe beside a card. */
const ACCENT = 0x2f81f7
/** The id of a question's first component. Those that Discord gives out count from 1, and a message has 40 at most. */
const QUESTION_ID = 100

export interface DiscordMessage {
  readonly components: APIMessageTopLevelComponent[]
  /** Pictures that the components refer to by name. */
  readonly charts: readonly { readonly name: string; readonly chart: Drawable }[]
  readonly files?: readonly BlockOf<'file'>[]
  /** The people who are notified. */
  readonly pings?: readonly string[]
}

/** A message, and the same without its pictures, for when Discord refuses those. They are described beside them anyway. */
export function withFallbacks(message: DiscordMessage): readonly [DiscordMessage, ...DiscordMessage[]] {
  // Without its file a message would say nothing, so `sendReply` renders the reply again.
  if (message.files) return [message]
  const components = message.components.filter(({ type }) => type !== GALLERY)
  return message.charts.length === 0 || components.length === 0 ? [message] : [message, { components, charts: [] }]
}

const span: SpanRenderer<string> = {
  plain: ({ text }) => escapeMarkdown(text),
  bold: ({ text }) => (text.trim() === '' ? text : `**${escapeMarkdown(text)}**`),
  code: ({ text }) => inlineCode(text),
  link: ({ text, url }) => link(text, url),
  time: ({ at }) => `<t:${Math.floor(at / 1000)}:f>`,
  person: ({ name, pings }) => (pings ? `<@${pings}>` : `**${escapeMarkdown(name)}**`),
}

const inline = (text: Text): string => text.map((each) => renderSpan(span, each)).join('')
/** Leaves room for the marks around a text. */
const MAX_TEXT = LIMITS.characters - 100
/**
 * Renders a text as Markdown, in pieces that each fit into a message. The first begins with `before`, such as "- ", even if there is no
 * text.
 */
function toMarkdownPieces(unlinked: Text, before = ''): string[] {
  const text = withLinks(unlinked)
  const whole = before + inline(text)
  if (whole.length <= MAX_TEXT) return [whole]
  const split = splitSpans(text, MAX_TEXT - before.length, (each) => renderSpan(span, each).length)
  return split.map((piece, at) => (at === 0 ? before : '') + inline(piece))
}

/** Replaces a text's line breaks by spaces, because Discord's small print ends with its line. */
const inOneLine = (text: Text): Text =>
  text.map((each) => ('text' in each ? { ...each, text: each.text.replaceAll('\n', ' ') } : each))

/** A component of a message, with the upload that it refers to. */
interface Part {
  readonly component: APIMessageTopLevelComponent
  readonly chart?: DiscordMessage['charts'][number]
  readonly file?: BlockOf<'file'>
}

/** Makes a text component of each text that isn't blank. */
const textDisplays = (texts: readonly string[]): Part[] =>
  texts.filter((content) => content.trim() !== '').map((content) => ({ component: { type: TEXT, content } }))

const codeBlocks = (text: string): Part[] =>
  textDisplays(splitText(text, MAX_TEXT, (piece) => codeBlock(piece).length).map(codeBlock))

const buttonOf = ({ label, token, isMain }: Button) =>
  ({
    type: BUTTON,
    style: isMain ? PRIMARY : SECONDARY,
    label: cut(label, LIMITS.buttonLabel),
    custom_id: token,
  }) as const

const buttonRow = (buttons: readonly Button[]): Part => ({
  component: { type: ROW, components: buttons.map(buttonOf) },
})

const smallPrint = (text: Text): string[] => toMarkdownPieces(inOneLine(text), '-# ')

/** Renders a list's row with its note. A single button stands beside it, which takes a section, and several stand below. */
function rowParts({ text, note, buttons }: ShownRow): Part[] {
  const parts = linesToDisplays([...toMarkdownPieces(text), ...(note.length > 0 ? smallPrint(note) : [])])
  const [only] = buttons
  const last = parts.at(-1)?.component
  if (only && buttons.length === 1 && last?.type === TEXT)
    return parts.with(-1, { component: { type: SECTION, components: [last], accessory: buttonOf(only) } })
  return [...parts, ...groupBySize(buttons, LIMITS.buttonsInRow).map(buttonRow)]
}

/** Renders buttons as a menu, in which choosing an option does what pressing its button would. */
function menuOf(label: string, buttons: readonly Button[], id: string): Part {
  const options = buttons.map((button) => optionOf({ ...button, value: button.token }))
  // The id only has to differ from others in the message: what is chosen tells all.
  const select = { type: SELECT, custom_id: id, placeholder: label, options, min_values: 1, max_values: 1 } as const
  return { component: { type: ROW, components: [select] } }
}

/** Renders a picture as a component that refers to its upload by name. */
function gallery(name: string, chart: Drawable, alt: string): Part {
  const items = [{ media: { url: `attachment://${name}` }, description: cut(alt, LIMITS.mediaDescription) }]
  return { component: { type: GALLERY, items }, chart: { name, chart } }
}

/**
 * Creates the functions that render each kind of block, for one reply.
 * @param counts give each picture, and each menu, of a reply its own number
 */
const createRenderer = (counts: { charts: number; menus: number }): Renderer<readonly Part[]> => ({
  heading: ({ text }) => textDisplays(toMarkdownPieces([plain(text)], '### ')),
  text: ({ text, small }) => textDisplays(small ? smallPrint(text) : toMarkdownPieces(text)),
  divider: () => [{ component: { type: SEPARATOR } }],
  list: (block) =>
    hasRows(block)
      ? rowsOf(block).flatMap(rowParts)
      : linesToDisplays(
          block.items.flatMap((item, at) => toMarkdownPieces(item, block.ordered ? `${at + 1}. ` : '- ')),
        ),
  facts: ({ facts }) =>
    linesToDisplays(facts.flatMap(({ label, value }) => toMarkdownPieces([bold(`${label}:`), plain(' '), ...value]))),
  table: (block) => (tableWidth(block) <= LIMITS.codeColumns ? codeBlocks(alignedTable(block)) : rowsAsList(block)),
  formula: ({ text }) => codeBlocks(text),
  figure: ({ text, alt }) => [...codeBlocks(text), ...textDisplays(toMarkdownPieces([plain(alt)]))],
  code: ({ text }) => codeBlocks(text),
  file(file) {
    // Discord changes other characters in the name of an upload, and then the component wouldn't find it.
    const name = file.name.replace(/[^\w.-]+/g, '-')
    return [{ component: { type: FILE, file: { url: `attachment://${name}` } }, file: { ...file, name } }]
  },
  chart: ({ chart, alt }) => [
    ...textDisplays(toMarkdownPieces([plain(alt)])),
    gallery(`chart-${++counts.charts}.png`, chart, alt),
  ],
  picture: ({ overview, alt }) => [gallery(`chart-${++counts.charts}.png`, overview, alt)],
  buttons: ({ buttons, menu }) =>
    menu === undefined
      ? groupBySize(buttons, LIMITS.buttonsInRow).map(buttonRow)
      : groupBySize(buttons, LIMITS.options).map((options, at) =>
          menuOf(at === 0 ? menu : `${menu} (more)`, options, `menu-${++counts.menus}`),
        ),
  form: ({ title, about, open }) => [
    ...textDisplays(toMarkdownPieces([plain(about)])),
    buttonRow([{ label: title, token: open }]),
  ],
})

export const optionOf = ({ label, value, about }: NonNullable<Field['options']>[number]) => ({
  label: cut(label, LIMITS.optionText),
  value,
  ...(about && { description: cut(about, LIMITS.optionText) }),
})

/** Joins lines into as few text displays as possible. */
const linesToDisplays = (lines: readonly string[]): Part[] =>
  textDisplays(groupBySize(lines, MAX_TEXT + 1, (line) => line.length + 1).map((group) => group.join('\n')))

/** Cells that are longer than this on average run into each other on one line. */
const MOST_IN_SHARED_LINE = 30

/**
 * A table too wide for a code block: each row is an item that begins with its first cell and names its other columns.
 * If it compares things in sentences, each of those columns is a nested item.
 */
function rowsAsList({ head: [corner, ...names], rows }: BlockOf<'table'>): Part[] {
  const values = rows.flatMap((row) => row.slice(1).map(cellText))
  const hasSentences = names.length > 1 && values.join('').length > MOST_IN_SHARED_LINE * values.length
  return linesToDisplays(
    rows.flatMap(([first = [], ...cells]) => {
      const named = cells.map((cell, at) => [
        hasSentences ? bold(names[at] ?? '') : plain(` · ${names[at] ?? ''}`),
        plain(': '),
        ...(cell.length > 0 ? cell : [plain('–')]),
      ])
      // In bold, an address that stood as code would become a link.
      const label = first.some(({ kind }) => kind === 'code') ? first : [bold(cellText(first))]
      const lead = spans(corner ? `${corner}: ` : '', ...label)
      return hasSentences
        ? [...toMarkdownPieces(lead, '- '), ...named.flatMap((cell) => toMarkdownPieces(cell, '  - '))]
        : toMarkdownPieces([...lead, ...named.flat()], '- ')
    }),
  )
}

function charactersOf({ component }: Part): number {
  if (component.type === SECTION) return component.components.reduce((sum, { content }) => sum + content.length, 0)
  return component.type === TEXT ? component.content.length : 0
}

/** How many components a part counts as towards Discord's limit, with its nested ones. */
function componentCount({ component }: Part): number {
  if (component.type === ROW) return 1 + component.components.length
  if (component.type === SECTION) return 2 + component.components.length
  return component.type === TEXT || component.type === SEPARATOR ? 1 : 2
}

/** Marks a message so that `lookOf` can recognise it: a card gets a container with a stripe, and a question gets a special id. */
function withLook(components: APIMessageTopLevelComponent[], look: Look | undefined): APIMessageTopLevelComponent[] {
  if (look === 'card')
    return [{ type: CONTAINER, accent_color: ACCENT, components: components as APIComponentInContainer[] }]
  if (look !== 'question') return components
  return components.map((component, at) => (at === 0 ? { ...component, id: QUESTION_ID } : component))
}

/** What one of our messages is, by its components as Discord sends them back. */
export function lookOf([first]: readonly APIMessageTopLevelComponent[]): Look | undefined {
  if (first?.type === CONTAINER) return 'card'
  return first?.id === QUESTION_ID ? 'question' : undefined
}

/**
 * What an edit has to send in order to keep a message's file. An upload comes back as an address. An edit has to refer to it by its name
 * again, and list its id, or it's deleted.
 */
function keptFile({ file: { url, attachment_id: id } }: APIFileComponent) {
  const filename = URL.parse(url)?.pathname.split('/').at(-1)
  if (!id || !filename) return undefined
  return {
    component: { type: FILE, file: { url: `attachment://${filename}` } } as const,
    attachment: { id, filename },
  }
}

/** What can be sent again as it came. */
const EDITABLE: readonly number[] = [TEXT, SECTION, SEPARATOR, ROW]

interface EditedMessage {
  readonly components: APIMessageTopLevelComponent[]
  readonly attachments: { readonly id: string; readonly filename: string }[]
}

/**
 * Removes the buttons that are used up from one component. A section whose button is spent becomes its text, and a row goes with its last
 * button.
 */
function withoutSpent(component: APIMessageTopLevelComponent, isSpent: IsSpent): APIMessageTopLevelComponent[] {
  if (component.type === SECTION) {
    const { accessory } = component
    return 'custom_id' in accessory && isSpent(accessory.custom_id) ? component.components : [component]
  }
  if (component.type !== ROW) return [component]
  const controls = component.components.filter((control) => {
    if ('options' in control) return !control.options.some(({ value }) => isSpent(value))
    return !('custom_id' in control && isSpent(control.custom_id))
  })
  return controls.length > 0 ? [{ ...component, components: controls }] : []
}

/** A message without the buttons that are spent. Undefined if that can't be sent. */
export function withoutSpentButtons(
  components: readonly APIMessageTopLevelComponent[],
  isSpent: IsSpent,
): EditedMessage | undefined {
  const edited: EditedMessage = { components: [], attachments: [] }
  for (const component of components.flatMap((each) => withoutSpent(each, isSpent))) {
    const file = component.type === FILE ? keptFile(component) : undefined
    if (!file && !EDITABLE.includes(component.type)) return undefined
    edited.components.push(file?.component ?? component)
    if (file) edited.attachments.push(file.attachment)
  }
  return edited
}

/** The reply as messages that each stay within every limit. Long text is split over several, never cut. */
export const render = ({ blocks, look }: Shown): readonly DiscordMessage[] =>
  fitRows(blocks, (fitted) => toMessages(fitted, look))

/** Renders the blocks, and groups their components into as many messages as Discord's limits need. */
function toMessages(blocks: Shown['blocks'], look: Look | undefined): DiscordMessage[] {
  const renderer = createRenderer({ charts: 0, menus: 0 })
  const parts = blocks.flatMap((block) => renderBlock(renderer, block))
  const pings = blocks.flatMap(peoplePingedBy)
  // A card's container is a component too.
  const mostComponents = LIMITS.components - (look === 'card' ? 1 : 0)
  return groupedWithin(parts, [LIMITS.characters, charactersOf], [mostComponents, componentCount]).map((group) => {
    const components = group.map(({ component }) => component)
    const files = group.flatMap(({ file }) => file ?? [])
    return {
      components: withLook(components, look),
      charts: group.flatMap(({ chart }) => chart ?? []),
      ...(files.length > 0 && { files }),
      ...(pings.length > 0 && { pings }),
    }
  })
}

/** The ids of the people whom a text or a list notifies. */
function peoplePingedBy(block: Shown['blocks'][number]): string[] {
  if (block.kind !== 'text' && block.kind !== 'list') return []
  const text = block.kind === 'text' ? block.text : block.items.flat()
  return text.flatMap((each) => (each.kind === 'person' && each.pings) || [])
}

/** Suggestions for autocompletion. Too long a value is left out: cut, it would be another value. */
export const choices = (found: readonly Suggestion[]): { name: string; value: string }[] =>
  found
    .filter(({ value }) => value.length <= LIMITS.choiceName)
    .slice(0, LIMITS.choices)
    .map(({ label, value }) => ({ name: cut(label, LIMITS.choiceName), value }))
