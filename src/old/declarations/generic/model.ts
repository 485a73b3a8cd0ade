// The language model, as one input may use it. Its own words are always marked as its own.
//
// `C` is always `Context`, which has the model and so can't be imported here. Import these types from ../model.ts, which fills it in.

import type { Call } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/generic/option.ts'
import type { Block } from '../../../core/reply.ts'
import type { Citation } from '../../../core/services/documents.ts'
import type { Model as PlainModel } from '../../../core/services/model.ts'
import type { Review } from '../domain/review.ts'
import type { Reply } from '../reply.ts'
import type { Candidate } from './command.ts'

/** A call and its whole reply, which may be a question back. */
export interface Result {
  readonly call: Call
  readonly reply: Reply
}

/** Something for the model to write from all that it may see: the review, the thread, the budgets and the other incidents. */
export interface Task {
  /** Only an answer may propose changes. A document is longer than a text. */
  readonly kind: 'answer' | 'text' | 'document'
  /** What to write, in fixed words. */
  readonly instructions: string
  /** The question, or the reader and the wishes. */
  readonly request: string
  /** The incident, if it's not the thread's own. */
  readonly which?: { readonly name?: string | undefined; readonly incident?: string | undefined }
  /** Calls whose results it gets at once. */
  readonly calls?: readonly Call[]
  /** What to search the team's history for, beside the request's own words. */
  readonly searches?: readonly string[]
  /** It's for people outside the company, so its material has no budgets, other incidents or documents. */
  readonly isPublic?: boolean
  /** It's a postmortem, which follows the team's template or their latest one. */
  readonly followsLayout?: boolean
  /** Whose words are in the request, apart from those that it mentions. */
  readonly authors?: readonly string[]
}

/** What the model wrote, after the checks. It has no blocks if it had nothing to add. */
export interface Written {
  readonly blocks: readonly Block[]
  /** Its remark to the asker, such as a wish that it couldn't meet. */
  readonly note: string
  /** Its figures that are neither in the material nor worked out by Nines. */
  readonly unchecked: readonly string[]
  /** The same with those that an answer isn't checked for, such as counts. */
  readonly unbacked: readonly string[]
  /** Sentences on the commands to check, and on what it couldn't see or was left out. */
  readonly gaps: readonly string[]
  /** It has filled in a document's command. */
  readonly isAdapted: boolean
  /** The ids of the library's entries that it rests on. */
  readonly entries: readonly string[]
  /** Changes that have to wait for a yes. */
  readonly proposed: readonly Call[]
  /** The replies to its lookups, the last one last. */
  readonly lookups: readonly Reply[]
  /** It could read Prometheus' series, so its words may hold label values. */
  readonly hasSeries: boolean
  /** Shows its queries to Prometheus, if it made any. */
  readonly queries: Call | undefined
  /** Shows the working of the last calculation that it was given. */
  readonly working: Call | undefined
  /** The documents that it rests on, the best first. */
  readonly citations: readonly Citation[]
  /** The versions of all documents whose text it was shown or whose title it names, because a model may use one without citing it. */
  readonly versions: string[]
  /** What it was shown of the team's history, which decides who may read the text. */
  readonly seen: Seen
}

/** A numbered list to choose from. */
export interface PickTask<Role extends string, Name extends string = never> {
  /** What the items are, in fixed words. */
  readonly task: string
  /** What to pick, by name: "the line at which the impact began". */
  readonly roles: Readonly<Record<Role, string>>
  /** What to copy out of the input, by name. Nothing checks that it's there. */
  readonly copies?: Readonly<Record<Name, string>>
  readonly items: readonly string[]
  /** Stands above the list, such as the question. */
  readonly about?: string
}

/** What a message asks for, after the guards. No candidates means small talk. */
export interface Translation<C> {
  readonly candidates: readonly Candidate<C>[]
  /** The faulty calls and those that depend on them, once they've been taken out of `candidates`. */
  readonly leftOut?: readonly Candidate<C>[]
  /** Asks for a call in place of one that its subcommand refused. A message gets one repair at most. */
  readonly repair?: (call: Call, refusal: string) => Promise<Candidate<C> | undefined>
}

/**
 * An input's requests share one timeout, unless they have `limits`. Each counts towards the daily limit. Any failure gives undefined.
 * A request throws a Refusal if somebody whose data it holds has deleted that meanwhile.
 */
export interface Model<C> extends PlainModel {
  /** Indexes into `items` for each role, in the model's order, and a text for each copy, which may be empty. */
  pick<Role extends string, Name extends string = never>(
    picking: PickTask<Role, Name>,
  ): Promise<Readonly<Record<Role, readonly number[]> & Record<Name, string>> | undefined>
  /** @param isPasted it came with a paste or holds a forwarded message, so it may not be the asker's own wish */
  translate(text: string, readerContext: ReaderContext<C>, isPasted: boolean): Promise<Translation<C> | undefined>
  /** Needs `mayWrite`. It changes nothing. Throws if the store fails, and a Refusal if the task's incident can't be found. */
  write(task: Task, context: C): Promise<Written | undefined>
  /**
   * Writes a call without people's words, so that the thread can keep it for follow-ups. Undefined if it's of no use
   * for the next message.
   */
  remember(call: Call, context: C): string | undefined
}

/** What a model has been shown of the team's history. */
export interface Seen {
  /** Their ids. */
  readonly documents: readonly string[]
  readonly reviews: readonly Review[]
  /** It has made a call whose result may quote any review of the channel. */
  readonly hasLookedUpReviews: boolean
}
