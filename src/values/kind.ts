// Declares a kind of value, such as a length or a time zone. An option of a subcommand has one, and this folder has those that
// features share. In "/budget 99.9 30d", the kind `window` spots "30d" among the words, and later reads it as a rolling window.

import type { Clock, Quantity, TextRange } from './types.ts'

export interface Suggestion {
  readonly label: string
  readonly value: string
}

/** Where a value stands in a text: `from` (included) and `to` (not) are offsets, `text` is what `read` gets. */
export interface Spot extends TextRange {
  readonly text: string
}

/** Stands in a `ValueSource` for each character of a value that an option has taken. */
export const TAKEN = '\u0001'

/** A text from which values are being taken. Those already taken are overwritten with `TAKEN`, so that offsets stay the same. */
export interface ValueSource {
  readonly text: string
  /** The original text, before any value was taken. */
  readonly whole: string
  /** `line` is a typed command, `sentence` is plain words. */
  readonly origin: 'line' | 'sentence'
  /** True in the first pass, which only takes what is certain. The second pass takes what no option has claimed. */
  readonly sure: boolean
  /** The quantities that haven't been taken yet. */
  readonly quantities: readonly Quantity[]
  /** The quantity that belongs to the current option, by its label or because nothing else fits. */
  readonly assignedQuantity?: Quantity | undefined
}

/** A word that may label a value, with its offsets in the text. */
export interface Claim extends TextRange {
  readonly quantity: Quantity
  readonly score: number
}

/** Describes which quantities could be a value of a kind. */
export interface Wants {
  takes(quantity: Quantity, passage: ValueSource): boolean
  claims(quantity: Quantity, passage: ValueSource): readonly Claim[]
  readonly labelledOnly?: true | undefined
  readonly usual?: ((quantity: Quantity) => boolean) | undefined
}

/** The value that an unquoted text begins with. */
export interface LeadingValue {
  readonly text: string
  /** The words after it can't be a part of it. */
  readonly isSure: boolean
}

/** All that a kind may know of its asker: who they are, the time, and where their zone comes from. A command's `Context` is one. */
export interface ValueContext {
  readonly asker: { readonly now: Temporal.Instant; readonly person: string }
  readonly thread: { readonly subject?: { readonly zone?: string | undefined } | undefined }
  readonly zones: { get(): Promise<string | undefined> }
}

/** One of a command's `names`, with the spelling by which it's compared. */
export interface SavedName {
  readonly name: string
  readonly key: string
}

/** The words of a typed line that belong to no named option. */
export interface UnnamedWords {
  readonly text: string
  /** The options that the rest of the line gives. */
  readonly given: Readonly<Record<string, string>>
  /** They follow a named option, where the order of the subcommand's values says nothing about them. */
  readonly isTail: boolean
  readonly saved: readonly SavedName[]
  readonly clock: Clock
}

/** A value that was split off, and the words that are left. */
export type Taken = readonly [value: string | undefined, rest: string]

/** A kind of value: how its text is read, recognised in a line, completed and written into a button. `C` is what it reads them with. */
export interface ValueKind<T, C = ValueContext> {
  readonly name: string
  /** Completes "I need ...": what to type. */
  readonly expects: string
  readonly example: string
  /** Throws a Refusal for what is not of this kind. */
  read(text: string, context: C): T
  /** Takes all that is left of a line once the other options have found their own. */
  readonly rest?: true
  /** Its text may hold @-mentions. All other kinds get theirs without them. */
  readonly mentions?: true
  /** It's looked for first, because other kinds would take its values. */
  readonly early?: true
  /** It has label words, as in "mtbf 1000h", and only a labelled value counts as certain. */
  readonly known?: boolean
  /** A pattern for the words that label its value. On a typed line, they're read together with the value. */
  readonly words?: string
  /** For a single quantity: which ones it could be. */
  readonly wants?: Wants
  /** Splits a typed line into quantities, if its values have several that no other option may take. */
  quantities?(line: string): readonly Quantity[]
  /** Where values of this kind stand in a text. */
  spot?(passage: ValueSource): readonly Spot[]
  /** Where its value ends if it's typed by name and without quotes. Undefined if the text begins with none. By default it runs to the next option. */
  leading?(text: string): LeadingValue | undefined
  /**
   * Splits its value off the words, if its option is one of a subcommand's `unnamed`. By default that's one word, or all for the last option.
   * @param later the options that follow it there
   */
  takeUnnamed?(words: UnnamedWords, later: readonly string[]): Taken
  /** Any words are a value of it, as they are of prose. So its text on a typed line may have swallowed another value. */
  readonly anyWords?: true
  /**
   * Rewrites the text so that it doesn't depend on when or by whom it's read: "this month" becomes a fixed month. It
   * runs before a button is made.
   */
  pin?(text: string, context: C): string | Promise<string>
  /** If Nines has asked for it, a short message is tried as its value even without a number or a time in it. */
  readonly takesWords?: true
  /** The value, if a short message completes what the option held. */
  complete?(text: string, before: string): string | undefined
  /** What to ask if it's missing, in place of its option's question. */
  readonly question?: string
  /** Texts that are offered where the value is missing, the likeliest first. */
  readonly likely?: readonly string[]
  /** It's free text. A language model has to copy it from the message, unless it's an entry of a review. */
  readonly prose?: true
  /** It's one of the `names` of its command, and is completed from them. */
  readonly stored?: true
  /** It numbers something that belongs to one of those names, so people write "#2 on search". */
  readonly ofStored?: true
  /** Completes it while somebody types it. There's no whole context by then, but at most the library. */
  suggest?(typed: string, context: Pick<C, 'library' & keyof C>): readonly Suggestion[]
  /** The fixed words that are allowed, where there are few. */
  readonly choices?: readonly Suggestion[]
}

/** A placeholder value that makes the subcommand ask for the option. "? 47m | 57m" offers those two answers. */
export const UNSAID = '?'

/** The spot of a match, if there is one. `text` is what the option gets instead of the matched words. */
export const spotOfMatch = (match: RegExpExecArray | null | undefined, text?: string): Spot[] =>
  match ? [{ from: match.index, to: match.index + match[0].trimEnd().length, text: text ?? match[0] }] : []

/** One value that is written in several places. All of them are taken, and the first carries the text. */
export const spotsOfOneValue = (ranges: readonly TextRange[], text: string): Spot[] =>
  ranges.map(({ from, to }, at) => ({ from, to, text: at === 0 ? text : '' }))

export const overlap = (a: TextRange, b: TextRange): boolean => a.from < b.to && b.from < a.to

export const replaceRange = (text: string, { from, to }: TextRange, by: string): string =>
  text.slice(0, from) + by + text.slice(to)

/** Where a kind finds its values in a text. None if it only goes by its option's name. */
export const spotsOfKind = <T>(kind: ValueKind<T>, passage: ValueSource): readonly Spot[] =>
  kind.spot?.(passage) ?? []

/** Where a match stands in its text. */
export const rangeOfMatch = ({ 0: words, index }: RegExpExecArray): TextRange => ({
  from: index,
  to: index + words.length,
})
