// What a thread remembers between messages.
//
// It holds numbers, names and ids. docs/reference/stored-data.md has to list whatever is added.

import type { Figures } from '../store/record.ts'
import type { Outage } from '../values/outage/types.ts'
import type { Arguments, Call } from './call.ts'
import type { Question } from './question.ts'

/** The availability that a thread's last sum came to, for "how much downtime is that?". Any other sum clears it. */
export interface LastResult {
  /** In percent. */
  readonly availability: string
  /** What it is: worked out from parts or repairs, measured, or only a target. */
  readonly of: 'estimate' | 'measurement' | 'target'
  /** The system that has it, as /availability reads it, and the one before that, for "undo that". */
  readonly system?: string | undefined
  readonly before?: string | undefined
  /** The share of the system's failures that have a common cause. */
  readonly shared?: string | undefined
  /** The name of a new part whose figure was asked for. */
  readonly adding?: string | undefined
  /** The target that the last answer compared it with. It's empty while Nines asks for one. */
  readonly target?: string | undefined
}

/** An SLO, an incident, an action or a document, as the options that name it. */
type ListedItem = {
  readonly name?: string
  readonly incident?: string
  readonly line?: string
  readonly id?: string
}

/** The last practice question of a thread. It doesn't say what was picked. */
export interface Practice extends ShownQuestion, Sitting {
  readonly isAnswered: boolean
  /** The last one that was answered before it. */
  readonly before?: ShownQuestion | undefined
  /** In epoch milliseconds. */
  readonly at: number
  /** Whose it is. The store blanks this field by name when that person's data is deleted. */
  readonly waitsFor: string
}

export interface ShownQuestion {
  readonly question: string
  readonly seed: string
}

/** The options that go from one practice question to the next. */
export type Sitting = Arguments<'quiz', 'next'>

/** What the thread is about. */
export interface Subject {
  /** The zone of its pasted timeline, in which everybody's times are read from then on. */
  readonly zone?: string | undefined
  /** The outages that its sums are about. */
  readonly told: readonly Outage[]
  /** The last sum was a what-if, with these outages in their place. */
  readonly whatIf?: readonly Outage[] | undefined
  /** Their target in percent and their window, if no SLO is saved. */
  readonly target?: number | undefined
  readonly window?: string | undefined
  /** Its review, that review's one SLO, and the numbers of its incidents. A message is read with these, but they aren't stored. */
  readonly review?: string | undefined
  readonly slo?: string | undefined
  readonly incidents?: readonly number[]
}

/** What a reply has offered, so that a short message can answer it. */
export interface Shown {
  /** Its buttons' tokens, by the hashes of their labels. */
  readonly tokens: Readonly<Record<string, string>>
  /** The value that it asks for, and the call that lacks it. */
  readonly awaits?: { readonly call: Call; readonly option: string } | undefined
  /** Nobody else saw it. */
  readonly isPrivate: boolean
  /** Only they can decide something by typing, and only until then. The store blanks this field by name when their data is deleted. */
  readonly waitsFor: string
  readonly waitsUntil: number
}

/** What an outage has without anybody having said it: its day, its half of the day, or that it hit everybody. */
export type Assumed = Partial<Readonly<Record<'day' | 'half' | 'share', string | undefined>>>

/** How far Nines has come in asking about a review. What's missing isn't stored, since the record shows that. */
export interface Interview {
  /** The keys of the open question, of the one that was answered before it, and of those that were skipped. */
  readonly asked?: string | undefined
  readonly answered?: string | undefined
  readonly skipped?: readonly string[] | undefined
  /** How many messages in a row have ignored the open question, and how many things were missing when it was asked. */
  readonly ignored?: number | undefined
  readonly missing?: number | undefined
  /** Nothing counts as an answer after this time, in epoch milliseconds. */
  readonly until?: number | undefined
  /** Each is asked about for as long as the outage has this value. */
  readonly assumed?: Assumed | undefined
  /** The name of the SLO that people have named, until there's an outage on it. */
  readonly slo?: string | undefined
}

/** The outage that some words may have told of. */
export interface AskedTrouble {
  /** The ids of its SLOs. With neither those nor a service, it may be on any SLO of the channel. */
  readonly slos: readonly string[]
  readonly service: string | null
  readonly figures: Figures
  readonly severity?: string | undefined
  /** The question is whether this incident was worse than the record has it. Its `ref` tells when its figures have changed since. */
  readonly incident?: { readonly ref: string; readonly number: number }
  /** In epoch milliseconds. */
  readonly askedAt: number
}

export type PartOfDay = 'morning' | 'afternoon' | 'evening' | 'night'

/** Stored as JSON, so a field keeps its name. In an update, `undefined` clears a field. */
export interface Thread {
  readonly subject?: Subject | undefined
  /** The id of the review that it last worked on. Empty once somebody has started over. */
  readonly review?: string | undefined
  readonly interview?: Interview | undefined
  /** The last day gone by that people have named, as 'YYYY-MM-DD', and its part. Times without a day may be that one's. */
  readonly namedDay?: { readonly day?: string | undefined; readonly part?: PartOfDay | undefined } | undefined
  /** The first message of a chain of replies, under which its messages are kept for a language model. */
  readonly firstConversation?: string | undefined
  /** The last reply that had buttons or asked for a value. */
  readonly lastReply?: Shown | undefined
  /** The last question about numbers, which a follow-up changes. */
  readonly question?: Question | undefined
  /** Its last report was only asked about, or lay within a known incident, so a change that names no incident asks first. */
  readonly hasUnsavedReport?: true | undefined
  /** Trouble that nobody has confirmed or dismissed yet. Until they do, this thread gets no yes to deploying. */
  readonly askedTrouble?: AskedTrouble | undefined
  /** A language model has read what people wrote in it until this time, in epoch milliseconds. */
  readonly readUntil?: number | undefined
  /** The last call of a calculator, so that a follow-up can change one value. */
  readonly calculation?: Calculation | undefined
  /** The `type` of the last answer, which says what "that" is. */
  readonly answered?: string | undefined
  /** The last question about a saved SLO, for "and last month?". */
  readonly about?: Call | undefined
  /** The availability that the last sum came to, for "how much downtime is that?". */
  readonly result?: LastResult | undefined
  /** What the last list showed, in its order, for "the second one". */
  readonly listed?: readonly ListedItem[] | undefined
  /** The library's entry that was shown last, or the two compared, and keys of the sentences shown. A noted cause only gives a guess. */
  readonly term?:
    | {
        readonly ids: readonly string[]
        readonly shown: readonly string[]
        readonly isGuess?: boolean
        /** The entry before it, for "what's the difference?". */
        readonly before?: string | undefined
        /** The systems that were asked about, and the library's search terms for what was asked, for "what about Mongo?". */
        readonly asked?:
          | { readonly systems: readonly string[]; readonly terms?: readonly string[] | undefined }
          | undefined
      }
    | undefined
  /** The id of the document that was just quoted, for "how did we fix it?". */
  readonly document?: string | undefined
  /** The last practice question of the quiz, for "why?" and "next". */
  readonly practice?: Practice | undefined
  /** The last answer showed an outage or its budget, so "it" means that outage. Any other message clears it, even small talk. */
  readonly isOnOutage?: true | undefined
  /** Takes back the last write. Any other answer clears it. */
  readonly undo?: Call | undefined
}

/** The last call of a calculator, and the option that was asked for or changed last. */
export interface Calculation {
  readonly call: Call
  readonly option?: string | undefined
}

/**
 * Carries the time zone of a thread's pasted timeline over into a new `subject`, unless somebody has started over.
 * @param byReply what the reply itself changes in the thread
 */
export function withZoneKept(changes: Thread, byReply: Thread | undefined, before: Thread): Thread {
  const zone = before.subject?.zone
  if (zone === undefined || !('subject' in changes) || byReply?.review === '') return changes
  return { ...changes, subject: { told: [], ...changes.subject, zone } }
}
