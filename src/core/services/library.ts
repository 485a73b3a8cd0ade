// The library of terms as commands use it. src/features/concepts/ implements it. Entries are plain data, because they're cached between starts.
//
// The core imports no feature, so this folder declares what a command can reach through its context, as in `context.library.isName('cap')`.

import type { TermRow } from '../../store/schema.ts'
import type { Text } from '../reply.ts'

export interface Library {
  readonly topics: readonly Topic[]
  readonly concepts: readonly Concept[]
  /** Real systems, such as Kafka. People name them in every incident, so they aren't among `concepts` or the names in a text. */
  readonly systems: readonly System[]
  /** The systems that a text names, in order of appearance. If it names none, those whose settings or tools it has. */
  systemsIn(text: string): readonly System[]
  concept(id: string): Concept | undefined
  topic(id: string): Topic | undefined
  /** What was left out of a team's folders, and where. */
  readonly faults: readonly Fault[]
  /** A line for each name of ours that a team's entry has taken. */
  readonly taken: readonly string[]
  /** The concept with this id, else the topic. */
  entry(id: string): LibraryEntry | undefined
  comparison(a: string, b: string): Comparison | undefined
  look(text: string): LookupResult
  /** Whether a text is just the name of an entry or a neighbouring term, "what is" apart. */
  isName(text: string): boolean
  /** Whether a text asks what a name means. "Error budget?" may ask for a value too. */
  asksMeaning(text: string): boolean
  /** Whether a short text is the name of an entry with a slip in it. */
  isNearName(text: string): boolean
  /** Ids of the concepts that running text mentions, in order of appearance. */
  mentioned(text: string): readonly string[]
  /** Entries whose name begins with, contains or resembles what was typed; the topics where nothing was. At most `count`. */
  complete(typed: string, count: number): readonly LibraryEntry[]
  readonly search: Search
  /** The entry that a hit of the search stands for, or the two that it compares. */
  entriesOfHit(hit: Hit): readonly LibraryEntry[]
  /** Built by the first question that needs it. */
  answers(): AnswerIndex
  /** Every name of a concept in a text, whatever it means there. */
  namesIn(text: string): readonly NameInText[]
  /** The library as one workspace sees it, with the terms it has defined in chat. */
  withTerms(rows: readonly TermRow[]): Library
  readonly teamTerms: readonly TermRow[]
  /** The workspace's term with exactly this name or id, "what is" apart. */
  teamTerm(text: string): TermRow | undefined
  /** The name that a question asks for, if a team could define it. */
  newName(text: string): string | undefined
}

/** What a text was found to mean. */
export type LookupResult =
  | {
      readonly type: 'entry'
      readonly entry: LibraryEntry
      readonly matched: Matched
      readonly others: readonly LibraryEntry[]
      /** The term that was asked for, if it's only related to the entry. */
      readonly neighbour?: string
    }
  | { readonly type: 'pair'; readonly pair: readonly [LibraryEntry, LibraryEntry] }
  /** A comparison of three or more terms. `ignored` has the other words, such as an unknown term or a product. */
  | { readonly type: 'several'; readonly entries: readonly LibraryEntry[]; readonly ignored: string }
  /** A comparison of which one side is not in the library. */
  | { readonly type: 'half'; readonly known: LibraryEntry; readonly matched: Matched; readonly unknown: string }
  | { readonly type: 'choice'; readonly entries: readonly LibraryEntry[] }
  | { readonly type: 'unknown'; readonly asked: string; readonly suggestions: readonly LibraryEntry[] }

type Matched = 'title' | 'alias' | 'search'

export interface Search {
  hits(text: string): Hits
  /** Whether an entry or a field elsewhere says this word, and it carries meaning. */
  knows(word: string): boolean
  /** Whether the entries write this word in lower case. Unlike `knows`, that leaves out people's names. */
  isOrdinary(word: string): boolean
  /** The weight of the words, names apart, that a text shares with an entry: how far it is about it. */
  company(text: string, entry: LibraryEntry, name: readonly string[]): number
}

/** What a text may mean. */
export interface Hits {
  /** At most 16 entries and comparisons, best first. */
  readonly entries: readonly Hit[]
  /** How likely it is about something that no entry explains: 0 to 1. */
  readonly elsewhere: number
  /** The share of what it says, by weight, in words that no entry has: 0 to 1. */
  readonly strange: number
}

export interface Hit {
  /** `concept:<id>`, `topic:<id>` or `comparison:<id> <id>`. */
  readonly key: string
  /** Share of what the query says, by the weight of its words, that this document speaks of: 0 to 1. */
  readonly coverage: number
  /** How likely it is what was meant, among entries, comparisons and fields elsewhere: 0 to 1. */
  readonly share: number
  /** Whether the query holds one of its names. */
  readonly named: boolean
}

export interface AnswerIndex {
  /** The entries whose written questions or signs are most like a text, each with its score as a share of the best. */
  entriesFor(text: string): ReadonlyMap<LibraryEntry, number>
  /** A short entry and its nearest entry answer each other's questions: Raft and Consensus. In the library's order. */
  familyOf(entries: readonly LibraryEntry[]): readonly Concept[]
  /** Whether some entry's text has this stem. */
  knows(stem: string): boolean
  /** Whether people ask about it: it's in a name or a written question. Other words are mostly chat, such as "folks" and "hassle". */
  isTopical(stem: string): boolean
  /** Whether some written question has all of these figures. */
  asksAbout(figures: readonly string[]): boolean
  /** The word that this one is a single slip away from, if there is one. */
  respell(word: string): string | undefined
  /** How much a stem says: the rarer, the more. */
  weigh(stem: string): number
  /** The products that a text names, as it spells them. */
  productsIn(text: string): readonly string[]
  /** Those of them that no entry speaks of. */
  unknownNamesIn(text: string): readonly string[]
}

export interface NameInText extends Mention {
  readonly entry: Concept
  readonly name: string
  /** The name is an ordinary word too. */
  readonly isEveryday: boolean
}

/** A name found in a text: offsets count its words. */
export interface Mention {
  readonly id: string
  readonly from: number
  readonly to: number
}

export interface TermCache {
  /** Never rejects: if the store is slow or down, the terms are those that were read last. */
  load(workspace: string): Promise<readonly TermRow[]>
  /** The terms that were read last, without waiting. */
  peek(workspace: string): readonly TermRow[]
  invalidate(workspace: string): void
}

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

interface Behaviour extends Readonly<Record<Point, { readonly byDefault: Text; readonly setting: Text }>> {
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
