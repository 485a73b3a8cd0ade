// Renders one block of a reply as Block Kit blocks, each within Slack's limits.
//
// Text becomes rich text, whose elements are literal: nothing in them can turn into a mention or formatting, so nothing is escaped.

import type { types } from '@slack/bolt'
import { hasRows, rowsOf, type ShownRow } from '../../../src/core/replies/layout.ts'
import { withLinks, withoutLinks } from '../../../src/core/replies/links.ts'
import {
  alignedTable,
  chartTable,
  groupBySize,
  plainBlock,
  plainTime,
  splitSpans,
  splitText,
  tableWidth,
} from '../../../src/core/replies/plain-text.ts'
import {
  type BlockOf,
  type Button,
  type ChartData,
  type Field,
  insteadOf,
  plain,
  type Renderer,
  renderBlock,
  renderSpan,
  type Span,
  type SpanRenderer,
  type Text,
} from '../../../src/core/reply.ts'
import { cut } from '../../../src/lib/format/text.ts'
import { LIMITS } from './limits.ts'

/** @slack/types doesn't have the native chart yet. */
interface ChartBlock {
  readonly type: 'data_visualization'
  readonly title: string
  readonly chart: {
    readonly type: 'bar' | 'line'
    readonly series: readonly {
      readonly name: string
      readonly data: readonly { readonly label: string; readonly value: number }[]
    }[]
    readonly axis_config: { readonly categories: readonly string[]; readonly y_label: string }
  }
}
export type SlackBlock = types.KnownBlock | ChartBlock
export type Surface = keyof typeof LIMITS.blocks
export interface RenderOptions {
  readonly surface?: Surface
  /** False if Slack has refused its own charts or tables: text takes their place. */
  readonly drawn?: boolean
  /** The thread that the buttons name in their ids. */
  readonly thread?: string | undefined
}

type Inline = types.RichTextElement
const richRenderer: SpanRenderer<Inline> = {
  plain: ({ text }) => ({ type: 'text', text }),
  bold: ({ text }) => ({ type: 'text', text, style: { bold: true } }),
  code: ({ text }) => ({ type: 'text', text, style: { code: true } }),
  link: ({ text, url }) => ({ type: 'link', url, text }),
  time: ({ at }) => ({
    type: 'date',
    timestamp: Math.floor(at / 1000),
    format: DATE_FORMAT,
    fallback: plainTime(at),
  }),
  person: ({ name, pings }) =>
    pings ? { type: 'user', user_id: pings } : { type: 'text', text: name, style: { bold: true } },
}

/** About how many characters a time takes. */
const TIME_SIZE = 24
const spanSize = (span: Span): number => wordsOf(span)?.length ?? TIME_SIZE
const textSize = (text: Text): number => text.reduce((sum, span) => sum + spanSize(span), 0)
/** Splits a text into pieces that each fit into a section. */
const pieces = (text: Text): Text[] => splitSpans(withLinks(text), LIMITS.sectionText, spanSize)

/** Renders a text as a section of rich text. An empty one would make Slack refuse the message, so it gets a dash. */
function section(text: Text): types.RichTextSection {
  const shown = text.filter((span) => !('text' in span) || span.text !== '')
  const elements = shown.map((span) => renderSpan(richRenderer, span))
  return { type: 'rich_text_section', elements: elements.length > 0 ? elements : [{ type: 'text', text: '–' }] }
}

const rich = (...elements: types.RichTextBlockElement[]): types.RichTextBlock => ({ type: 'rich_text', elements })
const paragraphs = (text: Text): types.RichTextBlock[] => pieces(text).map((piece) => rich(section(piece)))
const preformatted = (text: string): types.RichTextBlock[] =>
  splitText(text, LIMITS.sectionText).map((piece) =>
    rich({ type: 'rich_text_preformatted', elements: [{ type: 'text', text: piece || ' ' }] }),
  )

/** Whether a link's label has a character that Slack's markup can't escape, so that it's only safe in rich text. */
const wouldBeFormatted = (each: Span): boolean => each.kind === 'link' && /[*_~`\n]/.test(each.text)

/**
 * Renders a text as small print, or as a paragraph if it doesn't fit. A context block takes no rich text. So its words are plain text,
 * which is literal too, and only a link is markup.
 */
function smallPrint(text: Text): SlackBlock[] {
  const elements: (types.PlainTextElement | types.MrkdwnElement)[] = []
  const spans = withLinks(text)
  for (const each of spans) {
    if (each.kind === 'link') {
      elements.push({ type: 'mrkdwn', text: linkMarkup(each), verbatim: true })
      continue
    }
    const before = elements.at(-1)?.type === 'plain_text' ? elements.pop()?.text : ''
    const words = plainBlock({ kind: 'text', text: [each] })
    elements.push({ type: 'plain_text', text: before + words, emoji: false })
  }
  const shown = elements.filter((each) => each.text.trim() !== '')
  if (shown.some((element) => element.text.length > LIMITS.contextText) || spans.some(wouldBeFormatted))
    return paragraphs(text)
  return groupBySize(shown, LIMITS.contextElements).map((group) => ({ type: 'context', elements: group }))
}

/** Action ids of the bot's buttons. render.ts appends their numbers. */
export const BUTTON_ID = /^nines:/

const buttonOf = ({ label, token, isMain }: Button): types.Button => ({
  type: 'button',
  // Numbered in render.ts, over the whole reply: Slack refuses a message with two equal ids.
  action_id: '',
  text: plainLabel(label, LIMITS.buttonText),
  value: token,
  ...(isMain && { style: 'primary' }),
})

const actions = (buttons: readonly Button[]): types.ActionsBlock[] =>
  groupBySize(buttons, LIMITS.buttonsInBlock).map((row) => ({ type: 'actions', elements: row.map(buttonOf) }))

/** A text for a section, which takes no rich text. Undefined if a section would spoil it, or lose a link or a ping. */
function sectionText(text: Text): types.SectionBlock['text'] {
  const spans = withLinks(text)
  const markup = toMrkdwn(spans)
  const needsMarkup = spans.some((span) => span.kind === 'link' || span.kind === 'time' || 'pings' in span)
  if (markup === undefined && needsMarkup) return undefined
  const shown = markup ?? plainBlock({ kind: 'text', text: spans })
  if (shown.trim() === '' || shown.length > LIMITS.sectionText) return undefined
  if (markup) return { type: 'mrkdwn', text: shown, verbatim: true }
  return { type: 'plain_text', text: shown, emoji: false }
}

/** Renders a list's row with its note. A single button stands beside it, which takes a section, and several stand below. */
function rowBlocks({ text, note, buttons }: ShownRow): SlackBlock[] {
  const [only] = buttons
  const beside = buttons.length === 1 && sectionText(text)
  if (only && beside) return [{ type: 'section', text: beside, accessory: buttonOf(only) }, ...smallPrint(note)]
  return [...paragraphs(text), ...smallPrint(note), ...actions(buttons)]
}

/**
 * Renders a list with bullets or numbers. A list that is too long for one block goes on in the next, and so does its numbering. An empty
 * item stays in the list.
 */
function listBlocks({ items, ordered }: BlockOf<'list'>): SlackBlock[] {
  const parts = items.flatMap((item, index) => {
    const split = pieces(item)
    return (split.length > 0 ? split : [[]]).map((piece) => ({ piece, index }))
  })
  return groupBySize(parts, LIMITS.sectionText, ({ piece }) => textSize(piece)).map((group) =>
    rich({
      type: 'rich_text_list',
      style: ordered ? 'ordered' : 'bullet',
      elements: group.map(({ piece }) => section(piece)),
      ...(ordered && group[0]?.index && { offset: group[0].index }),
    }),
  )
}

/**
 * Creates the functions that render each kind of block.
 * @param draws whether it may use Slack's own tables and charts
 */
function createBlockRenderer(draws: boolean): Renderer<readonly SlackBlock[]> {
  const renderer: Renderer<readonly SlackBlock[]> = {
    heading: ({ text }) =>
      splitText(text, LIMITS.header).map((piece) => ({
        type: 'header',
        text: { type: 'plain_text', text: piece, emoji: false },
      })),
    text: ({ text, small }) => (small ? smallPrint(text) : paragraphs(text)),
    divider: () => [{ type: 'divider' }],
    list: (block) => (hasRows(block) ? rowsOf(block).flatMap(rowBlocks) : listBlocks(block)),
    facts({ facts }) {
      const lines = facts.flatMap(({ label, value }) => pieces([{ kind: 'bold', text: `${label}: ` }, ...value]))
      return groupBySize(lines, LIMITS.sectionText, textSize).map((group) => rich(...group.map(section)))
    },
    table(block) {
      if (draws && fitsTable(block)) return [nativeTable(block)]
      return preformatted(tableWidth(block) <= LIMITS.codeColumns ? alignedTable(block) : plainBlock(block))
    },
    formula: ({ text }) => preformatted(text),
    // As one block, its plain text is `alt`, so a screen reader doesn't spell out the drawing.
    figure({ text, alt }) {
      const blocks = [...preformatted(text), ...paragraphs([plain(alt)])]
      return [rich(...blocks.flatMap(({ elements }) => elements))]
    },
    code: ({ text }) => preformatted(text),
    // files.ts has taken out the files and pictures that could be uploaded.
    file: (block) => insteadOf(block).flatMap((standIn) => renderBlock(renderer, standIn)),
    // A graph's words may hold label values.
    picture: ({ alt }) => paragraphs(withoutLinks([plain(alt)])),
    chart(block) {
      const chart = { ...block.chart, labels: numberRepeats(block.chart.labels) }
      const summary = paragraphs([plain(block.alt)])
      if (draws && fitsChart(chart)) return [...summary, nativeChart(chart)]
      const { caption, head, rows } = chartTable(chart)
      const cells = rows.map((row) => row.map((cell) => [plain(cell)]))
      return [...summary, ...renderer.table({ kind: 'table', caption, head, rows: cells })]
    },
    buttons: ({ buttons, menu }) =>
      menu === undefined ? actions(buttons) : [{ type: 'actions', elements: [select(menu, buttons)] }],
    form: ({ title, about, open }) => [...paragraphs([plain(about)]), ...actions([{ label: title, token: open }])],
  }
  return renderer
}

export const drawingRenderer = createBlockRenderer(true)
/** Shows tables and charts as text. */
export const undrawnRenderer = createBlockRenderer(false)

/** A label, cut to `most` characters. */
export const plainLabel = (text: string, most: number): types.PlainTextElement => ({
  type: 'plain_text',
  text: cut(text, most),
})

export const optionOf = ({ label, value, about }: NonNullable<Field['options']>[number]): types.PlainTextOption => ({
  text: plainLabel(label, LIMITS.optionText),
  value,
  ...(about && { description: plainLabel(about, LIMITS.optionText) }),
})

/** A menu in which choosing an option does what pressing the button would do. */
const select = (label: string, buttons: readonly Button[]): types.StaticSelect => ({
  type: 'static_select',
  action_id: '',
  placeholder: plainLabel(label, LIMITS.placeholder),
  options: buttons.slice(0, LIMITS.options).map((button) => optionOf({ ...button, value: button.token })),
})

const fitsTable = ({ head, rows }: BlockOf<'table'>): boolean =>
  head.length <= LIMITS.tableColumns &&
  rows.length < LIMITS.tableRows &&
  rows.flat().reduce((sum, cell) => sum + textSize(cell), head.join('').length) <= LIMITS.tableCharacters

function nativeTable({ head, rows }: BlockOf<'table'>): SlackBlock {
  // An empty cell makes Slack refuse the message.
  const cell = (text: Text): types.RichTextBlock => rich(section(withLinks(text)))
  return {
    type: 'table',
    rows: [
      head.map((each) => cell(each === '' ? [] : [{ kind: 'bold', text: each }])),
      ...rows.map((row) => row.map(cell)),
    ],
    column_settings: head.map(() => ({ is_wrapped: true })),
  } as types.TableBlock
}

/** Numbers repeated labels, as in "May" and "May (2)", since Slack wants exactly one point for each label. */
const numberRepeats = (labels: readonly string[]): string[] =>
  labels.map((label, at) => {
    const before = labels.slice(0, at).filter((each) => each === label).length
    return before === 0 ? label : `${label} (${before + 1})`
  })

const fitsChart = ({ title, labels, series }: ChartData): boolean =>
  title.length <= LIMITS.chartTitle &&
  labels.length <= LIMITS.chartPoints &&
  series.length <= LIMITS.chartSeries &&
  [...labels, ...series.map(({ name }) => name)].every((label) => label.length <= LIMITS.chartLabel)

const nativeChart = ({ title, shape, unit, labels, series }: ChartData): ChartBlock => ({
  type: 'data_visualization',
  title,
  chart: {
    type: shape,
    series: series.map(({ name, values }) => ({
      name,
      data: labels.map((label, at) => ({ label, value: values[at] ?? 0 })),
    })),
    axis_config: { categories: labels, y_label: cut(unit, LIMITS.chartTitle) },
  },
})

const DATE_FORMAT = '{date_short_pretty} {time}'

/** Escapes everything that Slack could read as markup. There's no other way to escape in it, no backslash. */
export const escapeMarkup = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')

/** What Slack could take for formatting, an emoji or a quote. An underscore inside a word is safe. */
const MARKS = /[*~`]|(?<![a-z\d])_|_(?![a-z\d])|:[\w+'-]+:|^\s*>/im

/** Puts a mark around each line's words, as in " *down* ", since marks only work right beside them. */
const wrapInMarks = (mark: string, text: string): string =>
  escapeMarkup(text).replace(/\S(?:.*\S)?/g, (words) => `${mark}${words}${mark}`)

const linkMarkup = ({ text, url }: Extract<Span, { kind: 'link' }>): string =>
  `<${escapeMarkup(url).replaceAll('|', '%7C')}|${escapeMarkup(text)}>`

const markupRenderer: SpanRenderer<string> = {
  plain: ({ text }) => escapeMarkup(text),
  bold: ({ text }) => wrapInMarks('*', text),
  code: ({ text }) => wrapInMarks('`', text),
  link: linkMarkup,
  time: ({ at }) => `<!date^${Math.floor(at / 1000)}^${DATE_FORMAT}|${plainTime(at)}>`,
  person: ({ name, pings }) => (pings ? `<@${pings}>` : wrapInMarks('*', name)),
}

/** A span's words. Undefined for a time, which Slack words by itself. */
function wordsOf(span: Span): string | undefined {
  if ('text' in span) return span.text
  return 'name' in span ? span.name : undefined
}

/**
 * Writes spans as Slack's markup, for the blocks that take no rich text. The markup can't escape its own marks, so this is undefined
 * if Slack would show the text differently than it's meant.
 */
function toMrkdwn(text: Text): string | undefined {
  const breaksLink = text.some((each) => each.kind === 'link' && each.text.includes('\n'))
  if (breaksLink || MARKS.test(text.map((span) => wordsOf(span) ?? ' ').join(''))) return undefined
  const markup = text.map((span) => renderSpan(markupRenderer, span)).join('')
  // A mark inside a word, or beside another, is shown as it is.
  return /[\p{L}\p{N}_*`][*`][\p{L}\p{N}_]|[*`]{2}/u.test(markup) ? undefined : markup
}
