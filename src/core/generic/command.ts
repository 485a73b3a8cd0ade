// The one declaration of a command, from which everything else is derived: the typed line, named options, autocomplete,
// help, the manifest and the reference pages.
//
// `C` is the context, which has the commands and so can't be imported here. Import these types from ../command.ts, which fills it in.

import type { z } from 'zod'
import type { OpenStore } from '../../store/store.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import type { Clock } from '../../values/types.ts'
import type { Alias } from '../alias.ts'
import type { Asker } from '../asker.ts'
import type { Call, Choice, Raw } from '../call.ts'
import type { Candidate } from '../grammar/candidate.ts'
import type { Label } from '../grammar/tokenize.ts'
import type { AnswerType } from '../known-names.ts'
import type { Answer, Reply } from '../reply.ts'
import type { Thread } from '../thread.ts'
import type { Options } from './option.ts'

/**
 * One way to use a command, such as "/slo remove". It only needs a description, its options and a handler. The four groups below are
 * optional, and most subcommands only take a field or two from them.
 */
export interface Subcommand<C, O extends Options<C> = Options<C>> extends Listed, Typed<C>, Writing<C>, Running {
  readonly about: string
  readonly options: O
  /** Options that only its own buttons and forms give. No menu or help has them, and nobody can type them, not even the assistant. */
  readonly plumbing?: Options<C>
  /** Parses the arguments and runs it. `subcommand()` makes this from the declaration's `run`. */
  call(raw: Raw, context: C): Promise<Reply>
}

/** Where people and the assistant find a subcommand: menus, help, the reference and the library's cards. */
interface Listed {
  /**
   * Why menus and help leave it out. Buttons reach it in any case.
   * - `askable`: people may ask for it, like any subcommand that isn't hidden. With a `job`, it's in the help and in a further menu.
   * - `fixed`: it's a fixed reply, such as "I can't predict outages".
   * - `plumbing`: only a button or another subcommand makes this call, with values that nobody could know.
   */
  readonly hidden?: 'askable' | 'fixed' | 'plumbing'
  /** Its heading in its command's help, such as "Look back". */
  readonly job?: string
  /** A complete command line, which is shown if a value can't be read. */
  readonly example?: string
  /** The id of the concept that this subcommand calculates. That concept's card links to this subcommand. */
  readonly explains?: string
  /** The shapes of the JSON answers that it adds to its command's. */
  readonly answers?: readonly z.ZodType<Answer>[]
  /** The assistant may only use a subcommand that has this. */
  readonly assistant?: ForAssistant
}

/** How a typed line or a sentence is read as a subcommand's values, and how missing ones are asked for. */
interface Typed<C> {
  /**
   * The options that get a typed line's values without a name, in their order. An odd subcommand has its own reader instead, which throws
   * `noPlaceFor` for a tail that it can't use. Without this, each option's kind spots its own value, unless the command has `names`.
   */
  readonly unnamed?: readonly string[] | ((words: UnnamedWords) => Call)
  /** The words without a name are free text, which may be pasted from anywhere. */
  readonly takesText?: true
  /** Words that pick it at the start of a line, even if one of its command's `names` is spelled the same. */
  readonly verbs?: readonly string[]
  /** Its values, if a line without any subcommand's name is one of its own. "cause: the disk" is a note. */
  implied?(line: string): string | undefined
  /** A line without any subcommand's name is only one of its own if it has this, however well the values fit. */
  readonly cue?: RegExp
  /** Whether a label with an option's name is that option, and not words of a text. Undefined leaves it to the grammar. */
  isOption?(label: Label, values: string): boolean | undefined
  /** Throws a Refusal if these values don't say what their line does. With the code `left-over`, a line without a slash is then plain words. */
  checkLine?(raw: Raw, afterCommand: string, hasSlash: boolean): void
  /** What a line may mean if the order of its values is in doubt, the likelier first. Lines that Nines writes then name their options. */
  readingsOf?(call: Call, values: string, options: Options<C>): readonly Choice[]
  /** Numbers in a sentence don't count against this subcommand, although it has no options for them. */
  readonly regardless?: true
  /** Lists the missing options, for a subcommand that needs some of its options but no particular one. */
  lacks?(raw: Raw): readonly string[]
  /** The options that **Fill it in** shows. A calculation needs no list. */
  readonly fields?: readonly string[]
}

/** What a subcommand changes, who may do that, and what it asks first. */
interface Writing<C> {
  /** It writes something that others see. A sentence that asks a question is never read as this subcommand. */
  readonly changes?: true
  /** Without a value it only shows how it's set, although it `changes` that otherwise. */
  readonly isSetting?: true
  /** Whether this call refuses a guest, who then isn't offered its button in private. It still has to check that itself. */
  isForMembers?(raw: Raw): boolean
  /**
   * What a write would do, and the question before it's made. Changes nothing, and may throw the Refusal that the call would. Without
   * it, the question lists the call's values.
   */
  effect?(raw: Raw, context: C): Promise<Effect | undefined>
  readonly wording?: Wording
  /** What the call would delete or replace. A button asks again if that has changed since it was shown. */
  overwrites?(raw: Raw, context: C): Promise<Overwrite | undefined>
  /** It makes its own calls with `shownFor`, and checks them with `isAsShown`. */
  readonly checksShown?: true
  /** It asks for a Yes itself before it keeps a forward's words, and that Yes runs what it has worked out. */
  readonly asksIfForwarded?: true
}

/** How much time a subcommand gets, and what it reads besides its options. */
interface Running {
  /** The reply depends on neither the time nor the store, so it needs no time limit. */
  readonly timeless?: true
  /** It may read a long record, so it gets as much time as a write. */
  readonly takesLong?: true
  /** With a language model, it waits for that, and so has no time limit of its own. */
  readonly asksModel?: true
  /** It reads the files that come with its call. Any other subcommand's reply says that they weren't read. */
  readonly readsFiles?: true
}

/** How a question such as "Should I log the incident with the time “47m”?" words a call, if the defaults don't fit. */
export interface Wording {
  /** What it does: "Log the incident". By default that's the first clause of `about`. */
  readonly order?: string
  /** What people call its options, if that isn't in replies/plan-text.ts. */
  readonly nouns?: Readonly<Record<string, string>>
  /** How a yes reads for its options that take a yes or a no: "for running incidents". */
  readonly flags?: Readonly<Record<string, string>>
  /** All that follows "Should I". It has to show every value. */
  plan?(raw: Raw): string | undefined
}

export interface ForAssistant {
  /**
   * - `read`: the language model gets its reply.
   * - `show`: people get its reply, and the model only learns that.
   * - `edit`: all that it changes goes through record/change.ts, so it can be tried without being saved.
   * - `ask`: it changes something else, and only runs after a Yes.
   */
  readonly kind: 'read' | 'show' | 'edit' | 'ask'
  /** Its commonest values, for the model's list of commands. */
  readonly usage?: string
  /** The model only learns of it from its command's "help". */
  readonly isRare?: true
}

export interface Command<C> {
  readonly name: string
  readonly about: string
  readonly subcommands: Readonly<Record<string, Subcommand<C>>>
  /** The subcommand that needs no name on a typed line. */
  readonly usual: string
  /** Sentences that mean this command, by subcommand. */
  readonly asked: Readonly<Record<string, readonly string[]>>
  /** Lines that work when they are typed as they stand. */
  readonly examples: readonly string[]
  /** The lines that its help shows before the examples, the commonest first. They may need something that is stored. */
  readonly usage?: readonly string[]
  /** Other ways to type its lines. They're resolved before any option is parsed, and the first that matches wins. */
  readonly aliases?: readonly Alias[]
  /** Describes the words that only begin aliases, such as "incident". In a message, each is a command too. */
  readonly groups?: Readonly<Record<string, { readonly about: string; readonly job: string }>>
  /** Further words that begin its aliases, even if one of its `names` is spelled the same. */
  readonly verbs?: readonly string[]
  /** The names of what it has stored for the asker's channel. Its lines can't be read without them. */
  names?(context: { readonly asker: Asker; readonly store: OpenStore }): Promise<readonly string[]>
  /** Its own reader of typed lines with values, which may call the grammar's `readLine`. */
  readTyped?(text: string, clock: Clock, grammar: Grammar<C>): Candidate | undefined
  /** Whether a message only begins like one of its lines. `call` is what that was read as, unless it was refused. */
  isPlainWords?(line: string, call: Call | undefined, thread: Thread): boolean
  /** The confirmation of the change that a call takes back, as this context's reader gets it. Undefined if they may not see all of it. */
  retell?(undo: Call, context: C): Promise<Reply | undefined>
  /**
   * For a command with many subcommands, the name of the option that picks one. Menus then show that option with
   * autocomplete, and a second one for all values.
   */
  readonly picks?: string
  /** Its answers need no store, and their working waits behind a button. */
  readonly calculates?: true
  readonly answer: z.ZodType<Answer>
  /** How much a conversation shows of its answers, if not only their first block. That holds whichever command gives such an answer. */
  readonly brief?: { readonly [Type in AnswerType]?: Brief }
  /** The calls of buttons whose labels can be typed anywhere, whatever was said before. */
  readonly labels?: Readonly<Record<string, Call>>
}

/**
 * - `whole`: it's short already, or people ask for it in full.
 * - `list`: its first list stays too.
 * - `card`: its facts stay too, and its own first button leads to the rest.
 * - `diagram`: only its first block stays, and its formula is no working.
 */
export type Brief = 'whole' | 'list' | 'card' | 'diagram'

export interface Grammar<C> {
  readonly commands: readonly Command<C>[]
  readonly prefix: string
}

/** What a write would do, for the question before it's made. */
export interface Effect {
  /** Asks for a yes, with what would change. */
  readonly question: string
  /** The question may leave out some of the values, so it isn't enough for a call that a language model made up. */
  readonly isSummary?: true
  /**
   * The call to confirm, if the original could mean something else by then. For example, it has an incident's number in
   * place of "the last one".
   */
  readonly call?: Call
  /** Other readings, which are offered beside the yes. */
  readonly others?: readonly Choice[]
}

export interface Overwrite {
  /** The values as they're stored now. They mustn't depend on who asks, or when. */
  readonly values: readonly unknown[]
  /** Asks for a yes. By default it's the question of the subcommand's effect. */
  readonly question?: string
}
