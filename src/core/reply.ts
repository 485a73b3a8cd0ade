// The reply document: what a command answers, before any platform has drawn it.
//
// A closed union of blocks and spans, so that a renderer which forgets a kind does not compile, and so that text from
// people is data all the way: there is no markup in a span that could turn into a mention or into formatting.

import type { Strangers } from './access/viewer.ts'
import type { Call } from './call.ts'
import type { AnswerType } from './known-names.ts'
import type { OutageGraph } from './pictures/outage-graph.ts'
import type { Overview } from './pictures/overview.ts'
import type { Thread } from './thread.ts'

/**
 * A piece of running text. `time` is an instant in epoch milliseconds; `person` is shown by name, and only a reminder `pings` their id.
 * A link whose address `hasNames` is kept from a language model.
 */
interface Spans {
  plain: { readonly text: string }
  bold: { readonly text: string }
  code: { readonly text: string }
  link: { readonly text: string; readonly url: string; readonly hasNames?: true }
  time: { readonly at: number }
  person: { readonly name: string; readonly pings?: string }
}

type SpanOf<K extends keyof Spans> = { readonly [P in K]: { readonly kind: P } & Spans[P] }[K]
export type Span = SpanOf<keyof Spans>
export type Text = readonly Span[]

/** A button is a saved call: `token` is all that is needed to answer it, on any replica, after any restart. */
export interface Button {
  readonly label: string
  readonly token: string
  /** What it does, for where there is room beside the label: in a menu. */
  readonly about?: string
  /** It stands out in colour. Set it with `main`. */
  readonly isMain?: true
  /** It answers a question or picks an item, so it doesn't count towards a reply's three. Set it with `asChoices`. */
  readonly isChoice?: true
}

/** One thing among several, such as an action or an incident. `rows` makes a block of them. */
export interface Row {
  readonly text: Text
  /** A line of small print under the text. */
  readonly note?: Maybe<Text>
  /**
   * One button stands beside the text. Several stand under it, and take more room. Rows may repeat a label, such as
   * "Done". Nobody can press that by typing it then.
   */
  readonly buttons?: readonly Maybe<Button>[]
}

export interface Field {
  readonly name: string
  readonly label: string
  readonly placeholder?: string
  readonly value?: string
  readonly long?: true
  /** It may be left empty. */
  readonly optional?: true
  /**
   * The platform's own picker, in place of a text. Values are text all the same:
   * - `person`: a mention. A `value` that is a typed name is shown as text.
   * - `date`: 2026-11-27. Where there's no picker, it's whatever was typed.
   * - `choice`: the value of one of `options`.
   * - `ticks`: the values of several of them, separated by ";".
   */
  readonly picks?: 'person' | 'date' | 'choice' | 'ticks'
  /** At most 25, with labels and values of at most 75 characters. Up to 10 ticks are shown at once. */
  readonly options?: readonly { readonly label: string; readonly value: string; readonly about?: string }[]
}

/** What a chart shows. Values share one unit; `labels` name the points of the x axis, one for each value of a series. */
export interface ChartData {
  readonly title: string
  readonly shape: 'bar' | 'line'
  readonly unit: string
  readonly labels: readonly string[]
  readonly series: readonly { readonly name: string; readonly values: readonly number[] }[]
  /** The same line exactly, for a picture: it drops to `value` at `at`, which runs from 0 to 1 along the evenly spread `axis`. */
  readonly stepped?: {
    readonly axis: readonly string[]
    readonly start: number
    readonly steps: readonly { readonly at: number; readonly value: number; readonly label: string }[]
  }
}

interface Blocks {
  heading: { readonly text: string }
  /** With `small`, it's small print. The layout joins all of that into one line above the buttons, except on a card. */
  text: { readonly text: Text; readonly small?: true }
  /** Only `rows` sets `notes`, with one for each item, and `buttons`, each with the index of its item. */
  list: {
    readonly items: readonly Text[]
    readonly ordered?: true
    readonly notes?: readonly Text[]
    readonly buttons?: readonly (Button & { readonly item: number })[]
  }
  /** A line across the message, above another matter. */
  divider: Record<never, never>
  facts: { readonly facts: readonly { readonly label: string; readonly value: Text }[] }
  /** `caption` says what the table is, for those who hear it read. */
  table: { readonly caption: string; readonly head: readonly string[]; readonly rows: readonly (readonly Text[])[] }
  /** A worked formula or a text diagram. It's shown in a monospace font, with its line breaks. */
  formula: { readonly text: string }
  /** A drawing in a monospace font. `alt` says the same in words: under it, or instead of it in plain text. */
  figure: { readonly text: string; readonly alt: string }
  /** Verbatim text that somebody copies. */
  code: { readonly text: string }
  /** A text file to download. `instead` is shown if it can't be uploaded; by default that's its text as code. */
  file: { readonly name: string; readonly text: string; readonly instead?: readonly Block[] }
  /** `alt` states the finding in a sentence. */
  chart: { readonly chart: ChartData; readonly alt: string }
  /** A PNG of this name, of a period or of an outage. `alt` says the same in words, for a screen reader and for where no picture can be shown. */
  picture: { readonly name: string; readonly overview: Overview | OutageGraph; readonly alt: string }
  /** With `menu`, the buttons are shown as a drop-down list with that label. */
  buttons: { readonly buttons: readonly Button[]; readonly menu?: string }
  /**
   * A form. Its fields' texts are added to the `submit` call. `open` is a button that shows the form, for when it can't
   * open at once.
   */
  form: {
    readonly title: string
    readonly about: string
    readonly fields: readonly Field[]
    /** It also has a field for uploading a file, if the platform offers one. */
    readonly takesFile?: true
    readonly submit: string
    readonly open: string
  }
}

export type BlockOf<K extends keyof Blocks> = { readonly [P in K]: { readonly kind: P } & Blocks[P] }[K]
export type Block = BlockOf<keyof Blocks>

/**
 * - `premise`: what the answer supposes, as a question. It opens the first line.
 * - `answer`: what was asked for.
 * - `caveat`: something that changes the answer, such as a number that wasn't used. No shortening drops it.
 * - `change`: what was stored.
 * - `bookkeeping`: what was stored unasked. It's left out beside an answer, so a button has to tell of it too.
 * - `question`: a question back, and what goes with it.
 * - `note`: small print, such as a source.
 * - `aside`: another matter, which keeps its own buttons.
 */
export type Role = 'premise' | 'answer' | 'caveat' | 'change' | 'bookkeeping' | 'question' | 'note' | 'aside'

/**
 * Where a button stands in the row, from left to right.
 * - `retry` and `answer`: it tries again, or answers the question back, and is never cut.
 * - `first` and `last`: it takes the place of a usual one.
 * - `spare`: it only gets the room that is left.
 * - `extra`: like Share, it stands at the right, and is never cut.
 */
export type Rank = 'retry' | 'answer' | 'first' | 'usual' | 'spare' | 'last' | 'extra'

export interface TextPart {
  readonly role: Role
  readonly blocks: readonly Block[]
}

export interface ButtonPart {
  readonly rank: Rank
  readonly buttons: readonly Button[]
  /** Nothing else leads to them, so without room they go into the menu **More**. */
  readonly isKept?: true
  /** They're shown as a drop-down list with this label. */
  readonly menu?: string | undefined
}

export type Part = TextPart | ButtonPart

/** A reply as data. Each command declares its answers as a schema, and these are the fields that the bot itself reads or adds. */
export interface Answer {
  readonly type: AnswerType
  /** A refusal's reason, its sentence, and a line that works. */
  readonly code?: string | undefined
  readonly message?: string | undefined
  readonly example?: string | undefined
  /** The answer in a language model's words. */
  readonly words?: string | undefined
  readonly documents?: readonly object[] | number | undefined
  /** The facts of a review that has no incident yet. */
  readonly facts?: object | undefined
  /** Its figures are those of a what-if. */
  readonly hypothetical?: boolean | undefined
}

/** What a subcommand returns. Most replies only have `blocks` and `answer`. */
export interface Reply<A extends Answer = Answer> {
  // What is shown

  /** What people read. */
  readonly blocks: readonly Block[]
  /** The same as data, for JSON output and other programs. */
  readonly answer: A
  /** Caveats, notes and buttons that were added on the way. The layout merges them into `blocks`. */
  readonly parts?: readonly Part[] | undefined
  /** A chat draws a card apart from other messages, and replaces a question by its outcome. */
  readonly look?: Look

  // Who sees it

  /** Only the asker sees it, and can't share it. */
  readonly private?: true
  /** It tells of a change to what the team shares, so the channel sees it however it was asked for. */
  readonly public?: true
  /** It needs more than the channel's own, and these read along. Only run/outsiders.ts sets this. */
  readonly keptFrom?: Strangers | undefined
  /** A shorter call that gives the same reply, for when the original wouldn't fit a button. */
  readonly again?: Call

  // What has changed

  /** The fields of the thread that change with this reply. */
  readonly thread?: Thread
  /** The value that it asks for, if people may type that. */
  readonly asksFor?: { readonly call: Call; readonly option: string }
  /** What its **Yes** does, so that a reply with a second question can have one **Yes** for both. */
  readonly waitsFor?: Call

  // For the language model

  /** The model's words in it, as its thread keeps them: people are still mentions, and unchecked figures are taken out. */
  readonly remembered?: string
}

export type Look = 'card' | 'question'
/** All that a renderer needs. */
export type Shown = Pick<Reply, 'blocks' | 'look'>

export type Renderer<Out> = { readonly [K in keyof Blocks]: (block: BlockOf<K>) => Out }
export type SpanRenderer<Out> = { readonly [K in keyof Spans]: (span: SpanOf<K>) => Out }

export function renderBlock<Out, K extends keyof Blocks>(renderer: Renderer<Out>, block: BlockOf<K>): Out {
  return renderer[block.kind](block)
}

export function renderSpan<Out, K extends keyof Spans>(renderer: SpanRenderer<Out>, span: SpanOf<K>): Out {
  return renderer[span.kind](span)
}

export const plain = (text: string): SpanOf<'plain'> => ({ kind: 'plain', text })
export const bold = (text: string): SpanOf<'bold'> => ({ kind: 'bold', text })
export const code = (text: string): SpanOf<'code'> => ({ kind: 'code', text })
export const link = (text: string, url: string): SpanOf<'link'> => ({ kind: 'link', text, url })
export const person = (name: string): SpanOf<'person'> => ({ kind: 'person', name })

export const heading = (text: string): Block => ({ kind: 'heading', text })
export const list = (items: readonly Text[], ordered?: true): Block =>
  ordered ? { kind: 'list', items, ordered } : { kind: 'list', items }

/**
 * A list without bullets, whose rows may have buttons and small print. The layout never cuts these buttons, and they take
 * no room from the reply's three.
 *
 * Ten rows with one button each fit into a message on every platform, or six with three. If the reply doesn't fit into
 * one message, its rows become a list with bullets, and their first 100 buttons a menu. No text is cut, so a long list
 * still needs pages.
 */
export function rows(all: readonly Row[]): Block {
  return {
    kind: 'list',
    items: all.map((row) => row.text),
    notes: all.map((row) => row.note || []),
    buttons: all.flatMap((row, item) => compact(row.buttons ?? []).map((button) => ({ ...button, item }))),
  }
}

export const divider: Block = { kind: 'divider' }

/** Marks the button that most people want next. A message should have one at most. */
export const main = (button: Maybe<Button>): Button | undefined => (button ? { ...button, isMain: true } : undefined)

/** The buttons of a row of buttons, of a menu, or of a list's rows. */
export const buttonsIn = (block: Block): readonly Button[] => ('buttons' in block && block.buttons) || []

/** Changes each of a block's buttons, or drops it for undefined. A row of buttons that has none left goes too. */
export function mapButtons(block: Block, change: <B extends Button>(button: B) => B | undefined): Block[] {
  if (block.kind === 'list' && block.buttons) return [{ ...block, buttons: compact(block.buttons.map(change)) }]
  if (block.kind !== 'buttons') return [block]
  const kept = compact(block.buttons.map(change))
  return kept.length > 0 ? [{ ...block, buttons: kept }] : []
}

/** The form that a reply asks to be filled, where it asks for one. */
export const formOf = (reply: Pick<Reply, 'blocks'>): BlockOf<'form'> | undefined =>
  reply.blocks.find((block): block is BlockOf<'form'> => block.kind === 'form')

/** What stands in for a file that can't be uploaded. */
export const insteadOf = ({ text, instead }: BlockOf<'file'>): readonly Block[] => instead ?? [{ kind: 'code', text }]

export const hasFile = ({ blocks }: Pick<Reply, 'blocks'>): boolean => blocks.some(({ kind }) => kind === 'file')

/** A part that may be left out, as in `isLate && 'It is late.'` */
export type Maybe<T> = T | '' | false | null | undefined

export const compact = <T>(all: readonly Maybe<T>[]): T[] => all.filter((each): each is T => Boolean(each))

/** A text block from strings and spans. */
export function text(...parts: readonly Maybe<string | Span>[]): Block {
  return { kind: 'text', text: spans(...parts) }
}

/** The same as small print. No block if there are no words. */
export function smallText(...parts: readonly Maybe<string | Span>[]): Block[] {
  return compact(parts).length > 0 ? [{ kind: 'text', text: spans(...parts), small: true }] : []
}

export function spans(...parts: readonly Maybe<string | Span>[]): Text {
  return compact(parts).map((part) => (typeof part === 'string' ? plain(part) : part))
}

/** A row of buttons, without those that can't be made; no block if there are none. */
export function buttons(row: readonly Maybe<Button>[]): Block[] {
  const shown = compact(row)
  return shown.length === 0 ? [] : [{ kind: 'buttons', buttons: shown }]
}

/** Marks buttons as the answers to a question, which don't count towards a reply's three. */
export const asChoices = (row: readonly Maybe<Button>[]): Button[] =>
  compact(row).map((button) => ({ ...button, isChoice: true }))

/** The same as a menu with this label. */
export const menu = (label: string, row: readonly Maybe<Button>[]): Block[] =>
  buttons(row).map((block) => ({ ...block, menu: label }))

// Parts, which a turn adds to a reply. Each says what it is, and replies/layout.ts decides where it goes.

/** Makes a function that builds a part with this role from some words. */
const sentencePart =
  (role: Role) =>
  (...words: readonly Maybe<string | Span>[]): Part | undefined =>
    compact(words).length > 0 ? { role, blocks: [text(...words)] } : undefined

/** Each of these is undefined without words. */
export const premise = sentencePart('premise')
export const caveat = sentencePart('caveat')
export const bookkeeping = sentencePart('bookkeeping')
export const question = sentencePart('question')
export const note = sentencePart('note')

/** A part with these buttons, whose rank says where they stand and when they're cut. */
export const ranked = (rank: Rank, ...row: readonly Maybe<Button>[]): ButtonPart => ({ rank, buttons: compact(row) })

/** Adds caveats, notes or buttons to a reply. Empty ones are left out. */
export function withParts<R extends Pick<Reply, 'parts'>>(reply: R, ...parts: readonly Maybe<Part>[]): R {
  const added = compact(parts).filter((part) => ('role' in part ? part.blocks : part.buttons).length > 0)
  return added.length > 0 ? { ...reply, parts: [...(reply.parts ?? []), ...added] } : reply
}

/** Whether a reply means that a message needs no answer. */
export const isSilent = ({ answer, blocks }: Reply): boolean => answer.type === 'quiet' && blocks.length === 0

/** The title of the form that promises a review's card. */
export const START_FORM = 'Start a review'

/** Whether sending a form uses up the button that opened it. The one that starts a review stays for the next person. */
export const spendsItsButton = ({ title }: BlockOf<'form'>): boolean => title !== START_FORM

/** What another channel is told of a change. */
export interface Notice extends Pick<Reply, 'blocks' | 'answer'> {
  readonly place: string
}
