// Looks for a model's names, times and wordings in the messages that it was shown, and notes which message gave which words.

import { compact } from '../../../core/reply.ts'
import { mention, mentionsIn } from '../../../lib/format/mentions.ts'
import { withoutArticle } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import { isStop } from '../../../lib/search/words.ts'
import { wordKey, wordsIn } from '../../../store/entries.ts'
import type { Entry } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { scan } from '../../../values/scan/scan.ts'
import { MINUTE_MS } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { impliedLengths } from '../../check/common-figures.ts'
import { isSameWord, type SaidTest, saidIn } from '../../check/said.ts'
import { FOR_MODEL, type MessageItem } from './items.ts'
import { effectiveAt } from './message-items.ts'
import { parseTime } from './phases.ts'
import { pseudonym, type Shown } from './request.ts'

/** Something in a reply that can't be used, with a sentence for the model. */
export interface Problem {
  /** The item's id as the model wrote it. */
  readonly id: string
  readonly part: 'figures' | 'title' | 'text'
  readonly sentence: string
}

/** What the model's values are checked against. */
export interface Material extends Shown {
  readonly clock: Clock
  readonly mayWord: boolean
  /** The text of all messages and who their names may mean, in lower case. */
  readonly words: string
  readonly isSaid: SaidTest
  /** Collects what the model is asked for once more. */
  readonly problems: Problem[]
  /** The id of an item that the model has named, which may be a new one. */
  idOf(name: string): string
}

/** Parses a time that the model wrote, as "2026-11-16 19:02". Undefined if it's unreadable or in the future. */
export const pastTime = (written: string | undefined, clock: Clock): Ms | undefined =>
  compact([parseTime(written ?? '', clock)]).find((at) => at <= clock.now.epochMilliseconds)

/** The messages with these numbers in the request. Empty if they were all said to Nines. */
export function messagesNumbered(numbers: readonly number[], { items }: Material): MessageItem[] {
  const named = compact([...new Set(numbers)].map((number) => items[number - 1]))
  return named.some(({ isToNines }) => !isToNines) ? named : []
}

/** Whether the messages contain `part` as a whole word. "Ed" isn't in "failed", nor OPS-1 in OPS-12. */
export const hasWhole = ({ words }: Pick<Material, 'words'>, part: string): boolean =>
  part !== '' && new RegExp(`(?<![\\p{L}\\d])${RegExp.escape(part.toLowerCase())}(?![\\p{L}\\d])`, 'u').test(words)

/** Resolves a name that the model wrote. Undefined unless it's a message's author or appears in the messages. */
export function readPerson(written = '', material: Material): string | undefined {
  const name = written.trim()
  const author = material.items.find((item) => item.author !== '' && pseudonym(item.author) === name)?.author
  // A model gives a team its article, as in "the desks".
  const isNamed = hasWhole(material, withoutArticle(name))
  return author ?? (name.length <= 80 && isNamed ? name : undefined)
}

/** Whether a name is put together of what people wrote, as "IPv6" is of "v6", and "users.email" of a table and its column. */
function isKnownName(word: string, messages: string): boolean {
  const [, version] = /^\p{L}+(\d+)$/u.exec(word) ?? []
  if (version) return new RegExp(`\\p{L}${version}(?!\\d)`, 'u').test(messages)
  // A short ending may be a domain's.
  return /^[a-z_]+\.[a-z_]{5,}$/.test(word) && word.split('.').every((part) => hasWhole({ words: messages }, part))
}

/** The figures, names and addresses of a text that the messages lack, such as "14" or "db-3.internal". */
function unknownIn(text: string, messages: string): string[] {
  // A number is judged apart from the letters behind it, so "500s" is as fair as "500 errors".
  const words = text.toLowerCase().split(/ |(?<=\d)-(?=[a-z]+\b(?![./]))|(?<=(?:^|[ (])\d+)(?=[a-z]+\b(?![./@-]))/)
  const unknown = words
    .filter((word) => /[\d/@]|\w\.\w/.test(word))
    .map((word) => word.replace(/^\W+|(?:['’]s)?\W*$/g, ''))
    .filter((word) => !messages.includes(word) && !isKnownName(word, messages))
  if (unknown.length === 0) return []
  // People write "two weeks" for 14 days.
  const stated = [...messages.split('\n'), ...impliedLengths(messages)].flatMap((line) => scan(line))
  const respelled = scan(text).filter(({ kind, value }) =>
    stated.some((figure) => figure.kind === kind && figure.value === value),
  )
  return unknown.filter((word) => !respelled.some(({ text: figure }) => hasWhole({ words: figure }, word)))
}

const NOT_THEIRS = 'too few of its words are theirs'

type Wording = Pick<Entry, 'kind' | 'text'>

const isInMessages = (who: string, { items }: Material): boolean =>
  items.some(({ author, text }) => author === who || text.includes(who))

/** Says why a text in the model's words can't stand. People have to have said it, with each figure and address. */
function objectionTo(wording: Wording, before: string, material: Material): string | undefined {
  const { text } = wording
  if (text.length > FOR_MODEL.item) return "it's too long"
  const mayName = (person: string): boolean => wording.kind === 'decision' && isInMessages(mention(person), material)
  if (!mentionsIn(text).every(mayName)) return 'it names a person'
  const unknown = unknownIn(text, `${material.words}\n${material.slos.join(' ')}\n${before}`.toLowerCase())
  const quotes = unknown.map((word) => JSON.stringify(word))
  if (quotes.length > 0) return `no message has ${listText(quotes, 'or')}`
  const isSaid = before ? saidIn(`${material.words}\n${before}`, material.slos) : material.isSaid
  return isSaid(wording) ? undefined : NOT_THEIRS
}

/**
 * Whether the model's wording of an item may stand. If not, it notes why.
 * @param before the item's text in the record
 */
export function acceptWording(id: string, wording: Wording, before: string | undefined, material: Material): boolean {
  if (!material.mayWord || wording.text === '') return false
  const objection = objectionTo(wording, before ?? '', material)
  if (!objection) return true
  // Its message can stand in for a new event, which saves a request.
  if (objection === NOT_THEIRS && wording.kind === 'timeline' && before === undefined) return false
  const part = wording.kind === 'title' ? 'title' : 'text'
  const sentence = `Word its ${part} again with the messages' own terms, because ${objection}.`
  material.problems.push({ id, part, sentence })
  return false
}

/** Whether the messages name that time of day, or one was written then. */
export function isTimeStated(at: Ms, written: string, { items, words }: Material): boolean {
  const [hour, minute] = written.slice(11, 16).split(':')
  const hours = `(?:0?${Number(hour)}|0?${Number(hour) % 12 || 12})`
  const isNamed = new RegExp(`(?<!\\d)${hours}(?:[:.h]${minute}${minute === '00' ? '| ?[ap]m' : ''})`).test(words)
  const isInThatMinute = (time: Ms): boolean => time >= at && time < at + MINUTE_MS
  return isNamed || items.some((item) => item.author && [item.at, effectiveAt(item)].some(isInThatMinute))
}

const keyWordsOf = (text: string): string[] => [...new Set(wordsIn(text))].filter((word) => !isStop(word))

/** The keys of the entry's words that a text has. They're stored, so that the entry can go when its message does. */
export function wordsFrom(text: string, entry: { readonly text: string }): string[] {
  const there = keyWordsOf(text)
  return keyWordsOf(entry.text)
    .filter((word) => there.some((token) => isSameWord(word, token)))
    .map(wordKey)
}

/** The model names no messages for a title. So it also rests on each watched one that is the first to have another of its words. */
export function findTitleSources(
  title: string,
  named: readonly MessageItem[],
  all: readonly MessageItem[],
): MessageItem[] {
  const keysOf = ({ text, body = text }: MessageItem): string[] => wordsFrom(body, { text: title })
  const known = new Set(named.flatMap(keysOf))
  return all.filter((message) => {
    const added = message.in ? keysOf(message).filter((key) => !known.has(key)) : []
    for (const key of added) known.add(key)
    return added.length > 0
  })
}
