// Renders a reply as Slack messages, modals, forms and the home tab, split where Slack's limits need it.
//
// Everything in render/ is pure. A reply with a sentence and two buttons becomes one message with a rich_text and an actions block.
//
// The top-level `text`, which notifications and screen readers use, is markup, so it's escaped.

import type { types, ViewOutput } from '@slack/bolt'
import { z } from 'zod'
import type { IsSpent } from '../../../src/core/platform/respond.ts'
import { fitRows, hasRows, linesOf, rowsOf } from '../../../src/core/replies/layout.ts'
import { groupedWithin, plainBlock } from '../../../src/core/replies/plain-text.ts'
import {
  type Block,
  type BlockOf,
  buttons,
  type Field,
  insteadOf,
  type Renderer,
  type Reply,
  renderBlock,
  rows,
  type Shown,
} from '../../../src/core/reply.ts'
import { personOf } from '../../../src/lib/format/mentions.ts'
import { cut } from '../../../src/lib/format/text.ts'
import {
  drawingRenderer,
  escapeMarkup,
  optionOf,
  plainLabel,
  type RenderOptions,
  type SlackBlock,
  undrawnRenderer,
} from './blocks.ts'
import { LIMITS } from './limits.ts'

export interface SlackMessage {
  readonly text: string
  readonly blocks: SlackBlock[]
  /** The same blocks with text in place of Slack's own tables and charts; undefined if there are none. */
  readonly undrawn?: SlackBlock[]
}

/** A message and ever plainer forms of it, for when Slack refuses one. */
export const withFallbacks = (message: SlackMessage): readonly [SlackMessage, ...SlackMessage[]] => [
  message,
  ...(message.undrawn ? [{ text: message.text, blocks: message.undrawn }] : []),
  { text: message.text, blocks: [] },
]

interface BlockWithText {
  readonly block: SlackBlock
  readonly text: string
  /** What shows the same as text, if the block is a table or a chart. */
  readonly undrawn?: readonly SlackBlock[]
}

/** The reply as messages that each stay within every limit. Long text is split over several, never cut. */
export function render(reply: Shown, options: RenderOptions = {}): readonly SlackMessage[] {
  const { surface = 'message', drawn = true } = options
  const renderer = drawn && surface === 'message' ? drawingRenderer : undrawnRenderer
  const messages = fitRows(reply.blocks, (blocks) =>
    groupedWithin(
      blocks.flatMap((block) => renderWithPlainText(renderer, block)),
      [LIMITS.messageCharacters, ({ block }) => textOf(block).length + menuSize(block)],
      [LIMITS.blocks[surface], () => 1],
      [LIMITS.tables, ({ block }) => Number(block.type === 'table')],
      [LIMITS.charts, ({ block }) => Number(block.type === 'data_visualization')],
    ),
  )
  const numberButtons = createButtonNumbering(reply.look, options.thread)
  return messages.map((parts) => {
    const texts = parts.map(({ text }) => text).filter(Boolean)
    const blocks = parts.map(({ block }) => numberButtons(block))
    const message = { text: cut(escapeMarkup(texts.join('\n')), LIMITS.text), blocks }
    if (!parts.some(({ undrawn }) => undrawn)) return message
    return { ...message, undrawn: blocks.flatMap((block, at) => parts[at]?.undrawn ?? [block]) }
  })
}

/**
 * Makes a function that gives the buttons of a block their ids, such as "nines:card:0@1700000000.000100". An id carries the look of its
 * message and its thread, for `readAction` to read back.
 */
function createButtonNumbering(look: Shown['look'], thread: string | undefined): (block: SlackBlock) => SlackBlock {
  const prefix = look ? `nines:${look}:` : 'nines:'
  const suffix = thread === undefined ? '' : `@${thread}`
  let count = 0
  const numbered = <Element>(element: Element): Element => ({ ...element, action_id: `${prefix}${count++}${suffix}` })
  return (block) => {
    if (block.type === 'section' && block.accessory) return { ...block, accessory: numbered(block.accessory) }
    return block.type === 'actions' ? { ...block, elements: block.elements.map(numbered) } : block
  }
}

/** The characters in the options of a block's menus, which count towards a message's limit too. */
function menuSize(block: SlackBlock): number {
  if (block.type !== 'actions') return 0
  return textOf(block.elements.flatMap((element) => ('options' in element ? element.options : []))).length
}

/** Renders one block of a reply as Slack blocks, each with plain text for notifications and screen readers. */
function renderWithPlainText(renderer: Renderer<readonly SlackBlock[]>, block: Block): BlockWithText[] {
  if (block.kind === 'file') return insteadOf(block).flatMap((each) => renderWithPlainText(renderer, each))
  // A row's blocks may have markup, so its plain text comes from its spans.
  if (block.kind === 'list' && hasRows(block)) {
    const lines = linesOf(block).map((text) => plainBlock({ kind: 'text', text }))
    return rowsOf(block).flatMap((row, index) =>
      renderBlock(renderer, rows([row])).map((part, at) => ({
        block: part,
        text: at === 0 ? (lines[index] ?? '') : '',
      })),
    )
  }
  const blocks = renderBlock(renderer, block)
  return blocks.map((each, at) => ({
    block: each,
    // `plainBlock` reads better, but only works on a whole block.
    text: blocks.length === 1 ? plainBlock(block) : textOf(each),
    // A table or chart gets a text version, in case Slack refuses it. It comes last, so the blocks before it need none.
    ...((each.type === 'table' || each.type === 'data_visualization') && {
      undrawn: renderBlock(undrawnRenderer, block).slice(at),
    }),
  }))
}

/** A message without the buttons that are spent. */
export function withoutSpentButtons(message: SlackMessage, isSpent: IsSpent): SlackMessage {
  const blocks = message.blocks.flatMap((block): SlackBlock[] => {
    if (block.type === 'section' && block.accessory?.type === 'button') {
      const { accessory: _, ...bare } = block
      return [isSpent(block.accessory.value ?? '') ? bare : block]
    }
    if (block.type !== 'actions') return [block]
    const elements = block.elements.filter((element) => {
      const choices = element.type === 'static_select' ? (element.options ?? []) : [element as types.Button]
      return !choices.some(({ value = '' }) => isSpent(value))
    })
    return elements.length > 0 ? [{ ...block, elements }] : []
  })
  return { text: cut(message.text, LIMITS.updatedText), blocks }
}

const joinWords = (first: string, second: string): string =>
  first && second ? `${first} ${second}` : first || second

/** Collects the text of a Slack block and of everything nested in it, except for buttons. */
export function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(textOf).reduce(joinWords, '')
  if (typeof value !== 'object' || value === null) return ''
  const block = value as { type?: string; text?: unknown; elements?: unknown; rows?: unknown }
  if (block.type === 'actions') return ''
  const blockText = typeof block.text === 'string' ? block.text : textOf(block.text)
  const inner =
    block.type === 'rich_text_section' || block.type === 'rich_text_preformatted'
      ? (block.elements as unknown[]).map(textOf).join('')
      : textOf(block.elements)
  return joinWords(joinWords(blockText, inner), textOf(block.rows))
}

/**
 * A reply inside a modal. `trail` are the tokens of the buttons that led here, this one last. The modal keeps them in its metadata, so that its
 * Back button works after a restart.
 */
export function renderModal(reply: Reply, title: string, trail: readonly string[] = []): types.ModalView {
  const before = trail.at(-2)
  const back = before === undefined ? [] : buttons([{ label: 'Back', token: before }])
  const [page] = render({ blocks: [...reply.blocks, ...back] }, { surface: 'modal' })
  return {
    type: 'modal',
    callback_id: 'nines:reply',
    private_metadata: trail.slice(-LIMITS.trail).join('\n'),
    title: plainLabel(title, LIMITS.modalTitle),
    close: { type: 'plain_text', text: 'Close' },
    blocks: (page?.blocks ?? []) as types.KnownBlock[],
  }
}

export function renderHome(reply: Pick<Reply, 'blocks'>): types.HomeView {
  const [page] = render(reply, { surface: 'home' })
  return { type: 'home', blocks: (page?.blocks ?? []) as types.KnownBlock[] }
}

export const FORM_VIEW = 'nines:form'

const FRAME = {
  type: 'modal',
  callback_id: FORM_VIEW,
  submit: { type: 'plain_text', text: 'Send' },
  close: { type: 'plain_text', text: 'Cancel' },
} as const

const UPLOAD: types.InputBlock = {
  type: 'input',
  block_id: 'upload',
  optional: true,
  label: { type: 'plain_text', text: 'Or upload a file' },
  element: { type: 'file_input', action_id: 'value', max_files: 10 },
}

/** Slack's own picker for a field, with the field's value in it. */
function elementOf({ picks, options: choices = [], value = '', long, placeholder }: Field): types.InputBlockElement {
  const options = choices.map(optionOf)
  const chosen = options.filter((option) => value.split(';').includes(option.value ?? ''))
  const person = personOf(value)
  const hint = placeholder !== undefined && { placeholder: plainLabel(placeholder, LIMITS.placeholder) }
  switch (picks) {
    case 'person':
      return { type: 'users_select', ...(person && { initial_user: person }) }
    case 'date':
      return { type: 'datepicker', ...(value && { initial_date: value }) }
    case 'choice':
      return { type: 'static_select', options, ...hint, ...(chosen[0] && { initial_option: chosen[0] }) }
    case 'ticks':
      return {
        type: options.length > LIMITS.checkboxes ? 'multi_static_select' : 'checkboxes',
        options,
        ...(chosen[0] && { initial_options: chosen }),
      }
    default:
      return { type: 'plain_text_input', multiline: long === true, ...hint, ...(value && { initial_value: value }) }
  }
}

/** Renders a form as a modal. Its metadata has the token of the call that it fills in. */
export function renderForm(form: BlockOf<'form'>, withUpload = false): types.ModalView {
  return {
    ...FRAME,
    private_metadata: form.submit,
    title: plainLabel(form.title, LIMITS.modalTitle),
    blocks: [
      { type: 'section', text: { type: 'plain_text', text: form.about } },
      ...form.fields.map(
        (field): types.InputBlock => ({
          type: 'input',
          block_id: field.name,
          optional: field.optional === true,
          label: plainLabel(field.label, LIMITS.inputLabel),
          element: { ...elementOf(field), action_id: 'value' },
        }),
      ),
      ...(withUpload ? [UPLOAD] : []),
    ],
  }
}

const option = z.object({ value: z.string() })

/** What Slack sends for an input of a form. */
export const inputState = z.object({
  value: z.string().nullish(),
  selected_user: z.string().nullish(),
  selected_date: z.string().nullish(),
  selected_option: option.nullish(),
  selected_options: z.array(option).nullish(),
})

const PROBLEM = 'nines:problem'

/** Fills a form's input with what was entered there before. An upload can't be put back. */
function withEntered(element: types.InputBlockElement, state: unknown): types.InputBlockElement {
  const entered = inputState.parse(state ?? {})
  const values = [entered.selected_option, ...(entered.selected_options ?? [])].map((each) => each?.value)
  const options = 'options' in element ? (element.options as types.PlainTextOption[]) : []
  const chosen = options.filter(({ value }) => values.includes(value))
  const initial = {
    initial_value: entered.value || undefined,
    initial_user: entered.selected_user ?? undefined,
    initial_date: entered.selected_date ?? undefined,
    initial_option: entered.selected_option ? chosen[0] : undefined,
    initial_options: entered.selected_options?.length ? chosen : undefined,
  }
  return { ...element, ...initial } as types.InputBlockElement
}

/** A sent form as it was filled in, below what's wrong with it. It's for a refusal that comes after "Working on it…" has replaced the form. */
export function renderRefused(sent: ViewOutput, problem: string): types.ModalView {
  const blocks = (sent.blocks as types.KnownBlock[])
    .filter(({ block_id }) => block_id !== PROBLEM)
    .map((block) =>
      block.type === 'input'
        ? { ...block, element: withEntered(block.element, sent.state.values[block.block_id ?? '']?.value) }
        : block,
    )
  return {
    ...FRAME,
    private_metadata: sent.private_metadata,
    title: sent.title,
    blocks: [{ type: 'section', block_id: PROBLEM, text: plainLabel(problem, LIMITS.sectionText) }, ...blocks],
  }
}
