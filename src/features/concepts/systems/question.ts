// Reads what a message asks of which real systems: what they are, the thread's last question again, or something in its own words.

import type { Library, System } from '../../../core/services/library.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { AspectName } from '../answers/aspects.ts'
import type { Inquiry, ShownEntries } from '../answers/candidates.ts'
import { parseQuestion, stemsOf } from '../answers/question.ts'
import { isFraming } from '../lookup/mentions.ts'
import { namesOfSystem, plainWords, systemsMeant, systemsShown } from './names.ts'

export interface SystemQuestion {
  readonly systems: readonly System[]
  /** The stems of what is asked, without the systems' names. Undefined if it only asks what they are. */
  readonly terms: readonly string[] | undefined
  /** The settings that it names, such as `sync_binlog`. */
  readonly settings?: readonly string[]
  /** It asks the thread's last question of other systems. */
  readonly isRepeat?: true
}

/** The search's synonyms for systems. "Partition" needs its context, because in Kafka and DynamoDB it's a shard. */
const SYNONYMS = Object.entries({
  unreachable: `network partition, network partitions, network split, network splits, netsplit, during a partition, under a partition,
    in a partition, handle partitions, partition tolerant, partitioned, cut off`,
  'split brain unreachable': 'split brain',
  minority: 'lose quorum, loses quorum, lost quorum, without quorum, without a quorum, quorum is lost',
  'cp ap': 'consistency or availability, availability or consistency',
  'strong consistent linearizable': 'strongly consistent',
  rollback: 'rolled back, roll back',
  ack: 'acked, acking',
  semisynchronous: 'semi sync, semisync',
  w1: 'w 1',
}).flatMap(([term, phrases]) => phrases.split(/,\s+/).map((phrase) => [` ${phrase} `, ` ${term} `] as const))

/** They're in many questions, and tell no answer from another. */
const GENERAL = new Set(
  stemsOf('default box plain cluster database system kind type risk claim true apache amazon aws'),
)
/** "What kind of database is X?" and "how does X work?" ask for the definition. */
const OF_DEFINITION = wordSet('kind sort type database db system tool product used use good how work works s')
const ASKING = wordSet('what whats explain define tell how and')
/** "What about X?", "same question for X" and "does X?" ask the last question again. */
const OF_REPEAT = wordSet(
  'and what how about same question thing for with in on does do is can will ok okay so then now too also',
)
const MOST_SYSTEMS = 3
const MOST_TERMS = 24

/** The words of a system's names, and any short form of its id among its search words, such as "dynamo". */
const nameWordsOf = cachePerObject((system: System) =>
  [...namesOfSystem(system), ...system.words.filter((word) => system.id.startsWith(word))].flatMap(plainWords),
)
const nameStemsOf = cachePerObject((system: System) => stemsOf(nameWordsOf(system).join(' ')))

/** The stems of a text that can tell one answer on these systems from another. */
export function termsOf(text: string, systems: readonly System[]): string[] {
  const names = systems.flatMap(nameStemsOf)
  const typed = SYNONYMS.reduce(
    (line, [phrase, term]) => line.replaceAll(phrase, term),
    ` ${words(text.toLowerCase()).join(' ')} `,
  )
  return stemsOf(typed).filter((stem) => !names.includes(stem) && !GENERAL.has(stem))
}

/** The names with a dot or an underscore between their words, in lower case. */
export const settingsIn = (text: string): string[] => text.toLowerCase().match(/\b[a-z]{2,}(?:[._][a-z]{2,})+/g) ?? []

/** Whether the words beside a system's name ask the last question again: "what about" and "how about" do, and "what is" doesn't. */
function isRepeat(otherWords: readonly string[]): boolean {
  if (otherWords.length === 0 || !otherWords.every((word) => OF_REPEAT.has(word))) return false
  const needsWhat = otherWords.includes('about') && !otherWords.includes('how')
  return otherWords.includes('what') === needsWhat
}

/**
 * The terms that "what about MySQL?" asks again: those of the thread's last question on a system, or else the title of the entry shown
 * last. Undefined if that entry was a system, since then only the definition is wanted.
 */
function lastTerms(lastShown: ShownEntries, library: Library): SystemQuestion['terms'] {
  if (lastShown.asked) return lastShown.asked.terms
  if (systemsShown(lastShown, library).length > 0) return undefined
  return termsOf(lastShown.entries[0]?.title ?? '', [])
}

/** Whether a text asks how the team's own cluster is doing: "is the postgres replica stale?", "is redis losing writes?". */
function asksForStatus(text: string, library: Library): boolean {
  const [verb, second = '', third = '', fourth = ''] = plainWords(text)
  if (verb !== 'is' && verb !== 'are') return false
  if (second === 'the') return library.systemsIn(third).length > 0
  return library.systemsIn(second).length > 0 && [third, fourth].some((word) => word.endsWith('ing'))
}

const MODALS = wordSet('does can could will would should')

/** Whether a text has a question after a description, without a question mark: "in WAL mode does a reader block". */
export function asksInPassing(text: string): boolean {
  const typed = plainWords(text)
  const isDenied = (at: number): boolean => ['t', 'not'].includes(typed[at + 1] ?? '')
  const hasModal = typed.some((word, at) => MODALS.has(word) && !isDenied(at))
  return hasModal || text.split(', ').some((clause) => parseQuestion(clause).asks)
}

const OF_INTRODUCTION: readonly (AspectName | undefined)[] = ['definition', 'simpler', 'purpose']

/** The system of "what's etcd for?", also if a remark follows: "what's etcd for, I only know its name". */
function systemToIntroduce(text: string, library: Library): System | undefined {
  const [first = '', ...remarks] = text.split(', ')
  const { aspect, subject } = parseQuestion(first)
  const [system, other] = library.systemsIn(first)
  if (!system || other || !OF_INTRODUCTION.includes(aspect)) return undefined
  const isAboutName = subject.every((stem) => nameStemsOf(system).includes(stem))
  return isAboutName && !remarks.some((remark) => parseQuestion(remark).asks) ? system : undefined
}

/** The systems whose difference is asked for, of which "it" may be the thread's. Empty unless there are several. */
export function systemsCompared(
  { question: { text, aspect }, lastShown }: Inquiry,
  library: Library,
): readonly System[] {
  if (aspect !== 'difference') return []
  const named = library.systemsIn(text)
  const comparesWithIt = named.length === 1 && plainWords(text).includes('it')
  const before = lastShown && comparesWithIt ? systemsShown(lastShown, library) : []
  const systems = [...new Set([...before, ...named])]
  return systems.length > 1 && systems.length <= MOST_SYSTEMS ? systems : []
}

/** Whether the words beside a system's name ask for its definition. "How does Kafka work?" does, and "how is Kafka?" doesn't. */
function asksWhatItIs(otherWords: readonly string[]): boolean {
  const isHowAreYou = otherWords.includes('how') && !otherWords.some((word) => word.startsWith('work'))
  return otherWords.length === 0 || (otherWords.some((word) => ASKING.has(word)) && !isHowAreYou)
}

/**
 * Reads which systems a message asks about, and what of them: "can Kafka lose a write?" has the terms "lose" and "write". Undefined if
 * it's about no system, or is as vague as "is Kafka down?".
 */
export function readSystemQuestion(inquiry: Inquiry, library: Library): SystemQuestion | undefined {
  const { question, lastShown } = inquiry
  const introduced = systemToIntroduce(question.text, library)
  if (introduced) return { systems: [introduced], terms: undefined }
  const systems = systemsMeant(inquiry, library)
  if (systems.length === 0 || systems.length > MOST_SYSTEMS) return undefined
  if (asksForStatus(question.text, library)) return undefined
  const isNamed = library.systemsIn(question.text).length > 0
  const names = systems.flatMap(nameWordsOf)
  const otherWords = plainWords(question.text).filter((word) => !names.includes(word))
  // "What about MySQL?" asks the thread's last question again, of another system.
  if (isNamed && lastShown?.entries[0] && isRepeat(otherWords))
    return { systems, terms: lastTerms(lastShown, library), isRepeat: true }
  // With only framing words beside the name, it asks what the system is, or nothing at all.
  if (otherWords.every((word) => isFraming(word) || OF_DEFINITION.has(word)))
    return isNamed && asksWhatItIs(otherWords) ? { systems, terms: undefined } : undefined
  const terms = termsOf(question.text, systems)
  if (terms.length === 0 || terms.length > MOST_TERMS) return undefined
  return { systems, terms, settings: settingsIn(question.text) }
}
