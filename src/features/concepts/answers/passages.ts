// Cuts an entry into passages: a few sentences that make sense alone, each with the words that introduce it.

import { bold, link, plain, type Span, spans, type Text } from '../../../core/reply.ts'
import type { Concept, LibraryEntry, Point, Topic } from '../../../core/services/library.ts'
import { hash } from '../../../lib/math/random.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { type Pair, unmarkedText, wordCount } from '../content/entry.ts'

export type Section = keyof typeof SECTIONS | keyof typeof TOPIC_SECTIONS | 'written' | 'difference' | 'choose'

export interface Passage {
  /** Its entry, or the two that it compares. */
  readonly entries: readonly [LibraryEntry] | Pair
  readonly section: Section
  /** Its place in the section, from 0. */
  readonly place: number
  /** What stands between the entry's name and the text: "for example". */
  readonly lead: string
  readonly text: Text
  /** The written question that it answers. */
  readonly question?: string
}

type Piece = readonly [lead: string, text: Text]

/** A passage stops growing at this length. */
const MOST_WORDS = 66
const MOST_SOURCES = 3
/** A sentence that starts like this leans on the one before it. */
const LEANS =
  /^(?:it|its|this|that|these|those|they|their|but|so|then|and|or|both|each|either|otherwise|the (?:other|second|same|rest))\b/i

/** The first three items as sentences, or fewer if they're long. */
export function firstOf(items: readonly Text[], most = 3): Text {
  const joined = joinTexts(items.slice(0, most).map(asSentence))
  return most > 1 && wordCount(joined) > MOST_WORDS ? firstOf(items, most - 1) : joined
}

/** Joins a list into one sentence: "It helps if A, and if B." What follows a colon in an item goes into brackets. */
function conditions(lead: string, items: readonly Text[], between: string): Text {
  const clauses = items.map((item) =>
    unmarkedText(item)
      .replace(/\.$/, '')
      .replace(/: (.*)/, ' ($1)'),
  )
  return items.length === 0 ? [] : spans(`${lead} ${clauses.join(`, ${between} if `)}.`)
}

/**
 * An entry's reasons for it as one sentence: "It helps if A, and if B." Some must all hold and others are alternatives, and "and if"
 * fits both.
 */
export const useWhen = ({ kind, useWhen: items }: Concept): Text =>
  conditions(kind === 'failure' ? 'Suspect it if' : 'It helps if', items, 'and')
/** The first reasons against it as one sentence: "It's a poor fit if A, or if B." One of them is enough. */
const avoidWhen = ({ kind, avoidWhen: items }: Concept, most: number): Text =>
  conditions(kind === 'failure' ? 'Look elsewhere if' : "It's a poor fit if", items.slice(0, most), 'or')

/** A passage for each step or sentence that makes sense without the one before it. */
function howItWorks({ how }: Concept): Piece[] {
  // The steps of a list depend on each other, so a short list stays whole.
  if (how.length > 1 && wordCount(joinTexts(how)) <= MOST_WORDS) return [['', firstOf(how, how.length)]]
  const items = how.length > 1 ? how : how.flatMap(sentencesOf)
  return items.flatMap((item, at): Piece[] =>
    at > 0 && LEANS.test(unmarkedText(item)) ? [] : [['', firstOf(items.slice(at))]],
  )
}

export const citation = ({ who, year, title, url }: Concept['sources'][number]): Text =>
  spans(`${who} (${year}), `, link(title, url))

/** The passage that cites an entry's first three sources, the primary ones first. */
function sources({ sources: all }: LibraryEntry): Piece[] {
  const main = all.toSorted((a, b) => Number(b.primary) - Number(a.primary)).slice(0, MOST_SOURCES)
  const lead = all.length > MOST_SOURCES ? 'main sources' : 'sources'
  return [[lead, asSentence(joinTexts(main.map(citation), '; '))]]
}

const examples = (entry: LibraryEntry): Piece[] =>
  entry.examples.map((example) => ['for example', asSentence(example)])

/** Makes the passage on one point of a system's behaviour, such as reads: what happens by default, and the setting that changes it. */
const point =
  (name: Point, lead: string) =>
  ({ behaviour }: Concept): Piece[] =>
    behaviour ? [[lead, joinTexts([behaviour[name].byDefault, behaviour[name].setting])]] : []

const SECTIONS = {
  definition: ({ definition, why }) => [['', joinTexts([definition, why])]],
  gist: ({ definition }) => [['', definition]],
  why: ({ why }) => [['', why]],
  plainWords: ({ plainWords }) => [['', plainWords]],
  trap: ({ trap }) => [['', trap]],
  number: ({ number }) => [['', number]],
  how: howItWorks,
  tradeoffs: ({ tradeoffs }) => [['the trade-offs', firstOf(tradeoffs.map(withBut))]],
  applies: (entry) => [['', joinTexts([useWhen(entry), avoidWhen(entry, 2)], '\n')]],
  avoidWhen: (entry) => [['', avoidWhen(entry, 3)]],
  looksLike: ({ looksLike }) => [['what you may see', firstOf(looksLike)]],
  examples,
  confusedWith: ({ confusedWith }) => [['compared with similar terms', firstOf(confusedWith)]],
  check: ({ check }) => [['what to check', firstOf(check)]],
  doNow: ({ doNow }) => [['what to do now', firstOf(doNow)]],
  prevent: ({ prevent }) => [['to prevent trouble', firstOf(prevent)]],
  cure: ({ doNow: [now], prevent }) =>
    now && prevent.length > 0
      ? [['what to do now', spans(...asSentence(now), ' In the long run: ', ...firstOf(prevent, 2))]]
      : [],
  partition: point('partition', 'in a network partition'),
  writes: point('writes', 'on acknowledged writes'),
  reads: point('reads', 'on reads'),
  sources,
} satisfies Record<string, (entry: Concept) => readonly Piece[]>

const TOPIC_SECTIONS = {
  plainWords: ({ line }) => [['', line === '' ? [] : asSentence(spans(line))]],
  trap: ({ mistakes }) => [['common mistakes', firstOf(mistakes)]],
  why: ({ why }) => [['', why]],
  covers: ({ covers }) => [['', covers]],
  start: ({ start }) => [['where to start', start]],
  examples,
  sources,
} satisfies Record<string, (entry: Topic) => readonly Piece[]>

/** All passages of an entry: those of its sections, and then its written answers. */
export const passagesOf = cachePerObject((entry: LibraryEntry): readonly Passage[] => {
  const entries = [entry] as const
  const cutUp = <E>(cutters: Record<string, (entry: E) => readonly Piece[]>, source: E): Passage[] =>
    Object.entries(cutters).flatMap(([section, cut]) =>
      cut(source).map(([lead, text], place) => ({ entries, section: section as Section, place, lead, text })),
    )
  const sections = entry.type === 'topic' ? cutUp(TOPIC_SECTIONS, entry) : cutUp(SECTIONS, entry)
  const written = entry.questions.map(({ question, answer: text }, place): Passage => {
    return { entries, section: 'written', place, lead: '', text, question }
  })
  return [...sections, ...written].filter(({ text }) => text.length > 0)
})

/** The title in bold, and what it stands for. */
export const nameOf = (entry: LibraryEntry): Text =>
  spans(bold(entry.title), entry.type === 'concept' && entry.expansion ? ` (${entry.expansion}): ` : ': ')

/**
 * A passage's key, such as "quorum/how/0". A written answer's ends in a hash of its question, so it survives when others are added
 * before it.
 */
export const passageKey = ({ entries, section, place, question }: Passage): string =>
  [...entries.map(({ id }) => id), section, question ? (hash(question) >>> 0).toString(36) : place].join('/')

/** A passage as plain text, after its written question if it has one. */
export const questionAndAnswer = ({ question = '', text }: Passage): string => `${question} ${unmarkedText(text)}`

export const sectionOf = (entry: LibraryEntry, name: Section): Passage[] =>
  passagesOf(entry).filter(({ section }) => section === name)

export const joinTexts = (texts: readonly Text[], between = ' '): Text =>
  texts.filter((text) => text.length > 0).flatMap((text, at) => (at === 0 ? text : [plain(between), ...text]))

/** Splits a text into sentences. Only plain text is split, so code and links stay whole. */
function sentencesOf(text: Text): Text[] {
  const sentences: Span[][] = [[]]
  for (const span of text) {
    const parts = span.kind === 'plain' ? span.text.split(/(?<=[.?!]) (?=\p{Lu}|$)/u).map(plain) : [span]
    for (const [at, part] of parts.entries()) {
      if (at > 0) sentences.push([])
      if (unmarkedText([part]) !== '') sentences.at(-1)?.push(part)
    }
  }
  return sentences.filter((sentence) => sentence.length > 0)
}

/** Adds a capital and a full stop. Names such as gRPC, etcd and max_connections keep their spelling. */
function asSentence([first, ...rest]: Text): Text {
  if (!first) return []
  const capital = (words: string): string =>
    words.replace(/^(?!etcd|nginx)[a-z](?=[a-z'-]*(?:[ ,:]|$))/, (letter) => letter.toUpperCase())
  const text = [first.kind === 'plain' ? plain(capital(first.text)) : first, ...rest]
  return /[.?!]"?$/.test(unmarkedText(text)) ? text : [...text, plain('.')]
}

/** Rewrites a trade-off from "gain / cost" to "gain, but cost". */
export function withBut(tradeoff: Text): Text {
  const at = tradeoff.findIndex((span) => span.kind === 'plain' && span.text.includes(' / '))
  const span = tradeoff[at]
  return span?.kind === 'plain' ? tradeoff.with(at, plain(span.text.replace(' / ', ', but '))) : tradeoff
}

/** Drops an opening "Yes" or "No", which would be wrong for a question that is put the other way round. */
export function withoutVerdict(text: Text): Text {
  const [first, ...rest] = text
  if (first?.kind !== 'plain') return text
  const claim = first.text.replace(/^(?:yes|no|not really|not quite)[,.:;!] (?:(?:but|and|because) )?/i, '')
  return claim === first.text ? text : asSentence(claim === '' ? rest : [plain(claim), ...rest])
}

/** A short key for each sentence, so that a thread can remember what was said without keeping the text. */
export const sentenceKeys = (text: Text): string[] =>
  unmarkedText(text)
    .split(/(?<=[.?!])\s/)
    .map((sentence) => (hash(sentence) >>> 0).toString(36))
