// The one declaration of a command, from which everything else is derived: the typed line, named options, autocomplete,
// help, the manifest, the reference pages and the index of sentences.

import type { z } from 'zod'
import type { Alias } from './alias.ts'
import type { Answer } from './answer.ts'
import type { Call, Choice, ForeignCall, Raw } from './call.ts'
import type { Context } from './context.ts'
import type { Options } from './option.ts'
import type { Part } from './parts.ts'
import type { PendingChange, QuestionBack } from './question-back.ts'
import type { Refusal } from './refusal.ts'
import type { Button, Receipt, Reply } from './reply.ts'
import type { Subject, Thread } from './thread.ts'
import type { Trait, Traits } from './traits.ts'
import type { Clock } from './values.ts'

declare module './context.ts' {
  // Declared here, because a command is made of things that take a context.
  interface Context {
    readonly commands: Commands
  }
}

/** One way to use a command. `call` reads the arguments and runs it. */
export interface Subcommand<O extends Options = Options> {
  readonly about: string
  readonly options: O
  /** How the bot treats its calls. */
  readonly traits?: Traits
  /** What a reply calls a call of it that has to wait, as in "Then I'll go on with the report". */
  readonly noun?: string
  /** A complete command line, which is shown if a value can't be read. */
  readonly example?: string
  /** The id of the concept that this subcommand calculates. That concept's card links to this subcommand. */
  readonly explains?: string
  /** Lists the missing options, for a subcommand that needs some of its options but no particular one. */
  lacks?(raw: Raw): readonly string[]
  /** The options that **Fill it in** shows. A calculation needs no list. */
  readonly fields?: readonly string[]
  /** It takes files, and may run for a minute. */
  readonly readsFiles?: true
  /** Everything that it waits for has its own timeout, so the usual timeout doesn't apply. */
  readonly waits?: true
  /**
   * Why menus and help leave it out. Buttons reach it in any case.
   * - `askable`: people may ask for it, like any subcommand that isn't hidden.
   * - `fixed`: it's a fixed reply, such as "I can't predict outages".
   * - `plumbing`: only a button or another subcommand makes this call, with values that nobody could know.
   */
  readonly hidden?: 'askable' | 'fixed' | 'plumbing'
  /** Numbers in a sentence don't count against this subcommand, although it has no options for them. */
  readonly regardless?: true
  /** It writes something that others see. A sentence that asks a question is never read as this subcommand. */
  readonly changes?: true
  /**
   * It only adds or corrects something, and that's easy to put back. Any other change that a language model proposes needs the asker's
   * press, and so does a correction in a message with a paste or a quote.
   */
  readonly stakes?: 'adds' | 'corrects'
  /** Its reply is a file, a form or buttons for a person. A language model neither looks it up nor puts it into words. */
  readonly offers?: true
  /**
   * What it is to a language model that writes an answer. By default the model may look it up if it's askable and only reads, but the
   * prompt only names it.
   * - `lookup`: the model often needs it, so the prompt describes it. It may be plumbing.
   * - `proposal`: the model may propose it beside its text, to wait for a yes.
   * - `never`: the model can't look it up, because it has better material or the reply is personal.
   */
  readonly forModel?: 'lookup' | 'proposal' | 'never'
  /**
   * What it has to do with an outage that people only told each other of in the thread. By default, nothing.
   * - `assumes-outage`: whoever asks for it has said that there was one.
   * - `uses-outage`: it makes sense in any thread, and uses the outage if there is one.
   * - `needs-review`: it needs a stored review, so the outage has to be kept first.
   */
  readonly inThread?: 'assumes-outage' | 'uses-outage' | 'needs-review'
  /** The reply depends on neither the time nor the store, so it needs no time limit. */
  readonly timeless?: true
  /** Returns another call to make instead if this one came from a sentence, and not from a command or a button. */
  inWords?(raw: Raw, context: Context): Call | undefined
  /** It sets when something is posted, which is easy to change again. So the answer to a question back may stand in for a yes. */
  readonly schedules?: true
  /**
   * What a write would do, and the question before it's made. Changes nothing, and may throw the Refusal that the call would. Without
   * it, the question lists the call's values.
   */
  effect?(raw: Raw, context: Context): Promise<Effect | undefined>
  /** What the call would delete or replace. A button asks again if that has changed since it was shown. */
  overwrites?(raw: Raw, context: Context): Promise<Overwrite | undefined>
  call(raw: Raw, context: Context): Promise<Reply>
}

export interface Overwrite {
  /** The values as they're stored now. They mustn't depend on who asks, or when. */
  readonly values: readonly unknown[]
  /** Asks for a yes. By default it's the question of the subcommand's effect. */
  readonly question?: string
}

/** A figure that the asker wants checked against a field of the answer, as in "is 43 minutes right?". */
export interface ClaimedFigure {
  readonly text: string
  readonly field: string
  readonly value: number
  /** How far it may be off by rounding alone. */
  readonly rounding: number
  /** A goal only has to be reached. An open question ("who's right?") gets no yes or no. */
  readonly asks: 'yes or no' | 'open' | 'goal'
}

/** One way to understand a message: a call to make, or a question back. */
export interface Candidate {
  readonly call: Call
  /** A question to ask instead of making the call. */
  readonly ask?: Refusal
  /** Works out the call and its question again, because earlier calls of the same message may have changed what they're about. */
  readonly askAgain?: (context: Context) => Promise<Candidate | undefined>
  /** A line that shows the usage. It's named if the call is refused, because its first word may have been meant as a subcommand. */
  readonly usage?: string
  /** The message's numbers that the call doesn't use. */
  readonly unread?: readonly string[]
  /** The unused numbers that the asker wants checked. */
  readonly claims?: readonly ClaimedFigure[]
  /** What the answer takes from earlier messages, in words. */
  readonly carried?: readonly string[]
  /** Sentences that say what an unsure question was taken for, or how the model read what our parsers can't. Any reply shows them, a question back too. */
  readonly readings?: readonly string[]
  /** Says how the window was worked out from the message. A saved SLO's window never replaces such a one. */
  readonly windowNote?: string
  /** The language model gave it a value that nothing in the message backs. */
  readonly isDoubted?: boolean
  /** Why the language model didn't read this message, if the built-in reader's reading may lack something. */
  readonly modelFailure?: string | undefined
  /** The language model's call didn't pass the checks. It isn't made, and the reply names it. */
  readonly isFaulty?: true
  /** The further calls of the same message or button. A language model's are in its translation. */
  readonly following?: readonly Candidate[]
  /** The parts of the thread that change. */
  readonly next?: Thread
  /** A part of the message that the call leaves undone, and the button that does it. */
  readonly also?: Choice & { readonly question: string }
  /** The message asks for what is otherwise behind **Show the working**. */
  readonly wantsWorking?: true
  /** The message is certainly a request, even if it sounds like small talk. */
  readonly isCertain?: true
  /** The whole message is a documented phrase such as "delete the last one", so it's trusted like a command. */
  readonly isCommand?: true
}

/** How a command counts what waits for a yes. `copy` is the context that `withProposals` gives. */
export interface Proposals {
  /** The context whose thread has each proposal applied. It's the same one if none counts. */
  withProposals(context: Context): Promise<Context>
  /** Whether a call answers with a figure or a text about the thread's outages, and so reads the copy. */
  readsCopy(call: Call): boolean
  /** What becomes of a candidate that ends, corrects or logs something that only a proposal has. Undefined for any other. */
  buildOn(candidate: Candidate, copy: Context, real: Context): Promise<Candidate | undefined>
  /** What counts of a question back until it's answered. `isMeant` says that the message clearly means its first answer. */
  proposalOf(question: QuestionBack, isMeant: boolean, copy: Context): Promise<PendingChange | undefined>
  /** Adds to a reply what its figures assume. */
  withConditions(reply: Reply, candidate: Candidate, context: Context): Promise<Reply>
}

/** A thread as it was read for one call. */
export interface Hearing {
  /** The context whose review has what was heard. A message is read against it. */
  readonly context: Context
  /** It has no outage, and the channel may have one. So it only gets a message that nothing else understands. */
  readonly isLastResort?: boolean
  /** The call to make for this one, if the thread decides what becomes of it. */
  meant(call: Call): Call | undefined
  /**
   * Answers any call, and says what it has used or left out of the thread.
   * @param run makes the call. Unless it's `bare`, the reply says what its figures assume.
   */
  answer(call: Call, context: Context, run: (context: Context, bare: boolean) => Promise<Reply>): Promise<Reply>
}

export interface Retro {
  /** Makes the thread continue that incident's review. */
  readonly call: Call
  /** Says which incident that is. */
  readonly sentence: string
}

/** How a command answers from what people wrote to each other in a thread. */
export interface Overhearing {
  /** Whether the thread may change a call's answer. */
  concerns(call: Call, context: Context): boolean
  /** Whether a call only makes sense if there was an incident. */
  isOfIncident(call: Call, context: Context): boolean
  /**
   * Reads the thread, if the operator allows that. Undefined if nobody is likely to have talked there.
   * @param isInsisted a press has said that there was an outage
   * @param named the service that the question names
   */
  hear(context: Context, isInsisted: boolean, named?: string): Promise<Hearing | undefined>
  /** Defined if the thread is the retro of one of the channel's incidents. */
  findRetro(question: string, context: Context): Promise<Retro | undefined>
  /** Defined if the call has a language model answer or draft in a team's thread, which it then reads by itself. */
  hearForModel(call: Call, context: Context): Promise<Hearing | undefined>
}

/** What a write would do. The guard for writes decides from it whether to ask first. */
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
  readonly removes?: true
  /** An incident's length in milliseconds, and the day of its start. */
  readonly before?: { readonly length: number; readonly day: string }
  readonly after?: { readonly length: number; readonly day: string }
}

/** What else a reply with receipts has. */
export interface BesideReceipts {
  /** The SLOs whose budget another part gives. */
  readonly stated: readonly string[]
  /** They stand under an answer, so they only get one line. */
  readonly hasAnswer: boolean
  /** That answer is in the words of a model, which has seen the changes. */
  readonly hasWords?: boolean
  /** The message's Undo, if it takes back nothing but what the receipts have. */
  readonly undo?: Button | undefined
}

/** An input that may have reported an outage. */
export interface Reported {
  /** The thread's subject before it. */
  readonly before: Subject | undefined
  /** Empty for a press. */
  readonly text: string
  /** It says that the outage is a further one. */
  isAnother(): boolean
  /** It says that the outage is a drill, or not the team's. */
  isDenied(): boolean
}

export interface SavedTurn {
  /** The thread after the turn. */
  readonly thread: Thread
  /** The subcommand that ran. */
  readonly form: string | undefined
  readonly raw: Raw | undefined
  readonly writes: boolean
  /** The whole channel sees the reply. */
  readonly isPublic: boolean
}

export interface Command {
  readonly name: string
  readonly about: string
  readonly subcommands: Readonly<Record<string, Subcommand>>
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
  readonly groups?: Readonly<Record<string, string>>
  /** Parses a typed line without the command's name, for a command whose values can't be told apart without knowing `names`. */
  reads?(line: string, names: readonly string[], clock: Clock): Call
  /** The names of what it has stored for the asker's channel. */
  names?(context: Pick<Context, 'asker' | 'store'>): Promise<readonly string[]>
  /** Throws a Refusal that asks first if a sentence doesn't say enough for this write. */
  checkSentence?(call: Call, context: Context): Promise<void>
  readonly proposals?: Proposals
  readonly overhearing?: Overhearing
  /** Stores the outages that a call of any command has only put into its thread, and returns what that changes there. The context has the thread as it was before. */
  keepOutages?(changes: Thread, call: Call, context: Context): Promise<Thread>
  /** Adds to a reply of any command that wrote something or changed the thread's subject. The context has the thread as it is after. */
  afterChange?(reply: Reply, context: Context): Promise<Reply>
  /** The call that follows all of an input's calls, if those have reported an outage that needs one. */
  afterReport?(reported: Reported, context: Context): Promise<Call | undefined>
  /** Runs once a turn's thread is saved. The context has the thread as it was before. */
  afterSave?(turn: SavedTurn, context: Context): Promise<void>
  /** Describes what a message's writes have changed. */
  drawReceipts?(receipts: readonly Receipt[], beside: BesideReceipts, context: Context): readonly Part[]
  /**
   * For a command with many subcommands, the name of the option that picks one. Menus then show that option with
   * autocomplete, and a second one for all values.
   */
  readonly picks?: string
  /** Its answers need no store, and their working waits behind a button. */
  readonly calculates?: true
  /** It stands beside the team's work, as help and the quiz do. A language model neither looks it up nor puts it into words. */
  readonly isAside?: true
  readonly answer: z.ZodType<Answer>
}

/** A command whose subcommands the compiler knows, for the calls that our own code makes. */
export type WithSubcommands<F> = Omit<Command, 'subcommands'> & { readonly subcommands: F }

export type Commands = readonly Command[]

const NAME = /^[a-z][a-z0-9-]{0,31}$/
const LONGEST_DESCRIPTION = 100

/** Checks what types can't: names, references between the parts, and that nothing is too long for a menu anywhere. */
export function command<F extends Command['subcommands']>(declared: WithSubcommands<F>): WithSubcommands<F> {
  const [fault] = commandFaults(declared)
  if (fault) throw new Error(`command ${declared.name}: ${fault}`)
  return declared
}

function* commandFaults({ name, about, usual, asked, examples, subcommands }: Command): Generator<string> {
  yield* menuFaults('', name, about)
  if (!(usual in subcommands)) yield `the usual subcommand "${usual}" is not declared`
  for (const subcommand of Object.keys(asked))
    if (!(subcommand in subcommands)) yield `sentences for "${subcommand}", which is not a subcommand`
  if (examples.length === 0) yield 'no example'
  for (const [subcommandName, subcommand] of Object.entries(subcommands))
    yield* subcommandFaults(subcommandName, subcommand)
}

function* subcommandFaults(subcommandName: string, subcommand: Subcommand): Generator<string> {
  yield* menuFaults(`subcommand "${subcommandName}": `, subcommandName, subcommand.about)
  const options = Object.entries(subcommand.options)
  if (options.filter(([, option]) => option.kind.rest).length > 1)
    yield `subcommand "${subcommandName}": two options take the rest`
  let isAfterOptional = false
  for (const [name, option] of options) {
    const where = `option "${name}" of "${subcommandName}": `
    yield* menuFaults(where, name, option.about)
    if (option.needed && isAfterOptional) yield `${where}needed options come first`
    if (!option.needed) isAfterOptional = true
  }
}

/** What a menu wouldn't accept in the name or the description of a command, a subcommand or an option. */
function* menuFaults(where: string, name: string, about: string): Generator<string> {
  if (!NAME.test(name)) yield `${where}a name is a lower-case word`
  if (about.length > LONGEST_DESCRIPTION) yield `${where}described in over ${LONGEST_DESCRIPTION} characters`
}

export const findCommand = (commands: Commands, wanted: string): Command | undefined =>
  commands.find(({ name }) => name === wanted)

export function findSubcommand(commands: Commands, call: Omit<ForeignCall, 'raw'>): Subcommand | undefined {
  const found = findCommand(commands, call.command)
  return found && Object.hasOwn(found.subcommands, call.form) ? found.subcommands[call.form] : undefined
}

/** Whether a call's subcommand declares a trait for these arguments. False without a call. */
export function hasTrait(commands: Commands, call: ForeignCall | undefined, trait: Trait): boolean {
  const declared = call && findSubcommand(commands, call)?.traits?.[trait]
  return declared === true || (declared?.(call?.raw ?? {}) ?? false)
}

export const isCalculation = (commands: Commands, call: ForeignCall): boolean =>
  findCommand(commands, call.command)?.calculates === true

/** Whether a call changes what others see, or the asker's own data. */
export function isWrite(commands: Commands, call: ForeignCall): boolean {
  const subcommand = findSubcommand(commands, call)
  return subcommand?.changes ?? Object.keys(call.raw).some((name) => subcommand?.options[name]?.needsPress)
}

/** Whether people may ask for it, in their own words or as a call. */
export const isAskable = ({ hidden = 'askable' }: Subcommand): boolean => hidden === 'askable'

/** The subcommands that menus and help list. */
export function shownSubcommands(declared: Command): [string, Subcommand][] {
  return Object.entries(declared.subcommands).filter(([, each]) => !each.hidden)
}

const MENU_SIZE = 25

/** The subcommands that can be typed, but that a full menu has no room for. Menus list them under the home command. */
export function overflowSubcommands(declared: Command): [string, Subcommand][] {
  if (declared.picks !== undefined || shownSubcommands(declared).length < MENU_SIZE) return []
  return Object.entries(declared.subcommands).filter(
    ([name, { hidden, example }]) => hidden === 'askable' && example?.startsWith(`/${declared.name} ${name}`),
  )
}

/** Whether a menu names the subcommands of a command one by one. More subcommands than a menu holds are chosen by an option, with another for their values. */
export const hasSubcommands = (declared: Command): boolean =>
  shownSubcommands(declared).length > 1 && declared.picks === undefined
/** The option for all values of a subcommand that is chosen by an option. */
export const VALUES = 'values'
