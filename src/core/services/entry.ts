// The library's entries, which src/features/concepts/content/ reads from files. They are plain data, because they're cached between starts.

import type { Text } from '../reply.ts'

export interface Topic extends SearchText, Ownership {
  readonly type: 'topic'
  readonly id: string
  readonly number: number
  readonly title: string
  readonly line: string
  /** Headline terms first, then the topic's other concepts. */
  readonly terms: readonly string[]
  readonly headline: number
  readonly covers: Text
  readonly why: Text
  readonly figure?: string
  readonly table?: Table
  readonly reading?: Text
  readonly start: Text
  readonly mistakes: readonly Text[]
  readonly examples: readonly Text[]
  readonly questions: readonly WrittenAnswer[]
  readonly reviewedOn: string
  readonly sources: readonly Source[]
}

/** Indexed for search, and never shown. */
export interface SearchText {
  readonly aliases: readonly string[]
  readonly asked: readonly string[]
  readonly words: readonly string[]
}

/** What an entry is once there are a team's own beside ours. */
interface Ownership {
  /** From a folder of CONTENT_DIRS: its names win over those of ours. */
  readonly isTeams?: boolean
  /** Other ids that lead to it: those of entries that it replaces or that were merged into it. */
  readonly standsFor?: readonly string[]
}

export interface Table {
  readonly head: readonly string[]
  readonly rows: readonly (readonly Text[])[]
}

/** A question that people ask about an entry. The answer makes sense without it. */
export interface WrittenAnswer {
  readonly question: string
  readonly answer: Text
}

interface Source {
  readonly who: string
  readonly year: number
  readonly title: string
  readonly url: string
  readonly supports: string
  /** It's first-hand, such as a standard or the original paper, so a short list of sources names it first. */
  readonly primary: boolean
}

export interface Concept extends SearchText, Ownership {
  readonly type: 'concept'
  readonly id: string
  readonly title: string
  readonly topic: string
  readonly kind: string
  /** What the title stands for, if it's an acronym. */
  readonly expansion?: string
  /** A short entry has little more than a definition, and its only related entry is the nearest one. */
  readonly isShort?: boolean
  readonly definition: Text
  readonly why: Text
  readonly number: Text
  readonly trap: Text
  /** A drawing, and the same in words. The search reads neither. */
  readonly figure?: { readonly text: string; readonly alt: string }
  readonly how: readonly Text[]
  readonly tradeoffs: readonly Text[]
  readonly useWhen: readonly Text[]
  readonly avoidWhen: readonly Text[]
  readonly looksLike: readonly Text[]
  readonly examples: readonly Text[]
  readonly confusedWith: readonly Text[]
  /** Ids of the entries that `confusedWith` speaks of, in order. */
  readonly confusedIds: readonly string[]
  readonly assumes?: Text
  readonly plainWords: Text
  readonly check: readonly Text[]
  readonly doNow: readonly Text[]
  readonly prevent: readonly Text[]
  readonly questions: readonly WrittenAnswer[]
  /** Related terms that have no entry of their own, and lead to this one. */
  readonly neighbours: readonly string[]
  /** Those of its names that are ordinary words too. */
  readonly everyday: readonly string[]
  /** Both directions: what it names and what names it, its own first. */
  readonly related: readonly string[]
  /** The id of the concept that takes this one in: a text that fits both about as well is answered with it. */
  readonly broader?: string
  /** Empty where a team's entry doesn't say. */
  readonly reviewedOn: string
  readonly checkAfter?: string
  readonly sources: readonly Source[]
  /** Only a real system has this, such as Kafka. */
  readonly behaviour?: Behaviour
}

/** What a system does in a network partition, what an acknowledged write survives, and what a read may see. */
export type Point = 'partition' | 'writes' | 'reads'

export interface Behaviour extends Readonly<Record<Point, { readonly byDefault: Text; readonly setting: Text }>> {
  /** What it's true for, as it stands in a sentence: "Kafka 4 with the Java client". */
  readonly version: string
}

export type System = Concept & { readonly behaviour: Behaviour }

export interface Fault {
  readonly file: string
  readonly line: number
  readonly problem: string
}

export type LibraryEntry = Concept | Topic

export interface Comparison {
  readonly type: 'comparison'
  readonly pair: readonly [string, string]
  readonly asked: readonly string[]
  readonly difference: Text
  readonly table: Table
  readonly choose: readonly Text[]
  readonly reviewedOn: string
}
