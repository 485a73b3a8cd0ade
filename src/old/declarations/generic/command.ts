// What the half that keeps the record adds to a command's declaration.
//
// `C` is always `Context`, which has the commands and so can't be imported here. Import these types from ../command.ts, which fills it in.

import type { Call, Raw } from '../../../core/call.ts'
import type * as core from '../../../core/generic/command.ts'
import type { Options } from '../../../core/generic/option.ts'
import type { Button, Part } from '../../../core/reply.ts'
import type { Candidate as LineCandidate } from '../../../core/typed/candidate.ts'
import type { OpenStore } from '../../store/store.ts'
import type { Asker } from '../asker.ts'
import type { PendingImpact } from '../domain/pending.ts'
import type { AskedAbout, PendingChange, QuestionBack, UnclearReport } from '../question-back.ts'
import type { Receipt, Reply } from '../reply.ts'
import type { Subject, Thread } from '../thread.ts'
import type { Traits } from '../traits.ts'

/** One way to use a command. `call` reads the arguments and runs it. */
export interface Subcommand<C, O extends Options<C> = Options<C>> extends core.Subcommand<C, O> {
  effect?(raw: Raw, context: C): Promise<Effect | undefined>
  call(raw: Raw, context: C): Promise<Reply>
  /** How the bot treats its calls. */
  readonly traits?: Traits
  /** What a reply calls a call of it that has to wait, as in "Then I'll go on with the report". */
  readonly noun?: string
  /** Everything that it waits for has its own timeout, so the usual timeout doesn't apply. */
  readonly waits?: true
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
  /** Returns another call to make instead if this one came from a sentence, and not from a command or a button. */
  inWords?(raw: Raw, context: C, message?: string): Call | undefined
  /** It sets when something is posted, which is easy to change again. So the answer to a question back may stand in for a yes. */
  readonly schedules?: true
}

/** One way to understand a message: a call to make, or a question back. */
export interface Candidate<C> extends LineCandidate {
  /** Works out the call and its question again, because earlier calls of the same message may have changed what they're about. */
  readonly askAgain?: (context: C) => Promise<Candidate<C> | undefined>
  /** Says which end of a range was taken. Unlike `readings`, it's shown below a receipt too. */
  readonly rangeNote?: string
  /** The language model gave it a value that nothing in the message backs. */
  readonly isDoubted?: boolean
  /** Why the language model didn't read this message, if the built-in reader's reading may lack something. */
  readonly modelFailure?: string | undefined
  /** The language model's call didn't pass the checks. It isn't made, and the reply names it. */
  readonly isFaulty?: true
  /** The further calls of the same message or button. A language model's are in its translation. */
  readonly following?: readonly Candidate<C>[]
  /** The parts of the thread that change. */
  readonly next?: Thread
  /** The whole message is a documented phrase such as "delete the last one", so it's trusted like a command. */
  readonly isCommand?: true
  /** For the question back, if the call leads to one. */
  readonly askedAbout?: AskedAbout
  /** It's the typed answer to the thread's open question. */
  readonly isAnswer?: true
}

/** How a command counts what waits for a yes. `copy` is the context that `withProposals` gives. */
export interface Proposals<C> {
  /** The context whose thread has each proposal applied. It's the same one if none counts. */
  withProposals(context: C): Promise<C>
  /** Whether a call answers with a figure or a text about the thread's outages, and so reads the copy. */
  readsCopy(call: Call): boolean
  /** What becomes of a candidate that ends, corrects or logs something that only a proposal has. Undefined for any other. */
  buildOn(candidate: Candidate<C>, copy: C, real: C): Promise<Candidate<C> | undefined>
  /**
   * Returns the outage or correction to count while confirmation is pending.
   * @param isMeant the message clearly means the question's first answer
   */
  proposalOf(question: QuestionBack, isMeant: boolean, copy: C): Promise<PendingChange | undefined>
  /**
   * Returns the outage that a question without a proposal is about.
   * @param isTold the message says that it happened. Otherwise only a question about logging one has any.
   */
  unclearOf(question: QuestionBack, isTold: boolean, context: C): Promise<UnclearReport | undefined>
  /** Adds to a reply what its figures assume. */
  withConditions(reply: Reply, candidate: Candidate<C>, context: C): Promise<Reply>
}

/** A thread as it was read for one call. */
export interface Hearing<C> {
  /** The context whose review has what was heard. A message is read against it. */
  readonly context: C
  /** What the thread has learned by being read, such as its review. The call runs with that, and the thread keeps it. */
  readonly known?: Thread
  /** It has no outage, and the channel may have one. So it only gets a message that nothing else understands. */
  readonly isLastResort?: boolean
  /** The call to make for this one, if the thread decides what becomes of it. */
  meant(call: Call): Call | undefined
  /**
   * Answers any call, and says what it has used or left out of the thread.
   * @param run makes the call. Unless it's `bare`, the reply says what its figures assume.
   */
  answer(call: Call, context: C, run: (context: C, bare: boolean) => Promise<Reply>): Promise<Reply>
}

export interface Retro {
  /** Makes the thread continue that incident's review. */
  readonly call: Call
  /** Says which incident that is. */
  readonly sentence: string
}

/** How a command answers from what people wrote to each other in a thread. */
export interface Overhearing<C> {
  /** Whether the thread may change a call's answer. */
  concerns(call: Call, context: C): boolean
  /** Whether a call only makes sense if there was an incident. */
  isOfIncident(call: Call, context: C): boolean
  /**
   * Reads the thread, if the operator allows that. Undefined if nobody is likely to have talked there.
   * @param isInsisted a press has said that there was an outage
   * @param named the service that the question names
   */
  hear(context: C, isInsisted: boolean, named?: string): Promise<Hearing<C> | undefined>
  /** Defined if the thread is the retro of one of the channel's incidents. */
  findRetro(question: string, context: C): Promise<Retro | undefined>
  /** Defined if a language model answers or drafts, or has read the thread for this call. */
  hearForModel(call: Call, isPressed: boolean, context: C): Promise<Hearing<C> | undefined>
}

/** What a write would do. The guard for writes decides from it whether to ask first. */
export interface Effect extends core.Effect {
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

/** What has led to a question back. */
export interface Asking {
  readonly call: Call | undefined
  /** The whole channel sees the question. */
  readonly isPublic: boolean
  /** It asks whether to make the call at all, and not how. */
  readonly isConfirmation: boolean
}

/** How a command stores the outages that it has been told of, but hasn't recorded. Each `save` resolves to its row's key, if it has written one. */
export interface WaitingRows<C> {
  saveAskedBack(question: QuestionBack, asking: Asking, context: C): Promise<string | undefined>
  /** For a language model's call that couldn't be made. */
  saveRefused(call: Call, context: C): Promise<string | undefined>
  /** Call it once their questions are answered. */
  close(keys: readonly string[], context: C): Promise<void>
}

export interface Command<C> extends core.Command<C> {
  readonly subcommands: Readonly<Record<string, Subcommand<C>>>
  names?(context: { readonly asker: Asker; readonly store: OpenStore }): Promise<readonly string[]>
  /** Throws a Refusal that asks which review a sentence is for, before anything else is asked about its call. */
  checkMeant?(call: Call, message: string, context: C): Promise<void>
  /** Throws a Refusal that asks first if a sentence doesn't say enough for this write. */
  checkSentence?(call: Call, context: C): Promise<void>
  readonly proposals?: Proposals<C>
  readonly waitingRows?: WaitingRows<C>
  readonly overhearing?: Overhearing<C>
  /** Stores the outages that a call of any command has only put into its thread, and returns what that changes there. The context has the thread as it was before. */
  keepOutages?(changes: Thread, call: Call, context: C): Promise<Thread>
  /** Adds to a reply of any command that wrote something or changed the thread's subject. The context has the thread as it is after. */
  afterChange?(reply: Reply, context: C): Promise<Reply>
  /** The call that follows all of an input's calls, if those have reported an outage that needs one. */
  afterReport?(reported: Reported, context: C): Promise<Call | undefined>
  /** Updates the stored outages that a thread points at, as a part of the call. The context has the thread as it is after. */
  followCall?(call: Call, before: Thread, context: C): Promise<void>
  /** Describes what a message's writes have changed. */
  drawReceipts?(receipts: readonly Receipt[], beside: BesideReceipts, context: C): readonly Part[]
  /** It stands beside the team's work, as help and the quiz do. A language model neither looks it up nor puts it into words. */
  readonly isAside?: true
  /** Finds the waiting corrections and doubts of the asker's own thread, which a verdict has to count. */
  findAmendments?(context: C, isOfLedger: boolean): Promise<PendingImpact[]>
}
